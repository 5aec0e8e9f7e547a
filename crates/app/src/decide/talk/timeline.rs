//! This module builds the events of talks (informal meetings) and their points for a matter's timeline.

use crate::Locale;
use crate::lifecycle::matter::timeline::{EventDetail, EventHighlightNumber, TimelineEvent};
use civic::decide::meeting::{Meeting, MeetingKind, MeetingState};
use civic::decide::point::DiscussionPoint;
use civic::time::Day;

/// The text of a point, or a placeholder for a recording without a transcript or for words that await review.
pub fn point_text_or_placeholder(point: &DiscussionPoint, w: &Locale) -> String {
    match point.text.as_str() {
        "" if point.withheld_text.is_some() => w.t("point-withheld"),
        "" => w.t("point-unwritten"),
        text => text.to_owned(),
    }
}

/// The table cells of a point: text, owner, and outcome or due day.
pub fn build_discussion_point_cells(point: &DiscussionPoint, w: &Locale, today: Day) -> Vec<String> {
    // A remark asks nobody to do anything, so it is not "untaken" or "not done".
    if point.taken_by.is_none() && point.outcome.is_none() && point.due_on.is_none() {
        let became = point.became.map(|became| w.enum_label(became));
        return vec![point_text_or_placeholder(point, w), String::new(), became.unwrap_or_default()];
    }
    let outcome = match (point.outcome, &point.reason) {
        (Some(outcome), Some(reason)) => w.join_list(&[&w.enum_label(outcome), reason]),
        (Some(outcome), None) => w.enum_label(outcome),
        (None, _) => match point.due_on {
            Some(due) => w.t1("point-due", "day", w.format_day(&due, &today)),
            None => w.t("point-open"),
        },
    };
    vec![point_text_or_placeholder(point, w), point.taken_by.clone().unwrap_or_else(|| w.t("point-nobody")), outcome]
}

/// Builds one timeline event for each informal meeting that was held or is scheduled, with its points on this matter.
pub fn build_informal_meeting_events(
    meetings: &[Meeting],
    points: &[DiscussionPoint],
    w: &Locale,
    today: Day,
) -> Vec<TimelineEvent> {
    let talks = meetings.iter().filter_map(|m| match (m.sort, m.state) {
        (MeetingKind::Talk(form), MeetingState::Closed | MeetingState::Convened | MeetingState::Open) => {
            m.held_on.map(|day| (m, form, day))
        }
        _ => None,
    });
    talks
        .map(|(meeting, form, day)| {
            let own: Vec<&DiscussionPoint> = points.iter().filter(|p| p.meeting == meeting.id).collect();
            let held = meeting.state != MeetingState::Convened || (day < today && !own.is_empty());
            let overdue = own.iter().any(|p| p.is_overdue(today));
            let mut details = Vec::new();
            if !own.is_empty() {
                details.push(EventDetail::Table {
                    caption: w.t("talk-points"),
                    head: ["point-text", "point-taken-by", "point-outcome"].iter().map(|k| w.t(k)).collect(),
                    rows: own.iter().map(|p| build_discussion_point_cells(p, w, today)).collect(),
                });
            }
            details.push(EventDetail::Link { href: format!("/talks/{}", meeting.id), text: w.t("talk-see") });
            let figure = if held {
                EventHighlightNumber { n: own.len().to_string(), unit: w.t("talk-unit-points") }
            } else {
                EventHighlightNumber::default()
            };
            let key = match (held, day < today) {
                (true, _) => "talk-held",
                (false, true) => "talk-unrecorded",
                (false, false) => "talk-called",
            };
            let say = w.t1(key, "form", meeting.form_name.clone().unwrap_or_else(|| w.enum_label(form)));
            TimelineEvent {
                id: format!("talk-{}", meeting.id),
                say,
                figure,
                turn: if overdue { "wait" } else { "" },
                details,
                ..TimelineEvent::on_day(day, w, today)
            }
        })
        .collect()
}

/// The village's own name for the talk's form, or else the common one.
pub fn format_talk_form(talk: &Meeting, w: &Locale) -> String {
    talk.form_name.clone().or(talk.sort.informal_format().map(|form| w.enum_label(form))).unwrap_or_default()
}

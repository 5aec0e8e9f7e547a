//! Timeline events for a matter's formal meetings: the notice, the votes with their reasons, recounts, and failed or
//! postponed meetings.

use crate::Locale;
use crate::decide::resolution::explanation::CountExplanationView;
use crate::lifecycle::matter::timeline::{EventDetail, EventHighlightNumber, TimelineEvent};
use crate::record::rules::labels::format_count_in_voting_units;
use civic::decide::convocation::MeetingNotice;
use civic::decide::meeting::{Meeting, MeetingKind, MeetingState};
use civic::decide::motion::{Motion, MotionVoteCount, VoteOutcome, amendment};
use civic::id::{MatterId, MeetingId};
use civic::rules::{DecisionBody, Rules, VoteCountingMode};
use civic::time::{CountyTimeZone, Day};
use store::Tx;
use store::decide::{attendance, convocation, motion, motion_count};
use store::lifecycle::matter_parts::{MatterParts, load_if};

/// The notices, motions, counts and attendance of a matter's meetings.
#[derive(Clone, Debug, Default)]
pub struct MeetingHistory {
    calls: Vec<MeetingNotice>,
    motions: Vec<Motion>,
    counts: Vec<MotionVoteCount>,
    came: Vec<(MeetingId, i64)>,
}

/// Loads the history of a matter's meetings, including those of merged matters.
pub fn load_meeting_history(tx: &mut Tx<'_>, matter: MatterId, has: MatterParts) -> store::Result<MeetingHistory> {
    Ok(MeetingHistory {
        calls: convocation::list_by_matter(tx, matter)?,
        motions: load_if(has.motions, || motion::list_by_matter_without_recusals(tx, matter))?,
        counts: load_if(has.motions, || motion_count::list_by_matter(tx, matter))?,
        came: attendance::count_per_meeting(tx, matter)?,
    })
}

/// The locale, rules and date context for formatting timeline events.
#[derive(Clone, Copy)]
pub struct TimelineFormatContext<'a> {
    pub w: &'a Locale,
    /// The legal rules, used to explain the result of a vote count.
    pub rules: &'a Rules,
    pub today: Day,
    /// The county's time zone, used to date later recounts.
    pub zone: &'a CountyTimeZone,
}

pub fn build_events(meetings: &[Meeting], hung: &MeetingHistory, say: TimelineFormatContext<'_>) -> Vec<TimelineEvent> {
    let mut events = Vec::new();
    for meeting in meetings {
        let MeetingKind::Formal { body, mode } = meeting.sort else { continue };
        let calls: Vec<&MeetingNotice> = hung.calls.iter().filter(|call| call.meeting == meeting.id).collect();
        let Some(last) = calls.last() else { continue };
        // Skip meeting notices that a later notice replaced, because the earlier agenda may not have included this
        // matter.
        for call in calls.iter().filter(|call| !calls.iter().any(|later| call.is_agenda_only_replaced_by(later))) {
            events.push(build_meeting_notice_event(meeting, body, call, say));
        }
        events.extend(build_outcome_events(meeting, body, mode, last, hung, say));
    }
    events
}

fn build_meeting_link(meeting: &Meeting, w: &Locale) -> EventDetail {
    EventDetail::Link { href: format!("/meetings/{}", meeting.id), text: w.t("chain-meeting-read") }
}

fn build_meeting_notice_event(
    meeting: &Meeting,
    body: DecisionBody,
    call: &MeetingNotice,
    say: TimelineFormatContext<'_>,
) -> TimelineEvent {
    let (w, today) = (say.w, say.today);
    let channels: Vec<String> = call.call.channels.iter().map(|c| w.enum_label(*c)).collect();
    let channels: Vec<&str> = channels.iter().map(String::as_str).collect();
    let mut details = vec![EventDetail::Text(w.t2(
        "chain-called-by",
        "who",
        w.enum_label(call.call.convener),
        "channels",
        w.join_list(&channels),
    ))];
    if let Some(reason) = &call.call.ad_hoc_reason {
        details.push(EventDetail::Text(w.t1("meeting-ad-hoc", "reason", reason)));
    }
    details.push(build_meeting_link(meeting, w));
    TimelineEvent {
        id: format!("call-{}", call.id),
        say: w.t2("chain-called", "body", w.enum_label(body), "day", w.format_day(&call.call.held_on, &today)),
        opt: true,
        details,
        ..TimelineEvent::on_day(call.call.notice_on, w, today)
    }
}

fn build_outcome_events(
    meeting: &Meeting,
    body: DecisionBody,
    mode: VoteCountingMode,
    last: &MeetingNotice,
    hung: &MeetingHistory,
    say: TimelineFormatContext<'_>,
) -> Vec<TimelineEvent> {
    let (w, today) = (say.w, say.today);
    let day = meeting.held_on.unwrap_or(last.call.held_on);
    let came = hung.came.iter().find(|(id, _)| *id == meeting.id).map_or(0, |(_, n)| *n);
    let event = |id: &str, figure: EventHighlightNumber, text: String, mut details: Vec<EventDetail>| {
        details.push(build_meeting_link(meeting, w));
        TimelineEvent {
            id: format!("{id}-{}", meeting.id),
            say: text,
            figure,
            details,
            ..TimelineEvent::on_day(day, w, today)
        }
    };
    let came_figure = || build_attendance_figure(w, mode, came);
    let reason = || {
        let reason = meeting.reason.as_deref();
        reason.map(|reason| EventDetail::Text(w.t1("meeting-reason", "reason", reason))).into_iter().collect::<Vec<_>>()
    };
    match meeting.state {
        MeetingState::Draft | MeetingState::Convened => Vec::new(),
        MeetingState::Open => {
            vec![event("meeting", came_figure(), w.t1("chain-open", "body", w.enum_label(body)), Vec::new())]
        }
        MeetingState::Postponed => {
            vec![event(
                "off",
                EventHighlightNumber::default(),
                w.t1("chain-postponed", "body", w.enum_label(body)),
                reason(),
            )]
        }
        MeetingState::Cancelled => {
            vec![event(
                "off",
                EventHighlightNumber::default(),
                w.t1("chain-cancelled", "body", w.enum_label(body)),
                reason(),
            )]
        }
        MeetingState::FailedNotice => {
            vec![event(
                "off",
                EventHighlightNumber::default(),
                w.t1("chain-failed-notice", "body", w.enum_label(body)),
                reason(),
            )]
        }
        MeetingState::FailedQuorum => {
            let text = w.t1("chain-failed-quorum", "body", w.enum_label(body));
            vec![event("meeting", came_figure(), text, Vec::new())]
        }
        MeetingState::Closed => {
            let motions: Vec<&Motion> = amendment::sort_by_voting_order(&hung.motions)
                .into_iter()
                .filter(|m| m.meeting == meeting.id)
                .collect();
            let mut events = Vec::new();
            for one in &motions {
                events.extend(build_motion_events(meeting, body, mode, day, one, hung, say));
            }
            if events.is_empty() {
                events.push(event(
                    "meeting",
                    came_figure(),
                    w.t1("chain-held", "body", w.enum_label(body)),
                    Vec::new(),
                ));
            }
            events
        }
    }
}

/// Builds an event for a motion's valid count, and one for each recount.
fn build_motion_events(
    meeting: &Meeting,
    body: DecisionBody,
    mode: VoteCountingMode,
    day: Day,
    one: &Motion,
    hung: &MeetingHistory,
    say: TimelineFormatContext<'_>,
) -> Vec<TimelineEvent> {
    let (w, today) = (say.w, say.today);
    // Counts are ordered oldest first.
    let counts: Vec<&MotionVoteCount> = hung.counts.iter().filter(|c| c.motion == one.id).collect();
    let Some(last) = counts.last() else { return Vec::new() };
    let why = CountExplanationView::new(w, say.rules, last, w.enum_label(body), mode, one.ballot_mode, &today);
    let head = why.cells.iter().map(|cell| cell.head.clone()).collect();
    let row = why.cells.iter().map(|cell| cell.text.clone()).collect();
    let between = w.t("sentence-between");
    let mut details = vec![
        EventDetail::Text(one.current_wording().to_owned()),
        EventDetail::Table { caption: why.caption.clone(), head, rows: vec![row] },
        EventDetail::Text(format!("{}{between}{}", why.lines.join(&between), why.outcome)),
    ];
    if let Some(dissent) = &why.dissent {
        details.push(EventDetail::Text(w.t1("chain-dissent", "text", dissent)));
    }
    let mut rules: Vec<&str> = Vec::new();
    for rule in &why.rules {
        if !rules.contains(&rule.text.as_str()) {
            rules.push(&rule.text);
        }
    }
    details.push(EventDetail::Text(rules.join(&between)));
    details.push(EventDetail::Link {
        href: format!("/meetings/{}#m-{}", meeting.id, one.id),
        text: w.t("chain-meeting-read"),
    });
    let key = match last.outcome {
        VoteOutcome::Passed if one.amends.is_some() => "chain-amended",
        VoteOutcome::NotPassed if one.amends.is_some() => "chain-not-amended",
        VoteOutcome::Passed => "chain-passed",
        VoteOutcome::NotPassed => "chain-not-passed",
        VoteOutcome::NoQuorum => "chain-no-quorum",
    };
    let mut events = vec![TimelineEvent {
        id: format!("motion-{}", one.id),
        is_pinned: one.amends.is_none(),
        say: w.t2(key, "body", w.enum_label(body), "text", one.current_wording()),
        figure: EventHighlightNumber {
            n: why.in_favour.0.clone(),
            unit: w.t1("chain-in-favour", "unit", &why.in_favour.1),
        },
        details,
        ..TimelineEvent::on_day(day, w, today)
    }];
    for count in counts.iter().skip(1) {
        let on = say.zone.local_day_of(count.recorded_at);
        let before = counts.iter().find(|c| Some(c.id) == count.corrects);
        let mut details = Vec::new();
        if let Some(reason) = &count.reason {
            details.push(EventDetail::Text(w.t1("meeting-reason", "reason", reason)));
        }
        if let Some(before) = before {
            let n = |c: &MotionVoteCount| format_count_in_voting_units(w, mode, c.counting.tally.in_favour.units);
            details.push(EventDetail::Text(w.t2("chain-recount-numbers", "before", n(before), "after", n(count))));
        }
        details.push(build_meeting_link(meeting, w));
        events.push(TimelineEvent {
            id: format!("count-{}", count.id),
            say: w.t("chain-recount"),
            details,
            ..TimelineEvent::on_day(on, w, today)
        });
    }
    events
}

fn build_attendance_figure(w: &Locale, mode: VoteCountingMode, n: i64) -> EventHighlightNumber {
    if n == 0 {
        return EventHighlightNumber::default();
    }
    let key = match mode {
        VoteCountingMode::Person => "chain-came-person",
        VoteCountingMode::Household => "chain-came-household",
        VoteCountingMode::Area => "chain-came-area",
    };
    EventHighlightNumber { n: n.to_string(), unit: w.t(key) }
}

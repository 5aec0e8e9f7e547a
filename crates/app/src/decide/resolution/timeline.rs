//! Timeline events for what follows a passed motion: resolutions, promises, postings, corrections and objections.

use super::status::ResolutionStatus;
use crate::Locale;
use crate::decide::objection::build_objection_events as objected;
use crate::lifecycle::matter::timeline::{EventDetail, EventHighlightNumber, TimelineEvent};
use civic::decide::objection::{Objection, ObjectionTarget};
use civic::decide::posting::{PublicNotice, PublicNoticeCorrection};
use civic::decide::promise::Promise;
use civic::decide::resolution::Resolution;
use civic::id::MatterId;
use civic::time::Day;
use store::Tx;
use store::decide::{correction, objection, posting, promise, resolution};
use store::lifecycle::matter_parts::{MatterParts, load_if};

/// A matter's resolutions and everything that follows from them.
#[derive(Clone, Debug, Default)]
pub struct ResolutionTimelineRecords {
    pub resolutions: Vec<Resolution>,
    pub postings: Vec<PublicNotice>,
    pub corrections: Vec<PublicNoticeCorrection>,
    pub objections: Vec<Objection>,
    /// The matter's promises from every source: resolutions, answers, meeting points and tasks.
    pub promises: Vec<Promise>,
}

/// Loads the data for a matter and the matters merged into it, with a fixed number of statements.
pub fn load_timeline(tx: &mut Tx<'_>, matter: MatterId, has: MatterParts) -> store::Result<ResolutionTimelineRecords> {
    let resolutions = load_if(has.resolutions, || resolution::list_by_matter(tx, matter))?;
    let postings = if resolutions.is_empty() { Vec::new() } else { posting::list_by_matter(tx, matter)? };
    Ok(ResolutionTimelineRecords {
        corrections: if postings.is_empty() { Vec::new() } else { correction::list_by_matter(tx, matter)? },
        resolutions,
        postings,
        promises: load_if(has.promises, || promise::list_by_matter(tx, matter))?,
        objections: load_if(has.objections, || objection::list_by_matter(tx, matter))?,
    })
}

/// Builds the timeline events. For an objection they show only that it exists and its answer, not its text.
pub fn build_events(after: &ResolutionTimelineRecords, w: &Locale, today: Day) -> Vec<TimelineEvent> {
    let mut events = Vec::new();

    for one in &after.resolutions {
        let status = ResolutionStatus::new(one);
        let mut details = vec![
            EventDetail::Text(w.format_title(one)),
            EventDetail::Text(w.t1("resolution-who-acts-is", "who", &one.who_acts)),
        ];
        if let Some(deadline) = one.deadline {
            details.push(EventDetail::Text(w.t1("resolution-deadline-is", "day", w.format_day(&deadline, &today))));
        }
        details.push(EventDetail::Text(status.format_note(w)));
        details.push(EventDetail::Link { href: format!("/r/{}", one.id), text: w.t("resolution-read") });
        events.push(TimelineEvent {
            id: format!("resolution-{}", one.id),
            say: w.t(match status {
                ResolutionStatus::Void => "resolution-say-void",
                ResolutionStatus::Reopened => "resolution-say-reopened",
                _ => "resolution-say",
            }),
            details,
            ..TimelineEvent::on_day(one.resolved_on, w, today)
        });
    }
    events.extend(crate::decide::promise::timeline::build_events(&after.promises, w, today));
    for one in &after.postings {
        let days = one.posted_on.days_until(one.until);

        let mut details = vec![
            EventDetail::Text(w.t1("posting-hangs-at-is", "where", &one.hangs_at)),
            EventDetail::Text(w.t1("posting-until-is", "day", w.format_day(&one.until, &today))),
        ];
        let void = after.resolutions.iter().any(|of| of.id == one.resolution && !of.ground.holds());
        if !void && one.accepts_objections_on(today) {
            details
                .push(EventDetail::Link { href: format!("/postings/{}/object", one.id), text: w.t("objection-make") });
        }
        details.push(EventDetail::Link { href: format!("/postings/{}", one.id), text: w.t("posting-read") });
        events.push(TimelineEvent {
            id: format!("posting-{}", one.id),
            say: if void {
                w.t("posting-say-void")
            } else if today <= one.until {
                w.t1("posting-say-open", "day", w.format_day(&one.until, &today))
            } else {
                w.t("posting-say-over")
            },
            figure: EventHighlightNumber { n: days.to_string(), unit: w.t("posting-unit-days") },
            details,
            ..TimelineEvent::on_day(one.posted_on, w, today)
        });
    }
    for one in &after.corrections {
        let mut details = vec![EventDetail::Text(w.t1("posting-corrected-because", "reason", &one.reason))];
        if one.substantial {
            details.push(EventDetail::Text(w.t1(
                "posting-corrected-anew",
                "day",
                w.format_day(&one.until_after, &today),
            )));
        }
        details.push(EventDetail::Link {
            href: format!("/postings/{}#c-{}", one.posting, one.turn),
            text: w.t("posting-corrected-read"),
        });
        events.push(TimelineEvent {
            id: format!("correction-{}", one.id),
            say: w.t("posting-corrected"),
            details,
            ..TimelineEvent::on_day(one.corrected_on, w, today)
        });
    }
    for one in &after.objections {
        // Objections to a final account are shown with that account.
        if let ObjectionTarget::Posting(posting) = one.against {
            events.extend(objected(one, &format!("/postings/{posting}"), w, today));
        }
    }
    events
}

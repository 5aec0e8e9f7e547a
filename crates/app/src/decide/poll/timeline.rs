//! Timeline events for a matter's priority votes.

use super::describe_poll_state;
use crate::Locale;
use crate::lifecycle::matter::timeline::{EventDetail, EventHighlightNumber, TimelineEvent};
use civic::decide::poll::{Poll, PollStep};
use civic::steps::Steps;
use civic::time::Day;

/// Builds an event for the start of each vote, and one for its count.
pub fn build_events(polls: &[Poll], w: &Locale, today: Day) -> Vec<TimelineEvent> {
    let mut events = Vec::new();
    for one in polls {
        let link = || EventDetail::Link { href: format!("/polls/{}", one.id), text: w.t("poll-read") };
        events.push(TimelineEvent {
            id: format!("poll-{}", one.id),
            say: w.t2("poll-say-asked", "title", &one.title, "until", w.format_day(&one.until, &today)),
            turn: if one.on(today).allows(PollStep::Vote) { "act" } else { "" },
            details: vec![link()],
            ..TimelineEvent::on_day(one.from, w, today)
        });
        let Some(outcome) = &one.outcome else { continue };
        events.push(TimelineEvent {
            id: format!("poll-result-{}", one.id),
            say: w.t1("poll-say-counted", "title", &one.title),
            figure: outcome
                .ballots
                .map(|n| EventHighlightNumber { n: n.to_string(), unit: w.t("poll-ballots") })
                .unwrap_or_default(),
            details: vec![EventDetail::Text(describe_poll_state(one, w, today)), link()],
            ..TimelineEvent::on_day(outcome.closed_on, w, today)
        });
    }
    events
}

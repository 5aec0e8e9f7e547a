//! The priority votes of a matter, as its page shows them.

use super::pages::said;
use crate::decide::matter::chain::{Detail, Event, Figure};
use crate::frame::W;
use civic::decide::poll::Poll;
use civic::time::Day;

/// Their events: asked, and counted.
pub fn events(polls: &[Poll], w: &W, today: Day) -> Vec<Event> {
    let mut events = Vec::new();
    for one in polls {
        let link = || Detail::Link { href: format!("/polls/{}", one.id), text: w.t("poll-read") };
        events.push(Event {
            id: format!("poll-{}", one.id),
            day: one.from,
            when: w.day(&one.from, &today),
            figure: Figure::default(),
            say: w.t2("poll-say-asked", "title", &one.title, "until", w.day(&one.until, &today)),
            turn: if one.takes(today).is_ok() { "act" } else { "" },
            opt: false,
            details: vec![link()],
        });
        let Some(outcome) = &one.outcome else { continue };
        events.push(Event {
            id: format!("poll-result-{}", one.id),
            day: outcome.closed_on,
            when: w.day(&outcome.closed_on, &today),
            figure: outcome.ballots.map(|n| Figure { n: n.to_string(), unit: w.t("poll-ballots") }).unwrap_or_default(),
            say: w.t1("poll-say-counted", "title", &one.title),
            turn: "",
            opt: false,
            details: vec![Detail::Text(said(one, w, today)), link()],
        });
    }
    events
}

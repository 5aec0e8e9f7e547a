//! What promises add to the chain of a matter.

use super::view::standing;
use crate::decide::matter::chain::{Detail, Event, Figure};
use crate::frame::W;
use civic::decide::promise::Promise;
use civic::time::Day;
use store::decide::promise::list::Part;

/// One event for each promise, on the day of its last step.
pub(crate) fn events(promises: &[Promise], w: &W, today: Day) -> Vec<Event> {
    let event = |one: &Promise| {
        let (day, late) = (one.ended.or(one.disputed).unwrap_or(one.made), one.late(today));
        let state = if late { w.token(Part::Late) } else { w.token(one.state) };
        let mut details = vec![Detail::Text(standing(one, w, |day| w.day(day, &today)))];
        details.extend(one.note.as_ref().map(|note| Detail::Text(w.t1("promise-note-is", "note", note))));
        details.push(Detail::Link { href: format!("/promises/{}", one.id), text: w.t("promise-see") });
        Event {
            id: format!("promise-{}", one.id),
            day,
            when: w.day(&day, &today),
            figure: Figure::default(),
            say: w.t2("promise-event", "state", state, "what", one.title()),
            turn: if late { "wait" } else { "" },
            opt: false,
            details,
        }
    };
    promises.iter().map(event).collect()
}

//! This module builds the timeline events for an objection and its answer.

use crate::Locale;
use crate::lifecycle::matter::timeline::{EventDetail, EventHighlightNumber, TimelineEvent, append_days_overdue};
use civic::decide::objection::{Objection, ObjectionState};
use civic::time::Day;

/// Builds the timeline events for an objection and its answer. `page` is the URL of its target.
pub fn build_objection_events(one: &Objection, page: &str, w: &Locale, today: Day) -> Vec<TimelineEvent> {
    let mut events = Vec::new();
    let waits = one.state == ObjectionState::Waiting;
    events.push(TimelineEvent {
        id: format!("objection-{}", one.id.public_alias()),
        say: match one.due_on.filter(|_| waits) {
            Some(due) => append_days_overdue(
                w.t1("objection-say-due", "day", w.format_day(&due, &today)),
                one.is_overdue(today).then_some(due),
                w,
                today,
            ),
            None => w.t("objection-say"),
        },
        figure: EventHighlightNumber { n: "1".to_owned(), unit: w.t("objection-unit") },
        turn: if waits { "wait" } else { "" },
        details: vec![EventDetail::Link {
            href: format!("{page}#o-{}", one.id.public_alias()),
            text: w.t("objection-read"),
        }],
        ..TimelineEvent::on_day(one.received_on, w, today)
    });
    if let (Some(on), Some(answer), Some(outcome)) = (one.answered_on, &one.answer, one.outcome) {
        events.push(TimelineEvent {
            id: format!("objection-answer-{}", one.id.public_alias()),
            say: w.t1("objection-say-answered", "what", w.enum_label(outcome)),
            details: vec![EventDetail::Text(answer.clone())],
            ..TimelineEvent::on_day(on, w, today)
        });
    }
    events
}

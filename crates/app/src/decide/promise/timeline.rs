//! Promise events for a matter's timeline.

use super::format_status_line;
use crate::Locale;
use crate::lifecycle::matter::timeline::{EventDetail, TimelineEvent, append_days_overdue};
use civic::decide::promise::Promise;
use civic::time::Day;
use store::decide::promise::list::PromiseListSection;

/// Builds one timeline event for each promise, dated at its latest change.
pub(crate) fn build_events(promises: &[Promise], w: &Locale, today: Day) -> Vec<TimelineEvent> {
    let event = |one: &Promise| {
        let (day, late) = (one.ended.or(one.disputed).unwrap_or(one.made), one.is_late(today));
        let state = if late { w.enum_label(PromiseListSection::Late) } else { w.enum_label(one.state) };
        let mut details = vec![EventDetail::Text(format_status_line(one, w, |day| w.format_day(day, &today)))];
        details.extend(one.note.as_ref().map(|note| EventDetail::Text(w.t1("promise-note-is", "note", note))));
        details.push(EventDetail::Link { href: format!("/promises/{}", one.id), text: w.t("promise-see") });
        TimelineEvent {
            id: format!("promise-{}", one.id),
            say: append_days_overdue(
                w.t2("promise-event", "state", state, "what", w.format_title(one)),
                one.due.filter(|due| late && *due < today),
                w,
                today,
            ),
            turn: if late { "wait" } else { "" },
            details,
            ..TimelineEvent::on_day(day, w, today)
        }
    };
    promises.iter().map(event).collect()
}

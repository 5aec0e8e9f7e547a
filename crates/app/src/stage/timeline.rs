//! This module builds a matter's timeline events for waivers, which let it enter a stage without meeting one of the
//! conditions.

use crate::Locale;
use crate::lifecycle::matter::timeline::{EventDetail, TimelineEvent};
use civic::stage::{Stage, StageConditionWaiver};
use civic::time::Day;

/// The timeline events for the waivers of one stage.
pub fn build_waiver_events(
    waivers: &[StageConditionWaiver],
    stage: Stage,
    w: &Locale,
    today: Day,
) -> Vec<TimelineEvent> {
    let here = waivers.iter().filter(|one| one.stage == stage);
    let event = |one: &StageConditionWaiver| TimelineEvent {
        id: format!("waiver-{}", one.id),
        say: w.t2("waiver-say", "who", &one.name, "condition", w.enum_label(one.condition)),
        details: vec![
            EventDetail::Text(w.t1("waiver-because", "reason", &one.reason)),
            // Link to the waiver list filtered by this waiver's date, so that the waiver is on the first page.
            EventDetail::Link {
                href: format!("/waivers?from={0}&until={0}#w-{1}", one.waived_on, one.id),
                text: w.t("waiver-register-read"),
            },
        ],
        is_pinned: true,
        ..TimelineEvent::on_day(one.waived_on, w, today)
    };
    here.map(event).collect()
}

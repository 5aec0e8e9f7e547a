//! Timeline events for a matter's panels.

use super::describe_panel_state;
use crate::Locale;
use crate::lifecycle::matter::timeline::{EventDetail, EventHighlightNumber, TimelineEvent};
use civic::decide::panel::{Panel, PanelStep};
use civic::steps::Steps;
use civic::time::{CountyTimeZone, Day};

/// Builds one event for each panel, in its current state.
pub fn build_events(panels: &[Panel], w: &Locale, (today, zone): (Day, &CountyTimeZone)) -> Vec<TimelineEvent> {
    let one = |one: &Panel| {
        let asked = zone.local_day_of(one.created_at);
        let day = one.drawn.map(|(_, on)| on).or(one.booked.as_ref().map(|booked| booked.on)).unwrap_or(asked);
        TimelineEvent {
            id: format!("panel-{}", one.id),
            say: w.t1("panel-say", "title", &one.title),
            figure: EventHighlightNumber { n: one.seats.to_string(), unit: w.t("panel-unit") },
            turn: if one.on(today).allows(PanelStep::Volunteer) { "act" } else { "" },
            details: vec![
                EventDetail::Text(describe_panel_state(one, w, today)),
                EventDetail::Link { href: format!("/panels/{}", one.id), text: w.t("panel-read") },
            ],
            ..TimelineEvent::on_day(day, w, today)
        }
    };
    panels.iter().map(one).collect()
}

//! This module chooses the events of a matter's timeline that the page shows collapsed.

use app::lifecycle::matter::timeline::TimelineEvent;

/// Removes and returns the events to collapse: all of a `finished` stage, otherwise all but the last two. Events
/// that are pinned or await action stay visible, and a single event is never collapsed.
pub fn take_collapsed_events(events: &mut Vec<TimelineEvent>, finished: bool) -> Vec<TimelineEvent> {
    const LATEST: usize = 2;
    let old = events.len().saturating_sub(if finished { 0 } else { LATEST });
    let may_collapse = |event: &TimelineEvent| event.turn.is_empty() && !event.is_pinned;
    let calm = events.iter().take(old).filter(|event| may_collapse(event)).count();
    if calm < 2 { Vec::new() } else { events.extract_if(..old, |event| may_collapse(event)).collect() }
}

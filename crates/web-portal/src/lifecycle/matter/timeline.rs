//! This module chooses the events of a matter's timeline that the page shows collapsed.

use app::lifecycle::matter::timeline::TimelineEvent;

/// Events that follow each other.
pub struct EventGroup {
    /// The line that stands for the events while they are collapsed. `None` if they are always in view.
    pub summary: Option<String>,
    pub events: Vec<TimelineEvent>,
}

/// Collapses all but the `latest` events, and keeps their order. Events that are pinned or await action stay visible,
/// and a single event is never collapsed. `summarise` also learns whether a group begins the stage.
pub fn group_events(
    events: Vec<TimelineEvent>,
    latest: usize,
    summarise: impl Fn(&[TimelineEvent], bool) -> String,
) -> Vec<EventGroup> {
    let old = events.len().saturating_sub(latest);
    let may_collapse: Vec<bool> =
        events.iter().enumerate().map(|(at, one)| at < old && one.turn.is_empty() && !one.is_pinned).collect();
    let (mut rest, mut groups) = (events.into_iter(), Vec::new());
    for run in may_collapse.chunk_by(bool::eq) {
        let events: Vec<_> = rest.by_ref().take(run.len()).collect();
        let summary = matches!(run, [true, true, ..]).then(|| summarise(&events, groups.is_empty()));
        groups.push(EventGroup { summary, events });
    }
    groups
}

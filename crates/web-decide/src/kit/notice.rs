//! The section about offline kits on a meeting's page.

use app::Result;
use askama::Template;
use civic::decide::kit::OfflineKit;
use civic::id::{MeetingId, PlaceId};
use civic::people::standing::Action;
use web::{PageLayout, RequestContext};

#[derive(Template)]
#[template(path = "decide/kit/trace.html")]
struct RecordedOfflineNoticePartial {
    layout: PageLayout,
    /// Number of phones whose offline events were applied.
    phones: usize,
    /// For organisers only: the meeting's id, and whether offline events are waiting to be applied.
    join: Option<(MeetingId, bool)>,
}

/// Renders a note that the meeting was recorded offline on phones, with a link to the merge page for organisers. Empty
/// if there are no kits. `withheld` says whether an entered point waits for review.
pub(crate) fn render_recorded_offline_notice(
    ctx: &RequestContext,
    kits: &[OfflineKit],
    withheld: bool,
    path: &[PlaceId],
) -> Result<String> {
    let Some(first) = kits.first() else { return Ok(String::new()) };
    let join = ctx
        .is_allowed(Action::KeepMeeting, path)
        .then(|| (first.meeting, withheld || kits.iter().any(OfflineKit::has_pending_offline_events)));
    Ok(RecordedOfflineNoticePartial {
        layout: PageLayout::new(ctx),
        phones: kits.iter().filter(|kit| kit.entered > 0).count(),
        join,
    }
    .render()?)
}

//! What a recount does to the resolution that came from the first count.

use crate::decide::matter::resolution_fell;
use crate::frame::{OrRefuse, Result};
use civic::decide::motion::Count;
use civic::decide::resolution::{self as law, ResolutionState};
use civic::record::Verb;
use store::Deed;
use store::decide::resolution;

/// Lets the resolution of a motion follow its recount. Without a resolution nothing changes.
/// A resolution that is void now sends its matter to another meeting, unless another resolution of that matter stands.
pub fn follow(deed: &mut Deed<'_, '_>, count: &Count) -> Result<()> {
    let Some(made) = resolution::of_motion(deed.tx, count.motion)? else { return Ok(()) };
    if made.state == ResolutionState::Void {
        return Ok(());
    }
    let next = law::follow(&made, count).refuse()?;
    deed.change(&next, Verb::Recount)?;
    if next.state == ResolutionState::Void { resolution_fell(deed, next.matter) } else { Ok(()) }
}

//! Writes that move a matter on because something happened to another noun.

use crate::frame::{OrRefuse, Result};
use civic::decide::matter::{Matter, PlanState};
use civic::id::MatterId;
use civic::record::Verb;
use store::Deed;

/// Writes a matter if a rule changed it. Either way it moves to the top of the lists.
pub(crate) fn move_on(deed: &mut Deed<'_, '_>, before: &Matter, after: &Matter) -> Result<()> {
    if after == before {
        deed.moved(before.id)?;
    } else {
        deed.change(after, Verb::Change)?;
    }
    Ok(())
}

/// People met over a matter. A topic counts as deliberated now; any other matter keeps its state.
pub(crate) fn deliberated(deed: &mut Deed<'_, '_>, id: MatterId) -> Result<()> {
    let before = deed.get(id)?;
    let after =
        if before.plan == PlanState::Topic { before.advance(PlanState::Deliberated).refuse()? } else { before.clone() };
    move_on(deed, &before, &after)
}

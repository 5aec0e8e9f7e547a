//! Writes that move a matter on because something happened to another noun.

use crate::frame::{OrRefuse, Result};
use civic::effect;
use civic::id::MatterId;
use store::Deed;
use store::decide::{matter, topic};

/// People met over a matter.
pub(crate) fn deliberated(deed: &mut Deed<'_, '_>, id: MatterId) -> Result<()> {
    let before = deed.get(id)?;
    deed.apply(&effect::people_met(&before).refuse()?)?;
    Ok(deed.moved(id)?)
}

/// A resolution of a matter fell to a recount or an objection that is already written.
pub(crate) fn resolution_fell(deed: &mut Deed<'_, '_>, id: MatterId) -> Result<()> {
    let living = matter::living(deed.tx, id)?;
    let standing = store::effect::standing(deed.tx, living.id)?;
    let topics = topic::of_matter(deed.tx, living.id)?;
    Ok(deed.apply(&effect::resolution_fell(&living, &standing, &topics).refuse()?)?)
}

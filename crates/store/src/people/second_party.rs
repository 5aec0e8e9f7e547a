//! Finds the post that checks an act of a village.

use super::{place, presence};
use crate::{Result, Tx};
use civic::id::PlaceId;
use civic::people::presence::Presence;
use civic::people::standing::StaffRole;
use civic::time::Day;

pub(crate) fn load_posts(tx: &mut Tx<'_>, at: PlaceId, today: Day) -> Result<Presence> {
    let village = place::get_answering(tx, at)?;
    let ancestors = place::ancestors(tx, village)?;

    presence::load_presence(tx, &ancestors, today)
}

/// The township, or else the county. `None` where a village runs the program alone.
pub fn find_office_above(tx: &mut Tx<'_>, at: PlaceId, today: Day) -> Result<Option<StaffRole>> {
    load_posts(tx, at, today)?.name_second_party(StaffRole::Township, |_| Ok(false))
}

pub(crate) fn has_township(tx: &mut Tx<'_>, at: PlaceId, today: Day) -> Result<bool> {
    Ok(find_office_above(tx, at, today)? == Some(StaffRole::Township))
}

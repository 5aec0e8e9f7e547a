//! Finds out how far a place has been set up.

use crate::{Result, Tx, args, sql};
use civic::id::PlaceId;

#[derive(Clone, Copy, Debug)]
pub struct SetupProgress {
    pub has_child_places: bool,
    pub has_staff_in_child_places: bool,
    pub has_households: bool,
}

pub fn load_progress(tx: &mut Tx<'_>, place: PlaceId) -> Result<SetupProgress> {
    let (children, staff, households): (i64, i64, i64) = tx.fetch_one(
        sql!(
            "SELECT (SELECT COUNT(*) FROM place c WHERE c.county_id = $1 AND c.parent_id = $2),
                 (SELECT COUNT(*) FROM place c JOIN standing s ON s.county_id = c.county_id AND s.place_id = c.id
                  WHERE c.county_id = $1 AND c.parent_id = $2),
                 (SELECT COUNT(*) FROM household h WHERE h.county_id = $1 AND h.village_id = $2)
             FROM place p WHERE p.county_id = $1 AND p.id = $2 LIMIT 1"
        ),
        args![place],
    )?;
    Ok(SetupProgress {
        has_child_places: children > 0,
        has_staff_in_child_places: staff > 0,
        has_households: households > 0,
    })
}

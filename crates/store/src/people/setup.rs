//! Finds out how far a place has been set up.

use crate::{Result, Tx, args, sql};
use civic::id::PlaceId;

#[derive(Clone, Debug)]
pub struct SetupProgress {
    pub has_child_places: bool,
    /// The name of the first place one level down where nobody was ever appointed.
    pub unstaffed_child_place: Option<String>,
    pub has_households: bool,
    pub has_cashbook: bool,
}

pub fn load_progress(tx: &mut Tx<'_>, place: PlaceId) -> Result<SetupProgress> {
    let (children, unstaffed, households, books): (i64, Option<String>, i64, i64) = tx.fetch_one(
        sql!(
            "SELECT (SELECT COUNT(*) FROM place c WHERE c.county_id = $1 AND c.parent_id = $2),
                 (SELECT c.name FROM place c WHERE c.county_id = $1 AND c.parent_id = $2 AND c.valid_until IS NULL
                      AND NOT EXISTS (SELECT 1 FROM standing s WHERE s.county_id = $1 AND s.place_id = c.id) ORDER BY c.code LIMIT 1),
                 (SELECT COUNT(*) FROM household h WHERE h.county_id = $1 AND h.village_id = $2),
                 (SELECT COUNT(*) FROM cashbook b WHERE b.county_id = $1 AND b.village_id = $2)
             FROM place p WHERE p.county_id = $1 AND p.id = $2 LIMIT 1"
        ),
        args![place],
    )?;
    Ok(SetupProgress {
        has_child_places: children > 0,
        unstaffed_child_place: unstaffed,
        has_households: households > 0,
        has_cashbook: books > 0,
    })
}

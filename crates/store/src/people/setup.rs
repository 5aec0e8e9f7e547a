//! Finds out how far a place has been set up.

use crate::{FromRow, Result, RowReader, Tx, args, sql};
use civic::id::PlaceId;

#[derive(Clone, Debug)]
pub struct SetupProgress {
    pub has_child_places: bool,
    /// The name of the first place one level down where nobody was ever appointed.
    pub unstaffed_child_place: Option<String>,
    pub has_households: bool,
    pub has_cashbook: bool,
    pub has_duty_phone: bool,
}

impl FromRow for SetupProgress {
    const TABLE: &'static str = "place";

    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self {
            has_child_places: row.get()?,
            unstaffed_child_place: row.get()?,
            has_households: row.get()?,
            has_cashbook: row.get()?,
            has_duty_phone: row.get()?,
        })
    }
}

pub fn load_progress(tx: &mut Tx<'_>, place: PlaceId) -> Result<SetupProgress> {
    tx.fetch_one(
        sql!(
            "SELECT EXISTS (SELECT 1 FROM place c WHERE c.county_id = $1 AND c.parent_id = $2),
                 (SELECT c.name FROM place c WHERE c.county_id = $1 AND c.parent_id = $2 AND c.valid_until IS NULL
                      AND NOT EXISTS (SELECT 1 FROM standing s WHERE s.county_id = $1 AND s.place_id = c.id) ORDER BY c.code LIMIT 1),
                 EXISTS (SELECT 1 FROM household h WHERE h.county_id = $1 AND h.village_id = $2),
                 EXISTS (SELECT 1 FROM cashbook b WHERE b.county_id = $1 AND b.village_id = $2),
                 EXISTS (SELECT 1 FROM duty_phone d WHERE d.county_id = $1 AND d.body_id = $2 AND d.phone IS NOT NULL)
             FROM place p WHERE p.county_id = $1 AND p.id = $2 LIMIT 1"
        ),
        args![place],
    )
}

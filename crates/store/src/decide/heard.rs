//! Counts of what was heard, by village and kind. They are exact: pass them through [`civic::few::pooled`] before you show them.

use crate::{FromRow, Reader, Result, Tx, args, sql};
use civic::decide::matter::Category;
use civic::decide::need::Door;
use civic::id::PlaceId;

/// The needs of one village that share door and category.
#[derive(Clone, Debug)]
pub struct Heard {
    /// Code and name.
    pub township: (String, String),
    pub village: (String, String),
    pub door: Door,
    /// The committee's first category, or else the one that the words suggest.
    pub category: Category,
    pub n: i64,
}

impl FromRow for Heard {
    const TABLE: &'static str = "heard_count";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        let (township, village, door) = ((row.get()?, row.get()?), (row.get()?, row.get()?), row.token()?);
        Ok(Self { township, village, door, category: row.token()?, n: row.get()? })
    }
}

/// The needs raised in a calendar year in a village, a township or the county. Withdrawn and private ones are left out.
/// It reads kept counts, so its cost depends on the number of villages alone.
pub fn in_year(tx: &mut Tx<'_>, place: PlaceId, year: i16) -> Result<Vec<Heard>> {
    tx.all(
        sql!(
            "SELECT t.code, t.name, v.code, v.name, h.door, h.category, h.n
             FROM heard_count h CROSS JOIN place v CROSS JOIN place t
             WHERE h.county_id = $1 AND h.year = $3 AND h.n > 0 AND v.county_id = $1 AND v.id = h.village_id
                 AND $2 IN (v.id, v.township_id, v.root_id) AND t.county_id = $1 AND t.id = v.township_id LIMIT 500000"
        ),
        args![place, i64::from(year)],
    )
}

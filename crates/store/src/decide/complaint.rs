//! The register of private cases, as an officer of a township or the county may know them.

use crate::{FromRow, Reader, Result, Tx, args, sql};
use civic::decide::need::Need;
use civic::id::{AccountId, NeedId, PlaceId};
use civic::time::Day;
use uuid::Uuid;

/// A case in the register.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListedComplaint {
    pub need: Need,
    pub village_name: String,
    /// The name of its handler, once it has one.
    pub owner_name: Option<String>,
    /// Its village and the places above, innermost first.
    pub path: Vec<PlaceId>,
}

impl FromRow for ListedComplaint {
    const TABLE: &'static str = "need";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        let (need, village_name, owner_name) = (Need::from_row(row)?, row.get()?, row.get()?);
        let path: [Option<PlaceId>; 3] = [row.get()?, row.get()?, row.get()?];
        Ok(Self { need, village_name, owner_name, path: path.into_iter().flatten().collect() })
    }
}

/// The cases that `reader` may know of, newest first, after the case `after`.
///
/// The township does not know of the county's cases. An account that ever held a post which a case may be about does not know of that
/// case, whatever else it holds. The work list has the same condition.
pub fn register(
    tx: &mut Tx<'_>,
    reader: AccountId,
    today: Day,
    after: Option<(Day, NeedId)>,
    rows_max: u32,
) -> Result<Vec<ListedComplaint>> {
    let (day, id) = after.map_or(("9999".to_owned(), Uuid::max()), |(day, id)| (day.to_string(), id.uuid()));
    lines(tx, reader, today, (day, id), None, rows_max)
}

/// One case, if it stands in the reader's [`register`].
pub fn known(tx: &mut Tx<'_>, reader: AccountId, today: Day, id: NeedId) -> Result<Option<ListedComplaint>> {
    let raised: Option<(Day,)> =
        tx.optional(sql!("SELECT raised_on FROM need WHERE county_id = $1 AND id = $2"), args![id])?;
    let Some((day,)) = raised else { return Ok(None) };
    Ok(lines(tx, reader, today, (day.to_string(), Uuid::max()), Some((day, id)), 1)?.pop())
}

fn lines(
    tx: &mut Tx<'_>,
    reader: AccountId,
    today: Day,
    (day, id): (String, Uuid),
    only: Option<(Day, NeedId)>,
    rows_max: u32,
) -> Result<Vec<ListedComplaint>> {
    // One case is a range of the index of private cases too. With a range of ids, SQLite would read every need for the register.
    let (since, case) = only.map_or((String::new(), Uuid::nil()), |(day, id)| (day.to_string(), id.uuid()));
    tx.all(
        sql!(Need, "SELECT {n}, v.name, a.name, v.id, v.township_id, v.root_id FROM need n JOIN place v ON v.county_id = n.county_id AND v.id = n.village_id
                 LEFT JOIN account a ON a.county_id = n.county_id AND a.id = n.owner_id
             WHERE n.county_id = $1 AND (n.desk <> 'village' OR n.sorting IN ('mediation', 'legal_channel'))
                 AND (n.raised_on, n.id) < ($4, $5) AND n.raised_on >= $6 AND ($9 OR n.id = $7)
                 AND EXISTS (SELECT 1 FROM standing s WHERE s.county_id = $1 AND s.account_id = $2
                     AND s.from_day <= $3 AND (s.until_day IS NULL OR s.until_day >= $3) AND s.place_id IN (v.id, v.township_id, v.root_id)
                     AND (s.post = 'county' OR (s.post = 'township' AND n.desk <> 'county')))
                 AND NOT EXISTS (SELECT 1 FROM standing s JOIN place p ON p.county_id = s.county_id AND p.id = s.place_id
                     WHERE s.county_id = $1 AND s.account_id = $2 AND (p.village_id = v.id OR p.id = v.township_id)
                     AND (s.post IN ('committee', 'supervision', 'facilitator') OR (s.post = 'township' AND n.desk = 'county')))
             ORDER BY n.raised_on DESC, n.id DESC LIMIT $8"
        ),
        args![reader, today, day, id, since, case, rows_max, only.is_none()],
    )
}

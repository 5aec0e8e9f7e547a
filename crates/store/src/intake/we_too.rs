//! Stores residents' "we too" (+1) support for matters. These writes create no audit entry, because its timestamp could
//! identify the resident.

use crate::{Result, RowWithExtraColumn, Tx, args, sql};
use civic::id::{HouseholdId, MatterId, ResidentId, WeTooId};
use civic::intake::we_too::{SUPPORT_RETENTION_DAYS, public_supporter_count};
use civic::lifecycle::matter::Matter;
use civic::time::Day;
use uuid::Uuid;

/// Records one sign-in's support for a matter.
pub fn insert_support(
    tx: &mut Tx<'_>,
    id: WeTooId,
    matter: MatterId,
    (who, home): (ResidentId, HouseholdId),
    today: Day,
) -> Result<()> {
    tx.execute(
        sql!(
            "INSERT INTO we_too (county_id, matter_id, resident_id, household_id, id, said_on) VALUES ($1, $2, $3, $4, $5, $6)"
        ),
        args![matter, who, home, id, today],
    )?;

    if has_visible_support(tx, matter)? {
        tx.note_reliance(matter.uuid());
    }
    Ok(())
}

/// Fewer taps must change nothing that anybody else can see.
pub fn has_visible_support(tx: &mut Tx<'_>, matter: MatterId) -> Result<bool> {
    Ok(public_supporter_count(count_supporting_households(tx, matter)?).is_some())
}

/// Counts the distinct households that support a matter or any matter merged into it.
pub fn count_supporting_households(tx: &mut Tx<'_>, matter: MatterId) -> Result<i64> {
    tx.fetch_number(
        sql!(
            "SELECT COUNT(DISTINCT household_id) FROM we_too WHERE county_id = $1 AND matter_id IN (
                 SELECT id FROM matter WHERE county_id = $1 AND id = $2 UNION ALL SELECT id FROM matter WHERE county_id = $1 AND merged_into = $2)"
        ),
        args![matter],
    )
}

/// Lists the matters (after merges) that a resident supported, the latest 200, each with the id of the support row.
/// Show them to that resident only.
pub fn list_by_resident(tx: &mut Tx<'_>, who: ResidentId) -> Result<Vec<RowWithExtraColumn<Matter, Uuid>>> {
    tx.fetch_all(
        sql!(
            Matter,
            "SELECT {l}, t.id FROM we_too t JOIN matter m ON m.county_id = $1 AND m.id = t.matter_id
                 JOIN matter l ON l.county_id = $1 AND l.id = COALESCE(m.merged_into, m.id)
             WHERE t.county_id = $1 AND t.resident_id = $2 ORDER BY t.id DESC LIMIT 200"
        ),
        args![who],
    )
}

pub fn delete_support(tx: &mut Tx<'_>, who: ResidentId, id: Uuid) -> Result<()> {
    tx.revoke_rows(
        sql!("DELETE FROM we_too WHERE county_id = $1 AND resident_id = $2 AND id = $3 RETURNING id"),
        args![who, id],
    )
    .map(drop)
}

/// Deletes expired "we too" rows and returns how many.
pub fn delete_expired(tx: &mut Tx<'_>, today: Day) -> Result<u64> {
    tx.execute(
        sql!("DELETE FROM we_too WHERE county_id = $1 AND said_on <= $2"),
        args![today.plus_days(-SUPPORT_RETENTION_DAYS)],
    )
}

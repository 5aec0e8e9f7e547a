//! The marks of hamlets that were heard on a matter. The counts behind them are never stored or shown.

use crate::{Result, Tx, args, sql};
use civic::id::{MatterId, PlaceId};
use civic::lifecycle::matter::Matter;
use civic::time::Day;

pub fn list_discussed_matters(tx: &mut Tx<'_>) -> Result<Vec<(MatterId,)>> {
    tx.fetch_all(
        sql!(
            "SELECT id FROM matter WHERE county_id = $1 AND plan IN ('sorted', 'answered', 'topic', 'deliberated') AND number IS NOT NULL
               AND merged_into IS NULL AND village_id IS NOT NULL ORDER BY moved_at DESC LIMIT 5000"
        ),
        &[],
    )
}

/// Counts, for each inhabited hamlet of the matter in code order, its households and those that took part. Support for a proposal
/// never counts, because it would locate dissent. With fewer than five participants no hamlet is heard, so the roll is not read.
pub fn count_households_by_hamlet(tx: &mut Tx<'_>, about: &Matter, today: Day) -> Result<Vec<(PlaceId, i64, i64)>> {
    tx.fetch_all(
        sql!(
            "WITH came AS (SELECT household_id AS id FROM we_too WHERE county_id = $1 AND matter_id = $2
               UNION SELECT a.unit_id FROM meeting_matter l JOIN attendance a ON a.county_id = $1 AND a.meeting_id = l.meeting_id
                 WHERE l.county_id = $1 AND l.matter_id = $2 AND a.state <> 'mistaken' AND a.unit_id IS NOT NULL
               UNION SELECT b.voter_id FROM poll v JOIN poll_ballot b ON b.county_id = $1 AND b.poll_id = v.id WHERE v.county_id = $1 AND v.matter_id = $2
               UNION SELECT a.resident_id FROM conversation v JOIN conversation_answer a ON a.county_id = $1 AND a.conversation_id = v.id
                 WHERE v.county_id = $1 AND v.matter_id = $2)
             SELECT p.id, COUNT(DISTINCT m.household_id),
               COUNT(DISTINCT CASE WHEN m.household_id IN (SELECT id FROM came) OR m.resident_id IN (SELECT id FROM came) THEN m.household_id END)
             FROM place p CROSS JOIN household h CROSS JOIN membership m
             WHERE p.county_id = $1 AND (SELECT COUNT(*) FROM came) >= 5
               AND p.id IN (SELECT id FROM place WHERE county_id = $1 AND id = $3 UNION ALL SELECT id FROM place WHERE county_id = $1
               AND parent_id = $3) AND p.id <> p.village_id AND h.county_id = $1 AND h.place_id = p.id
               AND m.county_id = $1 AND m.household_id = h.id AND m.from_day <= $4 AND (m.until_day IS NULL OR m.until_day >= $4)
             GROUP BY p.id, p.code ORDER BY p.code LIMIT 500"
        ),
        args![about.id, about.place, today],
    )
}

pub fn insert_mark(tx: &mut Tx<'_>, matter: MatterId, place: PlaceId, today: Day) -> Result<()> {
    tx.execute(
        sql!(
            "INSERT INTO matter_reach (county_id, matter_id, place_id, since) VALUES ($1, $2, $3, $4)
               ON CONFLICT (county_id, matter_id, place_id) DO NOTHING"
        ),
        args![matter, place, today],
    )
    .map(drop)
}

/// Lists the places that were marked by `day`.
pub fn list_marked_places(tx: &mut Tx<'_>, matter: MatterId, day: Day) -> Result<Vec<PlaceId>> {
    let rows: Vec<(PlaceId,)> = tx.fetch_all(
        sql!("SELECT place_id FROM matter_reach WHERE county_id = $1 AND matter_id = $2 AND since <= $3 LIMIT 500"),
        args![matter, day],
    )?;
    Ok(rows.into_iter().map(|(id,)| id).collect())
}

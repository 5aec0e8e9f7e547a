//! Lower bounds for the households that took part in each stage. Sign-ups and bookings are deleted long before December, and no
//! list of households may replace them, so each month counts the rows that survive.

use crate::{Result, Tx, args, sql};
use civic::id::PlaceId;
use civic::intake::proposal::round_down_to_fives;
use civic::programme::annual_report::{first_day_of_month, first_day_of_year};
use civic::time::{Day, Timestamp};
use uuid::Uuid;

/// Lists the villages that were not counted in this month.
pub fn list_uncounted_villages(tx: &mut Tx<'_>, today: Day) -> Result<Vec<(PlaceId,)>> {
    tx.fetch_all(
        sql!(
            "SELECT p.id FROM place p WHERE p.county_id = $1 AND p.id = p.village_id
               AND NOT EXISTS (SELECT 1 FROM stage_households s WHERE s.county_id = $1 AND s.place_id = p.id AND s.until_on >= $2) LIMIT 5000"
        ),
        args![first_day_of_month(today).plus_days(-1)],
    )
}

/// Counts from 1 January up to yesterday. `period` is the same span as instants.
pub fn count_village(tx: &mut Tx<'_>, village: PlaceId, today: Day, period: (Timestamp, Timestamp)) -> Result<()> {
    let until = today.plus_days(-1);
    let counts: Vec<(String, i64)> = tx.fetch_all(
        sql!(
            "WITH people AS (SELECT DISTINCT m.household_id AS home, m.resident_id AS who FROM household h CROSS JOIN membership m
                 WHERE h.county_id = $1 AND h.village_id = $2 AND m.county_id = $1 AND m.household_id = h.id AND m.from_day <= $4
               AND COALESCE(m.until_day, '9999') >= $4),
               came AS (SELECT a.unit_id AS id FROM meeting g CROSS JOIN attendance a WHERE g.county_id = $1 AND g.village_id = $2
                 AND g.held_on BETWEEN $3 AND $4 AND a.county_id = $1 AND a.meeting_id = g.id AND a.state <> 'mistaken' AND a.unit_id IS NOT NULL),
               gave AS (SELECT COALESCE(c.household_id, c.resident_id, c.id) AS id FROM matter t CROSS JOIN contribution c WHERE t.county_id = $1
               AND t.village_id = $2 AND t.number IS NOT NULL
                 AND c.county_id = $1 AND c.matter_id = t.id AND c.state = 'confirmed' AND c.given_on BETWEEN $3 AND $4),
               turns AS (SELECT p.home, r.project_id FROM people p CROSS JOIN sign_up u CROSS JOIN roster_slot s CROSS JOIN roster r
                 WHERE u.county_id = $1 AND u.resident_id = p.who AND s.county_id = $1 AND s.id = u.slot_id AND s.from_on BETWEEN $3 AND $4
                   AND r.county_id = $1 AND r.id = s.roster_id)
             SELECT 'decide_households', COUNT(DISTINCT home) FROM people p WHERE home IN (SELECT id FROM came) OR who IN (SELECT id FROM came)
               OR EXISTS (SELECT 1 FROM we_too w WHERE w.county_id = $1 AND w.resident_id = p.who AND w.said_on || '' BETWEEN $3 AND $4)
             UNION ALL SELECT 'build_households', COUNT(DISTINCT home) FROM people WHERE home IN (SELECT id FROM gave) OR who IN (SELECT id FROM gave)
               OR home IN (SELECT home FROM turns WHERE project_id IS NOT NULL)
             UNION ALL SELECT 'manage_households', COUNT(DISTINCT home) FROM people p WHERE home IN (SELECT home FROM turns WHERE project_id IS NULL)
               OR EXISTS (SELECT 1 FROM booking b WHERE b.county_id = $1 AND b.resident_id = p.who AND b.from_at >= $5 AND b.from_at < $6)
             UNION ALL SELECT 'evaluate_households', COALESCE(MAX(v.answered), 0) FROM survey v WHERE v.county_id = $1 AND v.frame = 'household'
               AND v.closed_on BETWEEN $3 AND $4 AND v.place_id IN (SELECT id FROM place WHERE county_id = $1 AND village_id = $2)
             UNION ALL SELECT 'share_households', COALESCE(MAX(b.households), 0) FROM matter t CROSS JOIN benefit b WHERE t.county_id = $1
               AND t.village_id = $2 AND t.number IS NOT NULL
               AND b.county_id = $1 AND b.matter_id = t.id AND b.published_on BETWEEN $3 AND $4
               AND NOT EXISTS (SELECT 1 FROM benefit n WHERE n.county_id = $1 AND n.matter_id = t.id AND n.edition > b.edition)
             LIMIT 5"
        ),
        args![village, first_day_of_year(until), until, period.0, period.1],
    )?;
    let (on_roll, _) = crate::people::household::count_village_households_and_people(tx, village, until)?;
    for (figure, n) in counts {
        tx.execute(
            sql!("INSERT INTO stage_households (county_id, place_id, until_on, figure, n) VALUES ($1, $2, $3, $4, $5)"),
            args![village, until, figure.as_str(), round_down_to_fives(n.min(on_roll))],
        )?;
    }
    Ok(())
}

/// Adds up, for each figure, the highest count of each village within `subject`.
pub(super) fn sum_highest_counts(tx: &mut Tx<'_>, subject: Uuid, from: Day, until: Day) -> Result<Vec<(String, i64)>> {
    tx.fetch_all(
        sql!(
            "SELECT v.figure, CAST(SUM(v.n) AS BIGINT) FROM (SELECT s.figure, MAX(s.n) AS n FROM place p CROSS JOIN stage_households s
               WHERE p.county_id = $1 AND $2 IN (p.id, p.township_id, p.root_id) AND s.county_id = $1 AND s.place_id = p.id AND s.until_on BETWEEN $3 AND $4
               GROUP BY s.figure, s.place_id) v GROUP BY v.figure LIMIT 5"
        ),
        args![subject, from, until],
    )
}

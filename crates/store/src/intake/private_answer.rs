//! Counts private answers, and lists those that came back.

use crate::{Result, Tx, args, sql};
use civic::id::PlaceId;
use civic::intake::need::Need;
use civic::lifecycle::matter::Category;
use civic::time::Day;
use civic::token::StrEnum;

/// Counts the needs that were raised between two days and got a private answer, by category. `within` is a village or a
/// place above it. The counts are exact, so only supervision may see a small one.
pub fn count_by_category(tx: &mut Tx<'_>, within: PlaceId, from: Day, until: Day) -> Result<Vec<(Category, i64)>> {
    let rows: Vec<(String, i64)> = tx.fetch_all(
        sql!(
            "SELECT COALESCE(n.category, 'other'), COUNT(*) FROM place v CROSS JOIN need n
             WHERE v.county_id = $1 AND v.id = v.village_id AND $2 IN (v.id, v.township_id, v.root_id)
                 AND n.county_id = $1 AND n.village_id = v.id AND n.sorting IN ('household', 'mediation') AND n.raised_on BETWEEN $3 AND $4
                 AND n.desk = 'village' AND n.reply IS NOT NULL
             GROUP BY COALESCE(n.category, 'other') LIMIT 100"
        ),
        args![within, from, until],
    )?;

    Ok(rows.into_iter().map(|(category, n)| (Category::parse(&category).unwrap_or(Category::Other), n)).collect())
}

/// Lists a village's needs that came back since a day, the latest first.
pub fn list_came_back(tx: &mut Tx<'_>, village: PlaceId, since: Day, rows_max: u32) -> Result<Vec<Need>> {
    tx.fetch_all(
        sql!(
            Need,
            "SELECT {} FROM need WHERE county_id = $1 AND village_id = $2 AND came_back_on >= $3 AND desk = 'village'
             ORDER BY came_back_on DESC, id DESC LIMIT $4"
        ),
        args![village, since, rows_max],
    )
}

/// Lists the household affairs and mediated disputes that were raised under exactly this name, the latest first.
pub fn list_by_name(tx: &mut Tx<'_>, village: PlaceId, name: &str, rows_max: u32) -> Result<Vec<Need>> {
    tx.fetch_all(
        sql!(
            Need,
            "SELECT {} FROM need WHERE county_id = $1 AND village_id = $2 AND sorting IN ('household', 'mediation') AND name = $3
             ORDER BY raised_on DESC LIMIT $4"
        ),
        args![village, name, rows_max],
    )
}

//! Counts of reported needs, by village and kind. They are exact, so pool small counts with `civic::small_counts`
//! before showing them.

use crate::people::place::read_short_name;
use crate::{FromRow, Result, RowReader, Tx, args, sql};
use civic::id::PlaceId;
use civic::intake::need::NeedEntryPoint;
use civic::lifecycle::matter::Category;
use civic::synonyms::Subject;
use civic::time::Day;
use std::collections::BTreeMap;
use uuid::Uuid;

/// The number of needs in one village with the same entry point and category.
#[derive(Clone, Debug)]
pub struct NeedCountRow {
    /// The township's code and name.
    pub township: (String, String),
    pub village: (String, String),
    pub door: NeedEntryPoint,
    /// The first category set by the committee, or else the one suggested by the text.
    pub category: Category,
    pub n: i64,
}

impl FromRow for NeedCountRow {
    const TABLE: &'static str = "heard_count";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        let (township, village, door) =
            ((row.get()?, read_short_name(row)?), (row.get()?, read_short_name(row)?), row.get_enum()?);
        Ok(Self { township, village, door, category: row.get_enum()?, n: row.get()? })
    }
}

/// Counts the needs raised in a calendar year in a village, township or county, without withdrawn and confidential ones.
/// Reads precomputed counts, so the cost depends only on the number of villages.
pub fn count_needs_in_year(tx: &mut Tx<'_>, place: PlaceId, year: i16) -> Result<Vec<NeedCountRow>> {
    tx.fetch_all(
        sql!(
            "SELECT t.code, t.name, v.code, v.name, h.door, h.category, h.n
             FROM place v CROSS JOIN heard_count h CROSS JOIN place t
             WHERE h.county_id = $1 AND h.year = $3 AND h.n > 0 AND v.county_id = $1 AND v.id = h.village_id
                 AND (v.id = $2 OR v.township_id = $2 OR v.root_id = $2) AND t.county_id = $1 AND t.id = v.township_id LIMIT 500000"
        ),
        args![place, i64::from(year)],
    )
}

const TITLES_PER_READ: u32 = 2000;

#[derive(Clone, Copy, Debug, Default)]
pub struct SubjectCount {
    pub raised: i64,
    /// How many of those are done by today.
    pub done: i64,
}

/// Counts the public matters of a period by subject. It reads only their titles, which staff wrote and can correct.
/// `within` is a place, or a report that has counted its matters.
pub fn count_subjects(
    tx: &mut Tx<'_>,
    within: Uuid,
    from: Day,
    until: Day,
) -> Result<BTreeMap<Option<Subject>, SubjectCount>> {
    tx.scan_without_caching(|tx| scan_subjects(tx, within, from, until))
}

/// For a caller that has limited the cache itself. The end of an inner scan would lift that limit.
pub(crate) fn scan_subjects(
    tx: &mut Tx<'_>,
    within: Uuid,
    from: Day,
    until: Day,
) -> Result<BTreeMap<Option<Subject>, SubjectCount>> {
    let mut counts = BTreeMap::<_, SubjectCount>::new();
    let mut after = (from, Uuid::nil());

    // A village starts from its places, and empties the second half's range of days. That half reads the county's matters in order.
    loop {
        let rows: Vec<(Day, Uuid, String, String, bool)> = tx.fetch_all(
            sql!(
                "SELECT m.created_on, m.id, COALESCE(m.title, ''), m.categories, COALESCE(m.outcome = 'done', FALSE) FROM place p CROSS JOIN matter m
                 WHERE p.county_id = $1 AND p.village_id = $2 AND m.county_id = $1 AND m.place_id = p.id AND m.number IS NOT NULL
                     AND m.merged_into IS NULL AND m.created_on || '' BETWEEN $3 AND $5 AND (m.created_on > $3 OR m.id > $4)
                 UNION ALL SELECT m.created_on, m.id, COALESCE(m.title, ''), m.categories, COALESCE(m.outcome = 'done', FALSE)
                 FROM matter m CROSS JOIN place p
                 WHERE m.county_id = $1 AND (m.created_on > $3 OR m.id > $4)
                     AND m.created_on BETWEEN $3 AND COALESCE((SELECT '' FROM place v WHERE v.county_id = $1 AND v.id = $2 AND v.village_id = $2), $5)
                     AND m.number IS NOT NULL AND m.merged_into IS NULL AND p.county_id = $1 AND p.id = m.place_id
                     AND ($2 IN (p.township_id, p.root_id) OR EXISTS (SELECT 1 FROM annual_report_row r
                         WHERE r.county_id = $1 AND r.report_id = $2 AND r.figure = 'matters' AND r.record_id = m.id))
                 ORDER BY 1, 2 LIMIT $6"
            ),
            args![within, after.0, after.1, until, TITLES_PER_READ],
        )?;
        if rows.is_empty() {
            return Ok(counts);
        }

        for (day, id, title, categories, is_done) in rows {
            let chosen = civic::token::parse_values::<Category>(&categories).unwrap_or_default();
            let count = counts.entry(Subject::find(&title, &chosen)).or_default();
            count.raised += 1;
            count.done += i64::from(is_done);
            after = (day, id);
        }
    }
}

//! Compares a live county with the one that a restore puts in its place. The result goes to the offices, so it holds
//! nobody's words, name or hamlet, and of complaints only their number.

use crate::{Db, Result, args, sql};
use civic::id::CountyId;
use civic::record::EntityKind;
use civic::time::Day;
use std::collections::VecDeque;
use uuid::Uuid;

/// Id, version, day, the village's name and the public number.
type ComparedRow = (Uuid, i64, Option<Day>, Option<String>, Option<String>);

/// Each statement reads a page of `ComparedRow`s.
const LISTED_KINDS: [(EntityKind, &str); 7] = [
    (
        EntityKind::Need,
        sql!("SELECT x.id, x.version, x.raised_on, v.name, m.number FROM need x JOIN matter m ON m.county_id = x.county_id AND m.id = x.matter_id
             LEFT JOIN place p ON p.county_id = x.county_id AND p.id = x.place_id
             LEFT JOIN place v ON v.county_id = p.county_id AND v.id = COALESCE(p.village_id, p.id)
             WHERE x.county_id = $1 AND x.id > $2 AND x.desk = 'village' AND x.state <> 'withdrawn' ORDER BY x.id LIMIT 1000"),
    ),
    (
        EntityKind::Inspection,
        sql!("SELECT x.id, x.version, x.noted_on, v.name, m.number FROM inspection x JOIN matter m ON m.county_id = x.county_id AND m.id = x.matter_id
             LEFT JOIN place p ON p.county_id = x.county_id AND p.id = x.place_id
             LEFT JOIN place v ON v.county_id = p.county_id AND v.id = COALESCE(p.village_id, p.id)
             WHERE x.county_id = $1 AND x.id > $2 ORDER BY x.id LIMIT 1000"),
    ),
    (
        EntityKind::Question,
        sql!("SELECT x.id, x.version, x.received_on, v.name, CAST(NULL AS TEXT) FROM question x
             LEFT JOIN place p ON p.county_id = x.county_id AND p.id = x.place_id
             LEFT JOIN place v ON v.county_id = p.county_id AND v.id = COALESCE(p.village_id, p.id)
             WHERE x.county_id = $1 AND x.id > $2 ORDER BY x.id LIMIT 1000"),
    ),
    (
        EntityKind::Meeting,
        sql!("SELECT x.id, x.version, x.held_on, v.name, CAST(NULL AS TEXT) FROM meeting x
             LEFT JOIN place p ON p.county_id = x.county_id AND p.id = x.place_id
             LEFT JOIN place v ON v.county_id = p.county_id AND v.id = COALESCE(p.village_id, p.id)
             WHERE x.county_id = $1 AND x.id > $2 ORDER BY x.id LIMIT 1000"),
    ),
    (
        EntityKind::Resolution,
        sql!("SELECT x.id, x.version, x.resolved_on, v.name, m.number FROM resolution x JOIN matter m ON m.county_id = x.county_id AND m.id = x.matter_id
             LEFT JOIN place p ON p.county_id = x.county_id AND p.id = x.place_id
             LEFT JOIN place v ON v.county_id = p.county_id AND v.id = COALESCE(p.village_id, p.id)
             WHERE x.county_id = $1 AND x.id > $2 ORDER BY x.id LIMIT 1000"),
    ),
    (
        EntityKind::Bill,
        sql!("SELECT x.id, x.version, x.dated_on, v.name, CAST(x.number AS TEXT) FROM bill x
             LEFT JOIN place p ON p.county_id = x.county_id AND p.id = x.place_id
             LEFT JOIN place v ON v.county_id = p.county_id AND v.id = COALESCE(p.village_id, p.id)
             WHERE x.county_id = $1 AND x.id > $2 ORDER BY x.id LIMIT 1000"),
    ),
    (
        EntityKind::Movement,
        sql!("SELECT x.id, x.number, x.moved_on, v.name, CAST(x.number AS TEXT) FROM movement x
             JOIN cashbook b ON b.county_id = x.county_id AND b.id = x.cashbook_id
             LEFT JOIN place p ON p.county_id = x.county_id AND p.id = b.village_id
             LEFT JOIN place v ON v.county_id = p.county_id AND v.id = COALESCE(p.village_id, p.id)
             WHERE x.county_id = $1 AND x.id > $2 ORDER BY x.id LIMIT 1000"),
    ),
];

pub struct TakenBackRow {
    pub kind: EntityKind,
    pub day: Option<Day>,
    pub place_name: Option<String>,
    pub number: Option<String>,
    /// Otherwise the row stays, and loses its later steps.
    pub is_gone: bool,
}

pub fn list_rows(live: &Db, staged: &Db, county: CountyId) -> Result<Vec<TakenBackRow>> {
    let mut all = Vec::new();
    for (kind, sql) in LISTED_KINDS {
        all.extend(compare_rows(live, staged, county, kind, sql)?);
    }
    Ok(all)
}

pub fn count_lost_complaints(live: &Db, staged: &Db, county: CountyId) -> Result<usize> {
    let sql = sql!(
        "SELECT id, version, raised_on, CAST(NULL AS TEXT), CAST(NULL AS TEXT) FROM need
         WHERE county_id = $1 AND id > $2 AND desk <> 'village' AND state <> 'withdrawn' ORDER BY id LIMIT 1000"
    );
    Ok(compare_rows(live, staged, county, EntityKind::Need, sql)?.iter().filter(|row| row.is_gone).count())
}

/// Walks both tables in the order of their ids, a page at a time.
fn compare_rows(
    live: &Db,
    staged: &Db,
    county: CountyId,
    kind: EntityKind,
    sql: &'static str,
) -> Result<Vec<TakenBackRow>> {
    let (mut kept, mut found) = (iterate_rows(staged, county, sql).peekable(), Vec::new());
    for row in iterate_rows(live, county, sql) {
        let ((id, version, day, place_name, number), mut kept_version) = (row?, None);
        while let Some(old) = kept.next_if(|old| !old.as_ref().is_ok_and(|old| old.0 > id)).transpose()? {
            kept_version = (old.0 == id).then_some(old.1);
        }
        if kept_version < Some(version) {
            found.push(TakenBackRow { kind, day, place_name, number, is_gone: kept_version.is_none() });
        }
    }
    Ok(found)
}

fn iterate_rows(db: &Db, county: CountyId, sql: &'static str) -> impl Iterator<Item = Result<ComparedRow>> {
    let (mut page, mut after) = (VecDeque::new(), Uuid::nil());
    std::iter::from_fn(move || {
        if page.is_empty() {
            match db.read_blocking(county, move |tx| tx.fetch_all::<ComparedRow>(sql, args![after])) {
                Ok(rows) => page = rows.into(),
                Err(error) => return Some(Err(error)),
            }
        }
        page.pop_front().inspect(|row| after = row.0).map(Ok)
    })
}

//! The index of look-alikes. Every key begins with the village, so a report costs the same in a county of any size.

use super::Item;
use super::compose::compose;
use crate::decide::{matter, need};
use crate::{FromRow, Reader, Result, Tx, Value, args, sql};
use civic::decide::look_alike::{ASKED_MAX, Candidate, Gist, NEAR, Sought};
use civic::id::{MatterId, PlaceId};
use std::collections::BTreeSet;

/// The village, the gist and the words of one matter, as they are stored.
type Row = (PlaceId, String, String);

/// The row that a matter's hit gives. Answers and topics stay out, because a new need does not resemble them.
/// A closed matter in the attic has no row. Its own mark says so, and no clock.
fn row(tx: &mut Tx<'_>, matter: MatterId, item: Option<&Item>) -> Result<Option<Row>> {
    let Some(item) = item else { return Ok(None) };
    let (village, in_attic): (Option<PlaceId>, bool) = tx.one(
        sql!(
            "SELECT village_id, EXISTS (SELECT 1 FROM matter m WHERE m.county_id = $1 AND m.id = $3 AND m.in_attic AND m.plan = 'closed')
             FROM place WHERE county_id = $1 AND id = $2"
        ),
        args![item.place, matter],
    )?;
    let Some(village) = village.filter(|_| !in_attic) else { return Ok(None) };
    let needs: Vec<String> = need::of_matter(tx, matter)?.into_iter().filter_map(|need| need.public_text).collect();
    let (gist, words) = Gist::of(&item.title, &needs.join("。"));
    Ok(Some((village, gist.write(), Vec::from_iter(words).join(" "))))
}

fn stored(tx: &mut Tx<'_>, matter: MatterId) -> Result<Option<Row>> {
    tx.optional(
        sql!("SELECT village_id, gist, words FROM look_alike WHERE county_id = $1 AND matter_id = $2"),
        args![matter],
    )
}

/// Whether the index holds the row that the hit gives.
pub(super) fn holds(tx: &mut Tx<'_>, matter: MatterId, item: Option<&Item>) -> Result<bool> {
    Ok(stored(tx, matter)? == row(tx, matter, item)?)
}

fn words(row: Option<&Row>) -> BTreeSet<(PlaceId, &str)> {
    row.iter().flat_map(|(village, _, words)| words.split_whitespace().map(|word| (*village, word))).collect()
}

/// Indexes a matter, or with `None` takes it out. It writes only the differences.
pub(super) fn follow(tx: &mut Tx<'_>, matter: MatterId, item: Option<&Item>) -> Result<()> {
    let (before, after) = (stored(tx, matter)?, row(tx, matter, item)?);
    if before == after {
        return Ok(());
    }
    let (old, new) = (words(before.as_ref()), words(after.as_ref()));
    for (village, word) in old.difference(&new).copied() {
        tx.run(
            sql!(
                "DELETE FROM look_alike_word WHERE county_id = $1 AND village_id = $2 AND word = $3 AND matter_id = $4"
            ),
            args![village, word, matter],
        )?;
    }
    for (village, word) in new.difference(&old).copied() {
        tx.run(
            sql!(
                "INSERT INTO look_alike_word (county_id, village_id, word, matter_id) VALUES ($1, $2, $3, $4)
                 ON CONFLICT (county_id, village_id, word, matter_id) DO NOTHING"
            ),
            args![village, word, matter],
        )?;
    }
    match &after {
        Some((village, gist, words)) => tx.run(
            sql!(
                "INSERT INTO look_alike (county_id, matter_id, village_id, gist, words) VALUES ($1, $2, $3, $4, $5)
                 ON CONFLICT (county_id, matter_id) DO UPDATE SET village_id = excluded.village_id, gist = excluded.gist, words = excluded.words"
            ),
            args![matter, *village, gist.as_str(), words.as_str()],
        ),
        None => tx.run(sql!("DELETE FROM look_alike WHERE county_id = $1 AND matter_id = $2"), args![matter]),
    }
    .map(drop)
}

/// Takes out a matter that went to the attic. Its hit stays in the search.
pub(crate) fn leave_alikes(tx: &mut Tx<'_>, matter: MatterId) -> Result<()> {
    follow(tx, matter, None)
}

/// Indexes a matter that came back from the attic.
pub(crate) fn join_alikes(tx: &mut Tx<'_>, matter: MatterId) -> Result<()> {
    // A merged matter is found in the hit of another.
    let own = compose(tx, matter.uuid())?.filter(|(_, id, _)| *id == matter.uuid());
    follow(tx, matter, own.and_then(|(_, _, item)| item).as_ref())
}

impl FromRow for Candidate {
    const TABLE: &'static str = "look_alike";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        let (matter, hamlet, point) = (row.get()?, row.get()?, matter::point(row)?);
        // The rebuild mends a gist that cannot be read. Until then it must not keep anybody from raising a need.
        Ok(Self { matter, hamlet, point, gist: Gist::parse(&row.get::<String>()?).unwrap_or_default() })
    }
}

/// Whose points a search may use.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Points {
    /// The published points of matters.
    Public,
    /// Also the private points of their needs. Only for readers of those needs.
    OfNeeds,
}

/// The living public matters of a village that may be the same as a report, best first.
///
/// It weighs the 30 matters that share the most words with the report, unless they are in the attic, and the 60 newest near its point.
pub fn alike(tx: &mut Tx<'_>, village: PlaceId, sought: &Sought, points: Points) -> Result<Vec<MatterId>> {
    let (keys, mut candidates) = (sought.keys(), Vec::new());
    if !keys.is_empty() {
        let padded = keys.into_iter().chain(std::iter::repeat("")).take(ASKED_MAX).map(Value::from);
        candidates = tx.all(
            sql!(
                "SELECT m.id, NULLIF(m.place_id, m.village_id), m.lon, m.lat, a.gist FROM (
                     SELECT matter_id FROM look_alike_word WHERE county_id = $1 AND village_id = $2 AND word IN (
                         $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, $15, $16, $17, $18, $19, $20, $21, $22, $23, $24, $25, $26)
                     GROUP BY matter_id ORDER BY COUNT(*) DESC, matter_id DESC LIMIT 30
                 ) AS w CROSS JOIN look_alike a CROSS JOIN matter m
                 WHERE a.county_id = $1 AND a.matter_id = w.matter_id AND m.county_id = $1 AND m.id = w.matter_id LIMIT 30"
            ),
            &std::iter::once(Value::from(village)).chain(padded).collect::<Vec<_>>(),
        )?;
    }
    if let Some(point) = sought.point {
        let around = args![village, point.lon - NEAR, point.lon + NEAR, point.lat - NEAR, point.lat + NEAR];
        candidates.extend(tx.all::<Candidate>(
            sql!(
                "SELECT m.id, NULLIF(m.place_id, m.village_id), m.lon, m.lat, a.gist FROM matter m CROSS JOIN look_alike a
                 WHERE m.county_id = $1 AND m.village_id = $2 AND m.lon IS NOT NULL AND m.lon BETWEEN $3 AND $4 AND m.lat BETWEEN $5 AND $6
                     AND a.county_id = $1 AND a.matter_id = m.id ORDER BY m.created_on DESC, m.id LIMIT 60"
            ),
            around,
        )?);
        if points == Points::OfNeeds {
            candidates.extend(tx.all::<Candidate>(
                sql!(
                    "SELECT a.matter_id, NULLIF(m.place_id, m.village_id), n.lon, n.lat, a.gist FROM need n CROSS JOIN matter m CROSS JOIN look_alike a
                     WHERE n.county_id = $1 AND n.village_id = $2 AND n.lon IS NOT NULL AND n.lon BETWEEN $3 AND $4 AND n.lat BETWEEN $5 AND $6
                         AND m.county_id = $1 AND m.id = n.matter_id AND a.county_id = $1 AND a.matter_id = COALESCE(m.merged_into, m.id)
                     ORDER BY n.raised_on DESC, n.id LIMIT 60"
                ),
                around,
            )?);
        }
    }
    Ok(sought.among(&candidates))
}

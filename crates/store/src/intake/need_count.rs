//! Maintains precomputed counts of needs, in the transaction that writes a need or its matter (decision 0480).
//!
//! The table `heard_count` holds the counts by village and category for the `heard` module. The table `need_count`
//! holds the counts of answered and withdrawn needs for `need::count_by_state`.

use crate::record::verify::VerifyProblem;
use crate::{Result, Tx, args, sql};
use civic::id::{NeedId, PlaceId};
use civic::intake::need::{Need, NeedEntryPoint, NeedState};
use civic::lifecycle::matter::{Category, Matter};
use civic::token::{self, StrEnum};
use std::collections::BTreeSet;
use uuid::Uuid;

/// The values by which a need is grouped in the precomputed counts, other than the need's own fields.
#[derive(Clone, Copy)]
pub(super) struct NeedCountGroupKeys {
    pub(super) township: Option<PlaceId>,
    pub(super) village: Option<PlaceId>,
    /// The first category of the need's own matter. A merge does not change it.
    category: Option<Category>,
}

impl NeedCountGroupKeys {
    pub(super) fn load(tx: &mut Tx<'_>, need: &Need) -> Result<Self> {
        let (township, village, categories): (Option<PlaceId>, Option<PlaceId>, String) = tx.fetch_one(
            sql!(
                "SELECT p.township_id, p.village_id, m.categories FROM place p CROSS JOIN matter m
                 WHERE p.county_id = $1 AND p.id = $2 AND m.county_id = $1 AND m.id = $3 LIMIT 1"
            ),
            args![need.place, need.matter],
        )?;
        Ok(Self {
            township,
            village,
            category: first_category(&token::parse_values::<Category>(&categories).unwrap_or_default()),
        })
    }
}

/// Returns the category that comes first when `categories` is stored in a column, whatever the slice's order.
fn first_category(categories: &[Category]) -> Option<Category> {
    Category::ALL.iter().copied().find(|one| categories.contains(one))
}

fn is_private(need: &Need) -> bool {
    need.sorting.is_some_and(|sorting| !sorting.is_public())
}

/// A need's key in the table `heard_count`: the form it came through and its suggested category. `None` if it is not
/// counted.
fn category_count_key(need: &Need) -> Option<(NeedEntryPoint, Option<Category>)> {
    let left_out = need.state == NeedState::Withdrawn || need.is_confidential();
    (!left_out).then_some((need.door, need.category))
}

/// A need's key in `need_count`: its state and whether it is private. `None` for an open need or a complaint.
fn ended_count_key(need: &Need) -> Option<(NeedState, bool)> {
    let ended = matches!(need.state, NeedState::Answered | NeedState::Withdrawn);
    (ended && !need.is_complaint()).then_some((need.state, is_private(need)))
}

fn adjust_category_count(tx: &mut Tx<'_>, need: &Need, setting: NeedCountGroupKeys, more: i64) -> Result<()> {
    let Some(((door, guessed), village)) = category_count_key(need).zip(setting.village) else { return Ok(()) };
    let category = setting.category.or(guessed).unwrap_or(Category::Other);
    tx.execute_deferred(
        sql!(
            "INSERT INTO heard_count (county_id, year, village_id, door, category, n) VALUES ($1, $2, $3, $4, $5, $6)
             ON CONFLICT (county_id, year, village_id, door, category) DO UPDATE SET n = heard_count.n + excluded.n"
        ),
        args![i64::from(need.raised.year()), village, door.as_str(), category.as_str(), more],
    )?;
    Ok(())
}

fn adjust_ended_count(tx: &mut Tx<'_>, need: &Need, setting: NeedCountGroupKeys, more: i64) -> Result<()> {
    let Some((state, private)) = ended_count_key(need) else { return Ok(()) };
    let places: BTreeSet<PlaceId> =
        [Some(need.place), setting.village, setting.township].into_iter().flatten().collect();
    for within in places {
        tx.execute(
            sql!(
                "INSERT INTO need_count (county_id, within_id, state, private, n) VALUES ($1, $2, $3, $4, $5)
                 ON CONFLICT (county_id, within_id, state, private) DO UPDATE SET n = need_count.n + excluded.n"
            ),
            args![within, state.as_str(), private, more],
        )?;
    }
    Ok(())
}

/// Adds a new need to the precomputed counts. An open need takes at most one SQL statement.
pub(super) fn add_new_need_to_counts(tx: &mut Tx<'_>, need: &Need, setting: NeedCountGroupKeys) -> Result<()> {
    adjust_category_count(tx, need, setting, 1)?;
    adjust_ended_count(tx, need, setting, 1)
}

/// Updates the counts after a need changed.
pub(super) fn update_counts_on_need_change(tx: &mut Tx<'_>, before: &Need, after: &Need) -> Result<()> {
    let (heard, ended) = (
        category_count_key(before) != category_count_key(after) || before.raised.year() != after.raised.year(),
        ended_count_key(before) != ended_count_key(after),
    );
    if !heard && !ended {
        return Ok(());
    }
    let setting = NeedCountGroupKeys::load(tx, before)?;
    // An update never writes `place`, so the counts must keep using the old one.
    let after = Need { place: before.place, ..after.clone() };
    for (need, more) in [(before, -1), (&after, 1)] {
        if heard {
            adjust_category_count(tx, need, setting, more)?;
        }
        if ended {
            adjust_ended_count(tx, need, setting, more)?;
        }
    }
    Ok(())
}

/// Moves the counts of a matter's own needs to the matter's new first category.
pub(crate) fn update_counts_on_matter_change(tx: &mut Tx<'_>, before: &Matter, after: &Matter) -> Result<()> {
    let (old, new) = (first_category(&before.categories), first_category(&after.categories));
    if old == new {
        return Ok(());
    }
    for need in super::need::list_created_with_matter(tx, after.id)? {
        if old.or(need.category) != new.or(need.category) {
            let (township, village) = crate::lifecycle::matter::get_township_and_village(tx, need.place)?;
            adjust_category_count(tx, &need, NeedCountGroupKeys { township, village, category: old }, -1)?;
            adjust_category_count(tx, &need, NeedCountGroupKeys { township, village, category: new }, 1)?;
        }
    }
    Ok(())
}

/// Recounts all needs for the `verify` command, and reports each place whose stored counts differ, at most a thousand
/// per table.
pub(crate) fn verify_counts(tx: &mut Tx<'_>) -> Result<Vec<VerifyProblem>> {
    // LTRIM finds the first comma, because SQLite and PostgreSQL have no common function for that.
    let heard: Vec<(Uuid,)> = tx.fetch_all(
        sql!(
            "WITH recount AS (
                 SELECT year, village_id, door, category, n FROM heard_count WHERE county_id = $1
                 UNION ALL
                 SELECT CAST(SUBSTR(n.raised_on, 1, 4) AS BIGINT), n.village_id, n.door,
                     COALESCE(NULLIF(SUBSTR(m.categories, 1, LENGTH(m.categories) - LENGTH(LTRIM(m.categories, 'abcdefghijklmnopqrstuvwxyz_'))), ''),
                         n.category, 'other'), -1
                 FROM need n JOIN matter m ON m.county_id = n.county_id AND m.id = n.matter_id
                 WHERE n.county_id = $1 AND n.village_id IS NOT NULL AND n.state <> 'withdrawn' AND n.desk = 'village'
                     AND COALESCE(n.sorting, '') NOT IN ('mediation', 'legal_channel'))
             SELECT DISTINCT village_id FROM recount GROUP BY village_id, year, door, category HAVING CAST(SUM(n) AS BIGINT) <> 0
             ORDER BY village_id LIMIT 1000"
        ),
        &[],
    )?;
    let ended: Vec<(Uuid,)> = tx.fetch_all(
        sql!(
            "WITH recount AS (
                 SELECT within_id, state, private, n FROM need_count WHERE county_id = $1
                 UNION ALL
                 SELECT p.id, e.state, e.private, -e.n FROM (
                     SELECT place_id, village_id, township_id, state,
                         COALESCE(sorting, '') IN ('mediation', 'legal_channel', 'household') AS private, COUNT(*) AS n
                     FROM need WHERE county_id = $1 AND desk = 'village' AND state IN ('answered', 'withdrawn') GROUP BY 1, 2, 3, 4, 5
                 ) e CROSS JOIN place p WHERE p.county_id = $1 AND p.id IN (e.place_id, e.village_id, e.township_id))
             SELECT DISTINCT within_id FROM recount GROUP BY within_id, state, private HAVING CAST(SUM(n) AS BIGINT) <> 0
             ORDER BY within_id LIMIT 1000"
        ),
        &[],
    )?;
    let heard = heard.into_iter().map(|(id,)| VerifyProblem::Index { table: "heard_count", id });
    Ok(heard.chain(ended.into_iter().map(|(id,)| VerifyProblem::Index { table: "need_count", id })).collect())
}

/// Takes a need out of the counts of its places, or puts it back.
pub(crate) fn adjust_all_counts(tx: &mut Tx<'_>, id: NeedId, more: i64) -> Result<()> {
    let need = tx.get(id)?;
    let setting = NeedCountGroupKeys::load(tx, &need)?;

    adjust_category_count(tx, &need, setting, more)?;
    adjust_ended_count(tx, &need, setting, more)
}

//! Keeps the counts of needs, in the transaction that writes a need or its matter (decision 0490).
//!
//! `heard_count` serves [`super::heard`]. `need_count` holds the ended needs for [`super::need::tally`].

use crate::record::verify::Problem;
use crate::{Result, Tx, args, sql};
use civic::decide::matter::{Category, Matter};
use civic::decide::need::{Door, Need, NeedState};
use civic::id::PlaceId;
use civic::token::{self, Token};
use std::collections::BTreeSet;
use uuid::Uuid;

/// What the counts must know of a need beside its own fields.
#[derive(Clone, Copy)]
pub(super) struct Setting {
    pub(super) township: Option<PlaceId>,
    pub(super) village: Option<PlaceId>,
    /// The first category of its own matter. A merge does not change it.
    category: Option<Category>,
}

impl Setting {
    pub(super) fn of(tx: &mut Tx<'_>, need: &Need) -> Result<Self> {
        let (township, village, categories): (Option<PlaceId>, Option<PlaceId>, String) = tx.one(
            sql!(
                "SELECT p.township_id, p.village_id, m.categories FROM place p CROSS JOIN matter m
                 WHERE p.county_id = $1 AND p.id = $2 AND m.county_id = $1 AND m.id = $3 LIMIT 1"
            ),
            args![need.place, need.matter],
        )?;
        Ok(Self { township, village, category: first(&token::split::<Category>(&categories).unwrap_or_default()) })
    }
}

/// The category that stands first in the column, whatever their order here.
fn first(categories: &[Category]) -> Option<Category> {
    Category::ALL.iter().copied().find(|one| categories.contains(one))
}

fn is_private(need: &Need) -> bool {
    need.sorting.is_some_and(|sorting| !sorting.is_public())
}

/// As what a need is heard, with the category that its words suggest. `None` if it is left out.
fn heard_as(need: &Need) -> Option<(Door, Option<Category>)> {
    let left_out = need.state == NeedState::Withdrawn || need.is_complaint() || is_private(need);
    (!left_out).then_some((need.door, need.category))
}

/// The state of an ended need, and whether it is private. `None` for an open need and for a complaint.
fn ended_as(need: &Need) -> Option<(NeedState, bool)> {
    let ended = matches!(need.state, NeedState::Answered | NeedState::Withdrawn);
    (ended && !need.is_complaint()).then_some((need.state, is_private(need)))
}

fn count_heard(tx: &mut Tx<'_>, need: &Need, setting: Setting, more: i64) -> Result<()> {
    let Some(((door, guessed), village)) = heard_as(need).zip(setting.village) else { return Ok(()) };
    let category = setting.category.or(guessed).unwrap_or(Category::Other);
    tx.run(
        sql!(
            "INSERT INTO heard_count (county_id, year, village_id, door, category, n) VALUES ($1, $2, $3, $4, $5, $6)
             ON CONFLICT (county_id, year, village_id, door, category) DO UPDATE SET n = heard_count.n + excluded.n"
        ),
        args![i64::from(need.raised.year()), village, door.as_str(), category.as_str(), more],
    )?;
    Ok(())
}

fn count_ended(tx: &mut Tx<'_>, need: &Need, setting: Setting, more: i64) -> Result<()> {
    let Some((state, private)) = ended_as(need) else { return Ok(()) };
    let places: BTreeSet<PlaceId> =
        [Some(need.place), setting.village, setting.township].into_iter().flatten().collect();
    for within in places {
        tx.run(
            sql!(
                "INSERT INTO need_count (county_id, within_id, state, private, n) VALUES ($1, $2, $3, $4, $5)
                 ON CONFLICT (county_id, within_id, state, private) DO UPDATE SET n = need_count.n + excluded.n"
            ),
            args![within, state.as_str(), private, more],
        )?;
    }
    Ok(())
}

/// Counts a new need. An open one takes at most one statement.
pub(super) fn add(tx: &mut Tx<'_>, need: &Need, setting: Setting) -> Result<()> {
    count_heard(tx, need, setting, 1)?;
    count_ended(tx, need, setting, 1)
}

/// Follows a change of a need.
pub(super) fn follow_need(tx: &mut Tx<'_>, before: &Need, after: &Need) -> Result<()> {
    let (heard, ended) = (heard_as(before) != heard_as(after), ended_as(before) != ended_as(after));
    if !heard && !ended {
        return Ok(());
    }
    let setting = Setting::of(tx, before)?;
    // A change does not write these two fields, so the counts must not follow them.
    let after = Need { place: before.place, raised: before.raised, ..after.clone() };
    for (need, more) in [(before, -1), (&after, 1)] {
        if heard {
            count_heard(tx, need, setting, more)?;
        }
        if ended {
            count_ended(tx, need, setting, more)?;
        }
    }
    Ok(())
}

/// Follows a change of a matter: its own needs move to its new first category.
pub(super) fn follow_matter(tx: &mut Tx<'_>, before: &Matter, after: &Matter) -> Result<()> {
    let (old, new) = (first(&before.categories), first(&after.categories));
    if old == new {
        return Ok(());
    }
    for need in super::need::raised_with(tx, after.id)? {
        if old.or(need.category) != new.or(need.category) {
            let (township, village) = super::matter::levels(tx, need.place)?;
            count_heard(tx, &need, Setting { township, village, category: old }, -1)?;
            count_heard(tx, &need, Setting { township, village, category: new }, 1)?;
        }
    }
    Ok(())
}

/// For `verify`: counts all needs again, and names each place whose kept counts differ, at most a thousand for each table.
pub(crate) fn verify(tx: &mut Tx<'_>) -> Result<Vec<Problem>> {
    // LTRIM finds the first comma, because the engines share no function for that.
    let heard: Vec<(Uuid,)> = tx.all(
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
    let ended: Vec<(Uuid,)> = tx.all(
        sql!(
            "WITH recount AS (
                 SELECT within_id, state, private, n FROM need_count WHERE county_id = $1
                 UNION ALL
                 SELECT p.id, e.state, e.private, -e.n FROM (
                     SELECT place_id, village_id, township_id, state, COALESCE(sorting, '') IN ('mediation', 'legal_channel') AS private, COUNT(*) AS n
                     FROM need WHERE county_id = $1 AND desk = 'village' AND state IN ('answered', 'withdrawn') GROUP BY 1, 2, 3, 4, 5
                 ) e CROSS JOIN place p WHERE p.county_id = $1 AND p.id IN (e.place_id, e.village_id, e.township_id))
             SELECT DISTINCT within_id FROM recount GROUP BY within_id, state, private HAVING CAST(SUM(n) AS BIGINT) <> 0
             ORDER BY within_id LIMIT 1000"
        ),
        &[],
    )?;
    let heard = heard.into_iter().map(|(id,)| Problem::Index { table: "heard_count", id });
    Ok(heard.chain(ended.into_iter().map(|(id,)| Problem::Index { table: "need_count", id })).collect())
}

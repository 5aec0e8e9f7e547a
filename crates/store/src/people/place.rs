//! Storage of places.

use crate::entity::{self, Entity, entity_table};
use crate::{Result, Tx, UnitOfWork, args, sql, wait};
use civic::id::PlaceId;
use civic::people::place::PlaceKind;
use civic::people::place::shorten_place_name;
use civic::people::place::{Place, PlaceAbbreviation, PlaceCode, PlaceLevel};
use civic::record::AuditVerb;
use civic::time::{Day, Timestamp};

entity_table! {
    Place in "place", |row, one| {
        id: fixed,
        kind: mutable as token,
        code: {
            code: fixed -> String = one.code.to_string(),
        } => PlaceCode::parse(&code).ok_or_else(|| row.corrupt_error())?,
        name: {
            stored: mutable "name" -> String = one.official_name(),
        } => stored,
        listed_name: {} => None,
        abbreviation: {
            abbreviation: mutable -> Option<String> = one.abbreviation.as_ref().map(PlaceAbbreviation::as_str),
        } => abbreviation.map(|a| PlaceAbbreviation::parse(&a).ok_or_else(|| row.corrupt_error())).transpose()?,
        parent: mutable "parent_id",
        valid_from: fixed,
        valid_until: mutable,
        became: mutable "became_id",
        phone: mutable,
        declines_cashbook: mutable,
        version: fixed,
    } then {} => one.with_short_name()
}

impl Entity for Place {
    type Id = PlaceId;
    const BESIDE: &[&str] = &["root_id", "township_id", "village_id"];
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);
    const MISPLACED: Option<&str> = Some(SELECT_WRONG_ANCESTORS_SQL);

    /// Inserts the place. Its parent must already exist.
    fn put(&self, tx: &mut Tx<'_>, _: Timestamp) -> Result<()> {
        type Above = (PlaceId, Option<PlaceId>, Option<PlaceId>);
        let above: Option<Above> = match self.parent {
            None => None,
            Some(parent) => Some(tx.fetch_one(
                sql!("SELECT root_id, township_id, village_id FROM place WHERE county_id = $1 AND id = $2"),
                args![parent],
            )?),
        };
        let (root, township, village) = above.unwrap_or((self.id, None, None));
        let township = if self.kind.level() == PlaceLevel::Township { Some(self.id) } else { township };
        let village = if self.kind.level() == PlaceLevel::Village { Some(self.id) } else { village };
        entity::insert(tx, self, args![root, township, village])
    }

    fn change(&self, tx: &mut Tx<'_>, _: Timestamp) -> Result<()> {
        tx.memos.lineage = None;
        entity::update(tx, self)?;
        super::refile::refile_village(tx, self)
    }

    fn cascade(&self, uow: &mut UnitOfWork<'_, '_>, _: AuditVerb) -> Result<()> {
        if self.kind.level() == PlaceLevel::Township {
            crate::programme::work_plan::refresh_tasks_for_each(uow.tx)?;
        }

        if self.valid_until.is_some() { wait::refresh_tasks_of_place(uow.tx, self.id) } else { Ok(()) }
    }
}

/// Finds places whose denormalised ancestor columns disagree with their parent and their own kind.
const SELECT_WRONG_ANCESTORS_SQL: &str = sql!(
    "WITH right_one AS (
         SELECT t.id, COALESCE(p.root_id, t.id) AS root_id,
             CASE WHEN t.kind = 'township' THEN t.id ELSE COALESCE(s.township_id, p.township_id) END AS township_id,
             CASE WHEN t.kind IN ('village', 'community') THEN COALESCE(s.village_id, t.id) ELSE p.village_id END AS village_id
         FROM place t LEFT JOIN place p ON p.county_id = t.county_id AND p.id = t.parent_id
        LEFT JOIN place s ON s.county_id = t.county_id AND s.id = t.became_id AND t.kind IN ('village', 'community') AND s.village_id IS NOT NULL
        WHERE t.county_id = $1
     )
     SELECT t.id, t.root_id IS DISTINCT FROM r.root_id, t.township_id IS DISTINCT FROM r.township_id,
         t.village_id IS DISTINCT FROM r.village_id
     FROM place t JOIN right_one r ON r.id = t.id
     WHERE t.county_id = $1 AND (t.root_id IS DISTINCT FROM r.root_id OR t.township_id IS DISTINCT FROM r.township_id
         OR t.village_id IS DISTINCT FROM r.village_id)
     ORDER BY t.id LIMIT 1000"
);

/// Loads the place that has this code on `day`, or has taken its place.
pub fn get_by_code(tx: &mut Tx<'_>, code: PlaceCode, day: Day) -> Result<Place> {
    let own = tx.fetch_optional(
        sql!(Place, "SELECT {} FROM place WHERE county_id = $1 AND code = $2 AND valid_from <= $3 AND (valid_until IS NULL OR valid_until >= $3)
             ORDER BY valid_from DESC LIMIT 1"
        ),
        args![code.to_string(), day],
    )?;

    own.map_or_else(|| get_successor_by_code(tx, code).and_then(|id| tx.get(id)), Ok)
}

fn get_successor_by_code(tx: &mut Tx<'_>, code: PlaceCode) -> Result<PlaceId> {
    let (id,) = tx.fetch_one(
        sql!(
            "SELECT id FROM place WHERE county_id = $1 AND code = $2 AND became_id IS NOT NULL
             ORDER BY valid_from DESC LIMIT 1"
        ),
        args![code.to_string()],
    )?;
    get_answering(tx, id)
}

/// The place that answers for `id` today: itself, or the last of its successors.
pub fn get_answering(tx: &mut Tx<'_>, id: PlaceId) -> Result<PlaceId> {
    // Most pages have loaded these places for their frame.
    if tx.find_cached::<Place>(ANCESTORS_SQL, args![id])?.is_some()
        && ancestors(tx, id)?.iter().all(|one| one.valid_until.is_none())
    {
        return Ok(id);
    }

    Ok(get_lineage(tx, id)?.resolve_successor_place(tx)?.place)
}

/// The county's own place, the root of all others.
pub fn get_root(tx: &mut Tx<'_>) -> Result<Place> {
    tx.fetch_one(
        sql!(Place, "SELECT {} FROM place WHERE county_id = $1 AND parent_id IS NULL ORDER BY valid_from DESC LIMIT 1"),
        &[],
    )
}

const ANCESTORS_SQL: &str = sql!(
    Place,
    "SELECT {a} FROM place p JOIN place a ON a.county_id = p.county_id AND a.id IN (p.id, p.village_id, p.township_id, p.root_id)
     WHERE p.county_id = $1 AND p.id = $2 LIMIT 4"
);

/// Returns the ids of the place and its ancestors, innermost first, as `decide_access` takes them.
pub fn ancestor_ids(tx: &mut Tx<'_>, id: PlaceId) -> Result<Vec<PlaceId>> {
    type Levels = (PlaceId, Option<PlaceId>, Option<PlaceId>, PlaceId);
    // Most pages have loaded these places for their frame.
    if tx.find_cached::<Place>(ANCESTORS_SQL, args![id])?.is_some() {
        return Ok(ancestors(tx, id)?.iter().map(|one| one.id).collect());
    }
    let (own, village, township, root): Levels = tx.fetch_one(
        sql!("SELECT id, village_id, township_id, root_id FROM place WHERE county_id = $1 AND id = $2"),
        args![id],
    )?;
    let mut path: Vec<PlaceId> = [Some(own), village, township, Some(root)].into_iter().flatten().collect();
    path.dedup();
    Ok(path)
}

/// Loads the place and its ancestors, innermost first.
pub fn ancestors(tx: &mut Tx<'_>, id: PlaceId) -> Result<Vec<Place>> {
    let mut ancestors: Vec<Place> = tx.fetch_all(ANCESTORS_SQL, args![id])?;
    ancestors.sort_by_key(|place| (place.id != id, std::cmp::Reverse(place.kind.level())));
    Ok(ancestors)
}

/// Like `ancestors`, for the place that has this code on `day`.
pub fn get_with_ancestors_by_code(tx: &mut Tx<'_>, code: PlaceCode, day: Day) -> Result<Vec<Place>> {
    let mut ancestors: Vec<Place> = tx.fetch_all(
        sql!(Place, "SELECT {a} FROM place p JOIN place a ON a.county_id = p.county_id AND a.id IN (p.id, p.village_id, p.township_id, p.root_id)
             WHERE p.county_id = $1 AND p.id = (SELECT c.id FROM place c WHERE c.county_id = $1 AND c.code = $2 AND c.valid_from <= $3
                 AND (c.valid_until IS NULL OR c.valid_until >= $3) ORDER BY c.valid_from DESC LIMIT 1) LIMIT 4"),
        args![code.to_string(), day],
    )?;
    ancestors.sort_by_key(|place| (place.code != code, std::cmp::Reverse(place.kind.level())));
    if ancestors.is_empty() {
        get_successor_by_code(tx, code).and_then(|id| self::ancestors(tx, id))
    } else {
        Ok(ancestors)
    }
}

/// Like `get_with_ancestors_by_code`, with a copy of the place itself.
pub fn get_place_and_ancestors(tx: &mut Tx<'_>, code: PlaceCode, day: Day) -> Result<(Place, Vec<Place>)> {
    let ancestors = get_with_ancestors_by_code(tx, code, day)?;
    Ok((ancestors.first().cloned().ok_or(crate::Error::Missing)?, ancestors))
}

/// A place with the township and village that contain it, or are that place.
#[derive(Clone, Copy)]
pub(crate) struct PlaceLineage {
    pub place: PlaceId,
    pub township: Option<PlaceId>,
    pub village: Option<PlaceId>,
    /// For a dissolved place: its successor, or else its parent.
    pub successor: Option<PlaceId>,
}

/// The transaction keeps the last answer, because the rows of one write mostly share a place.
pub(crate) fn get_lineage(tx: &mut Tx<'_>, place: PlaceId) -> Result<PlaceLineage> {
    if let Some(last) = tx.memos.lineage.filter(|last| last.place == place) {
        return Ok(last);
    }
    let (township, village, successor) = tx.fetch_one(
        sql!(
            "SELECT township_id, village_id, CASE WHEN valid_until IS NOT NULL THEN COALESCE(became_id, parent_id) END
             FROM place WHERE county_id = $1 AND id = $2"
        ),
        args![place],
    )?;
    Ok(*tx.memos.lineage.insert(PlaceLineage { place, township, village, successor }))
}

/// Lists the child places valid on `day`, by code, after the code `after`.
pub fn list_children(tx: &mut Tx<'_>, id: PlaceId, day: Day, after: &str, rows_max: u32) -> Result<Vec<Place>> {
    tx.fetch_all(
        sql!(Place, "SELECT {} FROM place
             WHERE county_id = $1 AND parent_id = $2 AND valid_from <= $3 AND (valid_until IS NULL OR valid_until >= $3) AND code > $4
             ORDER BY code LIMIT $5"
        ),
        args![id, day, after, rows_max],
    )
}

/// Lists all past and present child places, by code.
pub fn list_children_including_ended(tx: &mut Tx<'_>, id: PlaceId) -> Result<Vec<Place>> {
    tx.fetch_all(
        sql!(
            Place,
            "SELECT {} FROM place WHERE county_id = $1 AND parent_id = $2 ORDER BY code, valid_from LIMIT 2000"
        ),
        args![id],
    )
}

/// All places that the county ever had, by code.
pub fn list_all_including_ended(tx: &mut Tx<'_>) -> Result<Vec<Place>> {
    tx.fetch_all(
        sql!(Place, "SELECT {} FROM place WHERE county_id = $1 ORDER BY code, valid_from LIMIT 100000"),
        args![],
    )
}

pub fn find_by_abbreviation(tx: &mut Tx<'_>, letters: &PlaceAbbreviation) -> Result<Option<PlaceId>> {
    let found: Vec<(PlaceId,)> = tx.fetch_all(
        sql!("SELECT id FROM place WHERE county_id = $1 AND abbreviation = $2 ORDER BY valid_from DESC, id LIMIT 1"),
        args![letters.as_str()],
    )?;
    Ok(found.first().map(|(id,)| *id))
}

/// Resolves a possibly outdated division code to a current place: the place itself, its successor or its parent.
pub fn resolve_current_by_code(tx: &mut Tx<'_>, code: PlaceCode, today: Day) -> Result<Place> {
    let mut place: Place = tx.fetch_one(
        sql!(Place, "SELECT {} FROM place WHERE county_id = $1 AND code = $2 ORDER BY valid_from DESC LIMIT 1"),
        args![code.to_string()],
    )?;
    // Follow the chain of successors. It is finite, because a successor cannot have ended earlier.
    for _ in 0..16 {
        match place.became.or(place.parent) {
            Some(next) if !place.is_valid_on(today) => place = tx.get(next)?,
            _ => break,
        }
    }
    Ok(place)
}

/// Lists the villages and communities within a place that are valid on `day`, by code, after the code `after`.
pub fn list_villages(tx: &mut Tx<'_>, within: PlaceId, day: Day, after: &str, rows_max: u32) -> Result<Vec<Place>> {
    tx.fetch_all(
        sql!(Place, "SELECT {} FROM place WHERE county_id = $1 AND id = village_id AND (id = $2 OR township_id = $2 OR root_id = $2)
                 AND valid_from <= $3 AND (valid_until IS NULL OR valid_until >= $3) AND code > $4
             ORDER BY code LIMIT $5"
        ),
        args![within, day, after, rows_max],
    )
}

/// Reads a place's name as pages show it.
pub(crate) fn read_short_name(row: &mut crate::RowReader<'_>) -> Result<String> {
    Ok(shorten_place_name(&row.get::<String>()?))
}

/// Shortens the place's name that `pick` finds in each row.
pub(crate) fn shorten_names<T>(mut rows: Vec<T>, pick: fn(&mut T) -> &mut String) -> Vec<T> {
    rows.iter_mut().map(pick).for_each(|name| *name = shorten_place_name(name));
    rows
}

/// Lists the children, and for a county also all villages.
pub fn list_places_below(tx: &mut Tx<'_>, root: PlaceId, today: Day) -> Result<Vec<Place>> {
    const PLACES_MAX: u32 = 2000;

    let mut places = list_children(tx, root, today, "", PLACES_MAX)?;
    if places.iter().any(|one| one.kind.level() == PlaceLevel::Township) {
        places.extend(list_villages(tx, root, today, "", PLACES_MAX)?);
        places.sort_by_key(|one| one.code);
    }
    Ok(places)
}

/// The places that can give a page other terms than a village's.
pub fn list_communities_and_townships(tx: &mut Tx<'_>) -> Result<Vec<(PlaceId, PlaceKind, PlaceCode)>> {
    let rows: Vec<(PlaceId, String, String)> = tx.fetch_all(
sql!("SELECT id, kind, code FROM place WHERE county_id = $1 AND kind IN ('community', 'township') ORDER BY code LIMIT 5000"), &[])?;

    Ok(rows
        .into_iter()
        .filter_map(|(id, kind, code)| Some((id, civic::token::StrEnum::parse(&kind)?, PlaceCode::parse(&code)?)))
        .collect())
}

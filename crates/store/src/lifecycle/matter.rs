//! Queries for matters, their public lists and their precomputed counts.

use super::matter_counts::move_count;
use crate::entity::{self, Entity, entity_table};
use crate::{FromRow, Result, RowReader, Tx, UnitOfWork, args, sql, wait};
use civic::decide::promise::Promise;
use civic::decide::resolution::Resolution;
use civic::decide::topic::Topic;
use civic::id::{FileId, MatterId, PlaceId};
use civic::lifecycle::code::PublicNumber;
use civic::lifecycle::matter::{Category, DISCUSSION_STATES, DecisionStageState, Matter};
use civic::lifecycle::picture::Picture;
use civic::lifecycle::status::{MatterStatus, Phase};
use civic::people::place::shorten_place_name;
use civic::people::place::{Place, PlaceLevel, find_village};
use civic::point::GeoPoint;
use civic::programme::measure::Measure;
use civic::record::AuditVerb;
use civic::stage::{MatterKind, Stage, StageState, StageStates};
use civic::time::Timestamp;
use civic::token::{self, StrEnum};
use uuid::Uuid;

pub use super::matter_counts::{MatterCounts, count_by_state};

pub(crate) fn read_stages(row: &mut RowReader<'_>) -> Result<StageStates> {
    Ok(StageStates {
        build: row.get_enum()?,
        manage: row.get_enum()?,
        evaluate: row.get_enum()?,
        share: row.get_enum()?,
    })
}

/// Reads the columns `lon` and `lat`.
pub(crate) fn read_point(row: &mut RowReader<'_>) -> Result<Option<GeoPoint>> {
    let (lon, lat): (Option<i64>, Option<i64>) = (row.get()?, row.get()?);
    Ok(lon.zip(lat).map(|(lon, lat)| GeoPoint { lon, lat }))
}

entity_table! {
    Matter in "matter", |row, one| {
        id: fixed,
        place: mutable "place_id",
        title: mutable,
        number: {
            number: mutable -> Option<String> = one.number.as_ref().map(ToString::to_string),
        } => number.map(|n| PublicNumber::parse(&n).map_err(|_| row.corrupt_error())).transpose()?,
        categories: {
            categories: mutable -> String = token::join_values(&one.categories),
        } => token::parse_values(&categories).ok_or_else(|| row.corrupt_error())?,
        kind: mutable as token,
        plan: mutable as token,
        stages: {
            build: mutable as token = one.stages.build.as_str(),
            manage: mutable as token = one.stages.manage.as_str(),
            evaluate: mutable as token = one.stages.evaluate.as_str(),
            share: mutable as token = one.stages.share.as_str(),
        } => StageStates { build, manage, evaluate, share },
        merged_into: mutable,
        created: fixed "created_on",
        point: {
            lon: mutable -> Option<i64> = one.point.map(|point| point.lon),
            lat: mutable = one.point.map(|point| point.lat),
        } => lon.zip(lat).map(|(lon, lat)| GeoPoint { lon, lat }),
        before: {
            file: mutable "before_photo_id" -> Option<FileId> = one.before.map(|picture| picture.file),
            on: mutable "before_on" = one.before.map(|picture| picture.on),
            need: mutable "before_need_id" = one.before.and_then(|picture| picture.need),
        } => file.zip(on).map(|(file, on)| Picture { file, on, need: None }).map(|before| Picture { need, ..before }),
        after: {
            file: mutable "after_photo_id" -> Option<FileId> = one.after.map(|picture| picture.file),
            on: mutable "after_on" = one.after.map(|picture| picture.on),
        } => file.zip(on).map(|(file, on)| Picture { file, on, need: None }),
        version: fixed,
        programme: mutable "programme_id",
        is_small: mutable,
        ground: fixed as token,
        beneficiaries: mutable,
        result_name: mutable,
        status: {
            phase: fixed as token = one.status.phase.as_str(),
            caveat: fixed as token_or_none = one.status.caveat.map(StrEnum::as_str),
            open_stage: fixed as token_or_none = one.status.stage.map(StrEnum::as_str),
        } => MatterStatus { phase, caveat, stage: open_stage },
        private_number: {
            private_number: mutable -> Option<String> = one.private_number.as_ref().map(ToString::to_string),
        } => private_number.map(|n| PublicNumber::parse(&n).map_err(|_| row.corrupt_error())).transpose()?,
    }
}

impl Entity for Matter {
    type Id = MatterId;
    const BESIDE: &[&str] = &["township_id", "village_id", "moved_at"];
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);
    const MISPLACED: Option<&str> = entity::wrong_place_ids_query::<Self>();

    fn put(&self, tx: &mut Tx<'_>, now: Timestamp) -> Result<()> {
        let (township, village) = get_township_and_village(tx, self.place)?;
        entity::insert(tx, self, args![township, village, now])?;
        move_count(tx, None, self)
    }

    fn change(&self, tx: &mut Tx<'_>, now: Timestamp) -> Result<()> {
        // A matter's place changes only within one village, so its township and village columns stay valid.
        let old = tx.get(self.id)?;
        entity::update(tx, self)?;
        crate::intake::need_count::update_counts_on_matter_change(tx, &old, self)?;
        touch_last_activity(tx, self.id, now)?;
        move_count(tx, Some(&old), &Self { status: old.status, ..self.clone() })?;

        // No entry names the survivor of a merge that is taken back.
        let left = old.merged_into.filter(|_| self.merged_into.is_none());
        left.map_or(Ok(()), |survivor| super::status::store_columns(tx, survivor).map(drop))
    }

    fn cascade(&self, uow: &mut UnitOfWork<'_, '_>, verb: AuditVerb) -> Result<()> {
        // Only a correction or a removal changes a title.
        if matches!(verb, AuditVerb::Correct | AuditVerb::Erase) {
            crate::decide::promise::source::sync_promises_with_matter(uow, self, verb)?;
        }
        if let Some(survivor) = self.merged_into {
            if verb == AuditVerb::Merge {
                crate::decide::promise::source::join_promises_after_merge(uow, survivor)?;
            }
            crate::decide::promise::waits::refresh_pending_tasks_of_needs(uow.tx, survivor)?;
            uow.follow_grounds(survivor)?;
            crate::effect::refresh_own_tasks_of_matter(uow.tx, survivor)?;
        }
        if self.plan >= DecisionStageState::Topic {
            wait::refresh_child_pending_tasks::<Resolution>(
                uow.tx,
                sql!("SELECT id FROM resolution WHERE county_id = $1 AND matter_id = $2 LIMIT 10000"),
                self.id,
            )?;
        }

        if self.plan != DecisionStageState::Raised {
            uow.stale_statuses.insert(self.id);
        }

        let awaits_gate = self.plan == DecisionStageState::Disclosed && self.kind != MatterKind::Works;
        if self.is_small || awaits_gate {
            uow.stale_stages.insert(self.id);
        }
        Ok(())
    }
}

/// The ids of the township and village that contain a place, or are that place.
pub fn get_township_and_village(tx: &mut Tx<'_>, place: PlaceId) -> Result<(Option<PlaceId>, Option<PlaceId>)> {
    crate::people::place::get_lineage(tx, place).map(|one| (one.township, one.village))
}

/// Loads a matter, or its merge target if it was merged.
pub fn get_following_merge(tx: &mut Tx<'_>, id: MatterId) -> Result<Matter> {
    let own = tx.get(id)?;
    if own.merged_into.is_some() { tx.get(own.merge_target_or_own_id()) } else { Ok(own) }
}

/// Puts each merged matter's survivor in its place, once.
pub fn follow_merges(tx: &mut Tx<'_>, matters: Vec<Matter>) -> Result<Vec<Matter>> {
    let mut living: Vec<Matter> = Vec::new();

    for matter in matters {
        let matter = matter.merged_into.map_or(Ok(matter), |survivor| tx.get(survivor))?;
        if living.iter().all(|earlier| earlier.id != matter.id) {
            living.push(matter);
        }
    }
    Ok(living)
}

pub fn get_by_number(tx: &mut Tx<'_>, number: &PublicNumber) -> Result<Matter> {
    tx.fetch_one(sql!(Matter, "SELECT {} FROM matter WHERE county_id = $1 AND number = $2"), args![number.to_string()])
}

pub fn list_merged_into(tx: &mut Tx<'_>, survivor: MatterId) -> Result<Vec<Matter>> {
    tx.fetch_all(
        sql!(
            Matter,
            "SELECT {} FROM matter WHERE county_id = $1 AND merged_into = $2 ORDER BY created_on, id LIMIT 1000"
        ),
        args![survivor],
    )
}

/// The area that a list of matters covers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PlaceListScope {
    /// The whole county.
    County,
    /// A township and all places in it.
    Township(PlaceId),
    /// A village and its hamlets.
    Village(PlaceId),
    /// A hamlet, plus the matters that concern its whole village. Holds the hamlet's id and the village's.
    Near(PlaceId, PlaceId),
}

impl PlaceListScope {
    /// Builds the scope for a place. `ancestors` is the place and its ancestors, innermost first.
    pub fn from_ancestors(ancestors: &[Place]) -> Self {
        let village = find_village(ancestors).map(|p| p.id);
        match (ancestors.first().map(|p| (p.kind.level(), p.id)), village) {
            (Some((PlaceLevel::Hamlet, id)), Some(village)) => Self::Near(id, village),
            (Some((PlaceLevel::Village, id)), _) => Self::Village(id),
            (Some((PlaceLevel::Township, id)), _) => Self::Township(id),
            _ => Self::County,
        }
    }
}

/// A list's scope as SQL parameters. Villages and hamlets use one index, townships and the county another.
pub(crate) enum PlaceScopeSqlParams {
    /// A village or hamlet: (village id, whether to list the whole village, hamlet id).
    Near(Uuid, bool, Uuid),
    /// A township or the county: (whether to list the whole county, township id).
    Wide(bool, Uuid),
}

impl PlaceScopeSqlParams {
    pub(crate) fn from_scope(within: PlaceListScope) -> Self {
        match within {
            PlaceListScope::County => Self::Wide(true, Uuid::nil()),
            PlaceListScope::Township(township) => Self::Wide(false, township.uuid()),
            PlaceListScope::Village(village) => Self::Near(village.uuid(), true, village.uuid()),
            PlaceListScope::Near(hamlet, village) => Self::Near(village.uuid(), false, hamlet.uuid()),
        }
    }
}

/// One row of a list of public matters.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListedMatter {
    pub matter: Matter,
    /// The time of the matter's last activity.
    pub moved_at: Timestamp,
    pub place_name: String,
    pub official_place_name: String,
}

impl FromRow for ListedMatter {
    const TABLE: &'static str = "matter";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        let official: String;
        let matter = Matter::from_row(row)?;
        Ok(Self {
            matter,
            moved_at: row.get()?,
            place_name: {
                official = row.get()?;
                shorten_place_name(&official)
            },
            official_place_name: official,
        })
    }
}

/// Filters a list of matters by their progress.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ProgressFilter<'a> {
    /// No filter.
    Anywhere,
    /// Matters in one of these states of the first stage.
    Plans(&'a [DecisionStageState]),
    /// Matters in which this stage is open or done.
    In(Stage),
    /// Open matters on which nothing is decided yet.
    Discussed,
    /// Matters whose status is completed.
    Finished,
    /// Matters with an open status.
    Open,
    /// Matters that count in this stage (`MatterStatus::stage`).
    OpenIn(Stage),
}

impl ProgressFilter<'_> {
    /// The matters that a measure counts, if it counts them by where they stand today.
    pub fn of_measure(measure: Measure) -> Option<Self> {
        match measure {
            Measure::PublicMatters => Some(Self::Anywhere),
            Measure::OpenMatters => Some(Self::Open),
            Measure::FinishedMatters => Some(Self::Finished),
            _ => measure.counted_stage().map(Self::OpenIn),
        }
    }

    /// The accepted states as one comma-delimited string, so that one SQL statement serves every filter. A lone comma
    /// means no filter.
    pub(super) fn to_sql_param(self) -> String {
        let at = |stage: &Stage, states: &[StageState]| -> String {
            states.iter().map(|state| format!("{}.{},", stage.as_str(), state.as_str())).collect()
        };
        let words: String = match self {
            Self::Anywhere | Self::In(Stage::Decide) => String::new(),
            Self::Plans(plans) => plans.iter().map(|plan| format!("{},", plan.as_str())).collect(),
            Self::Discussed => DISCUSSION_STATES.iter().map(|plan| format!("{}.decide,", plan.as_str())).collect(),
            Self::Finished => format!("{},", Phase::Completed.as_str()),
            Self::In(stage) => at(&stage, &[StageState::Open, StageState::Done]),
            Self::Open => {
                Phase::ALL.iter().filter(|phase| phase.is_open()).map(|phase| format!("{},", phase.as_str())).collect()
            }
            Self::OpenIn(stage) => format!("{},", stage.as_str()),
        };
        format!(",{words}")
    }
}

/// Lists public, unmerged matters, most recently active first, starting after the cursor `after`.
pub fn list_public(
    tx: &mut Tx<'_>,
    within: PlaceListScope,
    far: ProgressFilter<'_>,
    category: Option<Category>,
    after: Option<(Timestamp, MatterId)>,
    rows_max: u32,
) -> Result<Vec<ListedMatter>> {
    let (at, id) = match after {
        Some((at, alias)) if alias.is_public_alias() => {
            (at.millis(), resolve_matter_id_in_cursor(tx, at, alias.uuid())?)
        }
        Some((at, id)) => (at.millis(), id.uuid()),
        None => (i64::MAX, Uuid::max()),
    };
    // Cap the limit at the number of matching matters, so that the scan stops at the last match.
    let counts = (far != ProgressFilter::Anywhere).then(|| count_by_state(tx, within)).transpose()?;
    let matching = counts.as_ref().and_then(|counts| u32::try_from(counts.count_matching(far)).ok());
    let rows_max = matching.map_or(rows_max, |n| rows_max.min(n));
    if rows_max == 0 {
        return Ok(Vec::new());
    }
    let states = far.to_sql_param();
    let any = states == ",";
    let category = category.map(StrEnum::as_str);
    let page = super::matter_few::MatterPage { states: &states, category, after_moved_at: at, after_id: id, rows_max };
    if let Some(rows) = super::matter_few::list_by_partial_index(tx, within, far, page)? {
        return Ok(rows);
    }
    // PostgreSQL expects almost no row to pass a bare `LIKE`, and would sort all matters. It expects half to pass a `COALESCE`.
    match within {
        PlaceListScope::County if let ProgressFilter::Plans([plan]) = far => tx.fetch_all(
            sql!(Matter, "SELECT {m}, m.moved_at, p.name FROM matter m JOIN place p ON p.county_id = m.county_id AND p.id = m.place_id
                 WHERE m.county_id = $1 AND m.plan = $4 AND m.number IS NOT NULL AND m.merged_into IS NULL
                   AND (m.moved_at, m.id) < ($2, $3)
                   AND (CAST($6 AS TEXT) IS NULL OR COALESCE(',' || m.categories || ',' LIKE '%,' || $6 || ',%', FALSE))
                 ORDER BY m.moved_at DESC, m.id DESC LIMIT $5"
            ),
            args![at, id, plan.as_str(), rows_max, category],
        ),
        PlaceListScope::County => tx.fetch_all(
            sql!(Matter, "SELECT {m}, m.moved_at, p.name FROM matter m JOIN place p ON p.county_id = m.county_id AND p.id = m.place_id
                 WHERE m.county_id = $1 AND m.number IS NOT NULL AND m.merged_into IS NULL AND (m.moved_at, m.id) < ($2, $3)
                   AND ($4 OR COALESCE(CAST($5 AS TEXT) LIKE '%,' || m.plan || ',%' OR CAST($5 AS TEXT) LIKE '%,' || m.phase || ',%'
                     OR CAST($5 AS TEXT) LIKE '%,build.' || m.build || ',%'
                     OR CAST($5 AS TEXT) LIKE '%,manage.' || m.manage || ',%'
                     OR CAST($5 AS TEXT) LIKE '%,evaluate.' || m.evaluate || ',%'
                     OR CAST($5 AS TEXT) LIKE '%,share.' || m.share || ',%', FALSE))
                   AND (CAST($7 AS TEXT) IS NULL OR COALESCE(',' || m.categories || ',' LIKE '%,' || $7 || ',%', FALSE))
                 ORDER BY m.moved_at DESC, m.id DESC LIMIT $6"
            ),
            args![at, id, any, states, rows_max, category],
        ),
        PlaceListScope::Township(place) => tx.fetch_all(
            sql!(Matter, "SELECT {m}, m.moved_at, p.name FROM matter m JOIN place p ON p.county_id = m.county_id AND p.id = m.place_id
                 WHERE m.county_id = $1 AND m.township_id = $8 AND m.number IS NOT NULL AND m.merged_into IS NULL
                   AND (m.moved_at, m.id) < ($2, $3)
                   AND ($4 OR COALESCE(CAST($5 AS TEXT) LIKE '%,' || m.plan || ',%' OR CAST($5 AS TEXT) LIKE '%,' || m.phase || ',%'
                     OR CAST($5 AS TEXT) LIKE '%,build.' || m.build || ',%'
                     OR CAST($5 AS TEXT) LIKE '%,manage.' || m.manage || ',%'
                     OR CAST($5 AS TEXT) LIKE '%,evaluate.' || m.evaluate || ',%'
                     OR CAST($5 AS TEXT) LIKE '%,share.' || m.share || ',%', FALSE))
                   AND (CAST($7 AS TEXT) IS NULL OR COALESCE(',' || m.categories || ',' LIKE '%,' || $7 || ',%', FALSE))
                 ORDER BY m.moved_at DESC, m.id DESC LIMIT $6"
            ),
            args![at, id, any, states, rows_max, category, place],
        ),
        PlaceListScope::Village(place) => tx.fetch_all(
            sql!(Matter, "SELECT {m}, m.moved_at, p.name FROM matter m JOIN place p ON p.county_id = m.county_id AND p.id = m.place_id
                 WHERE m.county_id = $1 AND m.village_id = $8 AND m.number IS NOT NULL AND m.merged_into IS NULL
                   AND (m.moved_at, m.id) < ($2, $3)
                   AND ($4 OR COALESCE(CAST($5 AS TEXT) LIKE '%,' || m.plan || ',%' OR CAST($5 AS TEXT) LIKE '%,' || m.phase || ',%'
                     OR CAST($5 AS TEXT) LIKE '%,build.' || m.build || ',%'
                     OR CAST($5 AS TEXT) LIKE '%,manage.' || m.manage || ',%'
                     OR CAST($5 AS TEXT) LIKE '%,evaluate.' || m.evaluate || ',%'
                     OR CAST($5 AS TEXT) LIKE '%,share.' || m.share || ',%', FALSE))
                   AND (CAST($7 AS TEXT) IS NULL OR COALESCE(',' || m.categories || ',' LIKE '%,' || $7 || ',%', FALSE))
                 ORDER BY m.moved_at DESC, m.id DESC LIMIT $6"
            ),
            args![at, id, any, states, rows_max, category, place],
        ),
        PlaceListScope::Near(hamlet, village) => tx.fetch_all(
            sql!(Matter, "SELECT {m}, m.moved_at, p.name FROM matter m JOIN place p ON p.county_id = m.county_id AND p.id = m.place_id
                 WHERE m.county_id = $1 AND m.place_id IN ($8, $9) AND m.number IS NOT NULL AND m.merged_into IS NULL
                   AND (m.moved_at, m.id) < ($2, $3)
                   AND ($4 OR COALESCE(CAST($5 AS TEXT) LIKE '%,' || m.plan || ',%' OR CAST($5 AS TEXT) LIKE '%,' || m.phase || ',%'
                     OR CAST($5 AS TEXT) LIKE '%,build.' || m.build || ',%'
                     OR CAST($5 AS TEXT) LIKE '%,manage.' || m.manage || ',%'
                     OR CAST($5 AS TEXT) LIKE '%,evaluate.' || m.evaluate || ',%'
                     OR CAST($5 AS TEXT) LIKE '%,share.' || m.share || ',%', FALSE))
                   AND (CAST($7 AS TEXT) IS NULL OR COALESCE(',' || m.categories || ',' LIKE '%,' || $7 || ',%', FALSE))
                 ORDER BY m.moved_at DESC, m.id DESC LIMIT $6"
            ),
            args![at, id, any, states, rows_max, category, hamlet, village],
        ),
    }
}

/// Resolves the alias that stands for a matter id in a pagination cursor. If that matter has had activity since, the
/// page starts with all matters of the cursor's timestamp.
fn resolve_matter_id_in_cursor(tx: &mut Tx<'_>, moved_at: Timestamp, alias: Uuid) -> Result<Uuid> {
    let ids: Vec<(MatterId,)> = tx.fetch_all(
        sql!("SELECT id FROM matter WHERE county_id = $1 AND number IS NOT NULL AND moved_at = $2 ORDER BY id LIMIT 100000"),
        args![moved_at],
    )?;
    Ok(ids.into_iter().find(|(id,)| id.public_alias() == alias).map_or(Uuid::max(), |(id,)| id.uuid()))
}

/// Like `touch_last_activity`, for a resident's action such as an objection, fault report or pledge. Feeds and the API
/// publish this time, so only the day is stored.
pub fn touch_last_activity_by_resident(tx: &mut Tx<'_>, id: MatterId, now: Timestamp) -> Result<()> {
    let in_attic: Option<(bool,)> = tx.fetch_optional(
        sql!("UPDATE matter SET moved_at = $3 WHERE county_id = $1 AND id = $2 AND moved_at < $3 RETURNING in_attic"),
        args![id, now.floor_to_day()],
    )?;
    if in_attic == Some((true,)) { crate::attic::unarchive_matter(tx, id) } else { Ok(()) }
}

/// Updates a matter's last-activity time for an event that does not change its row, such as a meeting or an answer.
pub fn touch_last_activity(tx: &mut Tx<'_>, id: MatterId, now: Timestamp) -> Result<()> {
    let (in_attic,): (bool,) = tx.fetch_one(
        sql!("UPDATE matter SET moved_at = $3 WHERE county_id = $1 AND id = $2 RETURNING in_attic"),
        args![id, now],
    )?;
    if in_attic { crate::attic::unarchive_matter(tx, id) } else { Ok(()) }
}

/// Moves a matter within its village, with its topics and promises.
pub fn move_to(uow: &mut UnitOfWork<'_, '_>, one: &Matter, place: PlaceId, verb: AuditVerb) -> Result<()> {
    uow.update(&Matter { place, ..one.clone() }, verb)?;

    for part in crate::decide::topic::list_by_matter(uow.tx, one.id)?.into_iter().filter(|part| part.place == one.place)
    {
        uow.update(&Topic { place, ..part }, verb)?;
    }
    for part in
        crate::decide::promise::list_by_matter(uow.tx, one.id)?.into_iter().filter(|part| part.place == one.place)
    {
        uow.update(&Promise { place, ..part }, verb)?;
    }
    Ok(())
}

/// Loads matters in the order of their ids, six in each statement.
pub fn list_by_ids(tx: &mut Tx<'_>, ids: &[MatterId]) -> Result<Vec<Matter>> {
    let mut all = Vec::new();
    for six in ids.chunks(6) {
        all.extend(tx.fetch_all::<Matter>(
            sql!(Matter, "SELECT {} FROM matter WHERE county_id = $1 AND id IN ($2, $3, $4, $5, $6, $7) LIMIT 6"),
            &crate::pad_id_list::<6>(six),
        )?);
    }

    all.sort_by_key(|one| ids.iter().position(|id| *id == one.id));
    Ok(all)
}

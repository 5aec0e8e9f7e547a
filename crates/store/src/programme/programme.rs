//! Storage of programmes, and of the places that take part in them with their own themes (local brands).

use crate::entity::{Entity, entity_table};
use crate::people::place::read_short_name;
use crate::{FromRow, Result, RowReader, Tx, args, sql, wait};
use civic::decide::meeting::Meeting;
use civic::id::{LocalBrandId, MatterId, ProgrammeId};
use civic::lifecycle::result::Outcome;
use civic::people::place::shorten_place_name;
use civic::programme::programme::{ParticipatingPlace, Programme};
use civic::programme::work_plan::Task;
use civic::time::Day;
use civic::token::StrEnum;
use std::collections::BTreeSet;
use uuid::Uuid;

entity_table! {
    Programme in "programme", |row, one| {
        id: fixed,
        place: fixed "place_id",
        name: fixed,
        brand: fixed,
        goals: fixed,
        plan: fixed "work_plan",
        from: fixed "from_on",
        until: fixed "until_on",
        state: mutable as token,
        outcome: mutable,
        closed: mutable "closed_on",
        version: fixed,
    }
}

impl Entity for Programme {
    type Id = ProgrammeId;
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);

    fn cascade(&self, uow: &mut crate::UnitOfWork<'_, '_>, verb: civic::record::AuditVerb) -> Result<()> {
        wait::refresh_child_pending_tasks::<Task>(
            uow.tx,
            sql!("SELECT id FROM task WHERE county_id = $1 AND programme_id = $2 LIMIT 10000"),
            self.id,
        )?;

        crate::decide::promise::source::sync_promise_with_programme(uow, self, verb)
    }
}

entity_table! {
    ParticipatingPlace in "local_brand", |row, one| {
        id: fixed,
        programme: fixed "programme_id",
        place: fixed "place_id",
        text: fixed,
        joined: fixed "joined_on",
        version: fixed,
    }
}

impl Entity for ParticipatingPlace {
    type Id = LocalBrandId;
}

/// A programme with the name of the organising place.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListedProgramme {
    pub programme: Programme,
    pub place_name: String,
    pub official_place_name: String,
}

impl FromRow for ListedProgramme {
    const TABLE: &'static str = "programme";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        let official: String;
        let programme = Programme::from_row(row)?;
        Ok(Self {
            programme,
            place_name: {
                official = row.get()?;
                shorten_place_name(&official)
            },
            official_place_name: official,
        })
    }
}

/// Lists the county's programmes in one state, newest first, after the cursor `after`.
pub fn list(
    tx: &mut Tx<'_>,
    state: civic::programme::programme::ProgrammeState,
    after: Option<(Day, ProgrammeId)>,
    rows_max: u32,
) -> Result<Vec<ListedProgramme>> {
    let (day, id) = after.map_or(("9999-12-31".to_owned(), Uuid::max()), |(day, id)| (day.to_string(), id.uuid()));
    tx.fetch_all(
        sql!(
            Programme,
            "SELECT {g}, p.name FROM programme g JOIN place p ON p.county_id = g.county_id AND p.id = g.place_id
             WHERE g.county_id = $1 AND g.state = $2 AND (g.from_on, g.id) < ($3, $4)
             ORDER BY g.from_on DESC, g.id DESC LIMIT $5"
        ),
        args![state.as_str(), day, id, rows_max],
    )
}

/// A place's participation in a programme, with the place's name and code.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListedLocalBrand {
    pub brand: ParticipatingPlace,
    pub place_name: String,
    pub place_code: String,
    pub official_place_name: String,
}

impl FromRow for ListedLocalBrand {
    const TABLE: &'static str = "local_brand";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        let official: String;
        let brand = ParticipatingPlace::from_row(row)?;
        Ok(Self {
            brand,
            place_name: {
                official = row.get()?;
                shorten_place_name(&official)
            },
            official_place_name: official,
            place_code: row.get()?,
        })
    }
}

/// The places that take part in a programme, in the order of their codes.
pub fn list_brands(tx: &mut Tx<'_>, programme: ProgrammeId) -> Result<Vec<ListedLocalBrand>> {
    tx.fetch_all(
        sql!(ParticipatingPlace, "SELECT {b}, p.name, p.code FROM local_brand b JOIN place p ON p.county_id = b.county_id AND p.id = b.place_id
             WHERE b.county_id = $1 AND b.programme_id = $2 ORDER BY p.code LIMIT 500"
        ),
        args![programme],
    )
}

/// A public matter of a programme.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ProgrammeMatter {
    pub id: MatterId,
    /// How and when it ended.
    pub outcome: Option<Outcome>,
    pub ended: Option<Day>,
}

impl FromRow for ProgrammeMatter {
    const TABLE: &'static str = "matter";

    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self { id: row.get()?, outcome: row.get_enum_or_none()?, ended: row.get()? })
    }
}

/// Lists a programme's matters, newest first: those that somebody added, and those that began or ended in a joined place while it ran.
pub fn list_matters(tx: &mut Tx<'_>, of: &Programme) -> Result<Vec<ProgrammeMatter>> {
    tx.fetch_whole(
        sql!(
            "WITH joined AS (SELECT place_id FROM local_brand WHERE county_id = $1 AND programme_id = $2)
             SELECT id, outcome, ended_on FROM matter WHERE county_id = $1 AND programme_id = $2 AND number IS NOT NULL AND merged_into IS NULL
             UNION SELECT m.id, m.outcome, m.ended_on FROM place p CROSS JOIN matter m
             WHERE p.county_id = $1 AND (p.id IN (SELECT place_id FROM joined) OR p.village_id IN (SELECT place_id FROM joined)
                     OR p.township_id IN (SELECT place_id FROM joined))
                 AND m.county_id = $1 AND m.place_id = p.id AND m.number IS NOT NULL AND m.merged_into IS NULL AND m.programme_id IS NULL
                 AND (m.created_on || '' BETWEEN $3 AND $4 OR m.ended_on || '' BETWEEN $3 AND $4)
             ORDER BY id DESC LIMIT 1000000"
        ),
        args![of.id, of.from, of.last_day()],
    )
}

/// A talk that an association called.
#[derive(Clone, Debug)]
pub struct ListedTalk {
    pub talk: Meeting,
    pub place_name: String,
    pub host_name: String,
}

impl FromRow for ListedTalk {
    const TABLE: &'static str = "meeting";

    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self { talk: Meeting::from_row(row)?, place_name: read_short_name(row)?, host_name: row.get()? })
    }
}

/// Lists the talks that associations in the programme's place have called from `today` on, the next one first.
pub fn list_coming_talks(tx: &mut Tx<'_>, of: &Programme, today: Day, rows_max: u32) -> Result<Vec<ListedTalk>> {
    tx.fetch_all(
        sql!(
            Meeting,
            "SELECT {g}, p.name, o.name FROM meeting g CROSS JOIN organisation o CROSS JOIN place p
             WHERE g.county_id = $1 AND g.state IN ('convened', 'open') AND g.form IS NOT NULL AND g.held_on BETWEEN $3 AND $4
                 AND o.county_id = $1 AND o.id = g.organisation_id AND o.kind IN ('chamber', 'intellectuals', 'new_strata', 'worthies')
                 AND p.county_id = $1 AND p.id = g.place_id AND $2 IN (p.id, p.township_id, p.root_id)
             ORDER BY g.held_on, g.id LIMIT $5"
        ),
        args![of.place, today.max(of.from), of.last_day(), rows_max],
    )
}

/// The ids of all that takes part in a programme: the organisations with a role or a task and their branches, and the joined places
/// with those below them.
pub fn list_participants(tx: &mut Tx<'_>, id: ProgrammeId) -> Result<BTreeSet<Uuid>> {
    let rows: Vec<(Uuid,)> = tx.fetch_whole(
        sql!(
            "WITH named AS (SELECT l.organisation_id AS id FROM task t CROSS JOIN task_organisation l
                     WHERE t.county_id = $1 AND t.programme_id = $2 AND l.county_id = $1 AND l.task_id = t.id
                 UNION SELECT organisation_id FROM responsibility WHERE county_id = $1 AND about_id = $2),
             joined AS (SELECT place_id AS id FROM local_brand WHERE county_id = $1 AND programme_id = $2)
             SELECT id FROM organisation WHERE county_id = $1 AND (id IN (SELECT id FROM named) OR (branch AND parent_id IN (SELECT id FROM named)))
             UNION ALL SELECT id FROM place WHERE county_id = $1
                 AND (id IN (SELECT id FROM joined) OR village_id IN (SELECT id FROM joined) OR township_id IN (SELECT id FROM joined))
             LIMIT 1000000"
        ),
        args![id],
    )?;
    Ok(rows.into_iter().map(|(id,)| id).collect())
}

//! Stores projects with their budgets. Earlier budget editions are kept for the change orders that replaced them.

use crate::entity::{self, Entity, entity_table};
use crate::lifecycle::matter_parts::matter_sql;
use crate::{FromRow, Result, RowReader, Tx, UnitOfWork, args, sql, wait};
use civic::build::acceptance::Acceptance;

use civic::build::final_account::FinalAccount;
use civic::build::project::{Budget, BudgetLine, FundingSource, Project, ProjectPlan, ProjectState};
use civic::build::workday::Workdays;
use civic::id::{MatterId, PlaceId, ProjectId};
use civic::money::Fen;
use civic::people::place::shorten_place_name;
use civic::record::AuditVerb;
use civic::time::Timestamp;
use civic::token::StrEnum;
use std::collections::BTreeMap;
use uuid::Uuid;

entity_table! {
    Project in "project", |row, one| {
        id: fixed,
        matter: fixed "matter_id",
        place: fixed "place_id",
        resolution: mutable "resolution_id",
        plan: {
            title: mutable = one.plan.bare_title.as_str(),
            what: mutable = one.plan.what.as_str(),
            spot: mutable = one.plan.spot.as_str(),
            lead: mutable "lead_body" = one.plan.lead.as_str(),
            partners: mutable = one.plan.partners.as_deref(),
            nature: mutable as token = one.plan.nature.as_str(),
            purpose: mutable as token = one.plan.purpose.as_str(),
            scale: mutable = one.plan.scale.as_str(),
            from: mutable "from_on" = one.plan.from,
            until: mutable "until_on" = one.plan.until,
            upkeep: mutable = one.plan.upkeep.as_deref(),
            safety: mutable = one.plan.safety.as_deref(),
            result: mutable = one.plan.result.as_deref(),
        } => ProjectPlan { bare_title: title, what, spot, lead, partners, nature, purpose, scale, from, until, upkeep, safety, result },
        // Lines and sources have their own tables; `load_budget` loads them.
        budget: {} => Budget::default(),
        edition: mutable,
        state: mutable as token,
        stopped_because: mutable,
        published_on: mutable,
        begun_on: mutable,
        built_on: mutable,
        ended_on: mutable,
        created_at: fixed,
        version: fixed,
        ground: fixed as token,
    }
}

impl Entity for Project {
    type Id = ProjectId;
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);

    fn put(&self, tx: &mut Tx<'_>, _: Timestamp) -> Result<()> {
        entity::insert(tx, self, &[])?;
        insert_budget(tx, self)
    }

    fn load_children(self, tx: &mut Tx<'_>) -> Result<Self> {
        let budget = load_budget(tx, self.id, self.edition)?;
        Ok(Project { budget, ..self })
    }

    fn cascade(&self, uow: &mut UnitOfWork<'_, '_>, verb: AuditVerb) -> Result<()> {
        uow.follow_grounds(self.matter)?;
        update_parts(uow, self)?;
        crate::decide::promise::source::sync_promise_with_project(uow, self, verb)
    }
}

/// Reads the columns name, quantity, cover, amount and days.
pub(super) fn read_budget_line(row: &mut RowReader<'_>) -> Result<BudgetLine> {
    Ok(BudgetLine {
        name: row.get()?,
        quantity: row.get()?,
        cover: row.get_enum()?,
        amount: row.get()?,
        days: row.get_int_or_none::<i64>()?.map(Workdays::from_quarter_days),
    })
}

/// A line or a funding source. One statement reads both, and its first column tells them apart.
enum BudgetRow {
    Line(BudgetLine),
    Source(FundingSource),
}

impl FromRow for BudgetRow {
    const TABLE: &'static str = "project_line";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        let (is_line, _position, document): (bool, i64, Option<String>) = (row.get()?, row.get()?, row.get()?);
        if is_line {
            return read_budget_line(row).map(Self::Line);
        }
        Ok(Self::Source(FundingSource {
            whose: row.get()?,
            things: row.get()?,
            kind: row.get_enum()?,
            amount: row.get()?,
            days: row.get_int_or_none::<i64>()?.map(Workdays::from_quarter_days),
            document,
        }))
    }
}

impl BudgetRow {
    fn add_to(self, budget: &mut Budget) {
        match self {
            Self::Line(line) => budget.lines.push(line),
            Self::Source(source) => budget.sources.push(source),
        }
    }
}

fn insert_budget(tx: &mut Tx<'_>, project: &Project) -> Result<()> {
    for (position, line) in (1_i64..).zip(&project.budget.lines) {
        tx.execute(
            sql!(
                "INSERT INTO project_line (county_id, project_id, edition, position, name, quantity, cover, amount_fen, quarters)
                 VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9)"
            ),
            args![
                project.id,
                project.edition,
                position,
                line.name.as_str(),
                line.quantity.as_deref(),
                line.cover.as_str(),
                line.amount,
                line.days.map(Workdays::to_quarter_days)
            ],
        )?;
    }
    for (position, source) in (1_i64..).zip(&project.budget.sources) {
        tx.execute(
            sql!(
                "INSERT INTO project_source (county_id, project_id, edition, position, kind, whose, amount_fen, quarters, things, document)
                 VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10)"
            ),
            args![
                project.id,
                project.edition,
                position,
                source.kind.as_str(),
                source.whose.as_deref(),
                source.amount,
                source.days.map(Workdays::to_quarter_days),
                source.things.as_deref(),
                source.document.as_deref()
            ],
        )?;
    }
    Ok(())
}

/// Updates a draft and overwrites its budget, which was never public.
pub fn update_draft(uow: &mut UnitOfWork<'_, '_>, project: &Project) -> Result<()> {
    uow.update(project, AuditVerb::Change)?;
    let tx = &mut *uow.tx;
    tx.execute(
        sql!("DELETE FROM project_line WHERE county_id = $1 AND project_id = $2 AND edition = $3"),
        args![project.id, project.edition],
    )?;
    tx.execute(
        sql!("DELETE FROM project_source WHERE county_id = $1 AND project_id = $2 AND edition = $3"),
        args![project.id, project.edition],
    )?;
    insert_budget(tx, project)
}

/// Updates a project and inserts the next edition of its budget; earlier editions stay.
pub fn update_with_new_budget_edition(uow: &mut UnitOfWork<'_, '_>, project: &Project) -> Result<()> {
    uow.update(project, AuditVerb::Change)?;
    insert_budget(uow.tx, project)
}

/// Loads the lines and funding sources of one budget edition.
pub(super) fn load_budget(tx: &mut Tx<'_>, project: ProjectId, edition: i64) -> Result<Budget> {
    Ok(load_budgets_by_edition(tx, project)?.remove(&edition).unwrap_or_default())
}

/// A project has few editions, and a page that reads an earlier one also reads the current one.
pub(super) fn load_budgets_by_edition(tx: &mut Tx<'_>, project: ProjectId) -> Result<BTreeMap<i64, Budget>> {
    let rows: Vec<crate::RowWithExtraColumn<BudgetRow, i64>> = tx.fetch_whole(
        sql!(
            "SELECT TRUE, position, NULL, name, quantity, cover, amount_fen, quarters, edition FROM project_line
             WHERE county_id = $1 AND project_id = $2
             UNION ALL SELECT FALSE, position, document, whose, things, kind, amount_fen, quarters, edition FROM project_source
             WHERE county_id = $1 AND project_id = $2 ORDER BY 9 DESC, 2 LIMIT 100000"
        ),
        args![project],
    )?;
    let mut budgets = BTreeMap::new();
    for crate::RowWithExtraColumn(row, edition) in rows {
        row.add_to(budgets.entry(edition).or_default());
    }
    Ok(budgets)
}

/// Lists the projects of a matter and of the matters merged into it, oldest first, including drafts. Runs at most two
/// statements.
pub fn list_by_matter(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<Project>> {
    let mut projects: Vec<Project> = tx.fetch_by_matter(
        matter_sql!(Project, "SELECT {} FROM project WHERE county_id = $1 AND matter_id = $2 ORDER BY id LIMIT 50"),
        matter,
        |has| has.projects,
    )?;
    if projects.is_empty() {
        return Ok(projects);
    }
    // The usual single project takes the simpler statement, which its own page has run already.
    if let [only] = projects.as_mut_slice() {
        only.budget = load_budget(tx, only.id, only.edition)?;
        return Ok(projects);
    }
    let rows: Vec<crate::RowWithExtraColumn<BudgetRow, ProjectId>> = tx.fetch_all(
        sql!(
            "WITH own AS (SELECT p.id, p.edition FROM project p JOIN matter m ON m.county_id = $1 AND m.id = p.matter_id
                 WHERE p.county_id = $1 AND (m.id = $2 OR m.merged_into = $2))
             SELECT TRUE, position, NULL, name, quantity, cover, amount_fen, quarters, own.id FROM own CROSS JOIN project_line l
             WHERE l.county_id = $1 AND l.project_id = own.id AND l.edition = own.edition
             UNION ALL SELECT FALSE, position, document, whose, things, kind, amount_fen, quarters, own.id FROM own CROSS JOIN project_source s
             WHERE s.county_id = $1 AND s.project_id = own.id AND s.edition = own.edition ORDER BY 2 LIMIT 4000"
        ),
        args![matter],
    )?;
    for crate::RowWithExtraColumn(row, of) in rows {
        if let Some(project) = projects.iter_mut().find(|one| one.id == of) {
            row.add_to(&mut project.budget);
        }
    }
    Ok(projects)
}

/// A published project in a list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListedProject {
    /// The project, without its budget.
    pub project: Project,
    /// The public number of the project's matter, or of the matter it was merged into.
    pub number: String,
    pub place_name: String,
    /// The total money of the budget, if it has any.
    pub money: Option<Fen>,
    pub official_place_name: String,
}

impl FromRow for ListedProject {
    const TABLE: &'static str = "project";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        let official: String;
        Ok(Self {
            project: Project::from_row(row)?,
            number: row.get()?,
            place_name: {
                official = row.get()?;
                shorten_place_name(&official)
            },
            official_place_name: official,
            money: row.get()?,
        })
    }
}

/// Lists the published projects of a place and the places below it, latest first, after the cursor `after`. For a
/// hamlet, also lists those of its village `village`.
pub fn list_by_place(
    tx: &mut Tx<'_>,
    place: PlaceId,
    village: Option<PlaceId>,
    state: Option<ProjectState>,
    after: Option<ProjectId>,
    rows_max: u32,
) -> Result<Vec<ListedProject>> {
    tx.fetch_all(
        sql!(Project, "SELECT {p}, COALESCE(s.number, m.number), l.name, (SELECT CAST(SUM(b.amount_fen) AS BIGINT) FROM project_line b
                  WHERE b.county_id = $1 AND b.project_id = p.id AND b.edition = p.edition)
             FROM place l JOIN project p ON p.county_id = l.county_id AND p.place_id = l.id
                 JOIN matter m ON m.county_id = p.county_id AND m.id = p.matter_id
                 LEFT JOIN matter s ON s.county_id = m.county_id AND s.id = m.merged_into
             WHERE l.county_id = $1 AND (l.id IN ($2, $3) OR l.village_id = $2 OR l.township_id = $2 OR l.root_id = $2)
                 AND p.state <> 'draft' AND p.published_on IS NOT NULL AND COALESCE(s.number, m.number) IS NOT NULL
                 AND (CAST($4 AS TEXT) IS NULL OR p.state = CAST($4 AS TEXT)) AND p.id < $5
             ORDER BY p.id DESC LIMIT $6"
        ),
        args![
            place,
            village.unwrap_or(place),
            state.map(StrEnum::as_str),
            after.map_or(Uuid::max(), ProjectId::uuid),
            rows_max
        ],
    )
}

/// Lets the records that belong to a project follow its state and its ground.
pub(crate) fn update_parts(uow: &mut UnitOfWork<'_, '_>, project: &Project) -> Result<()> {
    crate::manage::roster::close_for_ended_project(uow, project)?;

    let tx = &mut *uow.tx;
    crate::decide::promise::waits::refresh_pending_tasks_for_project(tx, project)?;
    refresh_ruling_task(tx, project)?;
    super::milestone::refresh_pending_tasks(tx, project.id)?;
    super::procedure::refresh_waits(tx, project.id)?;
    wait::refresh_child_pending_tasks::<Acceptance>(
        tx,
        sql!("SELECT id FROM acceptance WHERE county_id = $1 AND project_id = $2 AND state = 'entered' LIMIT 10000"),
        project.id,
    )?;
    wait::refresh_child_pending_tasks::<civic::build::claim::Claim>(
        tx,
        sql!("SELECT id FROM claim WHERE county_id = $1 AND project_id = $2 LIMIT 10000"),
        project.id,
    )?;
    super::acceptance::refresh_defect_tasks(tx, project.id)?;
    wait::refresh_child_pending_tasks::<FinalAccount>(
        tx,
        sql!("SELECT id FROM final_account WHERE county_id = $1 AND project_id = $2 AND state = 'entered' LIMIT 10000"),
        project.id,
    )
}

pub(crate) fn refresh_ruling_task(tx: &mut Tx<'_>, project: &Project) -> Result<()> {
    project.resolution.filter(|_| !project.ground.holds()).map_or(Ok(()), |id| wait::refresh_pending_tasks(tx, id))
}

pub(crate) fn get_without_budget(tx: &mut Tx<'_>, id: ProjectId) -> Result<Project> {
    tx.fetch_one(Project::SELECT_BY_ID, args![id])
}

//! Queries for acceptance inspections (with their budget lines and signed papers) and the defects found at them.

use super::project;
use crate::entity::{self, Entity, entity_table};
use crate::lifecycle::matter_parts::matter_sql;
use crate::{Error, FromRow, Result, RowReader, RowWithExtraColumn, Tx, UnitOfWork, args, sql, wait};
use civic::build::acceptance::{Acceptance, BudgetLineWithActuals, Defect};
use civic::build::workday::Workdays;
use civic::id::{AcceptanceId, DefectId, FileId, ProjectId};
use civic::record::AuditVerb;
use civic::time::Timestamp;
use civic::token::StrEnum;

entity_table! {
    Acceptance in "acceptance", |row, one| {
        id: fixed,
        project: fixed "project_id",
        matter: fixed "matter_id",
        level: fixed as token,
        held_on: fixed,
        quality: fixed,
        members: fixed,
        opinion: {
            content: fixed as int_or_none = one.opinion.map(|(content, _)| i64::from(content)),
            asked: fixed as int_or_none = one.opinion.map(|(_, asked)| i64::from(asked)),
        } => content.zip(asked),
        verdict: fixed as token,
        state: mutable as token,
        entered_by: fixed,
        refused_because: mutable,
        passed_on: mutable,
        recorded_at: fixed,
        version: fixed,
        opinion_source: {
            survey_id: fixed = one.opinion_source.as_ref().map(|it| it.0),
            survey_question: fixed = one.opinion_source.as_ref().map(|it| it.1.clone()),
        } => Option::zip(survey_id, survey_question),
        // Lines and papers have their own tables; `load_children` fills them in.
        lines: {} => Vec::new(),
        papers: {} => Vec::new(),
    }
}

impl Entity for Acceptance {
    type Id = AcceptanceId;
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);

    /// Inserts the acceptance. The file rows of its signed papers must already exist.
    fn put(&self, tx: &mut Tx<'_>, _: Timestamp) -> Result<()> {
        entity::insert(tx, self, &[])?;
        for (position, line) in (1_i64..).zip(&self.lines) {
            tx.execute(
                sql!(
                    "INSERT INTO acceptance_line (county_id, acceptance_id, position, name, planned_quantity, cover, planned_fen,
                         planned_quarters, quantity, amount_fen, quarters)
                     VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11)"
                ),
                args![
                    self.id,
                    position,
                    line.planned.name.as_str(),
                    line.planned.quantity.as_deref(),
                    line.planned.cover.as_str(),
                    line.planned.amount,
                    line.planned.days.map(Workdays::to_quarter_days),
                    line.quantity.as_deref(),
                    line.amount,
                    line.days.map(Workdays::to_quarter_days)
                ],
            )?;
        }
        for (position, file) in (1_i64..).zip(&self.papers) {
            tx.execute(
                sql!(
                    "INSERT INTO acceptance_paper (county_id, acceptance_id, position, file_id) VALUES ($1, $2, $3, $4)"
                ),
                args![self.id, position, *file],
            )?;
        }
        Ok(())
    }

    fn load_children(self, tx: &mut Tx<'_>) -> Result<Self> {
        let (project, read) = (self.project, load_lines(tx, self.project, vec![self])?);
        load_signed_papers(tx, project, read)?.pop().ok_or(Error::Missing)
    }

    fn cascade(&self, uow: &mut UnitOfWork<'_, '_>, verb: AuditVerb) -> Result<()> {
        // An old failure says nothing about works that were finished again since.
        if verb == AuditVerb::Certify || self.passed_on.is_some() {
            let project = uow.get(self.project)?;
            let today = uow.today;
            uow.follow(&project, |project| self.apply_to_project(project, today).ok())?;
        }

        if verb != AuditVerb::Create {
            refresh_defect_tasks(uow.tx, self.project)?;
        }
        wait::refresh_pending_tasks(uow.tx, self.project)
    }
}

impl FromRow for BudgetLineWithActuals {
    const TABLE: &'static str = "acceptance_line";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self {
            planned: project::read_budget_line(row)?,
            quantity: row.get()?,
            amount: row.get()?,
            days: row.get_int_or_none::<i64>()?.map(Workdays::from_quarter_days),
        })
    }
}

entity_table! {
    Defect in "defect", |row, one| {
        id: fixed,
        acceptance: fixed "acceptance_id",
        project: fixed "project_id",
        matter: fixed "matter_id",
        position: fixed,
        what: fixed,
        due_on: fixed,
        owner: fixed "owner_body",
        state: mutable as token,
        mended_on: mutable,
        mended_by: mutable,
        rechecked_on: mutable,
        version: fixed,
    }
}

impl Entity for Defect {
    type Id = DefectId;
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);
}

/// Loads the budget lines of one project's acceptances.
fn load_lines(tx: &mut Tx<'_>, project: ProjectId, mut read: Vec<Acceptance>) -> Result<Vec<Acceptance>> {
    if read.is_empty() {
        return Ok(read);
    }
    let lines: Vec<RowWithExtraColumn<BudgetLineWithActuals, AcceptanceId>> = tx.fetch_all(
        sql!(
            "SELECT l.name, l.planned_quantity, l.cover, l.planned_fen, l.planned_quarters, l.quantity, l.amount_fen, l.quarters,
                 l.acceptance_id
             FROM acceptance a JOIN acceptance_line l ON l.county_id = a.county_id AND l.acceptance_id = a.id
             WHERE a.county_id = $1 AND a.project_id = $2 ORDER BY l.acceptance_id, l.position LIMIT 1800"
        ),
        args![project],
    )?;
    for RowWithExtraColumn(line, of) in lines {
        read.iter_mut().filter(|one| one.id == of).for_each(|one| one.lines.push(line.clone()));
    }
    Ok(read)
}

fn load_signed_papers(tx: &mut Tx<'_>, project: ProjectId, mut read: Vec<Acceptance>) -> Result<Vec<Acceptance>> {
    if read.is_empty() {
        return Ok(read);
    }
    let papers: Vec<(AcceptanceId, FileId)> = tx.fetch_all(
        sql!(
            "SELECT l.acceptance_id, l.file_id
             FROM acceptance a JOIN acceptance_paper l ON l.county_id = a.county_id AND l.acceptance_id = a.id
             WHERE a.county_id = $1 AND a.project_id = $2 ORDER BY l.acceptance_id, l.position LIMIT 180"
        ),
        args![project],
    )?;

    for (of, file) in papers {
        read.iter_mut().filter(|one| one.id == of).for_each(|one| one.papers.push(file));
    }
    Ok(read)
}

/// The acceptances of a project, oldest first.
pub fn list_by_project(tx: &mut Tx<'_>, project: ProjectId) -> Result<Vec<Acceptance>> {
    list_without_papers(tx, project).and_then(|read| load_signed_papers(tx, project, read))
}

/// The same, for a caller that needs only their verdicts and costs.
pub fn list_without_papers(tx: &mut Tx<'_>, project: ProjectId) -> Result<Vec<Acceptance>> {
    list_verdicts(tx, project).and_then(|read| load_lines(tx, project, read))
}

/// The same without their lines, and so without costs.
pub fn list_verdicts(tx: &mut Tx<'_>, project: ProjectId) -> Result<Vec<Acceptance>> {
    tx.fetch_all(
        sql!(Acceptance, "SELECT {} FROM acceptance WHERE county_id = $1 AND project_id = $2 ORDER BY id LIMIT 30"),
        args![project],
    )
}

/// Lists the acceptances of a matter and of the matters merged into it, without lines and papers, for the timeline.
pub fn list_by_matter(tx: &mut Tx<'_>, matter: civic::id::MatterId) -> Result<Vec<Acceptance>> {
    tx.fetch_by_matter(
        matter_sql!(
            Acceptance,
            "SELECT {} FROM acceptance WHERE county_id = $1 AND matter_id = $2 ORDER BY id LIMIT 100"
        ),
        matter,
        |has| has.projects,
    )
}

/// Lists the defects of a project, ordered by acceptance and position.
pub fn list_defects(tx: &mut Tx<'_>, project: ProjectId) -> Result<Vec<Defect>> {
    tx.fetch_whole(
        sql!(
            Defect,
            "SELECT {} FROM defect WHERE county_id = $1 AND project_id = $2 ORDER BY acceptance_id, position LIMIT 10000"
        ),
        args![project],
    )
}

/// Leaves out the defects of a refused acceptance, which nobody can mend.
pub fn list_standing_defects(tx: &mut Tx<'_>, project: ProjectId) -> Result<Vec<Defect>> {
    tx.fetch_whole(
        sql!(
            Defect,
            "SELECT {d} FROM defect d JOIN acceptance a ON a.county_id = d.county_id AND a.id = d.acceptance_id
             WHERE d.county_id = $1 AND d.project_id = $2 AND a.state <> 'refused' ORDER BY d.acceptance_id, d.position LIMIT 10000"
        ),
        args![project],
    )
}

pub(super) fn refresh_defect_tasks(tx: &mut Tx<'_>, project: ProjectId) -> Result<()> {
    let ids =
        sql!("SELECT id FROM defect WHERE county_id = $1 AND project_id = $2 AND state <> 'rechecked' LIMIT 10000");
    wait::refresh_child_pending_tasks::<Defect>(tx, ids, project)
}

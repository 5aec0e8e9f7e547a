//! Acceptances with their lines and papers, and defects.

use super::project;
use crate::kept::{self, Field, Kept, fixed, open};
use crate::{Beside, Error, FromRow, Reader, Result, Tx, args, sql, wait};
use civic::build::acceptance::{Acceptance, Actual, Defect};
use civic::build::workday::Workdays;
use civic::id::{AcceptanceId, DefectId, FileId, ProjectId};
use civic::time::Timestamp;
use civic::token::Token;

impl FromRow for Acceptance {
    const TABLE: &'static str = "acceptance";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self {
            id: row.get()?,
            project: row.get()?,
            matter: row.get()?,
            level: row.token()?,
            held_on: row.get()?,
            quality: row.get()?,
            members: row.get()?,
            opinion: row.int_or_none::<u32>()?.zip(row.int_or_none::<u32>()?),
            verdict: row.token()?,
            state: row.token()?,
            entered_by: row.get()?,
            refused_because: row.get()?,
            passed_on: row.get()?,
            recorded_at: row.get()?,
            version: row.get()?,
            // Lines and papers stand in their own tables; [`whole`] puts them in.
            lines: Vec::new(),
            papers: Vec::new(),
        })
    }
}

impl Kept for Acceptance {
    type Id = AcceptanceId;
    const FIELDS: &[Field<Self>] = &[
        fixed("id", |one| one.id.into()),
        fixed("project_id", |one| one.project.into()),
        fixed("matter_id", |one| one.matter.into()),
        fixed("level", |one| one.level.as_str().into()),
        fixed("held_on", |one| one.held_on.into()),
        fixed("quality", |one| one.quality.as_str().into()),
        fixed("members", |one| one.members.as_str().into()),
        fixed("content", |one| one.opinion.map(|(content, _)| i64::from(content)).into()),
        fixed("asked", |one| one.opinion.map(|(_, asked)| i64::from(asked)).into()),
        fixed("verdict", |one| one.verdict.as_str().into()),
        open("state", |one| one.state.as_str().into()),
        fixed("entered_by", |one| one.entered_by.into()),
        open("refused_because", |one| one.refused_because.as_deref().into()),
        open("passed_on", |one| one.passed_on.into()),
        fixed("recorded_at", |one| one.recorded_at.into()),
        fixed("version", |one| one.version.into()),
    ];
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);

    /// The rows of the papers are written already.
    fn put(&self, tx: &mut Tx<'_>, _: Timestamp) -> Result<()> {
        kept::insert(tx, self, &[])?;
        for (position, line) in (1_i64..).zip(&self.lines) {
            tx.run(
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
                    line.planned.days.map(Workdays::in_quarters),
                    line.quantity.as_deref(),
                    line.amount,
                    line.days.map(Workdays::in_quarters)
                ],
            )?;
        }
        for (position, file) in (1_i64..).zip(&self.papers) {
            tx.run(
                sql!(
                    "INSERT INTO acceptance_paper (county_id, acceptance_id, position, file_id) VALUES ($1, $2, $3, $4)"
                ),
                args![self.id, position, *file],
            )?;
        }
        Ok(())
    }

    fn whole(self, tx: &mut Tx<'_>) -> Result<Self> {
        whole(tx, self.project, vec![self])?.pop().ok_or(Error::Missing)
    }

    fn touch(&self, tx: &mut Tx<'_>) -> Result<()> {
        wait::again(tx, self.project)
    }
}

impl FromRow for Actual {
    const TABLE: &'static str = "acceptance_line";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self {
            planned: project::line(row)?,
            quantity: row.get()?,
            amount: row.get()?,
            days: row.int_or_none::<i64>()?.map(Workdays::quarters),
        })
    }
}

impl FromRow for Defect {
    const TABLE: &'static str = "defect";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self {
            id: row.get()?,
            acceptance: row.get()?,
            project: row.get()?,
            matter: row.get()?,
            position: row.get()?,
            what: row.get()?,
            due_on: row.get()?,
            owner: row.get()?,
            state: row.token()?,
            mended_on: row.get()?,
            mended_by: row.get()?,
            rechecked_on: row.get()?,
            version: row.get()?,
        })
    }
}

impl Kept for Defect {
    type Id = DefectId;
    const FIELDS: &[Field<Self>] = &[
        fixed("id", |one| one.id.into()),
        fixed("acceptance_id", |one| one.acceptance.into()),
        fixed("project_id", |one| one.project.into()),
        fixed("matter_id", |one| one.matter.into()),
        fixed("position", |one| one.position.into()),
        fixed("what", |one| one.what.as_str().into()),
        fixed("due_on", |one| one.due_on.into()),
        fixed("owner_body", |one| one.owner.as_str().into()),
        open("state", |one| one.state.as_str().into()),
        open("mended_on", |one| one.mended_on.into()),
        open("mended_by", |one| one.mended_by.into()),
        open("rechecked_on", |one| one.rechecked_on.into()),
        fixed("version", |one| one.version.into()),
    ];
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);
}

/// Puts lines and papers into acceptances of one project: two statements, however many there are.
fn whole(tx: &mut Tx<'_>, project: ProjectId, mut read: Vec<Acceptance>) -> Result<Vec<Acceptance>> {
    if read.is_empty() {
        return Ok(read);
    }
    let lines: Vec<Beside<Actual, AcceptanceId>> = tx.all(
        sql!(
            "SELECT l.name, l.planned_quantity, l.cover, l.planned_fen, l.planned_quarters, l.quantity, l.amount_fen, l.quarters,
                 l.acceptance_id
             FROM acceptance a JOIN acceptance_line l ON l.county_id = a.county_id AND l.acceptance_id = a.id
             WHERE a.county_id = $1 AND a.project_id = $2 ORDER BY l.acceptance_id, l.position LIMIT 1800"
        ),
        args![project],
    )?;
    let papers: Vec<(AcceptanceId, FileId)> = tx.all(
        sql!(
            "SELECT l.acceptance_id, l.file_id
             FROM acceptance a JOIN acceptance_paper l ON l.county_id = a.county_id AND l.acceptance_id = a.id
             WHERE a.county_id = $1 AND a.project_id = $2 ORDER BY l.acceptance_id, l.position LIMIT 180"
        ),
        args![project],
    )?;
    for Beside(line, of) in lines {
        read.iter_mut().filter(|one| one.id == of).for_each(|one| one.lines.push(line.clone()));
    }
    for (of, file) in papers {
        read.iter_mut().filter(|one| one.id == of).for_each(|one| one.papers.push(file));
    }
    Ok(read)
}

/// The acceptances of a project, oldest first.
pub fn of_project(tx: &mut Tx<'_>, project: ProjectId) -> Result<Vec<Acceptance>> {
    let read: Vec<Acceptance> = tx.all(
        sql!(Acceptance, "SELECT {} FROM acceptance WHERE county_id = $1 AND project_id = $2 ORDER BY id LIMIT 30"),
        args![project],
    )?;
    whole(tx, project, read)
}

/// The acceptances of every project of a matter and of those merged into it, without lines and papers: for its chain.
pub fn of_matter(tx: &mut Tx<'_>, matter: civic::id::MatterId) -> Result<Vec<Acceptance>> {
    tx.all(
        sql!(
            Acceptance,
            "SELECT {a} FROM acceptance a JOIN matter m ON m.county_id = a.county_id AND m.id = a.matter_id
             WHERE a.county_id = $1 AND (m.id = $2 OR m.merged_into = $2) ORDER BY a.id LIMIT 100"
        ),
        args![matter],
    )
}

/// The defects of a project, by acceptance and place in its list.
pub fn defects(tx: &mut Tx<'_>, project: ProjectId) -> Result<Vec<Defect>> {
    tx.all(
        sql!(
            Defect,
            "SELECT {} FROM defect WHERE county_id = $1 AND project_id = $2 ORDER BY acceptance_id, position LIMIT 600"
        ),
        args![project],
    )
}

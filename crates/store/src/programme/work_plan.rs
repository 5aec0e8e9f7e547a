//! Tasks of work plans.

use crate::kept::{self, Field, Kept, fixed, open};
use crate::{FromRow, Reader, Result, Tx, args, sql};
use civic::id::{OrganisationId, ProgrammeId, TaskId};
use civic::programme::evidence;
use civic::programme::work_plan::Task;
use civic::time::Timestamp;
use civic::token::Token;

impl FromRow for Task {
    const TABLE: &'static str = "task";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        let (id, programme, goal, owner) = (row.get()?, row.get()?, row.get()?, row.get()?);
        let helpers: String = row.get()?;
        let helpers = evidence::split_ids(&helpers).ok_or_else(|| row.corrupt())?;
        let (due, document, funding) = (row.get()?, row.get()?, row.get()?);
        let links: String = row.get()?;
        let evidence = evidence::split(&links).ok_or_else(|| row.corrupt())?;
        Ok(Self {
            id,
            programme,
            goal,
            owner,
            helpers,
            due,
            document,
            funding,
            evidence,
            state: row.token()?,
            ended: row.get()?,
            reason: row.get()?,
            version: row.get()?,
        })
    }
}

impl Kept for Task {
    type Id = TaskId;
    const FIELDS: &[Field<Self>] = &[
        fixed("id", |one| one.id.into()),
        fixed("programme_id", |one| one.programme.into()),
        fixed("goal", |one| one.goal.as_str().into()),
        fixed("owner_id", |one| one.owner.into()),
        fixed("helper_ids", |one| evidence::join_ids(&one.helpers).into()),
        fixed("due_on", |one| one.due.into()),
        fixed("document", |one| one.document.as_str().into()),
        fixed("funding", |one| one.funding.as_deref().into()),
        open("evidence", |one| evidence::join(&one.evidence).into()),
        open("state", |one| one.state.as_str().into()),
        open("ended_on", |one| one.ended.into()),
        open("reason", |one| one.reason.as_deref().into()),
        fixed("version", |one| one.version.into()),
    ];
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);

    fn put(&self, tx: &mut Tx<'_>, _: Timestamp) -> Result<()> {
        kept::insert(tx, self, &[])?;
        for organisation in std::iter::once(&self.owner).chain(&self.helpers) {
            tx.run(
                sql!("INSERT INTO task_organisation (county_id, task_id, organisation_id) VALUES ($1, $2, $3)"),
                args![self.id, *organisation],
            )?;
        }
        Ok(())
    }

    fn entail(&self, deed: &mut crate::Deed<'_, '_>, verb: civic::record::Verb) -> Result<()> {
        crate::decide::promise::source::follow_task(deed, self, verb)
    }
}

/// The tasks of a programme in the order of their last days.
pub fn of_programme(tx: &mut Tx<'_>, programme: ProgrammeId) -> Result<Vec<Task>> {
    tx.all(
        sql!(Task, "SELECT {} FROM task WHERE county_id = $1 AND programme_id = $2 ORDER BY due_on, id LIMIT 200"),
        args![programme],
    )
}

/// The organisations that have a part in a programme's tasks: id and name.
pub fn organisations(tx: &mut Tx<'_>, programme: ProgrammeId) -> Result<Vec<(OrganisationId, String)>> {
    tx.all(
        sql!(
            "SELECT DISTINCT o.id, o.name
             FROM task t JOIN task_organisation l ON l.county_id = t.county_id AND l.task_id = t.id
                 JOIN organisation o ON o.county_id = l.county_id AND o.id = l.organisation_id
             WHERE t.county_id = $1 AND t.programme_id = $2 ORDER BY o.name, o.id LIMIT 500"
        ),
        args![programme],
    )
}

/// The tasks that an organisation answers for or helps with, in the order of their last days.
pub fn of_organisation(tx: &mut Tx<'_>, organisation: OrganisationId) -> Result<Vec<Task>> {
    tx.all(
        sql!(
            Task,
            "SELECT {t} FROM task_organisation l JOIN task t ON t.county_id = l.county_id AND t.id = l.task_id
             WHERE l.county_id = $1 AND l.organisation_id = $2 ORDER BY t.due_on, t.id LIMIT 50"
        ),
        args![organisation],
    )
}

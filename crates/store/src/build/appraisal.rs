//! Queries for appraisals: the township's and county's approvals of a project's cost.

use super::procedure::load_pending_task_parent;
use crate::entity::{Entity, entity_table};
use crate::wait::LoadWaitContext;
use crate::{Result, Tx, UnitOfWork, args, sql, wait};
use civic::build::procedure::appraisal::{Appraisal, AppraisalRequest, OfficeAppraisalAnswer};
use civic::build::project::Project;
use civic::id::{AppraisalId, ProjectId};
use civic::record::AuditVerb;
use civic::time::Day;
use civic::wait::PendingTaskParent;

entity_table! {
    Appraisal in "appraisal", |row, one| {
        id: fixed,
        project: fixed "project_id",
        matter: fixed "matter_id",
        sum: fixed "sum_fen",
        needs_county: fixed,
        rule: fixed as rule,
        reason: fixed,
        asked_on: fixed,
        state: mutable as token,
        township: {
            on: mutable "township_on" -> Option<Day> = one.township.as_ref().map(|said| said.on),
            township_opinion: mutable = one.township.as_ref().and_then(|said| said.text.as_deref()),
        } => on.map(|on| OfficeAppraisalAnswer { on, text: township_opinion }),
        county: {
            on: mutable "county_on" -> Option<Day> = one.county.as_ref().map(|said| said.on),
            county_opinion: mutable = one.county.as_ref().and_then(|said| said.text.as_deref()),
        } => on.map(|on| OfficeAppraisalAnswer { on, text: county_opinion }),
        version: fixed,
    }
}

impl Entity for Appraisal {
    type Id = AppraisalId;
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);

    fn cascade(&self, uow: &mut UnitOfWork<'_, '_>, _: AuditVerb) -> Result<()> {
        super::procedure::refresh_waits(uow.tx, self.project)?;
        wait::refresh_pending_tasks(uow.tx, self.project)
    }
}

impl LoadWaitContext<Appraisal> for PendingTaskParent {
    fn load(tx: &mut Tx<'_>, one: &Appraisal) -> Result<Self> {
        load_pending_task_parent(tx, one.project)
    }
}

/// The appraisals of a project, oldest first.
pub fn list_by_project(tx: &mut Tx<'_>, project: ProjectId) -> Result<Vec<Appraisal>> {
    tx.fetch_all(
        sql!(Appraisal, "SELECT {} FROM appraisal WHERE county_id = $1 AND project_id = $2 ORDER BY id LIMIT 30"),
        args![project],
    )
}

/// Inserts an appraisal request, cancelling any that is still pending.
pub fn insert_request(uow: &mut UnitOfWork<'_, '_>, project: &Project, request: AppraisalRequest) -> Result<()> {
    for replaced in list_by_project(uow.tx, project.id)?.iter().filter_map(Appraisal::mark_replaced) {
        uow.update(&replaced, AuditVerb::Cancel)?;
    }
    let asked = Appraisal::from_request(uow.new_id(), project, request, uow.today);
    uow.insert(&asked, AuditVerb::Create)
}

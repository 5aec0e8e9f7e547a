//! Dissolves an organisation in favour of another. One that is dissolved already can still name its successor.

use crate::error::OrRefuse;
use crate::{Locale, Result};
use civic::decide::promise::Promise;
use civic::id::OrganisationId;
use civic::people::doer::Doer;
use civic::people::organisation::{Organisation, OrganisationState, OrganisationStep};
use civic::people::practice_base::{PracticeBase, PracticeBaseState};
use civic::programme::work_plan::{Task, TaskOwner, TaskState};
use civic::record::AuditVerb;
use civic::steps::Steps;
use civic::time::Day;
use store::people::hand_over as rows;
use store::{Tx, UnitOfWork};

fn list_own_bases(tx: &mut Tx<'_>, id: OrganisationId) -> Result<Vec<PracticeBase>> {
    Ok(rows::list_bases(tx, id)?.into_iter().filter(|one| one.host == id).collect())
}

/// A task that its closed programme left unfinished is nobody's work any more.
fn list_own_tasks(tx: &mut Tx<'_>, id: OrganisationId) -> Result<Vec<Task>> {
    let mut open = Vec::new();
    for task in rows::list_tasks(tx, id)? {
        if task.owner.doer == Doer::Organisation(id)
            && task.state == TaskState::Open
            && tx.get(task.programme)?.closed.is_none()
        {
            open.push(task);
        }
    }
    Ok(open)
}

/// Whether it has work that nobody could carry on if it were dissolved without a successor. Its other duties fall back to the offices.
pub fn has_open_work(tx: &mut Tx<'_>, id: OrganisationId) -> Result<bool> {
    Ok(list_own_bases(tx, id)?.iter().any(|base| base.state != PracticeBaseState::Ended)
        || !list_own_tasks(tx, id)?.is_empty()
        || !rows::list_open_promises(tx, id)?.is_empty()
        || !rows::list_branches(tx, id)?.is_empty())
}

/// Lists those that can take over, its parent first.
pub fn list_successors(tx: &mut Tx<'_>, of: &Organisation) -> Result<Vec<Organisation>> {
    let parent = of.parent.map(|id| tx.get(id)).transpose()?;
    let others = store::people::responsibility::list_register_at(tx, of.place)?
        .into_iter()
        .filter(|other| Some(other.id) != of.parent);

    Ok(parent.into_iter().chain(others).filter(|to| to.can_succeed(of)).collect())
}

pub fn list_what_is_open(tx: &mut Tx<'_>, id: OrganisationId, today: Day, w: &Locale) -> Result<Vec<String>> {
    let counts = [
        ("succession-bases", list_own_bases(tx, id)?.len()),
        ("succession-tasks", list_own_tasks(tx, id)?.len()),
        ("succession-branches", rows::list_branches(tx, id)?.len()),
    ];
    let mut lines: Vec<_> = counts.into_iter().filter(|(_, n)| *n > 0).map(|(key, n)| w.t1(key, "n", n)).collect();

    lines.extend(super::describe_duties(tx, id.uuid(), today, w)?);
    Ok(lines)
}

pub fn hand_over(uow: &mut UnitOfWork<'_, '_>, one: &Organisation, to: &Organisation, day: Day) -> Result<()> {
    for mut base in list_own_bases(uow.tx, one.id)? {
        base.partners.retain(|partner| *partner != to.id);
        uow.update(&PracticeBase { host: to.id, ..base }, AuditVerb::Change)?;
    }

    for owed in rows::list_open_promises(uow.tx, one.id)? {
        uow.update(&Promise { organisation: Some(to.id), who: Some(to.name.clone()), ..owed }, AuditVerb::Change)?;
    }
    // With this verb the task's promise takes the new owner's name.
    for task in list_own_tasks(uow.tx, one.id)? {
        uow.update(
            &Task { owner: TaskOwner { doer: Doer::Organisation(to.id), ..task.owner }, ..task },
            AuditVerb::Correct,
        )?;
    }

    for branch in rows::list_branches(uow.tx, one.id)?.into_iter().filter(|own| !own.branch || own.kind == to.kind) {
        uow.update(&Organisation { parent: Some(to.id), ..branch }, AuditVerb::Change)?;
    }

    if one.allows(OrganisationStep::Dissolve) {
        uow.update(&one.transition_to(OrganisationState::Dissolved, day, uow.today).refuse()?, AuditVerb::Change)?;
    }
    Ok(())
}

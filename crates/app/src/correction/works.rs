//! Corrections of projects, contracts, diaries and work orders.

use super::{Field, OlderStep, Scene, parse_day, parse_sum, save, write, write_one};
use crate::Result;
use crate::error::OrRefuse;
use civic::build::doorstep::{APPROVAL_AND_JOB_DAYS_MAX, HouseholdWorksJob, HouseholdWorksState};
use civic::build::procedure::tender::Contract;
use civic::build::project::ProjectState;
use civic::build::works::WorksDiaryNote;
use civic::decide::promise::Promise;
use civic::decide::promise::source::PromiseSource;
use civic::id::DoorstepId;
use civic::id::{ProjectId, WorkOrderId, WorksId};
use civic::manage::work_order::WorkOrder;
use civic::money::Fen;
use civic::revision::check_day_between;
use civic::revision::mistake::{Mistake, Obstacle};
use civic::revision::undo::check_no_bill;
use civic::revision::value::{TypedValue, check_keeps_lateness};
use store::Tx;
use store::build::{acceptance, final_account, project, tender};
use store::cash::{bill, levy};

pub(super) fn list_steps_of_project(tx: &mut Tx<'_>, scene: &Scene) -> Result<Vec<OlderStep>> {
    let one = tx.get(ProjectId::from(scene.origin.page))?;
    let mut items = Vec::new();

    if one.state == ProjectState::Stopped {
        let undo = one.undo_stop(
            &final_account::list_by_project(tx, one.id)?,
            &project::list_by_matter(tx, one.matter)?,
            &levy::list_by_matter(tx, one.matter)?,
        );
        items.push(scene.step(Mistake::ProjectStop, &one, one.state, undo.map(write_one)));
    }
    if let Some(day) = one.built_on.filter(|_| one.state == ProjectState::Built) {
        let undo = one.undo_finish(&acceptance::list_by_project(tx, one.id)?).map(write_one);
        let item = scene.step(Mistake::ProjectFinish, &one, one.state, undo);
        items.push(OlderStep { before: format!("{day} {}", item.before), ..item });
    }
    Ok(items)
}

pub(super) fn list_steps_of_job(tx: &mut Tx<'_>, scene: &Scene) -> Result<Vec<OlderStep>> {
    let job = tx.get(DoorstepId::from(scene.origin.page))?;
    if job.state != HouseholdWorksState::Done {
        return Ok(Vec::new());
    }

    let promise = store::decide::promise::find_by_source(tx, PromiseSource::Job(Some(job.id)))?;
    let open = job.undo_report(promise.as_ref(), &bill::list_by_job_or_work_order(tx, job.id.uuid())?);

    // A correction would reach only the promise's words, and its state must follow too.
    let undo =
        open.map(|open| write(move |uow, _| Ok(uow.update(&open, civic::record::AuditVerb::Change).map(drop)?)));
    Ok(vec![scene.step(Mistake::JobFinish, &job, job.state, undo)])
}

pub(super) fn list_fields_of_job(tx: &mut Tx<'_>, scene: &Scene) -> Result<Vec<Field>> {
    let job = tx.get(DoorstepId::from(scene.origin.page))?;

    let due = Field::new(TypedValue::JobDue, &job, job.due.to_string(), |job, scene, typed| {
        let due = check_keeps_lateness(Some(job.due), parse_day(typed)?, scene.today).refuse()?;
        let due = check_day_between(due, job.opened_on, job.opened_on.plus_days(APPROVAL_AND_JOB_DAYS_MAX)).refuse()?;

        Ok(write(move |uow, _| {
            // The job may have taken over a yes with an earlier day, which stays.
            if let Some(promise) = store::decide::promise::find_by_source(uow.tx, PromiseSource::Job(Some(job.id)))? {
                let promised = promise.due.filter(|day| *day < job.due).map_or(due, |day| day.min(due));
                let expected = Some(due).filter(|day| *day > promised);
                save(uow, &Promise { due: Some(promised), expected, ..promise })?;
            }
            save(uow, &HouseholdWorksJob { due, ..job })
        }))
    });
    Ok(vec![due.provided(Obstacle::Settled.refuse_if(job.state != HouseholdWorksState::Agreed))])
}

pub(super) fn list_fields_of_project(tx: &mut Tx<'_>, scene: &Scene) -> Result<Vec<Field>> {
    let one = tx.get(ProjectId::from(scene.origin.page))?;
    let mut items = Vec::new();

    if let Some(offers) = tender::find_by_project(tx, one.id)?
        && let Some(contract) = offers.contract
    {
        let is_open =
            check_no_bill(&bill::list_by_project(tx, one.id)?).and(Obstacle::Inspected.refuse_if(one.has_ended()));
        let describe = |name, before: Fen, set: fn(Contract, Fen) -> Contract| {
            let works = one.clone();
            Field::new(name, &offers, before.to_string(), move |offers, scene, typed| {
                let rule = scene.rules_today().works_thresholds().map(|rule| rule.value);
                Ok(write_one(offers.correct_contract(
                    &works,
                    set(contract, parse_sum(typed)?),
                    rule.as_ref(),
                    scene.today,
                )?))
            })
            .provided(is_open)
        };

        items.push(describe(TypedValue::ContractSum, contract.sum, |old, sum| Contract { sum, ..old }));
        items.push(describe(TypedValue::ContractRetention, contract.retention, |old, retention| Contract {
            retention,
            ..old
        }));
    }
    Ok(items)
}

pub(super) fn list_fields_of_diary_note(tx: &mut Tx<'_>, scene: &Scene) -> Result<Vec<Field>> {
    let note = tx.get(WorksId::from(scene.origin.page))?;
    let works = tx.get(note.project)?;

    Ok(vec![Field::new(TypedValue::DiaryDay, &note, note.on.to_string(), move |note, scene, typed| {
        let on = check_day_between(
            parse_day(typed)?,
            works.begun_on.unwrap_or(note.on),
            works.ended_on.unwrap_or(scene.today),
        )
        .refuse()?;
        Ok(write_one(WorksDiaryNote { on, ..note }))
    })])
}

pub(super) fn list_fields_of_work_order(tx: &mut Tx<'_>, scene: &Scene) -> Result<Vec<Field>> {
    let order = tx.get(WorkOrderId::from(scene.origin.page))?;
    let Some(cost) = order.cost else { return Ok(Vec::new()) };

    let item = Field::new(TypedValue::WorkOrderCost, &order, cost.to_string(), |order, scene, typed| {
        let right = WorkOrder { cost: Some(parse_sum(typed)?), ..order };
        right.check_cost(scene.rules_today().works_thresholds().as_ref().map(|rule| &rule.value)).refuse()?;
        Ok(write_one(right))
    });
    Ok(vec![item.provided(check_no_bill(&bill::list_by_job_or_work_order(tx, order.id.uuid())?))])
}

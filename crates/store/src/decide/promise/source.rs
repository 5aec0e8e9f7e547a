//! Keeps promises in sync with their sources: the answers, resolutions, meeting points and tasks in which they were
//! made.
//!
//! Every write reaches this module through `Entity::cascade`, so no caller can forget it.

use super::{find_by_source, list_by_matter};
use crate::build::project;
use crate::decide::point;
use crate::intake::need;
use crate::lifecycle::matter;
use crate::lifecycle::matter_parts::load_if;
use crate::people::responsibility;
use crate::programme::work_plan;
use crate::{Result, Tx, UnitOfWork, args, sql};
use civic::build::doorstep::HouseholdWorksJob;
use civic::build::project::Project;
use civic::decide::meeting::{Meeting, MeetingState};
use civic::decide::objection::{Objection, ObjectionOutcome, ObjectionTarget};
use civic::decide::point::DiscussionPoint;
use civic::decide::promise::source::{self as law, PromiseSource, PromiseTerms};
use civic::decide::promise::{Promise, PromiseState, joining};
use civic::decide::resolution::Resolution;
use civic::id::{DoorstepId, MatterId, PointId, PromiseId, ResolutionId, TaskId};
use civic::lifecycle::matter::{DecisionStageState, Matter};
use civic::people::standing::StaffRole;
use civic::programme::programme::Programme;
use civic::programme::work_plan::Task;
use civic::record::AuditVerb;
use civic::stage::StageCondition;
use uuid::Uuid;

/// The job that upgrades stored promises and keepers. The migration queues one for each county.
pub const PROMISE_BACKFILL_JOB_KIND: &str = "promise";

/// Creates or updates the promise described by `clause`, after its source (such as an answer or a task) was written
/// with the audit verb `verb`.
fn sync_promise_with_terms(uow: &mut UnitOfWork<'_, '_>, clause: &PromiseTerms, verb: AuditVerb) -> Result<()> {
    let Some(before) = find_by_source(uow.tx, clause.source)? else {
        return clause.to_promise(uow.new_id()).map_or(Ok(()), |new| insert_promise(uow, new));
    };
    // A correction must not mark a promise done again after a resident disputed it.
    let written = match verb {
        AuditVerb::Erase => clause.reword_promise_to_match_source(&before).map(|after| uow.save_erased_entity(&after)),
        AuditVerb::Correct => clause.reword_promise_to_match_source(&before).map(|after| uow.update(&after, verb)),
        _ => clause.end_promise_to_match_source(&before, uow.today).map(|after| uow.update(&after, AuditVerb::End)),
    };
    written.transpose().map(drop)
}

/// Saves a new promise with the organisation that it names. An organisation's own talk promises for nobody else.
pub fn insert_promise(uow: &mut UnitOfWork<'_, '_>, mut new: Promise) -> Result<()> {
    let host = match new.source {
        PromiseSource::Point(id) => uow.get(id).and_then(|one| uow.get(one.meeting))?.organisation,
        _ => None,
    };
    match (host.map(|id| uow.get(id)).transpose()?, &new.who) {
        (Some(host), Some(who)) if host.is_called(who) => {
            (new.organisation, new.role) = (Some(host.id), StaffRole::Organisation)
        }
        (Some(_), _) => return Ok(()),
        // A task has its owner already.
        (None, Some(who)) if !matches!(new.source, PromiseSource::Task(_)) => {
            new.organisation = responsibility::find_doer(uow.tx, new.place, who)?.map(|one| one.id);
        }
        _ => {}
    }

    let is_whole_work =
        matches!(new.source, PromiseSource::Job(_) | PromiseSource::Resolution(_)) && !uow.is_partial_work;
    let Some(matter) = new.matter.filter(|_| is_whole_work) else { return uow.insert(&new, AuditVerb::Create) };

    let (own, merged): (Vec<_>, Vec<_>) =
        list_open_yeses(uow.tx, matter)?.into_iter().partition(|yes| yes.matter == new.matter);
    let saved = match own.first() {
        Some(yes) => uow.update(&new.take_over(yes), AuditVerb::Change)?,
        None => uow.insert(&new, AuditVerb::Create).map(|()| new)?,
    };
    own.iter().skip(1).chain(&merged).try_for_each(|yes| join_into(uow, saved.id, yes))
}

/// The answers' promises in a matter, and in those merged with it, that a job or a resolution would take over.
pub fn list_open_yeses(tx: &mut Tx<'_>, id: MatterId) -> Result<Vec<Promise>> {
    let living = matter::get_following_merge(tx, id)?;
    let mut promises = list_by_matter(tx, living.id)?;
    promises.retain(|promise| promise.source == PromiseSource::Answer && promise.is_open());

    let needs = load_if(!promises.is_empty(), || need::list_by_matter(tx, living.id))?;
    promises.retain(|promise| promise.is_open_yes(&living, &needs));
    Ok(promises)
}

fn join_into(uow: &mut UnitOfWork<'_, '_>, main: PromiseId, yes: &Promise) -> Result<()> {
    let main = uow.get(main)?;
    uow.follow(&main, |main| Some(main.absorb(yes)))?;
    uow.update(&yes.end_as_joined(uow.today), AuditVerb::End).map(drop)
}

fn find_main_promise(tx: &mut Tx<'_>, id: MatterId) -> Result<Option<Promise>> {
    let living = matter::get_following_merge(tx, id)?;
    let promises = list_by_matter(tx, living.id)?;
    let needs = load_if(!promises.is_empty(), || need::list_by_matter(tx, living.id))?;

    Ok(joining::find_main_promise(&promises, &living, &needs).cloned())
}

/// Joins into the matter's main promise each other open yes that `is_joined` picks. It gets the yes and the main promise.
fn join_yeses(
    uow: &mut UnitOfWork<'_, '_>,
    id: MatterId,
    is_joined: impl Fn(&Promise, &Promise) -> bool,
) -> Result<()> {
    let Some(main) = find_main_promise(uow.tx, id)? else { return Ok(()) };
    let yeses = list_open_yeses(uow.tx, id)?;

    yeses
        .iter()
        .filter(|yes| yes.id != main.id && is_joined(yes, &main))
        .try_for_each(|yes| join_into(uow, main.id, yes))
}

/// A yes beside the main promise of its own matter was kept on purpose, because that job is only a part of it.
pub(crate) fn join_promises_after_merge(uow: &mut UnitOfWork<'_, '_>, survivor: MatterId) -> Result<()> {
    join_yeses(uow, survivor, |yes, main| yes.matter != main.matter)
}

pub(crate) fn sync_promise_with_job(
    uow: &mut UnitOfWork<'_, '_>,
    job: &HouseholdWorksJob,
    verb: AuditVerb,
) -> Result<()> {
    if job.matter.is_none() {
        return Ok(());
    }

    let terms = PromiseTerms::from_doorstep_job(job);
    match find_by_source(uow.tx, terms.source)? {
        None => terms
            .to_promise(uow.new_id())
            .map_or(Ok(()), |new| insert_promise(uow, law::follow_doorstep_job(&new, job))),
        Some(_) if matches!(verb, AuditVerb::Correct | AuditVerb::Erase) => sync_promise_with_terms(uow, &terms, verb),
        Some(before) => {
            let after = law::follow_doorstep_job(&before, job);
            if after == before { Ok(()) } else { uow.update(&after, AuditVerb::Change).map(drop) }
        }
    }
}

/// Creates the promise made in an answer, and returns it. `None` if the matter's work is promised already.
pub fn sync_promise_with_answer(
    uow: &mut UnitOfWork<'_, '_>,
    terms: &PromiseTerms,
    matter: MatterId,
) -> Result<Option<PromiseId>> {
    let id = uow.new_id();
    let Some(new) = terms.to_promise(id) else { return Ok(None) };

    match find_main_promise(uow.tx, matter)? {
        Some(main) => uow.follow(&main, |main| Some(main.absorb(&new))).map(|_| None),
        None => insert_promise(uow, new).map(|()| Some(id)),
    }
}

/// A job that costs nothing is only its promise. Writes nothing if that is there already.
pub fn promise_unpaid_job(uow: &mut UnitOfWork<'_, '_>, terms: &PromiseTerms, matter: MatterId) -> Result<()> {
    let is_repeated = list_by_matter(uow.tx, matter)?.iter().any(|earlier| terms.repeats(earlier));
    terms.to_promise(uow.new_id()).filter(|_| !is_repeated).map_or(Ok(()), |new| insert_promise(uow, new))
}

/// Call it after a matter's title or publicity changed.
pub fn sync_promises_with_matter(uow: &mut UnitOfWork<'_, '_>, matter: &Matter, verb: AuditVerb) -> Result<()> {
    for before in list_by_matter(uow.tx, matter.id)?.iter().filter(|promise| promise.matter == Some(matter.id)) {
        let after = before.follow_matter(matter);
        match verb {
            _ if after == *before => {}
            AuditVerb::Erase => drop(uow.save_erased_entity(&after)?),
            _ => drop(uow.update(&after, verb)?),
        }
    }
    Ok(())
}

/// Earlier releases stored an answer's words as its promise, promised a discussion, and kept a yes beside its job.
fn upgrade_promise(uow: &mut UnitOfWork<'_, '_>, id: PromiseId) -> Result<()> {
    let Some(matter) = uow.get(id)?.matter else { return Ok(()) };
    uow.stale_stages.insert(matter);

    let matter = uow.get(matter)?;
    sync_promises_with_matter(uow, &matter, AuditVerb::Correct)?;

    let needs = need::list_by_matter(uow.tx, matter.merge_target_or_own_id())?;
    let (promise, today) = (uow.get(id)?, uow.today);
    uow.follow(&promise, |promise| promise.end_if_only_discussion(&needs, today))?;
    join_yeses(uow, matter.id, |yes, _| yes.id == id)
}

/// Creates or updates a resolution's promise. Pass `projects` only when construction has ended, so that the acceptance
/// inspection marks the promise done once and not on each later write.
pub(crate) fn sync_promise_with_resolution(
    uow: &mut UnitOfWork<'_, '_>,
    one: &Resolution,
    projects: &[Project],
    verb: AuditVerb,
) -> Result<()> {
    let living = matter::get_following_merge(uow.tx, one.matter)?;
    if !living.is_public() {
        return Ok(());
    }
    let holds = crate::effect::list_valid_resolutions(uow.tx, one.matter)?.iter().any(|standing| standing.id == one.id);
    // A resolution from an older release may have no promise yet. Create one only if the resolution has not already
    // been carried out.
    if find_by_source(uow.tx, PromiseSource::Resolution(one.id))?.is_none() {
        let clause = PromiseTerms::from_resolution(one, holds, &project::list_by_matter(uow.tx, one.matter)?);
        return if living.plan == DecisionStageState::Closed {
            Ok(())
        } else {
            sync_promise_with_terms(uow, &clause, verb)
        };
    }
    sync_promise_with_terms(uow, &PromiseTerms::from_resolution(one, holds, projects), verb)
}

fn sync_promise_with_works(uow: &mut UnitOfWork<'_, '_>, id: ResolutionId, verb: AuditVerb) -> Result<()> {
    let one = uow.get(id)?;
    let projects = project::list_by_matter(uow.tx, one.matter)?;
    sync_promise_with_resolution(uow, &one, &projects, verb)
}

pub(crate) fn sync_promise_with_project(uow: &mut UnitOfWork<'_, '_>, one: &Project, verb: AuditVerb) -> Result<()> {
    let Some(id) = one.resolution.filter(|_| one.is_public()) else { return Ok(()) };
    if one.has_ended() {
        sync_promise_with_works(uow, id, verb)?;
    }

    if verb != AuditVerb::Erase
        && let Some(promise) = find_by_source(uow.tx, PromiseSource::Resolution(id))?
    {
        let projects = project::list_by_matter(uow.tx, one.matter)?;
        let today = uow.today;
        uow.follow(&promise, |promise| promise.follow_works(&projects, today))?;
    }
    Ok(())
}

pub(crate) fn sync_promise_with_objection(
    uow: &mut UnitOfWork<'_, '_>,
    one: &Objection,
    verb: AuditVerb,
) -> Result<()> {
    let (ObjectionTarget::Posting(posting), Some(ObjectionOutcome::ToMeeting)) = (one.against, one.outcome) else {
        return Ok(());
    };
    let id = uow.get(posting)?.resolution;
    let resolution = uow.get(id)?;
    sync_promise_with_resolution(uow, &resolution, &[], verb)
}

pub(crate) fn sync_promise_with_meeting_point(
    uow: &mut UnitOfWork<'_, '_>,
    one: &DiscussionPoint,
    verb: AuditVerb,
) -> Result<()> {
    PromiseTerms::from_discussion_point(one, &uow.get(one.meeting)?)
        .map_or(Ok(()), |clause| sync_promise_with_terms(uow, &clause, verb))
}

pub(crate) fn sync_promise_with_meeting(uow: &mut UnitOfWork<'_, '_>, one: &Meeting, verb: AuditVerb) -> Result<()> {
    let verb = match one.state {
        MeetingState::Cancelled => verb,
        // `AuditVerb::Correct` creates the missing promises and leaves the state of existing ones unchanged.
        MeetingState::Closed | MeetingState::FailedQuorum | MeetingState::FailedNotice if verb != AuditVerb::Erase => {
            AuditVerb::Correct
        }
        _ => return Ok(()),
    };
    point::list_by_meeting(uow.tx, one.id)?
        .iter()
        .try_for_each(|point| sync_promise_with_meeting_point(uow, point, verb))
}

pub(crate) fn sync_promise_with_task(uow: &mut UnitOfWork<'_, '_>, one: &Task, verb: AuditVerb) -> Result<()> {
    let owner = work_plan::name_owner(uow.tx, one.owner)?;
    let programme = uow.get(one.programme)?;
    let terms = PromiseTerms::from_task(one, &programme, &owner, uow.today);

    if verb == AuditVerb::Correct
        && let Some(promise) = find_by_source(uow.tx, terms.source)?.filter(Promise::is_open)
    {
        uow.follow(&promise, |promise| Some(terms.follow_corrected_task(promise)))?;
    }
    sync_promise_with_terms(uow, &terms, verb)
}

pub(crate) fn sync_promise_with_programme(
    uow: &mut UnitOfWork<'_, '_>,
    one: &Programme,
    verb: AuditVerb,
) -> Result<()> {
    for task in work_plan::list_by_programme(uow.tx, one.id)? {
        if !uow.follow(&task, |task| task.end_with(one))? {
            sync_promise_with_task(uow, &task, verb)?;
        }
    }
    Ok(())
}

/// Updates the meeting point or task that a promise came from to match the promise, so that nobody has to report the
/// same thing twice.
pub(super) fn update_source_from_promise(uow: &mut UnitOfWork<'_, '_>, one: &Promise) -> Result<()> {
    let written = match one.source {
        PromiseSource::Point(id) => law::sync_point_with_promise(&uow.get(id)?, one)
            .map(|after| uow.update(&after, AuditVerb::Change).map(drop)),
        PromiseSource::Task(id) => law::sync_task_with_promise(&uow.get(id)?, one).map(|mut after| {
            if let Some(reported) = after.ended {
                after.ended =
                    Some(crate::programme::involvement::load_day_done(uow.tx, &after, &after.evidence, reported)?);
            }
            uow.update(&after, AuditVerb::Change).map(drop)
        }),
        // Complete stages only after a staff report, not after a resident's verdict, because feeds would publish the
        // verdict's timestamp.
        PromiseSource::Resolution(_) if !matches!(one.state, PromiseState::Open | PromiseState::Confirmed) => {
            one.matter.map(|id| uow.complete_stages_awaiting_condition(id, StageCondition::Promises))
        }
        PromiseSource::Resolution(_) | PromiseSource::Answer | PromiseSource::Job(_) | PromiseSource::Difference(_) => {
            None
        }
    };
    written.unwrap_or(Ok(()))
}

/// Creates the missing promises for up to 100 sources from an older release, with ids after `after`.
/// Returns the next cursor, or `None` at the end. Idempotent.
pub fn backfill_missing_promises(uow: &mut UnitOfWork<'_, '_>, after: Uuid) -> Result<Option<Uuid>> {
    let page: Vec<(Uuid, String)> = uow.tx.fetch_all(
        sql!(
            "SELECT r.id AS id, 'resolution' FROM resolution r JOIN matter m ON m.county_id = r.county_id AND m.id = r.matter_id
             WHERE r.county_id = $1 AND r.id > $2 AND m.plan <> 'closed'
             UNION ALL SELECT p.id, 'point' FROM point p WHERE p.county_id = $1 AND p.id > $2 AND p.outcome IS NULL
             UNION ALL SELECT t.id, 'task' FROM task t WHERE t.county_id = $1 AND t.id > $2 AND t.state = 'open'
             UNION ALL SELECT d.id, 'job' FROM doorstep d WHERE d.county_id = $1 AND d.id > $2
             UNION ALL SELECT a.id, 'promise' FROM promise a WHERE a.county_id = $1 AND a.id > $2 AND a.source IN ('answer', 'resolution')
             ORDER BY id LIMIT 100"
        ),
        args![after],
    )?;
    // `AuditVerb::Correct` leaves the state of an existing promise unchanged.
    let verb = AuditVerb::Correct;
    for (id, kind) in &page {
        match kind.as_str() {
            "resolution" => sync_promise_with_works(uow, ResolutionId::from(*id), verb),
            "job" => uow.get(DoorstepId::from(*id)).and_then(|one| sync_promise_with_job(uow, &one, verb)),
            "promise" => upgrade_promise(uow, PromiseId::from(*id)),
            "point" => uow.get(PointId::from(*id)).and_then(|one| sync_promise_with_meeting_point(uow, &one, verb)),
            _ => uow.get(TaskId::from(*id)).and_then(|one| sync_promise_with_task(uow, &one, verb)),
        }?;
    }
    Ok(page.last().map(|(id, _)| *id))
}

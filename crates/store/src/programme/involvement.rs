//! Loads who acts in a task and who did what a record shows, and suggests records as evidence.

use crate::UnitOfWork;
use crate::people::{deed, place};
use crate::{Result, Tx, args, sql};
use civic::build::resource::{Introduction, Resource};
use civic::decide::promise::source::PromiseSource;
use civic::decide::promise::{Promise, PromiseState};
use civic::id::{MatterId, OrganisationId, PlaceId, ResourceId, SurveyId};
use civic::people::activity::Activity;
use civic::people::deed::DeedKind;
use civic::people::doer::Doer;
use civic::people::organisation::Organisation;
use civic::people::practice_base::PracticeBaseState;
use civic::people::responsibility::ResponsibilityRole;
use civic::programme::evidence::{EvidenceLink, RecordedWork, TaskCircle, find_day_done};
use civic::programme::work_plan::Task;
use civic::public::SearchListingKind;
use civic::record::AuditVerb;
use civic::time::Day;
use civic::token::StrEnum;
use uuid::Uuid;

pub fn load_circle(tx: &mut Tx<'_>, task: &Task) -> Result<TaskCircle> {
    let mut circle = load_own_circle(tx, task)?;

    circle.places.extend(super::programme::list_brands(tx, task.programme)?.iter().map(|joined| joined.brand.place));
    Ok(circle)
}

/// The circle without the places that joined the programme.
fn load_own_circle(tx: &mut Tx<'_>, task: &Task) -> Result<TaskCircle> {
    let programme = tx.get(task.programme)?;
    let organisations: Vec<Organisation> = tx.fetch_whole(
        sql!(Organisation,
            "SELECT {o} FROM task_organisation l CROSS JOIN organisation o
             WHERE l.county_id = $1 AND l.task_id = $2 AND o.county_id = $1 AND (o.id = l.organisation_id OR o.parent_id = l.organisation_id)
             LIMIT 50000"),
        args![task.id],
    )?;
    let matrix = crate::people::responsibility::list_by_subject(tx, programme.id.uuid())?;
    let leads = matrix.iter().filter(|line| line.role == ResponsibilityRole::Lead).filter_map(|line| line.organisation);

    let doers = organisations.iter().map(|one| one.id).chain(leads).map(Doer::Organisation);
    let governed =
        organisations.iter().filter(|one| one.kind.runs_its_place() || one.is_government()).map(|one| one.place);
    Ok(TaskCircle {
        doers: doers.chain([Doer::Office(programme.place)]).collect(),
        places: task.owner.doer.office().into_iter().chain(governed).collect(),
        programme,
    })
}

/// Lists the latest records of each kind that count for the task.
pub fn list_own_records(tx: &mut Tx<'_>, task: &Task) -> Result<Vec<EvidenceLink>> {
    let TaskCircle { programme, places, .. } = load_own_circle(tx, task)?;
    deed::list_for_task(tx, task, &programme, places.first().copied())
}

/// The day as of which a task with this evidence is done. Older work does not finish a task before it was given.
pub fn load_day_done(tx: &mut Tx<'_>, task: &Task, evidence: &[EvidenceLink], today: Day) -> Result<Day> {
    let days: Vec<_> = super::evidence::resolve_links(tx, evidence)?.into_iter().map(|found| found.day).collect();
    let programme = tx.get(task.programme)?;

    Ok(find_day_done(&days, &programme, today).max(task.first_day(&programme)).min(today))
}

fn add_matter(tx: &mut Tx<'_>, work: &mut RecordedWork, id: MatterId) -> Result<()> {
    let one = tx.get(id)?;

    work.doers.extend(deed::list_organisations_in_matter(tx, id)?.into_iter().map(Doer::Organisation));
    work.programmes.extend(one.programme);
    work.path.extend(place::ancestor_ids(tx, one.place)?);
    Ok(())
}

fn add_listed(tx: &mut Tx<'_>, work: &mut RecordedWork, kind: SearchListingKind, id: Uuid) -> Result<()> {
    let (at, matter): (PlaceId, Option<MatterId>) = tx.fetch_one(
        sql!("SELECT place_id, matter_id FROM search_text WHERE county_id = $1 AND kind = $2 AND row_id = $3"),
        args![kind.as_str(), id],
    )?;
    let ancestors = place::ancestors(tx, at)?;
    work.path.extend(ancestors.iter().map(|one| one.id));

    match kind {
        SearchListingKind::Survey => {
            let one = tx.get(SurveyId::from(id))?;
            work.doers.extend(one.list_doers(&ancestors));
            work.day = one.outcome.map(|outcome| outcome.closed_on);
            work.is_pending = work.day.is_none();
        }
        SearchListingKind::Organisation => {
            work.doers.push(Doer::Organisation(id.into()));
            work.is_pending = !tx.get(OrganisationId::from(id))?.is_at_work();
        }
        _ => {}
    }
    matter.map_or(Ok(()), |id| add_matter(tx, work, id))
}

/// A match has two pages. That of the want also shows the work of those who agreed to meet it.
fn list_offerers(tx: &mut Tx<'_>, want: ResourceId) -> Result<Vec<Doer>> {
    let posted = tx.get(want)?.posted;
    let offers: Vec<Resource> = tx.fetch_whole(
        sql!(
            Resource,
            "SELECT {} FROM resource WHERE county_id = $1 AND until_on >= $3 AND introductions LIKE $2 LIMIT 10000"
        ),
        args![format!("%{want}%"), posted.plus_days(-1)],
    )?;

    let agreed = offers.iter().filter(|offer| offer.find_introduction(want).is_some_and(Introduction::is_agreed));
    Ok(agreed.filter_map(|offer| offer.organisation).map(Doer::Organisation).collect())
}

pub fn load_work(tx: &mut Tx<'_>, link: EvidenceLink) -> Result<RecordedWork> {
    let found = super::evidence::resolve_links(tx, &[link])?.pop();
    let mut work =
        RecordedWork { is_pending: found.is_none(), day: found.and_then(|one| one.day), ..RecordedWork::default() };

    let deeds = deed::list_by_records(tx, &[link.record_id()])?;
    work.doers.extend(deeds.iter().map(|deed| deed.doer));

    let matters = match link {
        EvidenceLink::Deed(kind, id) => {
            if kind == DeedKind::Match {
                work.doers.extend(list_offerers(tx, id.into())?);
            }
            for deed in &deeds {
                work.path.extend(place::ancestor_ids(tx, deed.place)?);
            }
            deeds.iter().filter_map(|deed| Some(deed.matter.as_ref()?.id)).collect()
        }
        EvidenceLink::Activity(id) => {
            let one = tx.get(id)?;
            work.doers.extend(one.details.invited.into_iter().chain([one.organisation]).map(Doer::Organisation));
            work.path = place::ancestor_ids(tx, one.place)?;
            Vec::new()
        }
        EvidenceLink::Base(id) => {
            let one = tx.get(id)?;
            work.doers.extend(one.partners.into_iter().chain([one.host]).map(Doer::Organisation));
            work.path = place::ancestor_ids(tx, one.place)?;
            work.is_pending = one.state != PracticeBaseState::Running;
            work.is_lasting = true;
            Vec::new()
        }
        EvidenceLink::Meeting(id) => {
            let one = tx.get(id)?;
            work.doers.push(Doer::new(one.organisation, one.place));
            work.path = place::ancestor_ids(tx, one.place)?;
            work.is_pending = one.state != civic::decide::meeting::MeetingState::Closed;
            one.matters
        }
        EvidenceLink::Matter(id) => vec![id],
        EvidenceLink::Case(id) => vec![tx.get(id)?.matter],
        EvidenceLink::Posting(id) => vec![tx.get(id)?.matter],
        EvidenceLink::Listed(kind, id) => add_listed(tx, &mut work, kind, id).map(|()| Vec::new())?,
    };

    matters.into_iter().try_for_each(|id| add_matter(tx, &mut work, id))?;
    Ok(work)
}

/// Takes a struck activity out of every task's evidence, and reopens a task that has no other.
pub(crate) fn remove_struck_evidence(uow: &mut UnitOfWork<'_, '_>, struck: &Activity) -> Result<()> {
    let link = EvidenceLink::Activity(struck.id);
    let tasks: Vec<Task> = uow.tx.fetch_whole(
sql!(Task, "SELECT {} FROM task WHERE county_id = $1 AND state IN ('open', 'done', 'dropped') AND evidence LIKE $2 LIMIT 10000"),
args![format!("%{}%", struck.id)])?;

    for mut task in tasks {
        task.evidence.retain(|other| *other != link);
        uow.update(&task, AuditVerb::Correct)?;
        // The task follows its promise.
        if task.evidence.is_empty()
            && let Some(kept) = crate::decide::promise::find_by_source(uow.tx, PromiseSource::Task(task.id))?
                .filter(Promise::is_fulfilled)
        {
            uow.update(&Promise { state: PromiseState::Open, ended: None, ..kept }, AuditVerb::Change)?;
        }
    }
    Ok(())
}

//! Corrections of promises, points, resolutions and postings.

use super::{Field, OlderStep, Scene, parse_day, save, write, write_one};
use crate::Result;
use crate::error::OrRefuse;
use civic::decide::objection::{Objection, ObjectionOutcome, ObjectionTarget};
use civic::decide::point::DiscussionPoint;
use civic::decide::posting::PublicNotice;
use civic::decide::promise::source::PromiseSource;
use civic::decide::promise::validate_promised_day;
use civic::decide::promise::{Promise, PromiseState};
use civic::decide::resolution::Resolution;
use civic::id::{PointId, PromiseId, ResolutionId};
use civic::people::standing::StaffRole;
use civic::record::AuditVerb;
use civic::revision::check_day_between;
use civic::revision::mistake::{Mistake, Obstacle};
use civic::revision::value::{TypedValue, check_keeps_lateness};
use civic::stage::StageCondition;
use store::build::project;
use store::decide::{motion, objection, point, posting, promise, resolution};
use store::lifecycle::matter;
use store::revision::record_text_revisions;
use store::{Tx, UnitOfWork};

fn reopen_point(uow: &mut UnitOfWork<'_, '_>, id: PointId) -> Result<DiscussionPoint> {
    let open = DiscussionPoint { outcome: None, reason: None, ..uow.get(id)? };
    Ok(uow.update(&open, AuditVerb::Correct)?)
}

pub(super) fn list_steps_of_promise(tx: &mut Tx<'_>, scene: &Scene) -> Result<Vec<OlderStep>> {
    let one = tx.get(PromiseId::from(scene.origin.page))?;
    if matches!(one.state, PromiseState::Open | PromiseState::Void) {
        return Ok(Vec::new());
    }

    let projects = one.matter.map(|id| project::list_by_matter(tx, id)).transpose()?.unwrap_or_default();
    let origin = scene.origin;
    let wrong = one.clone();

    let undo = one.undo_end(&projects).map(|right| {
        write(move |uow, reason| {
            save(uow, &right)?;

            if let PromiseSource::Point(id) = right.source {
                reopen_point(uow, id)?;
            }
            if let (PromiseSource::Resolution(_), Some(id)) = (right.source, right.matter) {
                uow.follow_matter(id, |matter| Some(matter.reopen_stages_awaiting(StageCondition::Promises)))?;
            }
            Ok(record_text_revisions(uow, origin, &wrong, &right, Some(reason))?)
        })
    });
    Ok(vec![scene.step(Mistake::PromiseEnd, &one, one.state, undo)])
}

pub(super) fn list_steps_of_talk(tx: &mut Tx<'_>, scene: &Scene) -> Result<Vec<OlderStep>> {
    let origin = scene.origin;
    let mut items = Vec::new();

    for one in point::list_by_meeting(tx, origin.page.into())? {
        let Some(outcome) = one.outcome.filter(|_| !one.text.is_empty() && one.advice.is_none()) else { continue };
        let promised = promise::find_by_source(tx, PromiseSource::Point(one.id))?;
        let wrong = one.clone();

        let undo = promised.map(|promise| promise.undo_end(&[])).transpose().map(|promised| {
            write(move |uow, reason| {
                promised.iter().try_for_each(|promise| save(uow, promise))?;

                let right = reopen_point(uow, wrong.id)?;
                Ok(record_text_revisions(uow, origin, &wrong, &right, Some(reason))?)
            })
        });
        items.push(OlderStep { about: one.text.clone(), ..scene.step(Mistake::PointOutcome, &one, outcome, undo) });
    }
    Ok(items)
}

/// Those who read the wrong thing get a whole period to read the right one.
fn post_again(uow: &mut UnitOfWork<'_, '_>, scene: &Scene, id: ResolutionId) -> Result<()> {
    if let Some(sheet) = posting::find_by_resolution(uow.tx, id)? {
        uow.update(&sheet.restart(scene.today, &scene.rules_today()).refuse()?, AuditVerb::Post)?;
    }
    Ok(())
}

fn write_resolution(scene: &Scene, right: Resolution) -> super::Write {
    let scene = scene.clone();

    write(move |uow, _| {
        save(uow, &right)?;

        if let Some(promised) = promise::find_by_source(uow.tx, PromiseSource::Resolution(right.id))? {
            uow.follow(&promised, |one| Some(Promise { due: right.deadline, ..one.clone() }))?;
        }
        post_again(uow, &scene, right.id)
    })
}

/// Does nothing while another upheld objection stands against it.
fn revive(uow: &mut UnitOfWork<'_, '_>, scene: &Scene, id: ResolutionId) -> Result<()> {
    let one = uow.get(id)?;
    if !one.ground.holds() {
        return Ok(());
    }

    uow.follow(&one, |one| Some(Resolution { ruling: None, ..one.clone() }))?;
    resolution::mark_decided(uow, &one)?;
    if let Some(promised) = promise::find_by_source(uow.tx, PromiseSource::Resolution(id))? {
        save(uow, &promised.reopen())?;
    }

    post_again(uow, scene, id)
}

pub(super) fn list_steps_of_resolution(tx: &mut Tx<'_>, scene: &Scene) -> Result<Vec<OlderStep>> {
    let one = tx.get(ResolutionId::from(scene.origin.page))?;
    let sheet = posting::find_by_resolution(tx, one.id)?.filter(|_| !one.ground.holds());

    sheet.map_or(Ok(Vec::new()), |sheet| list_of_objections(tx, scene, &one, &sheet))
}

/// Any other promise takes its day from its source, which is corrected instead.
pub(super) fn list_fields_of_promise(tx: &mut Tx<'_>, scene: &Scene) -> Result<Vec<Field>> {
    let promise = tx.get(PromiseId::from(scene.origin.page))?;
    let has_own_day = matches!(promise.source, PromiseSource::Answer | PromiseSource::Job(None));
    if !has_own_day || promise.role != StaffRole::Committee {
        return Ok(Vec::new());
    }

    let due = Field::new(
        TypedValue::PromiseDue,
        &promise,
        super::format_optional_day(promise.due),
        |promise, scene, typed| {
            let due = check_keeps_lateness(promise.due, parse_day(typed)?, scene.today).refuse()?;
            let due = validate_promised_day(due, promise.made).refuse()?;
            Ok(write_one(Promise { due: Some(due), expected: promise.expected.filter(|day| *day > due), ..promise }))
        },
    );
    Ok(vec![due.provided(Obstacle::Settled.refuse_if(!promise.is_open()))])
}

pub(super) fn list_fields_of_resolution(tx: &mut Tx<'_>, scene: &Scene) -> Result<Vec<Field>> {
    let one = tx.get(ResolutionId::from(scene.origin.page))?;
    let sheet = posting::find_by_resolution(tx, one.id)?;
    if !one.ground.holds() {
        return Ok(Vec::new());
    }

    let has_begun = project::list_by_matter(tx, one.matter)?.iter().any(|works| works.begun_on.is_some());
    let deadline = super::format_optional_day(one.deadline);
    let mut items = vec![
        Field::new(TypedValue::ResolutionDeadline, &one, deadline, |one, scene, typed| {
            Ok(write_resolution(scene, one.correct_deadline(parse_day(typed)?, scene.today).refuse()?))
        }),
        Field::new(TypedValue::ResolutionFirstDay, &one, one.effective_on.to_string(), |one, scene, typed| {
            Ok(write_resolution(scene, one.correct_first_day(parse_day(typed)?).refuse()?))
        })
        .provided(Obstacle::Begun.refuse_if(has_begun)),
    ];

    // An earlier day would hide that it was posted late, and one after its entry would reopen a period that is over.
    items.extend(sheet.filter(|sheet| sheet.posted_on < scene.zone.local_day_of(sheet.created_at)).map(|sheet| {
        Field::new(TypedValue::PostingDay, &sheet, sheet.posted_on.to_string(), |sheet, scene, typed| {
            let entered_on = scene.zone.local_day_of(sheet.created_at);
            let posted_on = check_day_between(parse_day(typed)?, sheet.posted_on, entered_on).refuse()?;
            let right = PublicNotice { posted_on, ..sheet.restart(posted_on, &scene.rules_today()).refuse()? };
            Ok(write(move |uow, _| Ok(uow.update(&right, AuditVerb::Post).map(drop)?)))
        })
        .provided(Obstacle::Begun.refuse_if(has_begun))
    }));
    Ok(items)
}

fn list_of_objections(
    tx: &mut Tx<'_>,
    scene: &Scene,
    overturned: &Resolution,
    sheet: &PublicNotice,
) -> Result<Vec<OlderStep>> {
    let living = matter::get_following_merge(tx, overturned.matter)?;
    let motions = motion::list_by_matter_without_recusals(tx, living.id)?;
    let id = overturned.id;

    let describe = |one: &Objection| {
        let own = scene.clone();
        let undo = one.undo_upholding(overturned, &motions).map(|right| {
            write(move |uow, _| {
                save(uow, &right)?;
                revive(uow, &own, id)
            })
        });
        OlderStep {
            about: one.answer.clone().unwrap_or_default(),
            ..scene.step(Mistake::ObjectionOutcome, one, ObjectionOutcome::ToMeeting, undo)
        }
    };

    let all = objection::list_by_target(tx, ObjectionTarget::Posting(sheet.id))?;
    Ok(all.iter().filter(|one| one.outcome == Some(ObjectionOutcome::ToMeeting)).map(describe).collect())
}

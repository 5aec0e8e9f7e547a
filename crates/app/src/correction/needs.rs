//! Corrections of needs, their triage and their answers.

use super::{Field, OlderStep, Scene, parse_day, parse_line, save, write};
use crate::error::OrRefuse;
use crate::intake::need::check_handler_is_not_named;
use crate::{Error, Result};
use civic::decide::meeting::MeetingState;
use civic::id::NeedId;
use civic::intake::need::{BACKDATE_DAYS_MAX, REPLY_CHARS_MAX, ReplyDeadline, SubmissionChannel};
use civic::intake::need::{Need, NeedState};
use civic::intake::referral::TicketId;
use civic::lifecycle::matter::Matter;
use civic::people::place::{HAMLETS_PER_VILLAGE_MAX, find_village};
use civic::record::AuditVerb;
use civic::refusal::TextFieldError;
use civic::revision::mistake::{Mistake, Obstacle};
use civic::revision::value::TypedValue;
use civic::revision::{RevisionRefusal, check_day_between};
use store::Tx;
use store::lifecycle::matter;
use store::people::place;
use store::revision::record_text_revisions;

/// The ways in which a need reaches the staff who then type it.
const TYPED_CHANNELS: [SubmissionChannel; 4] =
    [SubmissionChannel::Visit, SubmissionChannel::Phone, SubmissionChannel::Meeting, SubmissionChannel::Paper];

pub(super) fn list_fields_of_matter(tx: &mut Tx<'_>, scene: &Scene) -> Result<Vec<Field>> {
    let one = tx.get(scene.origin.matter.ok_or(Error::NotFound)?)?;
    let ancestors = place::ancestors(tx, one.place)?;
    let (Some(own), Some(village)) = (ancestors.first(), find_village(&ancestors)) else { return Ok(Vec::new()) };

    let mut places = vec![village.clone()];
    places.extend(place::list_children(tx, village.id, scene.today, "", HAMLETS_PER_VILLAGE_MAX.into())?);
    let choices = places.into_iter().map(|place| (place.name, place.id)).collect();

    let has = store::lifecycle::matter_parts::find_parts(tx, one.id)?;
    let has_met = has.meetings
        && store::decide::meeting::list_by_matter(tx, one.id)?.iter().any(|held| held.state != MeetingState::Cancelled);
    let has_parts = [
        has.conversations,
        has.polls,
        has.panels,
        has.projects,
        has.jobs,
        has.levies,
        has.facilities,
        has.surveys,
        has.ideas,
    ]
    .contains(&true);

    let is_decided = has_met || has_parts || crate::cash::sharing::find_distribution(tx, &one)?.is_some();
    let field = Field::choice(TypedValue::MatterPlace, &one, own.name.clone(), choices, |one, _, place| {
        Ok(write(move |uow, _| Ok(matter::move_to(uow, &one, place, AuditVerb::Correct)?)))
    });
    Ok(vec![field.provided(Obstacle::Decided.refuse_if(is_decided))])
}

fn write_need(need: Need) -> super::Write {
    write(move |uow, _| {
        check_handler_is_not_named(uow, &need)?;
        save(uow, &need)
    })
}

/// An earlier day can only bring the deadline forward, and a later one leaves it.
fn build_day_field(need: &Need) -> Field {
    Field::new(TypedValue::NeedDay, need, need.raised.to_string(), |need, scene, typed| {
        let typed_on = need.id.creation_day().max(need.raised).min(need.sorted.unwrap_or(scene.today));
        let raised = check_day_between(parse_day(typed)?, typed_on.plus_days(-BACKDATE_DAYS_MAX), typed_on).refuse()?;

        let anew = ReplyDeadline::from_rules(&scene.rules, &scene.path, raised).filter(|_| need.comeback.is_none());
        let due =
            need.due.clone().map(|due| anew.filter(|anew| raised < need.raised && anew.day < due.day).unwrap_or(due));
        Ok(write_need(Need { raised, due, ..need }))
    })
}

fn build_private_reply_field(need: &Need, reply: String) -> Field {
    Field::new(TypedValue::PrivateReply, need, reply, |need, _, typed| {
        let text = civic::text::parse_multiline_text(typed, REPLY_CHARS_MAX)
            .map_err(|error| RevisionRefusal::Text(TextFieldError::for_field("text")(error)))
            .refuse()?;

        // A refusal's words are its reason.
        let right = if need.reason.is_some() {
            Need { reason: Some(text), ..need }
        } else {
            Need { reply: Some(text), ..need }
        };
        Ok(write_need(right))
    })
}

pub(super) fn list_fields_of_need(tx: &mut Tx<'_>, scene: &Scene) -> Result<Vec<Field>> {
    let need = tx.get(NeedId::from(scene.origin.page))?;
    let own = tx.get(need.matter)?;
    let mut fields =
        if own.is_public() && own.merged_into.is_none() { list_fields_of_matter(tx, scene)? } else { Vec::new() };

    let is_typed_by_staff = need.helper.is_some() && TYPED_CHANNELS.contains(&need.via);
    let is_staffs = Obstacle::ResidentsOwn.refuse_if(!is_typed_by_staff);

    fields.extend(need.name.clone().map(|name| {
        let field = Field::new(TypedValue::NeedRaiser, &need, name, |need, _, typed| {
            Ok(write_need(Need { name: Some(parse_line(typed, civic::people::resident::NAME_CHARS_MAX)?), ..need }))
        });
        field.provided(is_staffs.and(Obstacle::ResidentsOwn.refuse_if(need.resident.is_some())))
    }));
    fields.push(build_day_field(&need).provided(is_staffs.and(Obstacle::Merged.refuse_if(own.merged_into.is_some()))));
    if is_typed_by_staff {
        let channels = TYPED_CHANNELS.map(|via| (scene.zh.enum_label(via), via)).into();
        fields.push(Field::choice(
            TypedValue::NeedChannel,
            &need,
            scene.zh.enum_label(need.via),
            channels,
            |need, _, via| Ok(write_need(Need { via, ..need })),
        ));
    }

    if let Some(reply) =
        need.reason.clone().or(need.reply.clone()).filter(|_| need.is_answered_privately() && need.what.is_some())
    {
        let is_offices = store::intake::referral::load_ticket(tx, TicketId::Need(need.id))?.organisation().is_some();
        let is_open = Obstacle::Contested.refuse_if(need.comeback.is_some() || is_offices);
        fields.push(build_private_reply_field(&need, reply).provided(is_open));
    }
    Ok(fields)
}

pub(super) fn list_steps(tx: &mut Tx<'_>, scene: &Scene) -> Result<Vec<OlderStep>> {
    let need = tx.get(NeedId::from(scene.origin.page))?;
    let own = tx.get(need.matter)?;
    let living = matter::get_following_merge(tx, own.id)?;
    let mut items = Vec::new();

    let write_both = |(need, own): (Need, Matter)| {
        write(move |uow, _| {
            check_handler_is_not_named(uow, &need)?;
            save(uow, &own)?;
            save(uow, &need)
        })
    };

    // Sorting it anew would pass over what its raiser said, or asked for.
    let is_raisers = need.comeback.is_some() || own.private_number.is_some();
    if let Some(sorting) = need.sorting.filter(|sorting| !sorting.is_public() && need.what.is_some() && !is_raisers) {
        let item = scene.step(Mistake::NeedSorting, &need, sorting, Ok(write_both(need.undo_private_triage(&own))));
        // A household's answer is erased with its need, and a step's label would outlive it.
        let reply = need.reply.as_deref().filter(|_| sorting.is_confidential()).unwrap_or_default();
        let before = scene.zh.join_list(&[&item.before, need.referred_to.as_deref().unwrap_or_default(), reply]);
        items.push(OlderStep { before, ..item });
    }
    if own.merged_into.is_some() {
        items.push(scene.step(Mistake::NeedMerge, &need, NeedState::Merged, need.undo_merge(&own).map(write_both)));
    }

    if let Some(adoption) = need.adoption.filter(|_| !need.is_open() && living.is_public())
        && store::intake::referral::load_ticket(tx, TicketId::Need(need.id))?.organisation().is_none()
    {
        let origin = scene.origin;
        let wrong = need.clone();
        let undo = need.undo_answer(&living).map(|right| {
            write(move |uow, reason| {
                check_handler_is_not_named(uow, &right)?;
                save(uow, &right)?;

                let needs = store::intake::need::list_by_matter(uow.tx, living.id)?;
                uow.follow_matter(living.id, |matter| matter.undo_answer(&needs))?;
                Ok(record_text_revisions(uow, origin, &wrong, &right, Some(reason))?)
            })
        });
        items.push(scene.step(Mistake::NeedAnswer, &need, adoption, undo));
    }
    Ok(items)
}

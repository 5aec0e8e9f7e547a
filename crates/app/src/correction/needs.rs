//! Corrections of triage and answers.

use super::{Correctable, Scene, save, write};
use crate::intake::need::check_handler_is_not_named;
use crate::{Error, Result};
use civic::decide::meeting::MeetingState;
use civic::id::NeedId;
use civic::intake::need::{Need, NeedState};
use civic::intake::referral::TicketId;
use civic::lifecycle::matter::Matter;
use civic::people::place::{HAMLETS_PER_VILLAGE_MAX, find_village};
use civic::record::AuditVerb;
use civic::revision::mistake::{Mistake, Obstacle};
use store::Tx;
use store::lifecycle::matter;
use store::people::place;
use store::revision::record_text_revisions;

pub(super) fn list_of_matter(tx: &mut Tx<'_>, scene: &Scene) -> Result<Vec<Correctable>> {
    let one = tx.get(scene.origin.matter.ok_or(Error::NotFound)?)?;
    let ancestors = place::ancestors(tx, one.place)?;
    let (Some(own), Some(village)) = (ancestors.first(), find_village(&ancestors)) else { return Ok(Vec::new()) };

    let mut places = vec![village.clone()];
    places.extend(place::list_children(tx, village.id, scene.today, "", HAMLETS_PER_VILLAGE_MAX.into())?);
    let choices = places.iter().map(|place| place.name.clone()).collect();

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

    let item = Correctable::value(Mistake::MatterPlace, &one, own.name.clone(), move |one, _, name| {
        let place = places
            .iter()
            .find(|place| place.name == name)
            .ok_or_else(|| Error::invalid("field-choose", Some("text")))?
            .id;
        Ok(write(move |uow, _| Ok(matter::move_to(uow, &one, place, AuditVerb::Correct)?)))
    });
    Ok(vec![Correctable {
        choices,
        ..item.provided(
            Obstacle::Decided
                .refuse_if(has_met || has_parts || crate::cash::sharing::find_distribution(tx, &one)?.is_some()),
        )
    }])
}

pub(super) fn list_of_need(tx: &mut Tx<'_>, scene: &Scene) -> Result<Vec<Correctable>> {
    let need = tx.get(NeedId::from(scene.origin.page))?;
    let own = tx.get(need.matter)?;
    let living = matter::get_following_merge(tx, own.id)?;
    let mut items = if own.is_public() && own.id == living.id { list_of_matter(tx, scene)? } else { Vec::new() };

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
        // The history is not encrypted, so it does not quote a household's answer.
        let reply = need.reply.as_deref().filter(|_| sorting.is_confidential()).unwrap_or_default();
        let before = scene.zh.join_list(&[&item.before, need.referred_to.as_deref().unwrap_or_default(), reply]);
        items.push(Correctable { before, ..item });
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

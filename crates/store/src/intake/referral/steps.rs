//! The writes that add a referral step to a ticket's routing history. The caller authorises the actor with
//! `Ticket::can_be_handled_by`.

use super::{TicketId, list_steps, load_ticket};
use crate::intake::{need, remit};
use crate::lifecycle::matter;
use crate::people::presence::load_presence;
use crate::people::{place, responsibility};
use crate::{Result, Tx, UnitOfWork, args, sql};
use civic::id::{MatterId, NeedId, OrganisationId};
use civic::intake::answer::{AnswerDelivery, create_answer_delivery};
use civic::intake::complaint::GovernmentLevel;
use civic::intake::need::{AnswerForm, Need, NeedEntryPoint, NeedRefusal, NeedState, answer_need};
use civic::intake::referral::{self as law, HandlingParty, ReferralRefusal, ReferralStep, Ticket};
use civic::lifecycle::matter::{Category, Matter};
use civic::people::organisation::{Organisation, OrganisationState};
use civic::people::place::PlaceLevel;
use civic::record::{Actor, AuditVerb};
use civic::rules::Rules;
use uuid::Uuid;

/// Routes a new danger or fault and returns its office; `None` if it was not routed. The organisation that maintains a
/// facility takes precedence over the routing table.
pub fn route_to_office(
    uow: &mut UnitOfWork<'_, '_>,
    about: TicketId,
    category: Category,
) -> Result<Option<Organisation>> {
    let ticket = load_ticket(uow.tx, about)?;
    let matrix = match about {
        TicketId::Fault(id) => {
            uow.get(id).and_then(|fault| responsibility::list_by_subject(uow.tx, fault.facility.uuid()))?
        }
        TicketId::Need(_) => Vec::new(),
    };
    let office = match civic::people::responsibility::find_facility_maintainer(&matrix, uow.today) {
        Some(line) => line.organisation.map(|id| uow.get(id)).transpose()?,
        None => remit::find_responsible_office(uow.tx, category, ticket.place)?,
    };
    let Some(office) = office else { return Ok(None) };
    let Some(step) = ticket.route_to_office(uow.new_id(), office.id, uow.today) else { return Ok(None) };
    // Write without an actor, so that the audit log entry does not identify the reporting resident.
    let actor = std::mem::replace(&mut uow.actor, Actor::ANONYMOUS_OR_SYSTEM);
    uow.insert(&step, AuditVerb::Create)?;
    uow.actor = actor;
    Ok(Some(office))
}

/// Forwards the ticket to an office, or with `None` back to the committee. An inner `Err` means nothing was written.
pub fn forward_ticket(
    uow: &mut UnitOfWork<'_, '_>,
    about: TicketId,
    from: HandlingParty,
    to: Option<OrganisationId>,
    reason: &str,
) -> Result<std::result::Result<ReferralStep, ReferralRefusal>> {
    let office = to.map(|id| uow.get(id)).transpose()?;
    let step = load_ticket(uow.tx, about)?.forward_to_office_or_committee(
        uow.new_id(),
        from,
        office.as_ref(),
        reason,
        uow.today,
    );
    if let Ok(step) = &step {
        uow.insert(step, AuditVerb::Create)?;
    }
    Ok(step)
}

/// The next escalation level of a ticket; `None` once it has reached the county.
pub fn find_next_escalation_level(tx: &mut Tx<'_>, ticket: &Ticket) -> Result<Option<GovernmentLevel>> {
    let seat = match ticket.organisation() {
        Some(id) => tx.get(id).and_then(|office| tx.get(office.place))?.kind.level(),
        None => PlaceLevel::Village,
    };
    Ok(ticket.next_escalation_level(seat))
}

/// Escalates an open ticket by one level and returns that level. The caller checks that it is late.
pub fn escalate_ticket(
    uow: &mut UnitOfWork<'_, '_>,
    ticket: &Ticket,
    rules: &Rules,
) -> Result<Option<GovernmentLevel>> {
    let Some(rung) = find_next_escalation_level(uow.tx, ticket)?.filter(|_| ticket.open) else { return Ok(None) };
    let ancestors = place::ancestors(uow.tx, ticket.place)?;
    let rung = load_presence(uow.tx, &ancestors, uow.today)?.skip_empty_level(rung);

    let path: Vec<_> = ancestors.iter().map(|place| place.id).collect();
    let step = ticket.escalate(uow.new_id(), rung, &rules.rules_in_force_at(&path, uow.today));
    uow.insert(&step, AuditVerb::Create)?;
    Ok(Some(rung))
}

/// Records who answered in the routing history. Call it after the answer is written.
pub fn record_answering_handler(uow: &mut UnitOfWork<'_, '_>, about: TicketId, by: HandlingParty) -> Result<()> {
    let step = load_ticket(uow.tx, about)?.record_answer(uow.new_id(), by, uow.today);
    step.map_or(Ok(()), |step| uow.insert(&step, AuditVerb::Create))
}

/// The surviving matter after an answer, and each need that received the answer.
#[derive(Clone, Debug)]
pub struct AnswerOutcome {
    pub matter: Matter,
    pub needs: Vec<(Need, AnswerDelivery)>,
}

/// The result of answering a need: its matter (after merges), and each need that received the answer.
pub fn answer_need_as_handler(
    uow: &mut UnitOfWork<'_, '_>,
    by: HandlingParty,
    id: NeedId,
    form: &AnswerForm<'_>,
) -> Result<std::result::Result<AnswerOutcome, Vec<NeedRefusal>>> {
    let asked = need::get_excluding_complaints(uow.tx, id)?;
    if asked.is_confidential() && by != HandlingParty::COMMITTEE {
        return Err(crate::Error::Missing);
    }
    if let Err(refusal) = asked.check_may_be_answered_by(by) {
        return Ok(Err(vec![refusal]));
    }

    let before = matter::get_following_merge(uow.tx, asked.matter)?;
    let (waiting, mut matter) = match law::triage_privately_if_untriaged(&asked, &before, uow.today) {
        Ok((need, matter)) if by != HandlingParty::COMMITTEE || asked.door == NeedEntryPoint::Danger => {
            (vec![need], matter)
        }
        _ if !before.is_public() => (vec![asked], before.clone()),
        _ => (need::list_by_matter(uow.tx, before.id)?, before.clone()),
    };
    let mut needs = Vec::new();
    for old in waiting.iter().filter(|one| one.id == id || matches!(one.state, NeedState::Sorted | NeedState::Merged)) {
        match answer_need(old, &matter, form, uow.today) {
            Ok((need, after)) => {
                matter = after;
                needs.extend(create_answer_delivery(uow.new_id(), &need).map(|one| (need, one)));
            }
            Err(faults) => return Ok(Err(faults)),
        }
    }
    for (need, one) in &mut needs {
        *need = uow.update(need, AuditVerb::Answer)?;
        *one = crate::intake::answer::upsert(uow, one.clone())?;
    }
    if matter.plan == before.plan {
        uow.touch_matter_last_activity(matter.id)?;
    } else {
        matter = uow.update(&matter, AuditVerb::Answer)?;
    }
    record_answering_handler(uow, TicketId::Need(id), by)?;
    Ok(Ok(AnswerOutcome { matter, needs }))
}

/// Runs `merge`, which merges the matter `from` into another, and carries its open referral over to the target matter.
///
/// The responsible office stays unless the target has its own. The escalation level is kept. A newly responsible body
/// is alerted once.
pub fn merge_and_transfer_referral<E: From<crate::Error>>(
    uow: &mut UnitOfWork<'_, '_>,
    from: MatterId,
    rules: &Rules,
    merge: impl FnOnce(&mut UnitOfWork<'_, '_>) -> std::result::Result<(), E>,
) -> std::result::Result<(), E> {
    let open: Vec<Need> = need::list_by_matter(uow.tx, from)?.into_iter().filter(Need::is_open).collect();
    let Some(about) = open.first().map(|one| TicketId::Need(one.id)) else { return merge(uow) };
    let before = load_ticket(uow.tx, about)?;
    merge(uow)?;
    if before.organisation().is_some() && load_ticket(uow.tx, about)?.organisation().is_none() {
        // Ignore a refusal to forward: the ticket then stays with the committee, so nothing is lost.
        forward_ticket(uow, about, HandlingParty::COMMITTEE, before.organisation(), "")?.ok();
    }
    for _ in [GovernmentLevel::Township, GovernmentLevel::County] {
        let now = load_ticket(uow.tx, about)?;
        if now.escalation_level() < before.escalation_level() {
            escalate_ticket(uow, &now, rules)?;
        }
    }
    for one in open.iter().filter(|one| one.door == NeedEntryPoint::Danger) {
        crate::intake::danger::sync_danger_with_need_or_fault(uow, one.id.uuid())?;
    }
    Ok(crate::intake::open311::outbound::enqueue_request(uow, about)?)
}

/// Gives the open needs and faults of a dissolved office back to their committees.
pub(crate) fn return_office_tickets_to_committees(uow: &mut UnitOfWork<'_, '_>, office: OrganisationId) -> Result<()> {
    let held: Vec<TicketId> = uow.tx.fetch_all(
        sql!("SELECT noun, noun_id FROM wait WHERE county_id = $1 AND whom_id = $2 AND noun IN ('need', 'inspection') ORDER BY noun_id LIMIT 10000"),
        args![office],
    )?;
    held.into_iter().try_for_each(|about| return_ticket_if_office_dissolved(uow, about))
}

/// Gives one need or fault back to the committee if its office is dissolved.
pub fn return_ticket_if_office_dissolved(uow: &mut UnitOfWork<'_, '_>, about: TicketId) -> Result<()> {
    let ticket = load_ticket(uow.tx, about)?;
    let Some(office) = ticket.organisation() else { return Ok(()) };
    if uow.get(office)?.state != OrganisationState::Dissolved {
        return Ok(());
    }
    let step = ticket.return_to_committee(uow.new_id(), uow.today);
    step.map_or(Ok(()), |step| uow.insert(&step, AuditVerb::Create))
}

/// Erases the unpublished reasons in a routing history, because they may quote the resident.
pub(crate) fn erase_private_reasons(uow: &mut UnitOfWork<'_, '_>, subject: Uuid) -> Result<()> {
    for step in list_steps(uow.tx, subject)?.into_iter().filter(|step| !step.public && step.reason.is_some()) {
        // Lists every field instead of using `..`, so that adding a field fails to compile until somebody decides
        // whether to erase it.
        let gone = ReferralStep {
            reason: None,
            id: step.id,
            subject: step.subject,
            nth: step.nth,
            place: step.place,
            step: step.step,
            from: step.from,
            organisation: step.organisation,
            rung: step.rung,
            rung_until: step.rung_until,
            rule: step.rule,
            photo: step.photo,
            public: step.public,
            day: step.day,
        };
        uow.save_with_erased_fields(&gone, &["reason"])?;
    }
    Ok(())
}

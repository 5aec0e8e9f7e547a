//! State changes of a danger. Each one alerts the bodies that must act next.

use super::{alert, find_by_need_or_fault};
use crate::intake::{need, referral};
use crate::people::place;
use crate::{Error, Result, Tx, UnitOfWork};
use civic::id::{DangerId, NeedId};
use civic::intake::complaint::GovernmentLevel;
use civic::intake::danger::{Danger, DangerRefusal, HazardKind, TicketProgress};
use civic::intake::need::{Need, NeedEntryPoint, NeedState, NeedStep, ReplyDeadline};
use civic::intake::referral::{HandlingParty, ReferralStep, ReferralStepKind, Ticket, TicketId};
use civic::manage::inspection::{Inspection, InspectionStep};
use civic::record::{Actor, AuditVerb};
use civic::rules::{RuleRef, Rules};
use civic::steps::Steps;
use civic::time::CountyTimeZone;
use civic::token::StrEnum;

type DangerStepResult = Result<std::result::Result<(), DangerRefusal>>;

fn load_ticket_progress(tx: &mut Tx<'_>, about: TicketId, ticket: &Ticket) -> Result<TicketProgress> {
    Ok(match about {
        TicketId::Need(_) if ticket.open => TicketProgress::Unanswered,
        TicketId::Need(id) => {
            let need = tx.get(id)?;
            if need.allows(NeedStep::MarkDanger) {
                TicketProgress::Unanswered
            } else if need.state == NeedState::Answered && !need.is_confidential() {
                TicketProgress::Answered
            } else {
                TicketProgress::Settled
            }
        }
        TicketId::Fault(id) => match tx.get(id)? {
            fault if fault.allows(InspectionStep::MarkDanger) => TicketProgress::Unanswered,
            fault if fault.is_open() => TicketProgress::Answered,
            _ => TicketProgress::Settled,
        },
    })
}

/// Ends the open dangers of an answered need and of the needs merged with it, because somebody has removed them.
pub fn end_dangers_of_need(uow: &mut UnitOfWork<'_, '_>, id: NeedId) -> Result<()> {
    let matter = referral::load_ticket(uow.tx, TicketId::Need(id))?.subject;
    for need in need::list_by_matter(uow.tx, matter.into())?
        .iter()
        .filter(|need| need.door == NeedEntryPoint::Danger && !need.is_open())
    {
        if let Some(danger) = find_by_need_or_fault(uow.tx, need.id.uuid())?.filter(Danger::is_open) {
            uow.update(
                &danger.sync_with_ticket(TicketProgress::Settled, danger.organisation, uow.now),
                AuditVerb::End,
            )?;
        }
    }
    Ok(())
}

/// Marks a need or fault as a danger. Routes it by the routing table unless it was already referred, and brings its due
/// date forward to the day of the danger's deadline. An inner `Err` means that nothing was written.
pub fn mark_as_danger(
    uow: &mut UnitOfWork<'_, '_>,
    about: TicketId,
    hazard: HazardKind,
    rules: &Rules,
    zone: &CountyTimeZone,
) -> DangerStepResult {
    let (ticket, old) = (referral::load_ticket(uow.tx, about)?, find_by_need_or_fault(uow.tx, about.uuid())?);
    if load_ticket_progress(uow.tx, about, &ticket)? != TicketProgress::Unanswered {
        return Ok(Err(DangerRefusal::Closed));
    }
    if old.as_ref().is_some_and(Danger::is_open) {
        return Ok(Err(DangerRefusal::Already));
    }
    let hours = rules.rules_in_force_at(&place::ancestor_ids(uow.tx, ticket.place)?, uow.today).danger_deadline_hours();
    let new = Danger::new(uow.new_id(), about, ticket.place, hazard, hours, uow.now);
    let day = zone.local_day_of(new.due);
    let sooner = ticket.due.is_none_or(|due| day < due);

    match about {
        TicketId::Need(id) => {
            let need = uow.get(id)?;

            let rule =
                new.rule.as_ref().map_or_else(|| NeedEntryPoint::Danger.as_str().to_owned(), ToString::to_string);
            let due = if sooner { Some(ReplyDeadline { day, rule }) } else { need.due.clone() };
            uow.update(&Need { door: NeedEntryPoint::Danger, due, ..need }, AuditVerb::Change)?;
        }
        TicketId::Fault(id) if sooner => {
            let fault = Inspection { due_on: Some(day), due_rule: new.rule.clone(), ..uow.get(id)? };
            uow.update(&fault, AuditVerb::Change)?;
        }
        TicketId::Fault(_) => {}
    }

    let mut new = match super::find_private_need(uow.tx, about)? {
        Some(need) => new.confine_to(need.desk),
        None => Danger {
            organisation: referral::route_to_office(uow, about, hazard.routing_category())?
                .map(|office| office.id)
                .or(ticket.organisation()),
            ..new
        },
    };
    match old {
        Some(old) => {
            // The holder of a slip acts without an account. Staff who mark it again only correct themselves.
            let lowered_by = old.lowered_by.filter(|_| uow.actor.account.is_none());
            new = uow.update(&Danger { id: old.id, version: old.version, lowered_by, ..new }, AuditVerb::Open)?;
        }
        None => uow.insert(&new, AuditVerb::Create)?,
    }
    alert::alert_office_and_committee(uow, &new).map(Ok)
}

/// Turns a false alarm back into an ordinary need or fault with the normal deadline. An inner `Err` means that nothing
/// was written.
pub fn downgrade_danger(
    uow: &mut UnitOfWork<'_, '_>,
    about: TicketId,
    by: HandlingParty,
    rules: &Rules,
) -> DangerStepResult {
    let old = find_by_need_or_fault(uow.tx, about.uuid())?.ok_or(DangerRefusal::NotOpen);
    let lowered = match old.and_then(|old| old.mark_not_dangerous(by, uow.now)) {
        Ok(lowered) => lowered,
        Err(refusal) => return Ok(Err(refusal)),
    };
    uow.update(&lowered, AuditVerb::Cancel)?;
    alert::drop_unqueued_alerts(uow.tx, lowered.id, uow.now)?;
    let path = place::ancestor_ids(uow.tx, lowered.place)?;
    match about {
        TicketId::Need(id) => {
            let need = uow.get(id)?;
            let due = ReplyDeadline::from_rules(rules, &path, if need.is_reopened() { uow.today } else { need.raised });
            uow.update(&Need { door: NeedEntryPoint::Need, due, ..need }, AuditVerb::Change)?;
        }
        TicketId::Fault(id) => {
            let fault = uow.get(id)?;
            let due = ReplyDeadline::from_rules(
                rules,
                &path,
                if fault.is_fault_reopened() { uow.today } else { fault.noted_on },
            );
            let due_rule = due.as_ref().and_then(|due| RuleRef::parse(&due.rule));
            uow.update(&Inspection { due_on: due.map(|due| due.day), due_rule, ..fault }, AuditVerb::Change)?;
        }
    }
    Ok(Ok(()))
}

/// Escalates a danger by one level and alerts that level. Returns `Error::Missing` if it is not due yet.
pub fn escalate_danger(uow: &mut UnitOfWork<'_, '_>, id: DangerId, rules: &Rules) -> Result<()> {
    let danger = uow.get(id)?;
    if danger.climbs.is_none_or(|at| uow.now < at) {
        return Err(Error::Missing);
    }
    let ticket = referral::load_ticket(uow.tx, danger.subject)?;
    // Merged needs share one referral history, so another of them may already have been escalated.
    let rung = if ticket.escalation_level() > danger.rung {
        Some(ticket.escalation_level())
    } else {
        referral::escalate_ticket(uow, &ticket, rules)?
    };
    let after = uow.update(&danger.escalate(rung.unwrap_or(GovernmentLevel::County), uow.now), AuditVerb::Change)?;
    alert::alert_levels_until_one_has_phone(uow, &after, after.rung, false)
}

/// Updates a danger after its need or fault changed: an answer stops its deadline, and a newly responsible office is alerted.
pub(crate) fn sync_danger_with_need_or_fault(uow: &mut UnitOfWork<'_, '_>, subject: uuid::Uuid) -> Result<()> {
    let Some(old) = find_by_need_or_fault(uow.tx, subject)? else { return Ok(()) };
    let ticket = referral::load_ticket(uow.tx, old.subject)?;
    let new = match super::find_private_need(uow.tx, old.subject)? {
        Some(need) => old.sync_with_private_need(&need, uow.now),
        None => {
            old.sync_with_ticket(load_ticket_progress(uow.tx, old.subject, &ticket)?, ticket.organisation(), uow.now)
        }
    };
    if new == old {
        return Ok(());
    }
    // Write without an actor: the current user may be the resident who reported the danger, whom the audit log must
    // not identify.
    let actor = std::mem::replace(&mut uow.actor, Actor::ANONYMOUS_OR_SYSTEM);
    uow.update(&new, if new.is_open() { AuditVerb::Change } else { AuditVerb::End })?;
    uow.actor = actor;
    match (old.ended.is_none(), new.ended.is_none()) {
        (_, false) => alert::drop_unqueued_alerts(uow.tx, new.id, uow.now),
        (false, true) => alert::alert_office_and_committee(uow, &new),
        (true, true) => alert::alert_newly_responsible_body(uow, &new),
    }
}

/// Runs `sync_danger_with_need_or_fault` for each danger affected by a referral step.
pub(crate) fn sync_dangers_after_referral(uow: &mut UnitOfWork<'_, '_>, step: &ReferralStep) -> Result<()> {
    if matches!(step.step, ReferralStepKind::Climbed | ReferralStepKind::Answered) {
        return Ok(());
    }
    let needs = need::list_by_matter(uow.tx, step.subject.into())?;
    let dangers = needs.iter().filter(|one| one.door == NeedEntryPoint::Danger).map(|one| one.id.uuid());
    dangers.chain([step.subject]).try_for_each(|subject| sync_danger_with_need_or_fault(uow, subject))
}

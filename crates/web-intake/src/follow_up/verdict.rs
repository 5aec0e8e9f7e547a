//! Saves a resident's answer to a follow-up. A "no" reopens the promise, need or fault for the body that reported it
//! done.

use app::{OrRefuse, Result};
use civic::decide::promise::ResidentVerdictOnPromise;
use civic::intake::follow_up::FollowUp;
use civic::intake::need::ReplyDeadline;
use civic::intake::referral::TicketId;
use civic::record::{Actor, AuditVerb};
use civic::rules::Rules;
use store::UnitOfWork;
use store::intake::{follow_up, referral};
use store::lifecycle::matter;
use store::people::place;

pub(super) fn save_verdict(
    uow: &mut UnitOfWork<'_, '_>,
    rules: &Rules,
    one: &FollowUp,
    verdict: ResidentVerdictOnPromise,
    by_staff: bool,
) -> Result<()> {
    let today = uow.today;
    uow.update(&one.record_resident_answer(verdict, by_staff, today).refuse()?, verdict.audit_verb())?;
    let report = follow_up::load_follow_up_context(uow.tx, one.subject)?;
    if let (TicketId::Need(need), Some(id), ResidentVerdictOnPromise::Done) = (one.subject, report.promise, verdict) {
        let promise = uow.get(id)?;
        let need = uow.get(need)?;
        let counts = !by_staff && store::intake::need::is_slip_first_hand(uow.tx, &need, today)?;
        if let Some(confirmed) = promise.record_verdict(verdict, Some(need.id), today).ok().filter(|_| counts) {
            uow.actor = Actor::ANONYMOUS_OR_SYSTEM;
            uow.update(&confirmed, verdict.audit_verb())?;
        }
    }

    // A missing "done" date means that another resident has already reopened the item.
    if verdict == ResidentVerdictOnPromise::Done || report.done.is_none() {
        return Ok(());
    }
    uow.actor = Actor::ANONYMOUS_OR_SYSTEM;
    if let Some(id) = report.promise {
        let speaker = match one.subject {
            TicketId::Need(need) => Some(need),
            TicketId::Fault(_) => None,
        };
        let back = uow.get(id)?.record_verdict(verdict, speaker, today).refuse()?;
        uow.update(&back, verdict.audit_verb())?;
        return Ok(());
    }
    let due = ReplyDeadline::from_rules(rules, &place::ancestor_ids(uow.tx, one.place)?, today);
    match one.subject {
        TicketId::Need(id) => {
            let need = uow.get(id)?;
            let living = matter::get_following_merge(uow.tx, need.matter)?.id;
            uow.update(&need.reopen_after_no(living, due, today), verdict.audit_verb())?;
        }
        TicketId::Fault(id) => {
            let fault = uow.get(id)?;
            uow.update(&fault.reopen_fault(due), verdict.audit_verb())?;
            let faulty = uow.get(fault.facility)?.mark_faulty().refuse()?;
            uow.update(&faulty, AuditVerb::Change)?;
        }
    }
    store::intake::open311::outbound::enqueue_request(uow, one.subject)?;
    Ok(referral::return_ticket_if_office_dissolved(uow, one.subject)?)
}

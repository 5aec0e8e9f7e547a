//! Open311 storage: partners, inbound and outbound requests, and the API's lists.

pub mod inbound;
pub mod listed;
pub mod outbound;
pub mod partner;

use crate::intake::need;
use crate::{Result, UnitOfWork};
use civic::intake::referral::{ReferralStep, ReferralStepKind, TicketId};
use civic::record::AuditVerb;

/// After a new referral step, marks the affected tickets as changed and queues a request for an office that has an
/// endpoint.
pub(crate) fn sync_partners_after_referral_step(
    uow: &mut UnitOfWork<'_, '_>,
    step: &ReferralStep,
    verb: AuditVerb,
) -> Result<()> {
    if verb != AuditVerb::Create {
        return Ok(());
    }
    let needs = need::list_by_matter(uow.tx, step.subject.into())?;
    for one in &needs {
        inbound::sync_ticket_with_need(uow, one, AuditVerb::Change)?;
    }
    if step.organisation.is_none() || !matches!(step.step, ReferralStepKind::Routed | ReferralStepKind::Handed) {
        return Ok(());
    }
    match needs.iter().find(|one| one.is_open() && !one.is_confidential()) {
        Some(one) => outbound::enqueue_request(uow, TicketId::Need(one.id)),
        None if needs.is_empty() => outbound::enqueue_request(uow, TicketId::Fault(step.subject.into())),
        None => Ok(()),
    }
}

//! Moves a paid bill to another job or category. A closed month stays as it is, and the running one shows the correction.

use super::copied::find_breach;
use super::ground::{BillChargeTarget, load_new_bill_context};
use super::steps::{BillStepResult, allowed};
use crate::cash::{self, movement};
use crate::{Error, Result, Tx, UnitOfWork};
use civic::cash::bill::{Bill, BillRefusal, BillState, BillSubjectKind};
use civic::cash::movement::{CashCategory, Movement, Voucher};
use civic::id::DoorstepId;
use civic::record::AuditVerb;
use civic::rules::Rules;

/// The movements that pay the bill today.
pub fn list_payments(tx: &mut Tx<'_>, bill: &Bill) -> Result<Vec<Movement>> {
    let Some(paid) = &bill.paid else { return Ok(Vec::new()) };
    let first = tx.get(paid.movement)?;

    let mut payments = movement::list_by_voucher(tx, bill.cashbook, first.voucher)?;
    payments.retain(|payment| payment.reverses.is_none() && payment.cause == first.cause);
    Ok(payments)
}

/// Returns the refiled bill, and the limit that it breaks there.
pub fn draft_refiled_bill(
    uow: &mut UnitOfWork<'_, '_>,
    rules: &Rules,
    bill: &Bill,
    (target, item): (BillChargeTarget, CashCategory),
) -> Result<(Bill, Option<BillRefusal>)> {
    let ground = load_new_bill_context(uow.tx, bill.cashbook, target)?;
    let refiled = bill.refile(&ground, item);

    // The limits judge a bill as it stands before its approval.
    let unsigned = Bill { approver: None, paid: None, state: BillState::Signing, ..refiled.clone() };
    Ok((refiled, find_breach(uow, rules, &unsigned, &ground)?))
}

pub fn book_refiled_bill(uow: &mut UnitOfWork<'_, '_>, before: &Bill, mut after: Bill) -> BillStepResult<()> {
    let payments = list_payments(uow.tx, before)?;
    let lines = payments.iter().flat_map(|payment| after.draft_refiled_payment(payment)).collect();
    let voucher = Voucher { cashbook: after.cashbook, day: uow.today, lines, hold: None };
    let booked = allowed!(cash::book_voucher(uow, &voucher)?);

    let again = booked.iter().find(|movement| movement.reverses.is_none()).ok_or(Error::Missing)?;
    after.paid.iter_mut().for_each(|paid| paid.movement = again.id);
    uow.update(&after, AuditVerb::Correct)?;

    // The bill's own cascade reaches only its new job.
    if let Some((BillSubjectKind::Job, job)) = before.subject {
        crate::wait::refresh_pending_tasks(uow.tx, DoorstepId::from(job))?;
    }
    before.project.map(|project| crate::build::procedure::refresh_waits(uow.tx, project)).transpose()?;
    uow.stale_stages.extend(before.matter.into_iter().chain(after.matter));
    uow.stale_statuses.extend(before.matter);
    Ok(Ok(()))
}

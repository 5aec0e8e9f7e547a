//! Books a payment from the agency's list, and finds the spending limit that it breaks.

use super::steps::{BillStepResult, allowed, get_last_number};
use super::{BillChargeTarget, load_new_bill_context, load_requirements};
use crate::{Error, Result, Tx, UnitOfWork, args, cash, sql};
use civic::cash::Month;
use civic::cash::bill::{Bill, BillInvoiceDetails, BillPayment, BillRefusal};
use civic::cash::cashbook::Cashbook;
use civic::cash::movement::{AccountFundPair, MovementCause, MovementCauseKind, MovementDraft, Voucher};
use civic::id::{CashbookId, TillId};
use civic::people::standing::StaffRole;
use civic::record::AuditVerb;
use civic::rules::Rules;

/// Also returns why the committee could not have approved the bill here. What bodies agreed on paper is not known.
pub fn draft_copied_bill(
    uow: &mut UnitOfWork<'_, '_>,
    rules: &Rules,
    book: CashbookId,
    about: BillChargeTarget,
    says: BillInvoiceDetails,
) -> Result<(Bill, Option<BillRefusal>)> {
    let ground = load_new_bill_context(uow.tx, book, about)?;
    let stamp = (uow.new_id(), get_last_number(uow.tx, book)? + 1, uow.now, uow.today);
    let bill = Bill::draft_copy(&ground, says, stamp);

    let facing = load_requirements(uow.tx, rules, &bill, uow.today)?;
    let lacks_resolution = facing.review.band.resolution && !facing.resolved;
    let breaches = [
        ground.left.filter(|left| bill.says.amount > *left).map(|left| BillRefusal::Limit { left }),
        (bill.project.is_some() && !ground.open).then_some(BillRefusal::NotOpen),
        facing.stop,
        facing.limits.is_interrupted.then_some(BillRefusal::Late),
        bill.check_spending_limits(&facing.limits, StaffRole::Committee).err(),
        lacks_resolution.then_some(BillRefusal::Resolution { sum: facing.review.together }),
    ];
    Ok((bill, breaches.into_iter().flatten().next()))
}

pub struct CopiedPayment {
    pub till: TillId,
    /// What the public reads in the book.
    pub words: String,
    pub voucher: Option<String>,
    pub breach: Option<String>,
}

pub fn book_copied_bill(uow: &mut UnitOfWork<'_, '_>, bill: Bill, payment: CopiedPayment) -> BillStepResult<()> {
    let CopiedPayment { till, words, voucher, breach } = payment;
    let says = &bill.says;
    let from = AccountFundPair { till, purse: says.purse };
    let cause = MovementCause::with_id(MovementCauseKind::Bill, bill.id);

    let line = MovementDraft {
        project: bill.project,
        words: Some(words),
        ..MovementDraft::new_outgoing(from, says.amount, says.item, cause)
    };
    let booked = allowed!(cash::book_voucher(uow, &Voucher::from_single_movement(bill.cashbook, says.dated, line))?);
    let movement = booked.first().ok_or(Error::Missing)?.id;

    let paid = BillPayment { amount: says.amount, on: says.dated, till, reference: None, movement };
    let bill = bill.finish_copy(paid, voucher, breach);
    uow.insert(&bill, AuditVerb::Create)?;

    // The last payment completes a small project's final account.
    uow.stale_stages.extend(bill.matter.filter(|_| bill.project.is_some()));
    Ok(Ok(()))
}

pub fn list_breaches_in_month(tx: &mut Tx<'_>, book: &Cashbook, month: Month) -> Result<Vec<Bill>> {
    tx.fetch_whole(
        sql!(
            Bill,
            "SELECT {} FROM bill WHERE county_id = $1 AND place_id = $2 AND approved_on BETWEEN $3 AND $4
             AND cashbook_id = $5 AND EXISTS (SELECT 1 FROM bill_note n
                 WHERE n.county_id = $1 AND n.bill_id = bill.id AND n.kind = 'over_limit') LIMIT 10000"
        ),
        args![book.village, month.first_day(), month.last_day(), book.id],
    )
}

//! Books a payment from the agency's list, and finds the spending limit that it breaks. The list may also pay a bill that
//! was written here, or reverse one.

use super::steps::{BillStepResult, allowed, get_last_number};
use super::{BillChargeTarget, load_new_bill_context, load_requirements};
use crate::{Error, Result, Tx, UnitOfWork, args, cash, sql};
use civic::cash::Month;
use civic::cash::bill::{Bill, BillInvoiceDetails, BillPayment, BillRefusal};
use civic::cash::cashbook::Cashbook;
use civic::cash::movement::{AccountFundPair, MovementCause, MovementCauseKind, MovementDraft, Voucher};
use civic::id::{BillId, CashbookId, TillId};
use civic::money::{Fen, sum_amounts};
use civic::people::standing::StaffRole;
use civic::record::AuditVerb;
use civic::rules::Rules;
use civic::time::Day;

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

    let breach = find_breach(uow, rules, &bill, &ground)?;
    Ok((bill, breach))
}

/// The first reason for which the committee could not approve the bill.
pub(super) fn find_breach(
    uow: &mut UnitOfWork<'_, '_>,
    rules: &Rules,
    bill: &Bill,
    ground: &civic::cash::bill::NewBillContext,
) -> Result<Option<BillRefusal>> {
    let facing = load_requirements(uow.tx, rules, bill, uow.today)?;
    let lacks_resolution = facing.review.band.resolution && !facing.resolved;
    let breaches = [
        ground
            .left
            .filter(|left| bill.says.amount > *left)
            .map(|left| BillRefusal::Limit { left: left.max(Fen::default()) }),
        (bill.project.is_some() && !ground.open).then_some(BillRefusal::NotOpen),
        facing.stop,
        facing.limits.is_interrupted.then_some(BillRefusal::Late),
        bill.check_spending_limits(&facing.limits, StaffRole::Committee).err(),
        lacks_resolution.then_some(BillRefusal::Resolution { sum: facing.review.together }),
    ];
    Ok(breaches.into_iter().flatten().next())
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
        facility: bill.facility,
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

pub fn may_be_paid_as_signed(tx: &mut Tx<'_>, bill: &Bill, amount: Fen) -> Result<bool> {
    Ok(bill.is_signed_for(amount) && super::ground::find_payment_stop(tx, bill)?.is_none())
}

/// Books the agency's payment of a bill that was signed here. The caller has released the bill's hold.
pub fn pay_from_agency_line(
    uow: &mut UnitOfWork<'_, '_>,
    bill: &Bill,
    day: Day,
    parts: &[(AccountFundPair, Fen)],
    voucher: Option<String>,
) -> BillStepResult<()> {
    let cause = MovementCause::with_id(MovementCauseKind::Bill, bill.id);
    let draft = |&(from, amount): &(AccountFundPair, Fen)| MovementDraft {
        project: bill.project,
        facility: bill.facility,
        words: Some(bill.says.purpose.clone()),
        ..MovementDraft::new_outgoing(from, amount, bill.says.item, cause)
    };

    let lines = parts.iter().map(draft).collect();
    let booked = allowed!(cash::book_voucher(uow, &Voucher { cashbook: bill.cashbook, day, lines, hold: None })?);
    let (first, from) = booked.first().and_then(|first| Some((first.id, first.from?))).ok_or(Error::Missing)?;

    let amount = sum_amounts(parts.iter().map(|(_, amount)| *amount));
    let paid = BillPayment { amount, on: day, till: from.till, reference: None, movement: first };
    let bill = bill.clone().with_agency_payment(paid, voucher, uow.today);

    let bill = super::outside::doubt_payment_for_dropped_job(uow, bill)?;
    uow.update(&bill, AuditVerb::Close)?;
    Ok(Ok(()))
}

/// A line of the agency's list shows that it has booked this bill, so nobody need hand that over.
pub fn note_agency_booking(uow: &mut UnitOfWork<'_, '_>, id: BillId, voucher: Option<String>) -> Result<()> {
    let bill = uow.get(id)?;
    if let Some(paid) = bill.paid.clone().filter(|_| bill.awaits_agency()) {
        uow.update(&bill.with_agency_payment(paid, voucher, uow.today), AuditVerb::Confirm)?;
    }
    Ok(())
}

/// Withdraws an unpaid bill whose payment is copied from the list instead. The caller has released its hold.
pub fn give_way_to_copy(uow: &mut UnitOfWork<'_, '_>, bill: &Bill, reason: &str) -> BillStepResult<()> {
    let withdrawn = allowed!(bill.withdraw(reason, (StaffRole::Committee, uow.today)));

    uow.update(&withdrawn, AuditVerb::End)?;
    Ok(Ok(()))
}

pub fn deduct_red_ink(uow: &mut UnitOfWork<'_, '_>, bill: Bill, amount: Fen, words: String) -> Result<()> {
    let bill = bill.deduct_red_ink(amount, words, uow.today);

    uow.update(&bill, AuditVerb::Correct)?;
    uow.stale_stages.extend(bill.matter.filter(|_| bill.project.is_some()));
    Ok(())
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

//! Books a payout's batches and what comes back. Each is one movement of the distribution's bill.

use super::sharing::find_payment_verdict;
use crate::{Error, OrRefuse, Result};
use accounting::sharing::SharingRefusal;
use accounting::sharing::distribution::Distribution;
use accounting::sharing::payout::PayoutLine;
use accounting::sharing::payout::require_signed;
use civic::build::award::remaining_amount;
use civic::cash::CashRefusal;
use civic::cash::bill::{Bill, BillPayment, BillRefusal, BillState};
use civic::cash::movement::{AccountFundPair, CashCategory, MovementCause, MovementCauseKind, MovementDraft, Voucher};
use civic::cash::till::CashOrBankKind;
use civic::id::TillId;
use civic::money::Fen;
use civic::record::AuditVerb;
use civic::rules::Rules;
use civic::time::Day;
use std::collections::BTreeSet;
use store::cash::{self, movement};
use store::{Tx, UnitOfWork};

/// One bank batch, or the cash of one day.
#[derive(Clone, Debug)]
pub struct Batch {
    pub numbers: BTreeSet<usize>,
    pub till: TillId,
    pub day: Day,
    pub reference: Option<String>,
}

pub fn load_payable_bill(tx: &mut Tx<'_>, one: &Distribution) -> Result<Bill> {
    require_signed(one.bill.map(|id| tx.get(id)).transpose()?).refuse()
}

/// Books the movement, and keeps the bill's paid sum equal to what has left the purse.
fn book_on_bill(
    uow: &mut UnitOfWork<'_, '_>,
    one: &Distribution,
    bill: Bill,
    (day, till): (Day, TillId),
    line: MovementDraft,
) -> Result<()> {
    let line = MovementDraft { words: Some(bill.says.purpose.clone()), ..line };
    let booked = cash::book_voucher(uow, &Voucher::from_single_movement(one.cashbook, day, line))?
        .refuse()?
        .pop()
        .ok_or(Error::NotFound)?;
    let amount = one.sum_lines(|line| !line.is_open());
    let first = bill.paid.clone().unwrap_or(BillPayment {
        amount,
        on: day,
        till,
        reference: booked.reference,
        movement: booked.id,
    });
    let (state, verb) =
        if bill.paid.is_none() { (BillState::Paid, AuditVerb::Close) } else { (bill.state, AuditVerb::Change) };
    uow.update(&Bill { paid: Some(BillPayment { amount, ..first }), state, moved_on: uow.today, ..bill }, verb)?;
    Ok(())
}

pub fn send_batch(
    uow: &mut UnitOfWork<'_, '_>,
    rules: &Rules,
    one: Distribution,
    batch: &Batch,
) -> Result<Distribution> {
    let (bill, is_cash) = (load_payable_bill(uow.tx, &one)?, uow.get(batch.till)?.kind == CashOrBankKind::CashBox);
    one.check_may_pay(find_payment_verdict(uow.tx, &one)?).refuse()?;
    store::restore::bank_check::find_refusal(uow.tx, &bill)?.map_or(Ok(()), Err).refuse()?;
    if batch.day < bill.says.dated {
        return Err(Error::refused(&BillRefusal::Early { day: bill.says.dated }));
    }
    if !is_cash && batch.reference.is_none() {
        return Err(SharingRefusal::NoReference).refuse();
    }
    if let Some(reference) = &batch.reference
        && let Some(old) = movement::list_by_reference(uow.tx, one.cashbook, reference)?
            .iter()
            .find(|it| it.item == CashCategory::Dividend)
    {
        return Err(Error::refused(&CashRefusal::Twice { number: old.number }));
    }
    let number = movement::get_last_number(uow.tx, one.cashbook)? + 1;
    let one = one.send_lines(&batch.numbers, number, is_cash, uow.today).refuse()?;
    if is_cash
        && let Some(from) = cash::bill::load_requirements(uow.tx, rules, &bill, uow.today)?.spending.transfer_from
        && one.lines.iter().any(|line| line.batch == number && line.amount >= from)
    {
        return Err(Error::refused(&BillRefusal::TransferOnly { from }));
    }
    let (from, amount) =
        (AccountFundPair { till: batch.till, purse: bill.says.purse }, one.sum_lines(|line| line.batch == number));
    let line = MovementDraft::new_outgoing(
        from,
        amount,
        CashCategory::Dividend,
        MovementCause::with_id(MovementCauseKind::Bill, bill.id),
    );
    book_on_bill(
        uow,
        &one,
        bill,
        (batch.day, batch.till),
        MovementDraft { reference: batch.reference.clone(), ..line },
    )?;
    Ok(one)
}

/// Records the paid and the failed lines of a batch. What failed for the first time came back on `day`.
pub fn record_answer(
    uow: &mut UnitOfWork<'_, '_>,
    old: Distribution,
    (batch, day): (i64, Day),
    answer: &[BTreeSet<usize>; 2],
) -> Result<Distribution> {
    let sent =
        movement::find_by_number(uow.tx, old.cashbook, batch)?.filter(|it| it.cause.id == old.bill.map(|id| id.uuid()));
    let (to, sent) = sent.and_then(|it| Some((it.from?, it))).ok_or(CashRefusal::Choose { field: "batch" }).refuse()?;
    let one = old.clone().record_answer(batch, answer, uow.today).refuse()?;
    let back = remaining_amount(one.sum_lines(PayoutLine::is_open), old.sum_lines(PayoutLine::is_open));
    if back > Fen::default() {
        let line = MovementDraft {
            corrects: Some(sent.id),
            ..MovementDraft::new_incoming(to, back, CashCategory::Dividend, sent.cause)
        };
        let bill = uow.get(one.bill.ok_or(Error::NotFound)?)?;
        book_on_bill(uow, &one, bill, (day, to.till), line)?;
    }
    Ok(if one.lines == old.lines { old } else { one })
}

//! Writes the bill of a refund, and books its lines once it is paid.

use super::steps::{BillStepResult, allowed, insert_listed_bill};
use super::{BillChargeTarget, lists, load_new_bill_context};
use crate::cash::{self, balance, follow, hold, movement, rest, till};
use crate::{Error, Result, Tx, UnitOfWork};
use civic::cash::Month;
use civic::cash::bill::{
    Bill, BillHistoryEntryKind, BillInvoiceDetails, BillPayment, BillRefusal, BillSubjectKind, NewBillContext,
    RefundLine,
};
use civic::cash::levy::{LevyState, SurplusDecision, SurplusUse};
use civic::cash::movement::{AccountFundPair, CashCategory, MovementCause, MovementCauseKind, MovementDraft, Voucher};
use civic::cash::rest::RestShare;
use civic::id::{ContributionId, HoldId, LevyId, MatterId, MovementId, PurseId, ResolutionId};
use civic::money::{Fen, sum_amounts};
use civic::record::AuditVerb;
use civic::rules::Rules;
use uuid::Uuid;

pub struct RefundDraft {
    pub subject: (BillSubjectKind, Uuid),
    pub matter: MatterId,
    pub purse: PurseId,
    pub item: CashCategory,
    pub resolution: Option<ResolutionId>,
    pub purpose: String,
    pub payee: String,
    pub lines: Vec<RefundLine>,
}

/// `subject` is a project or a gift.
pub fn list_unpaid_refunds(tx: &mut Tx<'_>, subject: Uuid) -> Result<Vec<Bill>> {
    let mut bills = lists::list_by_job_or_work_order(tx, subject)?;
    bills.retain(Bill::is_unpaid);
    Ok(bills)
}

pub fn find_unpaid_refund(tx: &mut Tx<'_>, subject: Uuid, item: CashCategory) -> Result<Option<Bill>> {
    Ok(list_unpaid_refunds(tx, subject)?.into_iter().find(|bill| bill.says.item == item))
}

/// Writes an unsigned bill, unless an unpaid one gives back the same money.
pub fn insert_refund_bill(uow: &mut UnitOfWork<'_, '_>, rules: &Rules, draft: RefundDraft) -> BillStepResult<Bill> {
    if let Some(earlier) = find_unpaid_refund(uow.tx, draft.subject.1, draft.item)? {
        return Ok(Err(vec![BillRefusal::RefundPending { number: earlier.number }]));
    }

    let book = uow.get(draft.purse)?.cashbook;
    let amount = sum_amounts(draft.lines.iter().map(|line| line.amount));
    let free = balance::load_current_balances(uow.tx, book)?.unreserved_amount(draft.purse);
    if amount > free && draft.subject.0.reserves_money() {
        return Ok(Err(vec![civic::cash::CashRefusal::PurseShort { free }.into()]));
    }

    let ground = NewBillContext {
        matter: Some(draft.matter),
        resolution: draft.resolution,
        subject: Some(draft.subject),
        ..load_new_bill_context(uow.tx, book, BillChargeTarget::Book)?
    };
    let says = BillInvoiceDetails {
        purpose: draft.purpose,
        payee: draft.payee,
        personal: false,
        amount,
        whole: None,
        dated: uow.today,
        receipt: None,
        purse: draft.purse,
        item: draft.item,
        line: None,
        payees: String::new(),
    };
    insert_listed_bill(uow, rules, &ground, says, draft.lines)
}

/// The movements keep the causes of a levy or a gift, so that sums and privacy treat them as such.
pub(super) fn book_refund(uow: &mut UnitOfWork<'_, '_>, bill: Bill, held: Option<HoldId>) -> BillStepResult<Bill> {
    let (kind, subject) = bill.subject.ok_or(Error::Missing)?;
    let paid = bill.paid.clone().ok_or(Error::Missing)?;
    if let Some(held) = held {
        allowed!(hold::release_reserved_money(uow, held)?);
    }

    let movement = allowed!(all match (kind, bill.says.item) {
        (BillSubjectKind::GiftReturn, _) => return_gift(uow, &bill, &paid, subject.into())?,
        (_, CashCategory::Levy) => return_levy(uow, &bill, &paid)?,
        _ => return_shares(uow, &bill, &paid, subject)?,
    });
    uow.update(&Bill { paid: Some(BillPayment { movement, ..paid }), ..bill }, AuditVerb::Close).map(Ok)
}

fn outdated<T>() -> BillStepResult<T> {
    Ok(Err(vec![BillRefusal::RefundOutdated]))
}

fn book_lines(
    uow: &mut UnitOfWork<'_, '_>,
    bill: &Bill,
    paid: &BillPayment,
    mut lines: Vec<MovementDraft>,
) -> BillStepResult<MovementId> {
    lines.iter_mut().for_each(|line| line.reference.clone_from(&paid.reference));

    let voucher = Voucher { cashbook: bill.cashbook, day: paid.on, lines, hold: None };
    Ok(Ok(allowed!(cash::book_voucher(uow, &voucher)?).first().ok_or(Error::Missing)?.id))
}

fn return_shares(
    uow: &mut UnitOfWork<'_, '_>,
    bill: &Bill,
    paid: &BillPayment,
    project: Uuid,
) -> BillStepResult<MovementId> {
    let shares = rest::list_shares(uow.tx, project.into())?;
    let draft = |line: &RefundLine| {
        let share = shares.iter().find(|share| share.source == line.source && share.amount >= line.amount)?;
        Some(RestShare { amount: line.amount, ..*share }.draft_return(paid.till))
    };

    bill.refunds
        .iter()
        .map(draft)
        .collect::<Option<_>>()
        .map_or_else(outdated, |lines| book_lines(uow, bill, paid, lines))
}

/// Households paid in cash and by transfer, so the money may lie in several accounts.
fn return_levy(uow: &mut UnitOfWork<'_, '_>, bill: &Bill, paid: &BillPayment) -> BillStepResult<MovementId> {
    let levy = uow.get(LevyId::from(bill.refunds.first().ok_or(Error::Missing)?.source))?;
    let mut tills = till::list_by_book(uow.tx, bill.cashbook)?;
    tills.sort_by_key(|till| till.id != paid.till);

    let cells = tills.iter().map(|till| AccountFundPair { till: till.id, purse: bill.says.purse });
    let balances = balance::load_current_balances(uow.tx, bill.cashbook)?;
    let parts = balances.spread_withdrawal(cells, paid.amount, Month::from_day(paid.on));
    if levy.state != LevyState::Closed || sum_amounts(parts.iter().map(|(_, part)| *part)) != paid.amount {
        return outdated();
    }

    let cause = MovementCause::with_id(MovementCauseKind::LevyRest, levy.id);
    let draft =
        |(cell, part): (AccountFundPair, Fen)| MovementDraft::new_outgoing(cell, part, CashCategory::Levy, cause);
    let movement = allowed!(all book_lines(uow, bill, paid, parts.into_iter().map(draft).collect())?);

    let resolution = bill.resolution.ok_or(Error::Missing)?;
    let decision = SurplusDecision { use_of: SurplusUse::Back, amount: paid.amount, resolution };
    uow.update(&levy.add_to_surplus(decision), AuditVerb::Resolve)?;
    Ok(Ok(movement))
}

fn return_gift(
    uow: &mut UnitOfWork<'_, '_>,
    bill: &Bill,
    paid: &BillPayment,
    id: ContributionId,
) -> BillStepResult<MovementId> {
    let gift = uow.get(id)?;
    let project = uow.get(gift.project)?;
    let reason =
        bill.notes.iter().find(|note| note.kind == BillHistoryEntryKind::Reason).and_then(|note| note.words.as_deref());
    let reason = reason.unwrap_or(&bill.says.purpose);

    let Ok(returned) = gift.record_return(reason, Some(paid.on), uow.today) else { return outdated() };
    if rest::find_return_obstacle(uow.tx, &project, &gift)?.is_some() {
        return outdated();
    }
    allowed!(follow::book_gift(uow, &returned)?);
    uow.update(&returned, AuditVerb::End)?;

    let booked = movement::list_by_cause(uow.tx, id.uuid())?;
    let leaves = booked.iter().find(|line| line.cause.kind == MovementCauseKind::GiftReturned && line.to.is_none());
    leaves.map_or_else(outdated, |line| Ok(Ok(line.id)))
}

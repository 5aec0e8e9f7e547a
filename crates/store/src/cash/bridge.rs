//! Loads and repays bridge financing: an organisation's own money advanced against a project's award.

use super::{BookingResult, balance, book_voucher, cashbook, purse, sums};
use crate::{Result, Tx, UnitOfWork};
use civic::build::claim::{Payment, PaymentKind, PaymentState};
use civic::cash::bridge::{BridgeLoanFunds, outstanding_bridge_loan};
use civic::cash::movement::Voucher;
use civic::cash::purse::FundPurpose;
use civic::id::{CashbookId, ProjectId};

/// Loads the two funds involved in a project's bridge financing; `None` if either does not exist yet.
pub fn load_bridge_financing_funds(
    tx: &mut Tx<'_>,
    book: CashbookId,
    project: ProjectId,
) -> Result<Option<BridgeLoanFunds>> {
    let (own, award) = (
        purse::find_fund_by_earmark(tx, book, FundPurpose::Own)?,
        purse::find_fund_by_earmark(tx, book, FundPurpose::Award(project))?,
    );
    let Some((own, award)) = own.zip(award) else { return Ok(None) };
    let (balances, owed) =
        (balance::load_current_balances(tx, book)?, outstanding_bridge_loan(&sums::sum_by_project(tx, project)?));
    Ok(Some(BridgeLoanFunds { own: own.id, award: award.id, balances, owed }))
}

/// Repays the bridge financing today from the unreserved money in the award's fund. Returns whether any money moved.
pub fn repay_bridge_financing(uow: &mut UnitOfWork<'_, '_>, project: ProjectId) -> BookingResult<bool> {
    let built = uow.get(project)?;
    let Some(kept) = cashbook::find_serving(uow.tx, &built)? else { return Ok(Ok(false)) };
    let lines = load_bridge_financing_funds(uow.tx, kept.id, project)?
        .map(|purses| purses.draft_repayment())
        .unwrap_or_default();
    if lines.is_empty() {
        return Ok(Ok(false));
    }
    let voucher = Voucher { cashbook: kept.id, day: uow.today, lines, hold: None };
    Ok(book_voucher(uow, &voucher)?.map(|_| true))
}

/// Repays a project's bridge financing when a payment of its award has arrived.
pub(crate) fn repay_financing_on_award_payment(uow: &mut UnitOfWork<'_, '_>, payment: &Payment) -> BookingResult<()> {
    if (payment.kind, payment.state) != (PaymentKind::Paid, PaymentState::Confirmed) {
        return Ok(Ok(()));
    }
    Ok(repay_bridge_financing(uow, payment.project)?.map(drop))
}

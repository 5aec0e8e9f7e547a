//! A project's funding other than the award being calculated.

use crate::build::final_account::{ConfirmedProjectTotals, FinalAccount, IncomeLine, build_income_lines};
use crate::build::project::{Budget, BudgetResourceKind, FundingSourceKind};
use crate::money::{Fen, sum_amounts};

/// The other funding that is subtracted from the cost to cap an award.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct NonAwardFunding {
    /// Gifts, levies, the body's own money and other public money. Excludes bridge financing.
    pub money: Fen,
    /// The project's earlier awards, approved or waiting.
    pub awards: Fen,
}

/// Lists each source of money except awards, with the amount to count in `IncomeLine::amount`.
///
/// A source in the books counts with its booked amount, or with at least its planned amount if `on_plan` is set,
/// because more is still to come. Any other source takes its amount from the `posted` final account, or from the plan
/// if none is posted. Public money that was only requested does not count.
pub fn list_non_award_income(
    budget: &Budget,
    books: &ConfirmedProjectTotals,
    posted: Option<&FinalAccount>,
    on_plan: bool,
) -> Vec<IncomeLine> {
    let sources = budget.sources.iter().filter(|one| !one.is_requested_but_unconfirmed()).cloned().collect();
    let counted = build_income_lines(&Budget { lines: Vec::new(), sources }, books).into_iter().filter_map(|row| {
        let amount = match (row.from_books, posted) {
            (true, _) if on_plan => row.amount.max(row.planned),
            (true, _) => row.amount,
            (false, None) => row.planned,
            (false, Some(_)) => return None,
        };
        Some(IncomeLine { amount, ..row })
    });
    let typed = posted.into_iter().flat_map(|one| &one.income).filter(|row| !row.from_books).cloned();
    let money = |row: &IncomeLine| {
        row.kind.provided_resource_kind() == BudgetResourceKind::Money && row.kind != FundingSourceKind::FiscalAward
    };
    counted.chain(typed).filter(|row| money(row) && row.amount > Some(Fen::default())).collect()
}

/// Sums what unfinished works can count on. `sources` come from `list_non_award_income`.
///
/// Gifts and levies count as they have arrived, because what they lack is still to be raised. Every other source counts
/// as it does for the award, so that money which lowers the award also covers the budget.
pub fn sum_available_money(sources: &[IncomeLine], books: &ConfirmedProjectTotals) -> Fen {
    use FundingSourceKind::{Donation, Levy, ResidentCash};
    let others = sources.iter().filter(|row| !matches!(row.kind, Levy | ResidentCash | Donation));

    sum_amounts(others.filter_map(|row| row.amount).chain([books.levy.paid, books.residents, books.organisations]))
}

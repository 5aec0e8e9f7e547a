//! Reads who pays a refund, as the cash book stands today.

use super::{balance, follow, movement, purse, sums};
use crate::{Result, Tx};
use civic::build::contribution::{Contribution, ContributionContent, Giver};
use civic::cash::bill::{Bill, BillSubjectKind};
use civic::cash::follow::calculate_shortfall;
use civic::cash::movement::{CashCategory, MovementCauseKind};
use civic::cash::planned_refund::{PlannedRefund, RefundedMoney};
use civic::cash::purse::FundPurpose;
use civic::cash::sums::MovementSums;
use civic::id::{CashbookId, ContributionId, ProjectId};
use civic::money::{Fen, sum_amounts};

fn load_shortfall(tx: &mut Tx<'_>, book: CashbookId, project: ProjectId, amount: Fen) -> Result<Fen> {
    let gifts = purse::find_fund_by_earmark(tx, book, FundPurpose::Gifts(project))?;
    let balances = balance::load_current_balances(tx, book)?;

    Ok(gifts.map_or(amount, |gifts| calculate_shortfall(amount, gifts.id, &balances)))
}

/// Returns `None` for work and things.
pub fn find_by_gift(tx: &mut Tx<'_>, gift: &Contribution) -> Result<Option<PlannedRefund>> {
    let ContributionContent::Cash(amount) = gift.contributed else { return Ok(None) };

    let book = follow::find_book_holding_gift(tx, gift)?;
    let money = RefundedMoney::Gift {
        is_from_organisation: matches!(gift.giver, Giver::Organisation(_)),
        village_share: book.map(|book| load_shortfall(tx, book, gift.project, amount)).transpose()?,
    };
    Ok(Some(PlannedRefund { project: gift.project, money, amount }))
}

/// Returns `None` unless the bill is unpaid, and gives back a whole gift or a levy's surplus.
pub fn find_by_bill(tx: &mut Tx<'_>, bill: &Bill) -> Result<Option<PlannedRefund>> {
    match bill.subject.filter(|_| bill.is_unpaid()) {
        Some((BillSubjectKind::GiftReturn, id)) => {
            let gift = tx.get(ContributionId::from(id))?;
            find_by_gift(tx, &gift)
        }
        Some((BillSubjectKind::Refund, id)) if bill.says.item == CashCategory::Levy => {
            Ok(Some(PlannedRefund { project: id.into(), money: RefundedMoney::LevySurplus, amount: bill.says.amount }))
        }
        _ => Ok(None),
    }
}

/// What the village's own money has paid of a gift that this bill gave back.
pub fn sum_paid_by_village(tx: &mut Tx<'_>, bill: &Bill) -> Result<Fen> {
    let Some((BillSubjectKind::GiftReturn, gift)) = bill.subject.filter(|_| bill.paid.is_some()) else {
        return Ok(Fen::default());
    };

    let mut movements = movement::list_by_cause(tx, gift)?;
    movements.retain(|line| line.cause.kind == MovementCauseKind::GiftReturned && line.item == CashCategory::Transfer);
    Ok(sum_amounts(movements.iter().map(|line| line.amount)))
}

/// Sums a project's movements as they will be once `refund` is paid.
pub fn sum_movements_after(
    tx: &mut Tx<'_>,
    project: ProjectId,
    refund: Option<&PlannedRefund>,
) -> Result<MovementSums> {
    let mut sums = sums::sum_by_project(tx, project)?;
    if let Some(refund) = refund {
        refund.add_movements_to(&mut sums);
    }
    Ok(sums)
}

//! A refund that is not paid yet, and what it will make of its project's figures.
//!
//! Only a whole gift and a levy's surplus change them. The final account states the rest of gifts or of a subsidy, so
//! giving that back changes nothing.

use super::movement::{CashCategory, MovementCauseKind};
use super::purse::FundKind;
use super::sums::{MovementGroupSum, MovementSums};
use crate::build::award::remaining_amount;
use crate::build::final_account::ConfirmedProjectTotals;
use crate::id::ProjectId;
use crate::money::Fen;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RefundedMoney {
    Gift {
        is_from_organisation: bool,
        /// What the village's own money must add because the gifts are spent. `None` if no cash book holds the gift.
        village_share: Option<Fen>,
    },
    LevySurplus,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PlannedRefund {
    pub project: ProjectId,
    pub money: RefundedMoney,
    pub amount: Fen,
}

impl PlannedRefund {
    pub fn village_share(&self) -> Fen {
        match self.money {
            RefundedMoney::Gift { village_share, .. } => village_share.unwrap_or_default(),
            RefundedMoney::LevySurplus => Fen::default(),
        }
    }

    /// Takes the money out of what the project has raised.
    pub fn deduct_from(&self, totals: &mut ConfirmedProjectTotals) {
        let raised = match self.money {
            RefundedMoney::Gift { is_from_organisation: true, .. } => &mut totals.organisations,
            RefundedMoney::Gift { is_from_organisation: false, .. } => &mut totals.residents,
            RefundedMoney::LevySurplus => {
                totals.levy.returned = totals.levy.returned.plus(self.amount);
                &mut totals.levy.paid
            }
        };
        *raised = remaining_amount(*raised, self.amount);
    }

    /// Adds the movements that a gift's return will book. A levy's totals come from its receipts instead.
    pub fn add_movements_to(&self, sums: &mut MovementSums) {
        let RefundedMoney::Gift { village_share: Some(village_share), .. } = self.money else { return };
        let cause = MovementCauseKind::GiftReturned;
        let group = |item, from, to, amount| MovementGroupSum { item, cause, from: Some(from), to, amount, count: 1 };

        sums.0.push(group(CashCategory::Gift, FundKind::Gifts, None, self.amount));
        if village_share > Fen::default() {
            sums.0.push(group(CashCategory::Transfer, FundKind::Own, Some(FundKind::Gifts), village_share));
        }
    }
}

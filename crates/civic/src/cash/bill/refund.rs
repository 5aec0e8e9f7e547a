//! A bill that gives money back to those who paid it in. The program works out its lines, so nobody types a payee.

use super::{Bill, BillState, BillSubjectKind};
use crate::money::Fen;
use uuid::Uuid;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RefundLine {
    /// A gift, a subsidy's purse, or a levy. A household's share follows from its receipts.
    pub source: Uuid,
    pub amount: Fen,
}

/// The stored form: `source fen` on each line.
pub fn format_refund_lines(lines: &[RefundLine]) -> String {
    lines.iter().map(|line| format!("{} {}", line.source, line.amount.as_i64())).collect::<Vec<_>>().join("\n")
}

pub fn parse_refund_lines(stored: &str) -> Option<Vec<RefundLine>> {
    let parse = |text: &str| {
        let (source, fen) = text.split_once(' ')?;
        Some(RefundLine { source: source.parse().ok()?, amount: Fen::new(fen.parse().ok()?) })
    };
    stored.lines().map(parse).collect()
}

impl BillSubjectKind {
    /// Whether a list that the program made stands for the receipt. No spending limit binds money that is owed.
    pub const fn has_own_list(self) -> bool {
        match self {
            Self::Distribution | Self::Refund | Self::GiftReturn => true,
            Self::Job | Self::WorkOrder => false,
        }
    }

    /// Nothing else can draw on a dividend's purse, and a whole gift may go back from two purses.
    pub const fn reserves_money(self) -> bool {
        !matches!(self, Self::Distribution | Self::GiftReturn)
    }
}

impl Bill {
    pub fn has_own_list(&self) -> bool {
        self.subject.is_some_and(|(kind, _)| kind.has_own_list())
    }

    pub fn is_refund(&self) -> bool {
        !self.refunds.is_empty()
    }

    /// A payee signs for money that may leave, on a slip that shows no other payee.
    pub fn has_slips(&self) -> bool {
        let has_many_payees = self.has_own_list() || !self.says.payees.is_empty();
        // A dividend has slips only for the lines that are still owed.
        let is_paid_out = self.is_payout() && self.paid.as_ref().is_some_and(|paid| paid.amount >= self.says.amount);

        has_many_payees && !is_paid_out && self.is_public() && self.state != BillState::Withdrawn
    }

    pub const fn is_unpaid(&self) -> bool {
        matches!(self.state, BillState::Signing | BillState::Returned | BillState::Approved)
    }
}

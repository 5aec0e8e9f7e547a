//! A paid bill that was filed under the wrong job or category. Its sum, payee and signatures stay.

use super::{Bill, BillHistoryEntry, BillHistoryEntryKind, BillInvoiceDetails, NewBillContext};
use crate::cash::movement::{CashCategory, CategoryGroup, Movement, MovementDraft};
use crate::people::standing::StaffRole;
use crate::time::Day;

impl CashCategory {
    /// Whether a bill can move into or out of it. Dividends and money held for others have their own books.
    pub const fn can_be_refiled(self) -> bool {
        matches!(self.category_group(), CategoryGroup::Spending) && !matches!(self, Self::Dividend | Self::HeldPaidOut)
    }
}

impl Bill {
    /// `item` counts unless the new job sets the category.
    #[must_use]
    pub fn refile(&self, ground: &NewBillContext, item: CashCategory) -> Self {
        // A resolution that the bill cited for its sum still covers it. A project's own does not follow it elsewhere.
        let cited = self.resolution.filter(|_| self.matter.is_none());

        Self {
            matter: ground.matter,
            project: ground.project,
            facility: ground.facility,
            subject: ground.subject,
            resolution: ground.resolution.or(cited),
            says: BillInvoiceDetails { item: ground.item.unwrap_or(item), line: None, ..self.says.clone() },
            ..self.clone()
        }
    }

    /// The money is gone, so a limit that it breaks in its new place becomes a doubt for the township.
    #[must_use]
    pub fn with_breach(mut self, breach: Option<String>, on: Day) -> Self {
        let (kind, role) = (BillHistoryEntryKind::OverLimit, StaffRole::Supervision);
        self.notes.extend(breach.map(|words| BillHistoryEntry { kind, body: None, on, role, words: Some(words) }));
        self
    }

    /// Takes a payment back and books it anew. In one voucher the two cancel out for the bank.
    pub fn draft_refiled_payment(&self, payment: &Movement) -> [MovementDraft; 2] {
        let again = MovementDraft {
            project: self.project,
            facility: self.facility,
            words: Some(self.says.purpose.clone()),
            ..MovementDraft::with_source_and_target(
                payment.from,
                payment.to,
                payment.amount,
                self.says.item,
                payment.cause,
            )
        };
        [MovementDraft { words: payment.words.clone(), ..payment.draft_reversal() }, again]
    }
}

/// Whether these movements of one voucher only refile a bill, so that no line of a bank or an agency stands for them.
pub fn is_refiling(voucher: &[Movement]) -> bool {
    let is_of_bill = |movement: &Movement| movement.cause.kind == crate::cash::movement::MovementCauseKind::Bill;
    voucher.iter().all(is_of_bill)
        && voucher.iter().any(|movement| movement.reverses.is_some())
        && voucher.iter().any(|movement| movement.reverses.is_none())
}

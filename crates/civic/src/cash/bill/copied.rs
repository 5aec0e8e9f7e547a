//! A payment from the agency's list is kept as a bill, so that costs, contracts and limits count it like any other.

use super::writing::start_bill;
use super::{
    ApprovalPath, Bill, BillHistoryEntry, BillHistoryEntryKind, BillInvoiceDetails, BillPayment, BillState,
    NewBillContext, Signature,
};
use crate::id::BillId;
use crate::money::Fen;
use crate::people::standing::StaffRole;
use crate::time::{Day, Timestamp};

const fn sign_on_paper(on: Day) -> Signature {
    Signature { account: None, name: String::new(), on }
}

impl Bill {
    pub const fn is_copied(&self) -> bool {
        matches!(self.way, ApprovalPath::Agency)
    }

    /// The bill as it would have stood before its approval, which is what the spending limits judge.
    pub fn draft_copy(ground: &NewBillContext, says: BillInvoiceDetails, stamp: (BillId, i64, Timestamp, Day)) -> Self {
        let handler = sign_on_paper(says.dated);
        start_bill(ground, says, handler, stamp)
    }

    /// `breach` names the spending limit that the payment broke. It is booked all the same, because it was made.
    #[must_use]
    pub fn finish_copy(mut self, paid: BillPayment, voucher: Option<String>, breach: Option<String>) -> Self {
        let kind = BillHistoryEntryKind::OverLimit;
        let note = BillHistoryEntry { kind, body: None, on: self.moved_on, role: StaffRole::Township, words: breach };
        self.notes.extend(note.words.is_some().then_some(note));

        Self {
            way: ApprovalPath::Agency,
            state: BillState::Taken,
            approver: Some(sign_on_paper(paid.on)),
            paid: Some(paid),
            voucher,
            ..self
        }
    }

    /// Whether the signatures that were given here cover a payment which the agency has made.
    pub fn is_signed_for(&self, amount: Fen) -> bool {
        self.state == BillState::Approved && self.checker.is_some() && amount <= self.says.amount
    }

    /// The agency has paid the bill and booked it, so nothing is left to hand over.
    #[must_use]
    pub fn with_agency_payment(self, paid: BillPayment, voucher: Option<String>, today: Day) -> Self {
        Self { state: BillState::Taken, paid: Some(paid), hold: None, voucher, moved_on: today, ..self }
    }

    /// Whether the book has paid the bill, and the agency has yet to book it.
    pub fn awaits_agency(&self) -> bool {
        matches!(self.state, BillState::Paid | BillState::Handed | BillState::SentBack) && !self.has_own_list()
    }

    /// Lowers the payment by what the agency reversed. A bill of which nothing stays paid counts as withdrawn.
    #[must_use]
    pub fn deduct_red_ink(mut self, amount: Fen, words: String, today: Day) -> Self {
        let kind = BillHistoryEntryKind::RedInk;
        self.notes.push(BillHistoryEntry {
            kind,
            body: None,
            on: today,
            role: StaffRole::Township,
            words: Some(words),
        });

        let lower =
            |paid: BillPayment| BillPayment { amount: Fen::new(paid.amount.as_i64() - amount.as_i64()), ..paid };
        self.paid = self.paid.map(lower).filter(|paid| paid.amount > Fen::default());

        match &self.paid {
            None => self.state = BillState::Withdrawn,
            // Nobody approved a sum here, so the limits must count what stays paid.
            Some(paid) if self.is_copied() => self.says.amount = paid.amount,
            Some(_) => {}
        }
        Self { moved_on: today, ..self }
    }
}

//! A payment from the agency's list is kept as a bill, so that costs, contracts and limits count it like any other.

use super::writing::start_bill;
use super::{
    ApprovalPath, Bill, BillHistoryEntry, BillHistoryEntryKind, BillInvoiceDetails, BillPayment, BillState,
    NewBillContext, Signature,
};
use crate::id::BillId;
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
}

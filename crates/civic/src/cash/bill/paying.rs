//! The payment of an approved bill, and its handover to the township's agency.

use super::{
    BILL_ATTACHMENTS_MAX, BILL_LINE_CHARS_MAX, Bill, BillAttachment, BillHistoryEntryKind, BillRefusal, BillState,
    BillStep, PossibleDuplicateBills,
};
use crate::id::{MovementId, TillId};
use crate::money::Fen;
use crate::people::standing::StaffRole;
use crate::refusal::{TextFieldError, ValidationErrors};
use crate::rules::spending::SpendingRule;
use crate::text;
use crate::time::Day;

/// A bill's current payment. A reversed payment is not kept here, only in the cash book.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BillPayment {
    /// The amount paid: above zero, and at most the bill's amount.
    pub amount: Fen,
    pub on: Day,
    pub till: TillId,
    /// The bank's reference. A payment in cash needs none.
    pub reference: Option<String>,
    pub movement: MovementId,
}

/// The raw input of the payment form.
#[derive(Clone, Debug)]
pub struct BillPaymentForm {
    /// The amount in yuan, as typed.
    pub amount: String,
    pub day: Option<Day>,
    pub till: TillId,
    pub reference: String,
}

impl Bill {
    /// Validates a payment and marks the bill as paid. `cash` is true for a payment from the cash box. The caller books
    /// the movement and sets its id.
    pub fn pay(
        &self,
        form: &BillPaymentForm,
        (rule, cash): (&SpendingRule, bool),
        today: Day,
    ) -> Result<Self, Vec<BillRefusal>> {
        self.check_step(BillStep::Pay).map_err(|refusal| vec![refusal])?;
        let mut faults = ValidationErrors::<BillRefusal>::default();
        let amount = faults.take_value_or_add_error(Fen::parse_positive_yuan(&form.amount).ok_or(BillRefusal::Amount));
        if amount.is_some_and(|amount| amount > self.says.amount) {
            faults.add(BillRefusal::Above { approved: self.says.amount });
        } else if self.is_refund() && amount.is_some_and(|amount| amount < self.says.amount) {
            faults.add(BillRefusal::InFull { approved: self.says.amount });
        }
        let on = faults.take_value_or_add_error(form.day.filter(|day| *day <= today).ok_or(BillRefusal::Day));
        if on.is_some_and(|on| on < self.says.dated) {
            faults.add(BillRefusal::Early { day: self.says.dated });
        }
        // Apply the cash limit to the invoice's total, so that a large sum cannot be paid in cash in parts.
        // A refund's sum goes to many hands.
        let counted = self.says.whole.or(amount).filter(|_| !self.is_refund());
        if let Some(from) = rule.transfer_from.filter(|from| cash && counted.is_some_and(|sum| sum >= *from)) {
            faults.add(BillRefusal::TransferOnly { from });
        }
        let reference = if cash {
            text::parse_optional_reference(&form.reference, BILL_LINE_CHARS_MAX)
        } else {
            text::parse_reference(&form.reference, BILL_LINE_CHARS_MAX).map(Some)
        };
        let reference = faults.take_value_or_add_error(reference.map_err(TextFieldError::for_field("reference")));
        let movement = MovementId::from(uuid::Uuid::nil());
        let paid =
            (|| Some(BillPayment { amount: amount?, on: on?, till: form.till, reference: reference?, movement }))();
        let paid = faults.into_result(paid)?;
        Ok(Self { paid: Some(paid), hold: None, state: BillState::Paid, moved_on: today, ..self.clone() })
    }

    /// Whether the bill was paid before the approver signed. This is allowed because the book must match the bank, but
    /// pages flag it.
    pub fn is_paid_before_approval(&self) -> bool {
        self.paid.as_ref().zip(self.approver.as_ref()).is_some_and(|(paid, approver)| paid.on < approver.on)
    }

    /// Reverses a payment that bounced or was entered wrongly. The caller reverses the movement and reserves the money
    /// again.
    pub fn reverse_payment(&self, reason: &str, by: (StaffRole, Day)) -> Result<Self, BillRefusal> {
        self.check_step(BillStep::TakeBack)?;
        Ok(Self {
            paid: None,
            ..self.transition_with_note(BillState::Approved, BillHistoryEntryKind::TakenBack, reason, by)?
        })
    }

    /// Hands a paid bill with all four signatures to the township's accounting agency.
    pub fn submit_to_accounting_agency(&self, bundle: i64, today: Day) -> Result<Self, BillRefusal> {
        if self.state == BillState::Paid && self.checker.is_none() {
            return Err(BillRefusal::Unchecked { number: self.number });
        }
        self.check_step(BillStep::Hand)?;
        Ok(Self { bundle: Some(bundle), state: BillState::Handed, moved_on: today, ..self.clone() })
    }

    /// Records that the township's accounting agency booked the bill under this voucher number.
    pub fn record_agency_booking(&self, voucher: &str, today: Day) -> Result<Self, BillRefusal> {
        self.check_step(BillStep::Take)?;
        Ok(Self { state: BillState::Taken, moved_on: today, ..self.with_voucher(voucher)? })
    }

    pub fn with_voucher(&self, voucher: &str) -> Result<Self, BillRefusal> {
        let voucher =
            Some(text::parse_reference(voucher, BILL_LINE_CHARS_MAX).map_err(TextFieldError::for_field("voucher"))?);
        Ok(Self { voucher, ..self.clone() })
    }

    /// Records that the township's accounting agency sent the bill back with a query. The payment stays valid.
    pub fn return_from_accounting_agency(&self, reason: &str, by: (StaffRole, Day)) -> Result<Self, BillRefusal> {
        self.check_step(BillStep::Take)?;
        self.transition_with_note(BillState::SentBack, BillHistoryEntryKind::SentBack, reason, by)
    }

    /// Records the village's answer to a sent-back bill, optionally with more attachments. `twins` are the other bills
    /// that share one of these attachments.
    pub fn answer_returned_bill(
        &self,
        answer: &str,
        (papers, twins): (&[BillAttachment], &PossibleDuplicateBills),
        by: (StaffRole, Day),
    ) -> Result<Self, BillRefusal> {
        self.check_step(BillStep::Answer)?;
        if let Some(twice) = twins.list_conflicts(&self.says, self.id, true).into_iter().next() {
            return Err(twice);
        }
        let mut next = self.transition_with_note(BillState::Paid, BillHistoryEntryKind::Answered, answer, by)?;
        next.papers.extend(papers);
        if next.papers.len() > BILL_ATTACHMENTS_MAX { Err(BillRefusal::Papers) } else { Ok(next) }
    }
}

//! Determines the review that a bill needs, based on its amount. Bills for one payee are summed, so that splitting a
//! purchase does not avoid review.

use super::{
    ApprovalPath, BILL_HISTORY_ENTRIES_MAX, BILL_LINE_CHARS_MAX, Bill, BillHistoryEntry, BillHistoryEntryKind,
    BillRefusal, BillState,
};
use crate::cash::Month;
use crate::id::ResolutionId;
use crate::money::Fen;
use crate::people::standing::StaffRole;
use crate::refusal::TextFieldError;
use crate::rules::spending::{ApprovalAmountBracket, ReviewingBody, SpendingRule};
use crate::text;
use crate::time::Day;

/// The reviews that a bill needs: its amount range (approval band) in the county's rule, and the sum that selects that
/// range.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RequiredReview {
    /// The sum of the bill and its related bills.
    pub together: Fen,
    /// The 0-based index of the approval band.
    pub nth: usize,
    /// The reviews required in this amount range. With the simplified approval, the hamlet's consent replaces those
    /// required for the bill's own amount.
    pub band: ApprovalAmountBracket,
    /// Whether the related bills put this bill in a higher approval band than its own invoice would.
    pub split: bool,
}

impl Bill {
    /// Whether `other` is added to this bill when choosing the required review: it has the same payee, and the same
    /// project or a close date.
    pub fn is_summed_with_for_approval(&self, other: &Self, rule: &SpendingRule) -> bool {
        let near = match self.says.find_wage_month() {
            Some(month) => month == Month::from_day(other.says.dated),
            None => self.says.dated.days_until(other.says.dated).abs() <= i32::from(rule.together_days),
        };
        let same = match (self.project, other.project) {
            (Some(own), Some(theirs)) => own == theirs,
            _ => near,
        };
        // A bill that was approved keeps the band that it had.
        let is_same_works =
            self.approver.is_none() && self.is_unplanned_works() && other.says.purpose == self.says.purpose;
        same && other.id != self.id
            && other.state != BillState::Withdrawn
            && (other.says.payee_fingerprint() == self.says.payee_fingerprint() || is_same_works)
    }

    /// Determines the required review, given the village's other bills. An approved bill keeps the sum from its
    /// approval.
    pub fn required_review(&self, rule: &SpendingRule, others: &[Self]) -> RequiredReview {
        let own = self.says.whole.unwrap_or(self.says.amount);
        let counted = others.iter().filter(|other| self.is_summed_with_for_approval(other, rule));
        let sum = counted.fold(self.says.amount.as_i64(), |sum, other| {
            sum.saturating_add(other.paid_or_requested_amount().as_i64())
        });
        let together = self.together.unwrap_or(own.max(Fen::new(sum)));
        let (nth, band) = rule.find_bracket_for_amount(together);
        // With the simplified approval, a bill for part of a larger invoice counts as split even if it declares the
        // invoice's total.
        let split =
            nth > rule.find_bracket_for_amount(if self.way == ApprovalPath::Short { self.says.amount } else { own }).0;
        let band = if self.way == ApprovalPath::Short && !split {
            ApprovalAmountBracket { from: band.from, ..ApprovalAmountBracket::default() }
        } else {
            band
        };
        RequiredReview { together, nth, band, split }
    }

    /// A body's agreement to the current version of the bill.
    pub fn find_reviewing_body_consent(&self, body: ReviewingBody) -> Option<&BillHistoryEntry> {
        self.notes
            .iter()
            .rev()
            .take_while(|note| note.kind != BillHistoryEntryKind::Rewritten)
            .find(|note| note.body == Some(body))
    }

    fn list_bodies_without_note(&self, review: &RequiredReview) -> Vec<ReviewingBody> {
        review.band.bodies.iter().copied().filter(|body| self.find_reviewing_body_consent(*body).is_none()).collect()
    }

    /// The bodies whose agreement the approval still awaits. Supervision gives its own by signing.
    pub fn bodies_yet_to_consent(&self, review: &RequiredReview) -> Vec<ReviewingBody> {
        let mut bodies = self.list_bodies_without_note(review);
        bodies.retain(|body| *body != ReviewingBody::Supervision);
        bodies
    }

    /// Records that reviewing bodies agreed to the bill on a day. `minutes` refers to the minutes that record this.
    pub fn record_reviewing_body_consents(
        &self,
        review: &RequiredReview,
        (bodies, day, minutes): (&[ReviewingBody], Option<Day>, &str),
        (role, today): (StaffRole, Day),
    ) -> Result<Self, BillRefusal> {
        self.check_state(&[BillState::Signing])?;
        let new: Vec<ReviewingBody> =
            self.list_bodies_without_note(review).into_iter().filter(|body| bodies.contains(body)).collect();
        if new.is_empty() {
            return Err(BillRefusal::NoBody);
        }
        if self.notes.len() + new.len() > BILL_HISTORY_ENTRIES_MAX {
            return Err(BillRefusal::Full);
        }
        let on = day.filter(|day| *day <= today).ok_or(BillRefusal::Day)?;
        let words = text::parse_line(minutes, BILL_LINE_CHARS_MAX).map_err(TextFieldError::for_field("minutes"))?;
        let mut next = self.clone();
        let note = |body| BillHistoryEntry {
            kind: BillHistoryEntryKind::Agreed,
            body: Some(body),
            on,
            role,
            words: Some(words.clone()),
        };
        next.notes.extend(new.into_iter().map(note));
        Ok(next)
    }

    /// Links the resolution behind the bill. The caller has checked that the bill may cite it.
    pub fn link_resolution(&self, resolution: ResolutionId) -> Result<Self, BillRefusal> {
        self.check_state(&[BillState::Signing])?;
        if self.is_payout() {
            return Err(crate::cash::CashRefusal::DividendApart.into());
        }
        if self.is_refund() {
            return Err(BillRefusal::State { state: self.state });
        }
        if self.approver.is_some() {
            return Err(BillRefusal::Turn { role: super::SignerRole::Checker });
        }
        Ok(Self { resolution: Some(resolution), ..self.clone() })
    }
}

//! What a bill keeps of an outsider's word: a refusal, a doubt, or a step that only the township may take.

use super::{Bill, BillHistoryEntry, BillHistoryEntryKind as Kind, BillRefusal, BillStep, SignerRole};
use crate::people::standing::StaffRole;
use crate::rules::spending::ReviewingBody;
use crate::time::Day;

impl BillHistoryEntry {
    /// Whether a body's agreement was entered by that body. Anybody else has only noted it.
    pub fn is_first_hand(&self) -> bool {
        matches!(
            (self.body, self.role),
            (Some(ReviewingBody::TwoCommittees), StaffRole::Committee)
                | (Some(ReviewingBody::Township), StaffRole::Township)
        )
    }

    fn is_outside_refusal(&self) -> bool {
        matches!(self.kind, Kind::Returned | Kind::ReturnedBefore)
            && matches!(self.role, StaffRole::Supervision | StaffRole::Township)
    }

    /// An automatic referral has no words, and lapses with its cause.
    fn is_referral_by_committee(&self) -> bool {
        self.kind == Kind::Referred && self.words.is_some()
    }
}

impl Bill {
    #[must_use]
    pub fn with_note(mut self, kind: Kind, role: StaffRole, on: Day) -> Self {
        self.notes.push(BillHistoryEntry { kind, body: None, on, role, words: None });
        self
    }

    /// A paper keeps its refusals and referrals when its bill is withdrawn and written again.
    #[must_use]
    pub fn inherit_from(mut self, withdrawn: &[Self]) -> Self {
        let notes = || withdrawn.iter().flat_map(|bill| &bill.notes);
        let refusal = withdrawn.iter().filter_map(Self::find_standing_refusal).next_back();
        let referral = notes().rfind(|note| note.is_referral_by_committee());

        let refusal = refusal.map(|note| BillHistoryEntry { kind: Kind::ReturnedBefore, ..note.clone() });
        self.notes.extend(refusal.into_iter().chain(referral.cloned()));
        self
    }

    /// The last refusal from outside the committee, until that outsider signs.
    pub fn find_standing_refusal(&self) -> Option<&BillHistoryEntry> {
        let refusal = self.notes.iter().rfind(|note| note.is_outside_refusal())?;
        let has_signed = match (refusal.kind, refusal.role) {
            (Kind::Returned, StaffRole::Supervision) => self.checker.is_some(),
            _ => self.checker.is_some() && self.approver.is_some(),
        };

        (!has_signed).then_some(refusal)
    }

    /// Why only the township may approve. Neither a new name on the roll nor a rewriting lifts a bar that was once found.
    pub fn find_reason_for_township(&self) -> Option<BillRefusal> {
        if self.notes.iter().any(|note| note.kind == Kind::ReturnedBefore) {
            Some(BillRefusal::ReturnedBefore)
        } else if self.notes.iter().any(BillHistoryEntry::is_referral_by_committee) {
            Some(BillRefusal::Referred)
        } else {
            self.has_note_since_rewrite(Kind::Unseen).then_some(BillRefusal::Unseen)
        }
    }

    /// Whether `after` notes another body's yes, although supervision has signed and will not see its paper.
    pub fn gains_unseen_consent(&self, after: &Self) -> bool {
        let is_unseen = |note: &BillHistoryEntry| {
            note.role == StaffRole::Committee && !note.is_first_hand() && note.body != Some(ReviewingBody::Supervision)
        };

        self.checker.is_some() && after.notes.iter().skip(self.notes.len()).any(is_unseen)
    }

    pub fn is_checked_by_township(&self) -> bool {
        self.has_note_since_rewrite(Kind::CheckReferred)
    }

    /// The township signs for supervision only where no supervisor may.
    pub fn check_post_may_sign(&self, role: SignerRole, post: StaffRole) -> Result<(), BillRefusal> {
        let stands_in = role == SignerRole::Checker && post != StaffRole::Supervision;
        if stands_in && !self.is_checked_by_township() { Err(BillRefusal::SupervisionChecks) } else { Ok(()) }
    }

    /// The doubt about paid money that nobody outside the committee has settled. An answer does not end it.
    pub fn find_open_doubt(&self) -> Option<&BillHistoryEntry> {
        let last = self.notes.iter().rfind(|note| match note.kind {
            Kind::Doubted | Kind::OverLimit | Kind::Settled => true,
            Kind::SentBack => note.role == StaffRole::Supervision && self.checker.is_none(),
            _ => false,
        });

        last.filter(|note| note.kind != Kind::Settled)
    }

    /// Returns `None` if nothing was paid, or if a doubt is open already.
    pub fn raise_doubt(&self, role: StaffRole, words: Option<String>, on: Day) -> Option<Self> {
        let mut doubted = self.clone();
        doubted.notes.push(BillHistoryEntry { kind: Kind::Doubted, body: None, on, role, words });

        (self.paid.is_some() && self.find_open_doubt().is_none()).then_some(doubted)
    }

    /// Supervision lifts its own doubt by passing the job.
    pub fn lift_doubt_of_supervision(&self, on: Day) -> Option<Self> {
        self.find_open_doubt().filter(|note| note.kind == Kind::Doubted && note.role == StaffRole::Supervision)?;
        Some(self.clone().with_note(Kind::Settled, StaffRole::Supervision, on))
    }

    pub fn settle_doubt(&self, finding: &str, by: (StaffRole, Day)) -> Result<Self, BillRefusal> {
        self.check_step(BillStep::Settle)?;
        self.transition_with_note(self.state, Kind::Settled, finding, by)
    }
}

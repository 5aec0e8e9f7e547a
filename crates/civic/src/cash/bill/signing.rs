//! The four signatures of a bill: their order, and who is barred from signing.

use super::writing::normalise_for_comparison;
use super::{
    ApprovalPath, Bill, BillHistoryEntryKind, BillInvoiceDetails, BillRefusal, BillState, RequiredReview, SignerRole,
};
use crate::id::AccountId;
use crate::people::standing::StaffRole;
use crate::rules::RuleRef;
use crate::rules::spending::BillSigningOrder;
use crate::text;
use crate::time::Day;
use crate::token::StrEnum;

/// One signature on a bill. The signer's name is kept even after their account is closed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Signature {
    /// The signer's account; `None` for a witness who signed the paper invoice.
    pub account: Option<AccountId>,
    pub name: String,
    pub on: Day,
}

/// A staff member who is about to sign.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Signer {
    pub account: AccountId,
    pub name: String,
    /// The names of the signer's household members, from the village's household register.
    pub household: Vec<String>,
}

impl Signer {
    pub(super) fn to_signature(&self, on: Day) -> Signature {
        Signature { account: Some(self.account), name: self.name.clone(), on }
    }
}

impl BillInvoiceDetails {
    /// Whether the payee is the person of that name, or a shop that bears the name.
    pub(super) fn is_payable_to(&self, name: &str) -> bool {
        if self.payees.is_empty() {
            return self.names_person(&self.payee, name);
        }
        self.payees.lines().filter_map(|line| line.rsplit_once(' ')).any(|(payee, _)| self.names_person(payee, name))
    }

    fn names_person(&self, typed: &str, name: &str) -> bool {
        let (payee, name) = (normalise_for_comparison(typed), normalise_for_comparison(name));
        // A private payee must match exactly, but the field may list several people or add a title.
        let listed = || typed.split(|c: char| !c.is_alphanumeric()).any(|part| normalise_for_comparison(part) == name);
        name.chars().count() > 1
            && if self.personal && payee.chars().count() <= 4 {
                payee == name || listed()
            } else {
                payee.contains(&name)
            }
    }
}

impl Bill {
    /// The roles in the order in which they sign.
    pub const fn signing_order(&self) -> [SignerRole; 4] {
        match (self.way, self.order) {
            (ApprovalPath::Full, BillSigningOrder::CheckFirst) => {
                [SignerRole::Handler, SignerRole::Witness, SignerRole::Checker, SignerRole::Approver]
            }
            _ => [SignerRole::Handler, SignerRole::Witness, SignerRole::Approver, SignerRole::Checker],
        }
    }

    pub const fn signature(&self, role: SignerRole) -> Option<&Signature> {
        match role {
            _ if self.is_copied() => None,
            SignerRole::Handler => Some(&self.handler),
            SignerRole::Witness => self.witness.as_ref(),
            SignerRole::Checker => self.checker.as_ref(),
            SignerRole::Approver => self.approver.as_ref(),
        }
    }

    /// The role whose signature is due next.
    pub fn next_signer_role(&self) -> Option<SignerRole> {
        let next = self.signing_order().into_iter().find(|role| self.signature(*role).is_none());
        next.filter(|_| matches!(self.state, BillState::Signing | BillState::Approved | BillState::Paid))
    }

    /// The number of times the bill was rewritten. Nothing else changes what a signature vouches for.
    pub fn revision_number(&self) -> usize {
        self.notes.iter().filter(|note| note.kind == BillHistoryEntryKind::Rewritten).count()
    }

    /// Refuses a signer who is out of turn, has signed already, or would gain from the payment.
    pub fn check_signer_may_sign(&self, role: SignerRole, signer: &Signer) -> Result<(), BillRefusal> {
        match self.next_signer_role() {
            None => return Err(BillRefusal::State { state: self.state }),
            Some(next) if next != role => return Err(BillRefusal::Turn { role: next }),
            Some(_) => {}
        }
        let same = |one: &Signature| {
            one.account.map_or_else(|| text::looks_same(&one.name, &signer.name), |id| id == signer.account)
        };
        if let Some(role) = SignerRole::ALL.iter().copied().find(|role| self.signature(*role).is_some_and(same)) {
            return Err(BillRefusal::Twice { role });
        }
        if signer.household.iter().chain([&signer.name]).any(|name| self.says.is_payable_to(name)) {
            return Err(BillRefusal::Own);
        }
        Ok(())
    }

    /// Rejects the approval while a body's agreement or the resolution is missing. `resolved` says whether the
    /// resolution is valid today.
    pub fn check_approvable(&self, review: &RequiredReview, resolved: bool) -> Result<(), BillRefusal> {
        match self.bodies_yet_to_consent(review).first() {
            Some(body) => Err(BillRefusal::Body { body: *body, sum: review.together }),
            // A project's contractor is owed for work done, whatever became of the resolution.
            None if !resolved && self.resolution.is_some() && self.project.is_none() => {
                Err(BillRefusal::ResolutionNotInForce)
            }
            None if review.band.resolution && !resolved => Err(BillRefusal::Resolution { sum: review.together }),
            None => Ok(()),
        }
    }

    /// Adds a signature. The last one required before payment sets `BillState::Approved`; the caller must then reserve
    /// the money.
    pub fn sign(
        &self,
        (role, signer): (SignerRole, &Signer),
        (review, rule, resolved): (&RequiredReview, Option<&RuleRef>, bool),
        today: Day,
    ) -> Result<Self, BillRefusal> {
        self.check_signer_may_sign(role, signer)?;
        let (mut next, signature) = (Self { moved_on: today, ..self.clone() }, Some(signer.to_signature(today)));
        match role {
            SignerRole::Handler | SignerRole::Witness => next.witness = signature,
            SignerRole::Checker => next.checker = signature,
            SignerRole::Approver => {
                self.check_approvable(review, resolved)?;
                next = Self { approver: signature, rule: rule.cloned(), together: Some(review.together), ..next };
            }
        }
        let complete = next.approver.is_some() && next.checker.is_some();
        if complete && next.state == BillState::Signing {
            next.state = BillState::Approved;
        }
        Ok(next)
    }

    /// Records that the next signer declines, with a reason. A bill that an earlier release let be paid is
    /// sent back for an answer instead. The caller releases any reserved money.
    pub fn decline_to_sign(&self, role: SignerRole, reason: &str, by: (StaffRole, Day)) -> Result<Self, BillRefusal> {
        self.check_post_may_sign(role, by.0)?;

        match self.next_signer_role() {
            None => Err(BillRefusal::State { state: self.state }),
            Some(next) if next != role => Err(BillRefusal::Turn { role: next }),
            Some(_) if self.state == BillState::Paid => {
                self.transition_with_note(BillState::SentBack, BillHistoryEntryKind::SentBack, reason, by)
            }
            Some(_) => {
                let returned =
                    self.transition_with_note(BillState::Returned, BillHistoryEntryKind::Returned, reason, by)?;
                Ok(Self { hold: None, ..returned })
            }
        }
    }
}

//! Tracks which login (the "caster") submitted a confidential ballot or a resident's answers in a conversation.
//!
//! Being signed in as the voter is not enough to read or change a choice, because staff can issue a login card or
//! attach a phone, and a household has several members (docs/reference/accounts.md).

use crate::id::{AccountId, ResidentId};
use crate::refusal::{RefusalKind, Refuse};
use crate::str_enum;

str_enum! {
    /// How the voter signed in. Variants are ordered from easiest to hardest for staff to impersonate.
    pub enum VoterSignInMethod = "caster-way" {
        /// A helper acts for the voter.
        Helper = "helper",
        /// Signed in with a phone that was attached, or a login card that was used, on or after the first day of the
        /// vote.
        Recent = "recent",
        /// Signed in with a phone or login card that predates the vote.
        Settled = "settled",
    }
}

/// The login that submits a voter's choice in a vote or conversation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct VoteSubmitter {
    /// The resident for whom the choice is submitted.
    pub resident: ResidentId,
    /// A fingerprint of the phone, login card session or helper, used to recognise the same one later.
    pub mark: [u8; 32],
    pub way: VoterSignInMethod,
    /// The account, if the resident signed in by phone.
    pub phone: Option<AccountId>,
}

/// Error: the choice was submitted by another sign-in and cannot be replaced.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CastByAnotherLogin;

impl Refuse for CastByAnotherLogin {
    fn kind(&self) -> RefusalKind {
        RefusalKind::Conflict
    }
    fn key(&self) -> &'static str {
        "refusal-caster-another"
    }
}

impl VoteSubmitter {
    /// Whether this sign-in may see the choice submitted by `before`. `None` means that the earlier sign-in is unknown.
    pub fn can_read_choice_of(&self, before: Option<&Self>) -> bool {
        self.way != VoterSignInMethod::Helper && before.is_some_and(|before| before.mark == self.mark)
    }

    /// Checks that this sign-in may change or withdraw the choice submitted by `before`.
    pub fn check_can_replace_choice_of(&self, before: Option<&Self>) -> Result<(), CastByAnotherLogin> {
        let settled = self.way == VoterSignInMethod::Settled;
        let may = before.map_or(settled, |before| {
            let own_phone = settled && self.phone.is_some() && before.resident == self.resident;
            before.mark == self.mark || self.way > before.way || own_phone
        });
        if may { Ok(()) } else { Err(CastByAnotherLogin) }
    }
}

#[cfg(test)]
mod tests {
    use super::VoterSignInMethod::{Helper, Recent, Settled};
    use super::*;
    use uuid::Uuid;

    fn caster(mark: u8, way: VoterSignInMethod) -> VoteSubmitter {
        VoteSubmitter { resident: Uuid::nil().into(), mark: [mark; 32], way, phone: None }
    }

    #[test]
    fn another_sign_in_never_reads_and_replaces_only_a_weaker_one() {
        for (way, may) in [(Helper, [false; 3]), (Recent, [true, false, false]), (Settled, [true, true, false])] {
            let (one, others) = (caster(1, way), [Helper, Recent, Settled].map(|way| caster(2, way)));
            assert_eq!(others.map(|before| one.check_can_replace_choice_of(Some(&before)).is_ok()), may);
            assert!(!one.can_read_choice_of(None) && others.iter().all(|before| !one.can_read_choice_of(Some(before))));
            assert_eq!(
                (one.can_read_choice_of(Some(&one)), one.check_can_replace_choice_of(None).is_ok()),
                (way != Helper, way == Settled)
            );
        }
        let by_phone = VoteSubmitter { phone: Some(Uuid::nil().into()), ..caster(1, Settled) };
        assert_eq!(by_phone.check_can_replace_choice_of(Some(&caster(2, Settled))), Ok(()));
    }
}

//! The sign-in that gave a confidential choice. Staff can issue a card or attach a phone, and a household has several members. So being
//! signed in for the voter is not enough to read or change a choice (docs/decisions/0135-errands.md).

use crate::id::{AccountId, ResidentId};
use crate::refusal::{Kind, Refuse};
use crate::tokens;

tokens! {
    /// How somebody came to the form. Each way is harder for staff to arrange than the one before.
    pub enum CasterWay = "caster-way" {
        /// Through a helper.
        Helper = "helper",
        /// By a phone that was attached, or a card that was used, on or after the first day of the vote.
        Recent = "recent",
        /// By an older phone or card.
        Settled = "settled",
    }
}

/// A sign-in at a vote or a conversation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Caster {
    /// In whose name it acts.
    pub resident: ResidentId,
    /// Recognises the same phone, the same session of a card, or the same helper.
    pub mark: [u8; 32],
    /// How it came.
    pub way: CasterWay,
    /// Its account, if the resident signed in by phone.
    pub phone: Option<AccountId>,
}

/// Another sign-in gave the choice, and it stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CastByAnother;

impl Refuse for CastByAnother {
    fn kind(&self) -> Kind {
        Kind::Conflict
    }
    fn key(&self) -> &'static str {
        "refusal-caster-another"
    }
}

impl Caster {
    /// Whether it may see the choice that `before` gave. `None` stands for a choice whose sign-in is not known.
    pub fn reads(&self, before: Option<&Self>) -> bool {
        self.way != CasterWay::Helper && before.is_some_and(|before| before.mark == self.mark)
    }

    /// Whether it may change or withdraw that choice.
    pub fn replaces(&self, before: Option<&Self>) -> Result<(), CastByAnother> {
        let settled = self.way == CasterWay::Settled;
        let may = before.map_or(settled, |before| {
            let own_phone = settled && self.phone.is_some() && before.resident == self.resident;
            before.mark == self.mark || self.way > before.way || own_phone
        });
        if may { Ok(()) } else { Err(CastByAnother) }
    }
}

#[cfg(test)]
mod tests {
    use super::CasterWay::{Helper, Recent, Settled};
    use super::*;
    use uuid::Uuid;

    fn caster(mark: u8, way: CasterWay) -> Caster {
        Caster { resident: Uuid::nil().into(), mark: [mark; 32], way, phone: None }
    }

    #[test]
    fn another_sign_in_never_reads_and_replaces_only_a_weaker_one() {
        for (way, may) in [(Helper, [false; 3]), (Recent, [true, false, false]), (Settled, [true, true, false])] {
            let (one, others) = (caster(1, way), [Helper, Recent, Settled].map(|way| caster(2, way)));
            assert_eq!(others.map(|before| one.replaces(Some(&before)).is_ok()), may);
            assert!(!one.reads(None) && others.iter().all(|before| !one.reads(Some(before))));
            assert_eq!((one.reads(Some(&one)), one.replaces(None).is_ok()), (way != Helper, way == Settled));
        }
        let by_phone = Caster { phone: Some(Uuid::nil().into()), ..caster(1, Settled) };
        assert_eq!(by_phone.replaces(Some(&caster(2, Settled))), Ok(()));
    }
}

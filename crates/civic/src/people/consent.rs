//! Consent: what a person allowed, when, how it was given, and that it ended. Asked once, never a condition of service
//! (Personal Information Protection Law art. 14-16).

use crate::id::{AccountId, ConsentId, MatterId, NeedId, ResidentId};
use crate::people::errand::{ERRAND_SECONDS, Errand};
use crate::persons::{Erasure, Holding, Mention, Persons, Until};
use crate::record::{Noun, Recorded, Sheet};
use crate::refusals;
use crate::time::Timestamp;
use crate::token::Token;
use crate::tokens;
use crate::wait::never_waits;
use uuid::Uuid;

tokens! {
    /// What is allowed.
    pub enum ConsentKind = "consent-kind" {
        /// A helper acts for the person; the effect is the person's.
        HelperActs = "helper_acts",
        /// The surname may stand beside the public text of a need.
        ShowSurname = "show_surname",
        /// The phone number is kept until the answer has arrived.
        KeepPhone = "keep_phone",
    }
    /// How it was given.
    pub enum ConsentWay = "consent-way" {
        /// Said to the helper, who notes it.
        Spoken = "spoken",
        /// Signed or marked on paper.
        Signed = "signed",
        /// Ticked by the person.
        Site = "site",
    }
}

/// A consent. Of a resident on the roll, or, for somebody who is not on it or stays unnamed, for one need.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Consent {
    pub id: ConsentId,
    /// What is allowed.
    pub kind: ConsentKind,
    /// Who allows it, if on the roll.
    pub resident: Option<ResidentId>,
    /// The one need that it is for; `None` when it is for an errand.
    pub need: Option<NeedId>,
    /// The helper's account, for [`ConsentKind::HelperActs`].
    pub helper: Option<AccountId>,
    /// How it was given.
    pub way: ConsentWay,
    /// What the helper may do. A helper's consent that names neither a need nor an errand allows nothing.
    pub errand: Option<Errand>,
    /// Whether it stands until it is withdrawn. Otherwise it ends with its errand.
    pub lasting: bool,
    pub given: Timestamp,
    /// When it was withdrawn. From that instant it allows nothing; what was done before stays done.
    pub withdrawn: Option<Timestamp>,
    pub version: i64,
}

impl Persons for Consent {
    fn persons() -> Vec<Mention> {
        vec![
            Mention::new(Holding::Consent, "consent.resident_id", Until::Files, "to prove who agreed")
                .erasure(Erasure::Stays)
                .any_sign_in(),
            Mention::office("consent.helper_id", "which helper may act"),
        ]
    }
}

refusals! {
    /// Why something is not done about a consent.
    #[derive(Copy)]
    pub enum ConsentRefusal {
        /// It was withdrawn already.
        Withdrawn => Conflict("refusal-consent-withdrawn"),
        /// There is no consent for this helper and this person now.
        NoConsent => Forbidden("refusal-consent-none"),
        /// It says neither who gave it nor for which need.
        NobodysConsent => Invalid("refusal-consent-nobodys"),
        /// A helper's consent without a helper.
        HelperMissing => Invalid("refusal-consent-helper-missing"),
        /// The surname or the phone is kept for one need; which one is missing.
        NeedMissing => Invalid("refusal-consent-need-missing"),
        /// This errand needs a new consent each time.
        NotLasting => Invalid("refusal-consent-not-lasting"),
        /// The resident agreed to another errand.
        OtherErrand => Forbidden("refusal-consent-other-errand"),
        /// The errand is done, or its time is over.
        ErrandOver => Conflict("refusal-consent-errand-over"),
    }
}

/// What a consent is given for.
#[derive(Clone, Copy, Debug)]
pub struct Given {
    /// What is allowed.
    pub kind: ConsentKind,
    /// Who allows it, if on the roll.
    pub resident: Option<ResidentId>,
    /// The one need that it is for.
    pub need: Option<NeedId>,
    pub helper: Option<AccountId>,
    /// How it was given.
    pub way: ConsentWay,
}

/// Notes a consent.
pub fn give(id: ConsentId, given: Given, now: Timestamp) -> Result<Consent, ConsentRefusal> {
    let Given { kind, resident, need, helper, way } = given;
    if resident.is_none() && need.is_none() {
        return Err(ConsentRefusal::NobodysConsent);
    }
    let helper = match kind {
        ConsentKind::HelperActs => Some(helper.ok_or(ConsentRefusal::HelperMissing)?),
        ConsentKind::ShowSurname | ConsentKind::KeepPhone => {
            need.ok_or(ConsentRefusal::NeedMissing)?;
            None
        }
    };
    Ok(Consent {
        id,
        kind,
        resident,
        need,
        helper,
        way,
        errand: None,
        lasting: false,
        given: now,
        withdrawn: None,
        version: 1,
    })
}

impl Consent {
    /// Names the errand that it is for.
    pub fn for_errand(self, errand: Errand, lasting: bool) -> Result<Self, ConsentRefusal> {
        if lasting && !errand.may_last() {
            return Err(ConsentRefusal::NotLasting);
        }
        Ok(Self { errand: Some(errand), lasting, ..self })
    }

    /// Whether it allows something at that instant.
    pub fn holds_at(&self, at: Timestamp) -> bool {
        let in_time = match self.errand {
            Some(_) => self.lasting || at < self.given.plus_seconds(ERRAND_SECONDS),
            None => self.kind != ConsentKind::HelperActs || self.need.is_some(),
        };
        in_time && self.given <= at && self.withdrawn.is_none_or(|withdrawn| at < withdrawn)
    }

    /// Whether `helper` may raise a need by it: as the errand of `resident`, or the one need that it is for.
    pub fn lets(&self, helper: AccountId, resident: Option<ResidentId>, need: Option<NeedId>, at: Timestamp) -> bool {
        self.kind == ConsentKind::HelperActs
            && self.helper == Some(helper)
            && self.holds_at(at)
            && self.resident == resident
            && (self.errand == Some(Errand::Speak) || (self.need.is_some() && self.need == need))
    }

    /// Withdraws it. The helper's power ends at this instant; the person needs nobody's leave and no reason.
    pub fn withdraw(&self, now: Timestamp) -> Result<Self, ConsentRefusal> {
        match self.withdrawn {
            Some(_) => Err(ConsentRefusal::Withdrawn),
            None => Ok(Self { withdrawn: Some(now.max(self.given)), ..self.clone() }),
        }
    }
}

/// The consent by which `helper` may write down a need for `resident` now.
///
/// This is asked of helpers only. The resident's own sign-in, by phone or card, is never asked for a consent, so that no helper
/// can stand in the way of the person.
pub fn may_act_for(
    helper: AccountId,
    resident: ResidentId,
    consents: &[Consent],
    now: Timestamp,
) -> Result<&Consent, ConsentRefusal> {
    consents.iter().find(|c| c.lets(helper, Some(resident), None, now)).ok_or(ConsentRefusal::NoConsent)
}

never_waits!(Consent);

impl Recorded for Consent {
    const NOUN: Noun = Noun::Consent;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        Vec::new()
    }
    fn facts(&self, sheet: &mut Sheet<'_>) {
        sheet.token("kind", self.kind);
        sheet.token("way", self.way);
        // Who helps whom is nobody's business but theirs: the ids stand there like texts, salted.
        sheet.text_or_none("resident", self.resident.map(|id| id.to_string()).as_deref());
        sheet.text_or_none("helper", self.helper.map(|id| id.to_string()).as_deref());
        sheet.text_or_none("need", self.need.map(|id| id.to_string()).as_deref());
        if let Some(errand) = self.errand {
            // Salted, or the record would count the ballots that helpers cast.
            sheet.text("errand", errand.as_str());
            sheet.yes("lasting", self.lasting);
        }
        sheet.at("given", self.given);
        sheet.at_or_none("withdrawn", self.withdrawn);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const HELPER: u128 = 1;
    const RESIDENT: u128 = 2;

    fn at(millis: i64) -> Timestamp {
        Timestamp::from_millis(millis)
    }
    fn helper() -> AccountId {
        AccountId::from(Uuid::from_u128(HELPER))
    }
    fn resident() -> ResidentId {
        ResidentId::from(Uuid::from_u128(RESIDENT))
    }
    fn given() -> Given {
        Given {
            kind: ConsentKind::HelperActs,
            resident: Some(resident()),
            need: None,
            helper: Some(helper()),
            way: ConsentWay::Spoken,
        }
    }
    fn consent() -> Consent {
        give(ConsentId::from(Uuid::from_u128(9)), given(), at(100)).unwrap().for_errand(Errand::Speak, false).unwrap()
    }

    #[test]
    fn a_consent_ends_after_an_hour_unless_its_words_say_otherwise() {
        let end = at(100).plus_seconds(ERRAND_SECONDS);
        assert!(consent().holds_at(end.plus_millis(-1)) && !consent().holds_at(end));
        assert!(consent().for_errand(Errand::Turn, true).unwrap().holds_at(end));
        assert_eq!(consent().for_errand(Errand::Ballot, true), Err(ConsentRefusal::NotLasting));
        assert!(!Consent { errand: None, ..consent() }.holds_at(at(100)));
    }

    #[test]
    fn withdrawing_ends_the_helpers_power_at_once() {
        let consent = consent();
        assert!(may_act_for(helper(), resident(), std::slice::from_ref(&consent), at(100)).is_ok());
        let withdrawn = consent.withdraw(at(200)).unwrap();
        assert!(withdrawn.lets(helper(), Some(resident()), None, at(199)));
        assert_eq!(
            may_act_for(helper(), resident(), std::slice::from_ref(&withdrawn), at(200)),
            Err(ConsentRefusal::NoConsent)
        );
        assert_eq!(withdrawn.withdraw(at(300)), Err(ConsentRefusal::Withdrawn));
    }

    #[test]
    fn a_consent_is_for_one_helper_and_one_resident() {
        let consents = [consent()];
        let other_helper = AccountId::from(Uuid::from_u128(5));
        let other_resident = ResidentId::from(Uuid::from_u128(6));
        assert_eq!(may_act_for(other_helper, resident(), &consents, at(100)), Err(ConsentRefusal::NoConsent));
        assert_eq!(may_act_for(helper(), other_resident, &consents, at(100)), Err(ConsentRefusal::NoConsent));
        assert_eq!(may_act_for(helper(), resident(), &consents, at(99)), Err(ConsentRefusal::NoConsent));
    }

    #[test]
    fn a_consent_for_one_need_lets_nobody_act_in_anything_else() {
        let need = NeedId::from(Uuid::from_u128(7));
        let one = give(consent().id, Given { need: Some(need), ..given() }, at(100)).unwrap();
        assert!(one.lets(helper(), Some(resident()), Some(need), at(100)));
        assert_eq!(may_act_for(helper(), resident(), &[one], at(100)), Err(ConsentRefusal::NoConsent));
    }

    #[test]
    fn a_consent_says_who_gave_it_and_for_what() {
        let id = consent().id;
        let nobody = Given { resident: None, ..given() };
        assert_eq!(give(id, nobody, at(1)), Err(ConsentRefusal::NobodysConsent));
        assert_eq!(give(id, Given { helper: None, ..given() }, at(1)), Err(ConsentRefusal::HelperMissing));
        let phone = Given { kind: ConsentKind::KeepPhone, ..given() };
        assert_eq!(give(id, phone, at(1)), Err(ConsentRefusal::NeedMissing));
    }
}

//! Consents: what a person allowed, when and how, and when it was withdrawn. Consent is requested once and is never a
//! condition of service (Personal Information Protection Law art. 14-16).

use crate::id::{AccountId, ConsentId, MatterId, NeedId, ResidentId};
use crate::people::errand::{DelegatedTask, SINGLE_TASK_CONSENT_VALID_SECONDS};
use crate::persons::{ErasurePolicy, HasPersonalData, PersonalDataColumns, PersonalDataKind, RetentionPeriod};
use crate::record::{AuditFieldWriter, Auditable, EntityKind};
use crate::refusals;
use crate::str_enum;
use crate::time::Timestamp;
use crate::token::StrEnum;
use crate::wait::never_waits;
use uuid::Uuid;

str_enum! {
    pub enum ConsentKind = "consent-kind" {
        /// A helper acts on the person's behalf.
        HelperActs = "helper_acts",
        /// The resident's surname may be shown beside the published text of a need (a request that the resident
        /// raised).
        ShowSurname = "show_surname",
        /// The phone number may be stored until the answer to the need has been delivered.
        KeepPhone = "keep_phone",
        /// Handlers may publish the need's photo and its rounded map point.
        PublishMedia = "publish_media",
    }
    /// How the consent was given.
    pub enum ConsentMethod = "consent-way" {
        /// Given orally and recorded by the helper.
        Spoken = "spoken",
        /// Signed or marked on paper.
        Signed = "signed",
        /// The person ticked a box on the website.
        Site = "site",
    }
}

/// A consent given by a resident in the household register. For an unregistered or anonymous person, a consent covers a
/// single need.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Consent {
    pub id: ConsentId,
    pub kind: ConsentKind,
    /// The consenting person, if in the household register.
    pub resident: Option<ResidentId>,
    /// The one need (resident's request) that the consent covers, or `None` if it covers an errand (a task done by a
    /// helper).
    pub need: Option<NeedId>,
    /// The helper's account, for [`ConsentKind::HelperActs`].
    pub helper: Option<AccountId>,
    pub way: ConsentMethod,
    /// What the helper may do. A helper's consent that names neither a need nor an errand allows nothing.
    pub errand: Option<DelegatedTask>,
    /// Whether the consent lasts until withdrawn. Otherwise it ends with its errand.
    pub lasting: bool,
    pub given: Timestamp,
    /// From this instant the consent allows nothing. Earlier actions remain valid.
    pub withdrawn: Option<Timestamp>,
    pub version: i64,
}

impl HasPersonalData for Consent {
    fn persons() -> Vec<PersonalDataColumns> {
        vec![
            PersonalDataColumns::new(
                PersonalDataKind::Consent,
                "consent.resident_id",
                RetentionPeriod::Files,
                "to prove who agreed",
            )
            .with_erasure_policy(ErasurePolicy::Stays)
            .visible_to_any_sign_in(),
            PersonalDataColumns::for_staff_accounts("consent.helper_id", "which helper may act"),
        ]
    }
}

refusals! {
    #[derive(Copy)]
    pub enum ConsentRefusal {
        NotOnRoll => Forbidden("relative-not-on-roll"),
        OwnPhone => Invalid("relative-own-phone").field("phone"),
        AlreadyRelative => Invalid("relative-already").field("phone"),
        TooManyRelatives => Conflict("relative-too-many").field("phone"),
        /// The consent is already withdrawn.
        Withdrawn => Conflict("refusal-consent-withdrawn"),
        /// The person has no valid consent for this helper.
        NoConsent => Forbidden("refusal-consent-none"),
        /// Neither a resident nor a need is given.
        NobodysConsent => Invalid("refusal-consent-nobodys"),
        /// The consent is for a helper, but names none.
        HelperMissing => Invalid("refusal-consent-helper-missing"),
        /// A consent for the surname or phone must name its need.
        NeedMissing => Invalid("refusal-consent-need-missing"),
        /// This kind of errand cannot be covered by a lasting consent: it needs a new one each time.
        NotLasting => Invalid("refusal-consent-not-lasting"),
        /// The resident consented to a different errand.
        OtherErrand => Forbidden("refusal-consent-other-errand"),
        /// The errand is done, or its consent has expired.
        ErrandOver => Conflict("refusal-consent-errand-over"),
    }
}

const RELATIVES_MAX: usize = 3;

/// `named` are the relatives whom the resident with the account `own` has named before.
pub fn check_new_relative(relative: AccountId, own: AccountId, named: &[AccountId]) -> Result<(), ConsentRefusal> {
    if relative == own {
        return Err(ConsentRefusal::OwnPhone);
    }
    if named.contains(&relative) {
        return Err(ConsentRefusal::AlreadyRelative);
    }
    check_room_for_relative(named.len())
}

pub const fn check_room_for_relative(named: usize) -> Result<(), ConsentRefusal> {
    if named < RELATIVES_MAX { Ok(()) } else { Err(ConsentRefusal::TooManyRelatives) }
}

#[derive(Clone, Copy, Debug)]
pub struct ConsentInput {
    pub kind: ConsentKind,
    /// The consenting person, if in the household register.
    pub resident: Option<ResidentId>,
    /// The one need (resident's request) that the consent covers.
    pub need: Option<NeedId>,
    pub helper: Option<AccountId>,
    pub way: ConsentMethod,
}

pub fn give_consent(id: ConsentId, given: ConsentInput, now: Timestamp) -> Result<Consent, ConsentRefusal> {
    let ConsentInput { kind, resident, need, helper, way } = given;
    if resident.is_none() && need.is_none() {
        return Err(ConsentRefusal::NobodysConsent);
    }
    let helper = match kind {
        ConsentKind::HelperActs => Some(helper.ok_or(ConsentRefusal::HelperMissing)?),
        ConsentKind::ShowSurname | ConsentKind::KeepPhone | ConsentKind::PublishMedia => {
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
    /// Restricts the consent to one errand (a task that a helper does in the resident's name).
    pub fn restrict_to_delegated_task(self, errand: DelegatedTask, lasting: bool) -> Result<Self, ConsentRefusal> {
        if lasting && !errand.allows_lasting_consent() {
            return Err(ConsentRefusal::NotLasting);
        }
        Ok(Self { errand: Some(errand), lasting, ..self })
    }

    /// Whether the resident chose this helper on the site. Staff can note only spoken and signed consents.
    pub fn names_relative(&self) -> bool {
        self.errand.is_some() && self.way == ConsentMethod::Site
    }

    pub fn is_valid_at(&self, at: Timestamp) -> bool {
        let in_time = match self.errand {
            Some(_) => self.lasting || at < self.given.plus_seconds(SINGLE_TASK_CONSENT_VALID_SECONDS),
            None => self.kind != ConsentKind::HelperActs || self.need.is_some(),
        };
        in_time && self.given <= at && self.withdrawn.is_none_or(|withdrawn| at < withdrawn)
    }

    /// Whether the consent lets `helper` submit a need: either the consent is `resident`'s for that kind of errand, or
    /// it was given for that one need.
    pub fn permits_raising_need(
        &self,
        helper: AccountId,
        resident: Option<ResidentId>,
        need: Option<NeedId>,
        at: Timestamp,
    ) -> bool {
        self.kind == ConsentKind::HelperActs
            && self.helper == Some(helper)
            && self.is_valid_at(at)
            && self.resident == resident
            && (self.errand == Some(DelegatedTask::Speak) || (self.need.is_some() && self.need == need))
    }

    /// The consent with its link to the resident erased.
    #[must_use]
    pub fn without_resident(&self) -> Self {
        // Lists every field instead of using `..`, so that adding a field fails to compile until somebody decides
        // whether to erase it.
        let Self { resident: _, id, kind, need, helper, way, errand, lasting, given, withdrawn, version } =
            self.clone();
        Self { resident: None, id, kind, need, helper, way, errand, lasting, given, withdrawn, version }
    }

    /// Withdraws the consent, which ends the helper's authority at once. Needs no approval and no reason.
    pub fn withdraw(&self, now: Timestamp) -> Result<Self, ConsentRefusal> {
        // Lists every field instead of using `..`, so that adding a field fails to compile until somebody decides
        // whether to erase it.
        match self.withdrawn {
            Some(_) => Err(ConsentRefusal::Withdrawn),
            None => Ok(Self {
                withdrawn: Some(now.max(self.given)),
                id: self.id,
                kind: self.kind,
                resident: self.resident,
                need: self.need,
                helper: self.helper,
                way: self.way,
                errand: self.errand,
                lasting: self.lasting,
                given: self.given,
                version: self.version,
            }),
        }
    }
}

/// Finds the consent that lets `helper` raise a need for `resident` at `now`.
///
/// Applies to helpers only. A resident signed in by phone or card never needs a consent, so no helper can block the
/// resident.
pub fn require_helper_consent(
    helper: AccountId,
    resident: ResidentId,
    consents: &[Consent],
    now: Timestamp,
) -> Result<&Consent, ConsentRefusal> {
    consents.iter().find(|c| c.permits_raising_need(helper, Some(resident), None, now)).ok_or(ConsentRefusal::NoConsent)
}

never_waits!(Consent);

impl Auditable for Consent {
    const NOUN: EntityKind = EntityKind::Consent;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        Vec::new()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_enum("kind", self.kind);
        sheet.write_enum("way", self.way);
        // The link between a helper and a resident is private, so the audit log stores the ids as salted hashes.
        sheet.write_optional_text_digest("resident", self.resident.map(|id| id.to_string()).as_deref());
        sheet.write_optional_text_digest("helper", self.helper.map(|id| id.to_string()).as_deref());
        sheet.write_optional_text_digest("need", self.need.map(|id| id.to_string()).as_deref());
        if let Some(errand) = self.errand {
            // Store the errand as a salted hash, or the audit log would reveal how many ballots helpers cast.
            sheet.write_text_digest("errand", errand.as_str());
            sheet.write_bool("lasting", self.lasting);
        }
        sheet.write_timestamp("given", self.given);
        sheet.write_optional_timestamp("withdrawn", self.withdrawn);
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
    fn given() -> ConsentInput {
        ConsentInput {
            kind: ConsentKind::HelperActs,
            resident: Some(resident()),
            need: None,
            helper: Some(helper()),
            way: ConsentMethod::Spoken,
        }
    }
    fn consent() -> Consent {
        give_consent(ConsentId::from(Uuid::from_u128(9)), given(), at(100))
            .unwrap()
            .restrict_to_delegated_task(DelegatedTask::Speak, false)
            .unwrap()
    }

    #[test]
    fn a_consent_ends_after_an_hour_unless_its_words_say_otherwise() {
        let end = at(100).plus_seconds(SINGLE_TASK_CONSENT_VALID_SECONDS);
        assert!(consent().is_valid_at(end.plus_millis(-1)) && !consent().is_valid_at(end));
        assert!(consent().restrict_to_delegated_task(DelegatedTask::Turn, true).unwrap().is_valid_at(end));
        assert_eq!(consent().restrict_to_delegated_task(DelegatedTask::Ballot, true), Err(ConsentRefusal::NotLasting));
        assert!(!Consent { errand: None, ..consent() }.is_valid_at(at(100)));
    }

    #[test]
    fn withdrawing_ends_the_helpers_power_at_once() {
        let consent = consent();
        assert!(require_helper_consent(helper(), resident(), std::slice::from_ref(&consent), at(100)).is_ok());
        let withdrawn = consent.withdraw(at(200)).unwrap();
        assert!(withdrawn.permits_raising_need(helper(), Some(resident()), None, at(199)));
        assert_eq!(
            require_helper_consent(helper(), resident(), std::slice::from_ref(&withdrawn), at(200)),
            Err(ConsentRefusal::NoConsent)
        );
        assert_eq!(withdrawn.withdraw(at(300)), Err(ConsentRefusal::Withdrawn));
    }

    #[test]
    fn a_consent_is_for_one_helper_and_one_resident() {
        let consents = [consent()];
        let other_helper = AccountId::from(Uuid::from_u128(5));
        let other_resident = ResidentId::from(Uuid::from_u128(6));
        assert_eq!(
            require_helper_consent(other_helper, resident(), &consents, at(100)),
            Err(ConsentRefusal::NoConsent)
        );
        assert_eq!(
            require_helper_consent(helper(), other_resident, &consents, at(100)),
            Err(ConsentRefusal::NoConsent)
        );
        assert_eq!(require_helper_consent(helper(), resident(), &consents, at(99)), Err(ConsentRefusal::NoConsent));
    }

    #[test]
    fn a_consent_for_one_need_lets_nobody_act_in_anything_else() {
        let need = NeedId::from(Uuid::from_u128(7));
        let one = give_consent(consent().id, ConsentInput { need: Some(need), ..given() }, at(100)).unwrap();
        assert!(one.permits_raising_need(helper(), Some(resident()), Some(need), at(100)));
        assert_eq!(require_helper_consent(helper(), resident(), &[one], at(100)), Err(ConsentRefusal::NoConsent));
    }

    #[test]
    fn a_consent_says_who_gave_it_and_for_what() {
        let id = consent().id;
        let nobody = ConsentInput { resident: None, ..given() };
        assert_eq!(give_consent(id, nobody, at(1)), Err(ConsentRefusal::NobodysConsent));
        assert_eq!(
            give_consent(id, ConsentInput { helper: None, ..given() }, at(1)),
            Err(ConsentRefusal::HelperMissing)
        );
        let phone = ConsentInput { kind: ConsentKind::KeepPhone, ..given() };
        assert_eq!(give_consent(id, phone, at(1)), Err(ConsentRefusal::NeedMissing));
    }
}

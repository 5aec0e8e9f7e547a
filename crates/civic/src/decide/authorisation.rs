//! Authorisations: an assembly lets its representatives decide some kinds of issue (affairs) for a limited time
//! (Villagers' Committees Law art. 28, Residents' Committees Law art. 30). The committee enters an authorisation once.
//! It then applies to every matter that it covers.

use crate::id::{AuthorisationId, MatterId, PlaceId, PriorStepId};
use crate::public::{Public, SearchListing};
use crate::record::{AuditFieldWriter, Auditable, DossierTextVisibility, EntityKind};
use crate::refusals;
use crate::rules::{DecisionSubject, PreliminaryStepBody};
use crate::time::{Day, Timestamp};
use crate::token::StrEnum;
use crate::wait::never_waits;
use uuid::Uuid;

use super::prior_step::{PriorStep, PriorStepDetails};

/// Maximum length of the reason for a withdrawal, in characters.
pub const WITHDRAWAL_REASON_CHARS_MAX: usize = 200;

/// The scope and period of an authorisation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AuthorisationScope {
    pub affairs: Vec<DecisionSubject>,
    /// The day of the assembly, which is also the first valid day.
    pub given_on: Day,
    /// The last valid day.
    pub until: Day,
    /// A reference to the meeting minutes that record the authorisation.
    pub document: String,
}

/// The assembly's permission for a village's representatives to decide certain affairs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Authorisation {
    pub id: AuthorisationId,
    pub place: PlaceId,
    pub grant: AuthorisationScope,
    /// The first day on which the authorisation is invalid, if the assembly withdrew it.
    pub withdrawn_on: Option<Day>,
    pub reason: Option<String>,
    pub version: i64,
}

refusals! {
    #[derive(Copy)]
    pub enum AuthorisationRefusal {
        /// No kind of issue (affair) was selected for the authorisation.
        NoAffair => Invalid("refusal-authorisation-no-affair").field("affairs"),
        /// No rule lets representatives decide this kind of issue.
        NotDelegable { affair: DecisionSubject } => Invalid("refusal-authorisation-not-delegable").field("affairs").values(affair),
        /// The date is in the future.
        DayToCome { field: &'static str } => Invalid("refusal-prior-step-day-to-come").field(*field),
        /// The end date is before the date of the grant.
        BeforeGiven { field: &'static str, day: Day } => Invalid("refusal-authorisation-before-given").field(*field).values(day),
        /// The authorisation was already withdrawn, or had expired by that day.
        Over => Conflict("refusal-authorisation-over"),
    }
}

/// Validates and creates an authorisation. `delegable` lists the affairs that the rules let representatives decide.
pub fn grant_authorisation(
    id: AuthorisationId,
    place: PlaceId,
    mut grant: AuthorisationScope,
    delegable: &[DecisionSubject],
    today: Day,
) -> Result<Authorisation, AuthorisationRefusal> {
    grant.affairs.sort_unstable();
    grant.affairs.dedup();
    if grant.affairs.is_empty() {
        return Err(AuthorisationRefusal::NoAffair);
    }
    if let Some(affair) = grant.affairs.iter().copied().find(|affair| !delegable.contains(affair)) {
        return Err(AuthorisationRefusal::NotDelegable { affair });
    }
    if grant.given_on > today {
        return Err(AuthorisationRefusal::DayToCome { field: "given_on" });
    }
    if grant.until < grant.given_on {
        return Err(AuthorisationRefusal::BeforeGiven { field: "until", day: grant.given_on });
    }
    Ok(Authorisation { id, place, grant, withdrawn_on: None, reason: None, version: 1 })
}

impl Authorisation {
    pub fn is_in_force_on(&self, day: Day) -> bool {
        self.grant.given_on <= day && day <= self.grant.until && self.withdrawn_on.is_none_or(|end| day < end)
    }

    /// Ends the authorisation from the day `on`. Resolutions based on it stay valid.
    pub fn withdraw(&self, on: Day, reason: String, today: Day) -> Result<Self, AuthorisationRefusal> {
        if self.withdrawn_on.is_some() {
            return Err(AuthorisationRefusal::Over);
        }
        if on > today {
            return Err(AuthorisationRefusal::DayToCome { field: "withdrawn_on" });
        }
        if on < self.grant.given_on {
            return Err(AuthorisationRefusal::BeforeGiven { field: "withdrawn_on", day: self.grant.given_on });
        }
        if on > self.grant.until {
            return Err(AuthorisationRefusal::Over);
        }
        Ok(Self { withdrawn_on: Some(on), reason: Some(reason), ..self.clone() })
    }

    /// Builds the prior step (a recorded precondition) through which a matter's resolution cites this authorisation.
    pub fn to_decision_precondition(&self, matter: MatterId, id: PriorStepId, now: Timestamp) -> PriorStep {
        let taken = PriorStepDetails {
            body: PreliminaryStepBody::Authorisation,
            on: self.grant.given_on,
            eligible: None,
            present: None,
            in_favour: None,
            against: None,
            document: Some(self.grant.document.clone()),
        };
        PriorStep { id, matter, taken, recorded_at: now, authorisation: Some(self.id) }
    }
}

/// Joins affairs into the comma-separated form stored in the database: `construction,levy`.
pub fn join_affairs_with_commas(affairs: &[DecisionSubject]) -> String {
    affairs.iter().map(|affair| affair.as_str()).collect::<Vec<_>>().join(",")
}

never_waits!(Authorisation);

impl Auditable for Authorisation {
    const NOUN: EntityKind = EntityKind::Authorisation;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        Vec::new()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_id("place", self.place);
        sheet.write_unsalted_str("affairs", &join_affairs_with_commas(&self.grant.affairs));
        sheet.write_day("given_on", self.grant.given_on);
        sheet.write_day("until", self.grant.until);
        sheet.write_text_digest("document", &self.grant.document);
        sheet.write_optional_day("withdrawn_on", self.withdrawn_on);
        sheet.write_optional_text_digest("reason", self.reason.as_deref());
    }
    fn shown(&self) -> DossierTextVisibility {
        DossierTextVisibility::Texts(&["document", "reason"])
    }
}

impl Public for Authorisation {
    // Authorisations are not listed or indexed for search. They appear on the village's page of authorisations, and
    // search finds the matters that cite them.
    const LISTED: bool = false;
    fn public(&self) -> Option<SearchListing> {
        None
    }
}

#[cfg(test)]
mod tests {
    use super::super::trial::{parse_day, test_id};
    use super::*;

    fn given(affairs: &[DecisionSubject], on: &str, until: &str) -> Result<Authorisation, AuthorisationRefusal> {
        let grant = AuthorisationScope {
            affairs: affairs.to_vec(),
            given_on: parse_day(on),
            until: parse_day(until),
            document: "记录本".into(),
        };
        grant_authorisation(
            test_id(1),
            test_id(2),
            grant,
            &[DecisionSubject::Construction, DecisionSubject::Levy],
            parse_day("2026-04-12"),
        )
    }

    #[test]
    fn it_holds_from_its_day_to_its_last_day_and_not_on_the_day_of_its_withdrawal() {
        let one = given(&[DecisionSubject::Levy], "2026-03-01", "2026-12-31").unwrap();
        let days = ["2026-02-28", "2026-03-01", "2026-04-09", "2026-04-10", "2026-12-31", "2027-01-01"];
        assert_eq!(days.map(|on| one.is_in_force_on(parse_day(on))), [false, true, true, true, true, false]);
        let ended = one.withdraw(parse_day("2026-04-10"), "收回".into(), parse_day("2026-04-12")).unwrap();
        assert_eq!(days.map(|on| ended.is_in_force_on(parse_day(on))), [false, true, true, false, false, false]);
        assert_eq!(
            ended.withdraw(parse_day("2026-04-11"), "再收".into(), parse_day("2026-04-12")),
            Err(AuthorisationRefusal::Over)
        );
    }

    #[test]
    fn it_needs_a_delegable_affair_and_days_in_order() {
        assert_eq!(given(&[], "2026-03-01", "2026-12-31"), Err(AuthorisationRefusal::NoAffair));
        let rules = given(&[DecisionSubject::Levy, DecisionSubject::Rules], "2026-03-01", "2026-12-31");
        assert_eq!(rules, Err(AuthorisationRefusal::NotDelegable { affair: DecisionSubject::Rules }));
        assert!(given(&[DecisionSubject::Levy], "2026-04-12", "2026-04-12").is_ok());
        assert!(given(&[DecisionSubject::Levy], "2026-04-13", "2026-12-31").is_err());
        assert!(given(&[DecisionSubject::Levy], "2026-04-12", "2026-04-11").is_err());
    }
}

//! Judgements on which places need an association, and coverage ratios that compare them with the associations that
//! exist.
//!
//! A missing association is shown as information, not as a failure. Only organisations and places are measured, never
//! people.

use super::deed::{Deed, WorkDone};
use super::organisation::{Organisation, OrganisationKind, OrganisationState};
use crate::id::{MatterId, PlaceId, ShouldBuildId};
use crate::record::{AuditFieldWriter, Auditable, EntityKind};
use crate::refusal::{TextFieldError, ValidationErrors};
use crate::refusals;
use crate::rules::ActiveAssociationCriteria;
use crate::text;
use crate::time::{Day, Timestamp};
use crate::wait::never_waits;
use uuid::Uuid;

/// Maximum length of a judgement's reason, in characters.
pub const REASON_CHARS_MAX: usize = 200;

/// A judgement on whether a place should have an association of a given kind. The latest judgement counts; earlier ones
/// are kept.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AssociationNeededJudgement {
    pub id: ShouldBuildId,
    pub place: PlaceId,
    pub kind: OrganisationKind,
    /// Whether the place needs such an association.
    pub should: bool,
    pub reason: String,
    /// The day of the judgement.
    pub judged: Day,
    pub recorded_at: Timestamp,
}

refusals! {
    #[derive(Copy)]
    pub enum AssociationJudgementRefusal {
        /// Only associations can be judged as needed or not. Other bodies exist by law.
        NoAssociation => Invalid("refusal-should-build-no-association").field("kind"),
    } wraps {
        Text(TextFieldError),
    }
}

/// Judges whether a place should have an association.
pub fn create_association_judgement(
    id: ShouldBuildId,
    place: PlaceId,
    kind: OrganisationKind,
    should: bool,
    reason: &str,
    today: Day,
    now: Timestamp,
) -> Result<AssociationNeededJudgement, Vec<AssociationJudgementRefusal>> {
    let mut faults = ValidationErrors::<AssociationJudgementRefusal>::default();
    if !kind.is_association() {
        faults.add(AssociationJudgementRefusal::NoAssociation);
    }
    let reason = faults.take_value_or_add_error(
        text::parse_line(reason, REASON_CHARS_MAX).map_err(TextFieldError::for_field("reason")),
    );
    let judgement = reason.map(|reason| AssociationNeededJudgement {
        id,
        place,
        kind,
        should,
        reason,
        judged: today,
        recorded_at: now,
    });
    faults.into_result(judgement)
}

never_waits!(AssociationNeededJudgement);

impl Auditable for AssociationNeededJudgement {
    const NOUN: EntityKind = EntityKind::ShouldBuild;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        Vec::new()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_id("place", self.place);
        sheet.write_enum("kind", self.kind);
        sheet.write_bool("should", self.should);
        sheet.write_text_digest("reason", &self.reason);
        sheet.write_day("judged", self.judged);
        sheet.write_timestamp("recorded_at", self.recorded_at);
    }
}

/// An association's state and activity on one day, from which the coverage ratios are computed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct AssociationSnapshot {
    pub place: PlaceId,
    pub kind: OrganisationKind,
    pub state: OrganisationState,
    /// Whether the association has contact details.
    pub contact: bool,
    /// What it did in the look-back period before the snapshot day, as `WorkDone` counts it.
    pub activities: u32,
    /// How many of `activities` handled a public matter that has been answered.
    pub handled: u32,
}

/// The first day of the period that coverage looks back on from `day`.
pub fn first_day_counted(day: Day, conditions: Option<ActiveAssociationCriteria>) -> Day {
    const DAYS_PER_MONTH: i32 = 30;
    let months = conditions.map_or(0, |conditions| conditions.months);

    day.plus_days(i32::from(months).saturating_mul(DAYS_PER_MONTH).saturating_neg())
}

impl AssociationSnapshot {
    /// The association in its present state, with its share of `deeds` from `from` to `until`.
    pub fn new(association: &Organisation, deeds: &[Deed], from: Day, until: Day) -> Self {
        let WorkDone { activities, handled } = WorkDone::tally(deeds, association.id, from, until);

        Self {
            place: association.place,
            kind: association.kind,
            state: association.state,
            contact: association.contact.is_some(),
            activities,
            handled,
        }
    }
}

/// A ratio of organisations or places, as numerator and denominator.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct CoverageRatio {
    /// The numerator.
    pub n: i64,
    /// The denominator.
    pub of: i64,
}

/// How many of the needed associations exist, and how many of the existing ones are active.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct AssociationCoverage {
    /// Places that have an association, out of those that need one.
    pub formal: CoverageRatio,
    /// Associations that meet all conditions for being active, out of those that exist. `None` if no rule defines the
    /// conditions.
    pub effective: Option<CoverageRatio>,
}

/// Whether an association in that state exists: it was set up and is not dissolved.
pub const fn is_existing_association(state: OrganisationState) -> bool {
    matches!(state, OrganisationState::Established | OrganisationState::Running | OrganisationState::Dormant)
}

pub fn is_active_association(seen: &AssociationSnapshot, conditions: ActiveAssociationCriteria) -> bool {
    matches!(seen.state, OrganisationState::Established | OrganisationState::Running)
        && seen.contact
        && seen.activities >= u32::from(conditions.activities)
        && seen.handled >= u32::from(conditions.handled)
}

/// Computes how many needed associations exist, and how many existing ones are active. `should` lists the places and
/// kinds whose latest judgement says that an association is needed.
pub fn compute_association_coverage(
    should: &[(PlaceId, OrganisationKind)],
    seen: &[AssociationSnapshot],
    conditions: Option<ActiveAssociationCriteria>,
) -> AssociationCoverage {
    let count = |n: usize| i64::try_from(n).unwrap_or(i64::MAX);
    let there = |(place, kind): &&(PlaceId, OrganisationKind)| {
        seen.iter().any(|one| one.place == *place && one.kind == *kind && is_existing_association(one.state))
    };
    let existing = seen.iter().filter(|one| is_existing_association(one.state));
    AssociationCoverage {
        formal: CoverageRatio { n: count(should.iter().filter(there).count()), of: count(should.len()) },
        effective: conditions.map(|conditions| CoverageRatio {
            n: count(existing.clone().filter(|one| is_active_association(one, conditions)).count()),
            of: count(existing.count()),
        }),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::token::StrEnum;

    const CONDITIONS: ActiveAssociationCriteria = ActiveAssociationCriteria { activities: 4, handled: 1, months: 12 };

    fn place(n: u128) -> PlaceId {
        PlaceId::from(Uuid::from_u128(n))
    }
    fn seen(n: u128, state: OrganisationState) -> AssociationSnapshot {
        let kind = OrganisationKind::NewStrata;
        AssociationSnapshot { place: place(n), kind, state, contact: true, activities: 4, handled: 1 }
    }

    #[test]
    fn an_association_exists_from_being_set_up_to_being_dissolved_and_works_when_all_conditions_hold() {
        let there: Vec<&str> =
            OrganisationState::ALL.iter().filter(|s| is_existing_association(**s)).map(|s| s.as_str()).collect();
        assert_eq!(there, ["established", "running", "dormant"]);
        let good = seen(1, OrganisationState::Running);
        assert!(is_active_association(&good, CONDITIONS));
        assert!(is_active_association(&seen(1, OrganisationState::Established), CONDITIONS));
        for lacking in [
            AssociationSnapshot { state: OrganisationState::Dormant, ..good },
            AssociationSnapshot { contact: false, ..good },
            AssociationSnapshot { activities: 3, ..good },
            AssociationSnapshot { handled: 0, ..good },
        ] {
            assert!(!is_active_association(&lacking, CONDITIONS), "{lacking:?}");
        }
    }

    #[test]
    fn the_ratios_are_of_places_and_organisations() {
        let kind = OrganisationKind::NewStrata;
        let should = [(place(1), kind), (place(2), kind), (place(1), OrganisationKind::Chamber)];
        let seen = [
            seen(1, OrganisationState::Running),
            seen(2, OrganisationState::Preparing),
            seen(3, OrganisationState::Dormant),
        ];
        let found = compute_association_coverage(&should, &seen, Some(CONDITIONS));
        assert_eq!(found.formal, CoverageRatio { n: 1, of: 3 });
        assert_eq!(found.effective, Some(CoverageRatio { n: 1, of: 2 }));
        assert_eq!(compute_association_coverage(&should, &seen, None).effective, None);
        assert_eq!(
            compute_association_coverage(&[], &[], Some(CONDITIONS)),
            AssociationCoverage { effective: Some(CoverageRatio::default()), ..AssociationCoverage::default() }
        );
    }

    #[test]
    fn only_associations_are_judged_and_never_without_a_reason() {
        let id = ShouldBuildId::from(Uuid::from_u128(1));
        let judged = |kind, reason| {
            create_association_judgement(
                id,
                place(1),
                kind,
                true,
                reason,
                Day::parse("2026-04-12").unwrap(),
                Timestamp::from_millis(1),
            )
        };
        assert!(judged(OrganisationKind::Chamber, "有三十多家店").is_ok());
        assert_eq!(
            judged(OrganisationKind::PartyBranch, "x").unwrap_err(),
            [AssociationJudgementRefusal::NoAssociation]
        );
        assert!(matches!(
            judged(OrganisationKind::Chamber, " ").unwrap_err()[..],
            [AssociationJudgementRefusal::Text(_)]
        ));
    }
}

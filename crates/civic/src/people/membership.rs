//! Memberships: the capacity in which a person belongs to a place, with start and end dates. Voting eligibility on a
//! given day is computed from them and never stored with the person.

use crate::id::{HouseholdId, MatterId, MembershipId, PlaceId, ResidentId};
use crate::persons::{ErasurePolicy, HasPersonalData, PersonalDataColumns, PersonalDataKind, RetentionPeriod};
use crate::record::{AuditFieldWriter, Auditable, EntityKind};
use crate::refusals;
use crate::str_enum;
use crate::time::Day;
use crate::wait::never_waits;
use uuid::Uuid;

/// The largest area that an owner can hold: 100,000 square metres, in square centimetres.
pub const OWNER_AREA_CM2_MAX: i64 = 1_000_000_000;

str_enum! {
    /// The capacity in which a person belongs to a place.
    pub enum MembershipKind = "membership-kind" {
        /// Villager: takes part in the villagers' assembly.
        Villager = "villager",
        /// Resident of a community: takes part in the residents' assembly.
        Resident = "resident",
        /// Member of the rural collective economic organisation.
        Collective = "collective",
        /// Representative of the collective's members.
        CollectiveRep = "collective_rep",
        /// Owner of a home in a building. An owner's vote is counted both per person and by floor area.
        Owner = "owner",
        /// Sits in the representatives' meeting of a village or community.
        Representative = "representative",
    }
    /// The legal basis of a membership.
    pub enum MembershipBasis = "membership-basis" {
        /// The village's own register.
        Register = "register",
        /// The person lives there and was admitted by the meeting.
        Admitted = "admitted",
        /// A decision of the collective's members.
        Decision = "decision",
        /// A property title.
        Title = "title",
        /// Elected by the households that the person represents.
        Elected = "elected",
        /// Sits in the representatives' meeting as a member of the committee (Villagers' Committees Law art. 29).
        Office = "office",
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Membership {
    pub id: MembershipId,
    pub resident: ResidentId,
    pub kind: MembershipKind,
    /// The hamlet, or the village if it has no hamlets. The membership also counts in every place above it.
    pub place: PlaceId,
    pub household: Option<HouseholdId>,
    /// An owner's floor area, in square centimetres; `None` for other kinds.
    pub area_cm2: Option<i64>,
    pub from: Day,
    /// The last day, or `None` if open-ended.
    pub until: Option<Day>,
    pub basis: MembershipBasis,
    /// The households that an elected representative represents, if the village recorded them.
    pub represents: Vec<HouseholdId>,
    pub version: i64,
}

impl HasPersonalData for Membership {
    fn persons() -> Vec<PersonalDataColumns> {
        vec![
            PersonalDataColumns::new(
                PersonalDataKind::Membership,
                "membership.resident_id, household_id",
                RetentionPeriod::Files,
                "to know who may take part on which day",
            )
            .with_erasure_policy(ErasurePolicy::Stays)
            .visible_to_any_sign_in()
            .with_access_log(),
        ]
    }
}

refusals! {
    #[derive(Copy)]
    pub enum MembershipRefusal {
        /// A move ends nothing more, but a death may.
        AlreadyDeparted => Invalid("departure-already").field("why"),
        /// An owner has no area, or a non-owner has one.
        Area => Invalid("refusal-membership-area").field("area").values(max = OWNER_AREA_CM2_MAX / 10_000),
        /// The basis does not fit the kind: `Elected` and `Office` are required for representatives and invalid for all
        /// others.
        Basis => Invalid("refusal-membership-basis").field("basis"),
        /// Only elected representatives can have represented households.
        Represents => Invalid("refusal-membership-represents").field("people"),
        /// A representative must be a villager or resident of the same place.
        NotOfPlace => Invalid("refusal-membership-not-of-place").field("people"),
        /// The person already has an overlapping membership of this kind.
        Already { from: Day } => Conflict("refusal-membership-already").values(from),
        /// The first day lies in the future, or after the last day.
        SinceTooLate { latest: Day } => Invalid("refusal-membership-since").field("since").values(latest),
        Ended { until: Day } => Conflict("refusal-membership-ended").values(until),
        EndsBeforeItBegins { from: Day } => Invalid("refusal-membership-ends-before-it-begins").field("until").values(from),
        OtherEntryWaits => Invalid("departure-other-entry-waits").field("since"),
        DeathConfirmed => Conflict("departure-death-confirmed"),
        TownshipDecides => Invalid("departure-township-decides").field("why"),
        FutureDeath => Invalid("departure-future-death").field("until"),
    }
}

/// Parses an area in square metres (`89.5`, also with full-width digits or the suffix `平方米`) into square
/// centimetres. Returns `None` for invalid input, zero, or more than four decimal places.
pub fn parse_area(typed: &str) -> Option<i64> {
    parse_square_metres(typed).filter(|area| (1..=OWNER_AREA_CM2_MAX).contains(area))
}

/// Parses a total floor area from a count of owners' votes. Unlike in `parse_area`, zero is valid.
pub fn parse_area_allowing_zero(typed: &str) -> Option<i64> {
    parse_square_metres(typed)
}

fn parse_square_metres(typed: &str) -> Option<i64> {
    let (metres, unit) = table::quantity(typed).ok()?;
    let known = ["", "平方米", "平米", "m2"].contains(&unit.as_str());
    metres.scaled(4).ok().filter(|cm2| known && (0..10_i64.pow(13)).contains(cm2))
}

/// Formats square centimetres as exact square metres, like `89.5`.
pub fn format_area(area_cm2: i64) -> String {
    let (metres, rest) = (area_cm2.div_euclid(10_000), area_cm2.rem_euclid(10_000));
    let places = format!("{rest:04}");
    let places = places.trim_end_matches('0');
    if places.is_empty() { metres.to_string() } else { format!("{metres}.{places}") }
}

/// Validates a new membership against `others`, the resident's existing ones. Memberships of one kind must not overlap,
/// except that a person can own several homes.
pub fn validate_new_membership(membership: Membership, others: &[Membership]) -> Result<Membership, MembershipRefusal> {
    let owner = membership.kind == MembershipKind::Owner;
    match membership.area_cm2 {
        Some(area) if owner && (1..=OWNER_AREA_CM2_MAX).contains(&area) => {}
        None if !owner => {}
        _ => return Err(MembershipRefusal::Area),
    }
    let representative = membership.kind == MembershipKind::Representative;
    if representative != matches!(membership.basis, MembershipBasis::Elected | MembershipBasis::Office) {
        return Err(MembershipRefusal::Basis);
    }
    if !membership.represents.is_empty() && membership.basis != MembershipBasis::Elected {
        return Err(MembershipRefusal::Represents);
    }
    let belongs = |other: &Membership| {
        other.resident == membership.resident
            && matches!(other.kind, MembershipKind::Villager | MembershipKind::Resident)
            && other.is_valid_on(membership.from)
    };
    let is_member = |other: &Membership| other.kind == MembershipKind::Collective && other.is_valid_on(membership.from);
    if (representative && !others.iter().any(belongs))
        || (membership.kind == MembershipKind::CollectiveRep && !others.iter().any(is_member))
    {
        return Err(MembershipRefusal::NotOfPlace);
    }
    if membership.until.is_some_and(|until| until < membership.from) {
        return Err(MembershipRefusal::EndsBeforeItBegins { from: membership.from });
    }
    let same = |other: &&Membership| {
        other.resident == membership.resident && other.kind == membership.kind && other.overlaps(&membership)
    };
    match others.iter().find(same) {
        Some(other) if !owner => Err(MembershipRefusal::Already { from: other.from }),
        _ => Ok(membership),
    }
}

/// Returns a person's earliest membership as a villager or resident.
pub fn find_earliest_membership(all: &[Membership]) -> Option<&Membership> {
    all.iter()
        .filter(|one| matches!(one.kind, MembershipKind::Villager | MembershipKind::Resident))
        .min_by_key(|one| (one.from, one.id))
}

impl Membership {
    /// A move with the day of an earlier move corrects that. So does a move on the day on which she was entered.
    pub fn is_corrected_by_move_on(&self, day: Day, all: &[Self], today: Day) -> bool {
        let has_moved = all.iter().any(|earlier| earlier.kind == self.kind && earlier.until == Some(day.plus_days(-1)));
        self.from == day && (has_moved || day == today)
    }

    pub fn is_valid_on(&self, day: Day) -> bool {
        self.from <= day && self.until.is_none_or(|until| day <= until)
    }

    pub(super) fn overlaps(&self, other: &Self) -> bool {
        self.until.is_none_or(|until| other.from <= until) && other.until.is_none_or(|until| self.from <= until)
    }

    /// Joins the ids of the represented households with commas, for storage in one column.
    pub fn represented_household_ids_csv(&self) -> String {
        let ids: Vec<String> = self.represents.iter().map(ToString::to_string).collect();
        ids.join(",")
    }

    /// Corrects the start date of the membership found by `find_earliest_membership`. Voter lists already frozen for a
    /// meeting are not affected.
    pub fn correct_start_date(&self, from: Day, today: Day) -> Result<Self, MembershipRefusal> {
        let latest = self.until.map_or(today, |until| until.min(today));
        if from > latest { Err(MembershipRefusal::SinceTooLate { latest }) } else { Ok(Self { from, ..self.clone() }) }
    }

    /// Ends the membership on `until`. Earlier votes remain valid.
    pub fn end(&self, until: Day) -> Result<Self, MembershipRefusal> {
        // A fixed-term membership may end early.
        if let Some(last) = self.until
            && last <= until
        {
            return Err(MembershipRefusal::Ended { until: last });
        }
        if until < self.from {
            return Err(MembershipRefusal::EndsBeforeItBegins { from: self.from });
        }
        Ok(Self { until: Some(until), ..self.clone() })
    }
}

never_waits!(Membership);

impl Auditable for Membership {
    const NOUN: EntityKind = EntityKind::Membership;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        Vec::new()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_enum("kind", self.kind);
        sheet.write_id("place", self.place);
        sheet.write_day("from", self.from);
        sheet.write_optional_day("until", self.until);
        sheet.write_enum("basis", self.basis);
        // Household and ownership data is personal. The audit log stores it as salted hashes, so that it can be erased
        // with the person.
        sheet.write_text_digest("resident", &self.resident.to_string());
        sheet.write_optional_text_digest("household", self.household.map(|id| id.to_string()).as_deref());
        sheet.write_optional_text_digest("area_cm2", self.area_cm2.map(|area| area.to_string()).as_deref());
        let represents = self.represented_household_ids_csv();
        sheet.write_optional_text_digest("represents", (!represents.is_empty()).then_some(represents.as_str()));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn day(text: &str) -> Day {
        Day::parse(text).unwrap()
    }
    fn place(n: u128) -> PlaceId {
        PlaceId::from(Uuid::from_u128(n))
    }
    fn membership(n: u128, resident: u128, kind: MembershipKind) -> Membership {
        Membership {
            id: MembershipId::from(Uuid::from_u128(n)),
            resident: ResidentId::from(Uuid::from_u128(resident)),
            kind,
            place: place(1),
            household: Some(HouseholdId::from(Uuid::from_u128(7))),
            area_cm2: (kind == MembershipKind::Owner).then_some(900_000),
            from: day("2026-01-01"),
            until: None,
            basis: if kind == MembershipKind::Representative {
                MembershipBasis::Elected
            } else {
                MembershipBasis::Register
            },
            represents: Vec::new(),
            version: 1,
        }
    }

    #[test]
    fn a_membership_counts_on_its_last_day_and_not_on_the_next() {
        let here = membership(1, 1, MembershipKind::Villager).end(day("2026-04-12")).unwrap();
        assert!(here.is_valid_on(day("2026-04-12")) && !here.is_valid_on(day("2026-04-13")));
        assert!(here.end(day("2026-05-01")).is_err());
    }

    #[test]
    fn an_owner_may_hold_several_homes() {
        let (a, b) = (membership(1, 1, MembershipKind::Owner), membership(2, 1, MembershipKind::Owner));
        assert!(validate_new_membership(b, &[a]).is_ok());
    }

    #[test]
    fn an_area_is_read_and_written_exactly() {
        for (typed, area, words) in [
            ("89.5", 895_000, "89.5"),
            ("８９．５平方米", 895_000, "89.5"),
            ("120", 1_200_000, "120"),
            ("0.0001", 1, "0.0001"),
            ("100000", OWNER_AREA_CM2_MAX, "100000"),
        ] {
            assert_eq!(parse_area(typed), Some(area), "{typed}");
            assert_eq!(format_area(area), words);
        }
        assert_eq!(
            (parse_area_allowing_zero("0"), parse_area_allowing_zero("100000.0001")),
            (Some(0), Some(OWNER_AREA_CM2_MAX + 1))
        );
        for wrong in ["", "0", "89,5", "-1", "1.23456", "100000.0001", "3亩", "很大", "999999999999999999999"] {
            assert_eq!(parse_area(wrong), None, "{wrong}");
        }
    }

    #[test]
    fn an_area_belongs_to_owners_alone() {
        let owner = membership(1, 1, MembershipKind::Owner);
        assert_eq!(
            validate_new_membership(Membership { area_cm2: None, ..owner.clone() }, &[]),
            Err(MembershipRefusal::Area)
        );
        assert_eq!(
            validate_new_membership(Membership { area_cm2: Some(0), ..owner }, &[]),
            Err(MembershipRefusal::Area)
        );
        let villager = Membership { area_cm2: Some(1), ..membership(1, 1, MembershipKind::Villager) };
        assert_eq!(validate_new_membership(villager, &[]), Err(MembershipRefusal::Area));
    }

    #[test]
    fn nobody_is_the_same_thing_twice_at_a_time() {
        let first = membership(1, 1, MembershipKind::Villager);
        let second = membership(2, 1, MembershipKind::Villager);
        assert!(matches!(
            validate_new_membership(second.clone(), std::slice::from_ref(&first)),
            Err(MembershipRefusal::Already { .. })
        ));
        let ended = first.end(day("2026-03-31")).unwrap();
        let later = Membership { from: day("2026-04-01"), ..second };
        assert!(validate_new_membership(later, &[ended]).is_ok());
    }
}

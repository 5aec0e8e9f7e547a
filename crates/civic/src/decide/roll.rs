//! Rolls (voter lists): who is eligible at one meeting, frozen as ids and weights. A roll holds no names.

use super::meeting::{Meeting, MeetingKind};
use crate::decide::steps::MeetingStep;
use crate::id::{HouseholdId, MatterId, MeetingId, ResidentId, RollId};
use crate::persons::{ErasurePolicy, HasPersonalData, PersonalDataColumns, PersonalDataKind, RetentionPeriod};
use crate::record::{AuditFieldWriter, Auditable, EntityKind, SealHash};
use crate::refusals;
use crate::rules::VoteCountingMode;
use crate::steps::Steps;
use crate::time::{Day, Timestamp};
use crate::token::StrEnum;
use crate::wait::never_waits;
use sha2::{Digest, Sha256};
use std::collections::{BTreeMap, BTreeSet};
use uuid::Uuid;

/// Maximum number of entries on one roll; more than the adults of the largest village.
pub const VOTER_REGISTER_ENTRIES_MAX: usize = 30_000;

/// A voting weight: a number of persons, households or owners, and the area that they own if area counts (otherwise 0).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct VoteWeight {
    /// The number of persons, households or owners.
    pub units: i64,
    /// The owned area, in square centimetres.
    pub area_cm2: i64,
}

impl VoteWeight {
    /// A weight without area.
    pub const fn from_voter_count(units: i64) -> Self {
        Self { units, area_cm2: 0 }
    }
    pub const fn plus(self, other: Self) -> Self {
        Self { units: self.units.saturating_add(other.units), area_cm2: self.area_cm2.saturating_add(other.area_cm2) }
    }
    /// The difference; may be negative.
    pub const fn minus(self, other: Self) -> Self {
        Self { units: self.units.saturating_sub(other.units), area_cm2: self.area_cm2.saturating_sub(other.area_cm2) }
    }
}

/// The frozen list of who is eligible to vote at one meeting.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct VoterRegister {
    pub id: RollId,
    pub meeting: MeetingId,
    /// The matters on the meeting's agenda.
    pub matters: Vec<MatterId>,
    /// Whether each entry is a person, a household or an owner.
    pub mode: VoteCountingMode,
    /// The day of the meeting, on which eligibility is checked.
    pub day: Day,
    /// The number of entries and their total area.
    pub size: VoteWeight,
    /// SHA-256 over mode, day and rows, to detect tampering.
    pub digest: [u8; 32],
    pub frozen_at: Timestamp,
}

impl HasPersonalData for VoterRegister {
    fn persons() -> Vec<PersonalDataColumns> {
        vec![
            PersonalDataColumns::new(
                PersonalDataKind::Roll,
                "roll_row.unit_id",
                RetentionPeriod::Files,
                "to prove who could vote at one meeting",
            )
            .with_erasure_policy(ErasurePolicy::Stays),
        ]
    }
}

/// One entry on a roll: a household or a resident.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct VoterRegisterRow {
    /// The household's or the resident's id.
    pub unit: Uuid,
    /// The entry's weight: 1, or the square centimetres owned if votes are weighted by area.
    pub weight: i64,
}

impl VoterRegisterRow {
    /// This entry's voting weight in a roll of the given mode.
    pub const fn to_vote_weight(&self, mode: VoteCountingMode) -> VoteWeight {
        match mode {
            VoteCountingMode::Area => VoteWeight { units: 1, area_cm2: self.weight },
            VoteCountingMode::Person | VoteCountingMode::Household => VoteWeight::from_voter_count(1),
        }
    }
}

/// A membership that may put a resident on a voter list (roll), with that resident's data. Ended memberships are
/// included, so that a household whose members have all left is reported as excluded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PotentialVoter {
    pub resident: ResidentId,
    pub household: Option<HouseholdId>,
    /// The day from which the resident is an adult.
    pub adult_from: Day,
    /// The area that the resident owns.
    pub area_cm2: Option<i64>,
    /// First day of the membership.
    pub from: Day,
    /// Last day of the membership; `None` if open-ended.
    pub until: Option<Day>,
}

/// Why a household or resident is not on the voter list (roll). Shown when the list is drawn up, so that a forgotten
/// household is found before the notice goes out.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum VoterExclusionReason {
    /// All members of the household have left.
    AllGone,
    /// No member is an adult on the day of the meeting.
    NoAdult,
}

/// A meeting's fixed voter list (roll), with its entries and the excluded households or residents.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FrozenVoterRegister {
    pub roll: VoterRegister,
    /// The roll's entries, ordered by household or resident id.
    pub rows: Vec<VoterRegisterRow>,
    /// Excluded households or residents, with the reason.
    pub left_out: Vec<(Uuid, VoterExclusionReason)>,
}

refusals! {
    #[derive(Copy)]
    pub enum VoterRegisterRefusal {
        /// An informal meeting (talk) has no voter list.
        Talk => Conflict("refusal-roll-talk"),
        /// The meeting has no day yet, or is over.
        NotConvened => Conflict("refusal-roll-not-convened"),
        /// The voter list would be empty.
        Empty => Conflict("refusal-roll-empty"),
        /// All memberships begin after the day of the meeting.
        Later { day: Day } => Conflict("refusal-roll-later").values(day),
        /// The roll would have more than [`VOTER_REGISTER_ENTRIES_MAX`] entries.
        TooLarge => Conflict("refusal-roll-too-large").values(max = VOTER_REGISTER_ENTRIES_MAX),
        /// A collective has more than twenty representatives (Collective Organisations Law art. 28).
        FewRepresentatives => Conflict("refusal-roll-few-representatives"),
        /// Some owners have no area entered, so their share cannot be computed.
        AreaMissing { owners: i64 } => Conflict("refusal-roll-area-missing").values(owners),
    }
}

/// Ends the seat of each representative who does not belong to the place on `day`, even if nobody recorded the seat's
/// end.
/// `belonging` are the memberships of the place's villagers or residents.
pub fn end_departed_representative_seats(
    representatives: Vec<PotentialVoter>,
    belonging: &[PotentialVoter],
    day: Day,
) -> Vec<PotentialVoter> {
    let holds = |one: &&PotentialVoter| one.from <= day && one.until.is_none_or(|until| day <= until);
    let here: BTreeSet<ResidentId> = belonging.iter().filter(holds).map(|one| one.resident).collect();
    let gone = Some(day.plus_days(-1));
    // Departed representatives stay in the list with an end date, so that they are reported as excluded.
    let ended =
        |one: PotentialVoter| if here.contains(&one.resident) { one } else { PotentialVoter { until: gone, ..one } };
    representatives.into_iter().map(ended).collect()
}

/// Draws up the fixed voter list (roll) of a convened meeting: who is eligible on its day. A different day needs a new
/// list, since somebody may have come of age.
pub fn freeze_voter_register(
    meeting: &Meeting,
    candidates: &[PotentialVoter],
    id: RollId,
    now: Timestamp,
) -> Result<(Meeting, FrozenVoterRegister), VoterRegisterRefusal> {
    let MeetingKind::Formal { mode, .. } = meeting.sort else { return Err(VoterRegisterRefusal::Talk) };
    let Some(day) = meeting.held_on.filter(|_| meeting.allows(MeetingStep::Freeze)) else {
        return Err(VoterRegisterRefusal::NotConvened);
    };
    let mut found: BTreeMap<Uuid, i64> = BTreeMap::new();
    let mut out: BTreeMap<Uuid, VoterExclusionReason> = BTreeMap::new();
    let mut without_area: BTreeSet<Uuid> = BTreeSet::new();
    for candidate in candidates {
        let unit = match mode {
            // A resident without a household cannot represent one (Villagers' Committees Law art. 26: 户的代表).
            VoteCountingMode::Household => candidate.household.map(|household| household.uuid()),
            VoteCountingMode::Person | VoteCountingMode::Area => Some(candidate.resident.uuid()),
        };
        let Some(unit) = unit else { continue };
        let member = candidate.from <= day && candidate.until.is_none_or(|until| day <= until);
        // Only adults on the day of the meeting count (art. 26: 十八周岁以上). An owner counts at any age: omitting a
        // child's home would inflate the shares of the others (Civil Code art. 278), and a guardian acts for the
        // child.
        let adult = mode == VoteCountingMode::Area || candidate.adult_from <= day;
        if member && adult {
            let weight = found.entry(unit).or_insert(0);
            match (mode, candidate.area_cm2) {
                (VoteCountingMode::Person | VoteCountingMode::Household, _) => *weight = 1,
                // An owner of several flats counts once, with the total area.
                (VoteCountingMode::Area, Some(area)) if area > 0 => *weight = weight.saturating_add(area),
                (VoteCountingMode::Area, _) => {
                    without_area.insert(unit);
                }
            }
        } else {
            let why = if member { VoterExclusionReason::NoAdult } else { VoterExclusionReason::AllGone };
            let known = out.entry(unit).or_insert(why);
            if why == VoterExclusionReason::NoAdult {
                *known = why;
            }
        }
    }
    if !without_area.is_empty() {
        return Err(VoterRegisterRefusal::AreaMissing {
            owners: i64::try_from(without_area.len()).unwrap_or(i64::MAX),
        });
    }
    if found.is_empty() {
        let first = candidates.iter().map(|one| one.from).min().filter(|first| *first > day);
        return Err(first.map_or(VoterRegisterRefusal::Empty, |day| VoterRegisterRefusal::Later { day }));
    }
    if meeting.sort.deciding_body() == Some(crate::rules::DecisionBody::CollectiveReps) && found.len() <= 20 {
        return Err(VoterRegisterRefusal::FewRepresentatives);
    }
    if found.len() > VOTER_REGISTER_ENTRIES_MAX {
        return Err(VoterRegisterRefusal::TooLarge);
    }
    let left_out = out.into_iter().filter(|(unit, _)| !found.contains_key(unit)).collect();
    let rows: Vec<VoterRegisterRow> =
        found.into_iter().map(|(unit, weight)| VoterRegisterRow { unit, weight }).collect();
    let size = rows.iter().fold(VoteWeight::default(), |sum, row| sum.plus(row.to_vote_weight(mode)));
    let roll = VoterRegister {
        id,
        meeting: meeting.id,
        matters: meeting.matters.clone(),
        mode,
        day,
        size,
        digest: compute_voter_register_digest(mode, day, &rows),
        frozen_at: now,
    };
    let meeting = Meeting { roll: Some(id), ..meeting.clone() };
    Ok((meeting, FrozenVoterRegister { roll, rows, left_out }))
}

/// The digest that represents a roll's rows in the audit log. Independent of row order.
pub fn compute_voter_register_digest(mode: VoteCountingMode, day: Day, rows: &[VoterRegisterRow]) -> [u8; 32] {
    let mut rows = rows.to_vec();
    rows.sort_unstable();
    let mut hasher = Sha256::new();
    hasher.update(b"wugong.roll.1\0");
    hasher.update(mode.as_str().as_bytes());
    hasher.update(day.to_string().as_bytes());
    for row in &rows {
        hasher.update(row.unit.as_bytes());
        hasher.update(row.weight.to_be_bytes());
    }
    hasher.finalize().into()
}

impl VoterRegister {
    /// Whether these rows are the ones that were frozen.
    pub fn matches_frozen_rows(&self, rows: &[VoterRegisterRow]) -> bool {
        compute_voter_register_digest(self.mode, self.day, rows) == self.digest
    }
}

never_waits!(VoterRegister);

impl Auditable for VoterRegister {
    const NOUN: EntityKind = EntityKind::Roll;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        self.matters.clone()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_id("meeting", self.meeting);
        sheet.write_enum("mode", self.mode);
        sheet.write_day("day", self.day);
        sheet.write_int("units", self.size.units);
        sheet.write_int("area_cm2", self.size.area_cm2);
        sheet.write_salted_str("digest", &SealHash(self.digest).to_hex());
        sheet.write_timestamp("frozen_at", self.frozen_at);
    }
}

#[cfg(test)]
mod tests {
    use super::super::trial::{draft_formal_meeting, fixed_now, parse_day, test_id};
    use super::*;
    use crate::decide::meeting::MeetingState;
    use crate::rules::DecisionBody;

    fn candidate(resident: u128, household: Option<u128>) -> PotentialVoter {
        PotentialVoter {
            resident: test_id(resident),
            household: household.map(test_id),
            adult_from: parse_day("2000-01-01"),
            area_cm2: None,
            from: parse_day("2020-01-01"),
            until: None,
        }
    }

    fn convened(mode: VoteCountingMode) -> Meeting {
        let body =
            if mode == VoteCountingMode::Area { DecisionBody::OwnersAssembly } else { DecisionBody::GroupMeeting };
        Meeting {
            state: MeetingState::Convened,
            held_on: Some(parse_day("2026-04-12")),
            ..draft_formal_meeting(body, mode)
        }
    }

    #[test]
    fn a_household_stands_once_however_many_of_it_are_of_age() {
        let all = [candidate(1, Some(100)), candidate(2, Some(100)), candidate(3, Some(101)), candidate(4, None)];
        let (meeting, frozen) =
            freeze_voter_register(&convened(VoteCountingMode::Household), &all, test_id(9), fixed_now()).unwrap();
        assert_eq!(frozen.roll.size, VoteWeight::from_voter_count(2));
        assert_eq!(meeting.roll, Some(frozen.roll.id));
        let (_, by_person) =
            freeze_voter_register(&convened(VoteCountingMode::Person), &all, test_id(9), fixed_now()).unwrap();
        assert_eq!(by_person.roll.size, VoteWeight::from_voter_count(4));
    }

    #[test]
    fn who_comes_of_age_on_the_day_of_the_meeting_counts_and_a_day_later_does_not() {
        let mut young = candidate(1, Some(100));
        let older = candidate(2, Some(101));
        young.adult_from = parse_day("2026-04-12");
        assert_eq!(
            freeze_voter_register(&convened(VoteCountingMode::Person), &[young, older], test_id(9), fixed_now())
                .unwrap()
                .1
                .roll
                .size
                .units,
            2
        );
        young.adult_from = parse_day("2026-04-13");
        let (_, frozen) =
            freeze_voter_register(&convened(VoteCountingMode::Household), &[young, older], test_id(9), fixed_now())
                .unwrap();
        assert_eq!(frozen.roll.size.units, 1);
        assert_eq!(frozen.left_out, [(Uuid::from_u128(100), VoterExclusionReason::NoAdult)]);
    }

    #[test]
    fn a_household_whose_members_are_all_gone_is_left_out_by_name() {
        let mut gone = candidate(1, Some(100));
        gone.until = Some(parse_day("2026-04-11"));
        let (_, frozen) = freeze_voter_register(
            &convened(VoteCountingMode::Household),
            &[gone, candidate(2, Some(101))],
            test_id(9),
            fixed_now(),
        )
        .unwrap();
        assert_eq!(frozen.left_out, [(Uuid::from_u128(100), VoterExclusionReason::AllGone)]);
        gone.until = Some(parse_day("2026-04-12"));
        let (_, frozen) = freeze_voter_register(
            &convened(VoteCountingMode::Household),
            &[gone, candidate(2, Some(101))],
            test_id(9),
            fixed_now(),
        )
        .unwrap();
        assert_eq!(frozen.left_out, []);
        assert_eq!(frozen.roll.size.units, 2);
    }

    #[test]
    fn an_owner_of_two_flats_is_one_owner_with_both_areas() {
        let owner = |resident, area| PotentialVoter { area_cm2: area, ..candidate(resident, None) };
        let all = [owner(1, Some(800_000)), owner(1, Some(200_000)), owner(2, Some(900_000))];
        let (_, frozen) =
            freeze_voter_register(&convened(VoteCountingMode::Area), &all, test_id(9), fixed_now()).unwrap();
        assert_eq!(frozen.roll.size, VoteWeight { units: 2, area_cm2: 1_900_000 });
        let child = PotentialVoter { adult_from: parse_day("2040-01-01"), ..owner(4, Some(100_000)) };
        let (_, with_child) =
            freeze_voter_register(&convened(VoteCountingMode::Area), &[all[0], child], test_id(9), fixed_now())
                .unwrap();
        assert_eq!(with_child.roll.size, VoteWeight { units: 2, area_cm2: 900_000 });
        let refusal = freeze_voter_register(
            &convened(VoteCountingMode::Area),
            &[all[0], owner(3, None)],
            test_id(9),
            fixed_now(),
        )
        .unwrap_err();
        assert_eq!(refusal, VoterRegisterRefusal::AreaMissing { owners: 1 });
    }

    #[test]
    fn a_representative_who_moved_away_is_left_out_and_shown() {
        let seats = vec![candidate(1, None), candidate(2, None)];
        let moved = PotentialVoter { until: Some(parse_day("2026-04-11")), ..candidate(2, Some(100)) };
        let belonging = [candidate(1, Some(100)), moved];
        let seats = end_departed_representative_seats(seats, &belonging, parse_day("2026-04-12"));
        let meeting = Meeting {
            state: MeetingState::Convened,
            held_on: Some(parse_day("2026-04-12")),
            ..draft_formal_meeting(DecisionBody::VillagersReps, VoteCountingMode::Person)
        };
        let (_, frozen) = freeze_voter_register(&meeting, &seats, test_id(9), fixed_now()).unwrap();
        assert_eq!(frozen.roll.size, VoteWeight::from_voter_count(1));
        assert_eq!(frozen.left_out, [(Uuid::from_u128(2), VoterExclusionReason::AllGone)]);
        let last_day = end_departed_representative_seats(vec![candidate(2, None)], &belonging, parse_day("2026-04-11"));
        assert_eq!(last_day[0].until, None);
    }

    #[test]
    fn an_edited_roll_shows_and_its_order_does_not_matter() {
        let all: Vec<PotentialVoter> = (1..=48).map(|n| candidate(n, Some(100 + n))).collect();
        let (_, frozen) =
            freeze_voter_register(&convened(VoteCountingMode::Household), &all, test_id(9), fixed_now()).unwrap();
        let mut rows = frozen.rows.clone();
        rows.reverse();
        assert!(frozen.roll.matches_frozen_rows(&rows));
        rows.pop();
        assert!(!frozen.roll.matches_frozen_rows(&rows));
    }

    #[test]
    fn a_talk_a_draft_and_an_empty_village_have_no_roll() {
        let meeting = Meeting { state: MeetingState::Draft, ..convened(VoteCountingMode::Person) };
        assert_eq!(
            freeze_voter_register(&meeting, &[], test_id(9), fixed_now()).unwrap_err(),
            VoterRegisterRefusal::NotConvened
        );
        assert_eq!(
            freeze_voter_register(&convened(VoteCountingMode::Person), &[], test_id(9), fixed_now()).unwrap_err(),
            VoterRegisterRefusal::Empty
        );
        let talk = super::super::trial::draft_informal_yard_meeting();
        assert_eq!(freeze_voter_register(&talk, &[], test_id(9), fixed_now()).unwrap_err(), VoterRegisterRefusal::Talk);
    }
}

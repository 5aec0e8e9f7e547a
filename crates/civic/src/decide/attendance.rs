//! Attendance at formal meetings: who attends for each voting unit (household or resident) on the voter list (roll),
//! and whether the quorum is met.

use super::convocation::write_rule_audit_field;
use super::meeting::{Meeting, MeetingKind, MeetingState};
use super::roll::{VoteWeight, VoterRegister, VoterRegisterRow};
use crate::decide::steps::MeetingStep;
use crate::id::{AttendanceId, HouseholdId, MatterId, MeetingId, ResidentId, RollId};
use crate::persons::{ErasurePolicy, HasPersonalData, PersonalDataColumns, PersonalDataKind, RetentionPeriod};
use crate::record::{AuditFieldWriter, Auditable, EntityKind};
use crate::refusals;
use crate::rules::{
    DecisionBody, ProxyRule, Quorum, RuleRef, RulesInForce, ValueWithRuleRef, VoteCountingMode, VoteShareMeasure,
};
use crate::steps::Steps;
use crate::str_enum;
use crate::time::{Day, Timestamp};
use crate::wait::never_waits;
use uuid::Uuid;

str_enum! {
    /// On whose behalf a person attends.
    pub enum AttendingOnBehalfOf = "capacity" {
        /// The person attends for themselves, or for their own household.
        Own = "own",
        /// The person attends as a proxy for a household member who authorised them in writing.
        Mandate = "mandate",
    }
    /// Whether a person attends in person or online.
    pub enum AttendanceMode = "presence" {
        /// In person.
        There = "there",
        /// Remotely, where a rule allows it.
        Online = "online",
    }
    pub enum AttendanceState = "attendance-state" {
        /// Currently present.
        There = "there",
        /// Came and left before the end.
        Left = "left",
        /// The attendance was entered by mistake and is not counted.
        Mistaken = "mistaken",
    }
}

/// The attendance of one voting unit (household or resident) on the meeting's voter list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Attendance {
    pub id: AttendanceId,
    pub meeting: MeetingId,
    pub roll: RollId,
    /// The matters on the meeting's agenda.
    pub matters: Vec<MatterId>,
    /// Id of the household or resident on the meeting's voter list.
    pub unit: Uuid,
    /// The attendee. `None` means that the organiser marked an unnamed adult of the household.
    pub resident: Option<ResidentId>,
    pub capacity: AttendingOnBehalfOf,
    pub presence: AttendanceMode,
    pub state: AttendanceState,
    /// Arrival time; `None` for a meeting recorded on paper.
    pub came_at: Option<Timestamp>,
    /// Departure time; `None` for a meeting recorded on paper.
    pub left_at: Option<Timestamp>,
    /// The rule, if any, that allows the proxy or the remote attendance.
    pub rule: Option<RuleRef>,
    pub recorded_at: Timestamp,
    pub version: i64,
}

impl HasPersonalData for Attendance {
    fn persons() -> Vec<PersonalDataColumns> {
        vec![
            PersonalDataColumns::new(
                PersonalDataKind::Attendance,
                "attendance.resident_id",
                RetentionPeriod::Files,
                "to prove the quorum of one meeting",
            )
            .with_erasure_policy(ErasurePolicy::Stays),
            PersonalDataColumns::new(
                PersonalDataKind::Represented,
                "attendance.unit_id",
                RetentionPeriod::Files,
                "to count each unit once",
            )
            .with_erasure_policy(ErasurePolicy::Stays),
        ]
    }
}

/// An entry on the meeting's roll (list of eligible voters), together with its household.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct VoterRegisterEntry {
    pub row: VoterRegisterRow,
    /// The voting household itself when votes count by household; otherwise the voter's household, if any.
    pub household: Option<HouseholdId>,
}

/// A person who wants to sign in to a meeting.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Attendee {
    /// `None` stands for an unnamed adult of `household`.
    pub resident: Option<ResidentId>,
    pub household: Option<HouseholdId>,
    /// The day on which the person comes of age.
    pub adult_from: Day,
    /// Whether the person has a written authorisation to act as a proxy.
    pub mandate: bool,
    pub presence: AttendanceMode,
}

refusals! {
    pub enum AttendanceRefusal {
        /// The meeting is not open.
        NotOpen { state: MeetingState } => Conflict("refusal-attendance-not-open").values(state),
        /// The household or resident is not on the voter list (roll), or the list belongs to another meeting.
        NotOnRoll => Invalid("refusal-attendance-not-on-roll").field("unit"),
        /// The household or resident is already marked present.
        AlreadyThere => Conflict("refusal-attendance-already-there").field("unit"),
        /// The proxy is not a member of the household.
        NotOfHousehold { rule: Option<RuleRef> } => Invalid("refusal-attendance-not-of-household").field("resident").rule(rule),
        /// The attendee is under age on the day of the meeting.
        NotAdult { adult_from: Day } => Invalid("refusal-attendance-not-adult").field("resident").values(day = adult_from),
        /// This meeting allows no proxies.
        NobodyStandsIn { rule: Option<RuleRef> } => Invalid("refusal-attendance-nobody-stands-in").field("resident").rule(rule),
        /// The proxy has no written authorisation.
        NoMandate { rule: Option<RuleRef> } => Invalid("refusal-attendance-no-mandate").field("mandate").rule(rule),
        /// Remote attendance is not allowed. `rule` forbids it, or requires people to be present.
        NotOnline { rule: Option<RuleRef> } => Invalid("refusal-attendance-not-online").field("presence").rule(rule),
        /// The attendance's state does not allow this change.
        State { state: AttendanceState } => Conflict("refusal-attendance-state").values(state),
    }
}

/// Records the attendance of a voting household or resident. `seat` is `None` if they are not on the voter list.
/// `before` is their earlier attendance: one marked as a mistake is reused, and one still present is refused. `rules`
/// are those in force on the day of the meeting.
#[expect(clippy::too_many_arguments, reason = "every fact that decides who may sit is named")]
pub fn record_attendance(
    meeting: &Meeting,
    roll: &VoterRegister,
    seat: Option<VoterRegisterEntry>,
    comer: Attendee,
    before: Option<&Attendance>,
    rules: &RulesInForce<'_>,
    id: AttendanceId,
    now: Timestamp,
) -> Result<Attendance, AttendanceRefusal> {
    let MeetingKind::Formal { body, mode } = meeting.sort else {
        return Err(AttendanceRefusal::NotOpen { state: meeting.state });
    };
    if !meeting.allows(MeetingStep::Attend) {
        return Err(AttendanceRefusal::NotOpen { state: meeting.state });
    }
    let Some(seat) = seat.filter(|_| meeting.roll == Some(roll.id)) else {
        return Err(AttendanceRefusal::NotOnRoll);
    };
    if before.is_some_and(|b| b.state == AttendanceState::There) {
        return Err(AttendanceRefusal::AlreadyThere);
    }
    let (who, stand_in_rule) = rules.proxy_rule(body, mode);
    let same_household = seat.household.is_some() && comer.household == seat.household;
    let own = mode != VoteCountingMode::Household && comer.resident.is_some_and(|who| who.uuid() == seat.row.unit);
    let mut rule = None;
    let mut capacity = AttendingOnBehalfOf::Own;
    if !own {
        rule.clone_from(&stand_in_rule);
        if mode != VoteCountingMode::Household && who == ProxyRule::Nobody {
            return Err(AttendanceRefusal::NobodyStandsIn { rule });
        }
        // Only a member of a household may represent it (Villagers' Committees Law art. 26, 32).
        if !same_household {
            return Err(AttendanceRefusal::NotOfHousehold { rule });
        }
        if who == ProxyRule::HouseholdInWriting && !comer.mandate {
            return Err(AttendanceRefusal::NoMandate { rule });
        }
        if mode != VoteCountingMode::Household {
            capacity = AttendingOnBehalfOf::Mandate;
        }
    }
    // Refuse a minor, except at an owners' meeting: there a guardian acts for an owner who is a minor (Civil Code art.
    // 34), and the attendance is recorded in the owner's name.
    if comer.adult_from > roll.day && mode != VoteCountingMode::Area {
        return Err(AttendanceRefusal::NotAdult { adult_from: comer.adult_from });
    }
    if comer.presence == AttendanceMode::Online {
        rule = rule.or(Some(require_online_attendance_rule(rules, body, mode)?));
    }
    Ok(Attendance {
        id: before.map_or(id, |b| b.id),
        meeting: meeting.id,
        roll: roll.id,
        matters: meeting.matters.clone(),
        unit: seat.row.unit,
        resident: comer.resident,
        capacity,
        presence: comer.presence,
        state: AttendanceState::There,
        came_at: (!meeting.on_paper).then_some(now),
        left_at: None,
        rule,
        recorded_at: now,
        version: before.map_or(1, |b| b.version),
    })
}

/// The rule that lets members of this body take part online (Collective Organisations Law art. 27).
pub fn require_online_attendance_rule(
    rules: &RulesInForce<'_>,
    body: DecisionBody,
    mode: VoteCountingMode,
) -> Result<RuleRef, AttendanceRefusal> {
    match rules.allows_online_participation(body) {
        Some(online) if online.value => Ok(online.rule),
        other => {
            let rule = other.map(|r| r.rule).or_else(|| rules.quorum(body, mode).ok().map(|r| r.rule));
            Err(AttendanceRefusal::NotOnline { rule })
        }
    }
}

/// Records that the attendee left early. They still count as having come.
pub fn record_departure(
    meeting: &Meeting,
    attendance: &Attendance,
    now: Timestamp,
) -> Result<Attendance, AttendanceRefusal> {
    check_attendance_changeable(meeting, attendance, &[AttendanceState::There])?;
    let left_at = (!meeting.on_paper).then_some(now);
    Ok(Attendance { state: AttendanceState::Left, left_at, ..attendance.clone() })
}

/// Marks an attendance as entered by mistake. It stays in the audit log but is not counted.
pub fn mark_entered_by_mistake(meeting: &Meeting, attendance: &Attendance) -> Result<Attendance, AttendanceRefusal> {
    check_attendance_changeable(meeting, attendance, &[AttendanceState::There, AttendanceState::Left])?;
    Ok(Attendance { state: AttendanceState::Mistaken, ..attendance.clone() })
}

fn check_attendance_changeable(
    meeting: &Meeting,
    attendance: &Attendance,
    states: &[AttendanceState],
) -> Result<(), AttendanceRefusal> {
    if !meeting.allows(MeetingStep::Attend) {
        return Err(AttendanceRefusal::NotOpen { state: meeting.state });
    }
    if !states.contains(&attendance.state) {
        return Err(AttendanceRefusal::State { state: attendance.state });
    }
    Ok(())
}

/// Attendance totals compared with the quorum. See `docs/reference/meetings.md`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct QuorumHeadcount {
    /// Total voting weight of everyone on the roll (list of eligible voters).
    pub roll: VoteWeight,
    /// Voting weight of everyone who came, including people who left early.
    pub came: VoteWeight,
    /// Voting weight of everyone currently present.
    pub there: VoteWeight,
    /// The voting weight needed for the quorum. Its floor area is 0 if only the number of voters counts.
    pub needed: VoteWeight,
    pub quorum: ValueWithRuleRef<Quorum>,
}

impl QuorumHeadcount {
    /// Builds the headcount from totals, for pages that do not load every unit.
    pub fn new(roll: VoteWeight, came: VoteWeight, there: VoteWeight, quorum: ValueWithRuleRef<Quorum>) -> Self {
        let needed = VoteWeight {
            units: quorum.value.fraction.min_count_needed(roll.units),
            area_cm2: match quorum.value.measure {
                VoteShareMeasure::Number => 0,
                VoteShareMeasure::NumberAndArea => quorum.value.fraction.min_count_needed(roll.area_cm2),
            },
        };
        Self { roll, came, there, needed, quorum }
    }

    pub fn from_attendances(
        roll: &VoterRegister,
        rows: &[VoterRegisterRow],
        attendances: &[Attendance],
        quorum: ValueWithRuleRef<Quorum>,
    ) -> Self {
        let sum = |states: &[AttendanceState]| {
            rows.iter()
                .filter(|row| attendances.iter().any(|a| a.unit == row.unit && states.contains(&a.state)))
                .fold(VoteWeight::default(), |sum, row| sum.plus(row.to_vote_weight(roll.mode)))
        };
        let came = sum(&[AttendanceState::There, AttendanceState::Left]);
        Self::new(roll.size, came, sum(&[AttendanceState::There]), quorum)
    }

    /// How many more households or residents must attend to reach the quorum; 0 if enough are present.
    pub fn voters_missing_for_quorum(&self) -> i64 {
        self.needed.units.saturating_sub(self.there.units).max(0)
    }

    /// Whether the attendees currently present meet the quorum.
    pub fn has_quorum(&self) -> bool {
        self.is_quorum_met_by(self.there)
    }

    /// Whether the quorum is met when attendees who left early are counted too.
    pub fn has_quorum_with_early_leavers(&self) -> bool {
        self.is_quorum_met_by(self.came)
    }

    pub(super) fn is_quorum_met_by(&self, n: VoteWeight) -> bool {
        let Quorum { fraction, measure, .. } = self.quorum.value;
        fraction.is_met(n.units, self.roll.units)
            && (measure == VoteShareMeasure::Number || fraction.is_met(n.area_cm2, self.roll.area_cm2))
    }
}

never_waits!(Attendance);

impl Auditable for Attendance {
    const NOUN: EntityKind = EntityKind::Attendance;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        self.matters.clone()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_id("meeting", self.meeting);
        sheet.write_id("roll", self.roll);
        sheet.write_salted_str("unit", &self.unit.to_string());
        sheet.write_salted_str("resident", &self.resident.map(|who| who.to_string()).unwrap_or_default());
        sheet.write_enum("capacity", self.capacity);
        sheet.write_enum("presence", self.presence);
        sheet.write_enum("state", self.state);
        sheet.write_optional_timestamp("came_at", self.came_at);
        sheet.write_optional_timestamp("left_at", self.left_at);
        write_rule_audit_field(sheet, "rule", self.rule.as_ref());
        sheet.write_timestamp("recorded_at", self.recorded_at);
    }
}

#[cfg(test)]
mod tests {
    use super::super::roll;
    use super::super::trial::{
        self, demo_rules_on, draft_formal_meeting, fixed_now, national_rules_on, parse_day, test_id,
    };
    use super::*;
    use crate::refusal::Refuse;
    use crate::rules::DecisionBody;

    const HOUSE: u128 = 100;

    /// An open meeting with a roll of one unit: household 100 or resident 1.
    fn open(body: DecisionBody, mode: VoteCountingMode) -> (Meeting, VoterRegister, VoterRegisterEntry) {
        let unit = if mode == VoteCountingMode::Household { Uuid::from_u128(HOUSE) } else { Uuid::from_u128(1) };
        let row = VoterRegisterRow { unit, weight: 1 };
        let on = parse_day("2026-04-12");
        let meeting = Meeting {
            state: MeetingState::Open,
            held_on: Some(on),
            roll: Some(test_id(5)),
            ..draft_formal_meeting(body, mode)
        };
        let roll = VoterRegister {
            id: test_id(5),
            meeting: meeting.id,
            matters: meeting.matters.clone(),
            mode,
            day: on,
            size: VoteWeight::from_voter_count(1),
            digest: roll::compute_voter_register_digest(mode, on, &[row]),
            frozen_at: fixed_now(),
        };
        (meeting, roll, VoterRegisterEntry { row, household: Some(test_id(HOUSE)) })
    }

    fn comer(resident: u128, household: u128) -> Attendee {
        Attendee {
            resident: Some(test_id(resident)),
            household: Some(test_id(household)),
            adult_from: parse_day("2000-01-01"),
            mandate: false,
            presence: AttendanceMode::There,
        }
    }

    fn sit(
        (meeting, roll, seat): &(Meeting, VoterRegister, VoterRegisterEntry),
        comer: Attendee,
        rules: &RulesInForce<'_>,
    ) -> Result<Attendance, AttendanceRefusal> {
        record_attendance(meeting, roll, Some(*seat), comer, None, rules, test_id(60), fixed_now())
    }

    #[test]
    fn nobody_stands_in_for_a_representative_and_a_guardian_acts_for_an_owner_who_is_a_child() {
        for rules in [national_rules_on("2026-04-12"), demo_rules_on("2026-04-12")] {
            for body in [DecisionBody::VillagersReps, DecisionBody::ResidentsReps] {
                let at = open(body, VoteCountingMode::Person);
                assert!(sit(&at, comer(1, HOUSE), &rules).is_ok());
                let other = Attendee { mandate: true, ..comer(2, HOUSE) };
                assert!(matches!(sit(&at, other, &rules), Err(AttendanceRefusal::NobodyStandsIn { .. })));
            }
        }
        let owner = open(DecisionBody::OwnersAssembly, VoteCountingMode::Area);
        let child = Attendee { adult_from: parse_day("2040-01-01"), ..comer(1, HOUSE) };
        assert!(sit(&owner, child, &national_rules_on("2026-04-12")).is_ok());
        let villager = open(DecisionBody::VillagersAssembly, VoteCountingMode::Person);
        assert!(matches!(
            sit(&villager, child, &national_rules_on("2026-04-12")),
            Err(AttendanceRefusal::NotAdult { .. })
        ));
    }

    #[test]
    fn any_adult_of_the_household_stands_for_it_and_nobody_else() {
        let at = open(DecisionBody::VillagersAssembly, VoteCountingMode::Household);
        let rules = demo_rules_on("2026-04-12");
        for resident in [1, 2, 3] {
            let attendance = sit(&at, comer(resident, HOUSE), &rules).unwrap();
            assert_eq!((attendance.capacity, attendance.unit), (AttendingOnBehalfOf::Own, at.2.row.unit));
        }
        let stranger = sit(&at, comer(4, 101), &rules).unwrap_err();
        assert_eq!(stranger.key(), "refusal-attendance-not-of-household");
        assert_eq!(stranger.rule(), Some("X-VA-stand-in"));
        let nowhere = Attendee { household: None, ..comer(5, 0) };
        assert!(matches!(sit(&at, nowhere, &rules), Err(AttendanceRefusal::NotOfHousehold { .. })));
        assert!(sit(&at, comer(1, HOUSE), &national_rules_on("2026-04-12")).is_ok(), "without any rule it is the same");
    }

    #[test]
    fn who_comes_of_age_on_the_day_stands_in_and_who_does_a_day_later_does_not() {
        let at = open(DecisionBody::VillagersAssembly, VoteCountingMode::Household);
        let young = |adult_from: &str| Attendee { adult_from: parse_day(adult_from), ..comer(1, HOUSE) };
        assert!(sit(&at, young("2026-04-12"), &demo_rules_on("2026-04-12")).is_ok());
        let refusal = sit(&at, young("2026-04-13"), &demo_rules_on("2026-04-12")).unwrap_err();
        assert_eq!(refusal, AttendanceRefusal::NotAdult { adult_from: parse_day("2026-04-13") });
    }

    #[test]
    fn counted_by_person_nobody_stands_in_for_anybody() {
        let at = open(DecisionBody::VillagersAssembly, VoteCountingMode::Person);
        assert!(sit(&at, comer(1, HOUSE), &national_rules_on("2026-04-12")).is_ok());
        let refusal =
            sit(&at, Attendee { mandate: true, ..comer(2, HOUSE) }, &national_rules_on("2026-04-12")).unwrap_err();
        assert!(matches!(refusal, AttendanceRefusal::NobodyStandsIn { .. }));
    }

    #[test]
    fn in_a_collective_a_member_of_the_household_stands_in_with_a_written_mandate_only() {
        let at = open(DecisionBody::CollectiveAssembly, VoteCountingMode::Person);
        let rules = national_rules_on("2026-04-12");
        let with = |comer| Attendee { mandate: true, ..comer };
        assert!(matches!(sit(&at, comer(2, HOUSE), &rules), Err(AttendanceRefusal::NoMandate { .. })));
        assert!(matches!(sit(&at, with(comer(2, 101)), &rules), Err(AttendanceRefusal::NotOfHousehold { .. })));
        let attendance = sit(&at, with(comer(2, HOUSE)), &rules).unwrap();
        assert_eq!(attendance.capacity, AttendingOnBehalfOf::Mandate);
        assert_eq!(attendance.rule.unwrap().id, "R-CO-1-stand-in");
        let young = Attendee { adult_from: parse_day("2030-01-01"), ..with(comer(2, HOUSE)) };
        assert!(matches!(sit(&at, young, &rules), Err(AttendanceRefusal::NotAdult { .. })));
    }

    #[test]
    fn from_afar_one_takes_part_only_where_the_law_says_so() {
        let online = Attendee { presence: AttendanceMode::Online, ..comer(1, HOUSE) };
        let village = open(DecisionBody::VillagersAssembly, VoteCountingMode::Person);
        assert!(matches!(
            sit(&village, online, &national_rules_on("2026-04-12")),
            Err(AttendanceRefusal::NotOnline { rule: Some(_) })
        ));
        let collective = open(DecisionBody::CollectiveAssembly, VoteCountingMode::Person);
        assert_eq!(
            sit(&collective, online, &national_rules_on("2026-04-12")).unwrap().rule.unwrap().id,
            "R-CO-1-online"
        );
    }

    #[test]
    fn a_unit_sits_once_and_an_entry_by_mistake_can_be_put_right() {
        let at = open(DecisionBody::VillagersAssembly, VoteCountingMode::Household);
        let (meeting, roll, seat) = &at;
        let rules = demo_rules_on("2026-04-12");
        let first = sit(&at, comer(1, HOUSE), &rules).unwrap();
        let again = record_attendance(
            meeting,
            roll,
            Some(*seat),
            comer(2, HOUSE),
            Some(&first),
            &rules,
            test_id(61),
            fixed_now(),
        );
        assert_eq!(again, Err(AttendanceRefusal::AlreadyThere));
        let wrong = mark_entered_by_mistake(meeting, &first).unwrap();
        assert!(mark_entered_by_mistake(meeting, &wrong).is_err());
        let right = record_attendance(
            meeting,
            roll,
            Some(*seat),
            comer(2, HOUSE),
            Some(&wrong),
            &rules,
            test_id(61),
            fixed_now(),
        )
        .unwrap();
        assert_eq!((right.id, right.resident), (first.id, Some(test_id(2))));
        let left = record_departure(meeting, &right, fixed_now()).unwrap();
        assert!(record_departure(meeting, &left, fixed_now()).is_err());
        let back = record_attendance(
            meeting,
            roll,
            Some(*seat),
            comer(2, HOUSE),
            Some(&left),
            &rules,
            test_id(61),
            fixed_now(),
        )
        .unwrap();
        assert_eq!((back.state, back.left_at), (AttendanceState::There, None));
    }

    #[test]
    fn nobody_sits_at_a_meeting_that_is_not_open_or_on_another_meetings_roll() {
        let (meeting, roll, seat) = open(DecisionBody::VillagersAssembly, VoteCountingMode::Household);
        let rules = demo_rules_on("2026-04-12");
        let closed = Meeting { state: MeetingState::Closed, ..meeting.clone() };
        assert!(matches!(
            sit(&(closed, roll.clone(), seat), comer(1, HOUSE), &rules),
            Err(AttendanceRefusal::NotOpen { .. })
        ));
        let other = VoterRegister { id: test_id(6), ..roll.clone() };
        assert_eq!(sit(&(meeting.clone(), other, seat), comer(1, HOUSE), &rules), Err(AttendanceRefusal::NotOnRoll));
        let missing = record_attendance(&meeting, &roll, None, comer(1, HOUSE), None, &rules, test_id(60), fixed_now());
        assert_eq!(missing, Err(AttendanceRefusal::NotOnRoll));
    }

    #[test]
    fn the_room_says_how_many_are_still_missing() {
        assert_eq!(trial::sample_group_meeting_headcount(48, 20, 20).voters_missing_for_quorum(), 12);
        assert_eq!(trial::sample_group_meeting_headcount(48, 32, 32).voters_missing_for_quorum(), 0);
        assert_eq!(trial::sample_group_meeting_headcount(48, 40, 30).voters_missing_for_quorum(), 2);
        assert!(!trial::sample_group_meeting_headcount(48, 40, 31).has_quorum());
        assert!(trial::sample_group_meeting_headcount(48, 40, 31).has_quorum_with_early_leavers());
    }

    #[test]
    fn a_room_counts_each_unit_of_the_roll_once_and_nobody_else() {
        let (meeting, roll, _) = open(DecisionBody::VillagersAssembly, VoteCountingMode::Household);
        let rows: Vec<VoterRegisterRow> =
            (100..148).map(|n| VoterRegisterRow { unit: Uuid::from_u128(n), weight: 1 }).collect();
        let roll = VoterRegister { size: VoteWeight::from_voter_count(48), ..roll };
        let at = |unit: u128, state| Attendance {
            id: test_id(unit),
            meeting: meeting.id,
            roll: roll.id,
            matters: vec![],
            unit: Uuid::from_u128(unit),
            resident: Some(test_id(1)),
            capacity: AttendingOnBehalfOf::Own,
            presence: AttendanceMode::There,
            state,
            came_at: None,
            left_at: None,
            rule: None,
            recorded_at: fixed_now(),
            version: 1,
        };
        let mut all: Vec<Attendance> = (100..139).map(|n| at(n, AttendanceState::There)).collect();
        all.push(at(139, AttendanceState::Left));
        all.push(at(140, AttendanceState::Mistaken));
        all.push(at(999, AttendanceState::There));
        let quorum = national_rules_on("2026-04-12")
            .quorum(DecisionBody::VillagersAssembly, VoteCountingMode::Household)
            .unwrap();
        let room = QuorumHeadcount::from_attendances(&roll, &rows, &all, quorum);
        assert_eq!((room.came.units, room.there.units, room.needed.units), (40, 39, 32));
    }

    #[test]
    fn owners_need_enough_people_and_enough_area() {
        let quorum =
            national_rules_on("2026-04-12").quorum(DecisionBody::OwnersAssembly, VoteCountingMode::Area).unwrap();
        let roll = VoteWeight { units: 9, area_cm2: 9_000 };
        let room = |units, area_cm2| {
            let there = VoteWeight { units, area_cm2 };
            QuorumHeadcount::new(roll, there, there, quorum.clone())
        };
        assert!(room(6, 6_000).has_quorum());
        assert!(!room(5, 8_000).has_quorum());
        assert!(!room(8, 5_999).has_quorum());
    }
}

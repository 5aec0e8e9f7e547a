//! Fixtures for the tests of meetings.

use super::attendance::QuorumHeadcount;
use super::meeting::{self, InformalMeetingFormat, Meeting, MeetingState};
use super::motion::{self, BallotMode, CastVoteTotals, Motion, MotionInput, MotionVoteCount, VoteCountInput};
use super::resolution::{self, Resolution, ResolutionInput};
use super::roll::VoteWeight;
use crate::id::{Id, PlaceId};
use crate::rules::{
    DEMO_LOCAL_PACK_TOML, DecisionBody, MotionCategory, NATIONAL_2026_TOML, Pack, PackActivation, Rules, RulesInForce,
    VoteCountingMode,
};
use crate::time::{Day, Timestamp};
use std::sync::LazyLock;
use uuid::Uuid;

pub fn test_id<T>(n: u128) -> Id<T> {
    Id::from(Uuid::from_u128(n))
}

pub fn parse_day(text: &str) -> Day {
    Day::parse(text).unwrap()
}

pub fn fixed_now() -> Timestamp {
    Timestamp::from_millis(1_775_952_000_000)
}

/// The place of every test meeting: county 1.
pub fn test_place() -> PlaceId {
    test_id(1)
}

static NATIONAL_RULES: LazyLock<Rules> =
    LazyLock::new(|| Rules::new(vec![Pack::parse(NATIONAL_2026_TOML).unwrap()], vec![]).unwrap());

static DEMO_COUNTY_RULES: LazyLock<Rules> = LazyLock::new(|| {
    let packs = vec![Pack::parse(NATIONAL_2026_TOML).unwrap(), Pack::parse(DEMO_LOCAL_PACK_TOML).unwrap()];
    let from = PackActivation {
        pack: "demo-county".into(),
        version: 1,
        place: test_place(),
        from: parse_day("2026-01-01"),
        until: None,
    };
    Rules::new(packs, vec![from]).unwrap()
});

pub fn national_rules_on(on: &str) -> RulesInForce<'static> {
    NATIONAL_RULES.rules_in_force_at(&[test_place()], parse_day(on))
}

/// National law with the pack that adds a collective's representatives.
pub fn rules_of_every_body() -> Rules {
    let packs = [crate::rules::NATIONAL_2026_TOML, crate::rules::DECISION_POWERS_2026_V3_TOML];
    Rules::new(packs.map(|text| Pack::parse(text).unwrap()).to_vec(), vec![]).unwrap()
}

/// The rules in force on the day `on`: national law plus the demo county's local rules.
pub fn demo_rules_on(on: &str) -> RulesInForce<'static> {
    DEMO_COUNTY_RULES.rules_in_force_at(&[test_place()], parse_day(on))
}

pub fn draft_formal_meeting(body: DecisionBody, mode: VoteCountingMode) -> Meeting {
    meeting::draft_formal_meeting(
        test_id(10),
        test_place(),
        vec![test_id(20)],
        (body, mode),
        "修西巷水泥路".into(),
        false,
        fixed_now(),
    )
    .unwrap()
}

pub fn draft_informal_yard_meeting() -> Meeting {
    meeting::draft_informal_meeting(
        test_id(11),
        test_place(),
        vec![test_id(20)],
        InformalMeetingFormat::Yard,
        fixed_now(),
    )
}

/// Builds the headcount of a group meeting counted by household: how many households are eligible, came, and are still
/// present.
pub fn sample_group_meeting_headcount(roll: i64, came: i64, there: i64) -> QuorumHeadcount {
    let quorum =
        national_rules_on("2026-04-12").quorum(DecisionBody::GroupMeeting, VoteCountingMode::Household).unwrap();
    QuorumHeadcount::new(
        VoteWeight::from_voter_count(roll),
        VoteWeight::from_voter_count(came),
        VoteWeight::from_voter_count(there),
        quorum,
    )
}

/// A group meeting that 39 of 48 households attended, with `in_favour` votes for and the rest against.
pub fn meeting_with_vote(in_favour: i64) -> (Meeting, Motion, MotionVoteCount) {
    let meeting = Meeting {
        state: MeetingState::Open,
        held_on: Some(parse_day("2026-04-12")),
        roll: Some(test_id(5)),
        ..draft_formal_meeting(DecisionBody::GroupMeeting, VoteCountingMode::Household)
    };
    let wording = MotionInput {
        matter: test_id(20),
        topic: None,
        option: None,
        affair: None,
        item: MotionCategory::General,
        ballot_mode: BallotMode::Hands,
        text: "修西巷水泥路180米".into(),
        mover: None,
        seconder: None,
        amends: None,
    };
    let put = motion::create_motion(&meeting, wording, test_id(40), fixed_now()).unwrap();
    let tally = CastVoteTotals {
        in_favour: VoteWeight::from_voter_count(in_favour),
        against: VoteWeight::from_voter_count(39 - in_favour),
        ..CastVoteTotals::default()
    };
    let counting =
        VoteCountInput {
            tally, teller: "熊".into(), scrutineer: "杜".into(), on_paper_ballots: false, dissent: None
        };
    let rules = national_rules_on("2026-04-12");
    let room = sample_group_meeting_headcount(48, 39, 39);
    let (motion, count) = motion::record_first_vote_count(
        &meeting,
        &put,
        &room,
        VoteWeight::default(),
        counting,
        &rules,
        test_id(50),
        fixed_now(),
    )
    .unwrap();
    (meeting, motion, count)
}

/// The resolution of `meeting_with_vote` with 35 households in favour.
pub fn sample_resolution() -> Resolution {
    let (meeting, motion, count) = meeting_with_vote(35);
    let resolved = ResolutionInput {
        sum: None,
        text: "修西巷水泥路180米，两边做排水沟。".into(),
        who_acts: "村委会".into(),
        deadline: None,
        effective_on: None,
    };
    resolution::create_resolution_from_motion(&meeting, &motion, &count, &[], resolved, test_id(70), fixed_now())
        .unwrap()
}

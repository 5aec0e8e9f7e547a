use super::super::trial::{
    draft_formal_meeting, draft_informal_yard_meeting, fixed_now, national_rules_on, parse_day, test_id,
};
use super::*;
use crate::decide::attendance::QuorumHeadcount;
use crate::decide::roll::VoteWeight;
use crate::decide::trial::rules_of_every_body;
use crate::refusal::Refuse;
use crate::rules::DecisionBody;
use crate::rules::VoteShareBase;
use crate::token::StrEnum;
use proptest::prelude::*;

fn open(body: DecisionBody, mode: VoteCountingMode) -> Meeting {
    Meeting {
        state: MeetingState::Open,
        held_on: Some(parse_day("2026-04-12")),
        roll: Some(test_id(5)),
        ..draft_formal_meeting(body, mode)
    }
}

fn group() -> Meeting {
    open(DecisionBody::GroupMeeting, VoteCountingMode::Household)
}

fn wording(ballot_mode: BallotMode) -> MotionInput {
    MotionInput {
        matter: test_id(20),
        topic: None,
        option: None,
        affair: None,
        item: MotionCategory::General,
        ballot_mode,
        text: "修西巷水泥路180米".into(),
        mover: Some("理事会".into()),
        seconder: None,
        amends: None,
    }
}

fn motion(meeting: &Meeting) -> Motion {
    create_motion(meeting, wording(BallotMode::Hands), test_id(40), fixed_now()).unwrap()
}

fn tally(in_favour: i64, against: i64, abstained: i64) -> CastVoteTotals {
    CastVoteTotals {
        in_favour: VoteWeight::from_voter_count(in_favour),
        against: VoteWeight::from_voter_count(against),
        abstained: VoteWeight::from_voter_count(abstained),
        invalid: VoteWeight::default(),
    }
}

fn counting(tally: CastVoteTotals) -> VoteCountInput {
    VoteCountInput {
        tally,
        teller: "熊".into(),
        scrutineer: "杜".into(),
        on_paper_ballots: false,
        dissent: Some("怕水排到后墙".into()),
    }
}

fn room(meeting: &Meeting, roll: i64, came: i64, there: i64) -> QuorumHeadcount {
    let MeetingKind::Formal { body, mode } = meeting.sort else { panic!("a talk") };
    let quorum = national_rules_on("2026-04-12").quorum(body, mode).unwrap();
    QuorumHeadcount::new(
        VoteWeight::from_voter_count(roll),
        VoteWeight::from_voter_count(came),
        VoteWeight::from_voter_count(there),
        quorum,
    )
}

fn vote(
    meeting: &Meeting,
    room: &QuorumHeadcount,
    recused: i64,
    tally: CastVoteTotals,
) -> Result<(Motion, MotionVoteCount), MotionRefusal> {
    let rules = national_rules_on("2026-04-12");
    record_first_vote_count(
        meeting,
        &motion(meeting),
        room,
        VoteWeight::from_voter_count(recused),
        counting(tally),
        &rules,
        test_id(50),
        fixed_now(),
    )
}

#[test]
fn the_lane_is_decided_as_the_page_shows_it() {
    let meeting = group();
    let (motion, count) = vote(&meeting, &room(&meeting, 48, 39, 39), 0, tally(35, 2, 2)).unwrap();
    assert_eq!((motion.state, motion.outcome), (MotionState::Counted, Some(VoteOutcome::Passed)));
    let why = count.explain_outcome();
    assert_eq!((why.roll.units, why.needed.units, why.there.units), (48, 32, 39));
    assert_eq!((why.base_of, why.base.units, why.needed_in_favour.units), (VoteShareBase::Present, 39, 20));
    assert_eq!((why.in_favour.units, why.not_voting.units, why.tie, why.by_area), (35, 0, false, false));
    assert_eq!((why.quorum_rule.id.as_str(), why.decision_rule.id.as_str()), ("R-VG-1-quorum", "R-VG-1-decision"));
    assert_eq!(why.decision_rule.pack, "national-2026");
}

#[test]
fn who_raises_no_hand_counts_as_present_and_not_in_favour() {
    let meeting = group();
    let (_, count) = vote(&meeting, &room(&meeting, 48, 39, 39), 0, tally(19, 0, 0)).unwrap();
    assert_eq!((count.outcome, count.present_but_not_voting().units), (VoteOutcome::NotPassed, 20));
    assert_eq!(count.explain_outcome().missing_in_favour.units, 1);
}

#[test]
fn a_tie_is_not_passed() {
    let meeting = group();
    let (_, count) = vote(&meeting, &room(&meeting, 48, 36, 36), 0, tally(18, 18, 0)).unwrap();
    assert_eq!(count.outcome, VoteOutcome::NotPassed);
    assert!(count.explain_outcome().tie);
}

#[test]
fn with_one_household_too_few_nothing_is_decided() {
    let meeting = group();
    let (_, count) = vote(&meeting, &room(&meeting, 48, 31, 31), 0, tally(31, 0, 0)).unwrap();
    assert_eq!(count.outcome, VoteOutcome::NoQuorum);
    let (_, count) = vote(&meeting, &room(&meeting, 48, 32, 32), 0, tally(17, 0, 0)).unwrap();
    assert_eq!(count.outcome, VoteOutcome::Passed);
}

#[test]
fn who_left_early_is_missing_for_the_quorum_and_still_counts_as_having_come() {
    let meeting = group();
    let (_, gone) = vote(&meeting, &room(&meeting, 48, 39, 31), 0, tally(31, 0, 0)).unwrap();
    assert_eq!(gone.outcome, VoteOutcome::NoQuorum);
    let (_, count) = vote(&meeting, &room(&meeting, 48, 39, 32), 0, tally(19, 13, 0)).unwrap();
    assert_eq!((count.outcome, count.base.units), (VoteOutcome::NotPassed, 39));
    assert_eq!(count.explain_outcome().left.units, 7);
}

#[test]
fn who_stood_back_is_present_and_has_no_hand_to_raise() {
    let meeting = group();
    let room = room(&meeting, 48, 39, 39);
    let (_, count) = vote(&meeting, &room, 3, tally(20, 16, 0)).unwrap();
    assert_eq!((count.outcome, count.base.units, count.present_but_not_voting().units), (VoteOutcome::Passed, 39, 0));
    let refusal = vote(&meeting, &room, 3, tally(20, 17, 0)).unwrap_err();
    assert_eq!(refusal, MotionRefusal::MoreThanThere { entered: 37, most: 36, recused: 3 });
    assert_eq!(refusal.key(), "refusal-motion-more-than-there-recused");
}

#[test]
fn more_hands_than_people_are_refused() {
    let meeting = group();
    let refusal = vote(&meeting, &room(&meeting, 48, 39, 39), 0, tally(35, 3, 2)).unwrap_err();
    assert_eq!(refusal, MotionRefusal::MoreThanThere { entered: 40, most: 39, recused: 0 });
    assert_eq!(refusal.field(), Some("in_favour"));
    assert!(vote(&meeting, &room(&meeting, 48, 39, 39), 0, tally(-1, 0, 0)).is_err());
}

#[test]
fn a_collective_counts_two_thirds_of_all_and_not_of_those_present() {
    let (all, mode) = (rules_of_every_body(), VoteCountingMode::Person);
    let rules = all.rules_in_force_at(&[], parse_day("2026-04-12"));
    for (body, counts, least) in
        [(DecisionBody::CollectiveAssembly, [412, 300], 275), (DecisionBody::CollectiveReps, [31, 25], 21)]
    {
        let ([roll, here], quorum) = (counts.map(VoteWeight::from_voter_count), rules.quorum(body, mode).unwrap());
        let majority = rules.required_majority(body, mode, MotionCategory::General).unwrap();
        let outcomes = [least - 1, least]
            .map(|yes| evaluate_vote(roll, here, here, &tally(yes, 0, 0), &quorum, &majority).outcome);
        assert_eq!(outcomes, [VoteOutcome::NotPassed, VoteOutcome::Passed]);
    }
}

/// Every roll, every number present, every number in favour, against the sentences of the law in whole numbers.
#[test]
fn every_vote_at_every_roll_comes_to_what_the_law_says() {
    let all = rules_of_every_body();
    let rules = all.rules_in_force_at(&[], parse_day("2026-04-12"));
    for body in crate::rules::DecisionBody::ALL.iter().copied().filter(|b| *b != DecisionBody::OwnersAssembly) {
        for mode in body.allowed_counting_modes().iter().copied() {
            let quorum = rules.quorum(body, mode).unwrap();
            let decision = rules.required_majority(body, mode, MotionCategory::General).unwrap();
            for roll in 1i64..=200 {
                for present in 0..=roll {
                    // Both sides of each border and the ends, for every roll and every number present.
                    let border = if matches!(body, DecisionBody::CollectiveAssembly | DecisionBody::CollectiveReps) {
                        roll * 2 / 3
                    } else {
                        present / 2
                    };
                    for votes in [0, border - 1, border, border + 1, border + 2, present] {
                        if !(0..=present).contains(&votes) {
                            continue;
                        }
                        let (all, here) = (VoteWeight::from_voter_count(roll), VoteWeight::from_voter_count(present));
                        let judged = evaluate_vote(all, here, here, &tally(votes, 0, 0), &quorum, &decision);
                        let quorate = match (body, mode) {
                            (DecisionBody::VillagersAssembly, VoteCountingMode::Person)
                            | (DecisionBody::ResidentsAssembly, _) => present * 2 > roll,
                            _ => present * 3 >= roll * 2,
                        };
                        let agreed = match body {
                            DecisionBody::CollectiveAssembly | DecisionBody::CollectiveReps => votes * 3 >= roll * 2,
                            _ => votes * 2 > present,
                        };
                        let lawful = match (quorate, agreed) {
                            (false, _) => VoteOutcome::NoQuorum,
                            (true, true) => VoteOutcome::Passed,
                            (true, false) => VoteOutcome::NotPassed,
                        };
                        assert_eq!(judged.outcome, lawful, "{body:?} {mode:?}: {votes} of {present} of {roll}");
                    }
                }
            }
        }
    }
}

#[test]
fn owners_need_number_and_area_of_those_who_take_part() {
    let meeting = open(DecisionBody::OwnersAssembly, VoteCountingMode::Area);
    let quorum = national_rules_on("2026-04-12").quorum(DecisionBody::OwnersAssembly, VoteCountingMode::Area).unwrap();
    let there = VoteWeight { units: 8, area_cm2: 8_000 };
    let room = QuorumHeadcount::new(VoteWeight { units: 9, area_cm2: 9_000 }, there, there, quorum);
    let w = |units, area_cm2| VoteWeight { units, area_cm2 };
    let take = |item, in_favour, against| {
        let motion =
            create_motion(&meeting, MotionInput { item, ..wording(BallotMode::Signed) }, test_id(40), fixed_now())
                .unwrap();
        let tally = CastVoteTotals { in_favour, against, ..CastVoteTotals::default() };
        let rules = national_rules_on("2026-04-12");
        record_first_vote_count(
            &meeting,
            &motion,
            &room,
            VoteWeight::default(),
            counting(tally),
            &rules,
            test_id(50),
            fixed_now(),
        )
        .map(|(_, c)| c.outcome)
    };
    // Six of nine take part: just enough. More than half of them in both measures.
    assert_eq!(take(MotionCategory::General, w(4, 3_001), w(2, 2_999)), Ok(VoteOutcome::Passed));
    assert_eq!(take(MotionCategory::General, w(4, 3_000), w(2, 3_000)), Ok(VoteOutcome::NotPassed));
    assert_eq!(take(MotionCategory::General, w(3, 4_000), w(3, 2_000)), Ok(VoteOutcome::NotPassed));
    assert_eq!(take(MotionCategory::General, w(3, 3_500), w(2, 2_499)), Ok(VoteOutcome::NoQuorum));
    // Eight take part: three quarters are six, and 6,000 of the area.
    assert_eq!(take(MotionCategory::OwnersSpecial, w(6, 6_000), w(2, 2_000)), Ok(VoteOutcome::Passed));
    assert_eq!(take(MotionCategory::OwnersSpecial, w(6, 5_999), w(2, 2_001)), Ok(VoteOutcome::NotPassed));
    assert_eq!(take(MotionCategory::OwnersSpecial, w(5, 7_000), w(3, 1_000)), Ok(VoteOutcome::NotPassed));
    assert_eq!(take(MotionCategory::General, w(5, 0), w(2, 1)), Err(MotionRefusal::AreaWithoutOwners));
    assert!(matches!(
        take(MotionCategory::General, w(5, 8_001), w(0, 0)),
        Err(MotionRefusal::MoreAreaThanThere { .. })
    ));
}

/// With equal flats number and area say the same, so every border of the number can be walked.
#[test]
fn owners_of_equal_flats_decide_at_the_borders_of_the_law() {
    let rules = national_rules_on("2026-04-12");
    let quorum = rules.quorum(DecisionBody::OwnersAssembly, VoteCountingMode::Area).unwrap();
    for item in [MotionCategory::General, MotionCategory::OwnersSpecial] {
        let decision = rules.required_majority(DecisionBody::OwnersAssembly, VoteCountingMode::Area, item).unwrap();
        let flats = |n: i64| VoteWeight { units: n, area_cm2: n * 913_700 };
        for roll in 1i64..=60 {
            for voting in 0..=roll {
                for votes in 0..=voting {
                    let tally = CastVoteTotals {
                        in_favour: flats(votes),
                        against: flats(voting - votes),
                        ..CastVoteTotals::default()
                    };
                    let judged = evaluate_vote(flats(roll), flats(roll), flats(roll), &tally, &quorum, &decision);
                    let agreed = match item {
                        MotionCategory::OwnersSpecial => votes * 4 >= voting * 3,
                        _ => votes * 2 > voting,
                    };
                    let lawful = match (voting * 3 >= roll * 2, agreed) {
                        (false, _) => VoteOutcome::NoQuorum,
                        (true, true) => VoteOutcome::Passed,
                        (true, false) => VoteOutcome::NotPassed,
                    };
                    assert_eq!(judged.outcome, lawful, "{item:?}: {votes} of {voting} of {roll}");
                }
            }
        }
    }
}

#[test]
fn a_collective_needs_two_thirds_of_all_its_members_and_three_quarters_for_a_stranger() {
    let meeting = open(DecisionBody::CollectiveAssembly, VoteCountingMode::Person);
    let room = room(&meeting, 90, 70, 70);
    let take = |item, votes| {
        let motion =
            create_motion(&meeting, MotionInput { item, ..wording(BallotMode::Hands) }, test_id(40), fixed_now())
                .unwrap();
        let rules = national_rules_on("2026-04-12");
        record_first_vote_count(
            &meeting,
            &motion,
            &room,
            VoteWeight::default(),
            counting(tally(votes, 0, 0)),
            &rules,
            test_id(50),
            fixed_now(),
        )
        .unwrap()
        .1
        .outcome
    };
    assert_eq!(
        [take(MotionCategory::General, 59), take(MotionCategory::General, 60)],
        [VoteOutcome::NotPassed, VoteOutcome::Passed]
    );
    let stranger = [take(MotionCategory::NonMemberRights, 67), take(MotionCategory::NonMemberRights, 68)];
    assert_eq!(stranger, [VoteOutcome::NotPassed, VoteOutcome::Passed]);
}

#[test]
fn a_secret_vote_needs_paper_ballots_and_only_there_a_ballot_is_invalid() {
    let meeting = group();
    let rules = national_rules_on("2026-04-12");
    let room = room(&meeting, 48, 39, 39);
    let secret = create_motion(&meeting, wording(BallotMode::Secret), test_id(40), fixed_now()).unwrap();
    let invalid = CastVoteTotals { invalid: VoteWeight::from_voter_count(3), ..tally(30, 4, 2) };
    let take = |motion: &Motion, on_paper_ballots| {
        let counting = VoteCountInput { on_paper_ballots, ..counting(invalid) };
        record_first_vote_count(
            &meeting,
            motion,
            &room,
            VoteWeight::default(),
            counting,
            &rules,
            test_id(50),
            fixed_now(),
        )
        .map(|(_, c)| c.outcome)
    };
    assert_eq!(take(&secret, false), Err(MotionRefusal::SecretNeedsPaper));
    assert_eq!(take(&secret, true), Ok(VoteOutcome::Passed));
    assert_eq!(take(&motion(&meeting), true), Err(MotionRefusal::NoBallots));
}

#[test]
fn somebody_counts_and_somebody_else_watches() {
    let meeting = group();
    let (room, rules) = (room(&meeting, 48, 39, 39), national_rules_on("2026-04-12"));
    let alone = VoteCountInput { scrutineer: " ".into(), ..counting(tally(35, 2, 2)) };
    let result = record_first_vote_count(
        &meeting,
        &motion(&meeting),
        &room,
        VoteWeight::default(),
        alone,
        &rules,
        test_id(50),
        fixed_now(),
    );
    assert_eq!(result, Err(MotionRefusal::NoTellers));
}

#[test]
fn a_recount_corrects_a_number_says_why_and_keeps_the_old_one() {
    let meeting = group();
    let rules = national_rules_on("2026-04-12");
    let (counted, first) = vote(&meeting, &room(&meeting, 48, 39, 39), 0, tally(20, 15, 4)).unwrap();
    assert_eq!(first.outcome, VoteOutcome::Passed);
    let again = |meeting: &Meeting, reason: &str, t| {
        recount_motion(meeting, &counted, &first, counting(t), reason.into(), &rules, test_id(51), fixed_now())
    };
    let closed = Meeting { state: MeetingState::Closed, ..meeting.clone() };
    let (motion, second) = again(&closed, "数漏一户", tally(19, 16, 4)).unwrap();
    assert_eq!((second.turn, second.corrects, second.outcome), (2, Some(first.id), VoteOutcome::NotPassed));
    assert_eq!((motion.count, motion.outcome), (Some(second.id), Some(VoteOutcome::NotPassed)));
    assert_eq!((first.turn, first.counting.tally), (1, tally(20, 15, 4)));
    assert_eq!(again(&closed, "", tally(19, 16, 4)), Err(MotionRefusal::NoReason));
    assert_eq!(again(&closed, "再数", tally(20, 15, 4)), Err(MotionRefusal::SameNumbers));
    assert!(again(&closed, "再数", tally(20, 16, 4)).is_err(), "40 hands of 39");
    let failed = Meeting { state: MeetingState::FailedQuorum, ..meeting.clone() };
    assert!(again(&failed, "再数", tally(19, 16, 4)).is_err());
    let stale = recount_motion(
        &closed,
        &motion,
        &first,
        counting(tally(18, 16, 4)),
        "再数".into(),
        &rules,
        test_id(52),
        fixed_now(),
    );
    assert_eq!(stale, Err(MotionRefusal::NotCounted), "only the last count is corrected");
}

#[test]
fn a_motion_is_counted_once_and_not_after_it_was_taken_back() {
    let meeting = group();
    let (room, rules) = (room(&meeting, 48, 39, 39), national_rules_on("2026-04-12"));
    let (counted, _) = vote(&meeting, &room, 0, tally(35, 2, 2)).unwrap();
    let twice = record_first_vote_count(
        &meeting,
        &counted,
        &room,
        VoteWeight::default(),
        counting(tally(1, 1, 1)),
        &rules,
        test_id(50),
        fixed_now(),
    );
    assert_eq!(twice, Err(MotionRefusal::State { state: MotionState::Counted }));
    let back = withdraw_motion(&meeting, &motion(&meeting)).unwrap();
    assert!(
        record_first_vote_count(
            &meeting,
            &back,
            &room,
            VoteWeight::default(),
            counting(tally(1, 1, 1)),
            &rules,
            test_id(50),
            fixed_now()
        )
        .is_err()
    );
    assert!(withdraw_motion(&meeting, &counted).is_err());
}

#[test]
fn recusing_twice_is_recusing_once_and_nobody_absent_stands_back() {
    let meeting = group();
    let unit = Uuid::from_u128(100);
    let once = recuse_unit(&meeting, &motion(&meeting), unit, true).unwrap();
    assert_eq!(recuse_unit(&meeting, &once, unit, true).unwrap(), once);
    assert_eq!(recuse_unit(&meeting, &once, unit, false), Err(MotionRefusal::NotThere));
    let (counted, _) = vote(&meeting, &room(&meeting, 48, 39, 39), 0, tally(35, 2, 2)).unwrap();
    assert!(recuse_unit(&meeting, &counted, unit, true).is_err());
}

#[test]
fn a_motion_that_does_not_fit_the_meeting_is_not_put() {
    let meeting = group();
    let put = |meeting: &Meeting, wording| super::create_motion(meeting, wording, test_id(40), fixed_now());
    assert_eq!(put(&draft_informal_yard_meeting(), wording(BallotMode::Hands)), Err(MotionRefusal::Talk));
    let other = MotionInput { matter: test_id(21), ..wording(BallotMode::Hands) };
    assert_eq!(put(&meeting, other), Err(MotionRefusal::Matter));
    let special = MotionInput { item: MotionCategory::OwnersSpecial, ..wording(BallotMode::Hands) };
    assert_eq!(put(&meeting, special), Err(MotionRefusal::Item));
    let by_person = open(DecisionBody::GroupMeeting, VoteCountingMode::Person);
    assert_eq!(put(&by_person, wording(BallotMode::HouseholdSigned)), Err(MotionRefusal::BallotMode));
    let closed = Meeting { state: MeetingState::Closed, ..meeting };
    assert!(matches!(put(&closed, wording(BallotMode::Hands)), Err(MotionRefusal::NotOpen { .. })));
}

#[test]
fn before_the_rules_begin_nothing_is_counted() {
    let meeting = Meeting { held_on: Some(parse_day("2025-12-30")), ..group() };
    let early = national_rules_on("2025-12-30");
    let result = record_first_vote_count(
        &meeting,
        &motion(&meeting),
        &room(&meeting, 48, 39, 39),
        VoteWeight::default(),
        counting(tally(35, 2, 2)),
        &early,
        test_id(50),
        fixed_now(),
    );
    assert!(matches!(result, Err(MotionRefusal::Rule(RuleRefusal::Missing { .. }))));
}

proptest! {
    #[test]
    fn one_more_in_favour_never_undoes_a_decision(roll in 1i64..400, came in 0i64..400, gone in 0i64..40, votes in 0i64..400) {
        let came = came.min(roll);
        let there = (came - gone).max(0);
        let votes = votes.min(there);
        let rules = national_rules_on("2026-04-12");
        for body in [DecisionBody::GroupMeeting, DecisionBody::ResidentsAssembly, DecisionBody::CollectiveAssembly] {
            let mode = body.allowed_counting_modes()[0];
            let (quorum, decision) =
                (rules.quorum(body, mode).unwrap(), rules.required_majority(body, mode, MotionCategory::General).unwrap());
            let at = |n| {
                let [roll, came, there] = [roll, came, there].map(VoteWeight::from_voter_count);
                evaluate_vote(roll, came, there, &tally(n, 0, 0), &quorum, &decision)
            };
            if votes < there && at(votes).outcome == VoteOutcome::Passed {
                prop_assert_eq!(at(votes + 1).outcome, VoteOutcome::Passed);
            }
            prop_assert_eq!(
                at(votes).outcome == VoteOutcome::Passed,
                there >= at(votes).needed.units && votes >= at(votes).needed_in_favour.units
            );
        }
    }

    #[test]
    fn an_against_an_abstention_and_a_silence_weigh_the_same_where_those_present_count(
        roll in 1i64..300, present in 0i64..300, votes in 0i64..300, against in 0i64..300
    ) {
        let present = present.min(roll);
        let votes = votes.min(present);
        let against = against.min(present - votes);
        let rules = national_rules_on("2026-04-12");
        let quorum = rules.quorum(DecisionBody::VillagersAssembly, VoteCountingMode::Household).unwrap();
        let decision = rules.required_majority(DecisionBody::VillagersAssembly, VoteCountingMode::Household, MotionCategory::General).unwrap();
        let here = VoteWeight::from_voter_count(present);
        let take = |t| evaluate_vote(VoteWeight::from_voter_count(roll), here, here, &t, &quorum, &decision).outcome;
        let silent = take(tally(votes, 0, 0));
        prop_assert_eq!(silent, take(tally(votes, against, 0)));
        prop_assert_eq!(silent, take(tally(votes, 0, against)));
    }

    #[test]
    fn owners_pass_only_what_both_number_and_area_carry_to_the_square_centimetre(
        areas in proptest::collection::vec(1i64..5_000_000, 1..40), split in proptest::collection::vec(0u8..3, 40), special in any::<bool>()
    ) {
        let rules = national_rules_on("2026-04-12");
        let item = if special { MotionCategory::OwnersSpecial } else { MotionCategory::General };
        let quorum = rules.quorum(DecisionBody::OwnersAssembly, VoteCountingMode::Area).unwrap();
        let decision = rules.required_majority(DecisionBody::OwnersAssembly, VoteCountingMode::Area, item).unwrap();
        let sum = |wanted: &[u8]| {
            areas.iter().zip(&split).filter(|(_, vote)| wanted.contains(vote)).fold(VoteWeight::default(), |sum, (area, _)| {
                sum.plus(VoteWeight { units: 1, area_cm2: *area })
            })
        };
        let (roll, part, yes) = (sum(&[0, 1, 2]), sum(&[1, 2]), sum(&[1]));
        let tally = CastVoteTotals { in_favour: yes, against: sum(&[2]), ..CastVoteTotals::default() };
        let outcome = evaluate_vote(roll, roll, roll, &tally, &quorum, &decision).outcome;
        // Civil Code art. 278: two thirds of both take part; over half, or three quarters, of both that take part agree.
        let enough = part.units * 3 >= roll.units * 2 && part.area_cm2 * 3 >= roll.area_cm2 * 2;
        let agreed = |yes: i64, of: i64| if special { yes * 4 >= of * 3 && of > 0 } else { yes * 2 > of };
        let expected = match (enough, agreed(yes.units, part.units) && agreed(yes.area_cm2, part.area_cm2)) {
            (false, _) => VoteOutcome::NoQuorum,
            (true, true) => VoteOutcome::Passed,
            (true, false) => VoteOutcome::NotPassed,
        };
        prop_assert_eq!(outcome, expected);
    }

    #[test]
    fn a_quorum_is_never_met_by_rounding(roll in 1i64..3_000, present in 0i64..3_000) {
        let rules = national_rules_on("2026-04-12");
        let quorum = rules.quorum(DecisionBody::VillagersAssembly, VoteCountingMode::Household).unwrap();
        let here = VoteWeight::from_voter_count(present.min(roll));
        let room = QuorumHeadcount::new(VoteWeight::from_voter_count(roll), here, here, quorum);
        prop_assert_eq!(room.has_quorum(), here.units * 3 >= roll * 2);
        prop_assert_eq!(room.has_quorum(), room.voters_missing_for_quorum() == 0);
    }
}

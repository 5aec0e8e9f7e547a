use super::difference::{MergeConflictAnswers, MergeConflictChoice, MergeConflictKind, SimpleConflictResolution};
use super::jotting::{self, ReceivedOfflineEvent, UnparsedOfflineEvent};
use super::merge::{MergedOfflineEvents, PhoneUpload, ReplayAction, ServerMeetingState, merge_offline_events};
use super::*;
use crate::decide::meeting::{InformalMeetingFormat, draft_informal_meeting};
use crate::decide::roll::VoteWeight;
use crate::rules::{DecisionBody, VoteCountingMode};
use crate::time::CountyTimeZone;
use proptest::prelude::*;
use serde_json::{Value, json};
use std::collections::BTreeSet;

fn id(n: u128) -> String {
    Uuid::from_u128(n).to_string()
}

fn day() -> Day {
    Day::parse("2026-04-16").unwrap()
}

fn at(minute: i64) -> Timestamp {
    CountyTimeZone::china().instant_at(day(), 19, 0).plus_seconds(minute * 60)
}

/// A phone that has sent all of these, each with its minute after seven.
fn phone(number: u128, noted: &[(i64, Value)]) -> PhoneUpload {
    let all = noted.iter().cloned().chain([(99, json!({ "what": "done" }))]);
    let jottings: Vec<ReceivedOfflineEvent> = (1_u32..)
        .zip(all)
        .map(|(n, (minute, mut one))| {
            (one["v"], one["n"], one["at"]) = (json!(1), json!(n), json!(at(minute).millis()));
            one["id"] = json!(id(number << 32 | u128::from(n)));
            let UnparsedOfflineEvent { digest, body, .. } = UnparsedOfflineEvent::from_json(&one).unwrap();
            ReceivedOfflineEvent { n, digest, read: jotting::parse_offline_event(&body), entered: false, became: None }
        })
        .collect();
    let last = u32::try_from(jottings.len()).unwrap();
    let kit = OfflineKit {
        id: Uuid::from_u128(number).into(),
        meeting: Uuid::nil().into(),
        place: Uuid::nil().into(),
        keeper: Uuid::nil().into(),
        role: StaffRole::Committee,
        pass: [0; 32],
        until: day(),
        roll: None,
        offset_taken: 0,
        offset_sent: 0,
        last,
        upto: last,
        arrived: last,
        entered: 0,
        over: false,
        lost_after: None,
        kept_as: None,
        reason: None,
        taken_on: day(),
    };
    PhoneUpload { kit, post_until: None, jottings, files: BTreeSet::new() }
}

/// A formal meeting of six households, of which four must come.
fn ground() -> ServerMeetingState {
    let draft =
        draft_informal_meeting(Uuid::nil().into(), Uuid::nil().into(), Vec::new(), InformalMeetingFormat::Yard, at(0));
    let sort = MeetingKind::Formal { body: DecisionBody::GroupMeeting, mode: VoteCountingMode::Household };
    ServerMeetingState {
        meeting: Some(Meeting { sort, state: MeetingState::Convened, held_on: Some(day()), ..draft }),
        units: (1..=6).map(|n| (Uuid::from_u128(n), VoteWeight::from_voter_count(1))).collect(),
        needed: VoteWeight::from_voter_count(4),
        ..ServerMeetingState::default()
    }
}

fn came(unit: u128, who: Option<u128>) -> Value {
    json!({ "what": "came", "unit": id(unit), "who": who.map(id) })
}

fn of_unit(what: &str, unit: u128) -> Value {
    json!({ "what": what, "unit": id(unit) })
}

fn motion(key: u128) -> Value {
    json!({ "what": "motion", "motion": id(key), "text": "换大管", "matter": id(9), "item": "general", "mode": "hands" })
}

fn count(key: u128, in_favour: i64, pile: Option<&str>) -> Value {
    json!({ "what": "count", "motion": id(key), "tally": { "in_favour": [in_favour, 0] }, "teller": "甲", "scrutineer": "乙", "pile": pile })
}

fn point(key: u128, text: &str) -> Value {
    json!({ "what": "point", "point": id(key), "text": text })
}

/// Four households at seven, and then these.
fn quorate(then: &[(i64, Value)]) -> Vec<(i64, Value)> {
    (1..=4)
        .map(|unit| (0, came(unit, None)))
        .chain(then.iter().cloned())
        .chain([(60, json!({ "what": "close" }))])
        .collect()
}

fn merged(phones: &[PhoneUpload], answers: &MergeConflictAnswers) -> MergedOfflineEvents {
    merge_offline_events(phones, &ground(), answers, &CountyTimeZone::china(), at(600))
}

/// The merge after its only difference got the choice at `position`.
fn answered(phones: &[PhoneUpload], position: usize) -> (MergeConflictKind, MergedOfflineEvents) {
    let open = merged(phones, &MergeConflictAnswers::new());
    let [only] = open.differences.as_slice() else { panic!("{:?}", open.differences) };
    let settled =
        merged(phones, &MergeConflictAnswers::from([(only.key.clone(), only.choices[position].form_value())]));
    assert!(!open.is_fully_resolved() && settled.is_fully_resolved());
    (only.about.clone(), settled)
}

fn counts(merged: &MergedOfflineEvents) -> Vec<(i64, usize)> {
    let of = |act: &ReplayAction| match act {
        ReplayAction::Count { counting, others, .. } => Some((counting.tally.in_favour.units, others.len())),
        _ => None,
    };
    merged.steps.iter().filter_map(|step| of(&step.act)).collect()
}

#[test]
fn a_household_that_two_doors_marked_comes_once_and_a_name_beats_somebody() {
    let all = merged(&[phone(1, &quorate(&[])), phone(2, &[(5, came(1, Some(11)))])], &MergeConflictAnswers::new());
    assert_eq!((all.differences.len(), all.steps.len()), (0, 5));
    assert!(
        all.steps
            .iter()
            .any(|step| step.at == at(0) && matches!(step.act, ReplayAction::Came(mark) if mark.who.is_some()))
    );
}

#[test]
fn a_person_chooses_between_two_adults_of_one_household() {
    let (about, all) =
        answered(&[phone(1, &quorate(&[(1, came(5, Some(51)))])), phone(2, &[(2, came(5, Some(52)))])], 1);
    assert_eq!(about, MergeConflictKind::Who { units: vec![Uuid::from_u128(5)] });
    assert!(
        all.steps
            .iter()
            .any(|step| matches!(step.act, ReplayAction::Came(mark) if mark.who == Some(Uuid::from_u128(52).into())))
    );
}

#[test]
fn a_mistake_withdraws_only_the_mark_of_its_own_phone() {
    let own =
        quorate(&[(1, came(5, None)), (1, came(6, None)), (2, of_unit("mistaken", 5)), (2, of_unit("mistaken", 6))]);
    let all = merged(&[phone(1, &own), phone(2, &[(1, came(5, None))])], &MergeConflictAnswers::new());
    assert_eq!(room::compute_attendance(&all.steps, &ground()).there.units, 5);
}

#[test]
fn a_mark_soon_after_a_leaving_is_asked_about_and_a_later_one_is_a_return() {
    let left = phone(1, &quorate(&[(20, of_unit("left", 1))]));
    let there = |all: &MergedOfflineEvents| room::compute_attendance(&all.steps, &ground()).there.units;
    let soon = [left.clone(), phone(2, &[(30, came(1, None))])];
    assert_eq!((there(&answered(&soon, 0).1), there(&answered(&soon, 1).1)), (4, 3));
    let later = merged(&[left, phone(2, &[(31, came(1, None))])], &MergeConflictAnswers::new());
    assert_eq!((later.differences.len(), there(&later)), (0, 4));
}

#[test]
fn equal_counts_are_one_and_of_unequal_ones_the_other_stays_as_a_turn() {
    let two = |other| {
        [
            phone(1, &quorate(&[(9, motion(70)), (20, count(70, 3, None))])),
            phone(2, &[(9, motion(71)), (21, count(71, other, None))]),
        ]
    };
    assert_eq!(counts(&merged(&two(3), &MergeConflictAnswers::new())), [(3, 0)]);
    assert_eq!(counts(&answered(&two(4), 1).1), [(4, 1)]);
}

#[test]
fn piles_of_other_letters_are_added_and_of_one_letter_compared() {
    let two = |pile| {
        [
            phone(1, &quorate(&[(9, motion(70)), (20, count(70, 1, Some("A")))])),
            phone(2, &[(9, motion(71)), (21, count(71, 2, Some(pile)))]),
        ]
    };
    assert_eq!(counts(&merged(&two("B"), &MergeConflictAnswers::new())), [(3, 0)]);
    assert!(matches!(answered(&two("A"), 0).0, MergeConflictKind::Count { pile: Some('A'), .. }));
}

#[test]
fn more_hands_than_marks_wait_for_a_person() {
    let phones = [phone(1, &quorate(&[(9, motion(70)), (20, count(70, 5, None)), (25, came(5, None))]))];
    let (about, earlier) = answered(&phones, 0);
    assert!(matches!(about, MergeConflictKind::Hands { votes: 5, marked: 4, later: 1, .. }));
    assert!(matches!(earlier.steps[6].act, ReplayAction::Count { .. }), "after all five marks and the motion");
    let open = answered(&phones, 1).1;
    assert!(open.steps.iter().all(|step| !matches!(step.act, ReplayAction::Count { .. } | ReplayAction::Close { .. })));
}

#[test]
fn a_latecomer_need_not_count_because_somebody_else_was_marked_late() {
    let phones =
        [phone(1, &quorate(&[(9, motion(70)), (20, count(70, 5, None)), (21, came(5, None)), (50, came(6, None))]))];
    let marks_before = |position| {
        answered(&phones, position).1.steps.iter().position(|step| matches!(step.act, ReplayAction::Count { .. }))
    };
    assert_eq!([0, 1].map(marks_before), [Some(7), Some(6)]);
}

#[test]
fn a_unit_that_stands_back_has_no_hand_and_may_leave() {
    let back = json!({ "what": "back", "motion": id(70), "unit": id(1) });
    let stays =
        [phone(1, &quorate(&[(9, motion(70)), (10, back.clone()), (20, count(70, 4, None)), (21, came(5, None))]))];
    assert!(matches!(answered(&stays, 0).0, MergeConflictKind::Hands { least: Some(1), .. }));
    let own =
        quorate(&[(1, came(5, None)), (9, motion(70)), (10, back), (11, of_unit("left", 1)), (20, count(70, 4, None))]);
    let all = merged(&[phone(1, &own)], &MergeConflictAnswers::new());
    assert!(all.differences.is_empty() && matches!(all.steps[6].act, ReplayAction::Back { .. }), "{all:?}");
}

#[test]
fn a_point_that_two_wrote_down_is_one_and_one_that_looks_alike_is_asked_about() {
    let two =
        |text| [phone(1, &quorate(&[(9, point(80, "留个小门，洗衣裳方便。"))])), phone(2, &[(9, point(81, text))])];
    let points = |all: &MergedOfflineEvents| {
        all.steps.iter().filter(|step| matches!(step.act, ReplayAction::Point { .. })).count()
    };
    assert_eq!(points(&merged(&two("留个小门，洗衣裳方便。"), &MergeConflictAnswers::new())), 1);
    assert_eq!([0, 1].map(|position| points(&answered(&two("要留门，好下去洗衣。"), position).1)), [2, 1]);
    assert!(merged(&two("路灯坏了三盏。"), &MergeConflictAnswers::new()).differences.is_empty());
}

#[test]
fn a_clock_that_is_always_wrong_is_corrected_and_one_that_changed_is_asked_about() {
    let mut own = phone(1, &quorate(&[]));
    (own.kit.offset_taken, own.kit.offset_sent) = (3_600_000, 3_900_000);
    assert_eq!(merged(&[own.clone()], &MergeConflictAnswers::new()).began.map(|(_, began)| began), Some(at(60)));
    own.kit.offset_sent += 1;
    assert!(answered(&[own], 2).1.on_paper);
}

#[test]
fn too_few_marks_do_not_fail_a_meeting_without_a_persons_word() {
    let (about, all) = answered(&[phone(1, &quorate(&[(1, of_unit("mistaken", 4))]))], 1);
    assert_eq!((about, all.steps.len()), (MergeConflictKind::TooFew { came: 3, needed: 4 }, 3));
}

#[test]
fn what_cannot_be_read_is_listed() {
    let odd = [
        json!({ "what": "sing" }),
        json!({ "what": "came", "unit": 7 }),
        count(70, -1, None),
        count(70, i64::MAX, None),
    ];
    let (about, all) = answered(&[phone(1, &quorate(&odd.map(|one| (5, one))))], 0);
    assert!(matches!(about, MergeConflictKind::Unreadable { n: 4, .. }) && all.discards_offline_events());
    assert_eq!(all.differences[0].choices, [MergeConflictChoice::Ruling(SimpleConflictResolution::LeaveOut)]);
}

fn evening() -> impl Strategy<Value = Vec<(i64, Value)>> {
    let one = (0..6_u8, 1..=6_u128, 0..3_u128).prop_map(|(kind, unit, n)| match kind {
        0 | 1 => came(unit, (n > 0).then_some(unit * 10 + n)),
        2 => of_unit("left", unit),
        3 => of_unit("mistaken", unit),
        4 => count(70, i64::try_from(n).unwrap(), None),
        _ => json!({ "what": "point", "text": format!("w{unit} x{unit}") }),
    });
    prop::collection::vec((0..90_i64, one), 0..30)
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(200))]

    #[test]
    fn order_and_repeats_change_nothing_and_no_last_word_is_lost(evenings in prop::collection::vec(evening(), 2..4), seed: u64) {
        let keyed = |number: u128, own: &[(i64, Value)]| {
            let mut own = own.to_vec();
            for (n, (_, one)) in (0..).zip(&mut own) {
                one["point"] = json!(id(number * 1000 + n));
            }
            phone(number, &own)
        };
        let phones: Vec<PhoneUpload> = (1..).zip(&evenings).map(|(number, own)| keyed(number, own)).collect();
        let all = merged(&phones, &MergeConflictAnswers::new());
        let mut again = phones.clone();
        again.reverse();
        for phone in &mut again {
            phone.jottings.extend(phone.jottings.clone().into_iter().step_by(3));
            phone.jottings.sort_by_key(|one| u64::from(one.n).wrapping_mul(seed | 1).rotate_left(17));
        }
        prop_assert_eq!(&merged(&again, &MergeConflictAnswers::new()), &all);
        let seated = room::compute_attendance(&all.steps, &ground()).units;
        let told = format!("{:?} {:?}", all.steps, all.differences);
        let mut marked = BTreeSet::new();
        for own in &evenings {
            for unit in 1..=6 {
                let last = own.iter().rfind(|(_, one)| one["unit"] == id(unit) && one["what"] != "left");
                marked.extend(last.filter(|(_, one)| one["what"] == "came").map(|_| Uuid::from_u128(unit)));
            }
            for (_, one) in own.iter().filter(|(_, one)| one["what"] == "point") {
                prop_assert!(told.contains(one["text"].as_str().unwrap()));
            }
            if let Some((_, one)) = own.iter().rfind(|(_, one)| one["what"] == "count") {
                let votes = &one["tally"]["in_favour"][0];
                let (counted, asked) = (format!("in_favour: VoteWeight {{ units: {votes},"), format!("votes: {votes},"));
                prop_assert!(told.contains(&counted) || told.contains(&asked));
            }
        }
        prop_assert_eq!(seated.into_keys().collect::<BTreeSet<_>>(), marked);
    }
}

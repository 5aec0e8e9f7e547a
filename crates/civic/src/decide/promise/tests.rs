//! The rules of a promise at their borders.

use super::source::PromiseTerms;
use super::*;
use crate::states;
use crate::token::StrEnum;

fn may(day: i8) -> Day {
    Day::new(2026, 5, day).unwrap()
}

fn clause(state: PromiseState) -> PromiseTerms {
    PromiseTerms {
        source: PromiseSource::Resolution(Uuid::from_u128(3).into()),
        matter: None,
        place: Uuid::from_u128(1).into(),
        role: StaffRole::Committee,
        what: "拉两车碎石".to_owned(),
        who: None,
        made: may(1),
        due: Some(may(10)),
        state,
        note: None,
    }
}

fn gravel() -> Promise {
    clause(PromiseState::Open).to_promise(Uuid::from_u128(2).into()).unwrap()
}

#[test]
fn it_is_late_after_its_day_even_if_a_later_day_was_announced() {
    assert!(gravel().announce_delay(may(10), "下雨", may(9)).is_err());
    for one in [gravel(), gravel().announce_delay(may(11), "下雨", may(9)).unwrap()] {
        assert_eq!(one.on(may(10)).check_step(PromiseStep::Remind), Err(PromiseRefusal::NotLate));
        assert_eq!(one.on(may(11)).check_step(PromiseStep::Remind), Ok(()));
    }
}

#[test]
fn not_yet_makes_it_late_at_once_and_is_heard_to_the_last_day() {
    let done = gravel().mark_done("垫好了", None, may(2)).unwrap();
    assert!(done.record_verdict(ResidentVerdictOnPromise::NotYet, None, may(2)).unwrap().is_late(may(2)));
    let last = may(2).plus_days(60);
    assert!(done.record_verdict(ResidentVerdictOnPromise::NotYet, None, last).is_ok());
    assert_eq!(
        done.record_verdict(ResidentVerdictOnPromise::NotYet, None, last.plus_days(1)),
        Err(PromiseRefusal::NotAsked)
    );
}

#[test]
fn a_no_stays_until_its_author_or_the_level_above_lifts_it() {
    use ResidentVerdictOnPromise::{Done, NotYet};
    let [her, other] = [7, 8].map(|n| Some(Uuid::from_u128(n).into()));
    let report = |promise: Promise| promise.mark_done("垫好了", None, may(2)).unwrap();
    let say = |promise: &Promise, verdict, who| promise.record_verdict(verdict, who, may(2)).unwrap();

    let contested = report(say(&report(gravel()), NotYet, her));
    assert!(contested.is_contested());
    assert!(say(&contested, Done, other).has_standing_no());
    assert!(say(&contested, Done, None).has_standing_no());
    assert!(!say(&contested, Done, her).has_standing_no());
    assert!(say(&report(say(&contested, NotYet, other)), Done, other).has_standing_no());

    assert!(!contested.rule_on_no(Done, StaffRole::Township, may(3)).unwrap().has_standing_no());
    assert!(contested.rule_on_no(NotYet, StaffRole::Township, may(3)).unwrap().is_late(may(3)));

    let own = Promise { role: StaffRole::Township, ..contested.clone() };
    assert_eq!(own.rule_on_no(Done, StaffRole::Township, may(3)), Err(PromiseRefusal::NotAbove));
    assert!(!Promise { is_private: true, ..contested }.is_contested());
}

#[test]
fn reminders_show_in_whole_groups() {
    assert_eq!([0, 1, 4, 5, 9, 10].map(public_reminder_count), [Some(0), None, None, Some(5), Some(5), Some(10)]);
}

#[test]
fn the_diagram_draws_what_a_promise_can_do() {
    let mut steps = Vec::new();
    for &state in PromiseState::ALL {
        let (one, today) = (Promise { state, ended: Some(may(2)), ..gravel() }, may(3));
        let after = [
            one.mark_done("垫好了", None, today).ok(),
            one.announce_delay(may(20), "下雨", today).ok(),
            one.abandon("没有钱", today).ok(),
            one.record_verdict(ResidentVerdictOnPromise::Done, None, today).ok(),
            one.record_verdict(ResidentVerdictOnPromise::NotYet, None, today).ok(),
            clause(PromiseState::Done).end_promise_to_match_source(&one, today),
            clause(PromiseState::Void).end_promise_to_match_source(&one, today),
        ];
        steps.extend(after.into_iter().flatten().map(|after| (state, after.state)));
    }
    states::assert_matches_diagram(
        include_str!("../../../../../docs/reference/promises.md"),
        "promise",
        PromiseState::ALL,
        &[gravel().state],
        steps,
    );
}

//! The rules of a promise at their borders.

use super::source::Clause;
use super::*;
use crate::states;
use crate::token::Token;

fn may(day: i8) -> Day {
    Day::new(2026, 5, day).unwrap()
}

fn clause(state: PromiseState) -> Clause {
    Clause {
        source: Source::Resolution(Uuid::from_u128(3).into()),
        matter: None,
        place: Uuid::from_u128(1).into(),
        post: Post::Committee,
        what: "拉两车碎石".to_owned(),
        who: None,
        made: may(1),
        due: Some(may(10)),
        state,
        note: None,
    }
}

fn gravel() -> Promise {
    clause(PromiseState::Open).promise(Uuid::from_u128(2).into()).unwrap()
}

#[test]
fn it_is_late_after_its_day_even_if_a_later_day_was_announced() {
    assert!(gravel().delayed(may(10), "下雨", may(9)).is_err());
    for one in [gravel(), gravel().delayed(may(11), "下雨", may(9)).unwrap()] {
        assert_eq!(one.takes_reminder(may(10)), Err(PromiseRefusal::NotLate));
        assert_eq!(one.takes_reminder(may(11)), Ok(()));
    }
}

#[test]
fn not_yet_makes_it_late_at_once_and_is_heard_to_the_last_day() {
    let done = gravel().done("垫好了", None, may(2)).unwrap();
    assert!(done.judged(Verdict::NotYet, may(2)).unwrap().late(may(2)));
    let last = may(2).plus(60);
    assert!(done.judged(Verdict::NotYet, last).is_ok());
    assert_eq!(done.judged(Verdict::NotYet, last.plus(1)), Err(PromiseRefusal::NotAsked));
}

#[test]
fn reminders_show_in_whole_groups() {
    assert_eq!([0, 1, 4, 5, 9, 10].map(reminders_shown), [Some(0), None, None, Some(5), Some(5), Some(10)]);
}

#[test]
fn the_diagram_draws_what_a_promise_can_do() {
    let mut steps = Vec::new();
    for &state in PromiseState::ALL {
        let (one, today) = (Promise { state, ended: Some(may(2)), ..gravel() }, may(3));
        let after = [
            one.done("垫好了", None, today).ok(),
            one.delayed(may(20), "下雨", today).ok(),
            one.given_up("没有钱", today).ok(),
            one.judged(Verdict::Done, today).ok(),
            one.judged(Verdict::NotYet, today).ok(),
            clause(PromiseState::Done).ends(&one, today),
            clause(PromiseState::Void).ends(&one, today),
        ];
        steps.extend(after.into_iter().flatten().map(|after| (state, after.state)));
    }
    states::same(include_str!("../../../../../docs/states/promise.md"), 0, PromiseState::ALL, &[gravel().state], steps);
}

//! Small elections in which programs that count with rounded numbers choose wrongly, and properties of the rules.
#![allow(
    clippy::unwrap_used,
    clippy::indexing_slicing,
    clippy::panic,
    reason = "tests stop where something is not as it must be"
)]

use count::budget::certificate::{Bought, Certificate, Filled, Terms};
use count::budget::{
    Add1, Arithmetic, Ballot, Election, EqualShares, Key, Mark, PassedOver, Payment, Pool, Project, Start, Stop,
    Support, Supporter, Ties, Utility, ZeroPoints, endowment, greedy, pabulib, passed_over, verify,
};
use num_bigint::BigInt;
use num_rational::BigRational;
use num_traits::{ToPrimitive, Zero};
use proptest::prelude::*;

fn election(budget: i64, costs: &[i64], ballots: &[&[usize]]) -> Election {
    let project = |(at, cost): (usize, &i64)| Project { id: format!("p{at}"), name: String::new(), cost: *cost };
    let projects = costs.iter().enumerate().map(project).collect();
    let ballots = ballots.iter().map(|ballot| ballot.iter().map(|at| (*at, 1)).collect());
    Election::new(projects, ballots.collect::<Vec<_>>(), budget, 1, false)
}

/// Equal shares with ties decided by id.
fn with<T>(election: &Election, utility: Utility, count: impl FnOnce(EqualShares<'_>) -> T) -> T {
    paying(election, utility, Payment::InProportion, count)
}

fn paying<T>(election: &Election, utility: Utility, payment: Payment, count: impl FnOnce(EqualShares<'_>) -> T) -> T {
    let support = &Support::new(election, utility, ZeroPoints::Ignore);
    let ties = &Ties::new(election, vec![Key::Id]);
    count(EqualShares { election, support, ties, arithmetic: Arithmetic::Exact, payment })
}

fn chosen(election: &Election, utility: Utility) -> Vec<usize> {
    with(election, utility, |method| method.run(&endowment(election, Start::Exact)).unwrap().bought())
}

#[test]
fn exactly_enough_is_enough() {
    // After the first purchase two voters hold exactly 2 each. With rounded numbers it is a little less, and the second is lost.
    assert_eq!(chosen(&election(11, &[5, 4], &[&[0], &[0, 1], &[0, 1]]), Utility::Cost), [0, 1]);
    assert_eq!(chosen(&election(26, &[2, 8], &[&[0, 1], &[0], &[0]]), Utility::Cost), [0, 1]);
}

#[test]
fn one_vote_in_a_hundred_thousand_decides() {
    let (fewer, more) = (vec![(1, 1)], vec![(0, 1), (1, 1)]);
    let ballots = std::iter::once(fewer).chain(std::iter::repeat_n(more, 100_000));
    let project = |id: &str| Project { id: id.to_owned(), name: String::new(), cost: 1_000_000 };
    let election = Election::new(vec![project("a_fewer"), project("b_more")], ballots, 1_500_000, 1, false);
    assert_eq!(chosen(&election, Utility::Cost), [1]);
}

#[test]
fn a_tie_is_decided_by_what_was_said_before_or_not_at_all() {
    let even = election(10, &[10, 10], &[&[0], &[1]]);
    let support = Support::new(&even, Utility::Cost, ZeroPoints::Ignore);
    let by = |keys| greedy(&even, &support, &[], &Ties::new(&even, keys));
    assert_eq!(by(vec![Key::MinCost, Key::MaxVotes, Key::Refuse]).unwrap_err().between, [0, 1]);
    assert_eq!(by(vec![Key::Id]).unwrap().chosen, [0]);
    let lots: Vec<usize> =
        (0..20).map(|seed| by(vec![Key::Lot(format!("2026-12-18 {seed}"))]).unwrap().chosen[0]).collect();
    assert!(lots.contains(&0) && lots.contains(&1), "a lot falls on both");
}

#[test]
fn most_votes_first_passes_a_third_over_that_could_pay() {
    // Four of six voters get 60 of 60. The other two have 20 between them, which is what their project costs.
    let ballots: [&[usize]; 6] = [&[0, 1], &[0, 1], &[0, 1], &[0, 1], &[2], &[2]];
    let passed = |cost| {
        let election = election(60, &[30, 30, cost], &ballots);
        let support = Support::new(&election, Utility::Cost, ZeroPoints::Ignore);
        passed_over(
            &election,
            &support,
            &greedy(&election, &support, &[], &Ties::new(&election, vec![Key::Id])).unwrap().chosen,
        )
    };
    assert_eq!(passed(20), Some(PassedOver { project: 2, voters: 2 }));
    assert_eq!(passed(21), None, "they cannot pay that");
}

#[test]
fn a_file_with_a_fault_names_its_place() {
    let read = |text: &str| pabulib::read(text.as_bytes()).unwrap_err().to_string();
    let head = "META\r\nkey;value\r\nbudget;10\r\nPROJECTS\r\nproject_id;cost\r\n";
    assert_eq!(read(&format!("{head}a;five\r\n")), "6:2: `five` is no cost");
    assert_eq!(read(&format!("{head}a;5\r\na;6\r\n")), "7:1: the project `a` stands here twice");
    assert_eq!(read(&format!("{head}a;5\r\nVOTES\r\nvoter_id;vote\r\n1;a,b\r\n")), "9:2: there is no project `b`");
    assert!(read("META\nkey;value\nunit;x\n").contains("no budget"));
    let again = format!("{head}a;5\r\nVOTES\r\nvoter_id;vote\r\n1;a\r\nMETA\r\n");
    assert_eq!(read(&again), "10: the table VOTES has to stand last");
    assert!(pabulib::read(&[0xff, 0xff]).unwrap_err().to_string().contains("UTF-8"));
}

#[test]
fn a_long_file_is_read_in_parts_as_if_it_were_read_at_once() {
    let head = "META\nkey;value\nbudget;10\nPROJECTS\nproject_id;cost\na;5\nb;6\nVOTES\nvoter_id;vote\n";
    let ballots =
        |last: &str| (0..400_000).fold(head.to_owned(), |all, n| all + ["1;b\n", "2;a,b\n", "3;\n"][n % 3]) + last;
    let whole = pabulib::read(ballots("").as_bytes()).unwrap().election;
    let many: Vec<_> = whole.ballots.iter().map(|ballot| (ballot.marks.len(), ballot.many)).collect();
    assert_eq!((whole.voters, many), (400_000, vec![(1, 133_334), (2, 133_333)]));
    assert_eq!(pabulib::read(ballots("4;c").as_bytes()).unwrap_err().line, 400_010);
}

fn whole(n: i64) -> BigRational {
    BigRational::from_integer(BigInt::from(n))
}

/// What somebody still holds, what the project is worth to them, and how many they are.
type Purse = (BigRational, i64, i64);

/// What supporters give together at a price.
fn gives(purses: &[Purse], price: &BigRational) -> BigRational {
    let each = |(held, worth, many): &Purse| held.min(&(price * whole(*worth))) * whole(*many);
    purses.iter().map(each).fold(BigRational::zero(), |sum, part| sum + part)
}

/// The price at which supporters give exactly what a project costs, where they can: found by sorting.
fn full(purses: &[Purse], cost: i64) -> Option<BigRational> {
    // At one of these prices somebody gives everything for the last time.
    let mut prices: Vec<BigRational> = purses.iter().map(|(held, worth, _)| held / whole(*worth)).collect();
    prices.sort();
    let upper = prices.iter().find(|price| gives(purses, price) >= whole(cost))?;
    let rich = purses.iter().filter(|(held, worth, _)| *held >= upper * whole(*worth));
    let worth: i64 = rich.map(|(_, worth, many)| worth * many).sum();
    Some(upper - (gives(purses, upper) - whole(cost)) / whole(worth))
}

/// By what a project is compared with others, and at which price its supporters pay for it, where they can and so much is left of the budget.
fn compared(payment: Payment, purses: &[Purse], cost: i64, left: i64) -> Option<(BigRational, BigRational)> {
    match payment {
        // The lowest price at which they pay everything.
        Payment::InProportion => full(purses, cost).map(|price| (price.clone(), price)),
        // The most people who can each pay an equal part of it, where it is worth the same to all.
        Payment::Alike => {
            let all: i64 = purses.iter().map(|(.., many)| many).sum();
            let can = |heads: &i64| {
                let part = whole(cost) / whole(*heads);
                purses.iter().filter(|(held, ..)| *held >= part).map(|(.., many)| many).sum::<i64>() >= *heads
            };
            let price = whole(cost) / whole((1..=all).rev().find(can)? * purses[0].1);
            Some((price.clone(), price))
        }
        // At any price they pay a part of the cost. The price over that part is what they are charged; it is compared over that part once more.
        Payment::Overspending => {
            let prices = purses.iter().map(|(held, worth, _)| held / whole(*worth)).chain(full(purses, cost));
            let measure = |price: BigRational| {
                let part = (gives(purses, &price) / whole(cost)).min(whole(1));
                (&price / &part / &part, price / part)
            };
            let prices = prices.filter(|price| *price > whole(0) && cost <= left);
            // Of equally good prices the one at which they pay more.
            prices.map(measure).min_by(|a, b| a.0.cmp(&b.0).then(b.1.cmp(&a.1)))
        }
    }
}

/// The rule word by word: in fractions, nothing remembered. Answers what is bought, and at which prices.
fn naive(election: &Election, utility: Utility, payment: Payment) -> Vec<(usize, BigRational)> {
    let support = Support::new(election, utility, ZeroPoints::Ignore);
    let supporters: Vec<Vec<Supporter>> = (0..election.projects.len()).map(|at| support.of(at).collect()).collect();
    let mut held = vec![endowment(election, Start::Exact); election.ballots.len()];
    let mut left = election.budget;
    let mut bought: Vec<(usize, BigRational)> = Vec::new();
    loop {
        let mut best: Option<(BigRational, &str, usize, BigRational)> = None;
        for (at, supporters) in supporters.iter().enumerate() {
            if bought.iter().any(|(other, _)| *other == at) || supporters.is_empty() {
                continue;
            }
            let purse = |one: &Supporter| (held[one.ballot].clone(), one.worth, support.many(one.ballot));
            let purses: Vec<Purse> = supporters.iter().map(purse).collect();
            let Some((by, price)) = compared(payment, &purses, election.projects[at].cost, left) else { continue };
            let one = (by, election.projects[at].id.as_str(), at, price);
            if best.as_ref().is_none_or(|best| one < *best) {
                best = Some(one);
            }
        }
        let Some((_, _, at, price)) = best else { return bought };
        for one in &supporters[at] {
            let (part, holds) = (&price * whole(one.worth), &mut held[one.ballot]);
            // Who has less gives all, or where all pay alike, nothing.
            if *holds >= part {
                *holds -= part;
            } else if payment != Payment::Alike {
                holds.set_zero();
            }
        }
        left -= election.projects[at].cost;
        bought.push((at, price));
    }
}

/// Small elections in which voters give one to three points.
fn pointed() -> impl Strategy<Value = Election> {
    let ballots = proptest::collection::vec(proptest::collection::vec((0_usize..6, 1_i64..4), 0..6), 1..9);
    (1_i64..40, proptest::collection::vec(1_i64..15, 6), ballots).prop_map(|(budget, costs, ballots)| {
        let project = |(at, cost): (usize, &i64)| Project { id: format!("p{at}"), name: String::new(), cost: *cost };
        Election::new(costs.iter().enumerate().map(project).collect(), ballots, budget, 1, false)
    })
}

/// Whether a project is bought with these shares; `None` where a tie had a say in it.
fn won(election: &Election, utility: Utility, share: &BigRational, project: usize) -> Option<bool> {
    let shares = with(election, utility, |method| method.run(share)).unwrap();
    shares.rounds.iter().all(|round| round.tie.is_none()).then(|| shares.bought().contains(&project))
}

/// The same result with something else said in each place that matters.
fn forged(one: &Certificate) -> Vec<Certificate> {
    let mut all = vec![
        Certificate { cost: one.cost + 1, ..one.clone() },
        Certificate { budget: one.budget + 1, ..one.clone() },
        Certificate { voters: one.voters + 1, ..one.clone() },
        Certificate { endowment: None, ..one.clone() },
        Certificate { ties: [one.ties.as_slice(), &["score".to_owned()]].concat(), ..one.clone() },
        Certificate { ties: [one.ties.as_slice(), &["lot:".to_owned()]].concat(), ..one.clone() },
        Certificate { endowment: Some("1000001/7".to_owned()), ..one.clone() },
        Certificate { utility: "score".to_owned(), ties: vec!["refuse".to_owned()], cost: one.cost + 1, ..one.clone() },
    ];
    for at in 0..one.rounds.len() {
        let with = |change: &dyn Fn(&mut Bought)| {
            let mut other = one.clone();
            change(&mut other.rounds[at]);
            other
        };
        all.push(with(&|round| round.payers += 1));
        all.push(with(&|round| round.spent += 1));
        all.push(with(&|round| round.price = "1/1000003".to_owned()));
        all.push(with(&|round| round.project = "p9".to_owned()));
        let mut short = one.clone();
        short.rounds.remove(at);
        all.push(short);
    }
    for at in 0..one.left.len() {
        let mut other = one.clone();
        other.left[at].held = "1000003".to_owned();
        all.push(other);
    }
    for at in 0..one.added.len() {
        let mut other = one.clone();
        other.added.remove(at);
        all.push(other);
    }
    all
}

fn small() -> impl Strategy<Value = Election> {
    let ballots = proptest::collection::vec(proptest::collection::vec(0_usize..6, 0..6), 1..9);
    (1_i64..40, proptest::collection::vec(1_i64..15, 6), ballots).prop_map(|(budget, costs, ballots)| {
        let ballots: Vec<&[usize]> = ballots.iter().map(Vec::as_slice).collect();
        election(budget, &costs, &ballots)
    })
}

/// Every group of voters that has a right to a project by the definition of EJR+, tried one by one: all of them support it, each got less than they would have
/// by it, and their part of the budget pays for it at the price at which nobody would get less.
fn groups_passed_over(election: &Election, support: &Support, chosen: &[usize]) -> Vec<PassedOver> {
    let worth =
        |project: usize, ballot: usize| support.of(project).find(|one| one.ballot == ballot).map_or(0, |one| one.worth);
    let voters: Vec<usize> =
        (0..election.ballots.len()).flat_map(|at| (0..support.many(at)).map(move |_| at)).collect();
    let mut all = Vec::new();
    for project in (0..election.projects.len()).filter(|at| !chosen.contains(at)) {
        let cost = election.projects[project].cost;
        for mask in 1_usize..1 << voters.len() {
            let group = || (0..voters.len()).filter(|at| mask >> at & 1 == 1).map(|at| voters[at]);
            let together: i64 = group().map(|ballot| worth(project, ballot)).sum();
            let wronged = |ballot: usize| {
                let has: i64 = chosen.iter().map(|at| worth(*at, ballot)).sum();
                let own = worth(project, ballot);
                own > 0 && (has + own) * cost * election.voters <= election.budget * together
            };
            if group().all(wronged) {
                all.push(PassedOver { project, voters: i64::try_from(group().count()).unwrap() });
            }
        }
    }
    all
}

/// So many cases, and with `COUNT_ALL=1` so many as a doubt asks for: that takes some minutes.
#[expect(clippy::disallowed_methods, reason = "the long tests run only when they are asked for")]
fn cases(few: u32, all: u32) -> ProptestConfig {
    let cases = if std::env::var_os("COUNT_ALL").is_some() { all } else { few };
    ProptestConfig { cases, failure_persistence: None, ..ProptestConfig::default() }
}

proptest! {
    #![proptest_config(cases(2_000, 1_000_000))]

    #[test]
    fn exact_counting_says_what_naive_fractions_say(election in pointed(), worth in 0_usize..3) {
        let utility = [Utility::Cost, Utility::Cardinality, Utility::Score][worth];
        let shares = with(&election, utility, |method| method.run(&endowment(&election, Start::Exact))).unwrap();
        let bought: Vec<_> = shares.rounds.into_iter().map(|round| (round.project, round.price)).collect();
        prop_assert_eq!(bought, naive(&election, utility, Payment::InProportion));
    }
}

proptest! {
    #![proptest_config(cases(2_000, 20_000))]

    #[test]
    fn the_budget_is_never_exceeded(election in small()) {
        let how = Add1 { start: Start::Exact, step: 1, stop: Stop::Exhaustive(Pool::Supported) };
        for payment in [Payment::InProportion, Payment::Alike, Payment::Overspending] {
            let done = paying(&election, Utility::Cost, payment, |method| method.add1(how)).unwrap();
            prop_assert!(done.shares.cost <= election.budget, "{payment:?}");
        }
    }

    #[test]
    #[ignore = "slow: counts many cases"]
    fn newer_ways_to_pay_buy_what_their_definitions_say(election in small(), by_cost in any::<bool>()) {
        let utility = if by_cost { Utility::Cost } else { Utility::Cardinality };
        let bought = |payment| {
            let shares = paying(&election, utility, payment, |method| method.run(&endowment(&election, Start::Exact)));
            shares.unwrap().rounds.into_iter().map(|round| (round.project, round.price)).collect::<Vec<_>>()
        };
        prop_assert_eq!(bought(Payment::Alike), naive(&election, utility, Payment::Alike));
        // Overspending is reckoned with rounded numbers.
        let (own, exact) = (bought(Payment::Overspending), naive(&election, utility, Payment::Overspending));
        prop_assert_eq!(own.len(), exact.len());
        for ((project, price), (other, exact)) in own.iter().zip(&exact) {
            prop_assert!(project == other && (price / exact).to_f64().is_some_and(|part| (part - 1.0).abs() < 1e-9));
        }
    }

    #[test]
    fn what_is_said_of_a_loser_is_so(election in small()) {
        for utility in [Utility::Cost, Utility::Cardinality] {
            let share = endowment(&election, Start::Exact);
            let shares = with(&election, utility, |method| method.run(&share)).unwrap();
            for lost in with(&election, utility, |method| method.explain(&shares, utility)) {
                // With the same shares, and at that cost, it wins; a little dearer and it does not.
                let at = |cost: i64| {
                    let mut other = election.clone();
                    other.projects[lost.project].cost = cost;
                    won(&other, utility, &share, lost.project)
                };
                let cost = election.projects[lost.project].cost;
                prop_assert!(lost.wins_at == 0 || at(lost.wins_at) != Some(false), "{lost:?} of {election:?}");
                prop_assert!(lost.wins_at + 1 >= cost || at(lost.wins_at + 2) != Some(true), "{lost:?} of {election:?}");
                let more = |n: i64| {
                    let mut other = election.clone();
                    let mark = Mark::new(lost.project, 1, 0);
                    other.ballots.push(Ballot { many: n, marks: [mark].into() });
                    won(&other, utility, &share, lost.project)
                };
                let enough = more(lost.more) != Some(false) || more(lost.more + 1) != Some(false);
                prop_assert!(enough, "{lost:?} of {election:?}");
                prop_assert!(lost.more < 2 || more(lost.more - 1) != Some(true), "{lost:?} of {election:?}");
            }
        }
    }

    #[test]
    fn ejr_plus_holds_for_equal_shares(election in small()) {
        let share = endowment(&election, Start::Exact);
        for utility in [Utility::Cost, Utility::Cardinality] {
            let support = Support::new(&election, utility, ZeroPoints::Ignore);
            for payment in [Payment::InProportion, Payment::Alike] {
                let chosen = paying(&election, utility, payment, |method| method.run(&share)).unwrap().bought();
                prop_assert_eq!(passed_over(&election, &support, &chosen), None, "{:?}", payment);
            }
        }
    }

    #[test]
    fn whoever_is_said_to_be_passed_over_is_so_by_the_definition_and_nobody_is_forgotten(election in pointed(), worth in 0_usize..3) {
        let support = Support::new(&election, [Utility::Cost, Utility::Cardinality, Utility::Score][worth], ZeroPoints::Ignore);
        let chosen = greedy(&election, &support, &[], &Ties::new(&election, vec![Key::Id])).unwrap().chosen;
        let found = passed_over(&election, &support, &chosen);
        let groups = groups_passed_over(&election, &support, &chosen);
        prop_assert_eq!(found.is_some(), !groups.is_empty());
        prop_assert!(found.as_ref().is_none_or(|one| groups.contains(one)), "{found:?} is none of {groups:?}");
    }

    #[test]
    #[ignore = "slow: counts many cases"]
    fn a_certificate_holds_and_no_other_does(election in small(), how in 0_usize..3, seed in any::<u64>()) {
        let meta = vec![("budget".to_owned(), election.budget.to_string())];
        let file = pabulib::File { meta, more: Vec::new(), election };
        let input = pabulib::write(&file).into_bytes();
        let election = &pabulib::read(&input).unwrap().election;
        let keys = [Key::MinCost, Key::Id];
        let terms = Terms { input: &input, utility: Utility::Cost, zero: ZeroPoints::Ignore, keys: &keys };
        let support = &Support::new(election, Utility::Cost, ZeroPoints::Ignore);
        let ties = &Ties::new(election, keys.to_vec());
        let method =
            EqualShares { election, support, ties, arithmetic: Arithmetic::Exact, payment: Payment::InProportion };
        let stop = [Stop::Exhaustive(Pool::Supported), Stop::Exhaustive(Pool::All), Stop::Overspend][how];
        let add1 = Add1 { start: Start::Exact, step: 1, stop };
        let done = method.add1(add1).unwrap();
        let more = greedy(election, support, &done.shares.bought(), ties).unwrap();
        let one = Certificate::of_shares(&method, terms, (&done, Some(add1)), Some((Filled::Votes, &more)));
        let chosen: Vec<String> = more.chosen.iter().map(|at| election.projects[*at].id.clone()).collect();
        prop_assert_eq!(verify(&one.text(), &input, election), Ok(chosen));
        // One character changed anywhere: the digest speaks.
        let text = one.text();
        let at = usize::try_from(seed).unwrap() % text.len();
        let other = if text.as_bytes()[at] == b'1' { "2" } else { "1" };
        let mut slip = text.clone();
        slip.replace_range(at..=at, other);
        prop_assert!(verify(&slip, &input, election).is_err(), "{slip}");
        // Somebody who reckons the digest anew is found by what it says.
        for forged in forged(&one) {
            let forged = Certificate { digest: forged.sum(), ..forged };
            prop_assert!(verify(&forged.text(), &input, election).is_err(), "{}\n{}", forged.text(), one.text());
        }
    }

    #[test]
    fn neutrality_the_order_of_projects_changes_nothing(election in small(), turn in 0_usize..6) {
        let turned = |at: usize| (at + turn) % 6;
        let mut other = election.clone();
        other.projects.rotate_right(turn);
        for ballot in &mut other.ballots {
            ballot.marks.iter_mut().for_each(|mark| *mark = Mark::new(turned(mark.project()), mark.points, mark.place()));
            ballot.marks.sort();
        }
        let expected: Vec<usize> = chosen(&election, Utility::Cost).into_iter().map(turned).collect();
        prop_assert_eq!(chosen(&other, Utility::Cost), expected);
    }

    #[test]
    fn anonymity_the_order_of_ballots_changes_nothing(election in small(), turn in 0_usize..9) {
        let mut turned = election.clone();
        turned.ballots.rotate_left(turn % election.ballots.len().max(1));
        prop_assert_eq!(chosen(&election, Utility::Cost), chosen(&turned, Utility::Cost));
    }

    #[test]
    fn what_is_written_is_read_again(election in small()) {
        let meta = vec![("budget".to_owned(), election.budget.to_string()), ("vote_type".to_owned(), "approval".to_owned())];
        let file = pabulib::File { meta, more: Vec::new(), election };
        prop_assert_eq!(pabulib::read(pabulib::write(&file).as_bytes()).unwrap(), file);
    }
}

/// Projects that cost many times what is added at each step, and points, so that there is much to pass over and prices move at many speeds.
fn wide() -> impl Strategy<Value = Election> {
    let ballots = proptest::collection::vec(proptest::collection::vec((0_usize..8, 1_i64..5), 0..6), 4..25);
    (50_i64..1200, proptest::collection::vec(20_i64..300, 8), ballots).prop_map(|(budget, costs, ballots)| {
        let project = |(at, cost): (usize, &i64)| Project { id: format!("p{at}"), name: String::new(), cost: *cost };
        Election::new(costs.iter().enumerate().map(project).collect(), ballots, budget, 1, false)
    })
}

/// Tries each endowment one after the other.
fn linear(election: &Election, utility: Utility, fast: &count::budget::Completed) -> Result<(), TestCaseError> {
    let mut share = endowment(election, Start::Exact);
    let mut runs = 1;
    let mut last = with(election, utility, |method| method.run(&share)).unwrap();
    while runs < fast.runs {
        share += BigRational::from_integer(1.into());
        let next = with(election, utility, |method| method.run(&share)).unwrap();
        runs += 1;
        prop_assert_eq!(next.cost > election.budget, runs == fast.runs && fast.over.is_some());
        if next.cost <= election.budget {
            last = next;
        }
    }
    prop_assert_eq!(&last, &fast.shares);
    Ok(())
}

proptest! {
    #![proptest_config(cases(100, 5_000))]

    #[test]
    fn passing_over_endowments_equals_the_linear_scan(election in prop_oneof![small(), wide()]) {
        for utility in [Utility::Cost, Utility::Cardinality, Utility::Score] {
            for stop in [Stop::Exhaustive(Pool::Supported), Stop::Exhaustive(Pool::All), Stop::Overspend] {
                let how = Add1 { start: Start::Exact, step: 1, stop };
                let fast = with(&election, utility, |method| method.add1(how)).unwrap();
                linear(&election, utility, &fast)?;
            }
        }
    }
}

//! Plans between offers and needs.

use count::matching::{
    Aim, Change, Edge, Flow, Gain, Market, Matching, Method, Missing, Need, Offer, Reasons, Unused, lot, read_plain,
};
use num_bigint::BigInt;
use num_rational::BigRational;
use num_traits::Zero;
use proptest::prelude::*;

/// A market of up to so many offers, needs and edges.
fn market(ends: usize, edges: usize, units: i64) -> impl Strategy<Value = Market> {
    let offers = prop::collection::vec(0..=units, 1..=ends);
    let needs = prop::collection::vec((0..=units, 0..4_i64), 1..=ends);
    let edges = prop::collection::vec((0..ends, 0..ends, 0..=units, 0..6_i64), 0..=edges);
    (offers, needs, edges).prop_map(|(offers, needs, edges)| {
        let of = |at: usize| lot(&at.to_string());
        let (many, wanting) = (offers.len(), needs.len());
        let mut market = Market {
            offers: offers.into_iter().enumerate().map(|(at, units)| Offer { units, lot: of(at) }).collect(),
            needs: needs
                .into_iter()
                .enumerate()
                .map(|(at, (units, weight))| Need { units, weight, lot: lot(&format!("need {at}")) })
                .collect(),
            edges: Vec::new(),
        };
        for (offer, need, limit, penalty) in edges {
            let (offer, need) = (offer % many, need % wanting);
            if !market.edges.iter().any(|edge| (edge.offer, edge.need) == (offer, need)) {
                market.edges.push(Edge { offer, need, limit, penalty });
            }
        }
        market
    })
}

/// How good a plan is: unfairness or, where only units count, their number below 0; then penalties.
type Value = (BigRational, i64);

fn value(market: &Market, units: &[i64], aim: Aim) -> Value {
    let mut filled = vec![0; market.needs.len()];
    market.edges.iter().zip(units).for_each(|(edge, units)| filled[edge.need] += units);
    let first = match aim {
        Aim::FillOnly => BigRational::from_integer(BigInt::from(-filled.iter().sum::<i64>())),
        Aim::Fair => market.needs.iter().zip(&filled).filter(|(need, _)| need.units > 0).fold(
            BigRational::zero(),
            |sum, (need, filled)| {
                let missing = need.units - filled;
                sum + BigRational::new(BigInt::from(need.weight * missing * missing), BigInt::from(need.units))
            },
        ),
    };
    (first, market.edges.iter().zip(units).map(|(edge, units)| edge.penalty * units).sum())
}

fn units(matching: &Matching) -> Vec<i64> {
    (0..matching.market().edges.len()).map(|edge| matching.units(edge)).collect()
}

fn possible(market: &Market, units: &[i64]) -> bool {
    let sum = |of: &dyn Fn(&Edge) -> bool| {
        market.edges.iter().zip(units).filter(|(edge, _)| of(edge)).map(|(_, n)| n).sum::<i64>()
    };
    market.edges.iter().zip(units).all(|(edge, units)| (0..=edge.limit).contains(units))
        && market.offers.iter().enumerate().all(|(at, offer)| sum(&|edge| edge.offer == at) <= offer.units)
        && market.needs.iter().enumerate().all(|(at, need)| sum(&|edge| edge.need == at) <= need.units)
}

/// How uneven the load of helpers is.
fn load(market: &Market, units: &[i64]) -> BigRational {
    let mut given = vec![0; market.offers.len()];
    market.edges.iter().zip(units).for_each(|(edge, units)| given[edge.offer] += units);
    let offers = market.offers.iter().zip(given).filter(|(offer, _)| offer.units > 0);
    offers.map(|(offer, given)| BigRational::new(BigInt::from(given * given), BigInt::from(offer.units))).sum()
}

/// The best of all plans that could be, looked at one by one.
fn best(market: &Market, aim: Aim) -> (Value, BigRational) {
    let value = |plan: &[i64]| (value(market, plan, aim), load(market, plan));
    let mut plan = vec![0; market.edges.len()];
    let mut best = value(&plan);
    'plans: loop {
        for (units, edge) in plan.iter_mut().zip(&market.edges) {
            *units = if *units < edge.limit { *units + 1 } else { 0 };
            if *units > 0 {
                if possible(market, &plan) {
                    best = best.min(value(&plan));
                }
                continue 'plans;
            }
        }
        return best;
    }
}

/// Whether no circle of changes makes a plan better (Bellman and Ford): this proves a plan of any size best.
fn no_circle_helps(market: &Market, plan: &[i64]) -> bool {
    // Every number up to 12 divides this, so that worths are whole.
    let worth = |need: &Need, unit: i64| need.weight * (2 * (need.units - unit) + 1) * (27_720 / need.units);
    let (offers, root) = (market.offers.len(), market.offers.len() + market.needs.len());
    let mut arcs: Vec<(usize, usize, (i64, i64))> = Vec::new();
    let (mut left, mut filled) =
        (market.offers.iter().map(|offer| offer.units).collect::<Vec<_>>(), vec![0; market.needs.len()]);
    for (edge, units) in market.edges.iter().zip(plan) {
        left[edge.offer] -= units;
        filled[edge.need] += units;
        if *units < edge.limit {
            arcs.push((edge.offer, offers + edge.need, (0, edge.penalty)));
        }
        if *units > 0 {
            arcs.push((offers + edge.need, edge.offer, (0, -edge.penalty)));
        }
    }
    for (at, left) in left.iter().enumerate() {
        arcs.push((at, root, (0, 0)));
        arcs.extend((*left > 0).then_some((root, at, (0, 0))));
    }
    for ((at, need), filled) in market.needs.iter().enumerate().zip(filled) {
        arcs.extend((filled < need.units).then(|| (offers + at, root, (-worth(need, filled + 1), 0))));
        arcs.extend((filled > 0).then(|| (root, offers + at, (worth(need, filled), 0))));
    }
    let mut far = vec![(0, 0); root + 1];
    for _ in 0..=root {
        let mut shorter = false;
        for (from, to, cost) in &arcs {
            let way = (far[*from].0 + cost.0, far[*from].1 + cost.1);
            if way < far[*to] {
                (far[*to], shorter) = (way, true);
            }
        }
        if !shorter {
            return true;
        }
    }
    false
}

fn pairs(matching: &Matching) -> Vec<Flow> {
    let mut flows = matching.flows();
    flows.sort_unstable();
    flows
}

#[test]
fn offers_of_a_billion_units_get_the_even_plan_of_the_simplex() {
    let market = read_plain(include_bytes!("vast.txt")).unwrap();
    let [one, other] = [Method::Scaling, Method::Simplex]
        .map(|method| pairs(&Matching::by(method, market.clone(), Aim::FillOnly, true).unwrap()));
    assert_eq!(one, other);
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 400, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn a_plan_is_the_best_of_all(market in market(3, 6, 3)) {
        for aim in [Aim::Fair, Aim::FillOnly] {
            let (best, plain) = (best(&market, aim), Matching::new(market.clone(), aim).unwrap());
            prop_assert_eq!(&value(&market, &units(&plain), aim), &best.0);
            let matching = Matching::even(market.clone(), aim).unwrap();
            let units = units(&matching);
            prop_assert!(possible(&market, &units));
            prop_assert_eq!((value(&market, &units, aim), matching.load()), best);
        }
    }

    #[test]
    fn no_circle_of_changes_makes_a_larger_plan_better(market in market(20, 120, 12)) {
        let matching = Matching::new(market.clone(), Aim::Fair).unwrap();
        prop_assert!(possible(&market, &units(&matching)) && no_circle_helps(&market, &units(&matching)));
    }

    #[test]
    fn refusals_end_where_a_count_from_the_beginning_would(market in market(8, 30, 6), refused in prop::collection::vec(0..30_usize, 1..6)) {
        let mut matching = Matching::new(market.clone(), Aim::Fair).unwrap();
        let mut without = market.clone();
        for edge in refused.into_iter().filter(|edge| *edge < market.edges.len()) {
            matching.refuse(edge);
            without.edges[edge].limit = 0;
            prop_assert_eq!(pairs(&matching), pairs(&Matching::new(without.clone(), Aim::Fair).unwrap()));
        }
    }

    #[test]
    fn both_methods_find_the_same_plan(mut market in market(60, 300, 9), even: bool, fair: bool, dearer in 0..4_u32, vast: bool) {
        market.offers.iter_mut().step_by(2).filter(|_| vast).for_each(|offer| offer.units *= 1_000_000_000);
        market.edges.iter_mut().for_each(|edge| edge.penalty = edge.penalty.pow(3 * dearer));
        let aim = if fair { Aim::Fair } else { Aim::FillOnly };
        let [mut one, mut other] = [Method::Scaling, Method::Simplex].map(|method| Matching::by(method, market.clone(), aim, even).unwrap());
        for edge in 0..4 {
            prop_assert_eq!(pairs(&one), pairs(&other));
            one.refuse(edge);
            other.refuse(edge);
        }
    }

    #[test]
    fn the_order_of_edges_decides_nothing(market in market(8, 30, 6), by in 0..30_usize) {
        let mut turned = market.clone();
        turned.edges.rotate_left(by.min(market.edges.len()));
        let [one, other] = [market, turned].map(|market| pairs(&Matching::new(market, Aim::Fair).unwrap()));
        prop_assert_eq!(one, other);
    }

    #[test]
    fn reasons_say_what_would_really_happen(market in market(5, 14, 4)) {
        let matching = Matching::new(market.clone(), Aim::Fair).unwrap();
        let mut reasons = Reasons::new(&matching);
        let plan = units(&matching);
        let now = value(&market, &plan, Aim::Fair);
        let again = |market: &Market| {
            let matching = Matching::new(market.clone(), Aim::Fair).unwrap();
            (value(market, &units(&matching), Aim::Fair), matching)
        };
        // A change that is said to be unfair is, and one that is not costs exactly its penalty.
        let holds = |change: Change, then: &Value| {
            if change.unfair > 0 { then.0 > now.0 } else { then.0 == now.0 && then.1 == now.1 + change.penalty }
        };
        for (edge, units) in plan.iter().enumerate() {
            let without = reasons.without(edge);
            prop_assert_eq!(without.is_some(), *units > 0);
            if let Some(change) = without {
                let mut less = market.clone();
                less.edges[edge].limit = units - 1;
                prop_assert!(holds(change, &again(&less).0), "{:?}", change);
            }
            if let Some(change) = reasons.with(edge) {
                // One unit more goes over the edge whatever else happens: both ends have one less for the rest.
                let Edge { offer, need, penalty, .. } = market.edges[edge];
                prop_assert!(change.unfair > 0 || change.unfair == 0 && change.penalty >= 0);
                let mut dearer = market.clone();
                dearer.edges[edge].penalty = penalty - change.penalty - 1;
                if change.unfair == 0 && dearer.edges[edge].penalty >= 0 {
                    let matching = again(&dearer).1;
                    prop_assert!(matching.units(edge) > *units, "{offer} {need}");
                }
            }
        }
        for (at, gain) in reasons.gains().into_iter().enumerate() {
            let mut more = market.clone();
            more.offers[at].units += 1;
            let (then, matching) = again(&more);
            match gain {
                None => prop_assert_eq!(&then, &now),
                Some(Gain::Eases { penalty }) => prop_assert_eq!(then, (now.0.clone(), now.1 - penalty)),
                Some(Gain::Fills { need }) => {
                    prop_assert!(then.0 <= now.0);
                    let filled: (i64, i64) = (matching.filled().iter().sum(), plan.iter().sum());
                    prop_assert!(filled.0 == filled.1 + 1 && need < market.needs.len());
                }
            }
        }
        for (at, why) in reasons.missing().into_iter().enumerate() {
            let filled = matching.filled();
            prop_assert_eq!(why.is_some(), filled[at] < market.needs[at].units);
            if let Some(Missing::TakenFrom { need, change }) = why {
                prop_assert!(change >= Change::default() && filled[need] > 0 && need != at);
            }
        }
        for (at, why) in reasons.unused().into_iter().enumerate() {
            prop_assert_eq!(why.is_some(), matching.left()[at] > 0);
            if let Some(Unused::Closer { need, by }) = why {
                let mut closer = market.clone();
                let edge = closer.edges.iter_mut().find(|edge| (edge.offer, edge.need) == (at, need)).unwrap();
                edge.penalty -= by + 1;
                if edge.penalty >= 0 {
                    prop_assert!(again(&closer).1.flows().iter().any(|flow| (flow.offer, flow.need) == (at, need)));
                }
            }
        }
    }

    #[test]
    fn the_order_of_lines_decides_nothing(
        edges in Just((0..16).map(|at| (at / 4, at % 4)).collect::<Vec<(usize, usize)>>()).prop_shuffle(),
        many in 9_usize..=16,
    ) {
        // Four who could each help every other: plans that go round in both directions are equal in everything but their lots.
        let plan = |edges: &[(usize, usize)]| {
            let lines = edges.iter().filter(|(offer, need)| offer != need && offer * 4 + need < many);
            let lines: Vec<String> = lines.map(|(offer, need)| format!("{offer} {need} 1 0\n")).collect();
            let text = format!("4 4 {}\n1 1 1 1\n1 1 1 1\n1 1 1 1\n{}", lines.len(), lines.concat());
            let market = read_plain(text.as_bytes()).unwrap();
            // As read, and with the edges as they were written down.
            let mut written = market.clone();
            written.edges.sort_by_key(|edge| edges.iter().position(|one| *one == (edge.offer, edge.need)));
            [market, written].map(|market| {
                let mut flows = Matching::new(market, Aim::Fair).unwrap().flows();
                flows.sort_unstable();
                flows
            })
        };
        let mut sorted = edges.clone();
        sorted.sort_unstable();
        let [read, written] = plan(&edges);
        prop_assert_eq!(&read, &plan(&sorted)[0]);
        prop_assert_eq!(&read, &written);
    }
}

#[test]
fn small_needs_are_not_left_with_nothing() {
    // Three people, one who needs three and one who needs one: whoever only fills might give all to the first.
    let market = read_plain(b"3 2 6\n1 1 1\n3 1\n1 1\n0 0 1 0\n1 0 1 0\n2 0 1 0\n0 1 1 9\n1 1 1 9\n2 1 1 9\n").unwrap();
    assert_eq!(Matching::new(market.clone(), Aim::FillOnly).unwrap().filled(), [3, 0]);
    assert_eq!(Matching::new(market, Aim::Fair).unwrap().filled(), [2, 1]);
}

#[test]
fn units_that_nobody_can_take_do_not_make_others_lighter() {
    // Of the three units of the first offer, only two can go anywhere.
    let market = read_plain(b"2 1 2\n3 2\n2\n1\n0 0 2 0\n1 0 1 0\n").unwrap();
    assert_eq!(units(&Matching::even(market, Aim::Fair).unwrap()), [1, 1]);
}

#[test]
fn numbers_that_cannot_be_reckoned_with_are_refused() {
    let market = read_plain(b"1 1 1\n1\n1\n1\n0 0 1 9000000000000\n").unwrap();
    assert!(Matching::new(market, Aim::Fair).is_err());
}

//! Phragmén's sequential rule with costs: all voters earn money at the same rate, and a project is bought as soon as
//! its supporters hold its cost (Los, Christoff, Grossi 2022).
//!
//! Floats find the candidates for the next purchase, and exact fractions choose among them. A project's time never
//! decreases, so only projects whose previous time could still win are recomputed.

use super::election::Election;
use super::purses::{F64_EPSILON, to_f64};
use super::support::{Support, u32_to_index};
use super::ties::{Tie, Ties, Undecided};
use num_bigint::BigUint;
use num_integer::Integer;
use num_rational::BigRational;
use num_traits::{One, ToPrimitive};

/// A project that was bought.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Bought {
    pub project: usize,
    /// The time of the purchase: the money that each voter had earned by then.
    pub at: BigRational,
    /// The tie that was broken in this round, if any.
    pub tie: Option<Tie>,
}

/// A time as `numerator / (heads * D)`, where `D` is the denominator of the last purchase.
struct PurchaseTime {
    numerator: BigUint,
    heads: u64,
}

/// The exact times of all purchases. Each denominator is the product of the supporter counts so far, so sums need no
/// reduction.
#[derive(Default)]
struct PurchaseTimes {
    all: Vec<PurchaseTime>,
    /// The denominator of the last purchase time, as a list of factors that each fit a machine word.
    factors: Vec<u64>,
}

impl PurchaseTimes {
    /// Computes the time at which the supporters together hold `cost`. `heads[0]` of them have never paid, and
    /// `heads[n]` last paid for purchase `n`, counted from 1.
    fn time_until_affordable(&self, cost: i64, heads: &[u64]) -> PurchaseTime {
        let (mut numerator, mut part) = (BigUint::from(cost.unsigned_abs()), BigUint::ZERO);
        for (time, paid) in self.all.iter().zip(heads.iter().skip(1)) {
            numerator *= time.heads;
            if *paid > 0 {
                part.clone_from(&time.numerator);
                part *= *paid;
                numerator += &part;
            }
        }
        PurchaseTime { numerator, heads: heads.iter().sum() }
    }

    /// Records a purchase and returns its time in lowest terms. Cancelling word by word is much cheaper than the gcd of
    /// two big integers.
    fn record_purchase(&mut self, time: PurchaseTime) -> BigRational {
        match self.factors.last_mut().and_then(|last| Some((last.checked_mul(time.heads)?, last))) {
            Some((product, last)) => *last = product,
            None => self.factors.push(time.heads),
        }
        let (mut numerator, mut denominator) = (time.numerator.clone(), BigUint::one());
        for factor in &self.factors {
            let step = |rest: u128, digit: u64| (rest << 64 | u128::from(digit)) % u128::from(*factor);
            let rest = numerator.iter_u64_digits().rev().fold(0, step);
            let common = factor.gcd(&u64::try_from(rest).unwrap_or(1));
            if common > 1 {
                numerator /= common;
            }
            denominator *= factor / common;
        }
        self.all.push(time);
        BigRational::new_raw(numerator.into(), denominator.into())
    }
}

/// Sums the loads of the given ballots. Uses four accumulators, so that the additions can be pipelined.
fn sum_ballot_loads(loads: &[f64], ballots: &[u32]) -> f64 {
    let load = |ballot: &u32| loads.get(u32_to_index(*ballot)).copied().unwrap_or(0.0);
    let (fours, remainder) = ballots.as_chunks::<4>();
    let rest: f64 = remainder.iter().map(load).sum();

    let mut sums = [0.0; 4];
    for four in fours {
        sums.iter_mut().zip(four).for_each(|(sum, ballot)| *sum += load(ballot));
    }
    rest + sums.iter().sum::<f64>()
}

/// Runs Phragmén's sequential rule. It stops as soon as one of the next projects no longer fits the budget.
///
/// # Errors
/// When `ties` leaves a tie undecided.
pub fn phragmen(election: &Election, support: &Support, ties: &Ties) -> Result<Vec<Bought>, Undecided> {
    let cost = |at: usize| election.projects.get(at).map_or(0, |project| project.cost);
    let ballots = |at: usize| support.projects.get(at).map_or(&[][..], |backing| &backing.ballots);
    let voters = |at: usize| support.heads.get(at).copied().unwrap_or(1.0);
    // Per ballot: the last purchase that its voters paid for, and their approximate total payment.
    let (mut since, mut loads) = (vec![0_u32; support.many.len()], vec![0.0; support.many.len()]);
    // The relative tolerance within which float times are compared exactly. All summed terms are positive, so each
    // addition errs by at most one rounding of the whole sum.
    let near = 1.0 + 4.0 * F64_EPSILON * (to_f64(election.voters) + 16.0);
    let (mut times, mut bought, mut left) = (PurchaseTimes::default(), Vec::new(), election.budget);
    let wanted = (0..election.projects.len()).filter(|at| cost(*at) <= election.budget && support.any(*at));
    let mut open: Vec<(f64, usize)> = wanted.map(|at| (to_f64(cost(at)) / voters(at), at)).collect();
    let mut heads = Vec::new();
    for purchase in 1_u32.. {
        open.sort_by(|a, b| a.0.total_cmp(&b.0));
        let mut reach = f64::INFINITY;
        for (about, at) in &mut open {
            if *about > reach {
                break;
            }
            *about = (to_f64(cost(*at)) + sum_ballot_loads(&loads, ballots(*at))) / voters(*at);
            reach = reach.min(*about * near);
        }
        let mut equal: Vec<(usize, PurchaseTime)> = Vec::new();
        for (_, at) in open.iter().filter(|(about, _)| *about <= reach) {
            heads.clear();
            heads.resize(u32_to_index(purchase), 0);
            for ballot in ballots(*at).iter().map(|ballot| u32_to_index(*ballot)) {
                if let Some(heads) = since.get(ballot).and_then(|since| heads.get_mut(u32_to_index(*since))) {
                    *heads += support.many(ballot).unsigned_abs();
                }
            }
            let time = times.time_until_affordable(cost(*at), &heads);
            let order =
                equal.first().map(|(_, best)| (&time.numerator * best.heads).cmp(&(&best.numerator * time.heads)));
            if order.is_some_and(std::cmp::Ordering::is_lt) {
                equal.clear();
            }
            if order.is_none_or(std::cmp::Ordering::is_le) {
                equal.push((*at, time));
            }
        }
        let mut between: Vec<usize> = equal.iter().map(|(at, _)| *at).collect();
        between.sort_unstable();
        if between.iter().any(|at| cost(*at) > left) {
            break;
        }
        let tie = ties.decide(election, &between)?;
        let winner = tie.as_ref().map(|tie| tie.winner).or(between.first().copied());
        let Some((project, time)) = equal.into_iter().find(|(at, _)| Some(*at) == winner) else { break };
        let at = times.record_purchase(time);
        let about = at.to_f64().unwrap_or(f64::MAX);
        for ballot in ballots(project).iter().map(|ballot| u32_to_index(*ballot)) {
            if let (Some(since), Some(load)) = (since.get_mut(ballot), loads.get_mut(ballot)) {
                (*since, *load) = (purchase, about * to_f64(support.many(ballot)));
            }
        }
        left -= cost(project);
        bought.push(Bought { project, at, tie });
        open.retain(|(_, at)| *at != project);
    }
    Ok(bought)
}

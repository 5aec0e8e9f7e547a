//! Phragmén's sequential rule with costs: money comes to everybody at the same speed, and a project is bought as soon as its supporters hold
//! what it costs (Los, Christoff, Grossi 2022).

use super::election::Election;
use super::purses::{float, whole};
use super::support::Support;
use super::ties::{Tie, Ties, Undecided};
use num_rational::BigRational;
use num_traits::{ToPrimitive, Zero};

/// A project that was bought.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Bought {
    pub project: usize,
    /// When: what everybody had been given until then.
    pub at: BigRational,
    /// The tie that was decided here, where there was one.
    pub tie: Option<Tie>,
}

/// Runs the rule. It ends as soon as one of the projects that come next does not fit into the budget any more.
///
/// # Errors
/// When projects stand equal and `ties` does not decide.
pub fn phragmen(election: &Election, support: &Support, ties: &Ties) -> Result<Vec<Bought>, Undecided> {
    let cost = |at: usize| election.projects.get(at).map_or(0, |project| project.cost);
    // Everybody spent everything at one of the purchases, or nothing yet: so what supporters spent is a count for each purchase.
    let mut since: Vec<usize> = vec![0; election.ballots.len()];
    let mut times = vec![BigRational::zero()];
    let mut bought: Vec<Bought> = Vec::new();
    let mut spent = 0;
    let wanted = |at: &usize| cost(*at) <= election.budget && support.any(*at);
    let mut open: Vec<usize> = (0..election.projects.len()).filter(wanted).collect();
    while !open.is_empty() {
        let count = |at: usize| {
            let mut heads = vec![0_i64; times.len()];
            for one in support.of(at) {
                let then = since.get(one.ballot).copied().unwrap_or(0);
                if let Some(heads) = heads.get_mut(then) {
                    *heads += support.many(one.ballot);
                }
            }
            heads
        };
        let abouts: Vec<f64> = times.iter().map(|time| time.to_f64().unwrap_or(f64::MAX)).collect();
        let counted: Vec<(usize, Vec<i64>, f64)> = open
            .iter()
            .map(|at| {
                let heads = count(*at);
                let held: f64 = heads.iter().zip(&abouts).map(|(heads, time)| float(*heads) * time).sum();
                let about = (float(cost(*at)) + held) / float(heads.iter().sum());
                (*at, heads, about)
            })
            .collect();
        let least = counted.iter().map(|(.., about)| *about).fold(f64::INFINITY, f64::min);
        // All sums are of positive numbers, so the error is a small part of each; only what is that near is compared exactly.
        let near = least * (1.0 + 1e-9);
        let exact: Vec<(usize, BigRational)> = counted
            .iter()
            .filter(|(.., about)| *about <= near)
            .map(|(at, heads, _)| {
                let held = heads.iter().zip(&times).filter(|(heads, _)| **heads != 0);
                let held = held.fold(whole(cost(*at)), |held, (heads, time)| held + time * whole(*heads));
                (*at, held / whole(heads.iter().sum::<i64>()))
            })
            .collect();
        let Some(next) = exact.iter().map(|(_, time)| time).min().cloned() else { break };
        let equal: Vec<usize> = exact.iter().filter(|(_, time)| *time == next).map(|(at, _)| *at).collect();
        if equal.iter().any(|at| cost(*at) > election.budget - spent) {
            break;
        }
        let tie = ties.decide(election, &equal)?;
        let Some(winner) = tie.as_ref().map(|tie| tie.winner).or(equal.first().copied()) else { break };
        for one in support.of(winner) {
            if let Some(since) = since.get_mut(one.ballot) {
                *since = times.len();
            }
        }
        times.push(next.clone());
        spent += cost(winner);
        bought.push(Bought { project: winner, at: next, tie });
        open.retain(|at| *at != winner);
    }
    Ok(bought)
}

//! The method of equal shares (Peters, Pierczyński, Skowron, arXiv 2008.13276) with exact results at the speed of floating point numbers.
//!
//! Everybody holds the same amount. In each round the project is bought whose supporters pay the least for what it is worth to them; each
//! pays in proportion to its worth, and who has less gives the rest of what is left to them.
//!
//! Floating point numbers find out which projects can be the next at all. Each comes with a bound on its error, and wherever two bounds
//! overlap, exact fractions decide. What a supporter holds is `endowment - sum of price * worth` over what they paid for in full, so the money
//! of thousands is one sum of whole numbers and a few fractions.

use super::election::Election;
use super::purses::{Arithmetic, NEAR, Price, Purses, Range};
use super::support::Support;
use super::ties::{Tie, Ties, Undecided};
use num_rational::BigRational;
use num_traits::Zero;

/// A project that was bought.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Round {
    pub project: usize,
    /// What a supporter pays for one unit of worth. With cost as worth, its inverse is the number of effective votes.
    pub price: BigRational,
    /// How many voters paid.
    pub payers: i64,
    /// How many of them have nothing left.
    pub spent: i64,
    /// The tie that was decided here, where there was one.
    pub tie: Option<Tie>,
}

/// What came of one endowment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Shares {
    /// What everybody held at the beginning.
    pub endowment: BigRational,
    /// What was bought, in order.
    pub rounds: Vec<Round>,
    /// What all of it costs.
    pub cost: i64,
}

impl Shares {
    /// What was bought, in order.
    pub fn bought(&self) -> Vec<usize> {
        self.rounds.iter().map(|round| round.project).collect()
    }
}

/// How the supporters of a project pay for it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Payment {
    /// In proportion to what it is worth to them, and who has less gives all: the method of equal shares.
    #[default]
    InProportion,
    /// All who pay pay the same: exact equal shares (Kraiczy, Elkind 2023). No town decides by it yet.
    Alike,
    /// As in proportion, but a project may also be bought whose supporters cannot pay all of it, as long as the budget lasts: bounded
    /// overspending (Papasotiropoulos and others 2024). No town decides by it yet, and it is reckoned in floating point numbers.
    Overspending,
}

/// An election that is counted by equal shares.
#[derive(Clone, Copy, Debug)]
pub struct EqualShares<'a> {
    pub election: &'a Election,
    /// Who supports what, and what it is worth to them.
    pub support: &'a Support,
    /// What decides between projects that stand equal.
    pub ties: &'a Ties,
    /// How amounts are reckoned.
    pub arithmetic: Arithmetic,
    /// How supporters pay.
    pub payment: Payment,
}

impl EqualShares<'_> {
    pub(super) fn cost(&self, project: usize) -> i64 {
        self.election.projects.get(project).map_or(0, |project| project.cost)
    }

    /// What costs nothing is taken first, where anybody wants it.
    pub(super) fn free(&self) -> Vec<Round> {
        let free = (0..self.election.projects.len()).filter(|at| self.cost(*at) == 0 && self.support.any(*at));
        free.map(|project| Round { project, price: BigRational::zero(), payers: 0, spent: 0, tie: None }).collect()
    }

    /// What can be bought. Prices never fall during a run, so an old one is a lower bound of the new one; the first is that of everybody paying
    /// in full.
    pub(super) fn open(&self) -> Vec<(f64, usize)> {
        let wanted = |at: &usize| self.cost(*at) > 0 && self.support.any(*at);
        (0..self.election.projects.len())
            .filter(wanted)
            .map(|at| (self.support.least.get(at).copied().unwrap_or(0.0), at))
            .collect()
    }

    pub(super) fn ended(&self, endowment: &BigRational, rounds: Vec<Round>) -> Shares {
        let cost = rounds.iter().map(|round| self.cost(round.project)).sum();
        Shares { endowment: endowment.clone(), rounds, cost }
    }

    /// What the supporters of each supported project that was not bought hold at the end: less than it costs.
    pub fn left(&self, shares: &Shares) -> Vec<(usize, BigRational)> {
        let mut purses = Purses::new(self.support, &shares.endowment, self.arithmetic);
        for round in shares.rounds.iter().filter(|round| !round.price.is_zero()) {
            purses.pay(round.project, &Price::new(round.price.clone()));
        }
        let lost = |at: &usize| self.support.any(*at) && shares.rounds.iter().all(|round| round.project != *at);
        (0..self.election.projects.len()).filter(lost).map(|at| (at, purses.left(at))).collect()
    }

    /// Runs the method once from an endowment.
    ///
    /// # Errors
    /// When projects stand equal and `ties` does not decide.
    pub fn run(&self, endowment: &BigRational) -> Result<Shares, Undecided> {
        match self.payment {
            Payment::InProportion => self.in_proportion(endowment),
            Payment::Alike => self.alike(endowment),
            Payment::Overspending => self.overspending(endowment),
        }
    }

    fn in_proportion(&self, endowment: &BigRational) -> Result<Shares, Undecided> {
        let mut purses = Purses::new(self.support, endowment, self.arithmetic);
        let (mut rounds, mut open) = (self.free(), self.open());
        loop {
            open.sort_unstable_by(|a, b| a.0.total_cmp(&b.0).then(a.1.cmp(&b.1)));
            let mut best = f64::INFINITY;
            let mut found: Vec<(usize, Range)> = Vec::new();
            let mut out: Vec<usize> = Vec::new();
            for (bound, at) in &mut open {
                if *bound > best {
                    break;
                }
                match purses.price(*at, self.cost(*at), *bound) {
                    Some(range) => {
                        *bound = range.low;
                        best = best.min(range.high);
                        found.push((*at, range));
                    }
                    None => out.push(*at),
                }
            }
            open.retain(|(_, at)| !out.contains(at));
            if self.arithmetic == Arithmetic::Float {
                best *= 1.0 + NEAR;
            }
            found.retain(|(_, range)| range.low <= best);
            let mut prices: Vec<(usize, Price)> =
                found.iter().map(|(at, range)| (*at, purses.settled(*at, self.cost(*at), range))).collect();
            if self.arithmetic == Arithmetic::Exact {
                let Some(least) = prices.iter().map(|(_, price)| &price.exact).min().cloned() else { break };
                prices.retain(|(_, price)| price.exact == least);
            }
            let mut equal: Vec<usize> = prices.iter().map(|(at, _)| *at).collect();
            equal.sort_unstable();
            let disjoint = |tied: &[usize]| {
                let mut payers = std::collections::BTreeSet::new();
                tied.iter().flat_map(|at| self.support.of(*at)).all(|one| payers.insert(one.ballot))
            };
            let tie = self.ties.decide_unless(self.election, &equal, disjoint)?;
            let winner = tie.as_ref().map(|tie| tie.winner).or(equal.first().copied());
            let Some((project, price)) = prices.into_iter().find(|(at, _)| Some(*at) == winner) else { break };
            let (payers, spent) = purses.pay(project, &price);
            rounds.push(Round { project, price: price.exact, payers, spent, tie });
            open.retain(|(_, at)| *at != project);
        }
        Ok(self.ended(endowment, rounds))
    }
}

//! Why a project lost, in numbers that somebody can do something with: what its supporters still held, at which cost it would have won, how
//! many more would have carried it.

use super::election::Utility;
use super::purses::{Price, Purses, float};
use super::shares::{EqualShares, Payment, Shares};
use num_rational::BigRational;
use num_traits::{ToPrimitive, Zero};

/// Why a project was not bought with these shares.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Explanation {
    pub project: usize,
    /// What its supporters held together at the end: less than it costs.
    pub held: BigRational,
    /// The highest cost at which it would have been bought with the same shares, in the smallest unit of money.
    pub wins_at: i64,
    /// How many more supporters would have been enough, if they wanted nothing else and had the same share.
    pub more: i64,
}

/// How many shares make up for what is missing. What is a whole number but for rounding is that number.
fn up(missing: f64, share: f64) -> i64 {
    down((missing / share * (1.0 - 1e-12)).ceil())
}

/// A whole number at or below; what is too large is the largest.
#[expect(clippy::as_conversions, reason = "rounds down and stays within the type, which is what is wanted")]
fn down(n: f64) -> i64 {
    n.floor() as i64
}

impl EqualShares<'_> {
    /// Explains every supported project that was not bought. Looks at each round at which price it would have come first.
    pub fn explain(&self, shares: &Shares, utility: Utility) -> Vec<Explanation> {
        if self.payment != Payment::InProportion {
            return Vec::new();
        }
        let by_cost = matches!(utility, Utility::Cost | Utility::ScoreTimesCost);
        let share = shares.endowment.to_f64().unwrap_or(f64::MAX);
        let mut purses = Purses::new(self.support, &shares.endowment, self.arithmetic);
        let mut lost: Vec<Explanation> = self
            .left(shares)
            .into_iter()
            .map(|(project, held)| {
                let money = held.to_f64().unwrap_or(0.0);
                let missing = float(self.cost(project)) - money;
                Explanation { project, held, wins_at: down(money), more: up(missing, share) }
            })
            .collect();
        for round in shares.rounds.iter().filter(|round| !round.price.is_zero()) {
            let price = Price::new(round.price.clone());
            for one in &mut lost {
                let (cost, worth) = (float(self.cost(one.project)), self.support.worth(one.project));
                // Just before this project, so that it would have been the one to be bought here.
                let about = price.about * (1.0 - 1e-12);
                let gives = purses.gives(one.project, about);
                let wins = if by_cost { purses.covered(one.project, about, cost) } else { gives };
                one.wins_at = one.wins_at.max(down(wins.min(cost)));
                let each = share.min(about * worth);
                one.more = one.more.min(up(cost - gives, each));
            }
            purses.pay(round.project, &price);
        }
        // Where rounding says that it should have won after all, one unit and one person are what is left of it.
        for one in &mut lost {
            one.wins_at = one.wins_at.clamp(0, self.cost(one.project) - 1);
            one.more = one.more.max(1);
        }
        lost
    }
}

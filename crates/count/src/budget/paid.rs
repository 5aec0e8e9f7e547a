//! Who paid for what.

use super::purses::{Price, Purses, float};
use super::shares::{EqualShares, Shares};
use num_traits::Zero;

/// Voters who gave the same for a project.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Paid {
    pub voters: i64,
    /// What each gave, about, in the smallest unit of money.
    pub each: f64,
    /// Whether it was all that they had left, which may be less than their part.
    pub all: bool,
}

impl EqualShares<'_> {
    /// For each purchase, who gave how much: most first. Nobody gives anything for what costs nothing.
    pub fn paid(&self, shares: &Shares) -> Vec<Vec<Paid>> {
        let mut purses = Purses::new(self.support, &shares.endowment, self.arithmetic);
        let mut out = Vec::new();
        for round in &shares.rounds {
            if round.price.is_zero() {
                out.push(Vec::new());
                continue;
            }
            let price = Price::new(round.price.clone());
            let gives = |held: f64, worth: i64| held.min(price.about * float(worth));
            let supporters = self.support.of(round.project).filter(|one| purses.holds(one.ballot) > 0.0);
            let before: Vec<_> =
                supporters.map(|one| (one.ballot, gives(purses.holds(one.ballot), one.worth))).collect();
            purses.pay(round.project, &price);
            let mut paid: Vec<Paid> = before
                .into_iter()
                .map(|(ballot, each)| {
                    let all = purses.holds(ballot) <= 0.0;
                    Paid { voters: self.support.many(ballot), each, all }
                })
                .collect();
            paid.sort_by(|a, b| b.each.total_cmp(&a.each).then(a.all.cmp(&b.all)));
            paid.dedup_by(|next, one| {
                let same = next.each.total_cmp(&one.each).is_eq() && next.all == one.all;
                one.voters += if same { next.voters } else { 0 };
                same
            });
            out.push(paid);
        }
        out
    }
}

//! A distribution's figures in whole fen: losses first, then the reserve, then the members by their shares.

use super::SharingRefusal;
use super::holding::{Holding, to_certificate_key};
use super::payout::{LineState, PayoutLine};
use civic::build::award::remaining_amount;
use civic::id::FileId;
use civic::money::{Fen, sum_amounts};
use civic::time::Day;
use std::cmp::Reverse;

/// From the agency's official statement. The cash book knows no depreciation and no prepaid rent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct YearResult {
    /// Both are negative for a loss.
    pub result: Fen,
    pub carried: Fen,
    pub paper: FileId,
}

/// What the board proposes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PlanTerms {
    /// In hundredths of a per cent.
    pub reserve_rate: i64,
    /// For all shares together, or for each one.
    pub amount: Fen,
    pub is_per_share: bool,
    pub key_day: Day,
    /// The charter's article that lets representatives decide.
    pub charter: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Plan {
    pub terms: PlanTerms,
    /// In hundredths, with the collective's own.
    pub shares: i64,
    pub reserve: Fen,
    /// What the members get. The part of the collective's own shares stays undistributed.
    pub total: Fen,
}

fn to_fen(n: i128) -> Fen {
    Fen::new(i64::try_from(n).unwrap_or(i64::MAX))
}

impl YearResult {
    pub fn covered_loss(&self) -> Fen {
        Fen::new(-self.carried.as_i64()).min(self.result).max(Fen::default())
    }

    /// Rounds up. Earlier years' proceeds have paid their reserve already.
    pub fn compute_reserve(&self, rate: i64) -> Fen {
        to_fen(
            (i128::from(remaining_amount(self.result, self.covered_loss()).as_i64()) * i128::from(rate) + 9_999)
                / 10_000,
        )
    }

    /// What is undistributed after `taken`.
    pub fn compute_rest(&self, taken: Fen) -> Fen {
        remaining_amount(Fen::new(self.result.as_i64() + self.carried.as_i64()), taken)
    }
}

/// Splits by the largest remainders. Of equal remainders, the earlier one gets the fen.
fn split_exactly(total: Fen, shares: &[i64]) -> Vec<Fen> {
    let all = shares.iter().copied().map(i128::from).sum::<i128>().max(1);
    let mut parts: Vec<(i128, i128)> =
        shares.iter().map(|own| i128::from(total.as_i64()) * i128::from(*own)).map(|n| (n / all, n % all)).collect();
    let rest = i128::from(total.as_i64()) - parts.iter().map(|(whole, _)| whole).sum::<i128>();
    let mut ranked: Vec<_> = parts.iter_mut().collect();
    ranked.sort_by_key(|(_, remainder)| Reverse(*remainder));
    ranked.into_iter().take(usize::try_from(rest).unwrap_or(0)).for_each(|(whole, _)| *whole += 1);
    parts.into_iter().map(|(whole, _)| to_fen(whole)).collect()
}

impl Plan {
    /// Computes the plan, and its lines in the order of the certificates.
    pub fn compute(
        year: &YearResult,
        terms: PlanTerms,
        mut holdings: Vec<Holding>,
    ) -> Result<(Self, Vec<PayoutLine>), SharingRefusal> {
        if holdings.is_empty() {
            return Err(SharingRefusal::NoHoldings { day: terms.key_day });
        }
        holdings
            .sort_by(|a, b| to_certificate_key(&a.certificate.number).cmp(&to_certificate_key(&b.certificate.number)));
        let shares: Vec<i64> = holdings.iter().map(|one| one.certificate.shares).collect();
        let amounts = if terms.is_per_share {
            shares.iter().map(|own| to_fen(i128::from(terms.amount.as_i64()) * i128::from(*own) / 100)).collect()
        } else {
            split_exactly(terms.amount, &shares)
        };
        let reserve = year.compute_reserve(terms.reserve_rate);
        if sum_amounts(amounts.iter().copied()) > year.compute_rest(reserve) {
            return Err(SharingRefusal::TooMuch { most: year.compute_rest(reserve) });
        }
        let paid = holdings
            .iter()
            .zip(amounts)
            .filter(|(one, amount)| !one.certificate.is_collective && *amount > Fen::default());
        let lines: Vec<PayoutLine> =
            paid.map(|(one, amount)| PayoutLine { holding: one.id, amount, state: LineState::Due, batch: 0 }).collect();
        if lines.is_empty() {
            return Err(SharingRefusal::Nothing);
        }
        Ok((
            Self {
                terms,
                shares: shares.iter().sum(),
                reserve,
                total: sum_amounts(lines.iter().map(|line| line.amount)),
            },
            lines,
        ))
    }

    /// The sum for one share, rounded down.
    pub fn compute_per_share(&self) -> Fen {
        if self.terms.is_per_share {
            self.terms.amount
        } else {
            to_fen(i128::from(self.terms.amount.as_i64()) * 100 / i128::from(self.shares.max(1)))
        }
    }

    /// `free` is the collective's own money that no approved bill holds.
    pub fn check_covered(&self, free: Fen) -> Result<(), SharingRefusal> {
        let missing = remaining_amount(sum_amounts([self.reserve, self.total]), free);
        if missing > Fen::default() {
            Err(SharingRefusal::Short { most: remaining_amount(free, self.reserve), missing })
        } else {
            Ok(())
        }
    }
}

//! Measures of voter satisfaction and inequality for a result. They need only the ballots and the chosen projects, so
//! they can compare any rules. `docs/reference/budgets.md` has the formulas.

use super::election::{Ballot, Election, Mark, Utility, ZeroPoints};
use super::purses::{to_f64, to_rational};
use num_bigint::BigInt;
use num_integer::Integer;
use num_rational::BigRational;
use num_traits::{One, Signed, Zero};
use std::collections::BTreeMap;

/// Means and shares over all voters, those with an empty ballot included. Everything is 0 where nobody voted.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Measures {
    /// The share of voters who voted for at least one chosen project.
    pub covered: BigRational,
    /// The mean number of chosen projects that a voter voted for.
    pub mean_projects: BigRational,
    /// The mean total cost of the chosen projects that a voter voted for, in the election's units.
    pub mean_cost: BigRational,
    /// The mean points that a voter gave to chosen projects.
    pub mean_points: BigRational,
    /// The Gini coefficient of the voters' numbers of projects: 0 where all have the same, near 1 where one has everything.
    pub gini_projects: BigRational,
    /// The Gini coefficient of the cost of each voter's chosen projects.
    pub gini_cost: BigRational,
    /// The mean difference between the spending attributed to a voter and an equal share of the budget, as a multiple
    /// of that share (Faliszewski and others 2023).
    pub power_inequality: BigRational,
}

fn ratio_or_zero(numerator: impl Into<BigInt>, denominator: impl Into<BigInt>) -> BigRational {
    let denominator = denominator.into();
    if denominator.is_zero() { to_rational(0) } else { BigRational::new(numerator.into(), denominator) }
}

fn supporting_marks(ballot: &Ballot, zero: ZeroPoints) -> impl Iterator<Item = &Mark> {
    ballot.marks.iter().filter(move |mark| mark.voter_utility(Utility::Cardinality, zero, 0, 0) > 0)
}

fn project_cost(election: &Election, at: usize) -> i64 {
    election.projects.get(at).map_or(0, |project| project.cost)
}

/// For each project, whether it is in `chosen`.
fn chosen_project_flags(election: &Election, chosen: &[usize]) -> Vec<bool> {
    (0..election.projects.len()).map(|at| chosen.contains(&at)).collect()
}

/// A histogram that maps each amount to the number of voters who have it. Voters who are not listed have the amount 0.
struct VotersPerAmountHistogram(BTreeMap<i128, i64>);

impl VotersPerAmountHistogram {
    fn sum(&self) -> BigInt {
        self.0.iter().map(|(amount, many)| BigInt::from(*amount) * *many).sum()
    }

    /// The Gini coefficient: the sum of the differences of all voter pairs, divided by the number of voters times the
    /// total amount.
    fn gini_coefficient(&self, voters: i64) -> BigRational {
        let (mut above, mut differences) = (0, BigInt::ZERO);
        for (amount, many) in self.0.iter().rev() {
            let below = voters - above - many;
            differences += BigInt::from(*amount) * *many * (below - above);
            above += many;
        }
        ratio_or_zero(differences, self.sum() * voters)
    }
}

/// Computes the power inequality. A chosen project's cost is attributed to its voters in proportion to their points for
/// it.
fn voting_power_inequality(election: &Election, won: &[bool]) -> BigRational {
    let mut points = vec![0_i128; won.len()];
    for (mark, many) in election.ballots.iter().flat_map(|ballot| ballot.marks.iter().map(|mark| (mark, ballot.many))) {
        if let Some(points) = points.get_mut(mark.project()).filter(|_| won.get(mark.project()) == Some(&true)) {
            *points += i128::from(mark.points.max(0)) * i128::from(many);
        }
    }
    // To stay in integers, all amounts below are multiplied by the number of voters and by this common denominator.
    let common =
        points.iter().filter(|points| **points > 0).fold(BigInt::one(), |all, points| all.lcm(&(*points).into()));
    let per_point = |(at, points): (usize, &i128)| {
        (*points > 0).then(|| &common / *points * project_cost(election, at) * election.voters)
    };
    let per_point: Vec<Option<BigInt>> = points.iter().enumerate().map(per_point).collect();
    let equal = &common * election.budget;
    let empty = election.voters - election.ballots.iter().map(|ballot| ballot.many).sum::<i64>();
    let mut distance = &equal * empty;
    for ballot in &election.ballots {
        let part = |mark: &Mark| Some(per_point.get(mark.project())?.as_ref()? * mark.points.max(0));
        distance += (ballot.marks.iter().filter_map(part).sum::<BigInt>() - &equal).abs() * ballot.many;
    }
    ratio_or_zero(distance, equal * election.voters)
}

/// Measures a result. `chosen` holds indices into `Election::projects`.
pub fn measures(election: &Election, zero: ZeroPoints, chosen: &[usize]) -> Measures {
    let won = chosen_project_flags(election, chosen);
    let spread = |of: &dyn Fn(&Mark) -> i64| {
        let mut all = BTreeMap::new();
        for ballot in &election.ballots {
            let own = supporting_marks(ballot, zero).filter(|mark| won.get(mark.project()) == Some(&true));
            *all.entry(own.map(|mark| i128::from(of(mark))).sum::<i128>()).or_insert(0) += ballot.many;
        }
        VotersPerAmountHistogram(all)
    };
    let (projects, costs) = (spread(&|_| 1), spread(&|mark| project_cost(election, mark.project())));
    let voters = election.voters;
    Measures {
        covered: ratio_or_zero(projects.0.range(1..).map(|(_, many)| many).sum::<i64>(), voters),
        mean_projects: ratio_or_zero(projects.sum(), voters),
        mean_cost: ratio_or_zero(costs.sum(), voters),
        mean_points: ratio_or_zero(spread(&|mark| mark.points).sum(), voters),
        gini_projects: projects.gini_coefficient(voters),
        gini_cost: costs.gini_coefficient(voters),
        power_inequality: voting_power_inequality(election, &won),
    }
}

/// How closely the result's spending per category matches that of the mean ballot: 1 at best, and at least 1/e. The
/// value is rounded.
///
/// `cells` has each project's categories, separated by commas. Ballots whose projects cost nothing are left out.
/// Returns `None` if there are no categories or no remaining ballots, or if the result costs nothing.
pub fn category_proportionality(
    election: &Election,
    zero: ZeroPoints,
    cells: &[String],
    chosen: &[usize],
) -> Option<f64> {
    let mut categories: BTreeMap<&str, Vec<usize>> = BTreeMap::new();
    for (at, cell) in cells.iter().enumerate() {
        for name in cell.split(',').map(str::trim).filter(|name| !name.is_empty()) {
            categories.entry(name).or_default().push(at);
        }
    }
    categories.values_mut().for_each(Vec::dedup);
    let cost = |at: usize| to_f64(project_cost(election, at));
    // For each project: its share of each ballot's total cost, summed over the voters.
    let (mut asked, mut voters) = (vec![0.0; election.projects.len()], 0);
    for ballot in &election.ballots {
        let all: f64 = supporting_marks(ballot, zero).map(|mark| cost(mark.project())).sum();
        if all > 0.0 {
            voters += ballot.many;
            for mark in supporting_marks(ballot, zero) {
                if let Some(asked) = asked.get_mut(mark.project()) {
                    *asked += cost(mark.project()) / all * to_f64(ballot.many);
                }
            }
        }
    }
    let spent: f64 = chosen.iter().map(|at| cost(*at)).sum();
    if categories.is_empty() || voters == 0 || spent <= 0.0 {
        return None;
    }
    let won = chosen_project_flags(election, chosen);
    let gap = |at: &usize| {
        let given = if won.get(*at) == Some(&true) { cost(*at) / spent } else { 0.0 };
        given - asked.get(*at).copied().unwrap_or(0.0) / to_f64(voters)
    };
    let squares: f64 = categories.values().map(|all| all.iter().map(gap).sum::<f64>()).map(|gap| gap * gap).sum();
    Some(libm::exp(-squares / to_f64(i64::try_from(categories.len()).ok()?)))
}

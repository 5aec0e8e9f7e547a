//! The fairest chances: the smallest is as large as it can be, then the next, and so on.

use super::simplex::{Stuck, TooLarge};
use super::wanted::Wanted;
use num_rational::{BigRational, Ratio};
use num_traits::{One, Zero};

/// People whose chance cannot be larger without making a smaller one smaller still.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Level {
    pub chance: BigRational,
    /// The kinds that reached their end here.
    pub kinds: Vec<usize>,
    /// The rows that add up to the proof; none where the chance is 1.
    pub factors: Vec<(usize, i128)>,
}

/// Expected seats of every kind.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Fairest {
    pub seats: Vec<BigRational>,
    pub levels: Vec<Level>,
}

/// What the multiples of the rows that are at their end give to a column: where it is not 0, the amount cannot move.
fn pull(column: &[(usize, i64)], factors: &[i128]) -> i128 {
    column.iter().map(|(row, factor)| factors.get(*row).copied().unwrap_or(0) * i128::from(*factor)).sum()
}

/// Raises the smallest chance again and again, until every kind has reached its end. No chance is above the limit.
///
/// # Errors
/// The inner one is the proof that no mean of panels, and so no panel, is as wanted.
pub(super) fn leximin(wanted: &Wanted, limit: Ratio<i64>) -> Result<Result<Fairest, Stuck>, TooLarge> {
    let mut program = wanted.program(limit);
    if let Err(none) = program.feasible()? {
        return Ok(Err(none));
    }
    let top = *limit.numer();
    let scale = BigRational::from_integer((*limit.denom()).into());
    let limit = BigRational::new((*limit.numer()).into(), (*limit.denom()).into());
    let columns = wanted.columns();
    let rows = wanted.rows().len();
    let sizes: Vec<i64> = wanted.kinds.kinds.iter().map(super::kinds::Kind::size).collect();
    let mut moving = vec![true; sizes.len()];
    for (kind, size) in sizes.iter().enumerate() {
        program.lift(kind, size * top);
    }
    let mut levels: Vec<Level> = Vec::new();
    while moving.contains(&true) {
        program.recount();
        let stuck = program.grow(Some(1))?;
        let (chance, told) = stuck.map_or((BigRational::one(), Vec::new()), |stuck| (stuck.at, stuck.factors));
        let chance = chance * &limit;
        let mut factors = vec![0; rows];
        for (row, factor) in &told {
            if let Some(place) = factors.get_mut(*row) {
                *place = *factor;
            }
            program.hold(program.sum(*row), *factor > 0);
        }
        let mut ended = Vec::new();
        for (kind, ((column, size), moving)) in columns.iter().zip(&sizes).zip(&mut moving).enumerate() {
            let pull = pull(column, &factors);
            if *moving && (pull > 0 || told.is_empty()) {
                program.fix(kind, &(&chance * &scale * BigRational::from_integer((*size).into())));
                ended.push(kind);
                *moving = false;
            } else if *moving && pull < 0 {
                // Everybody of this kind is in every panel.
                program.hold(kind, true);
                ended.push(kind);
                *moving = false;
            }
        }
        levels.push(Level { chance, kinds: ended, factors: told });
    }
    program.recount();
    let seats = program.amounts(&BigRational::zero())?.into_iter().map(|seats| seats / &scale).collect();
    Ok(Ok(Fairest { seats, levels }))
}

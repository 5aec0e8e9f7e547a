//! The whole way from volunteers and quotas to numbered panels.

use super::certificate::{Certificate, Limit};
use super::deal::deal;
use super::fill::Shape;
use super::goldilocks::goldilocks;
use super::hull::{Hull, column, hull};
use super::leximin::{Fairest, Level, leximin};
use super::listed::{Listed, listed};
use super::nash::nash;
use super::pool::Pool;
use super::relax::relax;
use super::search::{Tree, whole};
use super::simplex::TooLarge;
use super::spread::spread;
use super::wanted::{Cut, Wanted};
use num_rational::{BigRational, Ratio};
use num_traits::{ToPrimitive, Zero};
use std::cell::LazyCell;

/// What makes chances fair.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Rule {
    /// The smallest chance is as large as it can be, then the next, and so on.
    Leximin,
    /// The smallest chance of those who can be in a panel is as large as it can be. Many lotteries do that; the one of leximin is taken.
    Maximin,
    /// The product of all chances is as large as it can be.
    Nash,
    /// No chance is very small or very large.
    Goldilocks,
}

impl Rule {
    /// The one of that name.
    pub fn of(name: &str) -> Option<Self> {
        match name {
            "leximin" => Some(Self::Leximin),
            "maximin" => Some(Self::Maximin),
            "nash" => Some(Self::Nash),
            "goldilocks" => Some(Self::Goldilocks),
            _ => None,
        }
    }
}

/// A lottery: every one of its panels is drawn with the same chance.
#[derive(Clone, Debug)]
pub struct Lottery {
    /// The chance of every person of the pool.
    pub chances: Vec<BigRational>,
    /// The numbered panels, from 0: places in the pool, ascending.
    pub panels: Vec<Vec<usize>>,
    /// Why no lottery has a larger smallest chance.
    pub certificate: Certificate,
    /// Who has which chance because of what, from the smallest up. Only leximin and maximin have reasons of this kind.
    pub limits: Vec<Limit>,
}

/// Why there is no lottery.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Refused {
    /// No panel meets the quotas. The fewest and the most seats of every feature after the smallest change; `None` where there are too few
    /// people or homes, whatever the quotas.
    Infeasible(Option<Vec<(i64, i64)>>),
    /// So few panels meet the quotas that chances by this rule cannot be had. Leximin and maximin have a lottery.
    Few,
    /// The search took too long, or numbers grew too large. Nothing is known then.
    Unsettled,
}

impl From<TooLarge> for Refused {
    fn from(_: TooLarge) -> Self {
        Self::Unsettled
    }
}

/// Up to so many kinds of people it is first proved that a lottery has exactly these chances; with more, panels are looked for at once.
const PROVED: usize = 40;
/// After so many inequalities more, all panels are listed where these are few.
const CUTS: usize = 8;
/// How many exchanges of seats are tried from one beginning, and from how many. The hardest pools that are known need about a million.
const ATTEMPTS: usize = 1_200_000;
const BEGINNINGS: u64 = 6;
/// How many programs may be solved in search of panels.
const STEPS: usize = 20_000;
/// The same in search of how often each panel stands in the list.
const REPEATED: usize = 500;
/// All panels are listed at once where fewer steps than this are to be expected, and where more than that are, not at all; between the two some exchanges
/// are tried first.
const LISTED: (f64, f64) = (1e5, 1e7);
const SOME: usize = 100_000;

fn infeasible(wanted: &Wanted) -> Refused {
    relax(wanted).map_or(Refused::Unsettled, Refused::Infeasible)
}

/// The fewest and the most seats of each kind in all panels together, so that nobody is further than one ticket from their chance.
pub(super) fn totals(seats: &[BigRational], panels: usize) -> Result<Vec<(i64, i64)>, TooLarge> {
    let many = BigRational::from_integer(panels.into());
    let bounds = seats.iter().map(|seats| {
        let all = seats * &many;
        all.floor().to_integer().to_i64().zip(all.ceil().to_integer().to_i64()).ok_or(TooLarge)
    });
    bounds.collect()
}

/// Seats of kinds as a list of kinds.
fn kinds(panel: &[i64]) -> Vec<usize> {
    panel.iter().enumerate().flat_map(|(kind, seats)| (0..*seats).map(move |_| kind)).collect()
}

/// How often each of some panels must stand in the list so that the totals are met.
fn repeated(known: &[Vec<i64>], totals: &[(i64, i64)], panels: usize) -> Result<Option<Vec<Vec<usize>>>, TooLarge> {
    let many = i64::try_from(panels).map_err(|_| TooLarge)?;
    let columns = known.iter().map(|panel| column(panel));
    let rows = std::iter::once((many, many)).chain(totals.iter().copied()).collect();
    let found = whole(columns.collect(), rows, vec![(0, many); known.len()], &mut { REPEATED })?;
    Ok(found.map(|often| {
        let all = known.iter().zip(often);
        all.flat_map(|(panel, often)| (0..often).map(|_| kinds(panel))).collect()
    }))
}

/// Finds a lottery over so many panels of so many seats.
///
/// # Errors
/// When no panel is as wanted, with the smallest change that helps; or when it could not be settled.
pub fn lottery(pool: &Pool, size: i64, rule: Rule, panels: usize) -> Result<Lottery, Refused> {
    lottery_with(pool, size, rule, panels, false)
}

/// Like [`lottery`]. With `rounded` it repeats the chances of the first release, so that its results can be recounted.
pub(crate) fn lottery_with(
    pool: &Pool,
    size: i64,
    rule: Rule,
    panels: usize,
    rounded: bool,
) -> Result<Lottery, Refused> {
    let mut wanted = Wanted::new(pool, size);
    let mut proofs: Vec<(Cut, Tree)> = Vec::new();
    if size < 1 || panels < 1 {
        return Err(Refused::Infeasible(None));
    }
    let every = Shape::every(&wanted);
    // Most small pools are settled without it.
    let guess = LazyCell::new(|| every.guess());
    loop {
        let Ok(fairest) = leximin(&wanted, Ratio::new(1, 1))? else { return Err(infeasible(&wanted)) };
        let (seats, levels) = match rule {
            Rule::Leximin | Rule::Maximin => (fairest.seats.clone(), fairest.levels.clone()),
            Rule::Goldilocks => (goldilocks(&wanted, &fairest)?.seats, Vec::new()),
            Rule::Nash => (nash(&wanted, &fairest.seats)?, Vec::new()),
        };
        let totals = totals(&seats, panels)?;
        let prove = |steps| match hull(&wanted, &seats, steps).unwrap_or(Hull::GaveUp) {
            Hull::Inside(known) => Ok((repeated(&known, &totals, panels)?, Hull::Inside(known))),
            other => Ok::<_, TooLarge>((None, other)),
        };
        let first = wanted.kinds.kinds.len() <= PROVED && (wanted.cuts.len() < CUTS || *guess > LISTED.1);
        let (mut found, mut proof) = if first { prove(STEPS)? } else { (None, Hull::GaveUp) };
        if found.is_none() && matches!(proof, Hull::Inside(_) | Hull::GaveUp) {
            let shape = Shape::new(&wanted, panels, &seats);
            let spread = |seed, attempts| spread(&shape, panels, &totals, (attempts, seed));
            // Where there are few panels, quotas easily promise in the mean what no panel keeps. Then all are listed.
            let attempts = if *guess > LISTED.1 { ATTEMPTS } else { SOME };
            found = if *guess < LISTED.0 { None } else { spread(0, attempts) };
            // Another rule has chances of its own; where these were proved, the list says nothing new.
            let new = !levels.is_empty() || proof == Hull::GaveUp;
            if found.is_none()
                && (new && *guess <= LISTED.1)
                && let Some(all) = every.all(*guess)
                && let Some(found) = of_few(pool, (&wanted, &proofs), (&all, &fairest), (rule, panels, rounded))?
            {
                return Ok(found);
            }
            found = found.or_else(|| (1..BEGINNINGS).find_map(|seed| spread(seed, ATTEMPTS)));
        }
        if found.is_none() && !first {
            (found, proof) = prove(STEPS / 100)?;
        }
        match (found, proof) {
            (Some(found), _) => return Ok(finish(pool, &wanted, &proofs, (&fairest, &seats), &levels, &found)),
            (None, Hull::Outside(cut, tree)) => {
                proofs.push((cut.clone(), tree));
                wanted.cuts.push(cut);
            }
            (None, Hull::Empty(_)) => return Err(infeasible(&wanted)),
            (None, _) => return Err(Refused::Unsettled),
        }
    }
}

/// A lottery over panels that are all listed. `None` where another rule may still have the chances that quotas allow.
fn of_few(
    pool: &Pool,
    (wanted, proofs): (&Wanted, &[(Cut, Tree)]),
    (all, fairest): (&[u16], &Fairest),
    (rule, panels, rounded): (Rule, usize, bool),
) -> Result<Option<Lottery>, Refused> {
    if all.is_empty() {
        return Err(infeasible(wanted));
    }
    let Listed { wanted, proof, fairest, panels } = listed(wanted, all, fairest, panels, rounded)?;
    match (rule, proof) {
        (Rule::Leximin | Rule::Maximin, proof) => {
            let proofs = proof.map_or_else(|| proofs.to_vec(), |proof| vec![proof]);
            Ok(Some(finish(pool, &wanted, &proofs, (&fairest, &fairest.seats), &fairest.levels, &panels)))
        }
        (Rule::Nash | Rule::Goldilocks, None) => Ok(None),
        (Rule::Nash | Rule::Goldilocks, Some(_)) => Err(Refused::Few),
    }
}

fn finish(
    pool: &Pool,
    wanted: &Wanted,
    proofs: &[(Cut, Tree)],
    (fairest, seats): (&Fairest, &[BigRational]),
    levels: &[Level],
    found: &[Vec<usize>],
) -> Lottery {
    let mut chances = vec![BigRational::zero(); pool.people.len()];
    for (kind, seats) in wanted.kinds.kinds.iter().zip(seats) {
        let chance = seats / BigRational::from_integer(kind.size().into());
        for person in &kind.people {
            chances.iter_mut().skip(*person).take(1).for_each(|place| *place = chance.clone());
        }
    }
    let mut panels = deal(&wanted.kinds, found);
    panels.sort_unstable();
    let limits = Limit::all(pool, wanted, levels);
    Lottery { chances, panels, certificate: Certificate::new(pool, wanted, proofs, fairest), limits }
}

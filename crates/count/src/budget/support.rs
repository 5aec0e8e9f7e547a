//! Who supports which project, and how much it is worth to them: an election as one utility sees it.

use super::election::{Ballot, Election, Project, Utility, ZeroPoints};
use super::purses::{EPS, float};
use num_traits::ToPrimitive;

/// Who supports a project, and how much it is worth to them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Supporter {
    /// The ballot's place in the order of its [`Support`], which is not that of the election.
    pub ballot: usize,
    /// What the project is worth to each of them; above 0.
    pub worth: i64,
}

/// The supporters of one project. Mostly it is worth the same to all of them, and then that is said once.
#[derive(Clone, Debug, Default)]
pub(super) struct Backing {
    /// Places of their ballots.
    pub ballots: Vec<u32>,
    /// What it is worth to each, where `each` is empty.
    pub same: i64,
    /// What it is worth to each of them, beside `ballots`.
    pub each: Vec<i64>,
}

impl Backing {
    pub(super) fn iter(&self) -> impl Iterator<Item = Supporter> + '_ {
        let worth = |at: usize| self.each.get(at).copied().unwrap_or(self.same);
        self.ballots.iter().enumerate().map(move |(at, ballot)| Supporter { ballot: index(*ballot), worth: worth(at) })
    }
}

/// The supporters of every project of an election, under one utility.
#[derive(Clone, Debug)]
pub struct Support {
    pub(super) projects: Vec<Backing>,
    /// How many voters cast each ballot.
    pub(super) many: Vec<i64>,
    /// By project: how many voters support it.
    pub(super) heads: Vec<f64>,
    /// By project: what it is worth to all of its supporters together.
    pub(super) totals: Vec<i128>,
    /// By project: about what one unit of worth costs when every supporter pays in full. It never costs less.
    pub(super) least: Vec<f64>,
    /// The projects of one ballot after those of the other.
    marks: Vec<u32>,
    /// What each of `marks` is worth to its voters; empty where every project is worth the same to all of its supporters.
    worths: Vec<i64>,
    /// Where the projects of each ballot begin in `marks`; one more at the end.
    from: Vec<usize>,
    /// The projects that no rule may buy, in order.
    unvoted: Vec<usize>,
}

/// A place that fits into 32 bits, as one of this machine.
pub(super) fn index(at: u32) -> usize {
    usize::try_from(at).unwrap_or(usize::MAX)
}

/// The ballots, those side by side that name the same of the most wanted projects. The supporters of a project are gone through again and again,
/// and this way most of them lie together in memory: one run takes two thirds of the time.
fn side_by_side(election: &Election) -> Vec<&Ballot> {
    let mut named = vec![0; election.projects.len()];
    for (mark, many) in election.ballots.iter().flat_map(|ballot| ballot.marks.iter().map(|mark| (mark, ballot.many))) {
        if let Some(named) = named.get_mut(mark.project()) {
            *named += many;
        }
    }
    let mut wanted: Vec<usize> = (0..named.len()).collect();
    wanted.sort_by_key(|at| std::cmp::Reverse(named.get(*at)));
    let mut ranks = vec![u16::MAX; named.len()];
    for (rank, at) in (0..u16::MAX).zip(wanted) {
        if let Some(own) = ranks.get_mut(at) {
            *own = rank;
        }
    }
    // The four most wanted ones of a ballot in one number.
    let key = |ballot: &Ballot| {
        let mut most = [u16::MAX; 4];
        for mark in &ballot.marks {
            let mut rank = ranks.get(mark.project()).copied().unwrap_or(u16::MAX);
            for place in &mut most {
                if rank < *place {
                    std::mem::swap(place, &mut rank);
                }
            }
        }
        most.iter().fold(0_u64, |key, rank| key << 16 | u64::from(*rank))
    };
    let mut all: Vec<(u64, &Ballot)> = election.ballots.iter().map(|ballot| (key(ballot), ballot)).collect();
    all.sort_by_key(|(key, _)| *key);
    all.into_iter().map(|(_, ballot)| ballot).collect()
}

/// The projects that a ballot supports, and what each is worth to one of its voters.
fn supported(
    election: &Election,
    ballot: &Ballot,
    utility: Utility,
    zero: ZeroPoints,
) -> impl Iterator<Item = (usize, i64)> {
    ballot.marks.iter().filter_map(move |mark| {
        let cost = election.projects.get(mark.project())?.cost;
        let worth = mark.worth(utility, zero, cost, ballot.marks.len());
        (worth > 0).then_some((mark.project(), worth))
    })
}

impl Support {
    /// Reads an election. Whoever has nothing of a project is no supporter of it.
    pub fn new(election: &Election, utility: Utility, zero: ZeroPoints) -> Self {
        let ballots = side_by_side(election);
        let mut projects: Vec<Backing> = vec![Backing::default(); election.projects.len()];
        let (mut from, mut marks) = (Vec::with_capacity(election.ballots.len() + 1), Vec::new());
        for (at, ballot) in (0_u32..).zip(&ballots) {
            from.push(marks.len());
            for (project, worth) in supported(election, ballot, utility, zero) {
                let Some(backing) = projects.get_mut(project) else { continue };
                if backing.ballots.is_empty() {
                    backing.same = worth;
                } else if backing.each.is_empty() && worth != backing.same {
                    backing.each = vec![backing.same; backing.ballots.len()];
                }
                if !backing.each.is_empty() {
                    backing.each.push(worth);
                }
                backing.ballots.push(at);
                marks.push(u32::try_from(project).unwrap_or(u32::MAX));
            }
        }
        from.push(marks.len());
        let uneven = projects.iter().any(|backing| !backing.each.is_empty());
        let again = ballots.iter().filter(|_| uneven).flat_map(|ballot| supported(election, ballot, utility, zero));
        let worths = again.map(|(_, worth)| worth).collect();
        let many = ballots.iter().map(|ballot| ballot.many).collect();
        let mut unvoted: Vec<usize> =
            (0..).zip(&projects).filter(|(_, backing)| backing.ballots.is_empty()).map(|(at, _)| at).collect();
        if !unvoted.is_empty() {
            // The last place of a ranking can be worth nothing, and is a vote all the same.
            let voted = election.voted(zero);
            unvoted.retain(|at| voted.get(*at) != Some(&true));
        }
        let (heads, totals, least) = (Vec::new(), Vec::new(), Vec::new());
        let mut all = Self { projects, many, heads, totals, least, marks, worths, from, unvoted };
        let total = |at| all.of(at).map(|one| i128::from(all.many(one.ballot)) * i128::from(one.worth)).sum();
        all.totals = (0..all.projects.len()).map(total).collect();
        let least = |(project, worth): (&Project, &i128)| {
            float(project.cost) / worth.to_f64().unwrap_or(f64::MAX) * (1.0 - 4.0 * EPS)
        };
        all.least = election.projects.iter().zip(&all.totals).map(least).collect();
        all.heads = (0..all.projects.len()).map(|at| float(all.voters(at))).collect();
        all
    }

    /// Lets the greedy rules spend leftover money on projects that nobody voted for, as pabutools does.
    #[must_use]
    pub fn with_unvoted(self) -> Self {
        Self { unvoted: Vec::new(), ..self }
    }

    /// Whether a greedy rule may buy a project: somebody voted for it, or [`Self::with_unvoted`] allows it.
    pub fn eligible(&self, project: usize) -> bool {
        self.unvoted.binary_search(&project).is_err()
    }

    /// The supporters of a project.
    pub fn of(&self, project: usize) -> impl Iterator<Item = Supporter> + '_ {
        self.projects.get(project).into_iter().flat_map(Backing::iter)
    }

    /// The projects that a ballot supports, and what each is worth to its voters.
    pub(super) fn by(&self, ballot: usize) -> impl Iterator<Item = (usize, i64)> + '_ {
        let part = self.from.get(ballot).zip(self.from.get(ballot + 1)).map_or(0..0, |(from, to)| *from..*to);
        let marks = self.marks.get(part.clone()).unwrap_or_default();
        let same = |project: usize| self.projects.get(project).map_or(0, |backing| backing.same);
        part.zip(marks).map(move |(at, project)| {
            let project = index(*project);
            (project, self.worths.get(at).copied().unwrap_or_else(|| same(project)))
        })
    }

    /// Whether anybody supports it.
    pub fn any(&self, project: usize) -> bool {
        self.projects.get(project).is_some_and(|backing| !backing.ballots.is_empty())
    }

    /// How many voters cast a ballot.
    pub fn many(&self, ballot: usize) -> i64 {
        self.many.get(ballot).copied().unwrap_or(0)
    }

    /// The most that a project is worth to one of its supporters.
    pub(super) fn worth(&self, project: usize) -> f64 {
        float(self.of(project).map(|one| one.worth).max().unwrap_or(0))
    }

    /// How many voters support a project.
    pub fn voters(&self, project: usize) -> i64 {
        self.of(project).map(|one| self.many(one.ballot)).sum()
    }
}

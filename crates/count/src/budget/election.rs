//! An election as the rules read it: projects, ballots, a budget. Amounts are whole numbers of the smallest unit that the input uses.

use super::ballots::Ballots;

/// A project that can be chosen.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Project {
    /// Its id, as the input writes it.
    pub id: String,
    /// Its name, where it has one.
    pub name: String,
    /// What it costs, in the election's units.
    pub cost: i64,
}

/// What one ballot says of one project. An election has millions of marks, so each takes only 16 bytes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub struct Mark {
    project: u32,
    /// Points that it was given; 1 where ballots only name projects.
    pub points: i64,
    place: u32,
}

/// Equal ballots as one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Ballot {
    pub many: i64,
    /// What they say, by project.
    pub marks: Box<[Mark]>,
}

/// An election.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Election {
    /// The projects in the order of the input.
    pub projects: Vec<Project>,
    /// The ballots, equal ones once. Empty ones are left out here and counted in `voters`.
    pub ballots: Vec<Ballot>,
    /// Everybody who handed in a ballot, also an empty one.
    pub voters: i64,
    /// What can be spent, in units.
    pub budget: i64,
    /// Units in one of the currency: 100 where the input writes cents, else 1.
    pub scale: i64,
    /// Whether places on a ballot mean anything: then ballots that name the same in another order are different.
    pub ranked: bool,
}

/// What a supporter has of a project.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Utility {
    /// Its cost: a dear project is worth more than a cheap one.
    Cost,
    /// One, whatever it costs.
    Cardinality,
    /// The points that the supporter gave.
    Score,
    /// The points times the cost.
    ScoreTimesCost,
    /// Places below it on the ballot: the last one is worth nothing.
    Borda0,
    /// As before, and one more: the last one is worth 1.
    Borda1,
}

/// What a project named with 0 points is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ZeroPoints {
    /// Supported, where the utility does not look at points.
    Support,
    /// Not supported.
    Ignore,
}

impl Mark {
    /// A project and a place beyond 32 bits become the last that fits; no file is so long.
    #[inline]
    pub fn new(project: usize, points: i64, place: usize) -> Self {
        let [project, place] = [project, place].map(|number| u32::try_from(number).unwrap_or(u32::MAX));
        Self { project, points, place }
    }

    /// The project's index in [`Election::projects`].
    #[inline]
    pub fn project(&self) -> usize {
        usize::try_from(self.project).unwrap_or(usize::MAX)
    }

    /// Its place on the ballot from the top, 0 for the first.
    #[inline]
    pub fn place(&self) -> usize {
        usize::try_from(self.place).unwrap_or(usize::MAX)
    }

    /// What the project, at its cost, is worth to whoever cast the ballot with so many projects on it; 0 for nothing.
    pub(super) fn worth(&self, utility: Utility, zero: ZeroPoints, cost: i64, length: usize) -> i64 {
        // Places below it on the ballot.
        let below = || i64::try_from(length.saturating_sub(self.place() + 1)).unwrap_or(0);
        let named = self.points > 0 || (self.points == 0 && zero == ZeroPoints::Support);
        match utility {
            // A project that costs nothing is worth its place in the list all the same.
            Utility::Cost if named => cost.max(1),
            Utility::Cardinality if named => 1,
            Utility::Cost | Utility::Cardinality => 0,
            Utility::Score => self.points,
            Utility::ScoreTimesCost => self.points.saturating_mul(cost.max(1)),
            Utility::Borda0 => below(),
            Utility::Borda1 => below() + 1,
        }
    }
}

impl Election {
    /// Puts an election together from its ballots; see [`Ballots`].
    pub fn new(
        projects: Vec<Project>,
        ballots: impl IntoIterator<Item = Vec<(usize, i64)>>,
        budget: i64,
        scale: i64,
        ranked: bool,
    ) -> Self {
        let mut all = Ballots::new(ranked);
        for named in ballots {
            all.add(named);
        }
        all.election(projects, budget, scale)
    }

    /// By project: whether a ballot votes for it, that is, names it with points that count as support.
    pub fn voted(&self, zero: ZeroPoints) -> Vec<bool> {
        let mut voted = vec![false; self.projects.len()];
        for mark in self.ballots.iter().flat_map(|ballot| &ballot.marks) {
            if let Some(voted) = voted.get_mut(mark.project()) {
                *voted |= mark.worth(Utility::Cardinality, zero, 0, 0) > 0;
            }
        }
        voted
    }

    /// An amount in the currency, with the places after the point that the input has.
    pub fn money(&self, units: i64) -> String {
        if self.scale == 1 {
            return units.to_string();
        }
        let places = self.scale.ilog10();
        let (whole, rest) = (units / self.scale, (units % self.scale).abs());
        format!("{whole}.{rest:0>width$}", width = usize::try_from(places).unwrap_or(0))
    }
}

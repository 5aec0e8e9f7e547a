//! Collects ballots, and keeps equal ones once.
//!
//! Looking a ballot up costs mostly waiting for memory. Ballots are therefore kept as a few small words until the last one has come.

use super::election::{Ballot, Election, Mark, Project};
use rustc_hash::FxHashMap;
use std::collections::hash_map::Entry;

/// Ballots while they come in: equal ones become one.
#[derive(Clone, Debug, Default)]
pub struct Ballots {
    /// For each different ballot, in the order in which they came first: its index and its words.
    words: Vec<u32>,
    /// How many there are of each.
    many: Vec<i64>,
    /// Where each begins in `words`, by a hash. A ballot whose hash is taken has the next free number.
    by_hash: FxHashMap<u32, u32>,
    voters: i64,
    ranked: bool,
    /// The words of the ballot in hand: twice the number of its projects, plus 1 if it has points; the projects; then two words for each one's points.
    own: Vec<u32>,
    /// A bit for each project on the ballot in hand. It finds repeated projects and orders them without a comparison.
    bits: Vec<u64>,
    /// The points of each project whose bit is set.
    points: Vec<i64>,
}

fn word(number: usize) -> u32 {
    u32::try_from(number).unwrap_or(u32::MAX)
}

fn index(word: u32) -> usize {
    usize::try_from(word).unwrap_or(usize::MAX)
}

fn halves(points: i64) -> [u32; 2] {
    let [a, b, c, d, e, f, g, h] = points.to_le_bytes();
    [[a, b, c, d], [e, f, g, h]].map(u32::from_le_bytes)
}

/// A hash of one mark. Sums of such hashes seldom agree.
#[inline]
fn mixed(project: u32, points: i64) -> u32 {
    const ODD: u64 = 0x9e37_79b9_7f4a_7c15;
    let once = (points.cast_unsigned().rotate_left(32) ^ u64::from(project)).wrapping_mul(ODD);
    u32::try_from((once ^ (once >> 32)).wrapping_mul(ODD) >> 32).unwrap_or(0)
}

impl Ballots {
    /// None yet. `ranked`: whether places mean anything; if not, ballots that name the same are the same.
    pub fn new(ranked: bool) -> Self {
        Self { ranked, ..Self::default() }
    }

    /// One more ballot, as project and points in the order of the ballot. A project that it names twice counts once, where it stands
    /// first. The answer is where it stands among the different ones, nowhere if it names nothing.
    pub fn add(&mut self, named: impl IntoIterator<Item = (usize, i64)>) -> Option<usize> {
        self.add_equal(1, named)
    }

    /// The same for so many equal ones at once.
    #[inline]
    pub(super) fn add_equal(&mut self, many: i64, named: impl IntoIterator<Item = (usize, i64)>) -> Option<usize> {
        self.voters += many;
        let mut hash = self.spell(named)?;
        loop {
            match self.by_hash.entry(hash) {
                Entry::Occupied(taken) => {
                    if let Some([at, words @ ..]) = self.words.get(index(*taken.get())..)
                        && words.starts_with(&self.own)
                    {
                        *self.many.get_mut(index(*at))? += many;
                        return Some(index(*at));
                    }
                    hash = hash.wrapping_add(1);
                }
                Entry::Vacant(free) => {
                    free.insert(word(self.words.len()));
                    self.words.push(word(self.many.len()));
                    self.words.extend_from_slice(&self.own);
                    self.many.push(many);
                    return Some(self.many.len() - 1);
                }
            }
        }
    }

    /// Replaces `own` with the words of a ballot. Its projects ascend unless ballots are ranked. Answers their hash, or nothing for an empty ballot.
    #[inline]
    fn spell(&mut self, named: impl IntoIterator<Item = (usize, i64)>) -> Option<u32> {
        let (mut lowest, mut highest, mut pointed) = (usize::MAX, 0, false);
        let (mut ascending, mut last, mut hash) = (true, 0, 0_u32);
        // Without a turn between the marks, their order has no effect on the hash.
        let turn = u32::from(self.ranked);
        self.own.clear();
        self.own.push(0);
        for (project, points) in named {
            let (group, bit) = (project / 64, 1 << (project % 64));
            if group >= self.bits.len() {
                self.bits.resize(group + 1, 0);
                self.points.resize(64 * (group + 1), 0);
            }
            if let (Some(bits), Some(given)) = (self.bits.get_mut(group), self.points.get_mut(project))
                && *bits & bit == 0
            {
                (*bits, *given, pointed) = (*bits | bit, points, pointed | (points != 1));
                (lowest, highest) = (lowest.min(group), highest.max(group));
                (ascending, last) = (ascending & (last <= project), project);
                self.own.push(word(project));
                hash = hash.rotate_left(turn).wrapping_add(mixed(word(project), points));
            }
        }
        let (groups, (first, projects)) = (self.bits.get_mut(lowest..=highest)?, self.own.split_first_mut()?);
        let length = projects.len();
        *first = word(2 * length + usize::from(pointed));
        if !self.ranked && !ascending {
            let mut projects = projects.iter_mut();
            for (mut bits, group) in groups.iter().copied().zip(lowest..) {
                while bits != 0 {
                    *projects.next()? = word(64 * group) + bits.trailing_zeros();
                    bits &= bits - 1;
                }
            }
        }
        groups.fill(0);
        for place in (1..=length).take_while(|_| pointed) {
            let points = *self.points.get(index(*self.own.get(place)?))?;
            self.own.extend(halves(points));
        }
        Some(hash)
    }

    /// The election with these ballots.
    pub fn election(self, projects: Vec<Project>, budget: i64, scale: i64) -> Election {
        let (voters, ranked) = (self.voters, self.ranked);
        Election { projects, ballots: self.different(), voters, budget, scale, ranked }
    }

    /// The different ballots, in the order in which they came first.
    pub(super) fn different(self) -> Vec<Ballot> {
        let (mut rest, mut ballots) = (self.words.as_slice(), Vec::with_capacity(self.many.len()));
        for many in self.many {
            let [_, first, words @ ..] = rest else { break };
            let (named, words) = words.split_at(index(first / 2));
            let (points, words) = words.split_at(2 * named.len() * index(first % 2));
            rest = words;
            let mark = |(place, project): (usize, &u32)| {
                let points = points
                    .as_chunks()
                    .0
                    .get(place)
                    .map_or(1, |[low, high]| i64::from(high.cast_signed()) << 32 | i64::from(*low));
                Mark::new(index(*project), points, if self.ranked { place } else { 0 })
            };
            let mut marks: Box<[Mark]> = named.iter().enumerate().map(mark).collect();
            if self.ranked {
                marks.sort_unstable_by_key(|mark| mark.project());
            }
            ballots.push(Ballot { many, marks });
        }
        ballots
    }
}

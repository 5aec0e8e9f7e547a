//! What decides between projects that stand equal. Never the order of a file, and never silently.

use super::election::Election;
use sha2::{Digest, Sha256};
use std::collections::BTreeSet;
use std::fmt;
use std::str::FromStr;
use std::sync::Arc;

/// One way to decide.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Key {
    /// The cheapest.
    MinCost,
    /// The dearest.
    MaxCost,
    /// The one that most ballots support.
    MaxVotes,
    /// The first by its id as bytes: "10" stands before "2".
    Id,
    /// A lot drawn from a public seed: the smallest SHA-256 of `seed`, a line break and the id. The seed is given by hand, so that nobody who
    /// writes the file can choose who wins.
    Lot(String),
    /// Nothing: the count stops and names them.
    Refuse,
}

impl fmt::Display for Key {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::MinCost => "min-cost",
            Self::MaxCost => "max-cost",
            Self::MaxVotes => "max-votes",
            Self::Id => "id",
            Self::Refuse => "refuse",
            Self::Lot(seed) => return write!(f, "lot:{seed}"),
        })
    }
}

impl FromStr for Key {
    type Err = String;
    fn from_str(text: &str) -> Result<Self, String> {
        Ok(match text {
            "min-cost" => Self::MinCost,
            "max-cost" => Self::MaxCost,
            "max-votes" => Self::MaxVotes,
            "id" => Self::Id,
            "refuse" => Self::Refuse,
            _ => match text.strip_prefix("lot:") {
                Some(seed) if !seed.trim().is_empty() => Self::Lot(seed.to_owned()),
                _ => {
                    return Err(format!(
                        "`{text}` decides no tie: min-cost, max-cost, max-votes, id, lot:SEED or refuse"
                    ));
                }
            },
        })
    }
}

/// A tie and how it ended.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tie {
    /// The projects that stood equal, in the order of the election.
    pub between: Vec<usize>,
    /// Which of them won.
    pub winner: usize,
    /// What decided.
    pub by: Key,
}

/// Projects that stand equal and that nothing given decides between.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Undecided {
    pub between: Vec<usize>,
}

/// The keys in their order, and what they need to know of the election.
#[derive(Clone, Debug)]
pub struct Ties {
    keys: Vec<Key>,
    votes: Vec<i64>,
    /// How one tie ends whatever the keys say.
    instead: Option<Tie>,
    search: Option<Search>,
}

/// The outcome of a lot as far as a search over all lots has assumed it.
#[derive(Clone, Debug)]
struct Search {
    /// Pairs of an earlier and a later twin that are neighbours in their group.
    twins: Arc<[(usize, usize)]>,
    /// Each assumed winner, with the projects that it beat.
    wins: Vec<Arc<(usize, Vec<usize>)>>,
}

impl Search {
    /// The projects that one of these beats, directly or through others.
    fn beaten(&self, by: &[usize]) -> BTreeSet<usize> {
        let (mut beaten, mut open) = (BTreeSet::new(), by.to_vec());
        while let Some(at) = open.pop() {
            let twins = self.twins.iter().filter(|(earlier, _)| *earlier == at).map(|(_, later)| later);
            let losers = self.wins.iter().filter(|win| win.0 == at).flat_map(|win| &win.1);
            open.extend(twins.chain(losers).filter(|loser| beaten.insert(**loser)));
        }
        beaten
    }
}

impl Ties {
    /// For an election.
    pub fn new(election: &Election, keys: Vec<Key>) -> Self {
        let mut votes = vec![0; election.projects.len()];
        for ballot in &election.ballots {
            for mark in &ballot.marks {
                if let Some(votes) = votes.get_mut(mark.project()) {
                    *votes += ballot.many;
                }
            }
        }
        Self { keys, votes, instead: None, search: None }
    }

    /// The start of a search over all lots. Each group of twins keeps its order.
    pub(super) fn searching(&self, twins: &[Vec<usize>]) -> Self {
        let twins = twins.iter().flat_map(|group| group.iter().copied().zip(group.iter().copied().skip(1))).collect();
        Self { search: Some(Search { twins, wins: Vec::new() }), ..self.clone() }
    }

    /// One branch of that search.
    pub(super) fn assuming(&self, winner: usize, between: &[usize]) -> Self {
        let mut branch = self.clone();
        if let Some(search) = &mut branch.search {
            search.wins.push(Arc::new((winner, between.iter().copied().filter(|at| *at != winner).collect())));
        }
        branch
    }

    /// The same, but where exactly the projects of this tie stand equal, another one of them wins.
    pub fn instead(&self, tie: &Tie, winner: usize) -> Self {
        Self { instead: Some(Tie { winner, ..tie.clone() }), ..self.clone() }
    }

    /// The keys in their order.
    pub fn keys(&self) -> &[Key] {
        &self.keys
    }

    /// How many ballots name a project.
    pub fn votes(&self, project: usize) -> i64 {
        self.votes.get(project).copied().unwrap_or(0)
    }

    /// Decides between projects that stand equal.
    pub fn decide(&self, election: &Election, between: &[usize]) -> Result<Option<Tie>, Undecided> {
        self.decide_unless(election, between, |_| false)
    }

    /// Like [`Self::decide`]. A search does not branch where `commute` says that the rule buys all of these projects, with the same effect in any order.
    pub(super) fn decide_unless(
        &self,
        election: &Election,
        between: &[usize],
        commute: impl Fn(&[usize]) -> bool,
    ) -> Result<Option<Tie>, Undecided> {
        let [first, _, ..] = between else { return Ok(None) };
        if let Some(tie) = self.instead.as_ref().filter(|tie| tie.between == between) {
            return Ok(Some(tie.clone()));
        }
        let mut left = between.to_vec();
        let cost = |at: usize| election.projects.get(at).map_or(0, |project| project.cost);
        let id = |at: usize| election.projects.get(at).map_or("", |project| project.id.as_str());
        let mut by = &Key::Refuse;
        for key in &self.keys {
            by = key;
            left = match key {
                Key::MinCost => least(&left, cost),
                Key::MaxCost => least(&left, |at| -cost(at)),
                Key::MaxVotes => least(&left, |at| -self.votes(at)),
                Key::Id => least(&left, id),
                Key::Lot(seed) => least(&left, |at| lot(seed, id(at))),
                Key::Refuse => break,
            };
            if left.len() == 1 {
                break;
            }
        }
        if let Some(search) = self.search.as_ref().filter(|_| left.len() > 1) {
            if commute(&left) {
                left.truncate(1);
            }
            let beaten = search.beaten(&left);
            left.retain(|at| !beaten.contains(at));
        }
        match left.as_slice() {
            [winner] => Ok(Some(Tie { between: between.to_vec(), winner: *winner, by: by.clone() })),
            _ => Err(Undecided { between: if left.is_empty() { vec![*first] } else { left } }),
        }
    }
}

/// The lot of a project.
fn lot(seed: &str, id: &str) -> [u8; 32] {
    Sha256::new().chain_update(seed).chain_update("\n").chain_update(id).finalize().into()
}

fn least<K: Ord>(of: &[usize], key: impl Fn(usize) -> K) -> Vec<usize> {
    let Some(best) = of.iter().map(|at| key(*at)).min() else { return Vec::new() };
    of.iter().copied().filter(|at| key(*at) == best).collect()
}

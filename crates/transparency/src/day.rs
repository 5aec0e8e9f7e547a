//! A day's tree of entries, and its leaf in the public log.

use crate::merkle::Tree;
use crate::note::{LOG_KEY, VerifierKey};
use crate::{Hash, decode_hash, encode_hash};
use civic::record::sha256_concat;
use civic::time::Day;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

const FIRST_LINE: &str = "wugong.day.1\n";
/// A day's size is a multiple of this, so a proof does not tell the number of entries.
const PADDING: usize = 256;

pub struct DayTree {
    pub values: Vec<Hash>,
    pub tree: Tree,
}

impl DayTree {
    /// Sorting hides the entries' order. The fillers bind it, because they contain the last seal.
    pub fn new(day: Day, mut values: Vec<Hash>, last_seal: &Hash) -> Self {
        let date = day.to_string();
        let filler = |n: u64| sha256_concat(&[b"wugong.fill.1\0", date.as_bytes(), last_seal, &n.to_be_bytes()]).0;
        values.extend((0..).map(filler).take(PADDING - values.len() % PADDING));
        values.sort_unstable();
        Self { tree: Tree::new(&values), values }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Leaf {
    pub day: Day,
    pub root: Hash,
    /// After a restore: the last day that still matches the record.
    pub restored: Option<Day>,
    /// The log's next key.
    pub key: Option<VerifierKey>,
}

impl Leaf {
    pub fn parse(text: &str) -> Option<Self> {
        let mut lines = text.strip_prefix(FIRST_LINE)?.lines();
        let find = |name: &str| text.lines().find_map(|line| line.strip_prefix(name));
        let leaf = Self {
            day: Day::parse(lines.next()?)?,
            root: decode_hash(lines.next()?)?,
            restored: find("restored ").and_then(Day::parse),
            key: find("key ").and_then(|key| VerifierKey::parse(key, LOG_KEY)),
        };
        (leaf.to_string() == text).then_some(leaf)
    }

    /// Whether this leaf declares that entries of `day` may be lost.
    pub fn declares_loss_of(&self, day: Day) -> bool {
        self.restored.is_some_and(|last_whole| last_whole < day && day <= self.day)
    }
}

impl fmt::Display for Leaf {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "{FIRST_LINE}{}\n{}", self.day, encode_hash(&self.root))?;
        self.restored.iter().try_for_each(|day| writeln!(f, "restored {day}"))?;
        self.key.iter().try_for_each(|key| writeln!(f, "key {key}"))
    }
}

/// Reads leaves that follow each other in one text. `None` unless each is of the day after the one before.
pub fn parse_leaves(text: &str) -> Option<Vec<Leaf>> {
    let mut parts = text.split(FIRST_LINE);
    parts.next().filter(|before| before.is_empty())?;
    let leaves: Vec<Leaf> = parts.map(|rest| Leaf::parse(&format!("{FIRST_LINE}{rest}"))).collect::<Option<_>>()?;
    leaves.is_sorted_by(|one, next| one.day.plus_days(1) == next.day).then_some(leaves)
}

pub fn format_leaves(leaves: &[Leaf]) -> Vec<String> {
    leaves.iter().map(Leaf::to_string).collect()
}

/// The first and last day of each loss. `pending` is the last whole day and the day of a restore that the leaves have not reached yet.
pub fn list_losses(leaves: &[Leaf], pending: Option<(Day, Day)>) -> Vec<(Day, Day)> {
    let declared = leaves.iter().filter_map(|leaf| Some((leaf.restored?, leaf.day)));
    let losses: BTreeSet<_> = declared.chain(pending).map(|(whole, until)| (whole.plus_days(1), until)).collect();
    // Each leaf repeats a loss until it ends, so keep the latest end.
    BTreeMap::from_iter(losses).into_iter().collect()
}

/// Recomputes the days from the entries of a database or an export, in their order.
pub struct DayChecker {
    /// The days still to check with their last entries, the next one last.
    waiting: Vec<(Leaf, i64)>,
    values: Vec<Hash>,
    last_seal: Hash,
    altered: Vec<Day>,
}

impl DayChecker {
    /// A day without a last entry is lost. It counts as altered unless a leaf or `is_declared` declares that.
    pub fn new(leaves: &[Leaf], last_entries: &[Option<i64>], is_declared: impl Fn(Day) -> bool) -> Self {
        let (mut waiting, mut altered) = (Vec::new(), Vec::new());
        for (at, leaf) in leaves.iter().enumerate().rev() {
            match last_entries.get(at).copied().flatten() {
                Some(last) => waiting.push((leaf.clone(), last)),
                None if is_declared(leaf.day) || leaves.iter().any(|later| later.declares_loss_of(leaf.day)) => {}
                None => altered.push(leaf.day),
            }
        }
        Self { waiting, values: Vec::new(), last_seal: [0; 32], altered }
    }

    pub fn add_entry(&mut self, seq: i64, value: Hash, seal: Hash) {
        self.close_days(|last| last < seq);
        self.values.extend((!self.waiting.is_empty()).then_some(value));
        self.last_seal = seal;
    }

    fn close_days(&mut self, has_ended: impl Fn(i64) -> bool) {
        while let Some((leaf, _)) = self.waiting.pop_if(|(_, last)| has_ended(*last)) {
            if DayTree::new(leaf.day, std::mem::take(&mut self.values), &self.last_seal).tree.root() != leaf.root {
                self.altered.push(leaf.day);
            }
        }
    }

    /// The first day that does not match its leaf. Sealing again spoils all later days too.
    pub fn find_first_altered_day(mut self) -> Option<Day> {
        self.close_days(|_| true);
        self.altered.into_iter().min()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_loss_is_listed_once_and_never_shorter_than_declared() {
        let day = |n| Day::parse("2026-03-01").unwrap().plus_days(n);
        let leaves = [1, 2].map(|n| Leaf { day: day(n), root: [0; 32], restored: Some(day(0)), key: None });
        assert_eq!(list_losses(&leaves, Some((day(0), day(3)))), [(day(1), day(3))]);
        assert_eq!(list_losses(&leaves, Some((day(0), day(1)))), [(day(1), day(2))]);
    }
}

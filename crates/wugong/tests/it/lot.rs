//! Lots drawn from a seed, and plans that are cut down to what still fails.

use crate::town::{Seeded, Town};
use civic::id::Entropy;

/// Plans that are tried while a failing one is cut down.
const TRIES: usize = 40;

/// Draws lots that are the same for the same seed.
pub struct Lot(Seeded);

impl Lot {
    pub fn new(seed: u64) -> Self {
        Self(Seeded::new(seed))
    }
    pub fn below(&mut self, n: usize) -> usize {
        usize::try_from(self.0.below(u64::try_from(n).unwrap())).unwrap()
    }
    /// A seed for lots of their own.
    pub fn seed(&mut self) -> u64 {
        self.0.below(u64::MAX)
    }
    pub fn percent(&mut self, n: usize) -> bool {
        self.below(100) < n
    }
    pub fn pick<'a, T>(&mut self, of: &'a [T]) -> Option<&'a T> {
        if of.is_empty() { None } else { of.get(self.below(of.len())) }
    }
    pub fn word(&mut self, of: &[&'static str]) -> &'static str {
        self.pick(of).copied().unwrap_or_default()
    }
}

/// The seeds that `WUGONG_TEST_SEED` names (`17` or `17,18`), or the usual ones; and whether they were named.
pub fn seeds(usual: &[u64]) -> (Vec<u64>, bool) {
    match std::env::var("WUGONG_TEST_SEED") {
        Ok(named) => (named.split(',').map(|seed| seed.parse().unwrap()).collect(), true),
        Err(_) => (usual.to_vec(), false),
    }
}

/// A fresh town on an engine.
pub fn fresh(engine: &str) -> Town {
    if engine == "sqlite" { Town::on_sqlite() } else { Town::on_postgres() }
}

/// Leaves parts of a failing plan out as long as the rest still fails. Answers what is left, and how it failed.
pub fn cut_down<T: Clone, E>(mut plan: Vec<T>, mut failed: E, run: impl Fn(&[T]) -> Option<E>) -> (Vec<T>, E) {
    let mut tries = 0;
    let mut size = plan.len() / 2;
    while size > 0 && tries < TRIES {
        let mut at = 0;
        while at < plan.len() && tries < TRIES {
            let mut fewer = plan.clone();
            fewer.drain(at..(at + size).min(fewer.len()));
            tries += 1;
            match run(&fewer) {
                Some(why) => (plan, failed) = (fewer, why),
                None => at += size,
            }
        }
        size /= 2;
    }
    (plan, failed)
}

/// What a panic said.
pub fn said(what: &(dyn std::any::Any + Send)) -> String {
    let text = what.downcast_ref::<String>().map(String::as_str);
    text.or_else(|| what.downcast_ref::<&str>().copied()).unwrap_or("a panic without words").to_owned()
}

//! Seeded chance: the same seed draws the same county.

use anyhow::{Context, Result};
use civic::id::Chance;
use civic::record::{Actor, Entry, Recorded, Verb};
use civic::time::Timestamp;
use rand_chacha::ChaCha20Rng;
use rand_chacha::rand_core::{Rng, SeedableRng};
use std::ops::RangeInclusive;

/// A source of chance that begins again with the same seed.
#[derive(Clone)]
pub(super) struct Draw {
    bytes: ChaCha20Rng,
    serial: u64,
    /// Where the reserved draws end. Further draws come from a stream of their own.
    reserved_until: Option<u128>,
}

impl Draw {
    /// Begins.
    pub(super) fn new(seed: u64) -> Self {
        Self { bytes: ChaCha20Rng::seed_from_u64(seed), serial: 0, reserved_until: None }
    }

    /// Sets aside the salts and the id of one entry about `noun`. The answer draws them later; this stream skips them.
    pub(super) fn reserve(&mut self, noun: &impl Recorded, actor: Actor, at: Timestamp) -> Self {
        let reserved = self.clone();
        // An entry draws the same amount for every verb.
        drop(Entry::of(noun, Verb::Create, actor, at, self));
        Self { reserved_until: Some(self.bytes.get_word_pos()), ..reserved }
    }

    /// A separate stream. Drawing from it does not shift this one.
    pub(super) fn aside(&self) -> Self {
        Self { bytes: ChaCha20Rng::from_seed(self.clone().bytes()), serial: self.serial, reserved_until: None }
    }

    /// A separate stream that neither this one nor a later [`Self::aside`] repeats.
    pub(super) fn split(&mut self) -> Self {
        let serial = self.serial;
        Self { serial, ..Self::new(self.below(u64::MAX)) }
    }

    /// Thirty-two bytes, for a secret.
    pub(super) fn bytes(&mut self) -> [u8; 32] {
        let mut bytes = [0; 32];
        self.fill(&mut bytes);
        bytes
    }

    /// A place in a list of that length.
    pub(super) fn place(&mut self, length: usize) -> usize {
        usize::try_from(self.below(u64::try_from(length).unwrap_or(0))).unwrap_or(0)
    }

    /// One of a list.
    pub(super) fn pick<'t, T>(&mut self, list: &'t [T]) -> Result<&'t T> {
        let place = self.place(list.len());
        list.get(place).context("nothing to choose from")
    }

    /// A whole number of a range.
    pub(super) fn between(&mut self, range: RangeInclusive<i32>) -> i32 {
        let (least, most) = (*range.start(), *range.end());
        let steps = u64::try_from(most.saturating_sub(least)).unwrap_or(0).saturating_add(1);
        least.saturating_add(i32::try_from(self.below(steps)).unwrap_or(0))
    }

    /// Yes, in so many of a hundred cases.
    pub(super) fn yes(&mut self, percent: u64) -> bool {
        self.below(100) < percent
    }

    /// So many of a list, in the order of chance.
    pub(super) fn some<T: Clone>(&mut self, list: &[T], many: usize) -> Vec<T> {
        let mut rest = list.to_vec();
        let mut out = Vec::with_capacity(many.min(rest.len()));
        while out.len() < many && !rest.is_empty() {
            let place = self.place(rest.len());
            out.push(rest.swap_remove(place));
        }
        out
    }
}

impl Chance for Draw {
    fn fill(&mut self, bytes: &mut [u8]) {
        // A deed may entail further nouns. Their ids must not repeat those of the next deed.
        if self.reserved_until.take_if(|end| self.bytes.get_word_pos() >= *end).is_some() {
            self.bytes.set_stream(self.serial);
        }
        self.bytes.fill_bytes(bytes);
    }
    fn serial(&mut self) -> u64 {
        self.serial += 1;
        self.serial
    }
}

//! The anchor: one entry that vouches for every seal of the old kind.
//!
//! An old seal cannot be checked without its entry. A withheld old entry would therefore cut the chain, and everything before it could be
//! replaced. The anchor holds a digest of all old seals and is sealed after them (docs/decisions/0140-withheld-entries.md).

use super::seal::hashed;
use super::{Entry, Hash, Noun, Verb};
use crate::id::{CountyId, EntryId};
use crate::time::Timestamp;
use serde_json::{Value as Json, json};

/// The facts of an entry after the upgrade removed a result of too few people from it.
pub const CLEARED: &str = "{}";

/// The old part of a record, summed up in the order of its numbers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Anchor {
    entries: i64,
    seals: [u8; 32],
    cleared: [u8; 32],
}

impl Anchor {
    /// Adds an old seal with its [`super::count_mark`].
    pub fn add(&mut self, seal: Option<Hash>, mark: Option<Hash>) {
        let [seal, mark] = [seal, mark].map(|hash| hash.unwrap_or(Hash::START).0);
        self.entries += 1;
        self.seals = hashed(&[b"wugong.anchor.1\0", &self.seals, &seal, &mark]).0;
    }

    /// Adds the digest of what remains of a cleared entry.
    pub fn add_cleared(&mut self, seq: i64, digest: Hash) {
        self.cleared = hashed(&[b"wugong.cleared.1\0", &self.cleared, &seq.to_be_bytes(), &digest.0]).0;
    }

    /// Its facts as canonical JSON.
    pub fn facts(&self) -> String {
        json!({ "cleared": Hash(self.cleared).hex(), "entries": self.entries, "seals": Hash(self.seals).hex() })
            .to_string()
    }

    /// Whether the entry of a file vouches for these seals. A file does not say which entries are cleared.
    pub fn stands_in(&self, entry: &Json) -> bool {
        entry.pointer("/facts/seals").and_then(Json::as_str) == Some(&Hash(self.seals).hex())
    }

    /// Its entry. A county has at most one.
    pub fn entry(&self, county: CountyId, now: Timestamp) -> Entry {
        Entry {
            id: derived_id(&self.seals),
            at: now,
            verb: Verb::Create,
            noun: Noun::Anchor,
            noun_id: county.uuid(),
            post: None,
            actor: None,
            matters: Vec::new(),
            facts: self.facts(),
            salts: Vec::new(),
        }
    }
}

/// A salt that is as secret as `seed` and does not lead back to it. A migration has no source of chance.
pub fn derived_salt(seed: &[u8], field: &str) -> [u8; 16] {
    hashed(&[b"wugong.derived.1\0", seed, field.as_bytes()]).0.first_chunk().copied().unwrap_or_default()
}

/// An id of the same kind. It sorts before every fresh id, because the store reads its serial number from the highest one.
pub fn derived_id(seed: &[u8]) -> EntryId {
    let bytes = (u128::from_be_bytes(derived_salt(seed, "")) >> 16).to_be_bytes();
    EntryId::from(uuid::Builder::from_random_bytes(bytes).into_uuid())
}

//! Sealing: entries get their number and are chained by hash, by a job, within a second of the write.

use super::Noun;
use crate::hex::{hex, unhex_exact};
use crate::token::Token;
use crate::tokens;
use serde_json::Value as Json;
use sha2::{Digest, Sha256};

tokens! {
    /// The hash by which an entry was sealed; stored with it, so that another can join without touching what is sealed.
    pub enum HashKind = "hash-kind" {
        /// SHA-256 over the whole entry. Such a seal cannot be checked without the entry, so no new entry gets it.
        Sha256 = "sha256",
        /// SHA-256 over the entry's digest. Such a seal can be checked while the entry is withheld.
        OfDigest = "sha256_digest",
    }
}

/// A seal's hash.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Hash(pub [u8; 32]);

impl Hash {
    /// The hash before the first entry of a county.
    pub const START: Self = Self([0; 32]);

    /// Lower-case hexadecimal.
    pub fn hex(&self) -> String {
        hex(&self.0)
    }
}

/// SHA-256 of some parts, one after the other.
pub(super) fn hashed(parts: &[&[u8]]) -> Hash {
    Hash(parts.iter().fold(Sha256::new(), |hasher, part| hasher.chain_update(part)).finalize().into())
}

/// The digest that stands for a withheld entry. The entry's random id salts it: that id is published nowhere but in the entry.
pub fn entry_digest(turn: i64, canonical: &str) -> Hash {
    hashed(&[b"wugong.entry.1\0", &turn.to_be_bytes(), canonical.as_bytes()])
}

/// Stands for a matter without naming it.
pub fn matter_mark(matter: &str) -> Hash {
    hashed(&[b"wugong.matter.1\0", matter.as_bytes()])
}

/// The mark of its matter, if an entry is a count of votes. The mark is sealed beside the digest, so a count cannot pass for a personal
/// entry that has to be withheld.
pub fn count_mark(noun: &str, matter: Option<impl ToString>) -> Option<Hash> {
    matter.filter(|_| noun == Noun::Count.as_str()).map(|matter| matter_mark(&matter.to_string()))
}

/// The hash that seals the entry with number `seq` (from 1) after `before`. `turn` says which write of its noun it is; without it an old
/// write could be passed off as the last. `mark` is its [`count_mark`].
pub fn seal(kind: HashKind, before: Hash, seq: i64, turn: i64, canonical: &str, mark: Option<Hash>) -> Hash {
    match kind {
        HashKind::Sha256 => {
            hashed(&[b"wugong.seal.1\0", &before.0, &seq.to_be_bytes(), &turn.to_be_bytes(), canonical.as_bytes()])
        }
        HashKind::OfDigest => seal_digest(before, seq, entry_digest(turn, canonical), mark),
    }
}

fn seal_digest(before: Hash, seq: i64, digest: Hash, mark: Option<Hash>) -> Hash {
    hashed(&[b"wugong.seal.2\0", &before.0, &seq.to_be_bytes(), &digest.0, &mark.unwrap_or(Hash::START).0])
}

/// A sealed entry as a line of a file says it, whole or withheld (docs/formats/record.md). A line that stands apart from the one before
/// it says that one's seal as `before`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ExportedEntry {
    /// Its number.
    pub seq: i64,
    /// Which write of its noun it is.
    pub turn: i64,
    /// The seal before it, where the line says it.
    pub before: Option<Hash>,
    /// Its own seal as it stands there.
    pub hash: Option<Hash>,
    /// The entry; null when it is withheld. Keys come out in order and without blanks, which is the canonical form.
    pub entry: Json,
    /// How it was sealed.
    pub kind: Option<HashKind>,
    /// Its [`count_mark`].
    pub mark: Option<Hash>,
    digest: Option<Hash>,
}

impl ExportedEntry {
    /// Reads a line; `None` when it neither holds an entry nor says that one is withheld.
    pub fn of(line: &Json) -> Option<Self> {
        let text = |name: &str| line.get(name).and_then(Json::as_str).unwrap_or_default();
        let number = |name: &str| line.get(name).and_then(Json::as_i64).unwrap_or_default();
        let hash = |name: &str| unhex_exact(text(name)).map(Hash);
        let (entry, mark) = match line.get("entry").filter(|entry| !entry.is_null()) {
            Some(entry) => {
                let word = |path: &str| entry.pointer(path).and_then(Json::as_str);
                (entry.clone(), count_mark(word("/noun").unwrap_or_default(), word("/matters/0")))
            }
            None if line.get("withheld") == Some(&Json::Bool(true)) => (Json::Null, hash("count_of")),
            None => return None,
        };
        Some(Self {
            seq: number("seq"),
            turn: number("turn"),
            before: hash("before"),
            hash: hash("hash"),
            entry,
            kind: HashKind::parse(text("hash_kind")),
            mark,
            digest: hash("digest"),
        })
    }

    /// Whether the entry is withheld.
    pub fn withheld(&self) -> bool {
        self.entry.is_null()
    }

    /// The seal that follows from what stands there, after `before`. A withheld entry with a seal of the old kind is taken at its word:
    /// the caller has to find that seal in the [`super::anchor`], or under the seal of a dossier.
    pub fn follows(&self, before: Hash) -> Option<Hash> {
        match (self.kind?, self.withheld()) {
            (HashKind::Sha256, true) => self.hash,
            (HashKind::OfDigest, true) => Some(seal_digest(before, self.seq, self.digest?, self.mark)),
            (kind, false) => Some(seal(kind, before, self.seq, self.turn, &self.entry.to_string(), self.mark)),
        }
    }
}

//! The anchor: one audit log entry that protects all hash-chain links (seals) of the old format.
//!
//! An old-format link cannot be verified without its entry, so withholding an old entry from an export would break the
//! chain and let everything before it be replaced. The anchor holds a digest of all old links and is chained after them
//! (docs/decisions/0100-dossiers-and-exports.md).

use super::seal::sha256_concat;
use super::{AuditEntry, AuditVerb, EntityKind, SealHash};
use crate::id::{CountyId, EntryId};
use crate::time::Timestamp;
use serde_json::{Value as Json, json};

/// The JSON that replaces an audit log entry's fields when the upgrade removes a result based on too few people.
pub const CLEARED_FACTS_JSON: &str = "{}";

/// A running digest of the audit log entries that use the old hash-chain format, in sequence order.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct OldAuditLogDigest {
    entries: i64,
    seals: [u8; 32],
    cleared: [u8; 32],
}

impl OldAuditLogDigest {
    /// Adds an old-format chain hash to the digest, with the entry's [`super::matter_hash_if_vote_count`].
    pub fn add_seal(&mut self, seal: Option<SealHash>, mark: Option<SealHash>) {
        let [seal, mark] = [seal, mark].map(|hash| hash.unwrap_or(SealHash::GENESIS_HASH).0);
        self.entries += 1;
        self.seals = sha256_concat(&[b"wugong.anchor.1\0", &self.seals, &seal, &mark]).0;
    }

    /// Adds the digest of an audit log entry whose fields were removed.
    pub fn add_cleared_entry(&mut self, seq: i64, digest: SealHash) {
        self.cleared = sha256_concat(&[b"wugong.cleared.1\0", &self.cleared, &seq.to_be_bytes(), &digest.0]).0;
    }

    /// The fields of the anchor's audit log entry, as canonical JSON.
    pub fn facts_json(&self) -> String {
        json!({ "cleared": SealHash(self.cleared).to_hex(), "entries": self.entries, "seals": SealHash(self.seals).to_hex() })
            .to_string()
    }

    /// Whether an exported anchor entry has the same digest of chain hashes as this anchor. The digest of cleared
    /// entries is not compared, because an export does not say which entries are cleared.
    pub fn matches_entry(&self, entry: &Json) -> bool {
        entry.pointer("/facts/seals").and_then(Json::as_str) == Some(&SealHash(self.seals).to_hex())
    }

    /// Builds the anchor's audit log entry. A county has at most one.
    pub fn to_audit_entry(&self, county: CountyId, now: Timestamp) -> AuditEntry {
        AuditEntry {
            id: derive_entry_id(&self.seals),
            at: now,
            verb: AuditVerb::Create,
            noun: EntityKind::Anchor,
            noun_id: county.uuid(),
            role: None,
            actor: None,
            matters: Vec::new(),
            facts: self.facts_json(),
            salts: Vec::new(),
        }
    }
}

/// Derives a salt that is as secret as `seed` and does not reveal it. Used by migrations, which have no source of
/// randomness.
pub fn derive_salt(seed: &[u8], field: &str) -> [u8; 16] {
    sha256_concat(&[b"wugong.derived.1\0", seed, field.as_bytes()]).0.first_chunk().copied().unwrap_or_default()
}

/// Derives an audit log entry id from `seed`. The id sorts before all generated ids, because the store reads its serial
/// number from the highest id.
pub fn derive_entry_id(seed: &[u8]) -> EntryId {
    let bytes = (u128::from_be_bytes(derive_salt(seed, "")) >> 16).to_be_bytes();
    EntryId::from(uuid::Builder::from_random_bytes(bytes).into_uuid())
}

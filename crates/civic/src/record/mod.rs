//! The audit log: an entry for every write, in a form that outsiders can verify.
//!
//! An `AuditEntry` holds only enums, ids, dates and integers below 2^53. Texts appear as salted digests, and the actor
//! as a salted commitment. The salts are stored beside the entry and can be erased, after which the entry still
//! verifies.

pub mod anchor;
pub mod dossier;
mod entry;
pub mod extension;
mod facts;
pub mod given;
mod in_name_of;
pub mod public_parts;
mod seal;
pub mod taken_back;

pub use entry::{
    Actor, AuditEntry, AuditFieldSalt, AuditVerb, Auditable, DossierTextVisibility, EntityKind, monotonic_timestamp,
    salted_actor_hash,
};
pub use facts::{AuditFieldWriter, AuditFields, AuditValue, TEXT_DIGEST_PREFIX, text_digest};
pub use in_name_of::{ACTING_ORGANISATION_FIELD, WithActingOrganisation};
pub use seal::{
    ExportedEntry, SealHash, SealScheme, compute_seal, entry_digest, hash_matter_id, matter_hash_if_vote_count,
    sha256_concat,
};

crate::refusals! {
    /// Why an entry has no proof.
    pub enum ProofRefusal {
        NotClosed => Conflict("proof-not-closed"),
        Altered => Conflict("proof-altered"),
    }
}

//! A dossier: all verifiable data of one matter as a single archive.
//!
//! Creating one adds an audit log entry with the digest of the archive's checksum list. That entry's chain hash thus
//! covers every byte, and verifying it needs neither the rest of the log nor the county
//! (docs/decisions/0100-dossiers-and-exports.md).

use super::{AuditFieldWriter, Auditable, EntityKind, SealHash};
use crate::id::{DossierId, MatterId};
use crate::lifecycle::matter::Matter;
use crate::people::standing::{Action, StaffRole};
use crate::refusals;
use crate::time::{Day, Timestamp};
use crate::wait::never_waits;
use uuid::Uuid;

/// The dossier format version that is written to `seal.json`.
pub const CURRENT_DOSSIER_FORMAT: &str = "wugong.dossier.2";
/// The dossier formats that can be read. Version 1 has no withheld entries.
pub const SUPPORTED_DOSSIER_FORMATS: [&str; 2] = ["wugong.dossier.1", CURRENT_DOSSIER_FORMAT];
/// The file with the audit log entry that covers the whole archive.
pub const SEAL_FILE: &str = "seal.json";
/// Lists all other files with their SHA-256, in `sha256sum` format.
pub const CHECKSUMS_FILE: &str = "SHA256SUMS";
/// Describes the archive's matter and lists its photos and papers.
pub const ABOUT_FILE: &str = "about.json";
/// Holds the matter's audit log entries.
pub const AUDIT_LOG_FILE: &str = "record.jsonl";
/// Holds the current state of the entities that the entries describe.
pub const ENTITIES_FILE: &str = "things.jsonl";
/// The human-readable overview.
pub const INDEX_FILE: &str = "index.html";
/// The folder of rule packs.
pub const RULES_DIR: &str = "rules/";
/// The folder of photos and papers.
pub const FILES_DIR: &str = "files/";

/// What an attached file shows. This decides which users' dossiers include the file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AttachmentKind {
    /// A photo of a place, visible to everybody.
    Place,
    /// The signed sheet of a meeting: names and signatures.
    Minutes,
    /// The signed document of an acceptance inspection.
    Acceptance,
}

impl AttachmentKind {
    /// The permission needed to see the file, or `None` if it is public.
    pub const fn required_permission(self) -> Option<Action> {
        match self {
            Self::Place => None,
            Self::Minutes => Some(Action::KeepMeeting),
            Self::Acceptance => Some(Action::ConfirmWorks),
        }
    }
}

/// The audit log fields that hold file ids, each with the kind of file.
pub const FILE_REFERENCE_FIELDS: &[(&str, AttachmentKind)] =
    &[("photos", AttachmentKind::Place), ("scans", AttachmentKind::Minutes), ("papers", AttachmentKind::Acceptance)];

/// Maximum number of entries per archive. A matter with many large meetings has a few thousand.
pub const AUDIT_ENTRIES_PER_DOSSIER_MAX: i64 = 50_000;

/// The stored metadata of a created dossier.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Dossier {
    pub id: DossierId,
    pub matter: MatterId,
    /// Number of entries in the archive.
    pub entries: i64,
    /// SHA-256 of the checksum list.
    pub sums: [u8; 32],
    /// SHA-256 of the archive before `seal.json` was added.
    pub body: [u8; 32],
    /// Whether the archive includes papers with names and signatures.
    pub papers: bool,
    /// The creator's staff role, or `None` for the system operator.
    pub role: Option<StaffRole>,
    pub taken_on: Day,
    pub recorded_at: Timestamp,
}

refusals! {
    #[derive(Copy)]
    pub enum DossierRefusal {
        /// The matter is not public, or was merged into another.
        NotHere => Conflict("refusal-dossier-not-here"),
        /// The matter has too many entries for one archive.
        TooLarge { max: i64 } => Conflict("refusal-dossier-too-large").values(max),
        /// The matter changed while the archive was being built.
        Moved => Conflict("refusal-dossier-moved"),
        /// The archive is kept for only a few days and has been deleted.
        Gone => Conflict("refusal-dossier-gone"),
    }
}

/// Checks that a dossier can be created for a matter with this many entries.
pub fn check_can_create_dossier(matter: &Matter, entries: i64) -> Result<(), DossierRefusal> {
    if !matter.is_public() || matter.merged_into.is_some() {
        return Err(DossierRefusal::NotHere);
    }
    if entries > AUDIT_ENTRIES_PER_DOSSIER_MAX {
        return Err(DossierRefusal::TooLarge { max: AUDIT_ENTRIES_PER_DOSSIER_MAX });
    }
    Ok(())
}

never_waits!(Dossier);

impl Auditable for Dossier {
    const NOUN: EntityKind = EntityKind::Dossier;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        vec![self.matter]
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_id("matter", self.matter);
        sheet.write_int("entries", self.entries);
        sheet.write_unsalted_str("sums", &SealHash(self.sums).to_hex());
        sheet.write_unsalted_str("body", &SealHash(self.body).to_hex());
        sheet.write_bool("papers", self.papers);
        sheet.write_optional_enum("post", self.role);
        sheet.write_day("taken_on", self.taken_on);
        sheet.write_timestamp("recorded_at", self.recorded_at);
    }
}

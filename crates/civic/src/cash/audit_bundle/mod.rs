//! An audit bundle: the journal, bills and receipts of the cash books of one place and period, as one tamper-evident
//! archive. Creating one writes an audit log entry with the digest of the archive's file list.
//! `docs/formats/audit-bundle.md` specifies the archive.

use crate::id::{AuditBundleId, MatterId, PlaceId};
use crate::people::standing::StaffRole;
use crate::record::{AuditFieldWriter, Auditable, EntityKind, SealHash};
use crate::time::{Day, Timestamp};
use crate::token::StrEnum;
use crate::wait::never_waits;
use crate::{refusals, str_enum};
use uuid::Uuid;

/// The name of the format, in `seal.json` and `about.json`.
pub const BUNDLE_FORMAT: &str = "wugong.audit.1";
/// The format name without its version.
pub const BUNDLE_FORMAT_PREFIX: &str = "wugong.audit.";
/// The maximum rows in one CSV file (part) of a bundle; longer lists are split. The writer and the checker hold one
/// part in memory at a time.
pub const ROWS_PER_PART_FILE_MAX: u32 = 2000;
/// The archive folder for scans of the bills' invoices and receipts.
pub const SCANNED_DOCUMENTS_FOLDER: &str = "papers/";
/// The file with the balances of all books at both ends of the period.
pub const BALANCES_FILE: &str = "balances.csv";

str_enum! {
    /// A list in an audit bundle: the journal or the bills. Rows are numbered from 1 across all parts of the list.
    pub enum AuditBundleListKind = "audit-list" {
        /// The cash movements.
        Journal = "journal",
        Bills = "bills",
    }
}

impl AuditBundleListKind {
    /// The file names of part `n` (from 1): the rows, and their proofs.
    pub fn part_file_names(self, n: u32) -> (String, String) {
        let stem = format!("{}/{n:05}", self.as_str());
        (format!("{stem}.csv"), format!("{stem}.jsonl"))
    }

    /// The names of the audit log entry fields that hold a row's day and amount.
    pub const fn day_and_amount_audit_fields(self) -> (&'static str, &'static str) {
        match self {
            Self::Journal => ("day", "amount"),
            Self::Bills => ("dated", "amount"),
        }
    }
}

/// The record that a bundle was created.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AuditBundle {
    pub id: AuditBundleId,
    /// The village, township or county whose cash books are included.
    pub place: PlaceId,
    pub from: Day,
    /// The last day of the period.
    pub until: Day,
    /// The number of rows in the journal.
    pub movements: u32,
    /// The number of rows in the list of bills.
    pub bills: u32,
    /// SHA-256 of `SHA256SUMS`.
    pub sums: [u8; 32],
    /// The creator's staff role; `None` for the operator on the command line.
    pub role: Option<StaffRole>,
    pub taken_on: Day,
    pub recorded_at: Timestamp,
}

refusals! {
    #[derive(Copy)]
    pub enum AuditBundleRefusal {
        /// The place has no cash book.
        NoBook => Conflict("refusal-audit-bundle-no-book"),
        /// The bundle has too many rows to create within a web request.
        TooLarge { max: u32 } => Conflict("refusal-audit-bundle-too-large").values(max),
        /// The archive has expired and was deleted.
        Gone => Conflict("refusal-audit-bundle-gone"),
    }
}

never_waits!(AuditBundle);

impl Auditable for AuditBundle {
    const NOUN: EntityKind = EntityKind::AuditBundle;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        Vec::new()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_id("place", self.place);
        sheet.write_day("from", self.from);
        sheet.write_day("until", self.until);
        sheet.write_int("movements", self.movements);
        sheet.write_int("bills", self.bills);
        sheet.write_unsalted_str("sums", &SealHash(self.sums).to_hex());
        sheet.write_optional_enum("post", self.role);
        sheet.write_day("taken_on", self.taken_on);
        sheet.write_timestamp("recorded_at", self.recorded_at);
    }
}

//! Checks an audit bundle without a database, one part at a time (docs/formats/audit-bundle.md).

use super::dossier::{ZipReader, list_part_names, read_zip_entry_text_truncated, verify_checksums};
use super::{AuditLogExportReport, PROBLEMS_SHOWN_MAX, verify_export_and_visit_entries};
use anyhow::{Context, Result, bail};
use app::Locale;
use civic::cash::audit_bundle::{AuditBundleListKind, BUNDLE_FORMAT, BUNDLE_FORMAT_PREFIX};
use civic::cash::sample::RandomSampleSpec;
use civic::record::dossier::{ABOUT_FILE, CHECKSUMS_FILE, SEAL_FILE};
use civic::record::{EntityKind, SealHash};
use civic::token::StrEnum;
use importers::audit_bundle::{BundleDiscrepancy, BundleSeal, check_bundle_seal, check_rows_against_proofs};
use importers::dossier::DossierProblem as PartFault;
use serde_json::Value as Json;
use std::collections::{BTreeMap, BTreeSet};
use std::fs::File;
use std::hash::{BuildHasher, RandomState};
use std::io::{BufRead, BufReader};
use std::path::Path;
use zip::ZipArchive;

/// The size limit when reading a text part. One part of a list is about 3 MiB.
const TEXT_PART_BYTES_MAX: u64 = 32 << 20;
/// Number of audit log entries per block of `AuditEntryChecksums`.
const ENTRIES_PER_BLOCK: i64 = 128;

/// Summarises a bundle's entries in 32 bytes per block of the audit log: a bitmap of sequence numbers, and a checksum
/// of their chain hashes. The checksum is keyed afresh in each run, so a forger cannot target it.
#[derive(Clone, Debug, Default)]
struct AuditEntryChecksums {
    key: RandomState,
    blocks: BTreeMap<i64, (u128, u64)>,
}

impl AuditEntryChecksums {
    fn bit_for_sequence(seq: i64) -> u128 {
        1 << seq.rem_euclid(ENTRIES_PER_BLOCK)
    }

    fn add_entry(&mut self, seq: i64, hash: SealHash) {
        let (has, sum) = self.blocks.entry(seq / ENTRIES_PER_BLOCK).or_default();
        *has |= Self::bit_for_sequence(seq);
        *sum = sum.wrapping_add(self.key.hash_one((seq, hash.0)));
    }

    /// Subtracts an audit log entry from the checksum, and returns whether the bundle has its number.
    fn subtract_entry(&mut self, seq: i64, hash: SealHash) -> bool {
        let block =
            self.blocks.get_mut(&(seq / ENTRIES_PER_BLOCK)).filter(|(has, _)| has & Self::bit_for_sequence(seq) != 0);
        let Some((_, sum)) = block else { return false };
        *sum = sum.wrapping_sub(self.key.hash_one((seq, hash.0)));
        true
    }
}

/// The result of verifying a bundle.
#[derive(Clone, Debug, Default)]
pub struct BundleReport {
    /// The audit log entry that vouches for the bundle's checksums (its seal); `None` if that entry was altered.
    pub seal: Option<BundleSeal>,
    /// Number of parts that match their listed checksum.
    pub parts: usize,
    /// For each list, the number of rows that match their proofs and entries.
    pub rows: BTreeMap<AuditBundleListKind, usize>,
    /// The first discrepancies found, up to `PROBLEMS_SHOWN_MAX`.
    pub faults: Vec<BundleDiscrepancy>,
    /// The number of further discrepancies that are not listed.
    pub more: usize,
    /// The sampled rows in the order of the draw. A row with a discrepancy has no text.
    pub drawn: Vec<(AuditBundleListKind, u32, Option<String>)>,
    about: Json,
    entries: AuditEntryChecksums,
}

impl BundleReport {
    pub fn is_intact(&self) -> bool {
        self.faults.is_empty()
    }

    fn add_discrepancies(&mut self, faults: impl IntoIterator<Item = BundleDiscrepancy>) {
        for fault in faults {
            if self.faults.len() < PROBLEMS_SHOWN_MAX {
                self.faults.push(fault);
            } else {
                self.more += 1;
            }
        }
    }

    fn metadata_text(&self, path: &str) -> &str {
        self.about.pointer(path).and_then(Json::as_str).unwrap_or_default()
    }

    /// Verifies every file of one of the bundle's lists, and that its row count matches the count in the bundle's
    /// sealing audit log entry.
    fn verify_exported_list(
        &mut self,
        zip: &mut ZipReader,
        list: AuditBundleListKind,
        names: &BTreeSet<&str>,
        sample: Option<&RandomSampleSpec>,
    ) {
        let sealed = self.seal.map(|seal| seal.sealed_row_count(list));
        let numbers = sample.zip(sealed).map(|(sample, rows)| sample.draw_row_numbers(rows)).unwrap_or_default();
        let mut drawn: BTreeMap<u32, Option<String>> = numbers.iter().map(|n| (*n, None)).collect();
        let number = |name: &&str| name.strip_prefix(list.as_str())?.strip_prefix('/')?.split('.').next()?.parse().ok();
        let mut there = 0_u32;
        for n in names.iter().filter_map(number).collect::<BTreeSet<u32>>() {
            let (name, proofs) = list.part_file_names(n);
            let (rows, proofs) = (
                read_zip_entry_text_truncated(zip, &name, TEXT_PART_BYTES_MAX),
                read_zip_entry_text_truncated(zip, &proofs, TEXT_PART_BYTES_MAX),
            );
            let checked = check_rows_against_proofs(list, &name, &rows, &proofs);
            there = there.saturating_add(checked.proofs);
            *self.rows.entry(list).or_default() += checked.rows.len();
            for (n, row) in checked.rows {
                drawn.entry(n).and_modify(|text| *text = Some(row.to_owned()));
            }
            for (seq, hash) in checked.entries {
                self.entries.add_entry(seq, hash);
            }
            self.add_discrepancies(checked.faults);
        }
        self.add_discrepancies(sealed.filter(|sealed| *sealed != there).map(|sealed| BundleDiscrepancy::Count {
            list,
            there,
            sealed,
        }));
        self.drawn.extend(numbers.into_iter().map(|n| (list, n, drawn.remove(&n).flatten())));
    }
}

/// Verifies a bundle, and draws the sample if one is requested. `None` if the file is not a bundle.
///
/// # Errors
/// If the file cannot be opened, or a newer program made it.
pub fn verify_bundle(path: &Path, sample: Option<&RandomSampleSpec>) -> Result<Option<BundleReport>> {
    let file = File::open(path).with_context(|| format!("{} cannot be opened", path.display()))?;
    let Ok(mut zip) = ZipArchive::new(BufReader::new(file)) else { return Ok(None) };
    let [seal, about, sums] = [SEAL_FILE, ABOUT_FILE, CHECKSUMS_FILE]
        .map(|name| read_zip_entry_text_truncated(&mut zip, name, TEXT_PART_BYTES_MAX));
    let [sealed, about] = [&seal, &about].map(|text| serde_json::from_str::<Json>(text).unwrap_or_default());
    // Read the format name from both files that state it, so that a bundle is still checked when one of them was
    // altered.
    let formats = [&sealed, &about].map(|part| part.get("format").and_then(Json::as_str).unwrap_or_default());
    if !formats.contains(&BUNDLE_FORMAT) {
        let Some(format) = formats.iter().find(|format| format.starts_with(BUNDLE_FORMAT_PREFIX)) else {
            return Ok(None);
        };
        bail!("the bundle is of the format {format}, this program reads {BUNDLE_FORMAT}: a newer program made it");
    }
    let mut found = BundleReport { seal: check_bundle_seal(&seal, &sums), about, ..BundleReport::default() };
    found.add_discrepancies(
        found.seal.map_or(Some(BundleDiscrepancy::Seal), |seal| (!seal.fits).then_some(BundleDiscrepancy::Sums)),
    );
    let names = list_part_names(&zip);
    let (parts, faults) = verify_checksums(&mut zip, &names, &sums);
    found.parts = parts;
    found.add_discrepancies(faults.into_iter().filter_map(|fault| match fault {
        PartFault::Altered { part } => Some(BundleDiscrepancy::PartAltered(part)),
        PartFault::Missing { part } => Some(BundleDiscrepancy::PartMissing(part)),
        // Ignore directory entries, which zip tools add when they repack a folder.
        PartFault::More { part } => (!part.ends_with('/')).then_some(BundleDiscrepancy::PartAdded(part)),
        _ => None,
    }));
    let names = names.iter().map(String::as_str).collect();
    for list in AuditBundleListKind::ALL {
        found.verify_exported_list(&mut zip, *list, &names, sample);
    }
    Ok(Some(found))
}

/// The differences between a bundle and the county's audit log.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct BundleAuditLogComparison {
    /// Whether the county's audit log contains the entry that vouches for the bundle (its seal).
    pub stands: bool,
    /// The audit log's last sequence number.
    pub last: i64,
    /// The sequence numbers of the first few audit log entries for cash movements that belong in the bundle but are
    /// missing from it.
    pub missing: Vec<i64>,
    /// The first sequence number of each block in which an entry of the bundle differs from the audit log.
    pub other: Vec<i64>,
}

impl BundleAuditLogComparison {
    pub fn is_intact(&self) -> bool {
        self.stands && self.missing.is_empty() && self.other.is_empty()
    }
}

/// Compares a bundle's seal and entries with an exported audit log, and verifies that export too.
pub fn compare_with_audit_log(
    found: &BundleReport,
    reader: impl BufRead,
) -> Result<(AuditLogExportReport, BundleAuditLogComparison)> {
    let books = found.about.get("books").and_then(Json::as_array).into_iter().flatten();
    let books: BTreeSet<&str> = books.filter_map(|book| book.get("id")?.as_str()).collect();
    let days = found.metadata_text("/from")..=found.metadata_text("/until");
    // The audit log position at which the export began. A cash movement entered after it need not be in the bundle.
    let begun = found.about.get("begun_at_entry").and_then(Json::as_i64).unwrap_or(i64::MAX);
    let (mut against, mut entries) = (BundleAuditLogComparison::default(), found.entries.clone());
    let report = verify_export_and_visit_entries(reader, |line| {
        against.last = line.seq;
        against.stands |= found.seal.is_some_and(|seal| seal.seq == line.seq && Some(seal.hash) == line.hash);
        let held = entries.subtract_entry(line.seq, line.hash.unwrap_or(SealHash::GENESIS_HASH));
        let word = |path: &str| line.entry.pointer(path).and_then(Json::as_str).unwrap_or_default();
        let belongs = word("/noun") == EntityKind::Movement.as_str()
            && books.contains(word("/facts/cashbook"))
            && days.contains(&word("/facts/day"));
        if belongs && !held && line.seq <= begun && against.missing.len() < PROBLEMS_SHOWN_MAX {
            against.missing.push(line.seq);
        }
    })?;
    let other = entries
        .blocks
        .iter()
        .filter(|(_, (_, sum))| *sum != 0)
        .map(|(block, _)| block.saturating_mul(ENTRIES_PER_BLOCK));
    against.other = other.take(PROBLEMS_SHOWN_MAX).collect();
    Ok((report, against))
}

/// Formats the findings and the sample.
pub fn format_report(found: &BundleReport, w: &Locale) -> String {
    let mut lines = vec![w.t3(
        "verify-audit",
        "place",
        found.metadata_text("/place"),
        "from",
        found.metadata_text("/from"),
        "until",
        found.metadata_text("/until"),
    )];
    for list in AuditBundleListKind::ALL {
        lines.push(w.t2("verify-audit-rows", "list", w.enum_label(*list), "n", found.rows.get(list).unwrap_or(&0)));
    }
    lines.push(w.t1("verify-dossier-files", "n", found.parts));
    let left_out = found.about.get("papers_left_out").and_then(Json::as_i64).filter(|n| *n > 0);
    lines.extend(left_out.map(|n| w.t1("audit-bundle-left-out", "n", n)));
    lines.extend(
        found.seal.map(|seal| w.t2("verify-dossier-seal", "seq", seal.seq.to_string(), "hash", seal.hash.to_hex())),
    );
    for (list, n, row) in &found.drawn {
        let row = row.clone().unwrap_or_else(|| w.t("verify-audit-drawn-fault"));
        lines.push(w.t3("verify-audit-drawn", "list", w.enum_label(*list), "n", n.to_string(), "row", row));
    }
    lines.extend(found.faults.iter().map(|fault| format_bundle_discrepancy(fault, w)));
    lines.extend((found.more > 0).then(|| w.t1("verify-more", "n", found.more)));
    lines.push(if found.is_intact() { w.t("verify-audit-whole") } else { w.t("verify-altered") });
    // Replace control characters: the texts come from the file, and could otherwise hide a line on the terminal.
    lines.iter().map(|line| line.replace(char::is_control, " ") + "\n").collect()
}

/// Formats the comparison with the audit log.
pub fn format_comparison(found: &BundleReport, against: &BundleAuditLogComparison, w: &Locale) -> String {
    let seq = found.seal.map_or(0, |seal| seal.seq);
    let lines = if against.last < seq {
        vec![w.t1("verify-dossier-record-short", "n", against.last.to_string())]
    } else if !against.stands {
        vec![w.t1("verify-audit-record-none", "seq", seq.to_string())]
    } else if against.is_intact() {
        vec![w.t1("verify-audit-record", "seq", seq.to_string())]
    } else {
        let missing = against.missing.iter().map(|seq| w.t1("verify-audit-record-missing", "seq", seq.to_string()));
        let block = |from: &i64| {
            w.t2(
                "verify-audit-record-other",
                "from",
                from.to_string(),
                "until",
                from.saturating_add(ENTRIES_PER_BLOCK - 1).to_string(),
            )
        };
        missing.chain(against.other.iter().map(block)).collect()
    };
    lines.join("\n") + "\n"
}

fn format_bundle_discrepancy(fault: &BundleDiscrepancy, w: &Locale) -> String {
    let row =
        |key: &str, list: &AuditBundleListKind, n: &u32| w.t2(key, "list", w.enum_label(*list), "n", n.to_string());
    match fault {
        BundleDiscrepancy::Seal => w.t("verify-dossier-fault-seal"),
        BundleDiscrepancy::Sums => w.t("verify-dossier-fault-sums"),
        BundleDiscrepancy::PartAltered(part) => w.t1("verify-dossier-fault-altered", "part", part),
        BundleDiscrepancy::PartMissing(part) => w.t1("verify-dossier-fault-missing", "part", part),
        BundleDiscrepancy::PartAdded(part) => w.t1("verify-dossier-fault-more", "part", part),
        BundleDiscrepancy::RowAltered(list, n) => row("verify-audit-row-altered", list, n),
        BundleDiscrepancy::RowMissing(list, n) => row("verify-audit-row-missing", list, n),
        BundleDiscrepancy::RowAdded(part, line) => {
            w.t2("verify-audit-row-added", "part", part, "line", line.to_string())
        }
        BundleDiscrepancy::RowUnrecorded(list, n, fields) => w.t3(
            "verify-audit-row-unrecorded",
            "list",
            w.enum_label(*list),
            "n",
            n.to_string(),
            "fields",
            fields.join(", "),
        ),
        BundleDiscrepancy::Count { list, there, sealed } => {
            w.t3("verify-audit-count", "list", w.enum_label(*list), "there", there, "sealed", sealed)
        }
    }
}

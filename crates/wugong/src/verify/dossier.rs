//! Verifies a dossier (the archive of one matter) without a database.
//!
//! Given an export of the whole audit log, it also checks that the log contains the chain hash that the dossier states,
//! and that no entry of the matter was left out.

use super::{PROBLEMS_SHOWN_MAX, verify_export_and_visit_entries};
use crate::archive::MANIFEST_NAME;
use anyhow::{Context, Result, bail};
use app::Locale;
use civic::hex::encode_hex;
use civic::record::dossier::{
    ABOUT_FILE, AUDIT_LOG_FILE, CHECKSUMS_FILE, CURRENT_DOSSIER_FORMAT, ENTITIES_FILE, RULES_DIR, SEAL_FILE,
    SUPPORTED_DOSSIER_FORMATS,
};
use civic::record::{EntityKind, ExportedEntry, hash_matter_id};
use civic::token::StrEnum;
use importers::dossier::{DossierProblem, DossierTextFiles, DossierVerificationReport, verify_dossier};
use serde_json::Value as Json;
use sha2::{Digest, Sha256};
use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};
use std::fs::File;
use std::io::{BufRead, BufReader, Read};
use std::path::Path;
use zip::ZipArchive;

/// Maximum size of a text part that is read.
const TEXT_PART_BYTES_MAX: u64 = 512 * 1024 * 1024;

/// The result of verifying a dossier.
#[derive(Clone, Debug, Default)]
pub struct VerifiedDossier {
    /// County, number and title, as stated in the archive.
    pub about: (String, String, String),
    /// Number of parts that match their listed checksum.
    pub parts: usize,
    /// The result of checking the archive's texts.
    pub report: DossierVerificationReport,
    /// The chain hash of each audit log entry in the dossier, by sequence number.
    entries: BTreeMap<i64, String>,
    /// The ids of the matter and of the matters that were merged into it.
    matters: BTreeSet<String>,
}

impl VerifiedDossier {
    pub fn is_intact(&self) -> bool {
        self.report.faults.is_empty()
    }
}

/// Whether a file starts like a zip archive.
pub fn is_zip_archive(path: &Path) -> std::io::Result<bool> {
    let mut first = [0_u8; 2];
    let mut file = File::open(path)?;
    Ok(file.read_exact(&mut first).is_ok() && first == *b"PK")
}

pub(super) type ZipReader = ZipArchive<BufReader<File>>;

/// Reads a text part. An unreadable part gives an empty text; the checksum comparison reports it as altered.
fn read_zip_entry_text(zip: &mut ZipReader, name: &str) -> String {
    read_zip_entry_text_truncated(zip, name, TEXT_PART_BYTES_MAX)
}

/// The names of all parts. An undecodable name becomes "?", and is reported as an added part.
pub(super) fn list_part_names(zip: &ZipReader) -> Vec<String> {
    zip.file_names().map(|name| name.map_or_else(|_| "?".to_owned(), Cow::into_owned)).collect()
}

/// Like `read_text`, truncated after `bytes_max`.
pub(super) fn read_zip_entry_text_truncated(zip: &mut ZipReader, name: &str, bytes_max: u64) -> String {
    let mut bytes = Vec::new();
    let read = zip.by_name(name).map(|part| part.take(bytes_max).read_to_end(&mut bytes));
    if matches!(read, Ok(Ok(_))) { String::from_utf8_lossy(&bytes).into_owned() } else { String::new() }
}

/// Verifies a dossier. Fails if the file is not a dossier or is truncated.
pub fn verify_dossier_file(path: &Path) -> Result<VerifiedDossier> {
    let file = File::open(path).with_context(|| format!("{} cannot be opened", path.display()))?;
    let Ok(mut zip) = ZipArchive::new(BufReader::new(file)) else {
        bail!("{} is cut short or damaged: its end is not there", path.display());
    };
    let names = list_part_names(&zip);
    let has = |name: &str| names.iter().any(|known| known == name);
    if has(MANIFEST_NAME) && !has(SEAL_FILE) {
        bail!("{} looks like a backup and is no dossier; `wugong restore` reads those", path.display());
    }
    if !has(SEAL_FILE) || !has(CHECKSUMS_FILE) {
        bail!("{} is no dossier of this program", path.display());
    }
    let seal = read_zip_entry_text(&mut zip, SEAL_FILE);
    let format = serde_json::from_str::<Json>(&seal).ok();
    let format =
        format.as_ref().and_then(|seal| seal.get("format")).and_then(Json::as_str).unwrap_or(CURRENT_DOSSIER_FORMAT);
    if !SUPPORTED_DOSSIER_FORMATS.contains(&format)
        && format.strip_prefix("wugong.dossier.").is_some_and(|n| n.parse::<u32>().is_ok())
    {
        bail!(
            "the dossier is of the format {format}, this program reads {CURRENT_DOSSIER_FORMAT}: a newer program made it"
        );
    }
    let packs = names.iter().filter(|name| name.starts_with(RULES_DIR));
    let rules = packs.map(|name| (name.clone(), read_zip_entry_text(&mut zip, name))).collect();
    let parts = DossierTextFiles {
        seal,
        sums: read_zip_entry_text(&mut zip, CHECKSUMS_FILE),
        about: read_zip_entry_text(&mut zip, ABOUT_FILE),
        record: read_zip_entry_text(&mut zip, AUDIT_LOG_FILE),
        things: read_zip_entry_text(&mut zip, ENTITIES_FILE),
        rules,
    };
    let mut report = verify_dossier(&parts);
    let (whole, faults) = verify_checksums(&mut zip, &names, &parts.sums);
    // List altered parts before the differences inside them.
    report.faults.splice(0..0, faults);
    let about: Json = serde_json::from_str(&parts.about).unwrap_or_default();
    let said = |of: &str, name: &str| {
        let value = about.get(of).and_then(|of| of.get(name)).and_then(Json::as_str);
        value.unwrap_or_default().to_owned()
    };
    let mut found = VerifiedDossier {
        about: (said("county", "name"), said("matter", "number"), said("matter", "title")),
        parts: whole,
        report,
        ..VerifiedDossier::default()
    };
    for line in parts.record.lines().filter_map(|line| ExportedEntry::from_json(&serde_json::from_str(line).ok()?)) {
        let word = |name: &str| line.entry.get(name).and_then(Json::as_str).unwrap_or_default().to_owned();
        if word("noun") == EntityKind::Matter.as_str() {
            found.matters.insert(word("noun_id"));
        }
        found.entries.insert(line.seq, line.hash.map(|hash| hash.to_hex()).unwrap_or_default());
    }
    Ok(found)
}

/// Compares every part with the checksum list. Returns the number of matching parts, and the problems found.
pub(super) fn verify_checksums(zip: &mut ZipReader, names: &[String], sums: &str) -> (usize, Vec<DossierProblem>) {
    let listed: BTreeMap<&str, &str> =
        sums.lines().filter_map(|line| line.split_once("  ")).map(|(d, n)| (n, d)).collect();
    let (mut whole, mut faults) = (0, Vec::new());
    for (name, digest) in &listed {
        let part = (*name).to_owned();
        let Ok(mut found) = zip.by_name(name) else {
            let there = names.iter().any(|known| known == name);
            faults.push(if there { DossierProblem::Altered { part } } else { DossierProblem::Missing { part } });
            continue;
        };
        let mut hash = Sha256::new();
        let read = std::io::copy(&mut found, &mut HashWriter(&mut hash));
        if read.is_ok() && encode_hex(&hash.finalize()) == *digest {
            whole += 1;
        } else {
            faults.push(DossierProblem::Altered { part });
        }
    }
    let more = names
        .iter()
        .filter(|name| !listed.contains_key(name.as_str()) && ![SEAL_FILE, CHECKSUMS_FILE].contains(&name.as_str()));
    faults.extend(more.map(|name| DossierProblem::More { part: name.clone() }));
    (whole, faults)
}

/// Feeds bytes to a digest.
struct HashWriter<'h>(&'h mut Sha256);
impl std::io::Write for HashWriter<'_> {
    fn write(&mut self, bytes: &[u8]) -> std::io::Result<usize> {
        self.0.update(bytes);
        Ok(bytes.len())
    }
    fn flush(&mut self) -> std::io::Result<()> {
        Ok(())
    }
}

/// The result of comparing a dossier with the whole audit log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DossierAuditLogComparison {
    /// The audit log contains the dossier's chain hash, and the dossier has every earlier entry of the matter.
    Same {
        /// The sequence number of the audit log entry with the dossier's chain hash.
        seq: i64,
    },
    /// The audit log has a different chain hash than the dossier at this sequence number.
    None { seq: i64 },
    /// The audit log ends before the entry that the dossier refers to.
    Short {
        /// The log's last sequence number.
        last: i64,
    },
    /// Entries that differ, and entries of the matter that the dossier lacks.
    Differs {
        /// Sequence numbers at which the dossier and the audit log have different chain hashes.
        other: Vec<i64>,
        /// Sequence numbers that the dossier lacks.
        missing: Vec<i64>,
    },
}

/// Compares a dossier with an export of the whole audit log, and verifies that export too.
pub fn compare_with_audit_log(
    found: &VerifiedDossier,
    reader: impl BufRead,
) -> Result<(super::AuditLogExportReport, DossierAuditLogComparison)> {
    let (seq, hash) = found.report.seal.clone().unwrap_or_default();
    let (mut stands, mut last) = (false, 0);
    let (mut other, mut missing) = (Vec::new(), Vec::new());
    let report = verify_export_and_visit_entries(reader, |line| {
        last = line.seq;
        let own = line.hash.map(|hash| hash.to_hex()).unwrap_or_default();
        stands |= line.seq == seq && own == hash;
        if line.seq >= seq {
            return;
        }
        match found.entries.get(&line.seq) {
            Some(known) if *known != own => other.push(line.seq),
            Some(_) => {}
            None => {
                let matters = line.entry.get("matters").and_then(Json::as_array);
                let ours = |id: &Json| id.as_str().is_some_and(|id| found.matters.contains(id));
                let count = line.mark.is_some_and(|mark| found.matters.iter().any(|id| hash_matter_id(id) == mark));
                if count || matters.is_some_and(|matters| matters.iter().any(ours)) {
                    missing.push(line.seq);
                }
            }
        }
    })?;
    let against = if last < seq {
        DossierAuditLogComparison::Short { last }
    } else if !stands {
        DossierAuditLogComparison::None { seq }
    } else if other.is_empty() && missing.is_empty() {
        DossierAuditLogComparison::Same { seq }
    } else {
        DossierAuditLogComparison::Differs { other, missing }
    };
    Ok((report, against))
}

pub fn format_report(found: &VerifiedDossier, w: &Locale) -> String {
    let (county, number, title) = &found.about;
    let report = &found.report;
    let mut lines = vec![
        w.t3("verify-dossier", "county", county, "number", number, "title", title),
        w.t1("verify-dossier-entries", "n", report.entries),
        w.t2("verify-dossier-texts", "n", report.texts, "kept", report.withheld),
        w.t1("verify-dossier-facts", "n", report.facts),
        w.t1("verify-dossier-results", "n", report.results),
        w.t1("verify-dossier-files", "n", found.parts),
    ];
    if report.entries_withheld > 0 {
        lines.push(w.t1("verify-withheld", "n", report.entries_withheld));
    }
    if let Some((seq, hash)) = &report.seal {
        // Passed as a string, so that the sequence number gets no thousands separator.
        lines.push(w.t2("verify-dossier-seal", "seq", seq.to_string(), "hash", hash));
    }
    lines.extend(report.faults.iter().take(PROBLEMS_SHOWN_MAX).map(|fault| format_dossier_problem(fault, w)));
    if report.faults.len() > PROBLEMS_SHOWN_MAX {
        lines.push(w.t1("verify-more", "n", report.faults.len() - PROBLEMS_SHOWN_MAX));
    }
    lines.push(if found.is_intact() { w.t("verify-dossier-whole") } else { w.t("verify-altered") });
    lines.join("\n") + "\n"
}

pub fn format_comparison(found: &VerifiedDossier, against: &DossierAuditLogComparison, w: &Locale) -> String {
    let lines = match against {
        DossierAuditLogComparison::Same { seq } => {
            vec![w.t2("verify-dossier-record", "seq", seq.to_string(), "n", found.entries.len())]
        }
        DossierAuditLogComparison::None { seq } => vec![w.t1("verify-dossier-record-none", "seq", seq.to_string())],
        DossierAuditLogComparison::Short { last } => vec![w.t1("verify-dossier-record-short", "n", last.to_string())],
        DossierAuditLogComparison::Differs { other, missing } => {
            let say = |key: &str, seq: &i64| w.t1(key, "seq", seq.to_string());
            let other = other.iter().map(|seq| say("verify-dossier-record-entry", seq));
            other
                .chain(missing.iter().map(|seq| say("verify-dossier-record-missing", seq)))
                .take(PROBLEMS_SHOWN_MAX)
                .collect()
        }
    };
    lines.join("\n") + "\n"
}

fn format_dossier_problem(fault: &DossierProblem, w: &Locale) -> String {
    // A field without a translation is shown by its name in the audit log.
    let field = |field: &str| w.try_translate(&format!("fact-{field}")).unwrap_or_else(|| field.to_owned());
    let of = |key: &str, noun: EntityKind, id: &uuid::Uuid, more: &[(&str, &str)]| {
        let mut values = vec![("noun", w.enum_label(noun).into()), ("id", id.to_string().into())];
        values.extend(more.iter().map(|(name, value)| (*name, (*value).into())));
        w.translate_with_args(key, &values)
    };
    match fault {
        DossierProblem::Seal => w.t("verify-dossier-fault-seal"),
        DossierProblem::Sums => w.t("verify-dossier-fault-sums"),
        DossierProblem::Altered { part } => w.t1("verify-dossier-fault-altered", "part", part),
        DossierProblem::Missing { part } => w.t1("verify-dossier-fault-missing", "part", part),
        DossierProblem::More { part } => w.t1("verify-dossier-fault-more", "part", part),
        DossierProblem::Unreadable { part, line } => {
            w.t2("verify-dossier-fault-unreadable", "part", *part, "line", line.to_string())
        }
        DossierProblem::Entry { seq, noun } => {
            let noun = noun.map_or_else(|| "?".to_owned(), |noun| w.enum_label(noun));
            w.t2("verify-dossier-fault-entry", "seq", seq.to_string(), "noun", noun)
        }
        DossierProblem::Entries { there, sealed } => {
            w.t2("verify-dossier-fault-entries", "there", there.to_string(), "sealed", sealed.to_string())
        }
        DossierProblem::Text { noun, id, field: name, begins } => {
            of("verify-dossier-fault-text", *noun, id, &[("field", &field(name)), ("begins", begins)])
        }
        DossierProblem::Fact { noun, id, field: name, there, sealed } => {
            let more = [("field", field(name)), ("there", there.clone()), ("sealed", sealed.clone())];
            of("verify-dossier-fault-fact", *noun, id, &more.each_ref().map(|(name, value)| (*name, value.as_str())))
        }
        DossierProblem::Gone { noun, id } => of("verify-dossier-fault-gone", *noun, id, &[]),
        DossierProblem::Stray { noun, id } => of("verify-dossier-fault-stray", *noun, id, &[]),
        DossierProblem::Rule { rule } => w.t1("verify-dossier-fault-rule", "rule", rule),
        DossierProblem::Result { noun, id, field: name, there, follows } => {
            let more = [("field", field(name)), ("there", there.clone()), ("follows", follows.clone())];
            of("verify-dossier-fault-result", *noun, id, &more.each_ref().map(|(name, value)| (*name, value.as_str())))
        }
        DossierProblem::File { id } => w.t1("verify-dossier-fault-file", "id", id),
    }
}

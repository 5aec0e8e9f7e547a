//! Verifies the audit log: in the database row by row, or as an exported file without a database.

pub mod audit_bundle;
pub mod command;
pub mod dossier;
pub mod log;
pub mod proof;

use anyhow::{Context, Result, bail};
use app::Locale;
use civic::record::anchor::OldAuditLogDigest;
use civic::record::{EntityKind, ExportedEntry, SealHash, SealScheme, hash_matter_id};
use civic::token::StrEnum;
use serde_json::Value as Json;
use std::collections::BTreeSet;
use std::io::BufRead;
use store::record::export::{CURRENT_EXPORT_FORMAT, SUPPORTED_EXPORT_FORMATS};
use store::record::verify::{VerifyProblem, VerifyReport};

/// The result of verifying an exported audit log.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct AuditLogExportReport {
    /// The number of entries whose chain hash follows from that of the previous entry.
    pub sealed: i64,
    /// The number of entries whose content is withheld, so that the file gives only their hash.
    pub withheld: i64,
    /// How many of the withheld entries are vote counts. An export of a whole county has none.
    pub counts_withheld: usize,
    /// The sequence numbers of vote counts that are withheld although their matter is shown in the file. The program
    /// never writes such a file, so they indicate tampering.
    pub hidden: Vec<i64>,
    /// The last seal (chain hash) in the file.
    pub head: Option<String>,
    /// Sequence numbers of entries that are missing, or whose chain hash does not follow from the previous one.
    pub broken: Vec<i64>,
    /// Whether the entry count or last chain hash in the file's header line differs from what the file holds.
    pub cut: bool,
}

impl AuditLogExportReport {
    pub fn is_intact(&self) -> bool {
        self.broken.is_empty() && self.hidden.is_empty() && !self.cut
    }
}

/// Maximum number of problems listed; the rest are only counted.
const PROBLEMS_SHOWN_MAX: usize = 200;

/// Verifies an exported audit log line by line, in little memory. Errors name the malformed line.
#[doc(hidden)]
pub fn verify_audit_log_export(reader: impl BufRead) -> Result<AuditLogExportReport> {
    verify_export_and_visit_entries(reader, |_| {})
}

/// Like `verify_audit_log_export`, and passes every entry to `seen`.
fn verify_export_and_visit_entries(
    reader: impl BufRead,
    mut seen: impl FnMut(&ExportedEntry),
) -> Result<AuditLogExportReport> {
    let mut lines = reader.lines();
    let first = lines.next().with_context(|| installation::sentence!("command-verify-empty"))??;
    let first: Json =
        serde_json::from_str(&first).ok().with_context(|| installation::sentence!("command-verify-no-record"))?;
    if !first.get("format").and_then(Json::as_str).is_some_and(|format| SUPPORTED_EXPORT_FORMATS.contains(&format)) {
        bail!(
            "line 1 does not say `{CURRENT_EXPORT_FORMAT}`: this is no file of the record, or one of another program"
        );
    }
    let mut report = AuditLogExportReport::default();
    let (mut before, mut seq) = (SealHash::GENESIS_HASH, 0);
    let mut withheld = WithheldEntryChecker::default();
    let progress = crate::progress::ProgressLine::start_counter("Verifying entries", None);
    for (at, line) in lines.enumerate() {
        progress.increment_counter();
        let place = at.saturating_add(2);
        let line: Json = serde_json::from_str(&line?).with_context(|| format!("line {place} is no JSON"))?;
        let line = ExportedEntry::from_json(&line).with_context(|| format!("line {place} holds no entry"))?;
        if line.seq != seq + 1 {
            report.broken.push(seq + 1);
        }
        seq = line.seq;
        let expected = line.expected_seal(before);
        report.withheld += i64::from(line.is_withheld());
        if withheld.check_next_entry(&line) && expected.is_some() && expected == line.hash {
            report.sealed += 1;
        } else {
            report.broken.push(seq);
        }
        // Continue from the chain hash stated in the file, so that one edit is reported once and not for every later
        // entry.
        before = line.hash.or(expected).unwrap_or(before);
        seen(&line);
    }
    withheld.finish(&mut report);
    report.head = (seq > 0).then(|| before.to_hex());
    let promised = first.get("head").and_then(Json::as_str).unwrap_or_default();
    report.cut = first.get("count").and_then(Json::as_i64) != Some(seq)
        || promised != report.head.as_deref().unwrap_or_default();
    Ok(report)
}

/// Checks that withheld (digest-only) entries hide neither a cut in the hash chain nor a vote count.
#[derive(Default)]
struct WithheldEntryChecker {
    anchor: OldAuditLogDigest,
    /// The sequence number of the first withheld entry of the old hash format that is not yet covered by an anchor, a
    /// later entry that vouches for the old hashes.
    loose: Option<i64>,
    /// The digests (marks) that identify the matters shown in the file.
    matters: BTreeSet<[u8; 32]>,
    /// The sequence number and the matter's digest (mark) of each withheld vote count.
    counts: Vec<(i64, SealHash)>,
}

impl WithheldEntryChecker {
    /// Processes the next audit log entry. Returns `false` for an anchor entry whose summary of the earlier old-format
    /// hashes does not match them.
    fn check_next_entry(&mut self, line: &ExportedEntry) -> bool {
        if line.is_withheld() {
            self.counts.extend(line.mark.map(|mark| (line.seq, mark)));
        } else if let Some([Json::String(matter)]) =
            line.entry.get("matters").and_then(Json::as_array).map(Vec::as_slice)
        {
            self.matters.insert(hash_matter_id(matter).0);
        }
        if line.kind != Some(SealScheme::OfDigest) {
            self.anchor.add_seal(line.hash, line.mark);
            self.loose = self.loose.or(line.is_withheld().then_some(line.seq));
        } else if line.entry.get("noun").and_then(Json::as_str) == Some(EntityKind::Anchor.as_str()) {
            self.loose = None;
            return self.anchor.matches_entry(&line.entry);
        }
        true
    }

    fn finish(self, report: &mut AuditLogExportReport) {
        report.broken.extend(self.loose);
        report.counts_withheld = self.counts.len();
        report.hidden =
            self.counts.iter().filter(|(_, mark)| self.matters.contains(&mark.0)).map(|(seq, _)| *seq).collect();
    }
}

/// Formats the result for an exported file.
pub fn format_file_report(report: &AuditLogExportReport, more: &log::Findings, w: &Locale) -> String {
    let mut lines = vec![w.t1("verify-sealed", "n", report.sealed)];
    if let Some(head) = &report.head {
        lines.push(w.t2("verify-head", "n", report.sealed, "hash", head.as_str()));
    }
    if report.withheld > 0 {
        lines.push(w.t1("verify-withheld", "n", report.withheld));
    }
    if report.counts_withheld > 0 {
        lines.push(w.t1("verify-withheld-counts", "n", report.counts_withheld));
    }
    lines.extend(report.hidden.iter().take(PROBLEMS_SHOWN_MAX).map(|seq| w.t1("verify-hidden-count", "seq", *seq)));
    for seq in report.broken.iter().take(PROBLEMS_SHOWN_MAX) {
        lines.push(w.t1("verify-chain", "seq", *seq));
    }
    if report.cut {
        lines.push(w.t("verify-cut"));
    }
    lines.extend_from_slice(&more.lines);
    lines.push(if report.is_intact() && !more.has_fault { w.t("verify-file-whole") } else { w.t("verify-altered") });
    lines.join("\n") + "\n"
}

/// Formats the result for a database: each altered row with entity type, id, fields and entry.
pub fn format_database_report(county: &str, report: &VerifyReport, more: &log::Findings, w: &Locale) -> String {
    let mut lines = vec![w.t1("verify-county", "name", county), w.t1("verify-sealed", "n", report.sealed)];
    if report.cleared > 0 {
        lines.push(w.t1("verify-cleared", "n", report.cleared));
    }
    if report.waiting > 0 {
        lines.push(w.t1("verify-waiting", "n", report.waiting));
    }
    lines.push(w.t1("verify-rows", "n", report.rows));
    lines.extend(report.lacks_secret.then(|| w.t("verify-lacks-secret")));
    if let Some(head) = &report.head {
        lines.push(w.t2("verify-head", "n", report.sealed, "hash", head.as_str()));
    }
    for problem in report.problems.iter().take(PROBLEMS_SHOWN_MAX) {
        lines.push(format_problem(problem, w));
    }
    if report.problems.len() > PROBLEMS_SHOWN_MAX {
        lines.push(w.t1("verify-more", "n", report.problems.len() - PROBLEMS_SHOWN_MAX));
    }
    lines.extend_from_slice(&more.lines);
    lines.push(if report.problems.is_empty() && !more.has_fault { w.t("verify-whole") } else { w.t("verify-altered") });
    lines.join("\n") + "\n"
}

fn format_problem(problem: &VerifyProblem, w: &Locale) -> String {
    let named = |key: &str, noun: &str, id: &uuid::Uuid| {
        w.translate_with_args(key, &[("noun", noun.into()), ("id", id.to_string().into())])
    };
    match problem {
        VerifyProblem::Chain { seq } => w.t1("verify-chain", "seq", *seq),
        VerifyProblem::Gap { seq } => w.t1("verify-gap", "seq", *seq),
        VerifyProblem::Altered { noun, id, entry, fields } => w.translate_with_args(
            "verify-row",
            &[
                ("noun", w.enum_label(*noun).into()),
                ("id", id.to_string().into()),
                ("fields", fields.join(", ").into()),
                ("entry", entry.to_string().into()),
            ],
        ),
        VerifyProblem::Index { table, id } => w.t2("verify-index", "table", *table, "id", id.to_string()),
        VerifyProblem::Gone { noun, id } => named("verify-gone", &w.enum_label(*noun), id),
        VerifyProblem::Unrecorded { noun, id } => named("verify-unrecorded", &w.enum_label(*noun), id),
        VerifyProblem::Unreadable { table, column, id } => {
            w.t3("verify-unreadable", "table", *table, "column", column.as_str(), "id", id.to_string())
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use civic::record::compute_seal;

    /// A file of three entries, sealed as the database seals them.
    fn sample() -> Vec<String> {
        let mut lines = vec![String::new()];
        let mut before = SealHash::GENESIS_HASH;
        for seq in 1..=3_i64 {
            let entry = format!("{{\"at\":{seq},\"facts\":{{\"votes\":{}}},\"verb\":\"count\"}}", 30 + seq);
            before = compute_seal(SealScheme::Sha256, before, seq, 1, &entry, None);
            let hash = before.to_hex();
            lines.push(format!(
                "{{\"entry\":{entry},\"hash\":\"{hash}\",\"hash_kind\":\"sha256\",\"seq\":{seq},\"turn\":1}}"
            ));
        }
        lines[0] =
            store::record::export::format_header_line(uuid::Uuid::nil(), Some((3, before))).trim_end().to_owned();
        lines
    }
    fn check(lines: &[String]) -> AuditLogExportReport {
        verify_audit_log_export(lines.join("\n").as_bytes()).unwrap()
    }

    #[test]
    fn a_whole_file_is_whole() {
        let report = check(&sample());
        assert!(report.is_intact() && report.sealed == 3 && report.head.is_some(), "{report:?}");
    }

    #[test]
    fn an_edit_is_named_once() {
        let mut lines = sample();
        lines[2] = lines[2].replace("\"votes\":32", "\"votes\":33");
        assert_eq!(check(&lines), AuditLogExportReport { sealed: 2, broken: vec![2], cut: false, ..check(&sample()) });
    }

    #[test]
    fn an_entry_taken_out_put_in_or_cut_off_is_noticed() {
        let mut lines = sample();
        lines.remove(2);
        assert_eq!(check(&lines).broken, [2, 3]);
        let mut lines = sample();
        lines.insert(2, lines[2].clone());
        assert!(!check(&lines).is_intact());
        let mut lines = sample();
        lines.truncate(3);
        assert!(check(&lines).cut && check(&lines).broken.is_empty());
        let mut lines = sample();
        lines[1] = lines[1].replace("\"turn\":1", "\"turn\":2");
        assert_eq!(check(&lines).broken, [1]);
    }

    #[test]
    fn what_is_no_record_is_refused_with_its_line() {
        for (text, says) in [("", "empty"), ("x", "line 1"), ("{\"format\":\"y\"}", "line 1")] {
            assert!(verify_audit_log_export(text.as_bytes()).unwrap_err().to_string().contains(says), "{text}");
        }
        let mut lines = sample();
        lines[2] = "x".into();
        assert!(verify_audit_log_export(lines.join("\n").as_bytes()).unwrap_err().to_string().contains("line 3"));
    }
}

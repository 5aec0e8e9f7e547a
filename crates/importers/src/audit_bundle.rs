//! Verifies the files of an audit bundle, one part at a time.

use civic::cash::audit_bundle::{AuditBundleListKind, BUNDLE_FORMAT};
use civic::hex::encode_hex;
use civic::record::{EntityKind, ExportedEntry, SealHash};
use civic::token::StrEnum;
use serde_json::{Value as Json, json};
use sha2::{Digest, Sha256};
use std::collections::BTreeMap;

/// A mismatch between an audit bundle's files and the audit log entry that recorded the bundle.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum BundleDiscrepancy {
    /// `seal.json` holds no valid bundle entry.
    Seal,
    /// The digest of `SHA256SUMS` differs from the one in the bundle's audit log entry.
    Sums,
    /// The digest of this file in the archive differs from the one in `SHA256SUMS`.
    PartAltered(String),
    /// A file listed in `SHA256SUMS` is missing from the archive.
    PartMissing(String),
    /// A file in the archive is not listed in `SHA256SUMS`.
    PartAdded(String),
    /// The row with this number does not match the digest in its proof.
    RowAltered(AuditBundleListKind, u32),
    /// The row with this number is missing.
    RowMissing(AuditBundleListKind, u32),
    /// The line with this 1-based number in the named part has no proof, or duplicates another line.
    RowAdded(String, usize),
    /// The row disagrees with its audit log entry in these fields. It was changed in the database, or together with its
    /// proof.
    RowUnrecorded(AuditBundleListKind, u32, Vec<String>),
    /// The number of row proofs in a list differs from the row count in the bundle's audit log entry.
    Count { list: AuditBundleListKind, there: u32, sealed: u32 },
}

/// The audit log entry that records a bundle's digest and row counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BundleSeal {
    /// The entry's sequence number in the county's audit log.
    pub seq: i64,
    pub hash: SealHash,
    /// Whether the digest in the audit log entry matches the archive's `SHA256SUMS`.
    pub fits: bool,
    movements: u32,
    bills: u32,
}

impl BundleSeal {
    /// The number of rows in `list` according to the bundle's audit log entry.
    pub const fn sealed_row_count(&self, list: AuditBundleListKind) -> u32 {
        match list {
            AuditBundleListKind::Journal => self.movements,
            AuditBundleListKind::Bills => self.bills,
        }
    }
}

/// Parses an exported audit log entry and returns it with its hash; `None` if the recomputed hash differs from the
/// stated one.
fn parse_and_verify_audit_entry(line: Option<&Json>) -> Option<(ExportedEntry, SealHash)> {
    let line = ExportedEntry::from_json(line?).filter(|line| !line.is_withheld())?;
    let hash = line.expected_seal(line.before?).filter(|hash| Some(*hash) == line.hash)?;
    Some((line, hash))
}

/// Reads `seal.json` and compares it with the text of `SHA256SUMS`. `None` if the seal itself was altered.
pub fn check_bundle_seal(seal: &str, sums: &str) -> Option<BundleSeal> {
    let seal: Json = serde_json::from_str(seal).ok()?;
    let (line, hash) = parse_and_verify_audit_entry(seal.get("entry"))?;
    let word = |path: &str| line.entry.pointer(path).and_then(Json::as_str);
    let count = |path: &str| u32::try_from(line.entry.pointer(path)?.as_u64()?).ok();
    if seal.get("format")?.as_str()? != BUNDLE_FORMAT || word("/noun")? != EntityKind::AuditBundle.as_str() {
        return None;
    }
    let fits = word("/facts/sums")? == sha256_hex(sums);
    Some(BundleSeal { seq: line.seq, hash, fits, movements: count("/facts/movements")?, bills: count("/facts/bills")? })
}

fn sha256_hex(text: &str) -> String {
    encode_hex(&Sha256::digest(text))
}

/// Formats the proof of row `n`, without a line ending. `entry` is a self-contained line of the audit log. `differs`
/// names the fields in which the database row disagreed with that entry.
pub fn format_row_proof(n: u32, row: &str, entry: &str, differs: &[String]) -> String {
    let differs = if differs.is_empty() { String::new() } else { format!("\"differs\":{},", json!(differs)) };
    format!("{{{differs}\"n\":{n},\"record\":{entry},\"row\":\"{}\"}}", sha256_hex(row))
}

/// The result of verifying one CSV file of an audit bundle against its proofs.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PartFileCheckResult<'t> {
    /// The number of proofs.
    pub proofs: u32,
    /// The valid rows, with their numbers.
    pub rows: Vec<(u32, &'t str)>,
    /// Sequence number and hash of each valid audit log entry.
    pub entries: Vec<(i64, SealHash)>,
    pub faults: Vec<BundleDiscrepancy>,
}

/// Checks each row of the part `name` against its proof and its audit log entry.
pub fn check_rows_against_proofs<'t>(
    list: AuditBundleListKind,
    name: &str,
    rows: &'t str,
    proofs: &str,
) -> PartFileCheckResult<'t> {
    let numbered = |line: &str| {
        let proof: Json = serde_json::from_str(line).ok()?;
        Some((u32::try_from(proof.get("n")?.as_u64()?).ok()?, proof))
    };
    let proofs: BTreeMap<u32, Json> = proofs.lines().filter_map(numbered).collect();
    let mut checked = PartFileCheckResult {
        proofs: u32::try_from(proofs.len()).unwrap_or(u32::MAX),
        ..PartFileCheckResult::default()
    };
    // Maps each row number to the lines that carry it.
    let mut claims: BTreeMap<u32, Vec<(usize, &str)>> = BTreeMap::new();
    for (at, row) in (1..).zip(rows.lines()).skip(1) {
        let n = parse_csv_row(row).first().and_then(|n| n.parse().ok()).filter(|n| proofs.contains_key(n));
        match n {
            Some(n) => claims.entry(n).or_default().push((at, row)),
            None => checked.faults.push(BundleDiscrepancy::RowAdded(name.to_owned(), at)),
        }
    }
    for (n, proof) in &proofs {
        let entry = parse_and_verify_audit_entry(proof.get("record"));
        checked.entries.extend(entry.as_ref().map(|(line, hash)| (line.seq, *hash)));
        let mut lines = claims.remove(n).unwrap_or_default();
        let sealed = proof.get("row").and_then(Json::as_str).unwrap_or_default();
        match lines.iter().position(|(_, row)| sha256_hex(row) == sealed) {
            Some(at) => {
                let (_, row) = lines.remove(at);
                let fields = list_differing_fields(list, row, proof, entry.as_ref().map(|(line, _)| line));
                if fields.is_empty() {
                    checked.rows.push((*n, row));
                } else {
                    checked.faults.push(BundleDiscrepancy::RowUnrecorded(list, *n, fields));
                }
            }
            None if lines.is_empty() => checked.faults.push(BundleDiscrepancy::RowMissing(list, *n)),
            None => {
                lines.remove(0);
                checked.faults.push(BundleDiscrepancy::RowAltered(list, *n));
            }
        }
        checked.faults.extend(lines.into_iter().map(|(at, _)| BundleDiscrepancy::RowAdded(name.to_owned(), at)));
    }
    checked
}

fn parse_csv_row(row: &str) -> Vec<String> {
    table::Records::new(row, ',').row().ok().flatten().map(|row| row.cells).unwrap_or_default()
}

/// Lists the fields in which a CSV row disagrees with its audit log entry. A row begins with number, id, day and
/// amount.
fn list_differing_fields(
    list: AuditBundleListKind,
    row: &str,
    proof: &Json,
    line: Option<&ExportedEntry>,
) -> Vec<String> {
    let Some(line) = line else { return vec!["entry".to_owned()] };
    let noted = proof.get("differs").and_then(Json::as_array).into_iter().flatten();
    let mut fields: Vec<String> = noted.filter_map(Json::as_str).map(str::to_owned).collect();
    let (cells, (day, amount)) = (parse_csv_row(row), list.day_and_amount_audit_fields());
    let cell = |at: usize| cells.get(at).map_or("", String::as_str);
    let fact = |name: &str| line.entry.get("facts")?.get(name);
    let agree = [
        ("id", line.entry.get("noun_id").and_then(Json::as_str) == Some(cell(1))),
        (day, fact(day).and_then(Json::as_str) == Some(cell(2))),
        (amount, fact(amount).and_then(Json::as_i64).is_some_and(|fen| table::money(cell(3), "") == Ok(fen))),
    ];
    fields.extend(agree.into_iter().filter(|(_, same)| !same).map(|(name, _)| name.to_owned()));
    fields.sort_unstable();
    fields.dedup();
    fields
}

#[cfg(test)]
mod tests {
    use super::*;
    use civic::record::{SealScheme, compute_seal};

    fn row(n: u32, yuan: u32) -> String {
        format!("{n},id-{n},2026-04-12,{yuan},\"沙,石\"")
    }

    /// The proof of a row whose entry says 100 yuan.
    fn proved(n: u32, row: &str) -> String {
        let (day, amount) = AuditBundleListKind::Journal.day_and_amount_audit_fields();
        let entry = json!({ "facts": { day: "2026-04-12", amount: 10_000 }, "noun_id": format!("id-{n}") });
        let hash =
            compute_seal(SealScheme::OfDigest, SealHash::GENESIS_HASH, n.into(), 1, &entry.to_string(), None).to_hex();
        let before = SealHash::GENESIS_HASH.to_hex();
        let line = json!({ "before": before, "entry": entry, "hash": hash, "hash_kind": "sha256_digest", "seq": n, "turn": 1 });
        format_row_proof(n, row, &line.to_string(), &[])
    }

    fn faults(rows: &[String], proofs: &[String]) -> Vec<BundleDiscrepancy> {
        check_rows_against_proofs(
            AuditBundleListKind::Journal,
            "a.csv",
            &format!("head\n{}\n", rows.join("\n")),
            &proofs.join("\n"),
        )
        .faults
    }

    #[test]
    fn each_altered_missing_and_added_row_is_named_once() {
        let proofs: Vec<String> = (1..=4).map(|n| proved(n, &row(n, 100))).collect();
        assert_eq!(faults(&[1, 2, 3, 4].map(|n| row(n, 100)), &proofs), []);
        let rows = [row(1, 101), row(3, 7), row(3, 100), row(9, 100), row(4, 100)];
        let added = |line| BundleDiscrepancy::RowAdded("a.csv".to_owned(), line);
        let expected = [
            added(5),
            BundleDiscrepancy::RowAltered(AuditBundleListKind::Journal, 1),
            BundleDiscrepancy::RowMissing(AuditBundleListKind::Journal, 2),
            added(3),
        ];
        assert_eq!(faults(&rows, &proofs), expected);
    }

    #[test]
    fn a_row_that_is_changed_with_its_proof_disagrees_with_its_entry() {
        let (changed, amount) = (row(1, 900), AuditBundleListKind::Journal.day_and_amount_audit_fields().1);
        let proof = proved(1, &changed);
        let unrecorded =
            |field: &str| [BundleDiscrepancy::RowUnrecorded(AuditBundleListKind::Journal, 1, vec![field.to_owned()])];
        let rows = [changed];
        assert_eq!(faults(&rows, std::slice::from_ref(&proof)), unrecorded(amount));
        assert_eq!(faults(&rows, &[proof.replace(":10000", ":90000")]), unrecorded("entry"));
    }
}

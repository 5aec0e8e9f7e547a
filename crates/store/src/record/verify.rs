//! Verifies the audit log: its hash chain, and each entity's row against its last entry.
//!
//! The report counts the chained and not yet chained entries, and names the row and field of any altered data.

use super::entry::{StoredEntry, find_last_entry};
use super::salts;
use crate::entity::text::EntitySqlStatements;
use crate::entity::{self, Entity, SaltLookup};
use crate::people::county;
use crate::{Db, Error, FromRow, Result, RowReader, Tx, args, sql};
use civic::id::{CountyId, MatterId};
use civic::record::anchor::OldAuditLogDigest;
use civic::record::{
    AuditEntry, AuditFields, AuditVerb, Auditable, DossierTextVisibility, EntityKind, SealHash, entry_digest,
};
use civic::token::StrEnum;
use serde_json::{Map, Value as Json};
use std::collections::BTreeMap;
use uuid::Uuid;

/// Number of entries read per transaction.
const VERIFY_BATCH_ENTRIES: u16 = 500;

/// An inconsistency found by verification.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum VerifyProblem {
    /// The chain hash does not follow from the entry and the previous hash: an entry was edited, removed or inserted.
    Chain { seq: i64 },
    /// A sequence number is missing, or the stored head of the chain does not point at the last entry.
    Gap {
        /// The expected sequence number.
        seq: i64,
    },
    /// A row differs from its last audit log entry.
    Altered {
        noun: EntityKind,
        id: Uuid,
        /// The id of the row's last entry.
        entry: Uuid,
        /// The fields that differ.
        fields: Vec<String>,
    },
    /// An entry or a row holds a value that the program itself could not have written.
    Unreadable { table: &'static str, column: String, id: Uuid },
    /// A derived row (search index, pending tasks, cached balances or cached counts) is missing or does not match its
    /// entity.
    Index {
        table: &'static str,
        /// The entity's id, or the place's id for a count.
        id: Uuid,
    },
    /// A row has audit log entries but is missing from its table.
    Gone { noun: EntityKind, id: Uuid },
    /// A row has no audit log entry.
    Unrecorded { noun: EntityKind, id: Uuid },
}

/// The result of verifying a county.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct VerifyReport {
    /// Number of entries with a valid chain hash.
    pub sealed: i64,
    /// Number of chained entries from which the audit log upgrade removed a result based on too few people.
    pub cleared: i64,
    /// Number of entries not yet in the hash chain.
    pub waiting: i64,
    /// Number of rows that match their last entry.
    pub rows: i64,
    /// Whether rows with private columns were left out, because the secret is missing.
    pub lacks_secret: bool,
    /// The chain hash of the last entry.
    pub head: Option<String>,
    pub problems: Vec<VerifyProblem>,
}

/// The functions and queries that re-read the rows of one entity type.
pub(crate) struct EntityVerifier {
    pub(crate) noun: EntityKind,
    /// Recomputes a row's audit log field values, using the salts that were not erased. `None` if the row is missing.
    pub(crate) again: RecomputeAuditFieldsFn,
    /// Reads a row's current texts, and which of them a dossier shows. `None` if the row is missing.
    pub(crate) texts: ReadTextsFn,
    /// Selects up to a thousand ids of rows without any entry. The entity type is `$2`.
    pub(crate) unrecorded: &'static str,
    /// Selects up to a thousand rows whose ancestor columns disagree with their place: id, and whether county, township
    /// and village differ. These columns are not logged, but lists and permissions depend on them.
    pub(crate) levels: Option<&'static str>,
}

/// A function that reads a row and recomputes its audit log field values.
pub(crate) type RecomputeAuditFieldsFn = fn(&mut Tx<'_>, Uuid, SaltLookup<'_>) -> Result<Option<AuditFields>>;

pub(crate) type ReadTextsFn =
    fn(&mut Tx<'_>, Uuid) -> Result<Option<(DossierTextVisibility, Vec<(&'static str, String)>)>>;

impl EntityVerifier {
    fn for_entity<K: Entity>() -> Self {
        Self {
            noun: K::NOUN,
            again: |tx, id, salts| {
                none_if_missing_error(entity::load_by_id::<K>(tx, id.into()))?
                    .map(|one| one.facts_now(tx, salts))
                    .transpose()
            },
            texts: |tx, id| {
                Ok(none_if_missing_error(entity::load_by_id::<K>(tx, id.into()))?
                    .map(|one| (one.shown(), AuditEntry::current_text_fields(&one))))
            },
            unrecorded: EntitySqlStatements::<K>::SELECT_UNAUDITED_IDS.as_str(),
            levels: K::MISPLACED,
        }
    }

    /// Builds the verifier for the county's own row. It is in the audit log but is not an `Entity`, because its table
    /// has no `county_id`.
    fn for_county() -> Self {
        Self {
            noun: EntityKind::County,
            again: |tx, id, salts| {
                Ok(none_if_missing_error(county::load_as_domain_type(tx, id.into()))?
                    .map(|one| AuditEntry::recompute_audit_fields(&one, salts)))
            },
            texts: |tx, id| {
                Ok(none_if_missing_error(county::load_as_domain_type(tx, id.into()))?
                    .map(|one| (one.shown(), AuditEntry::current_text_fields(&one))))
            },
            unrecorded: county::COUNTY_WITHOUT_AUDIT_ENTRY_SQL,
            levels: None,
        }
    }
}

fn none_if_missing_error<T>(read: Result<T>) -> Result<Option<T>> {
    match read {
        Err(Error::Missing) => Ok(None),
        read => read.map(Some),
    }
}

/// Lists the verified entity types, for the test that none is left out.
#[doc(hidden)]
pub fn list_verified_kinds() -> Vec<EntityKind> {
    all_verifiers().into_iter().map(|check| check.noun).collect()
}

/// Returns a verifier for each entity type.
pub(super) fn all_verifiers() -> Vec<EntityVerifier> {
    entity::nouns::every!(EntityVerifier::for_entity).into_iter().chain([EntityVerifier::for_county()]).collect()
}

/// Verifies a county. Safe on a live database, even while entries are written or sealed.
pub fn verify_county(db: &Db, county: CountyId) -> Result<VerifyReport> {
    let mut report = verify_without_derived_tables(db, county)?;
    // Check the derived rows only if nothing else is wrong, since an altered entity would be reported twice.
    if report.problems.is_empty() && !report.lacks_secret {
        report.problems = crate::search::verify_index(db, county)?;
        crate::ground::verify_grounds(db, county, &mut report.problems)?;
        crate::lifecycle::status::verify_statuses(db, county, &mut report.problems)?;
        report.problems.extend(
            crate::wait::list_inconsistent_ids(db, county)?
                .into_iter()
                .map(|id| VerifyProblem::Index { table: "wait", id }),
        );
        report.problems.extend(db.read_blocking(county, crate::intake::need_count::verify_counts)?);
    }
    Ok(report)
}

/// Like `verify_county` for a restore, since a backup holds neither the search index nor pending tasks.
pub fn verify_without_derived_tables(db: &Db, county: CountyId) -> Result<VerifyReport> {
    let mut report = VerifyReport::default();
    let mut hash = SealHash::GENESIS_HASH;
    let mut seq = 0;
    let mut anchor = OldAuditLogDigest::default();
    // The entries whose fields were removed, and that no anchor entry has vouched for yet.
    let mut cleared = Vec::new();
    let head = loop {
        // Read the chain's head in the same transaction as the page of entries, so that it matches the last page.
        let (page, head) = db.read_blocking(county, move |tx| {
            let head = tx.fetch_optional(sql!("SELECT seq, hash FROM entry_head WHERE county_id = $1"), &[])?;
            Ok::<(Vec<RawEntryRow>, Option<(i64, Vec<u8>)>), Error>((load_sealed_page(tx, seq)?, head))
        })?;
        if page.is_empty() {
            break head;
        }
        for found in page {
            let at = found.seq.unwrap_or_default();
            if at != seq + 1 {
                report.problems.push(VerifyProblem::Gap { seq: seq + 1 });
            }
            seq = at;
            let there = found.hash.and_then(|h| <[u8; 32]>::try_from(h).ok()).map(SealHash);
            if let Some(old) = found.stored.as_ref().ok().filter(|stored| stored.has_legacy_seal()) {
                anchor.add_seal(there, old.entry.vote_count_marker_hash());
            }
            let expected = match &found.stored {
                Ok(stored) if stored.are_fields_removed() => {
                    anchor.add_cleared_entry(seq, entry_digest(stored.turn, &stored.entry.canonical_json()));
                    cleared.push(seq);
                    there
                }
                Ok(stored) if stored.entry.noun == EntityKind::Anchor => {
                    let vouches = !stored.has_legacy_seal() && stored.entry.facts == anchor.facts_json();
                    if vouches {
                        report.cleared += i64::try_from(cleared.len()).unwrap_or_default();
                        cleared.clear();
                    }
                    stored.expected_seal(hash).filter(|_| vouches)
                }
                Ok(stored) => stored.expected_seal(hash),
                Err(Error::Corrupt { table, column, .. }) => {
                    let (column, id) = (column.clone(), found.id);
                    report.problems.push(VerifyProblem::Unreadable { table, column, id });
                    None
                }
                Err(_) => None,
            };
            if expected.is_some() && expected == there {
                report.sealed += 1;
            } else {
                report.problems.push(VerifyProblem::Chain { seq });
            }
            // Continue the chain from the stored hash, not the expected one, so that one edit is reported only once.
            hash = there.or(expected).unwrap_or(hash);
        }
    };
    report.problems.extend(cleared.into_iter().map(|seq| VerifyProblem::Chain { seq }));
    match head {
        Some((at, sealed)) if at == seq && sealed == hash.0 => report.head = Some(hash.to_hex()),
        None if seq == 0 => {}
        _ => report.problems.push(VerifyProblem::Gap { seq: seq + 1 }),
    }
    report.waiting = db.read_blocking(county, count_unsealed)?;
    // Look for sequence numbers below 1, where chain verification starts. Such a number would hide an entry from
    // verification and from chaining, while it still counts as its row's last entry.
    let below: Vec<(i64,)> = db.read_blocking(county, |tx| {
        tx.fetch_all(
            sql!(
                "SELECT seq FROM entry WHERE county_id = $1 AND seq < 1
                 UNION ALL SELECT seq FROM attic_entry WHERE county_id = $1 AND seq < 1 ORDER BY seq LIMIT 1000"
            ),
            &[],
        )
    })?;
    report.problems.extend(below.into_iter().map(|(seq,)| VerifyProblem::Chain { seq }));
    for check in all_verifiers() {
        match verify_rows(db, county, &check, &mut Uuid::nil(), usize::MAX, &mut report) {
            Err(error) if crate::encrypted::is_missing_secret(&error) => report.lacks_secret = true,
            done => done?,
        }
    }
    crate::people::roll_import::verify_imports(db, county, &mut report)?;
    // Check the cash balances only if nothing else is wrong, since an altered cash book transaction would be reported
    // twice.
    if report.problems.is_empty() {
        report.problems = crate::cash::verify::verify_cash_balances(db, county)?;
    }
    Ok(report)
}

pub fn count_unsealed(tx: &mut Tx<'_>) -> Result<i64> {
    tx.fetch_number(sql!("SELECT COUNT(*) FROM entry WHERE county_id = $1 AND seq IS NULL"), &[])
}

fn find_row_problem(
    tx: &mut Tx<'_>,
    noun: EntityKind,
    recompute: RecomputeAuditFieldsFn,
    last: &RawEntryRow,
) -> Result<Option<VerifyProblem>> {
    let stored = match &last.stored {
        Ok(stored) => stored,
        // The hash chain check already reported unreadable chained entries.
        Err(Error::Corrupt { table, column, .. }) => {
            return Ok(last.seq.is_none().then(|| VerifyProblem::Unreadable {
                table,
                column: column.clone(),
                id: last.id,
            }));
        }
        Err(error) => return Err(error.clone()),
    };
    let (id, salts) = (last.noun_id, stored.load_remaining_salts(tx)?);
    let salt = |field: &str| salts.iter().find(|(f, _)| f == field).map(|(_, salt)| *salt);
    let is_struck = stored.entry.verb == AuditVerb::Strike;

    match recompute(tx, id, &salt) {
        Ok(None) => Ok((!is_struck).then_some(VerifyProblem::Gone { noun, id })),
        Ok(Some(_)) if is_struck => Ok(Some(VerifyProblem::Unrecorded { noun, id })),
        Ok(Some(facts)) => {
            let mut fields = list_differing_audit_fields(&stored.entry.facts, &facts.canonical_json());
            fields.retain(|field| field != civic::record::ACTING_ORGANISATION_FIELD);
            Ok((!fields.is_empty()).then_some(VerifyProblem::Altered { noun, id, entry: last.id, fields }))
        }
        Err(Error::Corrupt { table, column, .. }) => Ok(Some(VerifyProblem::Unreadable { table, column, id })),
        Err(error) => Err(error),
    }
}

/// Compares each row of one entity type with its last entry.
///
/// It reads up to `pages` pages behind `cursor`. The cursor stays before the first problem, and is nil after the last row.
pub(super) fn verify_rows(
    db: &Db,
    county: CountyId,
    check: &EntityVerifier,
    cursor: &mut Uuid,
    pages: usize,
    report: &mut VerifyReport,
) -> Result<()> {
    let EntityVerifier { noun, again, unrecorded, .. } = *check;
    let known_problems = report.problems.len();
    let mut after = *cursor;

    for page in 1.. {
        let (problems, same, last) = db.read_blocking(county, move |tx| {
            let last = load_latest_entry_per_row_page(tx, noun, after)?;
            let problems = tx.map_pipelined(&last, |tx, found| find_row_problem(tx, noun, again, found))?;
            let same: i64 = last
                .iter()
                .zip(&problems)
                .map(|(found, problem)| i64::from(found.stored.is_ok() && problem.is_none()))
                .sum();
            Ok::<_, Error>((problems, same, last.last().map(|found| found.noun_id)))
        })?;
        report.problems.extend(problems.into_iter().flatten());
        report.rows += same;

        let Some(last) = last else { break };
        after = last;
        if report.problems.len() == known_problems {
            *cursor = after;
        }
        if page == pages {
            return Ok(());
        }
    }
    if let Some(levels) = check.levels {
        report.problems.extend(db.read_blocking(county, move |tx| find_rows_with_wrong_place_ids(tx, noun, levels))?);
    }
    let stray: Vec<(Uuid,)> = db.read_blocking(county, move |tx| tx.fetch_all(unrecorded, args![noun.as_str()]))?;
    report.problems.extend(stray.into_iter().map(|(id,)| VerifyProblem::Unrecorded { noun, id }));

    if report.problems.len() == known_problems {
        *cursor = Uuid::nil();
    }
    Ok(())
}

/// Reports the rows whose ancestor columns disagree with their place.
fn find_rows_with_wrong_place_ids(
    tx: &mut Tx<'_>,
    noun: EntityKind,
    levels: &'static str,
) -> Result<Vec<VerifyProblem>> {
    let rows: Vec<(Uuid, bool, bool, bool)> = tx.fetch_all(levels, &[])?;
    let problem = |(id, root, township, village)| {
        let entry = find_last_entry(tx, noun, id)?.map_or(Uuid::nil(), |last| last.entry.id.uuid());
        let fields = [(root, "root_id"), (township, "township_id"), (village, "village_id")];
        let fields = fields.into_iter().filter(|(differs, _)| *differs).map(|(_, field)| field.to_owned()).collect();
        Ok(VerifyProblem::Altered { noun, id, entry, fields })
    };
    rows.into_iter().map(problem).collect()
}

/// Lists the fields in which two canonical JSON texts of audit log fields differ.
///
/// A text whose salt is gone counts as a difference. Erasure logs a new entry and never needs an older salt, so
/// deleting a salt by hand cannot hide an edit.
pub(super) fn list_differing_audit_fields(recorded: &str, now: &str) -> Vec<String> {
    if recorded == now {
        return Vec::new();
    }
    let read = |text: &str| serde_json::from_str::<Map<String, Json>>(text).unwrap_or_default();
    let (recorded, now) = (read(recorded), read(now));
    let mut fields: Vec<String> = recorded
        .iter()
        .filter(|(field, value)| now.get(*field) != Some(value))
        .map(|(field, _)| field.clone())
        .collect();
    fields.extend(now.keys().filter(|field| !recorded.contains_key(*field)).cloned());
    fields
}

/// An entry's identifying columns, and the parsed entry if it is readable.
pub(super) struct RawEntryRow {
    pub(super) seq: Option<i64>,
    hash: Option<Vec<u8>>,
    id: Uuid,
    noun_id: Uuid,
    pub(super) stored: Result<StoredEntry>,
}
impl FromRow for RawEntryRow {
    const TABLE: &'static str = "entry";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self {
            seq: row.get()?,
            hash: row.get().unwrap_or_default(),
            id: row.get()?,
            noun_id: row.get()?,
            stored: StoredEntry::from_row(row),
        })
    }
}

/// A `RawEntryRow` from the archive, followed by its packed salts.
struct ArchivedEntryRow(RawEntryRow);

impl FromRow for ArchivedEntryRow {
    const TABLE: &'static str = "attic_entry";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        let mut found = RawEntryRow::from_row(row)?;
        found.stored = found.stored.and_then(|mut stored| {
            stored.packed = row.get::<Vec<u8>>().ok().filter(|packed| salts::unpack_salts(packed).is_some());
            if stored.packed.is_none() {
                return Err(stored.corrupt_salts_error());
            }
            stored.entry.facts = super::packed_facts::read_packed_facts(row, stored.entry.facts)?;
            Ok(stored)
        });
        Ok(Self(found))
    }
}

/// Returns the page's last entry if the page is full, since more entries may follow it. `None` for a partial page.
fn last_entry_if_page_full(page: &[RawEntryRow]) -> Option<&RawEntryRow> {
    page.get(usize::from(VERIFY_BATCH_ENTRIES) - 1)
}

/// Loads the next hash-chained entries from the live and archive tables, with their matters. A sequence number present
/// in both appears twice.
pub(super) fn load_sealed_page(tx: &mut Tx<'_>, seq: i64) -> Result<Vec<RawEntryRow>> {
    let old: Vec<ArchivedEntryRow> = tx.fetch_all(
        sql!(
            "SELECT seq, hash, id, noun_id, id, at, turn, verb, noun, noun_id, post, actor, facts, seq, hash_kind, hash, salts, packed_facts
             FROM attic_entry WHERE county_id = $1 AND seq > $2 ORDER BY seq LIMIT $3"
        ),
        args![seq, VERIFY_BATCH_ENTRIES],
    )?;
    let mut page: Vec<RawEntryRow> = old.into_iter().map(|ArchivedEntryRow(found)| found).collect();
    let until = last_entry_if_page_full(&page).and_then(|found| found.seq).unwrap_or(i64::MAX);
    let hot: Vec<RawEntryRow> = tx.fetch_all(
        sql!(
            "SELECT seq, hash, id, noun_id, id, at, turn, verb, noun, noun_id, post, actor, facts, seq, hash_kind, hash
             FROM entry WHERE county_id = $1 AND seq > $2 AND seq <= $3 ORDER BY seq LIMIT $4"
        ),
        args![seq, until, VERIFY_BATCH_ENTRIES],
    )?;
    let until = last_entry_if_page_full(&hot).and_then(|found| found.seq).unwrap_or(until);
    page.retain(|found| found.seq <= Some(until));
    page.extend(hot);
    page.sort_by_key(|found| found.seq);
    let mut matters: Vec<(i64, MatterId)> = tx.fetch_all(
        sql!(
            "SELECT e.seq, m.matter_id FROM entry e JOIN entry_matter m ON m.county_id = e.county_id AND m.entry_id = e.id
             WHERE e.county_id = $1 AND e.seq > $2 AND e.seq <= $3
             UNION ALL SELECT seq, matter_id FROM attic_matter WHERE county_id = $1 AND seq > $2 AND seq <= $3 LIMIT 500000"
        ),
        args![seq, page.last().and_then(|found| found.seq).unwrap_or(seq)],
    )?;
    matters.sort_unstable();
    for stored in page.iter_mut().filter_map(|found| found.stored.as_mut().ok()) {
        let from = matters.iter().skip(matters.partition_point(|(seq, _)| Some(*seq) < stored.seq));
        stored.entry.matters = from.take_while(|(seq, _)| Some(*seq) == stored.seq).map(|(_, id)| *id).collect();
    }
    Ok(page)
}

/// Loads the last entry of each of the next rows of an entity type, in id order.
fn load_latest_entry_per_row_page(tx: &mut Tx<'_>, noun: EntityKind, after: Uuid) -> Result<Vec<RawEntryRow>> {
    let old: Vec<ArchivedEntryRow> = tx.fetch_all(
        sql!(
            "SELECT seq, hash, id, noun_id, id, at, turn, verb, noun, noun_id, post, actor, facts, seq, hash_kind, hash, salts, packed_facts
             FROM attic_entry e
             WHERE county_id = $1 AND noun = $2 AND noun_id > $3 AND turn =
                 (SELECT MAX(turn) FROM attic_entry m WHERE m.county_id = $1 AND m.noun = $2 AND m.noun_id = e.noun_id)
             ORDER BY noun_id LIMIT $4"
        ),
        args![noun.as_str(), after, VERIFY_BATCH_ENTRIES],
    )?;
    let old: Vec<RawEntryRow> = old.into_iter().map(|ArchivedEntryRow(found)| found).collect();
    let until = last_entry_if_page_full(&old).map_or(Uuid::max(), |found| found.noun_id);
    let hot: Vec<RawEntryRow> = tx.fetch_all(
        sql!(
            "SELECT seq, hash, id, noun_id, id, at, turn, verb, noun, noun_id, post, actor, facts, seq, hash_kind, hash FROM entry e
             WHERE county_id = $1 AND noun = $2 AND noun_id > $3 AND noun_id <= $4 AND turn =
                 (SELECT MAX(turn) FROM entry m WHERE m.county_id = $1 AND m.noun = $2 AND m.noun_id = e.noun_id)
             ORDER BY noun_id LIMIT $5"
        ),
        args![noun.as_str(), after, until, VERIFY_BATCH_ENTRIES],
    )?;
    let until = last_entry_if_page_full(&hot).map_or(until, |found| found.noun_id);
    let mut last: BTreeMap<Uuid, RawEntryRow> = hot.into_iter().map(|found| (found.noun_id, found)).collect();
    let turn = |found: &RawEntryRow| found.stored.as_ref().ok().map(|stored| stored.turn);
    for found in old.into_iter().filter(|found| found.noun_id <= until) {
        // Pick the last entry by write number: if the clock was set back, a later write can have the lower sequence
        // number.
        if last.get(&found.noun_id).is_none_or(|hot| turn(hot).is_some() && turn(hot) < turn(&found)) {
            last.insert(found.noun_id, found);
        }
    }
    Ok(last.into_values().collect())
}

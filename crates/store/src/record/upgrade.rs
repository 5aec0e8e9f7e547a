//! The part of migration 0140 that SQL cannot do. It removes results based on too few people from old rows and audit
//! log entries, logs those rows again, and writes the anchor, the entry that covers all old-format chain hashes
//! (docs/decisions/0100-dossiers-and-exports.md).
//!
//! It touches only data that verifies. A tampered row or entry stays as it is, so that `verify` still reports it.

use super::entry::{StoredEntry, find_last_entry, find_previous_seal};
use super::verify::{EntityVerifier, RawEntryRow, all_verifiers, list_differing_audit_fields};
use crate::evaluate::survey;
use crate::{Db, Error, Result, Tx, UnauditedWriteReason, WriteOutcome, args, sql};
use civic::id::{BenefitId, CountyId, MatterId, SurveyId};
use civic::record::anchor::{CLEARED_FACTS_JSON, OldAuditLogDigest, derive_entry_id, derive_salt};
use civic::record::given::{has_unsalted_digest, reveals_small_group_count};
use civic::record::{
    AuditEntry, AuditFieldSalt, AuditValue, AuditVerb, EntityKind, SealHash, SealScheme, entry_digest,
    matter_hash_if_vote_count,
};
use civic::time::Timestamp;
use civic::token::StrEnum;
use std::collections::BTreeMap;
use uuid::Uuid;

const ROWS_PER_STATEMENT: i64 = 2000;

/// The entity types whose rows may need a new audit log entry during the upgrade.
const UPGRADED_ENTITY_KINDS: [EntityKind; 8] = [
    EntityKind::Survey,
    EntityKind::Poll,
    EntityKind::Conversation,
    EntityKind::Rectification,
    EntityKind::Acceptance,
    EntityKind::Claim,
    EntityKind::Benefit,
    EntityKind::Motion,
];

/// The digest of each audit log entry whose fields were removed, by sequence number.
type ClearedEntryDigests = BTreeMap<i64, SealHash>;

/// Whether the audit log begins with an old-format chain hash and has no anchor entry yet. Nothing is archived until
/// the upgrade has run.
pub(crate) fn is_upgrade_due(tx: &mut Tx<'_>) -> Result<bool> {
    let first: Option<(Option<String>,)> = tx.fetch_optional(
        sql!("SELECT hash_kind FROM entry WHERE county_id = $1 AND seq > 0 ORDER BY seq LIMIT 1"),
        &[],
    )?;
    let county = tx.county().uuid();
    Ok(first.and_then(|(kind,)| kind).as_deref() == Some(SealScheme::Sha256.as_str())
        && find_last_entry(tx, EntityKind::Anchor, county)?.is_none())
}

pub(crate) fn list_counties_to_upgrade(db: &Db) -> Result<Vec<CountyId>> {
    let mut due = Vec::new();
    for county in db.run_on_shared_tables_blocking(false, crate::people::county::list_ids)? {
        if db.is_county_reachable(county) && db.read_blocking(county, is_upgrade_due)? {
            due.push(county);
        }
    }
    Ok(due)
}

/// Upgrades each county in its own transaction. Uses the current schema's statements, so it runs after all migrations.
pub(crate) fn upgrade_all_counties(db: &Db, now: Timestamp) -> Result<()> {
    let due = list_counties_to_upgrade(db)?;
    for county in &due {
        db.write_blocking(*county, move |tx| upgrade_county(tx, now))?;
        loop {
            match db.write_blocking(*county, super::seal::seal_pending) {
                // A clash means that another process is sealing, or that the chain head is damaged, which `verify`
                // reports.
                Ok(0) | Err(Error::Clash) => break,
                Ok(_) => {}
                Err(error) => return Err(error),
            }
        }
    }
    if !due.is_empty()
        && let Err(error) = db.vacuum_sqlite_file()
    {
        tracing::warn!(%error, "the database file was not written anew; its free pages may still hold removed data");
    }
    Ok(())
}

fn upgrade_county(tx: &mut Tx<'_>, now: Timestamp) -> Result<WriteOutcome<()>> {
    if !is_upgrade_due(tx)? {
        return Ok(tx.commit_unaudited(UnauditedWriteReason::Nothing, ()));
    }
    let (mut entries, mut cleared) = (Vec::new(), ClearedEntryDigests::new());
    for check in all_verifiers().iter().filter(|check| UPGRADED_ENTITY_KINDS.contains(&check.noun)) {
        let mut after = Uuid::nil();
        loop {
            let ids: Vec<(Uuid,)> = tx.fetch_all(
                sql!("SELECT DISTINCT noun_id FROM entry WHERE county_id = $1 AND noun = $2 AND noun_id > $3 ORDER BY noun_id LIMIT $4"),
                args![check.noun.as_str(), after, ROWS_PER_STATEMENT],
            )?;
            let Some((last,)) = ids.last() else { break };
            after = *last;
            for (id,) in ids {
                match upgrade_row(tx, check, id, now, &mut cleared) {
                    Ok(entry) => entries.extend(entry),
                    Err(Error::Corrupt { .. } | Error::Missing) => {}
                    Err(error) => return Err(error),
                }
            }
        }
    }
    let mut anchor = build_anchor_over_legacy_seals(tx)?;
    for (seq, digest) in cleared {
        anchor.add_cleared_entry(seq, digest);
    }
    entries.push(anchor.to_audit_entry(tx.county(), now));
    // These entries have derived ids and salts, so that all copies of a database upgrade identically. A `UnitOfWork`
    // would generate random ones.
    entries.iter().try_for_each(|entry| super::entry::insert(tx, entry)).map(WriteOutcome)
}

/// Fixes one row and its entries if needed, and returns the new entry for that row.
fn upgrade_row(
    tx: &mut Tx<'_>,
    check: &EntityVerifier,
    id: Uuid,
    now: Timestamp,
    cleared: &mut ClearedEntryDigests,
) -> Result<Option<AuditEntry>> {
    let found: Vec<RawEntryRow> = tx.fetch_all(
        sql!(
            "SELECT seq, hash, id, noun_id, id, at, turn, verb, noun, noun_id, post, actor, facts, seq, hash_kind, hash FROM entry
             WHERE county_id = $1 AND noun = $2 AND noun_id = $3 ORDER BY turn LIMIT 100000"
        ),
        args![check.noun.as_str(), id],
    )?;
    let mut history = found.into_iter().map(|found| found.stored).collect::<Result<Vec<StoredEntry>>>()?;
    // Small beneficiary counts must be removed even though they are logged as salted hashes, because a backup holds
    // the salts.
    let small = check.noun == EntityKind::Benefit && tx.get(BenefitId::from(id))?.has_small_count();
    // For a vote with too few voters, the entries before the count reveal how many paper ballots were entered.
    let vote = check.noun == EntityKind::Poll && history.iter().any(|stored| reveals_small_group_count(&stored.entry));
    let few = |stored: &StoredEntry| small || (vote && stored.turn > 1) || reveals_small_group_count(&stored.entry);
    if !history.iter().any(|stored| few(stored) || has_unsalted_digest(&stored.entry)) {
        return Ok(None);
    }
    for stored in &mut history {
        stored.entry.matters = stored.load_matters(tx)?;
        if let Some(seq) = stored.seq
            && find_previous_seal(tx, seq)?.and_then(|before| stored.expected_seal(before)) != stored.stored_seal()
        {
            return Ok(None);
        }
    }
    let newest = history.last().ok_or(Error::Missing)?;
    let (last, salts) = (newest.entry.clone(), newest.load_remaining_salts(tx)?);
    let salt = |field: &str| salts.iter().find(|(known, _)| known == field).map(|(_, salt)| *salt);
    let row = (check.again)(tx, id, &salt)?.ok_or(Error::Missing)?;
    // Whether a field differs only because the current release logs zero or nothing there when too few took part.
    let blanked = |field: &String| {
        let blank = match row.get(field) {
            Some(AuditValue::Word(word)) => word.is_empty(),
            other => matches!(other, None | Some(AuditValue::None | AuditValue::Int(0))),
        };
        blank && reveals_small_group_count(&last) && ["sheets", "ballots", "file"].contains(&field.as_str())
    };
    if !list_differing_audit_fields(&last.facts, &row.canonical_json()).iter().all(blanked) {
        return Ok(None);
    }
    if small || reveals_small_group_count(&last) {
        remove_small_group_results(tx, check.noun, id)?;
    }
    for stored in history.into_iter().filter(few) {
        remove_entry_fields_and_salts(tx, stored, cleared)?;
    }
    // Derive new salts. With the old text digests, the removed fields could be brute-forced against the old chain
    // hash.
    let seed: Vec<u8> = last.canonical_json().bytes().chain(salts.iter().flat_map(|(_, salt)| *salt)).collect();
    let facts = (check.again)(tx, id, &|field| Some(derive_salt(&seed, field)))?.ok_or(Error::Missing)?;
    let texts = facts.iter().filter(|(_, fact)| matches!(fact, AuditValue::Text(_)));
    Ok(Some(AuditEntry {
        id: derive_entry_id(&seed),
        at: now,
        verb: AuditVerb::Change,
        role: None,
        actor: None,
        salts: texts.map(|(field, _)| AuditFieldSalt { field, salt: derive_salt(&seed, field) }).collect(),
        facts: facts.canonical_json(),
        ..last
    }))
}

/// Removes a result based on too few people from a row. An earlier migration did this for priority votes.
fn remove_small_group_results(tx: &mut Tx<'_>, noun: EntityKind, id: Uuid) -> Result<()> {
    let statement = match noun {
        EntityKind::Survey => {
            let one = tx.get(SurveyId::from(id))?.suppress_small_counts();
            crate::entity::update(tx, &one)?;
            return survey::delete_answers_behind_hidden_counts(tx, &one);
        }
        EntityKind::Benefit => {
            let one = tx.get(BenefitId::from(id))?.suppress_small_counts();
            return tx.execute_one(
                sql!("UPDATE benefit SET elderly = $3, children = $4, disabled = $5, gave_nothing = $6 WHERE county_id = $1 AND id = $2"),
                args![id, one.elderly, one.children, one.disabled, one.gave_nothing],
            );
        }
        EntityKind::Conversation => sql!("UPDATE conversation SET people = 0 WHERE county_id = $1 AND id = $2"),
        EntityKind::Rectification => {
            sql!("UPDATE rectification SET content = 0, asked = 0 WHERE county_id = $1 AND id = $2")
        }
        EntityKind::Acceptance => sql!("UPDATE acceptance SET content = 0, asked = 0 WHERE county_id = $1 AND id = $2"),
        EntityKind::Claim => sql!("UPDATE claim SET content = NULL, asked = NULL WHERE county_id = $1 AND id = $2"),
        _ => return Ok(()),
    };
    tx.execute_one(statement, args![id])
}

/// Removes an audit log entry's fields and salts. The salted texts are removed too, so that nobody can brute-force the
/// fields against the entry's chain hash.
fn remove_entry_fields_and_salts(
    tx: &mut Tx<'_>,
    stored: StoredEntry,
    cleared: &mut ClearedEntryDigests,
) -> Result<()> {
    let entry = AuditEntry { facts: CLEARED_FACTS_JSON.to_owned(), ..stored.entry };
    tx.execute_one(
        sql!("UPDATE entry SET facts = $3 WHERE county_id = $1 AND id = $2"),
        args![entry.id, CLEARED_FACTS_JSON],
    )?;
    tx.execute(
        sql!("DELETE FROM entry_salt WHERE county_id = $1 AND entry_id = $2 AND field <> 'actor'"),
        args![entry.id],
    )?;
    cleared.extend(stored.seq.map(|seq| (seq, entry_digest(stored.turn, &entry.canonical_json()))));
    Ok(())
}

/// Builds the anchor: the digest of all chain hashes in the old format.
fn build_anchor_over_legacy_seals(tx: &mut Tx<'_>) -> Result<OldAuditLogDigest> {
    let (mut anchor, mut after) = (OldAuditLogDigest::default(), 0_i64);
    loop {
        let page = tx.fetch_all::<(i64, Option<Vec<u8>>, String, Option<MatterId>)>(
            sql!(
                "SELECT e.seq, e.hash, e.noun, m.matter_id FROM entry e
                 LEFT JOIN entry_matter m ON m.county_id = e.county_id AND m.entry_id = e.id AND e.noun = 'count'
                 WHERE e.county_id = $1 AND e.seq > $2 AND e.hash_kind = $3 ORDER BY e.seq LIMIT $4"
            ),
            args![after, SealScheme::Sha256.as_str(), ROWS_PER_STATEMENT],
        )?;
        if page.is_empty() {
            return Ok(anchor);
        }
        for (seq, hash, noun, matter) in page {
            anchor.add_seal(
                hash.and_then(|hash| hash.try_into().ok()).map(SealHash),
                matter_hash_if_vote_count(&noun, matter),
            );
            after = seq;
        }
    }
}

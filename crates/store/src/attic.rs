//! The archive: moves old audit log entries and closed matters out of the frequently used tables (decision 0480).
//!
//! Old hash-chained entries go to `attic_entry` and `attic_matter`. Closed matters leave the index for finding similar
//! matters. No query may assume which table holds an entry: a batch can move between any two transactions.

use crate::record::packed_facts::pack_facts;
use crate::record::{export, salts, upgrade};
use crate::{
    Db, Engine, Error, FromRow, Result, RowReader, Tx, UnauditedWriteReason, Value, WriteOutcome, args, search, sql,
};
use civic::id::{CountyId, MatterId};
use civic::time::Timestamp;
use std::collections::BTreeMap;
use std::time::Duration;
use uuid::Uuid;

/// The age at which audit log entries and closed matters are archived, in milliseconds.
const ARCHIVE_AFTER_AGE_MS: i64 = 400 * 86_400_000;
/// The maximum number of entries that the worker archives per batch, which bounds how long other writers wait.
pub const ARCHIVE_BATCH_ENTRIES_MAX: u32 = 500;
/// Archiving a matter costs about as many statements as archiving this many entries.
const MATTER_ARCHIVE_COST_IN_ENTRIES: u32 = 10;

/// The numbers of archived audit entries and matters.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ArchiveCounts {
    pub entries: usize,
    /// The number of closed matters archived.
    pub matters: usize,
    /// Whether the batch was full, so that more rows may be due for archiving.
    pub more: bool,
}

/// Archives one batch of at most `entries_max` audit log entries, and some closed matters. Several processes may call
/// it at once.
///
/// # Errors
/// [`Error::Corrupt`] when a value has the wrong type or a salt the wrong length. Nothing moves then.
pub fn archive_batch(tx: &mut Tx<'_>, now: Timestamp, entries_max: u32) -> Result<WriteOutcome<ArchiveCounts>> {
    let matters_max = entries_max.div_ceil(MATTER_ARCHIVE_COST_IN_ENTRIES);
    let (entries, matters) = (archive_entries(tx, now, entries_max)?, archive_matters(tx, now, matters_max)?);
    let full = |moved: usize, max: u32| moved > 0 && u32::try_from(moved) == Ok(max);
    let more = full(entries, entries_max) || full(matters, matters_max);
    Ok(tx.commit_unaudited(UnauditedWriteReason::Attic, ArchiveCounts { entries, matters, more }))
}

/// Archives everything that is due in a county, in large batches. It is safe to run while a server is running, and an
/// interrupted run loses nothing.
pub fn archive_all_due(db: &Db, county: CountyId, now: Timestamp) -> Result<ArchiveCounts> {
    // Batch size and pause depend on the engine. PostgreSQL needs a round trip per entry. SQLite has no lock queue, so
    // pause to let other processes take the lock.
    let (entries_max, pause) = match db.engine() {
        Engine::Sqlite => (10_000, Duration::from_millis(110)),
        Engine::Postgres => (2_000, Duration::ZERO),
    };
    let (mut sum, mut batches) = (ArchiveCounts::default(), 0_u32);
    loop {
        batches += 1;
        let moved = db.write_blocking(county, move |tx| {
            // PostgreSQL planned its queries for an empty archive, so refresh its statistics.
            if batches == 2 {
                tx.analyse_tables()?;
            }
            archive_batch(tx, now, entries_max)
        })?;
        sum.entries += moved.entries;
        sum.matters += moved.matters;
        if !moved.more {
            break;
        }
        std::thread::sleep(pause);
    }
    let mut after = 0;
    while let Some(last) = db.write_blocking(county, move |tx| pack_plain_entries(tx, after, entries_max))? {
        after = last;
        std::thread::sleep(pause);
    }
    Ok(sum)
}

/// Packs what an older release archived as plain text. Returns the number to go on after, unless it reached the end.
fn pack_plain_entries(tx: &mut Tx<'_>, after: i64, entries_max: u32) -> Result<WriteOutcome<Option<i64>>> {
    let rows: Vec<(i64, String)> = tx.fetch_all(
        sql!("SELECT seq, facts FROM attic_entry WHERE county_id = $1 AND seq > $2 ORDER BY seq LIMIT $3"),
        args![after, entries_max],
    )?;
    let last = rows.last().map(|(seq, _)| *seq).filter(|_| u32::try_from(rows.len()) == Ok(entries_max));
    for (seq, facts) in rows.into_iter().filter(|(_, facts)| !facts.is_empty()) {
        if let (_, Some(packed)) = pack_facts(facts) {
            tx.execute_deferred(
                sql!("UPDATE attic_entry SET facts = '', packed_facts = $3 WHERE county_id = $1 AND seq = $2 AND packed_facts IS NULL"),
                args![seq, packed],
            )?;
        }
    }
    Ok(tx.commit_unaudited(UnauditedWriteReason::Attic, last))
}

/// An audit log entry being moved to the archive. Its values are not parsed, so a tampered entry arrives unchanged and
/// `verify` still reports it.
struct AuditRowToArchive {
    seq: i64,
    at: Timestamp,
    facts: String,
    /// The other column values, in the order that the SQL statements list them.
    values: Vec<Value>,
}

impl FromRow for AuditRowToArchive {
    const TABLE: &'static str = "entry";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        let (id, seq, at): (Uuid, i64, Timestamp) = (row.get()?, row.get()?, row.get()?);
        let values = vec![
            id.into(),
            seq.into(),
            at.into(),
            row.get::<i64>()?.into(),
            row.get::<String>()?.into(),
            row.get::<String>()?.into(),
            row.get::<Uuid>()?.into(),
            row.get::<Option<String>>()?.into(),
            row.get::<Option<Vec<u8>>>()?.into(),
            row.get::<Option<String>>()?.into(),
            row.get::<Option<Vec<u8>>>()?.into(),
        ];
        Ok(Self { seq, at, values, facts: row.get()? })
    }
}

/// Archives the oldest hash-chained entries, up to the first one that is too recent. The chain's last entry stays,
/// because the next entry is chained to it.
fn archive_entries(tx: &mut Tx<'_>, now: Timestamp, entries_max: u32) -> Result<usize> {
    let Some((head, _)) = export::find_chain_head(tx)? else { return Ok(0) };
    let after = tx.fetch_number(
        sql!("SELECT seq FROM attic_entry WHERE county_id = $1 AND seq > 0 ORDER BY seq DESC LIMIT 1"),
        &[],
    )?;
    let mut rows: Vec<AuditRowToArchive> = tx.fetch_all(
        sql!(
            "SELECT id, seq, at, turn, verb, noun, noun_id, post, actor, hash_kind, hash, facts FROM entry
             WHERE county_id = $1 AND seq > $2 AND seq < $3 ORDER BY seq LIMIT $4"
        ),
        args![after, head, entries_max],
    )?;
    // A wrong clock may have dated an entry far in the future. Treat it as old, or it would block archiving of all
    // later entries.
    let young = now.plus_millis(-ARCHIVE_AFTER_AGE_MS)..=now.plus_millis(ARCHIVE_AFTER_AGE_MS);
    rows.truncate(rows.iter().take_while(|row| !young.contains(&row.at)).count());
    let Some(last) = rows.last().map(|row| row.seq) else { return Ok(0) };
    if upgrade::is_upgrade_due(tx)? {
        return Ok(0);
    }
    let (moved, range) = (rows.len(), args![after, last]);
    let mut packed = load_packed_salts(tx, range)?;
    for AuditRowToArchive { seq, mut values, facts, .. } in rows {
        let (plain, packed_facts) = pack_facts(facts);
        values.extend([packed.remove(&seq).unwrap_or_default().into(), plain.into(), packed_facts.into()]);
        tx.execute(
            sql!(
                "INSERT INTO attic_entry (county_id, id, seq, at, turn, verb, noun, noun_id, post, actor, hash_kind, hash, salts, facts, packed_facts)
                 VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, $15)"
            ),
            &values,
        )?;
    }
    tx.execute(
        sql!(
            "INSERT INTO attic_matter (county_id, seq, matter_id) SELECT e.county_id, e.seq, m.matter_id FROM entry e CROSS JOIN entry_matter m
             WHERE e.county_id = $1 AND e.seq > $2 AND e.seq <= $3 AND m.county_id = e.county_id AND m.entry_id = e.id RETURNING seq"
        ),
        range,
    )?;
    tx.execute(
        sql!(
            "DELETE FROM entry_matter WHERE county_id = $1 AND entry_id IN
             (SELECT id FROM entry WHERE county_id = $1 AND seq > $2 AND seq <= $3) RETURNING matter_id"
        ),
        range,
    )?;
    tx.execute(
        sql!(
            "DELETE FROM entry_salt WHERE county_id = $1 AND entry_id IN
             (SELECT id FROM entry WHERE county_id = $1 AND seq > $2 AND seq <= $3) RETURNING entry_id"
        ),
        range,
    )?;
    tx.execute(sql!("DELETE FROM entry WHERE county_id = $1 AND seq > $2 AND seq <= $3 RETURNING id"), range)?;
    Ok(moved)
}

/// Loads the salts of a range of unarchived entries, packed and keyed by entry number.
fn load_packed_salts(tx: &mut Tx<'_>, range: &[Value]) -> Result<BTreeMap<i64, Vec<u8>>> {
    // The huge LIMIT is never reached, because the range of sequence numbers bounds the result.
    let mut rows: Vec<(i64, String, Uuid, Vec<u8>)> = tx.fetch_all(
        sql!(
            "SELECT e.seq, s.field, e.id, s.salt FROM entry e CROSS JOIN entry_salt s
             WHERE e.county_id = $1 AND e.seq > $2 AND e.seq <= $3 AND s.county_id = e.county_id AND s.entry_id = e.id LIMIT 1000000000"
        ),
        range,
    )?;
    // Sort here, not in SQL, so that both engines pack the same bytes.
    rows.sort_unstable();
    let mut packed: BTreeMap<i64, Vec<u8>> = BTreeMap::new();
    for (seq, field, id, salt) in rows {
        let salt = <[u8; 16]>::try_from(salt).ok().filter(|_| !field.contains('\0'));
        let corrupt = || Error::Corrupt { table: "entry_salt", column: "salt".to_owned(), id: id.to_string() };
        salts::pack_salt(packed.entry(seq).or_default(), &field, &salt.ok_or_else(corrupt)?);
    }
    Ok(packed)
}

/// Removes long-inactive closed matters from the index for finding similar matters.
fn archive_matters(tx: &mut Tx<'_>, now: Timestamp, matters_max: u32) -> Result<usize> {
    let due: Vec<(MatterId,)> = tx.fetch_all(
        sql!(
            "SELECT id FROM matter WHERE county_id = $1 AND moved_at < $2
                 AND plan = 'closed' AND NOT in_attic AND 'open' NOT IN (build, manage, evaluate, share) ORDER BY moved_at LIMIT $3"
        ),
        args![now.plus_millis(-ARCHIVE_AFTER_AGE_MS), matters_max],
    )?;
    for (id,) in &due {
        tx.execute_one(sql!("UPDATE matter SET in_attic = TRUE WHERE county_id = $1 AND id = $2"), args![*id])?;
        search::remove_from_similarity_index(tx, *id)?;
    }
    Ok(due.len())
}

/// Returns a matter to the index for finding similar matters after new activity. Its old audit log entries stay in the
/// archive.
pub(crate) fn unarchive_matter(tx: &mut Tx<'_>, id: MatterId) -> Result<()> {
    tx.execute_one(sql!("UPDATE matter SET in_attic = FALSE WHERE county_id = $1 AND id = $2"), args![id])?;
    search::restore_to_similarity_index(tx, id)
}

//! Sealing the audit log: gives each new entry a sequence number and chains it by hash to the previous one.

use super::entry::StoredEntry;
use crate::{Error, Result, Tx, UnauditedWriteReason, WriteOutcome, args, sql};
use civic::id::{EntryId, MatterId};
use civic::record::{SealHash, SealScheme, compute_seal, monotonic_timestamp};
use civic::token::StrEnum;
use std::collections::HashMap;

/// Maximum number of entries sealed per transaction, so that other writers do not wait long.
pub const SEAL_BATCH_MAX: i64 = 500;

pub fn has_unsealed_entries(tx: &mut Tx<'_>) -> Result<bool> {
    Ok(tx
        .fetch_number(sql!("SELECT CAST(1 AS BIGINT) FROM entry WHERE county_id = $1 AND seq IS NULL LIMIT 1"), &[])?
        == 1)
}

/// Adds a batch of the county's new audit log entries to the hash chain, oldest first, and returns their number.
///
/// An entry dated before the chain's last one takes that one's time (`monotonic_timestamp`). Safe to run from several
/// processes: the chain's head advances by compare-and-set, and the loser retries.
pub fn seal_pending(tx: &mut Tx<'_>) -> Result<WriteOutcome<usize>> {
    seal_batch(tx, SEAL_BATCH_MAX)
}

/// Like `seal_pending` with a custom batch size, for callers with exclusive use of the database.
pub fn seal_batch(tx: &mut Tx<'_>, entries_max: i64) -> Result<WriteOutcome<usize>> {
    let entries: Vec<StoredEntry> = tx.fetch_all(
        sql!(
            "SELECT id, at, turn, verb, noun, noun_id, post, actor, facts, seq, hash_kind, hash FROM entry
             WHERE county_id = $1 AND seq IS NULL ORDER BY at, turn, id LIMIT $2"
        ),
        args![entries_max],
    )?;
    if entries.is_empty() {
        return Ok(tx.commit_unaudited(UnauditedWriteReason::Nothing, 0));
    }
    let mut matters: HashMap<EntryId, Vec<MatterId>> = HashMap::new();
    let named: Vec<(EntryId, MatterId)> = tx.fetch_all(
        sql!(
            "SELECT entry_id, matter_id FROM entry_matter WHERE county_id = $1 AND entry_id IN
                 (SELECT id FROM entry WHERE county_id = $1 AND seq IS NULL ORDER BY at, turn, id LIMIT $2)
             ORDER BY entry_id, matter_id"
        ),
        args![entries_max],
    )?;
    for (entry, matter) in named {
        matters.entry(entry).or_default().push(matter);
    }
    let head: Option<(i64, Vec<u8>)> =
        tx.fetch_optional(sql!("SELECT seq, hash FROM entry_head WHERE county_id = $1"), &[])?;
    let (start, mut hash) = match &head {
        None => (0, SealHash::GENESIS_HASH),
        Some((seq, hash)) => {
            let hash = <[u8; 32]>::try_from(hash.as_slice()).map_err(|_| Error::Corrupt {
                table: "entry_head",
                column: "hash".to_owned(),
                id: tx.county().to_string(),
            })?;
            (*seq, SealHash(hash))
        }
    };
    let mut seq = start;
    let mut last = super::entry::find_last_sealed_time(tx)?;
    for stored in &entries {
        let mut entry = stored.entry.clone();
        entry.matters = matters.remove(&entry.id).unwrap_or_default();
        entry.at = last.map_or(entry.at, |last| monotonic_timestamp(last, entry.at));
        last = Some(entry.at);
        seq += 1;
        hash = compute_seal(
            SealScheme::OfDigest,
            hash,
            seq,
            stored.turn,
            &entry.canonical_json(),
            entry.vote_count_marker_hash(),
        );
        // The row is in this snapshot, and the update of the head detects a second sealer.
        tx.execute_deferred(
            sql!(
                "UPDATE entry SET seq = $2, hash_kind = $3, hash = $4, at = $6 WHERE county_id = $1 AND id = $5 AND seq IS NULL"
            ),
            args![seq, SealScheme::OfDigest.as_str(), hash.0, entry.id, entry.at],
        )?;
    }
    if head.is_none() {
        tx.execute(sql!("INSERT INTO entry_head (county_id, seq, hash) VALUES ($1, $2, $3)"), args![seq, hash.0])?;
    } else {
        tx.execute_one(
            sql!("UPDATE entry_head SET seq = $2, hash = $3 WHERE county_id = $1 AND seq = $4"),
            args![seq, hash.0, start],
        )?;
    }
    Ok(tx.commit_unaudited(UnauditedWriteReason::Seal, entries.len()))
}

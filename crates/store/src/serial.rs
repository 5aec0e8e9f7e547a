//! The counter that orders the ids of one day ([`civic::id::Id::fresh`]). It is a logical clock: it tells which id came first, and no time.
//!
//! Each process counts for itself. Before it takes a form it catches up with the record, so its ids follow those of other processes and
//! those from before a restart. Two ids may share a number; their random bits keep them apart.

use crate::{Result, Tx, sql};
use civic::id::EntryId;
use std::sync::atomic::{AtomicU64, Ordering};

static LAST: AtomicU64 = AtomicU64::new(0);

/// The next number of this process.
pub fn next() -> u64 {
    LAST.fetch_add(1, Ordering::SeqCst).saturating_add(1)
}

/// Moves the counter past the county's newest entry. Call it in a unit that only reads: inside a write, PostgreSQL would see a conflict
/// with every other write.
pub fn catch_up(tx: &mut Tx<'_>) -> Result<()> {
    let newest: Option<(EntryId,)> =
        tx.optional(sql!("SELECT id FROM entry WHERE county_id = $1 ORDER BY id DESC LIMIT 1"), &[])?;
    LAST.fetch_max(newest.and_then(|(id,)| id.serial()).unwrap_or(0), Ordering::SeqCst);
    Ok(())
}

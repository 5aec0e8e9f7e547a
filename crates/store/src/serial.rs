//! The counter that orders the ids of one day (see `civic::id::Id`). It is a logical clock: it gives the order of ids,
//! not a time.
//!
//! Each process has its own counter. Before handling a form it catches up with the audit log, so its ids sort after
//! those of other processes and those from before a restart. Two ids may share a number; their random bits keep them
//! distinct.

use crate::{Result, Tx, sql};
use civic::id::EntryId;
use std::sync::atomic::{AtomicU64, Ordering};

/// An id counter. Each test has its own, so that other tests do not change its ids.
#[derive(Default)]
pub struct IdCounter(AtomicU64);

/// The counter of this process.
pub static PROCESS_ID_COUNTER: IdCounter = IdCounter(AtomicU64::new(0));

impl IdCounter {
    pub fn next(&self) -> u64 {
        self.0.fetch_add(1, Ordering::SeqCst).saturating_add(1)
    }

    /// Advances the counter past the county's newest audit log entry.
    pub fn advance_past_newest_audit_entry(&self, tx: &mut Tx<'_>) -> Result<()> {
        let newest: Option<(EntryId,)> =
            tx.fetch_optional(sql!("SELECT id FROM entry WHERE county_id = $1 ORDER BY id DESC LIMIT 1"), &[])?;
        self.0.fetch_max(newest.and_then(|(id,)| id.serial_number()).unwrap_or(0), Ordering::SeqCst);
        Ok(())
    }
}

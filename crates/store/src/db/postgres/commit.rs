//! Commits a transaction, and tells a commit that failed from one whose outcome is unknown (decision 0467).
//!
//! Citus reports every failed commit of a worker as XX000, after a lost race and after a lost connection alike. Only the warnings
//! before that error carry the worker's own code.

use super::{Failed, conflict};
use crate::Error;
use postgres::error::DbError;
use std::cell::Cell;

/// What the warnings during a commit said. A later variant outweighs an earlier one.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Heard {
    Nothing,
    /// A worker rolled back because of a conflict.
    Race,
    /// Something else went wrong, so a worker may have committed.
    Doubt,
}

thread_local! {
    // The driver hands over notices on the thread that waits for the statement.
    static HEARD: Cell<Heard> = const { Cell::new(Heard::Nothing) };
}

/// Takes every notice of a connection.
pub(super) fn hear(notice: DbError) {
    let heard = match notice.code().code() {
        "40001" | "40P01" => Heard::Race,
        // Plain notices, and "failed to commit transaction on ..", which follows the worker's error.
        "00000" | "01000" => Heard::Nothing,
        _ => Heard::Doubt,
    };
    HEARD.set(HEARD.get().max(heard));
}

/// Commits. [`Failed::Nothing`] only where it is certain that no write was kept. `mirrored`: the server has a synchronous standby.
pub(super) fn run(client: &mut postgres::Client, writes: bool, mirrored: bool) -> Result<(), Failed> {
    HEARD.set(Heard::Nothing);
    let Err(error) = client.batch_execute(if writes && mirrored { super::limits::COMMIT_MIRRORED } else { "COMMIT" })
    else {
        return Ok(());
    };
    Err(match error.code() {
        // A read-only transaction is safe to repeat.
        _ if !writes => Failed::Nothing,
        Some(state) if conflict(state) => Failed::Nothing,
        Some(state) if state.code() == "XX000" && HEARD.get() == Heard::Race => Failed::Nothing,
        Some(state) if state.code() == "XX000" => {
            tracing::warn!("the outcome of a commit is unknown: {}", Error::postgres(&error));
            Failed::Unknown(Error::Busy)
        }
        Some(_) => Failed::Unknown(Error::postgres(&error)),
        None => Failed::Unknown(Error::Busy),
    })
}

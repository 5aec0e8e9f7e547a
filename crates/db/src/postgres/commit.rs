//! Commits a transaction, and distinguishes a failed commit from one whose outcome is unknown (docs/operating/growing.md).
//!
//! Citus reports every failed commit on a worker node as XX000, whether the cause was a conflict or a lost connection.
//! Only the warnings before that error carry the worker's own error code.

use super::session::{Reply, Session};
use super::{TransactionFailure, is_retryable_conflict};
use crate::Error;
use postgres::error::DbError;
use std::cell::Cell;

/// What the warnings during a commit indicate. A later variant takes precedence over an earlier one.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum CommitWarning {
    Nothing,
    /// A worker rolled back because of a conflict.
    Race,
    /// Something else went wrong, so a worker may have committed.
    Doubt,
}

thread_local! {
    // The most serious warning of the current commit. It is thread-local because the driver delivers notices on the
    // thread that waits for the statement.
    static HEARD: Cell<CommitWarning> = const { Cell::new(CommitWarning::Nothing) };
}

/// The driver's notice callback: remembers the most serious warning seen during a commit.
pub(super) fn record_notice(notice: DbError) {
    let heard = match notice.code().code() {
        "40001" | "40P01" => CommitWarning::Race,
        // Ignore plain notices, and the generic "failed to commit transaction on .." warning that follows a Citus
        // worker's own error.
        "00000" | "01000" => CommitWarning::Nothing,
        _ => CommitWarning::Doubt,
    };
    HEARD.set(HEARD.get().max(heard));
}

/// Returns `TransactionFailure::Nothing` only if it is certain that no write was committed.
pub(super) fn wait_for_commit(
    session: &mut Session,
    stamped: Option<Reply<u64>>,
    committed: Reply<()>,
) -> Result<(), TransactionFailure> {
    HEARD.set(CommitWarning::Nothing);

    let (stamped, committed) = (stamped.map(|reply| session.wait_for(reply)), session.wait_for(committed));
    // After a failed statement, the server answers `COMMIT` with a rollback and no error.
    if let Some(Err(error)) = stamped
        && error.code().is_some()
    {
        return Err(match Error::from_postgres(&error) {
            Error::Full => TransactionFailure::Unknown(Error::Full),
            _ => TransactionFailure::Nothing,
        });
    }
    let Err(error) = committed else {
        return Ok(());
    };
    Err(match error.code() {
        Some(state) if is_retryable_conflict(state) => TransactionFailure::Nothing,
        Some(state) if state.code() == "XX000" && HEARD.get() == CommitWarning::Race => TransactionFailure::Nothing,
        Some(state) if state.code() == "XX000" => {
            tracing::warn!("the outcome of a commit is unknown: {}", Error::from_postgres(&error));
            TransactionFailure::Unknown(Error::Busy)
        }
        Some(_) => TransactionFailure::Unknown(Error::from_postgres(&error)),
        None => TransactionFailure::Unknown(Error::Busy),
    })
}

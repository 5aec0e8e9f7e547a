//! Errors of the storage layer.

/// Why a transaction failed. Domain refusals are not here; they belong to `civic`.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Error {
    /// The row does not exist in this county.
    #[error("nothing found")]
    Missing,
    /// Somebody else changed the row first, or it already exists.
    #[error("changed by somebody else")]
    Clash,
    /// The database is unavailable, or it is unknown whether the write was committed. Retrying with the same
    /// idempotency key is safe.
    #[error("database busy or away")]
    Busy,
    /// The disk is full. Nothing was committed; retrying is safe once there is room.
    #[error("the disk is full")]
    Full,
    /// A row holds a value that this program could not have written.
    #[error("a row of {table} cannot be read: column {column}, id {id}")]
    Corrupt {
        table: &'static str,
        column: String,
        /// The first id in the row, or an empty string.
        id: String,
    },
    /// The database engine rejected the statement, for example because the file is damaged or the SQL is wrong.
    #[error("database engine: {code}: {message}")]
    Engine {
        /// SQLSTATE, or SQLite's extended code.
        code: String,
        /// The engine's own message, for the log and never for a page.
        message: String,
    },
}

/// Citus's message for a lost worker, which has no error code. Citus does not translate its messages.
const CITUS_WORKER_LOST_MESSAGE: &str = "failure on connection marked as essential";

impl Error {
    pub(crate) fn from_sqlite(error: &rusqlite::Error) -> Self {
        use rusqlite::ErrorCode;
        match error {
            rusqlite::Error::SqliteFailure(failure, message) => match failure.code {
                ErrorCode::ConstraintViolation => Self::Clash,
                ErrorCode::DatabaseBusy | ErrorCode::DatabaseLocked => Self::Busy,
                ErrorCode::DiskFull => Self::Full,
                _ => Self::Engine {
                    code: failure.extended_code.to_string(),
                    message: message.clone().unwrap_or_else(|| failure.to_string()),
                },
            },
            other => Self::Engine { code: "sqlite".to_owned(), message: other.to_string() },
        }
    }

    /// Converts a PostgreSQL error by its SQLSTATE. Constraint names are not used, because Citus leaves them empty.
    pub(crate) fn from_postgres(error: &postgres::Error) -> Self {
        match error.code() {
            Some(state) => match state.code() {
                // The last two codes mean that another process created the same table or its type concurrently.
                "23505" | "23503" | "23514" | "23502" | "42P07" | "42710" => Self::Clash,
                // A conflict, a server that is stopping or starting, or one that has become a
                // standby (25006).
                "40001" | "40P01" | "57P01" | "57P02" | "57P03" | "55P03" | "25006" => Self::Busy,
                // Only the server's words name the setting that the operator must raise.
                "53200" | "53300" => {
                    let said = error.as_db_error().map(|said| (said.message(), said.hint().unwrap_or_default()));
                    let (message, hint) = said.unwrap_or_default();
                    tracing::warn!("PostgreSQL: {message}. {hint}");
                    Self::Busy
                }
                // The server ended a session that stalled.
                "25P03" | "57P05" => Self::Busy,
                // Citus cannot reach a worker.
                "08000" | "08001" | "08003" | "08004" | "08006" | "08007" => Self::Busy,
                "XX000" if error.as_db_error().is_some_and(|e| e.message().starts_with(CITUS_WORKER_LOST_MESSAGE)) => {
                    Self::Busy
                }
                "53100" => Self::Full,
                code => Self::Engine {
                    code: code.to_owned(),
                    message: error.as_db_error().map_or_else(|| error.to_string(), |e| e.message().to_owned()),
                },
            },
            None if error.is_closed() => Self::Busy,
            None => {
                use std::error::Error as _;
                let message = error.source().map_or_else(|| error.to_string(), |source| format!("{error}: {source}"));
                Self::Engine { code: "driver".to_owned(), message }
            }
        }
    }
}

//! A command's error, with its exit code.

use crate::sentence;
use std::fmt;

#[derive(Debug)]
pub struct CommandFailure {
    /// The exit code: 1 general error; 2 wrong usage or setting; 3 the audit log was altered; 4 the database is missing
    /// or older than the program; 5 a file is not a backup of this program, is damaged, or is from a newer version.
    /// `wugong count` has its own: 1 a difference was found; 2 wrong usage or an unreadable file; 3 nothing fits the
    /// request.
    pub code: u8,
    error: anyhow::Error,
}

impl CommandFailure {
    /// Wrong usage or a wrong setting.
    pub fn from_usage_error(error: anyhow::Error) -> Self {
        Self { code: 2, error }
    }
    /// A `count` command ended with this exit code and has already printed the reason.
    pub fn from_count_command_exit_code(code: u8) -> Self {
        Self { code, error: anyhow::Error::msg("") }
    }
    /// Whether the error was already printed.
    pub fn is_reported(&self) -> bool {
        self.error.to_string().is_empty()
    }
    /// Whether the store returned `Busy`, as it also does for a county that takes no writes.
    pub fn is_database_busy(&self) -> bool {
        matches!(self.error.downcast_ref::<store::Error>(), Some(store::Error::Busy))
    }
    /// The audit log was altered; the details were already printed.
    pub fn altered_audit_log() -> Self {
        Self { code: 3, error: anyhow::anyhow!(sentence!("command-record-altered")) }
    }
    /// A backup's audit log was altered, so nothing was restored. `said` holds the findings.
    pub fn altered_audit_log_in_backup(said: &str) -> Self {
        let error = anyhow::anyhow!("{}\n{said}", crate::sentence!("restore-altered"));
        Self { code: 3, error }
    }
    /// A file is not a backup of this program, is damaged, or was made by a newer version.
    pub fn invalid_backup(error: anyhow::Error) -> Self {
        Self { code: 5, error }
    }
    /// The database is missing or has no schema. It has the same exit code as an outdated schema, because restarting
    /// helps in neither case.
    pub fn missing_database(error: anyhow::Error) -> Self {
        Self { code: 4, error }
    }
    /// The database schema is older than the program needs; `waiting` names the pending migrations.
    pub fn pending_migrations(waiting: &[&str]) -> Self {
        let error = anyhow::anyhow!(sentence!("command-database-old", list = waiting.join(", ")));
        Self { code: 4, error }
    }
}

impl From<anyhow::Error> for CommandFailure {
    fn from(error: anyhow::Error) -> Self {
        Self { code: 1, error }
    }
}
impl From<store::Error> for CommandFailure {
    fn from(error: store::Error) -> Self {
        Self { code: 1, error: error.into() }
    }
}
impl From<std::io::Error> for CommandFailure {
    fn from(error: std::io::Error) -> Self {
        Self { code: 1, error: error.into() }
    }
}

impl fmt::Display for CommandFailure {
    /// The error and its causes, in one line.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:#}", self.error)
    }
}

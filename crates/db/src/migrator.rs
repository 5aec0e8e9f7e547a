//! The connection that migrates a PostgreSQL schema while servers keep writing (docs/operating/upgrading.md).

#![expect(clippy::disallowed_types, reason = "a concurrent index cannot be built inside a unit of work")]

use super::citus;
use super::postgres::PostgresAddress;
use super::presence::ADVISORY_LOCK_CLASS;
use crate::migration::Migration;
use crate::{Error, Result};
use civic::time::Timestamp;
use postgres::Client;
use std::time::Duration;

type DriverResult<T> = std::result::Result<T, postgres::Error>;

/// Lock timeout of the first attempt, in milliseconds; each retry adds as much. It is short because writers queue
/// behind a statement that waits for its table.
const LOCK_WAIT_STEP_MS: u64 = 250;
/// Maximum lock timeout of one attempt, in milliseconds.
const LOCK_WAIT_MAX_MS: u64 = 2000;
/// Maximum number of attempts. With their pauses they take about twenty minutes, which outlasts most backups.
const TRANSACTION_ATTEMPTS_MAX: u64 = 300;

/// Holds the exclusive right to migrate the database until it is dropped.
pub struct Migrator {
    client: Client,
    /// Whether Citus already distributes the tables, so that new tables must be distributed immediately.
    distributed: bool,
    /// Whether Citus is installed and the tables are still local.
    pub must_distribute: bool,
}

impl Migrator {
    /// Connects, and waits until no other program migrates.
    pub fn connect(url: &str) -> Result<Self> {
        let mut client = PostgresAddress::parse(url)?.connect()?;
        // Poll for the lock. A blocking statement would hold a snapshot, and the other migrator's concurrent index
        // build would wait for that snapshot.
        while !try_advisory_lock(&mut client, "SELECT pg_try_advisory_lock($1, 1)")? {
            std::thread::sleep(Duration::from_millis(50));
        }
        let spread = citus::list_distributed_tables(&mut client).map_err(to_operator_error)?;
        let distributed = spread.as_ref().is_some_and(|tables| tables.iter().any(|table| table == "county"));
        Ok(Self { client, distributed, must_distribute: spread.is_some() && !distributed })
    }

    /// Tries to take exclusively the lock that running servers share. `true` means that no server is running, and none
    /// can start until this migrator is dropped.
    pub fn try_lock_out_servers(&mut self) -> Result<bool> {
        try_advisory_lock(&mut self.client, "SELECT pg_try_advisory_lock($1, 2)")
    }

    /// Whether a connected server runs a release too old to hold the servers' shared lock. Only such releases set an
    /// application name without a version.
    pub fn is_old_release_connected(&mut self) -> Result<bool> {
        let sessions =
            "SELECT 1 FROM pg_stat_activity WHERE datname = current_database() AND application_name = 'wugong'";
        Ok(!self.client.query(sessions, &[]).map_err(to_operator_error)?.is_empty())
    }

    /// Applies a migration that the database has not seen.
    pub fn apply_migration(&mut self, migration: &Migration, now: Timestamp) -> Result<()> {
        if self.distributed {
            tracing::info!("applying {} on every node", migration.name);
        }
        let indexes = migration.added_indexes();
        for (name, rest) in indexes.iter().flatten() {
            // Concurrent index builds wait for older transactions, but block no writer. An interrupted run leaves an
            // invalid index behind.
            let steps = [
                "SET lock_timeout = 0".to_owned(),
                format!("DROP INDEX CONCURRENTLY IF EXISTS {name}"),
                format!("CREATE INDEX CONCURRENTLY {name} {rest}"),
            ];
            steps.iter().try_for_each(|step| self.client.batch_execute(step)).map_err(to_operator_error)?;
        }
        let distributed = self.distributed;
        self.retry_transaction(migration.name, |client| {
            if distributed {
                client.batch_execute(citus::DISTRIBUTION_SETTINGS_SQL)?;
            }
            client.execute(
                "INSERT INTO schema_version (number, name, digest, applied_at) VALUES ($1, $2, $3, $4)",
                &[&migration.number, &migration.name, &migration.digest(), &now.millis()],
            )?;
            if migration.is_additive() {
                client.execute("UPDATE schema_version SET only_adds = TRUE WHERE number = $1", &[&migration.number])?;
            }
            if indexes.is_some() {
                return Ok(());
            }
            if !distributed {
                return client.batch_execute(migration.text);
            }
            for statement in migration.statements() {
                client.batch_execute(&statement)?;
                // Distribute a new table at once, because the next statement may fill it or add a foreign key to it.
                if statement.starts_with("CREATE TABLE") {
                    distribute_local_tables(client)?;
                }
            }
            Ok(())
        })
    }

    /// Distributes all tables and their rows across the Citus nodes, atomically.
    pub fn distribute_tables(&mut self) -> Result<()> {
        self.retry_transaction("the distribution", |client| {
            client.batch_execute(citus::DISTRIBUTION_SETTINGS_SQL)?;
            let steps = citus::plan_distribution(client)?;
            for (done, step) in steps.iter().enumerate() {
                if done % 25 == 0 {
                    tracing::info!("distributing the tables: step {} of {}", done + 1, steps.len());
                }
                client.batch_execute(step)?;
            }
            Ok(())
        })?;
        (self.distributed, self.must_distribute) = (true, false);
        Ok(())
    }

    /// Runs one transaction. If a table is in use, rolls back, lets the writers pass, and retries.
    fn retry_transaction(&mut self, name: &str, work: impl Fn(&mut Client) -> DriverResult<()>) -> Result<()> {
        for attempt in 1..=TRANSACTION_ATTEMPTS_MAX {
            let wait = (attempt * LOCK_WAIT_STEP_MS).min(LOCK_WAIT_MAX_MS);
            let begun = self.client.batch_execute(&format!("BEGIN; SET LOCAL lock_timeout = {wait}"));
            let Err(error) = begun.and_then(|()| work(&mut self.client)) else {
                return self.client.batch_execute("COMMIT").map_err(to_operator_error);
            };
            let undone = self.client.batch_execute("ROLLBACK");
            if undone.is_err() || !error.code().is_some_and(|state| matches!(state.code(), "55P03" | "40P01")) {
                return Err(to_operator_error(error));
            }
            if attempt % 10 == 0 {
                tracing::warn!("{name} waits for a table that is in use, perhaps by a backup");
            }
            std::thread::sleep(Duration::from_millis(wait));
        }
        let message = format!(
            "{name} was not applied: its tables stayed in use. Let backups end, then run `wugong migrate` again"
        );
        Err(Error::Engine { code: "migration".to_owned(), message })
    }
}

fn distribute_local_tables(client: &mut Client) -> DriverResult<()> {
    citus::plan_distribution(client)?.iter().try_for_each(|statement| client.batch_execute(statement))
}

fn try_advisory_lock(client: &mut Client, lock: &str) -> Result<bool> {
    client.query_one(lock, &[&ADVISORY_LOCK_CLASS]).and_then(|row| row.try_get(0)).map_err(to_operator_error)
}

/// Converts the error but keeps PostgreSQL's own message for the operator: a generic "busy" would hide a server setting
/// that is too low.
fn to_operator_error(error: postgres::Error) -> Error {
    match (Error::from_postgres(&error), error.as_db_error()) {
        (mapped @ Error::Full, _) | (mapped, None) => mapped,
        (_, Some(said)) => {
            let hint = said.hint().map(|hint| format!(". {hint}")).unwrap_or_default();
            Error::Engine { code: said.code().code().to_owned(), message: format!("{}{hint}", said.message()) }
        }
    }
}

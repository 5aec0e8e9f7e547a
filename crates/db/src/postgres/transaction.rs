//! One attempt at a transaction: the county's lock and fence, its units of work, its new stamp and the commit.

use super::session::{DriverResult, Session};
use super::{Connection, Pool, TransactionFailure, advisory_lock_key, commit, limits};
use crate::change_tracking::WrittenRanges;
use crate::group::{self, OpenTransaction, UnitOfWorkOutcome};
use crate::tx::Conn;
use crate::{Error, QueuedUnitOfWork, Tx, Value, fence};
use std::sync::atomic::Ordering;
use tokio_postgres::Statement;
use uuid::Uuid;

const READ_STAMP_SQL: &str = "SELECT stamp FROM county_version WHERE county_id = $1";
/// Violates `NOT NULL` if the stamp is no longer `$3`. The write lock holds on one node only, so while a shard moves,
/// this is what keeps two writers of a county apart.
const REPLACE_STAMP_SQL: &str = "INSERT INTO county_version AS v (county_id, stamp) VALUES ($1, $2)
    ON CONFLICT (county_id) DO UPDATE SET stamp = CASE WHEN v.stamp = $3 THEN excluded.stamp END";
const DELETE_BACKUP_STAMPS_SQL: &str =
    "DELETE FROM backup_stamp WHERE county_id = $1 AND name = ANY(string_to_array($2, ' '))";

/// The open transaction of one connection.
struct PostgresTransaction<'c> {
    session: &'c mut Session,
    pool: &'c Pool,
    has_changed: bool,
    written: WrittenRanges,
    is_retry: bool,
    uses_savepoints: bool,
    /// Whether writes are blocked because the county is paused, moved or closed.
    fence: bool,
}

impl OpenTransaction for PostgresTransaction<'_> {
    type Lost = TransactionFailure;
    // The stamp makes a county's writes serial. `SERIALIZABLE` would add conflicts between counties that share an index page.
    const BEGIN: &'static str = "BEGIN ISOLATION LEVEL REPEATABLE READ";

    fn expects_refusal(&self) -> bool {
        self.is_retry
    }

    fn step(&mut self, sql: &str) -> Result<(), TransactionFailure> {
        self.uses_savepoints = true;
        self.session.execute_batch(sql).map_err(|_| TransactionFailure::Nothing)
    }

    fn run(&mut self, unit: &mut QueuedUnitOfWork) -> Result<UnitOfWorkOutcome, TransactionFailure> {
        if self.fence && unit.fenced {
            return Ok(unit.fail_without_running(Error::Busy));
        }
        let inherits_replies = unit.writes && self.session.has_deferred_replies();
        let mut tx = Tx::new(Conn::Postgres(self.session), unit.county, unit.writes);
        tx.leaves_replies_pending = self.has_changed && !self.is_retry && !self.uses_savepoints;
        tx.outage = unit.county.is_none().then(|| self.pool.cluster.find_outage()).flatten();
        let ran = unit.run(&mut tx);
        // The error may belong to the unit before. The retry waits after each unit, and so finds the right one.
        tx.retry |= inherits_replies && tx.broken.is_some();
        self.has_changed |= ran.keep && ran.changed;
        self.written.append(&mut tx.written);
        // A write that waited for a shard's split goes on with a snapshot in which the new shard is empty. Its refusal may be false.
        if !ran.keep && ran.changed && unit.writes && unit.internal == 0 && !self.pool.cluster.list_nodes().is_empty() {
            (unit.internal, tx.retry) = (1, true);
        }
        if !ran.keep && tx.retry { Err(TransactionFailure::Nothing) } else { Ok(ran) }
    }
}

/// What a write reads under the county's lock, before its snapshot.
#[derive(Default)]
struct WriteStart {
    is_fenced: bool,
    unlock: Option<Statement>,
    delete_backup_stamps: Option<Statement>,
    replace_stamp: Option<(Statement, Vec<Value>)>,
}

/// `None` in an older schema that lacks the table, as during a migration or a restore.
fn prepare_if_table_exists(session: &mut Session, sql: &'static str) -> DriverResult<Option<Statement>> {
    match session.prepare_cached(sql) {
        Err(error) if error.code().is_some_and(|state| state.code() == "42P01") => Ok(None),
        prepared => prepared.map(Some),
    }
}

/// Takes one round trip. `None` if the server is read-only.
fn begin_write(connection: &mut Connection, county: Option<Uuid>) -> DriverResult<Option<WriteStart>> {
    let Connection { client: Some(session), held, server } = connection else { return Ok(None) };
    let mut prepare = |sql| county.map_or(Ok(None), |_| prepare_if_table_exists(session, sql));
    let delete_backup_stamps = prepare(DELETE_BACKUP_STAMPS_SQL)?;
    let (replace, reads) =
        (prepare(REPLACE_STAMP_SQL)?, [prepare(READ_STAMP_SQL)?, prepare(fence::COUNTY_HOSTING_STATE_SQL)?]);
    let (lock, key) = (session.prepare_cached(limits::TAKE_WRITE_LOCK_SQL)?, advisory_lock_key(county));
    let unlock = Some(session.prepare_cached(limits::RELEASE_WRITE_LOCK_SQL)?);
    // The lock comes before the snapshot, which then includes the previous write. The stamp comes before the fence, so
    // that a fence which is set later fails the commit.
    let locked = held.is_none().then(|| session.queue_query(lock, vec![key.into()]));
    let [stamp, state] = reads.map(|read| read.map(|read| session.queue_query(read, vec![county.into()])));
    let begun = session.queue_batch(PostgresTransaction::BEGIN);
    if let Some(locked) = locked {
        let Some(row) = session.wait_for(locked)?.pop() else {
            server.read_only = true;
            return Ok(None);
        };
        *held = Some(key);
        server.mirrored = row.try_get(2)?;
    }
    let [stamp, state] = [stamp, state].map(|reply| reply.map_or(Ok(Vec::new()), |reply| session.wait_for(reply)));
    let stamp: Option<Uuid> = stamp?.first().map(|row| row.try_get(0)).transpose()?;
    let is_fenced = fence::state_blocks_writes(state?.first().map(|row| row.try_get(0)).transpose()?);
    session.wait_for(begun)?;
    let replace_stamp =
        replace.map(|statement| (statement, vec![county.into(), super::generate_stamp().into(), stamp.into()]));
    Ok(Some(WriteStart { is_fenced, unlock, delete_backup_stamps, replace_stamp }))
}

pub(super) fn run_attempt(
    pool: &Pool,
    connection: &mut Connection,
    units: &mut Vec<QueuedUnitOfWork>,
    more: &mut dyn FnMut() -> Option<QueuedUnitOfWork>,
    is_retry: bool,
) -> Result<(), TransactionFailure> {
    let (writes, county) = units.first().map_or((false, None), |unit| (unit.writes, unit.county));
    let start = if writes { begin_write(connection, county).ok().flatten() } else { Some(WriteStart::default()) };
    let session = connection.client.as_mut().ok_or(TransactionFailure::Nothing)?;
    let Some(start) = start else {
        let _ = session.execute_batch("ROLLBACK");
        return Err(TransactionFailure::Nothing);
    };
    if !writes {
        let begun = session.queue_batch(limits::BEGIN_READ_TRANSACTION_SQL);
        session.defer_reply(begun).map_err(|_| TransactionFailure::Nothing)?;
    }
    let mut open = PostgresTransaction {
        session,
        pool,
        fence: start.is_fenced,
        has_changed: false,
        written: WrittenRanges::default(),
        is_retry,
        uses_savepoints: false,
    };
    let ran = match units.as_mut_slice() {
        [read] if !writes => open.run(read).map(|ran| ran.keep),
        _ => group::run_write_batch(&mut open, units, more)
            .and_then(|keep| open.session.wait_for_deferred().map(|()| keep).map_err(|_| TransactionFailure::Nothing)),
    };
    let replace_stamp = start.replace_stamp.filter(|_| open.has_changed);
    let written = open.written.list_stamp_names();
    if !matches!(ran, Ok(true)) {
        // If the rollback fails, the connection broke, and nothing was committed either.
        return ran.and(session.execute_batch("ROLLBACK").map_err(|_| TransactionFailure::Nothing));
    }
    if !writes {
        let ended = session.queue_batch("COMMIT");
        session.send_without_waiting(ended);
        return Ok(());
    }
    pool.counters.commits.fetch_add(1, Ordering::SeqCst);
    let unlock = start.unlock.zip(connection.held);
    if let Some(delete) = start.delete_backup_stamps.filter(|_| replace_stamp.is_some() && !written.is_empty()) {
        // If it fails, so does the next statement.
        drop(session.queue_statement(delete, vec![county.into(), written.join(" ").into()]));
    }
    let stamped = replace_stamp.map(|(statement, args)| session.queue_statement(statement, args));
    let committed =
        session.queue_batch(if connection.server.mirrored { limits::COMMIT_WITH_SYNC_STANDBY_SQL } else { "COMMIT" });
    let unlocked = unlock.map(|(statement, key)| session.queue_query(statement, vec![key.into()]));
    let outcome = commit::wait_for_commit(session, stamped, committed);
    if unlocked.is_some_and(|reply| session.wait_for(reply).is_ok()) {
        connection.held = None;
    }
    if outcome.is_err() {
        let _ = session.execute_batch("ROLLBACK");
    }
    outcome
}

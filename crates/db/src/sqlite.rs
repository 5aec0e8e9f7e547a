//! SQLite: one writer thread that groups queued writes into one commit, and several reader threads.

#![expect(clippy::disallowed_types, reason = "this is the one place that opens connections")]

use super::group::{self, OpenTransaction, UnitOfWorkOutcome};
use super::{DbCounters, QueuedUnitOfWork};
use crate::change_tracking::WrittenRanges;
use crate::fence::sql;
use crate::tx::Conn;
use crate::{Error, Result, Tx};
use crossbeam_channel::Receiver;
use std::collections::BTreeMap;
use std::path::Path;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

type UnitOfWorkReceiver = Receiver<QueuedUnitOfWork>;

/// Opens the connections and starts their threads.
pub(super) fn start_threads(
    path: &Path,
    readers: usize,
    writes: UnitOfWorkReceiver,
    reads: &UnitOfWorkReceiver,
    counters: &Arc<DbCounters>,
) -> Result<()> {
    let conn = open_writer(path)?;
    let own = counters.clone();
    std::thread::spawn(move || run_write_thread(&conn, &writes, &own));
    for _ in 0..readers {
        let conn = open_reader(path)?;
        let queue = reads.clone();
        std::thread::spawn(move || run_read_thread(&conn, &queue));
    }
    Ok(())
}

/// Page cache size of the writing connection.
const WRITER_CACHE_KIB: u32 = 32 * 1024;

/// Shrinks the writer's cache for a scan, until `cache_size_pragma` restores it.
pub const SCAN_CACHE_PRAGMA: &str = "PRAGMA cache_size = -512";

/// Returns the PRAGMAs that enlarge the writer's cache for a bulk write (`much`), or restore its usual size.
pub fn cache_size_pragma(much: bool) -> String {
    let kib = if much { 12 * WRITER_CACHE_KIB } else { WRITER_CACHE_KIB };
    format!("PRAGMA cache_size = -{kib}; PRAGMA shrink_memory")
}

pub(super) fn open_connection(path: &Path, write: bool) -> Result<rusqlite::Connection> {
    use rusqlite::OpenFlags;
    let mut flags = OpenFlags::SQLITE_OPEN_NO_MUTEX | OpenFlags::SQLITE_OPEN_READ_WRITE;
    if write {
        flags |= OpenFlags::SQLITE_OPEN_CREATE;
    }
    let conn = rusqlite::Connection::open_with_flags(path, flags).map_err(|e| Error::from_sqlite(&e))?;
    conn.busy_timeout(Duration::from_secs(20)).map_err(|e| Error::from_sqlite(&e))?;
    conn.set_prepared_statement_cache_capacity(1024);
    // Use one query plan per statement, whatever the parameters (https://www.sqlite.org/queryplanner-ng.html#qpstab).
    // Without this SQLite inspects the bound values and prepares most statements anew each time, which costs far more
    // than running them.
    conn.set_db_config(rusqlite::config::DbConfig::SQLITE_DBCONFIG_ENABLE_QPSG, true)
        .map_err(|e| Error::from_sqlite(&e))?;
    Ok(conn)
}

fn open_writer(path: &Path) -> Result<rusqlite::Connection> {
    let conn = open_connection(path, true)?;
    let mode: String =
        conn.query_row("PRAGMA journal_mode = WAL", [], |row| row.get(0)).map_err(|e| Error::from_sqlite(&e))?;
    // Some file systems do not support WAL mode, and SQLite then silently keeps the old mode.
    if mode != "wal" {
        return Err(Error::Engine {
            code: "journal_mode".to_owned(),
            message: format!("this folder cannot hold the database: no write-ahead log there, only {mode}"),
        });
    }
    // Without this, a deleted ballot, number or name stays readable in the free space of the file.
    conn.pragma_update(None, "secure_delete", true).map_err(|e| Error::from_sqlite(&e))?;
    // `synchronous = FULL`: an acknowledged write must survive a power cut. Group commit spreads the cost.
    conn.execute_batch(&format!(
        "PRAGMA synchronous = FULL; PRAGMA foreign_keys = ON; PRAGMA cache_size = -{WRITER_CACHE_KIB}; PRAGMA wal_autocheckpoint = 2000;"
    ))
    .map_err(|e| Error::from_sqlite(&e))?;
    Ok(conn)
}

fn open_reader(path: &Path) -> Result<rusqlite::Connection> {
    let conn = open_connection(path, false)?;
    // Keep the page cache small: each reader has its own, and every commit invalidates it. The operating system's
    // cache serves all readers.
    conn.execute_batch("PRAGMA query_only = ON; PRAGMA cache_size = -4096;").map_err(|e| Error::from_sqlite(&e))?;
    Ok(conn)
}

/// A connection that never writes, so that its `data_version` changes with every commit
/// (<https://www.sqlite.org/pragma.html#pragma_data_version>).
pub(super) struct CommitWatcher {
    /// The connection, and the result of its last read.
    reader: Mutex<(rusqlite::Connection, Option<i64>)>,
    reads_begun: AtomicU64,
}

impl CommitWatcher {
    pub(super) fn open(path: &Path) -> Result<Self> {
        let conn = open_connection(path, false)?;
        // It runs on the threads that serve requests, which must not wait for a lock.
        conn.busy_timeout(Duration::ZERO).map_err(|e| Error::from_sqlite(&e))?;
        Ok(Self { reader: Mutex::new((conn, None)), reads_begun: AtomicU64::new(0) })
    }

    /// Returns a version read after the call. A read takes several system calls, so requests that arrive together share one.
    pub(super) async fn read_data_version(&self) -> Option<i64> {
        let reads_before = self.reads_begun.load(Ordering::SeqCst);
        tokio::task::yield_now().await;
        let (conn, version) = &mut *self.reader.lock().ok()?;
        if self.reads_begun.load(Ordering::SeqCst) == reads_before {
            self.reads_begun.fetch_add(1, Ordering::SeqCst);
            *version = conn
                .prepare_cached("PRAGMA data_version")
                .and_then(|mut read| read.query_row([], |row| row.get(0)))
                .ok();
        }
        *version
    }
}

/// Moves the write-ahead log's content into the database file and truncates the log. If readers block this, nothing is
/// lost: the next open reads the log.
pub(super) fn checkpoint_wal(path: &Path) -> Result<()> {
    let conn = open_connection(path, false)?;
    conn.query_row("PRAGMA wal_checkpoint(TRUNCATE)", [], |_| Ok(())).map_err(|e| Error::from_sqlite(&e))
}

/// Writes the database file anew, without its free pages.
pub(super) fn vacuum_database(path: &Path) -> Result<()> {
    open_connection(path, false)?.execute_batch("VACUUM").map_err(|e| Error::from_sqlite(&e))?;
    checkpoint_wal(path)
}

fn run_write_thread(conn: &rusqlite::Connection, queue: &UnitOfWorkReceiver, counters: &DbCounters) {
    while let Ok(first) = queue.recv() {
        if first.is_abandoned_by_caller() {
            continue;
        }
        if let Err(error) = execute_cached(conn, SqliteTransaction::BEGIN) {
            first.send_reply(Err(error));
            continue;
        }
        let mut group = vec![first];
        let mut open = SqliteTransaction { conn, written: BTreeMap::new() };
        let committed = if group::run_write_batch(&mut open, &mut group, &mut || try_take_next_unit_of_work(queue))
            .is_ok()
        {
            open.delete_backup_stamps().and_then(|()| conn.execute_batch("COMMIT")).map_err(|e| Error::from_sqlite(&e))
        } else {
            tracing::error!("the transaction was lost, {} units with it", group.len());
            Err(Error::Busy)
        };
        if !conn.is_autocommit() {
            let _ = conn.execute_batch("ROLLBACK");
        }
        counters.commits.fetch_add(1, Ordering::SeqCst);
        for unit in group {
            unit.send_reply(committed.clone());
        }
    }
}

/// Takes the next queued unit whose caller still waits, without blocking.
fn try_take_next_unit_of_work(queue: &UnitOfWorkReceiver) -> Option<QueuedUnitOfWork> {
    queue.try_iter().find(|unit| !unit.is_abandoned_by_caller())
}

/// The open transaction of the writer.
struct SqliteTransaction<'c> {
    conn: &'c rusqlite::Connection,
    written: BTreeMap<Option<uuid::Uuid>, WrittenRanges>,
}

impl SqliteTransaction<'_> {
    fn delete_backup_stamps(&self) -> rusqlite::Result<()> {
        for (county, written) in self.written.iter().filter(|(county, _)| county.is_some()) {
            let mut delete =
                match self.conn.prepare_cached(sql!("DELETE FROM backup_stamp WHERE county_id = $1 AND name = $2")) {
                    // An older schema, as during a restore.
                    Err(error) if error.to_string().contains("no such table") => break,
                    prepared => prepared?,
                };
            for name in written.list_stamp_names() {
                delete.execute((crate::Value::from(*county), name))?;
            }
        }
        Ok(())
    }
}

impl OpenTransaction for SqliteTransaction<'_> {
    type Lost = Error;
    const BEGIN: &'static str = "BEGIN IMMEDIATE";

    fn step(&mut self, sql: &str) -> Result<()> {
        execute_cached(self.conn, sql)
    }

    fn run(&mut self, unit: &mut QueuedUnitOfWork) -> Result<UnitOfWorkOutcome> {
        let fence = unit
            .county
            .filter(|_| unit.fenced)
            .map(|county| super::fence::are_writes_blocked_on_sqlite(self.conn, county));
        let ran = match fence {
            Some(Ok(true)) => unit.fail_without_running(Error::Busy),
            Some(Err(error)) => unit.fail_without_running(error),
            Some(Ok(false)) | None => {
                let mut tx = Tx::new(Conn::Sqlite(self.conn), unit.county, true);
                let ran = unit.run(&mut tx);
                self.written.entry(unit.county).or_default().append(&mut tx.written);
                ran
            }
        };
        // A full disk makes SQLite roll back the whole transaction by itself. Nothing of the group is committed then,
        // and nothing more may run as if the transaction were still open.
        if self.conn.is_autocommit() { Err(Error::Busy) } else { Ok(ran) }
    }
}

fn run_read_thread(conn: &rusqlite::Connection, queue: &UnitOfWorkReceiver) {
    while let Ok(mut unit) = queue.recv() {
        if unit.is_abandoned_by_caller() {
            continue;
        }
        let begun = execute_cached(conn, "BEGIN");
        if begun.is_ok() {
            unit.run(&mut Tx::new(Conn::Sqlite(conn), unit.county, false));
            let _ = execute_cached(conn, "COMMIT");
        }
        // A transaction left open would show this thread's reads the same snapshot for ever.
        if !conn.is_autocommit() {
            let _ = conn.execute_batch("ROLLBACK");
        }
        unit.send_reply(begun);
    }
}

fn execute_cached(conn: &rusqlite::Connection, sql: &str) -> Result<()> {
    conn.prepare_cached(sql).and_then(|mut s| s.execute([])).map(drop).map_err(|e| Error::from_sqlite(&e))
}

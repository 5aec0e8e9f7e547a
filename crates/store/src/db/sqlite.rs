//! SQLite: one thread that writes and groups what waits into one commit, several that read.

#![expect(clippy::disallowed_types, reason = "this is the one place that opens connections")]

use super::group::{self, Open, Ran};
use super::{Counters, Unit};
use crate::tx::Conn;
use crate::{Error, Result, Tx};
use crossbeam_channel::Receiver;
use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

type Queue = Receiver<Unit>;

/// Opens the connections and starts their threads.
pub(super) fn start(path: &Path, readers: usize, writes: Queue, reads: &Queue, counters: &Arc<Counters>) -> Result<()> {
    let conn = writer(path)?;
    let own = counters.clone();
    std::thread::spawn(move || write_thread(&conn, &writes, &own));
    for _ in 0..readers {
        let conn = reader(path)?;
        let (queue, counters) = (reads.clone(), counters.clone());
        std::thread::spawn(move || read_thread(&conn, &queue, &counters));
    }
    Ok(())
}

/// What the writing connection keeps of the file in memory.
const WRITER_CACHE_KIB: u32 = 32 * 1024;

/// The statement by which it keeps more while much is written at once, and as much as usual afterwards.
pub(crate) fn room(much: bool) -> String {
    let kib = if much { 12 * WRITER_CACHE_KIB } else { WRITER_CACHE_KIB };
    format!("PRAGMA cache_size = -{kib}; PRAGMA shrink_memory")
}

pub(super) fn open(path: &Path, write: bool) -> Result<rusqlite::Connection> {
    use rusqlite::OpenFlags;
    let mut flags = OpenFlags::SQLITE_OPEN_NO_MUTEX | OpenFlags::SQLITE_OPEN_READ_WRITE;
    if write {
        flags |= OpenFlags::SQLITE_OPEN_CREATE;
    }
    let conn = rusqlite::Connection::open_with_flags(path, flags).map_err(|e| Error::sqlite(&e))?;
    conn.busy_timeout(Duration::from_secs(20)).map_err(|e| Error::sqlite(&e))?;
    conn.set_prepared_statement_cache_capacity(1024);
    // One way for one statement, whatever is asked (https://www.sqlite.org/queryplanner-ng.html#qpstab). Without this SQLite looks at what
    // is bound and prepares most statements anew each time, which costs far more than running them.
    conn.set_db_config(rusqlite::config::DbConfig::SQLITE_DBCONFIG_ENABLE_QPSG, true).map_err(|e| Error::sqlite(&e))?;
    Ok(conn)
}

fn writer(path: &Path) -> Result<rusqlite::Connection> {
    let conn = open(path, true)?;
    let mode: String =
        conn.query_row("PRAGMA journal_mode = WAL", [], |row| row.get(0)).map_err(|e| Error::sqlite(&e))?;
    // Some file systems cannot do it, and SQLite then silently keeps what it had.
    if mode != "wal" {
        return Err(Error::Engine {
            code: "journal_mode".to_owned(),
            message: format!("this folder cannot hold the database: no write-ahead log there, only {mode}"),
        });
    }
    // Without this, a deleted ballot, number or name stays readable in the free space of the file.
    conn.pragma_update(None, "secure_delete", true).map_err(|e| Error::sqlite(&e))?;
    // FULL: an acknowledged write must survive a power cut; the group commit pays for it.
    conn.execute_batch(&format!(
        "PRAGMA synchronous = FULL; PRAGMA foreign_keys = ON; PRAGMA cache_size = -{WRITER_CACHE_KIB}; PRAGMA wal_autocheckpoint = 2000;"
    ))
    .map_err(|e| Error::sqlite(&e))?;
    Ok(conn)
}

fn reader(path: &Path) -> Result<rusqlite::Connection> {
    let conn = open(path, false)?;
    // Each reader has its own cache, and every commit empties it. The system's cache serves them all.
    conn.execute_batch("PRAGMA query_only = ON; PRAGMA cache_size = -4096;").map_err(|e| Error::sqlite(&e))?;
    Ok(conn)
}

/// Moves what lies in the write-ahead log into the database file and empties the log. Where readers stand in the way, nothing is
/// lost: the next opening reads the log.
pub(super) fn settle(path: &Path) -> Result<()> {
    let conn = open(path, false)?;
    conn.query_row("PRAGMA wal_checkpoint(TRUNCATE)", [], |_| Ok(())).map_err(|e| Error::sqlite(&e))
}

/// Writes the database file anew, without its free pages.
pub(super) fn compact(path: &Path) -> Result<()> {
    open(path, false)?.execute_batch("VACUUM").map_err(|e| Error::sqlite(&e))?;
    settle(path)
}

fn write_thread(conn: &rusqlite::Connection, queue: &Queue, counters: &Counters) {
    while let Ok(first) = queue.recv() {
        if first.abandoned() {
            continue;
        }
        if let Err(error) = step(conn, Writing::BEGIN) {
            first.answer(Err(error));
            continue;
        }
        let mut group = vec![first];
        let committed = if group::run(&mut Writing { conn, counters }, &mut group, &mut || waiting(queue)).is_ok() {
            conn.execute_batch("COMMIT").map_err(|e| Error::sqlite(&e))
        } else {
            tracing::error!("the transaction was lost, {} units with it", group.len());
            Err(Error::Busy)
        };
        if !conn.is_autocommit() {
            let _ = conn.execute_batch("ROLLBACK");
        }
        counters.commits.fetch_add(1, Ordering::SeqCst);
        counters.generation.fetch_add(1, Ordering::SeqCst);
        for unit in group {
            unit.answer(committed.clone());
        }
    }
}

/// The next unit that waits already and whose caller still waits for it.
fn waiting(queue: &Queue) -> Option<Unit> {
    queue.try_iter().find(|unit| !unit.abandoned())
}

/// The open transaction of the writer.
struct Writing<'c> {
    conn: &'c rusqlite::Connection,
    counters: &'c Counters,
}

impl Open for Writing<'_> {
    type Lost = Error;
    const BEGIN: &'static str = "BEGIN IMMEDIATE";

    fn step(&mut self, sql: &str) -> Result<()> {
        step(self.conn, sql)
    }

    fn run(&mut self, unit: &mut Unit) -> Result<Ran> {
        let fence = unit.county.filter(|_| unit.fenced).map(|county| super::fence::on_sqlite(self.conn, county));
        let ran = match fence {
            Some(Ok(true)) => unit.refuse(Error::Busy),
            Some(Err(error)) => unit.refuse(error),
            Some(Ok(false)) | None => unit.run(&mut Tx::new(Conn::Sqlite(self.conn), unit.county, true), self.counters),
        };
        // A full disk makes SQLite roll the whole transaction back by itself. Nothing of the group is kept then, and
        // nothing more may run as if it still stood in a transaction.
        if self.conn.is_autocommit() { Err(Error::Busy) } else { Ok(ran) }
    }
}

fn read_thread(conn: &rusqlite::Connection, queue: &Queue, counters: &Counters) {
    while let Ok(mut unit) = queue.recv() {
        if unit.abandoned() {
            continue;
        }
        let begun = step(conn, "BEGIN");
        if begun.is_ok() {
            unit.run(&mut Tx::new(Conn::Sqlite(conn), unit.county, false), counters);
            let _ = step(conn, "COMMIT");
        }
        // A transaction left open would show this thread's readers the same moment for ever.
        if !conn.is_autocommit() {
            let _ = conn.execute_batch("ROLLBACK");
        }
        unit.answer(begun);
    }
}

fn step(conn: &rusqlite::Connection, sql: &str) -> Result<()> {
    conn.prepare_cached(sql).and_then(|mut s| s.execute([])).map(drop).map_err(|e| Error::sqlite(&e))
}

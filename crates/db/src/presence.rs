//! The shared lock that every running server holds, so that a migration can tell whether it is alone (docs/operating/upgrading.md).
//!
//! On PostgreSQL it is an advisory lock, on SQLite a lock on an empty file beside the database. Both end with the process.

#![expect(clippy::disallowed_types, reason = "the lock lasts as long as a connection of its own")]

use super::postgres::PostgresAddress;
use crate::{Db, DbOptions, Engine, Error, Result};
use crossbeam_channel::{RecvTimeoutError, Sender};
use std::fs::{File, TryLockError};
use std::time::Duration;

/// The first of the two keys of the PostgreSQL advisory locks. The second key is 1 for the migration lock, and 2 for
/// the lock that running servers share.
pub(super) const ADVISORY_LOCK_CLASS: i32 = i32::from_be_bytes(*b"wugo");
/// How often a server checks that its connection, and so its lock, is still alive.
const LOCK_CHECK_INTERVAL: Duration = Duration::from_secs(5);

/// Holds the shared lock of a running server, or a migration's exclusive lock, until dropped.
#[derive(Default)]
pub struct ServerOrMigrationLock {
    _file: Option<File>,
    _thread: Option<Sender<()>>,
}

impl ServerOrMigrationLock {
    /// Takes a server's shared lock, waiting while a migration holds it exclusively. A migration can run while the lock
    /// is lost, so `usable` rechecks the schema each time the lock is retaken.
    pub fn acquire_shared(db: &Db, usable: fn(&Db) -> Result<()>) -> Result<Self> {
        if db.engine() == Engine::Sqlite {
            let mut options = File::options();
            options.read(true).write(true).create(true).truncate(false);
            #[cfg(unix)]
            std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
            let locked = options.open(lock_file_path(db)).and_then(|file| file.lock_shared().map(|()| file));
            // Only warn: a full disk must not stop the server from serving pages.
            let file =
                locked.inspect_err(|error| tracing::warn!(%error, "`wugong migrate` will not notice this server"));
            return Ok(Self { _file: file.ok(), _thread: None });
        }
        let address = PostgresAddress::parse(db.url())?;
        let (held, dropped) = crossbeam_channel::bounded::<()>(0);
        let mut client = Some(connect_with_shared_lock(&address)?);
        // Check the schema on new connections, because after a failover the server's existing ones may still read from
        // the old primary.
        let options = DbOptions { url: db.url().to_owned(), threads: 1 };
        std::thread::spawn(move || {
            let mut checked = true;
            while dropped.recv_timeout(LOCK_CHECK_INTERVAL) == Err(RecvTimeoutError::Timeout) {
                if !client.as_mut().is_some_and(is_on_primary) {
                    client = connect_with_shared_lock(&address).ok();
                    checked = false;
                }
                if !checked && client.is_some() {
                    match Db::open(&options).and_then(|db| usable(&db)) {
                        Ok(()) => checked = true,
                        Err(error) => {
                            tracing::error!(%error, "the schema may no longer fit this server; stop it, or start the newer program")
                        }
                    }
                }
            }
        });
        Ok(Self { _file: None, _thread: Some(held) })
    }

    /// On SQLite, takes the lock exclusively, which keeps servers from starting. `None` while a server runs.
    pub fn try_exclusive(db: &Db) -> Option<Self> {
        // If the lock file is missing, no server has ever run on this database.
        let Ok(file) = File::open(lock_file_path(db)) else { return Some(Self::default()) };
        match file.try_lock() {
            Err(TryLockError::WouldBlock) => None,
            _ => Some(Self { _file: Some(file), _thread: None }),
        }
    }
}

/// The path of the lock file. It is not the database file, because closing a second descriptor of that would release
/// SQLite's locks.
fn lock_file_path(db: &Db) -> String {
    format!("{}-servers", db.url().strip_prefix("sqlite:").unwrap_or(db.url()))
}

/// Whether the connection is alive and its server accepts writes. A migration would not see a lock on any other server.
fn is_on_primary(client: &mut postgres::Client) -> bool {
    let writable = "SELECT current_setting('transaction_read_only') = 'off'";
    client.is_valid(LOCK_CHECK_INTERVAL).is_ok()
        && client.query_one(writable, &[]).and_then(|row| row.try_get::<_, bool>(0)).unwrap_or(false)
}

fn connect_with_shared_lock(address: &PostgresAddress) -> Result<postgres::Client> {
    let mut client = address.connect()?;
    loop {
        let row = client.query_one("SELECT pg_try_advisory_lock_shared($1, 2)", &[&ADVISORY_LOCK_CLASS]);
        if row.and_then(|row| row.try_get::<_, bool>(0)).map_err(|error| Error::from_postgres(&error))? {
            return Ok(client);
        }
        std::thread::sleep(Duration::from_millis(200));
    }
}

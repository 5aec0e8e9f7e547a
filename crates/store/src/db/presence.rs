//! The shared lock that every running server holds, so that a migration can tell whether it is alone (decision 0466).
//!
//! On PostgreSQL it is an advisory lock, on SQLite a lock on an empty file beside the database. Both end with the process.

#![expect(clippy::disallowed_types, reason = "the lock lasts as long as a connection of its own")]

use super::postgres::Address;
use crate::{Db, Engine, Error, Options, Result};
use crossbeam_channel::{RecvTimeoutError, Sender};
use std::fs::{File, TryLockError};
use std::time::Duration;

/// The first number of the advisory locks. The second is 1 for the migrator's turn, and 2 for the servers.
pub(super) const LOCKS: i32 = i32::from_be_bytes(*b"wugo");
/// How often a server checks that its connection, and so its lock, still stands.
const LOOK: Duration = Duration::from_secs(5);

/// Holds the lock until it is dropped.
#[derive(Default)]
pub struct Presence {
    _file: Option<File>,
    _thread: Option<Sender<()>>,
}

impl Presence {
    /// Takes a server's share. Waits while a migration needs to be alone. A migration can pass while the share is lost, so `usable`
    /// checks the schema each time the share is taken again.
    pub(crate) fn shared(db: &Db, usable: fn(&Db) -> Result<()>) -> Result<Self> {
        if db.engine() == Engine::Sqlite {
            let mut options = File::options();
            options.read(true).write(true).create(true).truncate(false);
            #[cfg(unix)]
            std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
            let locked = options.open(path(db)).and_then(|file| file.lock_shared().map(|()| file));
            // A full disk must not keep the pages from being read.
            let file =
                locked.inspect_err(|error| tracing::warn!(%error, "`wugong migrate` will not notice this server"));
            return Ok(Self { _file: file.ok(), _thread: None });
        }
        let address = Address::parse(db.url())?;
        let (held, dropped) = crossbeam_channel::bounded::<()>(0);
        let mut client = Some(joined(&address)?);
        // Not the server's own connections: they may still read from the old primary.
        let options = Options { url: db.url().to_owned(), threads: 1 };
        std::thread::spawn(move || {
            let mut checked = true;
            while dropped.recv_timeout(LOOK) == Err(RecvTimeoutError::Timeout) {
                if !client.as_mut().is_some_and(on_primary) {
                    client = joined(&address).ok();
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

    /// On SQLite: keeps servers from starting. `None` while one runs.
    pub(crate) fn sole(db: &Db) -> Option<Self> {
        // Without the file no server ever ran here.
        let Ok(file) = File::open(path(db)) else { return Some(Self::default()) };
        match file.try_lock() {
            Err(TryLockError::WouldBlock) => None,
            _ => Some(Self { _file: Some(file), _thread: None }),
        }
    }
}

/// Not the database's own file: closing a second descriptor of it would end SQLite's locks.
fn path(db: &Db) -> String {
    format!("{}-servers", db.url().strip_prefix("sqlite:").unwrap_or(db.url()))
}

/// Whether the connection stands and its server takes writes. A migration would not see a lock on any other server.
fn on_primary(client: &mut postgres::Client) -> bool {
    let writable = "SELECT current_setting('transaction_read_only') = 'off'";
    client.is_valid(LOOK).is_ok()
        && client.query_one(writable, &[]).and_then(|row| row.try_get::<_, bool>(0)).unwrap_or(false)
}

fn joined(address: &Address) -> Result<postgres::Client> {
    let mut client = address.connect()?;
    loop {
        let row = client.query_one("SELECT pg_try_advisory_lock_shared($1, 2)", &[&LOCKS]);
        if row.and_then(|row| row.try_get::<_, bool>(0)).map_err(|error| Error::postgres(&error))? {
            return Ok(client);
        }
        std::thread::sleep(Duration::from_millis(200));
    }
}

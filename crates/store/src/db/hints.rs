//! Hints: a commit that leaves work rings the bell of the worker that does it (decision 0460).
//!
//! A hint can be lost or needless. The tables alone say what is to be done, and [`crate::agenda`] reads them.

use super::postgres::Address;
use super::postgres::notify::{self, Notifier};
use super::{Db, Engine, Inner, sqlite};
use crate::agenda::Work;
use civic::id::CountyId;
use crossbeam_channel::{Receiver, RecvTimeoutError, Sender};
use std::collections::BTreeSet;
use std::path::Path;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Condvar, Mutex, MutexGuard, OnceLock, PoisonError, Weak};
use std::time::Duration;

/// The flag of a hint that tables have grown. The lower flags are those of [`Work`].
const GROWN: u8 = 16;
/// A process gives that hint once for so many new rows.
const GROWN_ROWS: u64 = 1_000;
/// Between two looks at whether anybody wrote to SQLite's file.
const FILE_EVERY: Duration = Duration::from_millis(250);

/// Other processes read these numbers, also those of another release.
const fn flag(work: Work) -> u8 {
    match work {
        Work::Seal => 1,
        Work::Jobs => 2,
        Work::Alerts => 4,
        Work::Exchange => 8,
    }
}

/// What a unit of work leaves behind.
#[derive(Clone, Copy, Default)]
pub(crate) struct Left {
    flags: u8,
    inserted: u64,
}

impl Left {
    /// Notes a statement that touched `rows` rows. The table decides, so no writer can forget its hint.
    pub(crate) fn note(&mut self, sql: &str, rows: u64) {
        let mut words = sql.split_ascii_whitespace();
        let (inserts, table) = match words.next() {
            Some("INSERT") if rows > 0 => (true, words.nth(1)),
            Some("UPDATE") if rows > 0 => (false, words.next()),
            _ => return,
        };
        if inserts {
            self.inserted = self.inserted.saturating_add(rows);
        }
        self.flags |= match table {
            Some("entry") if inserts => flag(Work::Seal),
            Some("job") => flag(Work::Jobs),
            Some("danger" | "alert") => flag(Work::Alerts),
            Some("outbound_request") => flag(Work::Exchange),
            _ => 0,
        };
    }
}

/// The hints that came since a [`Bell`] was last emptied.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct Heard {
    /// Counties in which a commit left work.
    pub counties: BTreeSet<CountyId>,
    /// Any county may have work: hints may have been missed, or they name no county.
    pub anywhere: bool,
}

impl Heard {
    /// Whether no hint came.
    pub fn is_empty(&self) -> bool {
        self.counties.is_empty() && !self.anywhere
    }
}

struct Inbox {
    flag: u8,
    heard: Mutex<Heard>,
    rung: Condvar,
}

/// Collects the hints for one kind of work until it is dropped. It holds each county once.
pub struct Bell(Arc<Inbox>);

impl Bell {
    /// Takes the hints that came.
    pub fn take(&self) -> Heard {
        std::mem::take(&mut *locked(&self.0.heard))
    }

    /// Returns when there is a hint to take, or after `patience`.
    pub fn wait(&self, patience: Duration) {
        drop(self.0.rung.wait_timeout_while(locked(&self.0.heard), patience, |heard| heard.is_empty()));
    }
}

fn locked<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

/// The bells of one process, and its way to those of others.
#[derive(Default)]
pub(super) struct Hints {
    bells: Mutex<Vec<Weak<Inbox>>>,
    inserted: AtomicU64,
    notifier: OnceLock<Notifier>,
}

impl Hints {
    fn bell(&self, flag: u8) -> Bell {
        let inbox = Arc::new(Inbox { flag, heard: Mutex::default(), rung: Condvar::new() });
        let mut bells = locked(&self.bells);
        bells.retain(|bell| bell.strong_count() > 0);
        bells.push(Arc::downgrade(&inbox));
        Bell(inbox)
    }

    /// Rings the bells of these flags for a county, or for any. Answers whether this process has a bell of whatever kind.
    pub(super) fn ring(&self, county: Option<CountyId>, flags: u8) -> bool {
        let mut any = false;
        for inbox in locked(&self.bells).iter().filter_map(Weak::upgrade) {
            any = true;
            if inbox.flag & flags != 0 {
                let mut heard = locked(&inbox.heard);
                heard.counties.extend(county);
                heard.anywhere |= county.is_none();
                inbox.rung.notify_all();
            }
        }
        any
    }

    /// Passes on what a committed unit left. A process with a worker of its own tells no other.
    pub(super) fn committed(&self, county: CountyId, left: Left) {
        let before = self.inserted.fetch_add(left.inserted, Ordering::Relaxed);
        let grown = before % GROWN_ROWS + left.inserted >= GROWN_ROWS;
        let flags = if grown { left.flags | GROWN } else { left.flags };
        if flags != 0
            && !self.ring(Some(county), flags)
            && let Some(notifier) = self.notifier.get()
        {
            notifier.send(county, flags);
        }
    }
}

/// A command ends right after its last write, and its hints would end with it.
impl Drop for Inner {
    fn drop(&mut self) {
        if let Some(notifier) = self.hints.notifier.get() {
            notifier.flush();
        }
    }
}

/// Brings the hints of other processes to the bells of this one until it is dropped.
pub struct Listener {
    _running: Sender<()>,
}

impl Db {
    /// A bell that rings after each commit that leaves such work. It rings before the writer gets its answer.
    pub fn bell(&self, work: Work) -> Bell {
        self.0.hints.bell(flag(work))
    }

    /// A bell that rings whenever a process has inserted another thousand rows.
    pub fn growth_bell(&self) -> Bell {
        self.0.hints.bell(GROWN)
    }

    /// From now on this process sends its hints to the workers of others while it has no bell itself. SQLite needs no sender.
    pub fn send_hints(&self) {
        if self.0.engine == Engine::Postgres {
            self.0.hints.notifier.get_or_init(|| Notifier::start(self.0.url.clone()));
        }
    }

    /// Listens for other processes, on a connection of its own. Every bell rings for any county once that connection stands, and again
    /// after it was lost.
    pub fn listen(&self) -> Listener {
        let (running, stop) = crossbeam_channel::bounded(0);
        let (engine, url, hints) = (self.0.engine, self.0.url.clone(), self.0.hints.clone());
        std::thread::spawn(move || {
            let address = (engine == Engine::Postgres).then(|| Address::parse(&url));
            loop {
                let ended = match &address {
                    Some(Ok(address)) => notify::listen(address, &hints, &stop),
                    Some(Err(error)) => Err(error.clone()),
                    None => follow(Path::new(url.strip_prefix("sqlite:").unwrap_or(&url)), &hints, &stop),
                };
                if let Err(error) = ended {
                    tracing::debug!(%error, "hints of other processes do not arrive");
                }
                if stopped(&stop, Duration::from_secs(2)) {
                    return;
                }
            }
        });
        Listener { _running: running }
    }
}

/// Waits so long, and says whether the [`Listener`] was dropped.
pub(super) fn stopped(stop: &Receiver<()>, patience: Duration) -> bool {
    stop.recv_timeout(patience) != Err(RecvTimeoutError::Timeout)
}

/// SQLite's `data_version` changes with each commit of another connection (<https://www.sqlite.org/pragma.html#pragma_data_version>).
fn follow(path: &Path, hints: &Hints, stop: &Receiver<()>) -> crate::Result<()> {
    let conn = sqlite::open(path, false)?;
    let mut known = None;
    loop {
        let version = conn.query_row("PRAGMA data_version", [], |row| row.get::<_, i64>(0));
        let version = Some(version.map_err(|e| crate::Error::sqlite(&e))?);
        if version != known {
            known = version;
            hints.ring(None, u8::MAX);
        }
        if stopped(stop, FILE_EVERY) {
            return Ok(());
        }
    }
}

//! The driver switch: connection threads, group commit on SQLite, retries on PostgreSQL. No driver type leaves this room.

pub mod about;
pub(crate) mod analysis;
pub(crate) mod citus;
pub mod copy;
mod fence;
mod group;
pub(crate) mod hints;
pub(crate) mod migrator;
mod postgres;
pub(crate) mod presence;
pub(crate) use postgres::conflict;
mod sqlite;

pub(crate) use sqlite::room;

use crate::{Done, Error, Result, Tx};
use civic::id::CountyId;
use crossbeam_channel::Sender;
use std::any::Any;
use std::collections::BTreeSet;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::{Path, PathBuf};
use std::pin::Pin;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;
use tokio::sync::oneshot;
use uuid::Uuid;

/// Which engine holds the data.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Engine {
    /// The embedded engine: one file.
    Sqlite,
    /// A PostgreSQL server.
    Postgres,
}

/// See [`Db::stamp`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stamp(Sign);

#[derive(Clone, Debug, PartialEq, Eq)]
enum Sign {
    /// Of the embedded engine: this process's commits, and the write-ahead log for those of others.
    Log { generation: u64, len: u64, time: std::time::SystemTime },
    /// Of a server: the snapshot that a statement would see.
    Snapshot(Arc<str>),
}

/// Where the data is and how many threads talk to it.
#[derive(Clone, Debug)]
pub struct Options {
    /// `sqlite:PATH`, a bare path, or `postgres://user@host:port/name`, the last with `?sslmode=verify-full` and
    /// `&sslrootcert=FILE` where the server is not on this machine.
    pub url: String,
    /// Reader threads on SQLite, connections on PostgreSQL.
    pub threads: usize,
}

/// Units that may wait before callers are told that the database is busy.
const QUEUE_MAX: usize = 4096;
/// How long an asynchronous caller waits for its answer. Beyond this the reader has pressed the button again.
const WAIT_MAX: Duration = Duration::from_secs(30);

/// Two writes to a file within this time may carry the same time: its clock ticks in steps of up to ten milliseconds.
const FILE_TICK: Duration = Duration::from_millis(20);

/// What a unit of work answers, or the refusal that it ends with. Their types are left behind here and found again in [`own`]: so what carries
/// units to their threads and back is compiled once, and not for each of the hundreds that there are.
type Outcome = std::result::Result<Box<dyn Any + Send>, Box<dyn Any + Send>>;

/// A unit of work on its way.
struct Unit {
    run: Box<dyn Fn(&mut Tx<'_>) -> Outcome + Send>,
    county: Option<Uuid>,
    writes: bool,
    /// It is a write that the fence of a paused, moved or closed county refuses.
    fenced: bool,
    /// Runs that ended with an internal error of the server.
    internal: u8,
    result: Option<Result<Outcome>>,
    /// What its last run left for the worker, and where that is told after the commit.
    left: hints::Left,
    hints: Arc<hints::Hints>,
    reply: oneshot::Sender<Result<Outcome>>,
}

impl Unit {
    /// Runs it in a transaction, and counts its statements.
    fn run(&mut self, tx: &mut Tx<'_>, counters: &Counters) -> group::Ran {
        let run = &self.run;
        let result = catch_unwind(AssertUnwindSafe(|| run(tx)))
            .map_err(|_| Error::Engine { code: "panic".to_owned(), message: "a unit of work panicked".to_owned() });
        // Citus gives XX000 for passing troubles too. Nothing is committed yet, so a new run is safe; an error that stays is reported.
        if matches!(&tx.broken, Some(Error::Engine { code, .. }) if code == "XX000") && self.internal < 2 {
            self.internal += 1;
            tx.retry = true;
        }
        // PostgreSQL keeps nothing of a transaction after a statement failed in it, whatever the closure made of the error.
        // So that both engines do the same, such a unit is refused on SQLite as well.
        let changed = tx.changed || tx.broken.is_some();
        let result = match (result, tx.broken.take()) {
            (Ok(Ok(_)), Some(error)) => Err(error),
            (result, _) => result,
        };
        let keep = matches!(result, Ok(Ok(_)));
        self.result = Some(result);
        self.left = tx.left;
        counters.ran(tx);
        group::Ran { keep, changed, statements: tx.statements }
    }
    /// Ends it without a run.
    fn refuse(&mut self, error: Error) -> group::Ran {
        self.result = Some(Err(error));
        group::Ran { keep: false, changed: false, statements: 0 }
    }
    /// Throws the result of a run away that was not kept and that another one follows.
    fn forget(&mut self) {
        self.result = None;
    }
    /// The caller went away before the unit began: nobody waits for its answer, so it need not run.
    fn abandoned(&self) -> bool {
        self.reply.is_closed()
    }
    /// Answers the caller; an error here means that the commit did not happen, or is not known to have happened.
    fn answer(self, committed: Result<()>) {
        let result = match (committed, self.result) {
            (Ok(()), Some(result)) => result,
            // A refusal stays a refusal, whatever became of the others in the group.
            (Err(_), Some(refusal @ (Err(_) | Ok(Err(_))))) => refusal,
            (Err(error), _) => Err(error),
            (Ok(()), None) => Err(Error::Busy),
        };
        if let (Ok(Ok(_)), Some(county), true) = (&result, self.county, self.writes) {
            self.hints.committed(CountyId::from(county), self.left);
        }
        let _ = self.reply.send(result);
    }
}

/// The outcome with its types again; they are those of the closure that it came from.
fn own<T: 'static, E: From<Error> + 'static>(outcome: Result<Outcome>) -> std::result::Result<T, E> {
    match outcome.map_err(E::from)? {
        Ok(answer) => answer.downcast().map(|answer| *answer).map_err(|_| E::from(Error::Busy)),
        Err(refusal) => Err(refusal.downcast().map_or_else(|_| E::from(Error::Busy), |refusal| *refusal)),
    }
}

/// The answer of a unit of work, to be waited for. Behind a pointer, for the compiler looks through all that a future holds wherever one
/// of the pages' has to be [`Send`].
type Answer<T, E> = Pin<Box<dyn Future<Output = std::result::Result<T, E>> + Send>>;

#[derive(Default)]
struct Counters {
    statements: AtomicU64,
    /// Statements that one reading ran again and again.
    repeated: Mutex<BTreeSet<&'static str>>,
    commits: AtomicU64,
    /// Grows with every commit that wrote something, before any of its callers is answered.
    generation: AtomicU64,
}

impl Counters {
    /// Counts what a unit of work ran.
    fn ran(&self, tx: &Tx<'_>) {
        self.statements.fetch_add(tx.statements, Ordering::SeqCst);
        for sql in tx.repeated() {
            if let Ok(mut all) = self.repeated.lock() {
                all.insert(sql);
            }
        }
    }
}

struct Inner {
    engine: Engine,
    url: String,
    write: Sender<Unit>,
    read: Sender<Unit>,
    counters: Arc<Counters>,
    /// Where a server answers stamps.
    stamps: Option<postgres::Stamps>,
    /// SQLite's write-ahead log, for stamps. SQLite puts no lock on that file, and deletes it only when the last connection closes.
    log: std::sync::OnceLock<std::fs::File>,
    hints: Arc<hints::Hints>,
}

/// The database. Cheap to clone; the threads end when the last clone is dropped.
#[derive(Clone)]
pub struct Db(Arc<Inner>, Fences);

/// What the writes of one handle do at the fence of a county.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Fences {
    Hold,
    Pass,
}

impl Db {
    /// Opens the database and starts its threads. Migrates nothing: see [`crate::migrate`].
    pub fn open(options: &Options) -> Result<Self> {
        let counters = Arc::new(Counters::default());
        let hints: Arc<hints::Hints> = Arc::default();
        let log = std::sync::OnceLock::new();
        let threads = options.threads.clamp(1, 64);
        let (write, writes) = crossbeam_channel::bounded(QUEUE_MAX);
        if options.url.starts_with("postgres://") || options.url.starts_with("postgresql://") {
            let stamps = Some(postgres::start(&options.url, threads, &writes, &counters)?);
            let (url, read) = (options.url.clone(), write.clone());
            Ok(Self(
                Arc::new(Inner { engine: Engine::Postgres, url, write, read, counters, stamps, log, hints }),
                Fences::Hold,
            ))
        } else {
            let path = PathBuf::from(options.url.strip_prefix("sqlite:").unwrap_or(&options.url));
            let (read, reads) = crossbeam_channel::bounded(QUEUE_MAX);
            sqlite::start(&path, threads, writes, &reads, &counters)?;
            let url = options.url.clone();
            Ok(Self(
                Arc::new(Inner { engine: Engine::Sqlite, url, write, read, counters, stamps: None, log, hints }),
                Fences::Hold,
            ))
        }
    }

    /// The same database for the operator's commands. Its writes also reach a county that is paused, moved or closed, where others end
    /// with [`Error::Busy`].
    pub fn unfenced(&self) -> Self {
        Self(self.0.clone(), Fences::Pass)
    }

    /// Which engine this is.
    pub fn engine(&self) -> Engine {
        self.0.engine
    }

    /// The address it was opened with.
    #[doc(hidden)]
    pub fn url(&self) -> &str {
        &self.0.url
    }

    /// Statements run so far, over all threads. A page's cost is the difference before and after.
    pub fn statements(&self) -> u64 {
        self.0.counters.statements.load(Ordering::SeqCst)
    }

    /// Statements that some reading ran row by row where one could have answered for all, since this was asked last. Only a debug build
    /// looks for them.
    pub fn repeated(&self) -> Vec<&'static str> {
        self.0
            .counters
            .repeated
            .lock()
            .map(|mut all| std::mem::take(&mut *all).into_iter().collect())
            .unwrap_or_default()
    }

    /// Commits of write units so far. There are fewer than writes, since those that wait share one.
    pub fn commits(&self) -> u64 {
        self.0.counters.commits.load(Ordering::SeqCst)
    }

    /// A number that has grown by the time a write of this process is acknowledged: what was rendered under the same number
    /// is not older than the last acknowledged write. Writes of another process do not move it.
    pub fn generation(&self) -> u64 {
        self.0.counters.generation.load(Ordering::SeqCst)
    }

    /// Units of work that wait for a thread: reads and writes. On PostgreSQL both wait together, and count as reads.
    pub fn waiting(&self) -> (usize, usize) {
        match self.0.engine {
            Engine::Sqlite => (self.0.read.len(), self.0.write.len()),
            Engine::Postgres => (self.0.read.len(), 0),
        }
    }

    /// Brings the database file up to date with its write-ahead log, at the end of a server. PostgreSQL does that by itself.
    pub fn settle(&self) -> Result<()> {
        match self.0.engine {
            Engine::Sqlite => sqlite::settle(Path::new(self.0.url.strip_prefix("sqlite:").unwrap_or(&self.0.url))),
            Engine::Postgres => Ok(()),
        }
    }

    /// Writes SQLite's file anew, so that its free pages keep nothing that was removed. On PostgreSQL this is the operator's task.
    pub(crate) fn compact(&self) -> Result<()> {
        match self.0.engine {
            Engine::Sqlite => sqlite::compact(Path::new(self.0.url.strip_prefix("sqlite:").unwrap_or(&self.0.url))),
            Engine::Postgres => Ok(()),
        }
    }

    /// Runs a read of one county: every statement sees the same moment.
    pub fn read<T, E, F>(&self, county: CountyId, f: F) -> Answer<T, E>
    where
        F: Fn(&mut Tx<'_>) -> std::result::Result<T, E> + Send + 'static,
        T: Send + 'static,
        E: From<Error> + Send + 'static,
    {
        wait(self.send(Some(county), false, f))
    }

    /// Runs a write of one county, whole or not at all. The answer comes after the data is on disk. `f` may run more than once.
    ///
    /// Whoever drops the future before its answer does not know whether the write was kept, as after [`Error::Busy`].
    pub fn write<T, E, F>(&self, county: CountyId, f: F) -> Answer<T, E>
    where
        F: Fn(&mut Tx<'_>) -> std::result::Result<Done<T>, E> + Send + 'static,
        T: Send + 'static,
        E: From<Error> + Send + 'static,
    {
        wait(self.send(Some(county), true, move |tx| f(tx).map(|done| done.0)))
    }

    /// As [`Db::read`], for threads outside the asynchronous world: commands, tests, the generator.
    pub fn read_now<T, E, F>(&self, county: CountyId, f: F) -> std::result::Result<T, E>
    where
        F: Fn(&mut Tx<'_>) -> std::result::Result<T, E> + Send + 'static,
        T: Send + 'static,
        E: From<Error> + Send + 'static,
    {
        block(self.send(Some(county), false, f))
    }

    /// As [`Db::write`], for threads outside the asynchronous world.
    pub fn write_now<T, E, F>(&self, county: CountyId, f: F) -> std::result::Result<T, E>
    where
        F: Fn(&mut Tx<'_>) -> std::result::Result<Done<T>, E> + Send + 'static,
        T: Send + 'static,
        E: From<Error> + Send + 'static,
    {
        block(self.send(Some(county), true, move |tx| f(tx).map(|done| done.0)))
    }

    /// Runs a read of the few tables that belong to no county; arguments begin at `$1`.
    pub fn shared<T, F>(&self, f: F) -> Answer<T, Error>
    where
        F: Fn(&mut Tx<'_>) -> Result<T> + Send + 'static,
        T: Send + 'static,
    {
        wait(self.send(None, false, f))
    }

    /// As [`Db::shared`], for threads outside the asynchronous world, and for writes too: migrations, making a county.
    pub fn shared_now<T, F>(&self, writes: bool, f: F) -> Result<T>
    where
        F: Fn(&mut Tx<'_>) -> Result<T> + Send + 'static,
        T: Send + 'static,
    {
        block(self.send(None, writes, f))
    }

    /// What the data looks like right now, in one comparable value: it has changed by the time a write is acknowledged, by this
    /// process or by another one. `None` where that cannot be told: on SQLite for a moment after a write, when the log's time
    /// cannot tell two writes apart yet; on PostgreSQL while the server is away, and on Citus.
    pub async fn stamp(&self) -> Option<Stamp> {
        match &self.0.stamps {
            Some(stamps) => stamps.now().await.map(|snapshot| Stamp(Sign::Snapshot(snapshot))),
            None => self.log_stamp(),
        }
    }

    #[expect(
        clippy::disallowed_methods,
        reason = "compared with the time of a file, and with nothing that a rule looks at"
    )]
    fn log_stamp(&self) -> Option<Stamp> {
        if self.0.log.get().is_none() {
            let path = self.0.url.strip_prefix("sqlite:").unwrap_or(&self.0.url);
            let _ = self.0.log.set(std::fs::File::open(format!("{path}-wal")).ok()?);
        }
        let log = self.0.log.get()?.metadata().ok()?;
        let time = log.modified().ok()?;
        let age = std::time::SystemTime::now().duration_since(time).ok()?;
        (age > FILE_TICK).then(|| Stamp(Sign::Log { generation: self.generation(), len: log.len(), time }))
    }

    fn send<T, E, F>(&self, county: Option<CountyId>, writes: bool, run: F) -> oneshot::Receiver<Result<Outcome>>
    where
        F: Fn(&mut Tx<'_>) -> std::result::Result<T, E> + Send + 'static,
        T: Send + 'static,
        E: Send + 'static,
    {
        self.queue(
            county,
            writes,
            Box::new(move |tx| match run(tx) {
                Ok(answer) => Ok(Box::new(answer)),
                Err(refusal) => Err(Box::new(refusal)),
            }),
        )
    }

    fn queue(
        &self,
        county: Option<CountyId>,
        writes: bool,
        run: Box<dyn Fn(&mut Tx<'_>) -> Outcome + Send>,
    ) -> oneshot::Receiver<Result<Outcome>> {
        let (reply, answer) = oneshot::channel();
        let fenced = writes && self.1 == Fences::Hold;
        let (left, hints) = (hints::Left::default(), self.0.hints.clone());
        let unit = Unit {
            run,
            county: county.map(|c| c.uuid()),
            writes,
            fenced,
            internal: 0,
            result: None,
            left,
            hints,
            reply,
        };
        let queue = if writes { &self.0.write } else { &self.0.read };
        // A full queue means that the disk cannot follow: callers are told so at once instead of piling up.
        if let Err(refused) = queue.try_send(unit) {
            refused.into_inner().answer(Err(Error::Busy));
        }
        answer
    }
}

fn wait<T: 'static, E: From<Error> + 'static>(answer: oneshot::Receiver<Result<Outcome>>) -> Answer<T, E> {
    Box::pin(async { own(patient(answer).await) })
}

async fn patient(answer: oneshot::Receiver<Result<Outcome>>) -> Result<Outcome> {
    // A unit that has not begun when its caller leaves does not run at all, so that a queue left from a bad minute is gone
    // in a moment.
    match tokio::time::timeout(WAIT_MAX, answer).await {
        Ok(Ok(result)) => result,
        Ok(Err(_)) | Err(_) => Err(Error::Busy),
    }
}

fn block<T: 'static, E: From<Error> + 'static>(
    answer: oneshot::Receiver<Result<Outcome>>,
) -> std::result::Result<T, E> {
    own(answer.blocking_recv().unwrap_or(Err(Error::Busy)))
}

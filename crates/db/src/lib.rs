//! The database layer over both drivers: connection threads, group commit on SQLite, retries on PostgreSQL. No driver
//! type leaves this crate.
//!
//! This crate knows no entity: `store` decodes rows, lists the migrations and wraps `Db` and `Transaction` for its callers.

pub mod about;
mod analysis;
mod change_tracking;
mod citus;
mod combined_query;
pub mod copy;
mod custody;
mod error;
pub use combined_query::build_count_query;
pub use query_cache::Query;
mod fence;
mod group;
mod hints;
mod migration;
mod migrator;
mod postgres;
mod presence;
mod query_cache;
mod row;
mod shared_read;
mod sqlite;
mod tx;
mod value;

pub use crate::postgres::cluster::{ClusterNode, NodeAccess};
pub use analysis::{analyse_postgres, purge_old_values};
pub use citus::list_distribution_statements;
pub use custody::CountyHostingState;
pub use error::Error;
pub use hints::{PendingWakeUpHints, ReceivedWakeUpHints, WakeUpHintListener, WorkerSignal};
pub use migration::{ADDITIVE_MIGRATION_HEADER, BREAKING_MIGRATION_HEADER, Migration};
pub use migrator::Migrator;
pub use presence::ServerOrMigrationLock;
pub use row::{NativeColumn, Row};
pub use shared_read::share_read_transaction;
pub use sqlite::{SCAN_CACHE_PRAGMA, cache_size_pragma};
pub use tx::Transaction;
pub use value::Value;

use crate::tx::Tx;
use civic::id::CountyId;
use crossbeam_channel::Sender;
use std::any::Any;
use std::collections::{BTreeMap, BTreeSet};
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::{Path, PathBuf};
use std::pin::Pin;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;
use tokio::sync::oneshot;
use uuid::Uuid;

/// The result type of this crate.
pub type Result<T> = std::result::Result<T, Error>;

/// The database engine in use.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Engine {
    /// The embedded engine: one file.
    Sqlite,
    /// A PostgreSQL server.
    Postgres,
}

/// An opaque value that changes whenever the data changes, for comparing two points in time; see `Db::data_version`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DataVersion(DataVersionSource);

#[derive(Clone, Debug, PartialEq, Eq)]
enum DataVersionSource {
    /// SQLite: a number that each commit of any process changes.
    Counter(i64),
    /// PostgreSQL: the county's stamp.
    Stamp(Uuid),
}

enum VersionReader {
    Sqlite(Box<sqlite::CommitWatcher>),
    Postgres(postgres::StampSource),
}

/// The database's location and number of connection threads.
#[derive(Clone, Debug)]
pub struct DbOptions {
    /// `sqlite:PATH`, a bare path, or `postgres://user@host:port/name`, the last with `?sslmode=verify-full` and
    /// `&sslrootcert=FILE` where the server is not on this machine.
    pub url: String,
    /// Reader threads on SQLite, connections on PostgreSQL.
    pub threads: usize,
}

/// The maximum number of queued units of work before callers get `Error::Busy`.
const QUEUED_UNITS_MAX: usize = 4096;
/// How long an async caller waits for its result. By then the user will have retried anyway.
const REPLY_TIMEOUT: Duration = Duration::from_secs(30);

/// The type-erased result or refusal of a unit of work; `downcast_outcome` restores the types. Erasing them means the
/// queueing code is compiled once, not for each of hundreds of closures.
type TypeErasedOutcome = std::result::Result<Box<dyn Any + Send>, Box<dyn Any + Send>>;

/// The closure of a unit of work, with its result type erased.
type TypeErasedUnitOfWork = Box<dyn Fn(&mut dyn Transaction) -> TypeErasedOutcome + Send>;

/// A unit of work in the queue of a connection thread.
struct QueuedUnitOfWork {
    run: TypeErasedUnitOfWork,
    county: Option<Uuid>,
    writes: bool,
    /// Whether this is a write that is refused in a paused, moved or closed county.
    fenced: bool,
    /// Number of runs whose failure Citus may have caused.
    internal: u8,
    result: Option<Result<TypeErasedOutcome>>,
    /// The background work that the last run triggered; `hints` announces it after the commit.
    left: hints::PendingWakeUpHints,
    hints: Arc<hints::WakeUpHintRouter>,
    reply: oneshot::Sender<Result<TypeErasedOutcome>>,
    counters: Arc<DbCounters>,
    /// The reads of a request, which run in place of `run`.
    joined: Option<crossbeam_channel::Receiver<shared_read::JoinedRead>>,
}

impl QueuedUnitOfWork {
    /// Runs the unit in a transaction, and counts its statements.
    fn run(&mut self, tx: &mut Tx<'_>) -> group::UnitOfWorkOutcome {
        if let Some(reads) = self.joined.take() {
            return shared_read::run_joined_reads(&reads, tx);
        }
        let run = &self.run;
        let result = catch_unwind(AssertUnwindSafe(|| run(tx)))
            .map_err(|_| Error::Engine { code: "panic".to_owned(), message: "a unit of work panicked".to_owned() });
        if !(tx.leaves_replies_pending && tx.broken.is_none() && matches!(result, Ok(Ok(_)))) {
            tx.wait_for_deferred();
        }
        // Citus reports transient failures as XX000 too. Nothing is committed yet, so a retry is safe; a persistent
        // error is reported.
        if matches!(&tx.broken, Some(Error::Engine { code, .. }) if code == "XX000") && self.internal < 2 {
            self.internal += 1;
            tx.retry = true;
        }
        // After a failed statement PostgreSQL discards the whole transaction, even if the closure handled the error.
        // Refuse such a unit on SQLite too, so that both engines behave the same.
        let changed = tx.changed || tx.broken.is_some();
        let result = match (result, tx.broken.clone()) {
            (Ok(Ok(_)), Some(error)) => Err(error),
            (result, _) => result,
        };
        let keep = matches!(result, Ok(Ok(_)));
        self.result = Some(result);
        self.left = tx.left;
        self.counters.add_statement_counts(tx);
        group::UnitOfWorkOutcome { keep, changed, statements: tx.statements }
    }
    /// A full queue means that the disk cannot keep up, so the unit fails at once.
    fn enqueue_or_refuse(self, queue: &Sender<Self>) {
        self.counters.read_transactions.fetch_add(u64::from(!self.writes), Ordering::Relaxed);
        if let Err(refused) = queue.try_send(self) {
            refused.into_inner().send_reply(Err(Error::Busy));
        }
    }
    /// Fails the unit without running it.
    fn fail_without_running(&mut self, error: Error) -> group::UnitOfWorkOutcome {
        self.result = Some(Err(error));
        group::UnitOfWorkOutcome { keep: false, changed: false, statements: 0 }
    }
    /// Discards the result of a rolled-back run before a retry.
    fn discard_result(&mut self) {
        self.result = None;
    }
    /// Whether the caller has gone, so that the unit need not run.
    fn is_abandoned_by_caller(&self) -> bool {
        self.reply.is_closed()
    }
    /// Sends the result to the caller. An error in `committed` means that the commit did not happen, or is not known to
    /// have happened.
    fn send_reply(self, committed: Result<()>) {
        let result = match (committed, self.result) {
            (Ok(()), Some(result)) => result,
            // Keep the unit's own error or refusal, even if the group commit failed.
            (Err(_), Some(refusal @ (Err(_) | Ok(Err(_))))) => refusal,
            (Err(error), _) => Err(error),
            (Ok(()), None) => Err(Error::Busy),
        };
        if self.writes {
            *self
                .counters
                .writes_by_county
                .lock()
                .unwrap_or_else(PoisonError::into_inner)
                .entry(self.county)
                .or_default() += 1;
        }
        if let (Ok(Ok(_)), Some(county), true) = (&result, self.county, self.writes) {
            self.hints.deliver_after_commit(CountyId::from(county), self.left);
        }
        let _ = self.reply.send(result);
    }
}

/// Restores the types of an erased outcome, which are those of the closure that produced it.
fn downcast_outcome<T: 'static, E: From<Error> + 'static>(
    outcome: Result<TypeErasedOutcome>,
) -> std::result::Result<T, E> {
    match outcome.map_err(E::from)? {
        Ok(answer) => answer.downcast().map(|answer| *answer).map_err(|_| E::from(Error::Busy)),
        Err(refusal) => Err(refusal.downcast().map_or_else(|_| E::from(Error::Busy), |refusal| *refusal)),
    }
}

/// The future of a unit of work's result. Boxed, because the compiler inspects everything a future holds wherever a
/// handler's future must be `Send`.
pub type DbFuture<T, E> = Pin<Box<dyn Future<Output = std::result::Result<T, E>> + Send>>;

#[derive(Default)]
struct DbCounters {
    statements: AtomicU64,
    /// `None` unless a test counts them.
    sqlite_steps: Mutex<Option<BTreeMap<&'static str, u64>>>,
    /// Statements that a single read ran repeatedly (N+1 queries).
    repeated: Mutex<BTreeSet<&'static str>>,
    commits: AtomicU64,
    round_trips: AtomicU64,
    read_transactions: AtomicU64,
    writes_by_county: Mutex<BTreeMap<Option<Uuid>, u64>>,
}

impl DbCounters {
    /// Includes the writes to the tables that all counties share.
    fn count_acknowledged_writes(&self, county: Option<Uuid>) -> u64 {
        let counts = self.writes_by_county.lock().unwrap_or_else(PoisonError::into_inner);
        [county, None].iter().filter_map(|key| counts.get(key)).sum()
    }

    /// Adds a unit's statements to the counters.
    fn add_statement_counts(&self, tx: &Tx<'_>) {
        self.statements.fetch_add(tx.statements, Ordering::SeqCst);
        if cfg!(debug_assertions)
            && let Some(counts) = self.sqlite_steps.lock().unwrap_or_else(PoisonError::into_inner).as_mut()
        {
            for &(sql, steps) in &tx.sqlite_steps {
                *counts.entry(sql).or_default() += steps;
            }
        }
        for sql in tx.repeated_statements() {
            if let Ok(mut all) = self.repeated.lock() {
                all.insert(sql);
            }
        }
    }
}

struct DbInner {
    engine: Engine,
    url: String,
    write: Sender<QueuedUnitOfWork>,
    read: Sender<QueuedUnitOfWork>,
    counters: Arc<DbCounters>,
    versions: VersionReader,
    cluster: Arc<postgres::cluster::Cluster>,
    hints: Arc<hints::WakeUpHintRouter>,
}

/// The database. Cheap to clone; the threads end when the last clone is dropped.
#[derive(Clone)]
pub struct Db(Arc<DbInner>, PausedCountyWritePolicy);

/// Whether a handle's writes are blocked in a paused, moved or closed county.
#[derive(Clone, Copy, PartialEq, Eq)]
enum PausedCountyWritePolicy {
    Hold,
    Pass,
}

impl Db {
    /// Opens the database and starts its threads. Runs no migrations; see `store::migrate`.
    pub fn open(options: &DbOptions) -> Result<Self> {
        let counters = Arc::new(DbCounters::default());
        let hints: Arc<hints::WakeUpHintRouter> = Arc::default();
        let cluster = Arc::default();
        let threads = options.threads.clamp(1, 64);
        let (write, writes) = crossbeam_channel::bounded(QUEUED_UNITS_MAX);
        if options.url.starts_with("postgres://") || options.url.starts_with("postgresql://") {
            let versions =
                VersionReader::Postgres(postgres::start_pool(&options.url, threads, &writes, &counters, &cluster)?);
            let (url, read) = (options.url.clone(), write.clone());
            Ok(Self(
                Arc::new(DbInner { engine: Engine::Postgres, url, write, read, counters, versions, cluster, hints }),
                PausedCountyWritePolicy::Hold,
            ))
        } else {
            let path = PathBuf::from(options.url.strip_prefix("sqlite:").unwrap_or(&options.url));
            let (read, reads) = crossbeam_channel::bounded(QUEUED_UNITS_MAX);
            sqlite::start_threads(&path, threads, writes, &reads, &counters)?;
            let url = options.url.clone();
            Ok(Self(
                Arc::new(DbInner {
                    engine: Engine::Sqlite,
                    url,
                    write,
                    read,
                    counters,
                    versions: VersionReader::Sqlite(Box::new(sqlite::CommitWatcher::open(&path)?)),
                    cluster,
                    hints,
                }),
                PausedCountyWritePolicy::Hold,
            ))
        }
    }

    /// Returns a handle for the operator's commands. Its writes also reach a paused, moved or closed county, where
    /// others fail with `Error::Busy`.
    pub fn with_paused_county_writes_allowed(&self) -> Self {
        Self(self.0.clone(), PausedCountyWritePolicy::Pass)
    }

    pub fn engine(&self) -> Engine {
        self.0.engine
    }

    /// The URL with which the database was opened.
    #[doc(hidden)]
    pub fn url(&self) -> &str {
        &self.0.url
    }

    /// Whether no clone of this handle exists. Tests ask before they reuse a database.
    #[doc(hidden)]
    pub fn is_last_handle(&self) -> bool {
        Arc::strong_count(&self.0) == 1
    }

    /// Statements run so far, over all threads. A page's cost is the difference before and after.
    pub fn statement_count(&self) -> u64 {
        self.0.counters.statements.load(Ordering::SeqCst)
    }

    /// The instructions that SQLite runs for each query during `work`. Unlike a time, this cost is the same on every machine.
    #[doc(hidden)]
    pub fn count_sqlite_steps<T>(&self, work: impl FnOnce() -> T) -> (T, BTreeMap<&'static str, u64>) {
        let counts = || self.0.counters.sqlite_steps.lock().unwrap_or_else(PoisonError::into_inner);
        *counts() = Some(BTreeMap::new());
        let result = work();
        let steps = counts().take().unwrap_or_default();
        (result, steps)
    }

    #[doc(hidden)]
    pub fn read_transaction_count(&self) -> u64 {
        self.0.counters.read_transactions.load(Ordering::Relaxed)
    }

    /// How often the connection threads have waited for PostgreSQL.
    pub fn round_trip_count(&self) -> u64 {
        self.0.counters.round_trips.load(Ordering::Relaxed)
    }

    /// The workers of a Citus cluster, as this process saw them within the last seconds.
    pub fn list_cluster_nodes(&self) -> Vec<ClusterNode> {
        self.0.cluster.list_nodes()
    }

    /// Whether the county's Citus node answers. Always true without Citus.
    pub fn is_county_reachable(&self, county: CountyId) -> bool {
        self.0.cluster.choose_node(Some(county.uuid())).is_ok()
    }

    /// Returns and clears the statements that a read ran row by row where one query would do (N+1). Only debug builds
    /// detect them.
    #[doc(hidden)]
    pub fn take_repeated_statements(&self) -> Vec<&'static str> {
        self.0
            .counters
            .repeated
            .lock()
            .map(|mut all| std::mem::take(&mut *all).into_iter().collect())
            .unwrap_or_default()
    }

    /// Number of commits so far. There are fewer than writes, since queued writes share a commit.
    pub fn commit_count(&self) -> u64 {
        self.0.counters.commits.load(Ordering::SeqCst)
    }

    /// Numbers of queued (reads, writes). On PostgreSQL both share a queue and count as reads.
    pub fn queue_lengths(&self) -> (usize, usize) {
        match self.0.engine {
            Engine::Sqlite => (self.0.read.len(), self.0.write.len()),
            Engine::Postgres => (self.0.read.len(), 0),
        }
    }

    /// Checkpoints SQLite's write-ahead log into the database file at server shutdown. PostgreSQL does that by itself.
    pub fn checkpoint_sqlite_wal(&self) -> Result<()> {
        match self.0.engine {
            Engine::Sqlite => {
                sqlite::checkpoint_wal(Path::new(self.0.url.strip_prefix("sqlite:").unwrap_or(&self.0.url)))
            }
            Engine::Postgres => Ok(()),
        }
    }

    /// Rewrites SQLite's file, so that free pages retain no deleted data. On PostgreSQL this is the operator's task.
    pub fn vacuum_sqlite_file(&self) -> Result<()> {
        match self.0.engine {
            Engine::Sqlite => {
                sqlite::vacuum_database(Path::new(self.0.url.strip_prefix("sqlite:").unwrap_or(&self.0.url)))
            }
            Engine::Postgres => Ok(()),
        }
    }

    /// Returns a value that changes by the time any write of the county is acknowledged. `None` if that cannot be
    /// determined, as while the server is unreachable.
    pub async fn data_version(&self, county: CountyId) -> Option<DataVersion> {
        // What the caller reads next must be no older than this version.
        shared_read::end_transaction();
        match &self.0.versions {
            VersionReader::Postgres(stamps) => stamps.read_stamp(county.uuid()).await.map(DataVersionSource::Stamp),
            VersionReader::Sqlite(watcher) => watcher.read_data_version().await.map(DataVersionSource::Counter),
        }
        .map(DataVersion)
    }

    fn enqueue_unit_of_work<T, E, F>(
        &self,
        county: Option<CountyId>,
        writes: bool,
        run: F,
    ) -> oneshot::Receiver<Result<TypeErasedOutcome>>
    where
        F: Fn(&mut dyn Transaction) -> std::result::Result<T, E> + Send + 'static,
        T: Send + 'static,
        E: Send + 'static,
    {
        self.enqueue_type_erased_unit(
            county,
            writes,
            Box::new(move |tx| match run(tx) {
                Ok(answer) => Ok(Box::new(answer)),
                Err(refusal) => Err(Box::new(refusal)),
            }),
        )
    }

    fn enqueue_type_erased_unit(
        &self,
        county: Option<CountyId>,
        writes: bool,
        run: TypeErasedUnitOfWork,
    ) -> oneshot::Receiver<Result<TypeErasedOutcome>> {
        let (unit, answer) = self.build_unit(county.map(|id| id.uuid()), writes, run);
        shared_read::dispatch_unit(self, unit);
        answer
    }

    fn build_unit(
        &self,
        county: Option<Uuid>,
        writes: bool,
        run: TypeErasedUnitOfWork,
    ) -> (QueuedUnitOfWork, oneshot::Receiver<Result<TypeErasedOutcome>>) {
        let (reply, answer) = oneshot::channel();
        let fenced = writes && self.1 == PausedCountyWritePolicy::Hold;
        let (left, hints) = (hints::PendingWakeUpHints::default(), self.0.hints.clone());
        let unit = QueuedUnitOfWork {
            run,
            county,
            writes,
            fenced,
            internal: 0,
            result: None,
            left,
            hints,
            reply,
            counters: self.0.counters.clone(),
            joined: None,
        };

        (unit, answer)
    }
}

/// Runs `f` in a transaction on a connection thread, on the data of `county` or, for `None`, on the tables shared by
/// all counties. A write may run more than once.
///
/// This is a free function because `store::Db` dereferences to `Db`, and a method would let its callers write without
/// an audit entry.
pub fn run_unit_of_work<T, E, F>(db: &Db, county: Option<CountyId>, writes: bool, f: F) -> DbFuture<T, E>
where
    F: Fn(&mut dyn Transaction) -> std::result::Result<T, E> + Send + 'static,
    T: Send + 'static,
    E: From<Error> + Send + 'static,
{
    await_outcome(db.enqueue_unit_of_work(county, writes, f))
}

/// Blocking version of `run_unit_of_work`.
pub fn run_unit_of_work_blocking<T, E, F>(
    db: &Db,
    county: Option<CountyId>,
    writes: bool,
    f: F,
) -> std::result::Result<T, E>
where
    F: Fn(&mut dyn Transaction) -> std::result::Result<T, E> + Send + 'static,
    T: Send + 'static,
    E: From<Error> + Send + 'static,
{
    block_on_outcome(db.enqueue_unit_of_work(county, writes, f))
}

fn await_outcome<T: 'static, E: From<Error> + 'static>(
    answer: oneshot::Receiver<Result<TypeErasedOutcome>>,
) -> DbFuture<T, E> {
    Box::pin(async { downcast_outcome(receive_with_timeout(answer).await) })
}

async fn receive_with_timeout(answer: oneshot::Receiver<Result<TypeErasedOutcome>>) -> Result<TypeErasedOutcome> {
    // If the caller times out, a unit of work that has not started is skipped, so a backlog clears quickly.
    match tokio::time::timeout(REPLY_TIMEOUT, shared_read::await_reply(answer)).await {
        Ok(Ok(result)) => result,
        Ok(Err(_)) | Err(_) => Err(Error::Busy),
    }
}

fn block_on_outcome<T: 'static, E: From<Error> + 'static>(
    answer: oneshot::Receiver<Result<TypeErasedOutcome>>,
) -> std::result::Result<T, E> {
    downcast_outcome(answer.blocking_recv().unwrap_or(Err(Error::Busy)))
}

//! PostgreSQL: a bounded pool of threads with one connection to each server. Queued writes of one county share a
//! transaction, as on SQLite. A conflict is retried, and the threads reconnect by themselves after an outage.

#![expect(clippy::disallowed_types, reason = "this is the one place that opens connections")]

mod address;
pub(super) mod cluster;
mod commit;
mod hosts;
pub(super) mod limits;
pub(super) mod notify;
pub(super) mod session;
mod stamps;
mod transaction;

use super::group::WRITES_PER_TRANSACTION_MAX;
use super::{DbCounters, QUEUED_UNITS_MAX, QueuedUnitOfWork};
use crate::{Error, Result};
pub(super) use address::PostgresAddress;
use cluster::{Cluster, NodeAddress};
use crossbeam_channel::Receiver;
use session::Session;
pub(super) use stamps::StampSource;
use std::collections::{HashMap, VecDeque};
use std::hash::{BuildHasher, RandomState};
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use uuid::Uuid;

/// Maximum number of attempts for one unit before it fails with `Error::Busy`.
const UNIT_OF_WORK_ATTEMPTS_MAX: u32 = 5;
/// Maximum number of attempts as long as they all fit into `QUICK_RETRY_WINDOW`.
const QUICK_RETRY_ATTEMPTS_MAX: u32 = 32;
const QUICK_RETRY_WINDOW: Duration = Duration::from_secs(6);
/// Maximum number of attempts for a whole group. After that each unit runs in its own transaction, so that a unit that
/// always fails does not block the others.
const WRITE_BATCH_ATTEMPTS_MAX: u32 = 2;

/// The queued writes of one county, in arrival order.
type CountyWriteQueue = VecDeque<QueuedUnitOfWork>;

/// Lazily pops writes from the front of a queue, skipping writes whose callers no longer wait.
fn drain_writes_still_awaited(line: &mut CountyWriteQueue) -> impl Iterator<Item = QueuedUnitOfWork> {
    std::iter::from_fn(move || line.pop_front()).filter(|unit| !unit.is_abandoned_by_caller())
}

/// The state shared by the threads of one connection pool.
struct Pool {
    address: Arc<PostgresAddress>,
    cluster: Arc<Cluster>,
    counters: Arc<DbCounters>,
    /// Whether the last connection attempt failed. New units then get a single attempt, so that callers fail fast.
    away: AtomicBool,
    /// Number of failovers, that is, times a write found its server read-only and another server writable. Connections
    /// opened before a failover are reopened, even for reads.
    moves: AtomicU64,
    /// The queued writes by county. A county has an entry while one of the threads is draining its queue.
    lines: Mutex<HashMap<Option<Uuid>, CountyWriteQueue>>,
}

/// Opens the first connection and starts the threads.
pub(super) fn start_pool(
    url: &str,
    threads: usize,
    queue: &Receiver<QueuedUnitOfWork>,
    counters: &Arc<DbCounters>,
    cluster: &Arc<Cluster>,
) -> Result<StampSource> {
    let address = Arc::new(PostgresAddress::parse(url)?);
    // Connect here, so that a wrong URL is reported at startup and not at the first request.
    let mut client = address.connect()?;
    address::check_own_session(&mut client, &address)?;
    address::check_server_compatibility(&mut client)?;
    cluster.start_watching(client, address.clone()).map_err(|error| Error::from_postgres(&error))?;
    let mut first = Some(Session::connect(&address, counters)?);
    let pool = Pool {
        address: address.clone(),
        cluster: cluster.clone(),
        counters: counters.clone(),
        away: AtomicBool::new(false),
        moves: AtomicU64::new(0),
        lines: Mutex::new(HashMap::new()),
    };
    let pool = Arc::new(pool);
    for _ in 0..threads {
        let (pool, queue, client) = (pool.clone(), queue.clone(), first.take());
        std::thread::spawn(move || run_pool_thread(&pool, client, &queue));
    }
    Ok(StampSource::new(address, cluster.clone()))
}

/// One thread's connections: `None` for the configured address, and one for each Citus worker that it has used.
type Connections = HashMap<Option<NodeAddress>, Connection>;

#[derive(Default)]
struct Connection {
    client: Option<Session>,
    /// The key of the county write lock that this connection holds.
    held: Option<i64>,
    server: hosts::ServerStatus,
}

fn run_pool_thread(pool: &Pool, client: Option<Session>, queue: &Receiver<QueuedUnitOfWork>) {
    let mut connections = Connections::from([(None, Connection { client, ..Connection::default() })]);
    while let Ok(unit) = queue.recv() {
        if unit.is_abandoned_by_caller() {
            continue;
        }
        if unit.writes {
            let county = unit.county;
            if pool.enqueue_write(unit) {
                pool.run_queued_county_writes(&mut connections, county);
            }
        } else {
            pool.run_in_own_transaction(&mut connections, unit);
        }
    }
}

impl Pool {
    fn lock_queues(&self) -> MutexGuard<'_, HashMap<Option<Uuid>, CountyWriteQueue>> {
        self.lines.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Adds a write to its county's queue. Returns `true` if no thread is draining that queue yet, in which case the
    /// caller must.
    fn enqueue_write(&self, unit: QueuedUnitOfWork) -> bool {
        let mut lines = self.lock_queues();
        match lines.get_mut(&unit.county) {
            None => {
                lines.insert(unit.county, CountyWriteQueue::from([unit]));
                true
            }
            Some(line) if line.len() >= QUEUED_UNITS_MAX => {
                drop(lines);
                unit.send_reply(Err(Error::Busy));
                false
            }
            Some(line) => {
                line.push_back(unit);
                false
            }
        }
    }

    /// Takes a county's next writes whose callers still wait. If there are none, removes the queue.
    fn take_next_write_batch(&self, county: Option<Uuid>) -> Vec<QueuedUnitOfWork> {
        let mut lines = self.lock_queues();
        let group: Vec<QueuedUnitOfWork> = lines
            .get_mut(&county)
            .into_iter()
            .flat_map(drain_writes_still_awaited)
            .take(WRITES_PER_TRANSACTION_MAX)
            .collect();
        if group.is_empty() {
            lines.remove(&county);
        }
        group
    }

    /// Takes a county's next write whose caller still waits. The queue stays.
    fn take_next_write(&self, county: Option<Uuid>) -> Option<QueuedUnitOfWork> {
        drain_writes_still_awaited(self.lock_queues().get_mut(&county)?).next()
    }

    /// Runs a unit in its own transaction, and replies to its caller.
    fn run_in_own_transaction(&self, connections: &mut Connections, unit: QueuedUnitOfWork) {
        let mut group = vec![unit];
        let outcome = run_with_retries(self, connections, &mut group, &mut || None);
        Self::reply_to_all(group, outcome);
    }

    fn reply_to_all(group: Vec<QueuedUnitOfWork>, outcome: std::result::Result<(), TransactionFailure>) {
        let outcome = outcome.map_err(Error::from);
        for unit in group {
            unit.send_reply(outcome.clone());
        }
    }

    fn run_queued_county_writes(&self, connections: &mut Connections, county: Option<Uuid>) {
        loop {
            let mut group = self.take_next_write_batch(county);
            if group.is_empty() {
                break;
            }
            match run_with_retries(self, connections, &mut group, &mut || self.take_next_write(county)) {
                Err(TransactionFailure::Nothing) if group.len() > 1 && !self.away.load(Ordering::SeqCst) => {
                    group.into_iter().for_each(|unit| self.run_in_own_transaction(connections, unit));
                }
                outcome => Self::reply_to_all(group, outcome),
            }
            connections.values_mut().for_each(Connection::release_write_lock);
        }
    }
}

impl Connection {
    /// Releases the county's write lock, so that other server processes can write. A county's writes are serialised
    /// across all processes, because two at once would conflict on its stamp and only cause retries.
    fn release_write_lock(&mut self) {
        if let (Some(key), Some(client)) = (self.held.take(), self.client.as_mut())
            && client.fetch_rows(limits::RELEASE_WRITE_LOCK_SQL, vec![key.into()]).is_err()
        {
            // Closing the connection releases its lock.
            self.client = None;
        }
    }
}

/// Why a transaction failed as a whole, leaving its units without a result.
enum TransactionFailure {
    /// Nothing was committed; the units can run again.
    Nothing,
    /// It is unknown whether the units were committed.
    Unknown(Error),
}

impl From<TransactionFailure> for Error {
    fn from(failed: TransactionFailure) -> Self {
        match failed {
            TransactionFailure::Nothing => Self::Busy,
            TransactionFailure::Unknown(error) => error,
        }
    }
}

/// Runs units in one transaction, retrying after a conflict. Writes that `more` yields meanwhile join them.
fn run_with_retries(
    pool: &Pool,
    connections: &mut Connections,
    units: &mut Vec<QueuedUnitOfWork>,
    more: &mut dyn FnMut() -> Option<QueuedUnitOfWork>,
) -> std::result::Result<(), TransactionFailure> {
    let county = units.first().and_then(|unit| unit.county);
    let away_before = pool.away.load(Ordering::SeqCst);
    #[expect(clippy::disallowed_methods, reason = "it bounds a wait; no rule reads it")]
    let began = std::time::Instant::now();
    for attempt in 0..QUICK_RETRY_ATTEMPTS_MAX {
        let node = pool.cluster.choose_node(county).map_err(|_| TransactionFailure::Nothing)?;
        let connection = connections.entry(node.clone()).or_default();
        let late = attempt >= UNIT_OF_WORK_ATTEMPTS_MAX
            && (began.elapsed() >= QUICK_RETRY_WINDOW || connection.client.is_none());
        if late || (units.len() > 1 && attempt >= WRITE_BATCH_ATTEMPTS_MAX) {
            break;
        }
        let moves = pool.moves.load(Ordering::SeqCst);
        if connection.client.as_ref().is_none_or(Session::is_closed) || connection.server.moves != moves {
            connection.server.moves = moves;
            connection.held = None;
            connection.client = try_reconnect(pool, node.as_ref());
        }
        if connection.client.is_none() {
            if away_before || node.is_some() {
                return Err(TransactionFailure::Nothing);
            }
            std::thread::sleep(Duration::from_millis(100 << attempt.min(UNIT_OF_WORK_ATTEMPTS_MAX - 1)));
            continue;
        }
        match transaction::run_attempt(pool, connection, units, more, attempt > 0) {
            Ok(()) => return Ok(()),
            Err(TransactionFailure::Nothing) => {
                units.iter_mut().for_each(|unit| unit.discard_result());
                if std::mem::take(&mut connection.server.read_only) {
                    // While no server accepts writes, the connections stay open and keep serving reads.
                    pool.address.with_node(node.as_ref()).connect().map_err(|_| TransactionFailure::Nothing)?;
                    pool.moves.fetch_add(1, Ordering::SeqCst);
                }
                std::thread::sleep(retry_backoff(attempt));
            }
            // The commit was sent but not acknowledged, so it may have happened. A retry could apply it twice, so
            // report the error; the form's idempotency key makes the user's next attempt safe.
            Err(unknown) => return Err(unknown),
        }
    }
    Err(TransactionFailure::Nothing)
}

/// Backoff after a failed attempt: up to 2 ms at first, up to 256 ms at last. It is random, so that two writers do not
/// collide again.
fn retry_backoff(attempt: u32) -> Duration {
    Duration::from_micros(RandomState::new().hash_one(attempt) % (2_000 << attempt.min(7)))
}

fn try_reconnect(pool: &Pool, node: Option<&NodeAddress>) -> Option<Session> {
    let connected = Session::connect(&pool.address.with_node(node), &pool.counters);
    if let Some((host, port)) = node {
        return connected
            .inspect_err(|error| tracing::warn!("the node {host}:{port} takes no connection: {error}"))
            .ok();
    }
    match connected {
        Ok(client) => {
            if pool.away.swap(false, Ordering::SeqCst) {
                tracing::info!("the database is back");
            }
            Some(client)
        }
        Err(error) => {
            if !pool.away.swap(true, Ordering::SeqCst) {
                tracing::warn!("the database is away: {error}");
            }
            None
        }
    }
}

/// Whether retrying the whole transaction can succeed: serialisation failure, deadlock, no memory for locks, or lock
/// timeout.
pub(crate) fn is_retryable_conflict(state: &postgres::error::SqlState) -> bool {
    matches!(state.code(), "40001" | "40P01" | "53200" | "55P03")
}

/// Returns the advisory lock key that serialises a county's writes. Writes that belong to no county have their own key.
pub(super) fn advisory_lock_key(county: Option<Uuid>) -> i64 {
    i64::from_be_bytes(county.map_or(*b"wugong\0\0", |county| {
        let [a, b, c, d, e, f, g, h, ..] = county.into_bytes();
        let [.., i, j, k, l, m, n, o, p] = county.into_bytes();
        [a ^ i, b ^ j, c ^ k, d ^ l, e ^ m, f ^ n, g ^ o, h ^ p]
    }))
}

/// A stamp never recurs, also not after a restore or a failover.
#[expect(clippy::disallowed_methods, reason = "no rule reads a stamp, and no backup holds one")]
pub(super) fn generate_stamp() -> Uuid {
    Uuid::new_v4()
}

//! Lets the reads of one request share a transaction (decision 0540).
//!
//! The request keeps a connection only while it computes or waits for that connection. Any other wait ends the
//! transaction, so a slow client holds nothing, and requests cannot deadlock on the pool.

use crate::group::UnitOfWorkOutcome;
use crate::{Db, DbCounters, QueuedUnitOfWork, Result, Tx, TypeErasedOutcome};
use crossbeam_channel::{Receiver, Sender};
use std::cell::{Cell, RefCell};
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::oneshot;
use uuid::Uuid;

/// Frees the connection of a request that computes for long.
const IDLE_TIMEOUT: Duration = Duration::from_secs(1);

tokio::task_local! {
    static REQUEST: RequestReads;
}

#[derive(Default)]
struct RequestReads {
    open: RefCell<Option<SharedTransaction>>,
    /// Whether the request's last poll stopped at an answer from the database.
    awaits_reply: Cell<bool>,
}

struct SharedTransaction {
    /// Tells one database from another.
    counters: Arc<DbCounters>,
    county: Option<Uuid>,
    writes_before: u64,
    reads: Sender<JoinedRead>,
    /// The pool skips a unit that nobody waits for.
    _answer: oneshot::Receiver<Result<TypeErasedOutcome>>,
}

/// A read that waits for a shared transaction. If that one fails or ends first, it runs alone, with the usual retries.
pub(crate) struct JoinedRead {
    unit: Option<QueuedUnitOfWork>,
    pool: Sender<QueuedUnitOfWork>,
}

impl Drop for JoinedRead {
    fn drop(&mut self) {
        if let Some(mut unit) = self.unit.take() {
            unit.discard_result();
            unit.enqueue_or_refuse(&self.pool);
        }
    }
}

/// Runs a request, whose consecutive reads of a county share one transaction and its query cache.
pub fn share_read_transaction<F: Future>(request: F) -> impl Future<Output = F::Output> {
    let mut request = Box::pin(request);
    let watched = std::future::poll_fn(move |cx| {
        let state = request.as_mut().poll(cx);
        if !REQUEST.with(|reads| reads.awaits_reply.take()) {
            end_transaction();
        }
        state
    });
    REQUEST.scope(RequestReads::default(), watched)
}

pub(crate) fn end_transaction() {
    let _ = REQUEST.try_with(|reads| reads.open.take());
}

pub(crate) async fn await_reply<F: Future + Unpin>(mut reply: F) -> F::Output {
    std::future::poll_fn(|cx| {
        let state = std::pin::Pin::new(&mut reply).poll(cx);
        if state.is_pending() {
            let _ = REQUEST.try_with(|reads| reads.awaits_reply.set(true));
        }
        state
    })
    .await
}

/// Sends a request's read to its transaction, and any other unit to the pool.
pub(crate) fn dispatch_unit(db: &Db, unit: QueuedUnitOfWork) {
    let (county, counters) = (unit.county, &db.0.counters);
    let open = match REQUEST.try_with(|reads| reads.open.take()) {
        Ok(open) if !unit.writes && county.is_some() => open,
        _ if unit.writes => return unit.enqueue_or_refuse(&db.0.write),
        _ => return unit.enqueue_or_refuse(&db.0.read),
    };
    // The caches of this process rely on a read seeing every write that the process has acknowledged.
    let writes_before = counters.count_acknowledged_writes(county);
    let open = open.filter(|open| {
        Arc::ptr_eq(&open.counters, counters) && (open.county, open.writes_before) == (county, writes_before)
    });
    let open = open.unwrap_or_else(|| {
        let ((reads, joined), (empty, answer)) =
            (crossbeam_channel::unbounded(), db.build_unit(county, false, Box::new(|_| Ok(Box::new(())))));
        QueuedUnitOfWork { joined: Some(joined), ..empty }.enqueue_or_refuse(&db.0.read);
        SharedTransaction { counters: counters.clone(), county, writes_before, reads, _answer: answer }
    });
    if open.reads.send(JoinedRead { unit: Some(unit), pool: db.0.read.clone() }).is_ok() {
        REQUEST.with(|reads| reads.open.replace(Some(open)));
    }
}

/// Runs a request's reads on the connection's thread, until the request lets go or a statement fails.
pub(crate) fn run_joined_reads(reads: &Receiver<JoinedRead>, tx: &mut Tx<'_>) -> UnitOfWorkOutcome {
    tx.cache = Some(crate::query_cache::QueryCache::default());
    while let Ok(mut read) = reads.recv_timeout(IDLE_TIMEOUT) {
        let Some(mut unit) = read.unit.take().filter(|unit| !unit.is_abandoned_by_caller()) else { continue };
        tx.reset_for_next_read();
        unit.run(tx);
        if tx.broken.is_some() {
            read.unit = Some(unit);
            break;
        }
        unit.send_reply(Ok(()));
    }
    tx.retry = false;
    UnitOfWorkOutcome { keep: tx.broken.is_none(), changed: false, statements: 0 }
}

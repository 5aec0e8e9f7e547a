//! Reads a county's data version on PostgreSQL: the stamp that each of its writes replaces. Callers that arrive during a
//! query share the next one, so a thousand readers cost only a few queries.
//!
//! The queries run as one task for each node, on the callers' runtime. A thread would cost two more wake-ups for each.

use super::PostgresAddress;
use super::cluster::{Cluster, NodeAddress};
use futures_util::future::try_join_all;
use std::collections::{BTreeMap, HashMap};
use std::sync::{Arc, Mutex, PoisonError};
use tokio::runtime::{Handle, Id};
use tokio::sync::mpsc::{UnboundedReceiver, UnboundedSender, unbounded_channel};
use tokio::sync::oneshot;
use tokio_postgres::{Client, Statement};
use uuid::Uuid;

/// A county, and where its stamp goes. Without a stamp, the sender is dropped.
type StampRequest = (Uuid, oneshot::Sender<Uuid>);
/// A task's queue, and the runtime that runs it.
type StampTask = (UnboundedSender<StampRequest>, Id);

pub struct StampSource {
    address: Arc<PostgresAddress>,
    cluster: Arc<Cluster>,
    tasks: Mutex<HashMap<Option<NodeAddress>, StampTask>>,
}

impl StampSource {
    pub(super) fn new(address: Arc<PostgresAddress>, cluster: Arc<Cluster>) -> Self {
        Self { address, cluster, tasks: Mutex::default() }
    }

    /// Returns a stamp read after the call. `None` while the server is unreachable, and before the county's first write.
    pub(crate) async fn read_stamp(&self, county: Uuid) -> Option<Uuid> {
        self.request_stamp(county)?.await.ok()
    }

    fn request_stamp(&self, county: Uuid) -> Option<oneshot::Receiver<Uuid>> {
        let (runtime, (reply, answer)) = (Handle::try_current().ok()?, oneshot::channel());
        let node = self.cluster.choose_node(Some(county)).ok()?;
        let mut tasks = self.tasks.lock().unwrap_or_else(PoisonError::into_inner);
        // Discard a task of another runtime, which may have ended or be stalled.
        tasks.retain(|_, (queue, id)| !queue.is_closed() && *id == runtime.id());
        let (queue, _) = tasks.entry(node).or_insert_with_key(|node| {
            let (queue, asked) = unbounded_channel();
            runtime.spawn(serve_stamp_requests(self.address.with_node(node.as_ref()), asked));
            (queue, runtime.id())
        });
        queue.send((county, reply)).ok().map(|()| answer)
    }
}

struct StampConnection(Client, Statement);

impl StampConnection {
    async fn connect(address: &PostgresAddress) -> Option<Self> {
        let client = address.connect_async().await.ok()?;
        let sql =
            "SELECT stamp, current_setting('transaction_read_only') = 'off' FROM county_version WHERE county_id = $1";
        let statement = client.prepare(sql).await.ok()?;
        Some(Self(client, statement))
    }

    /// Also fails if the server has become read-only, so that the next request reconnects to the primary.
    async fn answer_callers(&self, county: Uuid, callers: Vec<oneshot::Sender<Uuid>>) -> Result<(), ()> {
        let Some(row) = self.0.query_opt(&self.1, &[&county]).await.map_err(drop)? else { return Ok(()) };
        let (Ok(stamp), Ok(true)) = (row.try_get::<_, Uuid>(0), row.try_get::<_, bool>(1)) else { return Err(()) };
        for caller in callers {
            let _ = caller.send(stamp);
        }
        Ok(())
    }
}

async fn serve_stamp_requests(address: PostgresAddress, mut asked: UnboundedReceiver<StampRequest>) {
    let mut connection = None;
    while let Some(first) = asked.recv().await {
        // Let requests that have already arrived run first, so that they share this query.
        tokio::task::yield_now().await;
        let mut waiting: BTreeMap<Uuid, Vec<_>> = BTreeMap::new();
        for (county, caller) in std::iter::once(first).chain(std::iter::from_fn(|| asked.try_recv().ok())) {
            waiting.entry(county).or_default().push(caller);
        }
        if connection.is_none() {
            connection = StampConnection::connect(&address).await;
        }
        if let Some(open) = &connection
            && try_join_all(waiting.into_iter().map(|(county, callers)| open.answer_callers(county, callers)))
                .await
                .is_err()
        {
            connection = None;
        }
    }
}

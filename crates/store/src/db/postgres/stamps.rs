//! What the data of a PostgreSQL looks like right now, in one comparable text: the snapshot that a statement would see. Two equal
//! snapshots see the same commits of whatever program, and one that has changed never comes back. Whoever asks while a question is
//! under way shares the next one, so that a thousand readers cost no more than a few questions.
//!
//! The questions run as a task of the callers' runtime. A thread of their own would cost two more wake-ups for each.

use super::{Address, limits};
use std::sync::{Arc, Mutex, PoisonError};
use tokio::runtime::{Handle, Id};
use tokio::sync::mpsc::{UnboundedReceiver, UnboundedSender, unbounded_channel};
use tokio::sync::oneshot;
use tokio_postgres::{Client, NoTls, Statement};

type Reply = oneshot::Sender<Option<Arc<str>>>;

/// Asks for stamps.
pub struct Stamps {
    address: Arc<Address>,
    /// The task's queue, and the runtime that runs it.
    task: Mutex<Option<(UnboundedSender<Reply>, Id)>>,
}

impl Stamps {
    pub(super) fn new(address: Arc<Address>) -> Self {
        Self { address, task: Mutex::default() }
    }

    /// The snapshot of a moment after the call. `None` while the server is away, and on Citus, whose shards commit without a
    /// trace in the snapshot of the node that is asked.
    pub(in crate::db) async fn now(&self) -> Option<Arc<str>> {
        self.ask()?.await.ok().flatten()
    }

    fn ask(&self) -> Option<oneshot::Receiver<Option<Arc<str>>>> {
        let (runtime, (reply, answer)) = (Handle::try_current().ok()?, oneshot::channel());
        let mut task = self.task.lock().unwrap_or_else(PoisonError::into_inner);
        // Another runtime may have ended, or stand still.
        task.take_if(|(queue, id)| queue.is_closed() || *id != runtime.id());
        let (queue, _) = task.get_or_insert_with(|| {
            let (queue, asked) = unbounded_channel();
            runtime.spawn(answer_all(self.address.clone(), asked));
            (queue, runtime.id())
        });
        queue.send(reply).ok().map(|()| answer)
    }
}

/// A connection that answers stamps.
struct Asker {
    client: Client,
    snapshot: Statement,
    /// When the server started. Another server, or this one after a crash, can give the same numbers to other transactions.
    started: String,
    whole: bool,
}

impl Asker {
    async fn connect(address: &Address) -> Option<Self> {
        let client = match &address.tls {
            None => address.config.connect(NoTls).await.map(|(client, line)| (client, tokio::spawn(line))),
            Some(tls) => address.config.connect(tls.clone()).await.map(|(client, line)| (client, tokio::spawn(line))),
        };
        let (client, _) = client.ok()?;
        client.batch_execute(limits::SESSION).await.ok()?;
        let server = "SELECT pg_postmaster_start_time()::TEXT, COUNT(*) = 0 FROM pg_extension WHERE extname = 'citus'";
        let server = client.query_one(server, &[]).await.ok()?;
        // A server that has become read-only answers no row, and the next question looks for the primary.
        let snapshot = "SELECT pg_current_snapshot()::TEXT WHERE current_setting('transaction_read_only') = 'off'";
        let snapshot = client.prepare(snapshot).await.ok()?;
        Some(Self { client, snapshot, started: server.try_get(0).ok()?, whole: server.try_get(1).ok()? })
    }

    async fn ask(&self) -> Option<Arc<str>> {
        let row = self.client.query_one(&self.snapshot, &[]).await.ok()?;
        Some([self.started.as_str(), row.try_get(0).ok()?].join(" ").into())
    }
}

async fn answer_all(address: Arc<Address>, mut asked: UnboundedReceiver<Reply>) {
    let (mut asker, mut waiting) = (None, Vec::new());
    while let Some(first) = asked.recv().await {
        // Requests that have arrived already run first, and so share this question.
        tokio::task::yield_now().await;
        // Those who asked until now get the answer to a question that is put after they asked.
        waiting.push(first);
        waiting.extend(std::iter::from_fn(|| asked.try_recv().ok()));
        if asker.is_none() {
            asker = Asker::connect(&address).await;
        }
        let mut stamp = None;
        if let Some(open) = asker.as_ref().filter(|open| open.whole) {
            stamp = open.ask().await;
            asker = asker.filter(|_| stamp.is_some());
        }
        for reply in waiting.drain(..) {
            let _ = reply.send(stamp.clone());
        }
    }
}

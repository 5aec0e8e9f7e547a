//! A blocking connection that pipelines: a statement whose answer nobody needs yet travels with the next one.
//!
//! The driver sends requests in the order in which their futures are first polled, and hands out answers in that order
//! (<https://docs.rs/tokio-postgres/0.7/tokio_postgres/#pipelining>).

use super::PostgresAddress;
use crate::{DbCounters, Error, Value};
use futures_util::future::{BoxFuture, FutureExt, ready};
use std::collections::HashMap;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use tokio::runtime::{Builder, Runtime};
use tokio_postgres::types::ToSql;
use tokio_postgres::{Client, Row, Statement};

pub(crate) type DriverResult<T> = Result<T, postgres::Error>;

/// The answer to a queued request. Wait for it or drop it before waiting for a later one, or the connection stalls.
pub(crate) type Reply<T> = BoxFuture<'static, DriverResult<T>>;

/// Bounds the memory of a bulk write.
const DEFERRED_REPLIES_MAX: usize = 256;

pub(crate) struct Session {
    client: Arc<Client>,
    statements: HashMap<&'static str, Statement>,
    deferred: Vec<Reply<()>>,
    /// Whether requests were queued since the last wait.
    has_queued: bool,
    counters: Arc<DbCounters>,
    runtime: Runtime,
}

fn to_params(args: &[Value]) -> Vec<&(dyn ToSql + Sync)> {
    args.iter().map(|arg| -> &(dyn ToSql + Sync) { arg }).collect()
}

impl Session {
    pub(super) fn connect(address: &PostgresAddress, counters: &Arc<DbCounters>) -> crate::Result<Self> {
        let runtime = Builder::new_current_thread().enable_all().build();
        let runtime =
            runtime.map_err(|error| Error::Engine { code: "driver".to_owned(), message: error.to_string() })?;
        let client = runtime.block_on(address.connect_async()).map_err(|error| Error::from_postgres(&error))?;
        Ok(Self {
            client: Arc::new(client),
            statements: HashMap::new(),
            deferred: Vec::new(),
            has_queued: false,
            counters: counters.clone(),
            runtime,
        })
    }

    pub(super) fn is_closed(&self) -> bool {
        self.client.is_closed()
    }

    fn queue_request<T: Send + 'static>(&mut self, mut request: Reply<T>) -> Reply<T> {
        self.has_queued = true;
        request.as_mut().now_or_never().map_or(request, |answer| ready(answer).boxed())
    }

    /// Fails with the first error of the deferred statements, if there is one.
    pub(crate) fn wait_for<T>(&mut self, reply: Reply<T>) -> DriverResult<T> {
        self.counters.round_trips.fetch_add(u64::from(std::mem::take(&mut self.has_queued)), Ordering::Relaxed);
        let deferred = std::mem::take(&mut self.deferred);
        self.runtime.block_on(async {
            for earlier in deferred {
                earlier.await?;
            }
            reply.await
        })
    }

    pub(super) fn has_deferred_replies(&self) -> bool {
        !self.deferred.is_empty()
    }

    pub(crate) fn wait_for_deferred(&mut self) -> DriverResult<()> {
        self.wait_for(ready(Ok(())).boxed())
    }

    /// Leaves the answer to the next wait.
    pub(crate) fn defer_reply<T: 'static>(&mut self, reply: Reply<T>) -> DriverResult<()> {
        self.deferred.push(reply.map(|answer| answer.map(drop)).boxed());
        if self.deferred.len() < DEFERRED_REPLIES_MAX { Ok(()) } else { self.wait_for_deferred() }
    }

    /// Sends a last request before the connection goes idle. If it fails, the connection is lost, and its next user sees that.
    pub(super) fn send_without_waiting<T>(&mut self, reply: Reply<T>) {
        drop(reply);
        self.has_queued = false;
        // Yielding lets the connection's task write.
        self.runtime.block_on(tokio::task::yield_now());
    }

    /// Waits for the server when the statement is new to this connection.
    pub(crate) fn prepare_cached(&mut self, sql: &'static str) -> DriverResult<Statement> {
        if let Some(statement) = self.statements.get(sql) {
            return Ok(statement.clone());
        }
        let client = self.client.clone();
        let reply = self.queue_request(async move { client.prepare(sql).await }.boxed());
        let statement = self.wait_for(reply)?;
        self.statements.insert(sql, statement.clone());
        Ok(statement)
    }

    pub(crate) fn queue_query(&mut self, statement: Statement, args: Vec<Value>) -> Reply<Vec<Row>> {
        let client = self.client.clone();
        self.queue_request(async move { client.query(&statement, &to_params(&args)).await }.boxed())
    }

    pub(crate) fn queue_statement(&mut self, statement: Statement, args: Vec<Value>) -> Reply<u64> {
        let client = self.client.clone();
        self.queue_request(async move { client.execute(&statement, &to_params(&args)).await }.boxed())
    }

    pub(super) fn queue_batch(&mut self, sql: &str) -> Reply<()> {
        let (client, sql) = (self.client.clone(), sql.to_owned());
        self.queue_request(async move { client.batch_execute(&sql).await }.boxed())
    }

    pub(crate) fn fetch_rows(&mut self, sql: &'static str, args: Vec<Value>) -> DriverResult<Vec<Row>> {
        let statement = self.prepare_cached(sql)?;
        let reply = self.queue_query(statement, args);
        self.wait_for(reply)
    }

    /// Runs all queries in one round trip, once this connection has prepared them.
    pub(crate) fn fetch_pipelined(
        &mut self,
        queries: impl Iterator<Item = (&'static str, Vec<Value>)>,
    ) -> DriverResult<Vec<Vec<Row>>> {
        let prepared: Vec<_> =
            queries.map(|(sql, args)| Ok((self.prepare_cached(sql)?, args))).collect::<DriverResult<_>>()?;
        let replies: Vec<_> = prepared.into_iter().map(|(statement, args)| self.queue_query(statement, args)).collect();
        replies.into_iter().map(|reply| self.wait_for(reply)).collect()
    }

    /// For a text that is made at run time, and so must not fill the cache of statements.
    pub(crate) fn fetch_rows_uncached(&mut self, sql: String, args: Vec<Value>) -> DriverResult<Vec<Row>> {
        let client = self.client.clone();
        let reply = self.queue_request(async move { client.query(&sql, &to_params(&args)).await }.boxed());
        self.wait_for(reply)
    }

    pub(crate) fn execute_batch(&mut self, sql: &str) -> DriverResult<()> {
        let reply = self.queue_batch(sql);
        self.wait_for(reply)
    }
}

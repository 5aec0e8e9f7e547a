//! The driver side of a transaction: binds arguments, runs statements on either engine, and remembers the first error.

use crate::change_tracking::{WrittenRanges, find_table_of_returned_keys};
use crate::combined_query::build_exists_query;
use crate::postgres::cluster::Outage;
use crate::postgres::session::Session;
use crate::query_cache::{CACHED_ROWS_MAX, CachedRow, Query, QueryCache};
use crate::row::DriverRow;
use crate::{Engine, Error, NativeColumn, PendingWakeUpHints, Result, Row, Value};
use civic::id::CountyId;
use uuid::Uuid;

/// An open transaction, as a unit of work sees it. Statements get the county's id as `$1`, if there is a county.
///
/// It is a trait so that a wrapper can borrow the transaction without naming the lifetime of its connection.
pub trait Transaction {
    /// The county that the transaction works in; the nil id for a transaction on the tables shared by all counties.
    fn county(&self) -> CountyId;
    fn engine(&self) -> Engine;
    /// The counties whose Citus node is away. Only a transaction without a county knows them.
    fn unreachable_counties(&self) -> &[CountyId];
    /// The wake-up hints for background workers, delivered if the transaction commits.
    fn pending_hints(&mut self) -> &mut PendingWakeUpHints;
    /// Runs a query and passes each row to `take`. An error of `take` ends the query but does not fail the transaction.
    fn for_each_row(&mut self, sql: &'static str, args: &[Value], take: RowHandler<'_>) -> Result<()>;
    /// Executes a statement and returns the number of affected rows. On PostgreSQL, the error of a plain insert may come
    /// from a later statement, or fail the unit of work at its end.
    fn execute(&mut self, sql: &'static str, args: &[Value]) -> Result<u64>;
    /// Like `execute`, but PostgreSQL's answer is not awaited, as for a plain insert.
    fn execute_deferred(&mut self, sql: &'static str, args: &[Value]) -> Result<()>;
    /// Executes several statements without arguments.
    fn execute_batch(&mut self, sql: &str) -> Result<()>;
    /// From now on, a query that is not cached gives no rows and is only noted.
    /// Returns `false` and does nothing without a query cache, or if a dry run has begun.
    fn begin_dry_run(&mut self) -> bool;
    /// Ends the dry run on PostgreSQL, and caches the results of the noted queries. Returns whether there were any.
    fn prefetch_noted_queries(&mut self) -> Result<bool>;
    /// Ends the dry run, asks in one statement which noted queries have no rows, and caches that.
    fn cache_empty_noted_queries(&mut self) -> Result<()>;
    /// The query's first row, if it is in the query cache. A write has no such cache.
    fn find_cached_row(&self, sql: &'static str, args: &[Value]) -> Option<Row<'_>>;
    /// Gives a read an empty query cache. Otherwise only a request's read has one.
    fn reset_query_cache(&mut self);
}

type RowHandler<'h> = &'h mut dyn FnMut(Row<'_>) -> Result<()>;

#[expect(clippy::disallowed_types, reason = "the driver types live in this crate, and nowhere else")]
pub(crate) enum Conn<'c> {
    Sqlite(&'c rusqlite::Connection),
    Postgres(&'c mut Session),
}

/// How often one read transaction may run the same statement. More indicates an N+1 query.
const SAME_STATEMENT_RUNS_MAX: u32 = 4;

struct DryRun {
    noted: Vec<Query>,
    /// `Tx::ran` at the start, so that a discarded run does not count as a repetition.
    ran_before: Vec<(&'static str, u32)>,
}

/// One run of a unit of work on a connection.
pub(crate) struct Tx<'c> {
    conn: Conn<'c>,
    county: Option<Uuid>,
    writes: bool,
    pub(crate) statements: u64,
    /// The instructions that SQLite ran for each query. Tracked in debug builds only.
    pub(crate) sqlite_steps: Vec<(&'static str, u64)>,
    /// Whether a statement ran that may have written something.
    pub(crate) changed: bool,
    pub(crate) written: WrittenRanges,
    /// Hints about the background work that this transaction's statements have queued.
    pub(crate) left: PendingWakeUpHints,
    /// How often each statement ran in a read transaction. Tracked in debug builds only.
    ran: Vec<(&'static str, u32)>,
    /// Whether a statement hit a conflict that rerunning the whole closure can resolve.
    pub(crate) retry: bool,
    /// The error of the first failed statement. If set, the transaction rolls back, whatever the closure returns.
    pub(crate) broken: Option<Error>,
    pub(crate) outage: Option<Outage>,
    pub(crate) cache: Option<QueryCache>,
    dry_run: Option<DryRun>,
    /// Whether the last statements of a successful unit may travel with the next unit's first one.
    pub(crate) leaves_replies_pending: bool,
}

impl<'c> Tx<'c> {
    pub(crate) fn new(conn: Conn<'c>, county: Option<Uuid>, writes: bool) -> Self {
        Self {
            conn,
            county,
            writes,
            statements: 0,
            sqlite_steps: Vec::new(),
            changed: false,
            written: WrittenRanges::default(),
            left: PendingWakeUpHints::default(),
            ran: Vec::new(),
            retry: false,
            broken: None,
            outage: None,
            cache: None,
            dry_run: None,
            leaves_replies_pending: false,
        }
    }

    /// Fails the unit if one of its last statements failed.
    pub(crate) fn wait_for_deferred(&mut self) {
        if let Conn::Postgres(session) = &mut self.conn
            && let Err(error) = session.wait_for_deferred()
        {
            remember_first_error(&mut self.broken, map_postgres_error(&mut self.retry, &error));
        }
    }

    fn run_query(&mut self, sql: &'static str, args: &[Value], take: RowHandler<'_>) -> Result<()> {
        self.statements += 1;

        let county = self.county.map(Value::Id);
        let args: Vec<&Value> = county.iter().chain(args).collect();
        match &mut self.conn {
            Conn::Sqlite(conn) => {
                let mut read = || -> rusqlite::Result<Result<()>> {
                    let mut statement = conn.prepare_cached(sql)?;
                    bind_sqlite_args(&mut statement, &args)?;
                    let mut rows = statement.raw_query();
                    while let Some(row) = rows.next()? {
                        if let Err(error) = take(Row(DriverRow::Sqlite(row))) {
                            return Ok(Err(error));
                        }
                    }
                    drop(rows);
                    if cfg!(debug_assertions) {
                        let steps = statement.reset_status(rusqlite::StatementStatus::VmStep);
                        self.sqlite_steps.push((sql, steps.unsigned_abs().into()));
                    }
                    Ok(Ok(()))
                };
                read().map_err(|e| remember_first_error(&mut self.broken, Error::from_sqlite(&e)))?
            }
            Conn::Postgres(session) => {
                let args = args.into_iter().cloned().collect();
                let rows = match self.outage.as_ref().and_then(|outage| outage.restrict_to_reachable_counties(sql)) {
                    Some(restricted) => session.fetch_rows_uncached(restricted, args),
                    None => session.fetch_rows(sql, args),
                }
                .map_err(|e| remember_first_error(&mut self.broken, map_postgres_error(&mut self.retry, &e)))?;
                rows.iter().try_for_each(|row| take(Row(DriverRow::Postgres(row))))
            }
        }
    }

    fn run_statement(&mut self, sql: &'static str, own_args: &[Value], defers: bool) -> Result<u64> {
        self.statements += 1;
        self.changed = true;
        let county = self.county.map(Value::Id);
        let args: Vec<&Value> = county.iter().chain(own_args).collect();
        let rows = match &mut self.conn {
            Conn::Sqlite(conn) => {
                let run = || -> rusqlite::Result<usize> {
                    let mut statement = conn.prepare_cached(sql)?;
                    bind_sqlite_args(&mut statement, &args)?;
                    statement.raw_execute()
                };
                let rows = run().map_err(|e| remember_first_error(&mut self.broken, Error::from_sqlite(&e)))?;
                u64::try_from(rows).unwrap_or(u64::MAX)
            }
            Conn::Postgres(session) => {
                let run = || -> std::result::Result<u64, postgres::Error> {
                    let statement = session.prepare_cached(sql)?;
                    let reply = session.queue_statement(statement, args.into_iter().cloned().collect());
                    if self.writes && defers { session.defer_reply(reply).map(|()| 1) } else { session.wait_for(reply) }
                };
                run().map_err(|e| remember_first_error(&mut self.broken, map_postgres_error(&mut self.retry, &e)))?
            }
        };
        if rows > 0 {
            self.written.add_statement(sql, own_args);
        }
        Ok(rows)
    }

    /// Runs a write of many rows that returns their keys, so that only their ranges count as written.
    fn run_keyed_statement(&mut self, table: &'static str, sql: &'static str, args: &[Value]) -> Result<u64> {
        let (mut rows, mut written) = (0, WrittenRanges::default());
        self.changed = true;
        self.run_query(sql, args, &mut |row| {
            written.add_returned_key(table, &row);
            rows += 1;
            Ok(())
        })?;
        self.written.append(&mut written);
        Ok(rows)
    }

    pub(crate) fn reset_for_next_read(&mut self) {
        // A panic can leave a dry run open.
        self.dry_run = None;
        self.statements = 0;
        self.sqlite_steps.clear();
        self.ran.clear();
    }

    fn count_query_repetition(&mut self, sql: &'static str) {
        // A statement that returns rows can also write (`RETURNING`).
        self.changed |= !sql.starts_with("SELECT");
        if cfg!(debug_assertions) && !self.writes {
            match self.ran.iter_mut().find(|(known, _)| std::ptr::eq(*known, sql)) {
                Some((_, times)) => *times += 1,
                None => self.ran.push((sql, 1)),
            }
        }
    }

    /// The statements that this read transaction ran more than `SAME_STATEMENT_RUNS_MAX` times.
    pub(crate) fn repeated_statements(&self) -> impl Iterator<Item = &'static str> + '_ {
        self.ran.iter().filter(|(_, times)| *times > SAME_STATEMENT_RUNS_MAX).map(|(sql, _)| *sql)
    }
}

impl Transaction for Tx<'_> {
    fn county(&self) -> CountyId {
        CountyId::from(self.county.unwrap_or_default())
    }

    fn engine(&self) -> Engine {
        match self.conn {
            Conn::Sqlite(_) => Engine::Sqlite,
            Conn::Postgres(..) => Engine::Postgres,
        }
    }

    fn unreachable_counties(&self) -> &[CountyId] {
        self.outage.as_ref().map_or(&[], |outage| &outage.unreachable)
    }

    fn pending_hints(&mut self) -> &mut PendingWakeUpHints {
        &mut self.left
    }

    fn for_each_row(&mut self, sql: &'static str, args: &[Value], take: RowHandler<'_>) -> Result<()> {
        self.count_query_repetition(sql);
        if self.writes && !sql.starts_with("SELECT") {
            self.written.add_statement(sql, args);
        }
        let Some(cache) = &self.cache else { return self.run_query(sql, args, take) };
        if let Some(rows) = cache.find_rows(sql, args) {
            return rows.iter().try_for_each(|row| take(row.as_row()));
        }
        if let Some(DryRun { noted, .. }) = &mut self.dry_run {
            if !noted.iter().any(|(text, values)| values == args && *text == sql) {
                noted.push((sql, args.to_vec()));
            }
            return Ok(());
        }
        let mut copies = Some(Vec::new());
        self.run_query(sql, args, &mut |row| {
            copies = copies.take().filter(|rows| rows.len() < CACHED_ROWS_MAX).and_then(|mut rows| {
                rows.push(CachedRow::copy_from(&row)?);
                Some(rows)
            });
            take(row)
        })?;
        if let Some((cache, rows)) = self.cache.as_mut().zip(copies) {
            cache.insert_rows(sql, args, rows);
        }
        Ok(())
    }

    fn begin_dry_run(&mut self) -> bool {
        let begins = self.cache.is_some() && self.dry_run.is_none();
        if begins {
            self.dry_run = Some(DryRun { noted: Vec::new(), ran_before: self.ran.clone() });
        }
        begins
    }

    fn prefetch_noted_queries(&mut self) -> Result<bool> {
        let dry_run = self.dry_run.take().filter(|run| !run.noted.is_empty());
        let (Some(DryRun { noted, ran_before }), Conn::Postgres(session), Some(cache)) =
            (dry_run, &mut self.conn, &mut self.cache)
        else {
            return Ok(false);
        };
        self.ran = ran_before;
        let county = self.county.map(Value::Id);
        let results = session
            .fetch_pipelined(noted.iter().map(|(sql, args)| (*sql, county.iter().chain(args).cloned().collect())))
            .map_err(|e| remember_first_error(&mut self.broken, map_postgres_error(&mut self.retry, &e)))?;
        for (query, rows) in noted.into_iter().zip(results) {
            self.statements += 1;
            cache.insert_prefetched(query, rows);
        }
        Ok(true)
    }

    fn cache_empty_noted_queries(&mut self) -> Result<()> {
        let Some(DryRun { noted, ran_before }) = self.dry_run.take() else { return Ok(()) };
        self.ran = ran_before;
        let Some((sql, args)) = (noted.len() > 1).then(|| build_exists_query(&noted)).flatten() else { return Ok(()) };
        let mut has_rows = Vec::new();
        self.run_query(sql, &args, &mut |row| {
            has_rows.extend((0..noted.len()).map(|at| bool::decode(&row, at)));
            Ok(())
        })?;
        if let Some(cache) = &mut self.cache {
            for (query, _) in noted.into_iter().zip(has_rows).filter(|(_, has_rows)| *has_rows == Some(false)) {
                cache.insert_prefetched(query, Vec::new());
            }
        }
        Ok(())
    }

    fn find_cached_row(&self, sql: &'static str, args: &[Value]) -> Option<Row<'_>> {
        self.cache.as_ref()?.find_rows(sql, args)?.first().map(CachedRow::as_row)
    }

    fn reset_query_cache(&mut self) {
        self.cache = (!self.writes).then(QueryCache::default);
    }

    fn execute(&mut self, sql: &'static str, args: &[Value]) -> Result<u64> {
        if let Some(table) = find_table_of_returned_keys(sql) {
            return self.run_keyed_statement(table, sql, args);
        }
        self.run_statement(sql, args, self.engine() == Engine::Postgres && inserts_one_row(sql))
    }

    fn execute_deferred(&mut self, sql: &'static str, args: &[Value]) -> Result<()> {
        self.run_statement(sql, args, true).map(drop)
    }

    fn execute_batch(&mut self, sql: &str) -> Result<()> {
        self.statements += 1;
        self.changed = true;
        match &mut self.conn {
            Conn::Sqlite(conn) => {
                conn.execute_batch(sql).map_err(|e| remember_first_error(&mut self.broken, Error::from_sqlite(&e)))
            }
            Conn::Postgres(session) => session
                .execute_batch(sql)
                .map_err(|e| remember_first_error(&mut self.broken, map_postgres_error(&mut self.retry, &e))),
        }
    }
}

/// Stores a transaction's first error and returns the given one.
fn remember_first_error(first: &mut Option<Error>, error: Error) -> Error {
    first.get_or_insert_with(|| error.clone());
    error
}

fn map_postgres_error(retry: &mut bool, error: &postgres::Error) -> Error {
    if error.code().is_some_and(crate::postgres::is_retryable_conflict) {
        *retry = true;
    }
    Error::from_postgres(error)
}

#[expect(clippy::disallowed_types, reason = "the driver types live in this crate, and nowhere else")]
/// SQLite treats `$1` as a named parameter, so each argument is bound by that name. This also lets a number appear
/// twice.
fn bind_sqlite_args(statement: &mut rusqlite::Statement<'_>, args: &[&Value]) -> rusqlite::Result<()> {
    let mut bound = 0;
    for at in 1..=statement.parameter_count() {
        let number = statement.parameter_name(at).and_then(|name| name.strip_prefix('$')?.parse::<usize>().ok());
        if let Some(value) = number.and_then(|number| args.get(number.checked_sub(1)?)) {
            statement.raw_bind_parameter(at, value)?;
            bound += 1;
        }
    }
    // PostgreSQL rejects a statement that leaves an argument unused; SQLite must behave the same.
    if bound != args.len() || bound != statement.parameter_count() {
        return Err(rusqlite::Error::InvalidParameterCount(bound, args.len()));
    }
    Ok(())
}

/// Whether the statement adds exactly one row or fails.
fn inserts_one_row(sql: &str) -> bool {
    sql.starts_with("INSERT")
        && sql.split_once("VALUES").is_some_and(|(head, row)| {
            !head.contains("SELECT") && row.matches('(').count() == 1 && row.trim_end().ends_with(')')
        })
}

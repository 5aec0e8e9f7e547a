//! A database transaction scoped to one county, and the marker type that a write must end with.

use crate::agenda::work_flag_for_table_write;
use crate::encrypted::CountyKeys;
use crate::{Engine, Error, FromRow, Result, RowReader, Value};
use civic::id::{AccountId, CountyId, ResidentId};
use civic::people::sign_in::CodeHashingKey;
use db::Transaction;
use std::collections::BTreeSet;
use uuid::Uuid;

/// A database transaction. Statements get the county's id as `$1`; in a shared transaction (no county) the arguments
/// begin at `$1`.
pub struct Tx<'c> {
    driver: &'c mut dyn Transaction,
    /// While indexing is deferred: the entities whose search documents are rebuilt at the end.
    pub(crate) stale_hits: Option<BTreeSet<Uuid>>,
    /// The county's key for private columns.
    pub(crate) key: Option<CodeHashingKey>,
    pub(crate) memos: Memos,
    /// How many revocations this transaction has noted.
    pub(crate) revocations: usize,
    /// The ids that its writes have named. They end the way back of earlier steps.
    pub(crate) named_ids: BTreeSet<Uuid>,
    /// `Some` during a step, until a write makes the step final.
    pub(crate) journal: Option<crate::step::Journal>,
    /// A step that outlives an erasure, because its copies are cleaned instead.
    pub(crate) spared_step: Option<civic::id::StepId>,
    /// `Some` while `count_lists` notes the statements of a list.
    pub(crate) counted: Option<crate::list_count::CountedList>,
}

/// The last answers of frequent lookups. Keep every such cache here, because a dry run's false answers must be forgotten.
#[derive(Default)]
pub(crate) struct Memos {
    pub(crate) lineage: Option<crate::people::place::PlaceLineage>,
    pub(crate) sign_in_age: Option<((AccountId, ResidentId), crate::people::sign_in_age::SignInMethodLinkedSince)>,
}

/// The result of a write, and proof that the write was audited or declared unaudited. It can be created only by
/// finishing a `UnitOfWork` or by `Tx::commit_unaudited`.
pub struct WriteOutcome<T>(pub(crate) T);

impl<T> WriteOutcome<T> {
    pub fn map<U>(self, f: impl FnOnce(T) -> U) -> WriteOutcome<U> {
        WriteOutcome(f(self.0))
    }
}

/// The closed list of writes that create no audit log entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum UnauditedWriteReason {
    /// A session was created, renewed or ended.
    Session,
    /// A sign-in code was sent or tried.
    Code,
    /// Somebody requested a correction of their own data, or the request was declined. Granting it changes the row and
    /// is audited.
    Wish,
    /// A person chose when or whether to be contacted. The choice concerns nobody else.
    Preference,
    /// Somebody took, offered or left a roster shift. An audit entry would record who did not come.
    Turn,
    /// A room or a tool was booked, or its key was lent or returned. An audit entry would outlive the booking and
    /// reveal who met where.
    Booking,
    /// A secret ballot or answer was given. An audit entry's time could identify who gave it.
    Secret,
    /// A resident was notified of something done in their name. An audit entry would reveal who needs help.
    Notification,
    /// A visit note was written or deleted. An audit entry would outlive the note and reveal how many visits its author
    /// made.
    VisitNote,
    /// A scannable form was printed, or photos of it await review. No result is recorded yet, and audit entries would
    /// reveal the order of ballots.
    Pile,
    /// Events or files arrived from the offline meeting app. They are audited when a person enters them.
    Jottings,
    /// A rate limit counter changed.
    Limit,
    /// A job was queued, claimed, done or failed.
    Job,
    /// Audit log entries were added to the hash chain.
    Seal,
    /// A day of the public log was closed or cosigned. An audit entry would make every day an active one.
    Log,
    /// Stored values were encrypted. What they say is unchanged.
    Encryption,
    /// Old entries or closed matters were archived.
    Attic,
    /// A backup or a health report was made.
    Backup,
    /// The operator paused, moved or closed a county. An audit entry would make the county's audit log differ from the
    /// one in its last backup archive.
    Custody,
    /// Staff opened personal data. The access is logged for the persons concerned and changes nothing.
    Opening,
    /// The search index was brought up to date.
    Index,
    /// The cached totals of the overview page were updated.
    Summary,
    /// A resubmitted form was answered with the earlier result for the same text.
    Again,
    /// Nothing was written after all (a form sent twice).
    Nothing,
}

impl<'c> Tx<'c> {
    pub(crate) fn new(driver: &'c mut dyn Transaction) -> Self {
        Self {
            driver,
            stale_hits: None,
            key: None,
            memos: Memos::default(),
            revocations: 0,
            named_ids: BTreeSet::new(),
            journal: None,
            spared_step: None,
            counted: None,
        }
    }

    pub(crate) fn with_county_key(driver: &'c mut dyn Transaction, keys: &CountyKeys) -> Result<Self> {
        let mut tx = Self::new(driver);
        tx.key = keys.load(&mut tx)?;
        Ok(tx)
    }

    pub fn county(&self) -> CountyId {
        self.driver.county()
    }

    pub(crate) fn unreachable_counties(&self) -> &[CountyId] {
        self.driver.unreachable_counties()
    }

    /// The database engine. Only the search needs engine-specific statements.
    pub(crate) fn engine(&self) -> Engine {
        self.driver.engine()
    }

    /// Returns all rows. The statement must bound their number with `LIMIT`.
    pub fn fetch_all<T: FromRow>(&mut self, sql: &'static str, args: &[Value]) -> Result<Vec<T>> {
        if self.notes_for_count(std::any::type_name::<T>(), sql, args) {
            return Ok(Vec::new());
        }

        if !sql.starts_with("SELECT") {
            self.note_write(sql, args)?;
        }
        self.driver.pending_hints().record_statement(sql, 1, work_flag_for_table_write);

        let mut out = Vec::new();
        self.driver.for_each_row(sql, args, &mut |row| {
            out.push(T::from_row(&mut RowReader::new(
                row,
                T::TABLE,
                self.key.as_ref().map(|key| CodeHashingKey(key.0)),
            ))?);
            Ok(())
        })?;

        if !out.is_empty() {
            self.note_rows_written(sql);
        }
        Ok(out)
    }

    /// Like `fetch_all`, for a rule or a sum that needs every row. Reaching the `LIMIT` that ends `sql` is an error.
    pub fn fetch_whole<T: FromRow>(&mut self, sql: &'static str, args: &[Value]) -> Result<Vec<T>> {
        let rows = self.fetch_all(sql, args)?;
        match sql.rsplit_once("LIMIT ").and_then(|(_, limit)| limit.trim().parse::<usize>().ok()) {
            Some(limit) if rows.len() < limit => Ok(rows),
            _ => Err(Error::Engine {
                code: "limit".to_owned(),
                message: format!("more rows than may be read at once: {sql}"),
            }),
        }
    }

    /// Runs `load` so that its independent queries share round trips on PostgreSQL (decision 0540).
    ///
    /// `load` runs several times, and sees no rows for a query that is not fetched yet. It must have no effect beyond its
    /// result. Only a run that saw true rows for all its queries counts.
    pub fn pipeline_reads<T, E: From<Error>>(
        &mut self,
        load: impl Fn(&mut Self) -> std::result::Result<T, E>,
    ) -> std::result::Result<T, E> {
        // A longer chain of dependent queries gains nothing, and each run decodes all rows again.
        const DRY_RUNS_MAX: usize = 8;
        for _ in 0..DRY_RUNS_MAX {
            if self.engine() == Engine::Sqlite || !self.driver.begin_dry_run() {
                break;
            }
            let loaded = load(self);
            if !self.driver.prefetch_noted_queries()? {
                return loaded;
            }
            self.memos = Memos::default();
        }
        load(self)
    }

    /// Runs `load` for each item of a long batch, and pipelines the queries of neighbouring items. The rules of `pipeline_reads` apply.
    pub(crate) fn map_pipelined<I, T>(
        &mut self,
        items: &[I],
        load: impl Fn(&mut Self, &I) -> Result<T>,
    ) -> Result<Vec<T>> {
        // The query cache is searched linearly.
        const ITEMS_PER_PIPELINE: usize = 50;
        let mut loaded = Vec::new();
        for chunk in items.chunks(ITEMS_PER_PIPELINE) {
            if self.engine() == Engine::Postgres {
                self.driver.reset_query_cache();
            }
            // One item's error must not end a dry run, or the others' queries would stay unknown.
            loaded.extend(
                self.pipeline_reads(|tx| Ok::<Vec<_>, Error>(chunk.iter().map(|item| load(tx, item)).collect()))?,
            );
        }
        loaded.into_iter().collect()
    }

    /// Asks in one statement which queries of `load` have no rows, so that the request need not run those (decision 0540).
    ///
    /// `load` runs dry once, as in `pipeline_reads`. Give it only lists that are usually empty, because the others run twice.
    pub fn cache_empty_results<T, E>(
        &mut self,
        load: impl FnOnce(&mut Self) -> std::result::Result<T, E>,
    ) -> Result<()> {
        if !self.driver.begin_dry_run() {
            return Ok(());
        }
        drop(load(self));
        self.memos = Memos::default();
        self.driver.cache_empty_noted_queries()
    }

    /// The first row, if this request has fetched it already.
    pub(crate) fn find_cached<T: FromRow>(&self, sql: &'static str, args: &[Value]) -> Result<Option<T>> {
        let key = self.key.as_ref().map(|key| CodeHashingKey(key.0));
        self.driver
            .find_cached_row(sql, args)
            .map(|row| T::from_row(&mut RowReader::new(row, T::TABLE, key)))
            .transpose()
    }

    /// The first row, if there is one.
    pub fn fetch_optional<T: FromRow>(&mut self, sql: &'static str, args: &[Value]) -> Result<Option<T>> {
        Ok(self.fetch_all(sql, args)?.into_iter().next())
    }

    /// The first row; [`Error::Missing`] without one.
    pub fn fetch_one<T: FromRow>(&mut self, sql: &'static str, args: &[Value]) -> Result<T> {
        self.fetch_optional(sql, args)?.ok_or(Error::Missing)
    }

    /// The number in the first column of the first row; zero without one.
    pub fn fetch_number(&mut self, sql: &'static str, args: &[Value]) -> Result<i64> {
        Ok(self.fetch_optional::<(i64,)>(sql, args)?.map_or(0, |(n,)| n))
    }

    /// Executes a statement and returns the number of affected rows.
    pub fn execute(&mut self, sql: &'static str, args: &[Value]) -> Result<u64> {
        self.note_write(sql, args)?;
        let rows = self.driver.execute(sql, args)?;
        self.driver.pending_hints().record_statement(sql, rows, work_flag_for_table_write);

        if rows > 0 {
            self.note_rows_written(sql);
        }
        Ok(rows)
    }

    /// Executes a statement whose count of rows nobody needs. On PostgreSQL it travels with the next one, which may get its error.
    pub(crate) fn execute_deferred(&mut self, sql: &'static str, args: &[Value]) -> Result<()> {
        self.note_write(sql, args)?;
        self.note_rows_written(sql);

        self.driver.pending_hints().record_statement(sql, 1, work_flag_for_table_write);
        self.driver.execute_deferred(sql, args)
    }

    /// Runs a compare-and-set that must touch exactly one row; [`Error::Clash`] when it touches none.
    pub fn execute_one(&mut self, sql: &'static str, args: &[Value]) -> Result<()> {
        match self.execute(sql, args)? {
            1 => Ok(()),
            _ => Err(Error::Clash),
        }
    }

    /// Ends a write without an audit log entry. The reason must come from the closed list.
    pub fn commit_unaudited<T>(&mut self, _why: UnauditedWriteReason, value: T) -> WriteOutcome<T> {
        WriteOutcome(value)
    }

    /// Refreshes PostgreSQL's statistics after a bulk write. Its foreign key checks use plans made for empty tables, so
    /// each check would scan a whole county until autovacuum analyses a minute later. Does nothing on SQLite.
    pub fn analyse_tables(&mut self) -> Result<()> {
        match self.engine() {
            Engine::Sqlite => Ok(()),
            Engine::Postgres => self.execute_batch("ANALYZE (SKIP_LOCKED)"),
        }
    }

    /// Runs statements that read many pages once. SQLite would keep them all in its cache, and grow with the county.
    pub(crate) fn scan_without_caching<T>(&mut self, scan: impl FnOnce(&mut Self) -> Result<T>) -> Result<T> {
        if self.engine() == Engine::Sqlite {
            self.execute_batch(db::SCAN_CACHE_PRAGMA)?;
        }
        let scanned = scan(self);
        self.set_bulk_write_mode(false).and(scanned)
    }

    /// Enlarges SQLite's page cache for a bulk write such as a whole county, or restores its size if `comes` is false.
    /// With a small cache, the same pages would be written and read repeatedly. Does nothing on PostgreSQL.
    pub fn set_bulk_write_mode(&mut self, comes: bool) -> Result<()> {
        match self.engine() {
            Engine::Sqlite => self.execute_batch(&db::cache_size_pragma(comes)),
            Engine::Postgres => Ok(()),
        }
    }

    /// Executes several statements without arguments, as migrations need.
    pub(crate) fn execute_batch(&mut self, sql: &str) -> Result<()> {
        self.driver.execute_batch(sql)
    }
}

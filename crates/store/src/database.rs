//! The database handle. It runs closures on the threads of the `db` crate and gives them a `Tx`.

use crate::agenda::{BackgroundWork, background_work_bit_flag};
use crate::encrypted::CountyKeys;
use crate::{DbOptions, Engine, Error, Result, Tx, WorkerSignal, WriteOutcome};
use civic::id::CountyId;
use db::{DbFuture, analyse_postgres};
use std::sync::Arc;

/// The database. Cheap to clone; the threads end when the last clone is dropped.
///
/// Counters, data versions and hints come from `db::Db`, to which it dereferences.
#[derive(Clone)]
pub struct Db(pub(crate) db::Db, pub(crate) Arc<CountyKeys>);

impl std::ops::Deref for Db {
    type Target = db::Db;

    fn deref(&self) -> &db::Db {
        &self.0
    }
}

impl Db {
    /// Opens the database and starts its threads. Runs no migrations; see the `migrate` module.
    pub fn open(options: &DbOptions) -> Result<Self> {
        db::Db::open(options).map(|db| Self(db, Arc::default()))
    }

    /// Gives this handle and its clones the installation's secret, which private columns need. From then on, the
    /// transactions of a county need the current schema.
    pub fn set_secret(&self, secret: [u8; 32]) {
        self.1.set_secret(secret);
    }

    /// Returns a handle for the operator's commands; see `db::Db::unfenced`.
    pub fn to_operator_handle(&self) -> Self {
        Self(self.0.with_paused_county_writes_allowed(), self.1.clone())
    }

    /// Returns a signal that fires after each commit that creates this kind of work, before the writer gets its result.
    pub fn background_work_signal(&self, work: BackgroundWork) -> WorkerSignal {
        self.0.worker_signal_for_flag(background_work_bit_flag(work))
    }

    /// Runs a read transaction on one county: every statement sees the same snapshot.
    pub fn read<T, E, F>(&self, county: CountyId, f: F) -> DbFuture<T, E>
    where
        F: Fn(&mut Tx<'_>) -> std::result::Result<T, E> + Send + 'static,
        T: Send + 'static,
        E: From<Error> + Send + 'static,
    {
        let keys = self.1.clone();
        db::run_unit_of_work(self, Some(county), false, move |tx| f(&mut Tx::with_county_key(tx, &keys)?))
    }

    /// Runs an atomic write transaction on one county. The result arrives after the data is on disk. `f` may run more
    /// than once.
    ///
    /// A caller that drops the future early does not know whether the write was committed, as after `Error::Busy`.
    pub fn write<T, E, F>(&self, county: CountyId, f: F) -> DbFuture<T, E>
    where
        F: Fn(&mut Tx<'_>) -> std::result::Result<WriteOutcome<T>, E> + Send + 'static,
        T: Send + 'static,
        E: From<Error> + Send + 'static,
    {
        let keys = self.1.clone();
        db::run_unit_of_work(self, Some(county), true, move |tx| run_write(Tx::with_county_key(tx, &keys)?, &f))
    }

    /// Blocking version of `read`, for commands, tests and the demo generator.
    pub fn read_blocking<T, E, F>(&self, county: CountyId, f: F) -> std::result::Result<T, E>
    where
        F: Fn(&mut Tx<'_>) -> std::result::Result<T, E> + Send + 'static,
        T: Send + 'static,
        E: From<Error> + Send + 'static,
    {
        let keys = self.1.clone();
        db::run_unit_of_work_blocking(self, Some(county), false, move |tx| f(&mut Tx::with_county_key(tx, &keys)?))
    }

    /// Blocking version of `write`.
    pub fn write_blocking<T, E, F>(&self, county: CountyId, f: F) -> std::result::Result<T, E>
    where
        F: Fn(&mut Tx<'_>) -> std::result::Result<WriteOutcome<T>, E> + Send + 'static,
        T: Send + 'static,
        E: From<Error> + Send + 'static,
    {
        let keys = self.1.clone();
        db::run_unit_of_work_blocking(self, Some(county), true, move |tx| {
            run_write(Tx::with_county_key(tx, &keys)?, &f)
        })
    }

    /// Runs a read of the few tables that belong to no county; arguments begin at `$1`.
    pub fn read_shared_tables<T, F>(&self, f: F) -> DbFuture<T, Error>
    where
        F: Fn(&mut Tx<'_>) -> Result<T> + Send + 'static,
        T: Send + 'static,
    {
        db::run_unit_of_work(self, None, false, move |tx| f(&mut Tx::new(tx)))
    }

    /// Blocking version of `read_shared_tables` that can also write, for migrations and creating a county.
    pub fn run_on_shared_tables_blocking<T, F>(&self, writes: bool, f: F) -> Result<T>
    where
        F: Fn(&mut Tx<'_>) -> Result<T> + Send + 'static,
        T: Send + 'static,
    {
        db::run_unit_of_work_blocking(self, None, writes, move |tx| f(&mut Tx::new(tx)))
    }
}

fn run_write<T, E: From<Error>>(
    mut tx: Tx<'_>,
    write: impl Fn(&mut Tx<'_>) -> std::result::Result<WriteOutcome<T>, E>,
) -> std::result::Result<T, E> {
    let done = write(&mut tx)?;
    tx.close_steps()?;
    Ok(done.0)
}

/// Refreshes the planner's statistics. Call it after inserting many rows, outside any transaction.
///
/// PostgreSQL analyses the tables that have grown, without blocking writers. SQLite gets its fixed statistics again
/// (decision 0015). A failure costs only speed, so it is logged and not returned.
pub fn refresh_planner_statistics(db: &Db) {
    let done = match db.engine() {
        Engine::Sqlite => db.run_on_shared_tables_blocking(true, crate::sizes::write_planner_stats),
        Engine::Postgres => analyse_postgres(db.url()),
    };
    if let Err(error) = done {
        tracing::warn!(%error, "the database was not analysed; run `wugong migrate` if it stays slow");
    }
}

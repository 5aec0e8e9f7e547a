//! One unit of work: the statements of one county, and the end that says what it was.

use crate::row::{Reader, Row};
use crate::{Engine, Error, FromRow, Result, Value};
use civic::id::CountyId;
use std::collections::{BTreeSet, HashMap};
use uuid::Uuid;

#[expect(clippy::disallowed_types, reason = "the driver types live here and in db, and nowhere else")]
pub(crate) enum Conn<'c> {
    Sqlite(&'c rusqlite::Connection),
    Postgres(&'c mut postgres::Client, &'c mut HashMap<&'static str, postgres::Statement>),
}

/// How often one reading may run the same statement. Beyond that it asks row by row for what one statement could answer.
const REPEATS_MAX: u32 = 4;

/// A unit of work. Statements see the county's id as `$1`; in a shared unit (no county) arguments begin at `$1`.
pub struct Tx<'c> {
    conn: Conn<'c>,
    county: Option<Uuid>,
    writes: bool,
    pub(crate) statements: u64,
    /// A statement ran that may have written something.
    pub(crate) changed: bool,
    /// What its statements leave for the worker.
    pub(crate) left: crate::db::hints::Left,
    /// What a reading ran, and how often; only a debug build looks.
    ran: Vec<(&'static str, u32)>,
    /// A statement met a conflict that a fresh run of the whole closure can resolve.
    pub(crate) retry: bool,
    /// The error of the first statement that failed. Nothing of the unit is kept after it, whatever the closure answers.
    pub(crate) broken: Option<Error>,
    /// Inside [`crate::search::together`]: the nouns whose hits are composed at its end.
    pub(crate) stale_hits: Option<BTreeSet<Uuid>>,
}

/// What a write ends with: the value it answers, and the proof that it said in the record what it was. Only
/// [`crate::Deed::done`] and [`Tx::commit_quiet`] make one.
pub struct Done<T>(pub(crate) T);

impl<T> Done<T> {
    /// The same end with another value.
    pub fn map<U>(self, f: impl FnOnce(T) -> U) -> Done<U> {
        Done(f(self.0))
    }
}

/// The closed list of writes that are nobody's business and make no entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Quiet {
    /// A session began, moved or ended.
    Session,
    /// A sign-in code was sent or tried.
    Code,
    /// Somebody wished for a correction of own data, or the wish was answered with no; a yes changes the row and makes an entry.
    Wish,
    /// A person chose when or whether to be contacted. The choice concerns nobody else.
    Preference,
    /// Somebody took a turn on a roster, offered it or stepped back: an entry would stay as a trace of who did not come.
    Turn,
    /// A room or a tool was booked, or its key went out or came back: an entry would outlive the booking, and say who met where.
    Booking,
    /// A secret answer was given: an entry would say when, and the moment leads to who gave it.
    Secret,
    /// A resident was told what was done in their name: an entry would say who needs help.
    Notification,
    /// A visit note was written or deleted: an entry would outlive the note, and count the visits of its author.
    VisitNote,
    /// A tick sheet was printed, or its photos wait for a person: nothing counts yet, and entries would give the order of ballots.
    Pile,
    /// Jottings or files of a kit arrived. They become facts when a person enters them.
    Jottings,
    /// A rate limit counted.
    Limit,
    /// A job was queued, claimed, done or failed.
    Job,
    /// Entries were sealed.
    Seal,
    /// Old entries or closed matters went to the attic.
    Attic,
    /// A backup was made.
    Backup,
    /// The operator paused, moved or closed a county. An entry would make its record differ from the one in its last archive.
    Custody,
    /// Somebody with a post opened what is kept of persons. It is written down for these persons and changes nothing.
    Opening,
    /// The search index was brought up to date.
    Index,
    /// Sums of the overview were brought up to date.
    Summary,
    /// A form was answered with what the same text had become before.
    Again,
    /// Nothing was written after all (a form sent twice).
    Nothing,
}

impl<'c> Tx<'c> {
    pub(crate) fn new(conn: Conn<'c>, county: Option<Uuid>, writes: bool) -> Self {
        Self {
            conn,
            county,
            writes,
            statements: 0,
            changed: false,
            left: crate::db::hints::Left::default(),
            ran: Vec::new(),
            retry: false,
            broken: None,
            stale_hits: None,
        }
    }

    /// The county of this unit of work.
    pub fn county(&self) -> CountyId {
        CountyId::from(self.county.unwrap_or_default())
    }

    /// The engine, where each needs a statement of its own: in the search alone.
    pub(crate) fn engine(&self) -> Engine {
        match self.conn {
            Conn::Sqlite(_) => Engine::Sqlite,
            Conn::Postgres(..) => Engine::Postgres,
        }
    }

    fn ran(&mut self, sql: &'static str) {
        self.statements += 1;
        // A statement that answers rows can also write: `RETURNING`.
        self.changed |= !sql.starts_with("SELECT");
        self.left.note(sql, 1);
        if cfg!(debug_assertions) && !self.writes {
            match self.ran.iter_mut().find(|(known, _)| std::ptr::eq(*known, sql)) {
                Some((_, times)) => *times += 1,
                None => self.ran.push((sql, 1)),
            }
        }
    }

    /// Statements that this reading ran too often.
    pub(crate) fn repeated(&self) -> impl Iterator<Item = &'static str> + '_ {
        self.ran.iter().filter(|(_, times)| *times > REPEATS_MAX).map(|(sql, _)| *sql)
    }

    /// Every row. The statement must bound their number itself (`LIMIT`).
    pub fn all<T: FromRow>(&mut self, sql: &'static str, args: &[Value]) -> Result<Vec<T>> {
        self.ran(sql);
        let county = self.county.map(Value::Id);
        let args: Vec<&Value> = county.iter().chain(args).collect();
        match &mut self.conn {
            Conn::Sqlite(conn) => {
                let read = || -> rusqlite::Result<Result<Vec<T>>> {
                    let mut statement = conn.prepare_cached(sql)?;
                    bind(&mut statement, &args)?;
                    let mut rows = statement.raw_query();
                    let mut out = Vec::new();
                    while let Some(row) = rows.next()? {
                        match T::from_row(&mut Reader::new(Row::Sqlite(row), T::TABLE)) {
                            Ok(value) => out.push(value),
                            Err(error) => return Ok(Err(error)),
                        }
                    }
                    Ok(Ok(out))
                };
                read().map_err(|e| broken(&mut self.broken, Error::sqlite(&e)))?
            }
            Conn::Postgres(client, statements) => {
                let rows = postgres_rows(client, statements, sql, &args)
                    .map_err(|e| broken(&mut self.broken, failed(&mut self.retry, &e)))?;
                rows.iter().map(|row| T::from_row(&mut Reader::new(Row::Postgres(row), T::TABLE))).collect()
            }
        }
    }

    /// The first row, if there is one.
    pub fn optional<T: FromRow>(&mut self, sql: &'static str, args: &[Value]) -> Result<Option<T>> {
        Ok(self.all(sql, args)?.into_iter().next())
    }

    /// The first row; [`Error::Missing`] without one.
    pub fn one<T: FromRow>(&mut self, sql: &'static str, args: &[Value]) -> Result<T> {
        self.optional(sql, args)?.ok_or(Error::Missing)
    }

    /// The number in the first column of the first row; zero without one.
    pub fn number(&mut self, sql: &'static str, args: &[Value]) -> Result<i64> {
        Ok(self.optional::<(i64,)>(sql, args)?.map_or(0, |(n,)| n))
    }

    /// Runs a statement and says how many rows it touched.
    pub fn run(&mut self, sql: &'static str, args: &[Value]) -> Result<u64> {
        self.statements += 1;
        self.changed = true;
        let county = self.county.map(Value::Id);
        let args: Vec<&Value> = county.iter().chain(args).collect();
        let rows = match &mut self.conn {
            Conn::Sqlite(conn) => {
                let run = || -> rusqlite::Result<usize> {
                    let mut statement = conn.prepare_cached(sql)?;
                    bind(&mut statement, &args)?;
                    statement.raw_execute()
                };
                let rows = run().map_err(|e| broken(&mut self.broken, Error::sqlite(&e)))?;
                u64::try_from(rows).unwrap_or(u64::MAX)
            }
            Conn::Postgres(client, statements) => {
                let mut run = || -> std::result::Result<u64, postgres::Error> {
                    let statement = prepared(client, statements, sql)?;
                    client.execute(&statement, &params(&args))
                };
                run().map_err(|e| broken(&mut self.broken, failed(&mut self.retry, &e)))?
            }
        };
        self.left.note(sql, rows);
        Ok(rows)
    }

    /// Runs a compare-and-set that must touch exactly one row; [`Error::Clash`] when it touches none.
    pub fn change(&mut self, sql: &'static str, args: &[Value]) -> Result<()> {
        match self.run(sql, args)? {
            1 => Ok(()),
            _ => Err(Error::Clash),
        }
    }

    /// Ends a write that is nobody's business. The list is closed.
    pub fn commit_quiet<T>(&mut self, _why: Quiet, value: T) -> Done<T> {
        Done(value)
    }

    /// After much was written at once: PostgreSQL looks at its tables anew. It checks references by plans that it made when the
    /// tables were empty, when every index was as good as any other; without this each check walks through a whole county, until
    /// the server looks by itself a minute later. SQLite has no such plans.
    pub fn learn(&mut self) -> Result<()> {
        match self.conn {
            Conn::Sqlite(_) => Ok(()),
            Conn::Postgres(..) => self.batch("ANALYZE (SKIP_LOCKED)"),
        }
    }

    /// While much is written at once, a whole county: SQLite keeps more of the file in memory, and gives it back afterwards. What does not fit
    /// there is written and read again and again. PostgreSQL has memory of its own.
    pub fn much(&mut self, comes: bool) -> Result<()> {
        match self.conn {
            Conn::Sqlite(_) => self.batch(&crate::db::room(comes)),
            Conn::Postgres(..) => Ok(()),
        }
    }

    /// Runs plain text of several statements without arguments: migrations.
    pub(crate) fn batch(&mut self, sql: &str) -> Result<()> {
        self.statements += 1;
        self.changed = true;
        match &mut self.conn {
            Conn::Sqlite(conn) => conn.execute_batch(sql).map_err(|e| broken(&mut self.broken, Error::sqlite(&e))),
            Conn::Postgres(client, _) => {
                client.batch_execute(sql).map_err(|e| broken(&mut self.broken, failed(&mut self.retry, &e)))
            }
        }
    }
}

/// Remembers the first error of a unit and passes it on.
fn broken(first: &mut Option<Error>, error: Error) -> Error {
    first.get_or_insert_with(|| error.clone());
    error
}

fn failed(retry: &mut bool, error: &postgres::Error) -> Error {
    if error.code().is_some_and(crate::db::conflict) {
        *retry = true;
    }
    Error::postgres(error)
}

#[expect(clippy::disallowed_types, reason = "the driver types live here and in db, and nowhere else")]
/// SQLite takes `$1` for a name: each argument is bound by its number's name, which also allows a number to stand twice.
fn bind(statement: &mut rusqlite::Statement<'_>, args: &[&Value]) -> rusqlite::Result<()> {
    let mut bound = 0;
    for at in 1..=statement.parameter_count() {
        let number = statement.parameter_name(at).and_then(|name| name.strip_prefix('$')?.parse::<usize>().ok());
        if let Some(value) = number.and_then(|number| args.get(number.checked_sub(1)?)) {
            statement.raw_bind_parameter(at, value)?;
            bound += 1;
        }
    }
    // A statement that leaves an argument out would be refused by PostgreSQL; both engines must refuse alike.
    if bound != args.len() || bound != statement.parameter_count() {
        return Err(rusqlite::Error::InvalidParameterCount(bound, args.len()));
    }
    Ok(())
}

#[expect(clippy::disallowed_types, reason = "the driver types live here and in db, and nowhere else")]
pub(crate) fn prepared(
    client: &mut postgres::Client,
    statements: &mut HashMap<&'static str, postgres::Statement>,
    sql: &'static str,
) -> std::result::Result<postgres::Statement, postgres::Error> {
    if let Some(statement) = statements.get(sql) {
        return Ok(statement.clone());
    }
    let statement = client.prepare(sql)?;
    statements.insert(sql, statement.clone());
    Ok(statement)
}

#[expect(clippy::disallowed_types, reason = "the driver types live here and in db, and nowhere else")]
fn postgres_rows(
    client: &mut postgres::Client,
    statements: &mut HashMap<&'static str, postgres::Statement>,
    sql: &'static str,
    args: &[&Value],
) -> std::result::Result<Vec<postgres::Row>, postgres::Error> {
    let statement = prepared(client, statements, sql)?;
    client.query(&statement, &params(args))
}

fn params<'v>(args: &[&'v Value]) -> Vec<&'v (dyn postgres::types::ToSql + Sync)> {
    let mut params: Vec<&'v (dyn postgres::types::ToSql + Sync)> = Vec::with_capacity(args.len());
    for arg in args {
        params.push(*arg);
    }
    params
}

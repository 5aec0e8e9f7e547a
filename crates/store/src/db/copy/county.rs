//! The rows of one county: out of a database, and into one that other counties are using (decision 0451).

use super::{Conn, Failed, Keyed, Origin, Outcome, Sink, Source, Table, Take};
use super::{connect, list, postgres_value, quoted, same, sqlite_value};
use crate::Value;
use crate::custody::State;
use civic::id::CountyId;
use postgres::fallible_iterator::FallibleIterator;

const CUSTODY: &str = "custody";
/// After so many new rows, PostgreSQL needs statistics of a table to check references to it by the right index.
const LEARN_ROWS: u64 = 1000;

/// The place of the column that says whose a row is; `None` in a table that belongs to no county.
pub fn owner_column(table: &Table) -> Option<usize> {
    let name = if table.name == "county" { "id" } else { "county_id" };
    table.columns.iter().position(|(column, _)| column == name)
}

/// `FROM` and `WHERE` for the rows of the county `$1`.
fn rows_of(table: &Table) -> Option<String> {
    let (column, _) = table.columns.get(owner_column(table)?)?;
    Some(format!("FROM {} WHERE {} = $1", quoted(&table.name), quoted(column)))
}

/// Gives the county's rows of one table, in the order of `key`.
fn read(conn: &mut Conn, table: &Table, key: &[String], county: CountyId, take: Take<'_>) -> Outcome<()> {
    let Some(rows) = rows_of(table) else { return Ok(()) };
    let text =
        format!("SELECT {} {rows} ORDER BY {}", list(table.columns.iter().map(|(name, _)| name)), list(key.iter()));
    match conn {
        Conn::Sqlite(conn) => {
            let mut statement = conn.prepare(&text)?;
            let mut found = statement.query([Value::from(county)])?;
            while let Some(row) = found.next()? {
                let values = table.columns.iter().enumerate().map(|(at, column)| sqlite_value(row, at, table, column));
                take(&values.collect::<Outcome<Vec<_>>>()?)?;
            }
        }
        Conn::Postgres(client) => {
            let mut found = client.query_raw(text.as_str(), [county.uuid()])?;
            while let Some(row) = found.next()? {
                let values = table.columns.iter().enumerate().map(|(at, (_, kind))| postgres_value(&row, at, *kind));
                take(&values.collect::<Outcome<Vec<_>>>()?)?;
            }
        }
    }
    Ok(())
}

/// As [`super::out`], for one county. Its custody here stays behind: the copy shows it open, with `wrapped_key` as its key.
pub fn out(url: &str, county: CountyId, wrapped_key: [u8; 32], sink: &mut dyn Sink) -> Outcome<Origin> {
    let mut conn = connect(url)?;
    conn.begin_reading()?;
    let mut origin = Origin { schema: conn.schema()?, rows: 0 };
    for Keyed { table, key } in conn.tables()? {
        sink.begin(&table)?;
        let mut rows = 0;
        let mut take = |row: &[Value]| -> Outcome<()> {
            rows += 1;
            Ok(sink.row(&table, row)?)
        };
        if table.name == CUSTODY {
            let row = table.columns.iter().map(|(name, _)| match name.as_str() {
                "county_id" => Value::from(county),
                "state" => Value::from(State::Open.as_str()),
                "wrapped_key" => Value::from(wrapped_key),
                "version" => Value::Int(1),
                _ => Value::Null,
            });
            take(&row.collect::<Vec<_>>())?;
        } else {
            read(&mut conn, &table, &key, county, &mut take)?;
        }
        sink.end(&table, rows)?;
        origin.rows += rows;
    }
    conn.batch("ROLLBACK")?;
    Ok(origin)
}

/// One county of another database.
struct Other {
    conn: Conn,
    tables: Vec<Keyed>,
    county: CountyId,
}

impl Source for Other {
    fn tables(&self) -> Vec<Table> {
        self.tables.iter().map(|keyed| keyed.table.clone()).collect()
    }

    fn rows(&mut self, table: &Table, take: Take<'_>) -> Outcome<()> {
        let Some(own) = self.tables.iter().find(|keyed| same(&keyed.table, table)) else {
            return Err(Failed::Unfit(format!("the table {} is not as this program makes it", table.name)));
        };
        read(&mut self.conn, table, &own.key, self.county, take)
    }
}

/// Replaces every row of the county in the database `url` by its rows in the database `from`, derived rows included. It is one
/// transaction, and on PostgreSQL it locks no row of another county. The caller has stopped the county's writes, and `from` has checked
/// its references. Answers the number of new rows.
pub fn replace(url: &str, county: CountyId, from: &str) -> Outcome<u64> {
    let mut source = connect(from)?;
    source.begin_reading()?;
    let tables = source.tables_but(&[])?;
    let mut other = Other { conn: source, tables, county };
    let mut conn = connect(url)?;
    let (tables, checks) = begin(&mut conn, county)?;
    delete(&mut conn, tables.iter(), county)?;
    let mut rows = 0;
    for table in &tables {
        let new = conn.fill(table, &mut other)?;
        if checks && new > LEARN_ROWS {
            conn.batch(&format!("ANALYZE (SKIP_LOCKED) {}", quoted(&table.name)))?;
        }
        rows += new;
    }
    if let Conn::Sqlite(conn) = &conn {
        let index = "INSERT INTO search_word (rowid, words) SELECT seat, words FROM search_text WHERE county_id = $1";
        conn.execute(index, [Value::from(county)])?;
    }
    conn.batch("COMMIT")?;
    Ok(rows)
}

/// Deletes every row of the county but its custody, in one transaction.
pub fn remove(url: &str, county: CountyId) -> Outcome<()> {
    let mut conn = connect(url)?;
    let (tables, _) = begin(&mut conn, county)?;
    delete(&mut conn, tables.iter().filter(|table| table.name != CUSTODY), county)?;
    conn.batch("COMMIT")
}

/// Begins the write, under the county's write lock. Answers the tables that hold rows of counties, each after those that it refers to,
/// and whether the engine checks references row by row.
fn begin(conn: &mut Conn, county: CountyId) -> Outcome<(Vec<Table>, bool)> {
    let mut rest: Vec<Table> = conn.tables_but(&[])?.into_iter().map(|keyed| keyed.table).collect();
    rest.retain(|table| owner_column(table).is_some());
    let client = match conn {
        Conn::Sqlite(conn) => {
            conn.execute_batch(
                "PRAGMA foreign_keys = OFF; PRAGMA secure_delete = ON; PRAGMA synchronous = FULL; BEGIN IMMEDIATE",
            )?;
            return Ok((rest, false));
        }
        Conn::Postgres(client) => client,
    };
    client.batch_execute("BEGIN ISOLATION LEVEL READ COMMITTED")?;
    // The operator's other commands pass the fence. Without the lock, a row of theirs could outlive its county.
    client.execute("SELECT pg_advisory_xact_lock($1)", &[&crate::db::postgres::key(Some(county.uuid()))])?;
    // For each deleted row, a reference without an index of its own costs a walk through the county's rows of that table.
    let may_skip: bool =
        client.query_one("SELECT has_parameter_privilege('session_replication_role', 'SET')", &[])?.try_get(0)?;
    if may_skip {
        client.batch_execute("SET LOCAL session_replication_role = replica")?;
    }
    let mut references: Vec<(String, String)> = Vec::new();
    for row in client.query(
        "SELECT DISTINCT c.relname::TEXT, p.relname::TEXT FROM pg_constraint k
         JOIN pg_class c ON c.oid = k.conrelid JOIN pg_class p ON p.oid = k.confrelid
         WHERE k.contype = 'f' AND k.conrelid <> k.confrelid AND k.connamespace = current_schema()::regnamespace",
        &[],
    )? {
        references.push((row.try_get(0)?, row.try_get(1)?));
    }
    let mut ordered = Vec::new();
    while !rest.is_empty() {
        let waits = |table: &Table| {
            references.iter().any(|(from, to)| *from == table.name && rest.iter().any(|other| other.name == *to))
        };
        let (later, ready): (Vec<Table>, Vec<Table>) = rest.iter().cloned().partition(waits);
        if ready.is_empty() {
            return Err(Failed::Unfit("tables refer to each other in a ring".to_owned()));
        }
        ordered.extend(ready);
        rest = later;
    }
    Ok((ordered, !may_skip))
}

/// Deletes the county's rows, from the last table to the first.
fn delete<'t>(conn: &mut Conn, tables: impl DoubleEndedIterator<Item = &'t Table>, county: CountyId) -> Outcome<()> {
    if let Conn::Sqlite(conn) = &*conn {
        let index = "DELETE FROM search_word WHERE rowid IN (SELECT seat FROM search_text WHERE county_id = $1)";
        conn.execute(index, [Value::from(county)])?;
    }
    for rows in tables.rev().filter_map(rows_of) {
        let text = format!("DELETE {rows}");
        match conn {
            Conn::Sqlite(conn) => {
                conn.execute(&text, [Value::from(county)])?;
            }
            Conn::Postgres(client) => {
                client.execute(text.as_str(), &[&county.uuid()])?;
            }
        }
    }
    Ok(())
}

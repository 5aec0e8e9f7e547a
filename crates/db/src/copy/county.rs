//! Copies the rows of one county out of a database, or into one that other counties are using (docs/operating/moving-a-county.md).

use super::{
    CopyError, CopyResult, DatabaseConnection, ExportSummary, RowCallback, RowSink, RowSource, TableSchema,
    TableWithPrimaryKey,
};
use super::{SkippedTables, connect, is_same_table, join_identifiers, quote_identifier};
use crate::Value;
use crate::custody::CountyHostingState;
use civic::id::CountyId;

const HOSTING_STATE_TABLE: &str = "custody";
/// After this many rows are imported into a table, PostgreSQL needs fresh statistics to pick the right index for
/// foreign key checks.
const IMPORTED_ROWS_BEFORE_ANALYSE: u64 = 1000;

/// Returns the index of the column that holds the county id; `None` for a table that belongs to no county.
pub fn county_column_index(table: &TableSchema) -> Option<usize> {
    let name = if table.name == "county" { "id" } else { "county_id" };
    table.columns.iter().position(|(column, _)| column == name)
}

/// Builds the `FROM` and `WHERE` clauses that select the rows of the county `$1`.
fn county_rows_clause(table: &TableSchema) -> Option<String> {
    let (column, _) = table.columns.get(county_column_index(table)?)?;
    Some(format!("FROM {} WHERE {} = $1", quote_identifier(&table.name), quote_identifier(column)))
}

/// Passes the county's rows of one table to `take`, in the order of `key`.
fn read_county_rows(
    conn: &mut DatabaseConnection,
    table: &TableSchema,
    key: &[String],
    county: CountyId,
    take: RowCallback<'_>,
) -> CopyResult<()> {
    let Some(rows) = county_rows_clause(table) else { return Ok(()) };
    let text = format!(
        "SELECT {} {rows} ORDER BY {}",
        join_identifiers(table.columns.iter().map(|(name, _)| name)),
        join_identifiers(key.iter())
    );
    conn.for_each_row(&text, &[county.into()], table, take).map(drop)
}

/// Like `export_all`, for one county. The county's `custody` row (open, paused, moved or closed) is not copied: the
/// export shows the county as open, with `wrapped_key` as its key.
pub fn export_county(
    url: &str,
    skipped: SkippedTables<'_>,
    county: CountyId,
    wrapped_key: [u8; 32],
    sink: &mut dyn RowSink,
) -> CopyResult<ExportSummary> {
    let mut conn = connect(url)?;
    conn.begin_read_snapshot()?;
    let mut origin = ExportSummary { schema: conn.applied_migrations()?, rows: 0 };
    for TableWithPrimaryKey { table, key } in conn.list_tables_except(skipped)? {
        sink.begin(&table)?;
        let mut rows = 0;
        let mut take = |row: &[Value]| -> CopyResult<()> {
            rows += 1;
            Ok(sink.row(&table, row)?)
        };
        if table.name == HOSTING_STATE_TABLE {
            let row = table.columns.iter().map(|(name, _)| match name.as_str() {
                "county_id" => Value::from(county),
                "state" => Value::from(CountyHostingState::Open.as_str()),
                "wrapped_key" => Value::from(wrapped_key),
                "version" => Value::Int(1),
                _ => Value::Null,
            });
            take(&row.collect::<Vec<_>>())?;
        } else {
            read_county_rows(&mut conn, &table, &key, county, &mut take)?;
        }
        sink.end(&table, rows)?;
        origin.rows += rows;
    }
    conn.execute_sql_batch("ROLLBACK")?;
    Ok(origin)
}

/// A row source that reads one county of another database.
struct CountyRowSource {
    conn: DatabaseConnection,
    tables: Vec<TableWithPrimaryKey>,
    county: CountyId,
}

impl RowSource for CountyRowSource {
    fn tables(&self) -> Vec<TableSchema> {
        self.tables.iter().map(|keyed| keyed.table.clone()).collect()
    }

    fn rows(&mut self, table: &TableSchema, take: RowCallback<'_>) -> CopyResult<()> {
        let Some(own) = self.tables.iter().find(|keyed| is_same_table(&keyed.table, table)) else {
            return Err(CopyError::Unfit(format!("the table {} is not as this program makes it", table.name)));
        };
        read_county_rows(&mut self.conn, table, &own.key, self.county, take)
    }
}

/// Replaces every row of the county in the database `url` with its rows in the database `from`, including derived rows,
/// and returns the number of new rows. Runs as one transaction, and on PostgreSQL locks no row of another county. The
/// caller has stopped the county's writes, and `from` has checked its foreign keys.
pub fn replace_county(url: &str, county: CountyId, from: &str) -> CopyResult<u64> {
    let mut source = connect(from)?;
    source.begin_read_snapshot()?;
    let tables = source.list_tables_except(&[])?;
    let mut other = CountyRowSource { conn: source, tables, county };
    let mut conn = connect(url)?;
    let (tables, checks) = begin_county_write(&mut conn, county)?;
    delete_county_rows(&mut conn, tables.iter(), county)?;
    let mut rows = 0;
    for table in &tables {
        let new = conn.import_table(table, &mut other)?;
        if checks && new > IMPORTED_ROWS_BEFORE_ANALYSE {
            conn.execute_sql_batch(&format!("ANALYZE (SKIP_LOCKED) {}", quote_identifier(&table.name)))?;
        }
        rows += new;
    }
    if let DatabaseConnection::Sqlite(conn) = &conn {
        let index = "INSERT INTO search_word (rowid, words) SELECT seat, words FROM search_text WHERE county_id = $1";
        conn.execute(index, [Value::from(county)])?;
    }
    conn.execute_sql_batch("COMMIT")?;
    Ok(rows)
}

/// Deletes every row of the county except its `custody` (hosting state) row, in one transaction.
pub fn remove_county(url: &str, county: CountyId) -> CopyResult<()> {
    let mut conn = connect(url)?;
    let (tables, _) = begin_county_write(&mut conn, county)?;
    delete_county_rows(&mut conn, tables.iter().filter(|table| table.name != HOSTING_STATE_TABLE), county)?;
    conn.execute_sql_batch("COMMIT")
}

/// Begins the write under the county's write lock. Returns the per-county tables, each after those that it references,
/// and whether the engine checks foreign keys row by row.
fn begin_county_write(conn: &mut DatabaseConnection, county: CountyId) -> CopyResult<(Vec<TableSchema>, bool)> {
    let mut rest: Vec<TableSchema> = conn
        .list_tables_except(&[("county_version", "its stamp is replaced below")])?
        .into_iter()
        .map(|keyed| keyed.table)
        .collect();
    rest.retain(|table| county_column_index(table).is_some());
    let client = match conn {
        DatabaseConnection::Sqlite(conn) => {
            conn.execute_batch(
                "PRAGMA foreign_keys = OFF; PRAGMA secure_delete = ON; PRAGMA synchronous = FULL; BEGIN IMMEDIATE",
            )?;
            return Ok((rest, false));
        }
        DatabaseConnection::Postgres(client) => client,
    };
    client.batch_execute("BEGIN ISOLATION LEVEL READ COMMITTED")?;
    // Take the county's write lock: other operator commands can write even to a paused county, and could otherwise add
    // a row that survives the county's deletion.
    client.execute("SELECT pg_advisory_xact_lock($1)", &[&crate::postgres::advisory_lock_key(Some(county.uuid()))])?;
    let replace_stamp = "INSERT INTO county_version (county_id, stamp) VALUES ($1, $2) ON CONFLICT (county_id) DO UPDATE SET stamp = excluded.stamp";
    client.execute(replace_stamp, &[&county.uuid(), &crate::postgres::generate_stamp()])?;
    // Check whether foreign key checks can be switched off: a foreign key without its own index costs a scan of the
    // county's rows in that table for each deleted row.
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
        let waits = |table: &TableSchema| {
            references.iter().any(|(from, to)| *from == table.name && rest.iter().any(|other| other.name == *to))
        };
        let (later, ready): (Vec<TableSchema>, Vec<TableSchema>) = rest.iter().cloned().partition(waits);
        if ready.is_empty() {
            return Err(CopyError::Unfit("tables refer to each other in a ring".to_owned()));
        }
        ordered.extend(ready);
        rest = later;
    }
    Ok((ordered, !may_skip))
}

/// Deletes the county's rows, from the last table to the first.
fn delete_county_rows<'t>(
    conn: &mut DatabaseConnection,
    tables: impl DoubleEndedIterator<Item = &'t TableSchema>,
    county: CountyId,
) -> CopyResult<()> {
    if let DatabaseConnection::Sqlite(conn) = &*conn {
        let index = "DELETE FROM search_word WHERE rowid IN (SELECT seat FROM search_text WHERE county_id = $1)";
        conn.execute(index, [Value::from(county)])?;
    }
    for rows in tables.rev().filter_map(county_rows_clause) {
        let text = format!("DELETE {rows}");
        match conn {
            DatabaseConnection::Sqlite(conn) => {
                conn.execute(&text, [Value::from(county)])?;
            }
            DatabaseConnection::Postgres(client) => {
                client.execute(text.as_str(), &[&county.uuid()])?;
            }
        }
    }
    Ok(())
}

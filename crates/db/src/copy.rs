//! Copies every row of every table out of one database and into an empty one of either engine, for backup and restore.
//!
//! Export is one read-only transaction on its own connection. Both engines give it a consistent snapshot without
//! blocking writers. Import is one transaction too, so a restore is atomic. Rows come in primary key order. Where a
//! table's ids are random (a secret ballot), that order reveals nothing; the insertion order is never passed on.

#![expect(clippy::disallowed_types, reason = "whole tables are copied by the driver, outside of any unit of work")]

pub mod county;
pub mod ranges;

use super::postgres::PostgresAddress;
use super::sqlite;
use crate::{Error, Value};
use postgres::fallible_iterator::FallibleIterator;
use std::io::Write;
use std::path::Path;
use uuid::Uuid;

/// The type of a column. SQLite and PostgreSQL use only these types.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ColumnType {
    /// The SQL type `UUID`.
    Id,
    /// The SQL type `TEXT`.
    Text,
    /// The SQL type `BIGINT`.
    Int,
    /// The SQL type `BOOLEAN`.
    Bool,
    /// The SQL type `DOUBLE PRECISION`.
    Real,
    /// The SQL type `BYTEA`.
    Bytes,
}

const TYPE_NAMES: [(ColumnType, &str); 6] = [
    (ColumnType::Id, "uuid"),
    (ColumnType::Text, "text"),
    (ColumnType::Int, "bigint"),
    (ColumnType::Bool, "boolean"),
    (ColumnType::Real, "double precision"),
    (ColumnType::Bytes, "bytea"),
];

impl ColumnType {
    /// The type's SQL name, in lower case.
    pub fn as_str(self) -> &'static str {
        TYPE_NAMES.iter().find(|(kind, _)| *kind == self).map_or("", |(_, name)| name)
    }
    /// Parses an SQL type name, ignoring case.
    pub fn parse(name: &str) -> Option<Self> {
        TYPE_NAMES.iter().find(|(_, known)| known.eq_ignore_ascii_case(name)).map(|(kind, _)| *kind)
    }
}

/// A table and its columns.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TableSchema {
    pub name: String,
    /// Name and type of each column.
    pub columns: Vec<(String, ColumnType)>,
}

/// Tables that a copy leaves out, each with the reason.
pub type SkippedTables<'t> = &'t [(&'t str, &'t str)];

/// Receives exported rows.
pub trait RowSink {
    /// A query for pairs of ids, which `export_all` runs first in its snapshot. `take_ids` gets the result.
    fn id_query(&self) -> Option<&'static str> {
        None
    }
    fn take_ids(&mut self, _pairs: Vec<[Uuid; 2]>) {}
    /// Called before the rows of `table`.
    fn begin(&mut self, table: &TableSchema) -> std::io::Result<()>;
    /// Whether large tables should come range by range.
    fn takes_ranges(&self) -> bool {
        false
    }
    /// Called before the rows of a range. If the sink already has them, it returns their number, and they are not read.
    fn begin_range(&mut self, _range: &ranges::KeyRange) -> std::io::Result<Option<u64>> {
        Ok(None)
    }
    /// Receives one row, with a value for each column.
    fn row(&mut self, table: &TableSchema, row: &[Value]) -> std::io::Result<()>;
    /// Called after the last row of `table`, with the number of rows.
    fn end(&mut self, table: &TableSchema, rows: u64) -> std::io::Result<()>;
}

/// A callback that receives one row, with a value for each column.
pub type RowCallback<'t> = &'t mut dyn FnMut(&[Value]) -> CopyResult<()>;

/// Supplies the rows to import.
pub trait RowSource {
    /// The tables that the source has.
    fn tables(&self) -> Vec<TableSchema>;
    /// Passes every row of `table` to `take`.
    fn rows(&mut self, table: &TableSchema, take: RowCallback<'_>) -> CopyResult<()>;
}

/// Why a copy failed. Nothing is committed in that case.
#[derive(Debug, thiserror::Error)]
pub enum CopyError {
    /// A database error.
    #[error(transparent)]
    Database(#[from] Error),
    /// An I/O error of the source or sink.
    #[error(transparent)]
    File(#[from] std::io::Error),
    /// The data and the database do not match.
    #[error("{0}")]
    Unfit(String),
}

pub type CopyResult<T> = std::result::Result<T, CopyError>;

impl From<rusqlite::Error> for CopyError {
    fn from(error: rusqlite::Error) -> Self {
        Self::Database(Error::from_sqlite(&error))
    }
}
impl From<postgres::Error> for CopyError {
    fn from(error: postgres::Error) -> Self {
        Self::Database(Error::from_postgres(&error))
    }
}

/// The schema version and row count of an export.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ExportSummary {
    /// The applied migrations, as (number, name).
    pub schema: Vec<(i64, String)>,
    /// Rows copied.
    pub rows: u64,
}

enum DatabaseConnection {
    Sqlite(rusqlite::Connection),
    Postgres(Box<postgres::Client>),
}

fn connect(url: &str) -> CopyResult<DatabaseConnection> {
    if url.starts_with("postgres://") || url.starts_with("postgresql://") {
        let mut client = PostgresAddress::parse(url)?.connect()?;
        client.batch_execute(super::postgres::limits::BACKUP_SESSION_SETTINGS_SQL)?;
        Ok(DatabaseConnection::Postgres(Box::new(client)))
    } else {
        Ok(DatabaseConnection::Sqlite(sqlite::open_connection(
            Path::new(url.strip_prefix("sqlite:").unwrap_or(url)),
            false,
        )?))
    }
}

/// Quotes an SQL identifier, escaping any quotes in it.
fn quote_identifier(name: &str) -> String {
    format!("\"{}\"", name.replace('"', "\"\""))
}

fn join_identifiers(names: impl Iterator<Item = impl AsRef<str>>) -> String {
    names.map(|name| quote_identifier(name.as_ref())).collect::<Vec<_>>().join(", ")
}

/// A table as read from the catalogue: name, columns with their types, primary key.
type RawTableDefinition = (String, Vec<(String, String)>, Vec<String>);

/// A table with its primary key.
pub struct TableWithPrimaryKey {
    pub table: TableSchema,
    pub key: Vec<String>,
}

impl TableWithPrimaryKey {
    fn select_sql(&self, filter: &str) -> String {
        let columns = join_identifiers(self.table.columns.iter().map(|(name, _)| name));
        format!(
            "SELECT {columns} FROM {} {filter} ORDER BY {}",
            quote_identifier(&self.table.name),
            join_identifiers(self.key.iter())
        )
    }
}

impl DatabaseConnection {
    /// Lists the tables that are copied. Engine-specific structures, such as a search index, are not among them: they
    /// are rebuilt from the others.
    fn list_tables_except(&mut self, left: SkippedTables<'_>) -> CopyResult<Vec<TableWithPrimaryKey>> {
        let mut tables: Vec<RawTableDefinition> = Vec::new();
        match self {
            Self::Sqlite(conn) => {
                let mut names = conn.prepare(
                    "SELECT name FROM pragma_table_list WHERE schema = 'main' AND type = 'table' AND name NOT LIKE 'sqlite_%' ORDER BY name",
                )?;
                let names: Vec<String> = names.query_map([], |row| row.get(0))?.collect::<Result<_, _>>()?;
                let mut columns = conn.prepare("SELECT name, type, pk FROM pragma_table_info(?1) ORDER BY cid")?;
                for name in names {
                    let found: Vec<(String, String, i64)> = columns
                        .query_map([&name], |row| Ok((row.get(0)?, row.get(1)?, row.get(2)?)))?
                        .collect::<Result<_, _>>()?;
                    let mut key: Vec<_> = found.iter().filter(|column| column.2 > 0).collect();
                    key.sort_by_key(|column| column.2);
                    let key = key.into_iter().map(|column| column.0.clone()).collect();
                    tables.push((name, found.into_iter().map(|(name, kind, _)| (name, kind)).collect(), key));
                }
            }
            Self::Postgres(client) => {
                let found = client.query(
                    "SELECT c.relname::TEXT, array_agg(a.attname::TEXT ORDER BY a.attnum), array_agg(format_type(a.atttypid, NULL) ORDER BY a.attnum),
                         array_agg(a.attname::TEXT ORDER BY array_position(k.conkey, a.attnum)) FILTER (WHERE a.attnum = ANY(k.conkey))
                     FROM pg_class c JOIN pg_attribute a ON a.attrelid = c.oid AND a.attnum > 0 AND NOT a.attisdropped
                         LEFT JOIN pg_constraint k ON k.conrelid = c.oid AND k.contype = 'p'
                     WHERE c.relnamespace = (SELECT oid FROM pg_namespace WHERE nspname = current_schema()) AND c.relname = ANY(ARRAY(
                         SELECT table_name::NAME FROM information_schema.tables WHERE table_schema = current_schema() AND table_type = 'BASE TABLE'))
                     GROUP BY c.relname ORDER BY c.relname",
                    &[],
                )?;
                for row in found {
                    let (names, types): (Vec<String>, Vec<String>) = (row.try_get(1)?, row.try_get(2)?);
                    let key: Option<Vec<String>> = row.try_get(3)?;
                    tables.push((row.try_get(0)?, names.into_iter().zip(types).collect(), key.unwrap_or_default()));
                }
            }
        }
        let mut found = Vec::new();
        for (name, columns, key) in tables {
            if left.iter().any(|(left, _)| *left == name) {
                continue;
            }
            let mut known = Vec::new();
            for (column, kind) in columns {
                let kind = ColumnType::parse(&kind).ok_or_else(|| {
                    CopyError::Unfit(format!("{name}.{column} is of the type {kind}, which is not copied"))
                })?;
                known.push((column, kind));
            }
            if key.is_empty() {
                return Err(CopyError::Unfit(format!("the table {name} has no primary key")));
            }
            found.push(TableWithPrimaryKey { table: TableSchema { name, columns: known }, key });
        }
        Ok(found)
    }

    /// Streams the rows of a query, whose columns are those of `table`, and returns their number.
    fn for_each_row(
        &mut self,
        sql: &str,
        args: &[Value],
        table: &TableSchema,
        take: RowCallback<'_>,
    ) -> CopyResult<u64> {
        let mut rows = 0;
        match self {
            Self::Sqlite(conn) => {
                let mut statement = conn.prepare_cached(sql)?;
                let mut found = statement.query(rusqlite::params_from_iter(args))?;
                while let Some(row) = found.next()? {
                    let values =
                        table.columns.iter().enumerate().map(|(at, column)| read_sqlite_value(row, at, table, column));
                    take(&values.collect::<CopyResult<Vec<_>>>()?)?;
                    rows += 1;
                }
            }
            Self::Postgres(client) => {
                let mut found = client.query_raw(sql, args)?;
                while let Some(row) = found.next()? {
                    let values =
                        table.columns.iter().enumerate().map(|(at, (_, kind))| read_postgres_value(&row, at, *kind));
                    take(&values.collect::<CopyResult<Vec<_>>>()?)?;
                    rows += 1;
                }
            }
        }
        Ok(rows)
    }

    /// Lists the applied migrations; empty for a database without tables.
    fn applied_migrations(&mut self) -> CopyResult<Vec<(i64, String)>> {
        let there = match self {
            Self::Sqlite(conn) => {
                conn.prepare("SELECT 1 FROM sqlite_schema WHERE name = 'schema_version'")?.exists([])?
            }
            Self::Postgres(client) => {
                client.query_one("SELECT to_regclass('schema_version') IS NOT NULL", &[])?.try_get(0)?
            }
        };
        if !there {
            return Ok(Vec::new());
        }
        let text = "SELECT number, name FROM schema_version ORDER BY number";
        match self {
            Self::Sqlite(conn) => {
                let mut statement = conn.prepare(text)?;
                let rows = statement.query_map([], |row| Ok((row.get(0)?, row.get(1)?)))?;
                Ok(rows.collect::<Result<_, _>>()?)
            }
            Self::Postgres(client) => client
                .query(text, &[])?
                .iter()
                .map(|row| Ok((row.try_get(0)?, row.try_get(1)?)))
                .collect::<Result<_, postgres::Error>>()
                .map_err(CopyError::from),
        }
    }

    /// Begins a read-only snapshot transaction.
    fn begin_read_snapshot(&mut self) -> CopyResult<()> {
        match self {
            Self::Sqlite(_) => self.execute_sql_batch("PRAGMA query_only = ON; BEGIN"),
            Self::Postgres(_) => self.execute_sql_batch("BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY"),
        }
    }

    fn execute_sql_batch(&mut self, text: &str) -> CopyResult<()> {
        match self {
            Self::Sqlite(conn) => conn.execute_batch(text)?,
            Self::Postgres(client) => client.batch_execute(text)?,
        }
        Ok(())
    }

    /// Returns the name of the first of `tables` that has a row.
    fn find_non_empty_table(&mut self, tables: &[TableWithPrimaryKey]) -> CopyResult<Option<String>> {
        for TableWithPrimaryKey { table, .. } in tables {
            let text = format!("SELECT 1 FROM {} LIMIT 1", quote_identifier(&table.name));
            let some = match self {
                Self::Sqlite(conn) => conn.prepare(&text)?.exists([])?,
                Self::Postgres(client) => !client.query(&text, &[])?.is_empty(),
            };
            if some {
                return Ok(Some(table.name.clone()));
            }
        }
        Ok(None)
    }
}

/// Exports every row of the database at `url` from one snapshot. Writers are not blocked.
pub fn export_all(url: &str, skipped: SkippedTables<'_>, sink: &mut dyn RowSink) -> CopyResult<ExportSummary> {
    let mut conn = connect(url)?;
    conn.begin_read_snapshot()?;
    let mut origin = ExportSummary { schema: conn.applied_migrations()?, rows: 0 };
    let stamps = if sink.takes_ranges() { ranges::BackupStamps::load(&mut conn)? } else { None };

    if let Some(sql) = sink.id_query() {
        let to_pair = |row: Vec<Value>| match row.as_slice() {
            [Value::Id(first), Value::Id(second)] => Some([*first, *second]),
            _ => None,
        };
        let rows = ranges::fetch_rows(&mut conn, sql, &[], &[ColumnType::Id; 2])?;
        sink.take_ids(rows.into_iter().filter_map(to_pair).collect());
    }

    for keyed in conn.list_tables_except(skipped)? {
        let table = &keyed.table;
        sink.begin(table)?;
        let rows = match &stamps {
            Some(stamps) if ranges::is_read_by_range(&mut conn, &keyed)? => {
                stamps.export_ranges(&mut conn, &keyed, sink)?
            }
            _ => conn.for_each_row(&keyed.select_sql(""), &[], table, &mut |row| Ok(sink.row(table, row)?))?,
        };
        sink.end(table, rows)?;
        origin.rows += rows;
    }
    conn.execute_sql_batch("ROLLBACK")?;
    Ok(origin)
}

fn read_sqlite_value(
    row: &rusqlite::Row<'_>,
    at: usize,
    table: &TableSchema,
    column: &(String, ColumnType),
) -> CopyResult<Value> {
    use rusqlite::types::ValueRef;
    let value = match (row.get_ref(at)?, column.1) {
        (ValueRef::Null, _) => Some(Value::Null),
        (ValueRef::Blob(bytes), ColumnType::Id) => Uuid::from_slice(bytes).ok().map(Value::Id),
        (ValueRef::Text(text), ColumnType::Text) => {
            std::str::from_utf8(text).ok().map(|text| Value::Text(text.to_owned()))
        }
        (ValueRef::Integer(n), ColumnType::Int) => Some(Value::Int(n)),
        (ValueRef::Integer(n @ (0 | 1)), ColumnType::Bool) => Some(Value::Bool(n == 1)),
        (ValueRef::Real(n), ColumnType::Real) => Some(Value::Real(n)),
        (ValueRef::Blob(bytes), ColumnType::Bytes) => Some(Value::Bytes(bytes.to_vec())),
        _ => None,
    };
    value.ok_or_else(|| {
        CopyError::Unfit(format!("{}.{} holds a value that is no {}", table.name, column.0, column.1.as_str()))
    })
}

fn read_postgres_value(row: &postgres::Row, at: usize, kind: ColumnType) -> CopyResult<Value> {
    Ok(match kind {
        ColumnType::Id => row.try_get::<_, Option<Uuid>>(at)?.into(),
        ColumnType::Text => row.try_get::<_, Option<String>>(at)?.into(),
        ColumnType::Int => row.try_get::<_, Option<i64>>(at)?.into(),
        ColumnType::Bool => row.try_get::<_, Option<bool>>(at)?.into(),
        ColumnType::Real => row.try_get::<_, Option<f64>>(at)?.into(),
        ColumnType::Bytes => row.try_get::<_, Option<Vec<u8>>>(at)?.into(),
    })
}

/// Lists the migrations applied to the database at `url`, as (number, name). Empty for an unused database.
pub fn list_applied_migrations(url: &str) -> CopyResult<Vec<(i64, String)>> {
    connect(url)?.applied_migrations()
}

/// Every table, as the database's own catalogue describes it.
#[doc(hidden)]
pub fn list_tables(url: &str, skipped: SkippedTables<'_>) -> CopyResult<Vec<TableWithPrimaryKey>> {
    connect(url)?.list_tables_except(skipped)
}

/// Returns the name of a table that already has rows; `None` if the database is empty.
pub fn find_table_with_rows(url: &str, skipped: SkippedTables<'_>) -> CopyResult<Option<String>> {
    let mut conn = connect(url)?;
    let tables = conn.list_tables_except(skipped)?;
    conn.find_non_empty_table(&tables)
}

/// Empties every copied table in one transaction, to undo a failed restore.
pub fn clear_all_tables(url: &str, skipped: SkippedTables<'_>) -> CopyResult<()> {
    let mut conn = connect(url)?;
    let tables = conn.list_tables_except(skipped)?;
    match &mut conn {
        _ if tables.is_empty() => {}
        DatabaseConnection::Postgres(client) => {
            let every = join_identifiers(tables.iter().map(|keyed| &keyed.table.name));
            client.batch_execute(&format!("TRUNCATE {every} CASCADE"))?;
        }
        DatabaseConnection::Sqlite(conn) => {
            let mut text = String::from("PRAGMA foreign_keys = OFF; BEGIN IMMEDIATE;");
            for keyed in &tables {
                text.push_str(&format!("DELETE FROM {};", quote_identifier(&keyed.table.name)));
            }
            text.push_str("COMMIT");
            conn.execute_batch(&text)?;
        }
    }
    Ok(())
}

/// Imports every row of `source` in one transaction, and returns the number of rows. The database must have its schema
/// and no rows; the source must supply exactly the tables and columns that are copied.
pub fn import_all(url: &str, skipped: SkippedTables<'_>, source: &mut dyn RowSource) -> CopyResult<u64> {
    let mut conn = connect(url)?;
    let mut tables = conn.list_tables_except(skipped)?;
    if let Some(table) = conn.find_non_empty_table(&tables)? {
        return Err(CopyError::Unfit(format!("the database is not empty: {table} holds rows")));
    }
    let constraints = conn.begin_without_foreign_keys()?;
    let mut rows = 0;
    for given in source.tables() {
        let at = tables.iter().position(|keyed| is_same_table(&keyed.table, &given));
        let Some(at) = at else {
            return Err(CopyError::Unfit(format!(
                "the table {} is unknown, given twice or has other columns",
                given.name
            )));
        };
        tables.swap_remove(at);
        rows += conn.import_table(&given, source)?;
    }
    if let Some(missing) = tables.first() {
        return Err(CopyError::Unfit(format!("the table {} is missing", missing.table.name)));
    }
    conn.restore_foreign_keys(&constraints)?;
    conn.execute_sql_batch("COMMIT")?;
    match &mut conn {
        DatabaseConnection::Sqlite(conn) => conn.query_row("PRAGMA wal_checkpoint(TRUNCATE)", [], |_| Ok(()))?,
        DatabaseConnection::Postgres(client) => super::analysis::analyse_grown_tables(client)?,
    }
    Ok(rows)
}

/// Whether two tables have the same name and columns, in whatever order.
fn is_same_table(one: &TableSchema, other: &TableSchema) -> bool {
    let sorted = |table: &TableSchema| {
        let mut columns = table.columns.clone();
        columns.sort_by(|a, b| a.0.cmp(&b.0));
        columns
    };
    one.name == other.name && sorted(one) == sorted(other)
}

impl DatabaseConnection {
    /// Begins a transaction with foreign keys disabled, so rows can arrive in any order. Returns the statements that
    /// `restore_foreign_keys` needs.
    fn begin_without_foreign_keys(&mut self) -> CopyResult<Vec<String>> {
        match self {
            Self::Sqlite(conn) => {
                conn.execute_batch("PRAGMA foreign_keys = OFF; PRAGMA synchronous = FULL; BEGIN IMMEDIATE")?;
                Ok(Vec::new())
            }
            Self::Postgres(client) => {
                client.batch_execute("BEGIN")?;
                let found = client.query(
                    "SELECT conrelid::regclass::TEXT, quote_ident(conname), pg_get_constraintdef(oid) FROM pg_constraint
                     WHERE contype = 'f' AND connamespace = current_schema()::regnamespace ORDER BY oid",
                    &[],
                )?;
                let mut again = Vec::new();
                for row in found {
                    let (table, name, text): (String, String, String) =
                        (row.try_get(0)?, row.try_get(1)?, row.try_get(2)?);
                    client.batch_execute(&format!("ALTER TABLE {table} DROP CONSTRAINT {name}"))?;
                    again.push(format!("ALTER TABLE {table} ADD CONSTRAINT {name} {text}"));
                }

                // Sorting a full table once is cheaper than inserting each row into each index.
                let indexes = client.query(
"SELECT i.indexrelid::regclass::TEXT, pg_get_indexdef(i.indexrelid) FROM pg_index i JOIN pg_class t ON t.oid = i.indrelid
                     WHERE NOT i.indisunique AND t.relnamespace = current_schema()::regnamespace ORDER BY i.indexrelid",
&[],)?;
                for row in indexes {
                    client.batch_execute(&format!("DROP INDEX {}", row.try_get::<_, &str>(0)?))?;
                    again.push(row.try_get(1)?);
                }
                Ok(again)
            }
        }
    }

    /// Restores and checks every foreign key.
    fn restore_foreign_keys(&mut self, again: &[String]) -> CopyResult<()> {
        match self {
            Self::Sqlite(conn) => {
                let mut check = conn.prepare("PRAGMA foreign_key_check")?;
                let mut found = check.query([])?;
                match found.next()? {
                    None => Ok(()),
                    Some(row) => {
                        let (table, to): (String, String) = (row.get(0)?, row.get(2)?);
                        Err(CopyError::Unfit(format!("a row of {table} refers to a row of {to} that is not there")))
                    }
                }
            }
            Self::Postgres(client) => {
                for text in again {
                    client.batch_execute(text).map_err(|error| match error.code() {
                        Some(state) if state.code() == "23503" => {
                            CopyError::Unfit(format!("a row refers to another that is not there: {error}"))
                        }
                        _ => error.into(),
                    })?;
                }
                Ok(())
            }
        }
    }

    fn import_table(&mut self, table: &TableSchema, source: &mut dyn RowSource) -> CopyResult<u64> {
        let columns = join_identifiers(table.columns.iter().map(|(name, _)| name));
        let name = quote_identifier(&table.name);
        let mut rows = 0;
        match self {
            Self::Sqlite(conn) => {
                let places: Vec<String> = (1..=table.columns.len()).map(|n| format!("?{n}")).collect();
                let text = format!("INSERT INTO {name} ({columns}) VALUES ({})", places.join(", "));
                let mut insert = conn.prepare(&text)?;
                source.rows(table, &mut |row| {
                    insert.execute(rusqlite::params_from_iter(row))?;
                    rows += 1;
                    Ok(())
                })?;
            }
            Self::Postgres(client) => {
                let mut writer = client.copy_in(&format!("COPY {name} ({columns}) FROM STDIN"))?;
                source.rows(table, &mut |row| {
                    writer.write_all(&encode_copy_row(row))?;
                    rows += 1;
                    Ok(())
                })?;
                writer.finish()?;
            }
        }
        Ok(rows)
    }
}

/// A row in the text format of COPY (<https://www.postgresql.org/docs/15/sql-copy.html>).
fn encode_copy_row(row: &[Value]) -> Vec<u8> {
    let mut out = Vec::new();
    for (at, value) in row.iter().enumerate() {
        if at > 0 {
            out.push(b'\t');
        }
        match value {
            Value::Null => out.extend(b"\\N"),
            Value::Int(n) => out.extend(n.to_string().bytes()),
            Value::Bool(yes) => out.push(if *yes { b't' } else { b'f' }),
            Value::Real(n) => out.extend(format!("{n:?}").bytes()),
            Value::Id(id) => out.extend(id.to_string().bytes()),
            Value::Bytes(bytes) => {
                out.extend(b"\\\\x");
                out.extend(data_encoding::HEXLOWER.encode(bytes).bytes());
            }
            Value::Text(text) => {
                for byte in text.bytes() {
                    match byte {
                        b'\\' => out.extend(b"\\\\"),
                        b'\n' => out.extend(b"\\n"),
                        b'\r' => out.extend(b"\\r"),
                        b'\t' => out.extend(b"\\t"),
                        byte => out.push(byte),
                    }
                }
            }
        }
    }
    out.push(b'\n');
    out
}

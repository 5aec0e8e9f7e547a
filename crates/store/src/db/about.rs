//! What the engine says of itself, for whoever looks whether everything is in order.

use super::copy::Outcome;
use super::postgres::Address;
use super::sqlite;
use std::path::Path;

/// What the engine says of itself.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct About {
    pub version: String,
    /// Its clock, in milliseconds, where it has one of its own.
    pub clock: Option<i64>,
    /// What the database takes on the disk, in bytes.
    pub bytes: i64,
    /// How texts are kept and sorted.
    pub texts: String,
}

/// The hosts in the address of a PostgreSQL database, as its driver reads them. Connects to nothing.
pub fn hosts(url: &str) -> crate::Result<Vec<String>> {
    Ok(Address::parse(url)?.hosts())
}

/// What one PostgreSQL server is to the program.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Role {
    /// It takes writes.
    pub primary: bool,
    /// When it started, in its own words. Two hosts that say the same are one server.
    pub started: String,
    /// Its settings make our commits wait until a standby has them on its disk.
    pub synchronous: bool,
    /// Some other server receives its write-ahead log.
    pub followed: bool,
}

/// Asks each host in the address of a PostgreSQL database by itself, and answers with `host:port`.
/// An address of one host gives an empty list and connects to nothing.
pub fn roles(url: &str) -> crate::Result<Vec<(String, Outcome<Role>)>> {
    let ask = |address: &Address| -> Outcome<Role> {
        let row = address.connect()?.query_one(
            "SELECT current_setting('transaction_read_only') = 'off', pg_postmaster_start_time()::TEXT,
                 current_setting('synchronous_standby_names') <> '' AND current_setting('synchronous_commit') IN ('on', 'remote_apply'),
                 EXISTS (SELECT 1 FROM pg_stat_replication)",
            &[],
        )?;
        Ok(Role {
            primary: row.try_get(0)?,
            started: row.try_get(1)?,
            synchronous: row.try_get(2)?,
            followed: row.try_get(3)?,
        })
    };
    let each = Address::parse(url)?.each();
    if each.len() < 2 {
        return Ok(Vec::new());
    }
    Ok(each.into_iter().map(|(name, address)| (name, ask(&address))).collect())
}

/// The process of a PostgreSQL server that serves one connection.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Backend {
    /// Its id on the server's machine.
    pub process: i32,
    /// The name of the database.
    pub database: String,
    /// The database has the extension Citus.
    pub citus: bool,
}

/// Connects to a PostgreSQL database and calls `look` while the process of that connection lives.
pub fn backend<T>(url: &str, look: impl FnOnce(&Backend) -> T) -> Outcome<T> {
    let mut client = Address::parse(url)?.connect()?;
    let row = client.query_one(
        "SELECT pg_backend_pid(), current_database()::TEXT, EXISTS (SELECT 1 FROM pg_extension WHERE extname = 'citus')",
        &[],
    )?;
    Ok(look(&Backend { process: row.try_get(0)?, database: row.try_get(1)?, citus: row.try_get(2)? }))
}

/// Asks the database at that address.
pub fn about(url: &str) -> Outcome<About> {
    if url.starts_with("postgres://") || url.starts_with("postgresql://") {
        let mut client = Address::parse(url)?.connect()?;
        let row = client.query_one(
            "SELECT current_setting('server_version'), CAST(EXTRACT(EPOCH FROM clock_timestamp()) * 1000 AS BIGINT),
                 pg_database_size(current_database()), pg_encoding_to_char(encoding)::TEXT || ', ' || datcollate::TEXT
             FROM pg_database WHERE datname = current_database()",
            &[],
        )?;
        return Ok(About {
            version: row.try_get(0)?,
            clock: Some(row.try_get(1)?),
            bytes: row.try_get(2)?,
            texts: row.try_get(3)?,
        });
    }
    let conn = sqlite::open(Path::new(url.strip_prefix("sqlite:").unwrap_or(url)), false)?;
    let number = |text: &str| conn.query_row(text, [], |row| row.get::<_, i64>(0));
    let bytes = number("PRAGMA page_count")?.saturating_mul(number("PRAGMA page_size")?);
    let texts: String = conn.query_row("PRAGMA encoding", [], |row| row.get(0))?;
    Ok(About { version: rusqlite::version().to_owned(), clock: None, bytes, texts: format!("{texts}, byte by byte") })
}

/// How large one table is.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Weight {
    pub table: String,
    /// Of all counties.
    pub rows: i64,
    /// On the disk, with its indexes.
    pub bytes: i64,
}

/// The `many` tables that take the most bytes, the largest first. It reads each of them whole. On Citus the bytes leave out the shards.
pub fn largest(url: &str, many: u32) -> Outcome<Vec<Weight>> {
    let count = |table: &str| format!("SELECT COUNT(*) FROM \"{}\"", table.replace('"', "\"\""));
    let mut found = Vec::new();
    if url.starts_with("postgres://") || url.starts_with("postgresql://") {
        let mut client = Address::parse(url)?.connect()?;
        client.batch_execute(super::postgres::limits::COPY)?;
        let tables = client.query(
            "SELECT relname::TEXT, pg_total_relation_size(oid) FROM pg_class
             WHERE relkind = 'r' AND relnamespace = current_schema()::REGNAMESPACE ORDER BY 2 DESC, 1 LIMIT $1",
            &[&i64::from(many)],
        )?;
        for row in tables {
            let (table, bytes): (String, i64) = (row.try_get(0)?, row.try_get(1)?);
            let rows = client.query_one(count(&table).as_str(), &[])?.try_get(0)?;
            found.push(Weight { table, rows, bytes });
        }
        return Ok(found);
    }
    let conn = sqlite::open(Path::new(url.strip_prefix("sqlite:").unwrap_or(url)), false)?;
    // One row for each table and index (<https://www.sqlite.org/dbstat.html>).
    let mut tables = conn.prepare(
        "SELECT s.tbl_name, SUM(d.pgsize) FROM dbstat('main', 1) d CROSS JOIN sqlite_schema s ON s.name = d.name
         GROUP BY s.tbl_name ORDER BY 2 DESC, 1 LIMIT ?1",
    )?;
    let tables: Vec<(String, i64)> =
        tables.query_map([many], |row| Ok((row.get(0)?, row.get(1)?)))?.collect::<Result<_, _>>()?;
    for (table, bytes) in tables {
        let rows = conn.query_row(&count(&table), [], |row| row.get(0))?;
        found.push(Weight { table, rows, bytes });
    }
    Ok(found)
}

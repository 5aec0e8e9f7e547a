//! Diagnostic information about the database engine, for health checks.

use super::copy::CopyResult;
use super::postgres::PostgresAddress;
use super::sqlite;
use std::path::Path;

/// The engine's version, clock, size and text settings.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EngineInfo {
    pub version: String,
    /// The server's clock in milliseconds; `None` for SQLite.
    pub clock: Option<i64>,
    /// Size of the database on disk, in bytes.
    pub bytes: i64,
    /// Text encoding and collation.
    pub texts: String,
}

/// Returns the hosts in a PostgreSQL URL, as the driver parses them. Does not connect.
pub fn parse_hosts(url: &str) -> crate::Result<Vec<String>> {
    Ok(PostgresAddress::parse(url)?.hosts())
}

/// The replication role of one PostgreSQL server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ServerRole {
    /// Whether the server accepts writes.
    pub primary: bool,
    /// The server's start time as it reports it. Two hosts with the same value are one server.
    pub started: String,
    /// Whether commits wait until a standby has them on disk.
    pub synchronous: bool,
    /// Whether another server receives this server's write-ahead log.
    pub followed: bool,
}

/// Queries each host of a PostgreSQL URL separately, and returns its role with `host:port`. For a single host, returns
/// an empty list without connecting.
pub fn probe_server_roles(url: &str) -> crate::Result<Vec<(String, CopyResult<ServerRole>)>> {
    let ask = |address: &PostgresAddress| -> CopyResult<ServerRole> {
        let row = address.connect()?.query_one(
            "SELECT current_setting('transaction_read_only') = 'off', pg_postmaster_start_time()::TEXT,
                 current_setting('synchronous_standby_names') <> '' AND current_setting('synchronous_commit') IN ('on', 'remote_apply'),
                 EXISTS (SELECT 1 FROM pg_stat_replication)",
            &[],
        )?;
        Ok(ServerRole {
            primary: row.try_get(0)?,
            started: row.try_get(1)?,
            synchronous: row.try_get(2)?,
            followed: row.try_get(3)?,
        })
    };
    let each = PostgresAddress::parse(url)?.split_by_host();
    if each.len() < 2 {
        return Ok(Vec::new());
    }
    Ok(each.into_iter().map(|(name, address)| (name, ask(&address))).collect())
}

/// The process of a PostgreSQL server that serves one connection.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BackendProcess {
    /// The process id on the server's machine.
    pub process: i32,
    /// The name of the database.
    pub database: String,
    /// Whether the database has the Citus extension.
    pub citus: bool,
}

/// Connects to PostgreSQL, or to one of its Citus workers, and calls `look` while that connection's backend process is alive.
pub fn with_backend_process<T>(
    url: &str,
    node: Option<&crate::ClusterNode>,
    look: impl FnOnce(&BackendProcess) -> T,
) -> CopyResult<T> {
    let mut client = PostgresAddress::parse(url)?.with_node(node.map(|node| &node.address)).connect()?;
    let row = client.query_one(
        "SELECT pg_backend_pid(), current_database()::TEXT, EXISTS (SELECT 1 FROM pg_extension WHERE extname = 'citus')",
        &[],
    )?;
    Ok(look(&BackendProcess { process: row.try_get(0)?, database: row.try_get(1)?, citus: row.try_get(2)? }))
}

/// Fails unless PostgreSQL takes a write that needs new room on its disk. Nothing is committed.
pub fn probe_postgres_write(url: &str) -> CopyResult<()> {
    // A lasting table would still find room in its old pages.
    let probe = "BEGIN; CREATE TEMPORARY TABLE write_probe AS SELECT generate_series(1, 2000) AS n; ROLLBACK";
    match PostgresAddress::parse(url)?.connect()?.batch_execute(probe) {
        // An administrator may have revoked temporary tables. The server has answered, then.
        Err(error) if error.code() == Some(&postgres::error::SqlState::INSUFFICIENT_PRIVILEGE) => Ok(()),
        outcome => Ok(outcome?),
    }
}

/// Queries the database at `url` for its engine information.
pub fn query_engine_info(url: &str) -> CopyResult<EngineInfo> {
    if url.starts_with("postgres://") || url.starts_with("postgresql://") {
        let mut client = PostgresAddress::parse(url)?.connect()?;
        let row = client.query_one(
            "SELECT current_setting('server_version'), CAST(EXTRACT(EPOCH FROM clock_timestamp()) * 1000 AS BIGINT),
                 pg_database_size(current_database()), pg_encoding_to_char(encoding)::TEXT || ', ' || datcollate::TEXT
             FROM pg_database WHERE datname = current_database()",
            &[],
        )?;
        return Ok(EngineInfo {
            version: row.try_get(0)?,
            clock: Some(row.try_get(1)?),
            bytes: row.try_get(2)?,
            texts: row.try_get(3)?,
        });
    }
    let conn = sqlite::open_connection(Path::new(url.strip_prefix("sqlite:").unwrap_or(url)), false)?;
    let number = |text: &str| conn.query_row(text, [], |row| row.get::<_, i64>(0));
    let bytes = number("PRAGMA page_count")?.saturating_mul(number("PRAGMA page_size")?);
    let texts: String = conn.query_row("PRAGMA encoding", [], |row| row.get(0))?;
    Ok(EngineInfo {
        version: rusqlite::version().to_owned(),
        clock: None,
        bytes,
        texts: format!("{texts}, byte by byte"),
    })
}

/// The size of one table.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TableSize {
    pub table: String,
    /// Number of rows across all counties.
    pub rows: i64,
    /// Size on disk, including indexes.
    pub bytes: i64,
}

/// Lists the `many` largest tables by bytes, largest first. Scans each of them fully. On Citus the bytes exclude the
/// shards.
pub fn list_largest_tables(url: &str, many: u32) -> CopyResult<Vec<TableSize>> {
    let count = |table: &str| format!("SELECT COUNT(*) FROM \"{}\"", table.replace('"', "\"\""));
    let mut found = Vec::new();
    if url.starts_with("postgres://") || url.starts_with("postgresql://") {
        let mut client = PostgresAddress::parse(url)?.connect()?;
        client.batch_execute(super::postgres::limits::BACKUP_SESSION_SETTINGS_SQL)?;
        let tables = client.query(
            "SELECT relname::TEXT, pg_total_relation_size(oid) FROM pg_class
             WHERE relkind = 'r' AND relnamespace = current_schema()::REGNAMESPACE ORDER BY 2 DESC, 1 LIMIT $1",
            &[&i64::from(many)],
        )?;
        for row in tables {
            let (table, bytes): (String, i64) = (row.try_get(0)?, row.try_get(1)?);
            let rows = client.query_one(count(&table).as_str(), &[])?.try_get(0)?;
            found.push(TableSize { table, rows, bytes });
        }
        return Ok(found);
    }
    let conn = sqlite::open_connection(Path::new(url.strip_prefix("sqlite:").unwrap_or(url)), false)?;
    // `dbstat` reports the size of each table and index (<https://www.sqlite.org/dbstat.html>).
    let mut tables = conn.prepare(
        "SELECT s.tbl_name, SUM(d.pgsize) FROM dbstat('main', 1) d CROSS JOIN sqlite_schema s ON s.name = d.name
         GROUP BY s.tbl_name ORDER BY 2 DESC, 1 LIMIT ?1",
    )?;
    let tables: Vec<(String, i64)> =
        tables.query_map([many], |row| Ok((row.get(0)?, row.get(1)?)))?.collect::<Result<_, _>>()?;
    for (table, bytes) in tables {
        let rows = conn.query_row(&count(&table), [], |row| row.get(0))?;
        found.push(TableSize { table, rows, bytes });
    }
    Ok(found)
}

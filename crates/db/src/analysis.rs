//! Keeps the query planner's statistics up to date (decision 0015).

use crate::{Error, Result};

/// Selects the tables of at least eight pages that have doubled since their last analysis, or have a column without
/// statistics.
///
/// The planner assumes ten pages for a table that was never analysed, and uses its indexes. If it knew the table had
/// one page, it would scan it whole, and prepared statements would keep that plan as the table grows. The query uses
/// sizes because they are always exact, while row counts lag behind.
const GROWN_TABLES_SQL: &str = "SELECT c.oid::regclass::TEXT FROM pg_class c
    CROSS JOIN LATERAL (SELECT pg_relation_size(c.oid) / current_setting('block_size')::BIGINT AS pages) size
    WHERE c.relkind = 'r' AND c.relnamespace = (SELECT relnamespace FROM pg_class WHERE oid = to_regclass('county'))
        AND size.pages >= 8 AND (size.pages >= 2 * c.relpages::BIGINT OR c.reltuples <> 0 AND
            (SELECT COUNT(*) FROM pg_attribute a WHERE a.attrelid = c.oid AND a.attnum > 0 AND NOT a.attisdropped) >
            (SELECT COUNT(*) FROM pg_stats s JOIN pg_namespace n ON n.nspname = s.schemaname
             WHERE n.oid = c.relnamespace AND s.tablename = c.relname))
    ORDER BY size.pages";

/// Opens a separate connection and runs `ANALYZE` on the tables that have grown.
pub fn analyse_postgres(url: &str) -> Result<()> {
    let mut client = super::postgres::PostgresAddress::parse(url)?.connect()?;
    analyse_grown_tables(&mut client)?;
    if crate::citus::list_distributed_tables(&mut client).map_err(|e| Error::from_postgres(&e))?.is_none() {
        return Ok(());
    }
    // On Citus the coordinator's tables stay empty, so each worker looks at its own shards.
    let command = format!(
        "DO $$ DECLARE shard TEXT; BEGIN FOR shard IN {GROWN_TABLES_SQL} LOOP EXECUTE 'ANALYZE (SKIP_LOCKED) ' || shard; COMMIT; END LOOP; END $$"
    );
    let failed = client
        .query("SELECT nodename || ': ' || result FROM run_command_on_workers($1) WHERE NOT success", &[&command]);
    match failed.map_err(|e| Error::from_postgres(&e))?.first() {
        Some(row) => Err(Error::Engine { code: "analysis".to_owned(), message: row.try_get(0).unwrap_or_default() }),
        None => Ok(()),
    }
}

/// Removes what PostgreSQL still holds of these columns' earlier values: old row versions, and the samples of its statistics.
/// Each table is locked meanwhile. A column is given as table, name and type.
pub fn purge_old_values(url: &str, columns: &[[&str; 3]]) -> Result<()> {
    let mut client = super::postgres::PostgresAddress::parse(url)?.connect()?;
    let mut run = |sql: String| client.batch_execute(&sql).map_err(|e| Error::from_postgres(&e));
    run("SET statement_timeout = 0".to_owned())?;
    // `ANALYZE` would leave the statistics of a table that is empty now. Naming the same type again drops them.
    columns
        .iter()
        .try_for_each(|[table, column, kind]| run(format!("ALTER TABLE {table} ALTER COLUMN {column} TYPE {kind}")))?;
    let tables: std::collections::BTreeSet<&str> = columns.iter().map(|[table, ..]| *table).collect();
    tables.into_iter().chain(["pg_statistic"]).try_for_each(|table| run(format!("VACUUM (FULL, ANALYZE) {table}")))
}

/// Analyses each grown table in its own transaction, skipping tables locked by autovacuum or a migration.
#[expect(clippy::disallowed_types, reason = "a unit of work would hold a write lock and one snapshot for all tables")]
pub(super) fn analyse_grown_tables(client: &mut postgres::Client) -> Result<()> {
    for row in client.query(GROWN_TABLES_SQL, &[]).map_err(|e| Error::from_postgres(&e))? {
        let table: String = row.try_get(0).map_err(|e| Error::from_postgres(&e))?;
        client.batch_execute(&format!("ANALYZE (SKIP_LOCKED) {table}")).map_err(|e| Error::from_postgres(&e))?;
    }
    Ok(())
}

//! Keeps the planner's statistics fit for the data (decision 0462).

use super::{Db, Engine};
use crate::{Error, Result};

/// Tables of at least eight pages that have doubled since their last analysis, or have a column without statistics.
///
/// The planner takes a table that was never analysed for ten pages, and uses its indexes. Told that it has one page, it would read it
/// whole, and prepared statements would keep that plan while the table grows. Sizes are exact at once; counts of rows lag behind.
const GROWN: &str = "SELECT c.oid::regclass::TEXT FROM pg_class c
    CROSS JOIN LATERAL (SELECT pg_relation_size(c.oid) / current_setting('block_size')::BIGINT AS pages) size
    WHERE c.relkind = 'r' AND c.relnamespace = (SELECT relnamespace FROM pg_class WHERE oid = to_regclass('county'))
        AND size.pages >= 8 AND (size.pages >= 2 * c.relpages::BIGINT OR c.reltuples <> 0 AND
            (SELECT COUNT(*) FROM pg_attribute a WHERE a.attrelid = c.oid AND a.attnum > 0 AND NOT a.attisdropped) >
            (SELECT COUNT(*) FROM pg_stats s JOIN pg_namespace n ON n.nspname = s.schemaname
             WHERE n.oid = c.relnamespace AND s.tablename = c.relname))
    ORDER BY size.pages";

/// Brings the planner's statistics up to date. Call it after many rows came in, outside of any unit of work.
///
/// PostgreSQL analyses the tables that have grown, and no writer waits for that. SQLite gets its fixed statistics again (decision 0015).
/// A failure costs only speed, so it is logged and not returned.
pub fn analyse(db: &Db) {
    let done = match db.engine() {
        Engine::Sqlite => db.shared_now(true, crate::sizes::tell),
        Engine::Postgres => on_server(db.url()),
    };
    if let Err(error) = done {
        tracing::warn!(%error, "the database was not analysed; run `wugong migrate` if it stays slow");
    }
}

fn on_server(url: &str) -> Result<()> {
    grown(&mut super::postgres::Address::parse(url)?.connect()?)
}

/// Analyses each table in a transaction of its own, and skips one that autovacuum or a migration holds.
#[expect(clippy::disallowed_types, reason = "a unit of work would hold a write lock and one snapshot for all tables")]
pub(super) fn grown(client: &mut postgres::Client) -> Result<()> {
    for row in client.query(GROWN, &[]).map_err(|e| Error::postgres(&e))? {
        let table: String = row.try_get(0).map_err(|e| Error::postgres(&e))?;
        client.batch_execute(&format!("ANALYZE (SKIP_LOCKED) {table}")).map_err(|e| Error::postgres(&e))?;
    }
    Ok(())
}

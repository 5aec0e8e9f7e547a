//! The statements that spread tables over the nodes of Citus, by county (docs/operating/growing.md).

#![expect(clippy::disallowed_types, reason = "the driver reads the catalogue, outside of any unit of work")]

use super::postgres::PostgresAddress;
use crate::{Error, Result};
use postgres::Client;

type PostgresResult<T> = std::result::Result<T, postgres::Error>;

/// Settings for a transaction that changes distributed tables. Citus needs one connection per node once a foreign key
/// points to a reference table. The second setting stops it from adopting a new table as a local one, which could not
/// refer to distributed tables.
pub(super) const DISTRIBUTION_SETTINGS_SQL: &str = "SET LOCAL citus.multi_shard_modify_mode = 'sequential';
    SET LOCAL citus.enable_local_reference_table_foreign_keys = off";

/// The first distributed table. All others are co-located with it, so that a county is on one node.
const FIRST_DISTRIBUTED_TABLE: &str = "entry";

/// The tables that Citus has distributed or copied to all nodes. `None` where the extension is not in the database.
pub(super) fn list_distributed_tables(client: &mut Client) -> PostgresResult<Option<Vec<String>>> {
    if !client.query_one("SELECT to_regclass('pg_dist_partition') IS NOT NULL", &[])?.try_get::<_, bool>(0)? {
        return Ok(None);
    }
    let rows = client
        .query("SELECT logicalrelid::TEXT FROM pg_dist_partition WHERE partmethod = 'h' OR repmodel = 't'", &[])?;
    rows.iter().map(|row| row.try_get(0)).collect::<PostgresResult<_>>().map(Some)
}

/// Returns the statements that distribute the remaining local tables, in this order: drop their foreign keys,
/// distribute the per-county tables, copy the other tables to all nodes, add the keys again. Citus refuses a foreign
/// key between a local and a distributed table.
pub(super) fn plan_distribution(client: &mut Client) -> PostgresResult<Vec<String>> {
    let done = list_distributed_tables(client)?.unwrap_or_default();
    // `schema_version` stays on the coordinator: nothing joins it.
    let tables = client.query(
        "SELECT t.oid::regclass::TEXT, EXISTS (SELECT 1 FROM pg_index i
                 JOIN pg_attribute a ON a.attrelid = t.oid AND a.attnum = i.indkey[0]
                 WHERE i.indrelid = t.oid AND i.indisprimary AND a.attname = 'county_id') AS of_county
         FROM pg_class t WHERE t.relnamespace = current_schema()::regnamespace AND t.relkind = 'r' AND pg_table_is_visible(t.oid)
             AND t.relname <> 'schema_version' AND t.oid::regclass::TEXT <> ALL ($1)
             AND NOT EXISTS (SELECT 1 FROM pg_depend d WHERE d.classid = 'pg_class'::regclass AND d.objid = t.oid AND d.deptype = 'e')
         ORDER BY of_county DESC, t.relname::TEXT <> $2, t.relname",
        &[&done, &FIRST_DISTRIBUTED_TABLE],
    )?;
    let (mut names, mut distribute, mut empty) = (Vec::new(), Vec::new(), Vec::new());
    for row in tables {
        let (name, of_county): (String, bool) = (row.try_get(0)?, row.try_get(1)?);
        let text = name.replace('\'', "''");
        distribute.push(if of_county {
            let beside = if name == FIRST_DISTRIBUTED_TABLE { "none" } else { FIRST_DISTRIBUTED_TABLE };
            format!("SELECT create_distributed_table('{text}', 'county_id', colocate_with => '{beside}')")
        } else {
            format!("SELECT create_reference_table('{text}')")
        });
        // Citus copies the rows and leaves the originals on the coordinator, where erasure would never reach them, so
        // truncate them.
        if !client.query(&format!("SELECT 1 FROM {name} LIMIT 1"), &[])?.is_empty() {
            empty.push(format!("SELECT truncate_local_data_after_distributing_table('{text}')"));
        }
        names.push(name);
    }
    let keys = client.query(
        "SELECT conrelid::regclass::TEXT, quote_ident(conname), pg_get_constraintdef(oid) FROM pg_constraint
         WHERE contype = 'f' AND (conrelid::regclass::TEXT = ANY ($1) OR confrelid::regclass::TEXT = ANY ($1)) ORDER BY 1, 2",
        &[&names],
    )?;
    let (mut dropped, mut added) = (Vec::new(), Vec::new());
    for row in keys {
        let (table, name, text): (String, String, String) = (row.try_get(0)?, row.try_get(1)?, row.try_get(2)?);
        dropped.push(format!("ALTER TABLE {table} DROP CONSTRAINT {name}"));
        added.push(format!("ALTER TABLE {table} ADD CONSTRAINT {name} {text}"));
    }
    Ok([dropped, distribute, empty, added].concat())
}

/// Returns the statements that would distribute the PostgreSQL database at `url`. Runs none of them, and needs no
/// Citus.
#[doc(hidden)]
pub fn list_distribution_statements(url: &str) -> Result<Vec<String>> {
    plan_distribution(&mut PostgresAddress::parse(url)?.connect()?).map_err(|error| Error::from_postgres(&error))
}

//! Exports a large table by county and key range, so that a night can skip what no write has touched (docs/operating/backups.md).

use super::{
    ColumnType, CopyError, CopyResult, DatabaseConnection, RowSink, SkippedTables, TableSchema, TableWithPrimaryKey,
    connect, quote_identifier,
};
use crate::Value;
use crate::change_tracking::{find_range, find_range_column, format_stamp_name};
use std::collections::{BTreeMap, BTreeSet};
use uuid::Uuid;

/// A table with no more rows is read whole, which costs little.
const LARGE_TABLE_ROWS: usize = 500;
/// The migration that brings `backup_stamp`.
const STAMPS_MIGRATION: i64 = 464;

/// Tables that are never skipped, each with the reason.
pub const ALWAYS_READ_TABLES: [(&str, &str); 5] = [
    ("county", "the manifest names the counties"),
    ("custody", "its rows outlive their county"),
    ("entry_head", "the manifest names each county's last seal"),
    ("file", "it names the files to copy"),
    ("point_keeper", "a cascade deletes its rows, which no statement shows"),
];

pub type StampNamesByCounty = BTreeMap<Uuid, BTreeSet<String>>;

/// Consecutive rows of one county in a table.
#[derive(Clone)]
pub struct KeyRange {
    pub county: Uuid,
    /// Unique in the database.
    pub name: String,
    /// Equal versions of one range mean equal rows. `None` if a stamp is missing.
    pub version: Option<String>,
}

struct RangeBounds {
    county: Uuid,
    /// `None` for all the county's rows.
    number: Option<i64>,
    /// The county, and then the lowest and highest key if there is a number.
    args: Vec<Value>,
}

impl RangeBounds {
    /// A write deletes the stamp of its range, or that of the table if its range is unknown.
    fn list_stamp_names(&self, table: &str) -> [String; 2] {
        [None, self.number].map(|range| format_stamp_name(table, range))
    }
}

pub(super) fn fetch_rows(
    conn: &mut DatabaseConnection,
    sql: &str,
    args: &[Value],
    kinds: &[ColumnType],
) -> CopyResult<Vec<Vec<Value>>> {
    let shape =
        TableSchema { name: sql.to_owned(), columns: kinds.iter().map(|kind| (String::new(), *kind)).collect() };
    let mut rows = Vec::new();
    conn.for_each_row(sql, args, &shape, &mut |row| {
        rows.push(row.to_vec());
        Ok(())
    })?;
    Ok(rows)
}

pub(super) fn is_read_by_range(conn: &mut DatabaseConnection, keyed: &TableWithPrimaryKey) -> CopyResult<bool> {
    let name = &keyed.table.name;
    if keyed.key.first().is_none_or(|first| first != "county_id")
        || ALWAYS_READ_TABLES.iter().any(|(table, _)| table == name)
    {
        return Ok(false);
    }
    let sql = format!("SELECT county_id FROM {} LIMIT 1 OFFSET {LARGE_TABLE_ROWS}", quote_identifier(name));
    Ok(!fetch_rows(conn, &sql, &[], &[])?.is_empty())
}

/// The stamps of one snapshot.
pub(super) struct BackupStamps {
    by_county: BTreeMap<Uuid, BTreeMap<String, Uuid>>,
    /// Part of every version, because a migration changes rows and deletes no stamp.
    migrations: usize,
}

impl BackupStamps {
    /// `None` in an older schema.
    pub(super) fn load(conn: &mut DatabaseConnection) -> CopyResult<Option<Self>> {
        let migrations = conn.applied_migrations()?;
        if !migrations.iter().any(|(number, _)| *number == STAMPS_MIGRATION) {
            return Ok(None);
        }
        let mut stamps = Self { by_county: BTreeMap::new(), migrations: migrations.len() };
        // Two statements, because an outer join from `county` loses a county with a shard of its own on Citus 13.2.
        for county in fetch_rows(conn, "SELECT id FROM county", &[], &[ColumnType::Id])?.concat() {
            if let Value::Id(county) = county {
                stamps.by_county.entry(county).or_default();
            }
        }
        let sql = "SELECT county_id, name, stamp FROM backup_stamp";
        for row in fetch_rows(conn, sql, &[], &[ColumnType::Id, ColumnType::Text, ColumnType::Id])? {
            if let [Value::Id(county), Value::Text(name), Value::Id(stamp)] = row.as_slice() {
                stamps.by_county.entry(*county).or_default().insert(name.clone(), *stamp);
            }
        }
        Ok(Some(stamps))
    }

    fn find_stamp(&self, county: Uuid, name: &str) -> Option<&Uuid> {
        self.by_county.get(&county)?.get(name)
    }

    /// Lists the ranges in key order, with one index lookup for each.
    fn list_ranges(&self, conn: &mut DatabaseConnection, keyed: &TableWithPrimaryKey) -> CopyResult<Vec<RangeBounds>> {
        let (table, counties) = (&keyed.table.name, self.by_county.keys().copied());
        let Some(column) = find_range_column(table) else {
            return Ok(counties
                .map(|county| RangeBounds { county, number: None, args: vec![county.into()] })
                .collect());
        };
        let unfit = || CopyError::Unfit(format!("{table} cannot be divided by {column}"));
        let key = keyed.table.columns.iter().find(|(name, _)| name == column && keyed.key.get(1) == Some(name));
        let (kind, mut ranges) = (key.ok_or_else(unfit)?.1, Vec::new());
        for county in counties {
            let (mut filter, mut args) = (String::new(), vec![county.into()]);
            loop {
                let sql =
                    format!("SELECT {column} FROM {table} WHERE county_id = $1 {filter} ORDER BY {column} LIMIT 1");
                let Some(lowest) = fetch_rows(conn, &sql, &args, &[kind])?.concat().pop() else { break };
                let (number, highest) = find_range(&lowest).ok_or_else(unfit)?;
                (filter, args) = (format!("AND {column} > $2"), vec![county.into(), highest.clone()]);
                ranges.push(RangeBounds { county, number: Some(number), args: vec![county.into(), lowest, highest] });
            }
        }
        Ok(ranges)
    }

    /// Returns the number of the table's rows, read or skipped.
    pub(super) fn export_ranges(
        &self,
        conn: &mut DatabaseConnection,
        keyed: &TableWithPrimaryKey,
        sink: &mut dyn RowSink,
    ) -> CopyResult<u64> {
        let table = &keyed.table;
        let between = find_range_column(&table.name).map(|column| format!("AND {column} BETWEEN $2 AND $3"));
        let (sql, mut rows) = (keyed.select_sql(&format!("WHERE county_id = $1 {}", between.unwrap_or_default())), 0);
        for bounds in self.list_ranges(conn, keyed)? {
            let [whole, own] = bounds.list_stamp_names(&table.name);
            let stamps = self.find_stamp(bounds.county, &whole).zip(self.find_stamp(bounds.county, &own));
            let version = stamps.map(|(whole, own)| format!("{} {whole} {own}", self.migrations));
            let range = KeyRange { county: bounds.county, name: format!("{}/{own}", bounds.county), version };
            rows += match sink.begin_range(&range)? {
                Some(rows) => rows,
                None => conn.for_each_row(&sql, &bounds.args, table, &mut |row| Ok(sink.row(table, row)?))?,
            };
        }
        Ok(rows)
    }
}

/// The stamps to insert before an export, so that the export after it can skip rows.
pub fn list_missing_stamps(url: &str, skipped: SkippedTables<'_>) -> CopyResult<StampNamesByCounty> {
    let (mut conn, mut missing) = (connect(url)?, StampNamesByCounty::new());
    conn.begin_read_snapshot()?;
    let Some(stamps) = BackupStamps::load(&mut conn)? else { return Ok(missing) };
    for keyed in conn.list_tables_except(skipped)? {
        if !is_read_by_range(&mut conn, &keyed)? {
            continue;
        }
        for bounds in stamps.list_ranges(&mut conn, &keyed)? {
            let names = bounds.list_stamp_names(&keyed.table.name).into_iter();
            for name in names.filter(|name| stamps.find_stamp(bounds.county, name).is_none()) {
                missing.entry(bounds.county).or_default().insert(name);
            }
        }
    }
    Ok(missing)
}

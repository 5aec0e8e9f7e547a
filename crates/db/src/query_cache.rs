//! Keeps the small results of one read transaction. Its snapshot is fixed, so they cannot go stale.

use crate::row::DriverRow;
use crate::{Row, Value};

const RESULTS_MAX: usize = 128;
/// A copy of a long list would double its memory.
pub(crate) const CACHED_ROWS_MAX: usize = 64;

/// A statement with its arguments, the county left out.
pub type Query = (&'static str, Vec<Value>);

pub(crate) enum CachedRow {
    Sqlite(Vec<rusqlite::types::Value>),
    Postgres(postgres::Row),
}

impl CachedRow {
    pub(crate) fn copy_from(row: &Row<'_>) -> Option<Self> {
        match row.0 {
            DriverRow::Sqlite(row) => {
                let columns = row.as_ref().column_count();
                // Collecting into an `Option` would lose the length, and grow the vector several times for each row.
                let mut values = Vec::with_capacity(columns);
                for at in 0..columns {
                    values.push(row.get(at).ok()?);
                }
                Some(Self::Sqlite(values))
            }
            DriverRow::Postgres(row) => Some(Self::Postgres(row.clone())),
            DriverRow::SqliteCopy(_) => None,
        }
    }

    pub(crate) fn as_row(&self) -> Row<'_> {
        Row(match self {
            Self::Sqlite(values) => DriverRow::SqliteCopy(values),
            Self::Postgres(row) => DriverRow::Postgres(row),
        })
    }
}

#[derive(Default)]
pub(crate) struct QueryCache(Vec<(&'static str, Vec<Value>, Vec<CachedRow>)>);

impl QueryCache {
    pub(crate) fn find_rows(&self, sql: &str, args: &[Value]) -> Option<&[CachedRow]> {
        self.0.iter().find(|(text, values, _)| values == args && *text == sql).map(|(_, _, rows)| rows.as_slice())
    }

    /// Ignores the limits, because the load that asked for these rows is about to read them.
    pub(crate) fn insert_prefetched(&mut self, (sql, args): Query, rows: Vec<postgres::Row>) {
        self.0.push((sql, args, rows.into_iter().map(CachedRow::Postgres).collect()));
    }

    pub(crate) fn insert_rows(&mut self, sql: &'static str, args: &[Value], rows: Vec<CachedRow>) {
        if self.0.len() < RESULTS_MAX {
            self.0.push((sql, args.to_vec(), rows));
        }
    }
}

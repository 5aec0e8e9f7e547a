//! A result row of either engine, and the column types that both drivers decode.

use uuid::Uuid;

/// One row of a query's result.
pub struct Row<'r>(pub(crate) DriverRow<'r>);

pub(crate) enum DriverRow<'r> {
    Sqlite(&'r rusqlite::Row<'r>),
    SqliteCopy(&'r [rusqlite::types::Value]),
    Postgres(&'r postgres::Row),
}

impl Row<'_> {
    /// The name of the column at index `at`, or that index if the row has no such column.
    pub fn column_name(&self, at: usize) -> String {
        match &self.0 {
            DriverRow::Sqlite(row) => row.as_ref().column_name(at).map_or_else(|_| at.to_string(), str::to_owned),
            DriverRow::SqliteCopy(_) => at.to_string(),
            DriverRow::Postgres(row) => row.columns().get(at).map_or_else(|| at.to_string(), |c| c.name().to_owned()),
        }
    }
}

/// A type that both drivers decode from one column.
pub trait NativeColumn: Sized {
    /// Decodes the column at index `at`; `None` if it has another type.
    fn decode(row: &Row<'_>, at: usize) -> Option<Self>;
}

macro_rules! columns {
    ($($type:ty),*) => {$(
        impl NativeColumn for $type {
            // Inlined because another crate calls it for every column of every row.
            #[inline]
            fn decode(row: &Row<'_>, at: usize) -> Option<Self> {
                match &row.0 {
                    DriverRow::Sqlite(row) => row.get(at).ok(),
                    DriverRow::SqliteCopy(values) => rusqlite::types::FromSql::column_result(values.get(at)?.into()).ok(),
                    DriverRow::Postgres(row) => row.try_get(at).ok(),
                }
            }
        }
    )*};
}
columns!(i64, String, bool, f64, Uuid, Vec<u8>);
columns!(Option<i64>, Option<String>, Option<bool>, Option<f64>, Option<Uuid>, Option<Vec<u8>>);

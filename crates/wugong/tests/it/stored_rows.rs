//! Everything that a county has stored, to compare two moments.

use crate::town::Town;
use std::collections::BTreeSet;
use store::Value;
use store::copy::{RowSink, TableSchema};
use store::step::{TablePolicy, find_table_policy};

/// Each row as its table and its values.
#[derive(Default)]
pub struct StoredRows(BTreeSet<(String, String)>);

fn is_about_step(table: &TableSchema, row: &[Value]) -> bool {
    table.name == "revision" && row.iter().any(|value| matches!(value, Value::Text(field) if field.starts_with("step")))
}

impl RowSink for StoredRows {
    fn begin(&mut self, _: &TableSchema) -> std::io::Result<()> {
        Ok(())
    }

    fn row(&mut self, table: &TableSchema, row: &[Value]) -> std::io::Result<()> {
        let policy = find_table_policy(&table.name);
        let is_history = policy == TablePolicy::Aside || table.name == "struck" || is_about_step(table, row);
        let counts_nothing = policy == TablePolicy::Counter && row.last() == Some(&Value::Int(0));

        if !is_history && !counts_nothing {
            let cells = table.columns.iter().zip(row).filter(|((name, _), _)| name != "version" && name != "county_id");
            let cells: Vec<_> = cells.map(|((name, _), value)| format!("{name}={value:?}")).collect();
            self.0.insert((table.name.clone(), cells.join(" ")));
        }
        Ok(())
    }

    fn end(&mut self, _: &TableSchema, _: u64) -> std::io::Result<()> {
        Ok(())
    }
}

impl StoredRows {
    /// Leaves out the history and the rows' versions.
    pub fn read(town: &Town) -> Self {
        let mut rows = Self::default();
        store::copy::county::export_county(town.app.db().url(), town.county, [0; 32], &mut rows).unwrap();

        let sql = "SELECT kind || ' ' || COALESCE(post, '') || ' ' || due_on, noun_id FROM wait WHERE county_id = $1";
        let duties: Vec<(String, uuid::Uuid)> = town.read(move |tx| tx.fetch_all(sql, &[]));
        rows.0.extend(duties.into_iter().map(|(duty, id)| ("wait".to_owned(), format!("{duty} {id}"))));
        rows
    }

    pub fn list_changed_tables(&self, other: &Self) -> BTreeSet<String> {
        self.0.symmetric_difference(&other.0).map(|(table, _)| table.clone()).collect()
    }
}

//! Everything that a county has stored, to compare two moments.

use crate::town::Town;
use std::collections::BTreeSet;
use store::Value;
use store::copy::{RowSink, TableSchema};
use store::step::{TablePolicy, find_table_policy};

/// Each row as its table and its values.
#[derive(Default)]
pub struct StoredRows(BTreeSet<(String, Vec<String>)>);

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
            self.0.insert((table.name.clone(), cells));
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
        rows.0.extend(duties.into_iter().map(|(duty, id)| ("wait".to_owned(), vec![format!("{duty} {id}")])));
        rows
    }

    pub fn list_changed_tables(&self, other: &Self) -> BTreeSet<String> {
        self.0.symmetric_difference(&other.0).map(|(table, _)| table.clone()).collect()
    }

    /// The texts that took the place of others, each as `table.column="text"`. A row is known by its first column.
    pub fn list_overwritten_texts(&self, later: &Self) -> BTreeSet<String> {
        let mut overwritten = BTreeSet::new();

        for (table, old) in self.0.difference(&later.0) {
            let successors = later.0.difference(&self.0).filter(|(name, new)| name == table && new[0] == old[0]);
            let cells = successors.flat_map(|(_, new)| old.iter().zip(new));
            let texts = cells.filter(|(old, new)| old != new && old.contains("=Text(") && !old.ends_with("(\"\")"));

            overwritten.extend(texts.map(|(_, new)| format!("{table}.{new}")));
        }
        overwritten
    }
}

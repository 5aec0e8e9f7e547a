//! Compares a step's copies with the rows as they are now.

use super::journal::{Copies, EntityRef};
use super::policy::{TablePolicy, find_table_policy};
use super::table::{Cells, Table, get_table, to_cell};
use crate::{Result, Tx};
use civic::hex::encode_hex;
use civic::record::sha256_concat;
use std::collections::BTreeSet;
use uuid::Uuid;

/// A row that the step wrote, however often.
pub(super) struct WrittenRow<'c> {
    pub(super) table: &'static Table,
    pub(super) key: &'c Cells,
    pub(super) before: Option<&'c Cells>,
    pub(super) now: Option<Cells>,
}

pub(super) fn load_written_rows<'c>(tx: &mut Tx<'_>, copies: &'c Copies) -> Result<Vec<WrittenRow<'c>>> {
    let mut seen = BTreeSet::new();
    let firsts = copies.changes.iter().filter(|change| seen.insert((&change.table, &change.key)));

    firsts
        .map(|change| {
            let table = get_table(&change.table)?;
            Ok(WrittenRow {
                table,
                key: &change.key,
                before: change.before.as_ref(),
                now: table.find_row(tx, &change.key)?,
            })
        })
        .collect()
}

pub(super) fn compute_digest(rows: &[WrittenRow<'_>]) -> String {
    let cells = serde_json::json!(Vec::from_iter(rows.iter().map(|row| &row.now)));
    encode_hex(&sha256_concat(&[cells.to_string().as_bytes()]).0)
}

impl WrittenRow<'_> {
    pub(super) fn can_be_put_back(&self) -> bool {
        match find_table_policy(self.table.name) {
            TablePolicy::OnlyNew => self.before.is_none(),
            TablePolicy::OnlyOld => self.before.is_some(),
            _ => true,
        }
    }

    pub(super) fn is_new_entity(&self) -> bool {
        self.before.is_none() && self.table.list_key_columns().next().is_some_and(|column| column.name == "id")
    }

    pub(super) fn list_ids(&self) -> impl Iterator<Item = (&str, Uuid)> {
        self.before.into_iter().chain(&self.now).flat_map(|row| self.table.list_ids(row))
    }

    /// The row itself or its owner, and its book. An older row also has siblings, which may have taken its place since.
    pub(super) fn list_watched_ids(&self) -> impl Iterator<Item = Uuid> {
        let owner = self.table.list_key_columns().next().map(|column| column.name.as_str());
        let names_parent = |column: &str| {
            let parent = column.strip_suffix("_id").and_then(|name| get_table(name).ok());
            self.before.is_some() && parent.is_some_and(|table| find_table_policy(table.name) == TablePolicy::Copied)
        };

        self.list_ids()
            .filter(move |(column, _)| Some(*column) == owner || *column == "cashbook_id" || names_parent(column))
            .map(|(_, id)| id)
    }

    /// `None` unless the step moved an older row of this entity to another state.
    pub(super) fn find_new_state(&self, entity: &EntityRef) -> Option<String> {
        let is_own = self.table.name == entity.table && self.key[..] == [to_cell(&entity.id.into())];
        let state = self.table.find_cell(self.now.as_ref().filter(|_| is_own)?, "state")?;

        (self.table.find_cell(self.before?, "state")? != state).then(|| state.to_owned())
    }

    /// The version that the row gets when it is put back. Forms that were opened in between must not match it.
    pub(super) fn find_raised_version(&self) -> Option<i64> {
        let row = self.now.as_ref().or(self.before)?;
        Some(self.table.find_cell(row, "version")?.parse::<i64>().ok()? + 1)
    }
}

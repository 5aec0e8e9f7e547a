//! Notes which tables and key ranges a transaction writes, so that its commit can delete their backup stamps (docs/operating/backups.md).
//!
//! A statement counts against its whole table unless its text proves a narrower range.

use crate::{NativeColumn, Row, Value};
use std::collections::BTreeSet;
use uuid::Uuid;

/// The tables that grow with the years, each with the column that follows the county in its primary key.
const RANGE_COLUMNS: [(&str, &str); 12] = [
    ("answer", "id"),
    ("attendance", "id"),
    ("attic_entry", "seq"),
    ("attic_matter", "seq"),
    ("consent", "id"),
    ("entry", "id"),
    ("entry_matter", "matter_id"),
    ("entry_salt", "entry_id"),
    ("matter", "id"),
    ("movement", "id"),
    ("need", "id"),
    ("promise", "id"),
];
/// An id begins with 16 bits for its day, so a range of ids spans 32 days. Changing a range's size needs a migration.
const ID_RANGE_BITS: u32 = 117;
const NUMBER_RANGE_BITS: u32 = 14;

pub(crate) fn find_range_column(table: &str) -> Option<&'static str> {
    RANGE_COLUMNS.iter().find(|(name, _)| *name == table).map(|(_, column)| *column)
}

/// The number of the range that holds `key`, and the range's highest key.
pub(crate) fn find_range(key: &Value) -> Option<(i64, Value)> {
    match key {
        Value::Int(n) => Some((n >> NUMBER_RANGE_BITS, Value::Int(n | ((1 << NUMBER_RANGE_BITS) - 1)))),
        Value::Id(id) => Some((
            i64::try_from(id.as_u128() >> ID_RANGE_BITS).ok()?,
            Value::Id(Uuid::from_u128(id.as_u128() | ((1 << ID_RANGE_BITS) - 1))),
        )),
        _ => None,
    }
}

pub(crate) fn format_stamp_name(table: &str, range: Option<i64>) -> String {
    range.map_or_else(|| table.to_owned(), |range| format!("{table}/{range}"))
}

/// Also finds a write inside or behind a `WITH` clause.
fn list_written_tables(sql: &str) -> impl Iterator<Item = &str> {
    let rests = ["INTO", "UPDATE", "DELETE"].into_iter().flat_map(move |verb| sql.split(verb).skip(1));
    rests.filter_map(|rest| {
        let rest = rest.trim_start().trim_start_matches("FROM").trim_start();
        rest.split(|c: char| !(c.is_ascii_lowercase() || c.is_ascii_digit() || c == '_'))
            .next()
            .filter(|name| !name.is_empty())
    })
}

/// The number of the parameter that every written row has in `column`.
fn find_key_parameter(sql: &str, column: &str) -> Option<usize> {
    let parameter = if let Some(rest) = sql.strip_prefix("INSERT") {
        let (columns, rest) = rest.split_once('(')?.1.split_once(')')?;
        let values =
            rest.trim().strip_prefix("VALUES (")?.strip_suffix(')').filter(|values| !values.contains(['(', '\'']))?;
        columns.split(',').zip(values.split(',')).find(|(name, _)| name.trim() == column)?.1
    } else {
        let (head, filter) = sql.split_once("WHERE county_id = $1 AND ")?;
        let (name, rest) = filter.split_once(" = ")?;
        let may_reach_others = head.contains("SELECT") || head.starts_with("WITH") || rest.contains("OR");
        if name != column || may_reach_others || head.split([' ', ',', '=', '(', ')']).any(|word| word == column) {
            return None;
        }
        rest.split("AND").next()?.split("RETURNING").next()?
    };
    parameter.trim().strip_prefix('$')?.parse().ok()
}

/// The table of an insert or delete that returns only its rows' range column.
pub(crate) fn find_table_of_returned_keys(sql: &str) -> Option<&str> {
    let (head, column) = sql.rsplit_once(' ')?;
    let is_keyed = head.ends_with("RETURNING") && (sql.starts_with("INSERT") || sql.starts_with("DELETE"));
    is_keyed.then(|| list_written_tables(sql).next())?.filter(|table| find_range_column(table) == Some(column))
}

/// Each table with its range, or with `None` for all of it.
#[derive(Default)]
pub(crate) struct WrittenRanges(BTreeSet<(&'static str, Option<i64>)>);

impl WrittenRanges {
    /// `args` begins with `$2`.
    pub(crate) fn add_statement(&mut self, sql: &'static str, args: &[Value]) {
        for table in list_written_tables(sql) {
            let key =
                find_range_column(table).and_then(|column| args.get(find_key_parameter(sql, column)?.checked_sub(2)?));
            self.add_key(table, key);
        }
    }

    pub(crate) fn add_returned_key(&mut self, table: &'static str, row: &Row<'_>) {
        let key = Uuid::decode(row, 0).map(Value::Id).or_else(|| i64::decode(row, 0).map(Value::Int));
        self.add_key(table, key.as_ref());
    }

    fn add_key(&mut self, table: &'static str, key: Option<&Value>) {
        self.0.insert((table, key.and_then(find_range).map(|(number, _)| number)));
    }

    pub(crate) fn append(&mut self, other: &mut Self) {
        self.0.append(&mut other.0);
    }

    pub(crate) fn list_stamp_names(&self) -> Vec<String> {
        self.0.iter().map(|(table, range)| format_stamp_name(table, *range)).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_statement_counts_against_its_whole_table_unless_it_names_one_key() {
        for (sql, names) in [
            ("INSERT INTO need (county_id, what, id)\n VALUES ($1, $2, $3)", "need/3"),
            ("UPDATE need SET matter_id = $3 WHERE county_id = $1 AND id = $2 AND version = $4", "need/2"),
            ("DELETE\n FROM need WHERE county_id = $1 AND id = $3 RETURNING what", "need/3"),
            ("INSERT INTO need (county_id, id) VALUES ($1, $2), ($1, $3)", "need"),
            ("INSERT INTO need (county_id, id) VALUES ($1, $2) ON CONFLICT (code) DO UPDATE SET n = ($3)", "need"),
            ("INSERT INTO need (county_id, id) SELECT county_id, id FROM a WHERE county_id = $1 AND id = $2", "need"),
            ("UPDATE need SET id = $3 WHERE county_id = $1 AND id = $2", "need"),
            ("UPDATE need SET n = 1 WHERE county_id = $1 AND id = $2 AND n = 0 OR n = 2", "need"),
            ("UPDATE need SET n = 1 WHERE county_id = $1 AND id = $2 + 1", "need"),
            ("UPDATE need SET n = 1 WHERE county_id = $1 AND matter_id = $2", "need"),
            ("UPDATE need SET n = (SELECT n FROM a WHERE county_id = $1 AND id = $2 AND n > 0)", "need"),
            (
                "WITH a AS (DELETE FROM open311_key WHERE county_id = $1 AND id = $2 RETURNING n) UPDATE need SET n = 1",
                "need open311_key",
            ),
            ("WITH a AS (SELECT 1) SELECT 1 FROM a", ""),
        ] {
            let mut written = WrittenRanges::default();
            written.add_statement(sql, &[2, 3].map(|n| Value::Id(Uuid::from_u128(n << ID_RANGE_BITS))));
            assert_eq!(written.list_stamp_names().join(" "), names, "{sql}");
        }
    }
}

//! Reads and writes whole rows of any table, by the schema alone.

use crate::copy::ColumnType;
use crate::entity::RawRow;
use crate::{Error, Result, Tx, Value};
use civic::hex::{decode_hex, encode_hex};
use std::collections::BTreeMap;
use std::sync::LazyLock;
use uuid::Uuid;

/// Stored values as text, without the county. Private columns stay encrypted.
pub(super) type Cells = Vec<Option<String>>;

pub(super) struct Column {
    pub(super) name: String,
    kind: ColumnType,
}

pub(super) struct Table {
    pub(super) name: &'static str,
    pub(super) columns: Vec<Column>,
    /// The positions of the primary key's columns.
    pub(super) key: Vec<usize>,
    select: String,
    upsert: String,
    delete: String,
    subtract: String,
}

static TABLES: LazyLock<BTreeMap<&'static str, Table>> = LazyLock::new(|| {
    let definitions = crate::migrate::SQLITE_SCHEMA.split("\nCREATE TABLE ").skip(1);
    definitions.filter_map(Table::parse).map(|table| (table.name, table)).collect()
});

pub(super) fn get_table(name: &str) -> Result<&'static Table> {
    TABLES.get(name).ok_or(Error::Missing)
}

type NamedColumn = (String, ColumnType);

/// The columns that a step copies, and the primary key, as the schema's text gave them. Both leave out the county.
#[doc(hidden)]
pub fn find_copied_shape(name: &str) -> Option<(Vec<NamedColumn>, Vec<String>)> {
    let table = TABLES.get(name)?;
    let columns = table.columns.iter().map(|column| (column.name.clone(), column.kind)).collect();

    Some((columns, table.list_key_columns().map(|column| column.name.clone()).collect()))
}

pub(super) fn to_cell(value: &Value) -> Option<String> {
    match value {
        Value::Null => None,
        Value::Int(number) => Some(number.to_string()),
        Value::Bool(is_true) => Some(i64::from(*is_true).to_string()),
        Value::Real(number) => Some(number.to_string()),
        Value::Text(text) => Some(text.clone()),
        Value::Id(id) => Some(encode_hex(id.as_bytes())),
        Value::Bytes(bytes) => Some(encode_hex(bytes)),
    }
}

impl Column {
    fn parse(definition: &str) -> Option<Self> {
        let (name, rest) = definition.trim().split_once(' ')?;
        let kind = rest.split(' ').next()?;
        let kind = if kind == "DOUBLE" { ColumnType::Real } else { ColumnType::parse(kind)? };

        Some(Self { name: name.trim_matches('"').to_owned(), kind })
    }

    fn to_value(&self, cell: Option<&str>) -> Result<Value> {
        let Some(text) = cell else { return Ok(Value::Null) };
        let value = match self.kind {
            ColumnType::Id => Uuid::try_parse(text).ok().map(Value::Id),
            ColumnType::Text => Some(text.into()),
            ColumnType::Int => text.parse().ok().map(Value::Int),
            ColumnType::Bool => Some(Value::Bool(text == "1")),
            ColumnType::Real => text.parse().ok().map(Value::Real),
            ColumnType::Bytes => decode_hex(text).map(Value::Bytes),
        };

        value.ok_or_else(|| Error::Corrupt { table: "step", column: self.name.clone(), id: String::new() })
    }
}

impl Table {
    /// Reads what follows `CREATE TABLE`.
    fn parse(definition: &'static str) -> Option<Self> {
        let (name, rest) = definition.split_once('(')?;
        let name = name.trim().trim_matches('"');
        let code: Vec<_> = rest.lines().filter_map(|line| line.split("--").next()).collect();
        let code = code.join(" ");
        let body = code.split(");").next()?;

        let columns: Vec<_> =
            body.split(',').filter_map(Column::parse).filter(|column| column.name != "county_id").collect();
        let key_names = body.split_once("PRIMARY KEY (")?.1.split(')').next()?.split(',').skip(1);
        let key: Vec<_> = key_names
            .map(|name| columns.iter().position(|column| column.name == name.trim()))
            .collect::<Option<_>>()?;

        let names: Vec<_> = columns.iter().map(|column| column.name.as_str()).collect();
        let key_names: Vec<_> = key.iter().filter_map(|at| names.get(*at).copied()).collect();
        let conditions: Vec<_> = (2..).zip(&key_names).map(|(nth, name)| format!("{name} = ${nth}")).collect();
        let filter = format!("WHERE county_id = $1 AND {}", conditions.join(" AND "));

        let parameters: Vec<_> = (2..names.len() + 2).map(|nth| format!("${nth}")).collect();
        let others = names.iter().filter(|name| !key_names.contains(name));
        let assignments: Vec<_> = others.map(|name| format!("{name} = excluded.{name}")).collect();
        let on_conflict = if assignments.is_empty() {
            "NOTHING".to_owned()
        } else {
            format!("UPDATE SET {}", assignments.join(", "))
        };

        let sum = names.last()?;
        Some(Self {
            select: format!("SELECT {} FROM {name} {filter}", names.join(", ")),
            upsert: format!(
                "INSERT INTO {name} (county_id, {}) VALUES ($1, {}) ON CONFLICT (county_id, {}) DO {on_conflict}",
                names.join(", "),
                parameters.join(", "),
                key_names.join(", "),
            ),
            delete: format!("DELETE FROM {name} {filter}"),
            subtract: format!("UPDATE {name} SET {sum} = {sum} - ${} {filter}", key.len() + 2),
            name,
            columns,
            key,
        })
    }

    pub(super) fn find_position(&self, column: &str) -> Option<usize> {
        self.columns.iter().position(|own| own.name == column)
    }

    pub(super) fn find_cell<'r>(&self, row: &'r Cells, column: &str) -> Option<&'r str> {
        row.get(self.find_position(column)?)?.as_deref()
    }

    pub(super) fn list_key_columns(&self) -> impl Iterator<Item = &Column> {
        self.key.iter().filter_map(|at| self.columns.get(*at))
    }

    pub(super) fn cut_key(&self, row: &Cells) -> Cells {
        self.key.iter().filter_map(|at| row.get(*at).cloned()).collect()
    }

    /// Each id in the row, with its column.
    pub(super) fn list_ids<'r>(&'r self, row: &'r Cells) -> impl Iterator<Item = (&'r str, Uuid)> {
        let ids = self.columns.iter().zip(row).filter(|(column, _)| column.kind == ColumnType::Id);
        ids.filter_map(|(column, cell)| Some((column.name.as_str(), Uuid::try_parse(cell.as_deref()?).ok()?)))
    }

    fn to_key_values(&self, key: &Cells) -> Result<Vec<Value>> {
        self.list_key_columns().zip(key).map(|(column, cell)| column.to_value(cell.as_deref())).collect()
    }

    pub(super) fn find_row(&'static self, tx: &mut Tx<'_>, key: &Cells) -> Result<Option<Cells>> {
        Ok(list_rows(tx, &self.select, &self.to_key_values(key)?)?.pop())
    }

    /// `None` deletes the row.
    pub(super) fn put_row(&'static self, tx: &mut Tx<'_>, key: &Cells, row: Option<&Cells>) -> Result<()> {
        let (statement, values) = match row {
            None => (&self.delete, self.to_key_values(key)?),
            Some(row) => {
                let values = self.columns.iter().zip(row).map(|(column, cell)| column.to_value(cell.as_deref()));
                (&self.upsert, values.collect::<Result<_>>()?)
            }
        };

        tx.execute(statement, &values).map(drop)
    }

    pub(super) fn subtract(&'static self, tx: &mut Tx<'_>, key: &Cells, amount: i64) -> Result<()> {
        let mut values = self.to_key_values(key)?;
        values.push(amount.into());

        tx.execute_one(&self.subtract, &values)
    }
}

pub(super) fn list_rows(tx: &mut Tx<'_>, query: &'static str, args: &[Value]) -> Result<Vec<Cells>> {
    let rows: Vec<RawRow> = tx.fetch_all(query, args)?;
    Ok(rows.iter().map(|RawRow(values)| values.iter().map(to_cell).collect()).collect())
}

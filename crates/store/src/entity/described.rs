//! Lets tests iterate over all entity types.

use super::text::{EntitySqlStatements, expand_column_placeholders};
use super::{ColumnWriteMode, Entity, list_ids, load_by_id, nouns};
use crate::{FromRow, Result, RowReader, Tx, Value, args};
use std::collections::BTreeSet;
use uuid::Uuid;

/// A type-erased description of one entity type.
#[doc(hidden)]
pub struct EntityDescriptor {
    /// The entity's type name, as passed to `sql!`.
    pub name: &'static str,
    /// The statements generated for the entity at compile time.
    pub statements: Vec<&'static str>,
    /// Expands the entity's columns in an `sql!` pattern.
    pub fill: fn(&str) -> String,
    /// Reads up to 200 rows, and returns the columns whose values would be written back differently. This detects two
    /// columns of the same type that are swapped.
    pub swapped: fn(&mut Tx<'_>) -> Result<BTreeSet<&'static str>>,
}

impl EntityDescriptor {
    fn for_entity<K: Entity>() -> Self {
        let changes = K::FIELDS.iter().any(|field| field.used == ColumnWriteMode::Open);
        let made = [
            EntitySqlStatements::<K>::INSERT,
            EntitySqlStatements::<K>::SELECT_ID_PAGE,
            EntitySqlStatements::<K>::SELECT_UNAUDITED_IDS,
        ];
        let made = made.into_iter().chain(changes.then_some(EntitySqlStatements::<K>::UPDATE));
        let made =
            made.chain(super::deadlines::has_deadline::<K>().then_some(EntitySqlStatements::<K>::UPDATE_DEADLINES));
        Self {
            name: std::any::type_name::<K>().rsplit("::").next().unwrap_or_default(),
            statements: made.map(|text| text.as_str()).chain([K::SELECT_BY_ID]).chain(K::MISPLACED).collect(),
            fill: |text| expand_column_placeholders::<K, 16_384>(text).as_str().to_owned(),
            swapped: find_swapped_columns::<K>,
        }
    }
}

/// A row of any width.
pub(crate) struct RawRow(pub(crate) Vec<Value>);

impl FromRow for RawRow {
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self(row.remaining_values()))
    }
}

fn find_swapped_columns<K: Entity>(tx: &mut Tx<'_>) -> Result<BTreeSet<&'static str>> {
    let mut wrong = BTreeSet::new();
    for id in list_ids::<K>(tx, Uuid::nil(), 200)? {
        let (one, RawRow(row)) = (load_by_id::<K>(tx, id.into())?, tx.fetch_one(K::SELECT_BY_ID, args![id])?);
        for (field, held) in K::FIELDS.iter().zip(row) {
            if field.used != ColumnWriteMode::Joined
                && super::encode_column(tx, &one, field)?.normalise_to_sqlite_types() != held
            {
                wrong.insert(field.name);
            }
        }
    }
    Ok(wrong)
}

/// Describes every entity type.
#[doc(hidden)]
pub fn describe_entities() -> Vec<EntityDescriptor> {
    nouns::every!(EntityDescriptor::for_entity).into()
}

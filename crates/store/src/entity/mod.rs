//! The `Entity` trait and its generic reads and writes.
//!
//! An entity lists its columns once, in `entity_table!`. Its row reader, its INSERT, its compare-and-set UPDATE, its
//! read by id and the checks of `verify` are generated from that list.

pub(crate) mod codec;
pub mod deadlines;
mod described;
pub(crate) mod nouns;
pub(crate) mod table;
pub(crate) mod text;
pub(crate) mod whereabouts;

pub(crate) use described::RawRow;
pub use described::{EntityDescriptor, describe_entities};
pub(crate) use table::entity_table;

use crate::encrypted::Binding;
use crate::wait::LoadWaitContext;
use crate::{FromRow, Result, Tx, Value, args};
use civic::id::PlaceId;
use civic::persons::HasPersonalData;
use civic::public::Public;
use civic::record::{AuditEntry, AuditFields, Auditable};
use civic::time::Timestamp;
use civic::wait::Waits;
use table::HasColumns;
use text::EntitySqlStatements;
use uuid::Uuid;

#[derive(Clone, Copy, PartialEq, Eq)]
enum ColumnWriteMode {
    Fixed,
    Open,
    Joined,
}

/// One column of an entity, and how to get its value from the entity.
pub struct EntityColumn<K> {
    name: &'static str,
    used: ColumnWriteMode,
    value: fn(&K) -> Value,
}

/// Declares a column that is written only on insert.
pub(crate) const fn fixed_column<K>(name: &'static str, value: fn(&K) -> Value) -> EntityColumn<K> {
    EntityColumn { name, used: ColumnWriteMode::Fixed, value }
}

/// Declares a column that every update rewrites.
pub(crate) const fn mutable_column<K>(name: &'static str, value: fn(&K) -> Value) -> EntityColumn<K> {
    EntityColumn { name, used: ColumnWriteMode::Open, value }
}

/// Declares a read-only column of another table, with its alias, such as `e.matter_ids`. Each statement must write the
/// JOIN itself.
pub(crate) const fn joined_column<K>(name: &'static str) -> EntityColumn<K> {
    EntityColumn { name, used: ColumnWriteMode::Joined, value: |_| Value::Null }
}

/// Looks up the salt of an audited text by field name; `None` once the text is erased.
pub type SaltLookup<'s> = &'s dyn Fn(&str) -> Option<[u8; 16]>;

/// An entity with one row in the table `FromRow::TABLE`. Write it through a `UnitOfWork` and read it with `Tx::get`.
///
/// An entity that also has rows in other tables overrides the methods that insert, update and load them.
pub trait Entity:
    Auditable
    + HasPersonalData
    + Public
    + Waits<Known: LoadWaitContext<Self>>
    + FromRow
    + HasColumns
    + Clone
    + Send
    + Sync
    + 'static
{
    /// The entity's id type. It implements `EntityKey` once the entity is listed in `entity/nouns.rs`.
    type Id: EntityKey;
    /// The columns, in the order in which `FromRow` reads them.
    const FIELDS: &'static [EntityColumn<Self>] = Self::COLUMNS;
    /// Extra columns that are not fields of the struct. The entity passes their values to `insert`.
    const BESIDE: &'static [&'static str] = &[];
    /// Accessor for the optimistic locking version, which an update compares and increments. An entity without a
    /// version must be read in the same transaction that changes it.
    const VERSION: Option<fn(&mut Self) -> &mut i64> = None;
    /// The statement that reads the row with the id `$2`.
    const SELECT_BY_ID: &'static str = EntitySqlStatements::<Self>::SELECT_BY_ID.as_str();
    /// For `verify`: a statement that finds up to 1,000 rows whose stored place columns are wrong. It returns the id,
    /// and whether county, township and village differ.
    const MISPLACED: Option<&'static str> = None;

    /// How this column is encrypted, if it is. Its codec must agree, and `encrypted/upgrade.rs` must list it.
    fn private_binding(&self, _column: &str) -> Option<Binding> {
        None
    }

    /// Inserts the rows of a new entity.
    fn put(&self, tx: &mut Tx<'_>, _now: Timestamp) -> Result<()> {
        insert(tx, self, &[])
    }
    /// Updates the rows of a changed entity.
    fn change(&self, tx: &mut Tx<'_>, _now: Timestamp) -> Result<()> {
        update(tx, self)
    }
    /// Brings up to date whatever depends on this entity: grounds, other entities, and the tasks of those whose
    /// `LoadWaitContext` reads it. Must not change this entity again.
    fn cascade(&self, _deed: &mut crate::UnitOfWork<'_, '_>, _verb: civic::record::AuditVerb) -> Result<()> {
        Ok(())
    }
    /// Loads the parts that are stored in other tables.
    fn load_children(self, _tx: &mut Tx<'_>) -> Result<Self> {
        Ok(self)
    }
    /// For `verify`: recomputes the entity's audit log field values from what the tables currently hold.
    fn facts_now(self, _tx: &mut Tx<'_>, salts: SaltLookup<'_>) -> Result<AuditFields> {
        Ok(AuditEntry::recompute_audit_fields(&self, salts))
    }
}

/// The id of an entity. It tells `Tx::get` which type to read.
pub trait EntityKey: Into<Value> {
    /// The entity type with this id.
    type Of: Entity;
}

impl Tx<'_> {
    /// Loads the entity with this id, including its child rows; `Error::Missing` if the county has none.
    pub fn get<I: EntityKey>(&mut self, id: I) -> Result<I::Of> {
        load_by_id(self, id.into())
    }

    /// Like `get`, but returns `None` if the county has no such entity.
    pub fn find<I: EntityKey>(&mut self, id: I) -> Result<Option<I::Of>> {
        match self.get(id) {
            Err(crate::Error::Missing) => Ok(None),
            found => found.map(Some),
        }
    }
}

pub(crate) fn load_by_id<K: Entity>(tx: &mut Tx<'_>, id: Value) -> Result<K> {
    tx.fetch_one::<K>(K::SELECT_BY_ID, &[id])?.load_children(tx)
}

/// Lists up to `rows_max` ids of an entity type after `after`, in order.
pub(crate) fn list_ids<K: Entity>(tx: &mut Tx<'_>, after: Uuid, rows_max: u32) -> Result<Vec<Uuid>> {
    let rows: Vec<(Uuid,)> = tx.fetch_all(EntitySqlStatements::<K>::SELECT_ID_PAGE.as_str(), args![after, rows_max])?;
    Ok(rows.into_iter().map(|(id,)| id).collect())
}

fn encode_column<K: Entity>(tx: &mut Tx<'_>, one: &K, field: &EntityColumn<K>) -> Result<Value> {
    match ((field.value)(one), one.private_binding(field.name)) {
        (Value::Text(text), Some(binding)) => {
            tx.encrypt(K::TABLE, (binding == Binding::Row).then(|| one.noun_id()), &text).map(Value::Text)
        }
        (value, _) => Ok(value),
    }
}

fn encode_columns<K: Entity>(tx: &mut Tx<'_>, one: &K, wanted: fn(ColumnWriteMode) -> bool) -> Result<Vec<Value>> {
    let mut all = Vec::with_capacity(K::FIELDS.len());
    for field in K::FIELDS {
        if wanted(field.used) {
            all.push(encode_column(tx, one, field)?);
        }
    }
    Ok(all)
}

/// Inserts the entity's own row. `beside` holds the values of `Entity::BESIDE`.
pub(crate) fn insert<K: Entity>(tx: &mut Tx<'_>, one: &K, beside: &[Value]) -> Result<()> {
    let mut all = encode_columns(tx, one, |used| used != ColumnWriteMode::Joined)?;
    all.extend_from_slice(beside);
    tx.execute_one(const { EntitySqlStatements::<K>::INSERT.as_str() }, &all)
}

/// Updates the mutable columns if the version is still the one that was read; otherwise `Error::Clash`.
pub(crate) fn update<K: Entity>(tx: &mut Tx<'_>, one: &K) -> Result<()> {
    let mut all = vec![Value::Id(one.noun_id())];
    all.extend(encode_columns(tx, one, |used| used == ColumnWriteMode::Open)?);
    all.extend(K::VERSION.map(|version| Value::Int(*version(&mut one.clone()))));
    tx.execute_one(const { EntitySqlStatements::<K>::UPDATE.as_str() }, &all)
}

/// The township and village id columns. Entities that are listed by township and village use this as their
/// `Entity::BESIDE`.
pub(crate) const TOWNSHIP_AND_VILLAGE_COLUMNS: &[&str] = &["township_id", "village_id"];

/// Returns the statement that finds rows with wrong township or village ids (`Entity::MISPLACED`), for an entity with
/// `TOWNSHIP_AND_VILLAGE_COLUMNS`.
pub(crate) const fn wrong_place_ids_query<K: Entity>() -> Option<&'static str> {
    Some(EntitySqlStatements::<K>::SELECT_ROWS_WITH_WRONG_PLACE_IDS.as_str())
}

/// Inserts the row of an entity with `TOWNSHIP_AND_VILLAGE_COLUMNS`, filling them from `place`.
pub(crate) fn insert_with_township_and_village<K: Entity>(tx: &mut Tx<'_>, one: &K, place: PlaceId) -> Result<()> {
    let (township, village) = crate::lifecycle::matter::get_township_and_village(tx, place)?;
    insert(tx, one, args![township, village])
}

//! Finds the place of any entity by the names of its columns: its own place, or that of the row which it belongs to.

use super::{Entity, RawRow, nouns};
use crate::people::{membership, place};
use crate::{Result, Tx, Value, args};
use civic::id::{PlaceId, ResidentId};
use civic::record::EntityKind;
use std::collections::VecDeque;
use std::sync::LazyLock;
use uuid::Uuid;

/// No chain of owners is longer. The limit also ends a ring of references.
const VISITED_ROWS_MAX: usize = 20;

struct EntityTable {
    noun: EntityKind,
    name: &'static str,
    select_by_id: &'static str,
    columns: Vec<&'static str>,
}

impl EntityTable {
    fn for_entity<K: Entity>() -> Self {
        let columns = K::FIELDS.iter().map(|field| field.name).collect();
        Self { noun: K::NOUN, name: K::TABLE, select_by_id: K::SELECT_BY_ID, columns }
    }

    /// The tables and ids that the row names: places first, and persons last. `None` if there is no such row.
    fn list_references(&self, tx: &mut Tx<'_>, id: Uuid) -> Result<Option<Vec<(&'static str, Uuid)>>> {
        let Some(RawRow(values)) = tx.fetch_optional(self.select_by_id, args![id])? else { return Ok(None) };
        let read = |(column, value): (&&'static str, Value)| {
            let column: &'static str = column;
            let table = column.rsplit('.').next()?.strip_suffix("_id")?;
            let id = match value {
                Value::Id(id) => id,
                Value::Bytes(bytes) => Uuid::from_slice(&bytes).ok()?,
                _ => return None,
            };
            Some((if table == "village" { "place" } else { table }, id))
        };

        let mut references: Vec<_> = self.columns.iter().zip(values).filter_map(read).collect();
        references.sort_by_key(|(table, _)| (*table != "place", matches!(*table, "resident" | "account")));
        Ok(Some(references))
    }
}

static TABLES: LazyLock<Vec<EntityTable>> = LazyLock::new(|| nouns::every!(EntityTable::for_entity).into());

/// The id that the entity's row holds of this table, such as its `project`.
pub(crate) fn find_reference(tx: &mut Tx<'_>, noun: EntityKind, id: Uuid, wanted: &str) -> Result<Option<Uuid>> {
    for table in TABLES.iter().filter(|table| table.noun == noun) {
        if let Some(references) = table.list_references(tx, id)? {
            return Ok(references.into_iter().find(|(table, _)| *table == wanted).map(|(_, id)| id));
        }
    }
    Ok(None)
}

/// `None` if no entity has this kind and id. An entity that names no place belongs to the county.
pub(crate) fn find_place(tx: &mut Tx<'_>, noun: EntityKind, id: Uuid) -> Result<Option<PlaceId>> {
    let mut queue = VecDeque::new();
    for table in TABLES.iter().filter(|table| table.noun == noun) {
        if table.list_references(tx, id)?.is_some() {
            queue.push_back((table.name, id));
        }
    }
    if queue.is_empty() {
        return Ok(None);
    }

    for _ in 0..VISITED_ROWS_MAX {
        let Some((name, id)) = queue.pop_front() else { break };

        if name == "place" {
            return Ok(Some(id.into()));
        } else if name == "resident" {
            let lines = membership::list_by_resident(tx, ResidentId::from(id))?;
            queue.extend(lines.first().map(|line| ("place", line.place.uuid())));
        } else if let Some(table) = TABLES.iter().find(|table| table.name == name) {
            queue.extend(table.list_references(tx, id)?.unwrap_or_default());
        }
    }

    Ok(Some(place::get_root(tx)?.id))
}

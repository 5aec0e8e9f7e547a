//! Reads what everybody sees of any entity, and on which page.

use crate::entity::{Entity, load_by_id, nouns, whereabouts};
use crate::search::find_document;
use crate::{Error, Result, Tx};
use civic::record::EntityKind;
use civic::record::public_parts::PublicParts;
use std::sync::LazyLock;
use uuid::Uuid;

/// The things whose pages show others, the nearest first.
const PAGE_TABLES: [&str; 3] = ["project", "facility", "matter"];

struct PartsReader {
    noun: EntityKind,
    read: fn(&mut Tx<'_>, Uuid) -> Result<PublicParts>,
}

impl PartsReader {
    fn for_entity<K: Entity>() -> Self {
        Self { noun: K::NOUN, read: |tx, id| load_by_id::<K>(tx, id.into()).map(|thing| PublicParts::of_thing(&thing)) }
    }
}

static READERS: LazyLock<Vec<PartsReader>> = LazyLock::new(|| nouns::every!(PartsReader::for_entity).into());

/// The id under which the search index has the public page that shows this thing.
pub(super) fn find_page(tx: &mut Tx<'_>, noun: EntityKind, id: Uuid) -> Result<Option<Uuid>> {
    if find_document(tx, id)?.is_some() {
        return Ok(Some(id));
    }

    for table in PAGE_TABLES {
        if let Some(page) = whereabouts::find_reference(tx, noun, id, table)?
            && find_document(tx, page)?.is_some()
        {
            return Ok(Some(page));
        }
    }
    Ok(None)
}

/// Empty for a thing that is gone, or that stands on no public page.
pub fn load(tx: &mut Tx<'_>, noun: EntityKind, id: Uuid) -> Result<PublicParts> {
    for reader in READERS.iter().filter(|reader| reader.noun == noun) {
        let parts = match (reader.read)(tx, id) {
            Err(Error::Missing) => continue,
            parts => parts?,
        };

        if !parts.is_empty() && (noun == EntityKind::Place || find_page(tx, noun, id)?.is_some()) {
            return Ok(parts);
        }
    }
    Ok(PublicParts::default())
}

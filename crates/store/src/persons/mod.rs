//! Finds and erases the rows of one person, for each kind of data that [`civic::persons`] lists. This module has no
//! table of its own.

mod erase;
mod find;
mod found;
mod summaries;

pub(crate) use erase::{ERASED_ROWS_PER_KIND_MAX, erase_by_policy};
pub use find::PersonalDataRows;
pub use found::{PersonalRowSummary, StartDayOrTimestamp};

use crate::entity::nouns;
use crate::{Entity, Error};
use civic::persons::{PersonalDataColumns, PersonalDataKind, non_entity_personal_data_columns};

fn person_columns_of_entity<K: Entity>() -> Vec<PersonalDataColumns> {
    K::persons()
}

/// Lists all columns that refer to a person, in the order of `PersonalDataKind`.
pub fn all_person_referencing_columns() -> Vec<PersonalDataColumns> {
    let mut all: Vec<PersonalDataColumns> = nouns::every!(self::person_columns_of_entity)
        .into_iter()
        .flatten()
        .chain(non_entity_personal_data_columns())
        .collect();
    // Archived audit log entries have the same retention rules.
    let record =
        all.iter().copied().find(|one| one.holding == PersonalDataKind::Record && one.fields.starts_with("entry."));
    all.extend(
        record.map(|one| PersonalDataColumns { fields: "attic_entry.noun_id, facts, packed_facts, actor", ..one }),
    );
    all.sort_by_key(|one| (one.holding, one.fields));
    all
}

/// Returns one `PersonalDataColumns` (group of personal data columns) per kind of data. Mentions of one kind differ only in columns
/// and purpose, which a test enforces.
pub fn distinct_data_kinds() -> Vec<PersonalDataColumns> {
    let mut all = all_person_referencing_columns();
    all.dedup_by_key(|one| one.holding);
    all
}

/// The error for a kind of data that has no query. It occurs for every person, so the first integration test catches
/// it.
pub(crate) fn missing_query_error(holding: PersonalDataKind) -> Error {
    Error::Engine { code: "persons".to_owned(), message: format!("no statement for {holding:?}") }
}

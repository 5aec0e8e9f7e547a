//! Searches public texts: by words (`find_hits`), by place (`list_latest`), and by similarity to a text being typed
//! (`alike`).
//!
//! The unit of work stores each entity's `SearchListing` and builds the index from it. Entities never call this module to be
//! indexed.
//!
//! Rust code segments the words (`cut`). SQLite indexes them with FTS5, and PostgreSQL with a `tsvector`. Neither
//! engine parses or ranks, so both find the same texts in the same order.

mod alike;
mod compose;
pub mod cut;
mod find;
mod latest;
mod listing;
mod rebuild;
mod shared;
mod texts;

pub use alike::{MapPointScope, find_similar_matters, list_candidates};
pub(crate) use alike::{remove_from_similarity_index, restore_to_similarity_index};
pub(crate) use compose::{refresh_village, remove_entity_from_search_index};
pub use compose::{sync_entity_to_search_index, with_deferred_indexing};
pub use find::{HITS_COUNTED_MAX, SearchCursor, SearchHit, SearchQuery, SearchResults, find_hits};
pub use latest::list_latest;
pub(crate) use rebuild::verify_index;
pub use rebuild::{REBUILD_INDEX_JOB_KIND, rebuild_index};
pub use shared::{Excerpt, find_document, find_excerpt, list_titles};
pub use texts::{SearchDocument, delete_document, lowest_sort_key_of_day, upsert_document};

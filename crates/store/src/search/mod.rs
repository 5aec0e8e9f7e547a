//! Finds public texts: by their words ([`find`]), by place ([`latest`]), and by likeness to a text being typed ([`alike`]).
//!
//! A deed stores each noun's [`civic::public::Listing`] and composes the index from it. No noun calls this module to be indexed.
//!
//! Rust code segments the words ([`cut`]). SQLite indexes them with FTS5, and PostgreSQL with a `tsvector`.
//! Neither engine parses or ranks, so both find the same texts in the same order.

mod alike;
mod compose;
pub mod cut;
mod find;
mod latest;
mod listing;
mod rebuild;
mod shared;
mod texts;

pub use alike::{Points, alike};
pub(crate) use alike::{join_alikes, leave_alikes};
pub use compose::{follow, together};
pub use find::{After, Asked, COUNTED_MAX, Hit, Hits, find};
pub use latest::latest;
pub(crate) use rebuild::verify;
pub use rebuild::{JOB, fill};
pub use shared::opening;
pub use texts::{Item, first_seat, gone, put};

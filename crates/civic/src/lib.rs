//! Wugong's domain rules: types, states, rules and refusals. Pure: no I/O, no clock, no randomness of its own. Time,
//! randomness and the rules in force are arguments; a decision is a function from facts to `Result<Fact, Refusal>`.
//!
//! # To add an entity
//! 1. Put it in `docs/reference/words.md`, then create `src/<stage>/<noun>.rs` with the row as a struct (ids, enums, dates,
//!    integers, texts: what the table will hold), its states as `str_enum!` enums and its refusals as one `refusals!`
//!    enum.
//! 2. Write each state transition as a function that takes the facts and `now` and returns the changed entity or the
//!    refusal. Cite the law or the rule at the line that applies it.
//! 3. Implement `record::Auditable`, so that every write of it appears in the audit log and can be verified by a third
//!    party.
//! 4. Add the entity to `record::EntityKind`, and a test whose name reads as a sentence.

pub mod build;
pub mod cash;
pub mod decide;
pub mod evaluate;
pub mod grant;
pub mod ground;
pub mod health;
pub mod intake;
pub mod lifecycle;
pub mod manage;
pub mod map;
pub mod moderation;
pub mod operating;
pub mod overview;
pub mod people;
pub mod persons;
pub mod pile;
pub mod point;
pub mod programme;
pub mod public;
pub mod record;
pub mod refusal;
pub mod retirement;
pub mod revision;
pub mod rules;
pub mod send_failure;
pub mod share;
pub mod small_counts;
pub mod spelling;
pub mod stage;
#[cfg(test)]
mod states;
pub mod steps;
pub mod synonyms;
pub mod title;
pub mod token;
pub mod transcript;
pub mod wait;

pub use primitives::{hex, id, money, text, time};

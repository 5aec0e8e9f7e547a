//! The wording of public texts: what the check needs to know, clearances, removals, and where public texts lie.

pub mod clearance;
pub mod known;
pub mod published;
pub mod removal;
mod tables;

#[doc(hidden)]
pub use tables::{columns, statements};

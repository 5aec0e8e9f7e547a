//! The wording of public texts: one check before a text is published, the clearance of its alarms, and removal afterwards.
//!
//! Reasons and limits: `docs/decisions/0145-public-texts.md`.

mod bare;
mod check;
pub mod clearance;
mod numbers;
pub mod removal;
#[cfg(test)]
mod tests;

pub use bare::{letters, sentences};
pub use check::{Alarm, Harm, Known, check, masked};
pub use numbers::mobiles;

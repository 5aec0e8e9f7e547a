//! The wording of public texts: what the check needs to know, clearances, removals, and where public texts lie.

pub mod clearance;
pub mod known;
pub mod published;
pub mod removal;
mod tables;

#[doc(hidden)]
pub use tables::{columns, statements};

use crate::check;
use crate::record::verify::Check;

/// How the rows of these nouns are read again for `verify`.
pub(crate) fn checks() -> Vec<Check> {
    vec![
        check!(civic::wording::clearance::Clearance, clearance::get, "clearance"),
        check!(civic::wording::removal::Removal, removal::get, "removal"),
    ]
}

//! Lists of matters, and a matter's page with its whole timeline.

mod actions;
mod next_steps;
mod pages;
pub mod timeline;

pub(crate) use pages::DECIDED_STATES;
pub use pages::{MatterRowView, build_matter_rows, export_matter_list, routes};

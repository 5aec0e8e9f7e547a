//! Lists of matters, and a matter's page with its whole timeline.

mod actions;
pub(crate) mod follow;
pub(crate) mod list;
mod next_steps;
mod pages;
pub(crate) mod stage_tabs;
pub mod summary;
pub mod timeline;

pub(crate) use list::{DECIDED_STATES, find_state_filter_of_measure};
pub use list::{MatterRowView, build_matter_rows};
pub use pages::routes;

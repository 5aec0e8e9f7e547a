//! A matter's management (upkeep) stage.

pub mod keeper;
pub mod timeline;

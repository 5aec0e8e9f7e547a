//! This module explains a resolution's result, updates it after a recount, and builds its timeline events.

pub mod explanation;
pub mod objection_status;
pub mod recount;
pub mod status;
pub mod timeline;

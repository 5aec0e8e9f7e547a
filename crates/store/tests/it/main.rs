//! The store's tests, each on both engines.
#![allow(
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    clippy::indexing_slicing,
    clippy::as_conversions,
    clippy::disallowed_types,
    clippy::disallowed_methods,
    reason = "tests, with connections and clocks of their own"
)]

mod analysis;
mod attic;
mod away;
mod citus;
mod cut;
mod files;
mod form_key;
mod found;
mod ground;
mod jobs;
mod limit;
mod meeting;
mod people;
mod record;
mod rolling;
mod rows_read;
mod schema;
mod session;
mod shared_read;
mod source;
mod statements;
mod step_tables;
mod units;

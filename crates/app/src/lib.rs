//! This crate holds the shared application state (`App`), errors, translations, and the use cases that pages and
//! background jobs share. It may depend on `civic`, `store` and the other library crates, but not on `web`, a
//! `web-*` crate or `api`. It has no routes or handlers.

// Templates name this crate as `app`, whichever crate renders them.
extern crate self as app;

pub mod access_log;
pub mod address;
pub mod agenda;
pub mod blocking;
pub mod build;
pub mod cash;
pub mod clock_gate;
pub mod connections;
pub mod correction;
pub mod custody;
pub mod decide;
pub mod error;
pub mod evaluate;
pub mod export;
pub mod footer;
pub mod intake;
pub mod lifecycle;
pub mod list_limits;
pub mod locale;
pub mod manage;
pub mod map;
pub mod message;
pub mod metrics;
pub mod moderation;
pub mod nightly_counts;
pub mod opaque_arc;
pub mod pending_task;
pub mod people;
pub mod percent;
pub mod pile;
pub mod programme;
pub mod record;
pub mod retirement;
pub mod share;
pub mod small_counts;
mod stage;
pub mod state;
pub mod stylesheet;
pub mod table_errors;
mod transaction;
pub mod week;

pub use error::{Error, OrRefuse, Result};
pub use locale::{Lang, Locale};
pub use state::{App, AppDependencies};

//! Matters: lists, and the page that shows the whole chain.

pub mod chain;
mod next;
mod pages;
pub mod present;
mod progress;

pub use pages::{LineView, line_views, matter_file, routes};
pub(crate) use pages::{SETTLED, Told, told, told_in};
pub(crate) use progress::{deliberated, resolution_fell};

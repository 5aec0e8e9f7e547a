//! The parts of the test harness that list the engines and parse whole HTML pages.
//!
//! The parsers are in a separate crate so that they are compiled with optimisation while the tests are not. Unoptimised, they
//! take most of the time of a test that visits every route.

#![expect(clippy::indexing_slicing, reason = "only tests use this crate, and a panic fails the test")]

pub mod engine;
pub mod html;
pub mod route;
pub mod text;

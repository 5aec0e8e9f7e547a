//! Search: what everybody may read, found by its words.

pub(crate) mod hit;
mod lit;
mod pages;

pub use pages::routes;

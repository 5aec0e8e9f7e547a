//! Places: their home pages, navigation and administration.

mod contacts;
mod hamlet_import;
mod import;
mod manage;
mod pages;
mod phone;
mod reach;

pub(crate) use hamlet_import::load_current_places;
pub use pages::routes;
pub use reach::list_ancestors_allowing_action;

//! This crate holds the handlers for a village's money: cash books, bills, levies, month-end closing, exports and
//! audit bundles. It may depend on `web`, `app` and the crates below them, but not on another `web-*` crate.

pub mod audit_bundle;
pub mod bill;
mod cashbook;
pub mod export;
pub mod levy;
mod load;
pub mod month_end;
mod multi_form;
pub mod sharing;
pub mod slots;
mod tick_sheet;

pub use cashbook::{BookChoices, BookOpening};
use web::Route;

pub fn routes() -> Vec<Route> {
    let mut routes = Vec::new();
    routes.extend(cashbook::routes());
    routes.extend(bill::routes());
    routes.extend(month_end::routes());
    routes.extend(levy::routes());
    routes.extend(sharing::routes());
    routes.extend(export::routes());
    routes.extend(audit_bundle::routes());
    routes
}

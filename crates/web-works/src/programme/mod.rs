//! Pages for county and township programmes, announcements and villages' mandatory disclosures.

pub mod announcement;
mod annual_report;
pub mod disclosure;
#[expect(clippy::module_inception, reason = "a noun has one name in every room, and its stage is called like it")]
pub mod programme;

use web::Route;

pub use annual_report::records::{format_record_title, format_record_url};

pub fn routes() -> Vec<Route> {
    let mut routes = announcement::routes();
    routes.extend(disclosure::routes());
    routes.extend(annual_report::routes());
    routes.extend(programme::routes());
    routes
}

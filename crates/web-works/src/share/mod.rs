//! Handlers for the "share together" stage: results, beneficiary counts, case studies and honours.

mod benefit;
mod case;
mod case_copy;
mod case_draft;
mod case_file;
mod case_library;
mod case_page;
pub(crate) mod gallery_page;
mod honour;
mod results;

use web::Route;

pub fn routes() -> Vec<Route> {
    let mut routes = benefit::routes();
    routes.extend(case::routes());
    routes.extend(honour::routes());
    routes.extend(results::routes());
    routes
}

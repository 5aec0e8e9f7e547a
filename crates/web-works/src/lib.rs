//! This crate holds the handlers of the stages after a decision (build, manage, evaluate and share) and of the
//! county's programmes. It may depend on `web`, `app` and the crates below them, but not on another `web-*` crate.

pub mod build;
pub mod evaluate;
mod gate;
pub mod manage;
pub mod programme;
pub mod share;

/// The routes of this crate.
pub fn routes() -> Vec<web::Route> {
    let groups = [build::routes(), manage::routes(), evaluate::routes(), share::routes(), programme::routes()];
    groups.into_iter().flatten().collect()
}

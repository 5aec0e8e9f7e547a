//! This crate holds the handlers of the decide stage: talks, meetings, polls, panels, resolutions, objections,
//! promises and the kit (offline meeting app). It may depend on `web`, `app` and the crates below them, but not on
//! another `web-*` crate.

pub(crate) mod caster;
pub mod competence;
pub mod conversation;
mod findings;
pub mod kit;
pub mod kit_shell;
pub mod meeting;
pub mod objection;
pub mod panel;
pub mod poll;
pub mod posting;
pub mod promise;
mod reach;
pub mod resolution;
pub mod talk;
mod tick_sheet;
pub mod topic;

use web::Route;

pub fn routes() -> Vec<Route> {
    let mut routes = topic::routes();
    routes.extend(competence::routes());
    routes.extend(meeting::routes());
    routes.extend(talk::routes());
    routes.extend(kit_shell::routes());
    routes.extend(kit::routes());
    routes.extend(resolution::routes());
    routes.extend(promise::routes());
    routes.extend(posting::routes());
    routes.extend(objection::routes());
    routes.extend(conversation::routes());
    routes.extend(poll::routes());
    routes.extend(panel::routes());
    routes.extend(findings::routes());
    routes.extend(reach::routes());
    routes
}

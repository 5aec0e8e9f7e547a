//! Pages for public verification: the audit log and the rules in force.

pub mod dossier;
mod log;
mod openings;
mod pages;
mod rules;
mod taken_back;
pub mod witness;

use web::Route;

pub(crate) use rules::{MissingCalendarReminder, list_calendar_reminders, needs_deadline_setup};

pub fn routes() -> Vec<Route> {
    let mut routes = pages::routes();
    routes.extend(log::routes());
    routes.extend(rules::routes());
    routes.extend(openings::routes());
    routes.extend(dossier::routes());
    routes.extend(taken_back::routes());
    routes
}

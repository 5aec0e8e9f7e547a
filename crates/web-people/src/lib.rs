//! This crate holds the handlers for places and people: sign-in, rolls, appointments, organisations, terms and
//! responsibilities. It may depend on `web`, `app` and the crates below them, but not on another `web-*` crate.

mod hand_over;
mod helper;
pub(crate) mod notification;
pub mod organisation;
mod password_slips;
pub mod place;
pub mod practice_base;
pub mod quiet_hours;
mod relative;
pub mod responsibility;
mod roll;
mod scheduled;
mod sign_in;
mod standing;
pub mod term;
pub mod visit_note;

use web::Route;

pub use sign_in::needs_second_factor_policy;

pub fn routes() -> Vec<Route> {
    let mut routes = place::routes();
    routes.extend(hand_over::routes());
    routes.extend(sign_in::routes());
    routes.extend(helper::routes());
    routes.extend(relative::routes());
    routes.extend(visit_note::routes());
    routes.extend(notification::routes());
    routes.extend(quiet_hours::routes());
    routes.extend(roll::routes());
    routes.extend(standing::routes());
    routes.extend(organisation::routes());
    routes.extend(term::routes());
    routes.extend(responsibility::routes());
    routes.extend(practice_base::routes());
    routes
}

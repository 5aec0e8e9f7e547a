//! This crate holds the handlers that take in and answer residents' needs: complaints, dangers, ideas, referrals,
//! follow-ups and Open311. It may depend on `web`, `app` and the crates below them, but not on another `web-*`
//! crate.

pub mod complaint;
pub mod danger;
pub mod follow_up;
pub mod heard;
pub mod idea;
pub mod matter_details;
pub mod need;
pub mod open311;
mod proposal;
pub mod referral;
pub mod remit;
pub mod we_too;

use web::Route;

pub fn routes() -> Vec<Route> {
    let mut routes = need::routes();
    routes.extend(we_too::routes());
    routes.extend(proposal::routes());
    routes.extend(complaint::routes());
    routes.extend(danger::routes());
    routes.extend(idea::routes());
    routes.extend(heard::routes());
    routes.extend(referral::routes());
    routes.extend(remit::routes());
    routes.extend(follow_up::routes());
    routes.extend(open311::routes());
    routes
}

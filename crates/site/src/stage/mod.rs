//! The gates between the stages of a matter, and the register of what was let pass.

pub mod chain;
mod pages;
mod place;
mod register;

use crate::frame::{Route, W};
use civic::stage::MatterKind;
use civic::token::Token;

/// The routes of stages, gates and waivers.
pub fn routes() -> Vec<Route> {
    let mut routes = pages::routes();
    routes.extend(place::routes());
    routes.extend(register::routes());
    routes
}

/// The kinds of matter with an example each, as the options of a form.
pub(crate) fn kind_options(w: &W) -> Vec<(String, String)> {
    MatterKind::ALL
        .iter()
        .map(|kind| (kind.as_str().to_owned(), w.t(&format!("kind-example-{}", kind.as_str()))))
        .collect()
}

//! Pages, forms, API, words and assets: parses, guards, renders.
//!
//! A request travels one way: the frame finds county, language, look and who asks; the route's handler parses its form
//! ([`frame::Fields`]), asks [`frame::Visit::may`], lets `store` load, `civic` decide and `store` write, and renders a template.
//!
//! # To add a page
//! 1. `src/<stage>/<noun>/pages.rs` (and `forms.rs`, `api.rs`): handlers `async fn(Visit, ...) -> Result<Response>`.
//! 2. Its line in the noun's `routes()` with method, path and [`civic::people::standing::Action`]. The authorisation matrix test picks it up
//!    by itself and fails when the handler answers without having asked `may`.
//! 3. `templates/<stage>/<noun>/x.html` extends `frame/layout.html`; every word is a key in `words/zh-CN/` and `words/en/`.

mod agenda;
pub mod build;
pub mod cash;
mod chat_list;
pub mod decide;
pub mod evaluate;
mod few;
pub mod frame;
pub mod manage;
pub mod map;
pub mod message;
pub mod open;
pub mod operator;
pub mod overview;
pub mod people;
pub mod pile;
pub mod programme;
pub mod record;
pub mod retirement;
pub mod revision;
pub mod search;
pub mod share;
mod share_card;
pub mod stage;
pub mod wait;
pub mod week;
pub mod wording;

pub use frame::{App, Front, Route, Setup, router};

/// Every route of the site, with the action it needs.
pub fn routes() -> Vec<Route> {
    let mut routes = frame::routes();
    routes.extend(people::routes());
    routes.extend(decide::routes());
    routes.extend(build::routes());
    routes.extend(cash::routes());
    routes.extend(manage::routes());
    routes.extend(map::routes());
    routes.extend(evaluate::routes());
    routes.extend(pile::routes());
    routes.extend(share::routes());
    routes.extend(share_card::routes());
    routes.extend(chat_list::routes());
    routes.extend(week::routes());
    routes.extend(stage::routes());
    routes.extend(programme::routes());
    routes.extend(wording::routes());
    routes.extend(revision::routes());
    routes.extend(record::routes());
    routes.extend(open::routes());
    routes.extend(search::routes());
    routes.extend(operator::routes());
    routes.extend(retirement::routes());
    routes.extend(overview::routes());
    routes
}

//! Offers staff the next row of their desk on the page that follows a saved form. A short-lived cookie for that page carries
//! the fact, so that the released redirect targets stay as they are.

use crate::{MenuEntry, RequestContext, set_cookie};
use axum::http::header;
use axum::response::Response;

const COOKIE_NAME: &str = "saved";

/// Call it with the response to a POST request.
pub(crate) fn remember_saved_form(ctx: &RequestContext, response: &mut Response) {
    // A meeting and the roll take many saves in a row, and the others are no work from the desk.
    let is_desk_work = !matches!(
        ctx.menu_entry,
        MenuEntry::Meetings
            | MenuEntry::Roll
            | MenuEntry::Helper
            | MenuEntry::Record
            | MenuEntry::Mine
            | MenuEntry::Help
    );
    if !is_desk_work || ctx.authorised_place().is_none() {
        return;
    }
    let location = response.headers().get(header::LOCATION).and_then(|location| location.to_str().ok());
    if let Some(path) = location.and_then(|location| location.split(['?', '#', ';']).next()).map(str::to_owned) {
        set_cookie(&ctx.app, response, (COOKIE_NAME, path), Some(10));
    }
}

pub(crate) fn should_offer_next_task(ctx: &RequestContext) -> bool {
    let has_desk = ctx.signed.as_ref().is_some_and(|signed| !signed.standings.is_empty() && signed.helped.is_none());
    has_desk && ctx.cookie(COOKIE_NAME) == Some(&ctx.path)
}

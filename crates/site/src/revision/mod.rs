//! One history page and one form for the corrections of all public texts and photos.

mod form;
mod history;
mod load;

use crate::frame::{Route, Visit, W};
use civic::id::PlaceId;
use civic::people::standing::Action;
use civic::record::Noun;
use civic::revision::PageKind;
use civic::token::Token;
use std::fmt::Display;

/// The routes of revisions. `{key}` is the public number of a matter or facility, else the id.
pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/history/{kind}/{key}", Action::ReadPublic, history::show).kept(),
        Route::get("/history/{kind}/{key}/correct", Action::Revise, form::show),
        Route::post("/history/{kind}/{key}/correct", Action::Revise, form::send).with_files(),
    ]
}

/// The address and the words of a page's link to its history.
pub(crate) type HistoryLink = Option<(String, String)>;

/// Everybody gets the link once the page is `revised`. The posts that may correct the page always get it.
pub(crate) fn link(visit: &Visit, kind: PageKind, key: impl Display, path: &[PlaceId], revised: bool) -> HistoryLink {
    let words = match (revised, visit.could(kind.action(), path)) {
        (true, true) => "revision-link-both",
        (true, false) => "revision-link-read",
        (false, true) => "revision-link-write",
        (false, false) => return None,
    };
    Some((format!("/history/{}/{key}", kind.as_str()), visit.w().t(words)))
}

/// Names a text by the label of the form that first wrote it. A photo has no `field`.
fn label(w: &W, noun: Noun, field: Option<&str>) -> String {
    let key = match (noun, field) {
        (_, None) => "works-photo".to_owned(),
        (Noun::Matter | Noun::Option, Some("title")) => "revision-field-title".to_owned(),
        (Noun::Need | Noun::Promise, Some(field)) => format!("revision-field-{field}"),
        (_, Some(field)) => format!("{}-{}", noun.as_str(), field.replace('_', "-")),
    };
    w.t2("revision-label", "noun", w.token(noun), "field", w.t(&key))
}

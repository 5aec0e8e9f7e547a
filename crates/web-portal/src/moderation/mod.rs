//! Moderation of public texts: the gate that every form passes, the clearance of its alarms, and removal on request.
//!
//! # To add a form
//! Declare its route and its text fields in `forms.rs`, and write through `idempotent_write`. The handler needs nothing
//! else. Also list a new public text column in `store::moderation`, so that removals reach it.

mod clearance;
mod decision;
mod mine;
mod request;

use civic::people::standing::Action;
use web::{Mark, MenuEntry, Route, WayBack};

pub(crate) use mine::{MentionView, count_pending_consents, list_mentions};

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/mine/texts", Action::OwnThings, MenuEntry::Mine, mine::show_my_held_texts),
        Route::post("/mine/texts/answer", Action::OwnThings, mine::answer_mention_consent_request).no_public_text(),
        Route::post("/mine/texts/drop", Action::OwnThings, mine::discard_held_text).no_public_text(),
        Route::get("/clearances/{id}", Action::ClearText, MenuEntry::Work, clearance::show_moderation_review),
        Route::post("/clearances/{id}", Action::ClearText, clearance::decide_moderation_review)
            .way_back(WayBack::Final("way-back-published"))
            .no_public_text(),
        Route::get("/removal", Action::ReadPublic, MenuEntry::Needs, request::show_removal_request_form)
            .with_browser_history_restore(),
        Route::post("/removal", Action::ReadPublic, request::create_removal_request).no_public_text(),
        Route::get("/removal/{code}", Action::ReadPublic, MenuEntry::Needs, request::show_removal_receipt)
            .marked(Mark::Slip),
        Route::get("/removals/{id}", Action::DecideRemoval, MenuEntry::Work, decision::show_removal_request),
        Route::post("/removals/{id}", Action::DecideRemoval, decision::decide_removal_request).no_public_text(),
    ]
}

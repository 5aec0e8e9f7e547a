//! Needs and faults referred to an office: their routing history, the office's page, and the escalation of late ones.

mod access;
mod forms;
mod page;
mod progress;

use civic::people::standing::Action;
use web::{MenuEntry, Route};

const HANDLES: &str = "she passes an ordinary need on, or deals with its danger";

/// The referral routes. `{id}` is the id of a need or a fault.
pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/referrals/{id}", Action::StepIn, MenuEntry::Needs, page::show_referral).open_on_own_phone(HANDLES),
        Route::get("/referrals/{id}/photo", Action::StepIn, MenuEntry::Needs, page::download_photo)
            .open_on_own_phone(HANDLES),
        Route::get("/referrals/{id}/voice", Action::StepIn, MenuEntry::Needs, page::download_voice_recording)
            .open_on_own_phone(HANDLES),
        Route::post("/referrals/{id}/answer", Action::StepIn, forms::submit_answer).with_file_uploads(),
        Route::post("/referrals/{id}/hand-on", Action::StepIn, forms::submit_forwarding).open_on_own_phone(HANDLES),
        Route::post("/referrals/{id}/danger", Action::StepIn, forms::set_ticket_hazard).open_on_own_phone(HANDLES),
        Route::post("/referrals/{id}/progress", Action::StepIn, progress::submit_progress)
            .with_file_uploads()
            .open_on_own_phone(HANDLES),
        Route::get("/s/{code}/photo", Action::ReadPublic, MenuEntry::Needs, progress::download_photo_by_receipt_code),
    ]
}

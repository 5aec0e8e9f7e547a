//! Needs and faults referred to an office: their routing history, the office's page, and the escalation of late ones.

mod access;
mod forms;
mod page;
mod progress;

use civic::people::standing::Action;
use web::{MenuEntry, Route};

/// The referral routes. `{id}` is the id of a need or a fault.
pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/referrals/{id}", Action::StepIn, MenuEntry::Needs, page::show_referral),
        Route::get("/referrals/{id}/photo", Action::StepIn, MenuEntry::Needs, page::download_photo),
        Route::get("/referrals/{id}/voice", Action::StepIn, MenuEntry::Needs, page::download_voice_recording),
        Route::post("/referrals/{id}/answer", Action::StepIn, forms::submit_answer).with_file_uploads(),
        Route::post("/referrals/{id}/hand-on", Action::StepIn, forms::submit_forwarding),
        Route::post("/referrals/{id}/danger", Action::StepIn, forms::set_ticket_hazard),
        Route::post("/referrals/{id}/progress", Action::StepIn, progress::submit_progress).with_file_uploads(),
        Route::get("/s/{code}/photo", Action::ReadPublic, MenuEntry::Needs, progress::download_photo_by_receipt_code),
    ]
}

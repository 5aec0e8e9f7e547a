//! Needs and faults referred to an office: their routing history, the office's page, and the escalation of late ones.

mod access;
mod forms;
mod page;
mod progress;

use civic::people::opening::AccessedDataKind;
use civic::people::standing::Action;
use web::{MenuEntry, Route, StoredText, Texts};

const HANDLES: &str = "she passes an ordinary need on, or deals with its danger";

const REFERRAL_TEXTS: Texts = Texts::public("title reply reason answer why note result_name")
    .reading(StoredText::Need)
    .in_templates("intake/referral/referral intake/referral/progress");

/// The referral routes. `{id}` is the id of a need or a fault.
pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/referrals/{id}", Action::StepIn, MenuEntry::Needs, page::show_referral)
            .always_logged(AccessedDataKind::Need)
            .open_on_own_phone(HANDLES),
        Route::get("/referrals/{id}/photo", Action::StepIn, MenuEntry::Needs, page::download_photo)
            .always_logged(AccessedDataKind::Need)
            .open_on_own_phone(HANDLES),
        Route::get("/referrals/{id}/voice", Action::StepIn, MenuEntry::Needs, page::download_voice_recording)
            .always_logged(AccessedDataKind::Need)
            .open_on_own_phone(HANDLES),
        Route::post("/referrals/{id}/answer", Action::StepIn, forms::submit_answer)
            .texts(REFERRAL_TEXTS)
            .with_file_uploads(),
        Route::post("/referrals/{id}/hand-on", Action::StepIn, forms::submit_forwarding)
            .texts(REFERRAL_TEXTS)
            .open_on_own_phone(HANDLES),
        Route::post("/referrals/{id}/danger", Action::StepIn, forms::set_ticket_hazard)
            .no_public_text()
            .open_on_own_phone(HANDLES),
        Route::post("/referrals/{id}/progress", Action::StepIn, progress::submit_progress)
            .texts(REFERRAL_TEXTS)
            .with_file_uploads()
            .open_on_own_phone(HANDLES),
        Route::get("/s/{code}/photo", Action::ReadPublic, MenuEntry::Needs, progress::download_photo_by_receipt_code),
    ]
}

//! Follow-ups: asking a resident whether a problem is really fixed, on their receipt page, by text message or in person
//! (`docs/reference/promises.md`).

mod slip;
mod staff_list;
mod verdict;

use civic::people::standing::Action;
use web::{MenuEntry, Route, WayBack};

pub fn routes() -> Vec<Route> {
    vec![
        Route::post("/s/{code}/mended", Action::RaiseNeed, slip::submit_verdict).no_public_text(),
        Route::post("/s/{code}/ask-me", Action::RaiseNeed, slip::save_follow_up_phone).no_public_text(),
        Route::get("/follow-ups", Action::HandleNeeds, MenuEntry::Work, staff_list::list_follow_ups),
        Route::post("/follow-ups", Action::HandleNeeds, staff_list::record_verdict_for_resident)
            .way_back(WayBack::Final("way-back-own"))
            .no_public_text(),
    ]
}

//! This module holds the routes for dangers: the report form, the list of open dangers, and duty phones.

mod duty_phone;
mod list;
mod report;

use civic::people::standing::Action;
use web::{Mark, MenuEntry, Route};

/// The routes for danger reports and duty phones. The route that marks an existing report as a danger,
/// `/referrals/{id}/danger`, is in the `referral` module.
pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/danger", Action::RaiseNeed, MenuEntry::Needs, report::show_danger_form)
            .marked(Mark::TakesDangers)
            .marked(Mark::InlinesStyle)
            .with_browser_history_restore(),
        Route::post("/danger", Action::RaiseNeed, report::report_danger).no_public_text().with_optional_files(),
        Route::get("/dangers", Action::ReadWork, MenuEntry::Work, list::list_dangers),
        Route::get("/duty-phones", Action::StepIn, MenuEntry::Contacts, duty_phone::show_duty_phone),
        Route::post("/duty-phones", Action::StepIn, duty_phone::save_duty_phone).no_public_text(),
    ]
}

//! Resolutions: made from a motion that passed, certified by the signed paper, read by everybody.

mod batch;
mod forms;
mod list;
mod pages;
mod ruling;

use civic::people::opening::AccessedDataKind;
use civic::people::standing::{Action, StaffRole};
use web::{Mark, MenuEntry, Route, Texts, WayBack};

pub(crate) const RESOLUTION_TEXTS: Texts =
    Texts::public("text who_acts hangs_at reason").in_templates("decide/resolution/ decide/posting/");

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/resolutions", Action::ReadPublic, MenuEntry::Meetings, list::list_resolutions).with_page_caching(),
        Route::get("/r/{id}", Action::ReadPublic, MenuEntry::Meetings, pages::show_resolution).with_page_caching(),
        Route::get("/r/{id}/scan/{n}", Action::KeepMeeting, MenuEntry::Meetings, pages::download_signed_sheet_photo)
            .always_logged(AccessedDataKind::Papers),
        Route::get("/m/{number}/resolve", Action::Post, MenuEntry::Matters, forms::show_new_resolution_form)
            .marked(Mark::AsksForDoer),
        Route::post("/m/{number}/resolve", Action::Post, forms::create_resolution)
            .way_back(WayBack::SecondPost(StaffRole::Supervision))
            .texts(RESOLUTION_TEXTS),
        Route::get("/meetings/{id}/resolve", Action::Post, MenuEntry::Meetings, batch::show_form)
            .marked(Mark::AsksForDoer),
        Route::post("/meetings/{id}/resolve", Action::Post, batch::resolve_and_post_motions)
            .way_back(WayBack::SecondPost(StaffRole::Supervision))
            .texts(RESOLUTION_TEXTS)
            .with_file_uploads(),
        Route::get("/r/{id}/certify", Action::KeepMeeting, MenuEntry::Meetings, forms::show_certify_form)
            .never_logged(),
        Route::get("/r/{id}/payments", Action::ReviewProject, MenuEntry::Works, ruling::show_form),
        Route::post("/r/{id}/payments", Action::ReviewProject, ruling::rule_on_payments)
            .texts(Texts::public("reason").in_templates("decide/resolution/ruling")),
        Route::post("/r/{id}/certify", Action::KeepMeeting, forms::upload_signed_sheet_photos)
            .no_public_text()
            .with_file_uploads(),
    ]
}

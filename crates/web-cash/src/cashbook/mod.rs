//! The cash book pages: balance table, journal, single movements, and the committee's forms.

mod enter;
mod journal;
mod lines;
mod list;
mod manage;
mod movement;
mod older_projects;
mod open;
mod oversight;
mod page;
mod signing;

use civic::people::standing::Action;
use civic::retirement::RetirableFeature;
use older_projects::list_older_projects;
pub(crate) use older_projects::refuse_project_outside_books;
pub use open::{BookChoices, BookOpening};
use web::{Mark, MenuEntry, Route, Texts, WayBack};

const BOOK_TEXTS: Texts =
    Texts::public("name words").private("advanced amount reference").in_templates("cash/cashbook/");

pub(super) fn routes() -> Vec<Route> {
    vec![
        Route::get("/cashbooks", Action::ReadPublic, MenuEntry::Cash, list::list_cashbooks).with_page_caching(),
        Route::get("/p/{code}/cashbook", Action::KeepCash, MenuEntry::Cash, open::show_open_cashbook_form),
        Route::post("/p/{code}/cashbook", Action::KeepCash, open::open_cashbook)
            .way_back(WayBack::FinalForOthers("way-back-book"))
            .texts(BOOK_TEXTS)
            .retires_with(RetirableFeature::Installation),
        Route::get("/cashbooks/{id}", Action::ReadPublic, MenuEntry::Cash, page::show_cashbook)
            .marked(Mark::FirstPage)
            .with_page_caching(),
        Route::get("/cashbooks/{id}/journal", Action::ReadPublic, MenuEntry::Cash, journal::show_journal)
            .with_page_caching(),
        Route::get("/cashbooks/{id}/enter", Action::KeepCash, MenuEntry::Cash, enter::show_movement_form),
        Route::post("/cashbooks/{id}/enter", Action::KeepCash, enter::create_movement).texts(BOOK_TEXTS),
        Route::get("/cashbooks/{id}/keep", Action::KeepCash, MenuEntry::Cash, manage::show_settings),
        Route::post("/cashbooks/{id}/tills", Action::KeepCash, manage::add_till).texts(BOOK_TEXTS),
        Route::post("/cashbooks/{id}/tills/close", Action::KeepCash, manage::close_till).no_public_text(),
        Route::post("/cashbooks/{id}/reporter", Action::KeepCash, manage::set_reporter).no_public_text(),
        Route::post("/cashbooks/{id}/projects", Action::KeepCash, older_projects::add_project_to_cashbook)
            .no_public_text(),
        Route::get("/movements/{id}", Action::ReadPublic, MenuEntry::Cash, movement::show_movement).with_page_caching(),
        Route::post("/movements/{id}/reverse", Action::KeepCash, movement::reverse_movement).texts(BOOK_TEXTS),
        Route::post("/cashbooks/{id}/cash-seen", Action::CheckAccount, oversight::confirm_as_second_person)
            .no_public_text(),
        Route::post("/cashbooks/{id}/cash-limit", Action::OverseeCash, oversight::set_cash_limit).no_public_text(),
        Route::post("/cashbooks/{id}/signing", Action::ActivateRules, oversight::change_signing).no_public_text(),
        Route::post("/cashbooks/{id}/end", Action::TakeBill, oversight::end_or_resume).no_public_text(),
        Route::get("/bill-signing", Action::ActivateRules, MenuEntry::Cash, signing::show_signing),
        Route::post("/bill-signing", Action::ActivateRules, signing::save_signing).no_public_text(),
    ]
}

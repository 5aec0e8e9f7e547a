//! Work lists: what is due at the current user's place. The committee and its supervisors see the same list.

mod desk;
mod digest;
mod pages;
mod row;
mod sections;
mod setup;
mod start;

use civic::people::opening::AccessedDataKind;
use civic::people::standing::Action;
use civic::retirement::RetirableFeature;
use web::{MenuEntry, Route, Texts, WayBack};

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/work", Action::ReadWork, MenuEntry::Work, pages::show_work_list)
            .logged_as(AccessedDataKind::Need)
            .open_on_own_phone("the desk then shows ordinary needs, and only counts all else"),
        Route::get("/work.csv", Action::ReadWork, MenuEntry::Work, pages::download_work_list),
        Route::get("/work/digest", Action::ReadWork, MenuEntry::Mine, digest::show_digest_form),
        Route::post("/work/digest", Action::ReadWork, digest::save_digest_settings).no_public_text(),
        Route::get("/p/{code}/start", Action::KeepCash, MenuEntry::Places, start::show_start_form),
        Route::post("/p/{code}/start", Action::KeepCash, start::start_village)
            .way_back(WayBack::FinalForOthers("way-back-start"))
            .texts(Texts::public("hamlets office name").private("phone amount").in_templates("lifecycle/work/start"))
            .retires_with(RetirableFeature::Installation),
    ]
}

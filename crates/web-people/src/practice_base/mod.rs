//! Practice bases: the list by place, the detail page and the forms.

mod forms;
mod pages;

use civic::people::standing::Action;
use civic::retirement::RetirableFeature;
use web::{MenuEntry, Route, Texts};

const PRACTICE_BASE_TEXTS: Texts =
    Texts::public("name services results").private("links").in_templates("people/practice_base/");

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/bases", Action::ReadPublic, MenuEntry::Organisations, pages::list_bases).with_page_caching(),
        Route::get("/bases/new", Action::KeepOrganisation, MenuEntry::Organisations, forms::show_create_form),
        Route::post("/bases/new", Action::KeepOrganisation, forms::new)
            .texts(PRACTICE_BASE_TEXTS)
            .retires_with(RetirableFeature::PracticeBase),
        Route::get("/bases/{id}", Action::ReadPublic, MenuEntry::Organisations, pages::show_base).with_page_caching(),
        Route::get("/bases/{id}/keep", Action::KeepOrganisation, MenuEntry::Organisations, forms::show_manage_page),
        Route::post("/bases/{id}/change", Action::KeepOrganisation, forms::update_base).texts(PRACTICE_BASE_TEXTS),
        Route::post("/bases/{id}/move", Action::KeepOrganisation, forms::change_practice_base_state).no_public_text(),
    ]
}

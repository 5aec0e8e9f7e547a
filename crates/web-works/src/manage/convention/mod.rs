//! Upkeep conventions (管护公约): the committee drafts them, records who adopted them, and prints them for the notice
//! board. Text that imposes penalties is refused.

mod forms;
mod pages;

use civic::people::standing::Action;
use civic::record::EntityKind;
use civic::retirement::RetirableFeature;
use web::parts::matrix_permissions::MAINTENANCE_RESPONSIBILITY_ROLES;
use web::{MenuEntry, Route, StoredText, Texts};

const CONVENTION_TEXTS: Texts = Texts::public("parties area what how_often money trouble agreed_by filing reason")
    .in_templates("manage/convention/");

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/f/{number}/convention", Action::KeepFacility, MenuEntry::Facilities, forms::show_new_form)
            .open_to_roles(MAINTENANCE_RESPONSIBILITY_ROLES),
        Route::post("/f/{number}/convention", Action::KeepFacility, forms::create_convention)
            .texts(CONVENTION_TEXTS)
            .retires_with(RetirableFeature::Installation),
        Route::get("/conventions/{id}", Action::ReadPublic, MenuEntry::Facilities, pages::show_convention)
            .with_page_caching(),
        Route::get("/conventions/{id}/print", Action::ReadPublic, MenuEntry::Facilities, pages::print_convention),
        Route::get("/conventions/{id}/edit", Action::KeepFacility, MenuEntry::Facilities, forms::show_edit_form)
            .open_to_roles(MAINTENANCE_RESPONSIBILITY_ROLES),
        Route::post("/conventions/{id}/edit", Action::KeepFacility, forms::update_draft).texts(CONVENTION_TEXTS),
        Route::post("/conventions/{id}/force", Action::KeepFacility, forms::activate_convention)
            .texts(Texts::stored(StoredText::Draft(EntityKind::Convention))),
        Route::get("/conventions/{id}/end", Action::KeepFacility, MenuEntry::Facilities, forms::show_end_form),
        Route::post("/conventions/{id}/end", Action::KeepFacility, forms::end_convention).texts(CONVENTION_TEXTS),
    ]
}

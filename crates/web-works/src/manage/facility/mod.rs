//! Facilities: the register, each facility's page, and its printed sign (plate) with a QR code.

mod datum;
mod forms;
mod list;
mod load;
mod pages;

use civic::people::standing::Action;
use civic::retirement::RetirableFeature;
use web::parts::matrix_permissions::MAINTENANCE_RESPONSIBILITY_ROLES;
use web::{Mark, MenuEntry, Route, Texts};

pub use datum::convert_to_wgs84;
pub use load::load_authorised_facility;
pub(crate) use load::load_authorised_with_facility;

const FACILITY_TEXTS: Texts = Texts::public("without name spot owner user manager contact standard cost_source reason")
    .private("at")
    .in_templates("manage/facility/");

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/facilities", Action::ReadPublic, MenuEntry::Facilities, list::list_facilities).with_page_caching(),
        Route::get(
            "/m/{number}/facility",
            Action::KeepFacility,
            MenuEntry::Matters,
            forms::show_new_facility_form_for_matter,
        )
        .marked(Mark::AsksForDoer),
        Route::post("/m/{number}/facility", Action::KeepFacility, forms::create_facility_for_matter)
            .texts(FACILITY_TEXTS),
        Route::get(
            "/p/{code}/facility",
            Action::KeepFacility,
            MenuEntry::Facilities,
            forms::show_new_facility_form_for_place,
        )
        .marked(Mark::AsksForDoer),
        Route::post("/p/{code}/facility", Action::KeepFacility, forms::create_facility_for_place)
            .texts(FACILITY_TEXTS)
            .retires_with(RetirableFeature::Installation),
        Route::get("/f/{number}", Action::ReadPublic, MenuEntry::Facilities, pages::show_facility)
            .marked(Mark::Showcase)
            .with_page_caching(),
        Route::get("/f/{number}/photo/{n}", Action::ReadPublic, MenuEntry::Facilities, pages::show_photo),
        Route::get("/f/{number}/plate", Action::ReadPublic, MenuEntry::Facilities, pages::print_facility_sign),
        Route::get("/f/{number}/edit", Action::KeepFacility, MenuEntry::Facilities, forms::show_edit_form)
            .open_to_roles(MAINTENANCE_RESPONSIBILITY_ROLES)
            .marked(Mark::AsksForDoer),
        Route::post("/f/{number}/edit", Action::KeepFacility, forms::update_facility).texts(FACILITY_TEXTS),
        Route::post("/f/{number}/photos", Action::KeepFacility, forms::add_photos)
            .no_public_text()
            .open_to_roles(MAINTENANCE_RESPONSIBILITY_ROLES)
            .with_file_uploads(),
        Route::post("/f/{number}/close", Action::KeepFacility, forms::close_facility)
            .texts(FACILITY_TEXTS)
            .open_to_roles(MAINTENANCE_RESPONSIBILITY_ROLES),
        Route::post("/f/{number}/reopen", Action::KeepFacility, forms::reopen_facility)
            .no_public_text()
            .open_to_roles(MAINTENANCE_RESPONSIBILITY_ROLES),
        Route::post("/f/{number}/remove", Action::KeepFacility, forms::remove_facility).texts(FACILITY_TEXTS),
    ]
}

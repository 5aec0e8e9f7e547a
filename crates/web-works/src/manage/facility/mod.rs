//! Facilities: the register, each facility's page, and its printed sign (plate) with a QR code.

mod datum;
mod forms;
mod list;
mod load;
mod pages;

use civic::people::standing::Action;
use web::{MenuEntry, Route};

pub use datum::convert_to_wgs84;
pub use load::load_authorised_facility;
pub(crate) use load::load_authorised_with_facility;

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/facilities", Action::ReadPublic, MenuEntry::Facilities, list::list_facilities).with_page_caching(),
        Route::get(
            "/m/{number}/facility",
            Action::KeepFacility,
            MenuEntry::Matters,
            forms::show_new_facility_form_for_matter,
        ),
        Route::post("/m/{number}/facility", Action::KeepFacility, forms::create_facility_for_matter),
        Route::get(
            "/p/{code}/facility",
            Action::KeepFacility,
            MenuEntry::Facilities,
            forms::show_new_facility_form_for_place,
        ),
        Route::post("/p/{code}/facility", Action::KeepFacility, forms::create_facility_for_place),
        Route::get("/f/{number}", Action::ReadPublic, MenuEntry::Facilities, pages::show_facility).with_page_caching(),
        Route::get("/f/{number}/photo/{n}", Action::ReadPublic, MenuEntry::Facilities, pages::show_photo),
        Route::get("/f/{number}/plate", Action::ReadPublic, MenuEntry::Facilities, pages::print_facility_sign),
        Route::get("/f/{number}/edit", Action::KeepFacility, MenuEntry::Facilities, forms::show_edit_form),
        Route::post("/f/{number}/edit", Action::KeepFacility, forms::update_facility),
        Route::post("/f/{number}/photos", Action::KeepFacility, forms::add_photos).with_file_uploads(),
        Route::post("/f/{number}/close", Action::KeepFacility, forms::close_facility),
        Route::post("/f/{number}/reopen", Action::KeepFacility, forms::reopen_facility),
        Route::post("/f/{number}/remove", Action::KeepFacility, forms::remove_facility),
    ]
}

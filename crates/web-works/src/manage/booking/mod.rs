//! Booking of rooms and tools: a public calendar without names, bookings by residents, and the facility manager's list
//! for handing out the door key.

mod calendar;
mod labels;
mod manage;
mod offer;

use civic::people::errand::DelegatedTask;
use civic::people::standing::Action;
use civic::retirement::RetirableFeature;
use web::parts::matrix_permissions::MAINTENANCE_RESPONSIBILITY_ROLES;
use web::{MenuEntry, Route, Texts};

pub use labels::{build_bookable_item, list_own_bookings};

const BOOKING_TEXTS: Texts =
    Texts::public("name contact rules").signed("keeper").private("purpose").in_templates("manage/booking/");

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/f/{number}/bookable", Action::KeepFacility, MenuEntry::Facilities, offer::show_new_form)
            .open_to_roles(MAINTENANCE_RESPONSIBILITY_ROLES),
        Route::post("/f/{number}/bookable", Action::KeepFacility, offer::create_bookable)
            .texts(BOOKING_TEXTS)
            .retires_with(RetirableFeature::Installation),
        Route::get("/bookables/{id}/edit", Action::KeepFacility, MenuEntry::Facilities, offer::show_edit_form)
            .open_to_roles(MAINTENANCE_RESPONSIBILITY_ROLES),
        Route::post("/bookables/{id}/edit", Action::KeepFacility, offer::update_bookable).texts(BOOKING_TEXTS),
        Route::get("/bookables/{id}", Action::ReadPublic, MenuEntry::Facilities, calendar::show_calendar)
            .serves_errand(DelegatedTask::Turn)
            .with_page_caching(),
        Route::post("/bookables/{id}/book", Action::SignUp, calendar::create_booking).no_public_text(),
        Route::post("/bookables/{id}/leave", Action::SignUp, calendar::withdraw_booking).no_public_text(),
        Route::get("/bookables/{id}/keep", Action::KeepFacility, MenuEntry::Facilities, manage::list_bookings)
            .open_to_roles(MAINTENANCE_RESPONSIBILITY_ROLES),
        Route::post("/bookables/{id}/keep", Action::KeepFacility, manage::update_booking_state).no_public_text(),
    ]
}

//! Booking of rooms and tools: a public calendar without names, bookings by residents, and the facility manager's list
//! for handing out the door key.

mod calendar;
mod labels;
mod manage;
mod offer;

use civic::people::standing::Action;
use web::{MenuEntry, Route};

pub use labels::{build_bookable_item, list_own_bookings};

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/f/{number}/bookable", Action::KeepFacility, MenuEntry::Facilities, offer::show_new_form),
        Route::post("/f/{number}/bookable", Action::KeepFacility, offer::create_bookable),
        Route::get("/bookables/{id}/edit", Action::KeepFacility, MenuEntry::Facilities, offer::show_edit_form),
        Route::post("/bookables/{id}/edit", Action::KeepFacility, offer::update_bookable),
        Route::get("/bookables/{id}", Action::ReadPublic, MenuEntry::Facilities, calendar::show_calendar)
            .with_page_caching(),
        Route::post("/bookables/{id}/book", Action::SignUp, calendar::create_booking),
        Route::post("/bookables/{id}/leave", Action::SignUp, calendar::withdraw_booking),
        Route::get("/bookables/{id}/keep", Action::KeepFacility, MenuEntry::Facilities, manage::list_bookings),
        Route::post("/bookables/{id}/keep", Action::KeepFacility, manage::update_booking_state),
    ]
}

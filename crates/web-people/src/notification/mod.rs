//! This module holds the routes that deliver notifications of actions done in a resident's name.
//! `web::parts::notification` creates the notifications.

mod deliver;

use civic::people::standing::Action;
use web::{MenuEntry, Route};

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/notifications", Action::DeliverNotifications, MenuEntry::Work, deliver::list_paper_notifications),
        Route::get(
            "/notifications/print",
            Action::DeliverNotifications,
            MenuEntry::Work,
            deliver::print_paper_notifications,
        ),
        Route::post("/notifications", Action::DeliverNotifications, deliver::mark_notifications_delivered)
            .no_public_text(),
    ]
}

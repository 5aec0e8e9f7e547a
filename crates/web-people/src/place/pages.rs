//! This module declares the routes for places.

use civic::people::standing::Action;
use web::{MenuEntry, Route};

pub fn routes() -> Vec<Route> {
    let mut routes = vec![
        Route::get("/contacts", Action::ReadPublic, MenuEntry::Contacts, super::contacts::show_contacts)
            .with_page_caching(),
    ];
    routes.extend(super::manage::routes());
    routes.extend(super::phone::routes());
    routes
}

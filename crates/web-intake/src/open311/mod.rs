//! Open311 GeoReport v2 as server and as client, and the pages on which the county sets up its partners (`docs/formats/open311.md`).

mod forms;
mod pages;
mod server;

use civic::people::standing::Action;
use web::{MenuEntry, Route};

const API_BASE_PATH: &str = "/open311/v2";

/// The Open311 API routes and the partner pages. `{file}` ends in `.xml` or `.json`, and `{id}` is an organisation's
/// id.
pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/open311/v2/{file}", Action::ReadPublic, MenuEntry::Record, server::handle_get_list),
        Route::post("/open311/v2/{file}", Action::RaiseNeed, server::handle_post_request_or_update).no_public_text(),
        Route::get(
            "/open311/v2/services/{file}",
            Action::ReadPublic,
            MenuEntry::Record,
            server::handle_get_service_definition,
        ),
        Route::get(
            "/open311/v2/requests/{file}",
            Action::ReadPublic,
            MenuEntry::Record,
            server::handle_get_service_request,
        ),
        Route::get("/open311/v2/tokens/{file}", Action::ReadPublic, MenuEntry::Record, server::handle_get_token),
        Route::get("/partners", Action::KeepPartners, MenuEntry::Operator, pages::list_partners),
        Route::get("/partners/{id}", Action::KeepPartners, MenuEntry::Operator, pages::show_partner),
        Route::post("/partners/{id}/key", Action::KeepPartners, forms::issue_partner_api_key).no_public_text(),
        Route::post("/partners/{id}/revoke", Action::KeepPartners, forms::revoke_partner_api_key).no_public_text(),
        Route::post("/partners/{id}/fallback", Action::KeepPartners, forms::set_fallback_village).no_public_text(),
        Route::post("/partners/{id}/endpoint", Action::KeepPartners, forms::connect_endpoint).no_public_text(),
        Route::post("/partners/{id}/codes", Action::KeepPartners, forms::save_service_codes).no_public_text(),
        Route::post("/partners/{id}/disconnect", Action::KeepPartners, forms::disconnect_endpoint).no_public_text(),
    ]
}

//! Maps: the page of a place, small maps, picking a point, and the county's layers (docs/reference/photos-and-maps.md).

mod layers;
mod page;
mod point;
mod upload;

use civic::people::standing::Action;
use web::map::picker::{self};
use web::{MenuEntry, Route, Texts};

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/p/{code}/map", Action::ReadPublic, MenuEntry::Matters, page::show_map).with_page_caching(),
        Route::post("/map/picker", Action::ReadPublic, picker::render_picker_fragment).no_public_text(),
        Route::get("/m/{number}/point", Action::HandleNeeds, MenuEntry::Matters, point::show_matter_location_form),
        Route::post("/m/{number}/point", Action::HandleNeeds, point::update_matter_location).no_public_text(),
        Route::get(
            "/f/{number}/point",
            Action::KeepFacility,
            MenuEntry::Facilities,
            point::show_facility_location_form,
        ),
        Route::post("/f/{number}/point", Action::KeepFacility, point::update_facility_location).no_public_text(),
        Route::get("/layers", Action::KeepLayers, MenuEntry::Places, layers::list_layers),
        Route::post("/layers", Action::KeepLayers, upload::upload_layer).no_public_text().with_file_uploads(),
        Route::post("/layers/tiles", Action::KeepLayers, layers::set_tile_server)
            .texts(Texts::public("credit review_number").private("address labels centre").in_templates("map/layers")),
        Route::post("/layers/remove", Action::KeepLayers, layers::remove_layer).no_public_text(),
    ]
}

//! The pictures of a matter: before and after (docs/reference/photos-and-maps.md).

mod publish;
mod upload;

use civic::people::opening::AccessedDataKind;
use civic::people::standing::Action;
use web::{MenuEntry, Route, WayBack};

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/m/{number}/photo/{n}", Action::ReadPublic, MenuEntry::Matters, upload::download_photo),
        Route::get("/m/{number}/pictures", Action::HandleNeeds, MenuEntry::Matters, upload::show_picture_form),
        Route::post("/m/{number}/pictures", Action::HandleNeeds, upload::upload_picture)
            .no_public_text()
            .with_file_uploads(),
        Route::get("/needs/{id}/publish", Action::HandleNeeds, MenuEntry::Needs, publish::show_publish_form)
            .always_logged(AccessedDataKind::Need),
        Route::post("/needs/{id}/publish", Action::HandleNeeds, publish::publish_need_photo_and_location)
            .way_back(WayBack::Final("way-back-published"))
            .no_public_text()
            .with_file_uploads(),
    ]
}

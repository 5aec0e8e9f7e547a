//! Responsibility matrices, which say which body has which role for a matter, project or facility. Everybody can read
//! and print them, and the staff of the place edit them.

mod line;
mod matrix;
mod sheet;
mod subject;
mod view;

use civic::people::standing::Action;
use web::{MenuEntry, Route};

pub(crate) use view::list_organisation_responsibilities;

/// The routes of responsibility matrices. `{key}` is the public number of a matter or a facility, or the id of a
/// project.
pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/matrix/{kind}/{key}", Action::ReadPublic, MenuEntry::Matters, matrix::show_matrix)
            .with_page_caching(),
        Route::post("/matrix/{kind}/{key}", Action::KeepMatrix, matrix::create_responsibility).no_public_text(),
        Route::get("/matrix/{kind}/{key}/print", Action::ReadPublic, MenuEntry::Matters, sheet::print_matrix),
        Route::get("/responsibilities/{id}", Action::KeepMatrix, MenuEntry::Matters, line::show_responsibility),
        Route::post("/responsibilities/{id}/hand-over", Action::KeepMatrix, line::hand_over_responsibility)
            .no_public_text(),
        Route::post("/responsibilities/{id}/end", Action::KeepMatrix, line::end_responsibility).no_public_text(),
    ]
}

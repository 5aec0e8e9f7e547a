//! Public notices (postings): displayed for their full period, corrected with a visible history, and never withdrawn.
//! No route ends a posting early.

pub(crate) mod forms;
mod list;
mod pages;
mod sheet;

use civic::people::standing::Action;
use web::{MenuEntry, Route};

pub(crate) use pages::load_posting;

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/postings", Action::ReadPublic, MenuEntry::Postings, list::list_postings).with_page_caching(),
        Route::get("/postings/{id}", Action::ReadPublic, MenuEntry::Postings, pages::show_posting).with_page_caching(),
        Route::get("/postings/{id}/print", Action::ReadPublic, MenuEntry::Postings, sheet::print_posting)
            .with_page_caching(),
        Route::get("/r/{id}/post", Action::Post, MenuEntry::Meetings, forms::show_post_resolution_form),
        Route::post("/r/{id}/post", Action::Post, forms::create_posting).texts(crate::resolution::RESOLUTION_TEXTS),
        Route::get("/postings/{id}/correct", Action::Post, MenuEntry::Postings, forms::show_correction_form),
        Route::post("/postings/{id}/correct", Action::Post, forms::submit_correction)
            .texts(crate::resolution::RESOLUTION_TEXTS),
    ]
}

//! Work lists: what is due at one's place, the same list for the committee and for those who look after it.

mod digest;
mod line;
mod pages;

pub use digest::send_digests;

use crate::frame::Route;
use civic::people::standing::Action;

/// The routes of work lists.
pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/work", Action::ReadWork, pages::list),
        Route::get("/work.csv", Action::ReadWork, pages::csv),
        Route::get("/work/digest", Action::ReadWork, digest::show),
        Route::post("/work/digest", Action::ReadWork, digest::set),
    ]
}

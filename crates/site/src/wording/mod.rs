//! The wording of public texts: the gate that every form passes, the clearance of its alarms, and removal on request.
//!
//! # To add a form
//! Declare its route and its text fields in `forms.rs`, and write through [`crate::frame::once`]. The handler needs nothing else.
//! A new column of public text also gets its line in `store::wording`, so that a removal reaches it.

mod clearance;
mod decision;
pub mod forms;
mod gate;
mod mine;
mod request;
mod stopped;

pub use clearance::sweep;
pub use decision::remove;
pub(crate) use gate::Gate;
pub use gate::Stopped;
pub(crate) use mine::{Named, named, waiting};

use crate::frame::Route;
use civic::people::standing::Action;

/// The routes of clearances and removals.
pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/mine/texts", Action::OwnThings, mine::show),
        Route::post("/mine/texts/answer", Action::OwnThings, mine::answer),
        Route::post("/mine/texts/drop", Action::OwnThings, mine::give_up),
        Route::get("/clearances/{id}", Action::ClearText, clearance::show),
        Route::post("/clearances/{id}", Action::ClearText, clearance::settle),
        Route::get("/removal", Action::ReadPublic, request::form).returns(),
        Route::post("/removal", Action::ReadPublic, request::send),
        Route::get("/removal/{code}", Action::ReadPublic, request::slip),
        Route::get("/removals/{id}", Action::DecideRemoval, decision::show),
        Route::post("/removals/{id}", Action::DecideRemoval, decision::decide),
    ]
}

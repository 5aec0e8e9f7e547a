//! Promises: everybody reads them, the post that owes one reports on it, its raisers judge it, and residents remind.

pub(crate) mod chain;
mod list;
mod page;
mod remind;
mod report;
mod verdict;
pub(crate) mod view;

pub(crate) use page::entered;
pub(crate) use remind::Reminded;
pub(crate) use verdict::on_slip;
pub(crate) use view::PromiseView;

use crate::frame::{App, Result, Route};
use civic::people::standing::Action;
use store::people::county::County;
use uuid::Uuid;

/// The routes of promises.
pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/promises", Action::ReadPublic, list::show).kept(),
        Route::get("/promises/{id}", Action::ReadPublic, page::show).kept(),
        Route::get("/promises/{id}/photo", Action::ReadPublic, page::photo),
        Route::get("/promises/{id}/done", Action::KeepPromise, report::form),
        Route::post("/promises/{id}/done", Action::KeepPromise, report::done).with_files(),
        Route::post("/promises/{id}/later", Action::KeepPromise, report::later),
        Route::post("/promises/{id}/give-up", Action::KeepPromise, report::give_up),
        Route::post("/promises/{id}/remind", Action::Remind, remind::press),
        Route::post("/promises/{id}/verdict", Action::OwnThings, verdict::signed_in),
        Route::post("/s/{code}/promises/{id}", Action::RaiseNeed, verdict::by_slip),
    ]
}

/// Makes the promises of the open resolutions, points and tasks of an upgraded county. It blocks, and it is safe to run twice.
pub fn fill(app: &App, county: &County) -> Result<()> {
    let mut next = Some(Uuid::nil());
    while let Some(after) = next {
        next = app.deed(county, move |deed| Ok(store::decide::promise::source::fill(deed, after)?))?;
    }
    Ok(())
}

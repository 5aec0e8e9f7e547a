//! Doorstep jobs (small works): approved at an informal meeting, reported with a photo, then inspected by the
//! supervision committee. Every step is public.

mod list;
mod open;
mod page;
mod transitions;

use civic::people::standing::Action;
use web::{MenuEntry, Route};

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/doorstep", Action::ReadPublic, MenuEntry::Works, list::list_household_works).with_page_caching(),
        Route::get("/talks/{id}/doorstep", Action::KeepWorks, MenuEntry::Meetings, open::show_household_works_form),
        Route::post("/talks/{id}/doorstep", Action::KeepWorks, open::create_household_works).with_file_uploads(),
        Route::get("/doorstep/{id}", Action::ReadPublic, MenuEntry::Works, page::show_household_works)
            .with_page_caching(),
        Route::get("/doorstep/{id}/photo/{n}", Action::ReadPublic, MenuEntry::Works, page::download_photo),
        Route::post("/doorstep/{id}/done", Action::KeepWorks, transitions::report_household_works_done)
            .with_file_uploads(),
        Route::post("/doorstep/{id}/look", Action::CheckAccount, transitions::inspect_household_works),
        Route::post("/doorstep/{id}/free", Action::KeepWorks, transitions::declare_job_free),
        Route::post("/doorstep/{id}/drop", Action::KeepWorks, transitions::abandon_household_works),
    ]
}

//! The progress of a project's works: milestones with their photos, the monitoring group, and the days on which
//! neighbours can help.

mod forms;
mod page;

use civic::people::standing::Action;
use web::{MenuEntry, Route};

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/projects/{id}/milestones", Action::ReadPublic, MenuEntry::Works, page::list_milestones)
            .with_page_caching(),
        Route::post("/projects/{id}/milestones", Action::KeepWorks, page::create_milestone),
        Route::get("/milestones/{id}", Action::KeepWorks, MenuEntry::Works, forms::show_milestone),
        Route::post("/milestones/{id}/move", Action::KeepWorks, forms::reschedule_milestone),
        Route::post("/milestones/{id}/drop", Action::KeepWorks, forms::cancel_milestone),
        Route::get("/milestones/{id}/check", Action::ConfirmWorks, MenuEntry::Works, forms::show_inspection_form),
        Route::post("/milestones/{id}/check", Action::ConfirmWorks, forms::inspect_milestone),
    ]
}

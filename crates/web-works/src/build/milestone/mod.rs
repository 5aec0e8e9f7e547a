//! The progress of a project's works: milestones with their photos, the monitoring group, and the days on which
//! neighbours can help.

mod forms;
mod page;

use civic::people::standing::Action;
use web::parts::matrix_permissions::{MAINTENANCE_RESPONSIBILITY_ROLES, MONITOR_ROLES};
use web::{MenuEntry, Route, Texts};

const MILESTONE_TEXTS: Texts = Texts::public("what reason why remark").in_templates("build/milestone/");

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/projects/{id}/milestones", Action::ReadPublic, MenuEntry::Works, page::list_milestones)
            .open_to_roles(MAINTENANCE_RESPONSIBILITY_ROLES)
            .with_page_caching(),
        Route::post("/projects/{id}/milestones", Action::KeepWorks, page::create_milestone).texts(MILESTONE_TEXTS),
        Route::get("/milestones/{id}", Action::KeepWorks, MenuEntry::Works, forms::show_milestone)
            .open_to_roles(MAINTENANCE_RESPONSIBILITY_ROLES),
        Route::post("/milestones/{id}/move", Action::KeepWorks, forms::reschedule_milestone)
            .texts(MILESTONE_TEXTS)
            .open_to_roles(MAINTENANCE_RESPONSIBILITY_ROLES),
        Route::post("/milestones/{id}/drop", Action::KeepWorks, forms::cancel_milestone)
            .texts(MILESTONE_TEXTS)
            .open_to_roles(MAINTENANCE_RESPONSIBILITY_ROLES),
        Route::get("/milestones/{id}/check", Action::ConfirmWorks, MenuEntry::Works, forms::show_inspection_form)
            .open_to_roles(MONITOR_ROLES),
        Route::post("/milestones/{id}/check", Action::ConfirmWorks, forms::inspect_milestone).texts(MILESTONE_TEXTS),
    ]
}

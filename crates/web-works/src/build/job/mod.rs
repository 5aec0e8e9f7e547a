//! The two forms of a small job: "we will do it" and "done".

mod begin;
mod project_done;
pub(super) mod receipt;

use civic::people::standing::Action;
use civic::retirement::RetirableFeature;
use web::{Mark, MenuEntry, Route};

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/m/{number}/job", Action::KeepWorks, MenuEntry::Works, begin::show_job_form)
            .marked(Mark::AsksForDoer),
        Route::post("/m/{number}/job", Action::KeepWorks, begin::begin_job)
            .texts(super::doorstep::JOB_TEXTS)
            .retires_with(RetirableFeature::Installation)
            .with_file_uploads(),
        Route::get("/projects/{id}/done", Action::PlanProject, MenuEntry::Works, project_done::show_done_form)
            .marked(Mark::AsksForDoer),
        Route::post("/projects/{id}/done", Action::PlanProject, project_done::report_project_done)
            .texts(super::doorstep::JOB_TEXTS)
            .with_file_uploads(),
    ]
}

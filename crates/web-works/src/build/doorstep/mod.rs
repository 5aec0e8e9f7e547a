//! Doorstep jobs (small works): approved at an informal meeting, reported with a photo, then inspected by the
//! supervision committee. Every step is public.

mod list;
mod open;
mod page;
mod transitions;

use civic::people::standing::Action;
use civic::retirement::RetirableFeature;
use web::{Mark, MenuEntry, Route, Texts};

const REPORTS: &str = "she reports a job as done, and leaves its cost for later";

pub(super) const JOB_TEXTS: Texts = Texts::public("title spot note opinion reason beneficiaries result_name")
    .signed("doer members payee witness")
    .private("amount person receipt")
    .in_templates("build/doorstep/ build/job/ cash/job_check");

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/doorstep", Action::ReadPublic, MenuEntry::Works, list::list_household_works).with_page_caching(),
        Route::get("/talks/{id}/doorstep", Action::KeepWorks, MenuEntry::Meetings, open::show_household_works_form)
            .marked(Mark::AsksForDoer),
        Route::post("/talks/{id}/doorstep", Action::KeepWorks, open::create_household_works)
            .texts(JOB_TEXTS)
            .retires_with(RetirableFeature::Installation)
            .with_file_uploads(),
        Route::get("/doorstep/{id}", Action::ReadPublic, MenuEntry::Works, page::show_household_works)
            .marked(Mark::AsksForDoer)
            .marked(Mark::Showcase)
            .with_page_caching()
            .open_on_own_phone(REPORTS),
        Route::get("/doorstep/{id}/photo/{n}", Action::ReadPublic, MenuEntry::Works, page::download_photo),
        Route::post("/doorstep/{id}/done", Action::KeepWorks, transitions::report_household_works_done)
            .texts(JOB_TEXTS)
            .marked(Mark::AsksForDoer)
            .with_file_uploads()
            .open_on_own_phone(REPORTS),
        Route::post("/doorstep/{id}/look", Action::CheckAccount, transitions::inspect_household_works).texts(JOB_TEXTS),
        Route::post("/doorstep/{id}/free", Action::KeepWorks, transitions::declare_job_free).texts(JOB_TEXTS),
        Route::post("/doorstep/{id}/drop", Action::KeepWorks, transitions::abandon_household_works).texts(JOB_TEXTS),
    ]
}

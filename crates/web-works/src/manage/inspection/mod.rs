//! Inspection notes (reports on a facility's condition): anybody can submit one on the facility's page, its maintainers
//! answer, and the reporter reads the answer with a receipt code.

mod handle;
mod report;

use civic::people::standing::Action;
use web::{MenuEntry, Route};

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/f/{number}/report", Action::ReportFault, MenuEntry::Facilities, report::show_report_form)
            .with_browser_history_restore(),
        Route::post("/f/{number}/report", Action::ReportFault, report::submit_report).with_optional_files(),
        Route::get("/reports/{code}", Action::ReadPublic, MenuEntry::Needs, report::show_fault_report_receipt),
        Route::get("/faults/{id}", Action::KeepFacility, MenuEntry::Facilities, handle::show_fault),
        Route::get("/faults/{id}/photo", Action::KeepFacility, MenuEntry::Facilities, handle::show_fault_photo),
        Route::get("/faults/{id}/voice", Action::KeepFacility, MenuEntry::Facilities, handle::play_voice_note),
        Route::post("/faults/{id}/transcript", Action::KeepFacility, handle::save_transcript),
        Route::post("/faults/{id}/answer", Action::KeepFacility, handle::submit_answer),
        Route::post("/faults/{id}/mend", Action::KeepFacility, handle::mark_fault_repaired),
        Route::post("/faults/{id}/dismiss", Action::KeepFacility, handle::dismiss_fault),
    ]
}

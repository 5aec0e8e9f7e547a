//! Inspection notes (reports on a facility's condition): anybody can submit one on the facility's page, its maintainers
//! answer, and the reporter reads the answer with a receipt code.

mod handle;
mod report;

use civic::people::opening::AccessedDataKind;
use civic::people::standing::Action;
use web::{Mark, MenuEntry, Route, Texts, WayBack};

const FAULT_TEXTS: Texts = Texts::public("answer").in_templates("manage/inspection/handle");

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/f/{number}/report", Action::ReportFault, MenuEntry::Facilities, report::show_report_form)
            .marked(Mark::TakesDangers)
            .with_browser_history_restore(),
        Route::post("/f/{number}/report", Action::ReportFault, report::submit_report)
            .way_back(WayBack::Final("way-back-own"))
            .no_public_text()
            .with_optional_files(),
        Route::get("/reports/{code}", Action::ReadPublic, MenuEntry::Needs, report::show_fault_report_receipt)
            .marked(Mark::Slip),
        Route::get("/faults/{id}", Action::KeepFacility, MenuEntry::Facilities, handle::show_fault)
            .always_logged(AccessedDataKind::Fault),
        Route::get("/faults/{id}/photo", Action::KeepFacility, MenuEntry::Facilities, handle::show_fault_photo)
            .always_logged(AccessedDataKind::Fault),
        Route::get("/faults/{id}/voice", Action::KeepFacility, MenuEntry::Facilities, handle::play_voice_note)
            .always_logged(AccessedDataKind::Fault),
        Route::post("/faults/{id}/transcript", Action::KeepFacility, handle::save_transcript).no_public_text(),
        Route::post("/faults/{id}/answer", Action::KeepFacility, handle::submit_answer).texts(FAULT_TEXTS),
        Route::post("/faults/{id}/mend", Action::KeepFacility, handle::mark_fault_repaired).texts(FAULT_TEXTS),
        Route::post("/faults/{id}/dismiss", Action::KeepFacility, handle::dismiss_fault).texts(FAULT_TEXTS),
    ]
}

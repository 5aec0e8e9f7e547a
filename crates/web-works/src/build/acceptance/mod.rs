//! Acceptances (inspections of a project's finished works): entered by one person and confirmed by another, with
//! defects that are repaired and rechecked.

mod forms;
mod import;
mod pages;
mod transitions;

use civic::people::standing::Action;
use web::{MenuEntry, Route};

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/projects/{id}/acceptance", Action::ReadPublic, MenuEntry::Works, pages::list_acceptances)
            .with_page_caching(),
        Route::get("/projects/{id}/acceptance/new", Action::AcceptWorks, MenuEntry::Works, forms::show_acceptance_form),
        Route::post("/projects/{id}/acceptance/new", Action::AcceptWorks, forms::create_acceptance).with_file_uploads(),
        Route::get("/projects/{id}/acceptance/import", Action::AcceptWorks, MenuEntry::Works, import::show_import_form),
        Route::post("/projects/{id}/acceptance/import", Action::AcceptWorks, import::preview_import)
            .with_table_upload(),
        Route::get("/acceptances/{id}/print", Action::ReadPublic, MenuEntry::Works, pages::print_acceptance),
        Route::get("/acceptances/{id}/paper/{n}", Action::ConfirmWorks, MenuEntry::Works, pages::download_signed_paper),
        Route::post("/acceptances/{id}/confirm", Action::ConfirmWorks, transitions::confirm_acceptance),
        Route::post("/acceptances/{id}/refuse", Action::ConfirmWorks, transitions::reject_acceptance),
        Route::post("/defects/{id}/mended", Action::KeepWorks, transitions::report_defect_repaired),
        Route::post("/defects/{id}/rechecked", Action::ConfirmWorks, transitions::confirm_defect_repair),
        Route::post("/defects/{id}/again", Action::ConfirmWorks, transitions::reopen_defect),
    ]
}

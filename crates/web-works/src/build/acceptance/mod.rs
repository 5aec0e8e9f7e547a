//! Acceptances (inspections of a project's finished works): entered by one person and confirmed by another, with
//! defects that are repaired and rechecked.

mod forms;
mod import;
mod pages;
mod transitions;

use civic::people::opening::AccessedDataKind;
use civic::people::standing::Action;
use web::parts::matrix_permissions::MAINTENANCE_RESPONSIBILITY_ROLES;
use web::{MenuEntry, Route, Texts};

const ACCEPTANCE_TEXTS: Texts =
    Texts::public("quality members reason quantity-# defect-#-what defect-#-owner").in_templates("build/acceptance/");

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/projects/{id}/acceptance", Action::ReadPublic, MenuEntry::Works, pages::list_acceptances)
            .with_page_caching(),
        Route::get("/projects/{id}/acceptance/new", Action::AcceptWorks, MenuEntry::Works, forms::show_acceptance_form),
        Route::post("/projects/{id}/acceptance/new", Action::AcceptWorks, forms::create_acceptance)
            .texts(ACCEPTANCE_TEXTS)
            .with_file_uploads(),
        Route::get("/projects/{id}/acceptance/import", Action::AcceptWorks, MenuEntry::Works, import::show_import_form),
        Route::post("/projects/{id}/acceptance/import", Action::AcceptWorks, import::preview_import)
            .no_public_text()
            .with_table_upload(),
        Route::get("/acceptances/{id}/print", Action::ReadPublic, MenuEntry::Works, pages::print_acceptance),
        Route::get("/acceptances/{id}/paper/{n}", Action::ConfirmWorks, MenuEntry::Works, pages::download_signed_paper)
            .always_logged(AccessedDataKind::Papers),
        Route::post("/acceptances/{id}/confirm", Action::ConfirmWorks, transitions::confirm_acceptance)
            .no_public_text(),
        Route::post("/acceptances/{id}/refuse", Action::ConfirmWorks, transitions::reject_acceptance)
            .texts(ACCEPTANCE_TEXTS),
        Route::post("/defects/{id}/mended", Action::KeepWorks, transitions::report_defect_repaired)
            .no_public_text()
            .open_to_roles(MAINTENANCE_RESPONSIBILITY_ROLES),
        Route::post("/defects/{id}/rechecked", Action::ConfirmWorks, transitions::confirm_defect_repair)
            .no_public_text(),
        Route::post("/defects/{id}/again", Action::ConfirmWorks, transitions::reopen_defect).no_public_text(),
    ]
}

//! Programmes of the county or a township, with the participating places' local brands and the work plan's tasks and
//! evidence.

mod board;
mod draft;
mod evidence;
mod forms;
mod import;
mod matters;
mod network;
mod pages;
mod plan;
mod task;
mod task_bars;

use civic::people::standing::Action;
use civic::retirement::RetirableFeature;
use web::parts::matrix_permissions::LEAD_ROLES;
use web::{MenuEntry, Route, Texts};

const PROGRAMME_TEXTS: Texts = Texts::public("name brand goals plan text outcome goal document funding reason rows")
    .private("evidence number due-# funding-#")
    .in_templates("programme/programme/");

pub fn routes() -> Vec<Route> {
    vec![
        // It mostly redirects, and the page cache keeps no redirect.
        Route::get("/programmes", Action::ReadPublic, MenuEntry::Programmes, pages::list_programmes),
        Route::get("/programmes/new", Action::KeepProgramme, MenuEntry::Programmes, draft::show_create_form)
            .open_to_roles(LEAD_ROLES),
        Route::post("/programmes/new", Action::KeepProgramme, draft::create_programme)
            .texts(PROGRAMME_TEXTS)
            .retires_with(RetirableFeature::Programme),
        Route::get("/programmes/import", Action::KeepProgramme, MenuEntry::Programmes, draft::show_import_form),
        Route::post("/programmes/import", Action::KeepProgramme, draft::read_file).no_public_text().with_table_upload(),
        Route::get("/programmes/{id}", Action::ReadPublic, MenuEntry::Programmes, board::show_programme)
            .with_page_caching(),
        Route::get("/programmes/{id}/keep", Action::KeepProgramme, MenuEntry::Programmes, forms::show_manage_page),
        Route::post("/programmes/{id}/join", Action::KeepProgramme, forms::add_participating_place)
            .texts(PROGRAMME_TEXTS)
            .retires_with(RetirableFeature::Programme),
        Route::post("/programmes/{id}/close", Action::KeepProgramme, forms::close_programme).texts(PROGRAMME_TEXTS),
        Route::get("/programmes/{id}/task", Action::KeepProgramme, MenuEntry::Programmes, task::show_task_form)
            .open_to_roles(LEAD_ROLES),
        Route::post("/programmes/{id}/task", Action::KeepProgramme, task::create_task)
            .texts(PROGRAMME_TEXTS)
            .retires_with(RetirableFeature::Programme),
        Route::get("/tasks/{id}", Action::KeepProgramme, MenuEntry::Programmes, evidence::show_manage_task_page)
            .open_to_roles(LEAD_ROLES),
        Route::post("/tasks/{id}/show", Action::KeepProgramme, evidence::record_task_evidence)
            .no_public_text()
            .open_to_roles(LEAD_ROLES),
        Route::post("/tasks/{id}/drop", Action::KeepProgramme, evidence::cancel_programme_task)
            .texts(PROGRAMME_TEXTS)
            .open_to_roles(LEAD_ROLES),
        Route::get("/programmes/{id}/matters", Action::ReadPublic, MenuEntry::Programmes, matters::list_matters)
            .open_to_roles(LEAD_ROLES),
        Route::post("/programmes/{id}/matters", Action::KeepProgramme, matters::add_or_remove_matter).no_public_text(),
        Route::get(
            "/programmes/{id}/tasks/import",
            Action::KeepProgramme,
            MenuEntry::Programmes,
            import::show_import_form,
        )
        .open_to_roles(LEAD_ROLES),
        Route::post("/programmes/{id}/tasks/import", Action::KeepProgramme, import::import_tasks)
            .texts(Texts::public("rows").private("table table_note"))
            .retires_with(RetirableFeature::Programme)
            .with_table_upload(),
    ]
}

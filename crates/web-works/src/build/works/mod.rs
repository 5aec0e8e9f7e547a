//! A project's public construction diary, written by the committee and its facilitators.

mod pages;
mod voice_note;

use civic::people::standing::Action;
use web::parts::matrix_permissions::DIARY_WRITER_ROLES;
use web::{MenuEntry, Route, Texts};

const WORKS_TEXTS: Texts = Texts::public("progress quality safety material seen heard").in_templates("build/works/");

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/projects/{id}/works", Action::ReadPublic, MenuEntry::Works, pages::list_diary_notes)
            .with_page_caching(),
        Route::get("/projects/{id}/works/new", Action::KeepWorks, MenuEntry::Works, pages::show_note_form)
            .open_to_roles(DIARY_WRITER_ROLES),
        Route::post("/projects/{id}/works/new", Action::KeepWorks, pages::create_diary_note)
            .texts(WORKS_TEXTS)
            .with_file_uploads(),
        Route::get("/works/{id}/photo/{n}", Action::ReadPublic, MenuEntry::Works, pages::download_photo),
        Route::get("/works/{id}", Action::KeepWorks, MenuEntry::Works, voice_note::show_transcribe_form)
            .open_to_roles(DIARY_WRITER_ROLES),
        Route::get("/works/{id}/voice", Action::KeepWorks, MenuEntry::Works, voice_note::download_voice_recording)
            .open_to_roles(DIARY_WRITER_ROLES),
        Route::post("/works/{id}/transcript", Action::KeepWorks, voice_note::transcribe_note)
            .texts(WORKS_TEXTS)
            .open_to_roles(DIARY_WRITER_ROLES),
    ]
}

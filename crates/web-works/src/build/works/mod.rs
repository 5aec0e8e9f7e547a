//! A project's public construction diary, written by the committee and its facilitators.

mod pages;
mod voice_note;

use civic::people::standing::Action;
use web::{MenuEntry, Route};

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/projects/{id}/works", Action::ReadPublic, MenuEntry::Works, pages::list_diary_notes)
            .with_page_caching(),
        Route::get("/projects/{id}/works/new", Action::KeepWorks, MenuEntry::Works, pages::show_note_form),
        Route::post("/projects/{id}/works/new", Action::KeepWorks, pages::create_diary_note).with_file_uploads(),
        Route::get("/works/{id}/photo/{n}", Action::ReadPublic, MenuEntry::Works, pages::download_photo),
        Route::get("/works/{id}", Action::KeepWorks, MenuEntry::Works, voice_note::show_transcribe_form),
        Route::get("/works/{id}/voice", Action::KeepWorks, MenuEntry::Works, voice_note::download_voice_recording),
        Route::post("/works/{id}/transcript", Action::KeepWorks, voice_note::transcribe_note),
    ]
}

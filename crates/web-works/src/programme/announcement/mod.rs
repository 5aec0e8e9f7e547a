//! Announcements: issued by a county, township or village and shown at all places below. Anybody can ask about them,
//! and answers are public. Readers are not tracked (limit AF1).

mod files;
mod forms;
mod list;
mod pages;
mod question;
mod sheets;
mod subject;

use civic::people::standing::Action;
use civic::retirement::RetirableFeature;
use subject::AskedAbout;
use web::{Mark, MenuEntry, Route, Texts, WayBack};

pub use list::{AnnouncementItemView, list_home_announcements};

const ANNOUNCES: &str = "a notice is public, and sends no text message";

pub(super) const ANNOUNCEMENT_TEXTS: Texts = Texts::public("title plain document original reason").in_templates(
    "programme/announcement/new programme/announcement/correct programme/announcement/end programme/disclosure/",
);

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/announcements", Action::ReadPublic, MenuEntry::Notices, list::list_announcements)
            .with_page_caching(),
        Route::get("/announcements/new", Action::Announce, MenuEntry::Notices, forms::show_create_form)
            .open_on_own_phone(ANNOUNCES),
        Route::post("/announcements/new", Action::Announce, forms::new)
            .texts(ANNOUNCEMENT_TEXTS)
            .retires_with(RetirableFeature::Installation)
            .with_file_uploads()
            .open_on_own_phone(ANNOUNCES),
        Route::get("/announcements/{id}/files", Action::Announce, MenuEntry::Notices, files::show_form),
        Route::post("/announcements/{id}/files", Action::Announce, files::publish_or_take_down)
            .way_back(WayBack::Final("way-back-published"))
            .no_public_text(),
        Route::get("/announcements/{id}/files/{file}", Action::ReadPublic, MenuEntry::Notices, files::download_file),
        Route::get("/announcements/{id}", Action::ReadPublic, MenuEntry::Notices, pages::show_announcement)
            .with_page_caching(),
        Route::get("/announcements/{id}/print", Action::ReadPublic, MenuEntry::Notices, sheets::print_board_sheet)
            .with_page_caching(),
        Route::get("/announcements/{id}/loud", Action::ReadPublic, MenuEntry::Notices, sheets::print_loudspeaker_text)
            .with_page_caching(),
        Route::get("/announcements/{id}/correct", Action::Announce, MenuEntry::Notices, forms::show_correction_form),
        Route::post("/announcements/{id}/correct", Action::Announce, forms::correct_announcement)
            .texts(ANNOUNCEMENT_TEXTS),
        Route::get("/announcements/{id}/end", Action::Announce, MenuEntry::Notices, forms::show_end_announcement_form),
        Route::post("/announcements/{id}/end", Action::Announce, forms::end_announcement).texts(ANNOUNCEMENT_TEXTS),
        Route::get("/announcements/{id}/ask", Action::AskQuestion, MenuEntry::Notices, |ctx, id| {
            question::show_question_form(ctx, id, AskedAbout::Announcement)
        })
        .with_browser_history_restore(),
        Route::post("/announcements/{id}/ask", Action::AskQuestion, |ctx, id, form| {
            question::create_question(ctx, id, form, AskedAbout::Announcement)
        })
        .no_public_text()
        .with_file_uploads(),
        Route::get("/announcements/{id}/ask-for", Action::RecordQuestion, MenuEntry::Notices, |ctx, id| {
            question::show_record_question_form(ctx, id, AskedAbout::Announcement)
        }),
        Route::post("/announcements/{id}/ask-for", Action::RecordQuestion, |ctx, id, form| {
            question::record_question(ctx, id, form, AskedAbout::Announcement)
        })
        .no_public_text(),
        Route::get("/movements/{id}/ask", Action::AskQuestion, MenuEntry::Cash, |ctx, id| {
            question::show_question_form(ctx, id, AskedAbout::Movement)
        })
        .with_browser_history_restore(),
        Route::post("/movements/{id}/ask", Action::AskQuestion, |ctx, id, form| {
            question::create_question(ctx, id, form, AskedAbout::Movement)
        })
        .no_public_text()
        .with_file_uploads(),
        Route::get("/movements/{id}/ask-for", Action::RecordQuestion, MenuEntry::Cash, |ctx, id| {
            question::show_record_question_form(ctx, id, AskedAbout::Movement)
        }),
        Route::post("/movements/{id}/ask-for", Action::RecordQuestion, |ctx, id, form| {
            question::record_question(ctx, id, form, AskedAbout::Movement)
        })
        .no_public_text(),
        Route::get("/questions/{id}", Action::Announce, MenuEntry::Notices, question::show_answer_form),
        Route::post("/questions/{id}", Action::Announce, question::publish_answer)
            .texts(Texts::public("public_text answer").in_templates("programme/announcement/answer")),
        Route::get("/questions/{id}/voice", Action::Announce, MenuEntry::Notices, question::download_voice_note),
        Route::post("/questions/{id}/transcript", Action::Announce, question::save_transcript).no_public_text(),
        Route::post("/questions/{id}/told", Action::Announce, question::record_answer_given_by_phone).no_public_text(),
        Route::get("/q/{code}", Action::ReadPublic, MenuEntry::Notices, question::show_question_receipt)
            .marked(Mark::Slip),
        Route::post("/q/{code}/withdraw", Action::AskQuestion, question::withdraw_question).no_public_text(),
    ]
}

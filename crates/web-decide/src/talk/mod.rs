//! Informal meetings (talks), such as yard meetings and evening talks. They have no quorum and no vote; they only
//! record discussion points, each with a responsible body and a due date.

mod call;
mod cancellation;
pub mod commands;
mod context;
mod end;
pub(crate) mod invitation;
mod load;
pub mod media;
mod note_taking;
mod pages;
mod pass_on;
mod past_talk;
mod point;
mod sheets;
pub mod timeline;

use civic::people::standing::Action;
use web::{Mark, MenuEntry, Route, Texts};

pub use context::build_new_meeting_links;

/// Calling a talk sends text messages, and so needs the password.
const RECORDS: &str = "she records a yard meeting, whose notes are public";

const TALK_TEXTS: Texts =
    Texts::public("venue yard subject form_name own_form point point_# taken_by taken_by_# reason")
        .signed("kept_by")
        .hosts("venue yard taken_by taken_by_#")
        .in_templates("decide/talk/");

/// The routes for informal meetings. A meeting's host is also authorised for `Action::HoldTalk`.
pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/talks/call", Action::CallTalk, MenuEntry::Meetings, call::show_schedule_meeting_form),
        Route::post("/talks/call", Action::CallTalk, call::schedule_informal_meeting)
            .texts(TALK_TEXTS)
            .marked(Mark::CallsMeeting),
        Route::get("/talks/new", Action::CallTalk, MenuEntry::Meetings, past_talk::show_past_meeting_form)
            .never_logged()
            .marked(Mark::AsksForDoer)
            .open_on_own_phone(RECORDS),
        Route::post("/talks/new", Action::CallTalk, past_talk::record_past_informal_meeting)
            .texts(TALK_TEXTS)
            .with_file_uploads()
            .open_on_own_phone(RECORDS),
        Route::get("/talks/{id}", Action::ReadPublic, MenuEntry::Meetings, pages::show_informal_meeting)
            .marked(Mark::AsksForDoer)
            .open_on_own_phone(RECORDS),
        Route::get("/talks/{id}/call", Action::HoldTalk, MenuEntry::Meetings, call::show_reschedule_form),
        Route::post("/talks/{id}/call", Action::HoldTalk, call::reschedule_informal_meeting)
            .texts(TALK_TEXTS)
            .marked(Mark::CallsMeeting),
        Route::get("/talks/{id}/off", Action::HoldTalk, MenuEntry::Meetings, cancellation::show_cancel_form),
        Route::post("/talks/{id}/off", Action::HoldTalk, cancellation::postpone_or_cancel_meeting).texts(TALK_TEXTS),
        Route::get("/talks/{id}/notice", Action::ReadPublic, MenuEntry::Meetings, sheets::show_notice),
        Route::get("/talks/{id}/doors", Action::ReadPublic, MenuEntry::Meetings, sheets::print_invitations),
        Route::get("/talks/{id}/loud", Action::ReadPublic, MenuEntry::Meetings, sheets::show_loudspeaker_text),
        Route::get("/talks/{id}/wall", Action::ReadPublic, MenuEntry::Meetings, sheets::print_notice_board_summary),
        Route::get("/talks/{id}/note", Action::HoldTalk, MenuEntry::Meetings, note_taking::show_note_form)
            .marked(Mark::AsksForDoer)
            .open_on_own_phone(RECORDS),
        Route::post("/talks/{id}/point", Action::HoldTalk, note_taking::submit_discussion_point)
            .texts(TALK_TEXTS)
            .marked(Mark::AsksForDoer)
            .with_file_uploads()
            .open_on_own_phone(RECORDS),
        Route::get("/talks/{id}/point/{point}", Action::HoldTalk, MenuEntry::Meetings, point::show_discussion_point)
            .marked(Mark::AsksForDoer),
        Route::post("/talks/{id}/point/{point}", Action::HoldTalk, point::submit_point_outcome).texts(TALK_TEXTS),
        Route::post("/talks/{id}/point/{point}/correct", Action::HoldTalk, point::submit_correction)
            .texts(TALK_TEXTS)
            .marked(Mark::AsksForDoer),
        Route::post("/talks/{id}/point/{point}/strike", Action::HoldTalk, point::submit_point_deletion)
            .no_public_text(),
        Route::post("/talks/{id}/point/{point}/pass", Action::HoldTalk, point::submit_point_conversion)
            .no_public_text(),
        Route::get(
            "/talks/{id}/point/{point}/voice",
            Action::HoldTalk,
            MenuEntry::Meetings,
            point::download_voice_recording,
        ),
        Route::get("/talks/{id}/point/{point}/photo", Action::HoldTalk, MenuEntry::Meetings, point::download_photo),
        Route::get(
            "/talks/{id}/point/{point}/slip",
            Action::ReadPublic,
            MenuEntry::Meetings,
            sheets::print_point_receipt,
        ),
        Route::get("/talks/{id}/end", Action::HoldTalk, MenuEntry::Meetings, end::show_end_form)
            .open_on_own_phone(RECORDS),
        Route::post("/talks/{id}/end", Action::HoldTalk, end::submit_end_form)
            .texts(TALK_TEXTS)
            .open_on_own_phone(RECORDS),
    ]
}

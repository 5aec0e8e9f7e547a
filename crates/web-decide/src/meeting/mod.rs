//! Formal meetings: they are announced in advance, check attendance against a frozen voter list, and decide by vote.
//! Their public page shows counts, never names.

mod agenda;
mod annex;
mod attendance_desk;
mod call;
mod call_off;
pub mod chat_sums;
mod list;
mod load;
mod minutes;
mod motion;
mod motion_count;
mod motion_page;
mod notes;
mod pages;
mod roll_freeze;
mod sheets;
mod signed_page;
pub mod tick_sheets;

use civic::people::standing::Action;
use civic::retirement::RetirableFeature;
use web::{Mark, MenuEntry, Route, Texts, WayBack};

pub use load::{find_head_of_household, format_meeting_time};

const MEETING_TEXTS: Texts = Texts::public("title venue agenda ad_hoc_reason reason text dissent point")
    .signed("chair recorder mover seconder teller scrutineer")
    .private("observer dissenter")
    .hosts("venue")
    .in_templates("decide/meeting/");

pub fn routes() -> Vec<Route> {
    let mut routes = vec![
        Route::get("/meetings", Action::ReadPublic, MenuEntry::Meetings, list::list_meetings).with_page_caching(),
        Route::get("/meetings/new", Action::Convene, MenuEntry::Meetings, call::show_new_meeting_form),
        Route::post("/meetings/new", Action::Convene, call::new)
            .way_back(WayBack::Final("way-back-call"))
            .texts(MEETING_TEXTS)
            .retires_with(RetirableFeature::Installation),
        Route::get("/meetings/{id}", Action::ReadPublic, MenuEntry::Meetings, pages::show_meeting).with_page_caching(),
        Route::get("/meetings/{id}/call", Action::Convene, MenuEntry::Meetings, call::show_call_again_form),
        Route::post("/meetings/{id}/call", Action::Convene, call::call_meeting_again)
            .way_back(WayBack::Final("way-back-call"))
            .texts(MEETING_TEXTS)
            .marked(Mark::CallsMeeting),
        Route::get("/meetings/{id}/agenda", Action::Convene, MenuEntry::Meetings, agenda::show_agenda_form),
        Route::post("/meetings/{id}/agenda", Action::Convene, agenda::update_agenda).texts(MEETING_TEXTS),
        Route::get(
            "/meetings/{id}/freeze",
            Action::Convene,
            MenuEntry::Meetings,
            roll_freeze::show_freeze_voter_list_form,
        ),
        Route::post("/meetings/{id}/freeze", Action::Convene, roll_freeze::freeze_voter_list).no_public_text(),
        Route::get("/meetings/{id}/off", Action::Convene, MenuEntry::Meetings, call_off::show_postpone_or_cancel_form),
        Route::post("/meetings/{id}/off", Action::Convene, call_off::postpone_or_cancel_meeting).texts(MEETING_TEXTS),
        Route::post("/meetings/{id}/reconvene", Action::Convene, call_off::reconvene_meeting).texts(MEETING_TEXTS),
        Route::get("/meetings/{id}/notice", Action::ReadPublic, MenuEntry::Meetings, sheets::show_notice)
            .with_page_caching(),
        Route::get(
            "/meetings/{id}/sign-in",
            Action::KeepMeeting,
            MenuEntry::Meetings,
            tick_sheets::print_sign_in_sheet,
        ),
        Route::get(
            "/meetings/{id}/motion/{motion}/ballot",
            Action::KeepMeeting,
            MenuEntry::Meetings,
            tick_sheets::print_ballot,
        )
        .never_logged(),
        Route::get("/meetings/{id}/tally", Action::KeepMeeting, MenuEntry::Meetings, sheets::show_vote_count_sheet)
            .never_logged(),
        Route::get("/meetings/{id}/minutes", Action::KeepMeeting, MenuEntry::Meetings, minutes::show_minutes),
        Route::get(
            "/meetings/{id}/signed-page",
            Action::KeepMeeting,
            MenuEntry::Meetings,
            signed_page::show_sign_in_entry_form,
        ),
        Route::post("/meetings/{id}/signed-page", Action::KeepMeeting, signed_page::record_sign_in_sheet_page)
            .no_public_text(),
    ];
    routes.extend(attendance_desk::routes());
    routes.extend(motion::routes());
    routes.extend(notes::routes());
    routes.extend(annex::routes());
    routes
}

//! Promise pages: anyone can read a promise, the responsible staff role reports on it, the residents who raised the
//! matter confirm or dispute it, and residents send reminders.

mod doubt;
mod list;
mod page;
mod remind;
mod report;
mod verdict;

use civic::people::standing::Action;
use web::{Mark, MenuEntry, Route, Texts, WayBack};

const ENDS_NEED: &str = "she reports that she did what an answer or a job promised";

const PROMISE_TEXTS: Texts = Texts::public("note why reason beneficiaries result_name").in_templates("decide/promise/");

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/promises", Action::ReadPublic, MenuEntry::Promises, list::list_promises).with_page_caching(),
        Route::get("/promises/{id}", Action::ReadPublic, MenuEntry::Promises, page::show_promise)
            .marked(Mark::Showcase)
            .with_page_caching(),
        Route::get("/promises/{id}/photo", Action::ReadPublic, MenuEntry::Promises, page::download_photo),
        Route::get("/promises/{id}/done", Action::KeepPromise, MenuEntry::Promises, report::show_report_form)
            .marked(Mark::AsksForDoer)
            .open_on_own_phone(ENDS_NEED),
        Route::post("/promises/{id}/done", Action::KeepPromise, report::report_promise_done)
            .texts(PROMISE_TEXTS)
            .with_file_uploads()
            .open_on_own_phone(ENDS_NEED),
        Route::post("/promises/{id}/later", Action::KeepPromise, report::postpone_promise).texts(PROMISE_TEXTS),
        Route::post("/promises/{id}/give-up", Action::KeepPromise, report::give_up_promise).texts(PROMISE_TEXTS),
        Route::post("/promises/{id}/remind", Action::Remind, remind::send_reminder).no_public_text(),
        Route::post("/promises/{id}/verdict", Action::OwnThings, verdict::submit_verdict_signed_in)
            .way_back(WayBack::Final("way-back-own"))
            .no_public_text(),
        Route::post("/promises/{id}/ruling", Action::SettleDispute, verdict::rule_on_no).no_public_text(),
        Route::get("/promises/{id}/doubt", Action::OwnThings, MenuEntry::Promises, doubt::show_doubt_form),
        Route::post("/promises/{id}/doubt", Action::OwnThings, doubt::submit_doubt)
            .way_back(WayBack::Final("way-back-own"))
            .no_public_text(),
        Route::post("/promises/{id}/check", Action::ConfirmWorks, doubt::check_doubt)
            .way_back(WayBack::Final("way-back-doubt"))
            .no_public_text(),
        Route::get("/doubts/{code}", Action::ReadPublic, MenuEntry::Promises, doubt::show_slip).marked(Mark::Slip),
        Route::post("/doubts/{code}/lift", Action::RaiseNeed, doubt::lift_doubt).no_public_text(),
        Route::post("/s/{code}/promises/{id}", Action::RaiseNeed, verdict::submit_verdict_by_receipt_code)
            .no_public_text(),
        Route::post("/promises/{id}/hand-back", Action::ActForOrganisation, report::hand_promise_back)
            .texts(PROMISE_TEXTS),
    ]
}

//! Objections to a posted resolution, final account or levy plan. Anybody can object on the site, staff enter those
//! received offline, and the answers are public.

mod forms;
mod target;
mod views;

use civic::id::{FinalAccountId, LevyId, PostingId, SurveyId};
use civic::people::opening::AccessedDataKind;
use civic::people::standing::{Action, StaffRole};
use forms::{record_objection, show_objection_form, show_record_objection_form, submit_objection};
use views::print_answers;
use web::{MenuEntry, Route, Texts, WayBack};

pub use target::ObjectionTargetId;

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/postings/{id}/object", Action::Object, MenuEntry::Postings, show_objection_form::<PostingId>)
            .with_browser_history_restore(),
        Route::post("/postings/{id}/object", Action::Object, submit_objection::<PostingId>)
            .no_public_text()
            .with_file_uploads(),
        Route::get(
            "/postings/{id}/object-for",
            Action::RecordObjection,
            MenuEntry::Postings,
            show_record_objection_form::<PostingId>,
        )
        .never_logged(),
        Route::post("/postings/{id}/object-for", Action::RecordObjection, record_objection::<PostingId>)
            .way_back(WayBack::Final("way-back-own"))
            .no_public_text(),
        Route::get("/postings/{id}/answers", Action::ReadPublic, MenuEntry::Postings, print_answers::<PostingId>)
            .with_page_caching(),
        Route::get(
            "/final-accounts/{id}/object",
            Action::Object,
            MenuEntry::Works,
            show_objection_form::<FinalAccountId>,
        )
        .with_browser_history_restore(),
        Route::post("/final-accounts/{id}/object", Action::Object, submit_objection::<FinalAccountId>)
            .no_public_text()
            .with_file_uploads(),
        Route::get(
            "/final-accounts/{id}/object-for",
            Action::RecordObjection,
            MenuEntry::Works,
            show_record_objection_form::<FinalAccountId>,
        )
        .never_logged(),
        Route::post("/final-accounts/{id}/object-for", Action::RecordObjection, record_objection::<FinalAccountId>)
            .no_public_text(),
        Route::get(
            "/final-accounts/{id}/answers",
            Action::ReadPublic,
            MenuEntry::Works,
            print_answers::<FinalAccountId>,
        )
        .with_page_caching(),
        Route::get("/levies/{id}/object", Action::Object, MenuEntry::Levies, show_objection_form::<LevyId>)
            .with_browser_history_restore(),
        Route::post("/levies/{id}/object", Action::Object, submit_objection::<LevyId>)
            .no_public_text()
            .with_file_uploads(),
        Route::get(
            "/levies/{id}/object-for",
            Action::RecordObjection,
            MenuEntry::Levies,
            show_record_objection_form::<LevyId>,
        )
        .never_logged(),
        Route::post("/levies/{id}/object-for", Action::RecordObjection, record_objection::<LevyId>).no_public_text(),
        Route::get("/levies/{id}/answers", Action::ReadPublic, MenuEntry::Levies, print_answers::<LevyId>)
            .with_page_caching(),
        Route::get("/surveys/{id}/object", Action::Object, MenuEntry::Consultations, show_objection_form::<SurveyId>)
            .with_browser_history_restore(),
        Route::post("/surveys/{id}/object", Action::Object, submit_objection::<SurveyId>)
            .no_public_text()
            .with_file_uploads(),
        Route::get(
            "/surveys/{id}/object-for",
            Action::HostSurvey,
            MenuEntry::Consultations,
            show_record_objection_form::<SurveyId>,
        ),
        Route::post("/surveys/{id}/object-for", Action::HostSurvey, record_objection::<SurveyId>).no_public_text(),
        Route::get("/surveys/{id}/answers", Action::ReadPublic, MenuEntry::Consultations, print_answers::<SurveyId>)
            .with_page_caching(),
        Route::get("/objections/{id}", Action::AnswerObjection, MenuEntry::Postings, forms::show_answer_form)
            .always_logged(AccessedDataKind::Objection),
        Route::post("/objections/{id}", Action::AnswerObjection, forms::submit_answer)
            .way_back(WayBack::SecondPost(StaffRole::Township))
            .texts(Texts::public("answer").in_templates("decide/objection/answer")),
        Route::get("/objections/{id}/voice", Action::AnswerObjection, MenuEntry::Postings, forms::download_voice_note)
            .always_logged(AccessedDataKind::Objection),
        Route::post("/objections/{id}/transcript", Action::AnswerObjection, forms::save_transcript).no_public_text(),
    ]
}

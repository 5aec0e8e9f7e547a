//! Surveys, appraisals and selections (`docs/reference/surveys.md`).

mod answer;
mod appraisal;
mod begin;
mod brands;
mod collectors;
mod draft;
mod entry;
mod export;
mod jury_setup;
mod load;
mod manage;
mod page;
mod print;
mod question_view;
mod readings;
mod results;
mod satisfaction;
mod score;
mod selection;
mod staff_entries;
mod verdicts;
mod visit;
mod words;

pub use brands::load_place_brands;
pub use print::load_questionnaire_scan_target;
pub(crate) use results::list_counted_opinions;

use civic::people::standing::Action;
use civic::record::EntityKind;
use civic::retirement::RetirableFeature;
use web::{Mark, MenuEntry, Route, StoredText, Texts, WayBack};

const SURVEY_TEXTS: Texts = Texts::public(
    "title criteria lot_method lot_text summary summary-# reason reason-# name description visit finding reply basis",
)
.signed("paper_judges")
.private("text text-# matter matter-# spot spot-# spot-#-# words sheets")
.in_templates("evaluate/survey/");

pub(super) fn routes() -> Vec<Route> {
    vec![
        Route::get("/m/{number}/survey", Action::KeepSurvey, MenuEntry::Matters, satisfaction::show_new_form),
        Route::post("/m/{number}/survey", Action::KeepSurvey, satisfaction::create_survey)
            .texts(super::rectification::RECTIFICATION_TEXTS)
            .retires_with(RetirableFeature::Installation),
        Route::get("/brands", Action::ReadPublic, MenuEntry::Cases, brands::list_brands)
            .marked(Mark::FirstPage)
            .with_page_caching(),
        Route::get("/surveys/new", Action::HostSurvey, MenuEntry::Consultations, begin::show_templates),
        Route::post("/surveys/new", Action::HostSurvey, begin::create_survey)
            .texts(SURVEY_TEXTS)
            .retires_with(RetirableFeature::Installation)
            .with_file_uploads(),
        Route::get("/surveys/{id}", Action::ReadPublic, MenuEntry::Consultations, page::show_survey),
        Route::get("/surveys/{id}/sheet", Action::ReadPublic, MenuEntry::Consultations, print::print_sheet),
        Route::get("/surveys/{id}/answer", Action::AnswerSurvey, MenuEntry::Consultations, answer::show_answer_form),
        Route::post("/surveys/{id}/answer", Action::AnswerSurvey, answer::submit_answer).no_public_text(),
        Route::get("/surveys/{id}/keep", Action::HostSurvey, MenuEntry::Consultations, manage::show_manage_page),
        Route::post("/surveys/{id}/questions", Action::HostSurvey, draft::replace_questions)
            .no_public_text()
            .with_file_uploads(),
        Route::post("/surveys/{id}/open", Action::HostSurvey, draft::open_survey)
            .texts(Texts::stored(StoredText::Draft(EntityKind::Survey))),
        Route::post("/surveys/{id}/draw", Action::HostSurvey, manage::draw_sample)
            .way_back(WayBack::Final("way-back-vote"))
            .texts(SURVEY_TEXTS),
        Route::get("/surveys/{id}/paper", Action::HostSurvey, MenuEntry::Consultations, answer::show_paper_form),
        Route::post("/surveys/{id}/paper", Action::HostSurvey, manage::enter_paper_questionnaires)
            .way_back(WayBack::Final("way-back-vote"))
            .no_public_text(),
        Route::post("/surveys/{id}/dispute", Action::AnswerSurvey, staff_entries::dispute_entry).no_public_text(),
        Route::post("/surveys/{id}/retype", Action::HostSurvey, staff_entries::strike_paper).no_public_text(),
        Route::post("/surveys/{id}/hand-out", Action::HostSurvey, manage::record_questionnaire_handout)
            .way_back(WayBack::Final("way-back-vote"))
            .no_public_text(),
        Route::get("/surveys/{id}/visit", Action::HostSurvey, MenuEntry::Consultations, visit::show_households),
        Route::post("/surveys/{id}/visit", Action::HostSurvey, visit::record_visits).no_public_text(),
        Route::get(
            "/surveys/{id}/collectors",
            Action::KeepOrganisation,
            MenuEntry::Consultations,
            collectors::show_form,
        ),
        Route::post("/surveys/{id}/collectors", Action::KeepOrganisation, collectors::appoint_or_dismiss)
            .way_back(WayBack::Final("way-back-access"))
            .texts(SURVEY_TEXTS),
        Route::post("/surveys/{id}/close", Action::HostSurvey, manage::close_survey)
            .way_back(WayBack::FinalForOthers("way-back-count"))
            .texts(SURVEY_TEXTS),
        Route::get("/surveys/{id}/words", Action::HostSurvey, MenuEntry::Consultations, words::show_remarks),
        Route::post("/surveys/{id}/words", Action::HostSurvey, words::record_groups)
            .way_back(WayBack::Final("way-back-published"))
            .texts(SURVEY_TEXTS),
        Route::get("/surveys/{id}/entry", Action::HostSurvey, MenuEntry::Consultations, entry::show_entry),
        Route::post("/surveys/{id}/entry", Action::HostSurvey, entry::save_entry).texts(SURVEY_TEXTS),
        Route::get("/surveys/{id}/score", Action::HostSurvey, MenuEntry::Consultations, score::show_sheet),
        Route::post("/surveys/{id}/score", Action::HostSurvey, score::save_sheet)
            .way_back(WayBack::Final("way-back-vote"))
            .texts(SURVEY_TEXTS),
        Route::post("/surveys/{id}/post", Action::HostSurvey, selection::post_chosen)
            .way_back(WayBack::Final("way-back-published"))
            .texts(SURVEY_TEXTS),
        Route::post("/surveys/{id}/confirm", Action::HostSurvey, selection::confirm_brands).no_public_text(),
        Route::post("/surveys/{id}/reply", Action::HostSurvey, verdicts::save_reply).texts(SURVEY_TEXTS),
    ]
}

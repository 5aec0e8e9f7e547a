//! Needs (residents' problem reports and requests): anybody can report one and follow it with a receipt code, and the
//! committee handles it.

mod batch;
mod comeback;
mod context;
mod delivery;
mod detail;
mod filing;
mod form;
pub(crate) mod handle;
mod intake;
mod look_alikes;
mod look_up;
mod opinion;
mod outcome;
mod place_picker;
mod privacy;
mod prompts;
mod raiser;
mod slip;
mod spot;
mod suggestions;
mod unopened;
mod work;

use app::Locale;
use civic::people::opening::AccessedDataKind;
use civic::people::standing::Action;
use civic::stage::MatterKind;
use civic::token::StrEnum;
use web::{Mark, MenuEntry, Route, StoredText, Texts, WayBack};

pub(crate) use handle::save_manual_answer_delivery;
pub use privacy::explain_private_number;
pub(crate) use slip::{AnswerView, build_answer_view, build_deadline_view};

// Why a route opens on a phone that stayed signed in.
const ENTERS: &str = "she enters a need where she is told of it";
const READS: &str = "she reads an ordinary need, with its photo and recording";
const HANDLES: &str = "she sorts and answers an ordinary need";

const NEED_TEXTS: Texts = Texts::public("title public_text referred_to reply reason result_name")
    .reading(StoredText::Need)
    .private("number what name")
    .in_templates("intake/need/need intake/need/outcome intake/need/spot");

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/need", Action::RaiseNeed, MenuEntry::Needs, form::show_need_form)
            .marked(Mark::TakesDangers)
            .with_browser_history_restore(),
        Route::post("/need", Action::RaiseNeed, intake::submit_need).no_public_text().with_optional_files(),
        Route::get("/need/help", Action::HelpRaise, MenuEntry::Helper, form::show_helper_form)
            .never_logged()
            .marked(Mark::TakesDangers)
            .open_on_own_phone(ENTERS),
        Route::post("/need/help", Action::HelpRaise, intake::submit_need_as_helper)
            .no_public_text()
            .with_optional_files()
            .open_on_own_phone(ENTERS),
        Route::post("/needs/alike", Action::ReadPublic, look_alikes::suggest_similar_matters).no_public_text(),
        Route::get("/needs", Action::ReadNeeds, MenuEntry::Needs, work::list_needs)
            .logged_as(AccessedDataKind::Need)
            .open_on_own_phone(READS),
        Route::get("/needs/sort", Action::HandleNeeds, MenuEntry::Needs, batch::show_batch_form)
            .always_logged(AccessedDataKind::Need)
            .open_on_own_phone(HANDLES),
        Route::post("/needs/sort", Action::HandleNeeds, batch::triage_needs)
            .texts(Texts::public("title-").reading(StoredText::TriagedRows).in_templates("intake/need/batch"))
            .open_on_own_phone(HANDLES),
        Route::get("/needs/answers", Action::ReadNeeds, MenuEntry::Needs, delivery::list_undelivered_answers)
            .logged_as(AccessedDataKind::Answers),
        Route::get("/needs/answers/print", Action::ReadNeeds, MenuEntry::Needs, delivery::print_delivery_list)
            .logged_as(AccessedDataKind::Answers),
        Route::post("/needs/answers", Action::HandleNeeds, delivery::record_deliveries).no_public_text(),
        Route::get("/needs/spot", Action::HandleNeeds, MenuEntry::Needs, spot::show_spot_form)
            .marked(Mark::AsksForDoer)
            .open_on_own_phone(ENTERS),
        Route::post("/needs/spot", Action::HandleNeeds, spot::save_settled_need)
            .texts(NEED_TEXTS)
            .open_on_own_phone(ENTERS),
        Route::get("/needs/private", Action::OverseeAnswers, MenuEntry::Needs, comeback::show_private_answers),
        Route::post("/needs/private", Action::OverseeAnswers, comeback::find_private_answers).no_public_text(),
        Route::post("/needs/{id}/back", Action::OverseeAnswers, comeback::relay_comeback)
            .way_back(WayBack::Final("way-back-own"))
            .no_public_text(),
        Route::post("/needs/{id}/pass-on", Action::HandleNeeds, handle::pass_on_to_named_body)
            .no_public_text()
            .open_on_own_phone(HANDLES),
        Route::get("/needs/{id}", Action::ReadNeeds, MenuEntry::Needs, detail::show_need)
            .logged_as(AccessedDataKind::Need)
            .marked(Mark::AsksForDoer)
            .open_on_own_phone(READS),
        Route::get("/needs/{id}/voice", Action::ReadNeeds, MenuEntry::Needs, detail::download_voice_note)
            .logged_as(AccessedDataKind::Need)
            .open_on_own_phone(READS),
        Route::post("/needs/{id}/transcript", Action::HandleNeeds, handle::save_transcript)
            .no_public_text()
            .open_on_own_phone(HANDLES),
        Route::get("/needs/{id}/photo", Action::ReadNeeds, MenuEntry::Needs, detail::download_photo)
            .always_logged(AccessedDataKind::Need)
            .open_on_own_phone(READS),
        Route::post("/needs/{id}/sort", Action::HandleNeeds, handle::submit_triage)
            .texts(NEED_TEXTS)
            .marked(Mark::AsksForDoer)
            .open_on_own_phone(HANDLES),
        Route::post("/needs/{id}/merge", Action::HandleNeeds, handle::merge_need)
            .no_public_text()
            .open_on_own_phone(HANDLES),
        Route::post("/needs/{id}/answer", Action::HandleNeeds, handle::submit_answer)
            .texts(NEED_TEXTS)
            .marked(Mark::AsksForDoer)
            .open_on_own_phone(HANDLES),
        Route::post("/needs/{id}/arrived", Action::HandleNeeds, handle::record_answer_delivery)
            .no_public_text()
            .open_on_own_phone(HANDLES),
        Route::post("/needs/{id}/pass", Action::ReadNeeds, handle::escalate_to_higher_office).no_public_text(),
        Route::post("/needs/{id}/hand-over", Action::HandleNeeds, handle::hand_over_private_case).no_public_text(),
        Route::get("/needs/{id}/note", Action::ReadNeeds, MenuEntry::Needs, handle::show_hand_over_note)
            .always_logged(AccessedDataKind::Need),
        Route::get("/look-up", Action::ReadPublic, MenuEntry::Needs, look_up::show_code_lookup_form),
        Route::post("/look-up", Action::ReadPublic, look_up::look_up_code).no_public_text(),
        Route::get("/s/{code}", Action::ReadPublic, MenuEntry::Needs, slip::show_need_receipt).marked(Mark::Slip),
        Route::get("/s/{code}/slip", Action::ReadPublic, MenuEntry::Needs, slip::print_need_receipt),
        Route::post("/s/{code}/pass", Action::RaiseNeed, slip::escalate_need_by_receipt_code).no_public_text(),
        Route::post("/s/{code}/danger", Action::RaiseNeed, slip::raise_danger)
            .no_public_text()
            .marked(Mark::TakesDangers),
        Route::post("/s/{code}/unpublish", Action::RaiseNeed, slip::withdraw_media_consent).no_public_text(),
        Route::post("/s/{code}/back", Action::RaiseNeed, comeback::submit_comeback).no_public_text(),
        Route::post("/s/{code}/private", Action::RaiseNeed, privacy::make_own_matter_private).no_public_text(),
        Route::get("/m/{number}/private", Action::Announce, MenuEntry::Matters, privacy::show_privacy_form),
        Route::post("/m/{number}/private", Action::Announce, privacy::make_matter_private_on_request)
            .way_back(WayBack::Final("way-back-private"))
            .no_public_text(),
        Route::post("/s/{code}/same", Action::RaiseNeed, slip::mark_need_as_same_matter).no_public_text(),
        Route::post("/s/{code}/withdraw", Action::RaiseNeed, slip::withdraw_need).no_public_text(),
    ]
}

/// The kinds of matter as form options, each with an example.
pub fn matter_kind_options(w: &Locale) -> Vec<(String, String)> {
    MatterKind::ALL
        .iter()
        .map(|kind| (kind.as_str().to_owned(), w.t(&format!("kind-example-{}", kind.as_str()))))
        .collect()
}

/// How a need arrived, for those who handle it.
fn name_channel(need: &civic::intake::need::Need, w: &app::Locale) -> String {
    if need.survey.is_some() { w.t("needs-via-survey") } else { w.enum_label(need.via) }
}

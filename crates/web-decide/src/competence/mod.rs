//! Determines which body may decide a matter: a questionnaire for the committee, the check at each step of a decision,
//! and the powers that the assembly has delegated.

mod authorisation;
mod check;
mod pages;
mod question;
mod view;

use civic::people::standing::Action;
use web::{MenuEntry, Route, Texts};

pub(crate) use check::{check_body_may_decide_agenda, record_authorisations_as_steps};
pub(crate) use question::{WaitingAgenda, ask_unanswered_matter, list_affair_options, parse_affair};
pub(crate) use view::{describe_steps_if_important, explain_whether_body_may_decide};

const COMPETENCE_TEXTS: Texts = Texts::public("reason document").in_templates("decide/competence/");

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/m/{number}/body", Action::ReadPublic, MenuEntry::Matters, pages::show_deciding_body_page),
        Route::post("/m/{number}/body", Action::PrepareTopic, pages::save_deciding_body_answers)
            .texts(COMPETENCE_TEXTS),
        Route::get(
            "/p/{code}/authorisations",
            Action::ReadPublic,
            MenuEntry::Meetings,
            authorisation::list_authorisations,
        ),
        Route::post("/p/{code}/authorisations", Action::Convene, authorisation::create_authorisation)
            .texts(COMPETENCE_TEXTS),
        Route::post("/authorisations/{id}/withdraw", Action::Convene, authorisation::withdraw_authorisation)
            .texts(COMPETENCE_TEXTS),
    ]
}

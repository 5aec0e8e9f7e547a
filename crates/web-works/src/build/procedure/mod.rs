//! A project's approval procedure: cost limit, appraisals, offers and contract. One public page shows them all, with
//! their forms.

mod forms;
mod labels;
mod load;
mod outlook;
mod page;

use civic::people::standing::{Action, StaffRole};
use web::{MenuEntry, Route, Texts, WayBack};

pub(super) use labels::{describe_step_states, format_project_splitting_warning};
pub(crate) use load::load_procurement_thresholds;
pub(super) use outlook::render_procedure_preview;

const PROCEDURE_TEXTS: Texts = Texts::public("reason opinion note struck_because fewer why chosen_by")
    .signed("bidder")
    .in_templates("build/procedure/");

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/projects/{id}/procedure", Action::ReadPublic, MenuEntry::Works, page::show_procedure)
            .with_page_caching(),
        Route::post("/projects/{id}/appraisal", Action::PlanProject, forms::request_appraisal).texts(PROCEDURE_TEXTS),
        Route::post("/projects/{id}/review", Action::ReviewProject, forms::answer_appraisal_request)
            .texts(PROCEDURE_TEXTS),
        Route::post("/projects/{id}/approve", Action::ApproveProject, forms::answer_appraisal_request)
            .texts(PROCEDURE_TEXTS),
        Route::post("/projects/{id}/tender/offer", Action::PlanProject, forms::add_tender_bid).texts(PROCEDURE_TEXTS),
        Route::post("/projects/{id}/tender/end", Action::PlanProject, forms::end_contract)
            .way_back(WayBack::SecondPost(StaffRole::Supervision))
            .texts(PROCEDURE_TEXTS),
        Route::post("/projects/{id}/tender/strike", Action::PlanProject, forms::cancel_tender_bid)
            .texts(PROCEDURE_TEXTS),
        Route::post("/projects/{id}/tender/fewer", Action::ReviewProject, forms::allow_fewer_bids)
            .texts(PROCEDURE_TEXTS),
        Route::post("/projects/{id}/tender/choose", Action::PlanProject, forms::choose_winning_bid)
            .texts(PROCEDURE_TEXTS),
        Route::post("/projects/{id}/tender/sign", Action::PlanProject, forms::record_contract)
            .way_back(WayBack::SecondPost(StaffRole::Supervision))
            .texts(PROCEDURE_TEXTS),
    ]
}

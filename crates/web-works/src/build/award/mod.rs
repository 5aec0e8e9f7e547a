//! Awards in place of subsidy (以奖代补): the amount and formula of each scheme in force, claims, and payments.
//! The program only calculates and records; it transfers no money.

mod apply;
mod bridge;
mod claim;
mod labels;
mod pages;
mod pay;
mod settle;
mod sources;
mod upkeep;

use civic::people::standing::Action;
use web::{MenuEntry, Route, Texts};

pub use settle::{describe_amount_to_raise, describe_award_changes};

const AWARD_TEXTS: Texts =
    Texts::public("account_name note reason because office voucher").in_templates("build/award/");
const UPKEEP_AWARD_TEXTS: Texts =
    Texts::public("reason").private("amount reference").in_templates("build/award/upkeep");

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/awards", Action::ReadPublic, MenuEntry::Awards, pages::list_award_schemes),
        Route::get("/projects/{id}/award", Action::ReadPublic, MenuEntry::Works, pages::show_project_awards),
        Route::get("/projects/{id}/award/claim", Action::ClaimAward, MenuEntry::Works, apply::show_claim_form),
        Route::post("/projects/{id}/award/claim", Action::ClaimAward, apply::create_claim).texts(AWARD_TEXTS),
        Route::get("/projects/{id}/bridge", Action::KeepCash, MenuEntry::Works, bridge::show_bridge_loan_form),
        Route::post("/projects/{id}/bridge", Action::KeepCash, bridge::create_bridge_loan).no_public_text(),
        Route::post("/projects/{id}/bridge/repay", Action::KeepCash, bridge::repay_bridge_loan).no_public_text(),
        Route::get("/claims/{id}", Action::ReadPublic, MenuEntry::Awards, claim::show_claim),
        Route::post("/claims/{id}/review", Action::ReviewAward, claim::endorse_claim_as_township).texts(AWARD_TEXTS),
        Route::post("/claims/{id}/approve", Action::DecideAward, claim::approve_claim).texts(AWARD_TEXTS),
        Route::post("/claims/{id}/refuse", Action::DecideAward, claim::refuse_claim).texts(AWARD_TEXTS),
        Route::post("/claims/{id}/settle", Action::DecideAward, settle::recalculate_award_claim).no_public_text(),
        Route::get("/claims/{id}/pay", Action::DecideAward, MenuEntry::Awards, pay::show_payment_form),
        Route::post("/claims/{id}/pay", Action::DecideAward, pay::record_payment).texts(AWARD_TEXTS),
        Route::post("/claims/{id}/confirm", Action::ConfirmAward, pay::confirm_payment).no_public_text(),
        Route::post("/claims/{id}/dispute", Action::ConfirmAward, pay::dispute_payment).texts(AWARD_TEXTS),
        Route::get("/f/{number}/award", Action::ReadPublic, MenuEntry::Facilities, upkeep::show_awards),
        Route::post("/f/{number}/award", Action::ClaimAward, upkeep::claim_award).no_public_text(),
        Route::get("/upkeep-awards/{id}", Action::ReadPublic, MenuEntry::Facilities, upkeep::show_award),
        Route::post("/upkeep-awards/{id}/decide", Action::DecideAward, upkeep::decide_award).texts(UPKEEP_AWARD_TEXTS),
        Route::post("/upkeep-awards/{id}/receive", Action::ClaimAward, upkeep::book_receipt).texts(UPKEEP_AWARD_TEXTS),
    ]
}

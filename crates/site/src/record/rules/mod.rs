//! The rules in force at a place today, and each pack of rules with its sources.

mod forms;
mod pages;
mod words;

use crate::frame::Route;
use civic::people::standing::Action;

pub use words::{DutyView, duties, fraction, rule_href, rule_name, rule_words, units};

/// The routes of the rules.
pub(super) fn routes() -> Vec<Route> {
    vec![
        Route::get("/rules", Action::ReadPublic, pages::list).kept(),
        Route::get("/rules/{pack}", Action::ReadPublic, pages::show).kept(),
        Route::post("/rules/{pack}", Action::ActivateRules, forms::activate),
        Route::post("/rules/{pack}/end", Action::ActivateRules, forms::end),
    ]
}

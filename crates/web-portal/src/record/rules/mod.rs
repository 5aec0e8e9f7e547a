//! Pages that show the rules in force at a place today, and each rule pack with its sources.

mod forms;
mod overlay;
mod pages;

use civic::people::standing::Action;
use web::{MenuEntry, Route, Texts};

pub(crate) use overlay::calendar::{MissingCalendarReminder, list_calendar_reminders};
pub(crate) use overlay::needs_deadline_setup;

const OVERLAY_TEXTS: Texts = Texts::public("scheme source").in_templates("record/overlay/");

pub(super) fn routes() -> Vec<Route> {
    vec![
        Route::get("/rules", Action::ReadPublic, MenuEntry::Rules, pages::list_rules).with_page_caching(),
        Route::get("/rules/{pack}", Action::ReadPublic, MenuEntry::Rules, pages::show_rule_pack).with_page_caching(),
        Route::post("/rules/{pack}", Action::ActivateRules, forms::activate_rule_pack).no_public_text(),
        Route::post("/rules/{pack}/end", Action::ActivateRules, forms::end_rule_pack_activation)
            .texts(Texts::public("reason").in_templates("record/pack")),
        Route::get("/overlays/clocks", Action::ActivateRules, MenuEntry::Places, overlay::show_deadlines_form),
        Route::post("/overlays/clocks", Action::ActivateRules, overlay::submit_deadlines_form).texts(OVERLAY_TEXTS),
        Route::get("/overlays/spending", Action::ActivateRules, MenuEntry::Places, overlay::show_spending_form),
        Route::post("/overlays/spending", Action::ActivateRules, overlay::submit_spending_form).texts(OVERLAY_TEXTS),
        Route::get("/overlays/levy", Action::ActivateRules, MenuEntry::Places, overlay::levy::show_levy_form),
        Route::post("/overlays/levy", Action::ActivateRules, overlay::levy::submit_levy_form).texts(OVERLAY_TEXTS),
        Route::get("/overlays/award", Action::ActivateRules, MenuEntry::Places, overlay::show_award_form),
        Route::post("/overlays/award", Action::ActivateRules, overlay::submit_award_form).texts(OVERLAY_TEXTS),
        Route::get("/overlays/thresholds", Action::ActivateRules, MenuEntry::Places, overlay::show_thresholds_form),
        Route::get("/overlays/coverage", Action::ActivateRules, MenuEntry::Places, overlay::show_coverage_form),
        Route::post("/overlays/thresholds", Action::ActivateRules, overlay::submit_thresholds_form)
            .texts(OVERLAY_TEXTS),
        Route::post("/overlays/coverage", Action::ActivateRules, overlay::submit_coverage_form).texts(OVERLAY_TEXTS),
        Route::get(
            "/overlays/calendar",
            Action::ActivateRules,
            MenuEntry::Places,
            overlay::calendar::show_calendar_form,
        ),
        Route::post("/overlays/calendar", Action::ActivateRules, overlay::calendar::submit_calendar_form)
            .texts(Texts::public("source").private("days_off workdays").in_templates("record/overlay/calendar")),
    ]
}

//! Terms: the time-limited accounts of an organisation. The staff who manage the organisation create, extend, hand over
//! and end them.

mod create;
mod page;
mod sheet;

use app::Locale;
use civic::people::standing::Action;
use civic::people::term::TermOfOffice;
use web::{MenuEntry, Route};

pub fn routes() -> Vec<Route> {
    vec![
        Route::get(
            "/organisations/{id}/terms",
            Action::KeepOrganisation,
            MenuEntry::Organisations,
            create::list_account_terms,
        ),
        Route::post("/organisations/{id}/terms", Action::KeepOrganisation, create::create_account_term)
            .no_public_text(),
        Route::get(
            "/organisations/accounts",
            Action::KeepOrganisation,
            MenuEntry::Organisations,
            sheet::show_sheet_form,
        ),
        Route::post("/organisations/accounts", Action::KeepOrganisation, sheet::give_accounts_and_print_slips)
            .no_public_text(),
        Route::get("/terms/{id}", Action::KeepOrganisation, MenuEntry::Organisations, page::show_account_term),
        Route::post("/terms/{id}/link", Action::KeepOrganisation, page::issue_password_link).no_public_text(),
        Route::post("/terms/{id}/until", Action::KeepOrganisation, page::update_term_end_date).no_public_text(),
        Route::post("/terms/{id}/hand-over", Action::KeepOrganisation, page::hand_over_account_term).no_public_text(),
        Route::post("/terms/{id}/end", Action::KeepOrganisation, page::end_account_term).no_public_text(),
    ]
}

pub fn format_term_period(term: &TermOfOffice, w: &Locale) -> String {
    if term.until < term.from {
        return w.t("term-no-day");
    }
    w.t2("data-from-until", "from", w.format_full_day(&term.from), "until", w.format_full_day(&term.until))
}

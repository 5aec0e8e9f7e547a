//! Spreadsheet exports and imports of the cash book (docs/formats/cash-files.md).

pub(super) mod bills;
mod compare;
mod drafts;
pub(super) mod journal;
mod journal_import;
mod levies;
mod pages;
pub(super) mod params;
mod report;
mod sheets;
mod tables;

use app::{Locale, Result};
use axum::response::Response;
use civic::cash::day_price::WorkdayPrice;
use civic::id::CashbookId;
use civic::people::standing::Action;
use web::parts::import_upload::ImportPageConfig;
use web::{FormState, MenuEntry, RequestContext, Route, Texts};

pub use journal::write_journal_csv;

pub(super) fn routes() -> Vec<Route> {
    vec![
        Route::get("/cashbooks/{id}/files", Action::ReadCash, MenuEntry::Cash, pages::show_or_download_exports),
        Route::get("/cashbooks/{id}/compare/{table}", Action::ReadCash, MenuEntry::Cash, pages::show_compare_form),
        Route::post("/cashbooks/{id}/compare/{table}", Action::ReadCash, pages::compare_upload)
            .no_public_text()
            .with_table_upload(),
        Route::get("/cashbooks/{id}/import", Action::KeepCash, MenuEntry::Cash, journal_import::show_import_form),
        Route::post("/cashbooks/{id}/import", Action::KeepCash, journal_import::submit_import)
            .texts(Texts::public("words-#").private("table"))
            .with_table_upload(),
        Route::get("/cashbooks/{id}/voucher-numbers", Action::TakeBill, MenuEntry::Bills, bills::show_import_form),
        Route::post("/cashbooks/{id}/voucher-numbers", Action::TakeBill, bills::submit_import)
            .no_public_text()
            .with_table_upload(),
        Route::get("/cash-reports", Action::ReadCash, MenuEntry::Cash, report::show_or_download_reports),
    ]
}

/// URL of the page with a book's files.
pub fn export_files_url(book: CashbookId) -> String {
    format!("{}/files", app::cash::names::cashbook_href(book))
}

/// Returns the sentence that tells a file's reader at which price per day labour was valued.
fn describe_workday_price(price: Option<&WorkdayPrice>, w: &Locale) -> String {
    match price {
        Some(one) => w.t2("export-priced", "price", w.format_money(&one.price), "document", &one.document),
        None => w.t("export-unpriced"),
    }
}

/// Returns an import's response, or shows its form again with the errors. An error may name a field of the single-entry
/// form, which this form lacks.
pub(crate) fn respond_or_show_errors(
    answer: Result<Response>,
    entrance: ImportPageConfig<'_>,
    ctx: &RequestContext,
    form: FormState,
) -> Result<Response> {
    let mut refused = form.clone();
    match refused.catch_refusal_as_field_error(answer, "table", ctx)? {
        Some(done) => Ok(done),
        None => {
            entrance.show_errors(ctx, form, refused.errors().iter().map(|(_, sentence)| sentence.clone()).collect())
        }
    }
}

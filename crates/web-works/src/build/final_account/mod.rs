//! Final accounts: written by the committee from the books, checked by the supervision committee, and posted publicly.

mod export;
mod forms;
mod import;
mod pages;
mod rest;

use civic::people::standing::Action;
use web::{MenuEntry, Route, Texts};

pub use pages::income_label;

const FINAL_ACCOUNT_TEXTS: Texts = Texts::public("rest_use givers note opinion quantity-# voucher-#")
    .private("reference")
    .in_templates("build/final_account/");

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/projects/{id}/account", Action::ReadPublic, MenuEntry::Works, pages::list_final_accounts),
        Route::get("/projects/{id}/account/new", Action::KeepAccount, MenuEntry::Works, forms::show_final_account_form),
        Route::post("/projects/{id}/account/new", Action::KeepAccount, forms::create_final_account)
            .texts(FINAL_ACCOUNT_TEXTS),
        Route::get("/projects/{id}/account/import", Action::KeepAccount, MenuEntry::Works, import::show_import_form),
        Route::post("/projects/{id}/account/import", Action::KeepAccount, import::preview_import)
            .no_public_text()
            .with_table_upload(),
        Route::get("/projects/{id}/rest", Action::KeepCash, MenuEntry::Works, rest::show_rest),
        Route::post("/projects/{id}/rest", Action::KeepCash, rest::return_rest).texts(FINAL_ACCOUNT_TEXTS),
        Route::get("/final-accounts/{id}/print", Action::ReadPublic, MenuEntry::Works, pages::print_final_account),
        Route::post("/final-accounts/{id}/check", Action::CheckAccount, forms::approve_final_account)
            .texts(FINAL_ACCOUNT_TEXTS),
        Route::post("/final-accounts/{id}/refuse", Action::CheckAccount, forms::reject_final_account)
            .texts(FINAL_ACCOUNT_TEXTS),
    ]
}

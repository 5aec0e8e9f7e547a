//! Contributions to projects: pledged online or on paper, recorded on arrival, confirmed by a second person, and
//! published in three ledgers.

mod book;
mod confirm;
mod export;
mod form;
mod give_back;
mod import;
pub(crate) mod labels;
mod manage;
mod mine;
mod pledge;
mod statement;

use civic::people::opening::AccessedDataKind;
use civic::people::standing::{Action, StaffRole};
use civic::record::EntityKind;
use web::{MenuEntry, Route, StoredText, Texts, WayBack};

pub use import::list_all_entries;
pub use labels::describe_contribution;
pub use labels::{describe_contributed_item, format_amount};
pub use mine::build_own_contribution_items;

const CONTRIBUTION_TEXTS: Texts = Texts::public("task item quantity")
    .signed("giver")
    .private("days paper conditions receipt account_name reason")
    .in_templates("build/contribution/");
const IMPORT_TEXTS: Texts = Texts::public("task-# item-# quantity-#")
    .signed("giver-#")
    .private("table account_name")
    .in_templates("build/import/");

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/projects/{id}/book", Action::ReadPublic, MenuEntry::Works, book::show_contribution_book)
            .with_page_caching(),
        Route::get("/projects/{id}/pledge", Action::Contribute, MenuEntry::Works, pledge::show_pledge_form),
        Route::post("/projects/{id}/pledge", Action::Contribute, pledge::create_pledge).no_public_text(),
        Route::get("/projects/{id}/pledge/print", Action::ReadPublic, MenuEntry::Works, pledge::print_pledge_sheet),
        Route::get("/projects/{id}/gifts", Action::KeepBook, MenuEntry::Works, manage::list_pending_contributions)
            .always_logged(AccessedDataKind::Contribution),
        Route::post("/projects/{id}/gifts/confirm", Action::ConfirmContribution, confirm::confirm_ticked_gifts)
            .way_back(WayBack::SecondPost(StaffRole::Township))
            .texts(Texts::stored(StoredText::Draft(EntityKind::Contribution)).signed("giver_name")),
        Route::get("/projects/{id}/gifts/new", Action::KeepBook, MenuEntry::Works, manage::show_entry_form),
        Route::post("/projects/{id}/gifts/new", Action::KeepBook, manage::create_contribution)
            .way_back(WayBack::SecondPost(StaffRole::Supervision))
            .texts(CONTRIBUTION_TEXTS),
        Route::get("/projects/{id}/gifts/import", Action::KeepBook, MenuEntry::Works, import::show_import_form)
            .always_logged(AccessedDataKind::Contribution),
        Route::post("/projects/{id}/gifts/import", Action::KeepBook, import::submit_import)
            .way_back(WayBack::SecondPost(StaffRole::Supervision))
            .texts(IMPORT_TEXTS)
            .with_table_upload(),
        Route::get("/projects/{id}/statement", Action::KeepBook, MenuEntry::Works, statement::show_bank_statement_form),
        Route::post("/projects/{id}/statement", Action::KeepBook, statement::reconcile_bank_statement)
            .way_back(WayBack::Final("way-back-own"))
            .no_public_text()
            .with_table_upload(),
        Route::get("/gifts/{id}", Action::KeepBook, MenuEntry::Works, manage::show_contribution)
            .always_logged(AccessedDataKind::Contribution),
        Route::post("/gifts/{id}/receive", Action::KeepBook, manage::record_pledge_delivery)
            .way_back(WayBack::SecondPost(StaffRole::Supervision))
            .no_public_text(),
        Route::post("/gifts/{id}/confirm", Action::ConfirmContribution, confirm::confirm_contribution)
            .way_back(WayBack::SecondPost(StaffRole::Township))
            .texts(Texts::stored(StoredText::Draft(EntityKind::Contribution)).signed("giver_name")),
        Route::post("/gifts/{id}/strike", Action::KeepBook, manage::cancel_contribution).no_public_text(),
        Route::post("/gifts/{id}/return", Action::KeepBook, give_back::return_contribution).no_public_text(),
        Route::post("/gifts/{id}/unname", Action::KeepBook, manage::hide_giver_name)
            .way_back(WayBack::Final("way-back-unname"))
            .no_public_text(),
        Route::get("/mine/gifts", Action::OwnThings, MenuEntry::Mine, mine::list_own_contributions),
        Route::post("/mine/gifts/{id}/take-back", Action::OwnThings, mine::withdraw_own_pledge).no_public_text(),
        Route::post("/mine/gifts/{id}/name", Action::OwnThings, mine::set_name_visibility).no_public_text(),
    ]
}

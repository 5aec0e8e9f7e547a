//! The pages for bills: creating one with its attachments, signing, paying, and handing it to the township's accounting
//! agency.

mod bundle;
mod detail;
mod job_check;
mod labels;
mod list;
pub(crate) mod page;
mod queue;
mod slips;
mod steps;
pub(crate) mod write;

use civic::cash::bill::BillSubjectKind;
use civic::people::opening::AccessedDataKind;
use civic::people::standing::Action;
use uuid::Uuid;
use web::{MenuEntry, Route, Texts};

const BILL_TEXTS: Texts = Texts::public("purpose")
    .signed("payee witness")
    .private("payees second_amount person amount whole receipt minutes reference voucher reason")
    .in_templates("cash/bill/");

pub(super) fn routes() -> Vec<Route> {
    vec![
        Route::get("/cashbooks/{id}/bills", Action::ReadPublic, MenuEntry::Bills, list::list_bills),
        Route::get("/cashbooks/{id}/bills/new", Action::WriteBill, MenuEntry::Bills, write::show_new_bill_form),
        Route::post("/cashbooks/{id}/bills/new", Action::WriteBill, write::create_bill)
            .texts(BILL_TEXTS)
            .with_file_uploads(),
        Route::get("/cashbooks/{id}/bundles", Action::ReadBill, MenuEntry::Bills, bundle::list_bundles),
        Route::post("/cashbooks/{id}/bundles", Action::KeepCash, bundle::create_handover_batch).no_public_text(),
        Route::post("/cashbooks/{id}/take", Action::TakeBill, bundle::take_in_bills).no_public_text(),
        Route::get("/cashbooks/{id}/bundles/{n}", Action::ReadBill, MenuEntry::Bills, bundle::print_handover_batch),
        Route::get("/m/{number}/check", Action::CheckAccount, MenuEntry::Bills, job_check::show_job_checks),
        Route::get("/bills/{id}", Action::ReadPublic, MenuEntry::Bills, page::show_bill),
        Route::get("/bills/{id}/paper/{n}", Action::ReadBill, MenuEntry::Bills, page::download_attachment)
            .always_logged(AccessedDataKind::Papers),
        Route::get("/bills/{id}/correct", Action::WriteBill, MenuEntry::Bills, write::show_rewrite_form),
        Route::post("/bills/{id}/correct", Action::WriteBill, write::rewrite_bill)
            .texts(BILL_TEXTS)
            .with_file_uploads(),
        Route::post("/bills/{id}/witness", Action::WitnessBill, steps::sign_as_witness).no_public_text(),
        Route::post("/bills/{id}/check", Action::CheckBill, steps::sign_as_checker).no_public_text(),
        Route::post("/bills/{id}/agreed", Action::ApproveBill, steps::record_reviewer_agreements).no_public_text(),
        Route::post("/bills/{id}/resolution", Action::ApproveBill, steps::link_resolution).no_public_text(),
        Route::post("/bills/{id}/approve", Action::ApproveBill, steps::sign_as_approver).no_public_text(),
        Route::post("/bills/{id}/bank", Action::KeepCash, steps::record_bank_check).no_public_text(),
        Route::post("/bills/{id}/pay", Action::KeepCash, steps::pay_bill).no_public_text(),
        Route::post("/bills/{id}/take-back", Action::KeepCash, steps::reverse_payment).no_public_text(),
        Route::post("/bills/{id}/withdraw", Action::WriteBill, steps::withdraw_bill).no_public_text(),
        Route::post("/bills/{id}/answer", Action::WriteBill, steps::answer_query).no_public_text().with_file_uploads(),
        Route::post("/bills/{id}/take", Action::TakeBill, steps::record_accounting_agency_decision).no_public_text(),
        Route::get("/bills/{id}/slips", Action::KeepCash, MenuEntry::Bills, slips::print_slips)
            .always_logged(AccessedDataKind::Papers),
        Route::post("/bills/{id}/settle", Action::SettleDispute, steps::settle_doubt).no_public_text(),
    ]
}

/// URL of the job or work order that a bill pays for.
fn job_or_work_order_url(kind: BillSubjectKind, id: Uuid) -> String {
    match kind {
        BillSubjectKind::Distribution => format!("/distributions/{id}"),
        BillSubjectKind::Job => format!("/doorstep/{id}"),
        BillSubjectKind::Refund => format!("/projects/{id}"),
        BillSubjectKind::GiftReturn => format!("/gifts/{id}"),
        BillSubjectKind::WorkOrder => format!("/work-orders/{id}"),
    }
}

//! The pages for bills: creating one with its attachments, signing, paying, and handing it to the township's accounting
//! agency.

mod bundle;
mod detail;
mod job_check;
mod labels;
mod list;
pub(crate) mod page;
mod queue;
mod steps;
pub(crate) mod write;

use civic::cash::bill::BillSubjectKind;
use civic::people::standing::Action;
use uuid::Uuid;
use web::{MenuEntry, Route};

pub(super) fn routes() -> Vec<Route> {
    vec![
        Route::get("/cashbooks/{id}/bills", Action::ReadPublic, MenuEntry::Bills, list::list_bills),
        Route::get("/cashbooks/{id}/bills/new", Action::WriteBill, MenuEntry::Bills, write::show_new_bill_form),
        Route::post("/cashbooks/{id}/bills/new", Action::WriteBill, write::create_bill).with_file_uploads(),
        Route::get("/cashbooks/{id}/bundles", Action::ReadBill, MenuEntry::Bills, bundle::list_bundles),
        Route::post("/cashbooks/{id}/bundles", Action::KeepCash, bundle::create_handover_batch),
        Route::get("/cashbooks/{id}/bundles/{n}", Action::ReadBill, MenuEntry::Bills, bundle::print_handover_batch),
        Route::get("/m/{number}/check", Action::CheckAccount, MenuEntry::Bills, job_check::show_job_checks),
        Route::get("/bills/{id}", Action::ReadPublic, MenuEntry::Bills, page::show_bill),
        Route::get("/bills/{id}/paper/{n}", Action::ReadBill, MenuEntry::Bills, page::download_attachment),
        Route::get("/bills/{id}/correct", Action::WriteBill, MenuEntry::Bills, write::show_rewrite_form),
        Route::post("/bills/{id}/correct", Action::WriteBill, write::rewrite_bill).with_file_uploads(),
        Route::post("/bills/{id}/witness", Action::WitnessBill, steps::sign_as_witness),
        Route::post("/bills/{id}/check", Action::CheckBill, steps::sign_as_checker),
        Route::post("/bills/{id}/agreed", Action::ApproveBill, steps::record_reviewer_agreements),
        Route::post("/bills/{id}/resolution", Action::ApproveBill, steps::link_resolution),
        Route::post("/bills/{id}/approve", Action::ApproveBill, steps::sign_as_approver),
        Route::post("/bills/{id}/bank", Action::KeepCash, steps::record_bank_check),
        Route::post("/bills/{id}/pay", Action::KeepCash, steps::pay_bill),
        Route::post("/bills/{id}/take-back", Action::KeepCash, steps::reverse_payment),
        Route::post("/bills/{id}/withdraw", Action::WriteBill, steps::withdraw_bill),
        Route::post("/bills/{id}/answer", Action::WriteBill, steps::answer_query).with_file_uploads(),
        Route::post("/bills/{id}/take", Action::TakeBill, steps::record_accounting_agency_decision),
    ]
}

/// URL of the job or work order that a bill pays for.
fn job_or_work_order_url(kind: BillSubjectKind, id: Uuid) -> String {
    match kind {
        BillSubjectKind::Distribution => format!("/distributions/{id}"),
        BillSubjectKind::Job => format!("/doorstep/{id}"),

        BillSubjectKind::WorkOrder => format!("/work-orders/{id}"),
    }
}

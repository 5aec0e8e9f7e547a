//! Bills: their rows, their lists, and the steps that write a bill together with the cash book.

mod copied;
mod ground;
mod limits;
mod lists;
mod outside;
mod refiling;
mod refund;
mod steps;
mod subject;
mod tell;

pub use copied::{
    CopiedPayment, book_copied_bill, deduct_red_ink, draft_copied_bill, give_way_to_copy, list_breaches_in_month,
    may_be_paid_as_signed, note_agency_booking, pay_from_agency_line,
};
pub use ground::{
    BillChargeTarget, BillReviewRequirements, judge_cover, list_citable_resolutions, load_bill_form_choices,
    load_new_bill_context, load_requirements, load_signer,
};
pub use lists::{
    HandoverBatchSummary, count_unpaid, list_by_facility, list_by_handover_batch, list_by_ids,
    list_by_job_or_work_order, list_by_project, list_by_state, list_by_works, list_handover_batches, list_latest,
    list_numbers_with_same_reference, list_page, list_paid_before_approval, sum_paid_by_budget_line,
};
pub(crate) use outside::follow_job;
pub use outside::refer_unseen_consent;
pub use refiling::{book_refiled_bill, draft_refiled_bill, list_payments};
pub use refund::{RefundDraft, find_unpaid_refund, insert_refund_bill, list_unpaid_refunds};
pub use steps::{
    BillStepResult, answer_returned_bill, decline_to_sign, hand_bills_to_accounting_agency, insert_new_bill,
    insert_payout_bill, pay, reverse_payment, rewrite_unapproved_bill, sign_bill, withdraw,
};
pub use tell::{claim_phones_to_notify, set_notifications_enabled, wants_notifications};

use crate::entity::{self, Entity, entity_table};
use crate::{FromRow, Result, RowReader, Tx, UnitOfWork, args, sql};
use civic::cash::bill::{
    Bill, BillAttachment, BillHistoryEntry, BillInvoiceDetails, BillPayment, BillSubjectKind, Signature,
    format_refund_lines, parse_refund_lines,
};
use civic::id::{BillId, DoorstepId};
use civic::record::AuditVerb;
use civic::time::Timestamp;
use civic::token::StrEnum;

entity_table! {
    Bill in "bill", |row, one| {
        id: fixed,
        cashbook: fixed "cashbook_id",
        place: fixed "place_id",
        number: fixed,
        matter: mutable "matter_id",
        project: mutable "project_id",
        facility: mutable "facility_id",
        subject: {
            subject_kind: mutable as token_or_none = one.subject.map(|(kind, _)| kind.as_str()),
            subject_id: mutable = one.subject.map(|(_, id)| id),
        } => subject_kind.zip(subject_id),
        way: mutable as token,
        says: {
            purpose: mutable = one.says.purpose.as_str(),
            payee: mutable = one.says.payee.as_str(),
            personal: mutable = one.says.personal,
            amount: mutable "amount_fen" = one.says.amount,
            whole: mutable "whole_fen" = one.says.whole,
            dated: mutable "dated_on" = one.says.dated,
            receipt: mutable = one.says.receipt.as_deref(),
            purse: mutable "purse_id" = one.says.purse,
            item: mutable as token = one.says.item.as_str(),
            line: mutable = one.says.line.as_deref(),
            payees: mutable = one.says.payees.as_str(),
        } => BillInvoiceDetails { purpose, payee, payees, personal, amount, whole, dated, receipt, purse, item, line },
        resolution: mutable "resolution_id",
        order: mutable "sign_order" as token,
        rule: mutable as rule_or_none,
        together: mutable "together_fen",
        handler: {
            account: mutable "handler_id" = one.handler.account,
            name: mutable "handler" = one.handler.name.as_str(),
            on: mutable "handled_on" = one.handler.on,
        } => Signature { account, name, on },
        witness: {
            account: mutable "witness_id" = one.witness.as_ref().and_then(|one| one.account),
            name: mutable "witness" -> Option<String> = one.witness.as_ref().map(|one| &one.name),
            on: mutable "witnessed_on" = one.witness.as_ref().map(|one| one.on),
        } => name.zip(on).map(|(name, on)| Signature { account, name, on }),
        checker: {
            account: mutable "checker_id" = one.checker.as_ref().and_then(|one| one.account),
            name: mutable "checker" -> Option<String> = one.checker.as_ref().map(|one| &one.name),
            on: mutable "checked_on" = one.checker.as_ref().map(|one| one.on),
        } => name.zip(on).map(|(name, on)| Signature { account, name, on }),
        approver: {
            account: mutable "approver_id" = one.approver.as_ref().and_then(|one| one.account),
            name: mutable "approver" -> Option<String> = one.approver.as_ref().map(|one| &one.name),
            on: mutable "approved_on" = one.approver.as_ref().map(|one| one.on),
        } => name.zip(on).map(|(name, on)| Signature { account, name, on }),
        hold: mutable "hold_id",
        paid: {
            amount: mutable "paid_fen" = one.paid.as_ref().map(|paid| paid.amount),
            on: mutable "paid_on" = one.paid.as_ref().map(|paid| paid.on),
            till: mutable "till_id" = one.paid.as_ref().map(|paid| paid.till),
            reference: mutable = one.paid.as_ref().and_then(|paid| paid.reference.as_deref()),
            movement: mutable "movement_id" = one.paid.as_ref().map(|paid| paid.movement),
        } => match (amount, on, till, movement) {
            (Some(amount), Some(on), Some(till), Some(movement)) => {
                Some(BillPayment { amount, on, till, reference, movement })
            }
            _ => None,
        },
        bundle: mutable,
        voucher: mutable,
        state: mutable as token,
        moved_on: mutable,
        created_at: fixed,
        version: fixed,
        refunds: {
            refunds: fixed -> String = format_refund_lines(&one.refunds),
        } => parse_refund_lines(&refunds).ok_or_else(|| row.corrupt_error())?,
        papers: {} => Vec::new(),
        notes: {} => Vec::new(),
    }
}

impl FromRow for BillAttachment {
    const TABLE: &'static str = "bill_paper";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self { file: row.get()?, digest: row.get_byte_array()? })
    }
}

impl FromRow for BillHistoryEntry {
    const TABLE: &'static str = "bill_note";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self {
            kind: row.get_enum()?,
            body: row.get_enum_or_none()?,
            on: row.get()?,
            role: row.get_enum()?,
            words: row.get()?,
        })
    }
}

impl Entity for Bill {
    type Id = BillId;
    const BESIDE: &'static [&'static str] = &["payee_key", "receipt_key"];
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);

    fn put(&self, tx: &mut Tx<'_>, _: Timestamp) -> Result<()> {
        entity::insert(tx, self, args![self.says.payee_fingerprint(), self.says.receipt_fingerprint(self.place)])?;
        insert_attachments_and_notes(tx, self)
    }

    fn change(&self, tx: &mut Tx<'_>, _: Timestamp) -> Result<()> {
        entity::update(tx, self)?;
        tx.execute_one(
            sql!("UPDATE bill SET payee_key = $3, receipt_key = $4 WHERE county_id = $1 AND id = $2"),
            args![self.id, self.says.payee_fingerprint(), self.says.receipt_fingerprint(self.place)],
        )?;
        tx.execute(sql!("DELETE FROM bill_paper WHERE county_id = $1 AND bill_id = $2"), args![self.id])?;
        insert_attachments_and_notes(tx, self)
    }

    fn cascade(&self, uow: &mut UnitOfWork<'_, '_>, verb: AuditVerb) -> Result<()> {
        if let Some((BillSubjectKind::Job, job)) = self.subject {
            crate::wait::refresh_pending_tasks(uow.tx, DoorstepId::from(job))?;
        }
        if let Some((BillSubjectKind::Refund, project)) = self.subject {
            super::rest::refresh_wind_up_by_id(uow.tx, project.into())?;
        }

        self.project
            .filter(|_| self.approver.is_some())
            .map_or(Ok(()), |id| crate::build::procedure::refresh_waits(uow.tx, id))?;

        if let Some(project) = self.project.map(|id| uow.get(id)).transpose()? {
            super::rest::refresh_wind_up(uow.tx, &project)?;
            crate::build::project::refresh_ruling_task(uow.tx, &project)?;
        }

        // The last payment completes a small project's final account.
        uow.stale_stages.extend(self.matter.filter(|_| self.project.is_some() && verb == AuditVerb::Close));
        Ok(())
    }

    fn load_children(self, tx: &mut Tx<'_>) -> Result<Self> {
        let papers = list_attachments(tx, self.id)?.into_iter().map(|row| row.0).collect();
        let notes = tx.fetch_all(
            sql!(
                "SELECT kind, body, noted_on, post, words FROM bill_note WHERE county_id = $1 AND bill_id = $2
                 ORDER BY position LIMIT 200"
            ),
            args![self.id],
        )?;
        Ok(Self { papers, notes, ..self })
    }
}

/// Lists a bill's attachments, each with its media type.
pub fn list_attachments(
    tx: &mut Tx<'_>,
    bill: BillId,
) -> Result<Vec<crate::RowWithExtraColumn<BillAttachment, String>>> {
    tx.fetch_all(
        sql!(
            "SELECT p.file_id, f.digest, f.media_type FROM bill_paper p JOIN file f ON f.county_id = $1 AND f.id = p.file_id
             WHERE p.county_id = $1 AND p.bill_id = $2 ORDER BY p.position LIMIT 50"
        ),
        args![bill],
    )
}

/// Writes all of a bill's attachments, and its new notes.
fn insert_attachments_and_notes(tx: &mut Tx<'_>, bill: &Bill) -> Result<()> {
    for (position, paper) in (1_i64..).zip(&bill.papers) {
        tx.execute_one(
            sql!("INSERT INTO bill_paper (county_id, bill_id, position, file_id) VALUES ($1, $2, $3, $4)"),
            args![bill.id, position, paper.file],
        )?;
    }
    let kept =
        tx.fetch_number(sql!("SELECT COUNT(*) FROM bill_note WHERE county_id = $1 AND bill_id = $2"), args![bill.id])?;
    for (position, note) in (1_i64..).zip(&bill.notes).filter(|(position, _)| *position > kept) {
        let (kind, body) = (note.kind.as_str(), note.body.map(StrEnum::as_str));
        tx.execute_one(
            sql!(
                "INSERT INTO bill_note (county_id, bill_id, position, kind, body, noted_on, post, words)
                 VALUES ($1, $2, $3, $4, $5, $6, $7, $8)"
            ),
            args![bill.id, position, kind, body, note.on, note.role.as_str(), note.words.as_deref()],
        )?;
    }
    Ok(())
}

//! The steps of a bill's workflow that read other rows or move money. Each acts as the user recorded in the
//! `UnitOfWork`.

use super::ground::{
    BillChargeTarget, load_new_bill_context, load_requirements, load_rule_for_bill, load_rule_in_force, load_signer,
};
use super::{lists, outside};
use crate::cash::{self, balance, hold};
use crate::{Error, Result, Tx, UnitOfWork, args, files, sql};
use civic::cash::CashRefusal;
use civic::cash::bill::{
    self as law, Bill, BillAttachment, BillForm, BillPaymentForm, BillRefusal, BillState, NewBillContext,
    PossibleDuplicateBills, Signer, SignerRole,
};
use civic::cash::movement::{AccountFundPair, MovementCause, MovementCauseKind, MovementDraft, Voucher};
use civic::cash::till::CashOrBankKind;
use civic::id::{BillId, CashbookId, FileId, PlaceId};
use civic::money::Fen;
use civic::people::standing::StaffRole;
use civic::record::AuditVerb;
use civic::rules::Rules;
use civic::time::Day;

/// The result of a step that the rules may refuse. After a refusal the caller must roll back its transaction.
pub type BillStepResult<T> = Result<std::result::Result<T, Vec<BillRefusal>>>;

/// Unwraps the value, or returns from the step with the refusal. With `all`, the error is a list of refusals.
macro_rules! allowed {
    (all $result:expr) => {
        match $result {
            Ok(value) => value,
            Err(refusals) => return Ok(Err(refusals)),
        }
    };
    ($result:expr) => {
        allowed!(all $result.map_err(|refusal| vec![BillRefusal::from(refusal)]))
    };
}
pub(super) use allowed;

fn load_acting_signer(uow: &mut UnitOfWork<'_, '_>, village: PlaceId) -> Result<Signer> {
    load_signer(uow.tx, uow.actor.account.ok_or(Error::Missing)?, village, uow.today)
}

fn actor_role_and_day(uow: &UnitOfWork<'_, '_>) -> Result<(StaffRole, Day)> {
    Ok((uow.actor.role.ok_or(Error::Missing)?, uow.today))
}

/// Appends the new files to the attachments in `kept`. A new file that duplicates one of them is deleted.
fn merge_attachments(tx: &mut Tx<'_>, kept: &[BillAttachment], new: &[FileId]) -> Result<Vec<BillAttachment>> {
    let mut papers = kept.to_vec();
    for file in new.iter().copied() {
        let digest = files::get(tx, file)?.digest;
        if papers.iter().any(|one| one.digest == digest) {
            files::delete(tx, file)?;
        } else {
            papers.push(BillAttachment { file, digest });
        }
    }
    Ok(papers)
}

fn build_bill(
    uow: &mut UnitOfWork<'_, '_>,
    (rules, ground): (&Rules, &NewBillContext),
    (form, papers): (&BillForm, Vec<BillAttachment>),
    (id, number): (BillId, i64),
) -> BillStepResult<Bill> {
    let says = allowed!(all form.validate(ground, uow.today));
    allowed!(uow.get(says.purse)?.earmark.kind().check_takes_category(says.category_for_earmark()));
    let twins = lists::load_possible_duplicates(uow.tx, ground.place, &says, &papers)?;
    let order = load_rule_in_force(uow.tx, rules, ground.place, uow.today)?.0.order;
    let handler = load_acting_signer(uow, ground.place)?;
    let stamp = (id, number, uow.now, uow.today);
    let bill = allowed!(all law::create_bill((form, says, papers), (ground, &twins, order), &handler, stamp));
    // Nobody should collect signatures for a bill that no approver can pass.
    let limits = super::limits::load_spending_limits(uow.tx, rules, &bill, uow.today)?;
    let bill = bill.mark_if_late(&limits, actor_role_and_day(uow)?);
    let bill = outside::inherit_from_withdrawn_twins(uow, bill)?;
    let bill = outside::refer_if_nobody_is_left(uow, bill)?;

    match bill.check_spending_limits(&limits, StaffRole::Township) {
        Err(refusal)
            if bill.is_unplanned_works()
                || matches!(
                    refusal,
                    BillRefusal::NeedsProject { .. }
                        | BillRefusal::ReservedForContractor { .. }
                        | BillRefusal::AboveSettled { .. }
                ) =>
        {
            Ok(Err(vec![refusal]))
        }
        _ => Ok(Ok(bill.refer_if_past_threshold(&limits, actor_role_and_day(uow)?))),
    }
}

/// Creates a bill. The file rows of `papers` must already exist.
pub fn insert_new_bill(
    uow: &mut UnitOfWork<'_, '_>,
    rules: &Rules,
    book: CashbookId,
    about: BillChargeTarget,
    form: &BillForm,
    papers: &[FileId],
) -> BillStepResult<Bill> {
    allowed!(uow.get(book)?.check_takes_bill_of(form.day.unwrap_or(uow.today), uow.today));

    let (ground, papers) = (load_new_bill_context(uow.tx, book, about)?, merge_attachments(uow.tx, &[], papers)?);
    let last = get_last_number(uow.tx, book)?;
    let id = uow.new_id();
    let bill = allowed!(all build_bill(uow, (rules, &ground), (form, papers), (id, last.saturating_add(1)))?);
    uow.insert(&bill, AuditVerb::Create)?;
    Ok(Ok(bill))
}

pub(super) fn get_last_number(tx: &mut Tx<'_>, book: CashbookId) -> Result<i64> {
    let last = tx.fetch_number(
        sql!("SELECT number FROM bill WHERE county_id = $1 AND cashbook_id = $2 ORDER BY number DESC LIMIT 1"),
        args![book],
    )?;

    Ok(last.max(crate::step::struck::get_last_bill_number(tx, book)?))
}

/// Writes the one bill of a distribution, with the acting user as its handler.
pub fn insert_payout_bill(
    uow: &mut UnitOfWork<'_, '_>,
    rules: &Rules,
    one: &accounting::sharing::distribution::Distribution,
    (purpose, payee): (String, String),
) -> BillStepResult<Bill> {
    let ground = NewBillContext {
        matter: Some(one.matter),
        resolution: one.resolution,
        subject: Some((law::BillSubjectKind::Distribution, one.id.uuid())),
        ..load_new_bill_context(uow.tx, one.cashbook, BillChargeTarget::Book)?
    };
    let says = law::BillInvoiceDetails {
        purpose,
        payee,
        personal: false,
        amount: one.sum_lines(|_| true),
        whole: None,
        dated: uow.today,
        receipt: None,
        purse: cash::purse::get_or_create_fund(uow, one.cashbook, civic::cash::purse::FundPurpose::Distribution)?.id,
        item: civic::cash::movement::CashCategory::Dividend,
        line: None,
        payees: String::new(),
    };
    insert_listed_bill(uow, rules, &ground, says, Vec::new())
}

/// Writes a bill whose list the program has made.
pub(super) fn insert_listed_bill(
    uow: &mut UnitOfWork<'_, '_>,
    rules: &Rules,
    ground: &NewBillContext,
    says: law::BillInvoiceDetails,
    refunds: Vec<law::RefundLine>,
) -> BillStepResult<Bill> {
    let order = load_rule_in_force(uow.tx, rules, ground.place, uow.today)?.0.order;
    let handler = load_acting_signer(uow, ground.place)?;
    let stamp = (uow.new_id(), get_last_number(uow.tx, ground.cashbook)? + 1, uow.now, uow.today);

    let made = law::create_bill(
        (&BillForm::default(), says, Vec::new()),
        (ground, &PossibleDuplicateBills::default(), order),
        &handler,
        stamp,
    );
    let bill = Bill { refunds, ..allowed!(all made) };

    uow.insert(&bill, AuditVerb::Create)?;
    Ok(Ok(bill))
}

/// Rewrites an unapproved bill, removing the attachments in `struck` and adding `papers`.
pub fn rewrite_unapproved_bill(
    uow: &mut UnitOfWork<'_, '_>,
    rules: &Rules,
    id: BillId,
    form: &BillForm,
    (struck, papers): (&[FileId], &[FileId]),
) -> BillStepResult<Bill> {
    let old = uow.get(id)?;
    let mut ground = load_new_bill_context(uow.tx, old.cashbook, BillChargeTarget::from_bill(&old))?;
    // Add the old bill's amount back to the amount left to bill for the job, because this bill may be the one that
    // used it up.
    ground.left = ground.left.and_then(|left| left.checked_add(old.paid_or_requested_amount()));
    ground.open = true;
    let (gone, kept): (Vec<BillAttachment>, Vec<BillAttachment>) =
        old.papers.iter().partition(|one| struck.contains(&one.file));
    let papers = merge_attachments(uow.tx, &kept, papers)?;
    let fresh = allowed!(all build_bill(uow, (rules, &ground), (form, papers), (id, old.number))?);
    let bill = allowed!(old.replace_with_revision(fresh, actor_role_and_day(uow)?.0));
    let bill = uow.update(&bill, AuditVerb::Correct)?;
    gone.iter().try_for_each(|one| files::delete(uow.tx, one.file))?;
    Ok(Ok(bill))
}

/// Signs a bill in a role. The last signature required before payment reserves the money.
pub fn sign_bill(uow: &mut UnitOfWork<'_, '_>, rules: &Rules, id: BillId, role: SignerRole) -> BillStepResult<Bill> {
    let old = uow.get(id)?;
    let (signer, facing) = (load_acting_signer(uow, old.place)?, load_requirements(uow.tx, rules, &old, uow.today)?);
    let terms = (&facing.review, facing.rule.as_ref(), facing.resolved);
    let signed = allowed!(old.sign((role, &signer), terms, uow.today));
    allowed!(old.check_post_may_sign(role, actor_role_and_day(uow)?.0));

    let signed = signed.refer_if_past_threshold(&facing.limits, actor_role_and_day(uow)?);
    let mut bill = outside::refer_if_nobody_is_left(uow, signed)?;
    if role == SignerRole::Approver {
        allowed!(facing.stop.map_or(Ok(()), Err));
        allowed!(old.check_spending_limits(&facing.limits, actor_role_and_day(uow)?.0));
    }
    let reserves = bill.subject.is_none_or(|(kind, _)| kind.reserves_money());
    if bill.state == BillState::Approved && bill.hold.is_none() && reserves {
        let held = hold::reserve_money(
            uow,
            bill.says.purse,
            bill.says.amount,
            MovementCause::with_id(MovementCauseKind::Bill, id),
        )?;
        bill.hold = Some(allowed!(held).id);
    }
    uow.update(&bill, if role == SignerRole::Approver { AuditVerb::Certify } else { AuditVerb::Confirm }).map(Ok)
}

pub fn decline_to_sign(
    uow: &mut UnitOfWork<'_, '_>,
    id: BillId,
    role: SignerRole,
    reason: &str,
) -> BillStepResult<Bill> {
    let old = uow.get(id)?;
    let bill = allowed!(old.decline_to_sign(role, reason, actor_role_and_day(uow)?));

    if let Some(held) = old.hold {
        allowed!(hold::release_reserved_money(uow, held)?);
    }
    uow.update(&bill, AuditVerb::Object).map(Ok)
}

/// Books the payment and releases any remaining reserved money.
pub fn pay(uow: &mut UnitOfWork<'_, '_>, rules: &Rules, id: BillId, form: &BillPaymentForm) -> BillStepResult<Bill> {
    let old = uow.get(id)?;
    if old.is_payout() {
        return Ok(Err(vec![CashRefusal::DividendApart.into()]));
    }
    allowed!(super::ground::find_payment_stop(uow.tx, &old)?.map_or(Ok(()), Err));
    allowed!(crate::restore::bank_check::find_refusal(uow.tx, &old)?.map_or(Ok(()), Err));

    let cash_box = uow.get(form.till)?.kind == CashOrBankKind::CashBox;
    let (spending, _) = load_rule_for_bill(uow.tx, rules, &old, uow.today)?;
    let mut bill = allowed!(all old.pay(form, (&spending, cash_box), uow.today));
    if bill.is_refund() {
        return super::refund::book_refund(uow, bill, old.hold);
    }

    let paid = bill.paid.as_mut().ok_or(Error::Missing)?;
    // Check the paid amount against other bills for the same invoice: if this bill was only partly paid, another may
    // have claimed the rest.
    let says = law::BillInvoiceDetails {
        amount: paid.amount,
        whole: old.says.whole.or(Some(old.says.amount)),
        ..old.says.clone()
    };
    let twins = lists::load_possible_duplicates(uow.tx, old.place, &says, &old.papers)?.list_conflicts(&says, id, true);
    if let Some(over) = twins.into_iter().find(|one| matches!(one, BillRefusal::Parts { .. })) {
        return Ok(Err(vec![over]));
    }
    // A part payment gave the rest back to the resolution, and another bill may have taken it before the reversal.
    if old.notes.iter().any(|note| note.kind == law::BillHistoryEntryKind::TakenBack)
        && let Some(left) = super::limits::load_resolution_left(uow.tx, &old)?.filter(|left| paid.amount > *left)
    {
        return Ok(Err(vec![BillRefusal::ResolutionUsed { left }]));
    }
    let mut held = old.hold.map(|id| uow.get(id)).transpose()?;
    // After a reversed payment the reserved amount may be smaller than the bill. The fund's unreserved money must then
    // cover the rest.
    if let Some(small) = held.take_if(|held| held.amount < paid.amount) {
        allowed!(hold::release_reserved_money(uow, small.id)?);
    }
    let from = AccountFundPair { till: paid.till, purse: old.says.purse };
    let line = MovementDraft {
        project: old.project,
        facility: old.facility,
        words: Some(old.says.purpose.clone()),
        reference: paid.reference.clone(),
        ..MovementDraft::new_outgoing(
            from,
            paid.amount,
            old.says.item,
            MovementCause::with_id(MovementCauseKind::Bill, id),
        )
    };
    let voucher =
        Voucher { hold: held.map(|held| held.id), ..Voucher::from_single_movement(old.cashbook, paid.on, line) };
    paid.movement = allowed!(cash::book_voucher(uow, &voucher)?).first().ok_or(Error::Missing)?.id;

    let bill = outside::doubt_payment_for_dropped_job(uow, bill)?;
    uow.update(&bill, AuditVerb::Close).map(Ok)
}

/// Reverses a bill's payment on `day` and reserves the money again, up to what the fund has.
pub fn reverse_payment(
    uow: &mut UnitOfWork<'_, '_>,
    id: BillId,
    day: Option<Day>,
    reason: &str,
) -> BillStepResult<Bill> {
    let old = uow.get(id)?;
    if old.is_payout() {
        return Ok(Err(vec![CashRefusal::DividendApart.into()]));
    }
    let mut bill = allowed!(old.reverse_payment(reason, actor_role_and_day(uow)?));
    let day = allowed!(day.ok_or(CashRefusal::DayMissing));
    let movement = old.paid.as_ref().ok_or(Error::Missing)?.movement;
    if let Some(refund) = cash::movement::list_active_corrections(uow.tx, movement)?
        .iter()
        .find(|one| one.cause.kind == MovementCauseKind::Refund)
    {
        return Ok(Err(vec![CashRefusal::Refunded { number: refund.number }.into()]));
    }
    allowed!(cash::reverse_voucher(uow, movement, day, Some(old.says.purpose.clone()))?);
    let amount: Fen =
        balance::load_current_balances(uow.tx, old.cashbook)?.unreserved_amount(old.says.purse).min(old.says.amount);
    bill.hold = Some(
        allowed!(hold::reserve_money(
            uow,
            old.says.purse,
            amount,
            MovementCause::with_id(MovementCauseKind::Bill, id)
        )?)
        .id,
    );
    uow.update(&bill, AuditVerb::Cancel).map(Ok)
}

/// Withdraws an unpaid bill and releases its reserved money.
pub fn withdraw(uow: &mut UnitOfWork<'_, '_>, id: BillId, reason: &str) -> BillStepResult<Bill> {
    let old = uow.get(id)?;
    let bill = allowed!(old.withdraw(reason, actor_role_and_day(uow)?));
    if let Some(held) = old.hold {
        allowed!(hold::release_reserved_money(uow, held)?);
    }
    uow.update(&bill, AuditVerb::End).map(Ok)
}

/// Records the answer to a bill that was sent back, optionally with more attachments.
pub fn answer_returned_bill(
    uow: &mut UnitOfWork<'_, '_>,
    id: BillId,
    words: &str,
    papers: &[FileId],
) -> BillStepResult<Bill> {
    let old = uow.get(id)?;
    let new = merge_attachments(uow.tx, &old.papers, papers)?.split_off(old.papers.len());
    let twins = PossibleDuplicateBills {
        of_file: lists::list_by_attachments(uow.tx, &new)?,
        ..PossibleDuplicateBills::default()
    };
    let bill = allowed!(old.answer_returned_bill(words, (&new, &twins), actor_role_and_day(uow)?));
    uow.update(&bill, AuditVerb::Answer).map(Ok)
}

/// Hands bills of one cash book to the accounting agency as one bundle, and returns the bundle's number.
pub fn hand_bills_to_accounting_agency(
    uow: &mut UnitOfWork<'_, '_>,
    book: CashbookId,
    bills: &[BillId],
) -> BillStepResult<i64> {
    let last = lists::list_handover_batches(uow.tx, book, 1)?.first().map_or(0, |bundle| bundle.number);
    let number = last.saturating_add(1);
    for id in bills {
        let old = uow.get(*id)?;
        if old.cashbook != book {
            return Err(Error::Missing);
        }
        let bill = allowed!(old.submit_to_accounting_agency(number, uow.today));
        uow.update(&bill, AuditVerb::Deliver)?;
    }
    Ok(Ok(number))
}

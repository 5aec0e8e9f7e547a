//! The forms on a bill's page: sign, record agreements, pay, reverse, withdraw, answer a query, and record the
//! accounting agency's decision.

use super::detail::{BillWithCashbook, load_authorised_bill};
use super::page::{render_bill_page, sign_route_and_button_key};
use super::write::{insert_upload_rows, read_uploads};
use app::cash::bill::bill_url;
use app::{Error, OrRefuse, Result};
use axum::extract::Path;
use axum::response::Response;
use civic::cash::bill::{Bill, BillPaymentForm, BillRefusal, BillState, SignerRole};
use civic::id::{BillId, TillId};
use civic::people::standing::StaffRole;
use civic::record::AuditVerb;
use civic::rules::Rules;
use civic::rules::spending::ReviewingBody;
use civic::time::Day;
use civic::token::StrEnum;
use store::UnitOfWork;
use store::cash::{bill, planned_refund};
use web::parts::bill::notify_staff_of_next_step;
use web::parts::refund::{RefundEffects, notify_givers_of_bill};
use web::{FormState, RequestContext, idempotent_write};

/// The inputs of one step of a bill.
struct BillStepContext {
    id: BillId,
    rules: std::sync::Arc<Rules>,
    typed: FormState,
    by: (StaffRole, Day),
}

/// Runs a bill step, or shows the page again with its errors. `fields` are the form's fields; an error about any other
/// field is shown at the first one.
async fn run_bill_step<F>(
    ctx: &RequestContext,
    found: &BillWithCashbook,
    mut form: FormState,
    (name, fields): (&'static str, &[&'static str]),
    step: F,
) -> Result<Response>
where
    F: Fn(&mut UnitOfWork<'_, '_>, &BillStepContext) -> Result<Bill> + Send + 'static,
{
    if form.is_valid() {
        let (app, by) = (ctx.app.clone(), (found.role.ok_or(Error::Forbidden)?, ctx.today));
        let with = BillStepContext {
            id: found.detail.bill.id,
            rules: app.rules(ctx.county.id).await?,
            typed: form.clone(),
            by,
        };
        let written = idempotent_write(ctx, found.role, &form, move |uow| {
            let after = step(uow, &with)?;
            notify_staff_of_next_step(uow, &app, &after)?;
            if with.typed.has_value("then", "list") {
                return Ok(app::cash::bill::bill_list_url(after.cashbook) + "#sign");
            }
            // After the accounting agency books a bill, redirect it to the next bill of the same bundle.
            let rest = match after.bundle.filter(|_| after.state == BillState::Taken) {
                Some(number) => bill::list_by_handover_batch(uow.tx, after.cashbook, number)?,
                None => Vec::new(),
            };
            Ok(bill_url(rest.iter().find(|one| one.state == BillState::Handed).unwrap_or(&after).id))
        })
        .await;
        let written = written.map_err(|mut error| {
            if let Error::Faults(answers) = &mut error {
                answers.iter_mut().for_each(|one| one.field = one.field.filter(|field| fields.contains(field)));
            }
            error
        });
        if let Some(done) =
            form.catch_refusal_as_field_error(written, fields.first().copied().unwrap_or_default(), ctx)?
        {
            return Ok(done);
        }
    }
    render_bill_page(ctx, found, Some((name, form))).await
}

/// A reason why she cannot sign at all comes first, because reading the bill again would not help her.
fn sign_as_shown(uow: &mut UnitOfWork<'_, '_>, step: &BillStepContext, old: &Bill, role: SignerRole) -> Result<Bill> {
    let signed = bill::sign_bill(uow, &step.rules, step.id, role)??;
    let is_as_shown = step.typed.read_shown().has_content(&old.revision_number());

    if is_as_shown { Ok(signed) } else { Err(Error::refused(&BillRefusal::Changed)) }
}

/// Signs the bill, or returns it with a reason if the `step=back` button was pressed.
async fn sign_or_decline(ctx: &RequestContext, id: &str, form: FormState, role: SignerRole) -> Result<Response> {
    let found = load_authorised_bill(ctx, id).await?;
    let referred = ctx.app.locale(app::Lang::Zh).t("bill-referred");
    run_bill_step(ctx, &found, form, (sign_route_and_button_key(role).0, &["step", "reason"]), move |uow, step| {
        let old = uow.get(step.id)?;
        if step.typed.has_value("step", "back") {
            return Ok(bill::decline_to_sign(uow, step.id, role, step.typed.value("reason"))??);
        }
        if role == SignerRole::Approver && step.typed.has_value("step", "refer") {
            return Ok(uow.update(&old.refer_to_township(&referred, step.by).refuse()?, AuditVerb::Change)?);
        }
        if !step.typed.value("reason").trim().is_empty() {
            return Err(Error::refused(&BillRefusal::Undecided));
        }
        sign_as_shown(uow, step, &old, role)
    })
    .await
}

pub(super) async fn sign_as_witness(ctx: RequestContext, Path(id): Path<String>, form: FormState) -> Result<Response> {
    sign_or_decline(&ctx, &id, form, SignerRole::Witness).await
}

pub(super) async fn sign_as_checker(ctx: RequestContext, Path(id): Path<String>, form: FormState) -> Result<Response> {
    sign_or_decline(&ctx, &id, form, SignerRole::Checker).await
}

pub(super) async fn sign_as_approver(ctx: RequestContext, Path(id): Path<String>, form: FormState) -> Result<Response> {
    sign_or_decline(&ctx, &id, form, SignerRole::Approver).await
}

pub(super) async fn record_reviewer_agreements(
    ctx: RequestContext,
    Path(id): Path<String>,
    form: FormState,
) -> Result<Response> {
    let found = load_authorised_bill(&ctx, &id).await?;
    let minutes = if form.has_value("in_minutes", "1") && form.value("minutes").trim().is_empty() {
        ctx.app.locale(app::Lang::Zh).t("bill-in-minutes")
    } else {
        form.value("minutes").to_owned()
    };
    run_bill_step(&ctx, &found, form, ("agreed", &["body", "day", "minutes"]), move |uow, step| {
        let (old, typed) = (uow.get(step.id)?, &step.typed);
        let review = bill::load_requirements(uow.tx, &step.rules, &old, uow.today)?.review;
        let bodies: Vec<ReviewingBody> = typed.all_values("body").filter_map(ReviewingBody::parse).collect();
        let said = (bodies.as_slice(), Day::parse(typed.value("day")), minutes.as_str());
        let noted = old.record_reviewing_body_consents(&review, said, step.by).refuse()?;
        let noted = bill::refer_unseen_consent(uow, &old, noted)?;

        let agreed = uow.update(&noted, AuditVerb::Change)?;
        // The page then says that the township approves.
        let is_passed_up = agreed.find_reason_for_township() != old.find_reason_for_township();
        if !typed.has_value("step", "approve") || is_passed_up {
            return Ok(agreed);
        }
        sign_as_shown(uow, step, &old, SignerRole::Approver)
    })
    .await
}

pub(super) async fn link_resolution(ctx: RequestContext, Path(id): Path<String>, form: FormState) -> Result<Response> {
    let found = load_authorised_bill(&ctx, &id).await?;
    run_bill_step(&ctx, &found, form, ("resolution", &["resolution"]), |uow, step| {
        let old = uow.get(step.id)?;
        let all = bill::list_citable_resolutions(uow.tx, &old, uow.today)?;
        let chosen = all.iter().find(|one| step.typed.has_value("resolution", &one.id.to_string()));
        let chosen = chosen.ok_or(civic::cash::CashRefusal::Choose { field: "resolution" }).refuse()?;
        Ok(uow.update(&old.link_resolution(chosen.id).refuse()?, AuditVerb::Change)?)
    })
    .await
}

/// A payout's form comes here too, and leads back to its distribution.
pub(super) async fn record_bank_check(
    ctx: RequestContext,
    Path(id): Path<String>,
    form: FormState,
) -> Result<Response> {
    let found = load_authorised_bill(&ctx, &id).await?;
    let id = found.detail.bill.id;

    idempotent_write(&ctx, found.role, &form, move |uow| {
        let bill = uow.get(id)?;
        store::restore::bank_check::record_check(uow, &bill)?;

        let payout = bill.subject.filter(|_| bill.is_payout());
        Ok(payout.map_or_else(|| bill_url(id), |(_, distribution)| format!("/distributions/{distribution}/keep")))
    })
    .await
}

pub(super) async fn pay_bill(ctx: RequestContext, Path(id): Path<String>, f: FormState) -> Result<Response> {
    let found = load_authorised_bill(&ctx, &id).await?;
    let till = TillId::parse(f.value("till")).filter(|id| found.names.tills.iter().any(|one| one.id == *id));
    let payer = ctx.clone();

    run_bill_step(&ctx, &found, f, ("pay", &["amount", "day", "till", "reference"]), move |uow, step| {
        let form = BillPaymentForm {
            amount: step.typed.value("amount").to_owned(),
            day: Day::parse(step.typed.value("day")),
            till: till.ok_or(civic::cash::CashRefusal::Choose { field: "till" }).refuse()?,
            reference: step.typed.value("reference").to_owned(),
        };
        let unpaid = uow.get(step.id)?;
        let refund = planned_refund::find_by_bill(uow.tx, &unpaid)?;
        let effects = refund.map(|refund| RefundEffects::load(uow.tx, &step.rules, refund)).transpose()?;

        let paid = bill::pay(uow, &step.rules, step.id, &form)??;
        if let Some(effects) = effects {
            effects.settle_awards(uow, &step.rules)?;
        }
        notify_givers_of_bill(uow.tx, &payer, &paid)?;
        Ok(paid)
    })
    .await
}

pub(super) async fn reverse_payment(ctx: RequestContext, Path(id): Path<String>, form: FormState) -> Result<Response> {
    let found = load_authorised_bill(&ctx, &id).await?;
    run_bill_step(&ctx, &found, form, ("take-back", &["reason", "day"]), |uow, step| {
        Ok(bill::reverse_payment(uow, step.id, Day::parse(step.typed.value("day")), step.typed.value("reason"))??)
    })
    .await
}

pub(super) async fn withdraw_bill(ctx: RequestContext, Path(id): Path<String>, form: FormState) -> Result<Response> {
    let found = load_authorised_bill(&ctx, &id).await?;
    run_bill_step(&ctx, &found, form, ("withdraw", &["reason"]), |uow, step| {
        Ok(bill::withdraw(uow, step.id, step.typed.value("reason"))??)
    })
    .await
}

pub(super) async fn answer_query(ctx: RequestContext, Path(id): Path<String>, mut form: FormState) -> Result<Response> {
    let found = load_authorised_bill(&ctx, &id).await?;
    let papers = read_uploads(&ctx, &mut form).await?;
    run_bill_step(&ctx, &found, form, ("answer", &["reason", "photos"]), move |uow, step| {
        let files = insert_upload_rows(uow, &papers)?;
        Ok(bill::answer_returned_bill(uow, step.id, step.typed.value("reason"), &files)??)
    })
    .await
}

pub(super) async fn settle_doubt(ctx: RequestContext, Path(id): Path<String>, form: FormState) -> Result<Response> {
    let found = load_authorised_bill(&ctx, &id).await?;
    run_bill_step(&ctx, &found, form, ("settle", &["reason"]), |uow, step| {
        let settled = uow.get(step.id)?.settle_doubt(step.typed.value("reason"), step.by).refuse()?;
        Ok(uow.update(&settled, AuditVerb::Answer)?)
    })
    .await
}

/// Records that the accounting agency booked the bill, or sent it back if the `step=back` button was pressed.
pub(super) async fn record_accounting_agency_decision(
    ctx: RequestContext,
    Path(id): Path<String>,
    form: FormState,
) -> Result<Response> {
    let found = load_authorised_bill(&ctx, &id).await?;
    run_bill_step(&ctx, &found, form, ("take", &["voucher", "reason"]), |uow, step| {
        let old = uow.get(step.id)?;
        let (after, verb) = if step.typed.has_value("step", "back") {
            (old.return_from_accounting_agency(step.typed.value("reason"), step.by), AuditVerb::Object)
        } else {
            (old.record_agency_booking(step.typed.value("voucher"), uow.today), AuditVerb::Confirm)
        };
        Ok(uow.update(&after.refuse()?, verb)?)
    })
    .await
}

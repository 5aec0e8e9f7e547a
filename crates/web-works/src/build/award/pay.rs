//! Award payments: recorded by the paying office and confirmed by the receiving village. No money is transferred here.

use super::claim::{ClaimData, award_amount_payable_by_today, load_claim_data, render_claim_page};
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::build::award::remaining_amount;
use civic::build::claim::{self as law, ClaimRefusal, Payment, PaymentForm, PaymentKind, PaymentState};
use civic::ground::Ground;
use civic::id::AccountId;
use civic::people::standing::StaffRole;
use civic::record::AuditVerb;
use civic::time::Day;
use civic::token::StrEnum;
use store::build::claim;
use web::parts::award::figures::load_award_calculation_data;
use web::parts::award::settle::recalculate_project_claims;
use web::parts::project::load_project_data;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

#[derive(Template)]
#[template(path = "build/award/pay.html")]
struct PaymentPage {
    layout: PageLayout,
    form: FormState,
    about: String,
    title: String,
    back: String,
    action: String,
    due: String,
    kinds: Vec<(String, String)>,
    entries: Vec<(String, String)>,
}

fn build_payment_page(ctx: &RequestContext, found: &ClaimData, form: FormState) -> Page<PaymentPage> {
    let w = ctx.locale();
    let id = found.claim.id;
    let rest = remaining_amount(
        award_amount_payable_by_today(
            found.scheme.as_ref(),
            found.recalculated_award_amount(),
            &found.loaded.project,
            ctx.today,
        ),
        law::used_award_amount(&found.payments),
    );
    let rest = found.uncovered.map_or(rest, |most| most.min(rest));
    let paid = |one: &&Payment| one.kind == PaymentKind::Paid && one.state == PaymentState::Confirmed;
    Page(PaymentPage {
        about: found.loaded.matter_caption(&w),
        title: w.format_title(&found.loaded.project),
        back: format!("/claims/{id}"),
        action: format!("/claims/{id}/pay"),
        due: if found.loaded.project.ground.is_overturned() {
            w.t("payment-overturned")
        } else {
            w.t1("payment-due", "money", w.format_money(&rest))
        },
        kinds: PaymentKind::ALL.iter().map(|one| (one.as_str().to_owned(), w.enum_label(*one))).collect(),
        entries: found
            .payments
            .iter()
            .filter(paid)
            .map(|one| {
                let words = w.t2("payment-entry", "n", one.position, "money", w.format_money(&one.amount));
                (one.position.to_string(), words)
            })
            .collect(),
        form,
        layout: PageLayout::for_place(ctx, &found.loaded.ancestors),
    })
}

pub(super) async fn show_payment_form(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let found = load_claim_data(&ctx, &id).await?;
    ctx.authorise(&found.loaded.place_path(), found.loaded.visibility())?;
    let over = remaining_amount(law::undisputed_payments_total(&found.payments), found.recalculated_award_amount());
    let form = FormState::empty(&ctx.app).with_value("day", ctx.today.to_string());
    let form = match over.as_i64() {
        0 => form.with_value("kind", PaymentKind::Paid.as_str()),
        _ => form.with_value("kind", PaymentKind::Back.as_str()).with_value("amount", over.to_string()),
    };
    build_payment_page(&ctx, &found, form).render_ok()
}

pub(super) async fn record_payment(ctx: RequestContext, Path(id): Path<String>, mut f: FormState) -> Result<Response> {
    let found = load_claim_data(&ctx, &id).await?;
    let role = ctx.authorise(&found.loaded.place_path(), found.loaded.visibility())?;
    let w = ctx.locale();
    if let Some(kind) = f.parse_enum::<PaymentKind>("kind", &w) {
        let (typed, id, of) = (f.clone(), found.claim.id, found.claim.project);
        let (scheme, rules) = (found.scheme.clone(), found.rules.clone());
        let written = idempotent_write(&ctx, role, &f, move |uow| {
            let project = uow.get(of)?;
            let is_from_before_fall = law::may_precede_fall(&project, Day::parse(typed.value("day")));
            if !is_from_before_fall {
                recalculate_project_claims(uow, &rules, of)?;
            }

            let one = uow.get(id)?;
            let due =
                award_amount_payable_by_today(scheme.as_ref(), one.settled_or_claimed_award(), &project, uow.today);
            let before = claim::list_payments(uow.tx, id)?;
            let form = PaymentForm {
                kind,
                amount: typed.value("amount"),
                day: Day::parse(typed.value("day")),
                office: typed.value("office"),
                voucher: typed.value("voucher"),
                corrects: typed.value("corrects").parse().ok(),
                reason: typed.value("reason"),
            };
            let with = (uow.new_id(), uow.actor.account, uow.now, uow.today);
            let made = law::create_payment(&one, &form, &before, due, with)?;

            if is_from_before_fall && project.ground == Ground::Stopped {
                // The settlement then asks back what the stopped works did not earn.
                uow.insert(&made, AuditVerb::Create)?;
                recalculate_project_claims(uow, &rules, of)?;
            } else {
                let loaded = load_project_data(uow.tx, of)?;
                let now = load_award_calculation_data(uow.tx, &loaded, &rules, None)?.known;
                made.check_within_unfunded_cost(&now, &claim::list_project_payments(uow.tx, of)?).refuse()?;
                uow.insert(&made, AuditVerb::Create)?;
            }

            uow.touch_matter_last_activity(made.matter)?;
            Ok(format!("/claims/{id}"))
        })
        .await;
        if let Some(done) = f.catch_refusal_as_field_error(written, "amount", &ctx)? {
            return Ok(done);
        }
    }
    build_payment_page(&ctx, &found, f).render_unprocessable()
}

async fn transition_payment<F>(
    ctx: &RequestContext,
    id: &str,
    mut form: FormState,
    verb: AuditVerb,
    step: F,
) -> Result<Response>
where
    F: Fn(&Payment, (AccountId, StaffRole), Day) -> std::result::Result<Payment, ClaimRefusal> + Send + 'static,
{
    let found = load_claim_data(ctx, id).await?;
    let role = ctx.authorise(&found.loaded.place_path(), found.loaded.visibility())?;
    let by = (ctx.account()?, role.ok_or(Error::Forbidden)?);
    let position: Option<i64> = form.value("position").parse().ok();
    let entry = found.payments.iter().find(|one| Some(one.position) == position).map(|one| one.id);
    let of = found.claim.id;
    let written = idempotent_write(ctx, role, &form, move |uow| {
        let before = uow.get(entry.ok_or(ClaimRefusal::NoEntry).refuse()?)?;
        let after = step(&before, by, uow.today).refuse()?;
        store::cash::follow::book_award_payment(uow, &after)?.refuse()?;
        uow.update(&after, verb)?;
        uow.touch_matter_last_activity(after.matter)?;
        Ok(format!("/claims/{of}"))
    })
    .await;
    match form.catch_refusal_as_field_error(written, "because", ctx)? {
        Some(done) => Ok(done),
        None => render_claim_page(ctx, &found, form),
    }
}

/// Handles the village's confirmation that the payment arrived in its account.
pub(super) async fn confirm_payment(ctx: RequestContext, Path(id): Path<String>, form: FormState) -> Result<Response> {
    transition_payment(&ctx, &id, form, AuditVerb::Certify, Payment::confirm).await
}

pub(super) async fn dispute_payment(ctx: RequestContext, Path(id): Path<String>, form: FormState) -> Result<Response> {
    let reason = form.value("because").to_owned();
    transition_payment(&ctx, &id, form, AuditVerb::End, move |one, by, today| one.dispute(by, &reason, today)).await
}

//! The follow-up forms on a resident's receipt page: leaving a phone number, and later answering whether the problem is
//! really fixed.

use super::verdict;
use app::intake::follow_up::build_receipt_url;
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::promise::ResidentVerdictOnPromise;
use civic::intake::follow_up::{FollowUp, FollowUpRefusal};
use civic::intake::referral::TicketId;
use civic::lifecycle::code::ReceiptCode;
use civic::people::standing::Visibility;
use civic::token::StrEnum;
use store::intake::{follow_up, need};
use store::manage::inspection;
use web::parts::follow_up::{find_reply_phone_number, render_follow_up_partial};
use web::parts::need::{ReceiptKind, find_receipt_kind_by_code};
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

/// Finds the need or facility fault that a receipt code belongs to, and the URL of its receipt page.
async fn resolve_receipt_code(ctx: &RequestContext, code: &str) -> Result<(TicketId, String)> {
    ctx.authorise(&[], Visibility::Public)?;
    let code = ReceiptCode::parse(code).map_err(|_| Error::NotFound)?;
    let kind = find_receipt_kind_by_code(ctx, code).await?;
    let subject = ctx
        .read_transaction(move |tx| match kind {
            Some(ReceiptKind::Need) => Ok(TicketId::Need(need::get_by_receipt_code(tx, code)?.id)),
            Some(ReceiptKind::Note) => Ok(TicketId::Fault(inspection::get_by_code(tx, code)?.id)),
            _ => Err(Error::NotFound),
        })
        .await?;
    Ok((subject, build_receipt_url(subject, code)))
}

pub(super) async fn submit_verdict(ctx: RequestContext, Path(code): Path<String>, form: FormState) -> Result<Response> {
    let (subject, slip) = resolve_receipt_code(&ctx, &code).await?;
    let said = ResidentVerdictOnPromise::parse(form.value("is")).ok_or(Error::Malformed)?;
    let rules = ctx.app.rules(ctx.county.id).await?;
    idempotent_write(&ctx.to_anonymous(), None, &form, move |uow| {
        // She answers before the worker has asked, so no text message is needed any more.
        app::intake::follow_up::sweep::save_due_state(uow, subject)?;

        let one = follow_up::find_by_need_or_fault(uow.tx, subject)?.ok_or(FollowUpRefusal::NotNow).refuse()?;
        verdict::save_verdict(uow, &rules, &one, said, false)?;
        Ok(slip.clone())
    })
    .await
}

#[derive(Template)]
#[template(path = "intake/follow_up/again.html")]
struct PhoneFormErrorPage {
    layout: PageLayout,
    form: FormState,
    part: String,
    back: String,
}

/// Stores or deletes the phone number to which the follow-up question ("is it fixed?") is sent.
pub(super) async fn save_follow_up_phone(
    ctx: RequestContext,
    Path(code): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let (subject, back) = resolve_receipt_code(&ctx, &code).await?;
    let (typed, stop, to) = (form.value("phone").trim().to_owned(), form.has_value("stop", "1"), back.clone());
    let written = idempotent_write(&ctx.to_anonymous(), None, &form, move |uow| {
        let (report, today) = (follow_up::load_follow_up_context(uow.tx, subject)?, uow.today);
        let stored = follow_up::find_by_need_or_fault(uow.tx, subject)?;
        let before = stored.clone().unwrap_or_else(|| FollowUp::new(uow.new_id(), &report, today));
        let phone =
            find_reply_phone_number(uow.tx, subject)?.filter(|_| typed.is_empty()).unwrap_or_else(|| typed.clone());
        let after = if stop { before.without_phone() } else { before.with_phone(&report, &phone, today) }.refuse()?;
        follow_up::save(uow, &after, stored.is_none())?;
        Ok(to.clone())
    })
    .await;
    if let Some(done) = form.catch_refusal_as_field_error(written, "phone", &ctx)? {
        return Ok(done);
    }
    let part = render_follow_up_partial(&ctx, subject, form.clone()).await?;
    Page(PhoneFormErrorPage { layout: PageLayout::new(&ctx), form, part, back }).render_unprocessable()
}

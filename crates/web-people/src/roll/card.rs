//! Issues a sign-in card for a resident. The code appears in the response and is never shown again.

use super::person::load_authorised_person;
use app::{Error, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::people::card::{SignInCardCode, issue_sign_in_card};
use civic::people::notification::ActionOnBehalfKind;
use civic::record::AuditVerb;
use store::people::card;
use store::{UnauditedWriteReason, form_key};
use web::parts::notification::notify_resident;
use web::{FormState, Page, PageLayout, RequestContext, derive_idempotency_key, form_digest, redirect_see_other};

#[derive(Template)]
#[template(path = "people/roll/card.html")]
struct SignInCardPage {
    layout: PageLayout,
    name: String,
    place: String,
    code: String,
    until: String,
    back: String,
    qr: String,
    address: String,
}

pub(super) async fn issue_card(ctx: RequestContext, Path(id): Path<String>, mut fields: FormState) -> Result<Response> {
    let (person, role) = load_authorised_person(&ctx, &id).await?;
    if person.resident.name.is_empty() {
        return Err(Error::NotFound);
    }
    super::approval::require_phone_approval(
        &ctx,
        &mut fields,
        (person.resident.id, person.resident.name.clone()),
        super::approval::ApprovedStep::IssueCard,
    )
    .await?;
    if !fields.is_valid() {
        return super::person::render_person_page_with_errors(&ctx, &person, fields);
    }
    let key = derive_idempotency_key(&ctx.path, &fields)?;
    let digest = form_digest(&ctx.path, &fields);
    let code = SignInCardCode::generate(&mut ctx.app.entropy());
    let (own, id, secret, kept) =
        (ctx.clone(), person.resident.id, ctx.app.code_hashing_secret(ctx.county.id), code.clone());
    let back = format!("/roll/person/{id}");
    let to = back.clone();
    // Like `idempotent_write`, except that the response cannot be replayed, because the card's code is not stored. A
    // repeated submission is told to issue another card.
    let issued = ctx
        .write_transaction(role, UnauditedWriteReason::Nothing, move |uow| {
            let owner = own.idempotency_key_owner();
            if form_key::get_idempotency_key_status(uow.tx, &owner, key, digest)?
                != form_key::IdempotencyKeyStatus::Fresh
            {
                return Ok(None);
            }
            form_key::insert_response(uow.tx, &owner, key, digest, &to, uow.now)?;
            super::person::check_is_not_dead(uow.tx, id)?;

            let before = card::list_by_resident(uow.tx, id)?;
            let (new, replaced) = issue_sign_in_card(uow.new_id(), id, &kept, &secret, &before, uow.today);
            for old in &replaced {
                uow.update(old, AuditVerb::End)?;
            }
            uow.insert(&new, AuditVerb::Create)?;

            // The phone on which an earlier card was used may be lost.
            if let Some(account) = card::find_account_created_by_card(uow.tx, id)? {
                store::people::session::delete_by_account(uow.tx, account, None)?;
            }
            notify_resident(uow.tx, &own, id, ActionOnBehalfKind::Card)?;
            Ok(Some(new.until))
        })
        .await?;
    let Some(until) = issued else { return Ok(redirect_see_other(&format!("{back}?done=card"))) };
    let w = ctx.locale();
    let to = ctx.absolute_url_for("/sign-in?by=card");
    let qr = paper::qr::render_svg(&to, &w.t("card-qr")).map_err(|e| Error::Internal(e.to_string()))?;
    let layout = PageLayout::for_place(&ctx, &person.ancestors).with_print_style("sheet ticket");
    let page = SignInCardPage {
        name: person.resident.name.clone(),
        place: person.full_place_name(),
        code: code.to_string().replace('-', " "),
        until: w.format_full_day(&until),
        back,
        qr,
        address: to.split_once("://").map_or(to.clone(), |(_, rest)| rest.to_owned()),
        layout,
    };
    Page(page).render_ok()
}

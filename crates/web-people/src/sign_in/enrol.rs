//! Enrolment of an authenticator app or a passkey, and new recovery codes.

use super::staff::load_own_staff_account;
use super::ticket::SignInTicket;
use super::webauthn::RelyingParty;
use super::{confirm, factors, proof, recovery, totp, wall_clock_now};
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::response::Response;
use civic::people::account::Account;
use civic::people::credential::{self as law, CredentialKind, CredentialRefusal, FACTOR_LABEL_CHARS_MAX};
use civic::people::sign_in::{hash_token, hmac_length_prefixed_parts};
use civic::people::standing::Visibility;
use store::UnauditedWriteReason;
use store::people::credential::{self, CredentialKey};
use store::people::session;
use web::{FormState, Page, PageLayout, RequestContext, redirect_see_other};

#[derive(Template)]
#[template(path = "people/sign_in/app.html")]
struct EnrolAuthenticatorAppPage {
    layout: PageLayout,
    form: FormState,
    qr: String,
    address: String,
    /// The TOTP key, in groups of four characters.
    key: String,
}

/// Derives the TOTP seed for the authenticator app about to be enrolled. It stays the same within a session, because a
/// phone may reload the page while the user is in the app.
async fn derive_totp_seed(ctx: &RequestContext) -> Result<([u8; 32], totp::TotpKey)> {
    let (account, secret) = (ctx.account()?, ctx.app.code_hashing_secret(ctx.county.id));
    let before = ctx.read_transaction(move |tx| Ok(credential::count_including_ended(tx, account)?)).await?;
    let token = ctx.session_token().ok_or(Error::SignIn)?;
    let seed = hmac_length_prefixed_parts(&secret, "wugong.totp-seed.1", &[token.as_bytes(), &before.to_be_bytes()]);
    Ok((seed, totp::TotpKey::from_seed(&secret, &seed)))
}

fn build_authenticator_app_page(
    ctx: &RequestContext,
    account: &Account,
    key: &totp::TotpKey,
    form: FormState,
) -> Result<Page<EnrolAuthenticatorAppPage>> {
    let address = key.otpauth_uri(&ctx.county.name, account.login.as_deref().unwrap_or_default());
    let qr = paper::qr::render_svg(&address, &ctx.locale().t("factor-app-qr"))
        .map_err(|error| Error::Internal(error.to_string()))?;
    let groups: Vec<String> =
        key.to_base32().as_bytes().chunks(4).map(|group| String::from_utf8_lossy(group).into_owned()).collect();
    Ok(Page(EnrolAuthenticatorAppPage { layout: PageLayout::new(ctx), form, qr, address, key: groups.join(" ") }))
}

pub(super) async fn show_authenticator_app_form(ctx: RequestContext) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let account = load_own_staff_account(&ctx).await?;
    if !confirm::is_recently_reauthenticated(&ctx) {
        return Ok(redirect_see_other("/factors?back=/factors/app"));
    }
    build_authenticator_app_page(&ctx, &account, &derive_totp_seed(&ctx).await?.1, FormState::default())?.render_ok()
}

/// Enrols an authenticator app once the user has entered a valid code from it.
pub(super) async fn enrol_authenticator_app(ctx: RequestContext, mut fields: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let account = load_own_staff_account(&ctx).await?;
    if let Err(error) = factors::check_recently_reauthenticated(&ctx) {
        return factors::respond_or_rerender(
            &ctx,
            &account,
            fields.with_replaced_value("back", "/factors/app"),
            Err(error),
        )
        .await;
    }
    let (w, (seed, key)) = (ctx.locale(), derive_totp_seed(&ctx).await?);
    let step = key.find_matching_step(&proof::normalise_code(fields.value("code")), wall_clock_now(&ctx));
    if step.is_none() {
        fields.add_error("code", w.t("factor-app-wrong"));
    }
    let (Some(counter), Some(label)) =
        (step, fields.parse_optional_single_line_text("name", FACTOR_LABEL_CHARS_MAX, &w))
    else {
        return build_authenticator_app_page(&ctx, &account, &key, fields)?.render_unprocessable();
    };
    let key = CredentialKey { hash: hash_token(&seed), material: seed.to_vec(), counter, label };
    let written = save_second_factor(&ctx, &account, CredentialKind::App, key, None).await;
    factors::respond_or_rerender(&ctx, &account, fields, written).await
}

pub(super) async fn enrol_passkey(ctx: RequestContext, mut fields: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let account = load_own_staff_account(&ctx).await?;
    let Some(label) = fields.parse_optional_single_line_text("name", FACTOR_LABEL_CHARS_MAX, &ctx.locale()) else {
        return factors::build_factors_page(&ctx, &account, fields).await?.render_unprocessable();
    };
    let written = async {
        factors::check_recently_reauthenticated(&ctx)?;
        let ticket = SignInTicket::from_signed_string(
            &ctx,
            &confirm::session_challenge_ticket_purpose(&ctx),
            fields.value("proof"),
        );
        let ticket = ticket.ok_or(CredentialRefusal::Expired).refuse()?;
        let key = RelyingParty::from_origin(ctx.origin())
            .and_then(|party| party.verify_registration(fields.value("answer"), &ticket.nonce));
        let key = key.ok_or(CredentialRefusal::Passkey).refuse()?;
        save_second_factor(&ctx, &account, CredentialKind::Passkey, CredentialKey { label, ..key }, Some(ticket)).await
    };
    let written = written.await;
    factors::respond_or_rerender(&ctx, &account, fields, written).await
}

/// Saves a second factor. An account's first factor also issues recovery codes and ends the other sessions, which began
/// without a factor.
async fn save_second_factor(
    ctx: &RequestContext,
    account: &Account,
    kind: CredentialKind,
    key: CredentialKey,
    ticket: Option<SignInTicket>,
) -> Result<Response> {
    let (own, id) = (ctx.clone(), account.id);
    let codes = ctx
        .write_transaction(None, UnauditedWriteReason::Nothing, move |uow| {
            if let Some(ticket) = &ticket
                && !ticket.try_mark_used(uow.tx, &own)?
            {
                return Err(Error::refused(&CredentialRefusal::Expired));
            }
            if credential::find_account_by_key(uow.tx, key.hash)?.is_some() {
                return Err(Error::refused(&CredentialRefusal::Taken));
            }
            let held = credential::list_active(uow.tx, id)?;
            let new = law::add_credential(uow.new_id(), id, kind, &held, uow.today).refuse()?;
            credential::insert_with_keys(uow, &new, std::slice::from_ref(&key))?;
            if law::count_second_factors(&held) > 0 {
                return Ok(None);
            }
            session::delete_by_account(uow.tx, id, own.signed.as_ref().map(|signed| signed.session.hash))?;
            recovery::issue_recovery_codes(uow, &own).map(Some)
        })
        .await?;
    match codes {
        Some(codes) => recovery::render_recovery_sheet(ctx, account.login.clone(), codes),
        None => Ok(redirect_see_other("/factors?done=added")),
    }
}

/// Replaces the recovery codes. Every submission is meant to generate new codes, so the form has no idempotency key.
pub(super) async fn regenerate_recovery_codes(ctx: RequestContext, fields: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let account = load_own_staff_account(&ctx).await?;
    let written = async {
        factors::check_recently_reauthenticated(&ctx)?;
        let own = ctx.clone();
        let codes = ctx
            .write_transaction(None, UnauditedWriteReason::Nothing, move |uow| {
                recovery::issue_recovery_codes(uow, &own)
            })
            .await?;
        recovery::render_recovery_sheet(&ctx, account.login.clone(), codes)
    };
    let written = written.await;
    factors::respond_or_rerender(&ctx, &account, fields, written).await
}

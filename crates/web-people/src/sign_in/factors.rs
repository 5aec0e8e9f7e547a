//! The page on which staff view and remove their own credentials.

use super::proof::{self, PasskeyScriptData};
use super::staff::load_own_staff_account;
use super::ticket::{self, SignInTicket};
use super::{build_layout_with_return_url, confirm, provider};
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::response::Response;
use civic::id::CredentialId;
use civic::people::account::Account;
use civic::people::credential::{CredentialKind, CredentialRefusal};
use civic::people::standing::{StaffRole, Visibility};
use civic::record::AuditVerb;
use data_encoding::BASE64URL_NOPAD;
use store::people::{credential, factor_rule, session};
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write, local_path_or_root};

/// Number of days for which the page tells the user that their credentials were reset.
const FACTOR_RESET_NOTICE_DAYS: i32 = 30;
/// The accepted values of the `?done=` query parameter, which selects a success message.
const SUCCESS_MESSAGE_PARAM_VALUES: [&str; 4] = ["added", "removed", "linked", "recovered"];

struct FactorView {
    id: String,
    name: String,
    text: String,
}

struct IdentityProviderView {
    name: String,
    /// The id of the credential that links the account to the external identity provider, if any.
    link: Option<String>,
    /// URL for linking the account, or for re-authenticating with a linked one.
    href: String,
}

#[derive(Template)]
#[template(path = "people/sign_in/factors.html")]
pub(super) struct FactorsPage {
    layout: PageLayout,
    form: FormState,
    notes: Vec<String>,
    back: String,
    confirmed: bool,
    minutes: i64,
    has_password: bool,
    played: bool,
    factors: Vec<FactorView>,
    recovery_left: usize,
    provider: Option<IdentityProviderView>,
    passkey: PasskeyScriptData,
    /// The WebAuthn user handle for a new passkey.
    user: String,
    login: String,
}

pub(super) async fn build_factors_page(
    ctx: &RequestContext,
    account: &Account,
    form: FormState,
) -> Result<Page<FactorsPage>> {
    let id = account.id;
    let (keys, reset) = ctx
        .read_transaction(move |tx| Ok((credential::list_keys(tx, id)?, credential::find_last_reset_day(tx, id)?)))
        .await?;
    let w = ctx.locale();
    let done = SUCCESS_MESSAGE_PARAM_VALUES
        .into_iter()
        .find(|word| form.has_value("done", word))
        .map(|word| w.t(&format!("factor-done-{word}")));
    let owed = ctx.signed.as_ref().filter(|signed| signed.owes_factor).map(|_| w.t("factor-owed"));
    let reset = reset.filter(|day| ctx.today <= day.plus_days(FACTOR_RESET_NOTICE_DAYS));
    let reset = reset.map(|day| w.t1("factor-was-reset", "day", w.format_full_day(&day)));
    let factors = keys.iter().filter(|one| one.credential.kind.is_second_factor()).map(|one| {
        let (kind, since) = (
            w.enum_label(one.credential.kind),
            w.t1("factor-since", "day", w.format_full_day(&one.credential.created)),
        );
        let text = if one.key.label.is_some() { w.join_list(&[&kind, &since]) } else { since };
        FactorView { id: one.credential.id.to_string(), name: one.key.label.clone().unwrap_or(kind), text }
    });
    let back = if form.value("back").is_empty() { "" } else { local_path_or_root(form.value("back")) }.to_owned();
    let link = keys.iter().find(|one| one.credential.kind == CredentialKind::Provider);
    let provider = ctx.app.setup().provider.as_ref().map(|known| IdentityProviderView {
        name: provider::provider_display_name(known, &w),
        link: link.map(|one| one.credential.id.to_string()),
        href: provider::link_or_reauthenticate_url(ctx, link.is_some(), &back),
    });
    Ok(Page(FactorsPage {
        layout: build_layout_with_return_url(ctx, "/factors"),
        notes: [done, owed, reset].into_iter().flatten().collect(),
        back,
        confirmed: confirm::is_recently_reauthenticated(ctx),
        minutes: ticket::TICKET_VALID_MINUTES,
        has_password: account.password.is_some(),
        played: confirm::is_passwordless_demo(ctx, account, &keys),
        factors: factors.collect(),
        recovery_left: proof::keys_of_kind(&keys, CredentialKind::Recovery).count(),
        provider,
        passkey: PasskeyScriptData::new(
            ctx,
            &SignInTicket::new(ctx, Vec::new()),
            &confirm::session_challenge_ticket_purpose(ctx),
            &keys,
        ),
        user: BASE64URL_NOPAD.encode(id.public_alias().as_bytes()),
        login: account.login.clone().unwrap_or_default(),
        form: form.with_new_idempotency_key(&ctx.app),
    }))
}

pub(super) async fn show_factors(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let account = load_own_staff_account(&ctx).await?;
    let form = FormState::default().with_value("done", asked.value("done")).with_value("back", asked.value("back"));
    build_factors_page(&ctx, &account, form).await?.render_ok()
}

/// Fails unless the owner has recently re-authenticated.
pub(super) fn check_recently_reauthenticated(ctx: &RequestContext) -> Result<()> {
    if confirm::is_recently_reauthenticated(ctx) {
        Ok(())
    } else {
        Err(Error::refused(&CredentialRefusal::Unconfirmed))
    }
}

/// Returns the success response, or renders the credentials page with the error.
pub(super) async fn respond_or_rerender(
    ctx: &RequestContext,
    account: &Account,
    fields: FormState,
    written: Result<Response>,
) -> Result<Response> {
    fields.respond_or_redisplay_form(written, "factors", ctx, |form| build_factors_page(ctx, account, form)).await
}

/// Removes a credential. Every other session ends, because one may be on the lost device.
pub(super) async fn remove_credential(ctx: RequestContext, fields: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let account = load_own_staff_account(&ctx).await?;
    let written = async {
        check_recently_reauthenticated(&ctx)?;
        let wanted = CredentialId::parse(fields.value("credential")).ok_or(Error::Malformed)?;
        let signed = ctx.signed.clone().ok_or(Error::SignIn)?;
        idempotent_write(&ctx, None, &fields, move |uow| {
            let held = credential::list_active(uow.tx, signed.account)?;
            let one = held.iter().find(|one| one.id == wanted).ok_or(Error::Store(store::Error::Clash))?;
            let posts = signed
                .standings
                .iter()
                .map(|one| one.role)
                .chain(signed.organisation.as_ref().map(|_| StaffRole::Organisation));
            let required = factor_rule::find_second_factor_policy(uow.tx)?
                .is_some_and(|rule| rule.required.applies_to_roles(posts));
            for gone in one
                .credentials_ended_by_removal(&held, required, uow.get(signed.account)?.password.is_some())
                .refuse()?
            {
                uow.update(&gone.end(uow.today, false), AuditVerb::End)?;
            }
            session::delete_by_account(uow.tx, signed.account, Some(signed.session.hash))?;
            Ok("/factors?done=removed".to_owned())
        })
        .await
    };
    let written = written.await;
    respond_or_rerender(&ctx, &account, fields, written).await
}

//! Staff sign-in by user name and password, one-time links for setting a password, and password changes.

use super::password_strength::refuse_common;
use super::security_log::{log_refusal, log_result};
use super::{SignInMethod, SignInPage, check_rate_limits, complete_first_step, confirm, password, provider};
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::Entropy;
use civic::people::account::{Account, AccountKind, AccountStep, parse_staff_user_name};
use civic::people::place::Place;
use civic::people::sign_in::{self as law, SessionLifetime, SignInRefusal};
use civic::people::standing::Visibility;
use civic::record::AuditVerb;
use civic::steps::Steps;
use std::collections::BTreeSet;
use store::UnauditedWriteReason;
use store::people::security_log::SignInResult;
use store::people::{account, credential, password_link, session};
use web::{FormState, Page, PageLayout, RequestContext, redirect_see_other};

/// Returns the URL to open after a staff sign-in: `back` if another page required the sign-in, or else the work list.
pub(super) fn staff_landing_url(back: &str) -> &str {
    if back.is_empty() || back == "/" { "/work" } else { back }
}

/// Signs in a staff member. Neither the message nor the timing reveals whether the name or the password was wrong.
pub(super) async fn sign_in_with_password(ctx: RequestContext, mut fields: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let login = parse_staff_user_name(fields.value("login")).ok();
    let name = login.clone().unwrap_or_default();
    // Use a low limit per IP address and a higher one overall, so that somebody guessing a colleague's password does
    // not lock the colleague out.
    let limits = vec![
        (format!("password-of:{name}@{}", ctx.client), 15, 10),
        (format!("password-of:{name}"), 15, 100),
        (format!("password-from:{}", ctx.client), 15, 60),
    ];
    let allowed = check_rate_limits(&ctx, limits).await;

    let found = match login {
        None => None,
        Some(login) => ctx.read_transaction(move |tx| Ok(account::find_by_login(tx, &login)?)).await?,
    };
    let usable = |a: &Account| a.allows(AccountStep::UsePassword);
    let found = found.filter(usable);
    if let Err(Error::TooMany) = allowed {
        log_refusal(&ctx, found.as_ref(), SignInResult::LockedOut).await?;
    }
    allowed?;

    let typed = law::parse_entered_password(fields.value("password")).unwrap_or_default();
    let fits = password::verify_password(typed, found.as_ref().and_then(|a| a.password.clone())).await?;
    let Some(found) = found.clone().filter(|_| fits) else {
        log_refusal(&ctx, found.as_ref(), SignInResult::WrongPassword).await?;
        fields.add_refusal_error(&SignInRefusal::NameOrPassword, "password", &ctx.locale(), &ctx.today);
        return Page(SignInPage::load(&ctx, fields, SignInMethod::Staff).await?).render_unprocessable();
    };
    let (own, back) = (ctx.clone(), staff_landing_url(fields.value("back")).to_owned());
    let lasting = if fields.has_value("own_phone", "1") { SessionLifetime::OwnPhone } else { SessionLifetime::Short };
    let signed = ctx
        .app
        .db()
        .write(ctx.county.id, move |tx| {
            let signed = complete_first_step(tx, &own, found.id, lasting, &back, &mut own.app.entropy())?;
            Ok::<_, Error>(tx.commit_unaudited(UnauditedWriteReason::Session, signed))
        })
        .await?;
    signed.to_response(&ctx, &fields)
}

#[derive(Template)]
#[template(path = "people/sign_in/password.html")]
struct PasswordPage {
    layout: PageLayout,
    form: FormState,
    action: String,
    login: String,
    /// Whether the form asks for the old password.
    old: bool,
    /// Whether the account has a password.
    has_old: bool,
    min: usize,
    /// The identity provider's name, and the URL that links the account instead of setting a password.
    provider: Option<(String, String)>,
}

fn build_password_form_page(
    ctx: &RequestContext,
    form: FormState,
    action: &str,
    account: &Account,
    old: bool,
) -> PasswordPage {
    let login = account.login.clone().unwrap_or_default();
    PasswordPage {
        layout: PageLayout::new(ctx),
        form,
        action: action.to_owned(),
        login,
        old,
        has_old: account.password.is_some(),
        min: law::PASSWORD_CHARS_MIN,
        provider: None,
    }
}

/// Validates the new password and its repetition.
async fn parse_new_password(ctx: &RequestContext, fields: &mut FormState, account: &Account) -> Result<Option<String>> {
    let places = load_places_of_account(ctx, account).await?;
    let w = ctx.locale();
    let names = [&account.login, &account.name, &account.phone].map(|n| n.as_deref().unwrap_or_default());
    let checked = law::validate_new_password(fields.value("password"), &names);

    Ok(match checked.and_then(|password| refuse_common(password, &places)) {
        Err(refusal) => {
            fields.add_refusal_error(&refusal, "password", &w, &ctx.today);
            None
        }
        Ok(_) if fields.value("password") != fields.value("again") => {
            fields.add_error("again", w.t("password-again-differs"));
            None
        }
        Ok(password) => Some(password),
    })
}

/// The places of the account and of its posts, with those above them.
async fn load_places_of_account(ctx: &RequestContext, account: &Account) -> Result<Vec<Place>> {
    let id = account.id;
    let home = account.place;

    ctx.read_transaction(move |tx| {
        let posts = store::people::standing::list_all_by_account(tx, id)?;
        let own: BTreeSet<_> = posts.iter().map(|post| post.place).chain([home]).collect();

        let mut places = Vec::new();
        for place in own {
            places.extend(store::people::place::ancestors(tx, place)?);
        }
        Ok(places)
    })
    .await
}

/// Loads the account of a valid one-time link.
pub(super) async fn load_account_by_token(ctx: &RequestContext, token: &str) -> Result<Account> {
    let (token, now) = (token.to_owned(), ctx.now);
    ctx.read_transaction(move |tx| {
        let link = password_link::find_by_token(tx, &token)?.ok_or_else(|| Error::refused(&SignInRefusal::LinkGone))?;
        link.redeem(now).map_err(|refusal| Error::refused(&refusal))?;
        Ok(tx.get(link.account)?)
    })
    .await
}

pub(super) async fn show_set_password_by_link_form(ctx: RequestContext, Path(token): Path<String>) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let account = load_account_by_token(&ctx, &token).await?;
    Page(build_set_password_by_link_page(&ctx, FormState::default(), &token, &account).await?).render_ok()
}

/// Builds the page for setting a password by one-time link. It offers the identity provider only to an account without
/// credentials.
async fn build_set_password_by_link_page(
    ctx: &RequestContext,
    form: FormState,
    token: &str,
    account: &Account,
) -> Result<PasswordPage> {
    let (id, page) = (account.id, build_password_form_page(ctx, form, &ctx.path, account, false));
    let Some(known) = &ctx.app.setup().provider else { return Ok(page) };
    let held = ctx.read_transaction(move |tx| Ok(credential::list_active(tx, id)?)).await?;
    let provider = held
        .is_empty()
        .then(|| (provider::provider_display_name(known, &ctx.locale()), format!("/sign-in/provider?link={token}")));
    Ok(PasswordPage { provider, ..page })
}

/// Sets the password by a one-time link, uses the link up and signs in.
pub(super) async fn set_password_by_link(
    ctx: RequestContext,
    Path(token): Path<String>,
    mut fields: FormState,
) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let account = load_account_by_token(&ctx, &token).await?;
    let Some(chosen) = parse_new_password(&ctx, &mut fields, &account).await? else {
        return Page(build_set_password_by_link_page(&ctx, fields, &token, &account).await?).render_unprocessable();
    };
    let hash = password::hash_password(chosen, ctx.app.entropy().salt()).await?;
    let own = ctx.clone();
    let signed = ctx
        .write_transaction(None, UnauditedWriteReason::Session, move |uow| {
            let link = password_link::find_by_token(uow.tx, &token)?
                .ok_or_else(|| Error::refused(&SignInRefusal::LinkGone))?;
            let link = link.redeem(uow.now).refuse()?;
            password_link::mark_used(uow.tx, &link)?;
            let before = uow.get(link.account)?;
            let changed = before.with_password(hash.clone()).refuse()?;
            uow.actor.account = Some(changed.id);
            uow.update(&changed, AuditVerb::Change)?;
            session::delete_by_account(uow.tx, changed.id, None)?;
            log_result(uow.tx, &own, &changed, SignInResult::PasswordSet)?;
            // If the account has no second factor, anybody with the old password could have linked it to an identity
            // provider, so remove such links.
            let held = credential::list_active(uow.tx, changed.id)?;
            for one in held.iter().filter(|_| civic::people::credential::count_second_factors(&held) == 0) {
                uow.update(&one.end(uow.today, true), AuditVerb::End)?;
            }
            Ok(complete_first_step(uow.tx, &own, changed.id, SessionLifetime::Short, "/work", uow.chance)?)
        })
        .await?;
    signed.to_response(&ctx, &fields)
}

/// Verifies the current user's password, with a rate limit.
pub(super) async fn verify_own_password(ctx: &RequestContext, account: &Account, typed: &str) -> Result<bool> {
    check_rate_limits(ctx, vec![(format!("password-of:{}", account.id), 15, 10)]).await?;
    password::verify_password(law::parse_entered_password(typed).unwrap_or_default(), account.password.clone()).await
}

/// Loads the current user's account. Gives 404 unless it is a staff account.
pub(super) async fn load_own_staff_account(ctx: &RequestContext) -> Result<Account> {
    let id = ctx.account()?;
    let account = ctx.read_transaction(move |tx| Ok(tx.get(id)?)).await?;
    if account.kind == AccountKind::Staff { Ok(account) } else { Err(Error::NotFound) }
}

pub(super) async fn show_password_form(ctx: RequestContext) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let account = load_own_staff_account(&ctx).await?;
    Page(build_password_form_page(
        &ctx,
        FormState::default(),
        "/password",
        &account,
        requires_old_password(&ctx, &account),
    ))
    .render_ok()
}

/// Whether the form must ask for the old password. An account linked through the provider has none, and
/// re-authenticates at the provider instead.
fn requires_old_password(ctx: &RequestContext, account: &Account) -> bool {
    account.password.is_some() || !confirm::is_recently_reauthenticated(ctx)
}

/// Changes one's own password; every other session of the account ends, and this one no longer stays on its phone.
pub(super) async fn change_password(ctx: RequestContext, mut fields: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let account = load_own_staff_account(&ctx).await?;
    let old = requires_old_password(&ctx, &account);
    if old && !verify_own_password(&ctx, &account, fields.value("old")).await? {
        fields.add_error("old", ctx.locale().t("password-old-wrong"));
    }
    let chosen = parse_new_password(&ctx, &mut fields, &account).await?;
    let (Some(chosen), true) = (chosen, fields.is_valid()) else {
        return Page(build_password_form_page(&ctx, fields, "/password", &account, old)).render_unprocessable();
    };
    let hash = password::hash_password(chosen, ctx.app.entropy().salt()).await?;
    let id = account.id;
    let own = ctx.clone();
    let here = ctx.signed.as_ref().map(|s| s.session.hash);
    ctx.write_transaction(None, UnauditedWriteReason::Session, move |uow| {
        let before = uow.get(id)?;
        let changed = before.with_password(hash.clone()).refuse()?;
        uow.update(&changed, AuditVerb::Change)?;
        session::delete_by_account(uow.tx, id, here)?;
        if let Some(here) = here {
            session::shorten(uow.tx, here)?;
        }
        log_result(uow.tx, &own, &changed, SignInResult::PasswordSet)?;
        Ok(())
    })
    .await?;
    Ok(redirect_see_other("/mine?done=password"))
}

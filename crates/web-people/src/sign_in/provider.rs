//! The redirect flow with the county's identity provider, for signing in, linking an account and re-authenticating.
//!
//! It starts from a link and not a form, because the policy `form-action 'self'` also blocks a redirect in response to
//! a form.

use super::ticket::{self, SignInTicket};
use super::{
    FirstSignInStepOutcome, SignInMethod, SignInPage, check_rate_limits, complete_first_step, confirm, factors, staff,
    start_session, wall_clock_now,
};
use app::blocking::run_blocking;
use app::people::sign_in::oidc::{AuthCodeFlow, CLOCK_LEEWAY_SECONDS, OidcError, OidcProvider, ProviderIdentity};
use app::{Error, Locale, OrRefuse, Result};
use axum::http::StatusCode;
use axum::response::Response;
use civic::id::AccountId;
use civic::people::account::{Account, AccountStep};
use civic::people::credential::{self as law, CredentialKind, CredentialRefusal};
use civic::people::sign_in::{SessionLifetime, SignInRefusal, hmac_length_prefixed_parts};
use civic::people::standing::Visibility;
use civic::record::AuditVerb;
use civic::steps::Steps;
use data_encoding::BASE64URL_NOPAD;
use store::people::credential::{self, CredentialKey};
use store::people::{password_link, session};
use store::{UnauditedWriteReason, UnitOfWork};
use subtle::ConstantTimeEq;
use tokio::sync::Semaphore;
use web::{FormState, Page, RequestContext, redirect_see_other};

/// The name of the cookie that binds a sign-in to its browser. Also used as the purpose of the signed `Ticket` in it.
const OIDC_FLOW_COOKIE: &str = "flow";
/// The purpose string of the signed ticket in the URL that starts account linking or re-authentication. The ticket
/// prevents other sites from starting these flows with a forged link.
const ACCOUNT_OWNER_TICKET_PURPOSE: &str = "provider";
/// Maximum length of the return URL, since a cookie holds only 4,096 bytes.
const RETURN_URL_BYTES_MAX: usize = 1000;

// The `INTENT_*` constants say what an identity provider flow is for. The intent is stored as the first value of the
// flow's signed ticket.
/// The flow signs the user in. The ticket's second value is the return URL.
const INTENT_SIGN_IN: &str = "sign-in";
/// The flow links an account through a one-time link. The ticket's second value is that link's token.
const INTENT_LINK_BY_TOKEN: &str = "by-link";
/// The flow links the signed-in user's account to the identity provider.
const INTENT_LINK_BY_OWNER: &str = "by-owner";
/// The flow re-authenticates the user. The ticket's second value is the return URL.
const INTENT_REAUTHENTICATE: &str = "confirm";

// The `STAGE_*` constants are the last value of the flow's ticket. A link that finds an older session at the provider
// ends that session, and then asks for a sign-in once more.
const STAGE_FIRST: &str = "first";
const STAGE_LOGGING_OUT: &str = "logging-out";
const STAGE_LOGGED_OUT: &str = "logged-out";

/// Limits concurrent calls to the identity provider. Anybody can trigger one, and an unresponsive provider must not use
/// up all threads.
static PROVIDER_CALL_SEMAPHORE: Semaphore = Semaphore::const_new(32);

pub(super) fn provider_display_name(provider: &OidcProvider, w: &Locale) -> String {
    if provider.name.is_empty() { w.t("provider-name") } else { provider.name.clone() }
}

/// Builds the URL at which the signed-in user links their account to the identity provider, or re-authenticates there
/// if it is already `linked`.
pub(super) fn link_or_reauthenticate_url(ctx: &RequestContext, linked: bool, back: &str) -> String {
    let values = vec![
        if linked { INTENT_REAUTHENTICATE } else { INTENT_LINK_BY_OWNER }.to_owned(),
        limit_return_url_length(back).to_owned(),
    ];
    format!(
        "/sign-in/provider?own={}",
        SignInTicket::new(ctx, values)
            .seal(ctx, &ticket::bind_purpose_to_current_session(ctx, ACCOUNT_OWNER_TICKET_PURPOSE))
    )
}

fn limit_return_url_length(back: &str) -> &str {
    if back.len() <= RETURN_URL_BYTES_MAX { back } else { "" }
}

/// Derives state, nonce and PKCE verifier from the cookie's ticket and the installation's secret.
fn derive_auth_code_flow(ctx: &RequestContext, ticket: &SignInTicket) -> AuthCodeFlow {
    let secret = ctx.app.code_hashing_secret(ctx.county.id);
    let value = |name: &str| {
        BASE64URL_NOPAD.encode(&hmac_length_prefixed_parts(&secret, "wugong.oidc.1", &[name.as_bytes(), &ticket.nonce]))
    };
    let redirect_uri = format!("{}/sign-in/provider/back", ctx.origin());
    AuthCodeFlow { redirect_uri, state: value("state"), nonce: value("nonce"), verifier: value("verifier") }
}

/// Runs a blocking call to the provider off the request threads.
async fn call_provider<T: Send + 'static>(
    ctx: &RequestContext,
    work: impl FnOnce() -> std::result::Result<T, OidcError> + Send + 'static,
) -> Result<std::result::Result<T, OidcError>> {
    check_rate_limits(ctx, vec![(format!("provider-from:{}", ctx.client), 15, 600)]).await?;
    let Ok(turn) = PROVIDER_CALL_SEMAPHORE.try_acquire() else {
        return Ok(Err(OidcError::Unavailable("too many calls wait for it".to_owned())));
    };
    run_blocking(move || {
        let _turn = turn;
        Ok::<_, Error>(work())
    })
    .await
}

/// Renders the staff sign-in page with an error note.
fn render_sign_in_error(ctx: &RequestContext, status: StatusCode, note: String) -> Result<Response> {
    Page(SignInPage::new(ctx, FormState::default(), SignInMethod::Staff).with_note(ctx, note))
        .render_with_status(status)
}

fn render_provider_error(ctx: &RequestContext, provider: &OidcProvider, fault: &OidcError) -> Result<Response> {
    tracing::warn!(request = ctx.request_id, %fault, "no sign-in through the identity provider");
    let (status, key) = match fault {
        OidcError::Unavailable(_) => (StatusCode::SERVICE_UNAVAILABLE, "provider-down"),
        OidcError::Refused(_) => (StatusCode::FORBIDDEN, "provider-refused"),
    };
    render_sign_in_error(ctx, status, ctx.locale().t1(key, "name", provider_display_name(provider, &ctx.locale())))
}

fn render_sign_in_expired(ctx: &RequestContext) -> Result<Response> {
    render_sign_in_error(
        ctx,
        StatusCode::FORBIDDEN,
        ctx.locale().refusal_message(&CredentialRefusal::Expired, &ctx.today),
    )
}

pub(super) async fn redirect_to_provider(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let Some(provider) = ctx.app.setup().provider.clone() else {
        return render_sign_in_error(&ctx, StatusCode::OK, ctx.locale().t("provider-none"));
    };
    let values = match (asked.value("own"), asked.value("link")) {
        ("", "") => vec![INTENT_SIGN_IN.to_owned(), limit_return_url_length(asked.value("back")).to_owned()],
        ("", token) => {
            staff::load_account_by_token(&ctx, token).await?;
            vec![INTENT_LINK_BY_TOKEN.to_owned(), token.to_owned()]
        }
        (own, _) => match SignInTicket::from_signed_string(
            &ctx,
            &ticket::bind_purpose_to_current_session(&ctx, ACCOUNT_OWNER_TICKET_PURPOSE),
            own,
        ) {
            Some(ticket)
                if ticket.values.first().is_some_and(|errand| errand == INTENT_REAUTHENTICATE)
                    || confirm::is_recently_reauthenticated(&ctx) =>
            {
                ticket.values
            }
            _ => return Ok(redirect_see_other("/factors")),
        },
    };
    start_authorization(&ctx, &provider, values, STAGE_FIRST).await
}

/// Creates a flow's ticket from its intent and value.
fn create_flow_ticket(ctx: &RequestContext, values: Vec<String>, stage: &str) -> SignInTicket {
    // The callback must arrive in the same session that started the flow.
    SignInTicket::new(
        ctx,
        [values, vec![ctx.csrf_token(), wall_clock_now(ctx).millis().to_string(), stage.to_owned()]].concat(),
    )
}

fn redirect_with_flow_cookie(ctx: &RequestContext, address: &str, ticket: &SignInTicket) -> Response {
    ticket::set_ticket_cookie(ctx, redirect_see_other(address), OIDC_FLOW_COOKIE, &ticket.seal(ctx, OIDC_FLOW_COOKIE))
}

async fn start_authorization(
    ctx: &RequestContext,
    provider: &OidcProvider,
    values: Vec<String>,
    stage: &str,
) -> Result<Response> {
    // Force a new login at the provider, except for a plain sign-in. On a shared computer a colleague may still be
    // signed in there, and their identity must not be linked.
    let anew = values.first().is_none_or(|errand| errand != INTENT_SIGN_IN);
    let ticket = create_flow_ticket(ctx, values, stage);
    let (own, flow) = (provider.clone(), derive_auth_code_flow(ctx, &ticket));
    match call_provider(ctx, move || own.authorization_url(&flow, anew)).await? {
        Ok(address) => Ok(redirect_with_flow_cookie(ctx, &address, &ticket)),
        Err(fault) => render_provider_error(ctx, provider, &fault),
    }
}

/// Whether the flow links an account, and the provider has not shown that the person signed in for it. Some providers
/// ignore `prompt` and `max_age` (OpenID Connect Core 3.1.3.7, step 13), and some never send `auth_time`.
fn lacks_fresh_sign_in(ticket: &SignInTicket, identity: &ProviderIdentity) -> bool {
    let [errand, _, _, began, stage] = ticket.values.as_slice() else { return false };
    let fresh = match identity.authenticated {
        Some(at) => began.parse::<i64>().is_ok_and(|began| began <= at.plus_seconds(CLOCK_LEEWAY_SECONDS).millis()),
        None => stage == STAGE_LOGGED_OUT,
    };
    !fresh && [INTENT_LINK_BY_TOKEN, INTENT_LINK_BY_OWNER].contains(&errand.as_str())
}

/// Ends the older session at the provider. Refuses the link if that is impossible or did not help.
async fn log_out_or_refuse_link(
    ctx: &RequestContext,
    provider: &OidcProvider,
    ticket: &SignInTicket,
    identity: ProviderIdentity,
) -> Result<Response> {
    if let [errand, value, left_in, _, stage] = ticket.values.as_slice()
        && stage == STAGE_FIRST
        && (errand == INTENT_LINK_BY_TOKEN || *left_in == ctx.csrf_token())
    {
        let next = create_flow_ticket(ctx, vec![errand.clone(), value.clone()], STAGE_LOGGING_OUT);
        let (own, flow, token) = (provider.clone(), derive_auth_code_flow(ctx, &next), identity.id_token);
        if let Ok(Some(address)) = call_provider(ctx, move || own.logout_url(&flow, &token)).await? {
            return Ok(redirect_with_flow_cookie(ctx, &address, &next));
        }
    }
    let (w, key) = (ctx.locale(), if identity.authenticated.is_some() { "provider-stale" } else { "provider-no-time" });
    let refusal =
        render_sign_in_error(ctx, StatusCode::FORBIDDEN, w.t1(key, "name", provider_display_name(provider, &w)))?;
    Ok(ticket::set_ticket_cookie(ctx, refusal, OIDC_FLOW_COOKIE, ""))
}

pub(super) async fn handle_callback(ctx: RequestContext, answer: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let Some(provider) = ctx.app.setup().provider.clone() else {
        return render_sign_in_error(&ctx, StatusCode::OK, ctx.locale().t("provider-none"));
    };
    let Some(ticket) =
        SignInTicket::from_signed_string(&ctx, OIDC_FLOW_COOKIE, ticket::read_cookie(&ctx, OIDC_FLOW_COOKIE))
    else {
        return render_sign_in_expired(&ctx);
    };
    let flow = derive_auth_code_flow(&ctx, &ticket);
    if !bool::from(flow.state.as_bytes().ct_eq(answer.value("state").as_bytes())) {
        return render_sign_in_expired(&ctx);
    }
    if let [errand, value, left_in, _, stage] = ticket.values.as_slice()
        && stage == STAGE_LOGGING_OUT
    {
        if errand == INTENT_LINK_BY_OWNER && *left_in != ctx.csrf_token() {
            return render_sign_in_expired(&ctx);
        }
        return start_authorization(&ctx, &provider, vec![errand.clone(), value.clone()], STAGE_LOGGED_OUT).await;
    }
    let (own, code, now) = (provider.clone(), answer.value("code").to_owned(), wall_clock_now(&ctx));
    let identity = if answer.all_values("iss").any(|issuer| issuer != provider.issuer) {
        // The callback's `iss` parameter must match our issuer (RFC 9207).
        Err(OidcError::Refused("the answer names another issuer".to_owned()))
    } else if code.is_empty() {
        Err(OidcError::Refused(format!(
            "the provider answered {:.40}",
            answer.value("error").escape_default().to_string()
        )))
    } else {
        call_provider(&ctx, move || own.exchange_code(&flow, &code, now)).await?
    };
    let response = match identity {
        Ok(identity) if lacks_fresh_sign_in(&ticket, &identity) => {
            return log_out_or_refuse_link(&ctx, &provider, &ticket, identity).await;
        }
        Ok(identity) => complete_oidc_flow(&ctx, &provider, ticket, identity).await?,
        Err(fault) => render_provider_error(&ctx, &provider, &fault)?,
    };
    Ok(ticket::set_ticket_cookie(&ctx, response, OIDC_FLOW_COOKIE, ""))
}

/// Signs in, links the account or re-authenticates, according to the flow's intent, once the provider has verified the
/// identity.
async fn complete_oidc_flow(
    ctx: &RequestContext,
    provider: &OidcProvider,
    ticket: SignInTicket,
    identity: ProviderIdentity,
) -> Result<Response> {
    let [errand, value, left_in, _, _] = ticket.values.as_slice() else { return render_sign_in_expired(ctx) };
    let secret = ctx.app.code_hashing_secret(ctx.county.id);
    let hash = hmac_length_prefixed_parts(
        &secret,
        "wugong.provider-link.1",
        &[provider.issuer.as_bytes(), identity.subject.as_bytes()],
    );
    let (own, value, w) = (ctx.clone(), value.clone(), ctx.locale());
    let fresh = identity
        .authenticated
        .is_some_and(|at| wall_clock_now(ctx) < at.plus_seconds(ticket::TICKET_VALID_MINUTES * 60));
    match errand.as_str() {
        INTENT_SIGN_IN => {
            let enter = move |uow: &mut UnitOfWork<'_, '_>| -> Result<Option<FirstSignInStepOutcome>> {
                let Some(account) = credential::find_account_by_key(uow.tx, hash)? else { return Ok(None) };
                let step = if identity.second_factor && is_provider_link_trusted(uow, account)? {
                    start_session
                } else {
                    complete_first_step
                };
                let stays = own.phone_owner.as_ref().is_some_and(|owner| owner.account == account);
                let lasting = if stays { SessionLifetime::OwnPhone } else { SessionLifetime::Short };
                let mut signed = step(uow.tx, &own, account, lasting, staff::staff_landing_url(&value), uow.chance)?;
                // Skip re-authentication for enrolling a second factor only after a fresh login at the provider,
                // because somebody else may have left a session open there.
                if let FirstSignInStepOutcome::Session(begun) = &mut signed {
                    begun.enrols &= fresh;
                }
                Ok(Some(signed))
            };
            match ctx.write_transaction(None, UnauditedWriteReason::Session, enter).await? {
                Some(signed) => signed.to_response(ctx, &FormState::default()),
                None => render_sign_in_error(
                    ctx,
                    StatusCode::FORBIDDEN,
                    w.t1("provider-unlinked", "name", provider_display_name(provider, &w)),
                ),
            }
        }
        INTENT_LINK_BY_TOKEN => ctx
            .write_transaction(None, UnauditedWriteReason::Session, move |uow| {
                let mut signed = link_provider_by_one_time_token(uow, &own, &value, hash)?;
                // Such a provider can never confirm a change, so the link's own proof lets the owner add a factor now.
                if let (None, FirstSignInStepOutcome::Session(begun)) = (identity.authenticated, &mut signed) {
                    (begun.enrols, begun.to) = (true, "/factors".to_owned());
                }
                Ok(signed)
            })
            .await?
            .to_response(ctx, &FormState::default()),
        _ if ctx.signed.is_none() || *left_in != ctx.csrf_token() => render_sign_in_expired(ctx),
        INTENT_LINK_BY_OWNER => {
            let account = staff::load_own_staff_account(ctx).await?;
            let id = account.id;
            let written = ctx
                .write_transaction(None, UnauditedWriteReason::Nothing, move |uow| link_provider(uow, id, hash))
                .await;
            factors::respond_or_rerender(
                ctx,
                &account,
                FormState::default(),
                written.map(|()| redirect_see_other("/factors?done=linked")),
            )
            .await
        }
        _ => {
            let holder = ctx.read_transaction(move |tx| Ok(credential::find_account_by_key(tx, hash)?)).await?;
            if fresh && holder == Some(ctx.account()?) {
                return Ok(confirm::redirect_after_reauthentication(ctx, &value));
            }
            let mut form = FormState::default();
            // A logout proves nothing here: whoever sits at an unattended computer could skip it.
            let key = if identity.authenticated.is_some() { "provider-unconfirmed" } else { "provider-cannot-confirm" };
            form.add_error("factors", w.t1(key, "name", provider_display_name(provider, &w)));
            factors::build_factors_page(ctx, &staff::load_own_staff_account(ctx).await?, form)
                .await?
                .render_unprocessable()
        }
    }
}

/// Whether the provider's second factor may replace ours. It may not if the account was linked before all its factors
/// were enrolled, because that link could have been made with a leaked password.
fn is_provider_link_trusted(uow: &mut UnitOfWork<'_, '_>, account: AccountId) -> Result<bool> {
    let held = credential::list_active(uow.tx, account)?;
    let mut older = held.iter().take_while(|one| one.kind != CredentialKind::Provider);
    Ok(older.any(|one| one.kind.is_second_factor()) || uow.get(account)?.password.is_none())
}

fn link_provider(uow: &mut UnitOfWork<'_, '_>, account: AccountId, hash: [u8; 32]) -> Result<()> {
    if credential::find_account_by_key(uow.tx, hash)?.is_some() {
        return Err(Error::refused(&CredentialRefusal::Taken));
    }
    let held = credential::list_active(uow.tx, account)?;
    let new = law::add_credential(uow.new_id(), account, CredentialKind::Provider, &held, uow.today).refuse()?;
    Ok(credential::insert_with_keys(uow, &new, &[CredentialKey { hash, ..CredentialKey::default() }])?)
}

/// Links the account to the identity provider through a one-time link, consumes that link and signs in. Refused for an
/// account with a second factor, because signing in through the provider would bypass it.
fn link_provider_by_one_time_token(
    uow: &mut UnitOfWork<'_, '_>,
    ctx: &RequestContext,
    token: &str,
    hash: [u8; 32],
) -> Result<FirstSignInStepOutcome> {
    let one_time = password_link::find_by_token(uow.tx, token)?
        .ok_or(SignInRefusal::LinkGone)
        .refuse()?
        .redeem(uow.now)
        .refuse()?;
    let account = uow.get(one_time.account)?;
    if !account.allows(AccountStep::Act) || law::count_second_factors(&credential::list_active(uow.tx, account.id)?) > 0
    {
        return Err(Error::refused(&SignInRefusal::LinkGone));
    }
    password_link::mark_used(uow.tx, &one_time)?;
    uow.actor.account = Some(account.id);
    link_provider(uow, account.id, hash)?;
    // Using a one-time link always removes the old password: it may have leaked, and an owner who did not request the
    // link must notice.
    if account.password.is_some() {
        uow.update(&Account { password: None, ..account.clone() }, AuditVerb::Change)?;
    }
    session::delete_by_account(uow.tx, account.id, None)?;
    Ok(complete_first_step(uow.tx, ctx, account.id, SessionLifetime::Short, "/work", uow.chance)?)
}

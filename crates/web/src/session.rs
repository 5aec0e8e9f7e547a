//! Sessions: a random token is stored in a `__Host-` cookie, and its digest in the `session` table.

use super::cookies::{find_cookie, set_cookie};
use super::plain_http;
use super::request_context::RequestContext;
use app::{App, Result};
use axum::http::HeaderMap;
use axum::response::Response;
use civic::hex::{decode_hex_exact, encode_hex};
use civic::id::{AccountId, CountyId, Entropy, ResidentId};
use civic::people::sign_in::{self, Session, SessionLifetime, hash_token};
use civic::time::Timestamp;
use std::time::Duration;
use store::people::session;
use store::{Tx, UnauditedWriteReason};

pub use store::people::signed::SignedInUser;

/// The session cookie's name. The `__Host-` prefix restricts the cookie to this host, the root path and secure
/// connections.
pub const SESSION_COOKIE: &str = "__Host-wugong";
/// A fallback cookie with the same token, for browsers that drop the `__Host-` cookie. Set only where
/// `plain_http::allows_non_secure_cookie` permits.
const PLAIN_HTTP_COOKIE: &str = "wugong";

/// The session token that a request carries.
pub(super) fn find_session_token<'a>(app: &App, headers: &'a HeaderMap) -> Option<&'a str> {
    let plain = || {
        find_cookie(headers, PLAIN_HTTP_COOKIE).filter(|_| plain_http::allows_non_secure_cookie(app.setup(), headers))
    };
    find_cookie(headers, SESSION_COOKIE).or_else(plain).filter(|token| token.len() == 64)
}

fn set_session_cookies(ctx: &RequestContext, mut response: Response, token: &str, seconds: Option<i64>) -> Response {
    let plain = ctx.needs_non_secure_cookie().then_some(PLAIN_HTTP_COOKIE);
    for name in [SESSION_COOKIE].into_iter().chain(plain) {
        set_cookie(&ctx.app, &mut response, (name, token), seconds);
    }
    response
}

/// Begins a session inside a transaction and returns the cookie's token.
pub fn begin_session(
    tx: &mut Tx<'_>,
    account: AccountId,
    resident: Option<ResidentId>,
    lasting: SessionLifetime,
    now: Timestamp,
    chance: &mut dyn Entropy,
) -> store::Result<String> {
    let (token, row) = sign_in::begin_session(account, lasting, now, chance);
    session::insert(tx, &Session { resident, ..row })?;
    Ok(encode_hex(&token))
}

/// Like `begin_session`, for staff whose idle time is limited in minutes.
pub fn begin_timed_session(
    tx: &mut Tx<'_>,
    account: AccountId,
    lasting: SessionLifetime,
    now: Timestamp,
    chance: &mut dyn Entropy,
) -> store::Result<String> {
    let (token, row) = sign_in::begin_session(account, lasting, now, chance);
    session::insert(tx, &Session { noted: now, ..row })?;
    Ok(encode_hex(&token))
}

/// How long a request waits for the session's last-used time to be saved. The write continues afterwards.
const SESSION_TOUCH_TIMEOUT: Duration = Duration::from_millis(500);

/// Sets the session cookie on a response. A short session's cookie expires when the browser closes.
pub fn with_session_cookie(
    ctx: &RequestContext,
    response: Response,
    token: &str,
    lasting: SessionLifetime,
) -> Response {
    let seconds = match lasting {
        SessionLifetime::Long | SessionLifetime::OwnPhone => Some(lasting.absolute_timeout_seconds()),
        SessionLifetime::Short => None,
    };
    set_session_cookies(ctx, response, token, seconds)
}

/// Ends the current session and clears its cookie.
pub async fn end_session(ctx: &RequestContext, response: Response) -> Result<Response> {
    if let Some(signed) = &ctx.signed {
        let id = signed.session.hash;
        ctx.app
            .db()
            .write(ctx.county.id, move |tx| {
                session::delete(tx, id)?;
                Ok::<_, app::Error>(tx.commit_unaudited(UnauditedWriteReason::Session, ()))
            })
            .await?;
    }
    Ok(set_session_cookies(ctx, response, "", Some(0)))
}

/// Loads the signed-in user for a token, and updates the session's last-used time if that is old.
pub(super) async fn load_signed_in_user(
    app: &App,
    county: CountyId,
    token: &str,
    address: Option<std::net::IpAddr>,
    now: Timestamp,
    today: civic::time::Day,
) -> Result<Option<SignedInUser>> {
    let Some(token) = decode_hex_exact(token) else { return Ok(None) };
    let hash = hash_token(&token);
    let signed = app
        .db()
        .read(county, move |tx| store::people::signed::load_by_session(tx, hash, today, now).map_err(app::Error::from))
        .await?;
    let Some(signed) = signed else { return Ok(None) };

    let access = &app.setup().staff_access;
    let idle_minutes =
        access.idle_minutes.filter(|_| signed.account_kind == civic::people::account::AccountKind::Staff);
    if !access.admits(&signed.standings, address)
        || idle_minutes.is_some_and(|minutes| signed.session.is_idle_for(minutes, now))
    {
        return Ok(None);
    }

    let refreshed = if idle_minutes.is_some() {
        signed.session.refresh_each_minute(now)
    } else {
        signed.session.refresh_if_due(now)
    };
    if let Some(noted) = refreshed {
        let noting = app.db().write(county, move |tx| {
            session::update_last_use(tx, &noted)?;
            Ok::<_, app::Error>(tx.commit_unaudited(UnauditedWriteReason::Session, ()))
        });
        // A slow or failed update never fails the request: a later request retries it.
        match tokio::time::timeout(SESSION_TOUCH_TIMEOUT, noting).await {
            Ok(Ok(())) => {}
            Ok(Err(error)) => tracing::warn!(?error, "the use of a session could not be noted"),
            Err(_) => tracing::warn!("the use of a session is noted late"),
        }
    }
    Ok(Some(signed))
}

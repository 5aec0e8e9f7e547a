//! Tickets hold the state between two sign-in steps. The browser carries them with an HMAC, and the server stores
//! nothing.

use axum::response::Response;
use civic::hex::encode_hex;
use civic::id::Entropy;
use civic::people::sign_in::hmac_length_prefixed_parts;
use civic::time::Timestamp;
use data_encoding::BASE64URL_NOPAD;
use store::{Tx, limit};
use subtle::ConstantTimeEq;
use web::RequestContext;

pub(super) const TICKET_VALID_MINUTES: i64 = 10;

/// Signed state carried between two sign-in steps. The browser can read a ticket, but cannot forge or change it.
#[derive(Clone)]
pub(super) struct SignInTicket {
    /// A random nonce, which also serves as the passkey challenge.
    pub(super) nonce: [u8; 32],
    until: Timestamp,
    pub(super) values: Vec<String>,
}

fn compute_mac(ctx: &RequestContext, purpose: &str, text: &str) -> String {
    encode_hex(&hmac_length_prefixed_parts(
        &ctx.app.code_hashing_secret(ctx.county.id),
        "wugong.ticket.1",
        &[purpose.as_bytes(), text.as_bytes()],
    ))
}

/// Returns a ticket purpose string that is valid only for the session with this token.
pub(super) fn bind_purpose_to_session_token(purpose: &str, token: &str) -> String {
    format!("{purpose} {token}")
}

/// Returns a ticket purpose string that is valid only for the current request's session.
pub(super) fn bind_purpose_to_current_session(ctx: &RequestContext, purpose: &str) -> String {
    bind_purpose_to_session_token(purpose, ctx.session_token().unwrap_or_default())
}

impl SignInTicket {
    pub(super) fn new(ctx: &RequestContext, values: Vec<String>) -> Self {
        Self { nonce: ctx.app.entropy().token(), until: ctx.now.plus_seconds(TICKET_VALID_MINUTES * 60), values }
    }

    /// Serialises and signs the ticket for a form field, URL or cookie. It is valid only for the same purpose and
    /// county.
    pub(super) fn seal(&self, ctx: &RequestContext, purpose: &str) -> String {
        let json = serde_json::json!([encode_hex(&self.nonce), self.until.millis(), self.values]);
        let text = BASE64URL_NOPAD.encode(json.to_string().as_bytes());
        format!("{text}.{}", compute_mac(ctx, purpose, &text))
    }

    /// Verifies a sealed ticket. Returns `None` if it has expired or was not issued by this site for `purpose`.
    pub(super) fn from_signed_string(ctx: &RequestContext, purpose: &str, sealed: &str) -> Option<Self> {
        let (text, marked) = sealed.split_once('.')?;
        if !bool::from(compute_mac(ctx, purpose, text).as_bytes().ct_eq(marked.as_bytes())) {
            return None;
        }
        let json = BASE64URL_NOPAD.decode(text.as_bytes()).ok()?;
        let (nonce, until, values): (String, i64, Vec<String>) = serde_json::from_slice(&json).ok()?;
        let ticket =
            Self { nonce: civic::hex::decode_hex_exact(&nonce)?, until: Timestamp::from_millis(until), values };
        (ctx.now < ticket.until).then_some(ticket)
    }

    /// Marks the ticket as used, and returns false if it already was. Implemented as a rate limit of one attempt, in a
    /// window derived from the ticket's expiry time so that it cannot reset while the ticket is valid.
    pub(super) fn try_mark_used(&self, tx: &mut Tx<'_>, ctx: &RequestContext) -> store::Result<bool> {
        limit::try_consume_attempt(
            tx,
            &ctx.hashed_rate_limit_key("ticket", &encode_hex(&self.nonce)),
            self.until,
            TICKET_VALID_MINUTES * 60_000,
            1,
        )
    }
}

/// Over https the name has the `__Host-` prefix, so that no sibling domain can plant the cookie.
fn name_cookie(ctx: &RequestContext, name: &str) -> String {
    let prefix = if ctx.app.setup().base_url.starts_with("https://") { "__Host-" } else { "" };
    format!("{prefix}wugong-{name}")
}

/// Returns the sealed ticket from a cookie, or an empty string.
pub(super) fn read_cookie<'v>(ctx: &'v RequestContext, name: &str) -> &'v str {
    ctx.cookie(&name_cookie(ctx, name)).unwrap_or_default()
}

/// Sets a signed ticket as a cookie; an empty ticket deletes the cookie.
pub(super) fn set_ticket_cookie(ctx: &RequestContext, mut response: Response, name: &str, sealed: &str) -> Response {
    let seconds = if sealed.is_empty() { 0 } else { TICKET_VALID_MINUTES * 60 };
    web::set_cookie(&ctx.app, &mut response, (name_cookie(ctx, name), sealed), Some(seconds));
    response
}

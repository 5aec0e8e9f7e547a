//! Keeps slip codes out of the addresses that proxies log (docs/reference/complaints.md).
//!
//! Handlers know only addresses like `/s/CODE`. A browser gets `/s/ALIAS#CODE` instead. The alias opens only with that
//! browser's cookie, and no fragment is sent. Elsewhere the alias leads to the look-up form, whose script reads the fragment.

use crate::RequestContext;
use crate::cookies::{find_cookie, set_cookie};
use crate::outbox::{OUTBOX_HEADER, OUTBOX_KEY_HEADER};
use app::App;
use axum::body::HttpBody;
use axum::http::request::Parts;
use axum::http::{HeaderValue, Method, Uri, header};
use axum::response::Response;
use civic::hex::encode_hex;
use civic::id::Entropy;
use civic::lifecycle::code::ReceiptCode;
use civic::people::sign_in::{CodeHashingKey, hmac_length_prefixed_parts};
use regex::{Captures, Regex};
use std::borrow::Cow;
use std::sync::LazyLock;
use store::cipher::StoredSecretCipher;
use subtle::ConstantTimeEq;

const KEY_COOKIE: &str = "slip_key";
const NEW_SLIP_COOKIE: &str = "new_slip";
const LOOK_UP_PATH: &str = "/look-up";
/// A code follows it in a path, in a query, or in an address that a query holds.
const BEFORE_CODE: &str = "(?:/|%2F)(?:s|q|reports|removal|doubts)(?:/|%2F)|slip(?:=|%3D)";

static CODE: LazyLock<Regex> =
    LazyLock::new(|| compile(&format!(r"(?<before>{BEFORE_CODE})(?<value>[0-9]{{12}})(?-u:\b)")));
static ALIAS: LazyLock<Regex> = LazyLock::new(|| compile(&format!("(?<before>{BEFORE_CODE})(?<value>[0-9a-f]{{80}})")));
static LINK: LazyLock<Regex> = LazyLock::new(|| compile(r#"(?<before> (?:href|action|src)=")(?<value>[^"]*)"#));

#[expect(clippy::expect_used, reason = "the patterns are constants, and a test runs each")]
fn compile(pattern: &str) -> Regex {
    Regex::new(pattern).expect("a valid pattern")
}

fn replace_values<'t>(pattern: &Regex, text: &'t str, replace: impl Fn(&str) -> Option<String>) -> Cow<'t, str> {
    pattern.replace_all(text, |found: &Captures<'_>| {
        let (_, [before, value]) = found.extract();
        format!("{before}{}", replace(value).as_deref().unwrap_or(value))
    })
}

fn find_code(address: &str) -> Option<&str> {
    Some(CODE.captures(address)?.name("value")?.as_str())
}

fn starts_with(pattern: &Regex, address: &str) -> bool {
    pattern.find(address).is_some_and(|found| found.start() == 0)
}

/// The address for a QR code.
pub fn build_printed_url(ctx: &RequestContext, code: ReceiptCode) -> String {
    ctx.absolute_url_for(&format!("{LOOK_UP_PATH}#{}", code.to_digit_string()))
}

/// The server stores nothing of it, and the browser forgets it when it closes.
#[derive(Clone)]
pub(crate) struct BrowserKey {
    app: App,
    key: CodeHashingKey,
    new_cookie: Option<String>,
    is_look_up_form: bool,
}

/// Turns the aliases of a request into codes. Programs keep the released addresses.
pub(crate) fn reveal_codes(app: &App, head: &mut Parts) {
    let sent = |name: &str| head.headers.get(name).and_then(|value| value.to_str().ok()).unwrap_or_default();
    let wants_page = sent("accept").contains("text/html")
        || [OUTBOX_HEADER, OUTBOX_KEY_HEADER].iter().any(|name| head.headers.contains_key(name));
    let is_browser = sent("user-agent").starts_with("Mozilla/") && wants_page;
    let address = head.uri.path_and_query().map_or("/", |address| address.as_str());
    if !is_browser && !ALIAS.is_match(address) {
        return;
    }

    let kept = find_cookie(&head.headers, KEY_COOKIE);
    // The look-up form sets the cookie, so this browser takes none. After a printed code, nothing is left to hide.
    if (kept.is_none() && head.method == Method::POST && address == LOOK_UP_PATH) || starts_with(&CODE, address) {
        return;
    }

    let cookie = kept.map_or_else(|| encode_hex(&app.entropy().salt()), str::to_owned);
    let key = CodeHashingKey(hmac_length_prefixed_parts(
        &CodeHashingKey(app.setup().secret),
        "wugong.slip-key.1",
        &[cookie.as_bytes()],
    ));
    let new_cookie = kept.is_none().then_some(cookie);

    let revealed = replace_values(&ALIAS, address, |alias| StoredSecretCipher::SLIP_ADDRESS.decrypt(&key, "", alias));
    if head.method == Method::GET && starts_with(&ALIAS, &revealed) {
        head.uri = Uri::from_static(LOOK_UP_PATH);
    } else if let Cow::Owned(revealed) = revealed
        && let Ok(uri) = revealed.parse()
    {
        head.uri = uri;
    }

    let is_look_up_form = head.uri.path() == LOOK_UP_PATH;
    head.extensions.insert(BrowserKey { app: app.clone(), key, new_cookie, is_look_up_form });
}

impl BrowserKey {
    pub(crate) fn hide_in_address(&self, address: &str) -> Option<String> {
        let code = find_code(address)?;
        let hidden = replace_values(&CODE, address, |code| {
            let nonce = hmac_length_prefixed_parts(&self.key, "wugong.slip-nonce.1", &[code.as_bytes()]);
            StoredSecretCipher::SLIP_ADDRESS.encrypt_with_nonce(&self.key, "", code, *nonce.first_chunk()?)
        });

        Some(if starts_with(&CODE, address) && !address.contains('#') {
            format!("{hidden}#{code}")
        } else {
            hidden.into_owned()
        })
    }

    pub(crate) async fn hide_codes(&self, mut response: Response) -> Response {
        let headers = response.headers();
        let sent = |name| headers.get(name).and_then(|value| value.to_str().ok()).unwrap_or_default();
        let location = self.hide_in_address(sent(header::LOCATION)).and_then(|to| HeaderValue::try_from(to).ok());
        let is_page = sent(header::CONTENT_TYPE).starts_with("text/html")
            && sent(header::CONTENT_ENCODING).is_empty()
            && response.body().size_hint().exact().is_some();
        let mut needs_cookie = self.is_look_up_form || location.is_some();
        if let Some(to) = location {
            response.headers_mut().insert(header::LOCATION, to);
        }

        if is_page {
            let mut bytes =
                axum::body::to_bytes(std::mem::take(response.body_mut()), usize::MAX).await.unwrap_or_default();
            if let Some(html) = str::from_utf8(&bytes).ok().filter(|html| CODE.is_match(html)) {
                bytes = replace_values(&LINK, html, |address| self.hide_in_address(address)).into_owned().into();
                response.headers_mut().remove(header::CONTENT_LENGTH);
                needs_cookie = true;
            }
            *response.body_mut() = bytes.into();
        }

        if needs_cookie {
            self.set_cookie(&mut response);
        }
        response
    }

    pub(crate) fn set_cookie(&self, response: &mut Response) {
        if let Some(cookie) = &self.new_cookie {
            set_cookie(&self.app, response, (KEY_COOKIE, cookie.as_str()), None);
        }
    }
}

/// Lets the browser that has just made a slip open it, even while others at its address have used up the limit.
pub(crate) fn vouch_for_new_slip(ctx: &RequestContext, address: &str, response: &mut Response) {
    if let Some(code) = find_code(address) {
        set_cookie(&ctx.app, response, (NEW_SLIP_COOKIE, ctx.hashed_rate_limit_key("made", code)), Some(1800));
    }
}

pub(crate) fn is_new_slip(ctx: &RequestContext, code: ReceiptCode) -> bool {
    let expected = ctx.hashed_rate_limit_key("made", &code.to_digit_string());
    ctx.cookie(NEW_SLIP_COOKIE).is_some_and(|cookie| cookie.as_bytes().ct_eq(expected.as_bytes()).into())
}

//! Reads and sets cookies.

use app::App;
use axum::http::{HeaderMap, HeaderValue, header};
use axum::response::Response;
use cookie::time::Duration;
use cookie::{Cookie, SameSite};

pub const COOKIE_YEAR_SECONDS: i64 = 365 * 86_400;

/// The first cookie of that name whose value is UTF-8. The header is split as bytes, because other sites under the same domain set cookies
/// in any encoding.
pub fn find_cookie<'a>(headers: &'a HeaderMap, name: &str) -> Option<&'a str> {
    headers
        .get_all(header::COOKIE)
        .into_iter()
        .flat_map(|line| line.as_bytes().split(|byte| *byte == b';'))
        .filter_map(|pair| pair.trim_ascii().strip_prefix(name.as_bytes())?.strip_prefix(b"="))
        .find_map(|value| std::str::from_utf8(value).ok())
}

/// Without `seconds` the cookie ends with the browser, and with 0 it is deleted. No script can read it.
/// `SameSite=Lax` lets a browser send it on the way back from an identity provider.
pub fn set_cookie<'c>(app: &App, response: &mut Response, cookie: impl Into<Cookie<'c>>, seconds: Option<i64>) {
    let mut cookie: Cookie<'c> = cookie.into();
    if cookie.path().is_none() {
        cookie.set_path("/");
    }

    cookie.set_secure(app.setup().base_url.starts_with("https://") || cookie.name().starts_with("__Host-"));
    cookie.set_http_only(true);
    cookie.set_same_site(SameSite::Lax);
    cookie.set_max_age(seconds.map(Duration::seconds));

    if let Ok(value) = HeaderValue::try_from(cookie.to_string()) {
        response.headers_mut().append(header::SET_COOKIE, value);
    }
}

//! Signing in without TLS. Browsers drop a `Secure` cookie that comes over plain HTTP, and Safari does so even on 127.0.0.1 (docs/operating/sign-in.md).

use super::origin;
use app::AppDependencies;
use axum::http::{HeaderMap, Uri};
use std::net::IpAddr;

/// Whether the session cookie may be set without `Secure`. Allowed in a demo or on the server's own machine, and never
/// with an https `base_url`.
pub(super) fn allows_non_secure_cookie(setup: &AppDependencies, headers: &HeaderMap) -> bool {
    !setup.base_url.starts_with("https://") && (setup.demo || is_loopback(&lowercase_host(headers)))
}

/// Whether the browser says that it shows this site over plain HTTP.
pub(super) fn is_browser_on_plain_http(headers: &HeaderMap) -> bool {
    origin::is_plain_http(headers, &lowercase_host(headers))
}

/// Whether the browser would drop the session's cookie.
pub(super) fn would_drop_session_cookie(setup: &AppDependencies, headers: &HeaderMap) -> bool {
    is_browser_on_plain_http(headers)
        && !allows_non_secure_cookie(setup, headers)
        && !is_loopback(&lowercase_host(headers))
}

fn lowercase_host(headers: &HeaderMap) -> String {
    origin::request_host(headers, &Uri::default()).to_ascii_lowercase()
}

fn is_loopback(host: &str) -> bool {
    let name = host.rsplit_once(':').filter(|(_, port)| !port.ends_with(']')).map_or(host, |(name, _)| name);
    name.rsplit('.').next() == Some("localhost")
        || name.trim_matches(['[', ']']).parse::<IpAddr>().is_ok_and(|ip| ip.is_loopback())
}

//! The HTTP client for calls to other servers. Error statuses are returned as responses.
//!
//! It follows no redirects, because that could send a key or a secret to a host that the operator did not name.

use std::net::IpAddr;
use std::sync::{Arc, LazyLock};
use std::time::Duration;
use ureq::tls::{PemItem, RootCerts, TlsConfig, parse_pem};
use ureq::{Agent, Proxy};

/// A client that uses no proxy. `patience` is the timeout for a whole call.
pub fn build_client_without_proxy(patience: Duration) -> Agent {
    build_agent(patience, None)
}

/// A client with the environment's proxy, if that suits `url`.
pub fn build_client_for_url(url: &str, patience: Duration) -> Agent {
    build_agent(patience, find_proxy(url))
}

/// The client between a county and its witness. A witness fetches leaves while it answers a post, so posts wait longer.
pub fn build_log_client() -> app::record::log::LogClient {
    Arc::new(|url, body| {
        let answer = match body {
            Some(body) => build_client_for_url(url, Duration::from_secs(15)).post(url).send(body),
            None => build_client_for_url(url, Duration::from_secs(10)).get(url).call(),
        };
        answer
            .and_then(|mut answer| {
                Ok((answer.status().as_u16(), answer.body_mut().with_config().limit(32 << 20).read_to_string()?))
            })
            .map_err(|error| describe_error(&error))
    })
}

/// A proxy leads out of the network, so this machine and private addresses are called directly. `NO_PROXY` names more.
pub fn find_proxy(url: &str) -> Option<Proxy> {
    let uri: ureq::http::Uri = url.parse().ok()?;
    Proxy::try_from_env().filter(|_| !uri.host().is_some_and(is_private_host))
}

pub(crate) fn is_private_host(host: &str) -> bool {
    match host.trim_matches(['[', ']']).parse() {
        Ok(IpAddr::V4(address)) => address.is_loopback() || address.is_private(),
        Ok(IpAddr::V6(address)) => address.is_loopback() || address.is_unique_local(),
        Err(_) => host == "localhost",
    }
}

/// The error without its URL, which can hold a key.
pub fn describe_error(error: &ureq::Error) -> String {
    if matches!(error, ureq::Error::BadUri(_) | ureq::Error::Http(_)) {
        "the request cannot be built".to_owned()
    } else {
        error.to_string()
    }
}

/// The system's authorities and those of `SSL_CERT_FILE`, so that a county's own is trusted. Without any, the bundled ones.
#[expect(clippy::disallowed_methods, reason = "this variable is OpenSSL's, and no setting of ours")]
static ROOT_CERTIFICATES: LazyLock<RootCerts> = LazyLock::new(|| {
    let system = ["/etc/ssl/certs/ca-certificates.crt", "/etc/pki/tls/certs/ca-bundle.crt"].map(Into::into);
    let mut found = Vec::new();
    for pem in system.into_iter().chain(std::env::var_os("SSL_CERT_FILE")).filter_map(|path| std::fs::read(path).ok()) {
        found.extend(
            parse_pem(&pem)
                .map_while(Result::ok)
                .filter_map(|item| if let PemItem::Certificate(one) = item { Some(one) } else { None }),
        );
    }
    if found.is_empty() { RootCerts::WebPki } else { RootCerts::new_with_certs(&found) }
});

fn build_agent(patience: Duration, proxy: Option<Proxy>) -> Agent {
    #[expect(deprecated, reason = "post-quantum key exchange would need a second library of cryptography")]
    let provider = Arc::new(rustls::crypto::ring::default_provider());
    let tls =
        TlsConfig::builder().unversioned_rustls_crypto_provider(provider).root_certs(ROOT_CERTIFICATES.clone()).build();

    let config = Agent::config_builder().timeout_global(Some(patience)).proxy(proxy).tls_config(tls);
    config.max_redirects(0).http_status_as_error(false).build().into()
}

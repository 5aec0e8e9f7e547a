//! The HTTP client for calls to other servers. It answers every status as a response.
//!
//! It follows no redirect, because that would carry a key or a secret to a host that the operator did not name.

use std::time::Duration;
use ureq::{Agent, Proxy};

/// A client that uses no proxy. `patience` limits one call with its whole answer.
pub(crate) fn direct(patience: Duration) -> Agent {
    agent(patience, None)
}

/// As [`direct`], but through the proxy that the environment names, if there is one.
pub(crate) fn proxied(patience: Duration) -> Agent {
    agent(patience, Proxy::try_from_env())
}

fn agent(patience: Duration, proxy: Option<Proxy>) -> Agent {
    let config = Agent::config_builder().timeout_global(Some(patience)).proxy(proxy);
    config.max_redirects(0).http_status_as_error(false).build().into()
}

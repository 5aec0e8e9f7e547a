//! The HTTP client for partners' Open311 servers.

use civic::decide::open311::outbound::Problem;
use site::decide::open311::{Reply, Transport};
use std::time::Duration;

/// How long one call may take, with its whole answer.
const PATIENCE: Duration = Duration::from_secs(10);
/// The largest answer. A full list of 1,000 requests fits.
const BYTES_MAX: u64 = 4 * 1024 * 1024;

/// Calls the origins of the setting `open311_origins`.
pub struct Http {
    agent: ureq::Agent,
    origins: Vec<String>,
}

impl Http {
    /// With no origins, nothing can be called.
    pub fn new(origins: Vec<String>) -> Self {
        // A proxy would carry the key to a host that the operator did not name.
        Self { agent: crate::http_client::direct(PATIENCE), origins }
    }
}

impl Transport for Http {
    fn origins(&self) -> &[String] {
        &self.origins
    }

    fn call(&self, url: &str, form: Option<&str>) -> Result<Reply, Problem> {
        // The text of an error can hold the address, and with it the key. So only its kind is passed on.
        let problem = |error: ureq::Error| match error {
            ureq::Error::BodyExceedsLimit(_) => Problem::Unreadable,
            _ => Problem::Unreachable,
        };
        let sent = match form {
            Some(form) => self
                .agent
                .post(url)
                .header("content-type", "application/x-www-form-urlencoded; charset=utf-8")
                .send(form),
            None => self.agent.get(url).call(),
        };
        let mut response = sent.map_err(problem)?;
        let body = response.body_mut().with_config().limit(BYTES_MAX).read_to_vec().map_err(problem)?;
        Ok(Reply { status: response.status().as_u16(), body })
    }
}

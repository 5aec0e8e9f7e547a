//! The client: calls a partner's endpoint in XML, which every server must speak.

mod outgoing;
mod records;
mod round;

pub use round::exchange;

use crate::frame::{App, Sealed};
use civic::decide::open311::outbound::Problem;
use civic::decide::open311::partner::{Endpoint, OFFERS_MAX, Offer};
use civic::decide::open311::{ID_MAX, fitted};
use civic::id::CountyId;
use records::{Record, records};

/// An endpoint's answer.
pub struct Reply {
    pub status: u16,
    pub body: Vec<u8>,
}

/// The way out to partners' servers. The binary passes it in.
pub trait Transport: Send + Sync {
    /// The origins that the operator allows, such as `https://host:8443`.
    fn origins(&self) -> &[String];
    /// Sends a GET, or a POST with a form. It blocks, follows no redirect, and bounds the time and the size of the answer.
    fn call(&self, url: &str, form: Option<&str>) -> Result<Reply, Problem>;
}

/// A call that failed.
#[derive(Clone, Debug)]
pub(super) struct Failure {
    pub(super) problem: Problem,
    /// The HTTP status and the server's own description, without our key.
    pub(super) detail: Option<String>,
}

impl From<Problem> for Failure {
    fn from(problem: Problem) -> Self {
        Self { problem, detail: None }
    }
}

/// Whether an address is a plain path under an allowed origin.
fn allowed(address: &str, origins: &[String]) -> bool {
    let plain = |path: &str| {
        (path.is_empty() || path.starts_with('/'))
            && !path.contains("..")
            && path.chars().all(|c| c.is_ascii_alphanumeric() || "/._-~".contains(c))
    };
    origins.iter().any(|origin| address.strip_prefix(origin.as_str()).is_some_and(plain))
}

/// A foreign id as one part of a path.
fn segment(id: &str) -> String {
    form_urlencoded::byte_serialize(id.as_bytes()).collect::<String>().replace('+', "%20")
}

/// Calls to one endpoint. They block.
pub(super) struct Client<'e> {
    transport: &'e dyn Transport,
    endpoint: &'e Endpoint,
    key: String,
}

impl<'e> Client<'e> {
    /// Checks the address each time, because the operator may have taken its origin off the list.
    pub(super) fn new(app: &'e App, county: CountyId, endpoint: &'e Endpoint) -> Result<Self, Failure> {
        let transport = &*app.setup().open311;
        if !allowed(&endpoint.address, transport.origins()) {
            return Err(Problem::NotAllowed.into());
        }
        let key = match &endpoint.sealed_key {
            Some(sealed) => {
                Sealed::PARTNER.open(&app.code_secret(county), &endpoint.address, sealed).ok_or(Problem::Key)?
            }
            None => String::new(),
        };
        Ok(Self { transport, endpoint, key })
    }

    /// The `item` elements of the answer, which must have the `root` element. Empty parameters are left out.
    fn call(
        &self,
        post: bool,
        path: &str,
        pairs: &[(&str, &str)],
        (root, item): (&str, &str),
    ) -> Result<Vec<Record>, Failure> {
        let own = [("api_key", self.key.as_str()), ("jurisdiction_id", self.endpoint.jurisdiction.as_str())];
        let pairs = own.iter().chain(pairs).filter(|(_, value)| !value.is_empty());
        let form = form_urlencoded::Serializer::new(String::new()).extend_pairs(pairs).finish();
        let url = format!("{}/{path}.xml", self.endpoint.address);
        let reply = if post {
            self.transport.call(&url, Some(&form))?
        } else {
            self.transport.call(format!("{url}?{form}").trim_end_matches('?'), None)?
        };
        let (body, status) = (String::from_utf8_lossy(&reply.body), reply.status);
        let problem = match status {
            200..=299 => match records(&body, root, item) {
                Some(found) => return Ok(found),
                None => Problem::Unreadable,
            },
            300..=399 => Problem::Redirect,
            401 | 403 => Problem::Key,
            400..=499 if status != 429 => Problem::Refused,
            _ => Problem::Broken,
        };
        let errors = records(&body, "errors", "error").unwrap_or_default();
        let said = errors.first().map(|one| one.get("description")).unwrap_or_default();
        let said = if self.key.is_empty() { said.to_owned() } else { said.replace(&self.key, "****") };
        Err(Failure { problem, detail: Some(fitted(&format!("HTTP {status} {said}"), 200)) })
    }

    /// The service list. An empty one is a failure.
    pub(super) fn offers(&self) -> Result<Vec<Offer>, Failure> {
        let offer = |one: &Record| {
            let code = one.id("service_code")?;
            let name = fitted(one.get("service_name"), ID_MAX);
            Some(Offer { code, name, metadata: one.get("metadata").eq_ignore_ascii_case("true") })
        };
        let listed = self.call(false, "services", &[], ("services", "service"))?;
        let offers: Vec<Offer> = listed.iter().filter_map(offer).take(OFFERS_MAX).collect();
        if offers.is_empty() { Err(Problem::Unreadable.into()) } else { Ok(offers) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_plain_path_under_a_listed_origin_is_allowed() {
        let origins = ["https://one.invalid".to_owned()];
        for address in ["https://one.invalid", "https://one.invalid/open311/v2"] {
            assert!(allowed(address, &origins) && !allowed(address, &[]), "{address}");
        }
        for rest in [".two.invalid/v2", "@two.invalid", ":8443/v2", "/v2?x=", "/v2#", "/a/../b", "/a b"] {
            assert!(!allowed(&format!("https://one.invalid{rest}"), &origins), "{rest}");
        }
        assert_eq!(segment("a/b c?"), "a%2Fb%20c%3F");
    }
}

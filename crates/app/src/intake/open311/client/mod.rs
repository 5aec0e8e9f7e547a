//! The Open311 client. It calls a partner's endpoint in XML, which every server must support.

mod outgoing;
mod records;
mod sync;

use crate::App;
use civic::id::CountyId;
use civic::intake::open311::outbound::EndpointProblem;
use civic::intake::open311::partner::{Endpoint, PARTNER_SERVICES_MAX, PartnerService};
use civic::intake::open311::{EXTERNAL_ID_CHARS_MAX, sanitise_text};
use records::{XmlRecord, parse_records};
use store::cipher::StoredSecretCipher;

pub use sync::sync_due_requests;

pub struct EndpointResponse {
    pub status: u16,
    pub body: Vec<u8>,
}

/// The HTTP transport to partners' servers, supplied by the binary.
pub trait Transport: Send + Sync {
    /// The origins that the operator allows, such as `https://host:8443`.
    fn origins(&self) -> &[String];
    /// Sends a GET, or a POST if there is a form. It blocks, follows no redirects, and limits the response time and
    /// size.
    fn call(&self, url: &str, form: Option<&str>) -> Result<EndpointResponse, EndpointProblem>;
}

#[derive(Clone, Debug)]
pub struct CallFailure {
    pub problem: EndpointProblem,
    /// The HTTP status and the server's description, with our key masked.
    pub detail: Option<String>,
}

impl From<EndpointProblem> for CallFailure {
    fn from(problem: EndpointProblem) -> Self {
        Self { problem, detail: None }
    }
}

/// Whether `address` is one of the allowed `origins` followed by a plain path.
fn is_allowed_endpoint_url(address: &str, origins: &[String]) -> bool {
    let plain = |path: &str| {
        (path.is_empty() || path.starts_with('/'))
            && !path.contains("..")
            && path.chars().all(|c| c.is_ascii_alphanumeric() || "/._-~".contains(c))
    };
    origins.iter().any(|origin| address.strip_prefix(origin.as_str()).is_some_and(plain))
}

/// A blocking client for one endpoint.
pub struct Open311Client<'e> {
    transport: &'e dyn Transport,
    endpoint: &'e Endpoint,
    key: String,
}

impl<'e> Open311Client<'e> {
    /// Checks the address every time, because the operator may have removed its origin from the allow list.
    pub fn new(app: &'e App, county: CountyId, endpoint: &'e Endpoint) -> Result<Self, CallFailure> {
        let transport = &*app.setup().open311;
        if !is_allowed_endpoint_url(&endpoint.address, transport.origins()) {
            return Err(EndpointProblem::NotAllowed.into());
        }
        let key = match &endpoint.sealed_key {
            Some(sealed) => StoredSecretCipher::PARTNER_API_KEY
                .decrypt(&app.code_hashing_secret(county), &endpoint.address, sealed)
                .ok_or(EndpointProblem::Key)?,
            None => String::new(),
        };
        Ok(Self { transport, endpoint, key })
    }

    /// Returns the `item` elements of the response, whose root must be `root`. Empty parameters are omitted.
    fn fetch_records(
        &self,
        post: bool,
        path: &str,
        pairs: &[(&str, &str)],
        (root, item): (&str, &str),
    ) -> Result<Vec<XmlRecord>, CallFailure> {
        let own = [("api_key", self.key.as_str()), ("jurisdiction_id", self.endpoint.jurisdiction.as_str())];
        let encode = |skipped: usize| {
            let pairs = own.iter().skip(skipped).chain(pairs).filter(|(_, value)| !value.is_empty());
            form_urlencoded::Serializer::new(String::new()).extend_pairs(pairs).finish()
        };
        let url = format!("{}/{path}.xml", self.endpoint.address);
        let get = |query: String| self.transport.call(format!("{url}?{query}").trim_end_matches('?'), None);
        let mut reply = if post { self.transport.call(&url, Some(&encode(0)))? } else { get(encode(0))? };
        // Some servers want the key on every call, and mySociety's refuses it on most that only read.
        if !post && reply.status == 400 && !self.key.is_empty() {
            reply = Some(get(encode(1))?).filter(|bare| bare.status == 200).unwrap_or(reply);
        }
        let (body, status) = (String::from_utf8_lossy(&reply.body), reply.status);
        let problem = match status {
            200..=299 => match parse_records(&body, root, item) {
                Some(found) => return Ok(found),
                None => EndpointProblem::Unreadable,
            },
            300..=399 => EndpointProblem::Redirect,
            401 | 403 => EndpointProblem::Key,
            400..=499 if status != 429 => EndpointProblem::Refused,
            _ => EndpointProblem::Broken,
        };
        let errors = parse_records(&body, "errors", "error").unwrap_or_default();
        let said = errors.first().map(|one| one.child_text("description")).unwrap_or_default();
        let said = if self.key.is_empty() { said.to_owned() } else { said.replace(&self.key, "****") };
        Err(CallFailure { problem, detail: Some(sanitise_text(&format!("HTTP {status} {said}"), 200)) })
    }

    /// Fetches the service list. An empty list is an error.
    pub fn fetch_services(&self) -> Result<Vec<PartnerService>, CallFailure> {
        let offer = |one: &XmlRecord| {
            let code = one.parse_id_field("service_code")?;
            let name = sanitise_text(one.child_text("service_name"), EXTERNAL_ID_CHARS_MAX);
            Some(PartnerService { code, name, metadata: one.child_text("metadata").eq_ignore_ascii_case("true") })
        };
        let listed = self.fetch_records(false, "services", &[], ("services", "service"))?;
        let offers: Vec<PartnerService> = listed.iter().filter_map(offer).take(PARTNER_SERVICES_MAX).collect();
        if offers.is_empty() { Err(EndpointProblem::Unreadable.into()) } else { Ok(offers) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_plain_path_under_a_listed_origin_is_allowed() {
        let origins = ["https://one.invalid".to_owned()];
        for address in ["https://one.invalid", "https://one.invalid/open311/v2"] {
            assert!(is_allowed_endpoint_url(address, &origins) && !is_allowed_endpoint_url(address, &[]), "{address}");
        }
        for rest in [".two.invalid/v2", "@two.invalid", ":8443/v2", "/v2?x=", "/v2#", "/a/../b", "/a b"] {
            assert!(!is_allowed_endpoint_url(&format!("https://one.invalid{rest}"), &origins), "{rest}");
        }
        assert_eq!(crate::percent::percent_encode("a/b c?"), "a%2Fb%20c%3F");
    }
}

//! An OpenID Connect client: discovery and the authorization code flow with PKCE (Core 1.0, Discovery 1.0, RFC 7636).
//!
//! Nothing is cached between sign-ins. Each sign-in fetches the provider's configuration and keys again, so a new key
//! works and a withdrawn key fails immediately (`docs/operating/sign-in.md`).

mod id_token;

pub use id_token::{CLOCK_LEEWAY_SECONDS, ProviderIdentity};

use civic::time::Timestamp;
use data_encoding::{BASE64, BASE64URL_NOPAD};
use serde::Deserialize;
use serde::de::DeserializeOwned;
use sha2::{Digest, Sha256};
use std::sync::Arc;

/// One request to the provider: a POST if it has a form, otherwise a GET.
pub struct ProviderRequest<'a> {
    pub url: &'a str,
    /// A body of the type `application/x-www-form-urlencoded`.
    pub form: Option<&'a str>,
    /// The value of the `Authorization` header.
    pub authorization: Option<&'a str>,
}

/// The transport to the provider: HTTP in the binary, and a mock in tests.
pub trait Transport: Send + Sync {
    /// Blocks, and returns the status and body. Must limit time and size, and must not follow redirects.
    ///
    /// # Errors
    /// A message for the operator that says why no response came.
    fn call(&self, call: &ProviderRequest<'_>) -> Result<(u16, Vec<u8>), String>;
}

/// The county's identity provider, as configured in the settings.
#[derive(Clone)]
pub struct OidcProvider {
    /// The display name, which may be empty.
    pub name: String,
    pub issuer: String,
    pub client_id: String,
    /// Empty for a public client.
    pub client_secret: String,
    /// The values of `amr` that count as a second factor.
    pub amr: Vec<String>,
    /// The values of `acr` that count as a second factor.
    pub acr: Vec<String>,
    pub transport: Arc<dyn Transport>,
}

/// Why a sign-in through the provider fails. The messages are for the log and contain no code, token or subject.
#[derive(Debug, thiserror::Error)]
pub enum OidcError {
    /// The provider does not respond, or its response is invalid.
    #[error("{0}")]
    Unavailable(String),
    /// The provider rejected the code, or its token fails verification.
    #[error("{0}")]
    Refused(String),
}

/// The part of the provider's configuration that the flow needs.
#[derive(Deserialize)]
pub struct DiscoveryDocument {
    issuer: String,
    authorization_endpoint: String,
    token_endpoint: String,
    jwks_uri: String,
    end_session_endpoint: Option<String>,
    #[serde(default)]
    token_endpoint_auth_methods_supported: Vec<String>,
}

/// The values of one sign-in attempt, which bind the provider's response to the requesting browser.
pub struct AuthCodeFlow {
    pub redirect_uri: String,
    pub state: String,
    pub nonce: String,
    pub verifier: String,
}

/// Whether secrets may be sent to `url`: it uses TLS or is a loopback address.
pub fn is_secure_url(url: &str) -> bool {
    url.parse::<http::Uri>().is_ok_and(|uri| match (uri.scheme_str(), uri.host()) {
        (Some("https"), Some(_)) => true,
        (Some("http"), Some(host)) => ["localhost", "127.0.0.1", "[::1]"].contains(&host),
        _ => false,
    })
}

fn encode_form(pairs: &[(&str, &str)]) -> String {
    form_urlencoded::Serializer::new(String::new()).extend_pairs(pairs).finish()
}

fn append_query(endpoint: &str, query: &str) -> String {
    format!("{endpoint}{}{query}", if endpoint.contains('?') { '&' } else { '?' })
}

impl OidcProvider {
    fn request_json<T: DeserializeOwned>(&self, call: &ProviderRequest<'_>) -> Result<T, OidcError> {
        let unavailable = |what: String| OidcError::Unavailable(format!("{}: {what}", call.url));
        match self.transport.call(call).map_err(unavailable)? {
            (200, body) => {
                serde_json::from_slice(&body).map_err(|_| unavailable("the answer is not the expected JSON".to_owned()))
            }
            (400 | 401, body) if call.form.is_some() => {
                let body: serde_json::Value = serde_json::from_slice(&body).unwrap_or_default();
                let error = body.get("error").and_then(|error| error.as_str()).unwrap_or_default();
                Err(OidcError::Refused(format!(
                    "the token endpoint answered {:.40}",
                    error.escape_default().to_string()
                )))
            }
            (status, _) => Err(unavailable(format!("status {status}"))),
        }
    }

    fn get_json<T: DeserializeOwned>(&self, url: &str) -> Result<T, OidcError> {
        self.request_json(&ProviderRequest { url, form: None, authorization: None })
    }

    /// Fetches the provider's discovery document. Blocks.
    ///
    /// # Errors
    /// Fails if the document cannot be read, names another issuer, or has an endpoint without TLS.
    pub fn fetch_discovery_document(&self) -> Result<DiscoveryDocument, OidcError> {
        let found: DiscoveryDocument =
            self.get_json(&format!("{}/.well-known/openid-configuration", self.issuer.trim_end_matches('/')))?;
        if found.issuer != self.issuer {
            return Err(OidcError::Unavailable(format!(
                "the provider calls itself {:?}, and oidc_issuer is {:?}",
                found.issuer, self.issuer
            )));
        }
        if ![&found.authorization_endpoint, &found.token_endpoint, &found.jwks_uri]
            .into_iter()
            .all(|url| self.accepts_endpoint(url))
        {
            return Err(OidcError::Unavailable("the provider names an endpoint without https".to_owned()));
        }
        Ok(found)
    }

    /// Builds the URL that the browser is sent to. `anew` forces re-authentication even if the provider has a session.
    pub fn authorization_url(&self, flow: &AuthCodeFlow, anew: bool) -> Result<String, OidcError> {
        let endpoint = self.fetch_discovery_document()?.authorization_endpoint;
        let (challenge, acr) = (BASE64URL_NOPAD.encode(&Sha256::digest(flow.verifier.as_bytes())), self.acr.join(" "));
        let mut pairs = vec![
            ("response_type", "code"),
            ("scope", "openid"),
            ("client_id", self.client_id.as_str()),
            ("redirect_uri", flow.redirect_uri.as_str()),
            ("state", flow.state.as_str()),
            ("nonce", flow.nonce.as_str()),
            ("code_challenge", challenge.as_str()),
            ("code_challenge_method", "S256"),
        ];
        pairs.extend((!acr.is_empty()).then_some(("acr_values", acr.as_str())));
        if anew {
            // `max_age` obliges the provider to say when it authenticated.
            pairs.extend([("prompt", "login"), ("max_age", "300")]);
        }
        Ok(append_query(&endpoint, &encode_form(&pairs)))
    }

    /// Builds the URL that ends the browser's session at the provider and leads back (RP-Initiated Logout 1.0). Returns
    /// `None` if the provider has no such endpoint with TLS. Blocks.
    pub fn logout_url(&self, flow: &AuthCodeFlow, id_token: &str) -> Result<Option<String>, OidcError> {
        let query = encode_form(&[
            ("id_token_hint", id_token),
            ("client_id", &self.client_id),
            ("post_logout_redirect_uri", &flow.redirect_uri),
            ("state", &flow.state),
        ]);
        let endpoint = self.fetch_discovery_document()?.end_session_endpoint.filter(|url| self.accepts_endpoint(url));
        Ok(endpoint.map(|endpoint| append_query(&endpoint, &query)))
    }

    /// Plain HTTP loopback endpoints are accepted only if the issuer itself uses plain HTTP on this machine.
    fn accepts_endpoint(&self, url: &str) -> bool {
        is_secure_url(url) && (url.starts_with("https://") || self.issuer.starts_with("http://"))
    }

    /// Exchanges the code for an ID token and verifies it. Blocks.
    pub fn exchange_code(
        &self,
        flow: &AuthCodeFlow,
        code: &str,
        now: Timestamp,
    ) -> Result<ProviderIdentity, OidcError> {
        #[derive(Deserialize)]
        struct Tokens {
            id_token: String,
        }
        let found = self.fetch_discovery_document()?;
        let offers = |method: &str| found.token_endpoint_auth_methods_supported.iter().any(|one| one == method);
        let mut pairs = vec![
            ("grant_type", "authorization_code"),
            ("code", code),
            ("redirect_uri", flow.redirect_uri.as_str()),
            ("code_verifier", flow.verifier.as_str()),
        ];
        let mut basic = None;
        if self.client_secret.is_empty() {
            pairs.push(("client_id", &self.client_id));
        } else if offers("client_secret_post") && !offers("client_secret_basic") {
            pairs.extend([("client_id", self.client_id.as_str()), ("client_secret", self.client_secret.as_str())]);
        } else {
            // The client id and secret are form-encoded before Basic authentication (RFC 6749, 2.3.1).
            let halves = [&self.client_id, &self.client_secret]
                .map(|half| form_urlencoded::byte_serialize(half.as_bytes()).collect::<String>());
            basic = Some(format!("Basic {}", BASE64.encode(halves.join(":").as_bytes())));
        }
        let tokens: Tokens = self.request_json(&ProviderRequest {
            url: &found.token_endpoint,
            form: Some(&encode_form(&pairs)),
            authorization: basic.as_deref(),
        })?;
        let keys = self.get_json(&found.jwks_uri)?;
        id_token::verify_id_token(self, &tokens.id_token, &keys, &flow.nonce, now)
            .map_err(|why| OidcError::Refused(format!("the ID token {why}")))
    }
}

//! Checks an ID token (OpenID Connect Core 1.0, 3.1.3.7).

use super::OidcProvider;
use crate::people::sign_in::public_key::{PublicKey, SignatureEncoding, decode_base64url};
use civic::time::Timestamp;
use serde_json::Value as Json;

/// How far the provider's clock may differ from ours.
pub const CLOCK_LEEWAY_SECONDS: i64 = 60;
const JWKS_KEYS_MAX: usize = 100;
const SUBJECT_BYTES_MAX: usize = 255;

/// The identity asserted by the provider. Names and addresses in the token are never read.
pub struct ProviderIdentity {
    pub subject: String,
    /// Whether the provider checked a second factor that the settings accept.
    pub second_factor: bool,
    /// The `auth_time` claim, if present.
    pub authenticated: Option<Timestamp>,
    /// The verified token, which the provider wants back for a logout.
    pub id_token: String,
}

fn json_string_field<'j>(json: &'j Json, name: &str) -> Option<&'j str> {
    json.get(name)?.as_str()
}

/// Reads a claim that is a string or an array of strings.
fn string_list_claim<'j>(json: &'j Json, name: &str) -> Vec<&'j str> {
    match json.get(name) {
        Some(Json::Array(all)) => all.iter().filter_map(Json::as_str).collect(),
        other => other.and_then(Json::as_str).into_iter().collect(),
    }
}

/// Reads a claim in Unix seconds, which may have a fraction.
fn timestamp_claim(json: &Json, name: &str) -> Option<Timestamp> {
    let seconds: i64 = json.get(name)?.as_number()?.to_string().split('.').next()?.parse().ok()?;
    Some(Timestamp::from_millis(0).plus_seconds(seconds))
}

/// Returns the claims if one of the provider's keys signed the token. The key decides the algorithm, so `none` and HMAC
/// match no key.
fn verify_signature_and_read_claims(token: &str, keys: &Json) -> Option<Json> {
    let json = |part: &str| serde_json::from_slice::<Json>(&decode_base64url(part)?).ok();
    let (message, signature) = token.rsplit_once('.')?;
    let (header, claims) = message.split_once('.')?;
    let (header, signature) = (json(header)?, decode_base64url(signature)?);
    let algorithm = json_string_field(&header, "alg")?;
    let meant = |jwk: &&Json| {
        json_string_field(&header, "kid").is_none_or(|kid| json_string_field(jwk, "kid") == Some(kid))
            && json_string_field(jwk, "use").is_none_or(|purpose| purpose == "sig")
            && json_string_field(jwk, "alg").is_none_or(|own| own == algorithm)
    };
    let mut keys =
        keys.get("keys")?.as_array()?.iter().take(JWKS_KEYS_MAX).filter(meant).filter_map(PublicKey::from_jwk);
    let signed = keys.any(|key| {
        key.algorithm() == algorithm && key.is_valid_signature(message.as_bytes(), &signature, SignatureEncoding::Fixed)
    });
    // No extensions are supported, so any marked as critical must be rejected (RFC 7515, 4.1.11).
    if signed && header.get("crit").is_none() { json(claims) } else { None }
}

/// Verifies an ID token against `keys`, the provider's JWK set. The error text completes the sentence "the ID token
/// ..".
pub(super) fn verify_id_token(
    provider: &OidcProvider,
    token: &str,
    keys: &Json,
    nonce: &str,
    now: Timestamp,
) -> Result<ProviderIdentity, &'static str> {
    let claims =
        verify_signature_and_read_claims(token, keys).ok_or("has no RS256 or ES256 signature by a published key")?;
    let (own, audience) = (provider.client_id.as_str(), string_list_claim(&claims, "aud"));
    let (earliest, latest) = (now.plus_seconds(-CLOCK_LEEWAY_SECONDS), now.plus_seconds(CLOCK_LEEWAY_SECONDS));
    let subject = json_string_field(&claims, "sub").unwrap_or_default();
    let checks = [
        (json_string_field(&claims, "iss") == Some(provider.issuer.as_str()), "names another issuer"),
        (audience.contains(&own), "names another audience"),
        (
            json_string_field(&claims, "azp").map_or(audience.len() == 1, |party| party == own),
            "was issued to another client",
        ),
        (timestamp_claim(&claims, "exp").is_some_and(|at| earliest < at), "has expired; compare the clocks"),
        (
            timestamp_claim(&claims, "iat").is_some_and(|at| at <= latest),
            "was issued in the future; compare the clocks",
        ),
        (timestamp_claim(&claims, "nbf").is_none_or(|at| at <= latest), "is not valid yet; compare the clocks"),
        (json_string_field(&claims, "nonce") == Some(nonce), "has another nonce"),
        ((1..=SUBJECT_BYTES_MAX).contains(&subject.len()), "has no subject"),
    ];
    if let Some((_, why)) = checks.into_iter().find(|(holds, _)| !holds) {
        return Err(why);
    }
    let among = |name: &str, accepted: &[String]| {
        string_list_claim(&claims, name).iter().any(|value| accepted.iter().any(|one| one == value))
    };
    Ok(ProviderIdentity {
        subject: subject.to_owned(),
        second_factor: among("amr", &provider.amr) || among("acr", &provider.acr),
        authenticated: timestamp_claim(&claims, "auth_time"),
        id_token: token.to_owned(),
    })
}

//! A partner is an organisation whose own system exchanges requests with ours. It may have a key for our server, an endpoint, or both.

use crate::hex::encode_hex;
use crate::id::{MatterId, OrganisationId, PartnerId, PlaceId};
use crate::lifecycle::matter::Category;
use crate::record::{AuditFieldWriter, Auditable, EntityKind};
use crate::time::Day;
use crate::token::StrEnum;
use crate::wait::never_waits;
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};
use std::collections::BTreeMap;
use uuid::Uuid;

/// Maximum length of an endpoint's address or key, in characters.
pub const ENDPOINT_SETTING_CHARS_MAX: usize = 200;
/// Maximum number of services stored from one service list.
pub const PARTNER_SERVICES_MAX: usize = 500;

/// The Open311 settings of one organisation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Partner {
    pub id: PartnerId,
    pub organisation: OrganisationId,
    /// The hash of the partner's key (`hash_api_key`), and its date of issue.
    pub key: Option<(String, Day)>,
    /// The village that receives a request whose location is not found. If `None`, such a request is refused.
    pub fallback: Option<PlaceId>,
    pub endpoint: Option<Endpoint>,
    pub version: i64,
}

/// The partner's own Open311 server.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Endpoint {
    /// The base URL, without a trailing slash.
    pub address: String,
    /// The Open311 jurisdiction id; empty if the server needs none.
    pub jurisdiction: String,
    /// Our key for that server, encrypted with the county's key.
    pub sealed_key: Option<String>,
    /// Whether the server has FixMyStreet's extension for updates.
    pub updates: bool,
    /// The server's service list.
    pub offers: Vec<PartnerService>,
    /// Maps each of our category names to a service code.
    pub codes: BTreeMap<String, String>,
}

/// One entry of a service list.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PartnerService {
    pub code: String,
    pub name: String,
    /// Whether the service has an Open311 service definition, which lists its extra attributes.
    pub metadata: bool,
}

/// Hashes a key for storage. Keys have 256 random bits, so a plain hash is enough.
pub fn hash_api_key(key: &str) -> String {
    encode_hex(&Sha256::digest(key.trim().as_bytes()))
}

impl Endpoint {
    /// The partner's service mapped to a category, or else the one mapped to the category "other".
    pub fn service_for_category(&self, category: Category) -> Option<&PartnerService> {
        let of = |category: Category| {
            let code = self.codes.get(category.as_str())?;
            self.offers.iter().find(|one| one.code == *code)
        };
        of(category).or_else(|| of(Category::Other))
    }

    /// Replaces the service list, keeping the mappings to codes that still exist. If none is left, maps each category
    /// to the service with the same code.
    pub fn with_services(mut self, offers: Vec<PartnerService>) -> Self {
        let listed = |code: &str| offers.iter().any(|one| one.code == code);
        self.codes.retain(|_, code| listed(code));
        if self.codes.is_empty() {
            let same = super::list_service_categories().map(StrEnum::as_str).filter(|word| listed(word));
            self.codes = same.map(|word| (word.to_owned(), word.to_owned())).collect();
        }
        Self { offers, ..self }
    }

    pub fn to_json(&self) -> String {
        serde_json::to_string(self).unwrap_or_default()
    }
}

never_waits!(Partner);

impl Auditable for Partner {
    const NOUN: EntityKind = EntityKind::Partner;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        Vec::new()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_id("organisation", self.organisation);
        sheet.write_optional_day("key_on", self.key.as_ref().map(|(_, day)| *day));
        sheet.write_optional_id("fallback", self.fallback);
        // Log the key and the endpoint as salted digests, so that `verify` detects tampering in the database without
        // the log revealing either.
        sheet.write_optional_text_digest("key", self.key.as_ref().map(|(digest, _)| digest.as_str()));
        sheet.write_optional_text_digest("endpoint", self.endpoint.as_ref().map(Endpoint::to_json).as_deref());
    }
}

//! A county's own account with a carrier of text messages.

use super::templates::CarrierTemplate;
use super::{ServiceClient, ServiceError, aliyun, tencent};
use civic::hex::encode_hex;
use civic::id::Entropy;
use civic::time::Timestamp;
use ring::hmac;
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};
use std::collections::BTreeMap;
use store::messages::{Handover, TextMessage};

civic::str_enum! {
    #[derive(Serialize, Deserialize)]
    pub enum Carrier = "carrier" {
        Aliyun = "aliyun",
        Tencent = "tencent",
    }
}

impl Carrier {
    pub const fn host(self) -> &'static str {
        match self {
            Self::Aliyun => "dysmsapi.aliyuncs.com",
            Self::Tencent => "sms.tencentcloudapi.com",
        }
    }

    /// How many notices one number gets in a day, unless the customer has that changed.
    pub const fn default_daily_limit(self) -> i64 {
        match self {
            Self::Aliyun => 50,
            Self::Tencent => 2,
        }
    }

    pub fn origin(self) -> String {
        format!("https://{}", self.host())
    }

    /// The text to register. Tencent numbers its variables.
    pub fn format_template(self, template: &CarrierTemplate) -> String {
        let numbered = template.list_variables().zip(1..).filter(|_| self == Self::Tencent);
        numbered.fold(template.text.to_owned(), |text, (name, n)| {
            text.replace(&format!("${{{name}}}"), &format!("{{{n}}}"))
        })
    }

    /// `site` may stand in a text as a constant. The variables stay, so either wording works.
    /// An alarm gets no such wording, because networks block a message whose link they do not know.
    pub fn describe_template(self, template: &CarrierTemplate, site: &str, w: &crate::Locale) -> String {
        let text = self.format_template(template);
        let site = site.rsplit("://").next().unwrap_or(site);
        let addressed = (text.contains("五共平台") && !template.is_alarm())
            .then(|| text.replace("五共平台", &format!("五共平台（{site}）")));

        template.describe_registration(w)
            + &addressed.map(|text| format!(" {}", w.t1("template-addressed", "text", text))).unwrap_or_default()
    }
}

#[derive(Clone, Serialize, Deserialize)]
pub struct CarrierAccount {
    pub carrier: Carrier,
    pub key_id: String,
    pub secret: String,
    /// Tencent's `SmsSdkAppId`.
    pub app_id: String,
    pub signature: String,
    /// The carrier's id for each of our templates.
    pub templates: BTreeMap<String, String>,
    /// Whether the county says that the carrier has lifted its limit for the duty phones.
    #[serde(default)]
    pub exempts_duty_phones: bool,
}

impl CarrierAccount {
    pub fn find_daily_limit(&self) -> Option<i64> {
        (!self.exempts_duty_phones).then(|| self.carrier.default_daily_limit())
    }

    /// The template or its stand-in, with the carrier's id.
    pub fn find_registered<'a>(&'a self, wanted: &'a CarrierTemplate) -> Option<(&'a CarrierTemplate, &'a str)> {
        [wanted]
            .into_iter()
            .chain(wanted.find_stand_in())
            .find_map(|one| Some((one, self.templates.get(one.name)?.as_str())))
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DeliveryReport {
    Delivered,
    Failed(ServiceError),
    Pending,
    /// The carrier lists what it accepted, and this message is not there.
    Unknown,
}

/// The calls about one message.
pub struct CarrierCall<'a> {
    pub client: &'a dyn ServiceClient,
    pub account: &'a CarrierAccount,
    pub id: String,
    pub message: &'a TextMessage,
}

impl CarrierCall<'_> {
    /// Returns the carrier's serial number. That is no delivery yet.
    pub fn send(&self, now: Timestamp, chance: &mut dyn Entropy) -> Result<String, ServiceError> {
        let template = CarrierTemplate::find_for_message(self.message)
            .ok_or_else(|| ServiceError::from_code(&self.message.kind))?;
        let (template, id) = self.account.find_registered(template).ok_or_else(|| {
            ServiceError::Refused(format!("the template `{}` has no id at /operator/services", template.name))
        })?;
        match self.account.carrier {
            Carrier::Aliyun => aliyun::send(self, id, template.fill_variables(self.message, 35), (now, chance)),
            Carrier::Tencent => tencent::send(self, id, template.fill_variables(self.message, 6), now),
        }
    }

    pub fn fetch_report(
        &self,
        sent: &Handover,
        now: Timestamp,
        chance: &mut dyn Entropy,
    ) -> Result<DeliveryReport, ServiceError> {
        match self.account.carrier {
            Carrier::Aliyun => aliyun::fetch_report(self, sent, now, chance),
            Carrier::Tencent => tencent::fetch_report(self, sent, now),
        }
    }
}

pub(super) fn hash_to_hex(text: &str) -> String {
    encode_hex(&Sha256::digest(text))
}

pub(super) fn compute_hmac(key: &[u8], text: &str) -> Vec<u8> {
    hmac::sign(&hmac::Key::new(hmac::HMAC_SHA256, key), text.as_bytes()).as_ref().to_vec()
}

/// The digest of the canonical POST that both carriers sign, and the names of its headers. They must be sorted.
pub(super) fn hash_canonical_request(query: &str, headers: &[(&str, String)], body: &str) -> (String, String) {
    let (names, lines): (Vec<_>, String) =
        headers.iter().map(|(name, value)| (*name, format!("{name}:{value}\n"))).unzip();
    let names = names.join(";");
    (hash_to_hex(&format!("POST\n/\n{query}\n{lines}\n{names}\n{}", hash_to_hex(body))), names)
}

/// Such as `2026-04-12T01:02:03Z`.
pub(super) fn format_utc(now: Timestamp) -> String {
    // Carriers take whole seconds.
    format!("{:.19}Z", now.to_rfc3339())
}

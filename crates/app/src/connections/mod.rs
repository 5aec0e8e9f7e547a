//! Outside services that a county sets up for itself: a carrier of text messages, WeChat and a speech recogniser.
//! Each can refuse inside HTTP 200, so every call reads the body.

mod aliyun;
pub mod carrier;
pub mod speech;
pub mod templates;
mod tencent;
pub mod wechat;

use crate::percent::percent_encode;
use crate::{Error, Result};
use civic::operating::OperatedPart;
use civic::people::sign_in::CodeHashingKey;
use serde::{Deserialize, Serialize};
use serde_json::Value as Json;
use std::time::Duration;
use store::cipher::StoredSecretCipher;
use store::people::county_setting;
use store::{Tx, UnitOfWork};

const CALL_TIMEOUT: Duration = Duration::from_secs(5);

pub struct ServiceRequest {
    pub origin: String,
    /// With the query.
    pub path: String,
    pub headers: Vec<(&'static str, String)>,
    /// `None` sends a GET.
    pub body: Option<Vec<u8>>,
    pub timeout: Duration,
}

/// The texts are for the operator, and hold no number, message or secret.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ServiceError {
    /// Nothing was sent.
    #[error("not reached: {0}")]
    Unreached(String),
    /// The call may have had its effect.
    #[error("no clear answer: {0}")]
    Unanswered(String),
    /// The service's own code.
    #[error("refused: {0}")]
    Refused(String),
}

impl ServiceError {
    fn from_code(code: &str) -> Self {
        Self::Refused(code.chars().filter(char::is_ascii_graphic).take(80).collect())
    }
}

pub trait ServiceClient: Send + Sync {
    /// The origins that the operator allows. No other is called.
    fn list_origins(&self) -> Vec<String>;
    fn call(&self, request: &ServiceRequest) -> std::result::Result<(u16, Vec<u8>), ServiceError>;
}

fn fetch_json(client: &dyn ServiceClient, request: &ServiceRequest) -> std::result::Result<Json, ServiceError> {
    let (status, body) = client.call(request)?;
    match (status, serde_json::from_slice(&body)) {
        (..500, Ok(json)) => Ok(json),
        (300..500, _) => Err(ServiceError::Unreached(format!("HTTP {status}"))),
        _ => Err(ServiceError::Unanswered(format!("HTTP {status}"))),
    }
}

fn get_text<'j>(json: &'j Json, pointer: &str) -> &'j str {
    json.pointer(pointer).and_then(Json::as_str).unwrap_or_default()
}

/// Percent-encodes as RFC 3986 does, which Aliyun signs.
fn encode_query(pairs: &[(&str, &str)]) -> String {
    let fields = pairs.iter().map(|(name, value)| format!("{}={}", percent_encode(name), percent_encode(value)));
    fields.collect::<Vec<_>>().join("&")
}

/// Stored as one encrypted value, because most of it is secret.
#[derive(Clone, Default, Serialize, Deserialize)]
pub struct CountyServices {
    pub carrier: Option<carrier::CarrierAccount>,
    pub wechat: Option<wechat::WechatAccount>,
    pub speech: Option<speech::SpeechServer>,
}

impl CountyServices {
    /// `None` if the stored value was encrypted with another key.
    pub fn load(tx: &mut Tx<'_>, key: &CodeHashingKey) -> store::Result<Option<Self>> {
        let open = |sealed: String| serde_json::from_str(&StoredSecretCipher::SERVICES.decrypt(key, "", &sealed)?).ok();
        Ok(county_setting::find_sealed_services(tx)?.map_or_else(|| Some(Self::default()), open))
    }

    /// For pages, which work without any service.
    pub async fn load_or_default(app: &crate::App, county: civic::id::CountyId) -> Result<Self> {
        if app.setup().services.list_origins().is_empty() {
            return Ok(Self::default());
        }
        let key = app.code_hashing_secret(county);
        Ok(app.db().read(county, move |tx| Self::load(tx, &key)).await?.unwrap_or_default())
    }

    pub fn save(&self, uow: &mut UnitOfWork<'_, '_>, key: &CodeHashingKey) -> Result<()> {
        let sealed = StoredSecretCipher::SERVICES.encrypt(key, "", &serde_json::json!(self).to_string(), uow.chance);
        Ok(county_setting::set_sealed_services(uow, &sealed.ok_or(Error::Malformed)?)?)
    }
}

/// Whether a page may promise a text message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TextService {
    Working,
    /// Real messages to numbers that no visitor typed have failed. Only another try can show that it works again.
    Broken,
    Absent,
}

impl TextService {
    pub async fn load(app: &crate::App, county: civic::id::CountyId) -> Result<Self> {
        // A demo shows its codes on the page.
        let is_connected = app.setup().demo
            || app.setup().has_gateway
            || CountyServices::load_or_default(app, county).await?.carrier.is_some()
            || app.db().read(county, county_setting::find_sms_gateway).await?.is_some();
        if !is_connected {
            return Ok(Self::Absent);
        }

        let failures = app
            .db()
            .read(county, |tx| store::send_failure::load_consecutive_failures(tx, OperatedPart::Messages, ""))
            .await?;
        Ok(if failures.is_confirmed_fault() { Self::Broken } else { Self::Working })
    }

    /// The translation key of what a page says instead of "sent".
    pub const fn warning_key(self) -> Option<&'static str> {
        match self {
            Self::Working => None,
            Self::Broken => Some("texts-broken"),
            Self::Absent => Some("texts-absent"),
        }
    }
}

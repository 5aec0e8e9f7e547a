//! Transports for outgoing text messages: an HTTP gateway, or a file where there is none.

mod carrier;
pub(crate) mod direct;
pub(crate) mod faults;
mod of_county;
pub(crate) mod wechat;

use civic::id::{CountyId, JobId};
use civic::time::Timestamp;
use installation::settings::{MessageDeliveryTarget, Settings};
use std::io::{BufRead, Write};
use std::path::{Path, PathBuf};
use std::time::Duration;
use store::jobs::{self, Job};
use store::messages::TextMessage;

const GATEWAY_TIMEOUT: Duration = Duration::from_secs(5);
/// The error text for a gateway timeout.
const TIMEOUT_MESSAGE: &str = "the gateway did not answer within five seconds";

/// How long the worker keeps retrying a message.
const RETRY_WINDOW_MS: i64 = 86_400_000;
/// The longest pause between two attempts to send a sign-in code or an alert.
const URGENT_RETRY_PAUSE_MS: i64 = 30_000;
/// The shortest pause after a refusal, because carriers allow one number about one message a minute.
const REFUSAL_PAUSE: Duration = Duration::from_secs(60);
/// So many attempts take over an hour, and outlast an hourly limit. A person then takes over a refused message.
const REFUSED_ATTEMPTS_MAX: i64 = 12;

/// What an attempt came to, short of delivery. It follows from the step that failed, and never from an error code.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FailureKind {
    /// Nothing has failed yet: the report is still to come.
    ReportAwaited,
    /// The network has held an alert for minutes. Its report is still awaited, while the next level is alerted.
    Held,
    /// The service may have the message. It is asked before the message is sent again.
    NotKnown,
    /// The service was not reached, or did not take the request.
    ServiceAway,
    /// The service read the message and refused it.
    Refused,
    /// No report came in time.
    NeverReported,
    /// The report says that it did not arrive, or a gateway has ended it.
    Undelivered,
}

/// Why an attempt to send failed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SendFailure {
    pub kind: FailureKind,
    /// A sentence for the operator. It contains nothing from the message. Empty while only the delivery report is awaited.
    pub problem: String,
    /// The pause that the gateway asked for.
    pub retry_after: Option<Duration>,
}

impl From<String> for SendFailure {
    fn from(problem: String) -> Self {
        Self::new(FailureKind::ServiceAway, problem)
    }
}

impl SendFailure {
    fn new(kind: FailureKind, problem: String) -> Self {
        Self { kind, problem, retry_after: None }
    }

    fn refused(problem: String) -> Self {
        Self::new(FailureKind::Refused, problem).with_pause(Some(REFUSAL_PAUSE))
    }

    fn with_pause(self, retry_after: Option<Duration>) -> Self {
        Self { retry_after, ..self }
    }

    /// When to retry the message; `None` ends it. The store repeats an ended alert as a new message.
    pub fn next_retry_at(&self, job: &Job, message: &TextMessage, now: Timestamp) -> Option<Timestamp> {
        let usual = job.next_attempt_at(now)?;
        let soon = usual.min(now.plus_millis(URGENT_RETRY_PAUSE_MS));

        match (self.kind, message.is_danger_alert()) {
            // An alert does not wait to learn what became of it, because a double does no harm.
            (FailureKind::Undelivered | FailureKind::NeverReported, _) | (FailureKind::NotKnown, true) => None,
            (FailureKind::ServiceAway | FailureKind::Refused, true) => Some(soon),
            (FailureKind::Refused, false) if job.attempts + 1 >= REFUSED_ATTEMPTS_MAX => None,
            _ => self.fit_into_retry_window(job, message, if message.at_once { soon } else { usual }, now),
        }
    }

    /// A message that waited a day for a worker still gets a job's usual number of attempts.
    fn fit_into_retry_window(
        &self,
        job: &Job,
        message: &TextMessage,
        usual: Timestamp,
        now: Timestamp,
    ) -> Option<Timestamp> {
        let asked =
            i64::try_from(self.retry_after.unwrap_or_default().as_millis()).ok().filter(|ms| *ms <= RETRY_WINDOW_MS)?;
        let next = usual.max(now.plus_millis(asked));
        let over = now >= job.created_at.plus_millis(RETRY_WINDOW_MS)
            && (job.attempts + 1 >= jobs::JOB_ATTEMPTS_MAX || next > now.plus_seconds(3600));
        (!over && message.until.is_none_or(|until| next < until)).then_some(next)
    }
}

/// Reads `Retry-After` as seconds or as a date (RFC 9110, 10.2.3). A date counts from the response's `Date`, because clocks differ.
fn parse_retry_after(headers: &ureq::http::HeaderMap) -> Option<Duration> {
    let text = |name: &str| headers.get(name).and_then(|value| value.to_str().ok()).map(str::trim);
    let date = |name: &str| httpdate::parse_http_date(text(name)?).ok();
    if let Ok(seconds) = text("retry-after")?.parse() {
        return Some(Duration::from_secs(seconds));
    }
    let ours = std::time::UNIX_EPOCH + Duration::from_millis(installation::now().millis().unsigned_abs());
    date("retry-after")?.duration_since(date("date").unwrap_or(ours)).ok()
}

/// Builds a message's JSON, as sent to a gateway or written to the demo's file (`docs/operating/messages.md`).
fn build_message_json(id: &str, message: &TextMessage, signature: &str) -> String {
    let text = if signature.is_empty() { message.text.clone() } else { format!("【{signature}】{}", message.text) };
    let json = serde_json::json!({
        "id": id, "to": message.to, "text": text,
        "kind": message.kind, "language": message.language, "parameters": message.parameters, "signature": signature,
    });
    json.to_string()
}

/// A transport for messages. Sending the same id twice has only one effect.
pub trait MessageTransport: Send {
    /// Sends the message. The error text is for the operator and contains nothing from the message.
    fn send(&self, id: JobId, message: &TextMessage) -> Result<(), SendFailure>;
    /// Whether accepted messages really reach a phone.
    fn reaches_phones(&self) -> bool {
        true
    }
    /// The transport to use instead, for a county that has its own gateway.
    fn of_county(&self, _app: &app::App, _county: CountyId) -> store::Result<Option<Box<dyn MessageTransport>>> {
        Ok(None)
    }
}

/// Builds the transport for all counties: each county's own gateway, or else the configured one.
pub fn build_transport(settings: &Settings) -> Box<dyn MessageTransport> {
    route_by_county(build_default_transport(settings), &settings.messages_signature)
}

/// A demo has only invented people, so its file shows whole messages.
pub(crate) fn build_demo_transport(settings: &Settings) -> Box<dyn MessageTransport> {
    match settings.messages {
        MessageDeliveryTarget::Log => {
            let signature = &settings.messages_signature;
            route_by_county(Box::new(FileTransport::for_demo(&settings.data, signature)), signature)
        }
        MessageDeliveryTarget::Gateway { .. } => build_transport(settings),
    }
}

pub fn route_by_county(usual: Box<dyn MessageTransport>, signature: &str) -> Box<dyn MessageTransport> {
    Box::new(of_county::TransportRouter::new(usual, signature))
}

/// Builds the transport named in the settings.
fn build_default_transport(settings: &Settings) -> Box<dyn MessageTransport> {
    let signature = settings.messages_signature.clone();
    match &settings.messages {
        MessageDeliveryTarget::Log => Box::new(FileTransport::new(&settings.data)),
        MessageDeliveryTarget::Gateway { url, secret } => {
            Box::new(GatewayTransport { signature, ..GatewayTransport::new(url, secret) })
        }
    }
}

/// Notes each message's id and kind in a file of the data folder. Nothing prunes or encrypts that file, so it holds
/// numbers and texts only in a demo.
pub struct FileTransport {
    path: PathBuf,
    demo_signature: Option<String>,
}

impl FileTransport {
    /// The name of the file in the data folder.
    pub const MESSAGES_FILE_NAME: &'static str = "messages.log";

    pub fn new(data: &Path) -> Self {
        Self { path: data.join(Self::MESSAGES_FILE_NAME), demo_signature: None }
    }

    pub fn for_demo(data: &Path, signature: &str) -> Self {
        Self { demo_signature: Some(signature.to_owned()), ..Self::new(data) }
    }

    fn contains_id(&self, id: &str) -> std::io::Result<bool> {
        match std::fs::File::open(&self.path) {
            Ok(file) => {
                for line in std::io::BufReader::new(file).lines() {
                    if line?.contains(id) {
                        return Ok(true);
                    }
                }
                Ok(false)
            }
            Err(error) if error.kind() == std::io::ErrorKind::NotFound => Ok(false),
            Err(error) => Err(error),
        }
    }
}

impl MessageTransport for FileTransport {
    fn reaches_phones(&self) -> bool {
        false
    }

    fn send(&self, id: JobId, message: &TextMessage) -> Result<(), SendFailure> {
        let id = id.to_string();
        let write = || -> std::io::Result<()> {
            if self.contains_id(&id)? {
                return Ok(());
            }

            let line = match &self.demo_signature {
                Some(signature) => build_message_json(&id, message, signature),
                None => serde_json::json!({ "id": id, "kind": message.kind }).to_string(),
            };
            let mut file = std::fs::OpenOptions::new().create(true).append(true).open(&self.path)?;
            writeln!(file, "{line}")
        };
        write().map_err(|error| format!("messages.log: {error}"))?;
        tracing::info!(id, "a message is in {}", Self::MESSAGES_FILE_NAME);
        Ok(())
    }
}

/// Sends messages to a gateway as JSON by POST.
pub struct GatewayTransport {
    agent: ureq::Agent,
    url: String,
    secret: String,
    signature: String,
}

impl GatewayTransport {
    /// Creates the transport. `secret` is the bearer token.
    pub fn new(url: &str, secret: &str) -> Self {
        Self { agent: Self::build_agent(), url: url.to_owned(), secret: secret.to_owned(), signature: String::new() }
    }

    fn build_agent() -> ureq::Agent {
        installation::http_client::build_client_without_proxy(GATEWAY_TIMEOUT)
    }
}

/// A thin gateway returns the carrier's own answer. Any other body keeps its released meaning: accepted.
fn find_carrier_refusal(body: &[u8]) -> Option<String> {
    let json: serde_json::Value = serde_json::from_slice(body).ok()?;
    let codes =
        ["/Code", "/Response/Error/Code", "/Response/SendStatusSet/0/Code"].map(|at| json.pointer(at)?.as_str());
    // A gateway's own `Code` may mean anything. A carrier's has a dot, or comes in the carrier's envelope.
    let is_from_carrier = ["RequestId", "Response"].iter().any(|name| json.get(name).is_some());
    let is_refusal = |code: &&str| code.contains('.') || (is_from_carrier && !code.eq_ignore_ascii_case("ok"));

    let code = codes.into_iter().flatten().find(is_refusal).map(str::to_owned);
    code.or_else(|| {
        ["ok", "success"]
            .into_iter()
            .find(|name| json.get(name).is_some_and(|flag| flag == false))
            .map(|name| format!("{name}: false"))
    })
}

impl MessageTransport for GatewayTransport {
    fn send(&self, id: JobId, message: &TextMessage) -> Result<(), SendFailure> {
        let id = id.to_string();
        let body = build_message_json(&id, message, &self.signature);
        let mut request = self
            .agent
            .post(&self.url)
            .config()
            .proxy(installation::http_client::find_proxy(&self.url))
            .build()
            .header("content-type", "application/json")
            .header("idempotency-key", &id);
        if !self.secret.is_empty() {
            request = request.header("authorization", format!("Bearer {}", self.secret));
        }
        match request.send(body) {
            Ok(mut response) if response.status().is_success() => {
                let body = response.body_mut().with_config().limit(1 << 16).read_to_vec().unwrap_or_default();
                find_carrier_refusal(&body).map_or(Ok(()), |code| {
                    Err(SendFailure::refused(format!("the gateway passed on the refusal {code:.80}")))
                })
            }
            Ok(response) if matches!(response.status().as_u16(), 400 | 422) => Err(SendFailure::new(
                FailureKind::Undelivered,
                format!("the gateway answered {}", response.status().as_u16()),
            )),
            Ok(response) => Err(SendFailure {
                kind: FailureKind::ServiceAway,
                problem: format!("the gateway answered {}", response.status().as_u16()),
                retry_after: parse_retry_after(response.headers()),
            }),
            Err(ureq::Error::Timeout(_)) => Err(TIMEOUT_MESSAGE.to_owned().into()),
            Err(error) => Err(format!("the gateway was not reached: {error}").into()),
        }
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn only_a_carriers_refusal_inside_200_is_a_failure() {
        for (body, refusal) in [
            (r#"{"Code":"isv.MOBILE_NUMBER_ILLEGAL"}"#, Some("isv.MOBILE_NUMBER_ILLEGAL")),
            (r#"{"Response":{"Error":{"Code":"AuthFailure.SignatureExpire"}}}"#, Some("AuthFailure.SignatureExpire")),
            (r#"{"ok":false}"#, Some("ok: false")),
            (r#"{"Response":{"Error":{"Code":"ServiceUnavailable"}}}"#, Some("ServiceUnavailable")),
            (r#"{"Code":"Throttling","RequestId":"1"}"#, Some("Throttling")),
            (r#"{"Code":"OK","RequestId":"1"}"#, None),
            (r#"{"Code":"0"}"#, None),
            ("queued", None),
        ] {
            assert_eq!(super::find_carrier_refusal(body.as_bytes()).as_deref(), refusal);
        }
    }
}

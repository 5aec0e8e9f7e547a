//! The port through which messages leave: a gateway of the county, or a file for trying out.

mod of_county;

use crate::settings::{Messages, Settings};
use civic::id::{CountyId, JobId};
use civic::time::Timestamp;
use std::io::{BufRead, Write};
use std::path::{Path, PathBuf};
use std::time::Duration;
use store::jobs::{self, Job};
use store::messages::Message;

/// How long a gateway may take.
const PATIENCE: Duration = Duration::from_secs(5);
/// The problem of a gateway that took longer.
const NO_ANSWER: &str = "the gateway did not answer within five seconds";

/// How long the worker tries a message, in milliseconds.
const TRY_MS: i64 = 86_400_000;
/// The longest pause between two tries of a sign-in code or an alert, in milliseconds.
const CODE_PAUSE_MS: i64 = 30_000;

/// Why a try failed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Refused {
    /// A sentence for the operator. It holds nothing of the message.
    pub problem: String,
    /// The pause that the gateway asked for.
    pub retry_after: Option<Duration>,
}

impl From<String> for Refused {
    fn from(problem: String) -> Self {
        Self { problem, retry_after: None }
    }
}

impl Refused {
    /// When the message is tried again; `None` gives it up. A message that waited a day for a worker still gets the tries of any job.
    pub fn next_try(&self, job: &Job, message: &Message, now: Timestamp) -> Option<Timestamp> {
        let usual = job.next_try(now)?;
        let usual = if message.at_once { usual.min(now.plus_millis(CODE_PAUSE_MS)) } else { usual };
        let asked = i64::try_from(self.retry_after.unwrap_or_default().as_millis()).ok().filter(|ms| *ms <= TRY_MS)?;
        let next = usual.max(now.plus_millis(asked));
        let over = now >= job.created_at.plus_millis(TRY_MS)
            && (job.attempts + 1 >= jobs::ATTEMPTS_MAX || next > now.plus_seconds(3600));
        (!over && message.until.is_none_or(|until| next < until)).then_some(next)
    }
}

/// Reads `Retry-After` as seconds or as a date (RFC 9110, 10.2.3). A date counts from the response's `Date`, because clocks differ.
fn retry_after(headers: &ureq::http::HeaderMap) -> Option<Duration> {
    let text = |name: &str| headers.get(name).and_then(|value| value.to_str().ok()).map(str::trim);
    let date = |name: &str| httpdate::parse_http_date(text(name)?).ok();
    if let Ok(seconds) = text("retry-after")?.parse() {
        return Some(Duration::from_secs(seconds));
    }
    let ours = std::time::UNIX_EPOCH + Duration::from_millis(crate::installation::now().millis().unsigned_abs());
    date("retry-after")?.duration_since(date("date").unwrap_or(ours)).ok()
}

/// A message as a gateway and the trial file get it (`docs/messages.md`).
fn body(id: &str, message: &Message, signature: &str) -> String {
    let text = if signature.is_empty() { message.text.clone() } else { format!("【{signature}】{}", message.text) };
    let json = serde_json::json!({
        "id": id, "to": message.to, "text": text,
        "kind": message.kind, "language": message.language, "parameters": message.parameters, "signature": signature,
    });
    json.to_string()
}

/// A way out for messages. Sending the same id twice has one effect.
pub trait Port: Send {
    /// Sends it, or says in a word for the operator why not; nothing of the message stands in that word.
    fn send(&self, id: JobId, message: &Message) -> Result<(), Refused>;
    /// Whether a message that it takes goes on to a phone.
    fn reaches_phones(&self) -> bool {
        true
    }
    /// The port that takes this one's place for a county with a gateway of its own.
    fn of_county(&self, _app: &site::App, _county: CountyId) -> store::Result<Option<Box<dyn Port>>> {
        Ok(None)
    }
}

/// The way out for every county: its own gateway, or else the way that the settings name.
pub fn port(settings: &Settings) -> Box<dyn Port> {
    Box::new(of_county::Ports::new(usual(settings), &settings.messages_signature))
}

/// The way out that the settings name.
fn usual(settings: &Settings) -> Box<dyn Port> {
    let signature = settings.messages_signature.clone();
    match &settings.messages {
        Messages::Log => Box::new(File { signature, ..File::new(&settings.data) }),
        Messages::Gateway { url, secret } => Box::new(Gateway { signature, ..Gateway::new(url, secret) }),
    }
}

/// Messages in a file beside the database: for trying out only, since whoever reads them can sign in. The log, which is kept for months
/// and read by others, says only that there is one.
pub struct File {
    path: PathBuf,
    signature: String,
}

impl File {
    /// The name of the file in the folder of data.
    pub const NAME: &'static str = "messages.log";
    /// In that folder.
    pub fn new(data: &Path) -> Self {
        Self { path: data.join(Self::NAME), signature: String::new() }
    }
    fn has(&self, id: &str) -> std::io::Result<bool> {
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

impl Port for File {
    fn reaches_phones(&self) -> bool {
        false
    }

    fn send(&self, id: JobId, message: &Message) -> Result<(), Refused> {
        let id = id.to_string();
        let write = || -> std::io::Result<()> {
            if self.has(&id)? {
                return Ok(());
            }
            let line = body(&id, message, &self.signature);
            let mut file = std::fs::OpenOptions::new().create(true).append(true).open(&self.path)?;
            writeln!(file, "{line}")
        };
        write().map_err(|error| format!("messages.log: {error}"))?;
        tracing::info!(id, "a message is in {}", Self::NAME);
        Ok(())
    }
}

/// A gateway that takes JSON by POST.
pub struct Gateway {
    agent: ureq::Agent,
    url: String,
    secret: String,
    signature: String,
}

impl Gateway {
    /// With its address and what it knows us by.
    pub fn new(url: &str, secret: &str) -> Self {
        Self { agent: Self::agent(), url: url.to_owned(), secret: secret.to_owned(), signature: String::new() }
    }

    fn agent() -> ureq::Agent {
        crate::http_client::proxied(PATIENCE)
    }
}

impl Port for Gateway {
    fn send(&self, id: JobId, message: &Message) -> Result<(), Refused> {
        let id = id.to_string();
        let body = body(&id, message, &self.signature);
        let mut request =
            self.agent.post(&self.url).header("content-type", "application/json").header("idempotency-key", &id);
        if !self.secret.is_empty() {
            request = request.header("authorization", format!("Bearer {}", self.secret));
        }
        match request.send(body) {
            Ok(response) if response.status().is_success() => Ok(()),
            Ok(response) => Err(Refused {
                problem: format!("the gateway answered {}", response.status().as_u16()),
                retry_after: retry_after(response.headers()),
            }),
            Err(ureq::Error::Timeout(_)) => Err(NO_ANSWER.to_owned().into()),
            Err(error) => Err(format!("the gateway was not reached: {error}").into()),
        }
    }
}

//! Text messages: queued as a job in the transaction of their cause, and delivered by the worker to the gateway or, in
//! a demo, to the log. The worker holds every message except a sign-in code or an alert during the phone's quiet hours.

use crate::{Result, Tx, args, jobs, sql};
use civic::id::{AnswerId, Entropy, JobId, PlaceId};
use civic::send_failure::{FailureEvidence, RecipientFailure, tag_recipient};
use civic::time::Timestamp;
use serde_json::{Value as Json, json};
use std::collections::BTreeMap;
use uuid::Uuid;

/// The job kind of a message.
pub const SEND_JOB_KIND: &str = "message.send";
/// The kind of a message that an older release queued without a template.
pub const UNTEMPLATED_MESSAGE_KIND: &str = "text";
/// Maximum number of attempts for one message. A day of retries takes about 35; this cap applies when workers die or
/// the clock goes back.
pub const SEND_ATTEMPTS_MAX: i64 = 64;

/// An attempt to give a message to a carrier. It is stored before the call, so that a crash cannot hide it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Handover {
    pub at: Timestamp,
    /// The carrier's number for the message, once it has accepted it.
    pub serial: Option<String>,
}

/// A queued text message.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TextMessage {
    /// The recipient's phone number.
    pub to: String,
    /// The filled template, without the sender's signature.
    pub text: String,
    /// The template's name for the gateway, as `purpose` or `purpose.variant`.
    pub kind: String,
    /// `zh-CN` or `en`.
    pub language: String,
    /// The values that fill the template.
    pub parameters: BTreeMap<String, String>,
    /// The answer that the message delivers. The worker records the outcome on that answer.
    pub answer: Option<AnswerId>,
    /// The notification that the message delivers, and the village that prints it if the message fails.
    pub note: Option<(Uuid, PlaceId)>,
    /// The worker does not send the message after this time.
    pub until: Option<Timestamp>,
    /// True for a sign-in code or an alert, which quiet hours do not delay.
    pub at_once: bool,
    pub handover: Option<Handover>,
    /// The carrier's template and the code of a request for consent. A gateway gets both inside a sentence.
    pub approval: Option<(String, String)>,
}

impl TextMessage {
    /// Whether the message alerts a duty phone to a danger.
    pub fn is_danger_alert(&self) -> bool {
        self.kind.starts_with("danger")
    }

    /// Whether the message tells of a danger, or of a fault of the service.
    pub fn is_alarm(&self) -> bool {
        self.is_danger_alert() || self.kind == "digest.fault"
    }

    /// What its failure says about the carrier. A number counts as typed by a visitor unless we know better.
    pub fn weigh_failure(&self) -> RecipientFailure {
        let evidence = if self.is_alarm() {
            FailureEvidence::Alarm
        } else if self.kind.starts_with("digest") || self.note.is_some() || self.approval.is_some() {
            FailureEvidence::OnFile
        } else {
            FailureEvidence::Typed
        };

        RecipientFailure { recipient: tag_recipient(&self.to), evidence }
    }

    /// Parses a job's payload, including one from an older release.
    pub fn parse(payload: &str) -> Option<Self> {
        let json: Json = serde_json::from_str(payload).ok()?;
        let text = |name: &str| json.get(name).and_then(Json::as_str);
        Some(Self {
            to: text("to")?.to_owned(),
            // Older releases wrote the signature into the text.
            text: text("text")?.trim_start_matches("【五共】").to_owned(),
            kind: text("kind").unwrap_or(UNTEMPLATED_MESSAGE_KIND).to_owned(),
            language: text("language").unwrap_or("zh-CN").to_owned(),
            parameters: json
                .get("parameters")
                .and_then(|all| serde_json::from_value(all.clone()).ok())
                .unwrap_or_default(),
            answer: text("answer").and_then(AnswerId::parse),
            note: text("note").and_then(|id| Uuid::parse_str(id).ok()).zip(text("print_at").and_then(PlaceId::parse)),
            until: json.get("until").and_then(Json::as_i64).map(Timestamp::from_millis),
            handover: json
                .get("handed_at")
                .and_then(Json::as_i64)
                .map(|at| Handover { at: Timestamp::from_millis(at), serial: text("serial").map(str::to_owned) }),
            approval: json.get("approval").and_then(|pair| serde_json::from_value(pair.clone()).ok()),
            at_once: json.get("at_once").and_then(Json::as_bool).unwrap_or(false),
        })
    }
}

/// Queues a message in the caller's transaction. The job holds number and text only until it ends.
pub fn enqueue(tx: &mut Tx<'_>, message: &TextMessage, now: Timestamp, chance: &mut dyn Entropy) -> Result<JobId> {
    enqueue_at(tx, message, now, now, chance)
}

/// Like `enqueue`, but the message waits until `due`.
pub fn enqueue_at(
    tx: &mut Tx<'_>,
    message: &TextMessage,
    due: Timestamp,
    now: Timestamp,
    chance: &mut dyn Entropy,
) -> Result<JobId> {
    let job = jobs::enqueue(tx, SEND_JOB_KIND, &build_payload(message), due, now, chance)?;

    // A digest only points at a desk, a notification's resident is known, and an answer's slip tells of a step taken back.
    if !message.kind.starts_with("digest") && message.kind != "notification" && message.answer.is_none() {
        tx.note_announcement(job);
    }
    Ok(job)
}

/// Whether the message still waits, no worker is sending it, and no service has taken it.
pub(crate) fn is_unsent(tx: &mut Tx<'_>, id: JobId) -> Result<bool> {
    let waiting: Option<jobs::Job> = tx.fetch_optional(
        sql!(
            "SELECT id, kind, payload, attempts, created_at FROM job
             WHERE county_id = $1 AND id = $2 AND state = 'waiting' AND claimed_until = 0"
        ),
        args![id],
    )?;
    Ok(waiting.and_then(|job| TextMessage::parse(&job.payload)).is_some_and(|message| message.handover.is_none()))
}

/// Rewrites a waiting message, to keep its handover.
pub fn update(tx: &mut Tx<'_>, id: JobId, message: &TextMessage) -> Result<()> {
    let payload = tx.encrypt("job", Some(id.uuid()), &build_payload(message))?;
    tx.execute_one(
        sql!("UPDATE job SET payload = $3 WHERE county_id = $1 AND id = $2 AND state = 'waiting'"),
        args![id, payload],
    )
}

fn build_payload(message: &TextMessage) -> String {
    let payload = json!({
        "handed_at": message.handover.as_ref().map(|one| one.at.millis()),
        "serial": message.handover.as_ref().map(|one| &one.serial),
        "approval": message.approval,
        "to": message.to,
        "text": message.text,
        "kind": message.kind,
        "language": message.language,
        "parameters": message.parameters,
        "answer": message.answer.map(|id| id.to_string()),
        "note": message.note.map(|(id, _)| id.to_string()),
        "print_at": message.note.map(|(_, village)| village.to_string()),
        "until": message.until.map(|at| at.millis()),
        "at_once": message.at_once,
    });
    payload.to_string()
}

/// Extracts a text message's purpose from its job payload. The purpose is all that is kept of a failed message.
pub(crate) fn purpose_of_payload(payload: &str) -> String {
    TextMessage::parse(payload).and_then(|one| one.kind.split('.').next().map(str::to_owned)).unwrap_or_default()
}

/// Failed messages, newest first: when each was queued, its purpose (empty if unknown) and the last problem.
pub fn list_failed(tx: &mut Tx<'_>, rows_max: u32) -> Result<Vec<(Timestamp, String, Option<String>)>> {
    tx.fetch_all(
        sql!(
            "SELECT created_at, payload, problem FROM job
             WHERE county_id = $1 AND state = 'failed' AND kind = $2 ORDER BY created_at DESC, id DESC LIMIT $3"
        ),
        args![SEND_JOB_KIND, rows_max],
    )
}

/// Counts the messages that wait for a retry.
pub fn count_awaiting_retry(tx: &mut Tx<'_>) -> Result<i64> {
    tx.fetch_number(
        sql!("SELECT COUNT(*) FROM job WHERE county_id = $1 AND state = 'waiting' AND kind = $2 AND problem <> ''"),
        args![SEND_JOB_KIND],
    )
}

/// Deletes at most `rows_max` failed messages that were queued before `before`.
pub fn delete_failed(tx: &mut Tx<'_>, before: Timestamp, rows_max: u32) -> Result<u64> {
    tx.execute(
        sql!(
            "DELETE FROM job WHERE county_id = $1 AND id IN
             (SELECT id FROM job WHERE county_id = $1 AND state = 'failed' AND kind = $2 AND created_at < $3 ORDER BY due_at LIMIT $4)"
        ),
        args![SEND_JOB_KIND, before, rows_max],
    )
}

/// Deletes the waiting messages that `fits` chooses. An alarm stays, because it goes to a duty phone and not to a person.
/// So does the news of what somebody did in her name, which may be this very erasure.
pub(crate) fn delete_waiting(tx: &mut Tx<'_>, fits: impl Fn(&TextMessage) -> bool) -> Result<()> {
    // The numbers are encrypted, so no statement can choose.
    let waiting: Vec<jobs::Job> = tx.fetch_all(
        sql!(
            "SELECT id, kind, payload, attempts, created_at FROM job
             WHERE county_id = $1 AND state = 'waiting' AND kind = $2 LIMIT 1000000"
        ),
        args![SEND_JOB_KIND],
    )?;

    let stays = |message: &TextMessage| message.is_alarm() || message.kind == "notification";
    for job in waiting {
        if TextMessage::parse(&job.payload).is_some_and(|message| !stays(&message) && fits(&message)) {
            tx.execute(sql!("DELETE FROM job WHERE county_id = $1 AND id = $2"), args![job.id])?;
        }
    }
    Ok(())
}

/// Postpones a message until `due` without using up an attempt. Changes nothing if another worker claimed it meanwhile.
pub fn postpone(tx: &mut Tx<'_>, job: &jobs::Job, due: Timestamp) -> Result<()> {
    tx.execute(
        sql!("UPDATE job SET due_at = $3 WHERE county_id = $1 AND id = $2 AND state = 'waiting' AND attempts = $4"),
        args![job.id, due, job.attempts],
    )?;
    Ok(())
}

//! Messages to people: queued as a job with whatever causes them, carried by the worker to the gateway or the log of a demo.
//! The worker holds every message but a sign-in code during the quiet hours of its phone.

use crate::{Result, Tx, args, jobs, sql};
use civic::id::{AnswerId, Chance, JobId};
use civic::time::Timestamp;
use serde_json::{Value as Json, json};

/// The kind of the job.
pub const SEND: &str = "message.send";

/// A message on its way.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Message {
    /// The phone that it goes to.
    pub to: String,
    /// Its words, in the language of who reads them.
    pub text: String,
    /// The answer that it brings, if it brings one: the worker notes its end by [`crate::decide::answer::message_ended`].
    pub answer: Option<AnswerId>,
    /// From when on it says nothing any more and is not sent: a code that is over, a turn that has begun.
    pub until: Option<Timestamp>,
    /// Whether it goes during quiet hours too: the person has just asked for it.
    pub at_once: bool,
}

impl Message {
    /// Reads the payload of a job.
    pub fn parse(payload: &str) -> Option<Self> {
        let json: Json = serde_json::from_str(payload).ok()?;
        let text = |name: &str| json.get(name).and_then(Json::as_str).map(str::to_owned);
        let answer = text("answer").and_then(|id| AnswerId::parse(&id));
        let until = json.get("until").and_then(Json::as_i64).map(Timestamp::from_millis);
        let at_once = json.get("at_once").and_then(Json::as_bool).unwrap_or(false);
        Some(Self { to: text("to")?, text: text("text")?, answer, until, at_once })
    }
}

/// Queues a message in the caller's transaction. Phone and words lie in the job until it ended, and no longer.
pub fn send(tx: &mut Tx<'_>, to: &str, text: &str, now: Timestamp, chance: &mut dyn Chance) -> Result<JobId> {
    jobs::put(tx, SEND, &json!({ "to": to, "text": text }).to_string(), now, now, chance)
}

/// As [`send`] for what is of use until a moment and not after.
pub fn send_until(
    tx: &mut Tx<'_>,
    until: Timestamp,
    to: &str,
    text: &str,
    now: Timestamp,
    chance: &mut dyn Chance,
) -> Result<JobId> {
    let payload = json!({ "to": to, "text": text, "until": until.millis() });
    jobs::put(tx, SEND, &payload.to_string(), now, now, chance)
}

/// As [`send`] for the answer to a need.
pub fn send_answer(
    tx: &mut Tx<'_>,
    answer: AnswerId,
    to: &str,
    text: &str,
    now: Timestamp,
    chance: &mut dyn Chance,
) -> Result<JobId> {
    let payload = json!({ "answer": answer.to_string(), "to": to, "text": text });
    jobs::put(tx, SEND, &payload.to_string(), now, now, chance)
}

/// As [`send_until`] for a sign-in code. The person waits for it, so quiet hours do not hold it.
pub fn send_code(
    tx: &mut Tx<'_>,
    until: Timestamp,
    to: &str,
    text: &str,
    now: Timestamp,
    chance: &mut dyn Chance,
) -> Result<JobId> {
    let payload = json!({ "to": to, "text": text, "until": until.millis(), "at_once": true });
    jobs::put(tx, SEND, &payload.to_string(), now, now, chance)
}

/// Lets a message wait until `due` without using up a try. Changes nothing if another worker claimed it meanwhile.
pub fn hold(tx: &mut Tx<'_>, job: &jobs::Job, due: Timestamp) -> Result<()> {
    tx.run(
        sql!("UPDATE job SET due_at = $3 WHERE county_id = $1 AND id = $2 AND state = 'waiting' AND attempts = $4"),
        args![job.id, due, job.attempts],
    )?;
    Ok(())
}

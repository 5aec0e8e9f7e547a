//! Background jobs: side effects queued in the same transaction as their cause, run by the worker, and safe to run
//! twice.

use crate::{FromRow, Result, RowReader, Tx, args, messages, sql};
use civic::id::{Entropy, JobId};
use civic::str_enum;
use civic::time::Timestamp;
use civic::token::StrEnum;

str_enum! {
    pub enum JobState = "job-state" {
        /// Waiting for its due time or for a worker.
        Waiting = "waiting",
        Done = "done",
        /// Given up after its last attempt; shown to the operator.
        Failed = "failed",
    }
}

/// Number of attempts before a job is given up.
pub const JOB_ATTEMPTS_MAX: i64 = 8;
/// How long a claim lasts before another worker may take the job, in milliseconds.
pub const CLAIM_TIMEOUT_MS: i64 = 60_000;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Job {
    pub id: JobId,
    /// The job type, a name that the worker knows.
    pub kind: String,
    /// The job's arguments as JSON, opaque to SQL.
    pub payload: String,
    /// Number of attempts so far, excluding the current one.
    pub attempts: i64,
    pub created_at: Timestamp,
}

impl Job {
    /// The number of attempts after which this job is given up.
    pub fn attempts_max(&self) -> i64 {
        if self.kind == messages::SEND_JOB_KIND { messages::SEND_ATTEMPTS_MAX } else { JOB_ATTEMPTS_MAX }
    }

    /// The backoff after this attempt, in milliseconds. It doubles from two seconds up to an hour.
    pub fn backoff_ms(&self) -> i64 {
        (2000_i64 << self.attempts.clamp(0, 11)).min(3_600_000)
    }

    /// When the next attempt is due if this one fails at `now`; `None` after the last.
    pub fn next_attempt_at(&self, now: Timestamp) -> Option<Timestamp> {
        (self.attempts + 1 < self.attempts_max()).then(|| now.plus_millis(self.backoff_ms()))
    }

    /// The payload to keep when the job is given up. A text message loses its phone number and text; any other job
    /// keeps its payload, so that it can be retried.
    fn payload_to_keep_after_failure(&self) -> String {
        if self.kind == messages::SEND_JOB_KIND {
            messages::purpose_of_payload(&self.payload)
        } else {
            self.payload.clone()
        }
    }
}

impl FromRow for Job {
    const TABLE: &'static str = "job";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self {
            id: row.get()?,
            kind: row.get()?,
            payload: row.get_private(crate::encrypted::Binding::Row)?,
            attempts: row.get()?,
            created_at: row.get()?,
        })
    }
}

/// Queues a job in the caller's transaction.
pub fn enqueue(
    tx: &mut Tx<'_>,
    kind: &str,
    payload: &str,
    due: Timestamp,
    now: Timestamp,
    chance: &mut dyn Entropy,
) -> Result<JobId> {
    let id = JobId::generate(now, chance);
    let payload =
        if kind == messages::SEND_JOB_KIND { tx.encrypt("job", Some(id.uuid()), payload)? } else { payload.to_owned() };
    tx.execute(
        sql!(
            "INSERT INTO job (county_id, id, kind, payload, state, due_at, attempts, claimed_until, problem, created_at)
             VALUES ($1, $2, $3, $4, $5, $6, 0, 0, NULL, $7)"
        ),
        args![id, kind, payload, JobState::Waiting.as_str(), due, now],
    )?;

    tx.note_job(id);
    Ok(id)
}

/// Jobs that are due and not claimed, oldest first.
pub fn list_due(tx: &mut Tx<'_>, now: Timestamp, rows_max: u32) -> Result<Vec<Job>> {
    tx.fetch_all(
        sql!(
            "SELECT id, kind, payload, attempts, created_at FROM job
             WHERE county_id = $1 AND state = $2 AND due_at <= $3 AND claimed_until <= $3 ORDER BY due_at, id LIMIT $4"
        ),
        args![JobState::Waiting.as_str(), now, rows_max],
    )
}

/// Claims a job by compare-and-set; `false` if another worker was first. A job that used up its attempts without any
/// result, because its worker died each time, is marked as failed here.
pub fn try_claim(tx: &mut Tx<'_>, job: &Job, now: Timestamp) -> Result<bool> {
    if job.attempts >= job.attempts_max() {
        tx.execute(
            sql!(
                "UPDATE job SET state = $3, problem = $4, payload = $8
                 WHERE county_id = $1 AND id = $2 AND state = $5 AND attempts = $6 AND claimed_until <= $7"
            ),
            args![
                job.id,
                JobState::Failed.as_str(),
                "no worker came to its end",
                JobState::Waiting.as_str(),
                job.attempts,
                now,
                job.payload_to_keep_after_failure()
            ],
        )?;
        return Ok(false);
    }
    let rows = tx.execute(
        sql!(
            "UPDATE job SET claimed_until = $3, attempts = attempts + 1
             WHERE county_id = $1 AND id = $2 AND state = $4 AND attempts = $5 AND claimed_until <= $6"
        ),
        args![job.id, now.plus_millis(CLAIM_TIMEOUT_MS), JobState::Waiting.as_str(), job.attempts, now],
    )?;
    Ok(rows == 1)
}

/// Marks a job as done and clears its payload: a message's phone number and text are of no use once it is sent.
pub fn mark_done(tx: &mut Tx<'_>, job: JobId) -> Result<()> {
    tx.execute(
        sql!("UPDATE job SET state = $3, problem = NULL, payload = '' WHERE county_id = $1 AND id = $2"),
        args![job, JobState::Done.as_str()],
    )?;
    Ok(())
}

/// Records a failed attempt of a claimed job. The job waits until `next`, or is given up if that is `None`. `problem`
/// is for the operator and never holds a person's text. A worker whose claim has expired changes nothing.
pub fn record_failure(tx: &mut Tx<'_>, job: &Job, problem: &str, next: Option<Timestamp>) -> Result<()> {
    let (state, payload) = match next {
        Some(_) => (JobState::Waiting, None),
        None => (JobState::Failed, Some(job.payload_to_keep_after_failure())),
    };
    tx.execute(
        sql!(
            "UPDATE job SET state = $3, problem = $4, due_at = $5, claimed_until = 0, payload = COALESCE($8, payload)
             WHERE county_id = $1 AND id = $2 AND state = $6 AND attempts = $7"
        ),
        args![
            job.id,
            state.as_str(),
            problem,
            next.unwrap_or(job.created_at),
            JobState::Waiting.as_str(),
            job.attempts + 1,
            payload
        ],
    )?;
    Ok(())
}

/// Deletes up to `rows_max` finished jobs that were queued before `before`, because a payload may name a person.
pub fn delete_finished(tx: &mut Tx<'_>, before: Timestamp, rows_max: u32) -> Result<u64> {
    tx.execute(
        sql!(
            "DELETE FROM job WHERE county_id = $1 AND id IN
             (SELECT id FROM job WHERE county_id = $1 AND state = $2 AND created_at < $3 ORDER BY id LIMIT $4)"
        ),
        args![JobState::Done.as_str(), before, rows_max],
    )
}

/// A job that was given up, for the operator.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FailedJob {
    pub id: JobId,
    /// The job type.
    pub kind: String,
    /// Why the job failed; never holds a person's text.
    pub problem: Option<String>,
    pub created_at: Timestamp,
}

impl FromRow for FailedJob {
    const TABLE: &'static str = "job";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self { id: row.get()?, kind: row.get()?, problem: row.get()?, created_at: row.get()? })
    }
}

/// Requeues a failed job and resets its attempts. Returns `false` if there is no such failed job, or if it is a text
/// message, whose content is already erased.
pub fn retry_failed(tx: &mut Tx<'_>, job: JobId, now: Timestamp) -> Result<bool> {
    let rows = tx.execute(
        sql!(
            "UPDATE job SET state = $3, problem = NULL, attempts = 0, claimed_until = 0, due_at = $4
             WHERE county_id = $1 AND id = $2 AND state = $5 AND kind <> $6"
        ),
        args![job, JobState::Waiting.as_str(), now, JobState::Failed.as_str(), messages::SEND_JOB_KIND],
    )?;
    Ok(rows == 1)
}

/// The numbers of waiting and failed jobs, and how long the oldest due job has waited.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct JobBacklog {
    /// Jobs waiting for their due time or for a worker.
    pub waiting: i64,
    /// Jobs that were given up.
    pub failed: i64,
    /// The due time of the oldest job that is due.
    pub late: Option<Timestamp>,
}

pub fn get_backlog(tx: &mut Tx<'_>, now: Timestamp) -> Result<JobBacklog> {
    let count = sql!("SELECT COUNT(*) FROM job WHERE county_id = $1 AND state = $2");
    let waiting = tx.fetch_number(count, args![JobState::Waiting.as_str()])?;
    let failed = tx.fetch_number(count, args![JobState::Failed.as_str()])?;
    let late: Option<(Timestamp,)> = tx.fetch_optional(
        sql!("SELECT due_at FROM job WHERE county_id = $1 AND state = $2 AND due_at <= $3 ORDER BY due_at LIMIT 1"),
        args![JobState::Waiting.as_str(), now],
    )?;
    Ok(JobBacklog { waiting, failed, late: late.map(|(at,)| at) })
}

/// The jobs that were given up, newest first, at most `rows_max`.
pub fn list_failed(tx: &mut Tx<'_>, with_messages: bool, rows_max: u32) -> Result<Vec<FailedJob>> {
    tx.fetch_all(
        sql!(
            "SELECT id, kind, problem, created_at FROM job
             WHERE county_id = $1 AND state = $2 AND ($4 OR kind <> $5) ORDER BY created_at DESC, id DESC LIMIT $3"
        ),
        args![JobState::Failed.as_str(), rows_max, with_messages, messages::SEND_JOB_KIND],
    )
}

/// Counts jobs by state, for the operator.
pub fn count_by_state(tx: &mut Tx<'_>) -> Result<Vec<(String, i64)>> {
    tx.fetch_all(
        sql!("SELECT state, COUNT(*) FROM job WHERE county_id = $1 GROUP BY state ORDER BY state LIMIT 10"),
        &[],
    )
}

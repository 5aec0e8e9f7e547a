//! The background worker: adds audit log entries to the hash chain ("seals" them), runs jobs, and deletes expired data.
//!
//! It runs in the server's process. Several processes can share a database, because sealing entries and claiming jobs
//! use compare-and-set.

mod agenda;
mod log;
mod periodic;
mod threads;

use crate::messages::{FailureKind, MessageTransport};
use anyhow::Result;
use app::App;
use app::state::DUPLICATE_SUBMISSION_WINDOW_MS;
use civic::id::{CountyId, Entropy};
use civic::intake::danger::AlertState;
use civic::people::opening;
use civic::record::Actor;
use civic::time::{CountyTimeZone, Day, Timestamp};
use store::agenda::BackgroundWork;
use store::intake::danger::alert;
use store::jobs::Job;
use store::messages::{SEND_JOB_KIND, TextMessage};
use store::people::county::County;
use store::{Db, Error, Tx, UnauditedWriteReason, UnitOfWork, WriteOutcome};

pub use agenda::{MonotonicClock, PENDING_WORK_SCAN_INTERVAL_MS, WorkSchedule};
pub use log::LogSchedule;
pub use periodic::PeriodicWorkLastRunTimes;
pub use threads::WorkerHandle;

/// Maximum jobs fetched at once.
const JOB_BATCH_MAX: u32 = 20;
/// While other jobs run, the worker checks for danger alerts at this interval.
const DANGER_ALERT_POLL_INTERVAL_MS: u64 = 1_000;
const DAY_MS: i64 = 86_400_000;
/// Messages held during quiet hours are sent spread over this period afterwards, so that sign-in codes do not queue
/// behind them.
const QUIET_HOURS_BACKLOG_SEND_WINDOW_MS: u64 = 15 * 60_000;
/// Maximum rows deleted per table in one transaction.
const CLEANUP_ROWS_MAX: u32 = 2_000;
/// Maximum files deleted in one pass.
const CLEANUP_FILES_MAX: usize = 10_000;
/// How long a form's idempotency key is kept.
const IDEMPOTENCY_KEY_RETENTION_MS: i64 = 90 * DAY_MS;
/// How long an expired password link is kept, so that a late user is told that it expired rather than that it never
/// existed. A code sent to a phone is deleted after a day, because it is stored with the number.
const EXPIRED_PASSWORD_LINK_RETENTION_MS: i64 = 7 * DAY_MS;
/// How long a finished job stays visible to the operator.
const JOB_RETENTION_MS: i64 = 30 * DAY_MS;
/// How long the database's record of a backup is kept.
const BACKUP_RECORD_RETENTION_MS: i64 = 400 * DAY_MS;
/// How long a file is kept without a row that references it.
const ORPHAN_FILE_RETENTION_MS: i64 = 7 * DAY_MS;

/// The background worker. It shares the database, files, clock and randomness with the handlers.
#[derive(Clone)]
pub struct Worker(App);

/// The outcome of one pass over the due jobs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct JobOutcomeCounts {
    /// Jobs that succeeded.
    pub done: usize,
    /// Jobs that failed, and are retried later or given up.
    pub failed: usize,
}

impl JobOutcomeCounts {
    fn record_outcome(&mut self, well: Option<bool>) {
        self.done += usize::from(well == Some(true));
        self.failed += usize::from(well == Some(false));
    }
}

/// What a cleanup deleted.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct CleanupCounts {
    /// Expired rows, such as form keys, sessions, rate limits and finished jobs.
    pub rows: u64,
    /// Unreferenced files.
    pub files: usize,
}

impl Worker {
    pub fn new(app: App) -> Self {
        Self(app)
    }

    fn db(&self) -> &Db {
        self.0.db()
    }

    fn list_active_counties(&self) -> Result<Vec<County>> {
        Ok(self.0.list_open_counties()?)
    }

    /// Adds every county's pending audit log entries to its hash chain, and returns their number.
    pub fn seal_all_pending_audit_entries(&self) -> Result<usize> {
        let mut sealed = 0;
        for county in self
            .db()
            .run_on_shared_tables_blocking(false, |tx| {
                store::agenda::list_counties_with_pending_work(tx, BackgroundWork::Seal)
            })?
            .into_keys()
        {
            if self.0.find_open_county(county)?.is_none() {
                continue;
            }
            while let n @ 1.. = self.seal_audit_entry_batch(county)? {
                sealed += n;
            }
            self.log_revocations(county)?;
        }
        Ok(sealed)
    }

    /// Adds a county's oldest pending audit log entries to its hash chain, and returns their number.
    fn seal_audit_entry_batch(&self, county: CountyId) -> Result<usize> {
        if !self.db().read_blocking(county, store::record::seal::has_unsealed_entries)? {
            return Ok(0);
        }
        match self.db().write_blocking(county, store::record::seal::seal_pending) {
            // Another process added these entries to the hash chain first.
            Err(Error::Clash) => Ok(0),
            sealed => Ok(sealed?),
        }
    }

    /// Runs the due jobs once, querying every county. The threads use `run_next_county_jobs` instead.
    #[doc(hidden)]
    pub fn run_due_jobs(&self, port: &dyn MessageTransport) -> Result<JobOutcomeCounts> {
        let (mut round, counties) = (JobOutcomeCounts::default(), self.list_active_counties()?);
        let mut alerted = self.send_danger_alerts(&counties, port, &mut round);
        for county in &counties {
            self.log_revocations(county.id)?;

            let now = self.0.now();
            let due = self.db().read_blocking(county.id, move |tx| store::jobs::list_due(tx, now, JOB_BATCH_MAX))?;
            for job in due {
                round.record_outcome(self.run_job(county, job, port)?);
                if self.0.now().millis().abs_diff(alerted.millis()) >= DANGER_ALERT_POLL_INTERVAL_MS {
                    alerted = self.send_danger_alerts(&counties, port, &mut round);
                }
            }
        }
        Ok(round)
    }

    /// Escalates overdue danger reports and sends their alerts ahead of the job queue, which on a Friday holds
    /// thousands of weekly messages. Returns the time at which it finished. A failure here blocks no other job.
    fn send_danger_alerts(
        &self,
        counties: &[County],
        port: &dyn MessageTransport,
        round: &mut JobOutcomeCounts,
    ) -> Timestamp {
        for county in counties {
            if let Err(error) = self.send_county_danger_alerts(county, port, round) {
                tracing::error!(%error, "the alerts about dangers could not be sent");
            }
        }
        self.0.now()
    }

    fn send_county_danger_alerts(
        &self,
        county: &County,
        port: &dyn MessageTransport,
        round: &mut JobOutcomeCounts,
    ) -> Result<()> {
        let now = self.0.now();
        if !self.db().read_blocking(county.id, move |tx| alert::has_due_alerts_or_escalations(tx, now))? {
            return Ok(());
        }
        app::intake::danger::worker::escalate_dangers_and_queue_alerts(&self.0, county).map_err(to_anyhow)?;
        let now = self.0.now();
        for job in self.db().read_blocking(county.id, move |tx| alert::list_due_alert_jobs(tx, now))? {
            round.record_outcome(self.run_job(county, job, port)?);
        }
        Ok(())
    }

    /// Claims a job, runs it and records the outcome. Returns `None` if another worker has it, quiet hours hold it, or
    /// the county has stopped. The claim is a separate write, because the job's effects cannot be rolled back with it.
    fn run_job(&self, county: &County, job: Job, port: &dyn MessageTransport) -> Result<Option<bool>> {
        // Check again that the county is open: a batch of jobs can run longer than a command waits when it pauses the
        // county.
        if self.0.find_open_county(county.id)?.is_none() {
            return Ok(None);
        }
        let now = self.0.now();
        let zone = CountyTimeZone::from_name(&county.zone).unwrap_or_else(CountyTimeZone::china);
        let message = (job.kind == SEND_JOB_KIND).then(|| TextMessage::parse(&job.payload)).flatten();
        if let Some(message) = &message
            && self.hold_for_quiet_hours(county, &job, message)?
        {
            return Ok(None);
        }
        let own = if message.is_some() { port.of_county(&self.0, county.id)? } else { None };
        let port: &dyn MessageTransport = match &own {
            Some(own) => &**own,
            None => port,
        };
        let (app, claimed, carried, today) = (self.0.clone(), job.clone(), message.clone(), zone.local_day_of(now));
        let mine = self.db().write_blocking(county.id, move |tx| {
            let mine = store::jobs::try_claim(tx, &claimed, now)?;
            // If workers crashed on all of the job's attempts, `try_claim` has just marked it as given up, so its
            // message counts as failed.
            let lost = carried.as_ref().filter(|_| !mine && claimed.attempts >= claimed.attempts_max());
            if lost.is_some_and(TextMessage::is_danger_alert) {
                alert::record_send_result(tx, claimed.id, AlertState::Failed, now)?;
            }
            finish_job(tx, lost, false, today, now, &mut app.entropy()).map(|done| done.map(|()| mine))
        })?;
        if !mine {
            return Ok(None);
        }

        let mut failure = None;
        let mut is_text = false;
        // An error holds the problem and the time of the next attempt.
        let outcome: std::result::Result<(), (String, Option<Timestamp>)> = match &message {
            Some(message) if message.handover.is_none() && self.is_message_outdated(county, &job, message)? => {
                Err(("it was out of date before it could be sent".to_owned(), None))
            }
            Some(message) => crate::messages::wechat::try_send(&self.0, county, &job, message)
                .unwrap_or_else(|| {
                    is_text = true;
                    port.send(job.id, message)
                })
                .map_err(|refused| {
                    let next = refused.next_retry_at(&job, message, self.0.now());
                    failure = Some(refused.clone());

                    let is_silent = next.is_none() && refused.problem.is_empty();
                    (if is_silent { "no delivery report came".to_owned() } else { refused.problem }, next)
                }),
            None => {
                self.run_non_message_job(county, &job).map_err(|problem| (problem, job.next_attempt_at(self.0.now())))
            }
        };
        if let Err((problem, _)) = &outcome
            && !problem.is_empty()
        {
            tracing::warn!(job = %job.id, kind = job.kind, attempt = job.attempts + 1, problem, "a job failed");
        }
        let ended = self.0.now();
        let (well, today) = (outcome.is_ok(), zone.local_day_of(ended));
        let kind = failure.as_ref().map(|failure| failure.kind);
        let is_over = !matches!(outcome, Err((_, Some(_))));
        let late = well && message.is_some() && job.attempts > 0 && zone.local_day_of(job.created_at) < today;
        let alert_state = match kind {
            None if well && port.reaches_phones() => AlertState::Sent,
            None if well => AlertState::NoGateway,
            Some(
                FailureKind::ReportAwaited | FailureKind::Held | FailureKind::NotKnown | FailureKind::NeverReported,
            ) => AlertState::NotKnown,
            _ => AlertState::Failed,
        };
        // A line in a file tells nobody, so a person must bring the answer or the note.
        let has_arrived = well && (port.reaches_phones() || self.0.setup().demo);
        let app = self.0.clone();

        self.db().write_blocking(county.id, move |tx| {
            let is_alert = message.as_ref().is_some_and(TextMessage::is_danger_alert);
            if is_alert && is_over {
                alert::record_send_result(tx, job.id, alert_state, ended)?;
            } else if kind == Some(FailureKind::Held) {
                alert::record_held_message(tx, job.id, ended)?;
            } else if is_alert && kind != Some(FailureKind::ReportAwaited) {
                alert::climb_past_delayed_message(tx, job.id, ended)?;
            }
            if let Some(message) = message.as_ref().filter(|_| is_text) {
                crate::messages::faults::count_attempt(tx, &app, job.id, message, failure.as_ref(), today)?;
            }
            match &outcome {
                Ok(()) => store::jobs::mark_done(tx, job.id)?,
                Err((problem, next)) => store::jobs::record_failure(tx, &job, problem, *next)?,
            }
            if late {
                store::decide::poll_paper::restart_objection_period(tx, job.id, today)?;
            }
            finish_job(tx, message.as_ref().filter(|_| is_over), has_arrived, today, ended, &mut app.entropy())
        })?;
        Ok(Some(well))
    }

    /// Runs a job that carries no message.
    fn run_non_message_job(&self, county: &County, job: &Job) -> std::result::Result<(), String> {
        match job.kind.as_str() {
            SEND_JOB_KIND => Err("the message cannot be read".to_owned()),
            store::people::erasure::ERASURE_JOB_KIND => {
                crate::erase_again::append_to_log(&self.0.setup().data, &format!("{} {}\n", county.id, job.payload))
                    .map_err(|error| format!("erased.log: {error}"))
            }
            store::decide::promise::source::PROMISE_BACKFILL_JOB_KIND => {
                app::decide::promise::backfill_promises(&self.0, county)
                    .and_then(|()| app::manage::keeper::upgrade_keepers(&self.0, county))
                    .map_err(|error| format!("{error:?}"))
            }
            store::manage::roster::SHIFT_REMINDER_JOB_KIND => self.queue_shift_reminder(county, job),
            store::search::REBUILD_INDEX_JOB_KIND => {
                store::search::rebuild_index(self.db(), county.id).map_err(|error| error.to_string())
            }
            _ => Err("no worker knows this kind of job".to_owned()),
        }
    }

    /// Whether a message has expired, or has lost its purpose since the first attempt: its sign-in code was used or
    /// replaced, or its alert is no longer owed to that number.
    fn is_message_outdated(&self, county: &County, job: &Job, message: &TextMessage) -> Result<bool> {
        if message.is_danger_alert() && job.attempts > 0 {
            let id = job.id;
            let number = message.to.clone();
            let now = self.0.now();
            return Ok(!self.db().read_blocking(county.id, move |tx| alert::is_message_owed(tx, id, &number, now))?);
        }

        if message.at_once && job.attempts > 0 {
            let phone = message.to.clone();
            let code =
                self.db().read_blocking(county.id, move |tx| store::people::phone_code::find_by_phone(tx, &phone))?;
            if code.is_none_or(|code| code.sent > job.created_at) {
                return Ok(true);
            }
        }
        Ok(message.until.is_some_and(|until| until <= self.0.now()))
    }

    /// Postpones a message during its phone's quiet hours, and returns whether it did. Every attempt is checked,
    /// including retries.
    fn hold_for_quiet_hours(&self, county: &County, job: &Job, message: &TextMessage) -> Result<bool> {
        if message.at_once || message.handover.is_some() {
            return Ok(false);
        }
        let phone = message.to.clone();
        let hours =
            self.db().read_blocking(county.id, move |tx| store::people::quiet_hours::get_by_phone(tx, &phone))?;
        let Some(end) = hours.message_delayed_until(&App::county_time_zone(county), self.0.now(), message.until) else {
            return Ok(false);
        };
        let (job, due) =
            (job.clone(), end.plus_millis(i64::try_from(self.0.entropy().below(QUIET_HOURS_BACKLOG_SEND_WINDOW_MS))?));
        self.db().write_blocking(county.id, move |tx| {
            store::messages::postpone(tx, &job, due)?;
            Ok::<_, Error>(tx.commit_unaudited(UnauditedWriteReason::Job, ()))
        })?;
        Ok(true)
    }

    fn log_revocations(&self, county: CountyId) -> Result<()> {
        crate::erase_again::log_revocations(self.db(), county, &self.0.setup().data)
    }

    /// Queues a reminder of a duty roster shift, for a person who asked for one and is still assigned to the shift.
    fn queue_shift_reminder(&self, county: &County, job: &Job) -> std::result::Result<(), String> {
        let (now, app, payload) = (self.0.now(), self.0.clone(), job.payload.clone());
        let zone = CountyTimeZone::from_name(&county.zone).unwrap_or_else(CountyTimeZone::china);
        let today = zone.local_day_of(now);
        let w = self.0.locale(app::Lang::Zh);
        self.db()
            .write_blocking(county.id, move |tx| {
                if let Some(found) = store::manage::roster::claim_shift_reminder(tx, &payload, today)? {
                    let day = w.format_day(&found.from, &today);
                    let text =
                        app::message::SHIFT_REMINDER.build_message(&w, &found.phone, [&day, &found.task, &found.spot]);
                    store::messages::enqueue(
                        tx,
                        &TextMessage { until: Some(zone.end_of_day(found.from)), ..text },
                        now,
                        &mut app.entropy(),
                    )?;
                }
                Ok::<_, Error>(tx.commit_unaudited(UnauditedWriteReason::Job, ()))
            })
            .map_err(|error| format!("the reminder could not be queued: {error}"))
    }

    /// Deletes all rows and files whose retention period is over.
    #[doc(hidden)]
    pub fn delete_expired_rows_and_files(&self) -> Result<CleanupCounts> {
        let mut rows = 0;
        for county in &self.list_active_counties()? {
            rows += self.delete_expired_rows(county)?;
        }
        Ok(CleanupCounts { rows, files: self.delete_orphan_files()? })
    }

    /// Deletes one county's expired rows, and returns their number.
    fn delete_expired_rows(&self, county: &County) -> Result<u64> {
        let (now, mut rows) = (self.0.now(), 0);
        let today = App::county_time_zone(county).local_day_of(now);
        // Use bounded transactions, so that no writer waits behind a large one.
        loop {
            let gone = self.db().write_blocking(county.id, move |tx| {
                let mut gone = store::form_key::delete_old_idempotency_keys(
                    tx,
                    now.plus_millis(-IDEMPOTENCY_KEY_RETENTION_MS).floor_to_day(),
                    CLEANUP_ROWS_MAX,
                )?;
                gone += store::form_key::delete_old_sent_texts(
                    tx,
                    now.plus_millis(-DUPLICATE_SUBMISSION_WINDOW_MS),
                    CLEANUP_ROWS_MAX,
                )?;
                gone += store::step::delete_expired(tx, now, CLEANUP_ROWS_MAX)?;
                gone += store::people::session::delete_expired(tx, now)?;
                gone += store::people::phone_code::delete_sent_before(
                    tx,
                    now.plus_seconds(-civic::people::sign_in::PHONE_CODE_VALID_SECONDS),
                )?;
                gone += store::people::password_link::delete_expired(
                    tx,
                    now.plus_millis(-EXPIRED_PASSWORD_LINK_RETENTION_MS),
                )?;
                gone += store::limit::delete_expired(tx, now.plus_millis(-DAY_MS))?;
                gone += store::people::notification::delete_expired(tx, today, CLEANUP_ROWS_MAX)?;
                gone += store::people::security_log::delete_expired(tx, now)?;
                gone += store::backup::delete_before(tx, now.plus_millis(-BACKUP_RECORD_RETENTION_MS))?;
                gone += store::restore::taken_back::delete_expired(tx, today)?;
                gone += store::share::honour_pause::delete_expired(tx, today)?;
                gone += store::intake::we_too::delete_expired(tx, today)?;
                gone += store::decide::kit::delete_expired_texts_and_files(tx, today)?;
                gone += store::decide::talk::delete_expired_hosts(tx, today)?;
                gone += store::people::visit_note::delete_expired(tx, today)?;
                gone += store::people::opening::delete_before(
                    tx,
                    today.plus_days(-opening::ACCESS_LOG_RETENTION_DAYS),
                    CLEANUP_ROWS_MAX,
                )?;
                gone += store::manage::roster::delete_expired_sign_ups(
                    tx,
                    today.plus_days(-civic::manage::roster::SIGN_UP_RETENTION_DAYS),
                    CLEANUP_ROWS_MAX,
                )?;
                gone += store::manage::booking::delete_expired(tx, now, CLEANUP_ROWS_MAX)?;
                gone += store::messages::delete_failed(tx, now.plus_millis(-JOB_RETENTION_MS), CLEANUP_ROWS_MAX)?;
                gone += store::jobs::delete_finished(tx, now.plus_millis(-JOB_RETENTION_MS), CLEANUP_ROWS_MAX)?;
                Ok::<_, Error>(tx.commit_unaudited(UnauditedWriteReason::Session, gone))
            })?;
            rows += gone;
            if gone < u64::from(CLEANUP_ROWS_MAX) {
                break;
            }
        }
        app::people::retention::erase_expired_data(&self.0, county).map_err(to_anyhow)?;
        Ok(rows)
    }

    /// Deletes the files that no county references, and returns their number.
    fn delete_orphan_files(&self) -> Result<usize> {
        self.0.setup().files.delete_unreferenced::<anyhow::Error>(
            self.0.now().plus_millis(-ORPHAN_FILE_RETENTION_MS),
            CLEANUP_FILES_MAX,
            |digest| {
                Ok(self.db().run_on_shared_tables_blocking(false, move |tx| store::files::is_referenced(tx, digest))?)
            },
        )
    }

    /// Runs the transitions that are due at the end of a day: marks matters as disclosed once their public notice
    /// period has ended with every objection answered, counts uncounted priority votes, ends conversations, deletes old
    /// survey answers and panel volunteers, and expires honour board entries. Returns the total number.
    ///
    /// A failing step does not block the others; its error is returned at the end.
    #[doc(hidden)]
    pub fn run_end_of_day_transitions(&self) -> Result<usize> {
        let each: Vec<Result<usize>> =
            self.list_active_counties()?.iter().map(|county| self.run_county_end_of_day_transitions(county)).collect();
        each.into_iter().sum()
    }

    fn run_county_end_of_day_transitions(&self, county: &County) -> Result<usize> {
        use app::decide::{conversation, panel, poll};
        type Sweep = fn(&App, &County) -> app::Result<usize>;
        let sweeps: [Sweep; 6] = [
            app::decide::posting::sweep::publish_matters_due_for_disclosure,
            poll::close_overdue_polls,
            conversation::close_due_conversations,
            panel::delete_expired_panel_volunteers,
            app::evaluate::survey::delete_expired_survey_answers,
            app::share::honour::expire_honours,
        ];
        let (mut done, mut failed) = (0, app::nightly_counts::run_nightly_counts(&self.0, county).map_err(to_anyhow));
        let more: [Sweep; 6] = [
            app::intake::deadline::set_missing_deadlines,
            app::build::resource::erase_expired_offerers,
            app::lifecycle::matter::followers::queue_progress_messages,
            app::decide::talk::sweep::end_overdue_meetings_and_expire_files,
            app::week::send::queue_weekly_messages,
            app::pile::delete_expired_scanned_batches,
        ];
        for sweep in sweeps.into_iter().chain(more) {
            match sweep(&self.0, county) {
                Ok(n) => done += n,
                Err(error) => failed = Err(to_anyhow(error)),
            }
        }
        failed.map(|()| done)
    }

    /// Creates the periodic public disclosures that villages owe for periods that have ended, and returns the number of
    /// villages.
    #[doc(hidden)]
    pub fn create_due_disclosures(&self) -> Result<usize> {
        self.list_active_counties()?.iter().map(|county| self.create_county_due_disclosures(county)).sum()
    }

    fn create_county_due_disclosures(&self, county: &County) -> Result<usize> {
        app::programme::disclosure::sweep::create_due_disclosures(&self.0, county).map_err(to_anyhow)
    }

    /// Escalates overdue needs and faults by one level, and returns their number.
    #[doc(hidden)]
    pub fn escalate_overdue_needs_and_faults(&self) -> Result<usize> {
        self.list_active_counties()?.iter().map(|county| self.escalate_county_overdue_items(county)).sum()
    }

    fn escalate_county_overdue_items(&self, county: &County) -> Result<usize> {
        app::intake::referral::escalation::escalate_late_tickets(&self.0, county).map_err(to_anyhow)
    }

    /// Queues the digests of new and overdue work.
    #[doc(hidden)]
    pub fn queue_digests(&self) -> Result<()> {
        self.list_active_counties()?.iter().try_for_each(|county| self.queue_county_digests(county))
    }

    fn queue_county_digests(&self, county: &County) -> Result<()> {
        app::lifecycle::work::digest::send_digests(&self.0, county).map_err(to_anyhow)
    }

    /// Sends the due follow-up questions, which ask residents whether a reported problem is fixed.
    #[doc(hidden)]
    pub fn send_follow_up_questions(&self) -> Result<()> {
        self.list_active_counties()?.iter().try_for_each(|county| self.send_county_follow_up_questions(county))
    }

    fn send_county_follow_up_questions(&self, county: &County) -> Result<()> {
        app::intake::follow_up::sweep::advance_follow_ups(&self.0, county).map_err(to_anyhow)
    }

    /// Posts and polls the due Open311 requests, and returns how many were attempted.
    #[doc(hidden)]
    pub fn sync_open311(&self) -> Result<usize> {
        self.list_active_counties()?.iter().map(|county| self.sync_county_open311(county)).sum()
    }

    fn sync_county_open311(&self, county: &County) -> Result<usize> {
        app::intake::open311::client::sync_due_requests(&self.0, county).map_err(to_anyhow)
    }

    /// Recomputes the totals shown on the overview pages, and returns how many changed.
    #[doc(hidden)]
    pub fn recompute_overview_totals(&self) -> Result<usize> {
        self.list_active_counties()?.iter().map(|county| self.recompute_county_overview_totals(county)).sum()
    }

    fn recompute_county_overview_totals(&self, county: &County) -> Result<usize> {
        Ok(store::overview::refresh_totals(
            self.db(),
            county.id,
            App::county_time_zone(county).local_day_of(self.0.now()),
        )?)
    }

    /// Adds pending audit log entries to the hash chain, then runs the periodic work that has become due since `last`.
    #[doc(hidden)]
    pub fn seal_entries_and_run_periodic_work(&self, last: &mut PeriodicWorkLastRunTimes) -> Result<()> {
        self.seal_all_pending_audit_entries()?;
        self.run_due_periodic_work(last, &|| false)
    }
}

/// Converts a `site` error for logging.
fn to_anyhow(error: impl std::fmt::Debug) -> anyhow::Error {
    anyhow::anyhow!("{error:?}")
}

/// Finishes the transaction that records a job's outcome. If the job's message was sent or given up, the answer that it
/// carried is updated, and a failed notification is queued for printing.
fn finish_job(
    tx: &mut Tx<'_>,
    message: Option<&TextMessage>,
    taken: bool,
    today: Day,
    now: Timestamp,
    chance: &mut dyn Entropy,
) -> std::result::Result<WriteOutcome<()>, Error> {
    let mut uow = UnitOfWork::new(tx, Actor::ANONYMOUS_OR_SYSTEM, now, today, chance);
    if let Some((id, village)) = message.and_then(|one| one.note).filter(|_| !taken) {
        store::people::notification::queue_for_print(uow.tx, id, village)?;
    }
    if let Some(id) = message.and_then(|one| one.answer) {
        store::intake::answer::record_sms_outcome(&mut uow, id, taken)?;
    }
    Ok(uow.finish_unaudited(UnauditedWriteReason::Job, ()))
}

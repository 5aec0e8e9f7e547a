//! The worker: seals entries, does jobs, sweeps what is old. It runs beside the pages in the same process; several processes on
//! one database do not stand in each other's way, since entries are sealed and jobs are claimed by compare-and-set.

mod agenda;
mod rounds;
mod threads;

pub use agenda::{Agenda, SURVEY_MS, Steady};
pub use rounds::Last;
pub use threads::Running;

use crate::messages::Port;
use anyhow::Result;
use civic::decide::danger::AlertState;
use civic::id::{Chance, CountyId};
use civic::people::opening;
use civic::record::Actor;
use civic::time::{Day, Timestamp, Zone};
use site::App;
use site::frame::AGAIN_MS;
use store::agenda::Work;
use store::decide::danger::alert;
use store::jobs::Job;
use store::messages::{Message, SEND};
use store::people::county::County;
use store::{Db, Deed, Done, Error, Quiet, Tx};

/// Jobs taken at one look.
const JOBS_MAX: u32 = 20;
/// While other jobs run, the worker looks at the dangers again after so many milliseconds.
const ALERTS_EVERY_MS: u64 = 1_000;
const DAY_MS: i64 = 86_400_000;
/// Held messages leave spread over this time after the quiet hours, so that no sign-in code queues behind all of them.
const SPREAD_MS: u64 = 15 * 60_000;
/// Rows swept in one unit of work.
const SWEEP_ROWS: u32 = 2_000;
/// Files swept in one turn.
const SWEEP_FILES: usize = 10_000;
/// How long a form's key is remembered.
const FORM_KEY_MS: i64 = 90 * DAY_MS;
/// How long a link for a password lies after it ended, so that a late reader is told that it is over and not that it never was. A code
/// that was sent to a phone goes after a day: the number lies beside it.
const LINK_MS: i64 = 7 * DAY_MS;
/// How long a job that is done stays visible to the operator.
const JOB_MS: i64 = 30 * DAY_MS;
/// How long a backup stays noted.
const BACKUP_MS: i64 = 400 * DAY_MS;
/// How long a file may lie without a row that names it.
const FILE_MS: i64 = 7 * DAY_MS;

/// The worker of one installation: the same database, files, clock and chance as the pages.
#[derive(Clone)]
pub struct Worker(App);

/// What one look at the jobs did.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Round {
    /// Jobs that ended well.
    pub done: usize,
    /// Jobs that did not, and wait for their next try or are given up.
    pub failed: usize,
}

impl Round {
    fn count(&mut self, well: Option<bool>) {
        self.done += usize::from(well == Some(true));
        self.failed += usize::from(well == Some(false));
    }
}

/// What a sweep took away.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Swept {
    /// Rows: form keys, sessions, rate limits, jobs that are done.
    pub rows: u64,
    /// Files that nobody names.
    pub files: usize,
}

impl Worker {
    /// For an installation.
    pub fn new(app: App) -> Self {
        Self(app)
    }

    fn db(&self) -> &Db {
        self.0.db()
    }

    fn counties(&self) -> Result<Vec<County>> {
        Ok(self.0.open_counties()?)
    }

    /// Seals everything that waits in every county, and says how many entries there were.
    pub fn seal(&self) -> Result<usize> {
        let mut sealed = 0;
        for county in self.db().shared_now(false, |tx| store::agenda::survey(tx, Work::Seal))?.into_keys() {
            if self.0.open_county(county)?.is_none() {
                continue;
            }
            while let n @ 1.. = self.seal_batch(county)? {
                sealed += n;
            }
        }
        Ok(sealed)
    }

    /// Seals the oldest entries that wait in a county, and says how many.
    fn seal_batch(&self, county: CountyId) -> Result<usize> {
        if !self.db().read_now(county, store::record::seal::any)? {
            return Ok(0);
        }
        match self.db().write_now(county, store::record::seal::waiting) {
            // Another process sealed them first.
            Err(Error::Clash) => Ok(0),
            sealed => Ok(sealed?),
        }
    }

    /// Does the jobs that are due, once. It asks every county; the threads use [`Worker::next_jobs`].
    pub fn jobs(&self, port: &dyn Port) -> Result<Round> {
        let (mut round, counties) = (Round::default(), self.counties()?);
        let mut alerted = self.alerts(&counties, port, &mut round);
        for county in &counties {
            let now = self.0.now();
            let due = self.db().read_now(county.id, move |tx| store::jobs::due(tx, now, JOBS_MAX))?;
            for job in due {
                round.count(self.job(county, job, port)?);
                if self.0.now().millis().abs_diff(alerted.millis()) >= ALERTS_EVERY_MS {
                    alerted = self.alerts(&counties, port, &mut round);
                }
            }
        }
        Ok(round)
    }

    /// Lets late dangers climb and sends their alerts, ahead of the queue: on a Friday that holds thousands of weekly messages.
    /// Answers when it ended. A failure here keeps no other job back.
    fn alerts(&self, counties: &[County], port: &dyn Port, round: &mut Round) -> Timestamp {
        for county in counties {
            if let Err(error) = self.alerts_in(county, port, round) {
                tracing::error!(%error, "the alerts about dangers could not be sent");
            }
        }
        self.0.now()
    }

    fn alerts_in(&self, county: &County, port: &dyn Port, round: &mut Round) -> Result<()> {
        let now = self.0.now();
        if !self.db().read_now(county.id, move |tx| alert::pending(tx, now))? {
            return Ok(());
        }
        site::decide::danger::watch(&self.0, county).map_err(told)?;
        let now = self.0.now();
        for job in self.db().read_now(county.id, move |tx| alert::jobs(tx, now))? {
            round.count(self.job(county, job, port)?);
        }
        Ok(())
    }

    /// Claims a job, does it and notes how it went; `None` when another worker has it, quiet hours hold it, or the county has
    /// stopped. The claim is a write of its own: what the job did cannot be taken back with it.
    fn job(&self, county: &County, job: Job, port: &dyn Port) -> Result<Option<bool>> {
        // A batch of jobs can outlast the wait with which a pause begins.
        if self.0.open_county(county.id)?.is_none() {
            return Ok(None);
        }
        let now = self.0.now();
        let zone = Zone::named(&county.zone).unwrap_or_else(Zone::china);
        let message = (job.kind == SEND).then(|| Message::parse(&job.payload)).flatten();
        if let Some(message) = &message
            && self.hold(county, &job, message)?
        {
            return Ok(None);
        }
        let own = if message.is_some() { port.of_county(&self.0, county.id)? } else { None };
        let port: &dyn Port = match &own {
            Some(own) => &**own,
            None => port,
        };
        let (app, claimed, carried, today) = (self.0.clone(), job.clone(), message.clone(), zone.day(now));
        let mine = self.db().write_now(county.id, move |tx| {
            let mine = store::jobs::claim(tx, &claimed, now)?;
            // A job whose workers all died on the way was given up just now.
            let lost = carried.as_ref().filter(|_| !mine && claimed.attempts >= claimed.attempts_max());
            if lost.is_some_and(Message::is_alert) {
                alert::ended(tx, claimed.id, AlertState::Failed, now)?;
            }
            end(tx, lost, false, today, now, &mut app.chance()).map(|done| done.map(|()| mine))
        })?;
        if !mine {
            return Ok(None);
        }
        // A failure holds the problem and the moment of the next try.
        let outcome: std::result::Result<(), (String, Option<Timestamp>)> = match &message {
            Some(message) if self.outdated(county, &job, message)? => {
                Err(("it was out of date before it could be sent".to_owned(), None))
            }
            Some(message) => port.send(job.id, message).map_err(|refused| {
                let next = refused.next_try(&job, message, self.0.now());
                (refused.problem, next)
            }),
            None => self.other(county, &job).map_err(|problem| (problem, job.next_try(self.0.now()))),
        };
        if let Err((problem, _)) = &outcome {
            tracing::warn!(job = %job.id, kind = job.kind, attempt = job.attempts + 1, problem, "a job failed");
        }
        let ended = self.0.now();
        let (well, today) = (outcome.is_ok(), zone.day(ended));
        let message = message.filter(|_| !matches!(outcome, Err((_, Some(_)))));
        let late = well && message.is_some() && job.attempts > 0 && zone.day(job.created_at) < today;
        let (app, taken) =
            (self.0.clone(), if port.reaches_phones() { AlertState::Sent } else { AlertState::NoGateway });
        self.db().write_now(county.id, move |tx| {
            if message.as_ref().is_some_and(Message::is_alert) {
                alert::ended(tx, job.id, if well { taken } else { AlertState::Failed }, ended)?;
            }
            match &outcome {
                Ok(()) => store::jobs::done(tx, job.id)?,
                Err((problem, next)) => store::jobs::failed(tx, &job, problem, *next)?,
            }
            if late {
                store::decide::poll_paper::asked_late(tx, job.id, today)?;
            }
            end(tx, message.as_ref(), well, today, ended, &mut app.chance())
        })?;
        Ok(Some(well))
    }

    /// Does a job that carries no message.
    fn other(&self, county: &County, job: &Job) -> std::result::Result<(), String> {
        match job.kind.as_str() {
            SEND => Err("the message cannot be read".to_owned()),
            store::people::erasure::JOB => self.note_erasure(county, job),
            store::decide::promise::source::JOB => {
                site::decide::promise::fill(&self.0, county).map_err(|error| format!("{error:?}"))
            }
            store::manage::roster::REMIND => self.remind(county, job),
            store::search::JOB => store::search::fill(self.db(), county.id).map_err(|error| error.to_string()),
            _ => Err("no worker knows this kind of job".to_owned()),
        }
    }

    /// Whether a message has expired, or brings a sign-in code that was used or replaced since its first try.
    fn outdated(&self, county: &County, job: &Job, message: &Message) -> Result<bool> {
        if message.at_once && !message.is_alert() && job.attempts > 0 {
            let phone = message.to.clone();
            let code = self.db().read_now(county.id, move |tx| store::people::phone_code::get(tx, &phone))?;
            if code.is_none_or(|code| code.sent > job.created_at) {
                return Ok(true);
            }
        }
        Ok(message.until.is_some_and(|until| until <= self.0.now()))
    }

    /// Holds a message during the quiet hours of its phone, and says whether it did. Every try passes here, a repeated one too.
    fn hold(&self, county: &County, job: &Job, message: &Message) -> Result<bool> {
        if message.at_once {
            return Ok(false);
        }
        let phone = message.to.clone();
        let hours = self.db().read_now(county.id, move |tx| store::people::quiet_hours::of_phone(tx, &phone))?;
        let Some(end) = hours.hold_until(&App::zone(county), self.0.now(), message.until) else { return Ok(false) };
        let (job, due) = (job.clone(), end.plus_millis(i64::try_from(self.0.chance().below(SPREAD_MS))?));
        self.db().write_now(county.id, move |tx| {
            store::messages::hold(tx, &job, due)?;
            Ok::<_, Error>(tx.commit_quiet(Quiet::Job, ()))
        })?;
        Ok(true)
    }

    /// Writes what was erased into a file beside the database, so that restoring an older backup can erase it again. A line that
    /// stands there twice does no harm.
    fn note_erasure(&self, county: &County, job: &Job) -> std::result::Result<(), String> {
        use std::io::Write;
        let path = self.0.setup().data.join(crate::erase_again::NAME);
        let line = format!("{} {}\n", county.id, job.payload);
        let write = || -> std::io::Result<()> {
            let mut file = std::fs::OpenOptions::new().create(true).append(true).open(&path)?;
            file.write_all(line.as_bytes())?;
            file.sync_all()
        };
        write().map_err(|error| format!("erased.log: {error}"))
    }

    /// Sends a reminder of a turn to who asked for it and still has it.
    fn remind(&self, county: &County, job: &Job) -> std::result::Result<(), String> {
        let (now, app, payload) = (self.0.now(), self.0.clone(), job.payload.clone());
        let zone = Zone::named(&county.zone).unwrap_or_else(Zone::china);
        let today = zone.day(now);
        let w = self.0.words(site::frame::Lang::Zh);
        self.db()
            .write_now(county.id, move |tx| {
                if let Some(found) = store::manage::roster::take_reminder(tx, &payload, today)? {
                    let day = w.day(&found.from, &today);
                    let text = site::message::REMINDER.fill(&w, &found.phone, [&day, &found.task, &found.spot]);
                    store::messages::send(
                        tx,
                        &Message { until: Some(zone.end(found.from)), ..text },
                        now,
                        &mut app.chance(),
                    )?;
                }
                Ok::<_, Error>(tx.commit_quiet(Quiet::Job, ()))
            })
            .map_err(|error| format!("the reminder could not be queued: {error}"))
    }

    /// Takes away what is kept for a time only and whose time is over.
    pub fn sweep(&self) -> Result<Swept> {
        let mut rows = 0;
        for county in &self.counties()? {
            rows += self.sweep_in(county)?;
        }
        Ok(Swept { rows, files: self.sweep_files()? })
    }

    /// Sweeps the rows of one county, and says how many went.
    fn sweep_in(&self, county: &County) -> Result<u64> {
        let (now, mut rows) = (self.0.now(), 0);
        let today = App::zone(county).day(now);
        // Bounded units, one after the other, so that nobody waits behind a large one.
        loop {
            let gone = self.db().write_now(county.id, move |tx| {
                let mut gone = store::form_key::forget(tx, now.plus_millis(-FORM_KEY_MS).whole_day(), SWEEP_ROWS)?;
                gone += store::form_key::forget_told(tx, now.plus_millis(-AGAIN_MS), SWEEP_ROWS)?;
                gone += store::people::session::forget(tx, now)?;
                gone += store::people::phone_code::forget(tx, now.plus_seconds(-civic::people::sign_in::CODE_SECONDS))?;
                gone += store::people::password_link::forget(tx, now.plus_millis(-LINK_MS))?;
                gone += store::limit::forget(tx, now.plus_millis(-DAY_MS))?;
                gone += store::people::notification::forget(tx, today, SWEEP_ROWS)?;
                gone += store::backup::forget(tx, now.plus_millis(-BACKUP_MS))?;
                gone += store::share::honour_pause::forget(tx, today)?;
                gone += store::decide::we_too::forget(tx, today)?;
                gone += store::decide::kit::forget(tx, today)?;
                gone += store::decide::talk::forget(tx, today)?;
                gone += store::people::visit_note::forget(tx, today)?;
                gone += store::people::opening::forget(tx, today.plus(-opening::KEPT_DAYS), SWEEP_ROWS)?;
                gone += store::manage::roster::forget(tx, today.plus(-civic::manage::roster::KEPT_DAYS), SWEEP_ROWS)?;
                gone += store::manage::booking::forget(tx, now, SWEEP_ROWS)?;
                gone += store::messages::forget(tx, now.plus_millis(-JOB_MS), SWEEP_ROWS)?;
                gone += store::jobs::forget(tx, now.plus_millis(-JOB_MS), SWEEP_ROWS)?;
                Ok::<_, Error>(tx.commit_quiet(Quiet::Session, gone))
            })?;
            rows += gone;
            if gone < u64::from(SWEEP_ROWS) {
                break;
            }
        }
        site::people::sweep(&self.0, county).map_err(told)?;
        Ok(rows)
    }

    /// Sweeps the files that no county names, and says how many went.
    fn sweep_files(&self) -> Result<usize> {
        self.0.setup().files.sweep::<anyhow::Error>(self.0.now().plus_millis(-FILE_MS), SWEEP_FILES, |digest| {
            Ok(self.db().shared_now(false, move |tx| store::files::named_anywhere(tx, digest))?)
        })
    }

    /// Does what a day ends: matters whose postings ran their days, with every objection answered, stand disclosed; priority votes that nobody
    /// counted are counted, conversations end; the single answers of surveys and who said yes to panels of long ago are deleted; thanks end
    /// whose day has come. Says how many of all these. What cannot be done keeps nothing else back, and is an error in the end.
    pub fn disclose(&self) -> Result<usize> {
        let each: Vec<Result<usize>> = self.counties()?.iter().map(|county| self.disclose_in(county)).collect();
        each.into_iter().sum()
    }

    fn disclose_in(&self, county: &County) -> Result<usize> {
        use site::decide::{conversation, panel, poll, posting};
        type Sweep = fn(&App, &County) -> site::frame::Result<usize>;
        let sweeps: [Sweep; 6] =
            [posting::sweep, poll::sweep, conversation::sweep, panel::sweep, site::evaluate::sweep, site::share::sweep];
        let (mut done, mut failed) = (0, Ok(()));
        let more: [Sweep; 3] = [site::decide::talk::sweep, site::week::send_weekly, site::pile::sweep];
        for sweep in sweeps.into_iter().chain(more) {
            match sweep(&self.0, county) {
                Ok(n) => done += n,
                Err(error) => failed = Err(told(error)),
            }
        }
        failed.map(|()| done)
    }

    /// Opens the sheets of the affairs that villages owe since a period ended; says in how many villages.
    #[doc(hidden)]
    pub fn open_disclosures(&self) -> Result<usize> {
        self.counties()?.iter().map(|county| self.open_disclosures_in(county)).sum()
    }

    fn open_disclosures_in(&self, county: &County) -> Result<usize> {
        site::programme::disclosure::sweep(&self.0, county).map_err(told)
    }

    /// Lets late needs and faults climb one rung, and answers how many did.
    #[doc(hidden)]
    pub fn escalate(&self) -> Result<usize> {
        self.counties()?.iter().map(|county| self.escalate_in(county)).sum()
    }

    fn escalate_in(&self, county: &County) -> Result<usize> {
        site::decide::referral::sweep(&self.0, county).map_err(told)
    }

    /// Queues the weekly digests of late work.
    #[doc(hidden)]
    pub fn send_digests(&self) -> Result<()> {
        self.counties()?.iter().try_for_each(|county| self.send_digests_in(county))
    }

    fn send_digests_in(&self, county: &County) -> Result<()> {
        site::decide::work::send_digests(&self.0, county).map_err(told)
    }

    /// Asks "is it mended?" where that is due.
    #[doc(hidden)]
    pub fn follow_up(&self) -> Result<()> {
        self.counties()?.iter().try_for_each(|county| self.follow_up_in(county))
    }

    fn follow_up_in(&self, county: &County) -> Result<()> {
        site::decide::follow_up::sweep(&self.0, county).map_err(told)
    }

    /// Posts and polls the Open311 requests that are due, and answers how many it tried.
    pub fn exchange(&self) -> Result<usize> {
        self.counties()?.iter().map(|county| self.exchange_in(county)).sum()
    }

    fn exchange_in(&self, county: &County) -> Result<usize> {
        site::decide::open311::exchange(&self.0, county).map_err(told)
    }

    /// Reckons the sums of the overviews anew; says how many changed.
    #[doc(hidden)]
    pub fn summarise(&self) -> Result<usize> {
        self.counties()?.iter().map(|county| self.summarise_in(county)).sum()
    }

    fn summarise_in(&self, county: &County) -> Result<usize> {
        Ok(store::overview::refresh(self.db(), county.id, App::zone(county).day(self.0.now()))?)
    }

    /// Seals, and then does the [`Worker::rounds`] that are due since the `last` time.
    pub fn turn(&self, last: &mut Last) -> Result<()> {
        self.seal()?;
        self.rounds(last, &|| false)
    }
}

/// An error of `site`, for the log.
fn told(error: impl std::fmt::Debug) -> anyhow::Error {
    anyhow::anyhow!("{error:?}")
}

/// Ends the unit of work of a job. If its message has ended, an answer notes that, and a failed notification goes to print.
fn end(
    tx: &mut Tx<'_>,
    message: Option<&Message>,
    taken: bool,
    today: Day,
    now: Timestamp,
    chance: &mut dyn Chance,
) -> std::result::Result<Done<()>, Error> {
    let mut deed = Deed::new(tx, Actor::NOBODY, now, today, chance);
    if let Some((id, village)) = message.and_then(|one| one.note).filter(|_| !taken) {
        store::people::notification::print(deed.tx, id, village)?;
    }
    if let Some(id) = message.and_then(|one| one.answer) {
        store::decide::answer::message_ended(&mut deed, id, taken)?;
    }
    Ok(deed.done_or(Quiet::Job, ()))
}

//! Which county has the next turn at one kind of work. Hints and surveys fill the agenda; looking at it costs no statement (decision 0460).

use super::{JOBS_MAX, Round, Worker};
use crate::messages::Port;
use anyhow::Result;
use civic::id::CountyId;
use civic::time::Timestamp;
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;
use store::Bell;
use store::agenda::{self, AT_ONCE, Work};
use store::people::county::County;

/// Between two surveys, in milliseconds: the longest that a lost hint delays work. A claim lasts longer, so a survey sees each one that runs out.
pub const SURVEY_MS: u64 = 30_000;
/// After a survey that failed.
const SURVEY_AGAIN_MS: u64 = 5_000;
/// Between two seals of one county, so that one commit seals the entries of many.
const SEAL_MS: u64 = 300;
/// Between two turns of one county at its partners.
const EXCHANGE_MS: u64 = 2_000;
/// After a turn that did nothing although work is due.
const STUCK_MS: u64 = 500;
/// The longest pause after turns that failed.
const FAILED_MS: u64 = 30_000;

/// Milliseconds since any fixed moment. Pauses use it, because the county's clock can be set back.
pub type Steady = Arc<dyn Fn() -> u64 + Send + Sync>;

/// What an agenda knows of one county.
#[derive(Default)]
struct Slot {
    due: Option<Timestamp>,
    /// On the steady clock.
    rests_until: u64,
    /// Turns in a row that failed.
    failures: u32,
    /// The number of its last turn.
    turn: u64,
}

/// The counties that have one kind of work, now or later.
pub struct Agenda {
    worker: Worker,
    work: Work,
    bell: Bell,
    steady: Steady,
    slots: BTreeMap<CountyId, Slot>,
    survey_at: u64,
    turns: u64,
}

impl Agenda {
    /// An agenda that begins with a survey.
    pub fn new(worker: &Worker, work: Work, steady: Steady) -> Self {
        let bell = worker.db().bell(work);
        Self { worker: worker.clone(), work, bell, steady, slots: BTreeMap::new(), survey_at: 0, turns: 0 }
    }

    /// Returns when a hint has come, or after `patience`.
    pub fn wait(&self, patience: Duration) {
        self.bell.wait(patience);
    }

    /// Takes the hints, and makes a survey when one is due.
    fn update(&mut self) {
        // Before the survey, which then sees the commits of all these hints.
        let heard = self.bell.take();
        for county in heard.counties {
            self.slots.entry(county).or_default().due = Some(AT_ONCE);
        }
        let (tick, work) = ((self.steady)(), self.work);
        if !heard.anywhere && tick < self.survey_at {
            return;
        }
        match self.worker.db().shared_now(false, move |tx| agenda::survey(tx, work)) {
            Ok(found) => {
                self.slots.retain(|county, _| found.contains_key(county));
                for (county, at) in found {
                    self.slots.entry(county).or_default().due = Some(at);
                }
                self.survey_at = tick + SURVEY_MS;
            }
            Err(error) => {
                tracing::error!(%error, ?work, "the worker could not look for work");
                self.survey_at = tick + SURVEY_AGAIN_MS;
            }
        }
    }

    /// Gives one turn to the county that is due and has waited longest since its last; `false` when none is due. `turn` gets the number
    /// of counties that are due, and answers whether another turn should follow at once. A county that fails pauses alone.
    fn serve(&mut self, turn: impl FnOnce(&County, usize) -> Result<bool>) -> bool {
        self.update();
        let (now, tick, work) = (self.worker.0.now(), (self.steady)(), self.work);
        let ready = |slot: &Slot| slot.rests_until <= tick && slot.due.is_some_and(|at| at <= now);
        let many = self.slots.values().filter(|slot| ready(slot)).count();
        let first = self.slots.iter_mut().filter(|(_, slot)| ready(slot)).min_by_key(|(_, slot)| slot.turn);
        let Some((&county, slot)) = first else { return false };
        self.turns += 1;
        slot.turn = self.turns;
        let worker = &self.worker;
        // The county is read for each turn, so that a change of it needs no hint.
        let ended = worker.0.open_county(county).map_err(anyhow::Error::from).and_then(|open| {
            // The work of a paused, moved or closed county waits. The next survey finds it again.
            let Some(open) = open else { return Ok((false, None)) };
            let more = turn(&open, many)?;
            let now = worker.0.now();
            Ok((more, worker.db().read_now(county, move |tx| agenda::next(tx, work, now))?))
        });
        let pause = match ended {
            Ok((more, next)) => {
                (slot.due, slot.failures) = (next, 0);
                match work {
                    Work::Exchange => EXCHANGE_MS,
                    _ if more => 0,
                    Work::Seal => SEAL_MS,
                    _ if next.is_some_and(|at| at <= now) => STUCK_MS,
                    _ => 0,
                }
            }
            Err(error) => {
                slot.failures = slot.failures.saturating_add(1);
                tracing::error!(%error, %county, ?work, failures = slot.failures, "the worker could not do its work");
                (STUCK_MS << slot.failures.min(6)).min(FAILED_MS)
            }
        };
        slot.rests_until = (self.steady)() + pause;
        true
    }
}

impl Worker {
    /// Seals one batch of the next county on an agenda of [`Work::Seal`]; `false` when none is due.
    pub fn next_seal(&self, seals: &mut Agenda) -> bool {
        seals.serve(|county, _| Ok(i64::try_from(self.seal_batch(county.id)?)? >= store::record::seal::BATCH_MAX))
    }

    /// Calls the partners of the next county on an agenda of [`Work::Exchange`]; `false` when none is due.
    pub fn next_exchange(&self, requests: &mut Agenda) -> bool {
        requests.serve(|county, _| Ok(self.exchange_in(county)? > 0))
    }

    /// Does some jobs of the next county on an agenda of [`Work::Jobs`]; `false` when none is due.
    /// Before each job, it sends the alerts that are due.
    pub fn next_jobs(&self, jobs: &mut Agenda, alerts: &mut Agenda, port: &dyn Port) -> bool {
        let mut urgent = || {
            while alerts.serve(|county, _| {
                let mut round = Round::default();
                self.alerts_in(county, port, &mut round)?;
                Ok(round != Round::default())
            }) {}
        };
        urgent();
        jobs.serve(|county, many| {
            // Busy counties share one batch, so that a sign-in code elsewhere waits for few jobs of each.
            let (now, share) = (self.0.now(), (JOBS_MAX / u32::try_from(many)?.max(1)).max(1));
            let due = self.db().read_now(county.id, move |tx| store::jobs::due(tx, now, share))?;
            if due.is_empty() {
                return Ok(false);
            }
            for job in due {
                self.job(county, job, port)?;
                urgent();
            }
            Ok(true)
        })
    }
}

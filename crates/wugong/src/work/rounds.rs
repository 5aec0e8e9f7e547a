//! The work that no commit announces: what ends with a day, the weekly messages, the overview's sums, and what is kept for a time only.
//!
//! A county gets a round when its day, its record or the hours of weekly messages have changed. Otherwise it costs no statement.

use super::{SWEEP_FILES, Worker};
use anyhow::Result;
use civic::id::CountyId;
use civic::people::subscription::sends_at;
use civic::time::{Day, Timestamp, Zone};
use site::App;
use std::collections::BTreeMap;
use store::attic;
use store::people::county::County;
use store::people::subscription;

/// Between two looks at the counties. Postings end at midnight; who looks in the morning finds it done.
const LOOK_MS: u64 = 10 * 60_000;

/// What a round depends on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct State {
    day: Day,
    /// The number of the last sealed entry.
    head: Option<i64>,
    /// Whether weekly messages may leave.
    weekly: bool,
}

/// What a worker last did in one county.
#[derive(Clone, Copy, Debug, Default)]
struct Visited {
    /// When the last round ended well.
    at: Option<Timestamp>,
    /// The state in which that round left nothing to do.
    settled: Option<State>,
    swept: Option<Day>,
    /// The day on which nothing was left for the attic.
    attic: Option<Day>,
}

/// When a worker last did what it does once in a while. A worker that begins does everything.
#[derive(Clone, Debug, Default)]
pub struct Last {
    /// The last look at which nothing failed and nothing was left for the attic.
    looked: Option<Timestamp>,
    counties: BTreeMap<CountyId, Visited>,
    files: Option<Day>,
}

/// A clock that went back counts as one that went on: otherwise nothing would be done until it is where it was.
fn recent(at: Option<Timestamp>, now: Timestamp) -> bool {
    let zone = Zone::china();
    at.is_some_and(|at| now.millis().abs_diff(at.millis()) < LOOK_MS && zone.day(at) == zone.day(now))
}

impl Worker {
    /// Looks at the counties every ten minutes and at midnight, and does what is due in each. What fails in one county keeps nothing
    /// else back, is an error in the end, and is tried again at the next call. `stop` is asked between counties.
    /// Each county moves one batch to the attic in a call, and the next call goes on at once.
    pub fn rounds(&self, last: &mut Last, stop: &dyn Fn() -> bool) -> Result<()> {
        let now = self.0.now();
        if recent(last.looked, now) {
            return Ok(());
        }
        let (counties, heads) = (self.counties()?, self.db().shared_now(false, store::agenda::heads)?);
        let (mut failed, mut more) = (Ok(()), false);
        for county in &counties {
            if stop() {
                return failed;
            }
            let (zone, visited) = (App::zone(county), last.counties.entry(county.id).or_default());
            let state =
                State { day: zone.day(now), head: heads.get(&county.id).copied(), weekly: sends_at(now, &zone) };
            // What is to be deleted today does not wait for a round that fails.
            for done in [
                self.round(county, state, now, visited),
                self.daily(county, state.day, visited),
                self.attic(county, state.day, now, visited),
            ] {
                if let Err(error) = done {
                    failed = Err(anyhow::anyhow!("county {}: {error}", county.division_code));
                }
            }
            more |= visited.attic != Some(state.day);
        }
        let today = Zone::china().day(now);
        if last.files != Some(today) {
            let files = self.sweep_files()?;
            tracing::info!(files, "swept");
            // A forgotten county leaves more files than one sweep takes. The next look goes on.
            last.files = (files < SWEEP_FILES).then_some(today);
        }
        failed.map(|()| last.looked = (!more).then_some(now))
    }

    fn round(&self, county: &County, state: State, now: Timestamp, visited: &mut Visited) -> Result<()> {
        if visited.settled == Some(state) || recent(visited.at, now) {
            return Ok(());
        }
        let ended = self.disclose_in(county)?;
        let sums = self.summarise_in(county)?;
        tracing::info!(county = county.division_code, ended, sums, "disclosed and summarised");
        // Some steps take a bounded number of rows, and leave the rest to the next round.
        let unsent =
            state.weekly && !self.db().read_now(county.id, move |tx| subscription::due(tx, state.day, 1))?.is_empty();
        visited.at = Some(now);
        visited.settled = (ended == 0 && !unsent).then_some(state);
        Ok(())
    }

    fn attic(&self, county: &County, today: Day, now: Timestamp, visited: &mut Visited) -> Result<()> {
        if visited.attic == Some(today) {
            return Ok(());
        }
        let moved = self.db().write_now(county.id, move |tx| attic::batch(tx, now, attic::BATCH_MAX))?;
        visited.attic = (!moved.more).then_some(today);
        tracing::debug!(
            county = county.division_code,
            entries = moved.entries,
            matters = moved.matters,
            "moved to the attic"
        );
        Ok(())
    }

    fn daily(&self, county: &County, today: Day, visited: &mut Visited) -> Result<()> {
        if visited.swept == Some(today) {
            return Ok(());
        }
        let rows = self.sweep_in(county)?;
        let owing = self.open_disclosures_in(county)?;
        self.escalate_in(county)?;
        self.send_digests_in(county)?;
        self.follow_up_in(county)?;
        visited.swept = Some(today);
        tracing::info!(county = county.division_code, owing, rows, "swept");
        Ok(())
    }
}

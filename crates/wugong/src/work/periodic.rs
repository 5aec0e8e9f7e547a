//! Periodic work that no commit triggers: end-of-day transitions, weekly messages, overview sums, and deleting expired
//! data.
//!
//! A county gets a round only when its day, its audit log head or the weekly sending window has changed. Otherwise it
//! costs no statement.

use super::{CLEANUP_FILES_MAX, Worker};
use anyhow::Result;
use app::App;
use app::clock_gate::{pass_clock_gate, reset_misdated_deadlines};
use civic::id::CountyId;
use civic::people::subscription::is_weekly_message_sending_time;
use civic::time::{CountyTimeZone, Day, Timestamp};
use std::collections::BTreeMap;
use store::attic;
use store::people::county::County;
use store::people::subscription;

/// Interval between checks of the counties. Postings end at midnight, and are processed well before morning.
const PERIODIC_WORK_INTERVAL_MS: u64 = 10 * 60_000;

/// The state of a county whose change triggers another round of its periodic work.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct PeriodicWorkTriggers {
    day: Day,
    /// The sequence number of the last audit log entry in the hash chain.
    head: Option<i64>,
    /// Whether weekly messages may be sent now.
    weekly: bool,
}

/// When a worker last did each kind of periodic work in one county.
#[derive(Clone, Copy, Debug, Default)]
struct CountyLastRunTimes {
    /// When the county's last round of periodic work succeeded.
    at: Option<Timestamp>,
    /// The county's state at the last round that left nothing to do. No round runs until that state changes.
    settled: Option<PeriodicWorkTriggers>,
    swept: Option<Day>,
    /// The last day on which the deadlines from a clock that ran ahead were set anew.
    deadlines: Option<Day>,
    /// The last day that passed the clock's gate. `None` while the county's work waits.
    trusted: Option<Day>,
    /// The last day on which no old audit log entries were left to archive.
    attic: Option<Day>,
}

/// When a worker last did its periodic work. The default makes a new worker do everything.
#[derive(Clone, Debug, Default)]
pub struct PeriodicWorkLastRunTimes {
    /// The last check at which nothing failed and nothing was left to archive.
    looked: Option<Timestamp>,
    counties: BTreeMap<CountyId, CountyLastRunTimes>,
    files: Option<Day>,
}

/// Whether `at` is within the check interval of `now`, on the same day. A clock that went back counts like one that
/// advanced; otherwise nothing would run until it caught up.
fn is_within_periodic_interval(at: Option<Timestamp>, now: Timestamp) -> bool {
    let zone = CountyTimeZone::china();
    at.is_some_and(|at| {
        now.millis().abs_diff(at.millis()) < PERIODIC_WORK_INTERVAL_MS
            && zone.local_day_of(at) == zone.local_day_of(now)
    })
}

impl Worker {
    /// Checks the counties every ten minutes and at midnight, and runs what is due in each. A failure in one county
    /// does not block the others; it is returned at the end and retried on the next call. `stop` is polled between
    /// counties. Each county archives one batch per call, and if more is left the next call continues at once.
    pub fn run_due_periodic_work(&self, last: &mut PeriodicWorkLastRunTimes, stop: &dyn Fn() -> bool) -> Result<()> {
        let now = self.0.now();
        if is_within_periodic_interval(last.looked, now) {
            return Ok(());
        }
        let (counties, heads) = (
            self.list_active_counties()?,
            self.db().run_on_shared_tables_blocking(false, store::agenda::list_last_sealed_entry_numbers)?,
        );
        let mut failed = Ok(());
        let mut more = false;
        let mut is_held = false;
        for county in &counties {
            if stop() {
                return failed;
            }
            let (zone, visited) = (App::county_time_zone(county), last.counties.entry(county.id).or_default());
            let state = PeriodicWorkTriggers {
                day: zone.local_day_of(now),
                head: heads.get(&county.id).copied(),
                weekly: is_weekly_message_sending_time(now, &zone),
            };

            if visited.trusted != Some(state.day) {
                let passed = pass_clock_gate(&self.0, county, false);
                visited.trusted = matches!(passed, Ok(true)).then_some(state.day);
                if let Err(error) = passed {
                    failed = Err(anyhow::anyhow!("county {}: {error:?}", county.division_code));
                }
            }
            if visited.trusted.is_none() {
                is_held = true;
                continue;
            }

            // Delete today's expired data even if the rest of the county's periodic work fails.
            for done in [
                self.reset_county_deadlines(county, state.day, visited),
                self.run_county_periodic_work(county, state, now, visited),
                self.run_daily_tasks(county, state.day, visited),
                self.archive_audit_entry_batch(county, state.day, now, visited),
            ] {
                if let Err(error) = done {
                    failed = Err(anyhow::anyhow!("county {}: {error}", county.division_code));
                }
            }
            more |= visited.attic != Some(state.day);
        }
        let today = CountyTimeZone::china().local_day_of(now);
        // A file may belong to a county that cannot be asked.
        let is_node_away = self.db().list_cluster_nodes().iter().any(|node| node.access == store::NodeAccess::Away);
        if last.files != Some(today) && !is_node_away && !is_held {
            let files = self.delete_orphan_files()?;
            tracing::info!(files, "swept");
            // Deleting a county leaves more files than one pass removes. The next check continues.
            last.files = (files < CLEANUP_FILES_MAX).then_some(today);
        }
        failed.map(|()| last.looked = (!more).then_some(now))
    }

    fn reset_county_deadlines(&self, county: &County, today: Day, visited: &mut CountyLastRunTimes) -> Result<()> {
        if visited.deadlines == Some(today) {
            return Ok(());
        }

        let things = reset_misdated_deadlines(&self.0, county).map_err(|error| anyhow::anyhow!("{error:?}"))?;
        if things > 0 {
            tracing::warn!(
                county = county.division_code,
                things,
                "the clock had run ahead, so deadlines were set anew"
            );
        }
        visited.deadlines = Some(today);
        Ok(())
    }

    fn run_county_periodic_work(
        &self,
        county: &County,
        state: PeriodicWorkTriggers,
        now: Timestamp,
        visited: &mut CountyLastRunTimes,
    ) -> Result<()> {
        if visited.settled == Some(state) || is_within_periodic_interval(visited.at, now) {
            return Ok(());
        }
        let ended = self.run_county_end_of_day_transitions(county)?;
        let sums = self.recompute_county_overview_totals(county)?;
        tracing::info!(county = county.division_code, ended, sums, "disclosed and summarised");
        // Check for leftover work: some steps handle a limited number of rows and leave the rest to the next round.
        let unsent = state.weekly
            && !self.db().read_blocking(county.id, move |tx| subscription::list_due(tx, state.day, 1))?.is_empty();
        visited.at = Some(now);
        visited.settled = (ended == 0 && !unsent).then_some(state);
        Ok(())
    }

    fn archive_audit_entry_batch(
        &self,
        county: &County,
        today: Day,
        now: Timestamp,
        visited: &mut CountyLastRunTimes,
    ) -> Result<()> {
        if visited.attic == Some(today) {
            return Ok(());
        }
        let moved = self
            .db()
            .write_blocking(county.id, move |tx| attic::archive_batch(tx, now, attic::ARCHIVE_BATCH_ENTRIES_MAX))?;
        visited.attic = (!moved.more).then_some(today);
        tracing::debug!(
            county = county.division_code,
            entries = moved.entries,
            matters = moved.matters,
            "moved to the attic"
        );
        Ok(())
    }

    fn run_daily_tasks(&self, county: &County, today: Day, visited: &mut CountyLastRunTimes) -> Result<()> {
        if visited.swept == Some(today) {
            return Ok(());
        }
        // A county that was created beside a running server meets the secret here.
        store::encrypted::encrypt_older_rows(self.db(), county.id)?;
        let rows = self.delete_expired_rows(county)?;
        let owing = self.create_county_due_disclosures(county)?;
        self.escalate_county_overdue_items(county)?;
        self.queue_county_digests(county)?;
        self.send_county_follow_up_questions(county)?;
        visited.swept = Some(today);
        tracing::info!(county = county.division_code, owing, rows, "swept");
        Ok(())
    }
}

//! Decides when the worker closes the days of each county's public log.

use super::Worker;
use app::App;
use app::record::log::advance_log_within;
use civic::id::CountyId;
use civic::operating::ElapsedDays;
use civic::time::{CountyTimeZone, Day};
use std::collections::BTreeMap;

const PAUSE_MAX_MS: u64 = 10 * 60_000;

#[derive(Default)]
pub struct LogSchedule {
    looked_on: Option<Day>,
    rests_until: u64,
    failures: u32,
    /// The day on which each county's log was last closed and cosigned.
    settled: BTreeMap<CountyId, Day>,
    elapsed: BTreeMap<CountyId, ElapsedDays>,
}

impl Worker {
    /// Runs after midnight, and again with growing pauses while a witness has not cosigned. `steady` is a monotonic time.
    #[doc(hidden)]
    pub fn advance_due_logs(&self, schedule: &mut LogSchedule, steady: u64, stop: &dyn Fn() -> bool) {
        let (app, today) = (&self.0, CountyTimeZone::china().local_day_of(self.0.now()));
        if app.setup().log.signing_key_file.is_none()
            || (schedule.looked_on.replace(today) == Some(today) && steady < schedule.rests_until)
        {
            return;
        }
        let counties = app.list_open_counties();
        let mut is_done = counties.is_ok();
        for county in counties.unwrap_or_default() {
            let day = App::county_time_zone(&county).local_day_of(app.now());
            if stop() || schedule.settled.get(&county.id) == Some(&day) {
                continue;
            }

            let elapsed = schedule.elapsed.entry(county.id).or_default();
            let mut is_behind = false;
            let mut bound_today = |first_open, today| {
                // A demo skips days on purpose.
                let bound =
                    if app.setup().passage.is_some() { today } else { elapsed.bound_today(first_open, today, steady) };
                is_behind = bound < today;
                bound
            };
            let is_settled = advance_log_within(app, &county, &mut bound_today, stop).and_then(|log| {
                Ok(!log.state.is_halted
                    && app.setup().log.load_witnesses()?.iter().all(|one| log.get_status(one).problem.is_none()))
            });
            if is_behind {
                tracing::warn!(
                    county = county.division_code,
                    "the clock is ahead of the time that has passed; if the date is right, run `wugong log sync`"
                );
            } else if let Ok(true) = is_settled {
                schedule.settled.insert(county.id, day);
            } else {
                is_done = false;
                tracing::warn!(county = county.division_code, error = ?is_settled.err(), "the log is not cosigned; see `wugong log status`");
            }
        }
        schedule.failures = if is_done { 0 } else { (schedule.failures + 1).min(10) };
        schedule.rests_until =
            steady + if is_done { PAUSE_MAX_MS } else { (1000 << schedule.failures).min(PAUSE_MAX_MS) };
    }
}

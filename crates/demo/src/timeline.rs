//! The demo's timeline. Every date is relative to the moment of generation, so the demo looks current whenever it is
//! generated.

use anyhow::{Result, bail};
use civic::time::{CountyTimeZone, Day, Timestamp};

/// How many days before today the county was set up. Everything else happened since.
pub(super) const COUNTY_CREATED_DAYS_AGO: i32 = 96;
/// How many days into the future the demo's called meetings and deadlines reach.
pub(super) const DAYS_SCHEDULED_AHEAD_MAX: i32 = 45;

/// The moment at which the county is generated.
#[derive(Clone, Debug)]
pub(super) struct Timeline {
    pub(super) zone: CountyTimeZone,
    pub(super) now: Timestamp,
    pub(super) today: Day,
    /// The days of history before the last [`COUNTY_CREATED_DAYS_AGO`].
    pub(super) history_days: i32,
}

impl Timeline {
    /// Dates the following writes to the morning of a day.
    pub(super) fn set_write_day(&self, uow: &mut store::UnitOfWork<'_, '_>, day: Day) {
        (uow.now, uow.today) = (self.timestamp_capped_at_now(day, 10, 0), day);
    }

    /// Creates the timeline. Fails if the demo's past would start before 1 January 2026, when the national rules begin,
    /// because no meeting could be validated and no deadline computed.
    pub(super) fn new(now: Timestamp) -> Result<Self> {
        let zone = CountyTimeZone::china();
        let today = zone.local_day_of(now);
        let when = Self { zone, now, today, history_days: 0 };
        if when.days_ago(COUNTY_CREATED_DAYS_AGO).year() < 2026 {
            bail!(
                "the demo county can be made from 2026-04-07 on, for which its rules and calendars are known, but not on {today}"
            );
        }
        Ok(when)
    }

    /// The day on which the demo's places, appointments and household registers begin.
    pub(super) fn county_creation_day(&self) -> Day {
        self.days_ago(COUNTY_CREATED_DAYS_AGO + self.history_days)
    }

    /// The day `days` days ago; a negative number gives a future day.
    pub(super) fn days_ago(&self, days: i32) -> Day {
        self.today.plus_days(days.saturating_neg())
    }

    /// The given time of day, capped at now, so that nothing is dated in the future.
    pub(super) fn timestamp_capped_at_now(&self, day: Day, hour: i8, minute: i8) -> Timestamp {
        self.zone.instant_at(day, hour, minute).min(self.now)
    }
}

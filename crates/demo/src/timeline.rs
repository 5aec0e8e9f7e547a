//! The demo's timeline. Every date is relative to the moment of generation, so the demo looks current whenever it is
//! generated.

use anyhow::{Result, bail};
use civic::programme::annual_report::first_day_of_year;
use civic::time::{CountyTimeZone, Day, Timestamp};

/// How many days before today the county's own row was made. The open matters all began since.
pub(super) const COUNTY_CREATED_DAYS_AGO: i32 = 96;
/// How many days into the future the demo's called meetings and deadlines reach.
pub(super) const DAYS_SCHEDULED_AHEAD_MAX: i32 = 45;

/// The national rules begin with this year, so nothing that needs a rule can happen earlier.
pub(super) const FIRST_YEAR_WITH_RULES: i16 = 2026;
/// From this month on, the running year is long enough to be the programme's year.
const FIRST_MONTH_OF_SUMMING_UP: i8 = 11;
/// The county's places and people are at least this old.
const COUNTY_AGE_DAYS_MIN: i32 = 366;

/// The first year of the programme, of which the demo's report tells.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct ProgrammeYear {
    pub(super) from: Day,
    /// Today, if the year is still running.
    pub(super) until: Day,
}

impl ProgrammeYear {
    /// The last calendar year, or the running one if that is nearly over or is the first with rules.
    fn seen_from(today: Day) -> Self {
        let running = Self { from: first_day_of_year(today), until: today };
        if today.month() >= FIRST_MONTH_OF_SUMMING_UP || today.year() <= FIRST_YEAR_WITH_RULES {
            return running;
        }
        Self { from: running.from.plus_years(-1), until: running.from.plus_days(-1) }
    }

    pub(super) fn days(self) -> i32 {
        self.from.days_until(self.until)
    }

    /// A day on which something can begin that needs `days_needed` of the year. 0 gives the first, and 100 the last.
    pub(super) fn start_at(self, percent: i32, days_needed: i32) -> Day {
        self.from.plus_days((self.days() - days_needed).max(0) * percent / 100)
    }
}

/// The moment at which the county is generated.
#[derive(Clone, Debug)]
pub(super) struct Timeline {
    pub(super) zone: CountyTimeZone,
    pub(super) now: Timestamp,
    pub(super) today: Day,
    /// The days of history before the last [`COUNTY_CREATED_DAYS_AGO`].
    pub(super) history_days: i32,
    pub(super) year: ProgrammeYear,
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
        let year = ProgrammeYear::seen_from(today);
        let age_days = COUNTY_AGE_DAYS_MIN.max(year.from.days_until(today) + 7);

        let when = Self { zone, now, today, history_days: age_days - COUNTY_CREATED_DAYS_AGO, year };
        if when.days_ago(COUNTY_CREATED_DAYS_AGO).year() < FIRST_YEAR_WITH_RULES {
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

    /// The timeline as it stood at the end of an earlier day. Scenarios run up to their timeline's today.
    pub(super) fn rewound_to(&self, day: Day) -> Self {
        Self { today: day, now: self.timestamp_capped_at_now(day, 23, 0), ..self.clone() }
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

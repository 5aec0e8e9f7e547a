//! The hours in which a phone gets no messages (limit AF14).

use crate::refusals;
use crate::time::{CountyTimeZone, Timestamp};

/// Maximum length of the quiet time, so that every day keeps some hours in which an answer or a reminder can arrive.
pub const QUIET_DURATION_HOURS_MAX: i8 = 16;

/// A daily quiet time, in whole hours of the county's local time. Equal start and end hours mean no quiet time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct QuietHours {
    from: i8,
    until: i8,
}

refusals! {
    #[derive(Copy)]
    pub enum QuietHoursRefusal {
        /// The named field is not an hour from 0 to 23.
        NoHour(field: &'static str) => Invalid("field-choose").field(*field).values(max = QUIET_DURATION_HOURS_MAX),
        /// The quiet time is longer than [`QUIET_DURATION_HOURS_MAX`].
        TooLong => Invalid("refusal-quiet-too-long").field("until").values(max = QUIET_DURATION_HOURS_MAX),
    }
}

impl Default for QuietHours {
    fn default() -> Self {
        Self { from: 21, until: 7 }
    }
}

impl QuietHours {
    /// Quiet from the start of hour `from` to the start of hour `until`.
    pub fn new(from: i64, until: i64) -> Result<Self, QuietHoursRefusal> {
        let hour = |n: i64, field| {
            i8::try_from(n).ok().filter(|n| (0..24).contains(n)).ok_or(QuietHoursRefusal::NoHour(field))
        };
        let hours = Self { from: hour(from, "from")?, until: hour(until, "until")? };
        if hours.duration_hours() > QUIET_DURATION_HOURS_MAX { Err(QuietHoursRefusal::TooLong) } else { Ok(hours) }
    }

    /// Returns the start and end hour, in the form that [`Self::new`] takes.
    pub fn start_and_end_hour(self) -> (i64, i64) {
        (self.from.into(), self.until.into())
    }

    fn duration_hours(self) -> i8 {
        (self.until - self.from).rem_euclid(24)
    }

    /// Returns the time until which a message is delayed, or `None` to send it now. A message that `expires` less than
    /// an hour after the quiet time ends is sent now, so that it is not lost.
    pub fn message_delayed_until(
        self,
        zone: &CountyTimeZone,
        now: Timestamp,
        expires: Option<Timestamp>,
    ) -> Option<Timestamp> {
        let (hour, _) = zone.hour_minute(now);
        let quiet = (hour - self.from).rem_euclid(24) < self.duration_hours();
        let end = zone.instant_at(zone.local_day_of(now).plus_days(i32::from(hour >= self.until)), self.until, 0);
        (quiet && expires.is_none_or(|at| at >= end.plus_seconds(3600))).then_some(end)
    }

    /// Returns the expiry of a message that must arrive today and outside the quiet time, however often it is tried.
    /// `None` if the rest of today is quiet.
    pub fn find_last_sending_time_today(self, zone: &CountyTimeZone, now: Timestamp) -> Option<Timestamp> {
        let today = zone.local_day_of(now);
        let first = self.message_delayed_until(zone, now, None).unwrap_or(now);
        let quiet_again = zone.instant_at(today, self.from, 0);

        let last = if self.duration_hours() > 0 && first < quiet_again { quiet_again } else { zone.end_of_day(today) };
        (first < last).then_some(last)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::time::Day;

    #[test]
    fn a_message_for_today_can_go_neither_in_a_quiet_hour_nor_tomorrow() {
        let zone = CountyTimeZone::china();
        let today = zone.local_day_of(Timestamp::from_millis(1_775_000_000_000));
        let all_hours = (0..24).flat_map(|from| (0..24).filter_map(move |until| QuietHours::new(from, until).ok()));

        for hours in all_hours {
            let is_quiet = |at| hours.message_delayed_until(&zone, at, None).is_some();
            for start in 0..24 {
                let tries: Vec<_> = (start..24).map(|hour| zone.instant_at(today, hour, 10)).collect();
                let Some(last) = hours.find_last_sending_time_today(&zone, tries[0]) else {
                    assert!(tries.into_iter().all(is_quiet), "{hours:?} {start}");
                    continue;
                };

                let goes = |at: &Timestamp| *at < last && hours.message_delayed_until(&zone, *at, Some(last)).is_none();
                let sent: Vec<_> = tries.into_iter().filter(goes).collect();
                assert!(last <= zone.end_of_day(today) && !sent.is_empty(), "{hours:?} {start}");
                assert!(!sent.into_iter().any(is_quiet), "{hours:?} {start}");
            }
        }
    }

    #[test]
    fn any_hours_hold_a_message_until_the_first_hour_that_is_not_quiet() {
        let zone = CountyTimeZone::china();
        let at = |hour: i64| zone.start_of_day(Day::new(2026, 12, 31).unwrap()).plus_seconds(hour * 3600);
        for (from, length) in (0..24).flat_map(|from| (0..24).map(move |length| (from, length))) {
            let hours = QuietHours::new(from, (from + length) % 24);
            assert_eq!(hours.is_ok(), length <= 16);
            let Ok(hours) = hours else { continue };
            for passed in 0..24 {
                let expected = (passed < length).then(|| at(from + length));
                for now in [at(from + passed), at(from + passed + 1).plus_millis(-1)] {
                    assert_eq!(hours.message_delayed_until(&zone, now, None), expected, "{hours:?} {passed}");
                }
            }
        }
    }
}

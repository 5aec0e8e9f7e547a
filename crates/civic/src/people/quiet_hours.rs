//! The hours in which a phone gets no messages (limit AF14).

use crate::refusals;
use crate::time::{Timestamp, Zone};

/// The longest quiet time. Every day keeps some hours in which an answer or a reminder can arrive.
pub const HOURS_MAX: i8 = 16;

/// A daily quiet time, in whole hours of the county's clock. Equal hours mean that there is none.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct QuietHours {
    from: i8,
    until: i8,
}

refusals! {
    /// Why hours are not taken.
    #[derive(Copy)]
    pub enum QuietHoursRefusal {
        /// This field holds no hour from 0 to 23.
        NoHour(field: &'static str) => Invalid("field-choose").field(*field).values(max = HOURS_MAX),
        /// The quiet time is longer than [`HOURS_MAX`].
        TooLong => Invalid("refusal-quiet-too-long").field("until").values(max = HOURS_MAX),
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
        if hours.length() > HOURS_MAX { Err(QuietHoursRefusal::TooLong) } else { Ok(hours) }
    }

    /// The two hours, as [`Self::new`] takes them.
    pub fn hours(self) -> (i64, i64) {
        (self.from.into(), self.until.into())
    }

    fn length(self) -> i8 {
        (self.until - self.from).rem_euclid(24)
    }

    /// The moment until which a message waits; `None` when it goes now. Waiting must not lose a message, so one that `expires` before
    /// the first hour after the quiet time is over goes now.
    pub fn hold_until(self, zone: &Zone, now: Timestamp, expires: Option<Timestamp>) -> Option<Timestamp> {
        let (hour, _) = zone.clock(now);
        let quiet = (hour - self.from).rem_euclid(24) < self.length();
        let end = zone.at(zone.day(now).plus(i32::from(hour >= self.until)), self.until, 0);
        (quiet && expires.is_none_or(|at| at >= end.plus_seconds(3600))).then_some(end)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::time::Day;

    #[test]
    fn any_hours_hold_a_message_until_the_first_hour_that_is_not_quiet() {
        let zone = Zone::china();
        let at = |hour: i64| zone.start(Day::new(2026, 12, 31).unwrap()).plus_seconds(hour * 3600);
        for (from, length) in (0..24).flat_map(|from| (0..24).map(move |length| (from, length))) {
            let hours = QuietHours::new(from, (from + length) % 24);
            assert_eq!(hours.is_ok(), length <= 16);
            let Ok(hours) = hours else { continue };
            for passed in 0..24 {
                let expected = (passed < length).then(|| at(from + length));
                for now in [at(from + passed), at(from + passed + 1).plus_millis(-1)] {
                    assert_eq!(hours.hold_until(&zone, now, None), expected, "{hours:?} {passed}");
                }
            }
        }
    }
}

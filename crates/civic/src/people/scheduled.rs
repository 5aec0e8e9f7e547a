//! Moves or cancels a change of the roll or of posts whose day has not come yet.
//!
//! Such a change is a day on which some periods begin and others have just ended, so all of them move together.

use crate::refusals;
use crate::time::Day;
use std::collections::BTreeSet;

refusals! {
    pub enum ReschedulingRefusal {
        Arrived => Conflict("refusal-scheduled-arrived").field("new_day"),
        /// Somebody else has moved it meanwhile.
        Gone => Conflict("refusal-scheduled-gone").field("new_day"),
        /// A period would end before it begins.
        Crossed => Invalid("refusal-scheduled-crossed").field("new_day"),
        /// An earlier first day on the roll gives a vote in the past, which the township must confirm.
        Past => Invalid("refusal-scheduled-past").field("new_day"),
        OnlyEntry => Invalid("refusal-scheduled-only-entry").field("new_day"),
    }
}

/// A first day, and a last one unless the period is open-ended.
pub type Period = (Day, Option<Day>);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RescheduledPeriod {
    Untouched,
    Moved(Period),
    Dropped,
}

#[derive(Clone, Copy, Debug)]
pub struct Rescheduling {
    pub day: Day,
    /// `None` cancels the change.
    pub new_day: Option<Day>,
}

/// The days after `today` on which one of the periods begins, or has just ended.
pub fn list_scheduled_days(periods: impl IntoIterator<Item = Period>, today: Day) -> BTreeSet<Day> {
    let days = periods.into_iter().flat_map(|(from, until)| [Some(from), until.map(|last| last.plus_days(1))]);
    days.flatten().filter(|day| today < *day).collect()
}

impl Rescheduling {
    pub fn new(day: Day, new_day: Option<Day>, today: Day) -> Result<Self, ReschedulingRefusal> {
        if today < day { Ok(Self { day, new_day }) } else { Err(ReschedulingRefusal::Arrived) }
    }

    pub fn apply(self, (from, until): Period) -> Result<RescheduledPeriod, ReschedulingRefusal> {
        let (from, until) = match self.new_day {
            None if from == self.day => return Ok(RescheduledPeriod::Dropped),
            Some(new_day) if from == self.day => (new_day, until),
            _ if until == Some(self.day.plus_days(-1)) => (from, self.new_day.map(|day| day.plus_days(-1))),
            _ => return Ok(RescheduledPeriod::Untouched),
        };

        if until.is_some_and(|last| last < from) {
            return Err(ReschedulingRefusal::Crossed);
        }
        Ok(RescheduledPeriod::Moved((from, until)))
    }
}

#[cfg(test)]
mod tests {
    use super::RescheduledPeriod::{Dropped, Moved, Untouched};
    use super::*;

    fn day(text: &str) -> Day {
        Day::parse(text).unwrap()
    }

    #[test]
    fn what_ends_and_what_begins_move_together() {
        let (today, wrong, right) = (day("2027-01-09"), day("2028-01-11"), day("2027-01-11"));
        let (old, new) = ((day("2022-01-01"), Some(day("2028-01-10"))), (wrong, None));
        assert_eq!(list_scheduled_days([old, new], today), [wrong].into());

        let moved = Rescheduling::new(wrong, Some(right), today).unwrap();
        assert_eq!(moved.apply(old), Ok(Moved((old.0, Some(day("2027-01-10"))))));
        assert_eq!(moved.apply(new), Ok(Moved((right, None))));
        assert_eq!(moved.apply((right, None)), Ok(Untouched));
        assert_eq!(moved.apply((day("2027-06-01"), old.1)), Err(ReschedulingRefusal::Crossed));

        let cancelled = Rescheduling::new(wrong, None, today).unwrap();
        assert_eq!([cancelled.apply(old), cancelled.apply(new)], [Ok(Moved((old.0, None))), Ok(Dropped)]);
        assert_eq!(Rescheduling::new(today, None, today).unwrap_err(), ReschedulingRefusal::Arrived);
    }
}

//! Gives a vote, survey or conversation back the days whose answers a restore has lost.

use super::AuditFieldWriter;
use crate::time::Day;
use serde::{Deserialize, Serialize};

/// People need some days to hear that they must answer again.
const ADDED_DAYS_MIN: i32 = 3;

/// The days on which answers were lost, or could not be given.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LostDays {
    /// The day of the backup that holds the open answers.
    pub since: Day,
    pub restored_on: Day,
}

/// Stays with an extended vote, so that its result tells of the loss.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RestoreExtension {
    /// The last day before the first extension.
    pub planned_until: Day,
    pub lost_since: Day,
}

impl LostDays {
    /// Returns the new last day of a period for answers. `None` if none of its days was lost.
    pub fn extend(self, from: Day, until: Day, earlier: Option<RestoreExtension>) -> Option<(Day, RestoreExtension)> {
        let first_lost = self.since.max(from);
        let lost_days = first_lost.days_until(self.restored_on.min(until)) + 1;
        if lost_days < 1 {
            return None;
        }

        let extension = earlier.unwrap_or(RestoreExtension { planned_until: until, lost_since: first_lost });
        Some((until.max(self.restored_on).plus_days(lost_days.max(ADDED_DAYS_MIN)), extension))
    }
}

impl RestoreExtension {
    pub(crate) fn write_facts(self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_day("planned_until", self.planned_until);
        sheet.write_day("lost_since", self.lost_since);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn april(day: i32) -> Day {
        Day::parse("2026-03-31").unwrap().plus_days(day)
    }

    #[test]
    fn the_lost_days_come_back_after_the_restore_and_are_at_least_three() {
        for (case, since, restored_on, until) in [
            ("restored before it begins", 1, 4, None),
            ("backed up after its last day", 16, 16, None),
            ("lost on its first day", 1, 5, Some(18)),
            ("lost on its last day", 15, 15, Some(18)),
            ("six days lost", 7, 12, Some(21)),
            ("restored long after its end", 12, 25, Some(29)),
        ] {
            let lost = LostDays { since: april(since), restored_on: april(restored_on) };
            let extended = lost.extend(april(5), april(15), None);
            assert_eq!(extended.map(|(until, _)| until), until.map(april), "{case}");
        }
    }

    #[test]
    fn a_second_restore_keeps_the_planned_day() {
        let lose = |day| LostDays { since: april(day), restored_on: april(day) };
        let (until, first) = lose(15).extend(april(5), april(15), None).unwrap();

        assert_eq!(first, RestoreExtension { planned_until: april(15), lost_since: april(15) });
        assert_eq!(lose(17).extend(april(5), until, Some(first)), Some((april(21), first)));
    }
}

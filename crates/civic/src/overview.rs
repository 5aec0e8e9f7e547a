//! The periods of a place's board, and the measures whose monthly totals are stored.
//!
//! Each place is compared with its own past and listed by division code, never ranked by result (limit AF7). The
//! overview is not a report to higher levels of government: such a report would need a rule stating what is sent, to
//! whom, how often and on what basis (AF8), and no such rule exists.

use crate::programme::annual_report::{first_day_of_month, first_day_of_year};
use crate::programme::measure::Measure;
use crate::small_counts::publishable_group_size;
use crate::time::Day;
use crate::token::StrEnum;

/// The columns of the export, each with the name under which its totals are stored and its heading is translated.
/// Names and order are released, and stored month ends cannot be counted again: only append.
pub const EXPORTED_MEASURES: [(Measure, &str); 32] = [
    (Measure::PublicMatters, "matters"),
    (Measure::Deciding, "deciding"),
    (Measure::Building, "building"),
    (Measure::Managing, "managing"),
    (Measure::Evaluating, "evaluating"),
    (Measure::Sharing, "sharing"),
    (Measure::Duties, "waiting"),
    (Measure::LateDuties, "late"),
    (Measure::PrivateDuties, "unsorted"),
    (Measure::LatePrivateDuties, "unsorted_late"),
    (Measure::StandingFacilities, "facilities"),
    (Measure::BrokenFacilities, "broken"),
    (Measure::Matters, "raised"),
    (Measure::GivenMoney, "money"),
    (Measure::GivenLabour, "labour"),
    (Measure::GivenThings, "things"),
    (Measure::Satisfaction, "surveys"),
    (Measure::SatisfactionAnswers, "answered"),
    (Measure::SatisfactionAsked, "invited"),
    (Measure::Waivers, "waivers"),
    (Measure::Faults, "reports"),
    (Measure::FaultsMended, "mended"),
    (Measure::FinishedMatters, "finished"),
    (Measure::LeviedMoney, "levied_money"),
    (Measure::Awards, "awards"),
    (Measure::Activities, "activities"),
    (Measure::Organisations, "organisations"),
    (Measure::Talks, "talks"),
    (Measure::Results, "results"),
    (Measure::Spent, "spent"),
    (Measure::Needs, "needs"),
    (Measure::ConfirmedResults, "confirmed_results"),
];

/// The four figures at the head of a place's board.
pub const HEAD_MEASURES: [Measure; 4] = [Measure::Needs, Measure::Talks, Measure::GivenLabour, Measure::Results];
/// The events that the table by place counts.
pub const TABLE_MEASURES: [Measure; 7] = [
    Measure::Needs,
    Measure::Talks,
    Measure::GivenMoney,
    Measure::GivenLabour,
    Measure::Results,
    Measure::ConfirmedResults,
    Measure::Spent,
];
/// The kinds into which a board sorts the duties that wait. No duty is of two kinds, and none is a promise.
pub const DELAY_MEASURES: [Measure; 4] =
    [Measure::WaitingClaims, Measure::OverdueAnswers, Measure::OverdueSteps, Measure::LatePrivateDuties];
/// The delays that are counted from their own records.
pub const LATE_RECORD_MEASURES: [Measure; 2] = [Measure::LatePromises, Measure::BrokenFacilities];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FigureReader {
    Public,
    /// Reads the place's work list, and so knows of private needs and of who is late.
    Staff,
}

impl FigureReader {
    /// How many of these private needs the reader's figure includes.
    pub fn count_shown(self, private_needs: i64) -> i64 {
        match self {
            Self::Public => publishable_group_size(private_needs).unwrap_or(0),
            Self::Staff => private_needs,
        }
    }
}

impl Measure {
    /// Its name in the table `overview`.
    pub fn stored_name(self) -> &'static str {
        EXPORTED_MEASURES.iter().find(|(measure, _)| *measure == self).map_or(self.as_str(), |(_, name)| name)
    }

    /// Whether a month stores how things stood at its end. The other totals count events, and add up over months.
    pub fn is_month_end_snapshot(self) -> bool {
        self.is_state_of_today() || matches!(self, Self::Organisations | Self::LatePromises)
    }
}

/// Both days count.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Period {
    pub from: Day,
    pub until: Day,
}

impl Period {
    /// A calendar year, as far as it has run. `None` if it has not begun.
    pub fn of_year(year: i16, today: Day) -> Option<Self> {
        let period = Self { from: Day::new(year, 1, 1)?, until: Day::new(year, 12, 31)?.min(today) };
        (period.from <= today).then_some(period)
    }

    pub fn of_running_year(today: Day) -> Self {
        Self { from: first_day_of_year(today), until: today }
    }

    /// The running month and the eleven before it.
    pub fn of_recent_months(today: Day) -> Self {
        Self { from: first_day_of_month(today).plus_years(-1).plus_months(1), until: today }
    }

    /// Whether a board offers it. Any two other periods could differ by one day, and so date a private need.
    pub fn is_of_board(self, today: Day) -> bool {
        self == Self::of_recent_months(today) || Self::of_year(self.from.year(), today) == Some(self)
    }

    /// The same days. A period that ends with February includes a leap day.
    #[must_use]
    pub fn year_before(self) -> Self {
        Self { from: self.from.plus_years(-1), until: self.until.plus_days(1).plus_years(-1).plus_days(-1) }
    }

    #[must_use]
    pub fn widen_to_whole_months(self) -> Self {
        Self { from: first_day_of_month(self.from), until: first_day_of_month(self.until).plus_months(1).plus_days(-1) }
    }
}

/// Returns the key of a day's month, like `2026-04`.
pub fn format_month_key(day: Day) -> String {
    format!("{:04}-{:02}", day.year(), day.month())
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    fn period(from: &str, until: &str) -> Period {
        Period { from: Day::parse(from).unwrap(), until: Day::parse(until).unwrap() }
    }

    #[test]
    fn no_period_reaches_past_today() {
        let today = Day::parse("2026-02-27").unwrap();
        assert_eq!(Period::of_recent_months(today), period("2025-03-01", "2026-02-27"));
        assert_eq!(Period::of_year(2026, today), Some(period("2026-01-01", "2026-02-27")));
        assert_eq!(Period::of_year(2025, today), Some(period("2025-01-01", "2025-12-31")));
        assert_eq!(Period::of_year(2027, today), None);
    }

    #[test]
    fn no_two_stored_measures_share_a_name() {
        let stored: BTreeSet<_> = EXPORTED_MEASURES
            .iter()
            .map(|(measure, _)| *measure)
            .chain(DELAY_MEASURES)
            .chain(LATE_RECORD_MEASURES)
            .chain([Measure::PrivateNeeds])
            .collect();
        let names: BTreeSet<_> = stored.iter().map(|measure| measure.stored_name()).collect();
        assert_eq!(names.len(), stored.len());
        assert!(TABLE_MEASURES.iter().chain(&HEAD_MEASURES).all(|measure| stored.contains(measure)));
    }
}

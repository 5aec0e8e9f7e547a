//! The overview of a county: what is counted of its townships and villages. Units and matters, never persons; each beside its own past
//! and in the order of division codes, never in the order of results (limit AF7). It is no report to anybody above: those need
//! a rule that says what, to whom, how often and on what basis (AF8), and there is none.

use crate::time::Day;
use crate::tokens;

tokens! {
    /// What is counted of a place and everything below.
    pub enum Counted = "counted" {
        /// Public matters, whatever their state.
        Matters = "matters",
        /// Matters that are talked about.
        Deciding = "deciding",
        /// Matters that are built.
        Building = "building",
        /// Matters whose works are looked after.
        Managing = "managing",
        /// Matters that are judged.
        Evaluating = "evaluating",
        /// Matters whose good is shared.
        Sharing = "sharing",
        /// What waits for a committee or an office.
        Waiting = "waiting",
        /// Of these, what is over its day.
        Late = "late",
        /// Needs that are not public and wait for a committee; not said of [`crate::few`].
        Unsorted = "unsorted",
        /// Of these, those over their day.
        UnsortedLate = "unsorted_late",
        /// Facilities in the register.
        Facilities = "facilities",
        /// Facilities that were reported broken and are not mended.
        Broken = "broken",
        /// Matters that became public.
        Raised = "raised",
        /// Money that was given to projects, in fen.
        Money = "money",
        /// Work that was given to projects, in quarters of a day.
        Labour = "labour",
        /// Things that were given to projects.
        Things = "things",
        /// Surveys that were counted and had enough answers to be shown.
        Surveys = "surveys",
        /// Answers to them.
        Answered = "answered",
        /// Who was asked by them.
        Invited = "invited",
        /// Conditions that were let pass.
        Waivers = "waivers",
        /// Reports of something broken.
        Reports = "reports",
        /// Reports after which it was mended.
        Mended = "mended",
    }
}

impl Counted {
    /// Whether it says how things stand at the end of a month; else what happened in it, and months add up.
    pub const fn stands(self) -> bool {
        matches!(
            self,
            Self::Matters
                | Self::Deciding
                | Self::Building
                | Self::Managing
                | Self::Evaluating
                | Self::Sharing
                | Self::Waiting
                | Self::Late
                | Self::Unsorted
                | Self::UnsortedLate
                | Self::Facilities
                | Self::Broken
        )
    }
}

/// The month of a day as it stands in the table, `2026-04`, and those before it.
pub fn month(day: Day, before: u16) -> String {
    let months = i32::from(day.year()) * 12 + i32::from(day.month()) - 1 - i32::from(before);
    format!("{:04}-{:02}", months.div_euclid(12), months.rem_euclid(12) + 1)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn months_go_back_over_the_turn_of_the_year() {
        let day = Day::parse("2026-02-28").unwrap();
        let months = [0, 1, 2, 12, 14].map(|before| month(day, before));
        assert_eq!(months, ["2026-02", "2026-01", "2025-12", "2025-02", "2024-12"]);
    }
}

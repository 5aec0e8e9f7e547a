//! What polls, stages and the record need to know of surveys. The survey itself is in the crate `surveys`.

use crate::str_enum;

str_enum! {
    /// The sampling frame: whether households or persons are asked.
    pub enum SamplingFrame = "survey-frame" {
        /// Every household, once.
        Household = "household",
        /// Every adult.
        Person = "person",
    }
    pub enum SurveyState = "survey-state" {
        /// Only its host sees it.
        Draft = "draft",
        /// Accepts answers during the answering period.
        Open = "open",
        /// The answers have been counted.
        Closed = "closed",
        /// The remarks and the list of who took part were deleted; the totals remain.
        Cleared = "cleared",
    }
}

/// The number of respondents who chose each of a question's five ratings, from "not at all" to "very".
pub type RatingCounts = [i64; 5];

/// Returns (satisfied respondents, all respondents) for an item. The two highest ratings count as satisfied.
pub fn count_satisfied(steps: RatingCounts) -> (i64, i64) {
    let [one, two, three, four, five] = steps;
    (four + five, one + two + three + four + five)
}

/// Serialises rating counts: commas between ratings, semicolons between items.
pub fn serialise_rating_counts(items: &[RatingCounts]) -> String {
    let item = |steps: &RatingCounts| steps.map(|n| n.to_string()).join(",");
    items.iter().map(item).collect::<Vec<_>>().join(";")
}

/// Parses the output of `serialise_rating_counts`.
pub fn parse_rating_counts(text: &str) -> Option<Vec<RatingCounts>> {
    let item = |item: &str| -> Option<RatingCounts> {
        let steps: Vec<i64> = item.split(',').map(|n| n.parse().ok()).collect::<Option<_>>()?;
        steps.try_into().ok()
    };
    text.split_terminator(';').map(item).collect()
}

/// The share of the answers in whole percent. It is 0 only for none and 100 only for all.
pub fn percent_of_answers(part: u32, all: u32) -> Option<u32> {
    let rounded = (u64::from(part) * 200 + u64::from(all)).checked_div(u64::from(all) * 2)?;
    (if part == 0 || part == all { rounded } else { rounded.clamp(1, 99) }).try_into().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rounding_never_makes_a_share_none_or_all() {
        let shares = [(16, 42), (1, 8), (0, 10), (1, 300), (299, 300), (10, 10)];
        assert_eq!(shares.map(|(part, all)| percent_of_answers(part, all)), [38, 13, 0, 1, 99, 100].map(Some));
        assert_eq!(percent_of_answers(0, 0), None);
    }
}

//! Decides what the answers to one statement allow a page to claim.

use super::analysis::{OpinionAnalysis, StatementRef};
use civic::decide::conversation::StanceCounts;
use civic::small_counts::{PublishedCountKind, is_large_enough_to_publish};
use count::opinion::Count;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StatementVerdict {
    Agreed,
    Rejected,
    OpenDifference,
    Unclear,
    TooFew,
}

/// Each verdict with its heading, in the page's order.
pub const VERDICT_HEADINGS: [(StatementVerdict, &str); 5] = [
    (StatementVerdict::Agreed, "conversation-common"),
    (StatementVerdict::Rejected, "conversation-common-no"),
    (StatementVerdict::OpenDifference, "conversation-divisive"),
    (StatementVerdict::Unclear, "conversation-unclear"),
    (StatementVerdict::TooFew, "conversation-few-sided"),
];

pub fn judge_statement(position: i64, sums: StanceCounts, analysis: Option<&OpinionAnalysis>) -> StatementVerdict {
    let [agree, disagree, _] = sums;
    let is_listed = |list: &[StatementRef]| list.iter().any(|one| one.statement == position);
    if !is_large_enough_to_publish(PublishedCountKind::Answers, agree + disagree) {
        return StatementVerdict::TooFew;
    }
    // With many answers, the bound below would call a split of 60 to 40 an agreement.
    if 4 * agree.min(disagree) >= agree + disagree || analysis.is_some_and(|map| is_listed(&map.divisive)) {
        return StatementVerdict::OpenDifference;
    }
    let [agree, disagree, pass] = sums.map(|n| f64::from(u32::try_from(n).unwrap_or(u32::MAX)));
    let is_majority =
        |agree: f64, disagree: f64| Count { agree, disagree, seen: agree + disagree + pass }.at_least() > 0.5;
    let groups = analysis.filter(|map| map.groups.len() > 1);
    if is_majority(agree, disagree) && groups.is_none_or(|map| is_listed(&map.common_ground)) {
        StatementVerdict::Agreed
    } else if is_majority(disagree, agree) && groups.is_none_or(|map| is_listed(&map.common_rejection)) {
        StatementVerdict::Rejected
    } else {
        StatementVerdict::Unclear
    }
}

#[cfg(test)]
mod tests {
    use super::StatementVerdict::{Agreed, OpenDifference, Rejected, TooFew, Unclear};

    #[test]
    fn a_quarter_against_is_an_open_difference_however_many_answered() {
        for (sums, verdict) in [
            ([20, 26, 4], OpenDifference),
            ([30, 10, 0], OpenDifference),
            ([230, 170, 0], OpenDifference),
            ([42, 5, 3], Agreed),
            ([31, 10, 0], Agreed),
            ([3, 30, 2], Rejected),
            ([12, 2, 16], Unclear),
            ([6, 3, 20], TooFew),
        ] {
            assert_eq!(super::judge_statement(1, sums, None), verdict, "{sums:?}");
        }
    }
}

//! Why a motion passed or failed, with every number that a page shows.

use super::{Count, Outcome, Tally};
use crate::decide::roll::Weight;
use crate::rules::{Measure, Of, RuleRef};

/// "Why it passed": every number filled in, with the rules. Computed from a count alone.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Explanation {
    /// The size of the roll.
    pub roll: Weight,
    /// How many had to be there or take part.
    pub needed: Weight,
    /// All attendees up to the vote.
    pub came: Weight,
    /// The attendees present at the vote.
    pub there: Weight,
    /// The attendees who left before the vote.
    pub left: Weight,
    /// Those present who did not vote because of a conflict of interest.
    pub recused: Weight,
    pub in_favour: Weight,
    pub against: Weight,
    pub abstained: Weight,
    /// Invalid ballots.
    pub invalid: Weight,
    /// There and none of these.
    pub not_voting: Weight,
    /// Of what the share in favour was taken.
    pub base_of: Of,
    pub base: Weight,
    pub needed_in_favour: Weight,
    /// How many in favour were missing; 0 when there were enough.
    pub missing_in_favour: Weight,
    /// Whether area counts besides the number.
    pub by_area: bool,
    /// Whether as many were against as in favour.
    pub tie: bool,
    /// What it comes to.
    pub outcome: Outcome,
    /// The rule about who must be there.
    pub quorum_rule: RuleRef,
    /// The rule about who must be in favour.
    pub decision_rule: RuleRef,
}

impl Count {
    /// There, and neither voted nor stood back.
    pub fn not_voting(&self) -> Weight {
        self.there.minus(self.recused).minus(self.counting.tally.taking_part())
    }

    /// Why it comes to what it does.
    pub fn explain(&self) -> Explanation {
        let Tally { in_favour, against, abstained, invalid } = self.counting.tally;
        let missing = self.needed_in_favour.minus(in_favour);
        Explanation {
            roll: self.roll,
            needed: self.needed,
            came: self.came,
            there: self.there,
            left: self.came.minus(self.there),
            recused: self.recused,
            in_favour,
            against,
            abstained,
            invalid,
            not_voting: self.not_voting(),
            base_of: self.base_of,
            base: self.base,
            needed_in_favour: self.needed_in_favour,
            missing_in_favour: Weight { units: missing.units.max(0), area_cm2: missing.area_cm2.max(0) },
            by_area: self.measure == Measure::NumberAndArea,
            tie: in_favour.units == against.units && in_favour.units > 0,
            outcome: self.outcome,
            quorum_rule: self.quorum_rule.clone(),
            decision_rule: self.decision_rule.clone(),
        }
    }
}

//! The typed values of rules, one for each kind of rule.

use super::award::AwardScheme;
use super::body::{Convener, DecisionSubject, PreliminaryStepBody};
use super::pack::BilingualText;
use crate::str_enum;

str_enum! {
    /// The subject of a rule. Each kind has one accessor in `RulesInForce`.
    pub enum RuleKind = "rule-kind" {
        /// How many days before the meeting its notice must be given.
        Notice = "notice",
        /// For how many days before the meeting the accounts must be open to its members.
        Accounts = "accounts",
        /// Who may convene the body.
        Convener = "convener",
        /// The share of people that can demand a meeting.
        Initiative = "initiative",
        /// How often the body must meet.
        Frequency = "frequency",
        /// The share that must be present before anything is decided.
        Quorum = "quorum",
        /// The share that must be in favour.
        Decision = "decision",
        /// Who may act as a proxy for an eligible person or household.
        StandIn = "stand_in",
        /// Whether remote participation is allowed.
        Online = "online",
        /// The affairs that the body may decide.
        Competence = "competence",
        /// A step that another body must take before the decision.
        PriorStep = "prior_step",
        /// How long a decision stays posted.
        Posting = "posting",
        /// The period for objecting to a public notice.
        ObjectionWindow = "objection_window",
        /// The deadline for answering an objection.
        ObjectionAnswer = "objection_answer",
        /// The deadline for answering a need.
        Reply = "reply",
        /// How long an overdue need stays with the township before it escalates to the county.
        Escalation = "escalation",
        /// Within how many hours a danger must be answered.
        Danger = "danger",
        /// How often general affairs and finances must be disclosed.
        Disclosure = "disclosure",
        /// The signatures, approving bodies and limits required for a bill.
        Spending = "spending",
        /// The age from which a person counts as an adult.
        AdultAge = "adult_age",
        /// Who makes up a meeting of representatives.
        Composition = "composition",
        /// A representative's term of office.
        Term = "term",
        /// How much is awarded for works that residents carry out.
        AwardScheme = "award_scheme",
        /// The conditions under which an association counts as active.
        EffectiveCoverage = "effective_coverage",
        /// The amounts from which construction work needs township approval, county approval or a tender, and the cost
        /// cap of small jobs that need no formal meeting.
        Thresholds = "thresholds",
        /// The maximum number of surveys per household and quarter.
        SurveyLimit = "survey_limit",
        /// The share of votes above which an office holder is appraised as incompetent.
        AppraisalThreshold = "appraisal_threshold",
        /// The caps and the procedure of levies.
        Levy = "levy",
        /// A duty that people carry out themselves. The program only displays it where it is relevant.
        Duty = "duty",
    }
    /// The context in which a `Duty` is displayed.
    pub enum DutyTopic = "concern" {
        /// Convening a meeting.
        Meeting = "meeting",
        /// Disclosing affairs, or requesting their disclosure.
        Disclosure = "disclosure",
        /// Appointing staff.
        Office = "office",
    }
    /// The unit of a rule's value.
    pub enum RuleUnit = "rule-unit" {
        /// Hours of the clock.
        Hour = "hour",
        /// Calendar days.
        Day = "day",
        /// Working days, according to the year's holiday calendar.
        WorkingDay = "working_day",
        Month = "month",
        /// Years of age.
        Year = "year",
        Share = "share",
        /// The value has no unit.
        None = "none",
    }
    /// How well a rule's source was verified.
    pub enum SourceReliability = "evidence" {
        /// The clause itself was read in a collection of statutes or at its issuing body.
        V1 = "V1",
        /// Seen in a re-post, an excerpt or a report only.
        V2 = "V2",
        /// From general knowledge, not checked.
        Memory = "M",
        /// A suggestion built into this program, with no legal source.
        Design = "D",
    }
    /// The denominator of a required share.
    pub enum VoteShareBase = "share-of" {
        /// Everybody eligible to vote.
        Roll = "roll",
        /// The eligible voters who are present.
        Present = "present",
        /// The eligible voters who took part in the vote.
        TakingPart = "taking_part",
    }
    /// Whether a share is measured by the number of voters only, or by owned area too.
    pub enum VoteShareMeasure = "measure" {
        /// The number of voters.
        Number = "number",
        /// Both the number of voters and the area they own must reach the share.
        NumberAndArea = "number_and_area",
    }
    /// Who may act as a proxy for an eligible person or household.
    pub enum ProxyRule = "stand-in" {
        Nobody = "nobody",
        /// An adult of the same household who holds a written mandate.
        HouseholdInWriting = "household_in_writing",
        /// Any adult of the household.
        AdultOfHousehold = "adult_of_household",
    }
}

/// A threshold fraction that a number must reach or, if `strict`, exceed.
///
/// The law uses both: "以上" (at least) includes the number, and "过半数" is strictly more than half (Civil Code art.
/// 1259).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ThresholdFraction {
    /// Numerator, from 1.
    pub num: u32,
    /// Denominator, from `num` to 1000.
    pub den: u32,
    /// Whether the fraction must be exceeded rather than reached.
    pub strict: bool,
}

impl ThresholdFraction {
    /// Whether `n` out of `base` meets the fraction. Always false if `base` is zero or less.
    pub fn is_met(self, n: i64, base: i64) -> bool {
        if base <= 0 {
            return false;
        }
        let (have, want) = (i128::from(n) * i128::from(self.den), i128::from(base) * i128::from(self.num));
        if self.strict { have > want } else { have >= want }
    }

    /// The smallest number out of `base` that meets the fraction, at least 1. It exceeds `base` only if the fraction
    /// cannot be met.
    pub fn min_count_needed(self, base: i64) -> i64 {
        let (want, den) = (i128::from(base.max(0)) * i128::from(self.num), i128::from(self.den.max(1)));
        let down = want / den;
        let enough = if self.strict || down * den < want { down + 1 } else { down };
        i64::try_from(enough.max(1)).unwrap_or(i64::MAX)
    }

    /// Whether `self` is at least as strict as `other`.
    pub fn is_at_least_as_strict_as(self, other: Self) -> bool {
        let (mine, theirs) = (u64::from(self.num) * u64::from(other.den), u64::from(other.num) * u64::from(self.den));
        mine > theirs || (mine == theirs && (self.strict || !other.strict))
    }
}

/// A share that must be in favour.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RequiredMajority {
    pub fraction: ThresholdFraction,
    pub of: VoteShareBase,
    pub measure: VoteShareMeasure,
}

/// The share of eligible participants that must be present. `counted` says whether presence or taking part in the vote
/// counts (for owners, Civil Code art. 278 counts participation).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Quorum {
    pub fraction: ThresholdFraction,
    pub counted: VoteShareBase,
    pub measure: VoteShareMeasure,
}

/// The advance notice required for a meeting.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NoticePeriod {
    /// Full days between the notice and the meeting.
    pub days: u16,
    /// Whether the body may be called at shorter notice in a special case, with a reason.
    pub ad_hoc: bool,
    /// A body that must be notified at the same time.
    pub tell: Option<Convener>,
}

/// The length of a deadline that starts with an event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DeadlinePeriod {
    pub days: u16,
    /// Whether only working days count.
    pub working: bool,
    /// Whether a last day that is a day off moves to the next working day (Civil Code art. 203).
    pub forward: bool,
}

/// The period for objecting to a public notice.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ObjectionPeriod {
    /// The whole posting period.
    WholePosting,
    /// This many days after the notice was posted.
    Days(u16),
}

/// A step that a rule requires of another body before the decision.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PreliminaryStepRule {
    /// The body that takes the step.
    pub body: PreliminaryStepBody,
    /// Position in the order of steps, from 1.
    pub order: u16,
    /// The share of the body's members that must be present, if required.
    pub quorum: Option<ThresholdFraction>,
    /// The share of *all* the body's members that must agree, if required.
    pub decision: Option<ThresholdFraction>,
    /// Whether only important matters need the step. People judge that, so pages name the step and nothing waits for it.
    pub only_important: bool,
}

/// How often a body must meet: at least `times` times in `months` months.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MeetingFrequency {
    pub times: u16,
    pub months: u16,
}

/// Who makes up a meeting of representatives.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RepresentativeComposition {
    /// The share of all members that elected representatives must make up.
    pub elected: ThresholdFraction,
    /// The share of all members that must be women, if required. Sex is not stored, so the program displays this and
    /// does not check it.
    pub women: Option<ThresholdFraction>,
    /// Minimum number of households per representative.
    pub households_least: u16,
    /// Maximum number of households per representative.
    pub households_most: u16,
}

/// How often a village must publish its general affairs and finances.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DisclosureIntervals {
    /// General affairs: at least once in so many months.
    pub general_months: u16,
    /// Finances where there are many transactions: at least once in so many months.
    pub finance_months: u16,
}

/// The conditions under which an association counts as active. They concern the organisation, never its members.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ActiveAssociationCriteria {
    /// Minimum number of activities held.
    pub activities: u16,
    /// Minimum number of those activities that carried a public matter through to its answer.
    pub handled: u16,
    /// The period considered, in months.
    pub months: u16,
}

/// A duty that people carry out themselves. It is only displayed; nothing is computed from it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DisplayOnlyDuty {
    /// The context in which the duty is displayed.
    pub about: DutyTopic,
    /// The text of the duty.
    pub says: BilingualText,
}

/// The value of a rule. Each variant belongs to the `RuleKind` of the same name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RuleContent {
    Notice(NoticePeriod),
    /// Full days between opening the accounts to inspection and the meeting.
    Accounts(u16),
    Convener(Vec<Convener>),
    Initiative(ThresholdFraction),
    Frequency(MeetingFrequency),
    Quorum(Quorum),
    Decision(RequiredMajority),
    StandIn(ProxyRule),
    Online(bool),
    Competence(Vec<DecisionSubject>),
    PriorStep(PreliminaryStepRule),
    /// How many full days a decision stays posted.
    Posting(u16),
    ObjectionWindow(ObjectionPeriod),
    ObjectionAnswer(DeadlinePeriod),
    Reply(DeadlinePeriod),
    Escalation(DeadlinePeriod),
    /// The deadline for answering a danger report, in hours.
    Danger(u16),
    Disclosure(DisclosureIntervals),
    Spending(Box<super::spending::SpendingRule>),
    /// The age of adulthood, in years.
    AdultAge(u16),
    Composition(RepresentativeComposition),
    /// A representative's term of office, in years.
    Term(u16),
    AwardScheme(Box<AwardScheme>),
    EffectiveCoverage(ActiveAssociationCriteria),
    Thresholds(super::thresholds::ProjectCostThresholds),
    /// Surveys per quarter.
    SurveyLimit(u16),
    /// Percent of the votes.
    AppraisalThreshold(u16),
    Levy(Box<super::levy::LevyTerms>),
    Duty(Box<DisplayOnlyDuty>),
}

impl RuleContent {
    /// Whether a local rule with this value gives residents fewer rights than the national rule `base`. Such a rule
    /// cannot take effect: local rules cannot override national law, and of two applicable rules the stricter wins.
    pub fn is_weaker_than(&self, base: &Self) -> bool {
        match (self, base) {
            (Self::Notice(own), Self::Notice(law)) => {
                own.days < law.days || (own.ad_hoc && !law.ad_hoc) || (law.tell.is_some() && own.tell != law.tell)
            }
            // A higher petition threshold makes it harder to demand a meeting.
            (Self::Initiative(own), Self::Initiative(law)) => !law.is_at_least_as_strict_as(*own),
            (Self::Frequency(own), Self::Frequency(law)) => {
                u32::from(own.times) * u32::from(law.months) < u32::from(law.times) * u32::from(own.months)
            }
            (Self::Quorum(own), Self::Quorum(law)) => {
                !own.fraction.is_at_least_as_strict_as(law.fraction)
                    || own.counted != law.counted
                    || (law.measure == VoteShareMeasure::NumberAndArea && own.measure != law.measure)
            }
            (Self::Decision(own), Self::Decision(law)) => {
                // There are never fewer eligible voters than attendees, so a share of all eligible voters is never
                // easier to reach.
                !own.fraction.is_at_least_as_strict_as(law.fraction)
                    || (own.of != law.of && own.of != VoteShareBase::Roll)
                    || (law.measure == VoteShareMeasure::NumberAndArea && own.measure != law.measure)
            }
            (Self::Competence(own), Self::Competence(law)) => own.iter().any(|affair| !law.contains(affair)),
            (Self::StandIn(own), Self::StandIn(law)) => own > law,
            (Self::Online(own), Self::Online(law)) => *own && !*law,
            (Self::Posting(own), Self::Posting(law)) | (Self::Accounts(own), Self::Accounts(law)) => own < law,
            (Self::ObjectionWindow(own), Self::ObjectionWindow(law)) => match (own, law) {
                (ObjectionPeriod::WholePosting, _) => false,
                (ObjectionPeriod::Days(_), ObjectionPeriod::WholePosting) => true,
                (ObjectionPeriod::Days(own), ObjectionPeriod::Days(law)) => own < law,
            },
            (Self::Disclosure(own), Self::Disclosure(law)) => {
                own.general_months > law.general_months || own.finance_months > law.finance_months
            }
            (Self::AdultAge(own), Self::AdultAge(law)) => own != law,
            (Self::Composition(own), Self::Composition(law)) => {
                !own.elected.is_at_least_as_strict_as(law.elected)
                    || law.women.is_some_and(|law| own.women.is_none_or(|own| !own.is_at_least_as_strict_as(law)))
                    || own.households_least < law.households_least
                    || own.households_most > law.households_most
            }
            // A longer term is weaker, because it delays re-election.
            (Self::Term(own), Self::Term(law)) | (Self::SurveyLimit(own), Self::SurveyLimit(law)) => own > law,
            _ => false,
        }
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, clippy::indexing_slicing, clippy::as_conversions, reason = "tests")]
    use super::*;
    use proptest::prelude::*;

    fn fraction() -> impl Strategy<Value = ThresholdFraction> {
        (1u32..=12, 0u32..=12, any::<bool>()).prop_map(|(num, more, strict)| ThresholdFraction {
            num,
            den: num + more + u32::from(strict),
            strict,
        })
    }

    proptest! {
        #[test]
        fn needed_is_the_smallest_number_that_is_enough(f in fraction(), base in 1i64..5_000) {
            let needed = f.min_count_needed(base);
            prop_assert!(f.is_met(needed, base));
            prop_assert!(needed == 1 || !f.is_met(needed - 1, base));
            prop_assert!(needed <= base);
        }

        #[test]
        fn one_more_is_never_worse(f in fraction(), n in 0i64..5_000, base in 0i64..5_000) {
            prop_assert!(!f.is_met(n, base) || f.is_met(n + 1, base));
        }

        #[test]
        fn nothing_is_rounded(f in fraction(), n in 0i64..5_000, base in 1i64..5_000) {
            // The same question in whole numbers, multiplied out by hand.
            let (l, r) = (n * i64::from(f.den), base * i64::from(f.num));
            prop_assert_eq!(f.is_met(n, base), if f.strict { l > r } else { l >= r });
        }

        #[test]
        fn a_stricter_fraction_is_harder_everywhere(a in fraction(), b in fraction(), n in 0i64..400, base in 1i64..400) {
            prop_assert!(!a.is_at_least_as_strict_as(b) || !a.is_met(n, base) || b.is_met(n, base));
        }
    }

    #[test]
    fn nothing_is_enough_of_an_empty_roll() {
        let f = ThresholdFraction { num: 2, den: 3, strict: false };
        assert!(!f.is_met(0, 0));
        assert!(!f.is_met(1, 0));
        assert_eq!(f.min_count_needed(0), 1);
    }

    #[test]
    fn two_thirds_includes_the_number_and_more_than_half_does_not() {
        let two_thirds = ThresholdFraction { num: 2, den: 3, strict: false };
        let over_half = ThresholdFraction { num: 1, den: 2, strict: true };
        assert_eq!(two_thirds.min_count_needed(48), 32);
        assert_eq!(two_thirds.min_count_needed(49), 33);
        assert_eq!(over_half.min_count_needed(39), 20);
        assert_eq!(over_half.min_count_needed(40), 21);
    }
}

//! Rule packs: dated, scoped, sourced numbers and the readers that give them to decisions.
//!
//! A pack is a TOML text ([`Pack::parse`]). National packs are in force by themselves; a county activates overlays and
//! examples for a place from a day ([`PackActivation`]). [`Rules::rules_in_force_at`] gives what is in force for a place on the day of an act,
//! with one typed reader for each kind of rule; every answer brings the [`RuleRef`] that a decision keeps.
//!
//! ```
//! use civic::rules::{DecisionBody, VoteCountingMode, NATIONAL_2026_TOML, Pack, Rules};
//! use civic::time::Day;
//!
//! let rules = Rules::new(vec![Pack::parse(NATIONAL_2026_TOML)?], vec![])?;
//! let today = Day::new(2026, 4, 12).ok_or("no day")?;
//! let in_force = rules.rules_in_force_at(&[], today);
//! let quorum = in_force.quorum(DecisionBody::GroupMeeting, VoteCountingMode::Household).map_err(|_| "no rule")?;
//! assert_eq!(quorum.value.fraction.min_count_needed(48), 32);
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```

pub mod award;
mod body;
pub mod calendar;
mod force;
pub mod levy;
pub mod overlay;
mod pack;
pub mod spending;
pub mod thresholds;
mod value;
mod writing;

pub use body::{
    Convener, DecisionBody, DecisionSubject, MeetingPetitioner, MotionCategory, PreliminaryStepBody, VoteCountingMode,
};
pub use force::{
    ActivationRecord, END_REASON_CHARS_MAX, EndActivationRefusal, PackActivation, RuleCitation, RuleRef, RuleRefusal,
    RuleWithPack, Rules, RulesError, RulesInForce, ValueWithRuleRef,
};
pub use pack::{
    BilingualText, HolidayCalendar, Pack, PackCategory, PackError, PackErrorKind, Rule, RuleScope,
    TIERS_OR_INSTALMENTS_MAX,
};
pub use value::{
    ActiveAssociationCriteria, DeadlinePeriod, DisclosureIntervals, DisplayOnlyDuty, DutyTopic, MeetingFrequency,
    NoticePeriod, ObjectionPeriod, PreliminaryStepRule, ProxyRule, Quorum, RepresentativeComposition, RequiredMajority,
    RuleContent, RuleKind, RuleUnit, SourceReliability, ThresholdFraction, VoteShareBase, VoteShareMeasure,
};

/// National law as of 2026, from primary sources only.
pub const NATIONAL_2026_TOML: &str = include_str!("../../rules/national-2026.toml");

/// Version 2 of that pack, which adds a hamlet's property, the first study and a community's authorisation.
pub const NATIONAL_2026_V2_TOML: &str = include_str!("../../rules/national-2026-2.toml");

/// The national rule pack that says which body decides which subjects.
pub const DECISION_POWERS_2026_TOML: &str = include_str!("../../rules/competence-2026.toml");

/// Version 2 of that pack, which leaves a hamlet's own property to its group meeting.
pub const DECISION_POWERS_2026_V2_TOML: &str = include_str!("../../rules/competence-2026-2.toml");

/// Version 3, which adds the sharing of proceeds.
pub const DECISION_POWERS_2026_V3_TOML: &str = include_str!("../../rules/competence-2026-3.toml");

/// Version 4, which lets a community's assembly hand all its affairs to its representatives.
pub const DECISION_POWERS_2026_V4_TOML: &str = include_str!("../../rules/competence-2026-4.toml");

/// The days off of 2026 and 2027. It is a national pack, so no county has to activate it.
pub const NATIONAL_CALENDAR_TOML: &str = include_str!("../../rules/calendar-cn.toml");

/// The demo county's local rule pack. It is made up for the demo and is not law.
pub const DEMO_LOCAL_PACK_TOML: &str = include_str!("../../rules/overlays/demo.toml");

/// The demo county's cost thresholds for construction work: made up for the demo, not law.
pub const DEMO_THRESHOLDS_TOML: &str = include_str!("../../rules/overlays/demo-thresholds.toml");

/// Lower thresholds for individual villages of the demo county.
pub const DEMO_LOW_THRESHOLDS_TOML: &str = include_str!("../../rules/overlays/demo-thresholds-low.toml");

/// Example packs of local rules and rules from secondary sources, which a county must confirm: (file name, text).
pub const EXAMPLE_PACKS: &[(&str, &str)] = &[
    ("award-matching.toml", include_str!("../../rules/examples/award-matching.toml")),
    ("award-schemes.toml", include_str!("../../rules/examples/award-schemes.toml")),
    ("beijing-2012.toml", include_str!("../../rules/examples/beijing-2012.toml")),
    ("chongqing-2013.toml", include_str!("../../rules/examples/chongqing-2013.toml")),
    ("four-deliberations.toml", include_str!("../../rules/examples/four-deliberations.toml")),
    ("levy-2012.toml", include_str!("../../rules/examples/levy-2012.toml")),
    ("open-records.toml", include_str!("../../rules/examples/open-records.toml")),
    ("other-bodies.toml", include_str!("../../rules/examples/other-bodies.toml")),
    ("qunfeng-2024.toml", include_str!("../../rules/examples/qunfeng-2024.toml")),
    ("shandong-2018.toml", include_str!("../../rules/examples/shandong-2018.toml")),
    ("shanghai-2020.toml", include_str!("../../rules/examples/shanghai-2020.toml")),
    ("yueyang-works.toml", include_str!("../../rules/examples/yueyang-works.toml")),
    ("zhejiang-2020.toml", include_str!("../../rules/examples/zhejiang-2020.toml")),
];

#[cfg(test)]
mod tests;

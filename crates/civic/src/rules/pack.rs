//! Parses and validates rule packs. Errors name the line and the rule.

use super::award::{
    AwardCalculationBase, AwardInstalment, AwardRateTier, AwardRetention, AwardScheme, SatisfactionThreshold,
};
use super::body::{DecisionBody, MeetingPetitioner, MotionCategory, PreliminaryStepBody, VoteCountingMode};
use super::value::{
    ActiveAssociationCriteria, DeadlinePeriod, DisclosureIntervals, DisplayOnlyDuty, MeetingFrequency, NoticePeriod,
    ObjectionPeriod, PreliminaryStepRule, ProxyRule, Quorum, RepresentativeComposition, RequiredMajority, RuleContent,
    RuleKind, RuleUnit, SourceReliability, ThresholdFraction, VoteShareBase, VoteShareMeasure,
};
use crate::money::Fen;
use crate::str_enum;
use crate::time::Day;
use crate::token::StrEnum;
use serde::Deserialize;
use sha2::{Digest, Sha256};
use std::collections::BTreeSet;
use std::fmt;
use toml::Spanned;

str_enum! {
    pub enum PackCategory = "pack-sort" {
        /// National law; in force everywhere without activation.
        National = "national",
        /// Local rules, in force from the day and at the place that a county activates them.
        Overlay = "overlay",
        /// An example that a county must confirm. It works like an overlay, but pages mark it as an example.
        Example = "example",
    }
}

/// A text in Chinese and English.
#[derive(Clone, Debug, Default, PartialEq, Eq, serde::Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct BilingualText {
    pub zh: String,
    pub en: String,
}

/// What a rule applies to. `None` matches anything, except that `item: None` means `MotionCategory::General`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub struct RuleScope {
    pub body: Option<DecisionBody>,
    /// The counting mode.
    pub mode: Option<VoteCountingMode>,
    /// The category of motion.
    pub item: Option<MotionCategory>,
    /// Who petitions for the meeting.
    pub by: Option<MeetingPetitioner>,
}

impl RuleScope {
    /// Whether a rule with this scope applies to `asked`.
    pub(super) fn covers_scope(&self, asked: &Self) -> bool {
        fn one<T: PartialEq>(rule: Option<T>, asked: Option<T>) -> bool {
            rule.is_none() || rule == asked
        }
        one(self.body, asked.body)
            && one(self.mode, asked.mode)
            && self.motion_category() == asked.motion_category()
            && one(self.by, asked.by)
    }

    /// Whether the two scopes have any case in common.
    pub(super) fn intersects(&self, other: &Self) -> bool {
        fn one<T: PartialEq>(a: Option<T>, b: Option<T>) -> bool {
            a.is_none() || b.is_none() || a == b
        }
        one(self.body, other.body)
            && one(self.mode, other.mode)
            && self.motion_category() == other.motion_category()
            && one(self.by, other.by)
    }

    /// The scope's motion category, `General` if none is set. A rule without a category must not cover the special
    /// categories, or such motions would pass with too low a majority.
    fn motion_category(&self) -> MotionCategory {
        self.item.unwrap_or(MotionCategory::General)
    }

    /// The number of scope fields that are set. Of two rules in one pack, the more specific one wins.
    pub(super) fn specificity(&self) -> usize {
        usize::from(self.body.is_some())
            + usize::from(self.mode.is_some())
            + usize::from(self.item.is_some())
            + usize::from(self.by.is_some())
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Rule {
    /// The rule's id within its pack: letters, digits and dashes.
    pub id: String,
    pub kind: RuleKind,
    pub scope: RuleScope,
    pub value: RuleContent,
    /// The unit of `value`.
    pub unit: RuleUnit,
    /// The first day on which the rule is valid.
    pub valid_from: Day,
    /// The last day on which the rule is valid, or `None` for no end date.
    pub valid_until: Option<Day>,
    /// The rule's legal source.
    pub source: BilingualText,
    pub note: Option<BilingualText>,
    /// How well the source was verified.
    pub evidence: SourceReliability,
}

impl Rule {
    pub fn is_valid_on(&self, day: Day) -> bool {
        self.valid_from <= day && self.valid_until.is_none_or(|until| day <= until)
    }

    fn overlaps(&self, other: &Self) -> bool {
        self.valid_until.is_none_or(|until| other.valid_from <= until)
            && other.valid_until.is_none_or(|until| self.valid_from <= until)
    }

    /// Whether this rule overlaps the national rule `law` in kind, scope and time, and gives residents fewer rights.
    pub(super) fn is_weaker_than_law(&self, law: &Self) -> bool {
        self.kind == law.kind
            && self.scope.intersects(&law.scope)
            && self.overlaps(law)
            && self.value.is_weaker_than(&law.value)
    }
}

/// The public holidays and make-up working days of one year.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HolidayCalendar {
    pub year: i16,
    /// Days off besides weekends.
    pub holidays: BTreeSet<Day>,
    /// Saturdays and Sundays on which people work.
    pub workdays: BTreeSet<Day>,
    /// The calendar's source.
    pub source: BilingualText,
    /// How well the source was verified.
    pub evidence: SourceReliability,
}

impl HolidayCalendar {
    /// Whether `day`, which must be in this year, is a working day.
    pub fn is_working_day(&self, day: Day) -> bool {
        self.workdays.contains(&day) || (day.weekday() <= 5 && !self.holidays.contains(&day))
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Pack {
    /// The pack's name: letters, digits and dashes.
    pub name: String,
    /// The version, from 1. A published version never changes; a higher one supersedes it.
    pub version: u32,
    pub sort: PackCategory,
    /// `CN`, or the name of a place.
    pub jurisdiction: String,
    pub title: BilingualText,
    /// The TOML source, so that a decision can be checked without this program.
    pub text: String,
    /// SHA-256 of the pack's text.
    pub digest: [u8; 32],
    /// The pack's rules, in file order.
    pub rules: Vec<Rule>,
    pub calendars: Vec<HolidayCalendar>,
}

/// A pack error with its location (line and rule), for operators.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PackError {
    /// The 1-based line, if known.
    pub line: Option<usize>,
    /// The id of the rule, where there is one.
    pub rule: Option<String>,
    pub what: PackErrorKind,
}

/// The kind of error found in a rule pack.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum PackErrorKind {
    /// Invalid TOML, a missing or unknown key, or a value of the wrong type.
    #[error("{message}")]
    Toml {
        /// The TOML parser's message.
        message: String,
    },
    /// A name or id is empty or has other characters than letters, digits and dashes.
    #[error("`{name}` is no name: only ASCII letters, digits and dashes")]
    Name { name: String },
    /// A value is not one of the allowed keywords.
    #[error("`{word}` is no {what}")]
    Word {
        /// The kind of keyword expected.
        what: &'static str,
        word: String,
    },
    /// A version of zero.
    #[error("the version starts at 1")]
    Version,
    /// No such day, or not written `YYYY-MM-DD`.
    #[error("`{text}` is no day: write YYYY-MM-DD")]
    Day { text: String },
    /// `valid_until` is before `valid_from`.
    #[error("it ends before it begins")]
    Ends,
    /// An empty title or source.
    #[error("`{field}` is empty in one of the languages")]
    Blank { field: &'static str },
    /// A number out of its range.
    #[error("`{field}` must be from {least} to {most}")]
    Range { field: &'static str, least: u32, most: u32 },
    /// A share that is invalid or cannot be reached.
    #[error("{num}/{den} is no share that can be reached")]
    Share { num: u32, den: u32 },
    /// The unit does not fit the kind of rule.
    #[error("a rule of this kind is not measured in `{}`", unit.as_str())]
    Unit { unit: RuleUnit },
    /// The scope does not fit the rule's kind, or the body does not use that counting mode.
    #[error("`{part}` does not fit this rule's scope")]
    Scope { part: &'static str },
    /// Two rules with one id, or two calendars of one year.
    #[error("it stands there twice")]
    Twice,
    /// Two rules of one pack have the same kind and scope, and their validity overlaps.
    #[error("rule {other} speaks of the same thing at the same time")]
    Same {
        /// The id of the conflicting rule.
        other: String,
    },
    /// A rule of a national pack was not verified against the original clause.
    #[error("a national pack holds only rules with evidence V1")]
    NotFirstHand,
    /// A calendar day is outside the year, or an extra working day is a weekday or also a holiday.
    #[error("{day} does not belong there")]
    CalendarDay { day: Day },
}

impl fmt::Display for PackError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(line) = self.line {
            write!(f, "line {line}: ")?;
        }
        if let Some(rule) = &self.rule {
            write!(f, "rule {rule}: ")?;
        }
        fmt::Display::fmt(&self.what, f)
    }
}
impl std::error::Error for PackError {}

impl Pack {
    /// Parses and fully validates a pack.
    pub fn parse(text: &str) -> Result<Self, PackError> {
        let at = |offset: usize| {
            Some(text.as_bytes().iter().take(offset).filter(|byte| **byte == b'\n').count().saturating_add(1))
        };
        let head: PackToml = toml::from_str(text).map_err(|error| PackError {
            line: error.span().and_then(|span| at(span.start)),
            rule: None,
            what: PackErrorKind::Toml { message: error.message().to_owned() },
        })?;
        let of_head = |what| PackError { line: Some(1), rule: None, what };
        let name = parse_name(&head.pack).map_err(of_head)?;
        let sort: PackCategory = parse_enum_value("sort of pack", &head.sort).map_err(of_head)?;
        if head.version == 0 {
            return Err(of_head(PackErrorKind::Version));
        }
        let title = validate_label("title", head.title).map_err(of_head)?;
        if head.jurisdiction.trim().is_empty() {
            return Err(of_head(PackErrorKind::Blank { field: "jurisdiction" }));
        }

        let mut rules: Vec<Rule> = Vec::with_capacity(head.rule.len());
        for spanned in head.rule {
            let line = at(spanned.span().start);
            let raw = spanned.into_inner();
            let id = raw.id.clone();
            let fail = |what| PackError { line, rule: Some(id.clone()), what };
            let rule = raw.into_rule().map_err(fail)?;
            if sort == PackCategory::National && rule.evidence != SourceReliability::V1 {
                return Err(fail(PackErrorKind::NotFirstHand));
            }
            if rules.iter().any(|other| other.id == rule.id) {
                return Err(fail(PackErrorKind::Twice));
            }
            // Reject a second rule of the same kind and scope with overlapping validity. Only prior steps, award
            // schemes and duties may have several.
            let same = |other: &&Rule| other.kind == rule.kind && other.scope == rule.scope && other.overlaps(&rule);
            if !matches!(rule.kind, RuleKind::PriorStep | RuleKind::AwardScheme | RuleKind::Duty)
                && let Some(other) = rules.iter().find(same)
            {
                return Err(fail(PackErrorKind::Same { other: other.id.clone() }));
            }
            rules.push(rule);
        }

        let mut calendars: Vec<HolidayCalendar> = Vec::with_capacity(head.calendar.len());
        for spanned in head.calendar {
            let line = at(spanned.span().start);
            let calendar = spanned.into_inner().into_calendar().map_err(|what| PackError { line, rule: None, what })?;
            if calendars.iter().any(|other| other.year == calendar.year) {
                return Err(PackError { line, rule: None, what: PackErrorKind::Twice });
            }
            calendars.push(calendar);
        }

        Ok(Self {
            name,
            version: head.version,
            sort,
            jurisdiction: head.jurisdiction,
            title,
            text: text.to_owned(),
            digest: Sha256::digest(text.as_bytes()).into(),
            rules,
            calendars,
        })
    }
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct PackToml {
    pack: String,
    version: u32,
    sort: String,
    jurisdiction: String,
    title: BilingualText,
    #[serde(default)]
    rule: Vec<Spanned<RuleToml>>,
    #[serde(default)]
    calendar: Vec<Spanned<CalendarToml>>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct RuleToml {
    id: String,
    kind: String,
    #[serde(default)]
    scope: ScopeToml,
    value: toml::Table,
    unit: String,
    valid_from: String,
    valid_until: Option<String>,
    source: BilingualText,
    note: Option<BilingualText>,
    evidence: String,
}

#[derive(Default, Deserialize)]
#[serde(deny_unknown_fields)]
struct ScopeToml {
    body: Option<String>,
    mode: Option<String>,
    item: Option<String>,
    by: Option<String>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct CalendarToml {
    year: i16,
    holidays: Vec<String>,
    workdays: Vec<String>,
    source: BilingualText,
    evidence: String,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct NoticeToml {
    days: u16,
    #[serde(default)]
    ad_hoc: bool,
    tell: Option<String>,
}
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct ConvenerToml {
    conveners: Vec<String>,
}
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct DecisionPowersToml {
    affairs: Vec<String>,
}
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct FractionToml {
    num: u32,
    den: u32,
    strict: bool,
}
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct ShareToml {
    num: u32,
    den: u32,
    strict: bool,
    of: String,
    measure: Option<String>,
}
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct QuorumToml {
    num: u32,
    den: u32,
    strict: bool,
    of: String,
    counted: Option<String>,
    measure: Option<String>,
}
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct MeetingFrequencyToml {
    times: u16,
    months: u16,
}
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct ProxyRuleToml {
    by: String,
}
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct OnlineParticipationToml {
    allowed: bool,
}
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct PreliminaryStepToml {
    body: String,
    order: u16,
    quorum: Option<FractionToml>,
    decision: Option<FractionToml>,
    #[serde(default)]
    only_important: bool,
}
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct DaysToml {
    days: u16,
}
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct ObjectionPeriodToml {
    #[serde(default)]
    whole_posting: bool,
    days: Option<u16>,
}
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct DeadlinePeriodToml {
    days: u16,
    #[serde(default)]
    forward: bool,
}
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct DisclosureIntervalsToml {
    general_months: u16,
    finance_months: u16,
}
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct ActiveAssociationCriteriaToml {
    activities: u16,
    handled: u16,
    months: u16,
}
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct AppraisalThresholdToml {
    percent: u16,
}
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct SurveyLimitToml {
    most: u16,
}
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct YearsToml {
    years: u16,
}
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct HoursToml {
    hours: u16,
}
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct DutyToml {
    about: String,
    says: BilingualText,
}
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct RepresentativeCompositionToml {
    elected: FractionToml,
    women: Option<FractionToml>,
    households_least: u16,
    households_most: u16,
}

/// A rate or share in a pack's TOML. It is a value and not a threshold, so it has no `strict` flag.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct RateToml {
    num: u32,
    den: u32,
}
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct AwardRateTierToml {
    from_fen: i64,
    to_fen: Option<i64>,
    rate: RateToml,
}
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct InstalmentToml {
    trigger: String,
    share: RateToml,
}
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct AwardRetentionToml {
    share: RateToml,
    months: u16,
}
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct SatisfactionThresholdToml {
    share: FractionToml,
    asked: u32,
}
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct AwardSchemeToml {
    base: String,
    amount_fen: Option<i64>,
    labour_day_fen: Option<i64>,
    #[serde(default)]
    tiers: Vec<AwardRateTierToml>,
    min_base_fen: Option<i64>,
    cap_project_fen: Option<i64>,
    cap_village_year_fen: Option<i64>,
    budget_year_fen: Option<i64>,
    min_self_raised: Option<FractionToml>,
    min_participation: Option<FractionToml>,
    min_satisfaction: Option<SatisfactionThresholdToml>,
    #[serde(default)]
    requires: Vec<String>,
    #[serde(default)]
    township_first: bool,
    #[serde(default)]
    instalments: Vec<InstalmentToml>,
    retention: Option<AwardRetentionToml>,
    #[serde(default)]
    combines_with: Vec<String>,
    document: String,
}

impl RuleToml {
    fn into_rule(self) -> Result<Rule, PackErrorKind> {
        let id = parse_name(&self.id)?;
        let kind: RuleKind = parse_enum_value("kind of rule", &self.kind)?;
        let unit: RuleUnit = parse_enum_value("unit", &self.unit)?;
        let scope = RuleScope {
            body: self.scope.body.map(|b| parse_enum_value("body", &b)).transpose()?,
            mode: self.scope.mode.map(|m| parse_enum_value("mode", &m)).transpose()?,
            item: self.scope.item.map(|i| parse_enum_value("item", &i)).transpose()?,
            by: self.scope.by.map(|b| parse_enum_value("petitioner", &b)).transpose()?,
        };
        let value = parse_rule_value(kind, unit, self.value)?;
        check_scope(kind, &scope)?;
        let valid_from = parse_day(&self.valid_from)?;
        let valid_until = self.valid_until.as_deref().map(parse_day).transpose()?;
        if valid_until.is_some_and(|until| until < valid_from) {
            return Err(PackErrorKind::Ends);
        }
        let source = validate_label("source", self.source)?;
        let note = self.note.map(|note| validate_label("note", note)).transpose()?;
        let evidence = parse_enum_value("evidence", &self.evidence)?;
        Ok(Rule { id, kind, scope, value, unit, valid_from, valid_until, source, note, evidence })
    }
}

impl CalendarToml {
    fn into_calendar(self) -> Result<HolidayCalendar, PackErrorKind> {
        let holidays: BTreeSet<Day> = self.holidays.iter().map(|d| parse_day(d)).collect::<Result<_, _>>()?;
        let workdays: BTreeSet<Day> = self.workdays.iter().map(|d| parse_day(d)).collect::<Result<_, _>>()?;
        let strange = |d: &&Day| d.year() != self.year;
        if let Some(day) = holidays.iter().chain(&workdays).find(strange) {
            return Err(PackErrorKind::CalendarDay { day: *day });
        }
        // Weekdays are working days anyway, so listing one is rejected to catch typing errors.
        if let Some(day) = workdays.iter().find(|d| d.weekday() <= 5 || holidays.contains(d)) {
            return Err(PackErrorKind::CalendarDay { day: *day });
        }
        let source = validate_label("source", self.source)?;
        Ok(HolidayCalendar {
            year: self.year,
            holidays,
            workdays,
            source,
            evidence: parse_enum_value("evidence", &self.evidence)?,
        })
    }
}

fn parse_rule_value(kind: RuleKind, unit: RuleUnit, raw: toml::Table) -> Result<RuleContent, PackErrorKind> {
    fn typed<T: serde::de::DeserializeOwned>(raw: toml::Table) -> Result<T, PackErrorKind> {
        raw.try_into().map_err(|error: toml::de::Error| PackErrorKind::Toml { message: error.message().to_owned() })
    }
    let units: &[RuleUnit] = match kind {
        RuleKind::Notice | RuleKind::Accounts | RuleKind::Posting => &[RuleUnit::Day],
        RuleKind::ObjectionAnswer | RuleKind::Reply | RuleKind::Escalation => &[RuleUnit::Day, RuleUnit::WorkingDay],
        RuleKind::Danger => &[RuleUnit::Hour],
        RuleKind::ObjectionWindow => &[RuleUnit::Day],
        RuleKind::Frequency | RuleKind::Disclosure | RuleKind::EffectiveCoverage => &[RuleUnit::Month],
        RuleKind::AdultAge | RuleKind::Term => &[RuleUnit::Year],
        RuleKind::Initiative | RuleKind::Quorum | RuleKind::Decision | RuleKind::Composition => &[RuleUnit::Share],
        RuleKind::Convener
        | RuleKind::Thresholds
        | RuleKind::StandIn
        | RuleKind::Online
        | RuleKind::Spending
        | RuleKind::Competence
        | RuleKind::PriorStep
        | RuleKind::SurveyLimit
        | RuleKind::AppraisalThreshold
        | RuleKind::Levy
        | RuleKind::AwardScheme
        | RuleKind::Duty => &[RuleUnit::None],
    };
    if !units.contains(&unit) {
        return Err(PackErrorKind::Unit { unit });
    }
    Ok(match kind {
        RuleKind::Notice => {
            let raw: NoticeToml = typed(raw)?;
            let tell = raw.tell.map(|t| parse_enum_value("body to tell", &t)).transpose()?;
            RuleContent::Notice(NoticePeriod { days: validate_days(raw.days)?, ad_hoc: raw.ad_hoc, tell })
        }
        RuleKind::Convener => {
            let raw: ConvenerToml = typed(raw)?;
            if raw.conveners.is_empty() {
                return Err(PackErrorKind::Range { field: "conveners", least: 1, most: 8 });
            }
            RuleContent::Convener(
                raw.conveners.iter().map(|c| parse_enum_value("convener", c)).collect::<Result<_, _>>()?,
            )
        }
        RuleKind::Initiative => RuleContent::Initiative(parse_fraction(&typed(raw)?)?),
        RuleKind::Frequency => {
            let raw: MeetingFrequencyToml = typed(raw)?;
            RuleContent::Frequency(MeetingFrequency {
                times: validate_range("times", raw.times, 1, 52)?,
                months: validate_months("months", raw.months)?,
            })
        }
        RuleKind::Quorum => {
            let raw: QuorumToml = typed(raw)?;
            if parse_enum_value::<VoteShareBase>("share's base", &raw.of)? != VoteShareBase::Roll {
                return Err(PackErrorKind::Word { what: "base of a quorum", word: raw.of });
            }
            let counted = raw.counted.map_or(Ok(VoteShareBase::Present), |c| parse_enum_value("count", &c))?;
            if counted == VoteShareBase::Roll {
                return Err(PackErrorKind::Word { what: "count", word: VoteShareBase::Roll.as_str().to_owned() });
            }
            RuleContent::Quorum(Quorum {
                fraction: parse_fraction(&FractionToml { num: raw.num, den: raw.den, strict: raw.strict })?,
                counted,
                measure: raw.measure.map_or(Ok(VoteShareMeasure::Number), |m| parse_enum_value("measure", &m))?,
            })
        }
        RuleKind::Decision => {
            let raw: ShareToml = typed(raw)?;
            RuleContent::Decision(RequiredMajority {
                fraction: parse_fraction(&FractionToml { num: raw.num, den: raw.den, strict: raw.strict })?,
                of: parse_enum_value("share's base", &raw.of)?,
                measure: raw.measure.map_or(Ok(VoteShareMeasure::Number), |m| parse_enum_value("measure", &m))?,
            })
        }
        RuleKind::StandIn => {
            RuleContent::StandIn(parse_enum_value::<ProxyRule>("stand-in", &typed::<ProxyRuleToml>(raw)?.by)?)
        }
        RuleKind::Online => RuleContent::Online(typed::<OnlineParticipationToml>(raw)?.allowed),
        RuleKind::Competence => {
            let raw: DecisionPowersToml = typed(raw)?;
            RuleContent::Competence(
                raw.affairs.iter().map(|affair| parse_enum_value("affair", affair)).collect::<Result<_, _>>()?,
            )
        }
        RuleKind::PriorStep => {
            let raw: PreliminaryStepToml = typed(raw)?;
            RuleContent::PriorStep(PreliminaryStepRule {
                body: parse_enum_value::<PreliminaryStepBody>("body of a step", &raw.body)?,
                order: validate_range("order", raw.order, 1, 9)?,
                quorum: raw.quorum.as_ref().map(parse_fraction).transpose()?,
                decision: raw.decision.as_ref().map(parse_fraction).transpose()?,
                only_important: raw.only_important,
            })
        }
        RuleKind::Posting => RuleContent::Posting(validate_range("days", typed::<DaysToml>(raw)?.days, 1, 366)?),
        RuleKind::Accounts => RuleContent::Accounts(validate_range("days", typed::<DaysToml>(raw)?.days, 1, 366)?),
        RuleKind::Duty => {
            let raw: DutyToml = typed(raw)?;
            RuleContent::Duty(Box::new(DisplayOnlyDuty {
                about: parse_enum_value("place where a duty is of use", &raw.about)?,
                says: validate_label("says", raw.says)?,
            }))
        }
        RuleKind::ObjectionWindow => {
            let raw: ObjectionPeriodToml = typed(raw)?;
            RuleContent::ObjectionWindow(match (raw.whole_posting, raw.days) {
                (true, None) => ObjectionPeriod::WholePosting,
                (false, Some(days)) => ObjectionPeriod::Days(validate_range("days", days, 1, 366)?),
                _ => return Err(PackErrorKind::Toml { message: "either `whole_posting = true` or `days`".to_owned() }),
            })
        }
        RuleKind::ObjectionAnswer => RuleContent::ObjectionAnswer(parse_period(unit, &typed(raw)?)?),
        RuleKind::Reply => RuleContent::Reply(parse_period(unit, &typed(raw)?)?),
        RuleKind::Escalation => RuleContent::Escalation(parse_period(unit, &typed(raw)?)?),
        RuleKind::Disclosure => {
            let raw: DisclosureIntervalsToml = typed(raw)?;
            RuleContent::Disclosure(DisclosureIntervals {
                general_months: validate_months("general_months", raw.general_months)?,
                finance_months: validate_months("finance_months", raw.finance_months)?,
            })
        }
        RuleKind::Spending => {
            RuleContent::Spending(Box::new(typed::<super::spending::SpendingToml>(raw)?.into_spending_rule()?))
        }
        RuleKind::AdultAge => RuleContent::AdultAge(validate_range("years", typed::<YearsToml>(raw)?.years, 1, 120)?),
        RuleKind::Composition => {
            let raw: RepresentativeCompositionToml = typed(raw)?;
            let households_least = validate_range("households_least", raw.households_least, 1, 1000)?;
            RuleContent::Composition(RepresentativeComposition {
                elected: parse_fraction(&raw.elected)?,
                women: raw.women.as_ref().map(parse_fraction).transpose()?,
                households_least,
                households_most: validate_range("households_most", raw.households_most, households_least, 1000)?,
            })
        }
        RuleKind::Thresholds => {
            RuleContent::Thresholds(typed::<super::thresholds::ThresholdsToml>(raw)?.into_thresholds()?)
        }
        RuleKind::EffectiveCoverage => {
            let raw: ActiveAssociationCriteriaToml = typed(raw)?;
            let activities = validate_range("activities", raw.activities, 1, 366)?;
            RuleContent::EffectiveCoverage(ActiveAssociationCriteria {
                activities,
                handled: validate_range("handled", raw.handled, 0, activities)?,
                months: validate_months("months", raw.months)?,
            })
        }
        RuleKind::AppraisalThreshold => RuleContent::AppraisalThreshold(validate_range(
            "percent",
            typed::<AppraisalThresholdToml>(raw)?.percent,
            1,
            99,
        )?),
        RuleKind::SurveyLimit => {
            RuleContent::SurveyLimit(validate_range("most", typed::<SurveyLimitToml>(raw)?.most, 1, 20)?)
        }
        RuleKind::Levy => RuleContent::Levy(Box::new(typed::<super::levy::LevyTerms>(raw)?.validate()?)),
        RuleKind::AwardScheme => RuleContent::AwardScheme(Box::new(parse_award_scheme(typed(raw)?)?)),
        RuleKind::Danger => RuleContent::Danger(validate_range(
            "hours",
            typed::<HoursToml>(raw)?.hours,
            1,
            crate::intake::danger::DANGER_DEADLINE_HOURS_MAX,
        )?),
        RuleKind::Term => RuleContent::Term(validate_range("years", typed::<YearsToml>(raw)?.years, 1, 120)?),
    })
}

/// Maximum number of tiers, and of instalments, in a scheme, so that the product of their denominators fits into 128
/// bits.
pub const TIERS_OR_INSTALMENTS_MAX: usize = 6;

fn parse_award_scheme(raw: AwardSchemeToml) -> Result<AwardScheme, PackErrorKind> {
    let wrong = |message: &str| PackErrorKind::Toml { message: message.to_owned() };
    let money = |fen: i64| {
        let fits = (0..=Fen::MAX.as_i64()).contains(&fen);
        fits.then_some(Fen::new(fen)).ok_or(PackErrorKind::Range { field: "fen", least: 0, most: u32::MAX })
    };
    let money_or_none = |fen: Option<i64>| fen.map(money).transpose();
    let share = |raw: &RateToml| parse_fraction(&FractionToml { num: raw.num, den: raw.den, strict: false });
    let base = parse_enum_value::<AwardCalculationBase>("base of an award", &raw.base)?;
    if base.has_amount() != raw.amount_fen.is_some() {
        return Err(wrong("`amount_fen` stands with `flat`, `per_capita` and `per_household` and with nothing else"));
    }
    if raw.tiers.len() > TIERS_OR_INSTALMENTS_MAX || raw.instalments.len() > TIERS_OR_INSTALMENTS_MAX {
        return Err(wrong("at most six tiers and six instalments"));
    }
    let mut tiers: Vec<AwardRateTier> = Vec::new();
    for tier in &raw.tiers {
        let (from, to) = (money(tier.from_fen)?, money_or_none(tier.to_fen)?);
        // The lowest tier starts at zero, each next one where the previous ends, and only the last is unbounded.
        let begins = match tiers.last() {
            None => from == Fen::default(),
            Some(below) => below.to == Some(from),
        };
        if !begins || to.is_some_and(|to| to <= from) {
            return Err(wrong("tiers begin at 0, follow each other without a gap, and only the last is open"));
        }
        let RateToml { num, den } = tier.rate;
        if num == 0 || den > 1000 || num > den.saturating_mul(super::award::AWARD_RATE_MAX) {
            return Err(PackErrorKind::Share { num, den });
        }
        tiers.push(AwardRateTier { from, to, rate: ThresholdFraction { num, den, strict: false } });
    }
    let instalments: Vec<AwardInstalment> = raw
        .instalments
        .iter()
        .map(|one| {
            Ok(AwardInstalment { trigger: parse_enum_value("trigger", &one.trigger)?, share: share(&one.share)? })
        })
        .collect::<Result<_, PackErrorKind>>()?;
    let retention = raw
        .retention
        .map(|one| {
            Ok::<_, PackErrorKind>(AwardRetention {
                share: share(&one.share)?,
                months: validate_months("months", one.months)?,
            })
        })
        .transpose()?;
    let satisfaction = raw
        .min_satisfaction
        .map(|one| {
            Ok::<_, PackErrorKind>(SatisfactionThreshold { share: parse_fraction(&one.share)?, asked: one.asked })
        })
        .transpose()?;
    let part = |raw: &Option<FractionToml>| raw.as_ref().map(parse_fraction).transpose();
    if raw.document.trim().is_empty() {
        return Err(PackErrorKind::Blank { field: "document" });
    }
    if raw.combines_with.len() > super::award::COMBINABLE_SCHEMES_MAX {
        return Err(wrong("`combines_with` names at most twenty documents"));
    }
    let scheme = AwardScheme {
        base,
        amount: money_or_none(raw.amount_fen)?,
        labour_day: money_or_none(raw.labour_day_fen)?,
        tiers,
        min_base: money_or_none(raw.min_base_fen)?,
        cap_project: money_or_none(raw.cap_project_fen)?,
        cap_village_year: money_or_none(raw.cap_village_year_fen)?,
        budget_year: money_or_none(raw.budget_year_fen)?,
        min_self_raised: part(&raw.min_self_raised)?,
        min_participation: part(&raw.min_participation)?,
        min_satisfaction: satisfaction,
        requires: raw.requires.iter().map(|one| parse_enum_value("requirement", one)).collect::<Result<_, _>>()?,
        township_first: raw.township_first,
        instalments,
        retention,
        combines_with: raw.combines_with,
        document: raw.document,
    };
    if scheme.do_shares_sum_to_whole_award() {
        Ok(scheme)
    } else {
        Err(wrong("instalments and retention together are the whole award"))
    }
}

fn check_scope(kind: RuleKind, scope: &RuleScope) -> Result<(), PackErrorKind> {
    let of_body = matches!(
        kind,
        RuleKind::Notice
            | RuleKind::Accounts
            | RuleKind::Convener
            | RuleKind::Initiative
            | RuleKind::Frequency
            | RuleKind::Quorum
            | RuleKind::Decision
            | RuleKind::StandIn
            | RuleKind::Online
            | RuleKind::Competence
            | RuleKind::Composition
            | RuleKind::Term
    );
    let fault = |part| Err(PackErrorKind::Scope { part });
    if of_body != scope.body.is_some() && !matches!(kind, RuleKind::PriorStep | RuleKind::Duty) {
        return fault("body");
    }
    if let Some(mode) = scope.mode {
        let known = scope.body.is_some_and(|body| body.allowed_counting_modes().contains(&mode));
        if !known || !matches!(kind, RuleKind::Quorum | RuleKind::Decision | RuleKind::StandIn) {
            return fault("mode");
        }
    }
    if let Some(item) = scope.item {
        let known = scope.body.is_some_and(|body| body.decides_category(item));
        let fits = matches!(
            (kind, item),
            (RuleKind::Decision, _)
                | (RuleKind::Competence, MotionCategory::VillageRules)
                | (RuleKind::Notice, MotionCategory::HamletProperty)
        );
        if !known || !fits {
            return fault("item");
        }
    }
    if scope.by.is_some() != (kind == RuleKind::Initiative) {
        return fault("by");
    }
    Ok(())
}

fn parse_name(text: &str) -> Result<String, PackErrorKind> {
    let plain = !text.is_empty() && text.len() <= 64 && text.bytes().all(|b| b.is_ascii_alphanumeric() || b == b'-');
    if plain { Ok(text.to_owned()) } else { Err(PackErrorKind::Name { name: text.to_owned() }) }
}

fn parse_enum_value<T: StrEnum>(what: &'static str, text: &str) -> Result<T, PackErrorKind> {
    T::parse(text).ok_or_else(|| PackErrorKind::Word { what, word: text.to_owned() })
}

fn validate_label(field: &'static str, label: BilingualText) -> Result<BilingualText, PackErrorKind> {
    if label.zh.trim().is_empty() || label.en.trim().is_empty() {
        Err(PackErrorKind::Blank { field })
    } else {
        Ok(label)
    }
}

fn parse_day(text: &str) -> Result<Day, PackErrorKind> {
    Day::parse(text).filter(|d| d.to_string() == text).ok_or_else(|| PackErrorKind::Day { text: text.to_owned() })
}

fn validate_range(field: &'static str, n: u16, least: u16, most: u16) -> Result<u16, PackErrorKind> {
    if (least..=most).contains(&n) {
        Ok(n)
    } else {
        Err(PackErrorKind::Range { field, least: least.into(), most: most.into() })
    }
}

fn validate_days(n: u16) -> Result<u16, PackErrorKind> {
    validate_range("days", n, 0, 366)
}

fn validate_months(field: &'static str, n: u16) -> Result<u16, PackErrorKind> {
    validate_range(field, n, 1, 120)
}

fn parse_period(unit: RuleUnit, raw: &DeadlinePeriodToml) -> Result<DeadlinePeriod, PackErrorKind> {
    Ok(DeadlinePeriod {
        days: validate_range("days", raw.days, 1, 366)?,
        working: unit == RuleUnit::WorkingDay,
        forward: raw.forward,
    })
}

fn parse_fraction(raw: &FractionToml) -> Result<ThresholdFraction, PackErrorKind> {
    let FractionToml { num, den, strict } = *raw;
    // "More than 100%" can never be reached.
    if num == 0 || den > 1000 || num > den || (num == den && strict) {
        return Err(PackErrorKind::Share { num, den });
    }
    Ok(ThresholdFraction { num, den, strict })
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "tests")]
    use super::*;

    const HEAD: &str = r#"
pack = "test"
version = 1
sort = "overlay"
jurisdiction = "somewhere"
title = { zh = "试", en = "Test" }
"#;
    const RULE: &str = r#"
[[rule]]
id = "P-1"
kind = "posting"
value = { days = 15 }
unit = "day"
valid_from = "2026-01-01"
source = { zh = "法", en = "Law" }
evidence = "V1"
"#;

    fn fault(text: &str) -> PackError {
        Pack::parse(text).unwrap_err()
    }

    #[test]
    fn a_pack_is_read_with_its_digest() {
        let text = format!("{HEAD}{RULE}");
        let pack = Pack::parse(&text).unwrap();
        assert_eq!(pack.rules[0].value, RuleContent::Posting(15));
        assert_eq!(pack.digest, <[u8; 32]>::from(Sha256::digest(text.as_bytes())));
        let other = Pack::parse(&text.replace("= 15", "= 16")).unwrap();
        assert_ne!(pack.digest, other.digest);
    }

    #[test]
    fn an_unknown_key_is_refused_with_its_line() {
        let error = fault(&format!("{HEAD}{RULE}colour = \"red\"\n"));
        assert_eq!(error.line, Some(16));
        assert!(matches!(error.what, PackErrorKind::Toml { ref message } if message.contains("colour")), "{error}");
        let error = fault(&format!("{HEAD}{}", RULE.replace("days = 15", "days = 15, hours = 3")));
        assert_eq!(error.rule.as_deref(), Some("P-1"));
        assert!(matches!(error.what, PackErrorKind::Toml { ref message } if message.contains("hours")), "{error}");
    }

    #[test]
    fn an_unknown_kind_is_refused_with_its_rule() {
        let error = fault(&format!("{HEAD}{}", RULE.replace("\"posting\"", "\"fine\"")));
        assert_eq!((error.line, error.rule.as_deref()), (Some(8), Some("P-1")));
        assert_eq!(error.what, PackErrorKind::Word { what: "kind of rule", word: "fine".into() });
    }

    #[test]
    fn a_rule_without_a_source_is_refused() {
        let line = "source = { zh = \"法\", en = \"Law\" }\n";
        let error = fault(&format!("{HEAD}{}", RULE.replace(line, "")));
        assert!(matches!(error.what, PackErrorKind::Toml { ref message } if message.contains("source")), "{error}");
        let error = fault(&format!("{HEAD}{}", RULE.replace("\"法\"", "\" \"")));
        assert_eq!(error.what, PackErrorKind::Blank { field: "source" });
    }

    #[test]
    fn each_fault_of_a_rule_is_named() {
        let cases = [
            ("\"day\"", "\"month\"", PackErrorKind::Unit { unit: RuleUnit::Month }),
            ("2026-01-01", "2026-02-30", PackErrorKind::Day { text: "2026-02-30".into() }),
            ("2026-01-01", "2026-1-1", PackErrorKind::Day { text: "2026-1-1".into() }),
            ("P-1", "P 1", PackErrorKind::Name { name: "P 1".into() }),
            ("= 15", "= 0", PackErrorKind::Range { field: "days", least: 1, most: 366 }),
            ("unit", "scope = { body = \"group_meeting\" }\nunit", PackErrorKind::Scope { part: "body" }),
            ("evidence", "valid_until = \"2025-12-31\"\nevidence", PackErrorKind::Ends),
            ("\"V1\"", "\"rumour\"", PackErrorKind::Word { what: "evidence", word: "rumour".into() }),
        ];
        for (from, to, what) in cases {
            assert_eq!(fault(&format!("{HEAD}{}", RULE.replace(from, to))).what, what, "{to}");
        }
        assert_eq!(fault(&format!("{HEAD}{RULE}{RULE}")).what, PackErrorKind::Twice);
        let twin = RULE.replace("P-1", "P-2");
        assert_eq!(fault(&format!("{HEAD}{RULE}{twin}")).what, PackErrorKind::Same { other: "P-1".into() });
    }

    #[test]
    fn a_share_that_nobody_can_reach_is_refused() {
        for (num, den, strict) in [(0, 3, false), (4, 3, false), (3, 3, true), (1, 1001, false)] {
            let rule = RULE
                .replace("\"posting\"", "\"quorum\"\nscope = { body = \"group_meeting\" }")
                .replace("\"day\"", "\"share\"")
                .replace("{ days = 15 }", &format!("{{ num = {num}, den = {den}, strict = {strict}, of = \"roll\" }}"));
            assert_eq!(fault(&format!("{HEAD}{rule}")).what, PackErrorKind::Share { num, den });
        }
    }

    #[test]
    fn a_national_pack_holds_only_what_was_read_in_the_law() {
        let text = format!("{HEAD}{RULE}").replace("\"overlay\"", "\"national\"");
        assert!(Pack::parse(&text).is_ok());
        assert_eq!(fault(&text.replace("\"V1\"", "\"V2\"")).what, PackErrorKind::NotFirstHand);
    }

    #[test]
    fn a_calendar_with_a_day_of_another_year_or_a_working_weekday_is_refused() {
        let calendar = |holiday: &str, workday: &str| {
            format!(
                "{HEAD}\n[[calendar]]\nyear = 2026\nholidays = [\"{holiday}\"]\nworkdays = [\"{workday}\"]\n\
                 source = {{ zh = \"通知\", en = \"Notice\" }}\nevidence = \"V2\"\n"
            )
        };
        let pack = Pack::parse(&calendar("2026-01-01", "2026-01-04")).unwrap();
        let works = |d: &str| pack.calendars[0].is_working_day(Day::parse(d).unwrap());
        assert!(!works("2026-01-01"));
        assert!(works("2026-01-04"));
        assert!(!works("2026-01-10"));
        assert!(works("2026-01-05"));
        for (holiday, workday) in [("2027-01-01", "2026-01-04"), ("2026-01-01", "2026-01-05")] {
            assert!(matches!(fault(&calendar(holiday, workday)).what, PackErrorKind::CalendarDay { .. }));
        }
    }
}

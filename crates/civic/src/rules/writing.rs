//! Generates a rule pack's TOML from form values. The TOML library quotes every value, so user input cannot inject a
//! rule.

use super::award::AwardScheme;
use super::{
    BilingualText, DeadlinePeriod, DecisionBody, NoticePeriod, ObjectionPeriod, PackCategory, Rule, RuleContent,
    RuleKind, RuleUnit, SourceReliability, ThresholdFraction,
};
use crate::money::Fen;
use crate::rules::ActiveAssociationCriteria;
use crate::time::Day;
use crate::token::StrEnum;
use toml::Value as Toml;

/// A rule that an officer can set through a web form. Plain numbers are calendar days, except for `Danger`, which is in
/// hours.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum EditableRuleSetting {
    Reply(DeadlinePeriod),
    Escalation(DeadlinePeriod),
    Danger(u16),
    Thresholds(super::thresholds::ProjectCostThresholds),
    Levy(Box<super::levy::LevyTerms>),
    ObjectionAnswer(DeadlinePeriod),
    ObjectionWindow(ObjectionPeriod),
    Posting(u16),
    Spending(Box<super::spending::SpendingRule>),
    Notice(DecisionBody, NoticePeriod),
    Award(Box<AwardScheme>),
    /// When an association counts as really working (有效覆盖).
    Coverage(ActiveAssociationCriteria),
}

impl EditableRuleSetting {
    /// The setting that a rule holds; `None` for kinds that only a file can set.
    pub fn from_rule(rule: &Rule) -> Option<Self> {
        Some(match &rule.value {
            RuleContent::Reply(period) => Self::Reply(*period),
            RuleContent::Escalation(period) => Self::Escalation(*period),
            RuleContent::ObjectionAnswer(period) => Self::ObjectionAnswer(*period),
            RuleContent::ObjectionWindow(window) => Self::ObjectionWindow(*window),
            RuleContent::Thresholds(rule) => Self::Thresholds(*rule),
            RuleContent::Danger(hours) => Self::Danger(*hours),
            RuleContent::Levy(terms) => Self::Levy(terms.clone()),
            RuleContent::EffectiveCoverage(criteria) => Self::Coverage(*criteria),
            RuleContent::Posting(days) => Self::Posting(*days),
            RuleContent::Spending(rule) => Self::Spending(rule.clone()),
            RuleContent::Notice(notice) => Self::Notice(rule.scope.body?, *notice),
            RuleContent::AwardScheme(scheme) => Self::Award(scheme.clone()),
            _ => return None,
        })
    }

    /// The rule id, such as `objection-answer`. It is the same in every version of a pack, so an award scheme's yearly
    /// caps count across versions.
    pub fn id(&self) -> String {
        match self {
            Self::Notice(body, _) => Self::notice_period_rule_id(*body),
            other => other.to_rule_parts().0.as_str().replace('_', "-"),
        }
    }

    /// The rule id of a body's notice period, such as `notice-group-meeting`.
    pub fn notice_period_rule_id(body: DecisionBody) -> String {
        format!("notice-{}", body.as_str().replace('_', "-"))
    }

    fn to_rule_parts(&self) -> (RuleKind, RuleUnit, Toml) {
        let days = |n: u16| ("days", some_toml_value(u32::from(n)));
        let period = |kind, one: &DeadlinePeriod| {
            let unit = if one.working { RuleUnit::WorkingDay } else { RuleUnit::Day };
            (kind, unit, build_toml_table(&[days(one.days), ("forward", some_toml_value(one.forward))]))
        };
        match self {
            Self::Thresholds(rule) => (RuleKind::Thresholds, RuleUnit::None, thresholds_to_toml(rule)),
            Self::Coverage(one) => {
                let values = [("activities", one.activities), ("handled", one.handled), ("months", one.months)];
                (
                    RuleKind::EffectiveCoverage,
                    RuleUnit::Month,
                    build_toml_table(&values.map(|(name, n)| (name, some_toml_value(u32::from(n))))),
                )
            }
            Self::Reply(one) => period(RuleKind::Reply, one),
            Self::Escalation(one) => period(RuleKind::Escalation, one),
            Self::ObjectionAnswer(one) => period(RuleKind::ObjectionAnswer, one),
            Self::ObjectionWindow(ObjectionPeriod::Days(n)) => {
                (RuleKind::ObjectionWindow, RuleUnit::Day, build_toml_table(&[days(*n)]))
            }
            Self::ObjectionWindow(ObjectionPeriod::WholePosting) => (
                RuleKind::ObjectionWindow,
                RuleUnit::Day,
                build_toml_table(&[("whole_posting", some_toml_value(true))]),
            ),
            Self::Danger(n) => {
                (RuleKind::Danger, RuleUnit::Hour, build_toml_table(&[("hours", some_toml_value(u32::from(*n)))]))
            }
            Self::Spending(rule) => (RuleKind::Spending, RuleUnit::None, spending_to_toml(rule)),
            // Serialising cannot fail, since the terms hold only plain values. The fallback, an empty table, would be
            // rejected as a rule without caps.
            Self::Levy(one) => {
                (RuleKind::Levy, RuleUnit::None, Toml::try_from(one.as_ref()).unwrap_or_else(|_| build_toml_table(&[])))
            }
            Self::Posting(n) => (RuleKind::Posting, RuleUnit::Day, build_toml_table(&[days(*n)])),
            Self::Notice(_, one) => (
                RuleKind::Notice,
                RuleUnit::Day,
                build_toml_table(&[
                    days(one.days),
                    ("ad_hoc", some_toml_value(one.ad_hoc)),
                    ("tell", one.tell.and_then(enum_to_toml)),
                ]),
            ),
            Self::Award(one) => (RuleKind::AwardScheme, RuleUnit::None, scheme_to_toml(one)),
        }
    }
}

/// A local rule pack that has no name and version yet. All its rules share one source, reliability level and start
/// date.
#[derive(Clone, Debug)]
pub struct LocalPackDraft {
    pub title: BilingualText,
    /// The county's name.
    pub jurisdiction: String,
    pub source: BilingualText,
    pub evidence: SourceReliability,
    pub from: Day,
    pub settings: Vec<EditableRuleSetting>,
}

impl LocalPackDraft {
    /// Renders the draft as TOML, which `Pack::parse` validates like any file.
    pub fn to_toml(&self, name: &str, version: u32) -> String {
        let label = |one: &BilingualText| {
            some_toml_value(build_toml_table(&[
                ("zh", some_toml_value(one.zh.as_str())),
                ("en", some_toml_value(one.en.as_str())),
            ]))
        };
        let mut blocks = vec![format_toml_lines(&[
            ("pack", some_toml_value(name)),
            ("version", some_toml_value(version)),
            ("sort", enum_to_toml(PackCategory::Overlay)),
            ("jurisdiction", some_toml_value(self.jurisdiction.as_str())),
            ("title", label(&self.title)),
        ])];
        for setting in &self.settings {
            let (kind, unit, value) = setting.to_rule_parts();
            let scope = if let EditableRuleSetting::Notice(body, _) = setting {
                some_toml_value(build_toml_table(&[("body", enum_to_toml(*body))]))
            } else {
                None
            };
            blocks.push(format_toml_lines(&[
                ("id", some_toml_value(setting.id())),
                ("kind", enum_to_toml(kind)),
                ("scope", scope),
                ("value", some_toml_value(value)),
                ("unit", enum_to_toml(unit)),
                ("valid_from", some_toml_value(self.from.to_string())),
                ("source", label(&self.source)),
                ("evidence", enum_to_toml(self.evidence)),
            ]));
        }
        blocks.join("\n[[rule]]\n")
    }
}

fn thresholds_to_toml(rule: &super::thresholds::ProjectCostThresholds) -> Toml {
    let fen = |money: Option<Fen>| some_toml_value(money?.as_i64());
    build_toml_table(&[
        ("doorstep_fen", fen(rule.doorstep)),
        ("committee_quarter_fen", fen(rule.committee_quarter)),
        ("township_fen", fen(rule.township)),
        ("county_fen", fen(rule.county)),
        ("tender_fen", fen(rule.tender)),
        ("offers", some_toml_value(u32::from(rule.offers))),
        (
            "retention",
            rule.retention.map(|share| {
                build_toml_table(&[("num", some_toml_value(share.num)), ("den", some_toml_value(share.den))])
            }),
        ),
        ("together_days", some_toml_value(u32::from(rule.together_days))),
    ])
}

fn scheme_to_toml(one: &AwardScheme) -> Toml {
    let fen = |money: Option<Fen>| some_toml_value(money?.as_i64());
    let rate = |share: ThresholdFraction| {
        some_toml_value(build_toml_table(&[("num", some_toml_value(share.num)), ("den", some_toml_value(share.den))]))
    };
    let bar = |share: ThresholdFraction| {
        some_toml_value(build_toml_table(&[
            ("num", some_toml_value(share.num)),
            ("den", some_toml_value(share.den)),
            ("strict", some_toml_value(share.strict)),
        ]))
    };
    let tiers = one.tiers.iter().map(|tier| {
        build_toml_table(&[
            ("from_fen", some_toml_value(tier.from.as_i64())),
            ("to_fen", fen(tier.to)),
            ("rate", rate(tier.rate)),
        ])
    });
    let instalments = one
        .instalments
        .iter()
        .map(|part| build_toml_table(&[("trigger", enum_to_toml(part.trigger)), ("share", rate(part.share))]));
    build_toml_table(&[
        ("base", enum_to_toml(one.base)),
        ("amount_fen", fen(one.amount)),
        ("labour_day_fen", fen(one.labour_day)),
        ("tiers", some_toml_value(tiers.collect::<Vec<_>>())),
        ("min_base_fen", fen(one.min_base)),
        ("cap_project_fen", fen(one.cap_project)),
        ("cap_village_year_fen", fen(one.cap_village_year)),
        ("budget_year_fen", fen(one.budget_year)),
        ("min_self_raised", one.min_self_raised.and_then(bar)),
        ("min_participation", one.min_participation.and_then(bar)),
        (
            "min_satisfaction",
            one.min_satisfaction
                .map(|least| build_toml_table(&[("share", bar(least.share)), ("asked", some_toml_value(least.asked))])),
        ),
        ("requires", some_toml_value(one.requires.iter().copied().filter_map(enum_to_toml).collect::<Vec<_>>())),
        ("township_first", some_toml_value(one.township_first)),
        ("instalments", some_toml_value(instalments.collect::<Vec<_>>())),
        (
            "retention",
            one.retention.map(|held| {
                build_toml_table(&[("share", rate(held.share)), ("months", some_toml_value(u32::from(held.months)))])
            }),
        ),
        ("combines_with", some_toml_value(one.combines_with.clone()).filter(|_| !one.combines_with.is_empty())),
        ("document", some_toml_value(one.document.as_str())),
    ])
}

fn spending_to_toml(rule: &super::spending::SpendingRule) -> Toml {
    let bands = rule.bands.iter().map(|band| {
        let bodies: Vec<Toml> = band.bodies.iter().copied().filter_map(enum_to_toml).collect();
        build_toml_table(&[
            ("from_fen", some_toml_value(band.from.as_i64())),
            ("bodies", some_toml_value(bodies)),
            ("resolution", some_toml_value(band.resolution)),
        ])
    });
    build_toml_table(&[
        ("order", enum_to_toml(rule.order)),
        ("bands", some_toml_value(bands.collect::<Vec<_>>())),
        ("reserve_percent", rule.reserve_percent.and_then(|n| some_toml_value(i64::from(n)))),
        ("transfer_from_fen", rule.transfer_from.and_then(|sum| some_toml_value(sum.as_i64()))),
        ("together_days", some_toml_value(u32::from(rule.together_days))),
    ])
}

/// Keys with their values. A key without a value is left out.
type TomlPairs = [(&'static str, Option<Toml>)];

pub(super) fn some_toml_value(value: impl Into<Toml>) -> Option<Toml> {
    value.into().into()
}

pub(super) fn enum_to_toml(token: impl StrEnum) -> Option<Toml> {
    some_toml_value(token.as_str())
}

pub(super) fn build_toml_table(pairs: &TomlPairs) -> Toml {
    Toml::Table(pairs.iter().filter_map(|(key, value)| Some(((*key).to_owned(), value.clone()?))).collect())
}

pub(super) fn format_toml_lines(pairs: &TomlPairs) -> String {
    pairs.iter().filter_map(|(key, value)| Some(format!("{key} = {}\n", value.as_ref()?))).collect()
}

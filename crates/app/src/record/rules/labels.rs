//! This module formats rules as sentences and links, for every page that cites one.

use crate::locale::MessageArg;
use crate::{Lang, Locale};
use civic::rules::{
    ObjectionPeriod, Rule, RuleContent, RuleRef, Rules, ThresholdFraction, VoteCountingMode, VoteShareBase,
    VoteShareMeasure,
};

/// Formats `n` as persons, households or owners, depending on the counting mode.
pub fn format_count_in_voting_units(w: &Locale, mode: VoteCountingMode, n: i64) -> String {
    w.t1(
        match mode {
            VoteCountingMode::Person => "units-person",
            VoteCountingMode::Household => "units-household",
            VoteCountingMode::Area => "units-area",
        },
        "n",
        n,
    )
}

/// Formats a rule's pack, version and id. Falls back to the pack's raw name if the pack is missing, so that a decision
/// always cites its rule.
pub fn format_rule_name(w: &Locale, rules: &Rules, rule: &RuleRef) -> String {
    let pack = rules.find_rule(rule).map_or(rule.pack.as_str(), |(pack, _)| w.bilingual_label_text(&pack.title));
    w.t3("rule-name", "pack", pack, "n", rule.version, "id", rule.id.as_str())
}

/// Link to the rule on its pack's page.
pub fn rule_href(rule: &RuleRef) -> String {
    format!("/rules/{}?v={}#{}", rule.pack, rule.version, rule.id)
}

/// Formats a fraction in words, such as "more than half".
pub fn format_fraction(w: &Locale, fraction: ThresholdFraction) -> String {
    match (fraction.num, fraction.den, fraction.strict) {
        (1, 2, true) => w.t("fraction-half-more"),
        (1, 2, false) => w.t("fraction-half-least"),
        (num, den, false) if num == den => w.t("fraction-all"),
        (num, den, strict) => w.t2(if strict { "fraction-more" } else { "fraction-least" }, "num", num, "den", den),
    }
}

/// Describes a rule in one sentence.
pub fn describe_rule(w: &Locale, rule: &Rule) -> String {
    let mut parts: Vec<String> = Vec::new();
    match &rule.value {
        RuleContent::Notice(notice) => {
            parts.push(w.t1("rule-notice", "n", notice.days));
            if notice.ad_hoc {
                parts.push(w.t("rule-notice-ad-hoc"));
            }
            if let Some(who) = notice.tell {
                parts.push(w.t1("rule-notice-tell", "who", w.enum_label(who)));
            }
        }
        RuleContent::Accounts(days) => parts.push(w.t1("rule-accounts", "n", *days)),
        RuleContent::Duty(duty) => parts.push(w.bilingual_label_text(&duty.says).to_owned()),
        RuleContent::Convener(conveners) => {
            let names: Vec<String> = conveners.iter().map(|who| w.enum_label(*who)).collect();
            let names: Vec<&str> = names.iter().map(String::as_str).collect();
            parts.push(w.t1("rule-convener", "who", w.join_names(&names)));
        }
        RuleContent::Initiative(share) => {
            let by = rule.scope.by.map(|by| w.enum_label(by)).unwrap_or_default();
            parts.push(w.t2("rule-initiative", "by", by, "share", format_fraction(w, *share)));
        }
        RuleContent::Frequency(every) => {
            parts.push(w.t2("rule-frequency", "times", every.times, "months", every.months));
        }
        RuleContent::Quorum(quorum) => {
            let units = w.t(match rule.scope.mode {
                Some(VoteCountingMode::Household) => "unit-household",
                Some(VoteCountingMode::Area) => "unit-area",
                Some(VoteCountingMode::Person) | None => "unit-person",
            });
            let key = if quorum.counted == VoteShareBase::TakingPart {
                "rule-quorum-taking-part"
            } else {
                "rule-quorum-present"
            };
            parts.push(w.t2(key, "units", units, "share", format_fraction(w, quorum.fraction)));
            push_owned_area_note(w, quorum.measure, &mut parts);
        }
        RuleContent::Decision(share) => {
            parts.push(w.t2(
                "rule-decision",
                "of",
                w.enum_label(share.of),
                "share",
                format_fraction(w, share.fraction),
            ));
            push_owned_area_note(w, share.measure, &mut parts);
        }
        RuleContent::StandIn(who) => parts.push(w.enum_label(*who)),
        RuleContent::Online(allowed) => parts.push(w.t(if *allowed { "rule-online-yes" } else { "rule-online-no" })),
        RuleContent::Competence(affairs) if affairs.is_empty() => parts.push(w.t("rule-competence-none")),
        RuleContent::Competence(affairs) => {
            let names: Vec<String> = affairs.iter().map(|affair| w.enum_label(*affair)).collect();
            parts.push(w.t1("rule-competence", "list", names.join(&w.t("competence-between"))));
        }
        RuleContent::PriorStep(step) => {
            let body = w.enum_label(step.body);
            parts.push(if step.only_important {
                w.t1("rule-step-important", "body", body)
            } else {
                w.t2("rule-step", "n", step.order, "body", body)
            });
            if let Some(share) = step.quorum {
                parts.push(w.t1("rule-step-quorum", "share", format_fraction(w, share)));
            }
            if let Some(share) = step.decision {
                parts.push(w.t1("rule-step-decision", "share", format_fraction(w, share)));
            }
        }
        RuleContent::Posting(days) => parts.push(w.t1("rule-posting", "n", *days)),
        RuleContent::ObjectionWindow(ObjectionPeriod::WholePosting) => parts.push(w.t("rule-window-whole")),
        RuleContent::ObjectionWindow(ObjectionPeriod::Days(days)) => parts.push(w.t1("rule-window-days", "n", *days)),
        RuleContent::ObjectionAnswer(period) | RuleContent::Reply(period) | RuleContent::Escalation(period) => {
            let key = if period.working { "rule-period-working" } else { "rule-period" };
            parts.push(w.t1(key, "n", period.days));
            if period.forward {
                parts.push(w.t("rule-period-forward"));
            }
        }
        RuleContent::Disclosure(every) => {
            let months: [(&str, MessageArg); 2] =
                [("general", every.general_months.into()), ("finance", every.finance_months.into())];
            parts.push(w.translate_with_args("rule-disclosure", &months));
        }
        RuleContent::Spending(rule) => parts.push(crate::cash::bill::labels::describe_spending_rule(w, rule)),
        RuleContent::AdultAge(years) => parts.push(w.t1("rule-adult", "n", *years)),
        RuleContent::Composition(made) => {
            parts.push(w.t1("rule-composition-elected", "share", format_fraction(w, made.elected)));
            if let Some(women) = made.women {
                parts.push(w.t1("rule-composition-women", "share", format_fraction(w, women)));
            }
            let (least, most) = (made.households_least, made.households_most);
            parts.push(w.t2("rule-composition-households", "least", least, "most", most));
        }
        RuleContent::Thresholds(rule) => parts
            .push(crate::build::procedure::labels::describe_cost_thresholds(w, rule).join(&w.t("thresholds-between"))),
        RuleContent::EffectiveCoverage(conditions) => {
            let values: [(&str, MessageArg); 3] = [
                ("activities", conditions.activities.into()),
                ("handled", conditions.handled.into()),
                ("months", conditions.months.into()),
            ];
            parts.push(w.translate_with_args("rule-effective-coverage", &values));
        }
        RuleContent::Danger(hours) => parts.push(w.t1("rule-danger", "h", *hours)),
        RuleContent::Levy(terms) => parts.extend(crate::cash::levy::labels::describe_levy_terms(w, terms)),
        RuleContent::AppraisalThreshold(percent) => parts.push(w.t1("rule-appraisal-threshold", "n", *percent)),
        RuleContent::SurveyLimit(most) => parts.push(w.t1("rule-survey-limit", "n", *most)),
        RuleContent::AwardScheme(scheme) => parts.extend(crate::build::award::labels::describe_award_scheme(w, scheme)),
        RuleContent::Term(years) => parts.push(w.t1("rule-term", "n", *years)),
    }
    let parts: Vec<&str> = parts.iter().map(String::as_str).collect();
    let said = w.join_list(&parts);
    // Capitalise the sentence in English. A fraction's wording is stored in lower case, because it also appears
    // mid-sentence.
    let mut chars = said.chars();
    match (w.lang, chars.next()) {
        (Lang::En, Some(first)) => first.to_uppercase().chain(chars).collect(),
        _ => said,
    }
}

fn push_owned_area_note(w: &Locale, measure: VoteShareMeasure, parts: &mut Vec<String>) {
    if measure == VoteShareMeasure::NumberAndArea {
        parts.push(w.t("rule-measure-area"));
    }
}

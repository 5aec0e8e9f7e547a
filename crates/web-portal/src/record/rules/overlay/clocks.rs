//! Form fields for deadlines and notice periods. Each field is named after its rule id.

use super::{FormFieldSpec, FormSection, parse_number};
use app::Locale;
use civic::intake::danger::{DANGER_DEADLINE_HOURS_MAX, DEFAULT_DANGER_DEADLINE_HOURS};
use civic::rules::overlay::EditableRuleSetting;
use civic::rules::{DeadlinePeriod, DecisionBody, NoticePeriod, ObjectionPeriod, PackCategory, RulesInForce};
use civic::token::StrEnum;
use web::FormState;

/// The longest deadline that a rule pack accepts, in days.
const DEADLINE_DAYS_MAX: u16 = 366;

/// Builds the sections of the deadlines form. `national` contains only the rules of national law.
pub(super) fn build_deadline_form_sections(w: &Locale, national: &RulesInForce<'_>) -> Vec<FormSection> {
    let least = |days: Option<u16>| days.map(|n| w.t1("overlay-national", "n", n)).unwrap_or_default();
    let counting = |name: &str, label: &str| {
        let ways = [("working", "overlay-working"), ("forward", "overlay-forward"), ("plain", "overlay-plain")];
        FormFieldSpec {
            options: ways.map(|(value, key)| (value.to_owned(), w.t(key))).into(),
            ..FormFieldSpec::new(name, w.t(label))
        }
    };
    let answers = vec![
        FormFieldSpec::new("reply", w.t("overlay-reply")),
        counting("reply-unit", "overlay-reply-unit"),
        FormFieldSpec::new("objection-answer", w.t("overlay-objection")),
        counting("objection-answer-unit", "overlay-objection-unit"),
        FormFieldSpec {
            hint: w.t("overlay-escalation-hint"),
            ..FormFieldSpec::new("escalation", w.t("overlay-escalation"))
        },
        counting("escalation-unit", "overlay-escalation-unit"),
        FormFieldSpec {
            hint: w.t1("overlay-danger-hint", "h", DEFAULT_DANGER_DEADLINE_HOURS),
            ..FormFieldSpec::new("danger", w.t("overlay-danger"))
        },
    ];
    let posting = vec![
        FormFieldSpec {
            hint: least(national.decision_posting_days().ok().map(|law| law.value)),
            ..FormFieldSpec::new("posting", w.t("overlay-posting"))
        },
        FormFieldSpec {
            hint: w.t("overlay-window-hint"),
            ..FormFieldSpec::new("objection-window", w.t("overlay-window"))
        },
    ];
    let notices = DecisionBody::ALL.iter().map(|body| FormFieldSpec {
        hint: least(national.notice_period(*body).map(|law| law.value.days)),
        ..FormFieldSpec::new(&EditableRuleSetting::notice_period_rule_id(*body), w.enum_label(*body))
    });
    vec![
        FormSection::new(w, "overlay-answers", "overlay-answers-hint", answers),
        FormSection::new(w, "rule-kind-posting", "overlay-empty", posting),
        FormSection::new(w, "overlay-notices", "overlay-empty", notices.collect()),
    ]
}

/// The settings in force that do not come from national law.
pub(super) fn list_non_national_settings(force: &RulesInForce<'_>) -> Vec<EditableRuleSetting> {
    force
        .list_effective_rules()
        .iter()
        .filter(|one| one.pack.sort != PackCategory::National && one.rule.kind != civic::rules::RuleKind::Levy)
        .filter_map(|one| EditableRuleSetting::from_rule(one.rule))
        .collect()
}

/// Converts a setting to form fields; the inverse of `parse_form`.
pub(super) fn to_form_fields(setting: &EditableRuleSetting) -> Vec<(String, String)> {
    let name = setting.id();
    match setting {
        EditableRuleSetting::Thresholds(_) | EditableRuleSetting::Coverage(_) => Vec::new(),
        EditableRuleSetting::Reply(period)
        | EditableRuleSetting::Escalation(period)
        | EditableRuleSetting::ObjectionAnswer(period) => {
            let unit = match (period.working, period.forward) {
                (true, _) => "working",
                (false, true) => "forward",
                (false, false) => "plain",
            };
            vec![(format!("{name}-unit"), unit.to_owned()), (name, period.days.to_string())]
        }
        EditableRuleSetting::Spending(_) => Vec::new(),
        EditableRuleSetting::Danger(hours) => vec![(name, hours.to_string())],
        EditableRuleSetting::Posting(days)
        | EditableRuleSetting::ObjectionWindow(ObjectionPeriod::Days(days))
        | EditableRuleSetting::Notice(_, NoticePeriod { days, .. }) => {
            vec![(name, days.to_string())]
        }
        EditableRuleSetting::ObjectionWindow(ObjectionPeriod::WholePosting)
        | EditableRuleSetting::Levy(_)
        | EditableRuleSetting::Award(_) => Vec::new(),
    }
}

/// Parses the filled fields into settings. `here` holds the rules in force at the chosen place: a notice rule keeps its
/// conditions and changes only its days.
pub(super) fn parse_form(
    form: &mut FormState,
    w: &Locale,
    national: &RulesInForce<'_>,
    here: &RulesInForce<'_>,
) -> Vec<EditableRuleSetting> {
    let mut settings = Vec::new();
    settings.extend(parse_period(form, w, "reply").map(EditableRuleSetting::Reply));
    settings.extend(parse_period(form, w, "objection-answer").map(EditableRuleSetting::ObjectionAnswer));
    settings.extend(parse_period(form, w, "escalation").map(EditableRuleSetting::Escalation));
    settings.extend(parse_number(form, w, "danger", DANGER_DEADLINE_HOURS_MAX).map(EditableRuleSetting::Danger));
    settings.extend(
        parse_days_with_national_minimum(
            form,
            w,
            "posting",
            national.decision_posting_days().ok().map(|law| law.value),
        )
        .map(EditableRuleSetting::Posting),
    );
    settings.extend(
        parse_number(form, w, "objection-window", DEADLINE_DAYS_MAX)
            .map(|days| EditableRuleSetting::ObjectionWindow(ObjectionPeriod::Days(days))),
    );
    for body in DecisionBody::ALL.iter().copied() {
        if let Some(days) = parse_days_with_national_minimum(
            form,
            w,
            &EditableRuleSetting::notice_period_rule_id(body),
            national.notice_period(body).map(|law| law.value.days),
        ) {
            let notice = here
                .notice_period(body)
                .map_or(NoticePeriod { days, ad_hoc: true, tell: None }, |old| NoticePeriod { days, ..old.value });
            settings.push(EditableRuleSetting::Notice(body, notice));
        }
    }
    if settings.is_empty() && form.is_valid() {
        form.add_error("reply", w.t("overlay-nothing"));
    }
    settings
}

fn parse_period(form: &mut FormState, w: &Locale, name: &str) -> Option<DeadlinePeriod> {
    let (days, unit) = (parse_number(form, w, name, DEADLINE_DAYS_MAX)?, format!("{name}-unit"));
    let (working, forward) = (form.has_value(&unit, "working"), form.has_value(&unit, "forward"));
    if !(working || forward || form.has_value(&unit, "plain")) {
        form.add_error(&unit, w.t("field-choose"));
    }
    Some(DeadlinePeriod { days, working, forward })
}

fn parse_days_with_national_minimum(
    form: &mut FormState,
    w: &Locale,
    name: &str,
    national: Option<u16>,
) -> Option<u16> {
    let days = parse_number(form, w, name, DEADLINE_DAYS_MAX)?;
    if let Some(least) = national.filter(|least| days < *least) {
        form.add_error(name, w.t1("overlay-weaker", "n", least));
    }
    Some(days)
}

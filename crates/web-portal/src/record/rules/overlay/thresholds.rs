//! The form fields for a county's cost thresholds for construction works.

use super::{FormFieldSpec, FormSection, parse_number, parse_optional_field};
use app::Locale;
use civic::money::Fen;
use civic::rules::overlay::{self as law, EditableRuleSetting};
use civic::rules::thresholds::{
    COST_SUMMING_WINDOW_DAYS_MAX, DEFAULT_COST_SUMMING_WINDOW_DAYS, DEFAULT_MIN_TENDER_OFFERS, OFFERS_REQUIRED_MAX,
    ProjectCostThresholds,
};
use web::FormState;

const SUM_FIELDS: [&str; 4] = ["doorstep", "township", "county", "tender"];

pub(super) fn build_sums_section(w: &Locale) -> FormSection {
    let input = |name: &str, key: &str| FormFieldSpec::new(name, w.t(key));
    let sums = vec![
        FormFieldSpec { hint: w.t("thresholds-doorstep-hint"), ..input("doorstep", "thresholds-doorstep") },
        input("township", "thresholds-township"),
        input("county", "thresholds-county"),
        input("tender", "thresholds-tender"),
    ];
    FormSection::new(w, "thresholds-sums", "thresholds-sums-hint", sums)
}

pub(super) fn has_any_sum(form: &FormState) -> bool {
    SUM_FIELDS.into_iter().any(|field| !form.value(field).trim().is_empty())
}

pub(super) fn build_sections(w: &Locale) -> Vec<FormSection> {
    let input = |name: &str, key: &str| FormFieldSpec::new(name, w.t(key));
    let more = vec![
        FormFieldSpec { hint: w.t("thresholds-committee-hint"), ..input("committee", "thresholds-committee") },
        FormFieldSpec {
            hint: w.t1("thresholds-default", "n", DEFAULT_MIN_TENDER_OFFERS),
            ..input("offers", "thresholds-offers")
        },
        FormFieldSpec { hint: w.t("overlay-share"), ..input("retention", "thresholds-retention") },
        FormFieldSpec {
            hint: w.t1("thresholds-default", "n", DEFAULT_COST_SUMMING_WINDOW_DAYS),
            ..input("together", "thresholds-together")
        },
    ];
    vec![build_sums_section(w), FormSection::new(w, "thresholds-more", "thresholds-more-hint", more)]
}

/// Converts the rule to form fields; the inverse of `parse_form`.
pub(super) fn to_form_fields(rule: &ProjectCostThresholds) -> Vec<(String, String)> {
    let money = |sum: Option<Fen>| sum.map(|sum| sum.to_string());
    let fields = [
        ("doorstep", money(rule.doorstep)),
        ("township", money(rule.township)),
        ("county", money(rule.county)),
        ("tender", money(rule.tender)),
        ("committee", money(rule.committee_quarter)),
        ("offers", Some(rule.offers.to_string())),
        ("retention", rule.retention.map(law::format_share)),
        ("together", Some(rule.together_days.to_string())),
    ];
    fields.into_iter().filter_map(|(name, value)| Some((name.to_owned(), value?))).collect()
}

/// Parses the thresholds. Returns `None` if validation fails; the errors are stored in `form`.
pub(super) fn parse_form(form: &mut FormState, w: &Locale) -> Option<EditableRuleSetting> {
    let above_zero = |typed: &str| Fen::parse_yuan(typed).filter(|sum| *sum > Fen::default());
    let [doorstep, township, county, tender] =
        SUM_FIELDS.map(|name| parse_optional_field(form, name, w.t("thresholds-amount"), above_zero));
    let offers = parse_optional_field(
        form,
        "offers",
        w.t2("refusal-tender-number", "least", 2_u16, "max", OFFERS_REQUIRED_MAX),
        |typed| u16::try_from(civic::text::parse_count(typed, OFFERS_REQUIRED_MAX.into())?).ok().filter(|n| *n >= 2),
    );
    let rule = ProjectCostThresholds {
        doorstep,
        committee_quarter: parse_optional_field(form, "committee", w.t("thresholds-amount"), above_zero),
        township,
        county,
        tender,
        offers: offers.unwrap_or(DEFAULT_MIN_TENDER_OFFERS),
        retention: parse_optional_field(form, "retention", w.t("overlay-share"), law::parse_share),
        together_days: parse_number(form, w, "together", COST_SUMMING_WINDOW_DAYS_MAX)
            .unwrap_or(DEFAULT_COST_SUMMING_WINDOW_DAYS),
    };
    if let Some(name) = rule.find_misordered_threshold() {
        form.add_error(name, w.t("thresholds-disorder"));
    }
    if rule.committee_quarter.is_some() && doorstep.is_none() {
        form.add_error("committee", w.t("thresholds-committee-needs-cap"));
    }
    if form.is_valid() && [doorstep, township, county, tender].iter().all(Option::is_none) {
        form.add_error("doorstep", w.t("thresholds-nothing"));
    }
    form.is_valid().then_some(EditableRuleSetting::Thresholds(rule))
}

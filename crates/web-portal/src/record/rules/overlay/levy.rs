//! The form fields for a county's rules on levies.

use super::{FormFieldSpec, FormSection, LocalRulesForm, parse_number, parse_optional_field};
use app::{Locale, Result};
use axum::response::Response;
use civic::money::Fen;
use civic::rules::BilingualText;
use civic::rules::levy::{
    LABOUR_CAP_DAYS_MAX, LABOUR_EXEMPTION_AGE, LEVY_POSTING_DAYS, LevyTerms, MONEY_CAP_FEN_MAX, to_fraction,
};
use civic::rules::overlay::{self as law, EditableRuleSetting};
use web::{FormState, RequestContext};

pub(crate) async fn show_levy_form(ctx: RequestContext, asked: FormState) -> Result<Response> {
    super::show_local_rules_form(&ctx, LocalRulesForm::Levy, &asked).await
}

pub(crate) async fn submit_levy_form(ctx: RequestContext, form: FormState) -> Result<Response> {
    super::submit_local_rules_form(&ctx, LocalRulesForm::Levy, form).await
}

pub(super) fn build_sections(w: &Locale) -> Vec<FormSection> {
    let inputs =
        |fields: &[(&str, &str)]| fields.iter().map(|(name, key)| FormFieldSpec::new(name, w.t(key))).collect();
    let caps = inputs(&[("cap", "overlay-levy-cap"), ("cap-days", "overlay-levy-cap-days")]);
    let labour = inputs(&[
        ("men", "overlay-levy-men"),
        ("women", "overlay-levy-women"),
        ("hours", "overlay-levy-hours"),
        ("price", "overlay-levy-price"),
        ("price-year", "overlay-levy-price-year"),
    ]);
    let steps = inputs(&[
        ("posting", "overlay-levy-posting"),
        ("answer", "overlay-levy-answer"),
        ("agree", "overlay-levy-agree"),
        ("represented", "overlay-levy-represented"),
        ("villagers", "overlay-levy-villagers"),
        ("representatives", "overlay-levy-representatives"),
    ]);
    let boxes = vec![("both".to_owned(), w.t("levy-terms-both")), ("poor".to_owned(), w.t("levy-terms-poor"))];
    let months = (1_u8..=12).map(|n| (format!("busy-{n}"), w.t1("overlay-levy-busy", "n", n))).collect();
    vec![
        FormSection { boxes, ..FormSection::new(w, "overlay-levy-caps", "overlay-levy-caps-hint", caps) },
        FormSection { boxes: months, ..FormSection::new(w, "overlay-levy-labour", "overlay-levy-labour-hint", labour) },
        FormSection::new(w, "overlay-levy-steps", "overlay-levy-steps-hint", steps),
    ]
}

/// Converts levy terms to form fields; the inverse of `parse_form`.
pub(super) fn to_form_fields(terms: &LevyTerms) -> Vec<(String, String)> {
    let yuan = |fen: u32| paper::sheet::SheetCell::Money(fen.into()).to_string();
    let part = |pair| law::format_share(to_fraction(pair, false));
    let fields = [
        ("cap", yuan(terms.cap_fen)),
        ("cap-days", terms.cap_days.to_string()),
        ("both", u8::from(terms.both).to_string()),
        ("poor", u8::from(terms.exempts_poor).to_string()),
        ("men", terms.men_until.to_string()),
        ("women", terms.women_until.to_string()),
        ("hours", terms.day_hours.to_string()),
        ("price", yuan(terms.day_fen)),
        ("price-year", terms.day_year.to_string()),
        ("posting", terms.posting_days.to_string()),
        ("answer", terms.answer_working_days.to_string()),
        ("agree", part(terms.agree)),
        ("represented", part(terms.represented)),
        ("villagers", part(terms.villagers)),
        ("representatives", part(terms.representatives)),
    ];
    let fields = fields.into_iter().filter(|(_, value)| value != "0").map(|(name, value)| (name.to_owned(), value));
    fields.chain(terms.busy_months.iter().map(|n| (format!("busy-{n}"), "1".to_owned()))).collect()
}

/// Parses the county's levy terms. The upper limits must come from an official document, so the source `trial` (the
/// application's own suggested values) is rejected.
pub(super) fn parse_form(
    form: &mut FormState,
    w: &Locale,
    source: &str,
    trial: BilingualText,
) -> Option<EditableRuleSetting> {
    let usual = LevyTerms::default();
    let fen = |form: &mut FormState, name: &str| {
        let fault = w.t1("overlay-levy-money", "max", w.format_money(&Fen::new(MONEY_CAP_FEN_MAX.into())));
        parse_optional_field(form, name, fault, |typed| {
            u32::try_from(Fen::parse_yuan(typed)?.as_i64()).ok().filter(|fen| *fen <= MONEY_CAP_FEN_MAX)
        })
    };
    let between = |form: &mut FormState, name: &str, least: u16, most: u16| {
        let fault = w.t2("overlay-levy-between", "least", least.to_string(), "most", most.to_string());
        parse_optional_field(form, name, fault, |typed| {
            u16::try_from(civic::text::parse_count(typed, most.into())?).ok().filter(|n| *n >= least)
        })
    };
    let part = |form: &mut FormState, name: &str| {
        let read = |typed: &str| law::parse_share(typed).filter(|one| name != "agree" || one.num < one.den);
        parse_optional_field(form, name, w.t("overlay-levy-share"), read).map(|one| [one.num, one.den])
    };
    let terms = LevyTerms {
        cap_fen: fen(form, "cap").unwrap_or_default(),
        cap_days: between(form, "cap-days", 0, LABOUR_CAP_DAYS_MAX).unwrap_or_default(),
        both: form.has_value("both", "1"),
        exempts_poor: form.has_value("poor", "1"),
        men_until: between(form, "men", 19, LABOUR_EXEMPTION_AGE).unwrap_or(usual.men_until),
        women_until: between(form, "women", 19, LABOUR_EXEMPTION_AGE).unwrap_or(usual.women_until),
        day_hours: parse_number(form, w, "hours", 8).unwrap_or(usual.day_hours),
        day_fen: fen(form, "price").unwrap_or_default(),
        day_year: between(form, "price-year", 2000, 2200).unwrap_or_default(),
        busy_months: (1..=12).filter(|n| form.has_value(&format!("busy-{n}"), "1")).collect(),
        posting_days: between(form, "posting", LEVY_POSTING_DAYS, 366).unwrap_or(usual.posting_days),
        answer_working_days: parse_number(form, w, "answer", 366).unwrap_or(usual.answer_working_days),
        agree: part(form, "agree").unwrap_or(usual.agree),
        represented: part(form, "represented").unwrap_or(usual.represented),
        villagers: part(form, "villagers").unwrap_or(usual.villagers),
        representatives: part(form, "representatives").unwrap_or(usual.representatives),
    };
    if source == trial.zh || source == trial.en {
        form.add_error("source", w.t("overlay-levy-source"));
    }
    if form.is_valid() && terms.cap_fen == 0 && terms.cap_days == 0 {
        form.add_error("cap", w.t("overlay-levy-no-cap"));
    }
    if form.is_valid() && terms.day_fen > 0 && terms.day_year == 0 {
        form.add_error("price-year", w.t("overlay-levy-no-year"));
    }
    form.is_valid().then(|| EditableRuleSetting::Levy(Box::new(terms)))
}

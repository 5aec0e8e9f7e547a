//! The form fields of an award scheme.

use super::{FormFieldSpec, FormSection, parse_number, parse_optional_field};
use app::Locale;
use civic::money::Fen;
use civic::rules::award::{
    AwardCalculationBase, AwardInstalment, AwardRateTier, AwardRequirement, AwardRetention, AwardScheme,
    InstalmentPaymentTrigger, SatisfactionThreshold,
};
use civic::rules::overlay::{self as law, EditableRuleSetting};
use civic::rules::{Pack, RuleContent, Rules, TIERS_OR_INSTALMENTS_MAX, ThresholdFraction};
use civic::token::StrEnum;
use sha2::{Digest, Sha256};
use std::collections::BTreeSet;
use web::FormState;

fn instalment_field_name(trigger: InstalmentPaymentTrigger) -> String {
    format!("pay-{}", trigger.as_str())
}

fn requirement_field_name(requirement: AwardRequirement) -> String {
    format!("needs-{}", requirement.as_str())
}

/// Field names for the upper bound and the rate of tier `n` (1-based).
fn tier_field_names(n: usize) -> [String; 2] {
    [format!("tier-{n}-to"), format!("tier-{n}-rate")]
}

/// The checkboxes for choosing which other award schemes this one can be combined with, as (field name, document), one
/// for each distinct source document of the county's schemes.
fn list_combinable_scheme_checkboxes(rules: &Rules) -> Vec<(String, String)> {
    let adopted =
        |pack: &&Pack| rules.activations().iter().any(|one| one.pack == pack.name && one.version == pack.version);
    let all = rules.packs().iter().filter(adopted).flat_map(|pack| &pack.rules).filter_map(|rule| match &rule.value {
        RuleContent::AwardScheme(scheme) => Some(scheme.document.clone()),
        _ => None,
    });
    all.collect::<BTreeSet<String>>()
        .into_iter()
        .map(|document| (combine_scheme_checkbox_name(&document), document))
        .collect()
}

fn combine_scheme_checkbox_name(document: &str) -> String {
    let digest = Sha256::digest(document.as_bytes());
    digest.iter().take(8).fold("with-".to_owned(), |name, byte| format!("{name}{byte:02x}"))
}

pub(super) fn build_form_sections(w: &Locale, rules: &Rules) -> Vec<FormSection> {
    let input = |name: &str, key: &str| FormFieldSpec::new(name, w.t(key));
    let bases = AwardCalculationBase::ALL.iter();
    let base = vec![
        FormFieldSpec {
            options: bases.map(|base| (base.as_str().to_owned(), w.enum_label(*base))).collect(),
            ..input("base", "overlay-base")
        },
        FormFieldSpec { hint: w.t("award-form-rate"), ..input("rate", "overlay-rate") },
        input("amount", "overlay-amount"),
        input("labour", "overlay-labour"),
    ];
    let tiers = (1..=TIERS_OR_INSTALMENTS_MAX).flat_map(|n| {
        let [to, rate] = tier_field_names(n);
        [
            FormFieldSpec::new(&to, w.t1("overlay-tier-to", "n", n)),
            FormFieldSpec::new(&rate, w.t1("overlay-tier-rate", "n", n)),
        ]
    });
    let caps = vec![
        input("cap-project", "overlay-cap-project"),
        input("cap-village", "overlay-cap-village"),
        input("budget", "overlay-budget"),
    ];
    let conditions = vec![
        input("least", "award-form-least"),
        input("own", "overlay-own"),
        input("came", "overlay-came"),
        input("content", "overlay-content"),
        input("asked", "overlay-asked"),
    ];
    let boxes = AwardRequirement::ALL.iter().map(|one| (requirement_field_name(*one), w.enum_label(*one))).collect();
    let options = vec![("both".to_owned(), w.t("overlay-both")), ("either".to_owned(), w.t("overlay-either"))];
    let mut paying = vec![FormFieldSpec { options, ..input("approval", "overlay-approval") }];
    paying.extend(
        InstalmentPaymentTrigger::ALL.iter().map(|one| {
            FormFieldSpec::new(&instalment_field_name(*one), w.t1("overlay-pay", "when", w.enum_label(*one)))
        }),
    );
    paying.extend([input("retention", "overlay-retention"), input("months", "overlay-months")]);
    let combining = FormSection {
        boxes: list_combinable_scheme_checkboxes(rules),
        ..FormSection::new(w, "award-form-combines", "award-form-combines-hint", Vec::new())
    };
    let mut sections = vec![
        FormSection::new(w, "overlay-reckoning", "overlay-reckoning-hint", base),
        FormSection { rare: true, ..FormSection::new(w, "overlay-tiers", "overlay-tiers-hint", tiers.collect()) },
        FormSection::new(w, "overlay-caps", "overlay-optional", caps),
        FormSection { boxes, ..FormSection::new(w, "overlay-conditions", "overlay-optional", conditions) },
        FormSection::new(w, "overlay-paying", "overlay-paying-hint", paying),
    ];
    sections.extend((!combining.boxes.is_empty()).then_some(combining));
    sections
}

/// Converts a scheme to form fields; the inverse of `parse_form`.
pub(super) fn to_form_fields(one: &AwardScheme) -> Vec<(String, String)> {
    let money = |fen: Option<Fen>| fen.map(|fen| fen.to_string()).unwrap_or_default();
    let share = |share: Option<ThresholdFraction>| share.map(law::format_share).unwrap_or_default();
    let single = one.tiers.first().filter(|tier| tier.to.is_none());
    let plain = [
        ("base", one.base.as_str().to_owned()),
        ("rate", share(single.map(|tier| tier.rate))),
        ("amount", money(one.amount)),
        ("labour", money(one.labour_day)),
        ("least", money(one.min_base)),
        ("cap-project", money(one.cap_project)),
        ("cap-village", money(one.cap_village_year)),
        ("budget", money(one.budget_year)),
        ("own", share(one.min_self_raised)),
        ("came", share(one.min_participation)),
        ("content", share(one.min_satisfaction.map(|least| least.share))),
        ("asked", one.min_satisfaction.map(|least| least.asked.to_string()).unwrap_or_default()),
        ("approval", (if one.township_first { "both" } else { "either" }).to_owned()),
        ("retention", share(one.retention.map(|held| held.share))),
        ("months", one.retention.map(|held| held.months.to_string()).unwrap_or_default()),
    ];
    let mut pairs: Vec<(String, String)> = plain.map(|(name, value)| (name.to_owned(), value)).into();
    for (n, tier) in (1..).zip(&one.tiers).filter(|_| single.is_none()) {
        pairs.extend(tier_field_names(n).into_iter().zip([money(tier.to), law::format_share(tier.rate)]));
    }
    pairs.extend(one.combines_with.iter().map(|document| (combine_scheme_checkbox_name(document), "1".to_owned())));
    pairs.extend(one.requires.iter().map(|need| (requirement_field_name(*need), "1".to_owned())));
    pairs.extend(
        one.instalments.iter().map(|part| (instalment_field_name(part.trigger), law::format_share(part.share))),
    );
    pairs
}

/// Parses the scheme. The result is valid only if `form` has no validation errors afterwards.
pub(super) fn parse_form(
    form: &mut FormState,
    w: &Locale,
    document: &str,
    rules: &Rules,
) -> Option<EditableRuleSetting> {
    let base = form.parse_enum::<AwardCalculationBase>("base", w)?;
    let fixed = base.has_amount();
    let scheme = AwardScheme {
        base,
        amount: parse_money(form, w, "amount"),
        labour_day: parse_money(form, w, "labour"),
        tiers: parse_award_rate_tiers(form, w),
        min_base: parse_money(form, w, "least"),
        cap_project: parse_money(form, w, "cap-project"),
        cap_village_year: parse_money(form, w, "cap-village"),
        budget_year: parse_money(form, w, "budget"),
        min_self_raised: parse_share(form, w, "own"),
        min_participation: parse_share(form, w, "came"),
        min_satisfaction: parse_share_and_number(form, w, "content", "asked", 10_000)
            .map(|(share, asked)| SatisfactionThreshold { share, asked: asked.into() }),
        requires: AwardRequirement::ALL
            .iter()
            .copied()
            .filter(|one| form.has_value(&requirement_field_name(*one), "1"))
            .collect(),
        township_first: !form.has_value("approval", "either"),
        instalments: InstalmentPaymentTrigger::ALL
            .iter()
            .filter_map(|one| {
                Some(AwardInstalment { trigger: *one, share: parse_share(form, w, &instalment_field_name(*one))? })
            })
            .collect(),
        retention: parse_share_and_number(form, w, "retention", "months", 120)
            .map(|(share, months)| AwardRetention { share, months }),
        combines_with: list_combinable_scheme_checkboxes(rules)
            .into_iter()
            .filter(|(name, _)| form.has_value(name, "1"))
            .map(|(_, one)| one)
            .collect(),
        document: document.to_owned(),
    };
    match (fixed, scheme.amount) {
        (true, None) => add_field_error_if_none(form, w, "amount", "field-empty"),
        (false, Some(_)) => add_field_error_if_none(form, w, "amount", "overlay-amount-unused"),
        (false, None) if scheme.tiers.is_empty() => add_field_error_if_none(form, w, "rate", "field-empty"),
        _ => {}
    }
    if scheme.combines_with.len() > civic::rules::award::COMBINABLE_SCHEMES_MAX {
        add_field_error_if_none(form, w, "scheme", "award-form-combines-many");
    }
    if !scheme.do_shares_sum_to_whole_award() {
        add_field_error_if_none(
            form,
            w,
            &instalment_field_name(InstalmentPaymentTrigger::Acceptance),
            "overlay-not-whole",
        );
    }
    Some(EditableRuleSetting::Award(Box::new(scheme)))
}

/// Parses the single rate or the filled-in tiers. Each tier begins where the previous tier ends.
fn parse_award_rate_tiers(form: &mut FormState, w: &Locale) -> Vec<AwardRateTier> {
    let mut tiers: Vec<AwardRateTier> = parse_rate(form, w, "rate")
        .map(|rate| AwardRateTier { from: Fen::default(), to: None, rate })
        .into_iter()
        .collect();
    for [to_field, rate_field] in (1..=TIERS_OR_INSTALMENTS_MAX).map(tier_field_names) {
        let from = tiers.last().map_or(Some(Fen::default()), |below| below.to);
        match (from, parse_money(form, w, &to_field), parse_rate(form, w, &rate_field)) {
            (_, None, None) => {}
            (_, Some(_), None) => add_field_error_if_none(form, w, &rate_field, "field-empty"),
            (None, ..) => add_field_error_if_none(form, w, &rate_field, "overlay-tier-open"),
            (Some(from), Some(to), _) if to <= from => {
                add_field_error_if_none(form, w, &to_field, "overlay-tier-order")
            }
            (Some(from), to, Some(rate)) => tiers.push(AwardRateTier { from, to, rate }),
        }
    }
    tiers
}

/// Parses a share and a number up to `max`. Both or neither must be filled in.
fn parse_share_and_number(
    form: &mut FormState,
    w: &Locale,
    first: &str,
    second: &str,
    max: u16,
) -> Option<(ThresholdFraction, u16)> {
    let (part, n) = (parse_share(form, w, first), parse_number(form, w, second, max));
    if part.is_some() != n.is_some() {
        add_field_error_if_none(form, w, if part.is_none() { first } else { second }, "field-empty");
    }
    part.zip(n)
}

fn parse_money(form: &mut FormState, w: &Locale, name: &str) -> Option<Fen> {
    parse_optional_field(form, name, w.t("overlay-money"), |typed| {
        Fen::parse_yuan(typed).filter(|fen| fen.as_i64() > 0)
    })
}

fn parse_share(form: &mut FormState, w: &Locale, name: &str) -> Option<ThresholdFraction> {
    parse_optional_field(form, name, w.t("overlay-share"), law::parse_share)
}

fn parse_rate(form: &mut FormState, w: &Locale, name: &str) -> Option<ThresholdFraction> {
    parse_optional_field(form, name, w.t("award-form-rate"), law::parse_rate)
}

/// Adds a validation error to a field unless it already has one.
fn add_field_error_if_none(form: &mut FormState, w: &Locale, name: &str, key: &str) {
    if form.error_for(name).is_none() {
        form.add_error(name, w.t(key));
    }
}

//! Form fields of the spending rule for bills: signing order, cash limit, and one section for each approval band.

use super::{FormFieldSpec, FormSection, parse_number, parse_optional_field};
use app::Locale;
use civic::money::Fen;
use civic::rules::overlay::EditableRuleSetting;
use civic::rules::spending::{
    APPROVAL_BRACKETS_MAX, ApprovalAmountBracket, BillSigningOrder, DEFAULT_BILL_SUMMING_WINDOW_DAYS, ReviewingBody,
    SpendingRule,
};
use civic::token::StrEnum;
use web::FormState;

fn spending_band_field_name(band: usize, part: &str) -> String {
    format!("band-{band}-{part}")
}

pub(super) fn build_sections(w: &Locale) -> Vec<FormSection> {
    let orders = BillSigningOrder::ALL.iter().map(|one| (one.as_str().to_owned(), w.enum_label(*one))).collect();
    let general = vec![
        FormFieldSpec { options: orders, ..FormFieldSpec::new("order", w.t("overlay-order")) },
        FormFieldSpec { hint: w.t("overlay-transfer-hint"), ..FormFieldSpec::new("transfer", w.t("overlay-transfer")) },
        FormFieldSpec {
            hint: w.t1("overlay-together-hint", "n", DEFAULT_BILL_SUMMING_WINDOW_DAYS),
            ..FormFieldSpec::new("together", w.t("overlay-together"))
        },
        FormFieldSpec { hint: w.t("overlay-transfer-hint"), ..FormFieldSpec::new("reserve", w.t("overlay-reserve")) },
    ];
    let band = |n: usize| FormSection {
        title: w.t1("overlay-band", "n", n),
        hint: w.t(if n == 1 { "overlay-band-first" } else { "overlay-band-hint" }),
        inputs: (n > 1)
            .then(|| FormFieldSpec::new(&spending_band_field_name(n, "from"), w.t("overlay-band-from")))
            .into_iter()
            .collect(),
        boxes: ReviewingBody::ALL
            .iter()
            .map(|body| (spending_band_field_name(n, body.as_str()), w.enum_label(*body)))
            .chain([(spending_band_field_name(n, "resolution"), w.t("overlay-band-resolution"))])
            .collect(),
        rare: n > 2,
    };
    [FormSection::new(w, "overlay-signing", "overlay-signing-hint", general)]
        .into_iter()
        .chain((1..=APPROVAL_BRACKETS_MAX).map(band))
        .collect()
}

/// Converts the rule to form fields; the inverse of `parse_form`.
pub(super) fn to_form_fields(rule: &SpendingRule) -> Vec<(String, String)> {
    let mut fields = vec![
        ("order".to_owned(), rule.order.as_str().to_owned()),
        ("together".to_owned(), rule.together_days.to_string()),
    ];
    fields.extend(rule.reserve_percent.map(|n| ("reserve".to_owned(), n.to_string())));
    fields.extend(rule.transfer_from.map(|sum| ("transfer".to_owned(), sum.to_string())));
    for (n, band) in (1..).zip(&rule.bands) {
        fields.push((spending_band_field_name(n, "from"), band.from.to_string()));
        let ticked = band.bodies.iter().map(|body| body.as_str()).chain(band.resolution.then_some("resolution"));
        fields.extend(ticked.map(|part| (spending_band_field_name(n, part), "1".to_owned())));
    }
    fields
}

/// Parses the spending rule. Validation errors are stored in `form`.
pub(super) fn parse_form(form: &mut FormState, w: &Locale) -> Option<EditableRuleSetting> {
    let money = |form: &mut FormState, name: &str| {
        parse_optional_field(form, name, w.t("overlay-money"), |typed| {
            Fen::parse_yuan(typed).filter(|sum| *sum > Fen::default())
        })
    };
    let order = form.parse_enum::<BillSigningOrder>("order", w);
    let transfer_from = money(form, "transfer");
    let together_days = parse_number(form, w, "together", 366).unwrap_or(DEFAULT_BILL_SUMMING_WINDOW_DAYS);
    let reserve_percent = parse_number(form, w, "reserve", 100);
    let mut bands: Vec<ApprovalAmountBracket> = Vec::new();
    for n in 1..=APPROVAL_BRACKETS_MAX {
        let field = spending_band_field_name(n, "from");
        let bodies: Vec<ReviewingBody> = ReviewingBody::ALL
            .iter()
            .copied()
            .filter(|body| form.has_value(&spending_band_field_name(n, body.as_str()), "1"))
            .collect();
        let resolution = form.has_value(&spending_band_field_name(n, "resolution"), "1");
        let from = if n == 1 { Some(Fen::default()) } else { money(form, &field) };
        match (from, bands.last().map(|below| below.from)) {
            (Some(from), Some(below)) if from <= below => {
                form.add_error(&field, w.t1("overlay-band-low", "money", w.format_money(&below)))
            }
            (Some(from), _) => bands.push(ApprovalAmountBracket { from, bodies, resolution }),
            (None, _) if (resolution || !bodies.is_empty()) && form.error_for(&field).is_none() => {
                form.add_error(&field, w.t("overlay-money"))
            }
            (None, _) => {}
        }
    }
    Some(EditableRuleSetting::Spending(Box::new(SpendingRule {
        order: order?,
        bands,
        transfer_from,
        together_days,
        reserve_percent,
    })))
}

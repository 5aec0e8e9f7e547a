//! The form fields that say when an association counts as really working (有效覆盖).

use super::{FormFieldSpec, FormSection};
use app::Locale;
use civic::rules::ActiveAssociationCriteria;
use civic::rules::overlay::EditableRuleSetting;
use web::FormState;

/// Each field with its smallest and largest value.
const FIELDS: [(&str, u32, u32); 3] = [("months", 1, 24), ("activities", 1, 366), ("handled", 0, 366)];

pub(super) fn build_sections(w: &Locale) -> Vec<FormSection> {
    let inputs = FIELDS.map(|(name, ..)| FormFieldSpec::new(name, w.t(&format!("overlay-coverage-{name}"))));
    vec![FormSection::new(w, "rule-kind-effective_coverage", "overlay-coverage-hint", inputs.into())]
}

pub(super) fn to_form_fields(rule: ActiveAssociationCriteria) -> Vec<(String, String)> {
    FIELDS
        .iter()
        .zip([rule.months, rule.activities, rule.handled])
        .map(|((name, ..), n)| ((*name).to_owned(), n.to_string()))
        .collect()
}

pub(super) fn parse_form(form: &mut FormState, w: &Locale) -> Option<EditableRuleSetting> {
    let [months, activities, handled] = FIELDS.map(|(name, least, most)| {
        let n = form.parse_count(name, most, w)?;
        if n < least {
            form.add_error(name, w.t("overlay-coverage-zero"));
        }
        u16::try_from(n).ok()
    });
    let rule = ActiveAssociationCriteria { months: months?, activities: activities?, handled: handled? };
    if rule.handled > rule.activities {
        form.add_error("handled", w.t("overlay-coverage-more"));
    }
    form.is_valid().then_some(EditableRuleSetting::Coverage(rule))
}

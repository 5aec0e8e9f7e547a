//! This module parses the form field that selects the responsible office or the committee.

use crate::FormState;
use app::Locale;
use civic::people::organisation::Organisation;

/// The value of the form field `office` that selects the committee.
pub const COMMITTEE_OFFICE_FORM_VALUE: &str = "committee";

/// Parses the form field `office`: returns the selected office, or `None` for the committee. Any other value adds an
/// error to the field.
pub fn parse_office_field<'o>(
    form: &mut FormState,
    offices: &'o [Organisation],
    w: &Locale,
) -> Option<&'o Organisation> {
    let office = offices.iter().find(|one| form.value("office") == one.id.to_string());
    if office.is_none() && form.value("office") != COMMITTEE_OFFICE_FORM_VALUE {
        form.add_error("office", w.t("field-choose"));
    }
    office
}

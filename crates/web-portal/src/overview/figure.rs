//! A measure's name, number and unit on a board, and the address of its list.

use crate::lifecycle::matter::find_state_filter_of_measure;
use app::Locale;
use app::export::IntoCell;
use civic::build::workday::Workdays;
use civic::money::Fen;
use civic::overview::Period;
use civic::people::place::Place;
use civic::programme::measure::{Measure, Unit};
use civic::small_counts::{PublishedCountKind, publishable_group_size};
use civic::token::StrEnum;
use paper::sheet::SheetCell;

/// A board calls some measures by a shorter name than a report does.
pub(super) fn name_measure(measure: Measure, w: &Locale) -> String {
    w.try_translate(&format!("board-label-{}", measure.as_str())).unwrap_or_else(|| w.enum_label(measure))
}

pub(super) fn name_unit(measure: Measure, w: &Locale) -> String {
    w.try_translate(&format!("board-unit-{}", measure.as_str())).unwrap_or_default().trim().to_owned()
}

/// Formats the number without its unit, such as 4,180.5.
pub(super) fn format_value(measure: Measure, n: i64) -> String {
    let mut text = match measure.unit() {
        Unit::Fen => return Fen::new(n).to_string(),
        Unit::Count => n.to_string(),
        Unit::QuarterDays => Workdays::from_quarter_days(n).to_string(),
    };

    let whole_digits = text.find('.').unwrap_or(text.len());
    for at in (1..whole_digits).rev().skip(2).step_by(3) {
        text.insert(at, ',');
    }
    text
}

/// A number, so that a spreadsheet can sum it.
pub(super) fn to_sheet_cell(measure: Measure, n: i64) -> SheetCell {
    match measure.unit() {
        Unit::Fen => Fen::new(n).into_cell(),
        Unit::QuarterDays => Workdays::from_quarter_days(n).into_cell(),
        Unit::Count => n.into_cell(),
    }
}

/// What the public reads instead of a small number of private needs.
pub(super) fn describe_if_small(n: i64, w: &Locale) -> Option<String> {
    publishable_group_size(n).is_none().then(|| w.t1("overview-few", "n", PublishedCountKind::Group.min_group_size()))
}

/// The address of a measure's list, if that is not the general one.
pub(super) fn find_own_list_href(measure: Measure, place: &Place, period: Period) -> Option<String> {
    let gallery =
        |outcome| format!("/p/{}/results?from={}&until={}&outcome={outcome}", place.code, period.from, period.until);
    match measure {
        Measure::Results => Some(gallery("done")),
        Measure::Failures => Some(gallery("failed")),
        _ => find_state_filter_of_measure(measure).map(|state| format!("/p/{}/matters?state={state}", place.code)),
    }
}

pub(super) fn format_list_href(measure: Measure, place: &Place, period: Period) -> String {
    find_own_list_href(measure, place, period).unwrap_or_else(|| {
        let path = format!("/p/{}/figures/{}", place.code, measure.as_str());
        if measure.is_month_end_snapshot() {
            path
        } else {
            format!("{path}?from={}&until={}", period.from, period.until)
        }
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn thousands_are_set_apart_before_the_fraction_only() {
        let counts = [0, 999, 1000, 123_456, 1_234_567].map(|n| format_value(Measure::Talks, n));
        assert_eq!(counts, ["0", "999", "1,000", "123,456", "1,234,567"]);
        assert_eq!(format_value(Measure::GivenLabour, 16_721), "4,180.25");
    }
}

//! The board's part on what waits. It goes by kind, and never by place (AF7).

use super::BoardPlace;
use super::figure::{describe_if_small, format_list_href, format_value, name_measure, name_unit};
use askama::Template;
use civic::overview::{DELAY_MEASURES, LATE_RECORD_MEASURES, Period};
use civic::programme::measure::Measure;
use store::overview::MonthlyTotals;
use web::RequestContext;

struct DelayRow {
    href: String,
    /// `None` if the link opens only the definition.
    listed: Option<i64>,
    label: String,
    note: String,
    /// Empty for a number that is too small to show.
    value: String,
    unit: String,
    is_late: bool,
}

#[derive(Template)]
#[template(path = "overview/delays.html")]
pub(super) struct DelayList {
    rows: Vec<DelayRow>,
}

fn build_row(ctx: &RequestContext, place: &BoardPlace, measure: Measure, totals: &MonthlyTotals) -> Option<DelayRow> {
    let w = ctx.locale();
    let today = ctx.today;
    let count = Some(totals.count_in_month(today, measure)).filter(|count| *count > 0)?;

    let first_due = totals.find_first_due(today, measure);
    let note = match first_due {
        Some(due) if due < today => w.t1("board-longest-delay", "n", due.days_until(today)),
        Some(due) => w.t1("board-first-due", "day", w.format_day(&due, &today)),
        None => String::new(),
    };
    let row = DelayRow {
        href: format_list_href(measure, &place.own, Period::of_running_year(today)),
        listed: Some(count),
        label: name_measure(measure, &w),
        note,
        value: format_value(measure, count),
        unit: name_unit(measure, &w),
        is_late: measure == Measure::LatePromises || first_due.is_some_and(|due| due < today),
    };
    if !measure.is_private() || place.is_workplace(ctx) {
        return Some(row);
    }

    // The longest delay would date one private need.
    let public_row = DelayRow { listed: None, note: w.t("board-private-note"), ..row };
    Some(match describe_if_small(count, &w) {
        Some(words) => DelayRow { value: String::new(), unit: words, ..public_row },
        None => public_row,
    })
}

impl DelayList {
    /// `None` if nothing waits.
    pub(super) fn new(ctx: &RequestContext, place: &BoardPlace, totals: &MonthlyTotals) -> Option<Self> {
        let measures = LATE_RECORD_MEASURES.into_iter().chain(DELAY_MEASURES);
        let rows: Vec<_> = measures.filter_map(|measure| build_row(ctx, place, measure, totals)).collect();
        (!rows.is_empty()).then_some(Self { rows })
    }
}

//! The fields that all export forms share: the period, the price of a day of labour, and the kind of file.

use civic::cash::day_price::WorkdayPrice;
use civic::cash::period::Period;
use web::{FormState, RequestContext};

/// Defaults the period to the current year, unless it was submitted.
pub(crate) fn with_default_period(ctx: &RequestContext, mut form: FormState) -> FormState {
    let year = Period::year_to_date(ctx.today);
    for (name, day) in [("from", year.from), ("until", year.until)] {
        if form.all_values(name).next().is_none() {
            form.push_value(name, &day.to_string());
        }
    }
    form
}

/// Parses the form's period; `None` if a field is invalid.
pub(crate) fn parse_period(ctx: &RequestContext, form: &mut FormState) -> Option<Period> {
    let w = ctx.locale();
    let (from, until) = (form.parse_day("from", &w), form.parse_day("until", &w));
    Period::new(from?, until?).map_err(|no| form.add_refusal_error(&no, "until", &w, &ctx.today)).ok()
}

/// Parses the form's optional price of a day of labour. An invalid price leaves an error in `form`.
pub(super) fn parse_workday_price(ctx: &RequestContext, form: &mut FormState) -> Option<WorkdayPrice> {
    let typed = WorkdayPrice::parse_optional(form.value("price"), form.value("document"));
    typed.map_err(|no| form.add_refusal_error(&no, "price", &ctx.locale(), &ctx.today)).ok().flatten()
}

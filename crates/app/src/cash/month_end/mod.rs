//! This module holds the public statement (sheet) of a cash book's closed month, its URL, and the disclosure text built
//! from it.

pub mod agency;
pub mod disclosure;
pub mod sheet;

use civic::id::MonthEndId;

/// URL of a closed month's public statement.
pub fn monthly_statement_url(id: MonthEndId) -> String {
    format!("/month-ends/{id}/sheet")
}

/// What the township or the county found about a doubt or a difference.
pub fn describe_review(end: &accounting::month_end::MonthEnd, w: &crate::Locale) -> Option<String> {
    let one = end.review.as_ref()?;
    Some(w.t3(
        "month-reviewed",
        "post",
        w.enum_label(one.role),
        "day",
        w.format_full_day(&one.on),
        "finding",
        &one.finding,
    ))
}

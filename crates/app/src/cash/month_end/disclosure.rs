//! This module builds the financial section of a village's public report (disclosure) from the closed and checked
//! months of its cash books.

use super::sheet::MonthlyStatementData;
use crate::cash::month_end::sheet;
use crate::cash::names::month_name;
use crate::{Locale, Result};
use accounting::month_end::MonthEnd;

use store::Tx;
use store::cash::month_end;

/// Maximum number of statement lines loaded per month; more than fit on the notice board.
const STATEMENT_LINES_PER_MONTH_MAX: u32 = 200;

/// The disclosure text for one month of one cash book.
pub(crate) struct MonthDisclosureText {
    /// The short summary sentences, meant to be read aloud.
    pub(crate) plain: Vec<String>,
    pub(crate) name: String,
    /// The detail lines: balances, totals, what the money is earmarked for and the result of the check, then each item
    /// and each correction.
    pub(crate) lines: Vec<String>,
    /// The public numbers of the matters that have money in the cash book.
    pub(crate) matters: Vec<String>,
}

fn build_month_disclosure_text(w: &Locale, sheet: &MonthlyStatementData, matters: Vec<String>) -> MonthDisclosureText {
    let (totals, body) = (sheet.totals, w.enum_label(sheet.loaded.book.body));
    let month = month_name(w, sheet.end.month);
    let sums = w.t2("month-sums", "came", w.format_money(&totals.came), "went", w.format_money(&totals.went));
    let balances =
        w.t2("month-balances", "opening", w.format_money(&totals.opening), "closing", w.format_money(&totals.closing));
    let name = w.t2("month-sheet-of", "month", month, "body", body);
    let items = sheet.lines.iter().map(|line| {
        let (title, purse) = sheet.line_title_and_fund_name(w, line);
        w.t3("month-disclosed-line", "title", title, "purse", purse, "amount", sheet::format_line_amount(w, line))
    });
    let corrections = sheet.corrections.iter().map(|one| sheet.describe_correction(w, one).0);
    let kept_for = format!("{} {}", w.t("month-kept-for"), sheet.describe_fund_balances(w));
    MonthDisclosureText {
        plain: vec![
            w.t1("disclosure-says", "title", &name),
            sums.clone(),
            w.t1("month-says-left", "money", w.format_money(&totals.closing)),
        ],
        name,
        lines: [balances, sums, kept_for, sheet.describe_verdict(w)]
            .into_iter()
            .chain(items)
            .chain(corrections)
            .chain(sheet.next.map(|_| w.t("month-more-lines")))
            .collect(),
        matters,
    }
}

/// Builds the disclosure text of each checked month.
pub(crate) fn load_month_disclosure_texts(
    tx: &mut Tx<'_>,
    w: &Locale,
    months: &[MonthEnd],
) -> Result<Vec<MonthDisclosureText>> {
    let mut parts = Vec::new();
    for end in months {
        let sheet = sheet::load_monthly_statement(tx, end.id, 0, STATEMENT_LINES_PER_MONTH_MAX)?;
        parts.push(build_month_disclosure_text(w, &sheet, month_end::sheet::list_matter_numbers(tx, end.cashbook)?));
    }
    Ok(parts)
}

//! Builds the links from a village's public disclosure to the monthly cash statements that it covers.

use app::cash::month_end::monthly_statement_url;
use app::cash::names::month_name;
use app::{Locale, Result};
use civic::programme::disclosure::Disclosure;
use store::Tx;
use store::cash::month_end::disclosure::load_months_in_disclosure;

/// Lists the links from a village's disclosure to the monthly cash statements that it covers.
pub fn list_monthly_sheet_links(tx: &mut Tx<'_>, w: &Locale, one: &Disclosure) -> Result<Vec<(String, String)>> {
    let mut links = Vec::new();
    for end in load_months_in_disclosure(tx, one)?.checked {
        let body = w.enum_label(tx.get(end.cashbook)?.body);
        links.push((
            monthly_statement_url(end.id),
            w.t2("month-sheet-of", "month", month_name(w, end.month), "body", body),
        ));
    }
    Ok(links)
}

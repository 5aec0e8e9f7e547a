//! This module builds the titles, labels and list items of bills, and the URL of the form for a new bill.

use crate::{ListItemLinkView, RequestContext};
use app::Locale;
use app::cash::bill::{bill_filter_query_string, bill_list_url};
use civic::cash::bill::{Bill, BillState};
use civic::id::{CashbookId, PlaceId};
use civic::people::standing::Action;
use store::cash::bill::BillChargeTarget;

/// Formats a bill's title from its purpose and amount.
pub fn format_title(w: &Locale, bill: &Bill) -> String {
    w.join_list(&[
        &bill.says.purpose,
        &w.format_money(&bill.paid.as_ref().filter(|_| !bill.is_payout()).map_or(bill.says.amount, |paid| paid.amount)),
    ])
}

/// The payee's display name. Only staff see the name of a private payee.
pub fn payee_label(w: &Locale, bill: &Bill, staff: bool) -> String {
    if staff || !bill.says.personal { bill.says.payee.clone() } else { w.t("bill-a-person") }
}

/// The bill's state, or the signature that it awaits.
pub fn state_label(w: &Locale, bill: &Bill) -> String {
    match (bill.state, bill.next_signer_role()) {
        (BillState::Paid, Some(_)) => w.t("bill-paid-unchecked"),
        (_, Some(role)) => w.t1("bill-waits-for", "role", w.enum_label(role)),
        (state, None) => w.enum_label(state),
    }
}

/// Builds list items, omitting bills that the current user may not see. `path` is the bills' village and its ancestors.
pub fn build_bill_items(ctx: &RequestContext, path: &[PlaceId], bills: &[Bill]) -> Vec<ListItemLinkView> {
    let (w, staff) = (ctx.locale(), ctx.is_allowed(Action::ReadBill, path));
    let item = |bill: &Bill| ListItemLinkView {
        href: app::cash::bill::bill_url(bill.id),
        name: format_title(&w, bill),
        text: w.join_list(&[
            &w.t1("bill-number", "n", bill.number),
            &w.format_day(&bill.says.dated, &ctx.today),
            &payee_label(&w, bill, staff),
            &state_label(&w, bill),
            &if bill.is_paid_before_approval() { w.t("bill-approved-late") } else { String::new() },
        ]),
    };
    bills.iter().filter(|bill| staff || bill.is_public()).map(item).collect()
}

pub fn new_bill_url(book: CashbookId, about: BillChargeTarget) -> String {
    format!("{}/new{}", bill_list_url(book), bill_filter_query_string(about))
}

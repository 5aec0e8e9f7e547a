//! This module builds the titles, labels and list items of bills, and the URL of the form for a new bill.

use crate::pattern::TagKind;
use crate::{FormState, ListItemLinkView, RequestContext};
use app::cash::bill::{bill_filter_query_string, bill_list_url};
use app::{App, Lang, Locale, Result};
use civic::cash::bill::{Bill, BillForm, BillState};
use civic::cash::movement::CashCategory;
use civic::id::{CashbookId, Id, PlaceId};
use civic::money::Fen;
use civic::people::standing::Action;
use civic::time::Day;
use civic::token::StrEnum;
use store::UnitOfWork;
use store::cash::bill::BillChargeTarget;
use store::messages::TextMessage;

/// Formats a bill's title from its purpose and amount.
pub fn format_title(w: &Locale, bill: &Bill) -> String {
    w.join_list(&[&bill.says.purpose, &w.format_money(&find_shown_amount(bill))])
}

/// Returns the paid amount. For a payout or an unpaid bill, returns the requested amount.
pub fn find_shown_amount(bill: &Bill) -> Fen {
    bill.paid.as_ref().filter(|_| !bill.is_payout()).map_or(bill.says.amount, |paid| paid.amount)
}

pub fn choose_tag_kind(bill: &Bill) -> TagKind {
    match bill.state {
        BillState::Returned | BillState::SentBack => TagKind::Late,
        BillState::Withdrawn => TagKind::Idle,
        BillState::Signing | BillState::Approved => TagKind::Open,
        _ => TagKind::open_if(!bill.is_copied() && bill.next_signer_role().is_some()),
    }
}

/// The payee's display name. Only staff see the name of a private payee.
pub fn payee_label(w: &Locale, bill: &Bill, staff: bool) -> String {
    match bill.says.public_payee() {
        None if !staff => w.t(if bill.is_copied() { "bill-payee-on-paper" } else { "bill-a-person" }),
        _ => bill.says.payee.clone(),
    }
}

/// The bill's state, or the signature that it awaits.
pub fn state_label(w: &Locale, bill: &Bill) -> String {
    match (bill.state, bill.next_signer_role()) {
        (BillState::Withdrawn, _) if bill.is_copied() => w.t("bill-copied-reversed"),
        _ if bill.is_copied() => w.t("bill-copied"),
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

/// Tells the next signer, and returns the bill's address.
pub fn announce_new_bill(uow: &mut UnitOfWork<'_, '_>, app: &App, bill: &Bill) -> Result<String> {
    notify_staff_of_next_step(uow, app, bill)?;
    Ok(app::cash::bill::bill_url(bill.id))
}

/// Where somebody tells the township, past the village, that her money has not come.
pub fn not_received_href(ancestors: &[civic::people::place::Place]) -> String {
    let code = ancestors.first().map(|place| place.code.to_string()).unwrap_or_default();
    format!("/need?at={code}&door=staff")
}

/// Queues a text message for opted-in staff who can take the bill's next step. It names neither sum nor payee.
pub fn notify_staff_of_next_step(uow: &mut UnitOfWork<'_, '_>, app: &App, bill: &Bill) -> Result<()> {
    for phone in store::cash::bill::claim_phones_to_notify(uow.tx, bill, uow.actor.account, uow.today)? {
        let (place, to) = (uow.get(bill.place)?.name, app.absolute_url_for_tx_county(uow.tx, "/work")?);
        let text = app::message::PENDING_BILL_REMINDER.build_message(&app.locale(Lang::Zh), &phone, [&place, &to]);
        let until = Some(uow.now.plus_millis(2 * 86_400_000));
        store::messages::enqueue(uow.tx, &TextMessage { until, ..text }, uow.now, uow.chance)?;
    }
    Ok(())
}

pub fn read_bill_form(form: &FormState) -> BillForm {
    let text = |name: &str| form.value(name).to_owned();
    BillForm {
        purpose: text("purpose"),
        payee: text("payee"),
        person: text("person"),
        payees: text("payees"),
        amount: text("amount"),
        whole: text("whole"),
        day: Day::parse(form.value("day")),
        receipt: text("receipt"),
        purse: Id::parse(form.value("purse")),
        item: CashCategory::parse(form.value("item")),
        line: text("line"),
        witness: text("witness"),
        late: form.has_value("late", "1"),
        another: form.has_value("another", "1"),
    }
}

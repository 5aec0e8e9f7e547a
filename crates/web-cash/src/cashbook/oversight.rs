//! What others check of a book: its gap to the bank, its cash limit, and the cash that was drawn.

use super::page::load_book_page;
use app::cash::names::{cashbook_href, month_name};
use app::{Error, Locale, OrRefuse, Result};
use axum::extract::Path;
use axum::response::Response;
use civic::cash::cashbook::Cashbook;
use civic::cash::{CashRefusal, Month};
use civic::money::Fen;
use civic::people::standing::Action;
use civic::record::AuditVerb;
use civic::time::Day;
use store::cash::month_end::status::ReconciliationStatus;
use web::parts::cashbook::load_authorised_cashbook;
use web::{FormState, RequestContext, idempotent_write};

/// Says how far the book is closed, what the bank had then, and what did not add up.
pub(super) fn describe_status(book: &Cashbook, status: &ReconciliationStatus, w: &Locale, today: Day) -> String {
    let open = Month::from_day(book.first_open_day());
    let unclosed = (open.last_day() < today).then(|| {
        if status.open_gap == Fen::default() {
            w.t1("cash-month-open", "month", month_name(w, open))
        } else {
            w.t2("cash-month-open-gap", "month", month_name(w, open), "money", w.format_money(&status.open_gap))
        }
    });
    let Some(month) = book.closed else {
        return w.join_list(&[&w.t("cash-never-closed"), &unclosed.unwrap_or_default()]);
    };
    let gap =
        |since: Day| w.t2("cash-gap", "money", w.format_money(&status.gap), "days", i64::from(since.days_until(today)));
    let parts = [
        Some(w.t1("cash-closed-through", "month", month_name(w, month))),
        status.bank.map(|sum| w.t1("cash-bank-had", "money", w.format_money(&sum))),
        Some(status.gap_since.map_or_else(|| w.t("cash-no-gap"), gap)),
        (status.doubts > 0).then(|| w.t1("cash-doubts", "n", status.doubts)),
        unclosed,
    ];
    w.join_list(&parts.iter().flatten().map(String::as_str).collect::<Vec<_>>())
}

async fn change_book(
    ctx: &RequestContext,
    id: &str,
    form: FormState,
    verb: AuditVerb,
    change: fn(&mut store::Tx<'_>, Cashbook, &FormState) -> Result<Cashbook>,
) -> Result<Response> {
    let (loaded, role) = load_authorised_cashbook(ctx, id).await?;
    // Somebody with two posts is not their own second person.
    if ctx.is_allowed(Action::KeepCash, &loaded.place_and_ancestor_ids()) {
        return Err(Error::Forbidden);
    }
    let (id, typed) = (loaded.book.id, form.clone());
    let written = idempotent_write(ctx, role, &form, move |uow| {
        let old = uow.get(id)?;
        let changed = change(uow.tx, old, &typed)?;
        uow.update(&changed, verb)?;
        Ok(cashbook_href(id))
    })
    .await;
    form.respond_or_redisplay_form(written, "amount", ctx, |form| {
        load_book_page(ctx, &loaded, Month::from_day(ctx.today), form)
    })
    .await
}

pub(super) async fn confirm_as_second_person(
    ctx: RequestContext,
    Path(id): Path<String>,
    form: FormState,
) -> Result<Response> {
    change_book(&ctx, &id, form, AuditVerb::Confirm, |tx, book, form| {
        if let Ok(last) = form.value("through").parse() {
            return store::cash::unchecked::confirm_through(tx, book, last)?
                .ok_or_else(|| Error::invalid("sharing-changed", None));
        }
        let is_same = book.drawn.is_some_and(|(sum, _)| form.has_value("drawn", &sum.to_string()));
        if is_same { Ok(Cashbook { drawn: None, ..book }) } else { Err(Error::invalid("cash-drawn-changed", None)) }
    })
    .await
}

pub(super) async fn set_cash_limit(ctx: RequestContext, Path(id): Path<String>, form: FormState) -> Result<Response> {
    change_book(&ctx, &id, form, AuditVerb::Change, |_, book, form| {
        Ok(Cashbook {
            cash_limit: Some(Fen::parse_yuan(form.value("amount")).ok_or(CashRefusal::Amount).refuse()?),
            ..book
        })
    })
    .await
}

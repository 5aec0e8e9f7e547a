//! What others check of a book: its gap to the bank, its cash, where its bills are signed, and its end.

use super::page::load_book_page;
use app::cash::load::CashbookWithPlace;
use app::cash::names::{cashbook_href, month_name};
use app::{Error, Locale, OrRefuse, Result};
use axum::extract::Path;
use axum::response::Response;
use civic::cash::cashbook::{Cashbook, SigningWay};
use civic::cash::{CashRefusal, Month};
use civic::money::Fen;
use civic::people::standing::Action;
use civic::record::AuditVerb;
use civic::time::Day;
use civic::token::StrEnum;
use store::UnitOfWork;
use store::cash::month_end::status::ReconciliationStatus;
use store::cash::{balance, cashbook};
use web::parts::cashbook::load_authorised_cashbook;
use web::{FormState, RequestContext, idempotent_write};

/// Says how far the book is closed, what the bank had then, and what did not add up.
pub(super) fn describe_status(book: &Cashbook, status: &ReconciliationStatus, w: &Locale, today: Day) -> String {
    let open = Month::from_day(book.first_open_day());
    if let Some(day) = book.ended_on {
        return w.t1("cash-ended-on", "day", w.format_full_day(&day));
    }

    let unclosed = (open.last_day() < today).then(|| {
        if status.open_gap == Fen::default() {
            w.t1("cash-month-open", "month", month_name(w, open))
        } else {
            w.t2("cash-month-open-gap", "month", month_name(w, open), "money", w.format_money(&status.open_gap))
        }
    });
    if book.signing_in(book.closed.unwrap_or(open)) == SigningWay::Paper {
        let copied = book.closed.map(|month| w.t1("cash-copied-through", "month", month_name(w, month)));
        let doubts = (status.doubts > 0).then(|| w.t1("cash-doubts", "n", status.doubts));
        let parts = [Some(w.t("cash-on-paper")), copied, doubts, unclosed];

        return w.join_list(&parts.iter().flatten().map(String::as_str).collect::<Vec<_>>());
    }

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
    write_to_book(ctx, id, form, move |uow, book, form| {
        let changed = change(uow.tx, book, form)?;
        Ok(uow.update(&changed, verb).map(drop)?)
    })
    .await
}

async fn write_to_book(
    ctx: &RequestContext,
    id: &str,
    form: FormState,
    write: impl Fn(&mut UnitOfWork<'_, '_>, Cashbook, &FormState) -> Result<()> + Send + 'static,
) -> Result<Response> {
    let (loaded, role) = load_authorised_cashbook(ctx, id).await?;
    let (id, typed) = (loaded.book.id, form.clone());
    let written = idempotent_write(ctx, role, &form, move |uow| {
        let old = uow.get(id)?;
        write(uow, old, &typed)?;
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

pub(super) async fn change_signing(ctx: RequestContext, Path(id): Path<String>, form: FormState) -> Result<Response> {
    write_to_book(&ctx, &id, form, |uow, book, form| {
        let way = SigningWay::parse(form.value("way")).ok_or(CashRefusal::Choose { field: "way" }).refuse()?;
        Ok(uow.update(&book.change_signing(way, uow.today).refuse()?, AuditVerb::Change).map(drop)?)
    })
    .await
}

pub(super) async fn end_or_resume(ctx: RequestContext, Path(id): Path<String>, form: FormState) -> Result<Response> {
    write_to_book(&ctx, &id, form, |uow, book, form| {
        let changed = if form.has_value("step", "resume") {
            Cashbook { ended_on: None, ..book }
        } else {
            let balance = balance::load_current_balances(uow.tx, book.id)?.total();
            book.end(balance, cashbook::is_settled(uow.tx, &book)?, uow.today).refuse()?
        };
        Ok(cashbook::save_with_duties(uow, &changed)?)
    })
    .await
}

/// What the county and the township can change of a book.
pub(super) struct OfficeView {
    /// The way that the county can change to, and its button.
    pub other_way: Option<(&'static str, String)>,
    pub coming_way: Option<String>,
    pub can_end: bool,
    pub can_resume: bool,
}

pub(super) async fn load_office_view(
    ctx: &RequestContext,
    loaded: &CashbookWithPlace,
    balance: Fen,
) -> Result<OfficeView> {
    let w = ctx.locale();
    let book = loaded.book.clone();
    let path = loaded.place_and_ancestor_ids();
    let could = |action| ctx.is_allowed(action, &path);

    let other = SigningWay::ALL.iter().copied().find(|way| *way != book.signing).filter(|way| {
        could(Action::ActivateRules) && book.ended_on.is_none() && book.change_signing(*way, ctx.today).is_ok()
    });
    let coming = book.signing_since.filter(|since| *since > book.first_open_month());
    let mut view = OfficeView {
        other_way: other.map(|way| (way.as_str(), w.t1("signing-change", "way", w.enum_label(way)))),
        coming_way: coming
            .map(|since| w.t2("signing-coming", "month", month_name(&w, since), "way", w.enum_label(book.signing))),
        can_end: false,
        can_resume: could(Action::TakeBill) && book.ended_on.is_some(),
    };

    if could(Action::TakeBill) && book.end(balance, true, ctx.today).is_ok() {
        view.can_end = ctx.read_transaction(move |tx| Ok(cashbook::is_settled(tx, &book)?)).await?;
    }
    Ok(view)
}

//! JSON API for cash books and their movements. A household's levy payment counts in the balances but is never listed.

use super::{
    PAGE_ITEMS_MAX, api_url, innermost_place_id, parse_query_param, read_rows_for_requested_place, render_json_page,
};
use crate::answer::json_response;
use crate::shape::cash::{CashCell, Cashbook, ListedCashbook, Movement, Purse, Till};
use crate::shape::{List, Problem};
use app::cash::load::load_cashbook_with_place;
use app::{Error, Result};
use axum::extract::Path;
use axum::response::Response;
use civic::cash::{Month, cashbook as law, movement as moved};
use civic::id::{CashbookId, MovementId};
use civic::people::standing::{Action, Visibility};
use civic::token::StrEnum;
use store::RowWithExtraColumn;
use store::cash::movement::{self, MovementFilter};
use store::cash::{balance, cashbook, purse, till};
use web::parts::cashbook::load_authorised_cashbook;
use web::{FormState, MenuEntry, RequestContext, Route};

pub(super) fn routes() -> Vec<Route> {
    vec![
        Route::get("/api/v1/cashbooks", Action::ReadPublic, MenuEntry::Record, cashbooks).with_page_caching(),
        Route::get("/api/v1/cashbooks/{id}", Action::ReadPublic, MenuEntry::Record, one_cashbook).with_page_caching(),
        Route::get("/api/v1/cashbooks/{id}/movements", Action::ReadPublic, MenuEntry::Record, movements)
            .with_page_caching(),
        Route::get("/api/v1/movements/{id}", Action::ReadPublic, MenuEntry::Record, one_movement).with_page_caching(),
    ]
}

fn cashbook_to_json(book: &law::Cashbook, village: String) -> ListedCashbook {
    ListedCashbook {
        id: book.id.to_string(),
        village,
        body: book.body.as_str().to_owned(),
        opened_on: book.opened_on.to_string(),
        closed: book.closed.map(|month| month.to_string()),
        href: api_url("cashbooks", book.id),
    }
}

fn cash_movement_to_json(one: moved::Movement) -> Option<Movement> {
    let cell = |cell: moved::AccountFundPair| CashCell { till: cell.till.to_string(), purse: cell.purse.to_string() };
    (!one.is_household_levy_movement()).then(|| Movement {
        id: one.id.to_string(),
        number: one.number,
        day: one.day.to_string(),
        amount_fen: one.amount.as_i64(),
        from: one.from.map(cell),
        to: one.to.map(cell),
        item: one.item.as_str().to_owned(),
        cause: one.cause.kind.as_str().to_owned(),
        words: one.words,
        project: one.project.map(|id| id.to_string()),
        corrects: one.corrects.map(|id| id.to_string()),
        reverses: one.reverses.map(|id| id.to_string()),
        href: api_url("movements", one.id),
    })
}

/// The cash books of a place and of the villages below it.
#[utoipa::path(get, path = "/api/v1/cashbooks", params(
        ("at" = Option<String>, Query, description = "The code of a place; the whole county without it"),
        ("after" = Option<String>, Query, description = "Where the page begins: taken from `next`")),
    responses((status = 200, body = List<ListedCashbook>), (status = 400, body = Problem), (status = 404, body = Problem)))]
pub(crate) async fn cashbooks(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let after = parse_query_param(&asked, "after", CashbookId::parse)?;
    let rows = read_rows_for_requested_place(&ctx, &asked, move |tx, ancestors| {
        Ok(cashbook::list_within_place(tx, innermost_place_id(ancestors)?, after, PAGE_ITEMS_MAX + 1)?)
    })
    .await?;
    let mark = |last: &RowWithExtraColumn<law::Cashbook, String>| last.0.id.to_string();
    render_json_page((&ctx, &asked, &["at"]), rows, mark, |RowWithExtraColumn(book, village)| {
        Some(cashbook_to_json(&book, village))
    })
}

/// One cash book with the balances of its tills and purses.
#[utoipa::path(get, path = "/api/v1/cashbooks/{id}", params(("id" = String, Path, description = "The id of a cash book")),
    responses((status = 200, body = Cashbook), (status = 404, body = Problem)))]
pub(crate) async fn one_cashbook(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (loaded, _) = load_authorised_cashbook(&ctx, &id).await?;
    let id = loaded.book.id;
    let (tills, purses, now) = ctx
        .read_transaction(move |tx| {
            Ok((till::list_by_book(tx, id)?, purse::list_by_book(tx, id)?, balance::load_current_balances(tx, id)?))
        })
        .await?;
    let tills = tills.into_iter().map(|one| Till {
        id: one.id.to_string(),
        kind: one.kind.as_str().to_owned(),
        balance_fen: now.account_balance(one.id).as_i64(),
        name: one.name,
    });
    let purses = purses.into_iter().map(|named| Purse {
        id: named.purse.id.to_string(),
        kind: named.purse.earmark.kind().as_str().to_owned(),
        balance_fen: now.fund_balance(named.purse.id).as_i64(),
        held_fen: now.reserved_amount(named.purse.id).as_i64(),
        title: named.title.map(|title| title.bare),
    });
    json_response(&Cashbook {
        book: cashbook_to_json(
            &loaded.book,
            loaded.ancestors.first().map(|place| place.official_name().to_owned()).unwrap_or_default(),
        ),
        total_fen: now.total().as_i64(),
        tills: tills.collect(),
        purses: purses.collect(),
        movements: format!("{}/movements", api_url("cashbooks", id)),
        months: format!("{}/months", api_url("cashbooks", id)),
        bills: format!("{}/bills", api_url("cashbooks", id)),
    })
}

/// The movements of a cash book in the order of their numbers, without the payments of single households to a levy.
#[utoipa::path(get, path = "/api/v1/cashbooks/{id}/movements", params(
        ("id" = String, Path, description = "The id of a cash book"),
        ("month" = Option<String>, Query, description = "Only this month, as YYYY-MM"),
        ("after" = Option<String>, Query, description = "Where the page begins: taken from `next`")),
    responses((status = 200, body = List<Movement>), (status = 400, body = Problem), (status = 404, body = Problem)))]
pub(crate) async fn movements(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    let id = load_authorised_cashbook(&ctx, &id).await?.0.book.id;
    let scope = parse_query_param(&asked, "month", Month::parse)?.map_or(MovementFilter::Book, MovementFilter::Month);
    let after = parse_query_param(&asked, "after", |text| text.parse::<i64>().ok())?.unwrap_or(0);
    let rows = ctx
        .read_transaction(move |tx| Ok(movement::list_after_number(tx, id, scope, after, PAGE_ITEMS_MAX + 1)?))
        .await?;
    render_json_page(
        (&ctx, &asked, &["month"]),
        rows,
        |last: &moved::Movement| last.number.to_string(),
        cash_movement_to_json,
    )
}

/// One movement.
#[utoipa::path(get, path = "/api/v1/movements/{id}", params(("id" = String, Path, description = "The id of a movement")),
    responses((status = 200, body = Movement), (status = 404, body = Problem)))]
pub(crate) async fn one_movement(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let id = MovementId::parse(&id).ok_or(Error::NotFound)?;
    let (loaded, one) = ctx
        .read_transaction(move |tx| {
            let one = tx.get(id)?;
            Ok((load_cashbook_with_place(tx, one.cashbook)?, one))
        })
        .await?;
    ctx.authorise(&loaded.place_and_ancestor_ids(), Visibility::Public)?;
    json_response(&cash_movement_to_json(one).ok_or(Error::NotFound)?)
}

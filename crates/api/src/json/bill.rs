//! JSON API for approved bills, with the people who signed them.

use super::{PAGE_ITEMS_MAX, api_url, parse_query_param, render_json_page};
use crate::answer::json_response;
use crate::shape::bill::{Bill, BillSignature};
use crate::shape::{List, Problem};
use app::{Error, Result};
use axum::extract::Path;
use axum::response::Response;
use civic::cash::bill as law;
use civic::id::BillId;
use civic::people::standing::{Action, Visibility};
use civic::token::StrEnum;
use web::parts::cashbook::load_authorised_cashbook;
use web::{FormState, MenuEntry, RequestContext, Route};

pub(super) fn routes() -> Vec<Route> {
    vec![
        Route::get("/api/v1/cashbooks/{id}/bills", Action::ReadPublic, MenuEntry::Record, bills).with_page_caching(),
        Route::get("/api/v1/bills/{id}", Action::ReadPublic, MenuEntry::Record, one_bill).with_page_caching(),
    ]
}

fn bill_to_json(one: law::Bill) -> Option<Bill> {
    let signature = |role: law::SignerRole| {
        let given = one.signature(role)?;
        Some(BillSignature { role: role.as_str().to_owned(), name: given.name.clone(), on: given.on.to_string() })
    };
    one.is_public().then(|| Bill {
        id: one.id.to_string(),
        number: one.number,
        state: one.state.as_str().to_owned(),
        purpose: one.says.purpose.clone(),
        payee: one.says.public_payee().map(str::to_owned),
        dated: one.says.dated.to_string(),
        amount_fen: one.says.amount.as_i64(),
        paid_fen: one.paid.as_ref().map(|paid| paid.amount.as_i64()),
        movement: one.paid.as_ref().map(|paid| api_url("movements", paid.movement)),
        project: one.project.map(|id| id.to_string()),
        signatures: one.signing_order().into_iter().filter_map(signature).collect(),
        href: api_url("bills", one.id),
    })
}

/// The approved bills of a cash book, newest first.
#[utoipa::path(get, path = "/api/v1/cashbooks/{id}/bills", params(
        ("id" = String, Path, description = "The id of a cash book"),
        ("after" = Option<String>, Query, description = "Where the page begins: taken from `next`")),
    responses((status = 200, body = List<Bill>), (status = 400, body = Problem), (status = 404, body = Problem)))]
pub(crate) async fn bills(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    let id = load_authorised_cashbook(&ctx, &id).await?.0.book.id;
    let after = parse_query_param(&asked, "after", |text| text.parse::<i64>().ok())?;
    let rows = ctx
        .read_transaction(move |tx| Ok(store::cash::bill::list_latest(tx, id, false, None, after, PAGE_ITEMS_MAX + 1)?))
        .await?;
    render_json_page((&ctx, &asked, &[]), rows, |last: &law::Bill| last.number.to_string(), bill_to_json)
}

/// One approved bill.
#[utoipa::path(get, path = "/api/v1/bills/{id}", params(("id" = String, Path, description = "The id of a bill")),
    responses((status = 200, body = Bill), (status = 404, body = Problem)))]
pub(crate) async fn one_bill(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let id = BillId::parse(&id).ok_or(Error::NotFound)?;
    json_response(&bill_to_json(ctx.read_transaction(move |tx| Ok(tx.get(id)?)).await?).ok_or(Error::NotFound)?)
}

//! The list of everything public in a place.

use super::{ITEMS_MAX, listed, page_of, read, token};
use crate::frame::{Fields, Result, Route, Visit};
use crate::open::shape::public::PublicItem;
use crate::open::shape::{List, Problem};
use crate::search::hit;
use axum::response::Response;
use civic::people::standing::{Action, Visibility};
use civic::public::Kind;
use civic::token::Token;
use store::decide::matter::Within;
use store::search::{Hit, latest};

/// The routes.
pub(super) fn routes() -> Vec<Route> {
    vec![Route::get("/api/v1/public", Action::ReadPublic, everything).kept()]
}

/// Everything public in a place, latest day first.
#[utoipa::path(get, path = "/api/v1/public", params(
        ("at" = Option<String>, Query, description = "The code of a place; the whole county without it"),
        ("kind" = Option<String>, Query, description = "Only items of this `kind`"),
        ("after" = Option<String>, Query, description = "Where the page begins: taken from `next`")),
    responses((status = 200, body = List<PublicItem>), (status = 400, body = Problem), (status = 404, body = Problem)))]
async fn everything(visit: Visit, asked: Fields) -> Result<Response> {
    visit.may(&[], Visibility::Public)?;
    let kind = token::<Kind>(&asked, "kind")?;
    let after = read(&asked, "after", |text| text.parse::<i64>().ok())?;
    let rows =
        listed(&visit, &asked, move |tx, line| Ok(latest(tx, Within::of(line), kind, after, ITEMS_MAX + 1)?)).await?;
    let w = visit.w();
    let item = |row: Hit| PublicItem {
        id: hit::alias(&row).to_string(),
        kind: row.kind.as_str().to_owned(),
        title: hit::title(&row, &w),
        summary: hit::summary(&row),
        page: hit::href(&row),
        day: row.day.to_string(),
        place: row.place_code,
        number: row.number,
    };
    page_of((&visit, &asked, &["at", "kind"]), rows, |last: &Hit| last.after.seat.to_string(), |row| Some(item(row)))
}

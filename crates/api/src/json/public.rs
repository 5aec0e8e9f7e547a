//! JSON API for the list of all public items in a place.

use super::{PAGE_ITEMS_MAX, parse_enum_param, parse_query_param, read_rows_for_requested_place, render_json_page};
use crate::shape::public::PublicItem;
use crate::shape::{List, Problem};
use app::Result;
use axum::response::Response;
use civic::people::standing::{Action, Visibility};
use civic::public::SearchListingKind;
use civic::token::StrEnum;
use store::lifecycle::matter::PlaceListScope;
use store::search::{SearchHit, list_latest};
use web::parts::search_hit;
use web::{FormState, MenuEntry, RequestContext, Route};

pub(super) fn routes() -> Vec<Route> {
    vec![Route::get("/api/v1/public", Action::ReadPublic, MenuEntry::Record, everything).with_page_caching()]
}

/// Everything public in a place, latest day first.
#[utoipa::path(get, path = "/api/v1/public", params(
        ("at" = Option<String>, Query, description = "The code of a place; the whole county without it"),
        ("kind" = Option<String>, Query, description = "Only items of this `kind`"),
        ("after" = Option<String>, Query, description = "Where the page begins: taken from `next`")),
    responses((status = 200, body = List<PublicItem>), (status = 400, body = Problem), (status = 404, body = Problem)))]
pub(crate) async fn everything(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let kind = parse_enum_param::<SearchListingKind>(&asked, "kind")?;
    let after = parse_query_param(&asked, "after", |text| text.parse::<i64>().ok())?;
    let rows = read_rows_for_requested_place(&ctx, &asked, move |tx, ancestors| {
        Ok(list_latest(tx, PlaceListScope::from_ancestors(ancestors), kind, after, PAGE_ITEMS_MAX + 1)?)
    })
    .await?;
    let w = ctx.locale();
    let item = |row: SearchHit| PublicItem {
        id: search_hit::stable_public_id(&row).to_string(),
        kind: row.kind.as_str().to_owned(),
        title: search_hit::display_title(&row, &w),
        summary: search_hit::summarise_text(&row),
        page: search_hit::build_href(&row),
        day: row.day.to_string(),
        place: row.place_code,
        number: row.number,
    };
    render_json_page(
        (&ctx, &asked, &["at", "kind"]),
        rows,
        |last: &SearchHit| last.after.seat.to_string(),
        |row| Some(item(row)),
    )
}

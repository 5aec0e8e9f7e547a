//! JSON API for the latest link of the audit log's hash chain.

use crate::answer::json_response;
use crate::shape::record::RecordHead;
use app::Result;
use axum::response::Response;
use civic::people::standing::{Action, Visibility};
use store::record::export;
use web::{MenuEntry, RequestContext, Route};

pub(super) fn routes() -> Vec<Route> {
    vec![Route::get("/api/v1/record", Action::ReadPublic, MenuEntry::Record, head).with_page_caching()]
}

/// How far the record was sealed when this week began, with that seal: what anybody can keep, to compare with later.
#[utoipa::path(get, path = "/api/v1/record", responses((status = 200, body = RecordHead)))]
pub(crate) async fn head(ctx: RequestContext) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let (zone, today) = (ctx.zone.clone(), ctx.today);
    let head = ctx.read_transaction(move |tx| Ok(export::find_public_chain_head(tx, &zone, today)?)).await?;
    json_response(&RecordHead {
        sealed: head.map_or(0, |(seq, _)| seq),
        waiting: 0,
        seal: head.map(|(_, hash)| hash.to_hex()),
    })
}

//! How far the record is sealed.

use crate::frame::{Result, Route, Visit};
use crate::open::answer::json;
use crate::open::shape::record::RecordHead;
use axum::response::Response;
use civic::people::standing::{Action, Visibility};
use store::record::{export, verify};

/// The routes.
pub(super) fn routes() -> Vec<Route> {
    vec![Route::get("/api/v1/record", Action::ReadPublic, head).kept()]
}

/// How far the record is sealed, with its last seal: what anybody can keep, to compare with later.
#[utoipa::path(get, path = "/api/v1/record", responses((status = 200, body = RecordHead)))]
async fn head(visit: Visit) -> Result<Response> {
    visit.may(&[], Visibility::Public)?;
    let (head, waiting) = visit.read(|tx| Ok((export::head(tx)?, verify::waiting(tx)?))).await?;
    json(&RecordHead { sealed: head.map_or(0, |(seq, _)| seq), waiting, seal: head.map(|(_, hash)| hash.hex()) })
}

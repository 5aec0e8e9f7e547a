//! This module builds the response for a county that has moved to another installation or closed (decision 0450).

use super::cookies::find_cookie;
use app::{App, Lang};
use axum::http::{HeaderMap, StatusCode, Uri, header};
use axum::response::{IntoResponse, Response};
use std::sync::PoisonError;
use store::custody::CountyHostingState;
use store::people::county::County;

/// Builds the response for a county that has moved or closed. `county` is the county served under `host`, or `None` if
/// its data was removed and only its custody row remains.
pub(super) fn build_moved_or_closed_response(
    app: &App,
    county: Option<&County>,
    host: &str,
    headers: &HeaderMap,
    uri: &Uri,
) -> Option<Response> {
    let seen = app.hosting_state_cache().seen.read().unwrap_or_else(PoisonError::into_inner);
    let custody = match county {
        Some(county) => seen.all.get(&county.id)?,
        None => {
            let name = host.rsplit_once(':').map_or(host, |(name, _)| name);
            let left = || {
                seen.all
                    .values()
                    .filter(|one| matches!(one.state, CountyHostingState::Moved | CountyHostingState::Closed))
            };
            let named = left().find(|one| one.host.as_deref().is_some_and(|own| own.eq_ignore_ascii_case(name)));
            // If no county matches the host name, use the one without a host name, which was served under any host.
            named.or_else(|| left().find(|one| one.host.is_none()))?
        }
    };
    // Neither the "moved" nor the "closed" response may be cached, because the county can come back.
    let unkept = (header::CACHE_CONTROL, "no-store".to_owned());
    match (custody.state, &custody.address) {
        (CountyHostingState::Moved, Some(address)) => {
            let here =
                uri.path_and_query().map(|here| here.as_str()).filter(|here| here.starts_with('/')).unwrap_or("/");
            let to = (header::LOCATION, crate::idempotency::format_location(&format!("{address}{here}")));
            Some((StatusCode::PERMANENT_REDIRECT, [to], [unkept]).into_response())
        }
        (CountyHostingState::Closed, _) => {
            let w = app.locale(find_cookie(headers, "lang").and_then(Lang::parse).unwrap_or_default());
            let text = format!("{}\n{}\n", w.t("custody-closed"), custody.note.as_deref().unwrap_or_default());
            Some((StatusCode::GONE, [unkept], text).into_response())
        }
        _ => None,
    }
}

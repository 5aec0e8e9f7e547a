//! The framework's own routes: health checks, assets, language and display preferences.

use super::idempotency::redirect_see_other;
use super::layout::local_path_or_root;
use super::{FormState, MenuEntry, RequestContext, Route, assets};
use crate::{COOKIE_YEAR_SECONDS, set_cookie};
use app::{App, Lang, Result};
use axum::http::{StatusCode, Uri};
use axum::response::{IntoResponse, Response};
use civic::people::standing::{Action, Visibility};

pub fn routes() -> Vec<Route> {
    let own = [
        Route::get("/assets/{name}", Action::EnterSite, MenuEntry::Help, assets::serve_asset),
        Route::get("/in-browser", Action::EnterSite, MenuEntry::Help, super::in_browser::open_in_browser),
        Route::get("/set", Action::EnterSite, MenuEntry::Mine, set_preferences),
    ];
    own.into_iter().chain(super::outbox::routes()).collect()
}

/// Answers the health checks, under every host name and before any county exists: liveness (`/healthz`: on failure,
/// restart) and readiness (`/readyz`: on failure, send no traffic but do not restart). `None` for any other path.
///
/// Only `/readyz?write=1` fails on a full disk, because a proxy that stops traffic would hide the emergency numbers.
pub(super) async fn answer_health_check(app: &App, uri: &Uri, request_id: &str) -> Option<Response> {
    let asks_for_writes = || uri.query().unwrap_or_default().split('&').any(|field| field == "write=1");

    let (status, said) = match uri.path() {
        "/healthz" => (StatusCode::OK, "ok\n"),
        "/readyz" if asks_for_writes() && !app.metrics().machine_watch.can_save(app.now()) => {
            (StatusCode::SERVICE_UNAVAILABLE, "nothing can be saved\n")
        }
        "/readyz" => match app.db().read_shared_tables(store::people::county::list_ids).await {
            Ok(all) if all.is_empty() && app::record::witness::WitnessFolder::open(&app.setup().data).is_err() => {
                (StatusCode::SERVICE_UNAVAILABLE, "no county yet\n")
            }
            Ok(all) if store::encrypted::is_secret_wrong(app.db(), &all).await => {
                tracing::warn!(request = request_id, "not ready: restart with the servers' secret in --secret-file");
                (StatusCode::SERVICE_UNAVAILABLE, "the secret does not fit\n")
            }
            Ok(_) => (StatusCode::OK, "ok\n"),
            Err(error) => {
                tracing::warn!(request = request_id, %error, "not ready");
                (StatusCode::SERVICE_UNAVAILABLE, "the database does not answer\n")
            }
        },
        _ => return None,
    };
    Some((status, said).into_response())
}

/// Sets language, display style and theme from a plain link. The preferences are stored in cookies for a year and
/// identify nobody.
async fn set_preferences(ctx: RequestContext, fields: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let mut response = redirect_see_other(local_path_or_root(fields.value("back")));
    let known = [
        ("lang", Lang::parse(fields.value("lang")).map(Lang::tag)),
        ("look", ["plain", "elder", "max"].into_iter().find(|v| *v == fields.value("look"))),
        ("theme", ["system", "light", "dark"].into_iter().find(|v| *v == fields.value("theme"))),
    ];
    for (name, value) in known {
        if let Some(value) = value {
            set_cookie(&ctx.app, &mut response, (name, value), Some(COOKIE_YEAR_SECONDS));
        }
    }
    Ok(response)
}

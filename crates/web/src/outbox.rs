//! The server side of the outbox (`frontend/src/outbox/`, docs/reference/offline.md): forms are queued on the phone and sent by its
//! script.
//!
//! The script sends the ordinary form with the header `X-Outbox: <id>;<writer>`. The response echoes that header, so a
//! page from a proxy or a captive portal never counts as a delivery. Idempotency keys make a resend harmless
//! (`idempotent_write`).

use super::idempotency::find_stored_redirect;
use super::{FormState, MenuEntry, Page, PageLayout, RequestContext, Route, assets};
use crate::slip_address::BrowserKey;
use app::{Error, Lang, Result};
use askama::Template;
use axum::Extension;
use axum::http::{HeaderMap, HeaderName, HeaderValue, StatusCode, header};
use axum::response::{IntoResponse, Response};
use civic::people::place::PlaceCode;
use civic::people::standing::{Action, Visibility};

/// Marks a form that the outbox sends, and its response.
pub(super) const OUTBOX_HEADER: HeaderName = HeaderName::from_static("x-outbox");
/// The header with which the script asks whether a form has arrived. Using a header keeps the idempotency key out of
/// proxy logs.
pub(super) const OUTBOX_KEY_HEADER: HeaderName = HeaderName::from_static("x-outbox-key");

pub(super) fn routes() -> [Route; 3] {
    [
        Route::get("/outbox", Action::EnterSite, MenuEntry::Mine, show_outbox)
            .open_on_own_phone("it lists the unsent needs that she entered"),
        Route::get("/outbox/writer", Action::EnterSite, MenuEntry::Mine, serve_outbox_session_json)
            .open_on_own_phone("a need that she entered without a network is sent in her name"),
        Route::get("/worker.js", Action::EnterSite, MenuEntry::Help, serve_service_worker),
    ]
}

/// Returns a tag that identifies who writes the forms queued on this phone: empty for an anonymous visitor, else a
/// keyed digest of account and resident. For a helper, `+` and a digest of the helped resident follow. The tag stays
/// the same across sessions and reveals nothing to the phone's next user.
pub(super) fn current_form_author_tag(ctx: &RequestContext) -> String {
    let Some(signed) = &ctx.signed else { return String::new() };
    let resident = signed.session.resident.map(|id| id.to_string()).unwrap_or_default();
    let own = ctx.hashed_rate_limit_key("writer", &format!("{} {resident}", signed.account));
    match &signed.helped {
        Some(helped) => format!("{own}+{}", ctx.hashed_rate_limit_key("for", &format!("{own} {}", helped.resident.id))),
        None => own,
    }
}

/// Whether the outbox is sending a form that was written by a different signed-in user than the current one.
pub(super) fn is_queued_by_other_user(ctx: &RequestContext, headers: &HeaderMap) -> bool {
    let Some(said) = headers.get(OUTBOX_HEADER) else { return false };
    said.to_str()
        .ok()
        .and_then(|said| said.split_once(';'))
        .is_none_or(|(_, wrote)| wrote != current_form_author_tag(ctx))
}

/// Echoes the outbox header. A redirect becomes 204 with its `Location`, because a script cannot read a redirect's
/// target.
pub(super) fn acknowledge_delivery(said: HeaderValue, response: &mut Response) {
    if response.status() == StatusCode::SEE_OTHER {
        *response.status_mut() = StatusCode::NO_CONTENT;
    }
    response.headers_mut().insert(OUTBOX_HEADER, said);
}

/// Returns this session's writer tag (see `current_form_author_tag`) and CSRF token as JSON. The offline outbox requests this before
/// sending queued forms, which also proves that the server is reachable.
///
/// With the header `X-Outbox-Key: <form key> <action>`, the field `arrived` is that form's redirect target, or null if
/// the form never arrived.
async fn serve_outbox_session_json(
    ctx: RequestContext,
    browser: Option<Extension<BrowserKey>>,
    headers: HeaderMap,
) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;

    let about = headers.get(OUTBOX_KEY_HEADER).and_then(|said| said.to_str().ok()?.split_once(' '));
    let arrived = match about {
        Some((key, action)) => find_stored_redirect(&ctx, action.split('?').next().unwrap_or_default(), key).await?,
        None => None,
    };
    let hidden = browser.as_ref().and_then(|key| key.hide_in_address(arrived.as_deref()?));
    let arrived = hidden.as_ref().or(arrived.as_ref());

    let body =
        serde_json::json!({ "writer": current_form_author_tag(&ctx), "csrf": ctx.csrf_token(), "arrived": arrived });
    let mut response =
        ([(header::CONTENT_TYPE, HeaderValue::from_static("application/json"))], body.to_string()).into_response();
    if let Some(key) = browser.filter(|_| hidden.is_some()) {
        key.set_cookie(&mut response);
    }
    Ok(response)
}

/// Serves the service worker. Its URL decides its scope, so it cannot be under `/assets/`.
async fn serve_service_worker(ctx: RequestContext) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let headers = [
        (header::CONTENT_TYPE, HeaderValue::from_static("text/javascript; charset=utf-8")),
        (header::CACHE_CONTROL, HeaderValue::from_static("public, max-age=3600")),
    ];
    Ok((headers, assets::offline_worker_script().ok_or(Error::NotFound)?).into_response())
}

impl PageLayout {
    /// The code of this page's place if a need can be raised there. The phone remembers it for the offline page.
    pub fn place_code_for_new_need(&self) -> Option<PlaceCode> {
        PlaceCode::parse(self.home.strip_prefix("/p/")?).filter(crate::parts::need::is_village_or_hamlet_code)
    }
}

#[derive(Template)]
#[template(path = "frame/outbox.html")]
struct OutboxPage {
    layout: PageLayout,
    form: FormState,
    /// Whether this is the copy that the service worker shows when a page fails to load.
    offline: bool,
}

/// Shows the list of forms queued on the phone, which a script fills in.
///
/// With `copy=1` it is the offline fallback page, which is anonymous and holds nothing that goes out of date. The
/// script requests that page without cookies, so it passes the language and display mode in the query.
async fn show_outbox(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let form = FormState::empty(&ctx.app);
    if !asked.has_value("copy", "1") {
        return Page(OutboxPage { layout: PageLayout::new(&ctx), form, offline: false }).render_ok();
    }
    let mut nobody = ctx.to_anonymous();
    nobody.lang = Lang::parse(asked.value("lang")).unwrap_or_default();
    "/".clone_into(&mut nobody.here);
    let chosen = |class: &&str| asked.value("look").split(' ').any(|one| one == *class);
    let class: Vec<&str> = ["elder", "max", "light", "dark"].into_iter().filter(chosen).collect();
    let layout = PageLayout {
        elder: class.contains(&"elder"),
        dark: class.contains(&"dark"),
        class: class.join(" "),
        csrf: String::new(),
        demo_day: None,
        retirement: None,
        ..PageLayout::new(&nobody)
    };
    Page(OutboxPage { layout, form, offline: true }).render_ok()
}

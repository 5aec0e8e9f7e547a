//! Serves the offline meeting app (kit): its static page, its service worker, and the download offer shown on other
//! pages (docs/reference/kit.md).

use app::{Error, Result};
use askama::Template;
use axum::extract::Path;
use axum::http::header;
use axum::response::{IntoResponse, Response};
use civic::decide::meeting::{Meeting, MeetingKind};
use civic::id::{MeetingId, PlaceId};
use civic::people::standing::{Action, StaffRole, Visibility};
use web::{
    FormState, MenuEntry, Page, PageLayout, RequestContext, Route, icon_path, kit_path, offline_kit_worker_script,
};

/// The script's translation keys, without the `kit-say-` prefix. The script contains no text, so the page supplies it.
const SCRIPT_TRANSLATION_KEYS: &str = "there-household there-person there-area noted short short-area enough unsent sending shut lost sent ready \
    keep-open full files-full refused page no-group somebody mandate-first too-long number area-alone no-photo voice \
    photos by by-due due-early correct strike restore none amend amendment stood-back tally piles provisional over nothing \
    lacks-open lacks-quorum lacks-count lacks-taker lacks-sheet lacks-close lacks-nothing";

/// Translation keys of other pages that the script also uses.
const SHARED_TRANSLATION_KEYS: &[&str] = &[
    "comma",
    "count-again",
    "count-area-wrong",
    "count-fits",
    "count-now",
    "field-choose",
    "field-day",
    "field-empty",
    "kit-offer-unsent",
    "kit-page-paper",
    "motion-state-put",
    "motion-state-withdrawn",
    "need-voice-broken",
    "need-voice-too-large",
    "outcome-no_quorum",
    "outcome-not_passed",
    "outcome-passed",
    "point-due-needs-who",
    "refusal-motion-amendment-first",
    "refusal-motion-same-teller",
    "refusal-motion-amends-affair",
    "refusal-motion-unchanged",
    "room-mark-came",
    "room-mark-left",
    "room-nobody",
];

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/kit/", Action::EnterSite, MenuEntry::Meetings, show_offline_app_home),
        Route::get("/kit/worker.js", Action::EnterSite, MenuEntry::Meetings, serve_service_worker),
        Route::get("/kit/manifest.json", Action::EnterSite, MenuEntry::Meetings, serve_manifest),
        Route::get("/kit/{meeting}", Action::EnterSite, MenuEntry::Meetings, show_offline_app_for_meeting),
    ]
}

#[derive(Template)]
#[template(path = "decide/kit_shell/shell.html")]
struct OfflineAppShellPage {
    layout: PageLayout,
    form: FormState,
    /// URLs and labels of the equivalent pages that work without JavaScript.
    ways: Vec<(String, String)>,
    /// Translation key and text of everything that the script displays.
    said: Vec<(String, String)>,
    /// Always empty: the offline script fills in the hamlets from the downloaded voter list.
    hamlets: Vec<String>,
}

/// Renders the offline app's page as for an anonymous user, because the phone keeps it cached after sign-out.
fn render_offline_app_shell(ctx: &RequestContext, ways: Vec<(String, String)>) -> Result<Response> {
    let w = ctx.locale();
    let own = SCRIPT_TRANSLATION_KEYS.split_whitespace().map(|name| format!("kit-say-{name}"));
    let keys = own.chain(SHARED_TRANSLATION_KEYS.iter().map(|key| (*key).to_owned()));
    let said = keys.map(|key| (key.clone(), w.t(&key))).collect();
    Page(OfflineAppShellPage {
        layout: PageLayout::new(&ctx.to_anonymous()),
        form: FormState::empty(&ctx.app),
        ways,
        said,
        hamlets: Vec::new(),
    })
    .render_ok()
}

/// Serves the offline app with no meeting selected. The service worker caches this page for all meetings, and the home
/// screen icon opens it.
async fn show_offline_app_home(ctx: RequestContext) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    render_offline_app_shell(&ctx, Vec::new())
}

/// Serves the offline app for any meeting id, because an informal meeting started on a phone exists only on that phone.
async fn show_offline_app_for_meeting(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let id = MeetingId::parse(&id).ok_or(Error::NotFound)?;
    let found = ctx.read_transaction(move |tx| Ok(tx.find(id)?)).await?;
    let w = ctx.locale();
    let ways = found.as_ref().map(list_fallback_links).unwrap_or_default();
    render_offline_app_shell(&ctx, ways.into_iter().map(|(href, key)| (href, w.t(key))).collect())
}

/// Links to the ordinary pages and printable sheets of a meeting that is still to be held.
fn list_fallback_links(meeting: &Meeting) -> Vec<(String, &'static str)> {
    let id = meeting.id;
    match meeting.sort {
        _ if !can_run_offline(meeting) => Vec::new(),
        MeetingKind::Talk(_) => vec![(format!("/talks/{id}"), "kit-page-meeting")],
        MeetingKind::Formal { .. } => [
            ("", "kit-page-meeting"),
            ("/roll", "meeting-step-roll"),
            ("/sign-in", "meeting-step-sign-in"),
            ("/tally", "meeting-step-tally"),
            ("/minutes", "meeting-step-minutes"),
        ]
        .map(|(part, key)| (format!("/meetings/{id}{part}"), key))
        .into(),
    }
}

fn can_run_offline(meeting: &Meeting) -> bool {
    let ready = matches!(meeting.sort, MeetingKind::Talk(_)) || meeting.roll.is_some();
    ready && !meeting.on_paper && meeting.is_convened_or_open()
}

/// Serves the service worker. Browsers identify a worker by its URL, so the URL has no content hash and must be
/// revalidated on every request.
async fn serve_service_worker(ctx: RequestContext) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let headers = [(header::CONTENT_TYPE, "text/javascript; charset=utf-8"), (header::CACHE_CONTROL, "no-cache")];
    Ok((headers, offline_kit_worker_script().ok_or(Error::NotFound)?).into_response())
}

/// Serves the web app manifest. An iPhone home screen app has its own storage, so the scope is the whole site, which
/// lets an organiser sign in and download a kit inside the app.
async fn serve_manifest(ctx: RequestContext) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let w = ctx.locale();
    let manifest = serde_json::json!({
        "name": w.t("kit-page-title"),
        "lang": w.lang.tag(),
        "start_url": "/kit/",
        "scope": "/",
        "display": "standalone",
        "background_color": "#f7f5ee",
        "theme_color": "#234570",
        "icons": [
            { "src": kit_path("kit.png"), "sizes": "512x512", "type": "image/png" },
            { "src": icon_path(), "sizes": "any", "type": "image/svg+xml" },
        ],
    });
    Ok(([(header::CONTENT_TYPE, "application/manifest+json")], manifest.to_string()).into_response())
}

#[derive(Template)]
#[template(path = "decide/kit_shell/offer.html")]
struct KitDownloadOfferPartial<'a> {
    layout: PageLayout,
    /// The meeting to download; `None` offers a kit for an unscheduled informal meeting.
    meeting: Option<MeetingId>,
    /// The place code for an unscheduled informal meeting; empty for the organiser's own place.
    at: &'a str,
    /// Whether the offline kit contains residents' names.
    names: bool,
    /// Whether opening the page downloads the kit automatically.
    unasked: bool,
}

/// Renders the offer to download a meeting's kit. Empty unless the user may run the meeting and it is still to be held.
pub(crate) fn render_kit_download_offer(ctx: &RequestContext, meeting: &Meeting, path: &[PlaceId]) -> Result<String> {
    if !can_run_offline(meeting) || !ctx.is_allowed(Action::KeepMeeting, path) {
        return Ok(String::new());
    }
    let names = matches!(meeting.sort, MeetingKind::Formal { .. });
    Ok(KitDownloadOfferPartial {
        layout: PageLayout::new(ctx),
        meeting: Some(meeting.id),
        at: "",
        names,
        unasked: !names,
    }
    .render()?)
}

/// Renders the offer to download a kit for an unscheduled talk. `at` is a place's code and path, or `None` for the
/// organiser's own place.
pub fn render_unscheduled_kit_offer(ctx: &RequestContext, at: Option<(&str, &[PlaceId])>) -> Result<String> {
    let standings = ctx.principal().standings;
    let keeps = match at {
        Some((_, path)) => ctx.is_allowed(Action::KeepMeeting, path),
        None => standings.iter().any(|one| ctx.is_allowed(Action::KeepMeeting, &[one.place])),
    };
    if !keeps {
        return Ok(String::new());
    }
    let unasked = standings.iter().any(|one| one.role == StaffRole::Facilitator);
    let at = at.map_or("", |(code, _)| code);
    Ok(KitDownloadOfferPartial { layout: PageLayout::new(ctx), meeting: None, at, names: false, unasked }.render()?)
}

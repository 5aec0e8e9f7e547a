//! Static assets (style sheet, scripts, icon), served under names that contain their digest so that browsers can cache
//! them for a year.

use super::request_context::RequestContext;
use app::stylesheet::{Asset, EmbeddedAssets, fingerprint_asset, office_style_asset, style_asset};
use app::{Error, Result};
use axum::extract::Path;
use axum::http::{HeaderValue, header};
use axum::response::{IntoResponse, Response};
use civic::people::standing::Visibility;
use std::sync::OnceLock;

// Built from `frontend/src` and committed, so that a build needs no Node.js.
#[derive(rust_embed::RustEmbed)]
#[folder = "script/"]
#[include = "*.js"]
struct EmbeddedScripts;

fn main_script_asset() -> Option<&'static Asset> {
    static SCRIPT: OnceLock<Option<Asset>> = OnceLock::new();
    SCRIPT
        .get_or_init(|| fingerprint_asset("wugong.js", EmbeddedScripts::get("wugong.js").map(|f| f.data.into_owned())))
        .as_ref()
}

/// The script that recounts results, for the few pages that use it.
fn recount_script_asset() -> Option<&'static Asset> {
    static RECOUNT: OnceLock<Option<Asset>> = OnceLock::new();
    RECOUNT
        .get_or_init(|| {
            fingerprint_asset("recount.js", EmbeddedScripts::get("recount.js").map(|f| f.data.into_owned()))
        })
        .as_ref()
}

/// The script that shrinks photos and masks parts of them, for forms with a photo field.
fn photo_script_asset() -> Option<&'static Asset> {
    static PHOTO: OnceLock<Option<Asset>> = OnceLock::new();
    PHOTO
        .get_or_init(|| fingerprint_asset("photo.js", EmbeddedScripts::get("photo.js").map(|f| f.data.into_owned())))
        .as_ref()
}

/// The path of the script for photo fields.
pub(super) fn photo_script_path() -> String {
    photo_script_asset().map(|a| format!("/assets/{}", a.name)).unwrap_or_default()
}

/// The script that queues forms on the phone until they are delivered; on every page.
fn offline_outbox_script_asset() -> Option<&'static Asset> {
    static OUTBOX: OnceLock<Option<Asset>> = OnceLock::new();
    OUTBOX
        .get_or_init(|| fingerprint_asset("outbox.js", EmbeddedScripts::get("outbox.js").map(|f| f.data.into_owned())))
        .as_ref()
}

pub fn outbox_path() -> String {
    offline_outbox_script_asset().map(|a| format!("/assets/{}", a.name)).unwrap_or_default()
}

/// The service worker that shows the offline page.
pub(super) fn offline_worker_script() -> Option<Vec<u8>> {
    EmbeddedScripts::get("offline.js").map(|f| f.data.into_owned())
}

fn icon_asset() -> Option<&'static Asset> {
    static ICON: OnceLock<Option<Asset>> = OnceLock::new();
    ICON.get_or_init(|| fingerprint_asset("icon.svg", EmbeddedAssets::get("icon.svg").map(|f| f.data.into_owned())))
        .as_ref()
}

pub fn icon_path() -> String {
    icon_asset().map(|a| format!("/assets/{}", a.name)).unwrap_or_default()
}

pub fn style_path() -> String {
    style_asset().map(|a| format!("/assets/{}", a.name)).unwrap_or_default()
}

pub fn office_style_path() -> String {
    office_style_asset().map(|a| format!("/assets/{}", a.name)).unwrap_or_default()
}

/// The script that requests passkeys from the browser, for pages that accept a passkey.
fn passkey_script_asset() -> Option<&'static Asset> {
    static PASSKEY: OnceLock<Option<Asset>> = OnceLock::new();
    PASSKEY
        .get_or_init(|| {
            fingerprint_asset("passkey.js", EmbeddedScripts::get("passkey.js").map(|f| f.data.into_owned()))
        })
        .as_ref()
}

/// The path of the script for passkeys.
pub fn passkey_script_path() -> String {
    passkey_script_asset().map(|a| format!("/assets/{}", a.name)).unwrap_or_default()
}

/// The files of the offline apps and the demo's tour, each with its unhashed name and media type.
fn offline_kit_assets() -> &'static [(&'static str, Option<Asset>, &'static str)] {
    static KIT: OnceLock<[(&str, Option<Asset>, &str); 6]> = OnceLock::new();
    let one = |name: &'static str, kind: &'static str| {
        (
            name,
            fingerprint_asset(
                name,
                EmbeddedAssets::get(name).or_else(|| EmbeddedScripts::get(name)).map(|f| f.data.into_owned()),
            ),
            kind,
        )
    };
    KIT.get_or_init(|| {
        [
            one("kit.js", "text/javascript; charset=utf-8"),
            one("kit-offer.js", "text/javascript; charset=utf-8"),
            one("visit.js", "text/javascript; charset=utf-8"),
            one("tour.js", "text/javascript; charset=utf-8"),
            one("kit.css", "text/css; charset=utf-8"),
            one("kit.png", "image/png"),
        ]
    })
}

/// The path of a file of the offline meeting app, looked up by its unhashed name.
pub fn kit_path(name: &str) -> String {
    let found = offline_kit_assets().iter().find(|file| file.0 == name).and_then(|file| file.1.as_ref());
    found.map(|a| format!("/assets/{}", a.name)).unwrap_or_default()
}

/// The service worker of the offline meeting app (kit).
pub fn offline_kit_worker_script() -> Option<Vec<u8>> {
    EmbeddedScripts::get("kit-worker.js").map(|f| f.data.into_owned())
}

pub fn script_path() -> Option<String> {
    main_script_asset().map(|a| format!("/assets/{}", a.name))
}

/// The path of the script that recounts results.
pub fn recount_script_path() -> Option<String> {
    recount_script_asset().map(|a| format!("/assets/{}", a.name))
}

pub(super) async fn serve_asset(ctx: RequestContext, Path(name): Path<String>) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let script_type = "text/javascript; charset=utf-8";
    let all = [
        (style_asset(), "text/css; charset=utf-8"),
        (office_style_asset(), "text/css; charset=utf-8"),
        (offline_outbox_script_asset(), script_type),
        (photo_script_asset(), script_type),
        (main_script_asset(), script_type),
        (recount_script_asset(), script_type),
        (passkey_script_asset(), script_type),
        (icon_asset(), "image/svg+xml"),
    ];
    let mut all = all.into_iter().chain(offline_kit_assets().iter().map(|(_, asset, kind)| (asset.as_ref(), *kind)));
    let found = all.find_map(|(asset, kind)| asset.filter(|a| a.name == name).map(|a| (a, kind)));
    let (asset, kind) = found.ok_or(Error::NotFound)?;
    let headers = [
        (header::CONTENT_TYPE, HeaderValue::from_static(kind)),
        (header::CACHE_CONTROL, HeaderValue::from_static("public, max-age=31536000, immutable")),
    ];
    Ok((headers, asset.bytes.clone()).into_response())
}

//! Scaled-down copies of photos for frequently opened pages. They are made on demand and cached in memory only.

use super::form_state::FormState;
use super::request_context::RequestContext;
use app::blocking::run_blocking;
use app::{Error, Result};
use axum::body::Bytes;
use axum::http::header;
use axum::response::{IntoResponse, Response};
use civic::hex::encode_hex;
use civic::id::FileId;
use pdf::document::DocumentPart;
use std::collections::BTreeMap;
use std::sync::Mutex;
use store::files::FileRow;
use tokio::sync::Semaphore;

/// Each size as (value of the `size` parameter, longer side in pixels, maximum bytes). Two thumbnails fit side by side
/// on a phone.
const PREVIEW_SIZES: [(&str, u32, usize); 3] =
    [("small", 560, 28 * 1024), ("thumb", 352, 14 * 1024), ("face", 128, 4 * 1024)];
/// Maximum number of cached previews, about 25 KB each.
const CACHED_PREVIEWS_MAX: usize = 500;

/// The cache key: the original photo's digest and the preview's longer side in pixels.
type PreviewKey = ([u8; 32], u32);

static PREVIEW_CACHE: Mutex<BTreeMap<PreviewKey, Bytes>> = Mutex::new(BTreeMap::new());
/// Allows only one photo to be scaled at a time, because anybody can request a preview.
static IMAGE_SCALING_SEMAPHORE: Semaphore = Semaphore::const_new(1);

async fn get_or_create_preview(ctx: &RequestContext, digest: [u8; 32], side: u32, bytes_max: usize) -> Result<Bytes> {
    let known = || PREVIEW_CACHE.lock().ok().and_then(|kept| kept.get(&(digest, side)).cloned());
    if let Some(bytes) = known() {
        return Ok(bytes);
    }
    let turn = IMAGE_SCALING_SEMAPHORE.acquire().await.map_err(|error| Error::Internal(error.to_string()))?;
    if let Some(bytes) = known() {
        return Ok(bytes);
    }
    let folder = ctx.app.setup().files.clone();
    run_blocking(move || {
        let picture =
            paper::picture::make_preview(&folder.read(&digest)?, side, bytes_max).map_err(std::io::Error::other)?;
        let bytes = Bytes::from(picture.bytes);
        if let Ok(mut kept) = PREVIEW_CACHE.lock() {
            if kept.len() >= CACHED_PREVIEWS_MAX {
                kept.clear();
            }
            kept.insert((digest, side), bytes.clone());
        }
        drop(turn);
        Ok::<_, std::io::Error>(bytes)
    })
    .await
}

/// Serves a public photo, in full or in the requested `size`. A browser revalidates a preview each time, so a removed
/// photo disappears at once.
pub async fn serve_photo(ctx: &RequestContext, file: FileRow, asked: &FormState) -> Result<Response> {
    let Some((_, side, bytes_max)) = PREVIEW_SIZES.into_iter().find(|(size, ..)| asked.has_value("size", size)) else {
        return super::photo::serve_file(ctx, file).await;
    };
    let headers = [
        (header::CONTENT_TYPE, "image/jpeg".to_owned()),
        (header::CACHE_CONTROL, "private, no-cache".to_owned()),
        (header::ETAG, format!("\"{}\"", encode_hex(&file.digest))),
    ];
    Ok((headers, get_or_create_preview(ctx, file.digest, side, bytes_max).await?).into_response())
}

/// A public photo at a size for paper.
pub async fn load_printable_photo(ctx: &RequestContext, id: FileId, caption: String) -> Result<DocumentPart> {
    const SIDE_PIXELS: u32 = 900;
    const BYTES_MAX: usize = 100 * 1024;

    let file = ctx.read_transaction(move |tx| Ok(store::files::get(tx, id)?)).await?;
    Ok(DocumentPart::Photo {
        jpeg: get_or_create_preview(ctx, file.digest, SIDE_PIXELS, BYTES_MAX).await?.to_vec(),
        caption,
    })
}

//! Small copies of photos for pages that people open every day. They are made on demand and kept in memory only.

use super::error::{Error, Result};
use super::offload::offload;
use super::visit::Visit;
use axum::body::Bytes;
use axum::http::header;
use axum::response::{IntoResponse, Response};
use civic::hex::hex;
use std::collections::BTreeMap;
use std::sync::Mutex;
use store::files::File;
use tokio::sync::Semaphore;

/// The longer side of a copy, in pixels.
const SIDE: u32 = 560;
/// Copies in memory, about 25 KB each.
const KEPT_MAX: usize = 500;

/// Copies by the digest of their original.
static KEPT: Mutex<BTreeMap<[u8; 32], Bytes>> = Mutex::new(BTreeMap::new());
/// Anybody can ask for a copy, so this work gets one processor at most.
static TURN: Semaphore = Semaphore::const_new(1);

async fn copy(visit: &Visit, digest: [u8; 32]) -> Result<Bytes> {
    let known = || KEPT.lock().ok().and_then(|kept| kept.get(&digest).cloned());
    if let Some(bytes) = known() {
        return Ok(bytes);
    }
    let turn = TURN.acquire().await.map_err(|error| Error::Broken(error.to_string()))?;
    if let Some(bytes) = known() {
        return Ok(bytes);
    }
    let folder = visit.app.setup().files.clone();
    offload(move || {
        let picture = paper::picture::preview(&folder.read(&digest)?, SIDE).map_err(std::io::Error::other)?;
        let bytes = Bytes::from(picture.bytes);
        if let Ok(mut kept) = KEPT.lock() {
            if kept.len() >= KEPT_MAX {
                kept.clear();
            }
            kept.insert(digest, bytes.clone());
        }
        drop(turn);
        Ok::<_, std::io::Error>(bytes)
    })
    .await
}

/// The small copy of a photo that the guard let through. A browser revalidates it each time, so a removed photo is gone at once.
pub async fn preview(visit: &Visit, file: File) -> Result<Response> {
    let headers = [
        (header::CONTENT_TYPE, "image/jpeg".to_owned()),
        (header::CACHE_CONTROL, "private, no-cache".to_owned()),
        (header::ETAG, format!("\"{}\"", hex(&file.digest))),
    ];
    Ok((headers, copy(visit, file.digest).await?).into_response())
}

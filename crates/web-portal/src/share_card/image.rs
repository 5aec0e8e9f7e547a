//! Draws the image of a share card, and keeps the latest images in memory. The page cache serves only visitors without a
//! session, and drawing a card costs as much as some dozen pages.

use app::Result;
use app::blocking::run_blocking;
use axum::body::Bytes;
use lru::LruCache;
use pdf::card::Card;
use std::num::NonZeroUsize;
use std::path::PathBuf;
use std::sync::{LazyLock, Mutex, MutexGuard, PoisonError};
use web::{RequestContext, run_typesetter};

/// An image has about 100 kB.
const CACHED_IMAGES_MAX: NonZeroUsize = NonZeroUsize::MIN.saturating_add(63);

/// Everything that an image depends on, so a changed or withdrawn text never finds an old image.
#[derive(PartialEq, Eq, Hash)]
struct ImageKey {
    card: Card,
    photo_digest: Option<[u8; 32]>,
    font_folders: Vec<PathBuf>,
}

fn lock_cache() -> MutexGuard<'static, LruCache<ImageKey, Bytes>> {
    static CACHE: LazyLock<Mutex<LruCache<ImageKey, Bytes>>> =
        LazyLock::new(|| Mutex::new(LruCache::new(CACHED_IMAGES_MAX)));
    CACHE.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Returns the card as a JPEG file. `photo_digest` names a photo in the file store.
pub(super) async fn render_card_image(
    ctx: &RequestContext,
    card: Card,
    photo_digest: Option<[u8; 32]>,
) -> Result<Bytes> {
    let key = ImageKey { card: card.clone(), photo_digest, font_folders: ctx.app.setup().fonts.clone() };
    if let Some(image) = lock_cache().get(&key) {
        return Ok(image.clone());
    }
    let photo = match (photo_digest, ctx.app.setup().files.clone()) {
        (Some(digest), files) => Some(run_blocking(move || files.read(&digest)).await?),
        (None, _) => None,
    };
    let image =
        Bytes::from(run_typesetter(ctx, move |fonts| pdf::card::render_jpeg(&card, photo.as_deref(), fonts)).await?);
    lock_cache().put(key, image.clone());
    Ok(image)
}

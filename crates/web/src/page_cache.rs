//! A cache of rendered public pages for visitors without a session. A cached page is never older than the last
//! acknowledged write: it is served only while the county's data version equals the one it was rendered under.
//! Without a data version nothing is cached. Pages are cached compressed for browsers that accept it, which is all of
//! them, because compressing a page costs more than finding it.

use super::cookies::find_cookie;
use super::request_context::{DisplayMode, REQUEST_ID_HEADER, Theme, read_display_preferences};
use app::Lang;
use axum::body::{Body, Bytes, to_bytes};
use axum::http::{HeaderMap, HeaderValue, StatusCode, header};
use axum::response::Response;
use civic::id::{CountyId, RetirementId};
use civic::retirement::RetirementNotice;
use civic::time::Day;
use flate2::Compression;
use flate2::write::GzEncoder;
use std::collections::HashMap;
use std::io::Write;
use std::sync::{Arc, Mutex};
use std::time::Duration;
use store::DataVersion;
use store::people::county::County;
use tokio::sync::watch;

/// Maximum number of cached pages. Beyond this or `CACHE_BYTES_MAX` the whole cache is cleared, instead of letting a crawl
/// through old pages decide which entries are evicted.
const CACHED_PAGES_MAX: usize = 2000;
/// Maximum total size of the cached pages including their keys, since the URL and cookie in a key are client-controlled
/// and may be long.
const CACHE_BYTES_MAX: usize = 32 * 1024 * 1024;
/// Maximum size of a cached page, in bytes.
const PAGE_BYTES_MAX: usize = 128 * 1024;
/// How long a request waits for another one to render its page. A stalled client must not hold up the others.
const RENDER_WAIT_MAX: Duration = Duration::from_secs(2);
/// Shorter bodies are not compressed, since they would not shrink.
const COMPRESS_BYTES_MIN: usize = 256;

/// Marks the response of a route whose pages may be cached. Such a page holds no idempotency key and nothing
/// user-specific.
#[derive(Clone, Copy)]
pub(super) struct CacheableResponseMarker;

/// The cache key: everything a public page depends on besides the database content.
#[derive(Clone, PartialEq, Eq, Hash)]
pub(super) struct CacheKey {
    county: CountyId,
    today: Day,
    manner: (Lang, DisplayMode, Theme),
    packed: bool,
    is_first_visit: bool,
    /// The ids of the shutdown notices that the page shows. They can lag behind the database by a few seconds, so they
    /// are part of the key: a page with outdated notices must not be reused.
    notices: Vec<RetirementId>,
    /// The URL with its query, the last visited place, and the county's host name and phone number, joined into one
    /// string. The last two are included because they can lag behind the database.
    lines: String,
}

impl CacheKey {
    /// The key of the page at `here`, a path with its query, for a request with these headers.
    pub(super) fn new(
        county: &County,
        notices: &[RetirementNotice],
        today: Day,
        here: &str,
        headers: &HeaderMap,
    ) -> Self {
        let [place, host, phone] = [find_cookie(headers, "place"), county.host.as_deref(), county.phone.as_deref()]
            .map(Option::unwrap_or_default);
        Self {
            county: county.id,
            today,
            manner: read_display_preferences(headers, county.demo),
            is_first_visit: super::request_context::is_first_visit(headers),
            packed: accepts_gzip(headers),
            notices: notices.iter().map(|one| one.id).collect(),
            lines: [here, place, host, phone].join("\n"),
        }
    }
}

/// A cached page with all its response headers.
pub(super) struct CachedPage {
    stamp: DataVersion,
    route: String,
    headers: HeaderMap,
    body: Bytes,
}

impl CachedPage {
    /// Approximate memory use of the page under this key, in bytes.
    fn size_bytes(&self, key: &CacheKey) -> usize {
        let headers: usize = self.headers.iter().map(|(name, value)| name.as_str().len() + value.len()).sum();
        key.lines.len() + self.body.len() + headers
    }

    /// Returns the response if the page was rendered under this data version.
    pub(super) fn response_if_fresh(&self, stamp: &DataVersion) -> Option<Response> {
        (self.stamp == *stamp).then(|| {
            let mut response = Response::new(Body::from(self.body.clone()));
            *response.headers_mut() = self.headers.clone();
            response
        })
    }

    /// The pattern of the route that rendered the page, with `{name}` placeholders.
    pub(super) fn route_pattern(&self) -> &str {
        &self.route
    }

    /// Whether the body is already compressed, so that no layer needs to process it.
    pub(super) fn is_compressed(&self) -> bool {
        self.headers.contains_key(header::CONTENT_ENCODING)
    }
}

type PendingPage = watch::Receiver<Option<Arc<CachedPage>>>;

#[derive(Default)]
pub struct CachedPageMap {
    all: HashMap<CacheKey, Arc<CachedPage>>,
    bytes: usize,
    /// The pages being rendered. An entry whose sender is gone is dead.
    rendering: Vec<(CacheKey, DataVersion, PendingPage)>,
}

/// A page that the request must render. Other requests for it wait until this is stored or dropped.
pub(super) struct CacheMiss {
    key: CacheKey,
    stamp: DataVersion,
    waiters: watch::Sender<Option<Arc<CachedPage>>>,
}

pub(super) enum CacheLookup {
    Hit(Response),
    Miss(CacheMiss),
}

impl CachedPageMap {
    fn insert(&mut self, key: CacheKey, kept: Arc<CachedPage>) {
        let weight = kept.size_bytes(&key);
        if let Some(before) = self.all.remove(&key) {
            self.bytes = self.bytes.saturating_sub(before.size_bytes(&key));
        }
        if self.all.len() >= CACHED_PAGES_MAX || self.bytes + weight > CACHE_BYTES_MAX {
            *self = Self::default();
        }
        if weight <= CACHE_BYTES_MAX {
            self.bytes += weight;
            self.all.insert(key, kept);
        }
    }
}

#[derive(Default)]
pub struct PageCache(Mutex<CachedPageMap>);

impl PageCache {
    /// Returns the page last cached under this key. It may be stale.
    pub(super) fn find(&self, key: &CacheKey) -> Option<Arc<CachedPage>> {
        self.0.lock().ok()?.all.get(key).cloned()
    }

    /// Finds the page of this data version, or waits for a request that is rendering it. Otherwise each write would make
    /// all readers render the same page at once.
    pub(super) async fn find_or_await_render(&self, key: CacheKey, stamp: DataVersion) -> CacheLookup {
        let (waiters, receiver) = watch::channel(None);
        let mut other = {
            let mut pages = self.0.lock().unwrap_or_else(std::sync::PoisonError::into_inner);
            if let Some(page) = pages.all.get(&key).and_then(|kept| kept.response_if_fresh(&stamp)) {
                return CacheLookup::Hit(page);
            }
            pages.rendering.retain(|(.., render)| render.has_changed().is_ok());
            let Some((.., other)) = pages.rendering.iter().find(|(of, version, _)| (of, version) == (&key, &stamp))
            else {
                pages.rendering.push((key.clone(), stamp.clone(), receiver));
                return CacheLookup::Miss(CacheMiss { key, stamp, waiters });
            };
            other.clone()
        };
        // A request waits only once, so pages that cannot be cached are not rendered in single file.
        let _ = tokio::time::timeout(RENDER_WAIT_MAX, other.changed()).await;
        let page = other.borrow().as_ref().and_then(|kept| kept.response_if_fresh(&stamp));
        page.map_or(CacheLookup::Miss(CacheMiss { key, stamp, waiters }), CacheLookup::Hit)
    }

    /// Caches a response if it is cacheable, and returns it, compressed if the client accepts that. `asked` is whether
    /// the handler checked authorisation. A page that sets a cookie is user-specific and is not cached, except for the
    /// `place` cookie, which depends only on the URL.
    pub(super) async fn store_response(
        &self,
        CacheMiss { key, stamp, waiters }: CacheMiss,
        route: &str,
        asked: bool,
        response: Response,
    ) -> Response {
        let own = response.headers().get_all(header::SET_COOKIE).iter().any(|c| !c.as_bytes().starts_with(b"place="));
        let keepable = response.extensions().get::<CacheableResponseMarker>().is_some();
        if response.status() != StatusCode::OK || own || !asked || !keepable {
            return response;
        }
        let (mut parts, body) = response.into_parts();
        // A page is fully rendered before the response is built, so reading the body back does not block.
        let Ok(mut body) = to_bytes(body, usize::MAX).await else {
            return Response::from_parts(parts, Body::empty());
        };
        if key.packed
            && body.len() >= COMPRESS_BYTES_MIN
            && let Some(smaller) = gzip_body(&body)
        {
            body = smaller;
            parts.headers.remove(header::CONTENT_LENGTH);
            parts.headers.insert(header::CONTENT_ENCODING, HeaderValue::from_static("gzip"));
            parts.headers.append(header::VARY, HeaderValue::from_static("accept-encoding"));
        }
        if body.len() <= PAGE_BYTES_MAX
            && let Ok(mut pages) = self.0.lock()
        {
            let mut kept =
                CachedPage { stamp, route: route.to_owned(), headers: parts.headers.clone(), body: body.clone() };
            // Insert an empty request id header now, so that each cache hit only replaces its value and does not grow
            // the header map.
            kept.headers.insert(REQUEST_ID_HEADER, HeaderValue::from_static(""));
            let kept = Arc::new(kept);
            waiters.send_replace(Some(kept.clone()));
            pages.insert(key, kept);
        }
        Response::from_parts(parts, Body::from(body))
    }
}

/// Whether a browser accepts gzip (RFC 9110, 12.5.3).
pub(super) fn accepts_gzip(headers: &HeaderMap) -> bool {
    let said = headers.get_all(header::ACCEPT_ENCODING).iter().filter_map(|value| value.to_str().ok());
    said.flat_map(|value| value.split(',')).any(|one| {
        let (name, weight) = one.split_once(';').unwrap_or((one, ""));
        let refused = weight.trim().strip_prefix("q=").is_some_and(|q| q.trim_matches(['0', '.']).is_empty());
        name.trim().eq_ignore_ascii_case("gzip") && !refused
    })
}

fn gzip_body(body: &[u8]) -> Option<Bytes> {
    let mut packer = GzEncoder::new(Vec::with_capacity(body.len() / 3), Compression::default());
    packer.write_all(body).ok()?;
    packer.finish().ok().map(Bytes::from)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The versions before and after a write.
    async fn make_versions(name: &str) -> [DataVersion; 2] {
        let url = std::env::temp_dir().join(format!("wugong-{name}-{}.db", std::process::id())).display().to_string();
        let db = store::Db::open(&store::DbOptions { url, threads: 1 }).unwrap();
        let before = db.data_version(uuid::Uuid::nil().into()).await.unwrap();
        std::thread::scope(|scope| {
            scope.spawn(|| store::migrate::migrate(&db, None, civic::time::Timestamp::from_millis(0)).unwrap());
        });
        [before, db.data_version(uuid::Uuid::nil().into()).await.unwrap()]
    }

    fn make_key(lines: String) -> CacheKey {
        let today = civic::time::CountyTimeZone::china().local_day_of(civic::time::Timestamp::from_millis(0));
        CacheKey {
            county: uuid::Uuid::nil().into(),
            today,
            manner: read_display_preferences(&HeaderMap::new(), false),
            is_first_visit: false,
            packed: true,
            notices: Vec::new(),
            lines,
        }
    }

    #[tokio::test]
    async fn readers_share_a_render_unless_it_is_older_or_personal() {
        let [old, new] = make_versions("renders").await;
        for (version, cookie, shares) in [(&old, "place=1", true), (&new, "place=1", false), (&old, "session=1", false)]
        {
            let cache = PageCache::default();
            let find = |version: &DataVersion| cache.find_or_await_render(make_key("/".to_owned()), version.clone());
            let CacheLookup::Miss(first) = find(&old).await else { panic!("the cache is empty") };
            let page = Response::builder()
                .extension(CacheableResponseMarker)
                .header(header::SET_COOKIE, cookie)
                .body(Body::empty())
                .unwrap();
            let (second, _) = tokio::join!(biased; find(version), cache.store_response(first, "/", true, page));
            assert_eq!(matches!(second, CacheLookup::Hit(_)), shares, "{version:?} {cookie}");
        }
    }

    #[test]
    fn a_page_is_packed_for_who_takes_it_so() {
        let takes = |value: &'static str| {
            accepts_gzip(&HeaderMap::from_iter([(header::ACCEPT_ENCODING, HeaderValue::from_static(value))]))
        };
        assert!(takes("gzip, deflate, br") && takes("br;q=1.0, GZIP;q=0.5"));
        assert!(
            !takes("gzip;q=0") && !takes("gzip; q=0.00, br") && !takes("identity") && !accepts_gzip(&HeaderMap::new())
        );
    }

    #[tokio::test]
    async fn kept_pages_never_weigh_more_than_their_bound() {
        let ([stamp, _], body) = (make_versions("weight").await, Bytes::from(vec![b'x'; PAGE_BYTES_MAX]));
        let mut pages = CachedPageMap::default();
        for n in 0..1000 {
            // Half of them under a key that is as long as a request's head may be.
            let lines = if n % 2 == 0 { format!("/{n}") } else { format!("/{n}{}", "x".repeat(60_000)) };
            let key = make_key(lines);
            for _ in 0..2 {
                pages.insert(
                    key.clone(),
                    Arc::new(CachedPage {
                        stamp: stamp.clone(),
                        route: String::new(),
                        headers: HeaderMap::new(),
                        body: body.clone(),
                    }),
                );
            }
            let held: usize = pages.all.iter().map(|(key, kept)| kept.size_bytes(key)).sum();
            assert_eq!(held, pages.bytes, "what is taken out is taken off");
            assert!(held <= CACHE_BYTES_MAX && !pages.all.is_empty(), "{held} bytes after {n}");
        }
    }
}

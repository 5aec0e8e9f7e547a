//! Public pages kept as they were rendered, for visitors without a session. A kept page is never older than the last acknowledged
//! write: it is only given out while the database's stamp is the one that it was rendered under. Without a stamp nothing is kept.
//! They are kept packed for browsers that take that, which is all of them: packing a page costs more than finding it.

use super::cookie::cookie;
use super::visit::{Look, REQUEST_ID, Theme, manner};
use super::words::Lang;
use axum::body::{Body, Bytes, to_bytes};
use axum::http::{HeaderMap, HeaderValue, StatusCode, header};
use axum::response::Response;
use civic::id::{CountyId, RetirementId};
use civic::retirement::Retirement;
use civic::time::Day;
use flate2::Compression;
use flate2::write::GzEncoder;
use std::collections::HashMap;
use std::io::Write;
use std::sync::{Arc, Mutex};
use store::Stamp;
use store::people::county::County;

/// Pages kept at most; past that, or past [`BYTES_MAX`], all are dropped, since a crawl through old pages should not push out
/// anything in particular.
const PAGES_MAX: usize = 2000;
/// Bytes of all kept pages with their keys: an address and a cookie in the key may be long, and whoever asks chooses them.
const BYTES_MAX: usize = 32 * 1024 * 1024;
/// The largest page kept, in bytes.
const PAGE_BYTES_MAX: usize = 128 * 1024;
/// What is shorter is as long when it is packed.
const PACKED_MIN: usize = 256;

/// Marks the answer of a route whose pages may be kept. Such a page holds no form key and nothing of the one reader.
#[derive(Clone, Copy)]
pub(super) struct Keepable;

/// What a public page depends on besides the data.
#[derive(Clone, PartialEq, Eq, Hash)]
pub(super) struct Key {
    county: CountyId,
    today: Day,
    manner: (Lang, Look, Theme),
    packed: bool,
    /// The notices can be some seconds older than the stamp; a page with the old ones must not outlive them.
    notices: Vec<RetirementId>,
    /// The address with its query, the place looked at last, and the county's host name and telephone number, which can be as old.
    lines: String,
}

impl Key {
    /// The key of the page at `here`, a path with its query, for a request with these headers.
    pub(super) fn new(county: &County, notices: &[Retirement], today: Day, here: &str, headers: &HeaderMap) -> Self {
        let [place, host, phone] =
            [cookie(headers, "place"), county.host.as_deref(), county.phone.as_deref()].map(Option::unwrap_or_default);
        Self {
            county: county.id,
            today,
            manner: manner(headers),
            packed: takes_packed(headers),
            notices: notices.iter().map(|one| one.id).collect(),
            lines: [here, place, host, phone].join("\n"),
        }
    }
}

/// One page with all headers of its answer.
pub(super) struct Kept {
    stamp: Stamp,
    route: String,
    headers: HeaderMap,
    body: Bytes,
}

impl Kept {
    /// About what it holds of the memory under that key.
    fn weight(&self, key: &Key) -> usize {
        let headers: usize = self.headers.iter().map(|(name, value)| name.as_str().len() + value.len()).sum();
        key.lines.len() + self.body.len() + headers
    }

    /// The page, if it is still what a fresh one would be.
    pub(super) fn page(&self, stamp: &Stamp) -> Option<Response> {
        (self.stamp == *stamp).then(|| {
            let mut response = Response::new(Body::from(self.body.clone()));
            *response.headers_mut() = self.headers.clone();
            response
        })
    }

    /// The route that made it, with `{name}` for what varies.
    pub(super) fn route(&self) -> &str {
        &self.route
    }

    /// Whether it is compressed, so that no layer has anything to add.
    pub(super) fn is_packed(&self) -> bool {
        self.headers.contains_key(header::CONTENT_ENCODING)
    }
}

#[derive(Default)]
struct Pages {
    all: HashMap<Key, Arc<Kept>>,
    bytes: usize,
}

impl Pages {
    fn put(&mut self, key: Key, kept: Kept) {
        let weight = kept.weight(&key);
        if let Some(before) = self.all.remove(&key) {
            self.bytes = self.bytes.saturating_sub(before.weight(&key));
        }
        if self.all.len() >= PAGES_MAX || self.bytes + weight > BYTES_MAX {
            *self = Self::default();
        }
        if weight <= BYTES_MAX {
            self.bytes += weight;
            self.all.insert(key, Arc::new(kept));
        }
    }
}

/// The kept pages.
#[derive(Default)]
pub struct Cache(Mutex<Pages>);

impl Cache {
    /// The page that was kept last under that key. It may be stale.
    pub(super) fn find(&self, key: &Key) -> Option<Arc<Kept>> {
        self.0.lock().ok()?.all.get(key).cloned()
    }

    /// Keeps an answer that may be kept, and gives it back, packed where that is wanted. `asked` says that its handler asked whether
    /// it may be shown. A page that sets a cookie is meant for one reader and is not kept; but the place looked at last is the
    /// address's own, whoever reads it.
    pub(super) async fn keep(
        &self,
        (key, stamp): (Key, Stamp),
        route: &str,
        asked: bool,
        response: Response,
    ) -> Response {
        let own = response.headers().get_all(header::SET_COOKIE).iter().any(|c| !c.as_bytes().starts_with(b"place="));
        let keepable = response.extensions().get::<Keepable>().is_some();
        if response.status() != StatusCode::OK || own || !asked || !keepable {
            return response;
        }
        let (mut parts, body) = response.into_parts();
        // A page is rendered whole before it is answered, so that reading it back does not wait for anything.
        let Ok(mut body) = to_bytes(body, usize::MAX).await else {
            return Response::from_parts(parts, Body::empty());
        };
        if key.packed
            && body.len() >= PACKED_MIN
            && let Some(smaller) = pack(&body)
        {
            body = smaller;
            parts.headers.remove(header::CONTENT_LENGTH);
            parts.headers.insert(header::CONTENT_ENCODING, HeaderValue::from_static("gzip"));
            parts.headers.append(header::VARY, HeaderValue::from_static("accept-encoding"));
        }
        if body.len() <= PAGE_BYTES_MAX
            && let Ok(mut pages) = self.0.lock()
        {
            let mut kept = Kept { stamp, route: route.to_owned(), headers: parts.headers.clone(), body: body.clone() };
            // Each answer replaces it, and so need not make its headers grow.
            kept.headers.insert(REQUEST_ID, HeaderValue::from_static(""));
            pages.put(key, kept);
        }
        Response::from_parts(parts, Body::from(body))
    }
}

/// Whether a browser takes packed pages (RFC 9110, 12.5.3).
pub(super) fn takes_packed(headers: &HeaderMap) -> bool {
    let said = headers.get_all(header::ACCEPT_ENCODING).iter().filter_map(|value| value.to_str().ok());
    said.flat_map(|value| value.split(',')).any(|one| {
        let (name, weight) = one.split_once(';').unwrap_or((one, ""));
        let refused = weight.trim().strip_prefix("q=").is_some_and(|q| q.trim_matches(['0', '.']).is_empty());
        name.trim().eq_ignore_ascii_case("gzip") && !refused
    })
}

fn pack(body: &[u8]) -> Option<Bytes> {
    let mut packer = GzEncoder::new(Vec::with_capacity(body.len() / 3), Compression::default());
    packer.write_all(body).ok()?;
    packer.finish().ok().map(Bytes::from)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn stamp() -> Stamp {
        let folder = std::env::temp_dir().join(format!("wugong-cache-{}", std::process::id()));
        std::fs::create_dir_all(&folder).unwrap();
        let url = folder.join("stamp.db").display().to_string();
        let db = store::Db::open(&store::Options { url, threads: 1 }).unwrap();
        store::migrate::migrate(&db, civic::time::Timestamp::from_millis(0)).unwrap();
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
        let stamps = std::iter::repeat_with(|| {
            std::thread::sleep(std::time::Duration::from_millis(25));
            runtime.block_on(db.stamp())
        });
        stamps.take(100).flatten().next().unwrap()
    }

    #[test]
    fn a_page_is_packed_for_who_takes_it_so() {
        let takes = |value: &'static str| {
            takes_packed(&HeaderMap::from_iter([(header::ACCEPT_ENCODING, HeaderValue::from_static(value))]))
        };
        assert!(takes("gzip, deflate, br") && takes("br;q=1.0, GZIP;q=0.5"));
        assert!(
            !takes("gzip;q=0") && !takes("gzip; q=0.00, br") && !takes("identity") && !takes_packed(&HeaderMap::new())
        );
    }

    #[test]
    fn kept_pages_never_weigh_more_than_their_bound() {
        let (stamp, body) = (stamp(), Bytes::from(vec![b'x'; PAGE_BYTES_MAX]));
        let county = CountyId::from(uuid::Uuid::nil());
        let today = civic::time::Zone::china().day(civic::time::Timestamp::from_millis(0));
        let mut pages = Pages::default();
        for n in 0..1000 {
            // Half of them under a key that is as long as a request's head may be.
            let lines = if n % 2 == 0 { format!("/{n}") } else { format!("/{n}{}", "x".repeat(60_000)) };
            let key =
                Key { county, today, manner: manner(&HeaderMap::new()), packed: true, notices: Vec::new(), lines };
            for _ in 0..2 {
                pages.put(
                    key.clone(),
                    Kept { stamp: stamp.clone(), route: String::new(), headers: HeaderMap::new(), body: body.clone() },
                );
            }
            let held: usize = pages.all.iter().map(|(key, kept)| kept.weight(key)).sum();
            assert_eq!(held, pages.bytes, "what is taken out is taken off");
            assert!(held <= BYTES_MAX && !pages.all.is_empty(), "{held} bytes after {n}");
        }
    }
}

//! The front of the site: it gives out a kept page before any route is looked for (decision 0500).
//!
//! It uses only what the process knows already. When anything must be read or decided, the request goes on to the routes.

use super::app::App;
use super::cache::{Key, takes_packed};
use super::route::router;
use super::{origin, session};
use axum::body::{Bytes, HttpBody};
use axum::extract::ConnectInfo;
use axum::http::request::Parts;
use axum::http::{HeaderValue, Method, Request, header};
use axum::response::Response;
use axum::{BoxError, Router};
use civic::id::Chance;
use std::convert::Infallible;
use std::net::SocketAddr;
use std::pin::Pin;
use std::sync::{Arc, Mutex, PoisonError};
use std::task::{Context, Poll};
use tower::{Service, ServiceExt};
use uuid::Uuid;

/// The request ids that one call to the operating system draws.
const IDS_AT_ONCE: usize = 256;

struct Site {
    app: App,
    routes: Router,
    ids: Mutex<Vec<[u8; 16]>>,
}

/// The whole site as a service. It answers exactly as [`router`] does. Cheap to clone.
#[derive(Clone)]
pub struct Front {
    site: Arc<Site>,
    peer: Option<SocketAddr>,
}

impl Front {
    /// The site of that application.
    pub fn new(app: App) -> Self {
        Self { site: Arc::new(Site { routes: router(app.clone()), app, ids: Mutex::default() }), peer: None }
    }

    /// The same site for the requests of one connection.
    #[must_use]
    pub fn for_peer(&self, peer: SocketAddr) -> Self {
        Self { site: self.site.clone(), peer: Some(peer) }
    }
}

impl<B> Service<Request<B>> for Front
where
    B: HttpBody<Data = Bytes> + Send + 'static,
    B::Error: Into<BoxError>,
{
    type Response = Response;
    type Error = Infallible;
    type Future = Pin<Box<dyn Future<Output = Result<Response, Infallible>> + Send>>;

    fn poll_ready(&mut self, _: &mut Context<'_>) -> Poll<Result<(), Infallible>> {
        Poll::Ready(Ok(()))
    }

    fn call(&mut self, request: Request<B>) -> Self::Future {
        let (Self { site, peer }, (mut head, body)) = (self.clone(), request.into_parts());
        Box::pin(async move {
            if body.is_end_stream()
                && let Some(page) = site.kept(&head).await
            {
                return Ok(page);
            }
            if let Some(peer) = peer {
                head.extensions.insert(ConnectInfo(peer));
            }
            site.routes.clone().oneshot(Request::from_parts(head, body)).await
        })
    }
}

impl Site {
    /// The kept, packed page for a browser without a session, if it is as fresh as the database.
    async fn kept(&self, head: &Parts) -> Option<Response> {
        let (app, headers) = (&self.app, &head.headers);
        let plain = head.method == Method::GET && !headers.contains_key(header::IF_NONE_MATCH);
        if !plain || !takes_packed(headers) || session::token(app, headers).is_some() {
            return None;
        }
        #[expect(clippy::disallowed_methods, reason = "it measures how long the answer takes; no rule reads it")]
        let began = std::time::Instant::now();
        let now = app.now();
        let county = app.known(&origin::host(headers, &head.uri), Some(now))?;
        if !app.custodies().fresh(county.id, now) || !app.custodies().is_open(county.id) {
            return None;
        }
        let notices = app.notices().known(county.id, now)?;
        let key =
            Key::new(&county, &notices, App::zone(&county).day(now), head.uri.path_and_query()?.as_str(), headers);
        // On PostgreSQL a stamp is a round trip, so only an address that has a page asks for one.
        let kept = app.cache().find(&key).filter(|kept| kept.is_packed())?;
        let mut page = kept.page(&app.db().stamp().await?)?;

        let mut text = Uuid::encode_buffer();
        let id: &str = self.request_id().hyphenated().encode_lower(&mut text);
        page.headers_mut().insert(super::visit::REQUEST_ID, HeaderValue::from_str(id).ok()?);
        let (route, micros) = (kept.route(), u64::try_from(began.elapsed().as_micros()).unwrap_or(u64::MAX));
        app.measures().page(county.id, true);
        app.measures().note(Some(county.id), "GET", route, 200, micros);
        // The same line as for every other answer. By its name the log knows that it may wait for the next ones.
        tracing::info!(name: KEPT_EVENT, target: "site::frame::visit", request = id, method = "GET", route, status = 200, ms = micros / 1000, "answered");
        Some(page)
    }

    fn request_id(&self) -> Uuid {
        let mut ids = self.ids.lock().unwrap_or_else(PoisonError::into_inner);
        if ids.is_empty() {
            ids.resize(IDS_AT_ONCE, [0; 16]);
            self.app.chance().fill(ids.as_flattened_mut());
        }
        uuid::Builder::from_random_bytes(ids.pop().unwrap_or_default()).into_uuid()
    }
}

/// The name of the log's event for a page that [`Front`] gave out.
pub const KEPT_EVENT: &str = "kept page";

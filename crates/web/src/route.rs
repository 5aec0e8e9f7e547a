//! Route declarations. Each route names its required `Action` and its properties in one place, beside its handler.

use super::form_state::{
    FORM_BYTES_MAX, FileUploadRouteMarker, FormState, OptionalFilesRouteMarker, PastedTableRouteMarker,
    RowFieldsRouteMarker, UPLOAD_REQUEST_BYTES_MAX,
};
use super::handler::{PageHandler, ResponseFuture, error_to_response};
use super::page_cache::CacheableResponseMarker;
use super::request_context::{RequestContext, RouteDeclaredAction, middleware::request_middleware};
use super::route_properties::{Mark, RouteProperties, UndeclaredTexts, collect_properties};
use super::{MenuEntry, factor_guard, plain_http, retired_routes};
use app::stylesheet::stylesheet_css;
use app::{App, Error};
use axum::Router;
use axum::extract::{DefaultBodyLimit, FromRequest, Request, State};
use axum::http::{HeaderName, HeaderValue, Method, StatusCode, header};
use axum::middleware::Next;
use axum::response::Response;
use axum::routing::{MethodFilter, MethodRouter, on};
use civic::people::standing::Action;
use sha2::{Digest, Sha256};
use std::collections::{HashMap, HashSet};
use std::sync::{Arc, LazyLock};
use std::time::Duration;
use tower_http::catch_panic::CatchPanicLayer;
use tower_http::compression::CompressionLayer;
use tower_http::compression::predicate::{DefaultPredicate, NotForContentType, Predicate};

/// Time limit of a request including its body, sized for the largest upload on a weak signal.
pub(super) const REQUEST_TIMEOUT: Duration = Duration::from_secs(300);

#[derive(Clone)]
pub struct Route {
    /// GET or POST.
    pub method: Method,
    /// The path pattern, with `{name}` placeholders.
    pub path: &'static str,
    /// The action that the user must be authorised for.
    pub action: Action,
    /// `None` for a POST route, which takes the entry of the nearest page.
    pub menu_entry: Option<MenuEntry>,
    /// Why a phone that stayed signed in opens this route without the password. `None` is the default.
    pub own_phone_reason: Option<&'static str>,
    pub(crate) properties: RouteProperties,
    handler: MethodRouter<App>,
    keepable: bool,
}

/// A type-erased handler, so that the code that calls it is compiled once and not for each handler.
pub(super) type ErasedHandler = Arc<dyn Fn(Request, App) -> ResponseFuture + Send + Sync>;

/// What the middleware knows about each path pattern before a handler runs.
pub(crate) struct RouteTable {
    pub(super) properties: HashMap<&'static str, RouteProperties>,
    pub(super) cacheable: HashSet<&'static str>,
    pub(super) menu_entries: HashMap<&'static str, MenuEntry>,
    pub(super) open_on_own_phone: HashSet<(Method, &'static str)>,
}

impl RouteTable {
    fn new(routes: &[Route]) -> Self {
        let pages: HashMap<_, _> = routes.iter().filter_map(|route| Some((route.path, route.menu_entry?))).collect();
        let find_nearest_entry = |path: &str| {
            let mut parents = std::iter::successors(Some(path), |path| Some(path.rsplit_once('/')?.0));
            parents.find_map(|parent| pages.get(parent).copied())
        };
        Self {
            properties: collect_properties(routes),
            cacheable: routes.iter().filter(|route| route.keepable).map(|route| route.path).collect(),
            open_on_own_phone: routes
                .iter()
                .filter(|route| route.own_phone_reason.is_some())
                .map(|route| (route.method.clone(), route.path))
                .collect(),
            menu_entries: routes
                .iter()
                .filter_map(|route| Some((route.path, find_nearest_entry(route.path)?)))
                .collect(),
        }
    }
}

impl Route {
    /// Declares a GET route.
    pub fn get<H, T>(path: &'static str, action: Action, entry: MenuEntry, handler: H) -> Self
    where
        H: PageHandler<T>,
    {
        Self { menu_entry: Some(entry), ..Self::new(Method::GET, MethodFilter::GET, path, action, handler) }
    }
    /// Declares a POST route, which must go on with `.texts(..)` or `.no_public_text()`.
    pub fn post<H, T>(path: &'static str, action: Action, handler: H) -> UndeclaredTexts
    where
        H: PageHandler<T>,
    {
        UndeclaredTexts(Self::new(Method::POST, MethodFilter::POST, path, action, handler))
    }
    fn new<H, T>(method: Method, filter: MethodFilter, path: &'static str, action: Action, handler: H) -> Self
    where
        H: PageHandler<T>,
    {
        let own: ErasedHandler = Arc::new(move |request, app| handler.clone().handle(request, app));
        Self::from_erased_handler(method, filter, path, action, own)
    }
    fn from_erased_handler(
        method: Method,
        filter: MethodFilter,
        path: &'static str,
        action: Action,
        own: ErasedHandler,
    ) -> Self {
        let writes = method == Method::POST;
        let handler = on(filter, async move |State(app): State<App>, request: Request| {
            let ctx = request.extensions().get::<RequestContext>();
            if ctx.is_some_and(|ctx| ctx.is_marked(Mark::SignInStep))
                && plain_http::would_drop_session_cookie(app.setup(), request.headers())
            {
                return error_to_response(Error::PlainHttp);
            }
            if let Some(ctx) = factor_guard::find_request_lacking_second_factor(action, &request) {
                return Box::pin(factor_guard::redirect_to_enrolment_or_refuse(ctx, request, app))
                    .await
                    .unwrap_or_else(error_to_response);
            }
            let guarded =
                ctx.and_then(|ctx| ctx.properties().find_retirement(writes).map(|function| (ctx.clone(), function)));
            if let Some((ctx, function)) = guarded
                && let Err(error) = retired_routes::refuse_if_feature_retired(&ctx, function).await
            {
                // Read the form so that the error page can echo the input.
                let _ = FormState::from_request(request, &app).await;
                return error_to_response(error);
            }
            super::errand::run_with_delegated_task_guard((action, path), own, request, app).await
        });
        let handler = handler.layer(axum::Extension(RouteDeclaredAction(action)));
        Self {
            method,
            path,
            action,
            menu_entry: None,
            own_phone_reason: None,
            properties: RouteProperties::default(),
            handler,
            keepable: false,
        }
    }
    /// Opens the route to a village post's phone that stayed signed in, and so to whoever finds that phone. An `{id}`
    /// must name an ordinary need or its answer's promise. Anything else asks for the password, as does a list as a file.
    #[must_use]
    pub fn open_on_own_phone(self, reason: &'static str) -> Self {
        Self { own_phone_reason: Some(reason), ..self }
    }
    /// Allows file uploads (photos, voice notes, tables). Other routes refuse a body above the limit for text forms.
    #[must_use]
    pub fn with_file_uploads(mut self) -> Self {
        self.handler = self.handler.layer(DefaultBodyLimit::max(2 * UPLOAD_REQUEST_BYTES_MAX));
        self.handler = self.handler.layer(axum::Extension(FileUploadRouteMarker));
        self
    }
    /// For a form that can report a danger. Its handler must read the files with `ReportAttachments`.
    #[must_use]
    pub fn with_optional_files(mut self) -> Self {
        self.handler = self.handler.layer(axum::Extension(OptionalFilesRouteMarker));
        self.with_file_uploads()
    }
    /// Allows the upload of a table, as a file or as pasted text.
    #[must_use]
    pub fn with_table_upload(mut self) -> Self {
        self.handler = self.handler.layer(axum::Extension(PastedTableRouteMarker));
        self.with_file_uploads()
    }
    /// Allows a form that has several fields for each row of a long list.
    #[must_use]
    pub fn with_fields_for_each_row(mut self) -> Self {
        self.handler = self.handler.layer(axum::Extension(RowFieldsRouteMarker));
        self
    }
    /// Passes each response to a GET request through `rewrite`, before it is cached.
    #[must_use]
    pub fn with_response_rewriter(mut self, rewrite: fn(RequestContext, Response) -> ResponseFuture) -> Self {
        self.handler = self.handler.layer(axum::middleware::from_fn(move |request: Request, next: Next| async move {
            let ctx = request.extensions().get::<RequestContext>().filter(|_| request.method() == Method::GET).cloned();
            let response = next.run(request).await;
            match ctx {
                Some(ctx) => rewrite(ctx, response).await,
                None => response,
            }
        }));
        self
    }

    /// Marks a public page as cacheable for visitors without a session. It must hold no form and nothing user-specific.
    #[must_use]
    pub fn with_page_caching(mut self) -> Self {
        self.handler = self.handler.layer(axum::middleware::map_response(async |mut response: Response| {
            response.extensions_mut().insert(CacheableResponseMarker);
            response
        }));
        self.keepable = true;
        self
    }
    /// Lets the browser restore a public form from its history on "back". A visitor without a session then keeps the
    /// same idempotency key, so resending has no second effect; any other request gets a fresh page. The page must show
    /// nothing user-specific.
    #[must_use]
    pub fn with_browser_history_restore(mut self) -> Self {
        self.handler = self.handler.layer(axum::middleware::map_response(async |mut response: Response| {
            response.extensions_mut().insert(HistoryRestorableMarker);
            response
        }));
        self
    }
}

/// Marks a response that the browser may restore from its history, for visitors without a session.
#[derive(Clone, Copy)]
pub(super) struct HistoryRestorableMarker;

/// Builds a router from `routes`, with the middleware that every response passes through.
pub fn assemble_router(app: App, routes: Vec<Route>) -> Router {
    assemble_router_with_timeout(app, routes, REQUEST_TIMEOUT)
}

/// Like `assemble_router`, with another request timeout, for a test that cannot wait for minutes.
pub fn assemble_router_with_timeout(app: App, routes: Vec<Route>, patience: Duration) -> Router {
    let table = Arc::new(RouteTable::new(&routes));
    // Do not compress PDFs and audio, because viewers and players need the `Content-Length` that on-the-fly
    // compression removes.
    let compressed = DefaultPredicate::new()
        .and(NotForContentType::const_new("application/pdf"))
        .and(NotForContentType::const_new("audio/"));
    let mut router = Router::new();
    for route in routes {
        router = router.route(route.path, route.handler);
    }
    router
        .fallback(async || error_to_response(Error::NotFound))
        .method_not_allowed_fallback(async || error_to_response(Error::NotFound))
        // Outermost first. Each call of `layer` boxes every route once more, and each request clones those boxes.
        .layer((
            CompressionLayer::new().compress_when(compressed),
            axum::middleware::from_fn_with_state((app.clone(), table), request_middleware),
            CatchPanicLayer::custom(|_: Box<dyn std::any::Any + Send>| {
                error_to_response(Error::Internal("a handler panicked".to_owned()))
            }),
            axum::middleware::from_fn_with_state(patience, enforce_timeout),
            DefaultBodyLimit::max(FORM_BYTES_MAX),
        ))
        .with_state(app)
}

/// Turns the response into 304 if its ETag matches `has`, the request's `If-None-Match` (RFC 9110, 13.1.2).
pub(super) fn apply_if_none_match(has: &HeaderValue, response: &mut Response) {
    let Some(mark) = response.headers().get(header::ETAG).and_then(|mark| mark.to_str().ok()) else { return };
    // The comparison is weak: proxies add and remove `W/`.
    let fits = |one: &str| one == "*" || one.trim_start_matches("W/") == mark.trim_start_matches("W/");
    let same = has.to_str().is_ok_and(|has| has.split(',').map(str::trim).any(fits));
    if same && response.status() == StatusCode::OK {
        *response.status_mut() = StatusCode::NOT_MODIFIED;
        *response.body_mut() = axum::body::Body::empty();
        for name in [header::CONTENT_LENGTH, header::CONTENT_TYPE, header::CONTENT_ENCODING] {
            response.headers_mut().remove(name);
        }
    }
}

/// Aborts a request that takes too long. Otherwise a connection whose client lost signal midway would stay open for
/// ever.
async fn enforce_timeout(State(patience): State<Duration>, request: Request, next: Next) -> Response {
    tokio::time::timeout(patience, next.run(request)).await.unwrap_or_else(|_| error_to_response(Error::TooSlow))
}

/// Adds the security headers to a response: no request leaves the installation's origin, nothing runs inline, and no
/// page can be framed.
pub fn add_security_headers(app: &App, response: &mut Response) {
    let headers = response.headers_mut();
    // HSTS (RFC 6797): once reached over https, a browser uses nothing else for a year. Subdomains are not included,
    // since they are not ours.
    if app.setup().base_url.starts_with("https://") {
        headers.entry(header::STRICT_TRANSPORT_SECURITY).or_insert(HeaderValue::from_static("max-age=31536000"));
    }
    headers.reserve(SECURITY_HEADERS.len());
    for (name, value) in &SECURITY_HEADERS {
        headers.entry(name).or_insert_with(|| value.clone());
    }
}

/// Sets the usual content security policy with one more allowed origin for images.
pub(super) fn allow_image_origin(origin: &str, response: &mut Response) {
    widen_policy("img-src", origin, response);
}

/// Allows the program's own style sheet inside the page, and no other.
pub(super) fn allow_inline_style(response: &mut Response) {
    static HASH: LazyLock<String> =
        LazyLock::new(|| format!("'sha256-{}'", data_encoding::BASE64.encode(&Sha256::digest(stylesheet_css()))));
    widen_policy("style-src 'self'", &HASH, response);
}

fn widen_policy(after: &str, source: &str, response: &mut Response) {
    let [(name, usual), ..] = &SECURITY_HEADERS;
    let policy = response
        .headers()
        .get(name)
        .unwrap_or(usual)
        .to_str()
        .unwrap_or_default()
        .replace(after, &format!("{after} {source}"));
    if let Ok(policy) = HeaderValue::try_from(policy) {
        response.headers_mut().insert(name, policy);
    }
}

/// The security headers of every response. A static, so that names and values are checked at compile time and not on
/// every request.
static SECURITY_HEADERS: [(HeaderName, HeaderValue); 8] = [
    static_header(
        "content-security-policy",
        "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data: blob:; media-src 'self' blob:; font-src 'self'; \
         connect-src 'self'; manifest-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'",
    ),
    static_header("x-content-type-options", "nosniff"),
    static_header("referrer-policy", "same-origin"),
    static_header("x-frame-options", "DENY"),
    static_header(
        "permissions-policy",
        "geolocation=(self), camera=(self), microphone=(self), payment=(), usb=(), interest-cohort=()",
    ),
    static_header("cross-origin-opener-policy", "same-origin"),
    static_header("cross-origin-resource-policy", "same-origin"),
    static_header("cache-control", "no-store"),
];

const fn static_header(name: &'static str, value: &'static str) -> (HeaderName, HeaderValue) {
    (HeaderName::from_static(name), HeaderValue::from_static(value))
}

//! The middleware that builds the context of every request, and finishes and logs its response.

use super::{REQUEST_ID_HEADER, REQUEST_LOG_TARGET, RequestContext, read_display_preferences};
use crate::access_log::{self};
use crate::cookies::find_cookie;
use crate::county_facts::CountyFacts;
use crate::form_state::FormState;
use crate::handler::error_to_response;
use crate::layout::{append_submitted_text_if_missing, render_error};
use crate::origin::{self, RequestOrigin};
use crate::page_cache::{CacheKey, CacheLookup, PageCache};
use crate::route::{HistoryRestorableMarker, RouteTable, add_security_headers, apply_if_none_match};
use crate::session::{self};
use app::opaque_arc::OpaqueArc;
use app::{App, Error, Lang};
use axum::extract::{FromRequest, MatchedPath, Request, State};
use axum::http::{HeaderValue, Method, StatusCode, header};
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use civic::id::{CountyId, Entropy};
use civic::time::Timestamp;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

/// Maps an error response that axum produced by itself, such as for an unparsable path or query, to our error type.
fn axum_rejection_to_error(response: &Response) -> Option<Error> {
    let plain = response
        .headers()
        .get(header::CONTENT_TYPE)
        .is_none_or(|kind| kind.to_str().is_ok_and(|kind| kind.starts_with("text/plain")));
    match response.status() {
        _ if !plain => None,
        StatusCode::NOT_FOUND | StatusCode::METHOD_NOT_ALLOWED => Some(Error::NotFound),
        StatusCode::PAYLOAD_TOO_LARGE => Some(Error::TooLarge),
        status if status.is_client_error() => Some(Error::Malformed),
        status if status.is_server_error() => Some(Error::Internal(format!("answered {status} without a page"))),
        _ => None,
    }
}

/// The outermost middleware, through which every request and response passes.
pub(crate) async fn request_middleware(
    State((app, routes)): State<(App, Arc<RouteTable>)>,
    request: Request,
    next: Next,
) -> Response {
    #[expect(clippy::disallowed_methods, reason = "it measures how long the answer takes; no rule reads it")]
    let began = std::time::Instant::now();
    let method = if request.method() == Method::POST { "POST" } else { "GET" };
    let route = request.extensions().get::<MatchedPath>().cloned();
    let has = request.headers().get(header::IF_NONE_MATCH).cloned();
    let outbox = request.headers().get(crate::outbox::OUTBOX_HEADER).filter(|_| method == "POST").cloned();
    let slip_key = request.extensions().get::<crate::slip_address::BrowserKey>().cloned();
    let (request, unread) = crate::unread_body::track_unread_body(request);
    let mut county = None;
    let mut response = store::share_read_transaction(handle_request(&app, &routes, request, next, &mut county)).await;
    unread.drain().await;
    if let Some(key) = slip_key {
        response = key.hide_codes(response).await;
    }
    if let Some(has) = has {
        apply_if_none_match(&has, &mut response);
    }
    if let Some(said) = outbox {
        crate::outbox::acknowledge_delivery(said, &mut response);
    }
    add_security_headers(&app, &mut response);
    let micros = u64::try_from(began.elapsed().as_micros()).unwrap_or(u64::MAX);
    app.metrics().record_response(
        county,
        method,
        route.as_ref().map_or("-", MatchedPath::as_str),
        response.status().as_u16(),
        micros,
    );
    response
}

/// Builds the request context, runs the handler, and renders any error in the user's language.
async fn handle_request(
    app: &App,
    routes: &Arc<RouteTable>,
    mut request: Request,
    next: Next,
    reached: &mut Option<CountyId>,
) -> Response {
    let started = app.now();
    let headers = request.headers();
    let host = origin::request_host(headers, request.uri());
    let path = request.uri().path().to_owned();
    let method = request.method().clone();
    // Log the route pattern and never the path, because a path may contain a receipt code or one-time token that gives
    // access to private data.
    let route = request.extensions().get::<MatchedPath>().map_or("-", |m| m.as_str()).to_owned();
    let request_id = app.entropy().key().to_string();
    if let Some(answer) = crate::basic_routes::answer_health_check(app, &request.uri().clone(), &request_id).await {
        return add_request_id(answer, request_id);
    }
    if method.is_safe()
        && let Some(meant) = crate::url_punctuation::find_url_without_trailing_text(request.uri())
    {
        return log_response(app, crate::redirect_see_other(meant), (request_id, method, route, started));
    }
    let peer = request.extensions().get::<axum::extract::ConnectInfo<std::net::SocketAddr>>().map(|info| info.0.ip());
    let address = origin::client_ip_address(headers, app.setup().behind_proxy, peer);
    let client = origin::hash_ip_to_rate_limit_bucket(&app.setup().secret, &origin::format_client_network(address));
    if app.setup().behind_proxy {
        app.metrics().client_spread.record_request(&client);
    }

    let found = app.resolve_county(&host).await;
    if let Ok(county) = &found
        && let Some(answer) =
            crate::custody::build_moved_or_closed_response(app, county.as_deref(), &host, headers, request.uri())
    {
        return log_response(app, answer, (request_id, method, route, started));
    }
    let county = match found {
        Ok(Some(county)) => county,
        Ok(None) => {
            return (
                StatusCode::NOT_FOUND,
                format!("no county answers under this name\n{}", app.locale(Lang::Zh).t("first-no-county")),
            )
                .into_response();
        }
        Err(error) => {
            tracing::error!(request = request_id, %error, "the counties cannot be read");
            // Without a county no page can be rendered, so respond with plain text.
            let lang = find_cookie(headers, "lang").and_then(Lang::parse).unwrap_or_default();
            let error = Error::Store(error);
            let w = app.locale(lang);
            let cause = w.t(&format!("{}-text", error.message_key_prefix()));
            return (error.status(), format!("{cause}\n{}", w.t("error-nobody-told"))).into_response();
        }
    };
    *reached = Some(county.id);
    let zone = App::county_time_zone(&county);
    let today = zone.local_day_of(started);
    let (lang, look, theme) = read_display_preferences(headers, county.demo);
    let token = session::find_session_token(app, headers).map(str::to_owned);
    let reads = method == Method::GET || method == Method::HEAD;
    let from = if reads {
        RequestOrigin::Here
    } else {
        origin::classify_origin(headers, &host, &app.absolute_url(&county, ""))
    };
    let here = request.uri().path_and_query().map_or_else(|| path.clone(), |p| p.as_str().to_owned());
    let loaded = match &token {
        // A paused county serves only public pages, because it cannot write the access log that other pages need.
        _ if (!reads || token.is_some())
            && !path.starts_with("/assets/")
            && !app.hosting_state_cache().is_county_open(county.id) =>
        {
            Err(Error::Store(store::Error::Busy))
        }
        Some(token) if !path.starts_with("/assets/") => {
            session::load_signed_in_user(app, county.id, token, address, started, today).await
        }
        _ => Ok(None),
    };
    let notices = if loaded.is_ok() && !path.starts_with("/assets/") {
        app.retirement_notice_cache().get_or_load(app, county.id, started).await
    } else {
        Arc::default()
    };
    // Read the database's data version before anything else, so that a write during rendering makes the cached page
    // stale at once.
    let may_be_kept = matches!(loaded, Ok(None)) && method == Method::GET && routes.cacheable.contains(route.as_str());
    let stamp = if may_be_kept { app.db().data_version(county.id).await } else { None };
    let mut keep = None;
    if let Some(stamp) = stamp {
        let key = CacheKey::new(&county, &notices, today, &here, headers);
        let found = app.get_or_init_extension::<PageCache>().find_or_await_render(key, stamp).await;
        app.metrics().record_cache_lookup(county.id, matches!(found, CacheLookup::Hit(_)));
        match found {
            // A cached page needs no authorisation check: only pages that passed one when they were rendered are cached.
            CacheLookup::Hit(page) => return log_response(app, page, (request_id, method, route, started)),
            CacheLookup::Miss(miss) => keep = Some(miss),
        }
    }
    let county_facts = if loaded.is_ok() && !path.starts_with("/assets/") {
        CountyFacts::load(app, county.id, started, today).await
    } else {
        Arc::default()
    };
    let mut ctx = RequestContext {
        county: county.clone(),
        zone,
        now: started,
        today,
        lang,
        look,
        theme,
        here,
        path: path.clone(),
        route: route.clone(),
        routes: routes.clone(),
        menu_entry: routes.menu_entries.get(route.as_str()).copied().unwrap_or(crate::MenuEntry::Help),
        signed: None,
        phone_owner: None,
        client,
        address,
        request_id: request_id.clone(),
        cookies: OpaqueArc::new(headers.clone()),
        own_page: from == RequestOrigin::Here,
        notices,
        sent: Arc::default(),
        errand_form: Arc::default(),
        pictures_from: Arc::default(),
        register_names: None,
        county_facts,
        locale: app.locale(lang),
        token: None,
        action: None,
        asked: Arc::new(AtomicBool::new(false)),
        let_in: Arc::default(),
        kept_step: Arc::default(),
        masked_input: Arc::default(),
        app: app.clone(),
    };
    let loaded = match loaded {
        Ok(Some(owner)) if owner.session.is_desk_only_at(started) => {
            ctx.phone_owner = Some(Arc::new(owner.clone()));
            let opens = Box::pin(crate::own_phone::opens_without_password(&ctx, routes, &method)).await;
            opens.map(|opens| opens.then_some(owner))
        }
        loaded => loaded,
    };
    let mut response = match loaded {
        Err(error) => {
            // The session cannot be loaded right now. Read the form anyway, so that the error page can echo its input.
            if !reads && from != RequestOrigin::Elsewhere {
                request.extensions_mut().insert(ctx.clone());
                let _ = FormState::from_request(request, app).await;
            }
            error_to_response(error)
        }
        // Reject a cross-site write. Also reject a hidden origin if there is no session, because there is then no CSRF
        // token to check.
        Ok(signed) if from == RequestOrigin::Elsewhere || (from == RequestOrigin::Withheld && signed.is_none()) => {
            error_to_response(Error::Stale)
        }
        Ok(signed) => {
            if signed.is_some() {
                ctx.token = token;
            }
            ctx.signed = signed.map(Arc::new);
            ctx.guess_vocabulary();
            if !reads {
                // Ignore errors: if the database is unreachable, the handler gets the same error and echoes the input.
                let serial = app.setup().serial;
                let _ = app.db().read(county.id, move |tx| serial.advance_past_newest_audit_entry(tx)).await;
            }
            request.extensions_mut().insert(ctx.clone());
            let response = crate::demo_texts::translate_response(&ctx, next.run(request).await).await;
            let mut response = Box::pin(crate::masking::mask_response(&ctx, response)).await;
            if ctx.inlines_style() {
                crate::route::allow_inline_style(&mut response);
            }
            if let Some(origin) = ctx.pictures_from.get() {
                crate::route::allow_image_origin(origin, &mut response);
            }
            match keep {
                None => response,
                Some(keep) => {
                    // `CacheLayer` serves a cached page unchanged, so add the headers before caching.
                    add_security_headers(app, &mut response);
                    app.get_or_init_extension::<PageCache>()
                        .store_response(keep, &route, ctx.asked.load(Ordering::SeqCst), response)
                        .await
                }
            }
        }
    };
    let refused = response.extensions_mut().remove::<Error>().or_else(|| axum_rejection_to_error(&response));
    // A handler that responds without an authorisation check is a security hole. Block it here; the tests find it.
    let shown = response.status().is_success() || response.status().is_redirection();
    if refused.is_none() && shown && !ctx.asked.load(Ordering::SeqCst) {
        tracing::error!(route, "a handler answered without asking");
        response = error_to_response(Error::NotFound);
        response.extensions_mut().remove::<Error>();
    }
    if let Some(error) = refused {
        response = match Box::pin(crate::struck::describe_if_struck(&ctx, &error)).await {
            Some(text) => crate::layout::render_struck(&ctx, text),
            None => render_error(&ctx, &method, &error),
        };
        add_error_headers(&mut response);
        if ctx.inlines_style() {
            crate::route::allow_inline_style(&mut response);
        }
    } else if !reads && response.status() == StatusCode::UNPROCESSABLE_ENTITY {
        // A redisplayed form page may show people's names, so log the access.
        access_log::log_access_for_redisplayed_form(&ctx);
        response = append_submitted_text_if_missing(&ctx, response).await;
    } else if reads && response.status().is_success() {
        access_log::log_personal_data_access(&ctx);
        response = crate::in_browser::hand_over_if_needed(&ctx, response)
            .await
            .unwrap_or_else(|error| render_error(&ctx, &method, &error));
    } else if response.status().is_success() {
        // A POST can also return personal data: a form preview, or the data pack of the offline meeting app (kit).
        access_log::log_access_for_redisplayed_form(&ctx);
    } else if !reads {
        if response.status().is_redirection() {
            app.metrics().machine_watch.note_saved_form();
        }
        crate::next_task::remember_saved_form(&ctx, &mut response);
        crate::masking::pass_notice_on(&ctx, &mut response);
    }

    crate::way_back::pass_step_on(&ctx, !reads, &mut response);
    if ctx.signed.is_none() && reads && response.extensions().get::<HistoryRestorableMarker>().is_some() {
        response.headers_mut().insert(header::CACHE_CONTROL, HeaderValue::from_static("private, no-cache"));
    }
    log_response(app, response, (request_id, method, route, started))
}

/// RFC 9110 wants a challenge with 401 (15.5.2), and the connection closed with 408 (15.5.9).
fn add_error_headers(response: &mut Response) {
    let (name, value) = match response.status() {
        StatusCode::UNAUTHORIZED => (header::WWW_AUTHENTICATE, r#"Cookie realm="wugong", form-action="/sign-in""#),
        StatusCode::REQUEST_TIMEOUT => (header::CONNECTION, "close"),
        _ => return,
    };
    response.headers_mut().insert(name, HeaderValue::from_static(value));
}

/// Logs a request, and adds its id to the response.
fn log_response(
    app: &App,
    response: Response,
    (request_id, method, route, started): (String, Method, String, Timestamp),
) -> Response {
    let status = response.status().as_u16();
    let ms = app.now().millis() - started.millis();
    tracing::info!(target: REQUEST_LOG_TARGET, request = request_id, %method, route, status, ms, "answered");
    add_request_id(response, request_id)
}

/// Adds the request id header to a response.
fn add_request_id(mut response: Response, request_id: String) -> Response {
    if let Ok(value) = HeaderValue::try_from(request_id) {
        response.headers_mut().insert(REQUEST_ID_HEADER, value);
    }
    response
}

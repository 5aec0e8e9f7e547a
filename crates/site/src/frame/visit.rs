//! A visit: one request with everything that the frame knows of it.

use super::app::App;
use super::cache::Key;
use super::cookie::cookie;
use super::error::{Error, Result};
use super::fields::Fields;
use super::layout::{error_page, with_words};
use super::opened::{self, LetIn};
use super::origin::{self, From};
use super::route::{KeptPaths, Returns, secure, unchanged};
use super::sent::Sent;
use super::session::{self, Signed};
use super::shared::Shared;
use super::words::{Lang, W};
use axum::extract::{FromRequest, FromRequestParts, MatchedPath, Request, State};
use axum::http::request::Parts;
use axum::http::{HeaderMap, HeaderName, HeaderValue, Method, StatusCode, header};
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use civic::hex::hex;
use civic::id::{AccountId, Chance, CountyId, OrganisationId, PlaceId, ResidentId};
use civic::people::organisation::Organisation;
use civic::people::sign_in::keyed;
use civic::people::standing::{Action, Asker, Permit, Post, Visibility, permit};
use civic::record::Actor;
use civic::time::{Day, Timestamp, Zone};
use sha2::{Digest, Sha256};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex};
use store::people::county::County;
use subtle::ConstantTimeEq;

/// Size and calm of a page.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Look {
    /// As it comes.
    #[default]
    Plain,
    /// Elder mode: larger, fewer things.
    Elder,
    /// Elder mode, one step larger.
    ElderMax,
}

/// Light or dark, when the reader chose; otherwise the system's.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Theme {
    /// The system's.
    #[default]
    System,
    /// Light.
    Light,
    /// Dark.
    Dark,
}

/// The header that names a request as the log does.
pub(super) const REQUEST_ID: HeaderName = HeaderName::from_static("x-request-id");

/// How the reader wants pages shown, by the cookies.
pub(super) fn manner(headers: &HeaderMap) -> (Lang, Look, Theme) {
    let look = match cookie(headers, "look") {
        Some("elder") => Look::Elder,
        Some("max") => Look::ElderMax,
        _ => Look::Plain,
    };
    let theme = match cookie(headers, "theme") {
        Some("light") => Theme::Light,
        Some("dark") => Theme::Dark,
        _ => Theme::System,
    };
    (cookie(headers, "lang").and_then(Lang::parse).unwrap_or_default(), look, theme)
}

/// The action that a route declared.
#[derive(Clone, Copy, Debug)]
pub(super) struct Declared(pub(super) Action);

/// One request. Cheap to clone.
#[derive(Clone)]
pub struct Visit {
    /// The application.
    pub app: App,
    /// The county asked for.
    pub county: Arc<County>,
    pub zone: Zone,
    /// The moment of the request; everything in it happens then.
    pub now: Timestamp,
    /// Its legal day.
    pub today: Day,
    /// The language.
    pub lang: Lang,
    pub look: Look,
    pub theme: Theme,
    /// The path asked for.
    pub path: String,
    /// The route that it matched, with `{name}` for what varies.
    pub(crate) route: String,
    /// Path and query, to come back to.
    pub here: String,
    pub signed: Option<Arc<Signed>>,
    /// The group of the client's address, for rate limits only ([`Visit::subject`]).
    pub client: String,
    /// The number of the request in the log.
    pub request_id: String,
    /// Whether a write came from a page of ours, as far as the browser says.
    pub(super) own_page: bool,
    pub(super) notices: super::retired::Standing,
    cookies: Shared<HeaderMap>,
    sent: Arc<Mutex<Option<Sent>>>,
    pub(super) errand_form: Arc<std::sync::OnceLock<super::errand::Form>>,
    /// The origin of the tiles that this page shows.
    pictures_from: Arc<std::sync::OnceLock<String>>,
    token: Option<String>,
    action: Option<Action>,
    asked: Arc<AtomicBool>,
    pub(super) let_in: Arc<Mutex<LetIn>>,
}

impl Visit {
    /// The words.
    pub fn w(&self) -> W {
        self.app.words(self.lang)
    }

    /// A cookie of this request.
    pub fn cookie(&self, name: &str) -> Option<&str> {
        cookie(&self.cookies, name)
    }

    /// The `Host` header, in lower case.
    pub(super) fn host(&self) -> String {
        origin::host(&self.cookies, &axum::http::Uri::default()).to_ascii_lowercase()
    }

    /// Whether a new session also needs a cookie that is not `Secure`.
    pub(super) fn needs_plain_cookie(&self) -> bool {
        super::plain_http::used(&self.cookies) && super::plain_http::allowed(self.app.setup(), &self.cookies)
    }

    /// The resident as whom somebody is signed in for their own things; `None` for an account that is nobody on the roll. A helper sees and
    /// changes none of what is a person's own: that is done by the person, or on paper with the committee.
    pub fn own_resident(&self) -> Result<Option<ResidentId>> {
        let signed = self.signed.as_ref().ok_or(Error::SignIn)?;
        if signed.helped.is_some() {
            return Err(Error::Forbidden);
        }
        Ok(signed.resident.as_ref().map(|resident| resident.id))
    }

    /// The same visit, asking the guard about another action.
    pub(crate) fn asking(&self, action: Action) -> Self {
        Self { action: Some(action), ..self.clone() }
    }

    /// The resident who is signed in, or in whose name a helper acts.
    pub fn resident(&self) -> Result<ResidentId> {
        let signed = self.signed.as_ref().ok_or(Error::SignIn)?;
        Ok(signed.resident.as_ref().ok_or(Error::Forbidden)?.id)
    }

    /// The phone by which a resident is signed in, so that no form asks for it again (limit AF2). Empty for a helper and for a visitor.
    pub async fn own_phone(&self) -> Result<String> {
        let Ok(Some(_)) = self.own_resident() else { return Ok(String::new()) };
        let id = self.account()?;
        let account = self.app.db().read(self.county.id, move |tx| tx.get(id)).await?;
        Ok(account.phone.unwrap_or_default())
    }

    /// Whether somebody with these standings may do `action` there; for showing a button, not for guarding.
    pub fn could(&self, action: Action, path: &[PlaceId]) -> bool {
        matches!(permit(&self.asker(), action, path, Visibility::Public, self.today), Permit::Yes(_))
    }

    /// Whether a button is worth showing: to whoever may do this there, and to whoever is not signed in yet.
    pub fn offers(&self, action: Action, path: &[PlaceId]) -> bool {
        self.signed.is_none() || self.could(action, path)
    }

    /// The guard. Asks whether the action that this route declared may be done at a place (`path`: the place and those above it,
    /// innermost first), and answers the post in which it is done. Every handler asks before it shows or changes anything.
    pub fn may(&self, path: &[PlaceId], visibility: Visibility) -> Result<Option<Post>> {
        self.may_for(None, path, visibility)
    }

    /// The organisation in whose name the reader acts today.
    pub fn organisation(&self) -> Option<&Organisation> {
        self.signed.as_ref()?.organisation.as_ref()
    }

    /// Whether the reader acts for that organisation today; for showing a button, not for guarding.
    pub fn acts_for(&self, organisation: OrganisationId) -> bool {
        self.organisation().is_some_and(|own| own.id == organisation)
    }

    /// As [`Visit::may`] for a thing that lies with the organisation `holder`. Its accounts pass too, as [`Post::Organisation`].
    pub fn may_for(
        &self,
        holder: Option<OrganisationId>,
        path: &[PlaceId],
        visibility: Visibility,
    ) -> Result<Option<Post>> {
        self.asked.store(true, Ordering::SeqCst);
        // A route without a declared action does not exist; should one come about, it is closed.
        let Some(action) = self.action else { return Err(Error::Hidden) };
        let permit = match holder {
            Some(holder) if self.acts_for(holder) => Permit::Yes(Some(Post::Organisation)),
            _ => permit(&self.asker(), action, path, visibility, self.today),
        };
        match permit {
            Permit::Yes(post) => {
                if let (Some(_), Ok(mut let_in)) = (post, self.let_in.lock()) {
                    let_in.action = Some(action);
                    let_in.post = post;
                    let_in.place = path.first().copied();
                }
                Ok(post)
            }
            Permit::Forbidden => Err(Error::Forbidden),
            Permit::Hidden => Err(Error::Hidden),
            Permit::SignIn => Err(Error::SignIn),
        }
    }

    /// As [`Visit::may`] for pages that belong to no place: for a post it is enough to hold it anywhere.
    pub fn may_anywhere(&self) -> Result<Option<Post>> {
        let asker = self.asker();
        let anywhere: Vec<PlaceId> = asker.standings.iter().map(|s| s.place).collect();
        self.may(&anywhere, Visibility::Public)
    }

    /// Says whose data a list shows, where that is neither one person of its address nor everybody of its place: for the note of who
    /// opened what.
    pub fn opened(&self, subjects: impl IntoIterator<Item = uuid::Uuid>) {
        if let Ok(mut let_in) = self.let_in.lock() {
            let_in.subjects = Some(subjects.into_iter().collect());
        }
    }

    /// Says that a page which everybody reads named these people to somebody because of a post.
    pub fn named_for(&self, action: Action, path: &[PlaceId], subjects: impl IntoIterator<Item = uuid::Uuid>) {
        let subjects: Vec<uuid::Uuid> =
            subjects.into_iter().collect::<std::collections::BTreeSet<_>>().into_iter().collect();
        let Permit::Yes(Some(post)) = permit(&self.asker(), action, path, Visibility::Public, self.today) else {
            return;
        };
        if let Ok(mut let_in) = self.let_in.lock() {
            let place = path.first().copied();
            *let_in = LetIn { action: Some(action), post: Some(post), place, subjects: Some(subjects) };
        }
    }

    /// The place at which the guard let a post in; `None` for a resident or a visitor.
    pub(crate) fn place_of_post(&self) -> Option<PlaceId> {
        self.let_in.lock().ok()?.place
    }

    /// Who asks, for `civic`.
    pub fn asker(&self) -> Asker {
        match &self.signed {
            None => Asker::default(),
            Some(signed) => Asker {
                signed_in: true,
                resident: !signed.home().is_empty() || signed.resident.is_some(),
                home: signed.home().to_vec(),
                standings: signed.standings.clone(),
            },
        }
    }

    /// The account that is signed in.
    pub fn account(&self) -> Result<AccountId> {
        self.signed.as_ref().map(|s| s.account).ok_or(Error::SignIn)
    }

    /// Who acts, for the record.
    pub fn actor(&self, post: Option<Post>) -> Actor {
        Actor { account: self.signed.as_ref().map(|s| s.account), post }
    }

    /// The same visit of nobody in particular, for the form key of something that stays without a name: a row that led to the account
    /// would say whose it is.
    pub(crate) fn nobody(&self) -> Self {
        Self { signed: None, ..self.clone() }
    }

    /// Whose form keys these are.
    pub(crate) fn form_owner(&self) -> String {
        match &self.signed {
            // Not the account itself: beside the moment it would say who sent what, which is nobody's business.
            Some(signed) => self.subject("form", &signed.account.to_string()),
            None => "visitor".to_owned(),
        }
    }

    /// The token of the session's cookie.
    pub(crate) fn session_token(&self) -> Option<&str> {
        self.token.as_deref()
    }

    /// The token that every form of a signed-in page carries.
    pub fn csrf(&self) -> String {
        self.token.as_deref().map(|token| self.csrf_of(token)).unwrap_or_default()
    }

    /// The same of another session: one that begins with this answer.
    pub(crate) fn csrf_of(&self, token: &str) -> String {
        form_token(&self.app.setup().secret, token)
    }

    /// A fresh key for one form of a page that has several; [`Fields::empty`] brings its own.
    pub fn form_key(&self) -> String {
        self.app.chance().key().to_string()
    }

    /// A subject of rate limits. Addresses, numbers and accounts do not stand in the table as they are: beside the moment of a try they
    /// would say who raised a need without a name.
    pub fn subject(&self, what: &str, whose: &str) -> String {
        let secret = self.app.code_secret(self.county.id);
        let hash = keyed(&secret, "wugong.limit.1", &[what.as_bytes(), whose.as_bytes()]);
        let short: String = hex(&hash).chars().take(32).collect();
        format!("{what}:{short}")
    }
    /// The subject under which a resident's or visitor's writes of one kind are counted; none for the holder of a post. A resident is
    /// counted by the session's cookie, which is stored nowhere. Counted by account, the row would name the author of an unnamed need.
    pub fn limited(&self, what: &str) -> Option<String> {
        let holds_post = self.signed.as_ref().is_some_and(|signed| !signed.standings.is_empty());
        (!holds_post).then(|| self.subject(what, self.token.as_deref().unwrap_or(&self.client)))
    }

    /// Lets the page of this visit load pictures from one more origin. The caller has validated it.
    pub(crate) fn admit_pictures(&self, origin: &str) {
        self.pictures_from.get_or_init(|| origin.to_owned());
    }

    /// Remembers what was sent, for the page of an error.
    pub(super) fn remember(&self, fields: &Fields, whole: bool) {
        self.errand_form.get_or_init(|| super::errand::Form::of(fields));
        if let Ok(mut sent) = self.sent.lock() {
            *sent = Sent::of(self, fields, whole);
        }
    }
    /// What was sent with this request.
    pub(super) fn sent(&self) -> Option<Sent> {
        self.sent.lock().ok()?.clone()
    }

    /// Refuses a form that no page of ours sent. [`Fields`] asks this of every form that is posted, so no handler has to.
    pub(super) fn check_form(&self, fields: &Fields) -> Result<()> {
        if self.signed.is_some() && !bool::from(self.csrf().as_bytes().ct_eq(fields.value("csrf").as_bytes())) {
            return Err(Error::Stale);
        }
        if super::outbox::is_of_another(self, &self.cookies) {
            return Err(Error::Stale);
        }
        Ok(())
    }
}

impl FromRequestParts<App> for Visit {
    type Rejection = Error;

    async fn from_request_parts(parts: &mut Parts, _: &App) -> Result<Self> {
        let mut visit = parts.extensions.get::<Self>().cloned().ok_or_else(|| Error::Broken("no visit".to_owned()))?;
        visit.action = parts.extensions.get::<Declared>().map(|d| d.0);
        Ok(visit)
    }
}

/// The token of the forms of a session: bound to its cookie, and unknown to whoever lacks the installation's secret.
pub fn form_token(secret: &[u8; 32], session: &str) -> String {
    let mut hasher = Sha256::new();
    hasher.update(b"wugong.form.1\0");
    hasher.update(secret);
    hasher.update(session.as_bytes());
    hex(&hasher.finalize())
}

/// What the web library answered by itself, without a page: a part of the path or a query that cannot be read.
fn bare(response: &Response) -> Option<Error> {
    let plain = response
        .headers()
        .get(header::CONTENT_TYPE)
        .is_none_or(|kind| kind.to_str().is_ok_and(|kind| kind.starts_with("text/plain")));
    match response.status() {
        _ if !plain => None,
        StatusCode::NOT_FOUND | StatusCode::METHOD_NOT_ALLOWED => Some(Error::Hidden),
        StatusCode::PAYLOAD_TOO_LARGE => Some(Error::TooLarge),
        status if status.is_client_error() => Some(Error::Malformed),
        status if status.is_server_error() => Some(Error::Broken(format!("answered {status} without a page"))),
        _ => None,
    }
}

/// What every request passes through and every answer leaves by.
pub(super) async fn enter(State((app, kept)): State<(App, KeptPaths)>, request: Request, next: Next) -> Response {
    #[expect(clippy::disallowed_methods, reason = "it measures how long the answer takes; no rule reads it")]
    let began = std::time::Instant::now();
    let method = if request.method() == Method::POST { "POST" } else { "GET" };
    let route = request.extensions().get::<MatchedPath>().cloned();
    let has = request.headers().get(header::IF_NONE_MATCH).cloned();
    let outbox = request.headers().get(super::outbox::HEADER).filter(|_| method == "POST").cloned();
    let (request, unread) = super::unread::lend(request);
    let mut county = None;
    let mut response = answer(&app, &kept, request, next, &mut county).await;
    unread.come_in().await;
    if let Some(has) = has {
        unchanged(&has, &mut response);
    }
    if let Some(said) = outbox {
        super::outbox::acknowledge(said, &mut response);
    }
    secure(&app, &mut response);
    let micros = u64::try_from(began.elapsed().as_micros()).unwrap_or(u64::MAX);
    app.measures().note(
        county,
        method,
        route.as_ref().map_or("-", MatchedPath::as_str),
        response.status().as_u16(),
        micros,
    );
    response
}

/// Finds out everything about a request, lets its handler answer, and renders what went wrong in the reader's language.
async fn answer(
    app: &App,
    kept: &KeptPaths,
    mut request: Request,
    next: Next,
    reached: &mut Option<CountyId>,
) -> Response {
    let started = app.now();
    let headers = request.headers();
    let host = origin::host(headers, request.uri());
    let path = request.uri().path().to_owned();
    let method = request.method().clone();
    // The log names the route and never the path: a slip's code or a one-time link in it opens what is not public.
    let route = request.extensions().get::<MatchedPath>().map_or("-", |m| m.as_str()).to_owned();
    let request_id = app.chance().key().to_string();
    if let Some(answer) = super::pages::health(app, &path, &request_id).await {
        return numbered(answer, request_id);
    }
    if method.is_safe()
        && let Some(meant) = super::punctuation::meant(request.uri())
    {
        return answered(app, super::see_other(meant), (request_id, method, route, started));
    }
    let peer = request.extensions().get::<axum::extract::ConnectInfo<std::net::SocketAddr>>().map(|info| info.0.ip());
    let client = origin::client(headers, app.setup().behind_proxy, peer);
    let found = app.county(&host).await;
    if let Ok(county) = &found
        && let Some(answer) = super::custody::gone(app, county.as_deref(), &host, headers, request.uri())
    {
        return answered(app, answer, (request_id, method, route, started));
    }
    let county = match found {
        Ok(Some(county)) => county,
        Ok(None) => return (StatusCode::NOT_FOUND, "no county answers under this name").into_response(),
        Err(error) => {
            tracing::error!(request = request_id, %error, "the counties cannot be read");
            // Without a county there is no page to say it on, so the sentence stands alone.
            let lang = cookie(headers, "lang").and_then(Lang::parse).unwrap_or_default();
            let error = Error::Store(error);
            return (error.status(), app.words(lang).t(&format!("{}-text", error.words()))).into_response();
        }
    };
    *reached = Some(county.id);
    let zone = App::zone(&county);
    let today = zone.day(started);
    let (lang, look, theme) = manner(headers);
    let token = session::token(app, headers).map(str::to_owned);
    let reads = method == Method::GET || method == Method::HEAD;
    let from = if reads { From::Here } else { origin::from(headers, &host, &app.address(&county, "")) };
    let here = request.uri().path_and_query().map_or_else(|| path.clone(), |p| p.as_str().to_owned());
    let loaded = match &token {
        // A paused county shows only public pages: it could not note who opened anything else.
        _ if (!reads || token.is_some()) && !path.starts_with("/assets/") && !app.custodies().is_open(county.id) => {
            Err(Error::Store(store::Error::Busy))
        }
        Some(token) if !path.starts_with("/assets/") => session::load(app, county.id, token, started, today).await,
        _ => Ok(None),
    };
    let notices = if loaded.is_ok() && !path.starts_with("/assets/") {
        app.notices().of(app, county.id, started).await
    } else {
        Arc::default()
    };
    // The stamp is taken before anything is read: a write in between makes the page stale at once and not later.
    let may_be_kept = matches!(loaded, Ok(None)) && method == Method::GET && kept.0.contains(route.as_str());
    let stamp = if may_be_kept { app.db().stamp().await } else { None };
    let keep = stamp.map(|stamp| (Key::new(&county, &notices, today, &here, headers), stamp));
    if let Some((key, stamp)) = &keep {
        let found = app.cache().find(key).and_then(|kept| kept.page(stamp));
        app.measures().page(county.id, found.is_some());
        // It was asked for when it was made; only such pages are kept.
        if let Some(page) = found {
            return answered(app, page, (request_id, method, route, started));
        }
    }
    let mut visit = Visit {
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
        signed: None,
        client: origin::group(&app.setup().secret, &client),
        request_id: request_id.clone(),
        cookies: Shared::new(headers.clone()),
        own_page: from == From::Here,
        notices,
        sent: Arc::default(),
        errand_form: Arc::default(),
        pictures_from: Arc::default(),
        token: None,
        action: None,
        asked: Arc::new(AtomicBool::new(false)),
        let_in: Arc::default(),
        app: app.clone(),
    };
    let mut response = match loaded {
        Err(error) => {
            // Who it is cannot be found out just now; what was typed is read all the same, to be given back.
            if !reads && from != From::Elsewhere {
                request.extensions_mut().insert(visit.clone());
                let _ = Fields::from_request(request, app).await;
            }
            error.into_response()
        }
        // Without a session there is no token that a form could prove itself with.
        Ok(signed) if from == From::Elsewhere || (from == From::Withheld && signed.is_none()) => {
            Error::Stale.into_response()
        }
        Ok(signed) => {
            if signed.is_some() {
                visit.token = token;
            }
            visit.signed = signed.map(Arc::new);
            if !reads {
                // If the database is away, the handler meets the same error and gives back what was typed.
                let serial = app.setup().serial;
                let _ = app.db().read(county.id, move |tx| serial.catch_up(tx)).await;
            }
            request.extensions_mut().insert(visit.clone());
            let mut response = next.run(request).await;
            if method == Method::GET {
                response = crate::share_card::offer(&visit, response).await;
            }
            if let Some(origin) = visit.pictures_from.get() {
                super::route::admit_pictures(origin, &mut response);
            }
            match keep {
                None => response,
                Some(keep) => {
                    // The front gives a kept page out as it is.
                    secure(app, &mut response);
                    app.cache().keep(keep, &route, visit.asked.load(Ordering::SeqCst), response).await
                }
            }
        }
    };
    let refused = response.extensions_mut().remove::<Error>().or_else(|| bare(&response));
    // A page that answers without having asked whether it may is a hole in the house; it is closed here and found by the tests.
    let shown = response.status().is_success() || response.status().is_redirection();
    if refused.is_none() && shown && !visit.asked.load(Ordering::SeqCst) {
        tracing::error!(route, "a handler answered without asking");
        response = Error::Hidden.into_response();
        response.extensions_mut().remove::<Error>();
    }
    if let Some(error) = refused {
        response = error_page(&visit, &method, &error);
    } else if !reads && response.status() == StatusCode::UNPROCESSABLE_ENTITY {
        // The form stands on its page again, with the names that are there.
        opened::note_again(&visit, &route);
        response = with_words(&visit, response).await;
    } else if reads && response.status().is_success() {
        opened::note(&visit, &route);
    } else if response.status().is_success() {
        // The preview of a form, or the pack of a kit.
        opened::note_again(&visit, &route);
    }
    if visit.signed.is_none() && reads && response.extensions().get::<Returns>().is_some() {
        response.headers_mut().insert(header::CACHE_CONTROL, HeaderValue::from_static("private, no-cache"));
    }
    answered(app, response, (request_id, method, route, started))
}

/// Writes a request into the log.
fn answered(
    app: &App,
    response: Response,
    (request_id, method, route, started): (String, Method, String, Timestamp),
) -> Response {
    let status = response.status().as_u16();
    let ms = app.now().millis() - started.millis();
    tracing::info!(request = request_id, %method, route, status, ms, "answered");
    numbered(response, request_id)
}

/// Names the request in its answer, as the log does.
fn numbered(mut response: Response, request_id: String) -> Response {
    if let Ok(value) = HeaderValue::try_from(request_id) {
        response.headers_mut().insert(REQUEST_ID, value);
    }
    response
}

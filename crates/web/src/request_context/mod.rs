//! What a handler knows about its request.

pub(crate) mod middleware;

use super::access_log::AuthorisedAccess;
use super::cookies::find_cookie;
use super::form_state::FormState;
use super::handler::ErrorResponse;
use super::origin::{self};
use super::session::SignedInUser;
use super::submitted_form::SubmittedForm;
use crate::county_facts::CountyFacts;
use crate::route::RouteTable;
use crate::{Mark, RouteProperties};
use app::opaque_arc::OpaqueArc;
use app::{App, Error, Lang, Locale, Result};
use axum::extract::FromRequestParts;
use axum::http::request::Parts;
use axum::http::{HeaderMap, HeaderName, header};
use civic::hex::encode_hex;
use civic::id::{AccountId, Entropy, OrganisationId, PlaceId, ResidentId};
use civic::people::organisation::Organisation;
use civic::people::sign_in::hmac_length_prefixed_parts;
use civic::people::standing::{AccessDecision, Action, Principal, StaffRole, Visibility, decide_access};
use civic::record::Actor;
use civic::steps::Steps;
use civic::time::{CountyTimeZone, Day, Timestamp};
use sha2::{Digest, Sha256};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, LazyLock, Mutex};
use store::people::county::County;
use subtle::ConstantTimeEq;

/// The display mode: type size and density of a page.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum DisplayMode {
    /// The default display mode.
    #[default]
    Plain,
    /// Elder mode: larger type, fewer elements.
    Elder,
    /// Elder mode, one step larger.
    ElderMax,
}

/// The colour theme that the user chose.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Theme {
    /// Follow the system's setting.
    #[default]
    System,
    Light,
    Dark,
}

/// The response header that carries the request id used in the log.
pub(super) const REQUEST_ID_HEADER: HeaderName = HeaderName::from_static("x-request-id");
/// The target of the log line of each request. Operators filter by it, so it does not follow the module path.
pub(super) const REQUEST_LOG_TARGET: &str = "site::frame::visit";

/// Reads language, display mode and theme from the cookies. Without a cookie, only a demo follows the browser's language.
pub(super) fn read_display_preferences(headers: &HeaderMap, is_demo: bool) -> (Lang, DisplayMode, Theme) {
    let look = match find_cookie(headers, "look") {
        Some("elder") => DisplayMode::Elder,
        Some("max") => DisplayMode::ElderMax,
        _ => DisplayMode::Plain,
    };
    let theme = match find_cookie(headers, "theme") {
        Some("light") => Theme::Light,
        Some("dark") => Theme::Dark,
        _ => Theme::System,
    };
    let chosen = find_cookie(headers, "lang").and_then(Lang::parse);
    let preferred = headers.get(header::ACCEPT_LANGUAGE).and_then(|value| value.to_str().ok());
    let is_foreign = is_demo && preferred.is_some_and(|tags| !tags.starts_with("zh") && !tags.starts_with('*'));
    (chosen.unwrap_or(if is_foreign { Lang::En } else { Lang::Zh }), look, theme)
}

/// The action that a route declared.
#[derive(Clone, Copy, Debug)]
pub(super) struct RouteDeclaredAction(pub(super) Action);

/// Everything that the framework knows about one request. Cheap to clone.
#[derive(Clone)]
pub struct RequestContext {
    pub app: App,
    /// The county that the request is for.
    pub county: Arc<County>,
    pub zone: CountyTimeZone,
    /// The time of the request, used for everything that happens in it.
    pub now: Timestamp,
    /// The day of `now` in the county's time zone.
    pub today: Day,
    pub lang: Lang,
    pub look: DisplayMode,
    pub theme: Theme,
    /// The requested path.
    pub path: String,
    /// The matched route pattern, with `{name}` placeholders. Not public, so that no handler can branch on it.
    pub(crate) route: String,
    pub(crate) routes: Arc<RouteTable>,
    pub(crate) menu_entry: super::MenuEntry,
    /// Path and query, for links back to this page.
    pub here: String,
    pub signed: Option<Arc<SignedInUser>>,
    /// Whose phone this is, while it opens only the desk. It grants nothing: `signed` is set only on routes that opt in.
    pub phone_owner: Option<Arc<SignedInUser>>,
    /// The hashed group of the client's address, for rate limits only (see `hashed_rate_limit_key`).
    pub client: String,
    /// Only for the limits on staff and their security log. A resident's is never stored.
    pub address: Option<std::net::IpAddr>,
    /// The request's id in the log.
    pub request_id: String,
    /// Whether a write request came from one of this site's pages, as far as the browser reports.
    pub(super) own_page: bool,
    pub(super) notices: app::retirement::ActiveRetirementNotices,
    cookies: OpaqueArc<HeaderMap>,
    sent: Arc<Mutex<Option<SubmittedForm>>>,
    pub(super) errand_form: Arc<std::sync::OnceLock<super::errand::DelegatedTaskFormFields>>,
    /// The origin of the map tiles that this page shows.
    pictures_from: Arc<std::sync::OnceLock<String>>,
    pub(crate) register_names: Option<Vec<String>>,
    pub(crate) county_facts: Arc<CountyFacts>,
    locale: Locale,
    token: Option<String>,
    action: Option<Action>,
    asked: Arc<AtomicBool>,
    pub(super) let_in: Arc<Mutex<AuthorisedAccess>>,
    /// Set once this request has saved a step that can be taken back.
    pub(super) kept_step: Arc<std::sync::OnceLock<civic::id::StepId>>,
    pub(crate) masked_input: Arc<crate::masking::MaskedInput>,
}

impl RequestContext {
    /// The locale for the request's language.
    pub fn locale(&self) -> Locale {
        self.locale.with_language(self.lang)
    }

    /// What the matched route declares.
    pub(crate) fn properties(&self) -> &RouteProperties {
        static NONE: LazyLock<RouteProperties> = LazyLock::new(RouteProperties::default);
        self.routes.properties.get(self.route.as_str()).unwrap_or(&*NONE)
    }

    pub(crate) fn is_marked(&self, mark: Mark) -> bool {
        self.properties().has(mark)
    }

    pub fn cookie(&self, name: &str) -> Option<&str> {
        find_cookie(&self.cookies, name)
    }

    /// A request header, or an empty text.
    pub(crate) fn header(&self, name: &str) -> &str {
        self.cookies.get(name).and_then(|value| value.to_str().ok()).unwrap_or_default()
    }

    pub fn is_inside_wechat(&self) -> bool {
        // A service worker's requests can lack WeChat's user agent, so the pages' script also sets a cookie.
        self.header("user-agent").contains("MicroMessenger") || self.cookie("wechat") == Some("1")
    }

    /// The `Host` header, in lower case.
    pub(super) fn host(&self) -> String {
        origin::request_host(&self.cookies, &axum::http::Uri::default()).to_ascii_lowercase()
    }

    /// Whether a new session also needs the fallback cookie without `Secure`, because the site is served over plain
    /// HTTP.
    pub(super) fn needs_non_secure_cookie(&self) -> bool {
        super::plain_http::is_browser_on_plain_http(&self.cookies)
            && super::plain_http::allows_non_secure_cookie(self.app.setup(), &self.cookies)
    }

    /// The signed-in resident, for pages about their own data; `None` for an account that is not in the household
    /// register. Refuses a helper: residents handle their own data themselves, or on paper with the committee.
    pub fn signed_in_resident_id(&self) -> Result<Option<ResidentId>> {
        let signed = self.signed.as_ref().ok_or(Error::SignIn)?;
        if signed.helped.is_some() {
            return Err(Error::Forbidden);
        }
        Ok(signed.resident.as_ref().map(|resident| resident.id))
    }

    /// Returns a copy of the context that checks `action` instead of the route's declared action.
    pub fn with_checked_action(&self, action: Action) -> Self {
        Self { action: Some(action), ..self.clone() }
    }

    /// The resident who is signed in, or in whose name a helper acts.
    pub fn require_acting_resident_id(&self) -> Result<ResidentId> {
        let signed = self.signed.as_ref().ok_or(Error::SignIn)?;
        Ok(signed.resident.as_ref().ok_or(Error::Forbidden)?.id)
    }

    /// The user's phone number, for prefilling forms so that none asks for it again (requirement AF2).
    /// Empty for a helper or an anonymous visitor.
    pub async fn own_phone(&self) -> Result<String> {
        let Ok(_) = self.signed_in_resident_id() else { return Ok(String::new()) };
        let id = self.account()?;
        let account = self.app.db().read(self.county.id, move |tx| tx.get(id)).await?;
        Ok(account.phone.unwrap_or_default())
    }

    /// Whether the current user may perform `action` at `path`. For showing a button, not for access control.
    pub fn is_allowed(&self, action: Action, path: &[PlaceId]) -> bool {
        matches!(decide_access(&self.principal(), action, path, Visibility::Public, self.today), AccessDecision::Yes(_))
    }

    /// Whether `thing` allows the step now, and the user has the step's permission at `path`.
    pub fn may_take<S: Steps<Step: PartialEq>>(&self, thing: &S, step: S::Step, path: &[PlaceId]) -> bool {
        thing.list_steps(|action| self.is_allowed(action, path)).contains(&step)
    }

    /// Whether to show a button: true if the user is allowed to perform `action`, or is not signed in yet.
    pub fn should_show_button(&self, action: Action, path: &[PlaceId]) -> bool {
        self.signed.is_none() || self.is_allowed(action, path)
    }

    /// Checks that the user may perform the route's declared action at a place, and returns the staff role that allows
    /// it. `path` is the place and its ancestors, innermost first. Every handler calls this before it shows or changes
    /// anything.
    pub fn authorise(&self, path: &[PlaceId], visibility: Visibility) -> Result<Option<StaffRole>> {
        self.authorise_with_owning_organisation(None, path, visibility)
    }

    /// The organisation in whose name the user acts today.
    pub fn acting_organisation(&self) -> Option<&Organisation> {
        self.signed.as_ref()?.organisation.as_ref()
    }

    /// Whether the user acts for this organisation today. For showing a button, not for access control.
    pub fn is_acting_for_organisation(&self, organisation: OrganisationId) -> bool {
        self.acting_organisation().is_some_and(|own| own.id == organisation)
    }

    /// Like `authorise`, for an entity held by the organisation `holder`. That organisation's accounts are authorised
    /// too, as `StaffRole::Organisation`.
    pub fn authorise_with_owning_organisation(
        &self,
        holder: Option<OrganisationId>,
        path: &[PlaceId],
        visibility: Visibility,
    ) -> Result<Option<StaffRole>> {
        self.asked.store(true, Ordering::SeqCst);
        // Every route declares an action. If one is missing anyway, deny access.
        let Some(action) = self.action else { return Err(Error::NotFound) };
        let permit = match holder {
            Some(holder) if self.is_acting_for_organisation(holder) => {
                AccessDecision::Yes(Some(StaffRole::Organisation))
            }
            _ => decide_access(&self.principal(), action, path, visibility, self.today),
        };
        match permit {
            AccessDecision::Yes(role) => {
                // After a refusal, other terms would tell where a hidden thing lies.
                self.use_vocabulary_at(path);
                if let (Some(_), Ok(mut let_in)) = (role, self.let_in.lock()) {
                    let_in.action = Some(action);
                    let_in.role = role;
                    let_in.place = path.first().copied();
                }
                Ok(role)
            }
            AccessDecision::Forbidden => Err(Error::Forbidden),
            AccessDecision::Hidden => Err(Error::NotFound),
            AccessDecision::SignIn => Err(Error::SignIn),
        }
    }

    /// Like `authorise`, for pages that belong to no place: holding the staff role anywhere is enough.
    pub fn authorise_at_any_place(&self) -> Result<Option<StaffRole>> {
        let asker = self.principal();
        let mut places = asker.standings.iter().map(|post| post.place);

        // Each post is asked by itself, because a seat on a committee voids other posts only in that village.
        let allowed = places.find(|place| self.action.is_some_and(|action| self.is_allowed(action, &[*place])));
        self.authorise(allowed.as_slice(), Visibility::Public)
    }

    /// Tells the access log whose personal data this page shows. Not needed if that is the single person in the URL, or
    /// everybody in the place.
    pub fn set_access_log_subjects(&self, subjects: impl IntoIterator<Item = uuid::Uuid>) {
        if let Ok(mut let_in) = self.let_in.lock() {
            let_in.subjects = Some(subjects.into_iter().collect());
        }
    }

    /// Tells the access log that a public page showed these people's names to the user because of a staff role.
    pub fn log_staff_access_to_names(
        &self,
        action: Action,
        path: &[PlaceId],
        subjects: impl IntoIterator<Item = uuid::Uuid>,
    ) {
        let subjects: Vec<uuid::Uuid> =
            subjects.into_iter().collect::<std::collections::BTreeSet<_>>().into_iter().collect();
        let AccessDecision::Yes(Some(role)) =
            decide_access(&self.principal(), action, path, Visibility::Public, self.today)
        else {
            return;
        };
        if let Ok(mut let_in) = self.let_in.lock() {
            let place = path.first().copied();
            *let_in = AuthorisedAccess { action: Some(action), role: Some(role), place, subjects: Some(subjects) };
        }
    }

    /// The place at which a staff role was authorised; `None` for a resident or an anonymous visitor.
    pub fn authorised_place(&self) -> Option<PlaceId> {
        self.let_in.lock().ok()?.place
    }

    /// The current user, in the form that the `civic` crate's permission rules take.
    pub fn principal(&self) -> Principal {
        match &self.signed {
            None => Principal::default(),
            Some(signed) => Principal {
                signed_in: true,
                resident: !signed.home_place_ids().is_empty() || signed.resident.is_some(),
                home: signed.home_place_ids().to_vec(),
                standings: signed.standings.clone(),
            },
        }
    }

    /// The account that is signed in.
    pub fn account(&self) -> Result<AccountId> {
        self.signed.as_ref().map(|s| s.account).ok_or(Error::SignIn)
    }

    /// The acting account and role, for the audit log.
    pub fn audit_actor(&self, role: Option<StaffRole>) -> Actor {
        Actor { account: self.signed.as_ref().map(|s| s.account), role }
    }

    /// Returns a copy of the context without the signed-in user. Use it to store the idempotency key of an anonymous
    /// submission, because a row linked to the account would reveal the author.
    pub fn to_anonymous(&self) -> Self {
        Self { signed: None, phone_owner: None, ..self.clone() }
    }

    /// The owner under which the user's idempotency keys are stored.
    pub fn idempotency_key_owner(&self) -> String {
        match &self.signed {
            // Hash the account id, because a plain id stored with a timestamp would reveal who sent which form.
            Some(signed) => self.hashed_rate_limit_key("form", &signed.account.to_string()),
            None => "visitor".to_owned(),
        }
    }

    /// Whether the phone's outbox sends this form later, so that its author is not there to answer a question. The outbox
    /// also makes the first attempt, and marks that one as watched.
    pub fn is_sent_by_outbox(&self) -> bool {
        self.cookies.contains_key(super::outbox::OUTBOX_HEADER) && !self.cookies.contains_key("x-outbox-watched")
    }

    /// The token of the session's cookie.
    pub fn session_token(&self) -> Option<&str> {
        self.token.as_deref()
    }

    /// The CSRF token that every form of a signed-in page carries.
    pub fn csrf_token(&self) -> String {
        self.token.as_deref().map(|token| self.csrf_token_for_session(token)).unwrap_or_default()
    }

    /// The CSRF token for another session, such as the one that this response starts.
    pub fn csrf_token_for_session(&self, token: &str) -> String {
        derive_csrf_token(&self.app.setup().secret, token)
    }

    /// Generates an idempotency key for one form on a page with several forms. `FormState::empty` generates its own
    /// key.
    pub fn new_idempotency_key(&self) -> String {
        self.app.entropy().key().to_string()
    }

    /// Returns a keyed hash to use as a rate limit key. IP addresses, phone numbers and accounts are never stored in
    /// plain text: together with the time of an attempt they would reveal who raised an anonymous need.
    pub fn hashed_rate_limit_key(&self, what: &str, whose: &str) -> String {
        let secret = self.app.code_hashing_secret(self.county.id);
        let hash = hmac_length_prefixed_parts(&secret, "wugong.limit.1", &[what.as_bytes(), whose.as_bytes()]);
        let short: String = encode_hex(&hash).chars().take(32).collect();
        format!("{what}:{short}")
    }
    /// Returns the rate limit key for a resident's or visitor's writes of one kind; `None` for staff. A resident is
    /// counted by the session's cookie, which is stored nowhere, because a counter per account would identify the
    /// author of an anonymous need.
    pub fn user_write_rate_limit_key(&self, what: &str) -> Option<String> {
        let holds_post = self.signed.as_ref().is_some_and(|signed| !signed.standings.is_empty());
        (!holds_post).then(|| self.hashed_rate_limit_key(what, self.token.as_deref().unwrap_or(&self.client)))
    }

    /// Lets this request's page load images from one more origin. The caller has validated it.
    pub(crate) fn allow_image_origin(&self, origin: &str) {
        self.pictures_from.get_or_init(|| origin.to_owned());
    }

    /// Remembers the submitted form, so that an error page can echo it.
    pub(super) fn remember_submitted_form(&self, fields: &FormState, whole: bool) {
        self.errand_form.get_or_init(|| super::errand::DelegatedTaskFormFields::from_fields(fields));
        self.masked_input.note_references(fields.pairs());
        if let Ok(mut sent) = self.sent.lock() {
            *sent = SubmittedForm::capture_from_request(self, fields, whole);
        }
    }
    pub(super) fn submitted_form(&self) -> Option<SubmittedForm> {
        self.sent.lock().ok()?.clone()
    }

    /// Refuses a form that did not come from one of our pages. The `FormState` extractor calls this for every posted
    /// form, so handlers need not.
    pub(super) fn check_csrf(&self, fields: &FormState) -> Result<()> {
        if self.signed.is_some() && !bool::from(self.csrf_token().as_bytes().ct_eq(fields.value("csrf").as_bytes())) {
            return Err(Error::Stale);
        }
        if super::outbox::is_queued_by_other_user(self, &self.cookies) {
            let lacks_password = self.is_desk_only() && self.signed.is_none();
            return Err(if lacks_password { Error::SignIn } else { Error::Stale });
        }
        Ok(())
    }
}

impl FromRequestParts<App> for RequestContext {
    type Rejection = ErrorResponse;

    async fn from_request_parts(parts: &mut Parts, _: &App) -> std::result::Result<Self, ErrorResponse> {
        let mut ctx = parts
            .extensions
            .get::<Self>()
            .cloned()
            .ok_or_else(|| ErrorResponse(Error::Internal("no request context".to_owned())))?;
        // The guard of helper mode may have chosen the action already.
        ctx.action = ctx.action.or(parts.extensions.get::<RouteDeclaredAction>().map(|d| d.0));
        ctx.register_names = crate::parts::organisation::load_register_names(&ctx).await.map_err(ErrorResponse)?;

        Ok(ctx)
    }
}

/// Derives a session's CSRF token. It is bound to the cookie, and cannot be computed without the installation's secret.
pub fn derive_csrf_token(secret: &[u8; 32], session: &str) -> String {
    let mut hasher = Sha256::new();
    hasher.update(b"wugong.form.1\0");
    hasher.update(secret);
    hasher.update(session.as_bytes());
    encode_hex(&hasher.finalize())
}

/// A browser that comes from outside without a cookie has probably never loaded the style sheet.
pub(super) fn is_first_visit(headers: &HeaderMap) -> bool {
    headers.contains_key(header::UPGRADE_INSECURE_REQUESTS)
        && !headers.contains_key(header::COOKIE)
        && !headers.contains_key(header::REFERER)
}

impl RequestContext {
    /// The pages to which posters and chat messages lead bring their style along, which saves a slow phone a round trip.
    pub(crate) fn inlines_style(&self) -> bool {
        self.is_marked(Mark::InlinesStyle) && is_first_visit(&self.cookies)
    }
}

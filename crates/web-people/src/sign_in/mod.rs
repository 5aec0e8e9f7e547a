//! Sign-in by phone code, card, or staff password, with self-registration, choice of resident, one-time links, second
//! factors, the county's identity provider and the demo roles.

mod card;
mod choose_resident;
mod confirm;
mod demo;
mod demo_year;
mod enrol;
mod factor_rule;
mod factors;
mod own_phone;
mod password;
mod password_strength;
mod phone;
mod proof;
mod provider;
mod recovery;
mod second_factor;
mod security_log;
mod staff;
mod term_reset;
mod ticket;
mod totp;
mod tour;
mod webauthn;
mod wechat;

use app::connections::TextService;
use app::{Error, Result};
use askama::Template;
use axum::response::Response;
use civic::id::{AccountId, Entropy, ResidentId};
use civic::people::factor_rule::SecondFactorRequirement;
use civic::people::sign_in::{OWN_PHONE_DAYS, SessionLifetime};
use civic::people::standing::{Action, Visibility};
use civic::time::Timestamp;
use store::people::security_log::SignInResult;
use store::people::{account, credential, session};
use store::{Tx, UnauditedWriteReason, limit};
use web::{
    FormState, Mark, MenuEntry, Page, PageLayout, RequestContext, Route, SENT, SubmittedForm, begin_session,
    end_session, local_path_or_root, redirect_see_other, render_pending_form, with_session_cookie,
};

pub use factor_rule::needs_second_factor_policy;
pub(super) use own_phone::end_on_own_phones;
pub(super) use phone::mask_phone;

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/sign-in", Action::EnterSite, MenuEntry::Mine, show_sign_in)
            .marked(Mark::SignInStep)
            .marked(Mark::DisplaySettings),
        Route::post("/sign-in", Action::EnterSite, show_sign_in_with_pending_form).no_public_text(),
        Route::post("/sign-in/phone", Action::EnterSite, phone::send_phone_code)
            .no_public_text()
            .marked(Mark::SignInStep),
        Route::post("/sign-in/code", Action::EnterSite, phone::verify_phone_code)
            .no_public_text()
            .marked(Mark::SignInStep),
        Route::post("/sign-in/register", Action::EnterSite, phone::register_account)
            .no_public_text()
            .marked(Mark::SignInStep),
        Route::post("/sign-in/card", Action::EnterSite, card::sign_in_with_card)
            .no_public_text()
            .marked(Mark::SignInStep),
        Route::post("/sign-in/staff", Action::EnterSite, staff::sign_in_with_password)
            .no_public_text()
            .marked(Mark::SignInStep),
        Route::post("/sign-in/factor", Action::EnterSite, second_factor::verify_second_factor)
            .no_public_text()
            .marked(Mark::SignInStep),
        Route::get("/sign-in/provider", Action::EnterSite, MenuEntry::Mine, provider::redirect_to_provider)
            .marked(Mark::SignInStep),
        Route::get("/sign-in/provider/back", Action::EnterSite, MenuEntry::Mine, provider::handle_callback)
            .marked(Mark::SignInStep),
        Route::get("/sign-in/who", Action::OwnThings, MenuEntry::Mine, choose_resident::show_resident_choice)
            .marked(Mark::SignInStep),
        Route::post("/sign-in/who", Action::OwnThings, choose_resident::select_resident).no_public_text(),
        Route::post("/sign-out", Action::EnterSite, sign_out)
            .no_public_text()
            .open_on_own_phone("it only ends the sign-in"),
        Route::get("/own-phone", Action::OwnThings, MenuEntry::Mine, own_phone::show_own_phones),
        Route::post("/own-phone", Action::OwnThings, own_phone::sign_out_own_phones).no_public_text(),
        Route::get("/staff-link/{token}", Action::EnterSite, MenuEntry::Mine, staff::show_set_password_by_link_form)
            .marked(Mark::SignInStep),
        Route::post("/staff-link/{token}", Action::EnterSite, staff::set_password_by_link).no_public_text(),
        Route::get("/password", Action::OwnThings, MenuEntry::Mine, staff::show_password_form),
        Route::post("/password", Action::OwnThings, staff::change_password).no_public_text(),
        Route::get("/factors", Action::OwnThings, MenuEntry::Mine, factors::show_factors).marked(Mark::EnrolsFactor),
        Route::post("/factors/confirm", Action::OwnThings, confirm::reauthenticate)
            .no_public_text()
            .marked(Mark::EnrolsFactor),
        Route::get("/factors/app", Action::OwnThings, MenuEntry::Mine, enrol::show_authenticator_app_form)
            .marked(Mark::EnrolsFactor),
        Route::post("/factors/app", Action::OwnThings, enrol::enrol_authenticator_app).no_public_text(),
        Route::post("/factors/passkey", Action::OwnThings, enrol::enrol_passkey)
            .no_public_text()
            .marked(Mark::EnrolsFactor),
        Route::post("/factors/recovery", Action::OwnThings, enrol::regenerate_recovery_codes)
            .no_public_text()
            .marked(Mark::EnrolsFactor),
        Route::post("/factors/remove", Action::OwnThings, factors::remove_credential)
            .no_public_text()
            .marked(Mark::EnrolsFactor),
        Route::get("/operator/factors", Action::Operate, MenuEntry::Operator, factor_rule::show_second_factor_policy),
        Route::post("/operator/factors", Action::Operate, factor_rule::update_second_factor_policy).no_public_text(),
        Route::get(
            "/terms/{id}/factors",
            Action::KeepOrganisation,
            MenuEntry::Organisations,
            term_reset::show_reset_form,
        ),
        Route::post("/terms/{id}/factors", Action::KeepOrganisation, term_reset::reset_term_account_factors)
            .no_public_text(),
        Route::get("/demo", Action::EnterSite, MenuEntry::Help, demo::show_demo_page)
            .marked(Mark::SignInStep)
            .marked(Mark::Showcase),
        Route::post("/demo", Action::EnterSite, demo::sign_in_as_role).no_public_text(),
        Route::post("/demo/days", Action::EnterSite, demo::advance_demo_clock).no_public_text(),
        Route::get("/sign-in/wechat", Action::EnterSite, MenuEntry::Mine, wechat::sign_in_or_link)
            .marked(Mark::SignInStep),
        Route::get("/mine/wechat", Action::OwnThings, MenuEntry::Mine, wechat::show_link),
        Route::post("/mine/wechat", Action::OwnThings, wechat::remove_link).no_public_text(),
        Route::get("/MP_verify_{name}", Action::EnterSite, MenuEntry::Help, wechat::serve_verification_file),
    ]
}

/// The chosen sign-in method. The page shows one form at a time.
#[derive(Clone, Copy, PartialEq, Eq)]
enum SignInMethod {
    Phone,
    Card,
    Staff,
}

impl SignInMethod {
    fn parse(word: &str) -> Self {
        match word {
            "card" => Self::Card,
            "staff" => Self::Staff,
            _ => Self::Phone,
        }
    }
}

#[derive(Template)]
#[template(path = "people/sign_in/sign_in.html")]
struct SignInPage {
    layout: PageLayout,
    form: FormState,
    by: SignInMethod,
    back: String,
    back_query: String,
    /// Whether somebody else is already signed in on this device.
    signed: bool,
    /// Whether a submitted form is being held until sign-in completes.
    waiting: bool,
    /// The name of the identity provider.
    provider: Option<String>,
    /// A message that explains why the previous sign-in attempt failed.
    note: Option<String>,
    offers_wechat: bool,
    offers_phone: bool,
    /// The note under the tick that keeps a phone signed in. A county's idle time leaves nothing to offer.
    own_phone_note: Option<String>,
    /// The user name of the owner of a phone that stayed signed in. She gives only her password.
    owner_login: Option<String>,
}

impl SignInPage {
    fn new(ctx: &RequestContext, form: FormState, by: SignInMethod) -> Self {
        let back = local_path_or_root(form.value("back")).to_owned();
        let back_query = form_urlencoded::byte_serialize(back.as_bytes()).collect();
        let waiting = !form.value(SENT).is_empty();
        let provider =
            ctx.app.setup().provider.as_ref().map(|known| provider::provider_display_name(known, &ctx.locale()));
        Self {
            layout: PageLayout::new(ctx),
            form,
            by,
            back,
            back_query,
            signed: ctx.signed.is_some(),
            waiting,
            provider,
            note: None,
            offers_wechat: false,
            offers_phone: true,
            own_phone_note: ctx
                .app
                .setup()
                .staff_access
                .idle_minutes
                .is_none()
                .then(|| ctx.locale().t1("own-phone-tick-note", "days", OWN_PHONE_DAYS)),
            owner_login: ctx.phone_owner.as_ref().and_then(|owner| owner.login.clone()),
        }
    }

    /// Without a carrier the page offers no code, and says why to a person who asked for one.
    async fn load(ctx: &RequestContext, form: FormState, by: SignInMethod) -> Result<Self> {
        let texts = TextService::load(&ctx.app, ctx.county.id).await?;
        let offers_phone = texts != TextService::Absent;
        let wants_code = by == SignInMethod::Phone;

        let is_warned = wants_code && (offers_phone || form.has_value("by", "phone"));
        let note = texts.warning_key().filter(|_| is_warned).map(|key| ctx.locale().t(key));
        let by = if wants_code && !offers_phone { SignInMethod::Card } else { by };
        Ok(Self { note, offers_phone, ..Self::new(ctx, form, by) })
    }

    fn with_note(self, ctx: &RequestContext, note: String) -> Self {
        Self { layout: build_layout_with_return_url(ctx, "/sign-in?by=staff"), note: Some(note), ..self }
    }
}

/// Builds the layout for a page whose own URL cannot be reloaded. Switching language or theme redirects to `here`
/// instead.
fn build_layout_with_return_url(ctx: &RequestContext, here: &str) -> PageLayout {
    PageLayout {
        here: here.to_owned(),
        back: form_urlencoded::byte_serialize(here.as_bytes()).collect(),
        ..PageLayout::new(ctx)
    }
}

/// Returns the real time, ignoring any days that a demo has skipped, because authenticator apps and the identity
/// provider use real time.
fn wall_clock_now(ctx: &RequestContext) -> Timestamp {
    let passed = ctx.app.setup().passage.as_ref().map_or(0, |passage| passage.days());
    ctx.now.plus_seconds(-86_400 * i64::from(passed))
}

async fn show_sign_in(ctx: RequestContext, fields: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let by = match fields.value("by") {
        "" if ctx.is_desk_only() => SignInMethod::Staff,
        asked => SignInMethod::parse(asked),
    };

    let form = FormState::default().with_value("back", fields.value("back")).with_value("by", fields.value("by"));
    let offers_wechat =
        by != SignInMethod::Staff && ctx.is_inside_wechat() && wechat::load_account(&ctx).await?.is_some();
    Page(SignInPage { offers_wechat, ..SignInPage::load(&ctx, form, by).await? }).render_ok()
}

/// Shows the sign-in page to a user who submitted a form without a session. That form is carried through every step and
/// offered for resubmission at the end. POST only, so that its content never appears in a URL.
async fn show_sign_in_with_pending_form(ctx: RequestContext, fields: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let by = match fields.value("by") {
        "" if ctx.is_desk_only() => SignInMethod::Staff,
        asked => SignInMethod::parse(asked),
    };
    let sent = fields.value(SENT);
    let sent = if SubmittedForm::from_signed_string(&ctx, sent).is_some() { sent } else { "" };
    let form = FormState::default().with_value("back", fields.value("back")).with_value(SENT, sent);
    Page(SignInPage::load(&ctx, form, by).await?).render_ok()
}

/// Signs the user out. `FormState` is extracted only to check the form token.
async fn sign_out(ctx: RequestContext, _: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    end_session(&ctx, redirect_see_other("/")).await
}

/// Reads the session lifetime from the form. Residents get long sessions, because signing in is hard if it needs a card
/// or a helper. Sessions on a shared device are short.
fn parse_session_lifetime(fields: &FormState) -> SessionLifetime {
    if fields.has_value("shared", "1") { SessionLifetime::Short } else { SessionLifetime::Long }
}

/// The result of the first sign-in step: a session, or a request for the second factor.
enum FirstSignInStepOutcome {
    Session(StartedSession),
    Factor(second_factor::PendingSecondFactor),
    OtherNetwork,
    /// A restore keeps the account out.
    Held(SignInMethod),
}

impl FirstSignInStepOutcome {
    fn to_response(&self, ctx: &RequestContext, fields: &FormState) -> Result<Response> {
        match self {
            Self::Session(begun) => begun.to_response(ctx, fields),
            Self::Factor(waiting) => waiting.render_prompt(ctx, fields, None),
            Self::OtherNetwork => Page(
                SignInPage::new(ctx, fields.clone(), SignInMethod::Staff)
                    .with_note(ctx, ctx.locale().t("sign-in-other-network")),
            )
            .render_with_status(axum::http::StatusCode::FORBIDDEN),
            Self::Held(by) => {
                Page(SignInPage::new(ctx, fields.clone(), *by).with_note(ctx, ctx.locale().t("refusal-access-held")))
                    .render_with_status(axum::http::StatusCode::FORBIDDEN)
            }
        }
    }
}

/// A newly started session and its redirect target.
struct StartedSession {
    token: String,
    lasting: SessionLifetime,
    to: String,
    /// The account's residents, if the user has to choose among several.
    serves: Vec<(ResidentId, String)>,
    /// Whether the user may have to enrol a second factor next. If so, the session counts as re-authenticated, so that
    /// the password is not asked for again.
    enrols: bool,
}

impl StartedSession {
    /// Sets the session cookie, and continues to the requested page or to the form that the user submitted before
    /// signing in.
    fn to_response(&self, ctx: &RequestContext, fields: &FormState) -> Result<Response> {
        let carried = fields.value(SENT);
        let response = match SubmittedForm::from_signed_string(ctx, carried) {
            None => redirect_see_other(&self.to),
            Some(sent) if self.serves.is_empty() => render_pending_form(ctx, &self.token, &sent)?,
            Some(_) => choose_resident::render_choice_with_pending_form(ctx, &self.token, &self.serves, carried)?,
        };
        let response = with_session_cookie(ctx, response, &self.token, self.lasting);
        Ok(if self.enrols { confirm::set_reauthenticated_cookie(ctx, &self.token, response) } else { response })
    }
}

/// The common last step of all sign-in methods. An account with a second factor gets no session until it has passed
/// that check.
fn complete_first_step(
    tx: &mut Tx<'_>,
    ctx: &RequestContext,
    id: AccountId,
    lasting: SessionLifetime,
    back: &str,
    chance: &mut dyn Entropy,
) -> store::Result<FirstSignInStepOutcome> {
    let keys = credential::list_keys(tx, id)?;
    if proof::has_second_factor(&keys) {
        return Ok(FirstSignInStepOutcome::Factor(second_factor::PendingSecondFactor::new(
            ctx,
            &tx.get(id)?,
            lasting,
            back,
            keys,
        )));
    }
    start_session(tx, ctx, id, lasting, back, chance)
}

/// Starts a session, replacing any existing one on this device. If the account has one linked resident, that resident
/// is selected; with several, the next page asks the user to choose.
fn start_session(
    tx: &mut Tx<'_>,
    ctx: &RequestContext,
    id: AccountId,
    lasting: SessionLifetime,
    back: &str,
    chance: &mut dyn Entropy,
) -> store::Result<FirstSignInStepOutcome> {
    let access = &ctx.app.setup().staff_access;
    let account = tx.get(id)?;
    let posts = store::people::standing::list_valid_by_account(tx, id, ctx.today)?;
    if !access.admits(&posts, ctx.address) {
        security_log::log_result(tx, ctx, &account, SignInResult::OtherNetwork)?;
        return Ok(FirstSignInStepOutcome::OtherNetwork);
    }

    // A family's phone stays open for those of them who are not held.
    let held = store::restore::held_access::list_holders(tx, id.uuid())?;
    let mut serves = account::list_linked_residents(tx, id, ctx.today)?;
    serves.retain(|(resident, _)| !held.contains(&resident.uuid()));
    if held.contains(&id.uuid()) || (!held.is_empty() && serves.is_empty()) {
        let by = if account.login.is_some() { SignInMethod::Staff } else { SignInMethod::Card };
        return Ok(FirstSignInStepOutcome::Held(by));
    }
    security_log::log_result(tx, ctx, &account, SignInResult::SignedIn)?;

    if let Some(before) = ctx.signed.as_ref().or(ctx.phone_owner.as_ref()) {
        session::delete(tx, before.session.hash)?;
    }
    let lasting = own_phone::limit_lifetime(tx, ctx, lasting, &posts)?;
    let resident = match serves.as_slice() {
        [(one, _)] => Some(*one),
        _ => None,
    };
    let token = if access.idle_minutes.is_some() && account.kind == civic::people::account::AccountKind::Staff {
        web::begin_timed_session(tx, id, lasting, ctx.now, chance)?
    } else {
        begin_session(tx, id, resident, lasting, ctx.now, chance)?
    };

    let is_auditor =
        |one: &civic::people::standing::Appointment| one.role == civic::people::standing::StaffRole::Auditor;
    let back = match local_path_or_root(back) {
        // An auditor has no desk, and a relative no village.
        "/work" if posts.first().is_some_and(is_auditor) => "/record",
        // Nor has somebody out of office a desk.
        "/work"
            if posts.is_empty()
                && store::people::term::find_by_account(tx, id)?.is_none_or(|term| term.is_over(ctx.today)) =>
        {
            "/"
        }
        "/" | "/mine" if serves.is_empty() && !store::people::consent::list_by_relative(tx, id)?.is_empty() => {
            "/mine/relatives"
        }
        back => back,
    };
    let to = if serves.len() > 1 {
        format!("/sign-in/who?back={}", form_urlencoded::byte_serialize(back.as_bytes()).collect::<String>())
    } else {
        back.to_owned()
    };
    let serves = if serves.len() > 1 { serves } else { Vec::new() };
    let enrols =
        store::people::factor_rule::get_unmet_second_factor_requirement(tx, id)? != SecondFactorRequirement::Nobody;
    Ok(FirstSignInStepOutcome::Session(StartedSession { token, lasting, to, serves, enrols }))
}

/// A rate limit for an IP address or name: subject, window in minutes, and maximum attempts.
type RateLimit = (String, i64, i64);

/// Counts a sign-in attempt against all `limits`, and returns whether all allow it. Limits per IP address are high,
/// because a household, village office or mobile carrier shares one address. Limits per phone number or user name are
/// strict.
fn record_attempt_within_limits(tx: &mut Tx<'_>, ctx: &RequestContext, limits: &[RateLimit]) -> store::Result<bool> {
    let mut all = true;
    for (subject, minutes, tries_max) in limits {
        let subject = ctx.hashed_rate_limit_key("sign-in", subject);
        all &= limit::try_consume_attempt(tx, &subject, ctx.now, minutes * 60_000, *tries_max)?;
    }
    Ok(all)
}

/// Counts an attempt in its own transaction, before expensive work. Fails if a limit is exceeded.
async fn check_rate_limits(ctx: &RequestContext, limits: Vec<RateLimit>) -> Result<()> {
    let own = ctx.clone();
    let allowed = ctx
        .app
        .db()
        .write(ctx.county.id, move |tx| {
            let allowed = record_attempt_within_limits(tx, &own, &limits)?;
            Ok::<_, Error>(tx.commit_unaudited(UnauditedWriteReason::Limit, allowed))
        })
        .await?;
    if allowed { Ok(()) } else { Err(Error::TooMany) }
}

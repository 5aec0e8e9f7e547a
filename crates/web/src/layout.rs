//! The shared page layout, error pages, and responses that are not pages.

use super::menu::Menu;
use super::request_context::{DisplayMode, RequestContext, Theme};
use super::submitted_form::{ResendOption, SubmittedForm};
use crate::error_labels::name_questions_in_errors;
use crate::parts::matter_link::link_matter;
use crate::pattern::{Head, Link};
use app::footer::FooterLink;
use app::{Error, Lang, Locale, Result};
use askama::Template;
use askama::filters::{Escaper, Html};
use axum::http::{HeaderValue, Method, StatusCode, header};
use axum::response::{IntoResponse, Response};
use civic::lifecycle::matter::Matter;
use civic::people::standing::StaffRole;
use civic::time::Day;

/// A link in a menu or a row of tabs.
#[derive(Clone, Debug)]
pub struct NavLink {
    pub href: String,
    pub text: String,
    /// Whether the link points to the current page.
    pub here: bool,
}

/// The request data that the layout needs. Every page template has one as `layout`.
#[derive(Clone)]
pub struct PageLayout {
    /// The locale.
    pub w: Locale,
    /// The classes of `<html>`.
    pub class: String,
    /// The name of the place in the header.
    pub place: String,
    /// The name of the header place's parent place.
    pub above: String,
    /// URL that the header's place links to.
    pub home: String,
    /// Whether pages show the demo banner.
    pub demo: bool,
    /// The banner text with the demo's current day, if days were skipped.
    pub demo_day: Option<String>,
    /// The banner text saying which function the county is about to retire, or that the county has closed.
    pub retirement: Option<String>,
    /// Display name of the signed-in user.
    pub who: Option<String>,
    pub staff: bool,
    /// The name of the resident for whom a helper acts.
    pub acting_for: Option<String>,
    /// The organisation in whose name the user acts.
    pub organisation: Option<String>,
    /// On a phone that opens only the desk: the link that asks for the password.
    pub password_href: Option<String>,
    /// What the page's "who does it" fields suggest.
    pub register_names: Option<Vec<String>>,
    pub inlines_style: bool,
    pub links_office_style: bool,
    pub tour: Option<crate::demo_tour::TourStrip>,
    /// The CSRF token of forms.
    pub csrf: String,
    /// Identifies this user in the browser's queue of unsent offline forms (outbox); empty for an anonymous visitor.
    pub writer: String,
    pub today: Day,
    /// Path and query of this page.
    pub here: String,
    /// This page's path and query, URL-encoded for use as a query parameter.
    pub back: String,
    /// URL of the feedback and complaint form for this page and its place (requirement AF13).
    pub opinion: String,
    pub menu: Menu,
    /// The matter to which the page belongs.
    pub matter: Option<Link>,
    /// Why forms of this page are missing, by the page's own names for them.
    pub obstacles: std::collections::BTreeMap<&'static str, crate::pattern::Obstacle>,
    pub offers_next_task: bool,
    /// The history in which staff can correct the thing on this page.
    pub way_back: Option<String>,
    /// The step that has just led here, if it can be taken back.
    pub saved_step: Option<civic::id::StepId>,
    /// Tells a slip's holder that staff took a step back.
    pub undo_notice: Option<String>,
    /// The history of a page that was corrected.
    pub history: Option<String>,
    pub phone: Option<String>,
    /// The language tag of the other UI language, for the language switch.
    pub other_lang: &'static str,
    /// Whether this page is the response to a duplicate submission.
    pub again: bool,
    /// Whether an identity number was masked in the form that led here.
    pub tells_of_masking: bool,
    /// Whether elder mode (larger type, simpler pages) is on.
    pub elder: bool,
    /// Whether the dark theme was chosen.
    pub dark: bool,
    pub restore_notice: Option<String>,
    /// Whether that notice links to the reader's list of what was taken back.
    pub offers_taken_back: bool,
    pub footer_links: Vec<FooterLink>,
    /// Whether a county may have set up WeChat or a speech recogniser.
    pub has_services: bool,
}

impl PageLayout {
    /// URL of the form that requests the removal of a text of this page's place.
    pub fn text_removal_request_href(&self) -> String {
        self.home.strip_prefix("/p/").map_or_else(|| "/removal".to_owned(), |code| format!("/removal?at={code}"))
    }
    /// URL that downloads the list at the URL `here` as a file of format `kind`.
    pub fn download_href(&self, here: impl AsRef<str>, kind: &str) -> String {
        let here = here.as_ref();
        format!("{here}{}as={kind}", if here.contains('?') { '&' } else { '?' })
    }
    /// Machine-readable versions of the page, as (media type, URL).
    pub fn alternates(&self) -> Vec<(&'static str, String)> {
        crate::alternate_links::list_machine_readable_links(self.here.split('?').next().unwrap_or_default(), &self.home)
    }
    /// Builds the layout data from a request.
    pub fn new(ctx: &RequestContext) -> Self {
        let w = ctx.locale();
        let mut class = match ctx.look {
            DisplayMode::Plain => String::new(),
            DisplayMode::Elder => "elder".to_owned(),
            DisplayMode::ElderMax => "elder max".to_owned(),
        };
        match ctx.theme {
            Theme::System => {}
            Theme::Light => class.push_str(" light"),
            Theme::Dark => class.push_str(" dark"),
        }
        // A home and a matter look the same for everybody.
        let menu = Menu::new(ctx);
        let is_office = menu.is_for_staff() && !ctx.is_marked(crate::Mark::InlinesStyle);
        if is_office {
            class.push_str(" office");
        }

        let role = ctx.signed.as_ref().and_then(|s| s.standings.first()).map(|s| s.role);
        let signed = ctx.signed.as_deref();
        let resident = signed.and_then(|s| s.resident.as_ref().or(s.helped.as_ref().map(|helped| &helped.resident)));
        Self {
            class: class.trim().to_owned(),
            place: ctx.county.name.clone(),
            above: w.t("brand-method"),
            home: "/".to_owned(),
            footer_links: FooterLink::select_for_host(
                &ctx.app.setup().footer_links,
                ctx.county.host.as_deref().unwrap_or_default(),
            ),
            has_services: ctx.signed.is_some() && !ctx.app.setup().services.list_origins().is_empty(),
            demo: ctx.app.setup().demo,
            demo_day: demo_day_banner(ctx, &w),
            retirement: ctx.retirement_banner(),
            who: signed.map(|s| {
                resident
                    .and_then(|r| r.name.clone())
                    .or_else(|| s.shown_name.clone())
                    .unwrap_or_else(|| w.t("nav-mine"))
            }),
            staff: role.is_some(),
            acting_for: resident.filter(|r| !r.own).and_then(|r| r.name.clone()),
            password_href: crate::own_phone::find_strip_href(ctx),
            restore_notice: crate::parts::restore_notice::describe_restore(ctx),
            offers_taken_back: ctx.signed.as_ref().is_some_and(|signed| !signed.standings.is_empty()),
            register_names: ctx.register_names.clone(),
            inlines_style: ctx.inlines_style(),
            links_office_style: is_office,
            tour: crate::demo_tour::TourStrip::for_request(ctx),
            organisation: ctx.acting_organisation().map(|own| own.name.clone()),
            csrf: ctx.csrf_token(),
            writer: super::outbox::current_form_author_tag(ctx),
            today: ctx.today,
            here: ctx.here.clone(),
            back: form_urlencoded::byte_serialize(ctx.here.as_bytes()).collect(),
            opinion: crate::parts::need::build_procedure_feedback_url(&ctx.path),
            menu,
            matter: None,
            obstacles: std::collections::BTreeMap::new(),
            offers_next_task: super::next_task::should_offer_next_task(ctx),
            history: None,
            way_back: crate::parts::revision::find_way_back_href(ctx),
            saved_step: crate::way_back::find_just_saved(ctx),
            undo_notice: None,
            phone: ctx.county.phone.clone(),
            other_lang: ctx.lang.other_language().tag(),
            again: super::idempotency::has_duplicate_submission_param(&ctx.here),
            tells_of_masking: crate::masking::should_tell_of_masking(ctx),
            elder: ctx.look != DisplayMode::Plain,
            dark: ctx.theme == Theme::Dark,
            w,
        }
    }
    /// Builds the layout data for a page about a place. `ancestors` is the place and its ancestors.
    pub fn for_place(ctx: &RequestContext, ancestors: &[civic::people::place::Place]) -> Self {
        if ancestors.len() > 1 {
            ctx.use_vocabulary(civic::people::vocabulary::Vocabulary::of(ancestors));
        }
        Self::new(ctx).with_place_header_and_phone(&crate::parts::place::build_place_header(ancestors))
    }

    /// Names the page's matter with its status above the title.
    #[must_use]
    pub fn with_matter<'m>(mut self, matter: impl Into<Option<&'m Matter>>) -> Self {
        self.matter = matter.into().and_then(|matter| link_matter(matter, &self.w));
        self
    }

    /// Shows the place `brand` in the page header, with its village's phone number if it has one.
    #[must_use]
    pub fn with_place_header_and_phone(mut self, brand: &crate::parts::place::PlaceHeader) -> Self {
        self.phone = brand.phone.clone().or(self.phone);
        self.with_header_place(&brand.name, &brand.above, &brand.href)
    }

    /// Sets the header's place: its name, its parent's name and its URL.
    #[must_use]
    fn with_header_place(mut self, place: &str, above: &str, home: &str) -> Self {
        place.clone_into(&mut self.place);
        above.clone_into(&mut self.above);
        home.clone_into(&mut self.home);
        if let Some(code) = home.strip_prefix("/p/") {
            self.menu.set_page_place(code);
            self.opinion = format!("{}&at={code}", self.opinion);
        }
        self
    }
    /// Looks up which money entries the page's place has. `book` is the page's own book, as a village can have two.
    pub async fn with_money_entries(mut self, book: Option<civic::id::CashbookId>) -> Result<Self> {
        self.menu.load_money_entries(book).await?;
        Ok(self)
    }
    /// Uses the tighter style of the desk, except in elder mode.
    #[must_use]
    pub fn with_compact_table_style(mut self) -> Self {
        self.class = self.class.replace("office", if self.elder { "" } else { "dense" }).trim().to_owned();
        self
    }
    /// Links the style of lists, boards and galleries. Staff have it on every page.
    #[must_use]
    pub fn with_office_style(mut self) -> Self {
        self.links_office_style = true;
        self
    }
    /// Uses the print style `class`, ignoring the user's display preference.
    #[must_use]
    pub fn with_print_style(mut self, class: &str) -> Self {
        class.clone_into(&mut self.class);
        self.links_office_style = false;
        self
    }
    /// The start of the document, up to the text of its title.
    pub fn html_document_start(&self) -> HtmlDocumentStart<'_> {
        HtmlDocumentStart { layout: self }
    }
    /// The rest of the `<head>`, common to all pages.
    pub fn head_links(&self) -> HeadLinks<'_> {
        HeadLinks { layout: self }
    }
    /// The header of every page.
    pub fn page_header(&self) -> PageHeaderTemplate<'_> {
        PageHeaderTemplate { layout: self }
    }
    /// The section's entries and the notes that stand above a page's content.
    pub fn content_start(&self) -> ContentStartTemplate<'_> {
        ContentStartTemplate { layout: self }
    }
    /// The link with which staff correct the thing on this page.
    pub fn put_right(&self) -> PutRightTemplate<'_> {
        PutRightTemplate { layout: self }
    }
    /// The head of a page that has no other pattern.
    pub fn head(&self, title: impl std::fmt::Display) -> Head {
        let mut head = Head::new(title.to_string());
        head.add_menu_links(self);
        head
    }
    /// The footer of every page.
    pub fn page_footer(&self) -> PageFooterTemplate<'_> {
        PageFooterTemplate { layout: self }
    }
    /// The page's language tag.
    pub fn lang(&self) -> &'static str {
        self.w.lang.tag()
    }
    /// Whether the page is in Chinese.
    pub fn is_chinese(&self) -> bool {
        self.w.lang == Lang::Zh
    }
    /// Formats a day relative to today.
    pub fn format_day(&self, day: &Day) -> String {
        self.w.format_day(day, &self.today)
    }
    /// Translates a key.
    pub fn t(&self, key: &str) -> String {
        self.w.t(key)
    }
}

#[derive(Template)]
#[template(path = "frame/around.html", block = "begin")]
pub struct HtmlDocumentStart<'a> {
    layout: &'a PageLayout,
}

#[derive(Template)]
#[template(path = "frame/around.html", block = "linked")]
pub struct HeadLinks<'a> {
    layout: &'a PageLayout,
}

#[derive(Template)]
#[template(path = "frame/around.html", block = "top")]
pub struct PageHeaderTemplate<'a> {
    layout: &'a PageLayout,
}

#[derive(Template)]
#[template(path = "frame/around.html", block = "content_start")]
pub struct ContentStartTemplate<'a> {
    layout: &'a PageLayout,
}

#[derive(Template)]
#[template(path = "frame/around.html", block = "put_right")]
pub struct PutRightTemplate<'a> {
    layout: &'a PageLayout,
}

#[derive(Template)]
#[template(path = "frame/around.html", block = "foot")]
pub struct PageFooterTemplate<'a> {
    layout: &'a PageLayout,
}

fn demo_day_banner(ctx: &RequestContext, w: &Locale) -> Option<String> {
    let moved = ctx.app.setup().passage.as_ref().is_some_and(|passage| passage.days() > 0);
    moved.then(|| w.t1("demo-strip-day", "day", w.format_full_day(&ctx.today)))
}

/// A linked list item, rendered by the template macro `page::list_revisable_items`.
#[derive(Clone, Debug)]
pub struct ListItemLinkView {
    pub href: String,
    pub name: String,
    /// The secondary text below the name.
    pub text: String,
}

/// Wraps a template to be rendered as an HTML response.
pub struct Page<T>(pub T);

impl<T: Template> Page<T> {
    /// Renders the page with the given status.
    pub fn render_with_status(self, status: StatusCode) -> Result<Response> {
        let html = self.0.render()?;
        let html = if status.is_client_error() { name_questions_in_errors(html) } else { html };
        Ok((status, [(header::CONTENT_TYPE, HeaderValue::from_static("text/html; charset=utf-8"))], html)
            .into_response())
    }
    /// Renders the page with status 200.
    pub fn render_ok(self) -> Result<Response> {
        self.render_with_status(StatusCode::OK)
    }
    /// Renders a form again with its validation errors (422).
    pub fn render_unprocessable(self) -> Result<Response> {
        self.render_with_status(StatusCode::UNPROCESSABLE_ENTITY)
    }
}

/// Builds an attachment response. `name` must be plain ASCII.
pub fn download_response(name: &str, media_type: &'static str, bytes: Vec<u8>) -> Response {
    let disposition = HeaderValue::try_from(format!("attachment; filename=\"{name}\""))
        .unwrap_or_else(|_| HeaderValue::from_static("attachment"));
    ([(header::CONTENT_TYPE, HeaderValue::from_static(media_type)), (header::CONTENT_DISPOSITION, disposition)], bytes)
        .into_response()
}

#[derive(Template)]
#[template(path = "frame/error.html")]
struct ErrorPage {
    layout: PageLayout,
    title: String,
    text: String,
    saved: Option<String>,
    sent: Option<SubmittedInputView>,
    sign_in: bool,
    /// The page that the form came from.
    back: Option<String>,
    /// Whether somebody who wants to report a danger can end up here.
    may_hide_danger: bool,
}

/// The user's input, echoed on the page that explains why it was not accepted.
struct SubmittedInputView {
    texts: Vec<String>,
    /// Whether the form had files, which must be picked again.
    files: bool,
    /// The form that resends the input, directly or after signing in.
    form: Option<ResendForm>,
}

struct ResendForm {
    action: String,
    fields: Vec<(String, String)>,
    button: String,
}

impl SubmittedInputView {
    fn new(ctx: &RequestContext, sent: &SubmittedForm, onward: ResendOption, w: &Locale) -> Self {
        let own = |name: &str, value: String| (name.to_owned(), value);
        let form = match onward {
            ResendOption::Read => None,
            ResendOption::Again { key, csrf } => {
                let mut fields = vec![own("csrf", csrf), own("form", key)];
                fields.retain(|(_, value)| !value.is_empty());
                fields.extend_from_slice(sent.pairs());
                Some(ResendForm { action: sent.target_url().to_owned(), fields, button: w.t("error-send-again") })
            }
            ResendOption::SignIn => {
                // Set `back` to the home page, because the URL that the form posts to may have no page of its own.
                let fields = vec![
                    own("back", "/".to_owned()),
                    own(super::submitted_form::PENDING_FORM_FIELD_NAME, sent.seal(ctx)),
                ];
                Some(ResendForm { action: "/sign-in".to_owned(), fields, button: w.t("error-sign-in-go") })
            }
        };
        Self {
            texts: sent.displayable_values().into_iter().map(str::to_owned).collect(),
            files: sent.has_files(),
            form,
        }
    }
}

#[derive(Template)]
#[template(path = "frame/sent.html")]
struct SubmittedInputTemplate {
    layout: PageLayout,
    sent: SubmittedInputView,
}

/// Appends the user's submitted text to a refused form's page if the page lacks it. That happens when the page no
/// longer shows the form, because the entity changed while the user was typing.
pub(super) async fn append_submitted_text_if_missing(ctx: &RequestContext, response: Response) -> Response {
    let Some(sent) = ctx.submitted_form() else { return response };
    let (mut parts, body) = response.into_parts();
    let page = axum::body::to_bytes(body, usize::MAX).await.ok().and_then(|page| String::from_utf8(page.into()).ok());
    let Some(mut page) = page else { return StatusCode::INTERNAL_SERVER_ERROR.into_response() };
    let texts: Vec<String> = sent
        .displayable_values()
        .into_iter()
        .filter(|text| !page_contains_text(&page, text))
        .map(str::to_owned)
        .collect();
    if !texts.is_empty()
        && let Some(end) = page.rfind("</main>")
    {
        let sent = SubmittedInputView { texts, files: sent.has_files(), form: None };
        if let Ok(part) = (SubmittedInputTemplate { layout: PageLayout::new(ctx), sent }).render() {
            page.insert_str(end, &part);
            parts.headers.remove(header::CONTENT_LENGTH);
        }
    }
    Response::from_parts(parts, page.into())
}

/// Whether the lines of `text` appear in the page's HTML, in their order. Each search goes on where the last one ended,
/// or a text of many lines would take quadratic time.
fn page_contains_text(page: &str, text: &str) -> bool {
    let rest = text.lines().try_fold(page, |rest, line| {
        let mut escaped = String::new();
        Html.write_escaped_str(&mut escaped, line.trim()).ok()?;
        Some(rest.split_once(&escaped)?.1)
    });
    rest.is_some()
}

/// After a sign-in, shows the form that was waiting for it, to be reviewed and sent. `token` is the new session's
/// token.
pub fn render_pending_form(ctx: &RequestContext, token: &str, sent: &SubmittedForm) -> Result<Response> {
    let w = ctx.locale();
    let csrf = ctx.csrf_token_for_session(token);
    let key = sent.key().to_owned();
    let view = SubmittedInputView::new(ctx, sent, ResendOption::Again { key, csrf: csrf.clone() }, &w);
    let mut layout = PageLayout::new(ctx);
    layout.who = layout.who.or_else(|| Some(w.t("nav-mine")));
    layout.csrf = csrf;
    let (title, text) = (w.t("sent-waiting-title"), w.t("sent-waiting-text"));
    Page(ErrorPage {
        back: None,
        layout,
        title,
        text,
        saved: None,
        sent: Some(view),
        sign_in: false,
        may_hide_danger: false,
    })
    .render_ok()
}

pub(super) fn render_struck(ctx: &RequestContext, text: String) -> Response {
    let page = ErrorPage {
        layout: PageLayout { way_back: None, saved_step: None, phone: None, ..PageLayout::new(ctx) },
        title: ctx.locale().t("step-struck-title"),
        text,
        back: None,
        saved: None,
        sent: None,
        sign_in: false,
        may_hide_danger: false,
    };
    Page(page).render_with_status(StatusCode::NOT_FOUND).unwrap_or_else(|_| StatusCode::NOT_FOUND.into_response())
}

const fn is_our_failure(error: &Error) -> bool {
    match error {
        Error::Store(inner) => !matches!(inner, store::Error::Missing | store::Error::Clash),
        _ => matches!(error, Error::Internal(_)),
    }
}

/// Renders an error as a page or, under `/api/`, as an RFC 9457 problem document.
pub(super) fn render_error(ctx: &RequestContext, method: &Method, error: &Error) -> Response {
    let watch = &ctx.app.metrics().machine_watch;
    if matches!(error, Error::Store(store::Error::Full)) {
        watch.met_full_disk.store(true, std::sync::atomic::Ordering::Relaxed);
    }
    if !method.is_safe() && is_our_failure(error) {
        watch.note_failed_form(ctx.now);
    }

    match error {
        Error::Store(inner @ (store::Error::Full | store::Error::Engine { .. } | store::Error::Corrupt { .. })) => {
            tracing::error!(request = ctx.request_id, error = %inner, "broken");
        }
        Error::Internal(what) => tracing::error!(request = ctx.request_id, what, "broken"),
        // The operator can fix these errors; the user cannot.
        Error::Paper(error) => tracing::error!(request = ctx.request_id, %error, "not printed"),
        _ => {}
    }
    let w = ctx.locale();
    // Chromium answers a 408 by sending the whole form again, unasked. Programs keep the released status.
    let is_from_browser = ctx.header("user-agent").starts_with("Mozilla/");
    let status = if is_from_browser && matches!(error, Error::TooSlow) {
        StatusCode::SERVICE_UNAVAILABLE
    } else {
        error.status()
    };
    let size: usize = ctx.header("content-length").parse().unwrap_or(0);
    let (title, text) = match error {
        Error::TooLarge if size > super::form_state::UPLOAD_REQUEST_BYTES_MAX => {
            (w.t("error-too-large-title"), w.t1("error-too-large-file", "size", size.div_ceil(1 << 20)))
        }
        Error::Refused(answer) => (w.t("error-refused-title"), w.refusal_message(&**answer, &ctx.today)),
        Error::Faults(answers) => {
            let said: Vec<String> = answers.iter().map(|a| w.refusal_message(a, &ctx.today)).collect();
            (w.t("error-refused-title"), said.join(" "))
        }
        other => (
            w.t(&format!("{}-title", other.message_key_prefix())),
            w.t(&format!("{}-text", other.message_key_prefix())),
        ),
    };
    if ctx.path.starts_with("/api/") {
        let body =
            serde_json::json!({ "type": "about:blank", "title": title, "status": status.as_u16(), "detail": text });
        let kind = HeaderValue::from_static("application/problem+json");
        return (status, [(header::CONTENT_TYPE, kind)], body.to_string()).into_response();
    }
    if matches!(error, Error::SignIn) && (method == Method::GET || method == Method::HEAD) {
        return super::idempotency::redirect_see_other(&RequestContext::build_password_href(&ctx.here));
    }
    let saved = match error {
        Error::Reused { saved } => Some(saved.clone()),
        _ => None,
    };
    let sent = ctx.submitted_form().map(|sent| SubmittedInputView::new(ctx, &sent, sent.resend_option(ctx, error), &w));
    let waits = sent.as_ref().is_some_and(|sent| sent.form.is_some());
    let sign_in = matches!(error, Error::SignIn) && !waits;
    let from = ctx.header("referer").split_once(&ctx.host()).map(|(_, path)| local_path_or_root(path).to_owned());
    let takes_dangers = ctx.is_marked(crate::Mark::TakesDangers);

    let page = ErrorPage {
        may_hide_danger: status.is_server_error() || (takes_dangers && saved.is_none()),
        back: from.filter(|_| matches!(error, Error::TooLarge)),
        layout: PageLayout { way_back: None, ..PageLayout::new(ctx) },
        title,
        text,
        saved,
        sent,
        sign_in,
    };
    Page(page).render_with_status(status).unwrap_or_else(|_| status.into_response())
}

/// Returns the label of a staff role.
pub fn staff_role_label(w: &Locale, role: Option<StaffRole>) -> String {
    match role {
        Some(role) => w.enum_label(role),
        None => w.t("post-none"),
    }
}

/// Returns `back` if it is a local path, otherwise `/`, to prevent open redirects.
pub fn local_path_or_root(back: &str) -> &str {
    let own =
        back.starts_with('/') && !back.starts_with("//") && !back.contains('\\') && !back.contains(char::is_control);
    if own { back } else { "/" }
}

//! The first page of an empty installation. A one-time link opens it, and a cookie then leads on to the backup key.

mod form;

use crate::backup_key::BackupKey;
use crate::health::text;
use anyhow::{Context, Result, anyhow};
use app::record::witness::WitnessFolder;
use app::{App, Lang, Locale};
use askama::Template;
use axum::extract::{DefaultBodyLimit, FromRequest, Path, Request, State};
use axum::http::{Method, StatusCode};
use axum::response::{Html, IntoResponse, Response};
use axum::routing::get;
use civic::hex::encode_hex;
use civic::id::Entropy;
use civic::record::sha256_concat;
use civic::time::Timestamp;
use installation::sentence;
use installation::settings::Settings;
use installation::{CommandFailure, OsEntropy};
use std::sync::{Arc, Mutex, PoisonError};
use store::Db;
use web::{FormState, redirect_see_other};

const TOKEN_FILE_NAME: &str = "setup-token";
const KEY_STEP_SECONDS: i64 = 2 * 3600;

pub(crate) fn prepare_installation(settings: &Settings) -> Result<String, CommandFailure> {
    // A database in use is migrated only by `wugong migrate`.
    let is_new = store::migrate::list_pending(&installation::open_database(settings)?)?.len()
        == store::migrate::migration_count();
    let db = crate::serve::open_database_with_current_schema(settings, is_new)?;

    invite_if_empty(settings, &db, &crate::county::address::build_url_for_host(settings, None))?
        .ok_or_else(|| CommandFailure::from_usage_error(anyhow!(sentence!("command-set-up-already"))))
}

fn is_empty(settings: &Settings, db: &Db) -> Result<bool> {
    Ok(installation::list_counties(db)?.is_empty() && WitnessFolder::open(&settings.data).is_err())
}

/// Returns the lines that give the link.
pub fn invite_if_empty(settings: &Settings, db: &Db, base_url: &str) -> Result<Option<String>> {
    let path = settings.data.join(TOKEN_FILE_NAME);
    if !is_empty(settings, db)? {
        let _ = std::fs::remove_file(path);
        return Ok(None);
    }

    let token = installation::read_or_create_key_file(&path, encode_hex(&OsEntropy.token()).as_bytes())?;
    let invitation = text!("first-invitation");
    // A new server's terminal is often English although its operator is not.
    let lines = match sentence::terminal_language() {
        Lang::Zh => invitation.zh,
        Lang::En => format!("{}\n{}", invitation.zh, invitation.en),
    };

    Ok(Some(format!("{lines}\n{base_url}/setup/{}\n", String::from_utf8(token)?)))
}

/// The browser that made the county. A proxy may have logged the link, so the link alone does not show the key.
struct Founder {
    cookie: String,
    password_path: String,
    until: Timestamp,
}

struct Setup {
    settings: Settings,
    app: App,
    /// Its lock also keeps two forms from making two counties.
    founder: Mutex<Option<Founder>>,
}

enum Step {
    Closed,
    County,
    ShowKey(String),
    ConfirmKey,
    /// It holds the path of the password link.
    NoKey(String),
}

#[derive(Template)]
#[template(path = "setup.html")]
struct SetupPage {
    w: Locale,
    path: String,
    form: FormState,
    step: Step,
}

impl SetupPage {
    fn respond(self, step: Step) -> Result<Response> {
        let status = match step {
            Step::Closed => StatusCode::NOT_FOUND,
            _ if self.form.is_valid() => StatusCode::OK,
            _ => StatusCode::UNPROCESSABLE_ENTITY,
        };
        Ok((status, Html(Self { step, ..self }.render()?)).into_response())
    }
}

pub fn build_router(settings: &Settings, app: &App) -> axum::Router {
    let setup = Setup { settings: settings.clone(), app: app.clone(), founder: Mutex::default() };
    let handler = get(serve_page)
        .post(serve_page)
        .layer((DefaultBodyLimit::max(8 << 20), axum::Extension(web::FileUploadRouteMarker)));

    axum::Router::new().route("/setup/{token}", handler).with_state(Arc::new(setup))
}

async fn serve_page(State(setup): State<Arc<Setup>>, Path(token): Path<String>, request: Request) -> Response {
    let app = setup.app.clone();
    let mut response = answer(setup, token, request).await.unwrap_or_else(|error| {
        tracing::error!("the first page failed: {error:#}");
        (StatusCode::INTERNAL_SERVER_ERROR, app.locale(Lang::Zh).t("first-failed")).into_response()
    });

    web::add_security_headers(&app, &mut response);
    response
}

fn is_same_secret(one: &[u8], other: &[u8]) -> bool {
    sha256_concat(&[one]) == sha256_concat(&[other])
}

async fn answer(setup: Arc<Setup>, token: String, request: Request) -> Result<Response> {
    let is_post = request.method() == Method::POST;
    let is_english = request.uri().query().is_some_and(|query| query.contains("lang=en"));
    let w = setup.app.locale(if is_english { Lang::En } else { Lang::Zh });
    let cookie = web::find_cookie(request.headers(), "setup").unwrap_or_default().to_owned();
    let path = format!("{}?lang={}", request.uri().path(), w.lang.tag());
    let mut page = SetupPage { w, path, form: FormState::default(), step: Step::Closed };

    let kept = std::fs::read(setup.settings.data.join(TOKEN_FILE_NAME));
    if !kept.is_ok_and(|kept| is_same_secret(&kept, token.as_bytes())) {
        return page.respond(Step::Closed);
    }

    match FormState::from_request(request, &setup.app).await {
        Ok(form) => page.form = form,
        Err(_) => page.form.add_error("places", page.w.t("first-too-large")),
    }
    tokio::task::spawn_blocking(move || setup.take_step(page, is_post, &cookie)).await?
}

impl Setup {
    fn take_step(&self, mut page: SetupPage, is_post: bool, cookie: &str) -> Result<Response> {
        let mut founder = self.founder.lock().unwrap_or_else(PoisonError::into_inner);

        if let Some(own) = founder
            .as_ref()
            .filter(|own| is_same_secret(own.cookie.as_bytes(), cookie.as_bytes()) && self.app.now() < own.until)
        {
            return self.take_key_step(page, is_post, &own.password_path);
        }
        if !is_empty(&self.settings, self.app.db())? {
            return page.respond(Step::Closed);
        }

        // The cookie comes with the form, so that a second press on its button still leads on.
        let cookie = if cookie.len() == 64 { cookie.to_owned() } else { encode_hex(&OsEntropy.token()) };
        let add_cookie = |mut response: Response| {
            web::set_cookie(
                &self.app,
                &mut response,
                web::Cookie::build(("setup", cookie.as_str())).path("/setup"),
                None,
            );
            response
        };
        let made = if is_post { form::create_county(self.app.db(), &mut page.form, &page.w)? } else { None };
        let Some(token) = made else { return Ok(add_cookie(page.respond(Step::County)?)) };

        *founder = Some(Founder {
            cookie: cookie.clone(),
            password_path: format!("/staff-link/{token}"),
            until: self.app.now().plus_seconds(KEY_STEP_SECONDS),
        });
        Ok(add_cookie(redirect_see_other(&page.path)))
    }

    fn take_key_step(&self, mut page: SetupPage, is_post: bool, password_path: &str) -> Result<Response> {
        let settings = &self.settings;
        let Some(file) =
            settings.backup_key_file.as_ref().filter(|file| !crate::keys::is_in_data_folder(settings, file))
        else {
            return page.respond(Step::NoKey(password_path.to_owned()));
        };
        installation::read_or_create_key_file(file, BackupKey::generate_text().as_bytes())?;
        let key = BackupKey::load(settings)?.context("the backup key has gone")?;

        if key.is_confirmed(settings) {
            return Ok(redirect_see_other(password_path));
        }
        if !page.form.has_value("step", "confirm") {
            return page.respond(Step::ShowKey(key.to_printed_text()));
        }

        if is_post {
            if BackupKey::parse(page.form.value("key")).is_some_and(|typed| typed.to_recipient() == key.to_recipient())
            {
                key.note_confirmed(file)?;
                return Ok(redirect_see_other(password_path));
            }
            page.form.add_error("key", page.w.t("first-key-wrong"));
        }
        page.respond(Step::ConfirmKey)
    }
}

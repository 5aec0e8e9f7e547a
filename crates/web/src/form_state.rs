//! Form state: the submitted values, and the validation error of each field.

use super::handler::ErrorResponse;
use super::request_context::RequestContext;
use super::unread_body::declared_length;
use app::{App, Error, Locale};
use axum::body::Bytes;
use axum::extract::multipart::MultipartError;
use axum::extract::{FromRequest, Multipart, Request};
use axum::http::{Method, StatusCode, header};
use axum::response::Response;
use civic::refusal::Refuse;
use civic::text::{self, TextError};
use civic::time::Day;
use civic::token::StrEnum;
use uuid::Uuid;

/// Maximum size of a form without files.
pub(super) const FORM_BYTES_MAX: usize = 256 * 1024;
/// Maximum size of a request with files: a photo and a voice note.
pub(super) const UPLOAD_REQUEST_BYTES_MAX: usize = 24 * 1024 * 1024;
/// Maximum total size of the text fields of a form with files.
const TEXT_FIELDS_BYTES_MAX: usize = 2 * FORM_BYTES_MAX;
/// Maximum number of fields in one form.
const FORM_FIELDS_MAX: usize = 400;
/// The same for a form with up to five fields for each of 300 rows.
const ROW_FORM_FIELDS_MAX: usize = 1600;

/// Marks a request to a route that accepts file uploads. Any other request has the smaller limit `FORM_BYTES_MAX`.
#[derive(Clone, Copy)]
pub struct FileUploadRouteMarker;

/// Marks a request whose handler decides what a file beyond the size limit means.
#[derive(Clone, Copy)]
pub(super) struct OptionalFilesRouteMarker;

/// Marks a request whose text fields may be as large as its files, because they hold a pasted table.
#[derive(Clone, Copy)]
pub(super) struct PastedTableRouteMarker;

/// Marks a request whose form has several fields for each row of a long list.
#[derive(Clone, Copy)]
pub(super) struct RowFieldsRouteMarker;

/// A file that came with a form.
#[derive(Clone, Debug)]
pub struct UploadedFile {
    /// The name of the form field.
    pub name: String,
    pub bytes: Bytes,
    /// A browser sends a field without a chosen file as one without a name.
    is_chosen: bool,
    /// Whether the size limit cut it short. Only a route with optional files gets such a file.
    is_cut: bool,
}

/// The state of a form: the submitted values, uploads and validation errors.
#[derive(Clone, Debug, Default)]
pub struct FormState {
    values: Vec<(String, String)>,
    uploads: Vec<UploadedFile>,
    errors: Vec<(String, String)>,
    /// The state of the form's map picker; see the `map` module.
    pub picker: crate::map::picker::MapPicker,
    pub table_step: crate::table_upload::TableStep,
    /// The text of each Word file that came with the form, after the name of its field.
    pub(crate) attached_texts: Vec<(String, String)>,
    /// The values that somebody else saved while the form was open, and the words that mark them among the options.
    pub(crate) current_choices: Vec<(String, String)>,
    pub(crate) current_choice_mark: String,
}

impl FormState {
    /// An empty form with a new idempotency key, for the first display.
    pub fn empty(app: &App) -> Self {
        let key = civic::id::Entropy::key(&mut app.entropy());
        Self { values: vec![("form".to_owned(), key.to_string())], ..Self::default() }
    }
    /// Adds a prefilled value.
    #[must_use]
    pub fn with_value(mut self, name: &str, value: impl Into<String>) -> Self {
        self.values.push((name.to_owned(), value.into()));
        self
    }
    /// Replaces all values of a field with `value`.
    #[must_use]
    pub fn with_replaced_value(mut self, name: &str, value: impl Into<String>) -> Self {
        self.values.retain(|(n, _)| n != name);
        self.with_value(name, value)
    }
    /// Adds a value to a field.
    pub fn push_value(&mut self, name: &str, value: &str) {
        self.values.push((name.to_owned(), value.to_owned()));
    }
    /// Removes a field and returns its values.
    pub(crate) fn remove_field(&mut self, name: &str) -> Vec<String> {
        self.values.extract_if(.., |(n, _)| n.as_str() == name).map(|(_, value)| value).collect()
    }
    /// Removes the fields whose names fit, and returns them with their values.
    pub(crate) fn remove_fields(&mut self, fits: impl Fn(&str) -> bool) -> Vec<(String, String)> {
        self.values.extract_if(.., |(name, _)| fits(name)).collect()
    }
    /// Replaces the idempotency key, so that the values can be shown as a new form.
    #[must_use]
    pub fn with_new_idempotency_key(self, app: &App) -> Self {
        let key = civic::id::Entropy::key(&mut app.entropy());
        self.with_replaced_value("form", key.to_string())
    }
    /// Creates the state from (name, value) pairs, for tests and generated forms.
    pub fn from_pairs(pairs: Vec<(String, String)>) -> Self {
        Self { values: pairs, ..Self::default() }
    }
    /// The first value of a field; empty if it is missing.
    pub fn value(&self, name: &str) -> &str {
        self.values.iter().find(|(n, _)| n == name).map_or("", |(_, v)| v)
    }
    /// All values of a field that may occur several times (checkboxes).
    pub fn all_values<'a>(&'a self, name: &'a str) -> impl Iterator<Item = &'a str> {
        self.values.iter().filter(move |(n, _)| n == name).map(|(_, v)| v.as_str())
    }
    /// Whether any value of the field equals `value`, as for a ticked checkbox.
    pub fn has_value(&self, name: &str, value: &str) -> bool {
        self.all_values(name).any(|v| v == value)
    }
    /// The first validation error of a field.
    pub fn error_for(&self, name: &str) -> Option<&str> {
        self.errors.iter().find(|(n, _)| n == name).map(|(_, e)| e.as_str())
    }
    /// On a page with several folded forms, only the refused one opens.
    pub fn has_error_in(&self, names: &[&str]) -> bool {
        names.iter().any(|name| self.error_for(name).is_some())
    }
    /// All validation errors as (field, message), in order.
    pub fn errors(&self) -> &[(String, String)] {
        &self.errors
    }
    /// Whether the form can be accepted: it has no errors and was not submitted by a click on its map.
    pub fn is_valid(&self) -> bool {
        self.errors.is_empty() && !self.picker.pressed
    }
    /// Attaches an error message to a field.
    pub fn add_error(&mut self, name: &str, sentence: String) {
        // Drop validation errors if the form was submitted by a click on its map picker, because the user has not
        // finished it yet.
        if !self.picker.pressed {
            self.errors.push((name.to_owned(), sentence));
        }
    }
    /// Attaches a refusal (a domain validation error) to the field that it names, or else to the field `fallback`.
    pub fn add_refusal_error(&mut self, refusal: &dyn Refuse, fallback: &str, w: &Locale, today: &Day) {
        self.add_error(refusal.field().unwrap_or(fallback), w.refusal_message(refusal, today));
    }
    /// Attaches each refusal to its field.
    pub fn add_refusal_errors<R: Refuse>(&mut self, refusals: &[R], fallback: &str, w: &Locale, today: &Day) {
        for refusal in refusals {
            self.add_refusal_error(refusal, fallback, w, today);
        }
    }
    /// Attaches a handler error to its field if it is a refusal; returns any other error.
    pub fn attach_refusal_or_propagate(
        &mut self,
        error: Error,
        fallback: &str,
        w: &Locale,
        today: &Day,
    ) -> app::Result<()> {
        match error {
            Error::Refused(refusal) => self.add_refusal_error(&*refusal, fallback, w, today),
            Error::Faults(refusals) => self.add_refusal_errors(&refusals, fallback, w, today),
            Error::Changed(fields) => self.merge_changes(fields, w),
            other => return Err(other),
        }
        Ok(())
    }
    /// Returns the result of a successful write. A refusal is attached to its field, or to `fallback`, and gives
    /// `None`.
    pub fn catch_refusal_as_field_error<T>(
        &mut self,
        written: app::Result<T>,
        fallback: &str,
        ctx: &RequestContext,
    ) -> app::Result<Option<T>> {
        written.map(Some).or_else(|error| {
            self.attach_refusal_or_propagate(error, fallback, &ctx.locale(), &ctx.today).map(|()| None)
        })
    }
    /// Returns the response of a successful write, or else redisplays the form with the refusal and all input.
    pub async fn respond_or_redisplay_form<T: askama::Template, P: Future<Output = app::Result<super::Page<T>>>>(
        mut self,
        written: app::Result<Response>,
        fallback: &str,
        ctx: &RequestContext,
        page: impl FnOnce(Self) -> P,
    ) -> app::Result<Response> {
        match self.catch_refusal_as_field_error(written, fallback, ctx)? {
            Some(done) => Ok(done),
            None => page(self).await?.render_unprocessable(),
        }
    }
    /// The files of a field, without the empty ones (no file chosen).
    pub fn uploads<'a>(&'a self, name: &'a str) -> impl Iterator<Item = &'a UploadedFile> {
        self.uploads.iter().filter(move |u| u.name == name && !u.bytes.is_empty())
    }
    /// Removes the files of a field and returns them, without the empty ones.
    pub(super) fn take_uploads(&mut self, name: &str) -> Vec<UploadedFile> {
        self.uploads.extract_if(.., |one| one.name == name).filter(|one| !one.bytes.is_empty()).collect()
    }

    /// Removes the files that the size limit cut short, and returns the names of their fields.
    pub(super) fn remove_cut_uploads(&mut self) -> Vec<String> {
        self.uploads.extract_if(.., |file| file.is_cut).map(|file| file.name).collect()
    }

    /// Removes all errors, and returns the names of their fields.
    pub(super) fn remove_errors(&mut self) -> Vec<String> {
        self.errors.drain(..).map(|(name, _)| name).collect()
    }

    pub(super) fn has_empty_upload(&self, name: &str) -> bool {
        self.uploads.iter().any(|one| one.name == name && one.is_chosen && one.bytes.is_empty())
    }
    /// All submitted (name, value) pairs, for hashing the form's content and for echoing the input on an error page.
    pub fn pairs(&self) -> &[(String, String)] {
        &self.values
    }
    /// All uploaded files, for hashing the form's content.
    pub fn files(&self) -> &[UploadedFile] {
        &self.uploads
    }
    /// The form's idempotency key.
    pub fn key(&self) -> Option<Uuid> {
        Uuid::try_parse(self.value("form")).ok()
    }

    /// Validates a required single-line field.
    pub fn parse_single_line_text(&mut self, name: &str, max: usize, w: &Locale) -> Option<String> {
        let result = text::parse_line(self.value(name), max);
        self.report_text_error(name, result, w)
    }
    /// Validates an optional single-line field. `Some(None)` means empty; `None` means invalid.
    pub fn parse_optional_single_line_text(&mut self, name: &str, max: usize, w: &Locale) -> Option<Option<String>> {
        let result = text::parse_optional_line(self.value(name), max);
        self.report_text_error(name, result, w)
    }
    pub fn parse_reference(&mut self, name: &str, max: usize, w: &Locale) -> Option<String> {
        let result = text::parse_reference(self.value(name), max);
        self.report_text_error(name, result, w)
    }
    /// `Some(None)` means empty; `None` means invalid.
    pub fn parse_optional_reference(&mut self, name: &str, max: usize, w: &Locale) -> Option<Option<String>> {
        let result = text::parse_optional_reference(self.value(name), max);
        self.report_text_error(name, result, w)
    }
    /// Validates a required multi-line field.
    pub fn parse_multiline_text(&mut self, name: &str, max: usize, w: &Locale) -> Option<String> {
        let result = text::parse_multiline_text(self.value(name), max);
        self.report_text_error(name, result, w)
    }
    /// Validates an optional multi-line field. `Some(None)` means empty; `None` means invalid.
    pub fn parse_optional_multiline_text(&mut self, name: &str, max: usize, w: &Locale) -> Option<Option<String>> {
        let result = text::parse_optional_multiline_text(self.value(name), max);
        self.report_text_error(name, result, w)
    }
    fn report_text_error<T>(&mut self, name: &str, result: Result<T, TextError>, w: &Locale) -> Option<T> {
        let sentence = match result {
            Ok(value) => return Some(value),
            Err(TextError::Empty) => w.t("field-empty"),
            Err(TextError::TooLong { max }) => w.t1("field-too-long", "max", max),
            Err(TextError::Control) => w.t("field-control"),
            Err(TextError::Direction) => w.t("field-direction"),
        };
        self.add_error(name, sentence);
        None
    }
    /// Parses a required date field.
    pub fn parse_day(&mut self, name: &str, w: &Locale) -> Option<Day> {
        let day = Day::parse(self.value(name));
        if day.is_none() {
            let key = if self.value(name).trim().is_empty() { "field-day-empty" } else { "field-day" };
            self.add_error(name, w.t(key));
        }
        day
    }
    /// Parses an optional date field. `Some(None)` means empty; `None` means invalid.
    pub fn parse_optional_day(&mut self, name: &str, w: &Locale) -> Option<Option<Day>> {
        if self.value(name).trim().is_empty() { Some(None) } else { self.parse_day(name, w).map(Some) }
    }
    /// Parses a required whole number from zero to `max`.
    pub fn parse_count(&mut self, name: &str, max: u32, w: &Locale) -> Option<u32> {
        let count = text::parse_count(self.value(name), max);
        if count.is_none() {
            self.add_error(name, w.t1("field-count", "max", max));
        }
        count
    }
    /// Parses an optional whole number; an empty field is not zero. `Some(None)` means empty; `None` means invalid.
    pub fn parse_optional_count(&mut self, name: &str, max: u32, w: &Locale) -> Option<Option<u32>> {
        if self.value(name).trim().is_empty() { Some(None) } else { self.parse_count(name, max, w).map(Some) }
    }
    /// Parses a required enum value.
    pub fn parse_enum<T: StrEnum>(&mut self, name: &str, w: &Locale) -> Option<T> {
        let token = T::parse(self.value(name));
        if token.is_none() {
            self.add_error(name, w.t("field-choose"));
        }
        token
    }
}

impl FromRequest<App> for FormState {
    type Rejection = ErrorResponse;

    async fn from_request(request: Request, app: &App) -> Result<Self, ErrorResponse> {
        Self::read_request(request, app).await.map_err(ErrorResponse)
    }
}

impl FormState {
    async fn read_request(request: Request, app: &App) -> Result<Self, Error> {
        let multipart = request
            .headers()
            .get(header::CONTENT_TYPE)
            .and_then(|v| v.to_str().ok())
            .is_some_and(|v| v.starts_with("multipart/form-data"));
        if request.method() == Method::GET || request.method() == Method::HEAD {
            return parse_urlencoded(request.uri().query().unwrap_or_default().as_bytes(), FORM_FIELDS_MAX);
        }
        // Check every form's CSRF token here, so that no handler can forget it.
        let ctx = request.extensions().get::<RequestContext>().cloned();
        let mut fields = Self::default();
        let read = read_form(request, app, multipart, &mut fields).await;
        if let Some(ctx) = &ctx {
            ctx.masked_input.mask_fields(&mut fields.values);
            ctx.remember_submitted_form(&fields, read.is_ok());
        }
        read?;
        if let Some(ctx) = &ctx {
            ctx.check_csrf(&fields)?;
        }
        Ok(fields)
    }
}

/// Reads a request body into `fields`. If that fails half-way, they hold what was read so far.
async fn read_form(request: Request, app: &App, multipart: bool, fields: &mut FormState) -> Result<(), Error> {
    let files = request.extensions().get::<FileUploadRouteMarker>().is_some();
    let max = if files { UPLOAD_REQUEST_BYTES_MAX } else { find_urlencoded_bytes_max(&request) };
    // A form that is somewhat too large is still read, so that the error page can show what was typed.
    let readable = if request.headers().contains_key(header::EXPECT) { max } else { 2 * max };
    if declared_length(request.headers()).is_some_and(|length| length > readable) {
        return Err(Error::TooLarge);
    }
    if multipart { read_multipart(request, app, max, fields).await } else { read_urlencoded(request, fields).await }
}

fn find_urlencoded_bytes_max(request: &Request) -> usize {
    let marks = request.extensions();
    let is_long = marks.get::<PastedTableRouteMarker>().is_some() || marks.get::<RowFieldsRouteMarker>().is_some();

    if is_long { 8 * FORM_BYTES_MAX } else { FORM_BYTES_MAX }
}

/// Reads a URL-encoded form.
async fn read_urlencoded(request: Request, fields: &mut FormState) -> Result<(), Error> {
    let max = find_urlencoded_bytes_max(&request);
    let has_rows = request.extensions().get::<RowFieldsRouteMarker>().is_some();

    let bytes = axum::body::to_bytes(request.into_body(), 2 * max).await.map_err(|_| Error::TooLarge)?;
    *fields = parse_urlencoded(&bytes, if has_rows { ROW_FORM_FIELDS_MAX } else { FORM_FIELDS_MAX })?;
    if bytes.len() > max { Err(Error::TooLarge) } else { Ok(()) }
}

/// Reads a multipart form of at most `max` bytes, counted as they arrive. Text fields have their own limit.
async fn read_multipart(request: Request, app: &App, max: usize, fields: &mut FormState) -> Result<(), Error> {
    let too_large = |error: &MultipartError| error.status() == StatusCode::PAYLOAD_TOO_LARGE;
    let wrong = |error: MultipartError| if too_large(&error) { Error::TooLarge } else { Error::Malformed };
    let texts_max =
        if request.extensions().get::<PastedTableRouteMarker>().is_some() { max } else { TEXT_FIELDS_BYTES_MAX };
    let may_cut_files = request.extensions().get::<OptionalFilesRouteMarker>().is_some();
    let mut parts = Multipart::from_request(request, app).await.map_err(|_| Error::Malformed)?;
    let (mut all, mut texts) = (0, 0);
    while let Some(mut part) = parts.next_field().await.map_err(wrong)? {
        if fields.values.len() + fields.uploads.len() >= FORM_FIELDS_MAX {
            return Err(Error::TooLarge);
        }
        let name = part.name().unwrap_or_default().to_owned();
        let file = part.file_name().is_some();
        let is_chosen = part.file_name().is_some_and(|name| !name.is_empty());
        let mut bytes = Vec::new();
        let mut is_cut = false;
        while let Some(chunk) =
            part.chunk().await.map_err(|error| if all > max { Error::TooLarge } else { wrong(error) })?
        {
            all += chunk.len();
            texts += if file { 0 } else { chunk.len() };
            if all > 2 * max || texts > texts_max {
                return Err(Error::TooLarge);
            }
            if all <= max || !file {
                bytes.extend_from_slice(&chunk);
            } else {
                is_cut |= !chunk.is_empty();
            }
        }
        if file {
            fields.uploads.push(UploadedFile { name, bytes: bytes.into(), is_chosen, is_cut });
        } else {
            // Invalid UTF-8 becomes replacement characters, so that the field's validation reports the problem.
            fields.values.push((name, String::from_utf8_lossy(&bytes).into_owned()));
        }
    }
    if all > max && !may_cut_files { Err(Error::TooLarge) } else { Ok(()) }
}

fn parse_urlencoded(bytes: &[u8], fields_max: usize) -> Result<FormState, Error> {
    let mut values = Vec::new();
    for (name, value) in form_urlencoded::parse(bytes) {
        if values.len() >= fields_max {
            return Err(Error::TooLarge);
        }
        values.push((name.into_owned(), value.into_owned()));
    }
    Ok(FormState { values, ..FormState::default() })
}

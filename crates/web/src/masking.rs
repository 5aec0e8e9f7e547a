//! Masks identity numbers in every form that arrives, and in every page and list that leaves.
//!
//! Rows of earlier releases keep their numbers, because the record holds the digests of their texts.

use crate::RequestContext;
use crate::handler::error_to_response;
use crate::submitted_form::SECRET_FIELDS;
use app::blocking::run_blocking;
use app::{Error, Result};
use axum::body::{Bytes, HttpBody, to_bytes};
use axum::http::header;
use axum::response::Response;
use civic::text::{find_identity_numbers, mask_identity_numbers, mask_identity_numbers_except};
use std::collections::BTreeSet;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Mutex, PoisonError};

/// Fields for a number that somebody else gave out, without the number of their row.
const REFERENCE_FIELDS: &[&str] = &[
    "reference",
    "receipt",
    "voucher",
    "filing",
    "number",
    "login",
    "service_request_id",
    "update_id",
    "update_id_ext",
    "attribute[external_id]",
    "attribute[fixmystreet_id]",
];
/// A table's reader needs the birth dates, and masks or drops each cell by its column.
const TABLE_FIELDS: &[&str] = &["table"];

/// The query parameter with which the next page says that a number was masked.
const NOTICE_PARAM: (&str, &str) = ("masked", "1");

/// What the masking knows about a request's form.
#[derive(Default)]
pub(crate) struct MaskedInput {
    has_masked: AtomicBool,
    /// The numbers that the form keeps. A refused form must show them again as they came.
    references: Mutex<Vec<String>>,
}

impl MaskedInput {
    pub(crate) fn mask_fields(&self, fields: &mut [(String, String)]) {
        for (name, value) in fields {
            let name = name.trim_end_matches(|character: char| character.is_ascii_digit() || character == '-');
            let is_free_text = ![REFERENCE_FIELDS, TABLE_FIELDS, SECRET_FIELDS].iter().any(|list| list.contains(&name));

            if is_free_text {
                *value = self.mask_text(value);
            }
        }
    }

    pub(crate) fn mask_text(&self, text: &str) -> String {
        let masked = mask_identity_numbers(text);
        self.has_masked.fetch_or(masked != text, Ordering::Relaxed);

        masked
    }

    /// Call it with fields that are masked already.
    pub(crate) fn note_references(&self, fields: &[(String, String)]) {
        let numbers = fields.iter().flat_map(|(_, value)| find_identity_numbers(value));

        *self.references.lock().unwrap_or_else(PoisonError::into_inner) =
            numbers.map(|(_, number)| number.to_owned()).collect();
    }
}

pub(crate) fn should_tell_of_masking(ctx: &RequestContext) -> bool {
    ctx.masked_input.has_masked.load(Ordering::Relaxed) || crate::idempotency::has_query_param(&ctx.here, NOTICE_PARAM)
}

/// The address carries the fact, because a visitor's pages are cached by their address.
pub(crate) fn pass_notice_on(ctx: &RequestContext, response: &mut Response) {
    let location = response.headers().get(header::LOCATION).and_then(|to| to.to_str().ok());

    if let Some(to) = location.filter(|to| to.starts_with('/') && ctx.masked_input.has_masked.load(Ordering::Relaxed)) {
        let to = crate::idempotency::format_location(&crate::idempotency::add_query_param(to, NOTICE_PARAM));
        response.headers_mut().insert(header::LOCATION, to);
    }
}

/// Returns whether anything was masked. The database is asked only about a text that holds such a number, which is rare.
pub(crate) async fn mask_shown_texts(ctx: &RequestContext, texts: Vec<&mut String>) -> Result<bool> {
    let numbers = texts.iter().flat_map(|text| find_identity_numbers(text));
    let numbers: BTreeSet<String> = numbers.map(|(_, number)| number.to_owned()).collect();
    if numbers.is_empty() {
        return Ok(false);
    }

    let mut references = ctx.read_transaction(move |tx| Ok(store::references::select_stored(tx, &numbers)?)).await?;
    references.extend_from_slice(&ctx.masked_input.references.lock().unwrap_or_else(PoisonError::into_inner));

    let mut has_masked = false;
    for text in texts {
        let masked = mask_identity_numbers_except(text, &references);
        has_masked |= masked != *text;
        *text = masked;
    }
    Ok(has_masked)
}

#[derive(Clone, Copy)]
enum ShownFormat {
    Text,
    Workbook,
}

/// Other downloads are evidence, whose bytes must fit their digests.
fn find_shown_format(response: &Response) -> Option<ShownFormat> {
    response.body().size_hint().exact()?;
    let media_type = response.headers().get(header::CONTENT_TYPE)?.to_str().ok()?.split(';').next()?;
    let is_download = response.headers().contains_key(header::CONTENT_DISPOSITION);

    match media_type {
        crate::export::WORKBOOK_MEDIA_TYPE => Some(ShownFormat::Workbook),
        "text/html" | "text/csv" => Some(ShownFormat::Text),
        "application/json" | "application/geo+json" | "application/atom+xml" | "text/xml" | "text/calendar" => {
            (!is_download).then_some(ShownFormat::Text)
        }
        _ => None,
    }
}

async fn mask_body(ctx: &RequestContext, format: ShownFormat, body: Bytes) -> Result<Bytes> {
    let unreadable = |error: std::io::Error| Error::Internal(error.to_string());

    match format {
        ShownFormat::Text => {
            let Ok(mut text) = str::from_utf8(&body).map(str::to_owned) else { return Ok(body) };
            Ok(if mask_shown_texts(ctx, vec![&mut text]).await? { text.into() } else { body })
        }
        ShownFormat::Workbook => {
            let workbook = body.clone();
            let mut texts = run_blocking(move || paper::sheet::read_texts(&workbook).map_err(unreadable)).await?;
            if !mask_shown_texts(ctx, vec![&mut texts]).await? {
                return Ok(body);
            }

            Ok(run_blocking(move || paper::sheet::replace_texts(&body, &texts).map_err(unreadable)).await?.into())
        }
    }
}

pub(crate) async fn mask_response(ctx: &RequestContext, response: Response) -> Response {
    let Some(format) = find_shown_format(&response) else { return response };

    let (mut head, body) = response.into_parts();
    let body = to_bytes(body, usize::MAX).await.unwrap_or_default();
    let length = body.len();

    match mask_body(ctx, format, body).await {
        Ok(masked) => {
            if masked.len() != length {
                head.headers.remove(header::CONTENT_LENGTH);
            }
            Response::from_parts(head, masked.into())
        }
        Err(error) => error_to_response(error),
    }
}

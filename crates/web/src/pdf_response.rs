//! PDF output: every printable sheet is also available as a file under the same URL with `?as=pdf`, so the same
//! authorisation covers both. Sheets that offices edit also take `?as=docx`.

use super::form_state::FormState;
use super::request_context::RequestContext;
use app::blocking::run_blocking;
use app::{Error, Result};
use axum::http::{HeaderValue, header};
use axum::response::{IntoResponse, Response};
use pdf::document::{Fonts, PdfError, PrintableDocument};
use pdf::missing_characters::{format_code_point, list_missing_characters};
use std::time::Duration;
use tokio::sync::Semaphore;

/// Limits how many PDFs are typeset at once, because each takes a CPU core for some tenths of a second, a long one for
/// seconds.
static PDF_RENDER_SEMAPHORE: Semaphore = Semaphore::const_new(2);
/// How long a request waits for a typesetting permit. `PDF_RENDER_TIMEOUT` is how long it then waits for the document.
const PDF_QUEUE_TIMEOUT: Duration = Duration::from_secs(20);
const PDF_RENDER_TIMEOUT: Duration = Duration::from_secs(60);
/// How many missing characters a page names.
const NAMED_CHARACTERS_MAX: usize = 20;
/// Security headers for PDFs, replacing those of HTML pages. Older browsers show a PDF in an embedded viewer with
/// inline styles, and apply the file's content security policy to that viewer.
const PDF_VIEWER_HEADERS: [(&str, &str); 3] = [
    ("content-security-policy", "frame-ancestors 'self'"),
    ("x-frame-options", "SAMEORIGIN"),
    ("cross-origin-opener-policy", "unsafe-none"),
];

/// Whether the query asks for a PDF.
pub fn wants_pdf(asked: &FormState) -> bool {
    asked.has_value("as", "pdf")
}

/// Renders a sheet as an inline PDF response. `name` is plain ASCII without an extension.
pub async fn render_pdf(ctx: &RequestContext, name: &str, mut sheet: PrintableDocument) -> Result<Response> {
    ctx.lang.tag().clone_into(&mut sheet.lang);
    crate::masking::mask_shown_texts(ctx, sheet.list_texts_mut()).await?;
    if ctx.app.setup().demo {
        sheet.mark = ctx.locale().t("demo-strip");
    }
    Ok(pdf_response(name, run_typesetter(ctx, move |fonts| pdf::document::render_sheet_pdf(&sheet, fonts)).await?))
}

pub fn wants_pdf_or_docx(asked: &FormState) -> bool {
    wants_pdf(asked) || asked.has_value("as", "docx")
}

/// Renders a sheet in the format that the query asks for.
pub async fn render_pdf_or_docx(
    ctx: &RequestContext,
    asked: &FormState,
    name: &str,
    mut sheet: PrintableDocument,
) -> Result<Response> {
    if wants_pdf(asked) {
        return render_pdf(ctx, name, sheet).await;
    }
    if ctx.app.setup().demo {
        sheet.mark = ctx.locale().t("demo-strip");
    }
    crate::masking::mask_shown_texts(ctx, sheet.list_texts_mut()).await?;
    sheet.foot.push(ctx.locale().t("sheet-docx-editable"));
    let bytes = run_blocking(move || pdf::document::render_docx(&sheet)).await?;
    let media_type = "application/vnd.openxmlformats-officedocument.wordprocessingml.document";
    Ok(crate::download_response(&format!("{name}.docx"), media_type, bytes))
}

/// Wraps the bytes of a PDF in an inline response.
pub fn pdf_response(name: &str, bytes: Vec<u8>) -> Response {
    let disposition = HeaderValue::try_from(format!("inline; filename=\"{name}.pdf\""))
        .unwrap_or_else(|_| HeaderValue::from_static("inline"));
    let kind = HeaderValue::from_static("application/pdf");
    ([(header::CONTENT_TYPE, kind), (header::CONTENT_DISPOSITION, disposition)], PDF_VIEWER_HEADERS, bytes)
        .into_response()
}

/// A warning that names the characters of `text` which a PDF cannot print, if there are any.
pub async fn describe_missing_characters(ctx: &RequestContext, text: String) -> Option<String> {
    let folders = ctx.app.setup().fonts.clone();
    // Waiting for another thread would end the request's read transaction.
    if Fonts::is_known_to_cover(&folders, &text) {
        return None;
    }
    let search = run_blocking(move || list_missing_characters(&text, &*Fonts::find_in_folders_cached(&folders)?));
    // Without any font the browser can still print the page, and the PDF's own refusal says why.
    let missing = search.await.ok().filter(|missing| !missing.is_empty())?;
    let mut named: Vec<String> =
        missing.iter().take(NAMED_CHARACTERS_MAX).map(|c| format!("{c} ({})", format_code_point(*c))).collect();
    if missing.len() > NAMED_CHARACTERS_MAX {
        named.push("…".to_owned());
    }
    Some(ctx.locale().t1("pile-missing-characters", "characters", named.join(" ")))
}

/// Runs the typesetter with the machine's fonts, once a permit is free.
pub async fn run_typesetter(
    ctx: &RequestContext,
    work: impl FnOnce(&Fonts) -> std::result::Result<Vec<u8>, PdfError> + Send + 'static,
) -> Result<Vec<u8>> {
    let busy = || Error::Store(store::Error::Busy);
    let desk = tokio::time::timeout(PDF_QUEUE_TIMEOUT, PDF_RENDER_SEMAPHORE.acquire()).await.map_err(|_| busy())?;
    let desk = desk.map_err(|error| Error::Internal(error.to_string()))?;
    let folders = ctx.app.setup().fonts.clone();
    let set = run_blocking(move || {
        // Hold the permit until the work is done, even if the request has stopped waiting.
        let _desk = desk;
        work(&*Fonts::find_in_folders_cached(&folders)?)
    });
    tokio::time::timeout(PDF_RENDER_TIMEOUT, set).await.map_err(|_| Error::Paper(PdfError::TooLong))?
}

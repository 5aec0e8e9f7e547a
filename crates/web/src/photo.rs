//! Photo uploads: re-encoded so that only their pixels survive, saved to the file store, and served.

use super::form_state::FormState;
use super::request_context::RequestContext;
use app::Locale;
use app::blocking::run_blocking;
use app::percent::percent_encode;
use app::{Error, Result};
use axum::body::Bytes;
use axum::http::{HeaderValue, header};
use axum::response::{IntoResponse, Response};
use civic::hex::{decode_hex_exact, encode_hex};
use civic::id::{Entropy, FileId};
use civic::people::sign_in::hmac_length_prefixed_parts;
use civic::time::Timestamp;
use paper::PaperError;
use paper::file_format::{FileFormat, FormatFamily, detect_format};
use paper::word::{Mask, UnseenContent, WordRefusal, clean_word_file, read_word_text};
use store::files::{self, FileKind, FileRow};
use store::{Tx, UnauditedWriteReason, limit};
use subtle::ConstantTimeEq;
use tokio::sync::Semaphore;

/// Maximum number of forms with a photo that one address or account may send within `UPLOAD_WINDOW_MS`.
const UPLOADS_PER_WINDOW_MAX: i64 = 60;
const UPLOAD_WINDOW_MS: i64 = 10 * 60_000;

/// Limits how many photos are re-encoded at once, because each takes a CPU core and a hundred megabytes.
static PHOTO_REENCODE_SEMAPHORE: Semaphore = Semaphore::const_new(2);

/// A photo saved on disk, stripped of its location and time metadata, whose row is not yet written.
#[derive(Clone, Debug)]
pub struct StoredPhoto {
    digest: [u8; 32],
    media_type: &'static str,
    bytes_len: i64,
}

impl StoredPhoto {
    /// Inserts the photo's row and returns its id.
    pub fn insert_row(
        &self,
        tx: &mut Tx<'_>,
        kind: FileKind,
        now: Timestamp,
        chance: &mut dyn Entropy,
    ) -> store::Result<FileId> {
        let file = FileRow {
            id: FileId::generate(now, chance),
            digest: self.digest,
            media_type: self.media_type.to_owned(),
            bytes_len: self.bytes_len,
            kind,
            created_at: now,
        };
        files::insert(tx, &file)?;
        Ok(file.id)
    }
}

/// Rate-limits uploads of one kind per sender; `Error::TooMany` above `max` in ten minutes. The form's own rate limit
/// is not enough, because the file of a refused form stays on disk until the periodic clean-up job deletes it.
pub async fn check_upload_limit(ctx: &RequestContext, kind: &str, max: i64) -> Result<()> {
    let Some(subject) = ctx.user_write_rate_limit_key(kind) else { return Ok(()) };
    let now = ctx.now;
    let counted = ctx.app.db().write(ctx.county.id, move |tx| {
        let within = limit::try_consume_attempt(tx, &subject, now, UPLOAD_WINDOW_MS, max)?;
        Ok::<_, Error>(tx.commit_unaudited(UnauditedWriteReason::Limit, within))
    });
    if counted.await? { Ok(()) } else { Err(Error::TooMany) }
}

/// Saves the photos of a form field, and attaches any error to the field.
///
/// A browser sends a chosen file only once. So `form` gets a signed receipt for each photo in the field `<name>_kept`, and
/// a redisplayed form sends the receipts instead. New files replace them.
pub async fn save_photos(
    ctx: &RequestContext,
    form: &mut FormState,
    name: &str,
    counts: (usize, usize),
) -> Result<Vec<StoredPhoto>> {
    save_uploads(ctx, form, name, counts, AcceptedFiles::Photos).await
}

/// Like `save_photos`, for electronic invoices in PDF or OFD. They are stored byte for byte, because they carry a
/// signature.
pub async fn save_documents(
    ctx: &RequestContext,
    form: &mut FormState,
    name: &str,
    most: usize,
) -> Result<Vec<StoredPhoto>> {
    save_uploads(ctx, form, name, (0, most), AcceptedFiles::Documents).await
}

/// Takes photos, PDF, OFD and Word files. Serve them with `download_handout`.
///
/// The text of a Word file is checked as public, unless the route declares the field private.
pub async fn save_handouts(
    ctx: &RequestContext,
    form: &mut FormState,
    name: &str,
    most: usize,
) -> Result<Vec<StoredPhoto>> {
    if form.has_empty_upload(name) {
        form.add_error(name, ctx.locale().t("upload-no-bytes"));
    }
    let files = save_uploads(ctx, form, name, (0, most), AcceptedFiles::Handouts).await?;

    // Read from the stored file, because a form that is sent again brings only its receipt.
    for digest in files.iter().filter(|file| [DOC, DOCX].contains(&file.media_type)).map(|file| file.digest) {
        let folder = ctx.app.setup().files.clone();
        match run_blocking(move || folder.read(&digest).map(|bytes| read_word_text(&bytes))).await? {
            Some(text) => form.attached_texts.push((name.to_owned(), text)),
            None => form.add_error(name, ctx.locale().t("upload-unchecked-word")),
        }
    }
    Ok(files)
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum AcceptedFiles {
    Photos,
    Documents,
    Handouts,
}

const DOCX: &str = "application/vnd.openxmlformats-officedocument.wordprocessingml.document";
const DOC: &str = "application/msword";
/// File systems take 255 bytes.
const DOWNLOAD_NAME_CHARS_MAX: usize = 60;

fn detect_word_type(bytes: &[u8]) -> Option<&'static str> {
    detect_format(bytes)
        .filter(|format| format.name == "Word")
        .map(|_| if bytes.starts_with(b"PK") { DOCX } else { DOC })
}

/// Returns the bytes to store, or says why the file is no handout. What may be a photo passes.
fn prepare_handout(bytes: Bytes, mask: Mask<'_>, w: &Locale) -> std::result::Result<Bytes, String> {
    if paper::file_format::is_damaged_archive(&bytes) {
        return Err(w.t("upload-damaged"));
    }

    let Some(format) = detect_format(&bytes) else { return Ok(bytes) };

    match format.name {
        "Word" if paper::file_format::has_macros(&bytes) => Err(w.t("upload-macros")),
        "Word" => clean_word_file(&bytes, mask)
            .map(|file| file.bytes.into())
            .map_err(|refusal| describe_word_refusal(refusal, w)),
        _ if detect_document_type(&bytes).is_some() => Ok(bytes),
        "PDF" => Err(w.t("upload-damaged")),
        "Office" => Err(w.t("upload-locked")),
        _ if format.family == FormatFamily::Picture => describe_unreadable_photo(&bytes, w).map_or(Ok(bytes), Err),
        _ => Err(w.t1("upload-no-handout", "format", describe_format(format, w))),
    }
}

fn describe_word_refusal(refusal: WordRefusal, w: &Locale) -> String {
    let describe = |content| match content {
        UnseenContent::HiddenText => w.t("upload-hidden-text"),
        UnseenContent::TrackedChanges => w.t("upload-tracked-changes"),
        UnseenContent::Comments => w.t("upload-comments"),
        UnseenContent::EmbeddedFile => w.t("upload-embedded-file"),
        UnseenContent::DeletedText => w.t("upload-deleted-text"),
        UnseenContent::CroppedPicture => w.t("upload-cropped-picture"),
        UnseenContent::ForeignPicture => w.t("upload-foreign-picture"),
        UnseenContent::PictureInBinaryFile => w.t("upload-binary-picture"),
    };

    match refusal {
        WordRefusal::OldFormat => w.t("upload-old-word"),
        WordRefusal::Encrypted => w.t("upload-locked"),
        WordRefusal::Unreadable => w.t("upload-unchecked-word"),
        WordRefusal::Unseen(found) => found.into_iter().map(describe).collect::<Vec<_>>().join(" "),
    }
}

/// Names a download by a title (RFC 6266). A browser that knows no such names takes the plain one.
fn format_disposition(title: &str, ending: &str) -> String {
    let is_allowed = |character: &char| !character.is_control() && !r#"\/:*?"<>|"#.contains(*character);
    let name: String = title.chars().filter(is_allowed).take(DOWNLOAD_NAME_CHARS_MAX).collect();
    let name = name.trim_matches(['.', ' ']);
    let encoded = percent_encode(if name.is_empty() { "attachment" } else { name });

    format!("attachment; filename=\"attachment.{ending}\"; filename*=UTF-8''{encoded}.{ending}")
}

/// Sends a document as a download, so that no browser runs it under our address. The caller has checked authorisation.
pub async fn download_handout(ctx: &RequestContext, id: FileId, title: &str) -> Result<Response> {
    let file = ctx.read_transaction(move |tx| Ok(files::get(tx, id)?)).await?;
    let endings = [(DOCX, "docx"), (DOC, "doc"), ("application/pdf", "pdf"), ("application/ofd", "ofd")];
    let Some((media_type, ending)) = endings.into_iter().find(|(known, _)| *known == file.media_type) else {
        return serve_file(ctx, file).await;
    };

    let folder = ctx.app.setup().files.clone();
    let bytes = run_blocking(move || folder.read(&file.digest)).await?;
    let disposition = format_disposition(title, ending);

    Ok(([(header::CONTENT_TYPE, media_type), (header::CONTENT_DISPOSITION, disposition.as_str())], bytes)
        .into_response())
}

/// Detects whether the bytes are a complete PDF (ISO 32000-1, 7.5.2 and 7.5.5) or an OFD document (a ZIP with
/// `OFD.xml`, GB/T 33190), and returns the media type.
fn detect_document_type(bytes: &[u8]) -> Option<&'static str> {
    let holds = |bytes: &[u8], mark: &[u8]| bytes.windows(mark.len()).any(|part| part == mark);
    let end = bytes.rchunks(1024).next().unwrap_or_default();
    if bytes.starts_with(b"%PDF-") && holds(end, b"%%EOF") {
        return Some("application/pdf");
    }
    (bytes.starts_with(b"PK\x03\x04") && holds(bytes, b"OFD.xml") && holds(end, b"PK\x05\x06"))
        .then_some("application/ofd")
}

pub fn describe_format(format: FileFormat, w: &Locale) -> String {
    let key = match format.family {
        FormatFamily::Picture => "file-format-picture",
        FormatFamily::Sound => "file-format-sound",
        FormatFamily::Video => "file-format-video",
        FormatFamily::Document => "file-format-document",
        FormatFamily::Workbook => "file-format-workbook",
        FormatFamily::Archive => "file-format-archive",
    };
    w.t1(key, "name", format.name)
}

/// Names a known format that is not taken as a photo, and says how to get one that is.
pub fn describe_unreadable_photo(bytes: &[u8], w: &Locale) -> Option<String> {
    let format =
        detect_format(bytes).filter(|it| !["JPEG", "PNG", "WEBP"].contains(&it.name.to_uppercase().as_str()))?;
    Some(w.t1(
        if format.family == FormatFamily::Picture { "scan-other-picture" } else { "scan-other-format" },
        "format",
        describe_format(format, w),
    ))
}

/// Replaces each scanner's PDF by the pictures of its pages. The inner `Err` is a sentence for the field.
pub async fn split_scans_into_pages(
    ctx: &RequestContext,
    files: Vec<Bytes>,
    most: usize,
) -> Result<std::result::Result<Vec<Bytes>, String>> {
    let (w, mut room, mut pages) = (ctx.locale(), most.saturating_sub(files.len()), Vec::new());
    for bytes in files {
        if !bytes.starts_with(b"%PDF-") {
            pages.push(bytes);
            continue;
        }
        let _turn = PHOTO_REENCODE_SEMAPHORE.acquire().await.map_err(|error| Error::Internal(error.to_string()))?;
        let app = ctx.app.clone();
        match run_blocking(move || crate::pdf_pages::render_in_child_process(&app, &bytes, room + 1)).await? {
            Ok(found) => {
                room = (room + 1).saturating_sub(found.len());
                pages.extend(found);
            }
            Err(key) => return Ok(Err(w.t1(key, "max", most))),
        }
    }
    Ok(Ok(pages))
}

async fn save_document_bytes(
    ctx: &RequestContext,
    bytes: Bytes,
    media_type: Option<&'static str>,
) -> Result<std::result::Result<StoredPhoto, &'static str>> {
    let folder = ctx.app.setup().files.clone();
    run_blocking(move || {
        let Some(media_type) = media_type else { return Ok(Err("bill-file-wrong")) };
        let bytes_len = i64::try_from(bytes.len()).unwrap_or(i64::MAX);
        Ok::<_, std::io::Error>(Ok(StoredPhoto { digest: folder.save(&bytes)?, media_type, bytes_len }))
    })
    .await
}

async fn save_uploads(
    ctx: &RequestContext,
    form: &mut FormState,
    name: &str,
    (least, most): (usize, usize),
    accepted: AcceptedFiles,
) -> Result<Vec<StoredPhoto>> {
    let (w, kept) = (ctx.locale(), format!("{name}_kept"));
    let (uploads, receipts) = (form.take_uploads(name), form.remove_field(&kept));
    let count = if uploads.is_empty() { receipts.len() } else { uploads.len() };
    let mut taken = Vec::new();
    if count < least {
        form.add_error(name, w.t("scan-missing"));
    } else if count > most {
        form.add_error(name, w.t1("scan-too-many", "max", most));
    } else if uploads.is_empty() {
        for given in &receipts {
            let kept = find_photo_by_signed_digest(ctx, given).await.filter(|one| match accepted {
                AcceptedFiles::Handouts => true,
                _ if [DOC, DOCX].contains(&one.media_type) => false,

                _ => one.media_type.starts_with("image/") == (accepted == AcceptedFiles::Photos),
            });
            taken.push(kept.ok_or("picture-lost"));
        }
    } else {
        check_upload_limit(ctx, "photo", UPLOADS_PER_WINDOW_MAX).await?;
        let mut files: Vec<_> = uploads.into_iter().map(|one| one.bytes).collect();
        if accepted == AcceptedFiles::Photos {
            files = split_scans_into_pages(ctx, files, most).await?.unwrap_or_else(|why| {
                form.add_error(name, why);
                Vec::new()
            });
        }
        for bytes in files {
            let document = detect_document_type(&bytes)
                .or_else(|| detect_word_type(&bytes).filter(|_| accepted == AcceptedFiles::Handouts));
            let prepared = match accepted {
                AcceptedFiles::Documents => Ok(bytes),
                AcceptedFiles::Handouts => {
                    let (w, input) = (w.clone(), ctx.masked_input.clone());
                    let _turn =
                        PHOTO_REENCODE_SEMAPHORE.acquire().await.map_err(|error| Error::Internal(error.to_string()))?;
                    run_blocking(move || Ok::<_, Error>(prepare_handout(bytes, &|text| input.mask_text(text), &w)))
                        .await?
                }
                AcceptedFiles::Photos => {
                    describe_unreadable_photo(&bytes, &w).filter(|_| document.is_none()).map_or(Ok(bytes), Err)
                }
            };

            let bytes = match prepared {
                Ok(bytes) => bytes,
                Err(why) => {
                    form.add_error(name, why);
                    continue;
                }
            };
            taken.push(match accepted {
                AcceptedFiles::Photos => save_photo_bytes(ctx, bytes).await?,
                AcceptedFiles::Handouts if document.is_none() => save_photo_bytes(ctx, bytes)
                    .await?
                    .map_err(|key| if key == "scan-no-picture" { "upload-foreign" } else { key }),

                _ => save_document_bytes(ctx, bytes, document).await?,
            });
        }
    }
    let mut photos = Vec::new();
    for one in taken {
        match one {
            Ok(photo) => {
                form.push_value(&kept, &sign_uploaded_file_digest(ctx, &photo.digest));
                photos.push(photo);
            }
            Err(key) => form.add_error(name, w.t(key)),
        }
    }
    Ok(photos)
}

/// Signs an uploaded file's digest, so that a redisplayed form can refer to the file. An unsigned digest must not give
/// access, because exported case files (dossiers) list the digests of private documents.
fn sign_uploaded_file_digest(ctx: &RequestContext, digest: &[u8; 32]) -> String {
    let seal = hmac_length_prefixed_parts(
        &ctx.app.code_hashing_secret(ctx.county.id),
        "wugong.photo-receipt.1",
        &[digest.as_slice()],
    );
    format!("{}.{}", encode_hex(digest), encode_hex(&seal))
}

/// Returns the uploaded photo that a signed receipt (see `sign_uploaded_file_digest`) refers to; `None` if the receipt is
/// forged or the file was already cleaned up.
async fn find_photo_by_signed_digest(ctx: &RequestContext, given: &str) -> Option<StoredPhoto> {
    let digest: [u8; 32] = decode_hex_exact(given.split_once('.')?.0)?;
    if !bool::from(sign_uploaded_file_digest(ctx, &digest).as_bytes().ct_eq(given.as_bytes())) {
        return None;
    }
    let folder = ctx.app.setup().files.clone();
    let read = run_blocking(move || {
        let bytes = folder.read(&digest)?;
        // Save the file again, so that the clean-up job treats it as new and does not delete it before its database
        // row exists.
        folder.save(&bytes)?;
        let picture = if bytes.starts_with(&[0xFF, 0xD8]) { "image/jpeg" } else { "image/png" };
        let media_type = detect_document_type(&bytes).or_else(|| detect_word_type(&bytes)).unwrap_or(picture);
        Ok::<_, std::io::Error>(StoredPhoto {
            digest,
            media_type,
            bytes_len: i64::try_from(bytes.len()).unwrap_or(i64::MAX),
        })
    });
    read.await.ok()
}

/// Serves a private photo, in full or in the requested `size`, uncacheable by browsers. The caller has checked
/// authorisation.
pub async fn serve_private_photo(ctx: &RequestContext, photo: Option<FileId>, asked: &FormState) -> Result<Response> {
    let id = photo.ok_or(Error::NotFound)?;
    let mut response =
        super::preview::serve_photo(ctx, ctx.read_transaction(move |tx| Ok(files::get(tx, id)?)).await?, asked).await?;
    for public in [header::CACHE_CONTROL, header::ETAG] {
        response.headers_mut().remove(public);
    }
    Ok(response)
}

/// Re-encodes a photo and saves it to the file store. `Err` holds the translation key of the error message.
pub async fn save_photo_bytes(
    ctx: &RequestContext,
    bytes: impl AsRef<[u8]> + Send + 'static,
) -> Result<std::result::Result<StoredPhoto, &'static str>> {
    let _turn = PHOTO_REENCODE_SEMAPHORE.acquire().await.map_err(|error| Error::Internal(error.to_string()))?;
    let folder = ctx.app.setup().files.clone();
    run_blocking(move || {
        let picture = match paper::picture::reencode_photo(bytes.as_ref()) {
            Ok(picture) => picture,
            Err(PaperError::TooLarge { .. } | PaperError::TooManyPixels { .. }) => return Ok(Err("scan-too-large")),
            Err(PaperError::Broken) => return Ok(Err("scan-broken")),
            Err(_) => return Ok(Err("scan-no-picture")),
        };
        let digest = folder.save(&picture.bytes)?;
        let bytes_len = i64::try_from(picture.bytes.len()).unwrap_or(i64::MAX);
        Ok::<_, std::io::Error>(Ok(StoredPhoto { digest, media_type: picture.media_type, bytes_len }))
    })
    .await
}

/// Serves a stored file. The caller has checked authorisation.
pub async fn serve_file(ctx: &RequestContext, file: FileRow) -> Result<Response> {
    let folder = ctx.app.setup().files.clone();
    let bytes = run_blocking(move || folder.read(&file.digest)).await?;
    let kind = HeaderValue::try_from(file.media_type.as_str())
        .unwrap_or_else(|_| HeaderValue::from_static("application/octet-stream"));
    Ok(([(header::CONTENT_TYPE, kind)], bytes).into_response())
}

#[cfg(test)]
mod tests {
    use super::detect_document_type;

    #[test]
    fn only_a_whole_zip_with_its_root_file_is_an_ofd() {
        assert_eq!(detect_document_type(b"PK\x03\x04..OFD.xml..PK\x05\x06.."), Some("application/ofd"));
        assert_eq!(detect_document_type(b"PK\x03\x04..OFD.xml.."), None);
        assert_eq!(detect_document_type(b"PK\x03\x04..xl/workbook.xml..PK\x05\x06.."), None);
    }
}

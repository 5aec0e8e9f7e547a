//! Uploads photos to a batch of scanned sheets. The photo itself is never stored, only the scan result and the cropped
//! parts needed for review.

use super::{PileOf, load_scan_batch_target, page, refusal_message};
use app::blocking::run_blocking;
use app::{Error, Result};
use axum::body::Bytes;
use axum::extract::Path;
use axum::response::Response;
use civic::id::Entropy;
use civic::people::sign_in::hmac_length_prefixed_parts;
use civic::pile::{
    PHOTOS_PER_SCANNED_BATCH_MAX, SCANNED_BATCH_RETENTION_DAYS, ScanResult, ScannedBatchRefusal, ScannedField,
    ScannedSheetPhoto, TickBoxMark,
};
use scan::{
    CheckboxReading, HandwritingFingerprint, ManualReviewReason, PhotoScanError, Rect, ScannablePageLayout,
    SignInRowReading, UnclearReading,
};
use std::time::Duration;
use store::UnauditedWriteReason;
use store::pile::{self, PhotoCrop, ScannableFormPage};
use tokio::sync::Semaphore;
use uuid::Uuid;
use web::parts::pile::{ScanBatchKind, ScanBatchTarget};
use web::{FormState, RequestContext, redirect_see_other};

/// Maximum number of photos in one upload.
pub(super) const FILES_PER_UPLOAD_MAX: usize = 10;
/// The doubt on the first box of a questionnaire's item that has no clear tick, or a mark outside its boxes.
pub(super) const UNANSWERED_ITEM_KEY: &str = "pile-why-unanswered";
const ROW_MARGIN_MM: f32 = 10.0;
/// Allows one scan at a time, since each takes a CPU core and up to a hundred megabytes.
static SCAN_SEMAPHORE: Semaphore = Semaphore::const_new(1);
const SCAN_QUEUE_TIMEOUT: Duration = Duration::from_secs(60);

const fn scan_refusal_message_key(refusal: PhotoScanError) -> &'static str {
    match refusal {
        PhotoScanError::NotAPicture => "pile-no-picture",
        PhotoScanError::TooLarge => "pile-too-large",
        PhotoScanError::NoSheet => "pile-no-sheet",
        PhotoScanError::CornerMissing => "pile-corner-missing",
        PhotoScanError::TwoSheets => "pile-two-sheets",
        PhotoScanError::NoCode => "pile-no-code",
        PhotoScanError::Unclear => "pile-unclear",
        PhotoScanError::BadLayout => "pile-bad-layout",
    }
}

const fn uncertain_mark_message_key(reason: ManualReviewReason) -> &'static str {
    match reason {
        ManualReviewReason::FrameMissing => "pile-why-frame",
        ManualReviewReason::Red => "pile-why-red",
        ManualReviewReason::SignedOnly => "pile-why-signed-only",
        ManualReviewReason::Unsigned => "pile-why-unsigned",
        ManualReviewReason::InkAround | ManualReviewReason::BesideBox | ManualReviewReason::OnWords => {
            "pile-why-around"
        }
        ManualReviewReason::CrossedOut => "pile-why-crossed-out",
        ManualReviewReason::LineThrough => "pile-why-line",
        ManualReviewReason::TooMany => "pile-why-too-many",
        ManualReviewReason::Correction => "pile-why-correction",
        ManualReviewReason::NotATick => "pile-why-not-a-tick",
        ManualReviewReason::Faint => "pile-why-faint",
    }
}

const fn describe_doubt(doubt: UnclearReading) -> (&'static str, u8) {
    (uncertain_mark_message_key(doubt.reason), doubt.degree)
}

/// Reads the marks on a detected sheet, using the layout stored under the sheet's printed code. `others` are the pen
/// strokes of the batch's other copies of the same page.
fn read_marks_from_sheet(
    found: &scan::PhotographedSheet,
    printed: &ScannableFormPage,
    (id, others): (Uuid, &[Vec<u8>]),
    questionnaire: bool,
    chance: &mut dyn Entropy,
) -> std::result::Result<(ScannedSheetPhoto, Vec<PhotoCrop>), PhotoScanError> {
    let layout: ScannablePageLayout = serde_json::from_str(&printed.layout).map_err(|_| PhotoScanError::BadLayout)?;
    let read = found.read_rows_and_checkboxes(&layout)?;
    let rows = layout.rows.iter().zip(&read.rows).map(|(row, verdict)| {
        let mark = match *verdict {
            SignInRowReading::Empty => Ok(TickBoxMark::Empty),
            // A row without a correction box is from a levy signature sheet, where the three boxes mean agree,
            // disagree and other.
            SignInRowReading::Marked(1) if row.correction.is_none() => Ok(TickBoxMark::Disagree),
            SignInRowReading::Marked(2) if row.correction.is_none() => Ok(TickBoxMark::Other),
            SignInRowReading::Marked(ScannablePageLayout::PROXY_BOX_INDEX) => Ok(TickBoxMark::Proxy),
            SignInRowReading::Marked(_) => Ok(TickBoxMark::Ticked),
            SignInRowReading::Doubt(doubt) => Err(describe_doubt(doubt)),
        };
        // Crop the row in two halves, because a whole row is too small to read on a phone.
        let boxes = Rect { width: row.signature.x - row.band.x, ..row.band };
        (
            mark,
            Some((
                found.crop_to_jpeg(boxes.expanded_by_margin(1.0)),
                found.crop_to_jpeg(row.signature.expanded_by_margin(1.0)),
            )),
        )
    });
    // The first box says "answered on the phone". Nothing else on such a sheet counts.
    let questionnaire =
        questionnaire && read.groups.first().is_none_or(|first| first.boxes != [CheckboxReading::Marked]);
    let boxes = layout.groups.iter().zip(&read.groups).flat_map(|(group, question)| {
        // People tick the word or the margin, so a person sees the whole row of an item without a clear mark.
        let unanswered = questionnaire && group.boxes.len() > 1 && question.needs_review_as_whole();
        let crop_item = move |square: &Rect| {
            let bottom = group.boxes.last().unwrap_or(square).y + square.height + 0.5 * ROW_MARGIN_MM;
            // The right margin is narrower, to show a tick beside the last box.
            let row = Rect::new(ROW_MARGIN_MM, group.title.y, 210.0 - 1.5 * ROW_MARGIN_MM, bottom - group.title.y);
            found.crop_to_jpeg(row)
        };
        (0..).zip(group.boxes.iter().zip(&question.boxes)).map(move |(at, (square, verdict))| match *verdict {
            _ if unanswered && at > 0 => (Ok(TickBoxMark::Empty), None),
            _ if unanswered => (Err((UNANSWERED_ITEM_KEY, 1)), Some((crop_item(square), Vec::new()))),
            CheckboxReading::Empty => (Ok(TickBoxMark::Empty), None),
            CheckboxReading::Marked => (Ok(TickBoxMark::Ticked), None),
            // Handwriting identifies people, so only the image of an uncertain box is kept from a ballot.
            CheckboxReading::Doubt(doubt) => {
                let picture = match doubt.reason {
                    ManualReviewReason::OnWords if questionnaire => crop_item(square),
                    // The picture would show a secret answer with its handwriting. The count by hand decides.
                    ManualReviewReason::OnWords => return (Ok(TickBoxMark::Empty), None),
                    ManualReviewReason::BesideBox => found.crop_box_and_space_beside_to_jpeg(*square),
                    _ => found.crop_box_to_jpeg(*square),
                };
                (Err(describe_doubt(doubt)), Some((picture, Vec::new())))
            }
        })
    });
    let (mut spots, mut cuts) = (Vec::new(), Vec::new());
    for ((mark, pictures), item) in rows.chain(boxes).zip(&printed.items) {
        let cut = pictures.map(|(boxes, signature)| PhotoCrop { id: chance.key(), boxes, signature });
        let doubt = mark.err().map(|(key, degree)| (key.to_owned(), degree));
        spots.push(ScannedField {
            item: *item,
            mark: mark.ok(),
            doubt,
            cut: cut.as_ref().map(|cut| cut.id.to_string()),
            by_hand: false,
        });
        cuts.extend(cut);
    }
    let mut strokes = others.iter().map(|other| HandwritingFingerprint::from_bytes(other));
    let twin = !layout.groups.is_empty() && strokes.any(|other| read.fingerprint.is_same_paper(&other));
    let reading = ScanResult { page: printed.page, spots, twin };
    Ok((ScannedSheetPhoto { id, reading, fingerprint: read.fingerprint.to_bytes() }, cuts))
}

/// Scans and stores one photo. The inner `Err` is the translation key of the reason why it is unreadable.
async fn scan_and_store_photo(
    ctx: &RequestContext,
    target: &ScanBatchTarget,
    bytes: Bytes,
) -> Result<std::result::Result<(), &'static str>> {
    let turn = tokio::time::timeout(SCAN_QUEUE_TIMEOUT, SCAN_SEMAPHORE.acquire())
        .await
        .map_err(|_| Error::Store(store::Error::Busy))?;
    let turn = turn.map_err(|error| Error::Internal(error.to_string()))?;
    let (about, secret) = (target.about, ctx.app.code_hashing_secret(ctx.county.id));
    // Move the semaphore permit into the blocking task, so that it stays held even if the request is dropped.
    let (turn, digest, found) = run_blocking(move || {
        Ok::<_, Error>((
            turn,
            hmac_length_prefixed_parts(&secret, "wugong.pile-photo.1", &[about.as_bytes(), &bytes]),
            scan::find_sheet(&bytes),
        ))
    })
    .await?;
    let id = Uuid::from_bytes(digest.first_chunk().copied().unwrap_or_default());
    let found = match found {
        Ok(found) => found,
        Err(refusal) => return Ok(Err(scan_refusal_message_key(refusal))),
    };
    let code = found.qr_code().as_str().to_owned();
    let (printed, waiting, mut others) = ctx
        .read_transaction(move |tx| {
            Ok((
                pile::find_sheet(tx, &code)?,
                pile::list_pending_photos(tx, about)?,
                pile::list_entered_sheet_fingerprints(tx, about)?,
            ))
        })
        .await?;
    let printed = match printed {
        Some(printed) if printed.about == about => printed,
        Some(printed) if printed.within == target.within && matches!(target.kind, ScanBatchKind::Signatures(_)) => {
            return Ok(Err("levy-pile-older-plan"));
        }
        Some(printed) if printed.within == target.within => return Ok(Err("pile-older-roll")),
        _ if matches!(target.kind, ScanBatchKind::SignIn(_)) => return Ok(Err("pile-other-meeting")),
        _ => return Ok(Err("pile-other-sheet")),
    };
    others.extend(waiting.into_iter().filter(|one| one.reading.page == printed.page).map(|one| one.fingerprint));
    let (app, questionnaire) = (ctx.app.clone(), matches!(target.kind, ScanBatchKind::Questionnaires(_)));
    let (_turn, made) = run_blocking(move || {
        Ok::<_, Error>((
            turn,
            read_marks_from_sheet(&found, &printed, (id, &others), questionnaire, &mut app.entropy()),
        ))
    })
    .await?;
    let (photo, cuts) = match made {
        Ok(made) => made,
        Err(refusal) => return Ok(Err(scan_refusal_message_key(refusal))),
    };
    let written = ctx.write_transaction(None, UnauditedWriteReason::Pile, move |uow| {
        let mut all = pile::list_pending_photos(uow.tx, about)?;
        if pile::has_photo(uow.tx, about, id)? {
            return Err(Error::refused(&ScannedBatchRefusal::Again));
        }
        if all.len() >= PHOTOS_PER_SCANNED_BATCH_MAX {
            return Err(Error::refused(&ScannedBatchRefusal::Full));
        }
        all.push(photo.clone());
        pile::rewrite_photos_in_id_order(uow.tx, about, all, uow.today.plus_days(SCANNED_BATCH_RETENTION_DAYS.into()))?;
        Ok(cuts.iter().try_for_each(|cut| pile::insert_crop(uow.tx, about, id, cut))?)
    });
    written.await.map(Ok)
}

/// Ingests a form's photos. A refused photo gets an error message, and the others are kept. No idempotency key is
/// stored, because it would reveal when a ballot came in. Photo ids catch a repeated submission instead.
pub(super) async fn upload_photos(
    ctx: RequestContext,
    Path(ids): Path<Vec<String>>,
    sent: FormState,
    of: PileOf,
) -> Result<Response> {
    let (target, w) = (load_scan_batch_target(&ctx, of, &ids).await?, ctx.locale());
    let files: Vec<Bytes> = sent.uploads("photo").chain(sent.uploads("photos")).map(|one| one.bytes.clone()).collect();
    let (mut form, mut taken) = (FormState::empty(&ctx.app), 0);
    if let Some(shut) = &target.shut {
        form.add_error("photo", shut.clone());
    } else if files.is_empty() {
        form.add_error("photo", w.t("pile-photo-missing"));
    } else if files.len() > FILES_PER_UPLOAD_MAX {
        form.add_error("photos", w.t1("scan-too-many", "max", FILES_PER_UPLOAD_MAX));
    } else {
        let files = web::split_scans_into_pages(&ctx, files, FILES_PER_UPLOAD_MAX).await?.unwrap_or_else(|why| {
            form.add_error("photos", why);
            Vec::new()
        });
        let several = files.len() > 1;
        for (bytes, n) in files.into_iter().zip(1_u32..) {
            let why = match scan_and_store_photo(&ctx, &target, bytes.clone()).await {
                Ok(Ok(())) => {
                    taken += 1;
                    continue;
                }
                Ok(Err(key)) => web::describe_unreadable_photo(&bytes, &w).unwrap_or_else(|| w.t(key)),
                Err(error) => refusal_message(&ctx, error)?,
            };
            if several {
                form.add_error("photos", w.t2("pile-photo-n", "n", n, "why", why));
            } else {
                form.add_error("photo", why);
            }
        }
    }
    if form.is_valid() {
        return Ok(redirect_see_other(&format!("{}?taken={taken}", target.here)));
    }
    page::build_scan_batch_page(&ctx, &target, form.with_value("taken", taken.to_string()))
        .await?
        .render_unprocessable()
}

//! One question for all rows of a sign-in page that have a signature and no tick.

use super::review::jpeg_data_url;
use super::sign_in::ScannedRowView;
use app::Result;
use askama::Template;
use axum::response::Response;
use civic::pile::{ScannedField, ScannedSheetPhoto, TickBoxMark};
use store::Tx;
use store::pile::{self, PhotoCrop};
use uuid::Uuid;
use web::parts::pile::{EligibleAttendeeList, ScanBatchKind, ScanBatchTarget};
use web::{FormState, Page, PageLayout, RequestContext};

pub(super) fn is_signed_without_tick(spot: &ScannedField) -> bool {
    spot.mark.is_none() && spot.doubt.as_ref().is_some_and(|(key, _)| key == "pile-why-signed-only")
}

pub(super) fn list_open_signers(photo: &ScannedSheetPhoto) -> impl Iterator<Item = &ScannedField> {
    photo.reading.spots.iter().filter(|spot| is_signed_without_tick(spot))
}

/// Counts the questions that a person has yet to answer. The signers of a sign-in page make one.
pub(super) fn count_open_questions(kind: &ScanBatchKind, photos: &[ScannedSheetPhoto]) -> usize {
    let count = |photo: &ScannedSheetPhoto| {
        let signers = if matches!(kind, ScanBatchKind::SignIn(_)) { list_open_signers(photo).count() } else { 0 };
        photo.reading.spots.iter().filter(|spot| spot.mark.is_none()).count() - signers.saturating_sub(1)
    };
    photos.iter().map(count).sum()
}

/// Marks the page's signers as present. They become ordinary rows, which a person can change before they are entered.
pub(super) fn mark_signers_present(tx: &mut Tx<'_>, about: Uuid, photo: &ScannedSheetPhoto) -> Result<()> {
    let mut reading = photo.reading.clone();
    for spot in reading.spots.iter_mut().filter(|spot| is_signed_without_tick(spot)) {
        (spot.mark, spot.doubt, spot.by_hand) = (Some(TickBoxMark::Ticked), None, true);
    }
    pile::update_scan_result(tx, about, photo.id, &reading)?;
    Ok(())
}

#[derive(Template)]
#[template(path = "pile/signers.html")]
struct SignersQuestionPage {
    layout: PageLayout,
    form: FormState,
    here: String,
    how: String,
    photo: String,
    rows: Vec<ScannedRowView>,
    undo: Option<String>,
}

pub(super) fn render_signers_question(
    ctx: &RequestContext,
    target: &ScanBatchTarget,
    seats: &EligibleAttendeeList,
    (photo, cuts): (&ScannedSheetPhoto, &[PhotoCrop]),
    undo: Option<String>,
) -> Result<Response> {
    let build_row = |spot: &ScannedField| {
        let name = seats.units.get(spot.item).map(|(_, name)| name.clone()).unwrap_or_default();
        let cut = spot.cut.clone().unwrap_or_default();
        let pictures = cuts.iter().find(|one| one.id.to_string() == cut);
        ScannedRowView {
            name,
            said: String::new(),
            boxes: pictures.and_then(|one| jpeg_data_url(&one.boxes)),
            signature: pictures.and_then(|one| jpeg_data_url(&one.signature)),
            cut,
        }
    };
    let rows: Vec<ScannedRowView> = list_open_signers(photo).map(build_row).collect();
    Page(SignersQuestionPage {
        here: target.here.clone(),
        how: ctx.locale().t1("pile-signers", "n", rows.len()),
        photo: photo.id.to_string(),
        rows,
        undo,
        form: FormState::empty(&ctx.app),
        layout: PageLayout::for_place(ctx, &target.ancestors),
    })
    .render_ok()
}

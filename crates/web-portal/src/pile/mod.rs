//! This module holds the routes and shared state for piles (batches of scanned sheets, `docs/reference/paper.md`).
//! Printed sheets are photographed, then a person resolves the doubtful marks and confirms the pile.

mod page;
mod payout;
mod review;
mod sign_in;
mod signatures;
mod signers;
mod sums;
mod upload;

use app::{Error, Result};
use civic::people::opening::AccessedDataKind;
use civic::people::standing::Action;
use civic::pile::{ScannedBatchRefusal, ScannedSheetPhoto};
use store::{Tx, pile};
use uuid::Uuid;
use web::parts::pile::ScanBatchTarget;
use web::{FormState, MenuEntry, RequestContext, Route};
use web_decide::{meeting, poll};

/// What a pile's sheets belong to.
#[derive(Clone, Copy)]
enum PileOf {
    Meeting,
    Distribution,
    Levy,
    Poll,
    Survey,
}

pub fn routes() -> Vec<Route> {
    let declare = |of: PileOf, action, entry, [photos, settle, confirm]: [&'static str; 3]| {
        [
            Route::get(photos, action, entry, move |ctx, ids, asked| page::show_scan_batch(ctx, ids, asked, of)),
            Route::post(photos, action, move |ctx, ids, form| upload::upload_photos(ctx, ids, form, of))
                .no_public_text()
                .with_file_uploads(),
            Route::post(settle, action, move |ctx, ids, form| review::submit_scan_review_action(ctx, ids, form, of))
                .no_public_text(),
            Route::post(confirm, action, move |ctx, ids, form| page::confirm_scan_batch(ctx, ids, form, of))
                .way_back(web::WayBack::Final("way-back-pile"))
                .no_public_text(),
        ]
    };
    let meeting = ["/meetings/{id}/photos", "/meetings/{id}/photos/settle", "/meetings/{id}/photos/confirm"];
    let motion = [
        "/meetings/{id}/motion/{motion}/photos",
        "/meetings/{id}/motion/{motion}/photos/settle",
        "/meetings/{id}/motion/{motion}/photos/confirm",
    ];
    let distribution =
        ["/distributions/{id}/photos", "/distributions/{id}/photos/settle", "/distributions/{id}/photos/confirm"];
    let levy = ["/levies/{id}/photos", "/levies/{id}/photos/settle", "/levies/{id}/photos/confirm"];
    let poll = ["/polls/{id}/photos", "/polls/{id}/photos/settle", "/polls/{id}/photos/confirm"];
    let survey = ["/surveys/{id}/photos", "/surveys/{id}/photos/settle", "/surveys/{id}/photos/confirm"];

    let [ballots, ballot_forms @ ..] = declare(PileOf::Meeting, Action::KeepMeeting, MenuEntry::Meetings, motion);
    let [signatures, signature_forms @ ..] = declare(PileOf::Levy, Action::AskLevy, MenuEntry::Levies, levy);
    let others = [
        declare(PileOf::Meeting, Action::KeepMeeting, MenuEntry::Meetings, meeting),
        declare(PileOf::Distribution, Action::KeepCash, MenuEntry::Sharing, distribution),
        declare(PileOf::Poll, Action::KeepPoll, MenuEntry::Consultations, poll),
        declare(PileOf::Survey, Action::HostSurvey, MenuEntry::Consultations, survey),
    ];
    let pages = [ballots.never_logged(), signatures.always_logged(AccessedDataKind::Roll)];
    pages.into_iter().chain(ballot_forms).chain(signature_forms).chain(others.into_iter().flatten()).collect()
}

/// Loads and authorises what the route's scanned sheets belong to, such as a meeting, vote, levy or survey. `ids` are
/// the route's path parameters.
async fn load_scan_batch_target(ctx: &RequestContext, of: PileOf, ids: &[String]) -> Result<ScanBatchTarget> {
    match (of, ids) {
        (PileOf::Meeting, [id, motion]) => meeting::tick_sheets::load_motion_scan_target(ctx, id, motion).await,
        (PileOf::Meeting, [id]) => meeting::tick_sheets::load_sign_in_scan_target(ctx, id).await,
        (PileOf::Levy, [id]) => web_cash::levy::load_scan_target(ctx, id).await,
        (PileOf::Distribution, [id]) => web_cash::sharing::load_scan_target(ctx, id).await,
        (PileOf::Poll, [id]) => poll::tick_sheet::load_poll_scan_target(ctx, id).await,
        (PileOf::Survey, [id]) => web_works::evaluate::load_questionnaire_scan_target(ctx, id).await,
        _ => Err(Error::NotFound),
    }
}

/// The uploaded photos of a batch of scanned sheets, and which of its pages are confirmed.
struct ScanBatchState {
    photos: Vec<ScannedSheetPhoto>,
    /// For each printed page, whether a photo of it was confirmed.
    confirmed: Vec<bool>,
}

impl ScanBatchState {
    fn load(tx: &mut Tx<'_>, about: Uuid) -> Result<Self> {
        let printed = pile::list_printed_pages(tx, about)?;
        let pages = printed.chunk_by(|a, b| a.1 == b.1);
        let confirmed = pages.map(|prints| prints.iter().any(|(_, _, confirmed)| *confirmed)).collect();
        Ok(Self { photos: pile::list_pending_photos(tx, about)?, confirmed })
    }

    fn page_count(&self) -> u32 {
        u32::try_from(self.confirmed.len()).unwrap_or(u32::MAX)
    }
}

/// What a person confirms or deletes: each photo, and what was read on it.
type ShownPhotos = Vec<(uuid::Uuid, civic::pile::ScanResult)>;

fn list_shown_photos(photos: &[ScannedSheetPhoto]) -> ShownPhotos {
    photos.iter().map(|photo| (photo.id, photo.reading.clone())).collect()
}

fn check_photos_unchanged(photos: &[ScannedSheetPhoto], form: &FormState) -> Result<()> {
    if form.read_shown().has_content(&list_shown_photos(photos)) {
        Ok(())
    } else {
        Err(Error::refused(&ScannedBatchRefusal::Changed))
    }
}

/// Returns a refusal's message. Any other error is passed on.
fn refusal_message(ctx: &RequestContext, error: Error) -> Result<String> {
    let mut said = FormState::default();
    said.attach_refusal_or_propagate(error, "photo", &ctx.locale(), &ctx.today)?;
    Ok(said.errors().first().map(|(_, sentence)| sentence.clone()).unwrap_or_default())
}

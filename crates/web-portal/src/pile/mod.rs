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
use civic::hex::encode_hex;
use civic::people::standing::Action;
use civic::pile::{ScannedBatchRefusal, ScannedSheetPhoto};
use sha2::{Digest, Sha256};
use store::{Tx, pile};
use uuid::Uuid;
use web::parts::pile::ScanBatchTarget;
use web::{FormState, MenuEntry, RequestContext, Route};
use web_decide::{meeting, poll};

pub fn routes() -> Vec<Route> {
    let of = |action, entry, [photos, settle, confirm]: [&'static str; 3]| {
        [
            Route::get(photos, action, entry, page::show_scan_batch),
            Route::post(photos, action, upload::upload_photos).with_file_uploads(),
            Route::post(settle, action, review::submit_scan_review_action),
            Route::post(confirm, action, page::confirm_scan_batch),
        ]
    };
    let motion = [
        "/meetings/{id}/motion/{motion}/photos",
        "/meetings/{id}/motion/{motion}/photos/settle",
        "/meetings/{id}/motion/{motion}/photos/confirm",
    ];
    [
        of(
            Action::KeepMeeting,
            MenuEntry::Meetings,
            ["/meetings/{id}/photos", "/meetings/{id}/photos/settle", "/meetings/{id}/photos/confirm"],
        ),
        of(Action::KeepMeeting, MenuEntry::Meetings, motion),
        of(
            Action::KeepCash,
            MenuEntry::Sharing,
            ["/distributions/{id}/photos", "/distributions/{id}/photos/settle", "/distributions/{id}/photos/confirm"],
        ),
        of(
            Action::AskLevy,
            MenuEntry::Levies,
            ["/levies/{id}/photos", "/levies/{id}/photos/settle", "/levies/{id}/photos/confirm"],
        ),
        of(
            Action::KeepPoll,
            MenuEntry::Consultations,
            ["/polls/{id}/photos", "/polls/{id}/photos/settle", "/polls/{id}/photos/confirm"],
        ),
        of(
            Action::HostSurvey,
            MenuEntry::Consultations,
            ["/surveys/{id}/photos", "/surveys/{id}/photos/settle", "/surveys/{id}/photos/confirm"],
        ),
    ]
    .into_iter()
    .flatten()
    .collect()
}

/// Loads and authorises what the route's scanned sheets belong to, such as a meeting, vote, levy or survey. `ids` are
/// the route's path parameters.
async fn load_scan_batch_target(ctx: &RequestContext, ids: &[String]) -> Result<ScanBatchTarget> {
    match ids {
        [id, motion] => meeting::tick_sheets::load_motion_scan_target(ctx, id, motion).await,
        [id] if ctx.route.starts_with("/meetings/") => meeting::tick_sheets::load_sign_in_scan_target(ctx, id).await,
        [id] if ctx.route.starts_with("/levies/") => web_cash::levy::load_scan_target(ctx, id).await,
        [id] if ctx.route.starts_with("/distributions/") => web_cash::sharing::load_scan_target(ctx, id).await,
        [id] if ctx.route.starts_with("/polls/") => poll::tick_sheet::load_poll_scan_target(ctx, id).await,
        [id] => web_works::evaluate::load_questionnaire_scan_target(ctx, id).await,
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

/// Hashes the photos. Forms carry the digest, so that a person confirms or deletes exactly what the page showed.
fn hash_batch_photos(photos: &[ScannedSheetPhoto]) -> String {
    let mut hasher = Sha256::new();
    for photo in photos {
        hasher.update(photo.id.as_bytes());
        hasher.update(serde_json::to_vec(&photo.reading).unwrap_or_default());
    }
    encode_hex(&hasher.finalize())
}

fn check_photos_unchanged(photos: &[ScannedSheetPhoto], form: &FormState) -> Result<()> {
    if form.has_value("seen", &hash_batch_photos(photos)) {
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

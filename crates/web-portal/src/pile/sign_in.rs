//! Review of a photographed sign-in page against the meeting's voter list. Confirming the page records the attendance.

use super::review::{find_mark_to_undo, jpeg_data_url, row_mark_translation_key};
use super::{ScanBatchState, check_photos_unchanged, list_shown_photos, refusal_message};
use app::decide::meeting::writes::{self, AttendanceInput};
use app::{Error, Locale, OrRefuse, Result};
use askama::Template;
use axum::response::Response;
use civic::decide::attendance::{AttendanceMode, AttendanceState};
use civic::id::{PlaceId, RollId};
use civic::pile::{self as law, ScannedAttendanceComparison, ScannedField, ScannedSheetPhoto, TickBoxMark};
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};
use store::decide::attendance;
use store::{Tx, UnauditedWriteReason, pile};
use uuid::Uuid;
use web::parts::pile::{EligibleAttendeeList, ScanBatchTarget};
use web::{FormState, Page, PageLayout, RequestContext, redirect_see_other};

/// Returns the pending photos (URL, name, state), and messages about which pages are entered and which are missing.
pub(super) fn summarise_scanned_pages(
    w: &Locale,
    here: &str,
    pile: &ScanBatchState,
) -> (Vec<(String, String, String)>, Vec<String>) {
    let mut photos: Vec<&ScannedSheetPhoto> = pile.photos.iter().collect();
    photos.sort_by_key(|photo| photo.reading.page);
    let waiting = |photo: &&ScannedSheetPhoto| {
        let open = photo.reading.spots.iter().filter(|spot| spot.mark.is_none()).count();
        let state = if open > 0 { w.t1("pile-page-open", "n", open) } else { w.t("pile-page-ready") };
        (
            format!("{here}?page={}", photo.id),
            w.t2("pile-page-of", "n", photo.reading.page, "all", pile.page_count()),
            state,
        )
    };
    let shot = law::count_photos_per_page(&pile.photos, pile.page_count());
    let list = |key: &str, wanted: fn(bool, i64) -> bool| {
        let pages = (1_u32..).zip(pile.confirmed.iter().zip(&shot)).filter(|(_, (done, n))| wanted(**done, **n));
        let pages: Vec<String> = pages.map(|(page, _)| page.to_string()).collect();
        let pages = w.join_list(&pages.iter().map(String::as_str).collect::<Vec<_>>());
        (!pages.is_empty()).then(|| w.t2(key, "pages", pages, "all", pile.page_count()))
    };
    let said = [list("pile-pages-missing", |done, n| !done && n == 0), list("pile-pages-entered", |done, _| done)];
    (photos.iter().map(waiting).collect(), said.into_iter().flatten().collect())
}

fn load_attendance(tx: &mut Tx<'_>, roll: Option<RollId>) -> Result<BTreeMap<Uuid, AttendanceState>> {
    let all = roll.map(|roll| attendance::list_by_voter_list(tx, roll)).transpose()?.unwrap_or_default();
    Ok(all.into_iter().map(|one| (one.unit, one.state)).collect())
}

pub(super) struct ScannedRowView {
    pub name: String,
    pub said: String,
    pub cut: String,
    pub boxes: Option<String>,
    pub signature: Option<String>,
}

#[derive(Template)]
#[template(path = "pile/rows.html")]
pub(super) struct SignInSheetReviewPage {
    pub layout: PageLayout,
    pub form: FormState,
    pub here: String,
    pub heading: String,
    pub photo: String,
    pub sums: String,
    /// Messages about differences from the recorded data, each with the rows that it concerns.
    pub differences: Vec<(String, Vec<String>)>,
    pub rows: Vec<ScannedRowView>,
    pub open: usize,
    pub new: usize,
    pub shut: Option<String>,
    pub shown: super::ShownPhotos,
    pub undo: Option<String>,
    /// Whether the confirmation form asks for the date on which the sheet was signed.
    pub dated: bool,
}

/// Renders every row of the scanned sign-in page whose id is in the field `page`, with totals and differences from the
/// recorded attendance.
pub(super) async fn render_sign_in_review(
    ctx: &RequestContext,
    target: &ScanBatchTarget,
    seats: &EligibleAttendeeList,
    form: FormState,
) -> Result<Response> {
    let (w, about, roll) = (ctx.locale(), target.about, seats.roll);
    let id = Uuid::try_parse(form.value("page")).unwrap_or_default();
    let (pile, cuts, marked) = ctx
        .read_transaction(move |tx| {
            Ok((ScanBatchState::load(tx, about)?, pile::list_crops(tx, about, id)?, load_attendance(tx, roll)?))
        })
        .await?;
    let Some(photo) = pile.photos.iter().find(|photo| photo.id == id) else {
        return Ok(redirect_see_other(&target.here));
    };
    let (page, spots) = (photo.reading.page, &photo.reading.spots);
    let unit = |spot: &ScannedField| seats.units.get(spot.item).cloned().unwrap_or_default();
    let compared =
        |spot: &ScannedField| law::compare_scan_with_attendance(spot.mark, marked.get(&unit(spot).0).copied());
    let those = |wanted: ScannedAttendanceComparison| -> Vec<String> {
        spots.iter().filter(|spot| spot.mark.is_some() && compared(spot) == wanted).map(|spot| unit(spot).1).collect()
    };
    let mut differences = Vec::new();
    for other in pile.photos.iter().filter(|other| other.id != id && other.reading.page == page) {
        let differs = |spot: &ScannedField| {
            let theirs = other.reading.spots.iter().find(|theirs| theirs.item == spot.item)?.mark;
            let (this, that) = (w.t(row_mark_translation_key(spot.mark)), w.t(row_mark_translation_key(theirs)));
            (theirs != spot.mark).then(|| w.t3("pile-differs", "name", unit(spot).1, "this", this, "that", that))
        };
        let rows: Vec<String> = spots.iter().filter_map(differs).collect();
        differences.push((w.t(if rows.is_empty() { "pile-second-same" } else { "pile-second-photo" }), rows));
    }
    let again = (1..).zip(&pile.confirmed).any(|(n, done)| n == page && *done);
    let new = those(ScannedAttendanceComparison::New);
    if again {
        differences.push((w.t(if new.is_empty() { "pile-entered-same" } else { "pile-entered-before" }), new.clone()));
    }
    let both = if again { Vec::new() } else { those(ScannedAttendanceComparison::Both) };
    for (key, rows) in [
        ("pile-both", both),
        ("pile-roll-only", those(ScannedAttendanceComparison::RollOnly)),
        ("pile-taken-back", those(ScannedAttendanceComparison::TakenBack)),
    ] {
        differences.extend((!rows.is_empty()).then(|| (w.t(key), rows)));
    }
    let row = |spot: &ScannedField| {
        let cut = spot.cut.clone().unwrap_or_default();
        let pictures = cuts.iter().find(|one| one.id.to_string() == cut);
        let by_hand = if spot.by_hand { w.t("pile-by-hand") } else { String::new() };
        ScannedRowView {
            name: unit(spot).1,
            said: w.join_list(&[&w.t(row_mark_translation_key(spot.mark)), &by_hand]),
            boxes: pictures.and_then(|one| jpeg_data_url(&one.boxes)),
            signature: pictures.and_then(|one| jpeg_data_url(&one.signature)),
            cut,
        }
    };
    let count = |mark: Option<TickBoxMark>| spots.iter().filter(|spot| spot.mark == mark).count();
    let [came, proxy, absent] =
        [TickBoxMark::Ticked, TickBoxMark::Proxy, TickBoxMark::Empty].map(|mark| count(Some(mark)));
    let ok = form.is_valid();
    let page = Page(SignInSheetReviewPage {
        heading: w.t2("pile-page-of", "n", page, "all", pile.page_count()),
        sums: w.t3("pile-page-sums", "came", came, "proxy", proxy, "absent", absent),
        rows: spots.iter().map(row).collect(),
        open: super::signers::count_open_questions(&target.kind, std::slice::from_ref(photo)),
        new: new.len(),
        shown: list_shown_photos(std::slice::from_ref(photo)),
        undo: find_mark_to_undo(std::slice::from_ref(photo), &form),
        here: target.here.clone(),
        shut: target.shut.clone(),
        photo: id.to_string(),
        dated: false,
        differences,
        form,
        layout: PageLayout::for_place(ctx, &target.ancestors),
    });
    if ok { page.render_ok() } else { page.render_unprocessable() }
}

/// Records attendance for everybody on the photo who has none yet. If the rules refuse one row, nothing is recorded.
pub(super) async fn confirm_sign_in_page(
    ctx: &RequestContext,
    target: &ScanBatchTarget,
    seats: &EligibleAttendeeList,
    mut form: FormState,
) -> Result<Response> {
    let rules = ctx.app.rules(ctx.county.id).await?;
    let path: Vec<PlaceId> = target.ancestors.iter().map(|place| place.id).collect();
    let (about, here, own, sent) = (target.about, target.here.clone(), seats.clone(), form.clone());
    // A refusal rolls back the transaction, so the failing row's name is passed out through shared state.
    let refused = Arc::new(Mutex::new(None::<String>));
    let at_row = refused.clone();
    let written = ctx.write_transaction(target.role, UnauditedWriteReason::Pile, move |uow| {
        let mut photos = pile::list_pending_photos(uow.tx, about)?;
        photos.retain(|photo| sent.has_value("page", &photo.id.to_string()));
        let Some(photo) = photos.first() else { return Ok(redirect_see_other(&here)) };
        check_photos_unchanged(&photos, &sent)?;
        law::check_fully_reviewed(&photos).refuse()?;
        let (marked, in_force, mut entered) =
            (load_attendance(uow.tx, own.roll)?, rules.rules_in_force_at(&path, own.day), 0);
        for spot in &photo.reading.spots {
            let (unit, name) = own.units.get(spot.item).ok_or(Error::NotFound)?;
            if law::compare_scan_with_attendance(spot.mark, marked.get(unit).copied())
                == ScannedAttendanceComparison::New
            {
                let came = AttendanceInput {
                    unit: *unit,
                    who: None,
                    mandate: spot.mark == Some(TickBoxMark::Proxy),
                    presence: AttendanceMode::There,
                };
                let now = uow.now;
                writes::record_arrival(uow, &in_force, own.meeting, came, now).inspect_err(|_| {
                    if let Ok(mut row) = at_row.lock() {
                        *row = Some(name.clone());
                    }
                })?;
                entered += 1;
            }
        }
        pile::mark_page_confirmed(uow.tx, about, photo.reading.page)?;
        pile::delete_photo(uow.tx, about, photo.id)?;
        Ok(redirect_see_other(&format!("{here}?entered={entered}")))
    });
    let why = match written.await {
        Ok(done) => return Ok(done),
        Err(error) => refusal_message(ctx, error)?,
    };
    let row = refused.lock().ok().and_then(|row| row.clone()).filter(|_| target.shut.is_none());
    form.add_error(
        "seen",
        row.map_or_else(|| why.clone(), |name| ctx.locale().t2("pile-row-refused", "name", name, "why", &why)),
    );
    render_sign_in_review(ctx, target, seats, form).await
}

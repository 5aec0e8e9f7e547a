//! The page of a batch of scanned sheets: photo upload, items to review, and results ready to confirm.

use super::sums::{self, ScanBatchTotalsView};
use super::upload::FILES_PER_UPLOAD_MAX;
use super::{PileOf, ScanBatchState, list_shown_photos, load_scan_batch_target, review, sign_in, signatures, signers};
use app::Result;
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::pile::{self as law, SCANNED_BATCH_RETENTION_DAYS};
use web::parts::pile::{ScanBatchKind, ScanBatchTarget};
use web::{FormState, Page, PageLayout, RequestContext};

#[derive(Template)]
#[template(path = "pile/pile.html")]
pub(super) struct ScanBatchPage {
    layout: PageLayout,
    form: FormState,
    heading: String,
    title: String,
    here: String,
    sheet: String,
    by_hand: String,
    how: String,
    several: String,
    kept: String,
    shut: Option<String>,
    note: Option<String>,
    /// Number of uncertain marks still to review.
    open: usize,
    undo: Option<String>,
    /// The id of a suspected duplicate photo, and the warning text.
    twin: Option<(String, String)>,
    /// The pending sign-in pages: URL, name and state.
    waiting: Vec<(String, String, String)>,
    /// Messages that say which sign-in pages are entered and which are missing.
    pages: Vec<String>,
    sums: ScanBatchTotalsView,
    has_photos: bool,
    /// Whether the whole batch of scans can be confirmed now (`ready`), and whether the form asks for the number of
    /// paper sheets (`counted`).
    ready: bool,
    counted: bool,
}

pub(super) async fn build_scan_batch_page(
    ctx: &RequestContext,
    target: &ScanBatchTarget,
    form: FormState,
) -> Result<Page<ScanBatchPage>> {
    let (w, about) = (ctx.locale(), target.about);
    let (pile, second) = ctx
        .read_transaction(move |tx| {
            Ok((ScanBatchState::load(tx, about)?, store::pile::find_scanned_ballot_count(tx, about)?))
        })
        .await?;
    let (mut waiting, mut pages) = (Vec::new(), Vec::new());
    let (heading, how, sums) = match &target.kind {
        ScanBatchKind::SignIn(_) => {
            (waiting, pages) = sign_in::summarise_scanned_pages(&w, &target.here, &pile);
            ("pile-sign-in", "pile-sign-in-how", ScanBatchTotalsView::default())
        }
        ScanBatchKind::Signatures(_) => {
            (waiting, pages) = sign_in::summarise_scanned_pages(&w, &target.here, &pile);
            ("levy-pile", "levy-pile-how", ScanBatchTotalsView::default())
        }
        ScanBatchKind::Payout(_) => {
            // Each print has only the lines that are still owed, so no page is missing.
            waiting = sign_in::summarise_scanned_pages(&w, &target.here, &pile).0;
            ("sharing-pile", "levy-pile-how", ScanBatchTotalsView::default())
        }
        ScanBatchKind::Ballots(ballots) => {
            ("pile-ballots", "pile-ballots-how", sums::build_ballot_totals(&w, ballots, &pile, second))
        }
        ScanBatchKind::Questionnaires(asked) => {
            ("pile-questionnaires", "pile-questionnaires-how", sums::build_questionnaire_totals(&w, asked, &pile))
        }
    };
    let number = |name: &str| form.value(name).parse::<u32>().ok();
    let taken = number("taken").filter(|n| *n > 0).map(|n| w.t1("pile-taken", "n", n));
    let confirmed = || match target.kind {
        ScanBatchKind::Ballots(_) => number("entered").map(|_| w.t("pile-second-kept")),
        _ => number("entered").map(|n| w.t1("pile-entered", "n", n)),
    };
    let twins: Vec<_> = pile.photos.iter().filter(|photo| photo.reading.twin).collect();
    let (any, rows) = (!pile.photos.is_empty(), target.kind.allowed_row_marks().is_some());
    Ok(Page(ScanBatchPage {
        heading: w.t(heading),
        how: w.t(how),
        title: target.title.clone(),
        here: target.here.clone(),
        sheet: target.sheet.clone(),
        by_hand: target.by_hand.clone(),
        several: w.t1("pile-photos-hint", "max", FILES_PER_UPLOAD_MAX),
        kept: w.t1("pile-kept", "days", SCANNED_BATCH_RETENTION_DAYS),
        shut: target.shut.clone(),
        note: taken.or_else(confirmed),
        open: signers::count_open_questions(&target.kind, &pile.photos),
        undo: review::find_mark_to_undo(&pile.photos, &form),
        twin: twins.first().map(|photo| (photo.id.to_string(), w.t1("pile-twin", "n", twins.len()))),
        has_photos: any,
        ready: any && !rows && target.shut.is_none() && law::check_fully_reviewed(&pile.photos).is_ok(),
        counted: matches!(target.kind, ScanBatchKind::Questionnaires(_)),
        waiting,
        pages,
        sums,
        form: form.showing_content(&list_shown_photos(&pile.photos)),
        layout: PageLayout::for_place(ctx, &target.ancestors),
    }))
}

/// Shows the batch overview, one uncertain mark (query parameter `ask`), or one sign-in page (query parameter `page`).
pub(super) async fn show_scan_batch(
    ctx: RequestContext,
    Path(ids): Path<Vec<String>>,
    asked: FormState,
    of: PileOf,
) -> Result<Response> {
    let target = load_scan_batch_target(&ctx, of, &ids).await?;
    let form = asked.with_new_idempotency_key(&ctx.app);
    match &target.kind {
        ScanBatchKind::Signatures(_) if target.shut.is_some() => {
            build_scan_batch_page(&ctx, &target, form).await?.render_ok()
        }
        _ if !form.value("ask").is_empty() => review::render_uncertain_mark(&ctx, &target, &form).await,
        ScanBatchKind::SignIn(seats) if !form.value("page").is_empty() => {
            sign_in::render_sign_in_review(&ctx, &target, seats, form).await
        }
        ScanBatchKind::Signatures(signers) if !form.value("page").is_empty() => {
            signatures::render_signature_review(&ctx, &target, signers, form).await
        }
        ScanBatchKind::Payout(list) if !form.value("page").is_empty() => {
            super::payout::render_review(&ctx, &target, list, form).await
        }
        _ => build_scan_batch_page(&ctx, &target, form).await?.render_ok(),
    }
}

/// Confirms one scanned sign-in page or a whole batch of scans. The photos are then deleted, so a resubmitted form has
/// no effect.
pub(super) async fn confirm_scan_batch(
    ctx: RequestContext,
    Path(ids): Path<Vec<String>>,
    mut form: FormState,
    of: PileOf,
) -> Result<Response> {
    let target = load_scan_batch_target(&ctx, of, &ids).await?;
    let written = match &target.kind {
        ScanBatchKind::SignIn(seats) => return sign_in::confirm_sign_in_page(&ctx, &target, seats, form).await,
        ScanBatchKind::Signatures(signers) => {
            return signatures::confirm_signature_page(&ctx, &target, signers, form).await;
        }
        ScanBatchKind::Payout(list) => return super::payout::confirm_page(&ctx, &target, list, form).await,
        ScanBatchKind::Ballots(ballots) => sums::confirm_ballots(&ctx, &target, ballots, &form).await,
        ScanBatchKind::Questionnaires(asked) => match form.parse_count("sheets", 9999, &ctx.locale()) {
            Some(sheets) => sums::confirm_questionnaires(&ctx, &target, asked, (sheets, &form)).await,
            None => return build_scan_batch_page(&ctx, &target, form).await?.render_unprocessable(),
        },
    };
    let field = if matches!(target.kind, ScanBatchKind::Questionnaires(_)) { "sheets" } else { "seen" };
    form.respond_or_redisplay_form(written, field, &ctx, |form| build_scan_batch_page(&ctx, &target, form)).await
}

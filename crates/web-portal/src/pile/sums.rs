//! Totals of anonymous scanned sheets. Ballots give a second count next to the manual one, and questionnaires become
//! survey answers.

use super::{ScanBatchState, check_photos_unchanged};
use app::evaluate::survey::record_paper_sheets;
use app::{Error, Locale, OrRefuse, Result};
use axum::response::Response;
use civic::decide::poll::PollStep;
use civic::pile::{self as law, ScannedBallotCount, ScannedBatchRefusal};
use civic::record::AuditVerb;
use store::{UnauditedWriteReason, pile};
use web::parts::pile::{BallotScanTarget, MotionOrPollId, QuestionnaireScanTarget, ScanBatchTarget};
use web::{FormState, RequestContext, redirect_see_other};

#[derive(Default)]
pub(super) struct ScanBatchTotalsView {
    pub caption: String,
    pub head: Vec<String>,
    /// Each row's name, and its numbers with their column headings.
    pub rows: Vec<(String, Vec<(String, String)>)>,
    pub notes: Vec<String>,
    pub warnings: Vec<String>,
}

const fn is_single_choice_vote(vote: MotionOrPollId) -> bool {
    matches!(vote, MotionOrPollId::Motion(_))
}

/// Compares the manual ballot count with the scanned totals: those of the unconfirmed photos, or else the confirmed
/// ones.
pub(super) fn build_ballot_totals(
    w: &Locale,
    ballots: &BallotScanTarget,
    pile: &ScanBatchState,
    kept: Option<ScannedBallotCount>,
) -> ScanBatchTotalsView {
    let mut sums = ScanBatchTotalsView::default();
    let second = if pile.photos.is_empty() {
        let Some(kept) = kept else { return sums };
        sums.caption = w.t1("pile-second-count", "n", kept.sheets);
        kept
    } else {
        let second = law::count_scanned_ballots(
            &pile.photos,
            pile.page_count(),
            ballots.answers.len(),
            is_single_choice_vote(ballots.vote),
        );
        sums.caption = w.t1("pile-so-far", "n", pile.photos.len());
        sums.notes.extend(kept.map(|kept| w.t1("pile-replaces", "n", kept.sheets)));
        let pages = law::count_photos_per_page(&pile.photos, pile.page_count());
        let most = pages.iter().copied().max().unwrap_or(0);
        let short = (1_u32..).zip(pages).filter(|(_, n)| *n < most);
        sums.warnings.extend(short.map(|(page, n)| w.t2("pile-page-short", "page", page, "n", most - n)));
        second
    };
    match ballots.sheets {
        Some(by_hand) if by_hand != second.sheets => {
            sums.warnings.push(w.t2("pile-number-differs", "photos", second.sheets, "sheets", by_hand));
        }
        _ => {}
    }
    if let Some(handed) = ballots.handed.filter(|handed| *handed < second.sheets) {
        sums.warnings.push(w.t2("pile-more-than-handed", "photos", second.sheets, "handed", handed));
    }
    match &ballots.sums {
        None => sums.notes.push(w.t("pile-hand-missing")),
        Some(_) if law::check_fully_reviewed(&pile.photos).is_err() => {}
        Some(by_hand) if *by_hand != second.sums => sums.warnings.push(w.t("pile-sums-differ")),
        Some(_) if sums.warnings.is_empty() => sums.notes.push(w.t("pile-sums-agree")),
        Some(_) => {}
    }
    // Show no totals for a priority vote: its paper ballots are scanned while it is open, and interim results must
    // stay hidden (requirement E5).
    if !is_single_choice_vote(ballots.vote) {
        return sums;
    }
    sums.head = vec![w.t("pile-by-hand-head"), w.t("pile-by-photo-head")];
    for (at, (name, n)) in ballots.answers.iter().zip(&second.sums).enumerate() {
        let by_hand =
            ballots.sums.as_ref().and_then(|sums| sums.get(at)).map_or_else(|| "–".to_owned(), i64::to_string);
        sums.rows.push((name.clone(), sums.head.iter().cloned().zip([by_hand, n.to_string()]).collect()));
    }
    sums
}

/// Stores the totals of the scanned ballots and deletes the batch's other data.
pub(super) async fn confirm_ballots(
    ctx: &RequestContext,
    target: &ScanBatchTarget,
    ballots: &BallotScanTarget,
    form: &FormState,
) -> Result<Response> {
    let (about, here, sent) = (target.about, target.here.clone(), form.clone());
    let (vote, answers) = (ballots.vote, ballots.answers.len());
    let written = ctx.write_transaction(target.role, UnauditedWriteReason::Pile, move |uow| {
        let pile = ScanBatchState::load(uow.tx, about)?;
        if pile.photos.is_empty() {
            return Ok(redirect_see_other(&here));
        }
        check_photos_unchanged(&pile.photos, &sent)?;
        law::check_fully_reviewed(&pile.photos).refuse()?;
        // The audit log entry records who confirmed and when. It holds no totals, because the manual count decides.
        match vote {
            MotionOrPollId::Motion(id) => {
                let motion = uow.get(id)?;
                uow.update(&motion, AuditVerb::Change)?;
            }
            MotionOrPollId::Poll(id) => {
                let poll = uow.get(id)?;
                poll.on(uow.today).check_step(PollStep::TypeSheets).refuse()?;
                uow.update(&poll, AuditVerb::Change)?;
            }
        }
        pile::upsert_scanned_ballot_count(
            uow.tx,
            about,
            &law::count_scanned_ballots(&pile.photos, pile.page_count(), answers, is_single_choice_vote(vote)),
        )?;
        pile::delete_pending_photos(uow.tx, about)?;
        Ok(redirect_see_other(&format!("{here}?entered={}", pile.photos.len())))
    });
    written.await
}

pub(super) fn build_questionnaire_totals(
    w: &Locale,
    asked: &QuestionnaireScanTarget,
    pile: &ScanBatchState,
) -> ScanBatchTotalsView {
    if pile.photos.is_empty() {
        return ScanBatchTotalsView::default();
    }
    let scanned = asked.questionnaire.add_up_photos(&pile.photos);
    let notes = [(scanned.answered, "pile-answered"), (scanned.blank, "pile-blank")]
        .into_iter()
        .filter(|(n, _)| *n > 0)
        .map(|(n, key)| w.t1(key, "n", n));
    // No sums: two looks, one photo apart, would give that sheet, and nobody sees results before the count (limit E5).
    ScanBatchTotalsView {
        caption: w.t1("pile-so-far", "n", pile.photos.len()),
        notes: notes.collect(),
        ..ScanBatchTotalsView::default()
    }
}

/// Records scanned questionnaires in the same way as manually typed ones. `sheets` is the user's own count of the
/// papers.
pub(super) async fn confirm_questionnaires(
    ctx: &RequestContext,
    target: &ScanBatchTarget,
    asked: &QuestionnaireScanTarget,
    (sheets, form): (u32, &FormState),
) -> Result<Response> {
    let (about, here, sent, id) = (target.about, target.here.clone(), form.clone(), asked.survey);
    let written = ctx.write_transaction(target.role, UnauditedWriteReason::Pile, move |uow| {
        let all = pile::list_pending_photos(uow.tx, about)?;
        if all.is_empty() {
            return Ok(redirect_see_other(&here));
        }
        check_photos_unchanged(&all, &sent)?;
        law::check_fully_reviewed(&all).refuse()?;
        let photos = i64::try_from(all.len()).unwrap_or(i64::MAX);
        if photos != i64::from(sheets) {
            return Err(Error::refused(&ScannedBatchRefusal::Number { photos }));
        }
        let one = uow.get(id)?;
        one.questionnaire().check_all_pages_photographed(&all).refuse()?;
        let scanned = one.questionnaire().add_up_photos(&all).by_area;
        scanned.iter().try_for_each(|(area, sums)| record_paper_sheets(uow, id, *area, sums))?;
        pile::mark_photos_entered(uow.tx, about, one.delete_on)?;
        Ok(redirect_see_other(&format!("{here}?entered={}", scanned.values().map(|sums| sums.sheets).sum::<u32>())))
    });
    written.await
}

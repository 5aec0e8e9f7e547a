//! Review and confirmation of a photographed page of levy signatures. Confirming only adds signatures; it never changes
//! recorded ones.

use super::review::{find_mark_to_undo, jpeg_data_url};
use super::sign_in::{ScannedRowView, SignInSheetReviewPage};
use super::{ScanBatchState, check_photos_unchanged, list_shown_photos, refusal_message};
use app::cash::levy::operations;
use app::{Error, Locale, OrRefuse, Result};
use axum::response::Response;
use civic::cash::levy::{HouseholdLevyOpinion, HouseholdSignature, LEVY_LINE_CHARS_MAX, SignatureSource};
use civic::id::{HouseholdId, LevyId};
use civic::pile::{self as law, ScannedField, TickBoxMark};
use std::collections::BTreeMap;
use store::cash::levy::due;
use store::{Tx, UnauditedWriteReason, pile};
use uuid::Uuid;
use web::parts::pile::{LevyHouseholdList, ScanBatchTarget};
use web::{FormState, Page, PageLayout, RequestContext, redirect_see_other};

const fn mark_to_opinion(mark: Option<TickBoxMark>) -> Option<HouseholdLevyOpinion> {
    match mark {
        Some(TickBoxMark::Ticked) => Some(HouseholdLevyOpinion::Agree),
        Some(TickBoxMark::Disagree) => Some(HouseholdLevyOpinion::Disagree),
        Some(TickBoxMark::Other) => Some(HouseholdLevyOpinion::Other),
        _ => None,
    }
}

pub(super) fn mark_label(w: &Locale, mark: Option<TickBoxMark>) -> String {
    mark_to_opinion(mark)
        .map_or_else(|| w.t(if mark.is_some() { "levy-unsigned" } else { "pile-open" }), |one| w.enum_label(one))
}

/// Loads the households that have signed. An online opinion is `None`, because staff must not learn it by comparison.
fn load_recorded_opinions(
    tx: &mut Tx<'_>,
    levy: LevyId,
) -> Result<BTreeMap<HouseholdId, Option<HouseholdLevyOpinion>>> {
    Ok(due::list_by_levy(tx, levy)?
        .into_iter()
        .filter_map(|due| {
            due.signature.map(|one| (due.household, (one.how != SignatureSource::Own).then_some(one.opinion)))
        })
        .collect())
}

/// Renders every row of the scanned signature page whose id is in the field `page`, with totals and differences from
/// the recorded signatures.
pub(super) async fn render_signature_review(
    ctx: &RequestContext,
    target: &ScanBatchTarget,
    signers: &LevyHouseholdList,
    mut form: FormState,
) -> Result<Response> {
    // Do not show the photo once the vote is over, because it would reveal who disagreed.
    if target.shut.is_some() {
        return Ok(redirect_see_other(&target.here));
    }
    let (w, about, levy) = (ctx.locale(), target.about, signers.levy);
    let id = Uuid::try_parse(form.value("page")).unwrap_or_default();
    let (pile, cuts, known) = ctx
        .read_transaction(move |tx| {
            Ok((ScanBatchState::load(tx, about)?, pile::list_crops(tx, about, id)?, load_recorded_opinions(tx, levy)?))
        })
        .await?;
    let Some(photo) = pile.photos.iter().find(|photo| photo.id == id) else {
        return Ok(redirect_see_other(&target.here));
    };
    let spots = &photo.reading.spots;
    let (mut new, mut same, mut differ) = (0, Vec::new(), Vec::new());
    for spot in spots {
        let Some(((household, name), paper)) = signers.units.get(spot.item).zip(mark_to_opinion(spot.mark)) else {
            continue;
        };
        match known.get(household) {
            None => new += 1,
            Some(before) if before.is_none_or(|before| before == paper) => same.push(name.clone()),
            Some(_) => differ.push(name.clone()),
        }
    }
    let lists = [("levy-pile-same", same), ("levy-pile-differs", differ)];
    let row = |spot: &ScannedField| {
        build_row_view(spot, &cuts, signers.units.get(spot.item).map(|(_, name)| name), &mark_label(&w, spot.mark), &w)
    };
    let count = |mark: Option<TickBoxMark>| spots.iter().filter(|spot| spot.mark == mark).count();
    let [agree, disagree, other] =
        [TickBoxMark::Ticked, TickBoxMark::Disagree, TickBoxMark::Other].map(|mark| count(Some(mark)));
    let ok = form.is_valid();
    if ok {
        form = form.with_value("day", ctx.today.to_string());
    }
    let page = Page(SignInSheetReviewPage {
        heading: w.t2("pile-page-of", "n", photo.reading.page, "all", pile.page_count()),
        sums: w.translate_with_args(
            "levy-signed-count",
            &[
                ("all", spots.len().into()),
                ("agree", agree.into()),
                ("disagree", disagree.into()),
                ("other", other.into()),
            ],
        ),
        differences: lists
            .into_iter()
            .filter(|(_, names)| !names.is_empty())
            .map(|(key, names)| (w.t(key), names))
            .collect(),
        rows: spots.iter().map(row).collect(),
        open: count(None),
        new,
        shown: list_shown_photos(std::slice::from_ref(photo)),
        undo: find_mark_to_undo(std::slice::from_ref(photo), &form),
        here: target.here.clone(),
        shut: target.shut.clone(),
        photo: id.to_string(),
        dated: true,
        form,
        layout: PageLayout::for_place(ctx, &target.ancestors),
    });
    if ok { page.render_ok() } else { page.render_unprocessable() }
}

/// Records the signature of every household on the photo that has none yet.
pub(super) async fn confirm_signature_page(
    ctx: &RequestContext,
    target: &ScanBatchTarget,
    signers: &LevyHouseholdList,
    mut form: FormState,
) -> Result<Response> {
    let w = ctx.locale();
    let (Some(on), Some(asked_by)) =
        (form.parse_day("day", &w), form.parse_optional_single_line_text("asked_by", LEVY_LINE_CHARS_MAX, &w))
    else {
        return render_signature_review(ctx, target, signers, form).await;
    };
    let (about, here, own, sent) = (target.about, target.here.clone(), signers.clone(), form.clone());
    let sender = ctx.clone();
    let written = ctx.write_transaction(target.role, UnauditedWriteReason::Pile, move |uow| {
        let mut photos = pile::list_pending_photos(uow.tx, about)?;
        photos.retain(|photo| sent.has_value("page", &photo.id.to_string()));
        let Some(photo) = photos.first() else { return Ok(redirect_see_other(&here)) };
        check_photos_unchanged(&photos, &sent)?;
        law::check_fully_reviewed(&photos).refuse()?;
        let (levy, known, mut new) = (uow.get(own.levy)?, load_recorded_opinions(uow.tx, own.levy)?, 0);
        for spot in &photo.reading.spots {
            let (household, _) = own.units.get(spot.item).ok_or(Error::NotFound)?;
            if let Some(opinion) = mark_to_opinion(spot.mark).filter(|_| !known.contains_key(household)) {
                let signature =
                    HouseholdSignature { opinion, how: SignatureSource::Photo, on, asked_by: asked_by.clone() };
                let due = operations::save_signature(uow, &levy, *household, Some(signature))?;
                web::parts::notification::notify_paper_signature(uow.tx, &sender, &due)?;
                new += 1;
            }
        }
        pile::mark_page_confirmed(uow.tx, about, photo.reading.page)?;
        pile::delete_photo(uow.tx, about, photo.id)?;
        Ok(redirect_see_other(&format!("{here}?entered={new}")))
    });
    match written.await {
        Ok(done) => Ok(done),
        Err(error) => {
            form.add_error("day", refusal_message(ctx, error)?);
            render_signature_review(ctx, target, signers, form).await
        }
    }
}

pub(super) fn build_row_view(
    spot: &ScannedField,
    cuts: &[pile::PhotoCrop],
    name: Option<&String>,
    mark: &str,
    w: &Locale,
) -> ScannedRowView {
    let cut = spot.cut.clone().unwrap_or_default();
    let pictures = cuts.iter().find(|one| one.id.to_string() == cut);
    ScannedRowView {
        name: name.cloned().unwrap_or_default(),
        said: w.join_list(&[mark, &if spot.by_hand { w.t("pile-by-hand") } else { String::new() }]),
        boxes: pictures.and_then(|one| jpeg_data_url(&one.boxes)),
        signature: pictures.and_then(|one| jpeg_data_url(&one.signature)),
        cut,
    }
}

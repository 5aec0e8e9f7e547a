//! Review and confirmation of a photographed page of a payout sheet. Its signed lines leave the cash box as one movement.

use super::review::find_mark_to_undo;
use super::sign_in::SignInSheetReviewPage;
use super::signatures::build_row_view;
use super::{ScanBatchState, check_photos_unchanged, list_shown_photos, refusal_message};
use accounting::sharing::distribution::Distribution;
use accounting::sharing::payout::LineState;
use app::cash::payout::{Batch, send_batch};
use app::{Locale, OrRefuse, Result};
use axum::response::Response;
use civic::cash::till::CashOrBankKind;
use civic::pile::{ScannedSheetPhoto, TickBoxMark, check_fully_reviewed};
use std::collections::BTreeSet;
use store::{UnauditedWriteReason, pile};
use web::parts::pile::{PayoutList, ScanBatchTarget};
use web::{FormState, Page, PageLayout, RequestContext, redirect_see_other};

pub(super) fn describe_mark(w: &Locale, mark: Option<TickBoxMark>) -> String {
    w.t(match mark {
        None => "pile-open",
        Some(TickBoxMark::Empty) => "sharing-not-collected",
        Some(TickBoxMark::Ticked) => "sharing-box-own",
        Some(_) => "sharing-box-proxy",
    })
}

/// The numbers of the signed lines: those never paid, and the others. An old signature must not settle a line that came back.
fn split_signed_lines(photo: &ScannedSheetPhoto, one: &Distribution) -> (BTreeSet<usize>, BTreeSet<usize>) {
    let signed = photo.reading.spots.iter().filter(|spot| spot.mark.is_some_and(|mark| mark != TickBoxMark::Empty));
    signed.map(|spot| spot.item + 1).partition(|n| one.find_line(*n).is_some_and(|line| line.state == LineState::Due))
}

pub(super) async fn render_review(
    ctx: &RequestContext,
    target: &ScanBatchTarget,
    list: &PayoutList,
    form: FormState,
) -> Result<Response> {
    let (w, about, of, id) =
        (ctx.locale(), target.about, list.distribution, uuid::Uuid::try_parse(form.value("page")).unwrap_or_default());
    let (pile, cuts, one) = ctx
        .read_transaction(move |tx| {
            Ok((ScanBatchState::load(tx, about)?, pile::list_crops(tx, about, id)?, tx.get(of)?))
        })
        .await?;
    let Some(photo) = pile.photos.iter().find(|photo| photo.id == id) else {
        return Ok(redirect_see_other(&target.here));
    };
    let ((new, booked), spots, is_valid) = (split_signed_lines(photo, &one), &photo.reading.spots, form.is_valid());
    let sum = civic::money::sum_amounts(new.iter().filter_map(|n| Some(one.find_line(*n)?.amount)));
    let booked: Vec<String> = booked.iter().filter_map(|n| list.names.get(n - 1).cloned()).collect();
    let page = Page(SignInSheetReviewPage {
        heading: w.t2("pile-page-of", "n", photo.reading.page, "all", pile.page_count()),
        sums: w.t2("sharing-count-sum", "n", new.len(), "money", w.format_money(&sum)),
        differences: (!booked.is_empty()).then(|| (w.t("sharing-pile-booked"), booked)).into_iter().collect(),
        rows: spots
            .iter()
            .map(|spot| build_row_view(spot, &cuts, list.names.get(spot.item), &describe_mark(&w, spot.mark), &w))
            .collect(),
        open: spots.iter().filter(|spot| spot.mark.is_none()).count(),
        new: new.len(),
        shown: list_shown_photos(std::slice::from_ref(photo)),
        undo: find_mark_to_undo(std::slice::from_ref(photo), &form),
        here: target.here.clone(),
        shut: target.shut.clone(),
        photo: id.to_string(),
        dated: true,
        form: form.with_value("day", ctx.today.to_string()),
        layout: PageLayout::for_place(ctx, &target.ancestors),
    });
    if is_valid { page.render_ok() } else { page.render_unprocessable() }
}

pub(super) async fn confirm_page(
    ctx: &RequestContext,
    target: &ScanBatchTarget,
    list: &PayoutList,
    mut form: FormState,
) -> Result<Response> {
    let Some(day) = form.parse_day("day", &ctx.locale()) else { return render_review(ctx, target, list, form).await };
    let (about, here, id, sent, rules) =
        (target.about, target.here.clone(), list.distribution, form.clone(), ctx.app.rules(ctx.county.id).await?);
    let written = ctx.write_transaction(target.role, UnauditedWriteReason::Pile, move |uow| {
        let mut photos = pile::list_pending_photos(uow.tx, about)?;
        photos.retain(|photo| sent.has_value("page", &photo.id.to_string()));
        let Some(photo) = photos.first() else { return Ok(redirect_see_other(&here)) };
        check_photos_unchanged(&photos, &sent)?;
        check_fully_reviewed(&photos).refuse()?;
        let one = uow.get(id)?;
        let (numbers, _) = split_signed_lines(photo, &one);
        let done = redirect_see_other(&format!("{here}?entered={}", numbers.len()));
        if !numbers.is_empty() {
            let (purse, balances) = (
                app::cash::payout::load_payable_bill(uow.tx, &one)?.says.purse,
                store::cash::balance::load_current_balances(uow.tx, one.cashbook)?,
            );
            let boxes = store::cash::till::list_by_book(uow.tx, one.cashbook)?
                .into_iter()
                .filter(|it| it.kind == CashOrBankKind::CashBox);
            let boxes = boxes.map(|it| {
                (
                    balances.account_and_fund_balance(civic::cash::movement::AccountFundPair { till: it.id, purse }),
                    it.id,
                )
            });
            let till = accounting::sharing::payout::choose_cash_box(boxes).refuse()?;
            let paid = send_batch(uow, &rules, one, &Batch { numbers, till, day, reference: None })?;
            uow.update(&paid, civic::record::AuditVerb::Change)?;
        }
        pile::delete_photo(uow.tx, about, photo.id)?;
        Ok(done)
    });
    match written.await {
        Ok(done) => Ok(done),
        Err(error) => {
            form.add_error("day", refusal_message(ctx, error)?);
            render_review(ctx, target, list, form).await
        }
    }
}

//! The page where the supervision committee confirms receipts against the paper originals, and voids wrong ones
//! (R-L-17).

use super::labels::{ReceiptOrReliefView, build_receipt_view};
use super::{LevyPageHeader, MultiFormState, load_authorised_levy, operations};
use app::cash::levy::{LevyWithMatterAndPlace, load_levy_with_matter_and_place};
use app::list_limits::truncate_to_page;
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::cash::levy::{self as law, LevyRefusal};
use civic::id::{ReceiptId, ReliefId};
use civic::people::standing::Visibility;
use store::RowWithExtraColumn;
use store::cash::levy::receipt;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write, serve_private_photo};

/// Maximum number of receipts on one page.
const RECEIPTS_PER_PAGE: u32 = 20;

#[derive(Template)]
#[template(path = "cash/levy/checks.html")]
struct ReceiptChecksPage {
    layout: PageLayout,
    frame: LevyPageHeader,
    forms: MultiFormState,
    saved: bool,
    searched: bool,
    /// Each receipt with the label of its household.
    rows: Vec<(String, ReceiptOrReliefView)>,
    more: bool,
}

async fn build_checks_page(
    ctx: &RequestContext,
    loaded: &LevyWithMatterAndPlace,
    form: FormState,
) -> Result<Page<ReceiptChecksPage>> {
    let (w, id, typed) = (ctx.locale(), loaded.levy.id, form.value("q").trim().to_owned());
    let searched = !typed.is_empty();
    let mut rows = ctx
        .read_transaction(move |tx| {
            if !searched {
                return Ok(receipt::list_unconfirmed(tx, id, RECEIPTS_PER_PAGE + 1)?);
            }
            Ok(receipt::search_confirmed(
                tx,
                id,
                (law::normalise_receipt_number(&typed).unwrap_or_default().as_str(), typed.as_str()),
                RECEIPTS_PER_PAGE + 1,
            )?)
        })
        .await?;
    let (more, (layout, frame)) =
        (truncate_to_page(&mut rows, RECEIPTS_PER_PAGE), super::build_levy_header(loaded, ctx));
    let rows = rows
        .into_iter()
        .map(|RowWithExtraColumn(one, label)| (label, build_receipt_view(&w, &one, ctx.today)))
        .collect();
    Ok(Page(ReceiptChecksPage {
        layout,
        frame,
        saved: form.has_value("saved", "1"),
        forms: MultiFormState::new(ctx, form),
        searched,
        rows,
        more,
    }))
}

pub(super) async fn show_receipt_checks(
    ctx: RequestContext,
    Path(id): Path<String>,
    asked: FormState,
) -> Result<Response> {
    let form = FormState::default().with_value("q", asked.value("q")).with_value("saved", asked.value("saved"));
    build_checks_page(&ctx, &load_authorised_levy(&ctx, &id).await?.0, form).await?.render_ok()
}

/// Confirms the receipt whose id is in the form field `confirm`, or voids the receipt whose id is in `step`.
pub(super) async fn confirm_or_void_receipt(
    ctx: RequestContext,
    Path(id): Path<String>,
    form: FormState,
) -> Result<Response> {
    let (loaded, role) = load_authorised_levy(&ctx, &id).await?;
    let (id, typed) = (loaded.levy.id, form.clone());
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        let confirmed = ReceiptId::parse(typed.value("confirm"));
        let named =
            confirmed.or_else(|| ReceiptId::parse(typed.value("step"))).map(|id| uow.tx.find(id)).transpose()?;
        let one = named.flatten().filter(|one| one.levy == id).ok_or(LevyRefusal::Settled).refuse()?;
        if confirmed.is_some() {
            app::cash::levy::operations::confirm_receipt(uow, one.id)
        } else {
            operations::void_receipt(uow, &one, typed.value("reason"))
        }?;
        Ok(format!("/levies/{id}/checks?saved=1"))
    })
    .await;
    form.respond_or_redisplay_form(written, "step", &ctx, |form| build_checks_page(&ctx, &loaded, form)).await
}

/// Serves the photo of an official receipt. It is private because it names the payer.
pub(super) async fn show_receipt_photo(
    ctx: RequestContext,
    Path(id): Path<String>,
    asked: FormState,
) -> Result<Response> {
    let id = ReceiptId::parse(&id).ok_or(Error::NotFound)?;
    let (photo, loaded) = ctx
        .read_transaction(move |tx| {
            tx.get(id)
                .map_err(Error::from)
                .and_then(|one| Ok((one.photo, load_levy_with_matter_and_place(tx, one.levy)?)))
        })
        .await?;
    ctx.authorise(&loaded.place_and_ancestor_ids(), Visibility::Draft)?;
    serve_private_photo(&ctx, photo, &asked).await
}

/// Serves the photo of a household's written request.
pub(super) async fn show_relief_photo(
    ctx: RequestContext,
    Path(id): Path<String>,
    asked: FormState,
) -> Result<Response> {
    let id = ReliefId::parse(&id).ok_or(Error::NotFound)?;
    let (photo, loaded) = ctx
        .read_transaction(move |tx| {
            tx.get(id)
                .map_err(Error::from)
                .and_then(|one| Ok((one.photo, load_levy_with_matter_and_place(tx, one.levy)?)))
        })
        .await?;
    ctx.authorise(&loaded.place_and_ancestor_ids(), Visibility::Draft)?;
    serve_private_photo(&ctx, photo, &asked).await
}

//! What an ended project still holds, and the form that notes its return.

use crate::build::contribution::labels::public_giver_label;
use crate::build::project::load_authorised_project;
use app::{Locale, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;

use civic::build::project::Project;
use civic::cash::CashRefusal;
use civic::cash::movement::{REFERENCE_CHARS_MAX, Voucher};
use civic::cash::purse::{FundKind, Purse};
use civic::cash::rest::{RestRefusal, RestShare};
use civic::id::{CashbookId, ProjectId, TillId};
use civic::money::Fen;

use store::cash::rest;
use store::{RowWithExtraColumn, Tx};
use web::parts::project::ProjectData;
use web::{FormState, ListItemLinkView, Page, PageLayout, RequestContext, idempotent_write};

/// The next ones appear when these are returned.
const SHARES_SHOWN_MAX: usize = 200;
const NAMED_GIFTS_MAX: u32 = 10_000;

#[derive(Template)]
#[template(path = "build/final_account/rest.html")]
struct RestPage {
    layout: PageLayout,
    form: FormState,
    project: Project,
    purses: Vec<ListItemLinkView>,
    /// What must first be taken into a book, and that book.
    unbooked: Option<(String, CashbookId)>,
    /// Why nothing can go back yet.
    obstacle: Option<String>,
    shares: Vec<(String, String)>,
    tills: Vec<(String, String)>,
}

/// The receipt's number tells whom to pay, so a giver who wants no name shown gets none here either.
fn list_share_options(tx: &mut Tx<'_>, project: ProjectId, w: &Locale) -> Result<Vec<(String, String)>> {
    let gifts = store::build::contribution::list_by_project(tx, project, NAMED_GIFTS_MAX)?;
    let describe = |share: RestShare| {
        let gift = gifts.iter().find(|one| one.contribution.id.uuid() == share.source);
        let whom = gift.map_or_else(
            || w.enum_label(share.item),
            |one| {
                let receipt = one.contribution.receipt.as_ref().map(|number| w.t1("work-receipt", "number", number));
                w.join_list(&[&public_giver_label(one, w), &receipt.unwrap_or_default()])
            },
        );
        (share.source.to_string(), w.t2("rest-share", "whom", whom, "money", w.format_money(&share.amount)))
    };
    Ok(rest::list_shares(tx, project)?.into_iter().take(SHARES_SHOWN_MAX).map(describe).collect())
}

async fn build_page(ctx: &RequestContext, loaded: ProjectData, form: FormState) -> Result<Page<RestPage>> {
    let reader = ctx.clone();
    ctx.read_transaction(move |tx| {
        let w = reader.locale();
        let project = &loaded.project;
        let mut purses = rest::list_purses(tx, project.id)?;
        purses.retain(|row| row.1 > Fen::default());

        let unbooked = if purses.is_empty() { rest::find_unbooked_rest(tx, project)? } else { None };

        let levy =
            store::cash::levy::list_by_project(tx, project.id)?.into_iter().rfind(|one| one.started_on.is_some());
        let is_advanced =
            civic::cash::bridge::outstanding_bridge_loan(&store::cash::sums::sum_by_project(tx, project.id)?)
                > Fen::default();
        let shares = list_share_options(tx, project.id, &w)?;

        let link = |RowWithExtraColumn(purse, amount): &RowWithExtraColumn<Purse, Fen>| ListItemLinkView {
            href: match purse.earmark.kind() {
                // Money that was entered without a levy has no page of its own.
                FundKind::Levy => levy.as_ref().map_or_else(
                    || format!("/cashbooks/{}/enter?kind=purses", purse.cashbook),
                    |one| format!("/levies/{}/keep", one.id),
                ),
                FundKind::Award if is_advanced => format!("/projects/{}/bridge", project.id),
                FundKind::Award => format!("/projects/{}/award", project.id),
                // No giver gets back more than they gave, so what was transferred in must be transferred out.
                FundKind::Gifts if shares.is_empty() => format!("/cashbooks/{}/enter?kind=purses", purse.cashbook),
                _ => format!("/cashbooks/{}", purse.cashbook),
            },
            name: match purse.earmark.kind() {
                FundKind::Award if is_advanced => w.t("bridge-title"),
                kind => w.enum_label(kind),
            },
            text: w.format_money(amount),
        };
        let links = purses.iter().map(link).collect();
        let tills = purses.first().map(|row| store::cash::till::list_by_book(tx, row.0.cashbook)).transpose()?;
        let open_tills = tills.iter().flatten().filter(|one| one.is_open());

        Ok(Page(RestPage {
            layout: PageLayout::for_place(&reader, &loaded.ancestors),
            form: form.clone(),
            project: project.clone(),
            purses: links,
            unbooked: unbooked.map(|rest| (w.t1("rest-unbooked", "money", w.format_money(&rest.amount)), rest.book)),
            obstacle: rest::check_account_stands(tx, project.id)?
                .err()
                .map(|why| w.refusal_message(&why, &reader.today)),
            shares,
            tills: open_tills
                .map(|one| (one.id.to_string(), app::cash::names::account_display_name(&w, one)))
                .collect(),
        }))
    })
    .await
}

pub(super) async fn show_rest(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (loaded, _) = load_authorised_project(&ctx, &id).await?;
    build_page(&ctx, loaded, FormState::empty(&ctx.app).with_value("day", ctx.today.to_string())).await?.render_ok()
}

pub(super) async fn return_rest(ctx: RequestContext, Path(id): Path<String>, mut form: FormState) -> Result<Response> {
    let (loaded, role) = load_authorised_project(&ctx, &id).await?;
    let day = form.parse_day("day", &ctx.locale());
    let reference = form.parse_single_line_text("reference", REFERENCE_CHARS_MAX, &ctx.locale());

    if let Some((day, reference)) = day.zip(reference) {
        let project = loaded.project.clone();
        let typed = form.clone();
        let written = idempotent_write(&ctx, role, &form, move |uow| {
            rest::check_account_stands(uow.tx, project.id)?.refuse()?;
            let till = TillId::parse(typed.value("till")).ok_or(CashRefusal::Choose { field: "till" }).refuse()?;

            let mut shares = rest::list_shares(uow.tx, project.id)?;
            shares.retain(|one| typed.has_value("share", &one.source.to_string()));
            let cashbook = uow.get(shares.first().ok_or(RestRefusal::NoneChosen).refuse()?.purse)?.cashbook;

            let lines = shares.iter().map(|one| one.draft_return(till, &reference)).collect();
            store::cash::book_voucher(uow, &Voucher { cashbook, day, lines, hold: None })?.refuse()?;
            Ok(format!("/projects/{}/rest", project.id))
        })
        .await;
        if let Some(done) = form.catch_refusal_as_field_error(written, "till", &ctx)? {
            return Ok(done);
        }
    }
    build_page(&ctx, loaded, form).await?.render_unprocessable()
}

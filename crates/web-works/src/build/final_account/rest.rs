//! What an ended project still holds, and the form that writes the bill for its return.

use crate::build::project::load_authorised_project;
use app::cash::names::name_refund_payee;
use app::{Lang, Locale, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;

use civic::build::project::Project;
use civic::cash::bill::{Bill, BillSubjectKind, RefundLine};
use civic::cash::movement::CashCategory;
use civic::cash::purse::{FundKind, Purse};
use civic::cash::rest::{RestRefusal, RestShare};
use civic::id::{CashbookId, ProjectId};
use civic::money::Fen;

use store::cash::bill::{self, RefundDraft};
use store::cash::rest;
use store::{RowWithExtraColumn, Tx};
use web::parts::bill::{announce_new_bill, build_bill_items};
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
    shares: Vec<(String, String)>,
    unpaid: Vec<ListItemLinkView>,
}

/// Leaves out the kinds of money whose bill is `unpaid`.
fn list_share_options(
    tx: &mut Tx<'_>,
    project: ProjectId,
    unpaid: &[Bill],
    w: &Locale,
) -> Result<Vec<(String, String)>> {
    let gifts = store::build::contribution::list_by_project(tx, project, NAMED_GIFTS_MAX)?;
    let describe = |share: RestShare| {
        let whom = name_refund_payee(&gifts, share.source, share.item, w);
        (share.source.to_string(), w.t2("rest-share", "whom", whom, "money", w.format_money(&share.amount)))
    };

    let shares = rest::list_shares(tx, project)?.into_iter();
    let unbilled = shares.filter(|share| unpaid.iter().all(|bill| bill.says.item != share.item));
    Ok(unbilled.take(SHARES_SHOWN_MAX).map(describe).collect())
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
        let unpaid = bill::list_unpaid_refunds(tx, project.id.uuid())?;
        let shares = list_share_options(tx, project.id, &unpaid, &w)?;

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
                FundKind::Gifts if shares.is_empty() && unpaid.is_empty() => {
                    format!("/cashbooks/{}/enter?kind=purses", purse.cashbook)
                }
                _ => format!("/cashbooks/{}", purse.cashbook),
            },
            name: match purse.earmark.kind() {
                FundKind::Award if is_advanced => w.t("bridge-title"),
                kind => w.enum_label(kind),
            },
            text: w.format_money(amount),
        };
        let links = purses.iter().map(link).collect();

        Ok(Page(RestPage {
            layout: PageLayout::for_place(&reader, &loaded.ancestors)
                .barring("return", &rest::check_account_stands(tx, project.id)?.err()),
            form: form.clone(),
            project: project.clone(),
            purses: links,
            unbooked: unbooked.map(|rest| (w.t1("rest-unbooked", "money", w.format_money(&rest.amount)), rest.book)),
            shares,
            unpaid: build_bill_items(&reader, &loaded.place_path(), &unpaid),
        }))
    })
    .await
}

pub(super) async fn show_rest(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (loaded, _) = load_authorised_project(&ctx, &id).await?;
    build_page(&ctx, loaded, FormState::empty(&ctx.app)).await?.render_ok()
}

/// Writes one bill for the gifts and one for a subsidy.
pub(super) async fn return_rest(ctx: RequestContext, Path(id): Path<String>, mut form: FormState) -> Result<Response> {
    let (loaded, role) = load_authorised_project(&ctx, &id).await?;
    let project = loaded.project.clone();
    let rules = ctx.app.rules(ctx.county.id).await?;
    let app = ctx.app.clone();

    let typed = form.clone();
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        rest::check_account_stands(uow.tx, project.id)?.refuse()?;
        let mut shares = rest::list_shares(uow.tx, project.id)?;
        shares.retain(|share| typed.has_value("share", &share.source.to_string()));

        let mut next = None;
        for same_purse in shares.chunk_by(|share, other| share.purse == other.purse) {
            let Some(draft) = draft_refund(&project, same_purse, &app.locale(Lang::Zh)) else { continue };
            let refund = bill::insert_refund_bill(uow, &rules, draft)??;
            next = Some(announce_new_bill(uow, &app, &refund)?);
        }
        next.ok_or(RestRefusal::NoneChosen).refuse()
    })
    .await;

    match form.catch_refusal_as_field_error(written, "share", &ctx)? {
        Some(done) => Ok(done),
        None => build_page(&ctx, loaded, form).await?.render_unprocessable(),
    }
}

fn draft_refund(project: &Project, shares: &[RestShare], zh: &Locale) -> Option<RefundDraft> {
    let first = shares.first()?;
    let is_gift = first.item == CashCategory::Gift;

    Some(RefundDraft {
        subject: (BillSubjectKind::Refund, project.id.uuid()),
        matter: project.matter,
        purse: first.purse,
        item: first.item,
        resolution: None,
        purpose: zh.t(if is_gift { "bill-refund-gifts" } else { "bill-refund-subsidy" }),
        payee: zh.t(if is_gift { "bill-refund-givers" } else { "bill-refund-office" }),
        lines: shares.iter().map(|share| RefundLine { source: share.source, amount: share.amount }).collect(),
    })
}

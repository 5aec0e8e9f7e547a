//! Bundles of bills for the township's accounting agency: choosing paid bills, and printing a bundle with all its
//! attachments.

use super::detail::{BillAttachmentView, BillDetail, BillDetailRow, BillSignatureView, FundsAndAccounts};
use super::labels;
use app::cash::bill::bill_list_url;
use app::cash::load::CashbookWithPlace;
use app::list_limits::truncate_to_page;
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::cash::CashRefusal;
use civic::cash::bill::{BILLS_PER_BUNDLE_MAX, Bill, BillState};
use civic::id::{BillId, CashbookId};
use civic::money::Fen;
use civic::people::standing::Action;
use civic::record::AuditVerb;
use std::collections::BTreeSet;
use store::cash::bill;
use web::parts::bill::notify_staff_of_next_step;
use web::parts::cashbook::load_authorised_cashbook;
use web::{FormState, ListItemLinkView, Page, PageLayout, RequestContext, idempotent_write};

/// The maximum number of paid bills considered for one bundle.
const BILLS_PER_HANDOVER_BATCH_MAX: u32 = 200;
/// The number of newest bundles that are listed. Older bundles are linked from their bills.
const LISTED_HANDOVER_BATCHES_MAX: u32 = 36;

/// URL of the page on which a book's bundles are created and listed.
pub(super) fn handover_batches_url(book: CashbookId) -> String {
    format!("{}/bundles", app::cash::names::cashbook_href(book))
}

/// URL of a printable bundle.
pub(super) fn handover_batch_url(book: CashbookId, number: i64) -> String {
    format!("{}/{number}", handover_batches_url(book))
}

#[derive(Template)]
#[template(path = "cash/bill/bundles.html")]
struct HandoverBatchListPage {
    layout: PageLayout,
    form: FormState,
    back: (String, String),
    action: String,
    hands: bool,
    /// Id, title and details of each bill that is ready for the agency.
    ready: Vec<(String, String, String)>,
    /// The notice that more bills are ready than fit into one bundle.
    more: Option<String>,
    /// Id, title and details of each handed bill that the user can take in.
    handed: Vec<(String, String, String)>,
    take_action: String,
    unchecked: Vec<ListItemLinkView>,
    bundles: Vec<ListItemLinkView>,
    older: bool,
}

/// Builds the bundles page. If no form was submitted, every ready bill is preselected.
async fn build_handover_batches_page(
    ctx: &RequestContext,
    loaded: &CashbookWithPlace,
    form: Option<FormState>,
) -> Result<Page<HandoverBatchListPage>> {
    let (w, book, path) = (ctx.locale(), loaded.book.id, loaded.place_and_ancestor_ids());
    let takes_in = ctx.is_allowed(Action::TakeBill, &path);
    let (handed, paid, mut bundles) = ctx
        .read_transaction(move |tx| {
            Ok((
                if takes_in {
                    bill::list_by_state(tx, book, BillState::Handed, BILLS_PER_HANDOVER_BATCH_MAX)?
                } else {
                    Vec::new()
                },
                bill::list_by_state(tx, book, BillState::Paid, BILLS_PER_HANDOVER_BATCH_MAX)?,
                bill::list_handover_batches(tx, book, LISTED_HANDOVER_BATCHES_MAX + 1)?,
            ))
        })
        .await?;
    let (mut ready, unchecked): (Vec<Bill>, Vec<Bill>) = paid.into_iter().partition(|one| one.checker.is_some());
    let more = (ready.len() > BILLS_PER_BUNDLE_MAX).then(|| w.t1("bundle-more", "max", BILLS_PER_BUNDLE_MAX));
    ready.truncate(BILLS_PER_BUNDLE_MAX);
    let all_ticked = || {
        let fields = ready.iter().map(|bill| ("bill", bill)).chain(handed.iter().map(|bill| ("handed", bill)));
        fields.fold(FormState::empty(&ctx.app), |form, (field, bill)| form.with_value(field, bill.id.to_string()))
    };
    let older = truncate_to_page(&mut bundles, LISTED_HANDOVER_BATCHES_MAX);
    let listed = |one: &bill::HandoverBatchSummary| ListItemLinkView {
        href: handover_batch_url(book, one.number),
        name: w.t1("bundle-number", "n", one.number),
        text: w.t3("bundle-line", "n", one.bills, "sum", w.format_money(&one.paid), "taken", one.taken),
    };
    let row = |one: &Bill| {
        (
            one.id.to_string(),
            web::parts::bill::format_title(&w, one),
            w.join_list(&[&w.t1("bill-number", "n", one.number), &one.says.payee]),
        )
    };
    Ok(Page(HandoverBatchListPage {
        layout: PageLayout::for_place(ctx, &loaded.ancestors),
        form: form.unwrap_or_else(all_ticked),
        back: (bill_list_url(book), loaded.name(&w)),
        action: handover_batches_url(book),
        hands: ctx.is_allowed(Action::KeepCash, &path),
        ready: ready.iter().map(row).collect(),
        more,
        handed: handed.iter().map(row).collect(),
        take_action: format!("{}/take", app::cash::names::cashbook_href(book)),
        unchecked: web::parts::bill::build_bill_items(ctx, &path, &unchecked),
        bundles: bundles.iter().map(listed).collect(),
        older,
    }))
}

pub(super) async fn list_bundles(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (loaded, _) = load_authorised_cashbook(&ctx, &id).await?;
    build_handover_batches_page(&ctx, &loaded, None).await?.render_ok()
}

pub(super) async fn create_handover_batch(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let (loaded, role) = load_authorised_cashbook(&ctx, &id).await?;
    let mut ids: Vec<BillId> = form.all_values("bill").filter_map(BillId::parse).collect();
    ids.sort_unstable();
    ids.dedup();
    if let Some(first) = ids.first().copied().filter(|_| ids.len() <= BILLS_PER_BUNDLE_MAX) {
        let (app, book) = (ctx.app.clone(), loaded.book.id);
        let written = idempotent_write(&ctx, role, &form, move |uow| {
            let number = bill::hand_bills_to_accounting_agency(uow, book, &ids)??;
            let handed = uow.get(first)?;
            notify_staff_of_next_step(uow, &app, &handed)?;
            Ok(handover_batch_url(book, number))
        })
        .await;
        if let Some(done) = form.catch_refusal_as_field_error(written, "bill", &ctx)? {
            return Ok(done);
        }
    } else {
        form.add_error("bill", ctx.locale().t1("bundle-choose", "max", BILLS_PER_BUNDLE_MAX));
    }
    build_handover_batches_page(&ctx, &loaded, Some(form)).await?.render_unprocessable()
}

/// Books the ticked bills under one voucher number.
pub(super) async fn take_in_bills(ctx: RequestContext, Path(id): Path<String>, form: FormState) -> Result<Response> {
    let (loaded, role) = load_authorised_cashbook(&ctx, &id).await?;
    let book = loaded.book.id;
    let ids: BTreeSet<BillId> = form.all_values("handed").filter_map(BillId::parse).collect();
    let voucher = form.value("voucher").to_owned();

    let written = idempotent_write(&ctx, role, &form, move |uow| {
        if ids.is_empty() {
            return Err(Error::refused(&CashRefusal::Choose { field: "handed" }));
        }

        for id in &ids {
            let handed = Some(uow.get(*id)?).filter(|bill| bill.cashbook == book).ok_or(Error::NotFound)?;
            uow.update(&handed.record_agency_booking(&voucher, uow.today).refuse()?, AuditVerb::Confirm)?;
        }
        Ok(handover_batches_url(book))
    })
    .await;
    form.respond_or_redisplay_form(written, "handed", &ctx, |form| {
        build_handover_batches_page(&ctx, &loaded, Some(form))
    })
    .await
}

/// One bill in the printed bundle.
struct PrintedBillView {
    href: String,
    number: i64,
    purpose: String,
    payee: String,
    paid_on: String,
    paid: String,
    voucher: String,
    title: String,
    facts: Vec<BillDetailRow>,
    remarks: Vec<String>,
    signatures: Vec<BillSignatureView>,
    papers: Vec<BillAttachmentView>,
}

#[derive(Template)]
#[template(path = "cash/bill/bundle.html")]
struct HandoverBatchPrintPage {
    layout: PageLayout,
    back: String,
    organ: String,
    title: String,
    summary: String,
    total: String,
    leaves: Vec<PrintedBillView>,
    signs: Vec<String>,
}

/// Prints a bundle: a cover page listing the bills, then each bill on its own page, followed by its photos.
pub(super) async fn print_handover_batch(
    ctx: RequestContext,
    Path((id, n)): Path<(String, String)>,
) -> Result<Response> {
    let (loaded, _) = load_authorised_cashbook(&ctx, &id).await?;
    let (w, today, number) = (ctx.locale(), ctx.today, n.parse::<i64>().map_err(|_| Error::NotFound)?);
    let (rules, own) = (ctx.app.rules(ctx.county.id).await?, loaded.clone());
    let (details, names) = ctx
        .read_transaction(move |tx| {
            let bills = bill::list_by_handover_batch(tx, own.book.id, number)?;
            let details = bills
                .iter()
                .map(|one| BillDetail::load_by_id(tx, &rules, one.id, today))
                .collect::<Result<Vec<_>>>()?;
            Ok((details, FundsAndAccounts::load_for_book(tx, &own)?))
        })
        .await?;
    if details.is_empty() {
        return Err(Error::NotFound);
    }
    let leaf = |detail: &BillDetail| {
        let one = &detail.bill;
        let history = one.notes.iter().filter(|note| note.body.is_none());
        let history = history.map(|note| {
            w.join_list(&[&labels::format_note_heading(&w, note, today), note.words.as_deref().unwrap_or_default()])
        });
        PrintedBillView {
            href: app::cash::bill::bill_url(one.id),
            number: one.number,
            purpose: one.says.purpose.clone(),
            payee: one.says.payee.clone(),
            paid_on: one.paid.as_ref().map(|paid| paid.on.to_string()).unwrap_or_default(),
            paid: one.paid.as_ref().map(|paid| paid.amount.to_string()).unwrap_or_default(),
            voucher: match one.state {
                BillState::Handed | BillState::Taken => one.voucher.clone().unwrap_or_default(),
                state => w.enum_label(state),
            },
            title: w.join_list(&[&w.t1("bill-number", "n", one.number), &web::parts::bill::format_title(&w, one)]),
            facts: detail.detail_rows(&w, &names, true),
            remarks: detail
                .warnings(&w, true, today)
                .into_iter()
                .chain(detail.describe_required_review(&w, true))
                .chain(history)
                .collect(),
            signatures: detail.signature_views(&w, |day| w.format_full_day(day), None),
            papers: detail.attachment_views(&w),
        }
    };
    let total =
        Fen::new(details.iter().filter_map(|one| one.bill.paid.as_ref()).map(|paid| paid.amount.as_i64()).sum());
    let papers: usize = details.iter().map(|one| one.bill.papers.len()).sum();
    Page(HandoverBatchPrintPage {
        layout: PageLayout::for_place(&ctx, &loaded.ancestors).with_print_style("sheet rows"),
        back: handover_batches_url(loaded.book.id),
        organ: loaded.name(&w),
        title: w.t1("bundle-number", "n", number),
        summary: w.t3("bundle-summary", "n", details.len(), "papers", papers, "sum", w.format_money(&total)),
        total: total.to_string(),
        leaves: details.iter().map(leaf).collect(),
        signs: vec![w.t("bundle-sign-reporter"), w.t("bundle-sign-agency"), w.t("bundle-sign-day")],
    })
    .render_ok()
}

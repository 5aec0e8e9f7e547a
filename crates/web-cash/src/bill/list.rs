//! Lists the bills of a cash book, or those of one project, job or work order.

use super::bundle;
use super::write::parse_bill_target;
use app::Result;
use app::cash::bill::filtered_bill_list_url;
use app::cash::names::cashbook_href;
use app::list_limits::truncate_to_page;
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::people::standing::Action;
use store::cash::bill::{self, BillChargeTarget};
use web::parts::bill::{build_bill_items, new_bill_url};
use web::parts::cashbook::load_authorised_cashbook;
use web::{FormState, ListItemLinkView, Page, PageLayout, RequestContext};

const BILLS_PER_PAGE: u32 = 30;

#[derive(Template)]
#[template(path = "cash/bill/list.html")]
struct BillListPage {
    layout: PageLayout,
    book: (String, String),
    /// The title of the project or job, if the list is filtered by one.
    about: Option<String>,
    lines: Vec<ListItemLinkView>,
    new: Option<String>,
    bundles: Option<String>,
    first: Option<String>,
    next: Option<String>,
    form: FormState,
    queue: Vec<super::queue::QueuedBillView>,
}

pub(super) async fn list_bills(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    let (loaded, _) = load_authorised_cashbook(&ctx, &id).await?;
    let (w, path, book, about) =
        (ctx.locale(), loaded.place_and_ancestor_ids(), loaded.book.id, parse_bill_target(&asked)?);
    let (staff, before) = (ctx.is_allowed(Action::ReadBill, &path), asked.value("before").parse::<i64>().ok());
    let (title, mut bills) = ctx
        .read_transaction(move |tx| {
            let mut all = match about {
                BillChargeTarget::Book => {
                    return Ok((None, bill::list_latest(tx, book, staff, before, BILLS_PER_PAGE + 1)?));
                }
                BillChargeTarget::Project(id) => bill::list_by_project(tx, id)?,
                BillChargeTarget::Subject(_, id) => bill::list_by_job_or_work_order(tx, id)?,
            };
            all.retain(|one| (staff || one.is_public()) && before.is_none_or(|before| one.number < before));
            all.reverse();
            Ok((bill::load_bill_form_choices(tx, book, about)?.title, all))
        })
        .await?;
    let more = truncate_to_page(&mut bills, BILLS_PER_PAGE);
    let here = filtered_bill_list_url(book, about);
    let joint = if about == BillChargeTarget::Book { '?' } else { '&' };
    Page(BillListPage {
        layout: PageLayout::for_place(&ctx, &loaded.ancestors).with_money_entries(Some(loaded.book.id)).await?,
        book: (cashbook_href(book), loaded.name(&w)),
        form: FormState::empty(&ctx.app),
        queue: if title.is_none() && before.is_none() {
            super::queue::list_signable_bills(&ctx, &loaded).await?
        } else {
            Vec::new()
        },
        about: title.map(|title| w.format_title(&title)),
        lines: build_bill_items(&ctx, &path, &bills),
        new: (ctx.is_allowed(Action::WriteBill, &path) && loaded.book.check_takes_typed_bills(ctx.today).is_ok())
            .then(|| new_bill_url(book, about)),
        bundles: staff.then(|| bundle::handover_batches_url(book)),
        next: bills.last().filter(|_| more).map(|last| format!("{here}{joint}before={}", last.number)),
        first: before.map(|_| here),
    })
    .render_ok()
}

//! Lists the bills of a cash book, or those of one project, job or work order.

use super::bundle;
use super::queue::{QueuedBillView, list_signable_bills};
use super::write::parse_bill_target;
use app::Locale;
use app::Result;
use app::cash::bill::{bill_filter_query_string, bill_list_url, bill_url};
use app::cash::names::cashbook_href;
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::cash::bill::{Bill, BillState};
use civic::id::CashbookId;
use civic::people::standing::Action;
use civic::token::StrEnum;
use store::Tx;
use store::cash::bill::{self, BillChargeTarget};
use web::parts::bill::{choose_tag_kind, find_shown_amount, new_bill_url, payee_label, state_label};
use web::parts::cashbook::load_authorised_cashbook;
use web::pattern::{Address, Cell, Column, FoundRows, Head, Link, List, ListQuery, ListWords, Views};
use web::{FormState, PageLayout, RequestContext};

const WORDS: ListWords = ListWords { search_hint: "finder-by-purpose-or-payee", empty: "bill-none" };
/// Only staff see bills before their approval, so only they get views.
const STAFF_VIEWS: [Option<BillState>; 4] =
    [None, Some(BillState::Signing), Some(BillState::Approved), Some(BillState::Paid)];

#[derive(Template)]
#[template(path = "cash/bill/queue.html")]
struct SigningQueue<'a> {
    layout: &'a PageLayout,
    form: FormState,
    queue: Vec<QueuedBillView>,
}

#[derive(Clone, Copy)]
struct BillFilter {
    book: CashbookId,
    about: BillChargeTarget,
    is_staff: bool,
    state: Option<BillState>,
    before: Option<i64>,
}

impl BillFilter {
    fn list_views(self) -> &'static [Option<BillState>] {
        if self.is_staff && self.about == BillChargeTarget::Book { &STAFF_VIEWS } else { &[] }
    }

    fn load_bills(self, tx: &mut Tx<'_>, query: &ListQuery, w: &Locale) -> Result<FoundRows<Bill>> {
        let searched = |bill: &Bill| {
            format!(
                "{} {} {}",
                w.t1("bill-number", "n", bill.number),
                bill.says.purpose,
                payee_label(w, bill, self.is_staff)
            )
        };
        let mut bills = match self.about {
            BillChargeTarget::Project(id) => bill::list_by_project(tx, id)?,
            BillChargeTarget::Subject(_, id) => bill::list_by_job_or_work_order(tx, id)?,
            BillChargeTarget::Book => {
                let views = Views { all: self.list_views(), open: self.state };
                return query.load(tx, views, self.before, &searched, |tx, state, before, rows_max| {
                    bill::list_latest(tx, self.book, self.is_staff, state, before, rows_max)
                });
            }
        };

        bills.retain(|bill| {
            (self.is_staff || bill.is_public()) && self.before.is_none_or(|before| bill.number < before)
        });
        bills.reverse();
        Ok(query.select(bills, &searched))
    }
}

pub(super) async fn list_bills(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    let (loaded, _) = load_authorised_cashbook(&ctx, &id).await?;
    let path = loaded.place_and_ancestor_ids();
    let book = loaded.book.id;
    let about = parse_bill_target(&asked)?;
    let is_staff = ctx.is_allowed(Action::ReadBill, &path);
    let state = BillState::parse(asked.value("state"));
    let filter = BillFilter { book, about, is_staff, state, before: asked.value("before").parse().ok() };

    let query = ListQuery::parse(&asked).without_export();
    let reader = ctx.locale();
    let (found, subject) = ctx
        .read_transaction(move |tx| {
            let is_whole_book = about == BillChargeTarget::Book;
            let subject = if is_whole_book { None } else { bill::load_bill_form_choices(tx, book, about)?.title };
            Ok((filter.load_bills(tx, &query, &reader)?, subject))
        })
        .await?;

    let w = ctx.locale();
    let may_write = ctx.is_allowed(Action::WriteBill, &path) && loaded.book.check_takes_typed_bills(ctx.today).is_ok();
    let mut head = Head::new(w.t("bill-list"));
    head.crumbs = vec![Link::new(cashbook_href(book), loaded.name(&w))];
    head.lead = subject.as_ref().map(|title| w.format_title(title));
    head.facts.extend((may_write && subject.is_none()).then(|| w.t("bill-new-project")));
    head.action = may_write.then(|| Link::new(new_bill_url(book, about), w.t("bill-new")));
    head.button = is_staff.then(|| Link::new(bundle::handover_batches_url(book), w.t("bundle-title")));

    let here = Address::parse(&format!("{}{}", bill_list_url(book), bill_filter_query_string(about)));
    let mut list = List::new(&ctx, head, &here.with_token("state", state), WORDS, found);
    list.set_token_views("state", filter.list_views());
    list.page.rename_view(BillState::Paid.as_str(), "bill-view-paid");
    list.set_cursor(|here, last| here.with("before", last.number));

    let layout = PageLayout::for_place(&ctx, &loaded.ancestors).with_money_entries(Some(book)).await?;
    if subject.is_none() && filter.before.is_none() {
        let queue = list_signable_bills(&ctx, &loaded).await?;
        list.page.html_above = SigningQueue { layout: &layout, form: FormState::empty(&ctx.app), queue }.render()?;
    }

    list.add_column(Column::title("bill-purpose"), |bill| Cell::new(&bill.says.purpose).linked(bill_url(bill.id)));
    list.add_column(Column::SUBTITLE, |bill| w.t1("bill-number", "n", bill.number));
    list.add_column(Column::SUBTITLE, |bill| bill.is_paid_before_approval().then(|| w.t("bill-approved-late")));
    list.add_column(Column::fact("column-day"), |bill| bill.says.dated);
    list.add_column(Column::fact("column-payee"), |bill| payee_label(&w, bill, is_staff));
    list.add_column(Column::figure("column-amount"), find_shown_amount);
    list.add_column(Column::state("column-state"), |bill| {
        Cell::new(state_label(&w, bill)).tagged(choose_tag_kind(bill))
    });
    list.respond(layout).await
}

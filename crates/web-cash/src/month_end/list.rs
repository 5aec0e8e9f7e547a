//! The public list of a cash book's months, showing which are closed and which have been checked.

use super::{describe_state, month_end_href};
use accounting::month_end::{MonthEnd, MonthEndState};
use app::Result;
use app::cash::month_end::monthly_statement_url;
use app::cash::names::month_name;
use app::list_limits::truncate_to_page;
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::cash::Month;
use store::cash::month_end;
use web::parts::cashbook::load_authorised_cashbook;
use web::{FormState, ListItemLinkView, Page, PageLayout, RequestContext};

/// Maximum number of months on one page.
const MONTHS_PER_PAGE: u32 = 24;

#[derive(Template)]
#[template(path = "cash/month_end/list.html")]
struct MonthListPage {
    layout: PageLayout,
    name: String,
    book: String,
    months: Vec<ListItemLinkView>,
    first: Option<String>,
    next: Option<String>,
}

/// Lists a cash book's months, newest first.
pub(super) async fn list_months(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    let (loaded, _) = load_authorised_cashbook(&ctx, &id).await?;
    let (w, id, before) = (ctx.locale(), loaded.book.id, Month::parse(asked.value("before")));
    let mut all =
        ctx.read_transaction(move |tx| Ok(month_end::list_by_book(tx, id, before, MONTHS_PER_PAGE + 1)?)).await?;
    let (more, book, private) = (
        truncate_to_page(&mut all, MONTHS_PER_PAGE),
        app::cash::names::cashbook_href(id),
        crate::load::can_read_payment_documents(&loaded, &ctx),
    );
    let item = |end: &MonthEnd| {
        let left = end
            .closing
            .map(|it| w.t1("month-left-is", "money", w.format_money(&it.totals.closing)))
            .unwrap_or_default();
        let href = match end.state {
            MonthEndState::Checked => monthly_statement_url(end.id),
            _ if private => month_end_href(end.id),
            _ => format!("{book}/journal?month={}", end.month),
        };
        ListItemLinkView {
            href,
            name: month_name(&w, end.month),
            text: w.join_list(&[
                &describe_state(end, &w, ctx.today),
                &left,
                &app::cash::month_end::describe_review(end, &w).unwrap_or_default(),
            ]),
        }
    };
    let months = all.iter().map(item).collect();
    let next = all.last().filter(|_| more).map(|last| format!("{book}/months?before={}", last.month));
    let first = before.map(|_| format!("{book}/months"));
    Page(MonthListPage {
        layout: PageLayout::for_place(&ctx, &loaded.ancestors).with_money_entries(Some(loaded.book.id)).await?,
        name: loaded.name(&w),
        book,
        months,
        first,
        next,
    })
    .render_ok()
}

//! Lists the cash books of a place. For a village with one book, redirects to that book.

use app::Result;
use app::cash::names::cashbook_href;
use app::list_limits::truncate_to_page;
use askama::Template;
use axum::response::Response;
use civic::id::PlaceId;
use civic::people::place::find_village;
use civic::people::place::shorten_place_name;
use civic::people::standing::{Action, Visibility};
use store::RowWithExtraColumn;
use store::cash::cashbook;
use web::parts::place::read_at_requested_place;
use web::{FormState, ListItemLinkView, Page, PageLayout, RequestContext, redirect_see_other};

const LISTED_BOOKS_MAX: u32 = 300;

#[derive(Template)]
#[template(path = "cash/cashbook/list.html")]
struct CashbookListPage {
    layout: PageLayout,
    lines: Vec<ListItemLinkView>,
    more: bool,
    /// URL of the form that opens a book.
    open: Option<String>,
    sets_signing: bool,
}

pub(super) async fn list_cashbooks(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let (ancestors, mut rows) = read_at_requested_place(&ctx, &asked, |tx, own, ancestors| {
        Ok(cashbook::list_within_place(tx, find_village(ancestors).unwrap_or(own).id, None, LISTED_BOOKS_MAX + 1)?)
    })
    .await?;
    let village = find_village(&ancestors);
    // A merged village keeps the books of several.
    let sole = village.filter(|own| rows.iter().all(|row| row.0.village == own.id));
    if let (Some(_), Some(RowWithExtraColumn(book, _))) = (sole, rows.iter().min_by_key(|row| row.0.body)) {
        return Ok(redirect_see_other(&cashbook_href(book.id)));
    }
    let (w, more) = (ctx.locale(), truncate_to_page(&mut rows, LISTED_BOOKS_MAX));
    let path: Vec<PlaceId> = ancestors.iter().map(|place| place.id).collect();
    // In public, a list of villages with their gaps would be read as a ranking.
    let statuses = match path.first().copied().filter(|_| ctx.is_allowed(Action::ReadCash, &path)) {
        Some(own) => {
            ctx.read_transaction(move |tx| {
                Ok(store::cash::month_end::status::list_within_place(tx, own, LISTED_BOOKS_MAX)?)
            })
            .await?
        }
        None => Vec::new(),
    };
    let item = |RowWithExtraColumn(book, village): RowWithExtraColumn<civic::cash::cashbook::Cashbook, String>| {
        ListItemLinkView {
            href: cashbook_href(book.id),
            name: w.t2("cash-book-name", "village", shorten_place_name(&village), "body", w.enum_label(book.body)),
            text: statuses.iter().find(|one| one.book == book.id).map_or_else(
                || w.t1("cash-since", "day", w.format_day(&book.opened_on, &ctx.today)),
                |one| {
                    w.join_list(&[
                        &super::oversight::describe_status(&book, one, &w, ctx.today),
                        &w.t1("cash-in-boxes", "money", w.format_money(&one.cash)),
                    ])
                },
            ),
        }
    };
    let open =
        village.filter(|_| ctx.is_allowed(Action::KeepCash, &path)).map(|own| format!("/p/{}/cashbook", own.code));
    Page(CashbookListPage {
        lines: rows.into_iter().map(item).collect(),
        more,
        open,
        sets_signing: ctx.is_allowed(Action::ActivateRules, &path),
        layout: PageLayout::for_place(&ctx, &ancestors).with_money_entries(None).await?,
    })
    .render_ok()
}

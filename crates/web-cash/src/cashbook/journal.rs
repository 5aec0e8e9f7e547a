//! The journal page: a cash book's transactions, latest first, optionally filtered by month, project, fund or facility.

use super::lines::{LabelledAmounts, MovementDisplayData, MovementRowView, label_amounts};
use super::page::parse_month_param;
use app::cash::cashbook::project::load_project_finances;
use app::cash::names::{cashbook_href, fund_display_name, month_name};
use app::list_limits::truncate_to_page;
use app::{Error, Locale, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::cash::cashbook::Cashbook;
use civic::cash::movement::{CategoryGroup, Movement};
use civic::id::Id;
use civic::time::Day;
use store::Tx;
use store::cash::movement::{self, MovementFilter};
use store::cash::{balance, cashbook, purse, sums};
use web::parts::cashbook::load_authorised_cashbook;
use web::{FormState, Page, PageLayout, RequestContext};

const JOURNAL_ROWS_PER_PAGE: u32 = 50;

fn parse_optional_id<T>(asked: &FormState, name: &str) -> Result<Option<Id<T>>> {
    Some(asked.value(name))
        .filter(|text| !text.is_empty())
        .map(|text| Id::parse(text).ok_or(Error::NotFound))
        .transpose()
}

/// Parses the filter from the query, and returns it with its query string.
fn parse_movement_filter(asked: &FormState, book: &Cashbook, today: Day) -> Result<(MovementFilter, String)> {
    Ok(
        match (
            parse_month_param(asked, book, today)?,
            parse_optional_id(asked, "project")?,
            parse_optional_id(asked, "purse")?,
            parse_optional_id(asked, "facility")?,
        ) {
            (Some(month), ..) => (MovementFilter::Month(month), format!("month={month}")),
            (_, Some(id), ..) => (MovementFilter::Project(id), format!("project={id}")),
            (_, _, Some(id), _) => (MovementFilter::Purse(id), format!("purse={id}")),
            (.., Some(id)) => (MovementFilter::Facility(id), format!("facility={id}")),
            _ => (MovementFilter::Book, String::new()),
        },
    )
}

/// Loads the heading of a filtered journal: its title, the URL of the project, fund or facility, and the totals.
/// Returns 404 if that belongs to another book.
fn load_filter_title_and_totals(
    tx: &mut Tx<'_>,
    w: &Locale,
    book: &Cashbook,
    scope: MovementFilter,
) -> Result<(String, Option<String>, LabelledAmounts)> {
    let labels = |left: &str| [w.t("cash-side-income"), w.t("cash-side-spending"), w.t(left)];
    Ok(match scope {
        MovementFilter::Book => (String::new(), None, Vec::new()),
        MovementFilter::Month(month) => {
            let (sums, left) = (
                sums::sum_by_months(tx, book.id, month, month)?,
                balance::load_at_month_end(tx, book.id, month)?.total(),
            );
            let all = label_amounts(
                labels("cash-left"),
                [
                    sums.category_group_total(CategoryGroup::Income),
                    sums.category_group_total(CategoryGroup::Spending),
                    left,
                ],
            );
            (month_name(w, month), Some(format!("{}?month={month}", cashbook_href(book.id))), all)
        }
        MovementFilter::Project(id) => {
            let project = Some(tx.get(id)?).filter(|one| one.is_public()).ok_or(Error::NotFound)?;
            let money =
                load_project_finances(tx, &project)?.filter(|money| money.book == book.id).ok_or(Error::NotFound)?;
            let all = label_amounts(labels("cash-left-now"), [money.total_available(), money.spent, money.left]);
            (w.format_title(&project), Some(format!("/projects/{id}")), all)
        }
        MovementFilter::Purse(id) => {
            let named = purse::list_by_book(tx, book.id)?
                .into_iter()
                .find(|named| named.purse.id == id)
                .ok_or(Error::NotFound)?;
            let now = balance::load_current_balances(tx, book.id)?;
            let all = label_amounts(
                [w.t("cash-left-now"), w.t("cash-held"), w.t("cash-free")],
                [now.fund_balance(id), now.reserved_amount(id), now.unreserved_amount(id)],
            );
            let project = named.purse.earmark.project().filter(|_| named.title.is_some());
            (fund_display_name(w, &named), project.map(|id| format!("/projects/{id}")), all)
        }
        MovementFilter::Facility(id) => {
            let facility = tx.get(id)?;
            cashbook::serves(tx, book, facility.place)?.then_some(()).ok_or(Error::NotFound)?;
            (facility.sheet.name, Some(format!("/f/{}", facility.number)), Vec::new())
        }
    })
}

/// Builds the rows of a page. Without `private`, consecutive levy movements collapse into one row without an amount.
fn build_rows(
    w: &Locale,
    today: Day,
    legend: &MovementDisplayData,
    movements: &[Movement],
    private: bool,
) -> Vec<MovementRowView> {
    let withheld = |one: &Movement| !private && one.is_household_levy_movement();
    let line = |run: &[Movement]| {
        let first = run.first()?;
        Some(if withheld(first) {
            MovementRowView {
                href: None,
                title: w.enum_label(first.item),
                amount: String::new(),
                text: w.t1("cash-levy-n", "n", run.len()),
            }
        } else {
            legend.build_row(w, today, first, true)
        })
    };
    movements.chunk_by(|one, next| withheld(one) && withheld(next)).filter_map(line).collect()
}

#[derive(Template)]
#[template(path = "cash/cashbook/journal.html")]
struct JournalPage {
    layout: PageLayout,
    name: String,
    book: String,
    title: String,
    subject: Option<String>,
    figures: LabelledAmounts,
    lines: Vec<MovementRowView>,
    first: Option<String>,
    after: Option<String>,
}

pub(super) async fn show_journal(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    let (loaded, _) = load_authorised_cashbook(&ctx, &id).await?;
    let (book, w) = (loaded.book.clone(), ctx.locale());
    let ((scope, query), before) =
        (parse_movement_filter(&asked, &book, ctx.today)?, asked.value("before").parse::<i64>().ok());
    let words = w.clone();
    let ((title, subject, figures), movements, more, legend) = ctx
        .read_transaction(move |tx| {
            let mut movements = movement::list_latest(tx, book.id, scope, before, JOURNAL_ROWS_PER_PAGE + 1)?;
            let more = truncate_to_page(&mut movements, JOURNAL_ROWS_PER_PAGE);
            let legend = MovementDisplayData::load(tx, book.id, &movements)?;
            Ok((load_filter_title_and_totals(tx, &words, &book, scope)?, movements, more, legend))
        })
        .await?;
    let book = cashbook_href(loaded.book.id);
    let here = format!("{book}/journal?{query}");
    Page(JournalPage {
        name: loaded.name(&w),
        lines: build_rows(&w, ctx.today, &legend, &movements, crate::load::can_read_payment_documents(&loaded, &ctx)),
        after: movements.last().filter(|_| more).map(|last| format!("{here}&before={}", last.number)),
        first: before.map(|_| here),
        layout: PageLayout::for_place(&ctx, &loaded.ancestors),
        book,
        title,
        subject,
        figures,
    })
    .render_ok()
}

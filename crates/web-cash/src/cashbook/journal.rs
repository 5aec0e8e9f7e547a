//! The journal page: a cash book's transactions, latest first, optionally filtered by month, project, fund or facility.

use super::lines::{LabelledAmounts, MovementDisplayData, format_directed_amount, label_amounts};
use super::page::parse_month_param;
use app::cash::cashbook::project::load_project_finances;
use app::cash::names::{cashbook_href, fund_display_name, month_name, movement_title};
use app::{Error, Locale, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::cash::cashbook::Cashbook;
use civic::cash::movement::{CashCategory, CategoryGroup, Movement};
use civic::id::Id;
use civic::time::Day;
use store::Tx;
use store::cash::movement::{self, MovementFilter};
use store::cash::{balance, cashbook, purse, sums};
use web::parts::cashbook::{fund_movement_href, load_authorised_cashbook};
use web::pattern::{Address, Cell, Column, Head, Link, List, ListQuery, ListWords, Views};
use web::{FormState, PageLayout, RequestContext};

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

#[derive(Template)]
#[template(path = "cash/cashbook/sums.html")]
struct JournalSums<'a> {
    layout: &'a PageLayout,
    figures: LabelledAmounts,
}

enum JournalRow {
    Open(Box<Movement>),
    /// Consecutive payments of households, whose days and amounts the public does not see.
    Withheld {
        item: CashCategory,
        count: usize,
    },
}

impl JournalRow {
    fn movement(&self) -> Option<&Movement> {
        match self {
            Self::Open(movement) => Some(movement),
            Self::Withheld { .. } => None,
        }
    }
}

fn fold_withheld(movements: Vec<Movement>, is_withheld: impl Fn(&Movement) -> bool) -> Vec<JournalRow> {
    let mut rows = Vec::new();
    for movement in movements {
        match (is_withheld(&movement), rows.last_mut()) {
            (true, Some(JournalRow::Withheld { count, .. })) => *count += 1,
            (true, _) => rows.push(JournalRow::Withheld { item: movement.item, count: 1 }),
            (false, _) => rows.push(JournalRow::Open(Box::new(movement))),
        }
    }
    rows
}

pub(super) async fn show_journal(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    let (loaded, _) = load_authorised_cashbook(&ctx, &id).await?;
    let (scope, scope_query) = parse_movement_filter(&asked, &loaded.book, ctx.today)?;
    let before = asked.value("before").parse::<i64>().ok();
    let sees_all = crate::load::can_read_payment_documents(&loaded, &ctx);
    let is_withheld = move |movement: &Movement| !sees_all && movement.is_household_levy_movement();

    let book = loaded.book.clone();
    let w = ctx.locale();
    let query = ListQuery::parse(&asked).without_export();
    let ((title, subject, figures), found, legend) = ctx
        .read_transaction(move |tx| {
            let searched = |movement: &Movement| {
                if is_withheld(movement) {
                    String::new()
                } else {
                    format!("{} {}", w.t1("cash-number", "n", movement.number), movement_title(&w, movement))
                }
            };
            let found = query.load(tx, Views::NONE, before, &searched, |tx, (), before, rows_max| {
                movement::list_latest(tx, book.id, scope, before, rows_max)
            })?;
            let legend = MovementDisplayData::load(tx, book.id, &found.rows)?;
            Ok((load_filter_title_and_totals(tx, &w, &book, scope)?, found, legend))
        })
        .await?;

    let w = ctx.locale();
    let book_href = cashbook_href(loaded.book.id);
    let mut head = Head { crumbs: vec![Link::new(&book_href, loaded.name(&w))], ..Head::new(w.t("cash-journal")) };
    match subject {
        Some(href) => head.crumbs.push(Link::new(href, title)),
        None => head.location = Some(title),
    }

    let last_number = found.rows.last().map(|last| last.number).unwrap_or_default();
    let here = Address::parse(&format!("{book_href}/journal?{scope_query}"));
    let words = ListWords { search_hint: "finder-by-purpose", empty: "cash-none" };
    let layout = PageLayout::for_place(&ctx, &loaded.ancestors);
    let mut list = List::new(&ctx, head, &here, words, found.map_rows(|rows| fold_withheld(rows, is_withheld)));
    list.set_cursor(|here, _| here.with("before", last_number));
    list.page.html_above = JournalSums { layout: &layout, figures }.render()?;

    list.add_column(Column::title("column-summary"), |row| match row {
        JournalRow::Open(movement) => {
            let title = Cell::new(movement_title(&w, movement)).linked(fund_movement_href(movement.id));
            title.with_note(legend.describe_checks(&w, movement))
        }
        JournalRow::Withheld { item, count } => {
            Cell::new(w.enum_label(*item)).with_note(w.t1("cash-levy-n", "n", *count)).standing_for(*count)
        }
    });
    list.add_column(Column::SUBTITLE, |row| row.movement().map(|movement| w.t1("cash-number", "n", movement.number)));
    list.add_column(Column::fact("column-day"), |row| row.movement().map(|movement| movement.day));
    list.add_column(Column::fact("column-fund"), |row| {
        row.movement().map(|movement| legend.describe_fund_or_transfer(&w, movement))
    });
    list.add_column(Column::figure("column-money"), |row| {
        row.movement().map(|movement| format_directed_amount(&w, movement))
    });
    list.respond(layout).await
}

//! The main page of a cash book. It shows how much came in, how much is left, and who signed.

use super::lines::{LabelledAmounts, MovementDisplayData, MovementRowView, label_amounts};
use crate::slots;
use app::cash::load::CashbookWithPlace;
use app::cash::names::{account_display_name, cashbook_href, fund_display_name};
use app::list_limits::truncate_to_page;
use app::{Error, Locale, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::cash::Month;
use civic::cash::balance::Balances;
use civic::cash::cashbook::{Cashbook, SigningWay};
use civic::cash::movement::{AccountFundPair, CashCategory, CategoryGroup, Movement, MovementCauseKind};
use civic::cash::purse::{FundKind, FundPurpose};
use civic::cash::sums::MovementSums;
use civic::cash::till::{CashOrBankKind, Till};
use civic::id::PurseId;
use civic::money::Fen;
use civic::money::sum_amounts;
use civic::people::standing::Action;
use civic::time::Day;
use std::collections::BTreeSet;
use store::Tx;
use store::cash::debt::{self, ContractDebt};
use store::cash::month_end::status::{self, ReconciliationStatus};
use store::cash::purse::FundWithTitle;
use store::cash::{balance, cashbook, movement, sums};
use web::parts::cashbook::load_authorised_cashbook;
use web::{FormState, Page, PageLayout, RequestContext};

/// The maximum number of movements in each of the income and spending lists.
const MOVEMENT_LIST_ROWS_MAX: u32 = 8;
/// The maximum number of fund columns in the balance table.
const FUND_COLUMNS_MAX: usize = 3;
/// Income categories that the page shows as one sum, because they have many movements and a levy's movements are not
/// public.
const INCOME_CATEGORIES_SHOWN_AS_SUM: [CashCategory; 2] = [CashCategory::Gift, CashCategory::Levy];

struct MonthData {
    balances: Balances,
    sums: MovementSums,
    spent: Vec<Movement>,
    came: Vec<Movement>,
    more: bool,
    legend: MovementDisplayData,
    reporter: Option<String>,
    other: Option<Cashbook>,
    /// From January to the month.
    year: MovementSums,
    status: ReconciliationStatus,
    debts: Vec<ContractDebt>,
    older_projects: Vec<super::older_projects::OlderProject>,
    unchecked: Vec<Movement>,
    /// A book on paper copies the sum of the agency's accounts, and does not know what lies in each.
    is_on_paper: bool,
}

fn load_month_data(tx: &mut Tx<'_>, book: &Cashbook, month: Month, current: bool) -> Result<MonthData> {
    let mut spent =
        movement::list_by_category_side(tx, book.id, month, CategoryGroup::Spending, &[], MOVEMENT_LIST_ROWS_MAX + 1)?;
    let mut came = movement::list_by_category_side(
        tx,
        book.id,
        month,
        CategoryGroup::Income,
        &INCOME_CATEGORIES_SHOWN_AS_SUM,
        MOVEMENT_LIST_ROWS_MAX + 1,
    )?;
    came.retain(|one| !one.is_household_levy_movement());
    let more =
        [truncate_to_page(&mut spent, MOVEMENT_LIST_ROWS_MAX), truncate_to_page(&mut came, MOVEMENT_LIST_ROWS_MAX)]
            .contains(&true);
    let unchecked = store::cash::unchecked::list_by_book(tx, book)?;
    Ok(MonthData {
        is_on_paper: book.signing_in(month) == SigningWay::Paper,
        balances: if current {
            balance::load_current_balances(tx, book.id)
        } else {
            balance::load_at_month_end(tx, book.id, month)
        }?,
        sums: sums::sum_by_months(tx, book.id, month, month)?,
        legend: MovementDisplayData::load(
            tx,
            book.id,
            &[spent.as_slice(), came.as_slice(), unchecked.as_slice()].concat(),
        )?,
        unchecked,
        year: sums::sum_by_months(
            tx,
            book.id,
            Month::from_day(civic::programme::annual_report::first_day_of_year(month.first_day())),
            month,
        )?,
        status: status::list_within_place(tx, book.village, store::cash::cashbook::BOOKS_PER_VILLAGE_MAX)?
            .into_iter()
            .find(|one| one.book == book.id)
            .ok_or(Error::NotFound)?,
        debts: if current { debt::list_by_book(tx, book)? } else { Vec::new() },
        older_projects: if current { super::list_older_projects(tx, book)? } else { Vec::new() },
        reporter: tx.get(book.reporter)?.name,
        other: cashbook::list_by_village(tx, book.village)?.into_iter().find(|one| one.id != book.id),
        spent,
        came,
        more,
    })
}

/// A column of the balance table: its header and the funds that it sums.
type FundColumn = (String, Vec<PurseId>);

/// Builds one column per kind of fund. A phone screen fits three next to the sum, so further kinds share columns.
fn build_fund_columns(w: &Locale, shown: &[&FundWithTitle]) -> Vec<FundColumn> {
    let kinds: BTreeSet<FundKind> = shown.iter().map(|named| named.purse.earmark.kind()).collect();
    let mut columns: Vec<FundColumn> = Vec::new();
    for named in shown {
        let head = match named.purse.earmark.kind() {
            kind if kinds.len() <= FUND_COLUMNS_MAX || kind == FundKind::Own => w.enum_label(kind),
            _ if named.purse.earmark.project().is_some() => w.t("cash-for-projects"),
            _ => w.t("cash-for-others"),
        };
        match columns.iter_mut().find(|(known, _)| *known == head) {
            Some((_, purses)) => purses.push(named.purse.id),
            None => columns.push((head, vec![named.purse.id])),
        }
    }
    columns
}

/// A row of the table: its name, then an amount per column and their sum.
type BalanceRow = (String, Vec<String>);

#[derive(Template)]
#[template(path = "cash/cashbook/book.html")]
pub(super) struct CashbookPage {
    form: FormState,
    year: String,
    status: String,
    has_warning: bool,
    debts: Vec<MovementRowView>,
    /// URL and title of each project whose money the book does not show.
    older_projects: Vec<(String, String)>,
    cash: Option<String>,
    /// The drawn cash that this user can confirm.
    unseen: Option<String>,
    unchecked: Vec<MovementRowView>,
    /// The number of the last of those, if this user can confirm them.
    confirms_through: Option<i64>,
    excess_cash: Option<String>,
    sets_limit: bool,
    office: super::oversight::OfficeView,
    layout: PageLayout,
    name: String,
    book: String,
    figures: LabelledAmounts,
    meta: String,
    /// URL and name of the village's other cash book (the committee's or the collective's).
    other: Option<(String, String)>,
    heads: Vec<String>,
    rows: Vec<BalanceRow>,
    foot: Vec<BalanceRow>,
    /// The unreserved money of each fund. In large-type mode these rows replace the table.
    purses: Vec<MovementRowView>,
    month: String,
    spent: Vec<MovementRowView>,
    came: Vec<MovementRowView>,
    /// URL of the month's journal, if the lists are truncated.
    more: Option<String>,
    before: Option<String>,
    after: Option<String>,
    links: Vec<(String, String)>,
    keeps: bool,
}

const fn is_owed(fund: &FundWithTitle) -> bool {
    matches!(fund.purse.earmark, FundPurpose::Held | FundPurpose::Distribution)
}

/// Builds one row per account, and the footer rows with the reserved and unreserved money.
fn build_balance_table(w: &Locale, read: &MonthData, columns: &[FundColumn]) -> (Vec<BalanceRow>, Vec<BalanceRow>) {
    let balances = &read.balances;
    let row = |name: String, of: &dyn Fn(PurseId) -> Fen| -> BalanceRow {
        let sum = |purses: &[PurseId]| Fen::new(purses.iter().map(|id| of(*id).as_i64()).fold(0, i64::saturating_add));
        let sums: Vec<Fen> = columns.iter().map(|(_, purses)| sum(purses)).collect();
        let all = Fen::new(sums.iter().map(|sum| sum.as_i64()).fold(0, i64::saturating_add));
        (name, sums.iter().chain([&all]).map(Fen::to_string).collect())
    };
    let tills =
        read.legend.tills.iter().filter(|one| one.is_open() || balances.account_balance(one.id) != Fen::default());
    let banks = tills.clone().filter(|one| one.kind == CashOrBankKind::Bank).count();
    let name = |one: &Till| if banks > 1 { account_display_name(w, one) } else { one.name.clone() };
    let in_till = |till: &Till| {
        row(name(till), &|purse| balances.account_and_fund_balance(AccountFundPair { till: till.id, purse }))
    };
    let rows = if read.is_on_paper {
        vec![row(w.t("agency-all-accounts"), &|purse| balances.fund_balance(purse))]
    } else {
        tills.map(in_till).collect()
    };
    let mut foot = Vec::new();
    if columns.iter().flat_map(|(_, purses)| purses).any(|id| balances.reserved_amount(*id) > Fen::default()) {
        foot.push(row(w.t("cash-held"), &|purse| balances.reserved_amount(purse)));
    }
    let owed: Vec<PurseId> = read.legend.purses.iter().filter(|it| is_owed(it)).map(|it| it.purse.id).collect();
    let unreserved = |purse, wants_owed| {
        if owed.contains(&purse) == wants_owed { balances.unreserved_amount(purse) } else { Fen::default() }
    };
    if owed.iter().any(|purse| unreserved(*purse, true) > Fen::default()) {
        foot.push(row(w.t("cash-owed"), &|purse| unreserved(purse, true)));
    }
    foot.push(row(w.t("cash-free"), &|purse| unreserved(purse, false)));
    (rows, foot)
}

/// Builds the rows of the month's income: one for each category that is shown as a sum, then the other movements.
fn build_income_rows(w: &Locale, today: Day, read: &MonthData, journal: &str) -> Vec<MovementRowView> {
    let summed = INCOME_CATEGORIES_SHOWN_AS_SUM.into_iter().filter_map(|item| {
        let own: Vec<_> = read.sums.0.iter().filter(|sum| sum.item == item).collect();
        let is_refund = |cause| matches!(cause, MovementCauseKind::GiftReturned | MovementCauseKind::RestReturned);
        let has_refunds = own.iter().any(|sum| is_refund(sum.cause));

        // A reversal takes its entry out of the count.
        let sign =
            |sum: &civic::cash::sums::MovementGroupSum| if sum.to.is_none() && !is_refund(sum.cause) { -1 } else { 1 };
        let count = own.iter().map(|sum| sign(sum) * sum.count).sum::<i64>().max(0);
        let has_difference = read.sums.0.iter().any(|sum| sum.item == item && sum.cause == MovementCauseKind::Agency);
        let key = match item {
            _ if has_difference => "agency-with-difference",
            CashCategory::Gift if has_refunds => "cash-gifts-net",
            CashCategory::Gift => "cash-gifts-n",
            _ => "cash-levy-n",
        };
        (!own.is_empty()).then(|| MovementRowView {
            href: Some(journal.to_owned()),
            title: w.enum_label(item),
            amount: w.format_money(&read.sums.category_total(item)),
            text: w.t1(key, "n", count),
        })
    });
    summed.chain(read.came.iter().map(|one| read.legend.build_row(w, today, one, false))).collect()
}

fn build_debt_row(one: &ContractDebt, w: &Locale) -> MovementRowView {
    MovementRowView {
        href: Some(format!("/projects/{}/procedure", one.project)),
        title: w.format_title(&one.title),
        amount: w.format_money(&one.amount),
        text: w.t2(
            if one.is_retention { "cash-debt" } else { "cash-debt-settled" },
            "name",
            &one.contractor,
            "day",
            w.format_full_day(&one.due),
        ),
    }
}

fn describe_cash(book: &Cashbook, w: &Locale) -> String {
    let limit = w.t1(
        if book.cash_limit.is_some() { "cash-limit-is" } else { "cash-limit-default" },
        "money",
        w.format_money(&book.cash_limit_in_force()),
    );
    w.join_list(&[
        &limit,
        &book.drawn.map(|(sum, _)| w.t1("cash-drawn", "money", w.format_money(&sum))).unwrap_or_default(),
    ])
}

/// Cash that people bring cannot be refused, so the page warns.
fn describe_excess_cash(book: &Cashbook, read: &MonthData, w: &Locale) -> Option<String> {
    let boxes = read.legend.tills.iter().filter(|one| one.kind == CashOrBankKind::CashBox);
    let cash = sum_amounts(boxes.map(|one| read.balances.account_balance(one.id)));
    (cash > book.cash_limit_in_force() && !read.is_on_paper)
        .then(|| w.t1("cash-excess", "money", w.format_money(&cash)))
}

fn describe_year(sums: &MovementSums, month: Month, w: &Locale) -> String {
    let [came, went] =
        [CategoryGroup::Income, CategoryGroup::Spending].map(|side| w.format_money(&sums.category_group_total(side)));
    let held = sum_amounts([CashCategory::Deposit, CashCategory::HeldForOthers].map(|item| sums.category_total(item)));
    let held = (held > Fen::default()).then(|| w.t1("cash-year-held", "money", w.format_money(&held)));
    w.join_list(&[
        &w.t3("cash-year", "year", month.first_day().year().to_string(), "came", came, "went", went),
        &held.unwrap_or_default(),
    ])
}

fn build_book_page(
    ctx: &RequestContext,
    loaded: &CashbookWithPlace,
    month: Month,
    read: &MonthData,
    office: super::oversight::OfficeView,
    form: FormState,
) -> CashbookPage {
    let (w, today, book) = (ctx.locale(), ctx.today, cashbook_href(loaded.book.id));
    let (current, balances) = (month == Month::from_day(today), &read.balances);
    let wanted = |named: &&FundWithTitle| {
        named.purse.earmark == FundPurpose::Own || balances.fund_balance(named.purse.id) != Fen::default()
    };
    let mut shown: Vec<&FundWithTitle> = read.legend.purses.iter().filter(wanted).collect();
    // Sort project funds first, the latest on top, and the organisation's own money last.
    shown.sort_by_key(|named| {
        let earmark = named.purse.earmark;
        (std::cmp::Reverse(earmark.project()), earmark == FundPurpose::Own, earmark.kind())
    });
    let columns = build_fund_columns(&w, &shown);
    let (rows, foot) = build_balance_table(&w, read, &columns);
    let of_purse = |named: &FundWithTitle| format!("{book}/journal?purse={}", named.purse.id);
    let purse = |named: &&FundWithTitle| {
        let held = Some(balances.reserved_amount(named.purse.id)).filter(|held| *held > Fen::default());
        MovementRowView {
            href: Some(of_purse(named)),
            title: fund_display_name(&w, named),
            amount: w.format_money(&balances.unreserved_amount(named.purse.id)),
            text: held
                .map(|held| w.t1("cash-held-besides", "money", w.format_money(&held)))
                .or_else(|| is_owed(named).then(|| w.t("cash-owed")))
                .unwrap_or_default(),
        }
    };
    let name = w.t1("cash-month-short", "n", i64::from(month.number()));
    let labels = [
        w.t1("cash-came-in", "month", &name),
        w.t("cash-side-spending"),
        w.t(if current { "cash-left-now" } else { "cash-left-then" }),
    ];
    let opening = Some(read.sums.category_group_total(CategoryGroup::Opening)).filter(|sum| *sum != Fen::default());
    let opening_key =
        if month == Month::from_day(loaded.book.opened_on) { "cash-opened-with" } else { "cash-opening-added" };
    let meta = [
        w.t1("cash-until", "day", w.format_day(&month.last_day().min(today), &today)),
        opening.map(|sum| w.t1(opening_key, "money", w.format_money(&sum))).unwrap_or_default(),
        read.reporter.as_ref().map(|name| w.t1("cash-reporter-is", "name", name)).unwrap_or_default(),
    ];
    let (journal, at) = (format!("{book}/journal?month={month}"), |month: Month| format!("{book}?month={month}"));
    let could = |action| ctx.is_allowed(action, &loaded.place_and_ancestor_ids());
    let is_second_person = could(Action::CheckAccount);
    CashbookPage {
        office,
        form,
        year: describe_year(&read.year, month, &w),
        status: super::oversight::describe_status(&loaded.book, &read.status, &w, today),
        older_projects: read
            .older_projects
            .iter()
            .filter(|one| !one.is_in_book)
            .map(|one| (format!("/projects/{}", one.id), one.describe(&w)))
            .collect(),
        has_warning: read.status.gap_since.is_some() || read.status.doubts > 0,
        debts: read.debts.iter().map(|one| build_debt_row(one, &w)).collect(),
        cash: read
            .legend
            .tills
            .iter()
            .any(|one| one.kind == CashOrBankKind::CashBox)
            .then(|| describe_cash(&loaded.book, &w)),
        unseen: loaded.book.drawn.filter(|_| is_second_person).map(|(sum, _)| sum.to_string()),
        unchecked: read.unchecked.iter().map(|one| read.legend.build_row(&w, today, one, true)).collect(),
        confirms_through: read.unchecked.last().filter(|_| is_second_person).map(|one| one.number),
        excess_cash: describe_excess_cash(&loaded.book, read, &w),
        sets_limit: could(Action::OverseeCash),
        name: loaded.name(&w),
        figures: label_amounts(
            labels,
            [
                read.sums.category_group_total(CategoryGroup::Income),
                read.sums.category_group_total(CategoryGroup::Spending),
                balances.total(),
            ],
        ),
        meta: w.join_list(&meta.each_ref().map(String::as_str)),
        other: read
            .other
            .as_ref()
            .map(|one| (cashbook_href(one.id), w.t1("cash-other-book", "body", w.enum_label(one.body)))),
        heads: columns.into_iter().map(|(head, _)| head).collect(),
        purses: shown.iter().map(purse).collect(),
        spent: read.spent.iter().map(|one| read.legend.build_row(&w, today, one, false)).collect(),
        came: build_income_rows(&w, today, read, &journal),
        more: read.more.then_some(journal),
        before: (month > Month::from_day(loaded.book.opened_on)).then(|| at(month.previous())),
        after: (!current).then(|| at(month.next())),
        links: slots::list_book_links(ctx, loaded),
        keeps: could(Action::KeepCash) && loaded.book.ended_on.is_none(),
        layout: PageLayout::for_place(ctx, &loaded.ancestors),
        book: cashbook_href(loaded.book.id),
        month: name,
        rows,
        foot,
    }
}

/// Parses `?month=`. Returns 404 for a month outside the book's range.
pub(super) fn parse_month_param(asked: &FormState, book: &Cashbook, today: Day) -> Result<Option<Month>> {
    if asked.value("month").is_empty() {
        return Ok(None);
    }
    let months = Month::from_day(book.opened_on)..=Month::from_day(today);
    Month::parse(asked.value("month")).filter(|month| months.contains(month)).map(Some).ok_or(Error::NotFound)
}

/// Shows the book for the current month or an earlier one.
pub(super) async fn show_cashbook(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    let (loaded, _) = load_authorised_cashbook(&ctx, &id).await?;
    let month = parse_month_param(&asked, &loaded.book, ctx.today)?.unwrap_or(Month::from_day(ctx.today));
    load_book_page(&ctx, &loaded, month, FormState::empty(&ctx.app)).await?.render_ok()
}

pub(super) async fn load_book_page(
    ctx: &RequestContext,
    loaded: &CashbookWithPlace,
    month: Month,
    form: FormState,
) -> Result<Page<CashbookPage>> {
    let (book, is_current) = (loaded.book.clone(), month == Month::from_day(ctx.today));
    let found = ctx.read_pipelined(move |tx| load_month_data(tx, &book, month, is_current)).await?;
    let office = super::oversight::load_office_view(ctx, loaded, found.balances.total()).await?;

    let mut page = build_book_page(ctx, loaded, month, &found, office, form);
    page.layout = page.layout.with_money_entries(Some(loaded.book.id)).await?;
    Ok(Page(page))
}

//! This module loads the public statement (sheet) of a cash book's closed month. The page, the print view, the API and
//! the disclosure use the same lines.

use super::monthly_statement_url;
use crate::cash::load::CashbookWithPlace;
use crate::cash::names::{fund_table_name, month_name, movement_title};
use crate::cash::slots::{MovementSourceDocument, load_movement_source_documents};
use crate::list_limits::truncate_to_page;
use crate::{Error, Locale, Result};
use accounting::month_end::{MonthEnd, MonthEndState, MonthEndTotals};
use civic::cash::Month;
use civic::cash::agency_list::ListSource;
use civic::cash::movement::{AccountFundPair, CategoryGroup, Movement};
use civic::id::{AccountId, MonthEndId, MovementId};
use civic::money::Fen;
use civic::programme::question::Question;
use std::collections::BTreeMap;
use store::Tx;
use store::cash::month_end::sheet::{self, CorrectionRow, LISTED_CORRECTIONS_MAX, MonthlyReportLine};
use store::cash::purse::{self, FundWithTitle};
use store::cash::{balance, month_end};
use store::programme::question;

/// Maximum number of questions shown on a monthly statement; the latest are kept. The others appear on the page of the
/// line they ask about.
const SHOWN_QUESTIONS_MAX: u32 = 60;
/// Maximum number of months searched for the monthly statement that a correction links to.
const CORRECTION_SEARCH_MONTHS_MAX: u32 = 600;

/// The public statement of a closed month, with one page of its lines.
pub struct MonthlyStatementData {
    pub end: MonthEnd,
    pub loaded: CashbookWithPlace,
    pub totals: MonthEndTotals,
    pub lines: Vec<MonthlyReportLine>,
    /// Cursor for the next page: the movement number after which further lines begin.
    pub next: Option<i64>,
    /// All funds (purses) with their closing balances.
    pub purses: Vec<(FundWithTitle, Fen)>,
    /// This month's corrections of earlier months, then later corrections of this month.
    pub corrections: Vec<CorrectionRow>,
    /// The ids of the cash book entries that record a balance discrepancy whose amount is not public.
    pub withheld: Vec<MovementId>,
    pub corrections_cut: bool,
    pub months: Vec<MonthEnd>,
    pub papers: BTreeMap<MovementId, MovementSourceDocument>,
    pub questions: Vec<Question>,
    /// The names of the people who closed and checked the month.
    pub names: [Option<String>; 2],
}

fn find_account_name(tx: &mut Tx<'_>, account: Option<AccountId>) -> Result<Option<String>> {
    Ok(account.map(|id| tx.get(id)).transpose()?.and_then(|account| account.name))
}

/// Loads a monthly statement with at most `rows_max` lines after entry number `after`. Returns 404 for a month that is
/// not closed.
pub fn load_monthly_statement(
    tx: &mut Tx<'_>,
    id: MonthEndId,
    after: i64,
    rows_max: u32,
) -> Result<MonthlyStatementData> {
    let end = tx.get(id)?;
    let (book, month, closing) = (end.cashbook, end.month, end.closing.ok_or(Error::NotFound)?);
    let mut lines = sheet::list_lines(tx, book, month, after, rows_max + 1)?;
    let more = truncate_to_page(&mut lines, rows_max);
    let balances = balance::load_at_month_end(tx, book, month)?;
    let (mut own, mut later) =
        (sheet::list_corrections_made_in_month(tx, book, month)?, sheet::list_later_corrections(tx, book, month)?);
    let corrections_cut =
        [truncate_to_page(&mut own, LISTED_CORRECTIONS_MAX), truncate_to_page(&mut later, LISTED_CORRECTIONS_MAX)]
            .contains(&true);
    let movements: Vec<Movement> = lines.iter().map(|line| line.movement.clone()).collect();
    let with_balance = |named: FundWithTitle| {
        let sum = balances.fund_balance(named.purse.id);
        (named, sum)
    };
    Ok(MonthlyStatementData {
        loaded: crate::cash::load::load_cashbook_with_place(tx, book)?,
        totals: closing.totals,
        next: lines.last().filter(|_| more).map(|line| line.movement.number),
        purses: purse::list_by_book(tx, book)?.into_iter().map(with_balance).collect(),
        corrections: [own, later].concat(),
        withheld: sheet::list_levy_movements_in_differences(tx, id)?,
        months: month_end::list_by_book(tx, book, None, CORRECTION_SEARCH_MONTHS_MAX)?,
        papers: load_movement_source_documents(tx, &movements)?,
        questions: question::list_by_month(tx, (end.village, book), month, SHOWN_QUESTIONS_MAX)?,
        names: [
            find_account_name(tx, closing.by)?,
            find_account_name(tx, end.check.as_ref().and_then(|check| check.by))?,
        ],
        corrections_cut,
        lines,
        end,
    })
}

impl MonthlyStatementData {
    fn fund_label(&self, w: &Locale, end: Option<AccountFundPair>) -> String {
        let found = self.purses.iter().find(|(named, _)| Some(named.purse.id) == end.map(|cell| cell.purse));
        found.map(|(named, _)| fund_table_name(w, named)).unwrap_or_default()
    }

    /// Returns a line's title and the name of its fund (purse).
    pub fn line_title_and_fund_name(&self, w: &Locale, line: &MonthlyReportLine) -> (String, String) {
        let one = &line.movement;
        let title = if line.summed.is_some() { w.enum_label(one.item) } else { movement_title(w, one) };
        let purse = match one.item.category_group() {
            CategoryGroup::Transfer => {
                w.t2("cash-from-to", "from", self.fund_label(w, one.from), "to", self.fund_label(w, one.to))
            }
            _ => self.fund_label(w, one.from.or(one.to)),
        };
        (
            if one.reverses.is_some() && line.summed.is_none() { w.t1("month-undone", "what", title) } else { title },
            purse,
        )
    }

    /// Describes in one sentence what the remaining money is earmarked for.
    pub fn describe_fund_balances(&self, w: &Locale) -> String {
        let left = self.purses.iter().filter(|(_, sum)| *sum != Fen::default());
        let parts: Vec<String> = left
            .map(|(named, sum)| w.t2("month-purse", "name", fund_table_name(w, named), "money", w.format_money(sum)))
            .collect();
        w.join_list(&parts.iter().map(String::as_str).collect::<Vec<_>>())
    }

    /// Describes the result of the month's check in one sentence.
    pub fn describe_verdict(&self, w: &Locale) -> String {
        let check = self.describe_check(w);
        let key = match self.end.find_list_source() {
            _ if self.end.agency.is_none() => return check,
            Some(ListSource::Township) => "agency-copied-from-township",
            Some(ListSource::Village) => "agency-copied-from-village",
            None => "agency-copied-with",
        };
        w.t1(key, "check", check)
    }

    fn describe_check(&self, w: &Locale) -> String {
        let Some(check) = &self.end.check else { return w.t("month-sheet-unchecked") };
        let ([_, name], day) = (&self.names, w.format_full_day(&check.on));
        let said = w.t3(
            "month-checked-by",
            "name",
            name.clone().unwrap_or_default(),
            "day",
            day,
            "verdict",
            w.enum_label(check.verdict),
        );
        check
            .remark
            .as_ref()
            .map_or_else(|| said.clone(), |remark| w.t2("month-remark-is", "said", &said, "remark", remark))
    }

    /// Returns a sentence about a correction that links this month to another, and the URL of that other month's
    /// statement.
    pub fn describe_correction(&self, w: &Locale, one: &CorrectionRow) -> (String, String) {
        let month = Month::from_day(one.movement.day);
        let (key, other) =
            if month == self.end.month { ("month-corrects", one.old_month) } else { ("month-corrected", month) };
        let what = match &one.movement {
            personal if personal.is_household_levy_movement() => w.enum_label(personal.item),
            moved => w.t3(
                "month-correction",
                "n",
                one.old_number.to_string(),
                "what",
                movement_title(w, moved),
                "money",
                w.format_money(&moved.amount),
            ),
        };
        let sheet = self.months.iter().find(|end| end.month == other && end.state == MonthEndState::Checked);
        let journal = format!("{}/journal?month={other}", crate::cash::names::cashbook_href(self.end.cashbook));
        (
            w.t2(key, "month", month_name(w, other), "what", what),
            sheet.map_or(journal, |end| monthly_statement_url(end.id)),
        )
    }
}

/// Formats a line's amount after 收 (received) or 用 (spent). A negative amount is labelled as given back.
pub fn format_line_amount(w: &Locale, line: &MonthlyReportLine) -> String {
    let sum = line.amount;
    let key = match (line.movement.item.category_group(), sum.as_i64() < 0) {
        (CategoryGroup::Transfer, _) => "month-moved",
        (CategoryGroup::Spending, false) => "month-spent",
        (CategoryGroup::Spending, true) => "month-came-back",
        (_, false) => "month-came",
        (_, true) => "month-went-back",
    };
    w.t1(key, "money", w.format_money(&Fen::new(sum.as_i64().abs())))
}

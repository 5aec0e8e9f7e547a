//! Writes an invented quarter as a journal, in one of the many ways that agencies have.

use super::invented::{Event, OPENINGS, Quarter};
use crate::lot::Lot;

const ACCOUNT_NAMES: [&str; 2] = ["库存现金", "银行存款"];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Accounts {
    Together,
    Column,
    Stacked,
    Sheets,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Days {
    Whole,
    Yearless,
    OnceADay,
}

#[derive(Clone, Copy, Debug)]
pub struct Layout {
    accounts: Accounts,
    days: Days,
    is_newest_first: bool,
    /// It begins with the quarter instead of the month.
    has_earlier_months: bool,
    has_opening_row: bool,
    has_totals: bool,
    has_page_turn: bool,
    /// An income shares the row of the payment that follows it on the same day.
    joins_sides: bool,
    has_sparse_balances: bool,
    has_stray_date: bool,
}

#[derive(Clone, Debug, Default)]
struct Row {
    /// Year, month and day. Only a movement has them.
    date: Option<[usize; 3]>,
    account: usize,
    words: String,
    came: Option<i64>,
    went: Option<i64>,
    balance: Option<i64>,
    is_stray: bool,
}

pub struct JournalFile {
    pub name: &'static str,
    pub bytes: Vec<u8>,
    /// For a failure's message.
    pub text: String,
    /// The row whose date is mistyped, as the upload counts it.
    pub stray_row: Option<usize>,
}

pub fn format_yuan(fen: i64) -> String {
    format!("{}{}.{:02}", if fen < 0 { "-" } else { "" }, fen.abs() / 100, fen.abs() % 100)
}

impl Layout {
    pub fn draw(lot: &mut Lot) -> Self {
        let accounts = *lot.pick(&[Accounts::Together, Accounts::Column, Accounts::Stacked, Accounts::Sheets]).unwrap();
        let is_newest_first = lot.percent(20);

        Self {
            days: *lot.pick(&[Days::Whole, Days::Yearless, Days::OnceADay]).unwrap(),
            has_earlier_months: lot.percent(50),
            has_opening_row: !is_newest_first && lot.percent(50),
            has_totals: !is_newest_first && lot.percent(60),
            has_page_turn: !is_newest_first && lot.percent(30),
            joins_sides: lot.percent(50),
            has_sparse_balances: !is_newest_first && lot.percent(25),
            has_stray_date: lot.percent(35),
            accounts,
            is_newest_first,
        }
    }

    fn list_month_rows(self, events: &[&Event], balance: &mut i64) -> Vec<Row> {
        let mut rows: Vec<Row> = Vec::new();

        for event in events {
            *balance += event.net();
            let (came, went) = if event.is_income { (Some(event.fen), None) } else { (None, Some(event.fen)) };
            let is_plain = |words: &str| !words.contains(['红', '提']);

            match rows.last_mut() {
                Some(row)
                    if self.joins_sides
                        && row.date == Some([2026, event.month, event.day])
                        && went.is_some()
                        && row.went.is_none()
                        && is_plain(&row.words)
                        && is_plain(&event.words) =>
                {
                    row.words = format!("{}并{}", row.words, event.words);
                    (row.went, row.balance) = (went, Some(*balance));
                }
                _ => rows.push(Row {
                    date: Some([2026, event.month, event.day]),
                    words: event.words.clone(),
                    balance: Some(*balance),
                    came,
                    went,
                    ..Row::default()
                }),
            }
        }
        rows
    }

    fn mistype_date(self, lot: &mut Lot, rows: &mut [Row]) {
        let row = &mut rows[lot.below(rows.len())];
        let [year, month, day] = row.date.unwrap();

        row.is_stray = true;
        row.date = Some(match lot.below(4) {
            0 if self.days != Days::Yearless => [year + 1, month, day],
            1 if self.days != Days::Yearless => [year - 1, month, day],
            2 => [year, month + 1, day],
            _ => [year, month - 1, day],
        });
    }

    /// The rows of one account, or of both together.
    fn list_rows(
        self,
        lot: &mut Lot,
        quarter: &Quarter,
        month: usize,
        account: Option<usize>,
        has_stray: bool,
    ) -> Vec<Row> {
        let events: Vec<&Event> =
            quarter.events.iter().filter(|event| account.is_none_or(|at| at == event.account)).collect();
        let first_month = if self.has_earlier_months { 5 } else { month };

        let opening = account.map_or(OPENINGS.iter().sum(), |at| OPENINGS[at]);
        let mut balance =
            opening + events.iter().filter(|event| event.month < first_month).map(|event| event.net()).sum::<i64>();

        let is_idle = events.iter().all(|event| !(first_month..=month).contains(&event.month));
        let opening_row = Row { words: "期初余额".to_owned(), balance: Some(balance), ..Row::default() };
        let mut rows = Vec::from_iter((self.has_opening_row || is_idle).then_some(opening_row));

        for shown in first_month..=month {
            let of_month: Vec<&Event> = events.iter().copied().filter(|event| event.month == shown).collect();
            let mut movements = self.list_month_rows(&of_month, &mut balance);
            if movements.is_empty() {
                continue;
            }

            let add = |rows: &[Row], words: &str| Row {
                words: words.to_owned(),
                came: Some(rows.iter().filter_map(|row| row.came).sum()),
                went: Some(rows.iter().filter_map(|row| row.went).sum()),
                balance: rows.last().unwrap().balance,
                ..Row::default()
            };
            let total = add(&movements, "本月合计");
            let page_turn = ["过次页", "承前页"].map(|words| add(&movements[..1], words));

            if has_stray && shown == month {
                self.mistype_date(lot, &mut movements);
            }
            let last = movements.len() - 1;
            for row in movements[..last].iter_mut().filter(|_| self.has_sparse_balances) {
                row.balance = None;
            }

            movements.splice(1..1, page_turn.into_iter().filter(|_| self.has_page_turn));
            rows.extend(movements.into_iter().chain(self.has_totals.then_some(total)));
        }

        rows.iter_mut().for_each(|row| row.account = account.unwrap_or_default());
        if self.is_newest_first {
            rows.reverse();
        }
        rows
    }

    /// The headings and the cells of one table, and whether each row is the stray.
    fn format_table(self, rows: &[Row]) -> Vec<(Vec<String>, bool)> {
        let with_account = |name: &str, cells: [String; 5]| {
            (self.accounts == Accounts::Column).then(|| name.to_owned()).into_iter().chain(cells).collect::<Vec<_>>()
        };
        let mut table =
            vec![(with_account("账户", ["日期", "摘要", "收入", "支出", "余额"].map(str::to_owned)), false)];

        let mut date_above = None;
        for row in rows {
            let date = match (row.date, self.days) {
                (None, _) => String::new(),
                (date, Days::OnceADay) if date == date_above => String::new(),
                (Some([_, month, day]), Days::Yearless) => format!("{month}月{day}日"),
                (Some([year, month, day]), _) => format!("{year}/{month}/{day}"),
            };
            date_above = row.date.or(date_above);

            let [came, went, balance] =
                [row.came, row.went, row.balance].map(|fen| fen.map(format_yuan).unwrap_or_default());
            table.push((
                with_account(ACCOUNT_NAMES[row.account], [date, row.words.clone(), came, went, balance]),
                row.is_stray,
            ));
        }
        table
    }

    pub fn write(self, lot: &mut Lot, quarter: &Quarter, month: usize) -> JournalFile {
        let stray_account = self.has_stray_date.then(|| lot.below(2));
        let accounts = if self.accounts == Accounts::Together { vec![None] } else { vec![Some(0), Some(1)] };
        let has_stray =
            |account: Option<usize>| stray_account.is_some_and(|at| account.is_none_or(|shown| shown == at));
        let rows: Vec<Vec<Row>> = accounts
            .into_iter()
            .map(|account| self.list_rows(lot, quarter, month, account, has_stray(account)))
            .collect();

        let titled = |(rows, name): (&Vec<Row>, &str)| {
            [vec![(vec![format!("{name}日记账")], false)], self.format_table(rows)].concat()
        };
        let sheets: Vec<Vec<(Vec<String>, bool)>> = match self.accounts {
            Accounts::Together | Accounts::Column => vec![self.format_table(&rows.concat())],
            Accounts::Stacked => vec![rows.iter().zip(ACCOUNT_NAMES).flat_map(titled).collect()],
            Accounts::Sheets => rows.iter().zip(ACCOUNT_NAMES).map(titled).collect(),
        };

        // The rows of a second sheet count from 101.
        let find_stray = |(at, sheet): (usize, &Vec<(Vec<String>, bool)>)| {
            sheet.iter().position(|(_, is_stray)| *is_stray).map(|row| 100 * at + row + 1)
        };
        let stray_row = sheets.iter().enumerate().find_map(find_stray);
        let text: String = sheets.iter().flatten().map(|(cells, _)| cells.join(",") + "\n").collect();
        if sheets.len() == 1 {
            return JournalFile { name: "日记账.csv", bytes: text.clone().into_bytes(), text, stray_row };
        }

        let mut workbook = rust_xlsxwriter::Workbook::new();
        for (rows, name) in sheets.iter().zip(ACCOUNT_NAMES) {
            let sheet = workbook.add_worksheet().set_name(name).unwrap();
            for (number, (cells, _)) in (0..).zip(rows) {
                sheet.write_row(number, 0, cells).unwrap();
            }
        }
        JournalFile { name: "日记账.xlsx", bytes: workbook.save_to_buffer().unwrap(), text, stray_row }
    }
}

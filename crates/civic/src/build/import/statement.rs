//! Reads a bank statement and checks it against its own balances and totals. Names and account numbers are not read.
//! From the summary column, only the keywords for interest and fees are read.

use super::{BilingualLabelLookup, CellReader, is_blank_cell};
use crate::build::contribution::contains_account_like_number;
use crate::money::Fen;
use crate::people::table::RowError;
use crate::str_enum;
use crate::time::Day;
use sha2::{Digest, Sha256};
use std::collections::BTreeMap;
use table::{Column, Row, Table, plain};

/// The columns of a bank statement. Debit (借) means money out, as the bank sees it.
pub const STATEMENT_COLUMNS: &[Column<'_>] = &[
    Column::needed(&["交易日期", "记账日期", "入账日期", "交易日", "日期", "交易时间", "date", "day"]),
    Column::optional(&[
        "收入金额",
        "贷方发生额",
        "贷方金额",
        "转入金额",
        "存入金额",
        "收入",
        "贷方",
        "credit",
        "money in",
    ])
    .once(),
    Column::optional(&[
        "支出金额",
        "借方发生额",
        "借方金额",
        "转出金额",
        "支取金额",
        "支出",
        "借方",
        "debit",
        "money out",
    ])
    .once(),
    Column::optional(&["交易金额", "发生额", "金额", "amount"]).once(),
    Column::optional(&["借/贷", "借贷标志", "借贷方向", "收/支", "收支标志", "交易方向", "direction"]),
    Column::optional(&["余额", "账户余额", "本次余额", "交易后余额", "balance"]).once(),
    Column::optional(&["交易流水号", "流水号", "serial number", "凭证号"]),
    Column::optional(&["交易摘要", "摘要", "交易用途", "用途", "summary"]).unshown(),
    Column::optional(&["本方账号", "本方帐号", "交易账号", "查询账号", "账号", "帐号", "own account"]).unshown(),
    // No bank uses this heading. A person says whether a column of fees is on top of the amounts.
    Column::optional(&["另扣的手续费", "fee on top"]),
];
pub(super) const COL_DAY: usize = 0;
pub(super) const COL_MONEY_IN: usize = 1;
pub(super) const COL_MONEY_OUT: usize = 2;
pub(super) const COL_AMOUNT: usize = 3;
pub(super) const COL_DIRECTION: usize = 4;
pub(super) const COL_BALANCE: usize = 5;
const COL_SERIAL: usize = 6;
const COL_SUMMARY: usize = 7;
const COL_ACCOUNT: usize = 8;
const COL_FEE: usize = 9;

/// The last four digits of the first number in a text, which the bank may have grouped or masked.
fn parse_last_digits(text: &str) -> Option<String> {
    let text = crate::text::to_half_width(text).to_lowercase();
    let from_number = text.trim_start_matches(|c: char| !c.is_ascii_digit() && c != '*');
    let number = from_number
        .split("  ")
        .next()?
        .split(|c: char| !c.is_ascii_digit() && !"* -".contains(c))
        .next()?
        .replace([' ', '-'], "");
    number
        .get(number.len().checked_sub(4)?..)
        .filter(|end| !end.contains('*') && !text.contains("e+"))
        .map(str::to_owned)
}

fn find_account_digits_in_heading(cells: &[String]) -> Option<String> {
    let text = cells.join("|").replace("账 号", "账号").replace('帐', "账").replace("对方账", "");
    ["尾号", "账号", "卡号", "账户"].iter().find_map(|label| {
        let after =
            text.split_once(label)?.1.trim_start_matches(|c: char| !c.is_alphanumeric() || "账卡号".contains(c));
        parse_last_digits(after).filter(|_| after.starts_with(char::is_numeric))
    })
}

/// Banks name the account above the table, or in every row. A column of differing accounts holds the other parties'.
fn find_account_digits(table: &Table) -> Option<String> {
    table.header.above.iter().find_map(|row| find_account_digits_in_heading(&row.cells)).or_else(|| {
        let column = table.header.index(COL_ACCOUNT)?;
        let mut all =
            table.rows.iter().filter(|row| !row.cells.is_empty()).map(|row| parse_last_digits(row.get(column)));
        all.next()?.filter(|first| all.all(|other| other.as_ref() == Some(first)))
    })
}

str_enum! {
    /// The kind of a transaction made by the bank itself: interest or a fee.
    pub enum BankInterestOrFee = "bank-nature" {
        Interest = "interest",
        Fee = "fee",
    }
}

/// The keywords that identify interest and fees in a bank statement's summary column. `scrub_personal_data` keeps only
/// the first of each list.
const INTEREST_AND_FEE_KEYWORDS: [(BankInterestOrFee, &[&str]); 2] = [
    (BankInterestOrFee::Interest, &["利息", "结息", "interest"]),
    (
        BankInterestOrFee::Fee,
        &["手续费", "账户管理费", "账户维护费", "年费", "短信费", "工本费", "bankfee", "bankcharge"],
    ),
];

fn detect_interest_or_fee(summary: &str) -> Option<(BankInterestOrFee, &'static str)> {
    let summary = plain(summary);
    let (nature, words) =
        INTEREST_AND_FEE_KEYWORDS.iter().find(|(_, words)| words.iter().any(|word| summary.contains(word)))?;
    Some((*nature, *words.first()?))
}

/// Eight bytes of the digest of a serial number, ignoring spaces, case and leading zeros.
/// `None` for a blank, for zeros, and for a number that a spreadsheet has rounded.
pub fn hash_serial_number(serial: &str) -> Option<u64> {
    let serial = plain(serial.trim_start_matches(['=', '\'']).trim_matches('"'));
    let serial = serial.trim_start_matches('0');
    let digest = Sha256::digest(serial.as_bytes());
    let first = digest.iter().take(8).fold(0, |all: u64, byte| (all << 8) | u64::from(*byte));
    (!is_blank_cell(serial) && !serial.contains("e+")).then_some(first)
}

/// The labels of the control totals that a bank prints above or below the rows, each with the function that computes it
/// from the rows, in hundredths.
const CONTROL_TOTAL_LABELS: [(&str, ControlTotalFn); 7] = [
    ("期初余额 上期余额 上期结转 openingbalance", |all| all.opening_balance().map(Fen::as_i64)),
    ("期末余额 closingbalance", |all| all.closing_balance().map(Fen::as_i64)),
    ("汇总收入金额 总收入金额 收入总金额 收入合计 贷方合计 贷方发生额合计", |all| {
        Some(all.total_credits().as_i64())
    }),
    ("汇总支出金额 总支出金额 支出总金额 支出合计 借方合计 借方发生额合计", |all| {
        Some(all.total_debits().as_i64())
    }),
    ("汇总收入笔数 总收入笔数 收入笔数 贷方笔数", |all| {
        Some(all.credit_or_debit_amounts(true).map(|_| 100).sum())
    }),
    ("汇总支出笔数 总支出笔数 支出笔数 借方笔数", |all| {
        Some(all.credit_or_debit_amounts(false).map(|_| 100).sum())
    }),
    ("总笔数 交易笔数", |all| Some(all.movements.iter().map(|_| 100).sum())),
];
type ControlTotalFn = fn(&BankStatement) -> Option<i64>;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BankTransaction {
    pub row: usize,
    pub day: Day,
    /// The amount; negative for money out.
    pub amount: Fen,
    /// Whether the bank lists the row as a credit. A reversal is on the side that it corrects, with the opposite sign.
    credit: bool,
    balance: Option<Fen>,
    /// What the bank took on top, in fen. It becomes a transaction of its own once the rows are in order.
    fee: i64,
    /// A digest of the transaction's serial number.
    pub serial: Option<u64>,
    pub nature: Option<BankInterestOrFee>,
}

/// A bank statement whose figures are consistent.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BankStatement {
    /// The transactions, oldest first.
    pub movements: Vec<BankTransaction>,
    /// The last four digits of the account, if the file names it.
    pub account_digits: Option<String>,
}

impl BankStatement {
    fn credit_or_debit_amounts(&self, credit: bool) -> impl Iterator<Item = i64> {
        self.movements.iter().filter(move |one| one.credit == credit).map(|one| one.amount.as_i64())
    }
    /// The sum of the credits.
    pub fn total_credits(&self) -> Fen {
        Fen::new(self.credit_or_debit_amounts(true).sum())
    }
    /// The sum of the debits, as a positive amount.
    pub fn total_debits(&self) -> Fen {
        Fen::new(-self.credit_or_debit_amounts(false).sum::<i64>())
    }
    /// The balance before the first row; `None` for a statement without balances.
    pub fn opening_balance(&self) -> Option<Fen> {
        let mut moved = 0;
        self.movements.iter().find_map(|one| {
            moved += one.amount.as_i64();
            Some(Fen::new(one.balance?.as_i64() - moved))
        })
    }
    /// The balance after the last row.
    pub fn closing_balance(&self) -> Option<Fen> {
        Some(Fen::new(self.opening_balance()?.as_i64() + self.total_credits().as_i64() - self.total_debits().as_i64()))
    }
    /// The first and the last day.
    pub fn period(&self) -> Option<(Day, Day)> {
        let days = || self.movements.iter().map(|one| one.day);
        days().min().zip(days().max())
    }
}

/// Parses a cell that labels a control total: the total's function, and the text after the colon.
fn parse_control_total_label(cell: &str) -> Option<(ControlTotalFn, String)> {
    let (label, value) = cell.split_once([':', '：']).unwrap_or((cell, ""));
    let label = table::header_name(label);
    let (_, figure) = CONTROL_TOTAL_LABELS.iter().find(|(labels, _)| labels.split(' ').any(|known| known == label))?;
    Some((*figure, value.to_owned()))
}

/// Moves the rows of control totals to the table's notes. Empty rows replace them, because totals refer to row
/// positions.
fn move_control_totals_to_notes(table: &mut Table) {
    let labelled = |row: &Row| {
        row.filled().any(|cell| {
            parse_control_total_label(cell).is_some() || cell.contains("本页收入") || cell.contains("本页支出")
        })
    };
    let all = table.rows.iter().chain(table.totals.iter().map(|total| &total.row));
    let below: Vec<usize> = all
        .filter(|row| {
            row.filled().all(|cell| parse_control_total_label(cell).is_some_and(|(_, value)| value.is_empty()))
        })
        .map(|row| row.number + 1)
        .collect();
    let mut rows = std::mem::take(&mut table.rows);
    for row in &mut rows {
        let moves = table::date(table.text(row, COL_DAY)).is_ok()
            && [COL_MONEY_IN, COL_MONEY_OUT, COL_AMOUNT].iter().any(|at| !is_blank_cell(table.text(row, *at)));
        if below.contains(&row.number) || (!moves && labelled(row)) {
            table.notes.push(std::mem::take(row));
        }
    }
    table.rows = rows;
    table.notes.extend(table.totals.extract_if(.., |total| labelled(&total.row)).map(|total| total.row));
}

/// Prepares a statement for display: keeps the rows of control totals, and masks account numbers in titles and notes.
/// A summary may name a person, so only its keyword for interest or a fee stays.
pub fn scrub_personal_data(table: &mut Table) {
    move_control_totals_to_notes(table);
    table.rows.retain(|row| !row.cells.is_empty());
    let (account, digits) = (table.header.index(COL_ACCOUNT), find_account_digits(table).unwrap_or_default());
    table.rows.iter_mut().filter_map(|row| row.cells.get_mut(account?)).for_each(|cell| cell.clone_from(&digits));
    for row in
        table.header.above.iter_mut().filter(|row| row.cells.iter().any(|cell| contains_account_like_number(cell)))
    {
        row.cells.extend(find_account_digits_in_heading(&row.cells).map(|own| format!("尾号{own}")));
    }
    let summary = table.header.index(COL_SUMMARY);
    for cell in table.rows.iter_mut().filter_map(|row| row.cells.get_mut(summary?)) {
        *cell = detect_interest_or_fee(cell).map(|(_, word)| word.to_owned()).unwrap_or_default();
    }
    let rows = table
        .header
        .above
        .iter_mut()
        .chain(&mut table.notes)
        .chain(table.totals.iter_mut().map(|total| &mut total.row));
    for cell in rows.flat_map(|row| &mut row.cells).filter(|cell| contains_account_like_number(cell)) {
        *cell = cell.replace(|c: char| c.is_numeric(), "*");
    }
}

/// Whether a word means money in.
pub(super) fn parse_direction(text: &str) -> Option<bool> {
    match plain(text).as_str() {
        "贷" | "贷方" | "收" | "收入" | "转入" | "c" | "credit" | "in" => Some(true),
        "借" | "借方" | "支" | "支出" | "转出" | "d" | "debit" | "out" => Some(false),
        _ => None,
    }
}

fn read_transaction(r: &mut CellReader<'_>, row: &Row) -> Option<BankTransaction> {
    let (day, balance) = (r.read_date(row, COL_DAY), r.read_money(row, COL_BALANCE));
    let (credit, fen) = if r.is_filled(row, COL_MONEY_IN) || r.is_filled(row, COL_MONEY_OUT) {
        let [came, went] = [COL_MONEY_IN, COL_MONEY_OUT].map(|at| r.read_money(row, at).map_or(0, Fen::as_i64));
        (came != 0, came - went)
    } else if r.is_filled(row, COL_AMOUNT) {
        let credit = r.parse_cell(row, COL_DIRECTION, |text, _| parse_direction(text).ok_or("ledger-row-word"));
        let fen = r.read_money(row, COL_AMOUNT)?.as_i64();
        (credit.unwrap_or(fen > 0), if credit == Some(false) { -fen } else { fen })
    } else {
        r.faults.push(RowError::new(row.number, 0, "ledger-row-no-movement", ""));
        return None;
    };
    let (serial, nature) = (
        hash_serial_number(&r.cell_text(row, COL_SERIAL)),
        detect_interest_or_fee(&r.cell_text(row, COL_SUMMARY)).map(|(one, _)| one),
    );
    let fee = r.read_money(row, COL_FEE).map_or(0, |fee| fee.as_i64().abs());
    Some(BankTransaction { row: row.number, fee, day: day?, amount: Fen::new(fen), credit, balance, serial, nature })
}

/// Finds the rows whose balance does not follow from the previous balance.
fn find_running_balance_errors(movements: &[BankTransaction]) -> Vec<RowError> {
    let (mut running, mut faults) = (None::<Fen>, Vec::new());
    for one in movements {
        let expected = running.and_then(|before| before.checked_add(Fen::new(one.amount.as_i64() - one.fee)));
        running = one.balance.or(expected);
        faults.extend(
            expected
                .filter(|_| running != expected)
                .map(|expected| RowError::new(one.row, 0, "ledger-row-balance", &expected.to_string())),
        );
    }
    faults
}

/// Scores a candidate order of the rows (lower is better): the number of inconsistent balances, and whether the dates
/// are unsorted.
fn count_row_order_inconsistencies(movements: &[BankTransaction]) -> (usize, bool) {
    (find_running_balance_errors(movements).len(), !movements.is_sorted_by_key(|one| one.day))
}

/// Whether the balances add up only with money in and out swapped. People mistake a bank's debit column (借方) for
/// income, which it is in their own books.
fn are_debit_and_credit_swapped(movements: &[BankTransaction]) -> bool {
    let mut turned: Vec<BankTransaction> =
        movements.iter().map(|one| BankTransaction { amount: Fen::new(-one.amount.as_i64()), ..*one }).collect();
    let forwards = count_row_order_inconsistencies(&turned);
    turned.reverse();
    count_row_order_inconsistencies(movements) != (0, false)
        && forwards.min(count_row_order_inconsistencies(&turned)) == (0, false)
}

/// Checks the control totals. Each value follows its label, or is in the next filled cell or in the cell below.
fn check_control_totals(r: &mut CellReader<'_>, statement: &BankStatement) {
    let rows: BTreeMap<usize, &Row> =
        r.table.header.above.iter().chain(&r.table.notes).map(|row| (row.number, row)).collect();
    let cells = rows.values().flat_map(|row| {
        row.cells.iter().enumerate().filter_map(move |(at, cell)| Some((row, at, parse_control_total_label(cell)?)))
    });
    for (row, at, (figure, own)) in cells.take(100) {
        let next = row.cells.iter().skip(at + 1).find(|cell| !is_blank_cell(cell)).map_or("", String::as_str);
        let below = rows.get(&(row.number + 1)).map_or("", |row| row.get(at));
        let stated =
            [own.as_str(), next, below].into_iter().find_map(|text| table::money(text.trim_end_matches('笔'), "").ok());
        if let Some((_, found)) =
            stated.zip(figure(statement)).filter(|(stated, found)| stated.unsigned_abs() != found.unsigned_abs())
        {
            r.faults.push(RowError::new(row.number, at + 1, "ledger-row-sum", &Fen::new(found).to_string()));
        }
    }
}

/// Checks the sums in each page's footer against the rows since the footer before.
fn check_page_totals(r: &mut CellReader<'_>, statement: &BankStatement) {
    let by_row: BTreeMap<usize, &BankTransaction> = statement.movements.iter().map(|one| (one.row, one)).collect();
    for (label, credit) in [("本页收入合计", true), ("本页支出合计", false)] {
        let read = |row: &Row| {
            let text = plain(&row.text());
            let figure = text.split_once(label)?.1.trim_start_matches(':').split(char::is_alphabetic).next()?;
            Some((row.number, table::money(figure, "").ok()?))
        };
        let mut from = 0;
        for (until, stated) in r.table.notes.iter().filter_map(read).collect::<BTreeMap<_, _>>() {
            let page = by_row.range(std::mem::replace(&mut from, until)..until).filter(|(_, one)| one.credit == credit);
            let found = page.map(|(_, one)| one.amount.as_i64()).sum::<i64>().abs();
            r.faults.extend(
                (found != stated.abs())
                    .then(|| RowError::new(until, 1, "ledger-row-sum", &Fen::new(found).to_string())),
            );
        }
    }
}

/// Reads a statement in either date order. Two equal rows both count, unless they share a serial number.
///
/// # Errors
/// Unreadable cells, a duplicate row, swapped sides, or a balance, total or count that does not match the rows.
pub fn read_statement(table: &Table, words: BilingualLabelLookup<'_>) -> Result<BankStatement, Vec<RowError>> {
    let mut table = table.clone();
    move_control_totals_to_notes(&mut table);
    let mut r = CellReader::new(&table, words)?;
    let (mut movements, mut serials) = (Vec::new(), BTreeMap::new());
    for row in table.rows.iter().filter(|row| !row.cells.is_empty()) {
        let Some(one) = read_transaction(&mut r, row) else { continue };
        let first = *serials.entry((r.cell_text(row, COL_SERIAL), one.day, one.amount, one.balance)).or_insert(one.row);
        if first != one.row && r.is_nonzero(row, COL_SERIAL) {
            r.faults.push(RowError::new(one.row, 0, "ledger-row-twice", "").with_other_row(first));
        }
        movements.push(one);
    }
    // Some banks write every debit with a minus.
    let unsigned =
        movements
            .iter()
            .map(|one| {
                if one.credit { *one } else { BankTransaction { amount: Fen::new(-one.amount.as_i64().abs()), ..*one } }
            })
            .collect();
    let signed = movements.iter().all(|one| one.credit || one.amount >= Fen::default()).then_some(unsigned);
    let orders = signed
        .into_iter()
        .chain([movements])
        .flat_map(|all: Vec<BankTransaction>| [all.clone(), all.into_iter().rev().collect()]);
    let movements = orders.min_by_key(|all| count_row_order_inconsistencies(all)).unwrap_or_default();
    let split_fee = |one: BankTransaction| {
        let fee = BankTransaction {
            amount: Fen::new(-one.fee),
            fee: 0,
            credit: false,
            balance: None,
            serial: None,
            nature: Some(BankInterestOrFee::Fee),
            ..one
        };
        (one.fee != 0).then_some(fee).into_iter().chain([BankTransaction { fee: 0, ..one }])
    };
    let movements = movements.into_iter().flat_map(split_fee).collect();
    let statement = BankStatement { movements, account_digits: find_account_digits(&table) };
    if r.faults.is_empty() && are_debit_and_credit_swapped(&statement.movements) {
        r.faults.push(RowError::new(table.header.row.number, 0, "ledger-row-turned", ""));
    }
    if r.faults.is_empty() {
        r.faults = find_running_balance_errors(&statement.movements);
    }
    if r.faults.is_empty() {
        check_control_totals(&mut r, &statement);
        check_page_totals(&mut r, &statement);
    }
    r.check_money_totals(COL_MONEY_IN, &[]);
    r.check_money_totals(COL_MONEY_OUT, &[]);
    r.check_money_totals(
        COL_AMOUNT,
        &[(0, true, statement.total_credits().as_i64() - statement.total_debits().as_i64())],
    );
    r.into_result(statement)
}

//! Reads the cells of a journal's rows. Whether a row is a movement is decided later, by the balances.

use super::columns::{
    COL_ACCOUNT, COL_AMOUNT, COL_DAY, COL_DIRECTION, COL_ITEM, COL_MONTH, COL_PAYEE, COL_VOUCHER, COL_WORDS, Lane,
    list_lanes,
};
use super::days::WrittenDay;
use civic::build::import::{BilingualLabelLookup, CellReader};
use civic::cash::agency_list::AgencyLine;
use civic::cash::movement::CashCategory;
use civic::money::{Fen, sum_amounts};
use civic::people::table::{RowError, mask_long_numbers};
use civic::text::is_chinese_char;
use civic::time::Day;
use std::collections::BTreeSet;
use table::{Row, Table, plain};

const TEXT_CHARS_MAX: usize = 120;

/// A cell labels its row only if it has no other Chinese character. So 三月电费合计 and 收上年结转资金 are movements.
const LABEL_CHARS: &str = "一二三四五六七八九十本上下当今年月日期页季度初末底份累合小总计共发生额及与和余结存转过次承前接收入支出止至截借贷方现金银行款库账面建时有的自来元";
const ACCOUNT_WORDS: [&str; 4] = ["现金", "银行", "存款", "账户"];
const DITTO_MARKS: [&str; 4] = ["同上", "〃", "″", "\""];

/// What a row says that it is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Label {
    Balance,
    MonthTotal,
    /// Of a day, a page or the whole file.
    Total,
    /// A total that may include rows which the file lacks, such as the year's so far.
    RunningTotal,
}

#[derive(Clone, Debug)]
pub(super) struct JournalRow {
    pub number: usize,
    /// The position of its lane. A row of the table gives one of these for each.
    pub lane: usize,
    pub account: String,
    /// With the words that say so.
    pub label: Option<(Label, String)>,
    /// Its own day, or else the one above. The fault counts only if the row is a movement.
    pub day: Result<WrittenDay, RowError>,
    pub has_own_day: bool,
    /// The filled cells of income, and of spending. Red ink is negative.
    pub sides: [Vec<Fen>; 2],
    pub balance: Option<Fen>,
    pub words: String,
    pub payee: String,
    pub voucher: String,
    pub subject: String,
    pub item: Option<CashCategory>,
}

impl JournalRow {
    pub(super) fn came(&self) -> Fen {
        let [came, _] = &self.sides;
        sum_amounts(came.iter().copied())
    }

    pub(super) fn went(&self) -> Fen {
        let [_, went] = &self.sides;
        sum_amounts(went.iter().copied())
    }

    pub(super) fn net(&self) -> Fen {
        Fen::new(self.came().as_i64() - self.went().as_i64())
    }

    pub(super) fn has_amounts(&self) -> bool {
        self.sides.iter().flatten().any(|amount| *amount != Fen::default())
    }

    pub(super) fn has_figures(&self) -> bool {
        self.has_amounts() || self.balance.is_some()
    }

    pub(super) fn is_opening(&self) -> bool {
        self.label.as_ref().is_some_and(is_opening_label)
    }

    /// An opening balance comes first, and any other balance last.
    pub(super) fn rank_around_lists(&self) -> u8 {
        match self.label {
            _ if self.is_opening() => 0,
            Some((Label::Balance, _)) => 2,
            _ => 1,
        }
    }

    /// One line for each amount, so that a row with both sides hides neither.
    pub(super) fn list_lines(&self, day: Day) -> impl Iterator<Item = AgencyLine> {
        let [came, went] = &self.sides;
        let signed = came.iter().map(|cell| (*cell, 1)).chain(went.iter().map(|cell| (*cell, -1)));

        signed.filter(|(cell, _)| *cell != Fen::default()).map(move |(cell, sign)| {
            let line = AgencyLine::new(day, Fen::new(sign * cell.as_i64()), cell < Fen::default());
            let item = self.item.filter(|item| item.fits_amount(line.side()));

            AgencyLine {
                words: self.words.clone(),
                payee: self.payee.clone(),
                voucher: self.voucher.clone(),
                subject: if item.is_some() { String::new() } else { self.subject.clone() },
                is_item_stated: item.is_some(),
                item,
                ..line
            }
        })
    }
}

fn read_label(cell: &str) -> Option<(Label, String)> {
    let text = plain(cell);
    let words: String = text.chars().filter(|letter| is_chinese_char(*letter)).collect();
    let has = |parts: &str| parts.split(' ').any(|part| words.contains(part));

    let label = match text.trim_end_matches(':') {
        "total" | "totals" | "subtotal" => Label::Total,
        "openingbalance" | "closingbalance" | "broughtforward" | "carriedforward" => Label::Balance,
        _ if !words.chars().all(|letter| LABEL_CHARS.contains(letter)) => return None,
        _ if has("累计 过次 承前 上页 下页 前页 次页") || (has("计 发生") && has("本年 今年 季")) => {
            Label::RunningTotal
        }
        _ if has("计 发生") && has("月") && !text.contains(['-', '~', '至']) => Label::MonthTotal,
        _ if has("计 发生") => Label::Total,
        _ if has("余 结 期初 年初 建账") => Label::Balance,
        _ => return None,
    };
    Some((label, words))
}

fn is_opening_label((label, words): &(Label, String)) -> bool {
    *label == Label::Balance && words.contains(['初', '上'])
}

/// A sheet for each month is still one account.
fn name_account(cell: &str) -> String {
    let text = plain(cell);
    let parts = text.split_inclusive(['年', '月', '份']).map(|part| match part.strip_suffix(['年', '月', '份']) {
        Some(dated) => {
            dated.trim_end_matches(|letter: char| letter.is_numeric() || "一二三四五六七八九十".contains(letter))
        }
        None => part,
    });
    parts.collect()
}

/// `true` for income.
fn read_direction(cell: &str) -> Option<bool> {
    let text = plain(cell);
    let is_income = text.contains(['收', '借']) || text == "in";
    let is_spending = text.contains(['支', '贷', '付']) || text == "out";

    (is_income != is_spending).then_some(is_income)
}

/// The figure behind a label, in its own cell or in a later one: `期初余额：5,000元`.
fn find_labelled_figure(row: &Row) -> Option<Fen> {
    let cells = row.filled().skip_while(|cell| read_label(cell).is_none());
    let mut texts = cells.map(|cell| cell.rsplit([':', '：']).next().unwrap_or(cell));

    let fen = texts.find_map(|text| table::money(text, "").ok())?;
    (fen.saturating_abs() <= Fen::MAX.as_i64()).then_some(Fen::new(fen))
}

struct RowReader<'t> {
    cells: CellReader<'t>,
    lanes: Vec<Lane>,
    /// Whether a table with one column of amounts says by their signs which way they went.
    is_signed: bool,
    account: String,
    month: String,
    day_above: Option<WrittenDay>,
}

impl RowReader<'_> {
    fn read_text(&self, row: &Row, column: usize) -> String {
        mask_long_numbers(&self.cells.cell_text(row, column)).chars().take(TEXT_CHARS_MAX).collect()
    }

    /// Signatures and second rows of headings stand in the columns of money too. They have neither a day nor a digit.
    fn read_money(&mut self, row: &Row, column: usize, has_own_day: bool) -> Option<Fen> {
        let text = self.cells.cell_text(row, column);
        let is_money = table::money(&text, "").is_ok();
        let is_prose = !text.contains(|letter: char| letter.is_ascii_digit())
            || text.contains([':', '：', '页'])
            || table::date(&text).is_ok();

        match text.as_str() {
            // A ledger writes this where nothing is left.
            "平" => Some(Fen::default()),
            _ if !is_money && is_prose && !has_own_day => None,
            _ => self.cells.read_money(row, column),
        }
    }

    fn read_sides(&mut self, row: &Row, lane: &Lane, label: Option<&str>, has_own_day: bool) -> [Vec<Fen>; 2] {
        let (mut came, mut went) = (Vec::new(), Vec::new());
        for [came_column, went_column] in &lane.sides {
            came.extend(self.read_money(row, *came_column, has_own_day));
            went.extend(self.read_money(row, *went_column, has_own_day));
        }

        let amount = lane.sides.is_empty().then(|| self.read_money(row, COL_AMOUNT, has_own_day)).flatten();
        let Some(amount) = amount.filter(|amount| *amount != Fen::default()) else { return [came, went] };

        let stated = read_direction(&self.cells.cell_text(row, COL_DIRECTION));
        match stated.or(label.and_then(read_direction)) {
            Some(true) => came.push(amount),
            Some(false) if self.is_signed => went.push(Fen::new(-amount.as_i64())),
            Some(false) => went.push(amount),
            None if label.is_some() => {}
            None if !self.is_signed => self.cells.faults.push(RowError::new(row.number, 0, "agency-row-no-side", "")),
            None if amount > Fen::default() => came.push(amount),
            None => went.push(Fen::new(-amount.as_i64())),
        }
        [came, went]
    }

    /// Also returns whether the row has a day of its own.
    fn read_day(&mut self, row: &Row, is_labelled: bool) -> (Result<WrittenDay, RowError>, bool) {
        let month = self.cells.cell_text(row, COL_MONTH);
        if month.starts_with(char::is_numeric) {
            self.month = month;
        }

        let text = self.read_text(row, COL_DAY);
        let column = self.cells.table.cell(row, COL_DAY).map_or(0, |cell| cell.column);
        let fault = RowError::new(row.number, column, "ledger-row-day", &text);

        if !self.cells.is_filled(row, COL_DAY) || DITTO_MARKS.contains(&text.as_str()) {
            return (self.day_above.ok_or(fault), false);
        }

        let day = WrittenDay::parse(&text, &self.month);
        if day.is_some() && !is_labelled {
            self.day_above = day;
        }
        (day.ok_or(fault), day.is_some())
    }

    fn read_row(&mut self, row: &Row) -> Vec<JournalRow> {
        let texts = [COL_WORDS, COL_DAY, COL_VOUCHER, COL_MONTH].map(|column| self.cells.table.text(row, column));
        let label = texts.into_iter().chain(row.filled().next()).find_map(read_label);
        let (day, has_own_day) = self.read_day(row, label.is_some());

        let [words, subject, payee, voucher] =
            [COL_WORDS, COL_ITEM, COL_PAYEE, COL_VOUCHER].map(|column| self.read_text(row, column));
        let shared = JournalRow {
            number: row.number,
            lane: 0,
            account: String::new(),
            item: self.cells.parse_enum(&subject),
            sides: [Vec::new(), Vec::new()],
            balance: None,
            label,
            day,
            has_own_day,
            words,
            payee,
            voucher,
            subject,
        };

        let lanes = self.lanes.clone().into_iter().enumerate();
        let mut rows: Vec<JournalRow> =
            lanes.map(|(at, lane)| self.read_figures(row, &lane, JournalRow { lane: at, ..shared.clone() })).collect();

        self.follow_account(row, &rows);
        rows.iter_mut().for_each(|read| read.account.clone_from(&self.account));
        rows
    }

    fn read_figures(&mut self, row: &Row, lane: &Lane, read: JournalRow) -> JournalRow {
        let label_words = read.label.as_ref().map(|(_, words)| words.as_str());
        let sides = self.read_sides(row, lane, label_words, read.has_own_day);

        let balances: Option<Vec<Fen>> =
            lane.balances.iter().map(|column| self.read_money(row, *column, read.has_own_day)).collect();
        let balance = balances.filter(|all| !all.is_empty()).map(sum_amounts);

        let read = JournalRow { sides, balance, ..read };
        if read.balance.is_some() || !matches!(read.label, Some((Label::Balance, _))) {
            return read;
        }

        // A sheet for the notice board has no column of balances, and states them where there is room.
        let amounts: Vec<Fen> = read.sides.iter().flatten().copied().filter(|fen| *fen != Fen::default()).collect();
        let balance = match amounts.as_slice() {
            [] if self.lanes.len() == 1 && !read.has_amounts() => find_labelled_figure(row),
            [amount] => Some(*amount),
            _ => None,
        };
        JournalRow { sides: [Vec::new(), Vec::new()], balance, ..read }
    }

    /// An account is named in its column, by a subheading, or by the row of its opening balance.
    fn follow_account(&mut self, row: &Row, read: &[JournalRow]) {
        if self.cells.is_filled(row, COL_ACCOUNT) {
            self.account = name_account(self.cells.table.text(row, COL_ACCOUNT));
            return;
        }

        let opens =
            |read: &JournalRow| read.is_opening() || (read.label.is_none() && !read.has_figures() && !read.has_own_day);
        let named = row.filled().find(|cell| ACCOUNT_WORDS.iter().any(|word| cell.contains(word)));
        if let Some(cell) = named.filter(|_| !self.cells.table.has(COL_ACCOUNT) && read.iter().all(opens)) {
            self.account = name_account(cell);
        }
    }
}

/// A notice may state its opening balance above the headings.
fn find_opening_above(table: &Table) -> Option<&Row> {
    let opens = |row: &&Row| row.filled().find_map(read_label).as_ref().is_some_and(is_opening_label);
    table.header.above.iter().find(opens)
}

/// Every row below the headings that the person has not left out, in the file's order.
pub(super) fn read_rows(
    table: &Table,
    skipped: &BTreeSet<usize>,
    words: BilingualLabelLookup<'_>,
) -> Result<Vec<JournalRow>, Vec<RowError>> {
    let lanes = list_lanes(table);
    if lanes.is_empty() {
        return Err(vec![RowError::new(table.header.row.number, 0, "agency-row-no-amounts", "")]);
    }

    let is_negative = |row: &&Row| table::money(table.text(row, COL_AMOUNT), "").is_ok_and(|fen| fen < 0);
    let is_paid = |row: &&Row| read_direction(table.text(row, COL_DIRECTION)) != Some(true);
    let payments = || table.rows.iter().filter(is_paid);
    let is_signed = match payments().filter(is_negative).count() {
        0 => false,
        // Beside a column of directions, a few negative amounts are red ink.
        negative_count => !table.has(COL_DIRECTION) || 2 * negative_count > payments().count(),
    };

    let mut reader = RowReader {
        cells: CellReader::new(table, words)?,
        lanes,
        is_signed,
        account: String::new(),
        month: String::new(),
        day_above: None,
    };

    let mut source: Vec<&Row> =
        table.rows.iter().chain(&table.notes).chain(table.totals.iter().map(|total| &total.row)).collect();
    source.retain(|row| !skipped.contains(&row.number));
    source.sort_by_key(|row| row.number);

    let mut rows: Vec<JournalRow> = source.into_iter().flat_map(|row| reader.read_row(row)).collect();
    if let Some((above, first)) = find_opening_above(table).filter(|_| reader.lanes.len() == 1).zip(rows.first()) {
        let opening = JournalRow {
            number: above.number,
            label: above.filled().find_map(read_label),
            sides: [Vec::new(), Vec::new()],
            balance: find_labelled_figure(above),
            ..first.clone()
        };
        rows.insert(0, opening);
    }

    if reader.cells.faults.is_empty() { Ok(rows) } else { Err(reader.cells.faults) }
}

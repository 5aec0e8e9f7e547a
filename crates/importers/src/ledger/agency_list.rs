//! Reads the journal of the township's agency. Its running balance must prove each amount that was read.

use civic::build::import::{BilingualLabelLookup, CellReader};
use civic::cash::agency_list::ListedLine;
use civic::cash::movement::CashCategory;
use civic::money::Fen;
use civic::people::table::{RowError, mask_long_numbers};
use civic::time::Day;
use table::{Column, Row, Table, plain};

pub const AGENCY_COLUMNS: &[Column<'_>] = &[
    Column::needed(&["日期", "Day", "记账日期", "凭证日期", "业务日期", "时间", "date", "日"]),
    Column::needed(&["摘要", "Words", "事由", "用途", "说明"]),
    Column::needed(&["收入", "In", "收入金额", "借方", "借方金额"]).once(),
    Column::needed(&["支出", "Out", "支出金额", "贷方", "贷方金额", "付出"]).once(),
    Column::needed(&["余额", "Balance", "结存", "结余"]).once(),
    Column::optional(&["收支项目", "Item", "类别", "对方科目", "科目"]),
    Column::optional(&["对方单位", "Payee", "收款人", "收款单位", "对方户名"]),
    Column::optional(&["凭证号", "Voucher", "凭证字号", "凭据号"]),
    Column::optional(&["月", "月份", "Month"]),
];
const COL_DAY: usize = 0;
const COL_WORDS: usize = 1;
const COL_IN: usize = 2;
const COL_OUT: usize = 3;
const COL_BALANCE: usize = 4;
const COL_ITEM: usize = 5;
const COL_PAYEE: usize = 6;
const COL_VOUCHER: usize = 7;
const COL_MONTH: usize = 8;

const TEXT_CHARS_MAX: usize = 120;
const CARRY_WORDS: [&str; 7] = ["期初", "结转", "承前页", "过次页", "上月余额", "上月结余", "建账时有的"];
const TOTAL_WORDS: [&str; 5] = ["本日合计", "本月合计", "本期合计", "本年累计", "小计"];

pub struct Journal {
    pub opening: Fen,
    pub lines: Vec<ListedLine>,
}

struct ReadRow {
    number: usize,
    line: Option<ListedLine>,
    balance: Option<Fen>,
}

/// A journal of one year often leaves the year out. If it has a column for the month, it writes each month once.
fn read_day(reader: &mut CellReader<'_>, row: &Row, year: i16, month: &str) -> Option<Day> {
    let text = reader.cell_text(row, COL_DAY);
    let number = |text: &str| text.trim_end_matches(['月', '日']).parse::<i8>().ok();
    if let Some(day) = number(month).zip(number(&text)).and_then(|(month, day)| Day::new(year, month, day)) {
        return Some(day);
    }

    let with_year = |sign: char| table::date(&format!("{year}{sign}{text}")).ok();
    let yearless = ['年', '-', '/', '.'].into_iter().filter(|_| table::date(&text).is_err()).find_map(with_year);

    match yearless {
        Some(date) => Day::new(date.year, date.month, date.day),
        None => reader.read_date(row, COL_DAY),
    }
}

fn read_row(reader: &mut CellReader<'_>, row: &Row, year: i16, month: &str) -> ReadRow {
    let [came, went] = [COL_IN, COL_OUT].map(|column| reader.read_money(row, column).unwrap_or_default().as_i64());
    let balance = reader.read_money(row, COL_BALANCE);

    let text =
        |column| mask_long_numbers(&reader.cell_text(row, column)).chars().take(TEXT_CHARS_MAX).collect::<String>();
    let [words, item, payee, voucher] = [COL_WORDS, COL_ITEM, COL_PAYEE, COL_VOUCHER].map(text);

    // A balance that is carried forward may stand among the income too.
    let label = plain(&row.text());
    let is_carry = CARRY_WORDS.iter().any(|word| label.contains(word)) && balance == Some(Fen::new(came));
    let is_total = TOTAL_WORDS.iter().any(|word| row.filled().any(|cell| plain(cell) == *word));
    if came == went || is_carry || is_total {
        return ReadRow { number: row.number, line: None, balance };
    }

    let item = reader.parse_enum::<CashCategory>(&item);
    let amount = Fen::new(came - went);
    let is_reversal = came < 0 || went < 0;
    let line = read_day(reader, row, year, month).map(|day| ListedLine {
        day,
        amount,
        is_reversal,
        words,
        payee,
        voucher,
        item,
    });
    ReadRow { number: row.number, line, balance }
}

fn prove_balances(rows: &[ReadRow]) -> Result<Fen, RowError> {
    let mut moved = 0;
    let mut opening = None;
    let mut unproved = None;

    for row in rows {
        if let Some(line) = &row.line {
            moved += line.amount.as_i64();
            unproved = Some(row.number);
        }
        let Some(stated) = row.balance else { continue };

        let expected = *opening.get_or_insert(stated.as_i64() - moved) + moved;
        if stated.as_i64() != expected || expected < 0 {
            return Err(RowError::new(row.number, 0, "agency-row-balance", &Fen::new(expected).to_string()));
        }
        unproved = None;
    }

    let last = rows.last().map_or(0, |row| row.number);
    match (opening, unproved) {
        (Some(opening), None) if opening >= 0 => Ok(Fen::new(opening)),
        (_, row) => Err(RowError::new(row.unwrap_or(last), 0, "agency-row-no-balance", "")),
    }
}

/// Reads a journal whose newest line stands first or last.
///
/// # Errors
/// Unreadable cells, or the first row whose balance does not follow from the rows before it.
pub fn read_journal(table: &Table, words: BilingualLabelLookup<'_>, year: i16) -> Result<Journal, Vec<RowError>> {
    let mut reader = CellReader::new(table, words)?;
    let mut rows = Vec::new();
    let mut month = String::new();

    for row in &table.rows {
        if reader.is_filled(row, COL_MONTH) {
            month = reader.cell_text(row, COL_MONTH);
        }
        rows.push(read_row(&mut reader, row, year, &month));
    }
    let mut rows = reader.into_result(rows)?;

    let days = || rows.iter().filter_map(|row| Some(row.line.as_ref()?.day));
    if days().next() > days().next_back() {
        rows.reverse();
    }
    let opening = prove_balances(&rows).map_err(|fault| vec![fault])?;
    Ok(Journal { opening, lines: rows.into_iter().filter_map(|row| row.line).collect() })
}

#[cfg(test)]
mod tests {
    use super::*;
    use civic::people::table::parse_table;

    fn read(text: &str) -> Result<(i64, Vec<i64>), (usize, &'static str)> {
        let table = parse_table(text, AGENCY_COLUMNS).unwrap();
        let journal = read_journal(&table, &|_| [String::new(), String::new()], 2026);

        let journal = journal.map_err(|faults| (faults[0].row, faults[0].key))?;
        Ok((journal.opening.as_i64(), journal.lines.iter().map(|line| line.amount.as_i64()).collect()))
    }

    #[test]
    fn layouts_of_one_journal_give_the_same_lines() {
        let layouts = [
            "日期,摘要,收入,支出,余额\n2026-04-02,租金,50,,150\n2026-04-09,电费,,20,130",
            "月,日,摘要,收入,支出,余额\n4,2,租金,50,,150\n,9,电费,,20,130",
            "2026年,,摘要,收入,支出,余额\n月,日,,,,\n4,2,租金,50,,150\n4,9,电费,,20,130",
            "日期,摘要,收入,支出,余额\n2026-04-09,电费,,20,130\n2026-04-02,租金,50,,150",
            "日期,摘要,收入,支出,余额\n2026-04-01,上月结转,100,,100\n4月2日,租金,50,,\n4/9,电费,-20,,130",
            "竹溪村银行存款日记账\n凭证日期,凭证号,摘要,借方,贷方,余额\n,,期初余额,,,100\n2026/4/2,记1,租金,50,,150\n\
             2026/4/9,记2,电费,,20,130\n,,本月合计,50,20,130\n,,本年累计,950,820,130",
        ];
        for layout in layouts {
            assert_eq!(read(layout), Ok((10_000, vec![5000, -2000])), "{layout}");
        }
    }

    #[test]
    fn a_line_that_the_balance_does_not_prove_is_refused() {
        let head = "日期,摘要,收入,支出,余额\n2026-04-02,租金,50,,150\n";
        assert_eq!(read(&format!("{head}2026-04-09,电费,,20,100")), Err((3, "agency-row-balance")));
        assert_eq!(read(&format!("{head}2026-04-09,电费,,20,120\n2026-04-10,纸,,5,")).unwrap_err().0, 3);
    }
}

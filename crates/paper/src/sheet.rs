//! Writes a table as a workbook (.xlsx). The crate `table` reads workbooks.

mod grid;
mod texts;

pub use grid::{CellContent, SheetGrid, SumFormula};
pub use texts::{read_texts, replace_texts};

use rust_xlsxwriter::{ExcelDateTime, Format, Formula, Workbook, Worksheet, XlsxError};

/// Excel's number for the paper size A4.
const EXCEL_A4_PAPER_SIZE_CODE: u8 = 9;
/// Excel's limit on page breaks in one sheet.
const PAGE_BREAKS_MAX: usize = 1023;
/// The minimum and maximum column width, in characters.
const COLUMN_WIDTH_RANGE: (usize, usize) = (8, 48);

/// The error from writing a workbook.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum SheetError {
    /// Writing failed; holds the cause.
    #[error("the workbook cannot be written: {0}")]
    NotWritten(String),
}

impl From<XlsxError> for SheetError {
    fn from(error: XlsxError) -> Self {
        Self::NotWritten(error.to_string())
    }
}

/// One cell of a table that is written. The caller states its type: the writer never guesses one from a text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SheetCell {
    /// Text, also where it looks like a number or a formula. An empty text is an empty cell.
    Text(String),
    /// A decimal number, as its digits and the number of decimal places: `Number(250, 2)` is 2.5.
    Number(i64, u8),
    /// Money in fen. It is written in yuan.
    Money(i64),
    /// Year, month and day.
    Day(u16, u8, u8),
}

impl From<String> for SheetCell {
    fn from(text: String) -> Self {
        Self::Text(text)
    }
}

impl std::fmt::Display for SheetCell {
    /// Formats the cell for CSV, in a form that spreadsheets read in any locale: `12500.50`, `2.5`, `2026-04-12`.
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Self::Text(text) => f.write_str(text),
            Self::Number(digits, places) => {
                f.write_str(format_decimal(*digits, *places).trim_end_matches('0').trim_end_matches('.'))
            }
            Self::Money(fen) => f.write_str(format_decimal(*fen, 2).trim_end_matches(".00")),
            Self::Day(year, month, day) => write!(f, "{year:04}-{month:02}-{day:02}"),
        }
    }
}

/// Formats `digits` with a decimal point before the last `places` digits.
fn format_decimal(digits: i64, places: u8) -> String {
    let places = usize::from(places);
    let mut text = format!("{:0width$}", digits.unsigned_abs(), width = places + 1);
    text.insert(text.len() - places, '.');
    if digits < 0 { format!("-{text}") } else { text }
}

/// A table as a workbook with one sheet. Numbers, money and days can be summed and sorted. No cell is a formula.
///
/// # Errors
/// [`SheetError::NotWritten`].
pub fn write_table_workbook<C: Clone + Into<SheetCell>>(
    name: &str,
    head: &[String],
    rows: &[Vec<C>],
) -> Result<Vec<u8>, SheetError> {
    let mut grid = SheetGrid::new(name, Vec::new(), head.to_vec());
    for row in rows {
        grid.push_data_row(row.iter().cloned().map(|cell| CellContent::Value(cell.into())));
    }
    write_grid_workbook(&[grid])
}

/// A workbook with one sheet for each grid. Each formula carries its result, so a reader that does not calculate sees it too.
///
/// # Errors
/// [`SheetError::NotWritten`], also for two sheets of one name.
pub fn write_grid_workbook(grids: &[SheetGrid]) -> Result<Vec<u8>, SheetError> {
    let mut book = Workbook::new();
    for grid in grids {
        fill_worksheet(book.add_worksheet(), grid)?;
    }
    Ok(book.save_to_buffer()?)
}

fn fill_worksheet(sheet: &mut Worksheet, grid: &SheetGrid) -> Result<(), SheetError> {
    // Excel limits sheet names to 31 characters and forbids some characters.
    let name: String = grid.name.chars().filter(|c| !"[]:*?/\\'".contains(*c) && !c.is_control()).take(31).collect();
    if !name.trim().is_empty() {
        sheet.set_name(name)?;
    }
    let bold = Format::new().set_bold();
    // With the format `@`, a text stays text when a person edits its cell.
    let plain = ["@", "General", "#,##0.00", "yyyy-mm-dd"].map(|code| Format::new().set_num_format(code));
    let strong = plain.clone().map(Format::set_bold);
    let mut top = 0;
    for title in &grid.titles {
        sheet.write_string(top, 0, title)?;
        top += 1;
    }
    for (column, text) in (0..).zip(&grid.head) {
        sheet.write_string_with_format(top, column, text, &bold)?;

        // Excel keeps only 15 digits of an account number that is typed into a cell of any other format.
        let mut cells = grid.rows.iter().filter_map(|line| line.cells.get(usize::from(column)));
        let is_text_column = cells.all(|cell| matches!(cell, SheetCell::Text(_)));
        if is_text_column {
            sheet.set_column_format(column, &plain[0])?;
        }

        let mut width = display_width(text);
        for (row, line) in (top + 1..).zip(&grid.rows) {
            let Some(cell) = line.cells.get(usize::from(column)) else { continue };
            let [words, figure, money, date] = if line.is_total { &strong } else { &plain };
            let shown = cell.to_string();
            let number = || shown.parse::<f64>().map_err(|error| SheetError::NotWritten(error.to_string()));
            let is_money = matches!(cell, SheetCell::Money(_));
            // Money needs room for separators and fen, or the spreadsheet shows `####`.
            width = width.max(display_width(&shown) + if is_money { 6 } else { 0 });
            let format = if is_money { money } else { figure };
            if let Some((_, formula)) = line.formulas.iter().find(|(at, _)| *at == usize::from(column)) {
                sheet.write_formula_with_format(row, column, Formula::new(formula).set_result(&shown), format)?;
                continue;
            }
            match *cell {
                SheetCell::Text(ref text) if text.is_empty() && !is_text_column => continue,
                SheetCell::Text(ref text) => sheet.write_string_with_format(row, column, text, words)?,
                SheetCell::Number(..) | SheetCell::Money(_) => {
                    sheet.write_number_with_format(row, column, number()?, format)?
                }
                SheetCell::Day(year, month, day) => {
                    sheet.write_datetime_with_format(row, column, ExcelDateTime::from_ymd(year, month, day)?, date)?
                }
            };
        }
        let width = u16::try_from(width.clamp(COLUMN_WIDTH_RANGE.0, COLUMN_WIDTH_RANGE.1) + 2).unwrap_or(u16::MAX);
        sheet.set_column_width(column, f64::from(width))?;
    }
    sheet.set_freeze_panes(top + 1, 0)?;
    if top > 0 {
        // A sheet with a title is meant for printing: A4, one page wide, with its title and header on every page.
        sheet
            .set_paper_size(EXCEL_A4_PAPER_SIZE_CODE)
            .set_landscape()
            .set_print_fit_to_pages(1, 0)
            .set_repeat_rows(0, top)?;
        let ends = (top + 2..).zip(&grid.rows).filter(|(_, line)| line.ends_page).map(|(row, _)| row);
        sheet.set_page_breaks(&ends.take(PAGE_BREAKS_MAX).collect::<Vec<u32>>())?;
    }
    Ok(())
}

/// The display width of a text: 1 per ASCII character, 2 per other character.
fn display_width(text: &str) -> usize {
    text.chars().map(|c| if c.is_ascii() { 1 } else { 2 }).sum()
}

#[cfg(test)]
mod tests {
    use super::*;
    use calamine::{Data, Reader as _, Xlsx};

    #[test]
    fn numbers_are_written_exactly_and_without_separators() {
        let numbers = [(0, 0), (100, 0), (250, 2), (1000, 2), (-5, 4)]
            .map(|(digits, places)| SheetCell::Number(digits, places).to_string());
        assert_eq!(numbers, ["0", "100", "2.5", "10", "-0.0005"]);
        assert_eq!(
            [0, 7, -150, 1_250_000].map(|fen| SheetCell::Money(fen).to_string()),
            ["0", "0.07", "-1.50", "12500"]
        );
    }

    #[test]
    fn leading_zeros_long_numbers_and_formulas_stay_text() {
        let texts = ["007", "12", "13800000000", "=1+1", "@SUM(A1)", "+86"].map(str::to_owned);
        let bytes = write_table_workbook("户[册]:*", &texts, &[texts.to_vec()]).unwrap();
        let mut book: Xlsx<_> = Xlsx::new(std::io::Cursor::new(bytes)).unwrap();
        assert_eq!(book.worksheet_range("户册").unwrap().rows().nth(1).unwrap(), texts.map(Data::String));
        assert_eq!(book.worksheet_formula("户册").unwrap().used_cells().count(), 0);
    }

    #[test]
    fn a_formula_names_the_cells_below_the_titles_and_carries_its_exact_result() {
        let mut grid = SheetGrid::new("账", vec!["标题".into()], ["摘要", "收", "支", "余"].map(str::to_owned).into());
        for (came, went) in [(10, 0), (20, 0), (0, 30)] {
            let at = grid.next_row_index();
            let rest = SumFormula::default()
                .plus_cell_range(at.saturating_sub(1)..at, 3)
                .plus_cell_range(at..at + 1, 1)
                .minus_cell_range(at..at + 1, 2);
            let cells = [SheetCell::Text("=1+1".into()), SheetCell::Money(came), SheetCell::Money(went)];
            grid.push_data_row(cells.map(CellContent::Value).into_iter().chain([CellContent::Sum(rest)]));
        }
        grid.push_column_totals("合计", &[1, 2]);
        let mut book: Xlsx<_> = Xlsx::new(std::io::Cursor::new(write_grid_workbook(&[grid]).unwrap())).unwrap();
        let (values, formulas) = (book.worksheet_range("账").unwrap(), book.worksheet_formula("账").unwrap());
        assert_eq!(formulas.get_value((4, 3)).unwrap(), "ROUND(SUM(D4)+SUM(B5)-SUM(C5),2)");
        assert_eq!(formulas.get_value((5, 1)).unwrap(), "ROUND(SUM(B3:B5),2)");
        let results = [(4, 3), (5, 1)].map(|at| values.get_value(at).unwrap().clone());
        assert_eq!(results, [Data::Float(0.0), Data::Float(0.3)]);
        assert_eq!(values.get_value((2, 0)), Some(&Data::String("=1+1".into())));
    }
}

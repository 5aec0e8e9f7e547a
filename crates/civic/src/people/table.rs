//! Helpers shared by all table imports, on top of the `table` crate: errors with their cell position, and dropping
//! unused columns.

use crate::refusal::{RefusalKind, RefusalMessageValue, Refuse};
use crate::text::{self, TextError};
use table::{Cell, Column, Error, Limits, Row, SEPARATORS, Table};
pub use table::{is_formula, marked, unmarked};

/// Maximum number of rows in an imported table.
pub const IMPORT_ROWS_MAX: usize = Limits::OFFICE.rows;

/// A validation error in a table cell, with the cell's content.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RowError {
    /// The row as a spreadsheet counts it, from 1. Titles and empty rows count.
    pub row: usize,
    /// The 1-based column, or `0` for an error in the whole row or table.
    pub column: usize,
    /// The translation key of the message.
    pub key: &'static str,
    /// The cell's content or the missing item, truncated.
    pub found: String,
    /// A related row, such as the first occurrence of a duplicate.
    pub other_row: Option<usize>,
}

impl RowError {
    pub fn new(row: usize, column: usize, key: &'static str, found: &str) -> Self {
        Self { row, column, key, found: found.chars().take(40).collect(), other_row: None }
    }
    /// Creates an error that quotes the cell.
    pub fn at_cell(cell: Cell<'_>, key: &'static str) -> Self {
        Self::new(cell.row, cell.column, key, cell.text)
    }
    pub fn with_other_row(self, other_row: usize) -> Self {
        Self { other_row: Some(other_row), ..self }
    }
}

impl Refuse for RowError {
    fn kind(&self) -> RefusalKind {
        RefusalKind::Invalid
    }
    fn key(&self) -> &'static str {
        self.key
    }
    fn values(&self) -> Vec<(&'static str, RefusalMessageValue)> {
        let int = |n: usize| RefusalMessageValue::Int(i64::try_from(n).unwrap_or(i64::MAX));
        let mut values = vec![
            ("row", int(self.row)),
            ("column", int(self.column)),
            ("found", RefusalMessageValue::Text(self.found.clone())),
        ];
        if let Some(other) = self.other_row {
            values.push(("other", int(other)));
        }
        values
    }
}

impl From<Error> for RowError {
    fn from(error: Error) -> Self {
        let (row, column) = error.place();
        let (key, found) = match error {
            Error::Encoding { .. } => ("import-encoding", String::new()),
            Error::Broken => ("import-workbook", String::new()),
            Error::OldOrLocked => ("import-old", String::new()),
            Error::TooLarge => ("import-too-large", String::new()),
            Error::TooManyRows { max } => ("row-error-too-many", max.to_string()),
            Error::TooManySheets { max } => ("import-too-many-sheets", max.to_string()),
            Error::CellTooLong { max, .. } => ("import-cell-too-long", max.to_string()),
            Error::Empty => ("row-error-empty", String::new()),
            Error::Several(names) => ("import-sheets", names.join(", ")),
            Error::OpenQuote { .. } => ("row-error-quote", String::new()),
            Error::Missing { names, .. } => ("row-error-column-missing", names.join(", ")),
            Error::Doubled { name, .. } => ("row-error-column-twice", name),
            Error::SecondTable { .. } => ("row-error-second-table", String::new()),
            Error::Turned => ("row-error-turned", String::new()),
            Error::SplitNumber { found, .. } => ("row-error-split-number", found),
        };
        Self { row: row.max(1), column, key, found, other_row: None }
    }
}

/// Parses pasted or decoded text within the upload limits. On failure, returns the single reason why it is not a table
/// with these columns.
pub fn parse_table(source: &str, columns: &[Column<'_>]) -> Result<Table, Vec<RowError>> {
    Table::read(source, columns, Limits::OFFICE).map_err(|error| vec![error.into()])
}

/// Reads a cell as one line of at most `max` characters, empty for an empty cell. Fails if it is too long or has an
/// unprintable character.
pub fn parse_text_cell(cell: Cell<'_>, max: usize) -> Result<String, RowError> {
    text::parse_optional_line(unmarked(cell.text), max).map(Option::unwrap_or_default).map_err(|error| match error {
        TextError::TooLong { .. } => RowError::at_cell(cell, "row-error-too-long"),
        _ => RowError::new(cell.row, cell.column, "row-error-characters", ""),
    })
}

/// Empties the columns that the caller did not ask for. All other cells keep their place.
pub fn clear_unused_columns(table: &mut Table) {
    let used = &table.header.columns;
    for row in table.rows.iter_mut().chain([&mut table.header.row]) {
        row.cells
            .iter_mut()
            .enumerate()
            .filter(|(at, _)| !used.contains(&Some(*at)))
            .for_each(|(_, cell)| cell.clear());
    }
}

/// Returns the index of a wanted column, and first adds it beyond all others if the table lacks it.
pub fn add_missing_column(table: &mut Table, wanted: usize, name: &str) -> usize {
    table.header.index(wanted).unwrap_or_else(|| {
        let at = table.rows.iter().chain([&table.header.row]).map(|row| row.cells.len()).max().unwrap_or(0);
        set_cell(&mut table.header.row, at, name);
        table.header.columns.iter_mut().skip(wanted).take(1).for_each(|column| *column = Some(at));
        at
    })
}

/// Moves subheadings that stand alone in their row, such as 1号楼 or 二组, into a wanted column that the table lacks.
pub fn move_subheadings_to_column(table: &mut Table, wanted: usize, name: &str, is_subheading: impl Fn(&str) -> bool) {
    let is_alone =
        |row: &Row| row.filled().count() == 1 && row.filled().all(|cell| cell.len() < 40 && is_subheading(cell));
    if table.has(wanted) || !table.rows.iter().any(is_alone) {
        return;
    }

    let at = add_missing_column(table, wanted, name);
    let mut subheading = String::new();
    table.rows.retain_mut(|row| {
        if is_alone(row) {
            subheading = row.filled().collect();
            return false;
        }
        set_cell(row, at, &subheading);
        true
    });
}

pub fn set_cell(row: &mut Row, at: usize, text: &str) {
    row.cells.resize(row.cells.len().max(at + 1), String::new());
    if let Some(cell) = row.cells.get_mut(at) {
        text.clone_into(cell);
    }
}

/// Writes `texts`, which are keyed by row number, into the column at this position.
pub fn rewrite_column(table: &mut Table, at: usize, texts: &std::collections::BTreeMap<usize, String>) {
    for row in &mut table.rows {
        if let Some(text) = texts.get(&row.number) {
            set_cell(row, at, text);
        }
    }
}

/// Removes data rows above the header. Returns their row numbers, plus those of rows with text only in unused columns,
/// such as headings.
pub fn drop_skipped_rows(table: &mut Table) -> Vec<usize> {
    let shape =
        |row: &Row| row.cells.iter().map(|cell| cell.chars().next().map(|c| c.is_ascii_digit())).collect::<Vec<_>>();
    // Where each household has a card, the first caption looks like the others and is no record.
    let is_no_caption = |row: &&Row| table.repeated.binary_search(&(row.number + 1)).is_err();
    let records: Vec<_> = table.rows.iter().filter(is_no_caption).take(table::HEADER_ROWS_MAX).map(shape).collect();
    let is_record =
        |row: &mut Row| row.filled().count() > 2 && !row.text().contains('：') && records.contains(&shape(row));
    let above: Vec<Row> = table.header.above.extract_if(.., is_record).collect();
    let is_heading = |row: &&Row| {
        table.header.columns.iter().flatten().all(|at| row.get(*at).is_empty())
            && row.filled().any(|cell| cell.contains(char::is_alphabetic))
    };
    above.iter().chain(table.rows.iter().filter(is_heading)).map(|row| row.number).collect()
}

/// The table as tab-separated text that reads back with the same row and column numbers.
pub fn format_as_tsv(table: &Table) -> String {
    let header = &table.header.row;
    let totals = table.totals.iter().map(|total| &total.row);
    let all = table.header.above.iter().chain([header]).chain(&table.rows).chain(totals).chain(&table.notes);
    let numbered = all.map(|row| (row.number, row)).chain(table.repeated.iter().map(|number| (*number, header)));
    let mut rows: Vec<Row> = numbered.map(|(number, row)| Row::new(number, number, &row.cells)).collect();
    rows.sort_by_key(|row| row.number);
    table::rows_to_text(&rows)
}

/// Returns an error for the first total row whose count in `unit` (such as `96人`, 96 people) differs from the number
/// of data rows.
pub fn find_total_row_count_mismatch(table: &Table, unit: &str) -> Option<RowError> {
    let wrong = table.check_count(unit)?;
    // A total row may list subtotals before the total: `男48人，女46人，共94人` (48 men, 46 women, 94 in all).
    let total = table.totals.iter().find(|total| total.row.number == wrong.row)?;
    let text = table::narrow(&total.row.text());
    let agrees = text.split(|c: char| !c.is_ascii_digit()).any(|figure| figure.parse() == Ok(wrong.found));
    let fault = RowError::new(wrong.row, 0, "row-error-count", &format!("{}{unit}", wrong.stated));
    (!agrees).then(|| fault.with_other_row(usize::try_from(wrong.found).unwrap_or_default()))
}

/// Converts a pasted list of people with a header to headerless tab-separated lines in the order of `columns`, keeping
/// line numbers. Returns `None` if there is no header. Fails on an unreadable table or a wrong total.
pub fn reorder_columns(source: &str, columns: &[Column<'_>]) -> Result<Option<String>, RowError> {
    let table = match Table::read(source, columns, Limits::OFFICE) {
        Err(Error::Missing { .. } | Error::Empty | Error::OpenQuote { .. }) => return Ok(None),
        other => other?,
    };
    let ordered = |row: &Row| {
        let cells: Vec<String> = (0..columns.len()).map(|at| table::visible(unmarked(table.text(row, at)))).collect();
        Row::new(row.number, row.line, &cells)
    };
    let rows: Vec<Row> = table.rows.iter().map(ordered).collect();
    find_total_row_count_mismatch(&table, "人").map_or_else(|| Ok(Some(table::rows_to_text(&rows))), Err)
}

/// Replaces each run of 15 or more digits with `*`, since it may be an identity or account number.
pub fn mask_long_numbers(text: &str) -> String {
    let is_digit = |c: &char| matches!(c, '0'..='9' | '０'..='９');
    let chars: Vec<char> = text.chars().collect();
    let runs = chars.chunk_by(|a, b| is_digit(a) && is_digit(b));
    runs.flat_map(|run| if run.len() < 15 { run } else { &['*'] }).collect()
}

/// Returns pasted text, with long numbers masked, if it is safe to show again in the form: that is, if it has few rows
/// and columns.
///
/// Larger text may hold columns that must not be displayed. It was pasted from a spreadsheet, so the user still has it.
pub fn mask_text_if_safe_to_echo(text: &str) -> Option<String> {
    let narrow = |line: &str| !line.contains('\t') && line.split(|c| SEPARATORS.contains(&c) || c == '|').count() < 5;
    (text.len() <= 1 << 16 && text.lines().all(narrow)).then(|| mask_long_numbers(text))
}

#[cfg(test)]
mod tests {
    use super::*;

    const COLUMNS: &[Column] = &[Column::needed(&["姓名"]), Column::optional(&["户"])];

    #[test]
    fn unused_columns_go_and_all_other_cells_keep_their_place() {
        let mut table = parse_table("名单\n\n鞋码,户,姓名,备注\n42,1,甲,外出\n合计,1人\n", COLUMNS).unwrap();
        clear_unused_columns(&mut table);
        assert_eq!(format_as_tsv(&table), "名单\n\n\t户\t姓名\n\t1\t甲\n合计\t1人\n");
    }

    #[test]
    fn what_looks_like_a_formula_is_marked_as_text_and_read_back_as_it_was() {
        let formulas = [
            "=1+1",
            "+1",
            "-1",
            "@SUM(A1)",
            "＝1+1",
            "＋1",
            "－1",
            "＠SUM",
            "﹦1",
            "\n=1",
            "\t1",
            "\r1",
            " =1",
            "\u{3000}＝1",
            "\u{feff}=1",
            "\u{200b}=1",
            "\u{2212}1",
            "'=1",
            "''+1",
        ];
        for cell in formulas {
            assert!(marked(cell).starts_with('\''), "{cell}");
            assert_eq!(unmarked(&marked(cell)), cell);
        }
        for cell in ["", "柳塆", "3-4号", "a=b", "'quoted'", "'", "13900000000", "2026-04-12"] {
            assert_eq!((marked(cell).as_str(), unmarked(cell)), (cell, cell));
        }
    }
}

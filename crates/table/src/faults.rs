//! Table-level errors, spreadsheet cell names, and grouping of equal validation errors.

use std::collections::BTreeMap;

/// Why a table cannot be read. Rows and columns count from 1, as in a spreadsheet.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Error {
    /// The bytes are not UTF-8, GB 18030 or UTF-16.
    #[error("line {line} is not UTF-8, GB 18030 or UTF-16")]
    Encoding { line: usize },
    /// The file is a damaged workbook, another kind of archive or document, or a web page without a table.
    #[error("not a workbook, or a damaged one")]
    Broken,
    /// The workbook has a password.
    #[error("the workbook has a password")]
    OldOrLocked,
    /// The file exceeds the bytes or cells of its [`crate::Limits`].
    #[error("the file is too large")]
    TooLarge,
    /// A sheet has more filled rows than the limit.
    #[error("the table has more than {max} rows")]
    TooManyRows { max: usize },
    /// The workbook has more sheets than the limit.
    #[error("the workbook has more than {max} sheets")]
    TooManySheets { max: usize },
    /// A cell has more characters than a spreadsheet allows.
    #[error("a cell in row {row} has more than {max} characters")]
    CellTooLong { row: usize, column: usize, max: usize },
    /// No visible sheet has a filled cell.
    #[error("the table is empty")]
    Empty,
    /// The workbook has several sheets, and the caller must choose one of these names.
    #[error("tables on several sheets: {0:?}")]
    Several(Vec<String>),
    /// A quoted cell begins in this row and never ends.
    #[error("a quote in row {row} does not end")]
    OpenQuote { row: usize },
    /// The most likely header row lacks required columns. `names` holds the primary name of each.
    #[error("row {row} lacks the columns {names:?}")]
    Missing { row: usize, names: Vec<String> },
    /// The header names a wanted column twice. `column` is the second occurrence.
    #[error("the column {name} stands twice in row {row}")]
    Doubled { row: usize, column: usize, name: String },
    /// A second header with the columns in another order begins a second table.
    #[error("another table begins in row {row}")]
    SecondTable { row: usize },
    /// The table is transposed: the headers run down a column instead of along a row.
    #[error("rows and columns are swapped")]
    Turned,
    /// An unquoted `12,500` in a comma-separated row became two cells.
    #[error("a comma splits the number {found} in row {row}")]
    SplitNumber { row: usize, column: usize, found: String },
}

impl Error {
    /// Row and column of the error; 0 where it has none.
    pub fn place(&self) -> (usize, usize) {
        match self {
            Self::Encoding { line: row }
            | Self::OpenQuote { row }
            | Self::Missing { row, .. }
            | Self::SecondTable { row } => (*row, 0),
            Self::Doubled { row, column, .. }
            | Self::CellTooLong { row, column, .. }
            | Self::SplitNumber { row, column, .. } => (*row, *column),
            _ => (0, 0),
        }
    }
}

/// The spreadsheet letters for a 1-based column number: `A`, `Z`, `AA`. Empty for 0.
pub fn column_name(mut column: usize) -> String {
    let mut letters = Vec::new();
    while let Some(before) = column.checked_sub(1) {
        letters.extend(('A'..='Z').nth(before % 26));
        column = before / 26;
    }
    letters.into_iter().rev().collect()
}

/// The name of a cell, such as `C12`. Row and column count from 1.
pub fn cell_name(row: usize, column: usize) -> String {
    format!("{}{row}", column_name(column))
}

/// Groups validation errors with equal keys, in order of first appearance. No group is empty.
pub fn group<T, K: Ord>(faults: impl IntoIterator<Item = T>, key: impl Fn(&T) -> K) -> Vec<Vec<T>> {
    let mut places = BTreeMap::new();
    let mut groups: Vec<Vec<T>> = Vec::new();
    for fault in faults {
        let at = *places.entry(key(&fault)).or_insert(groups.len());
        match groups.get_mut(at) {
            Some(group) => group.push(fault),
            None => groups.push(vec![fault]),
        }
    }
    groups
}

/// Formats ascending row numbers as `2–97, 104`. An ellipsis follows the first six ranges.
pub fn row_ranges(rows: impl IntoIterator<Item = usize>) -> String {
    const SHOWN: usize = 6;
    let ranges = list_row_ranges(rows);

    let more = (ranges.len() > SHOWN).then(|| "…".to_owned());
    ranges.into_iter().take(SHOWN).chain(more).collect::<Vec<_>>().join(", ")
}

/// Each run of ascending row numbers, such as `2–97` and `104`.
pub fn list_row_ranges(rows: impl IntoIterator<Item = usize>) -> Vec<String> {
    let mut ranges: Vec<(usize, usize)> = Vec::new();
    for row in rows {
        match ranges.last_mut() {
            Some((_, last)) if matches!(row.checked_sub(*last), Some(0 | 1)) => *last = row,
            _ => ranges.push((row, row)),
        }
    }
    let text =
        |(first, last): &(usize, usize)| if first == last { first.to_string() } else { format!("{first}–{last}") };
    ranges.iter().map(text).collect()
}

//! Reads a workbook or text file into sheets of raw rows, without interpreting any header.

use crate::names::trim_invisible;
use crate::{Column, Error, Header, Records, decode, is_workbook, quoted, separator, workbook};
use std::collections::BTreeMap;

/// Bounds on one file. Empty rows and empty cells at the end of a row do not count.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Limits {
    /// The limit in bytes on the file, and on the text of all cells. A workbook may unpack to eight times as much.
    pub bytes: usize,
    /// The limit on filled rows in one sheet.
    pub rows: usize,
    /// The limit on cells across all sheets.
    pub cells: usize,
}

impl Limits {
    /// The limits for uploads. A village of 5,000 people with 15 columns needs a quarter of the rows and about a tenth
    /// of the other limits.
    pub const OFFICE: Self = Self { bytes: 8 << 20, rows: 20_000, cells: 1_000_000 };
    /// The limits for local files on the user's own computer.
    pub const LARGE: Self = Self { bytes: 1 << 30, rows: 2_000_000, cells: 50_000_000 };

    /// Subtracts from the remaining budget; fails with `TooLarge` if it is exceeded.
    pub(crate) fn deduct_cells_and_bytes(&mut self, cells: usize, bytes: usize) -> Result<(), Error> {
        self.cells = self.cells.checked_sub(cells).ok_or(Error::TooLarge)?;
        self.bytes = self.bytes.checked_sub(bytes).ok_or(Error::TooLarge)?;
        Ok(())
    }
}

/// Excel's own limit.
const CELL_CHARS_MAX: usize = 32_767;

/// Comes before any reader looks at the cell, so that none spends time on it or shows it.
pub(crate) fn check_cell_length(row: usize, column: usize, text: &str) -> Result<(), Error> {
    if text.len() > CELL_CHARS_MAX && text.chars().count() > CELL_CHARS_MAX {
        return Err(Error::CellTooLong { row, column, max: CELL_CHARS_MAX });
    }
    Ok(())
}

/// One non-empty row of a sheet.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Row {
    /// The row as a spreadsheet counts it, from 1. Empty rows count.
    pub number: usize,
    /// The line of the text file on which the row begins. It exceeds `number` after a quoted line break.
    pub line: usize,
    /// The cells up to the last filled one, without white space and invisible characters at their ends.
    pub cells: Vec<String>,
}

impl Row {
    /// Trims a record. Banks write `="007"` to keep digits as text; that gives `007`.
    pub fn new(number: usize, line: usize, cells: &[impl AsRef<str>]) -> Self {
        let cells = cells.iter().map(|cell| trim_invisible(cell.as_ref()));
        let used = cells.clone().rposition(|cell| !cell.is_empty()).map_or(0, |last| last + 1);
        let unwrapped = |cell: &str| {
            let inner = cell.strip_prefix("=\"").and_then(|rest| rest.strip_suffix('"'));
            inner.filter(|inner| !inner.contains('"')).unwrap_or(cell).to_owned()
        };
        Self { number, line, cells: cells.take(used).map(unwrapped).collect() }
    }

    /// The cell at an index from 0; empty where the row is shorter.
    pub fn get(&self, index: usize) -> &str {
        self.cells.get(index).map_or("", String::as_str)
    }

    /// The cells that are not empty.
    pub fn filled(&self) -> impl Iterator<Item = &str> {
        self.cells.iter().map(String::as_str).filter(|cell| !cell.is_empty())
    }

    /// The non-empty cells joined by spaces, for use in an error message.
    pub fn text(&self) -> String {
        self.filled().collect::<Vec<_>>().join(" ")
    }
}

/// A merged area. Rows and columns count from 1 and include both ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Area {
    pub top: usize,
    pub left: usize,
    pub bottom: usize,
    pub right: usize,
}

impl Area {
    /// Leaves the area's value in its first row only, so that an amount counts once.
    pub fn clear_below_first(&self, rows: &mut [Row]) {
        let cells = self.rows_below_first(rows).iter_mut().filter_map(|row| row.cells.get_mut(self.left - 1));
        cells.for_each(String::clear);
    }

    /// The rows of the area below its first one. `rows` are in ascending order.
    pub(crate) fn rows_below_first<'r>(&self, rows: &'r mut [Row]) -> &'r mut [Row] {
        let end = |number| rows.partition_point(|row| row.number <= number);
        let range = end(self.top)..end(self.bottom);
        rows.get_mut(range).unwrap_or_default()
    }
}

/// One sheet of a workbook, or a whole text file.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Sheet {
    /// The sheet's name; empty for a text file.
    pub name: String,
    /// The filled rows, including hidden ones. A merged area's value is repeated in the first column of each of its
    /// rows.
    pub rows: Vec<Row>,
    /// Numbers of the filled rows that are hidden or filtered out.
    pub hidden_rows: Vec<usize>,
    /// Numbers of the rows in which a filled cell, or a part of its text, is struck through; ascending.
    pub struck_rows: Vec<usize>,
    /// Numbers of the rows with a coloured cell, unless most rows have one; ascending. Only `.xlsx` reports them.
    pub coloured_rows: Vec<usize>,
    /// The comments on each row's cells, by row number. Only `.xlsx` reports them.
    pub comments: BTreeMap<usize, String>,
    /// The filled columns that are hidden, from 1.
    pub hidden_columns: Vec<usize>,
    pub merged: Vec<Area>,
    /// The decoded text, if the sheet came from a text file.
    pub source: Option<String>,
}

impl Sheet {
    /// The sheet as text that [`crate::Table::read`] reads with the same row numbers. A text file stays as it is; a workbook gets tabs.
    /// `columns` is needed only for [`Column::once`] and may be empty.
    pub fn to_text(&self, columns: &[Column<'_>]) -> String {
        self.source.clone().unwrap_or_else(|| rows_to_text(&self.rows_with_merged_values_counted_once(columns)))
    }

    /// The sheet with a row of the columns' letters at `number`. The rows from there on move down by one.
    #[must_use]
    pub fn with_lettered_header(&self, number: usize) -> Self {
        let shift = |row: usize| row + usize::from(row >= number);
        let shift_all = |rows: &[usize]| rows.iter().copied().map(shift).collect();

        let width = self.rows.iter().map(|row| row.cells.len()).max().unwrap_or(0);
        let header = Row { number, line: number, cells: (1..=width).map(crate::column_name).collect() };
        let mut rows: Vec<Row> = self.rows.iter().map(|row| Row { number: shift(row.number), ..row.clone() }).collect();
        rows.insert(rows.partition_point(|row| row.number < number), header);

        let shift_area = |area: &Area| Area { top: shift(area.top), bottom: shift(area.bottom), ..*area };
        Self {
            name: self.name.clone(),
            rows,
            hidden_rows: shift_all(&self.hidden_rows),
            struck_rows: shift_all(&self.struck_rows),
            coloured_rows: shift_all(&self.coloured_rows),
            comments: self.comments.iter().map(|(row, comment)| (shift(*row), comment.clone())).collect(),
            hidden_columns: self.hidden_columns.clone(),
            merged: self.merged.iter().map(shift_area).collect(),
            source: None,
        }
    }

    /// The sheet's rows. In columns marked with `Column::once`, a merged cell's value appears only in its first row.
    pub(crate) fn rows_with_merged_values_counted_once(&self, columns: &[Column<'_>]) -> Vec<Row> {
        let mut rows = self.rows.clone();
        let Ok(header) = Header::find(&rows, columns) else { return rows };
        for index in columns.iter().zip(&header.columns).filter_map(|(column, index)| index.filter(|_| column.once)) {
            for area in self.merged.iter().filter(|area| area.left == index + 1 && area.top > header.row.number) {
                area.clear_below_first(&mut rows);
            }
        }
        rows
    }
}

/// Rows as tab-separated text. Empty lines keep each row at its number.
pub fn rows_to_text(rows: &[Row]) -> String {
    let (mut text, mut next) = (String::new(), 1);
    for row in rows {
        text.extend((next..row.number).map(|_| '\n'));
        text.push_str(&row.cells.iter().map(|cell| quoted(cell, '\t')).collect::<Vec<_>>().join("\t"));
        text.push('\n');
        next = row.number + 1;
    }
    text
}

/// All filled rows of a text.
pub(crate) fn parse_rows(text: &str, separator: char, mut limits: Limits) -> Result<Vec<Row>, Error> {
    limits.deduct_cells_and_bytes(0, text.len())?;
    let (mut records, mut rows) = (Records::new(text, separator), Vec::new());
    while let Some(row) = records.row()? {
        limits.deduct_cells_and_bytes(row.cells.len(), 0)?;
        (1..).zip(&row.cells).try_for_each(|(column, text)| check_cell_length(row.number, column, text))?;
        if rows.len() == limits.rows {
            return Err(Error::TooManyRows { max: limits.rows });
        }
        rows.push(row);
    }
    Ok(rows)
}

/// A parsed workbook or text file. A text file has one unnamed sheet.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Book {
    /// The visible sheets that have a filled cell; at least one.
    pub sheets: Vec<Sheet>,
    /// Names of the hidden sheets that have a filled cell. They are not read.
    pub hidden_sheets: Vec<String>,
}

impl Book {
    /// Reads a workbook or a text file. The content decides which, never the file's name.
    ///
    /// # Errors
    /// `Encoding`, `Broken`, `OldOrLocked`, `Empty`, or that of a limit. A text with an unclosed quote gives a
    /// sheet without rows, so that a person can still correct it; [`crate::Table`] then reports the quote.
    pub fn read(bytes: &[u8], limits: Limits) -> Result<Self, Error> {
        if bytes.len() > limits.bytes {
            return Err(Error::TooLarge);
        }
        if is_workbook(bytes) {
            return workbook::read_workbook(bytes, limits);
        }
        let text = decode(bytes)?;
        let starts_as_binary = text.trim_end_matches('\0').lines().take(3).any(|line| line.contains('\0'));
        if starts_as_binary || text.trim_start().starts_with("%PDF-") {
            return Err(Error::Broken);
        }
        let rows = match parse_rows(&text, separator(&text), limits) {
            Err(Error::OpenQuote { .. }) => Vec::new(),
            Ok(rows) if rows.is_empty() => return Err(Error::Empty),
            other => other?,
        };
        let sheet = Sheet { rows, source: Some(text.into_owned()), ..Sheet::default() };
        Ok(Self { sheets: vec![sheet], hidden_sheets: Vec::new() })
    }

    /// The sheet with this name. Without a name: the only sheet, or the only one that has the needed `columns`.
    ///
    /// # Errors
    /// [`Error::Several`], with the names of all visible sheets.
    pub fn choose(&self, name: Option<&str>, columns: &[Column<'_>]) -> Result<&Sheet, Error> {
        let fits = |sheet: &&Sheet| match name {
            Some(name) => sheet.name == name,
            None => !matches!(Header::find(&sheet.rows, columns), Err(Error::Missing { .. })),
        };
        let mut fitting = self.sheets.iter().filter(|sheet| self.sheets.len() == 1 || fits(sheet));
        match (fitting.next(), fitting.next()) {
            (Some(sheet), None) => Ok(sheet),
            _ => Err(Error::Several(self.sheets.iter().map(|sheet| sheet.name.clone()).collect())),
        }
    }
}

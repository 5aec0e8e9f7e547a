//! Adapter for the `table` crate: translates its errors and streams large files.

use crate::said::{Fault, Said, said};
use std::borrow::Cow;
use table::{Book, Column, Error, Header, Kind, Limits, NumberError, Records, Row, Table};

/// Maximum size of an input file, in bytes.
pub const BYTES_MAX: usize = 1 << 31;

impl From<Error> for Fault {
    fn from(error: Error) -> Self {
        let (line, column) = error.place();
        let what = match error {
            Error::Encoding { .. } => said!(
                "这不是 UTF-8、GB 18030 或 UTF-16 文字。请另存为“CSV UTF-8”",
                "this is no UTF-8, GB 18030 or UTF-16: save it as \"CSV UTF-8\""
            ),
            Error::Broken => said!(
                "这不是表格，或者文件坏了。请另存为 .xlsx 或 CSV",
                "this is no table, or a damaged one: save it as .xlsx or CSV"
            ),
            Error::OldOrLocked => {
                said!("这个文件有密码。请另存一份不带密码的", "this file has a password: save a copy without one")
            }
            Error::TooLarge => said!("文件太大了", "the file is too large"),
            Error::TooManyRows { max } => said!("表超过了 {max} 行", "the table has more than {max} rows"),
            Error::TooManySheets { max } => said!("文件里的表超过了 {max} 张", "the file has more than {max} sheets"),
            Error::CellTooLong { max, .. } => {
                said!("这一格超过了 {max} 个字", "this cell has more than {max} characters")
            }
            Error::Empty => said!("表是空的", "the table is empty"),
            Error::Several(names) => said!(
                "文件里有几张表（{}）。请把要用的那张单独保存",
                "the file has several sheets ({}): save the right one alone",
                names.join(", ")
            ),
            Error::OpenQuote { .. } => said!("引号没有结束", "a quote does not end"),
            Error::Missing { names, .. } => missing_column_message(&names.join("`, `"), &names.join("`, `")),
            Error::Doubled { name, .. } => said!("`{name}` 这一列写了两次", "the column `{name}` stands here twice"),
            Error::SecondTable { .. } => said!(
                "从这里开始是另一张表，列的次序不一样",
                "another table begins here, with its columns in another order"
            ),
            Error::Turned => said!(
                "行和列放反了：列名要写在同一行",
                "rows and columns are swapped: the names of the columns belong in one row"
            ),
            Error::SplitNumber { found, .. } => {
                said!("逗号把 `{found}` 分成了两格。请去掉逗号", "a comma splits `{found}` into two cells: remove it")
            }
        };
        Self { line: line.max(1), column, what }
    }
}

fn missing_column_message(zh: &str, en: &str) -> Said {
    said!("表里没有 `{zh}` 这一列", "the table has no column `{en}`")
}

/// Explains why a number cannot be parsed; returns `otherwise` if the text is no number at all.
pub(crate) fn number_error_message(text: &str, otherwise: Said) -> Said {
    match table::whole(text) {
        Err(NumberError::Ambiguous) => {
            said!("`{text}` 有两种读法。请只写数字", "`{text}` can be read in two ways: write plain digits")
        }
        Err(NumberError::LostDigits) => lost_digits_message(text),
        _ => otherwise,
    }
}

pub(crate) fn lost_digits_message(text: &str) -> Said {
    said!(
        "`{text}` 被表格软件去掉了几位数。请用原来的文件",
        "a spreadsheet has dropped digits of `{text}`: use the original file"
    )
}

/// Decodes a file to delimited text. Rejects a workbook with hidden data, because it is unclear whether that data
/// should count.
pub(crate) fn read_text<'b>(bytes: &'b [u8], columns: &[Column<'_>]) -> Result<Cow<'b, str>, Fault> {
    if bytes.len() > BYTES_MAX {
        return Err(Error::TooLarge.into());
    }
    if !table::is_workbook(bytes) {
        return Ok(table::decode(bytes)?);
    }
    let book = Book::read(bytes, Limits::LARGE)?;
    let sheet = book.choose(None, columns)?;
    if let Some(line) = sheet.hidden_rows.first() {
        let rows = table::row_ranges(sheet.hidden_rows.iter().copied());
        let what = said!("第 {rows} 行是隐藏的。请显示出来或者删掉", "hidden rows ({rows}): show or delete them");
        return Err(Fault { line: *line, column: 0, what });
    }
    if let Some(column) = sheet.hidden_columns.first() {
        let name = table::column_name(*column);
        let what = said!("{name} 列是隐藏的。请显示出来或者删掉", "column {name} is hidden: show or delete it");
        return Err(Fault { line: 1, column: *column, what });
    }
    Ok(sheet.to_text(columns).into())
}

/// Reads a whole table. Each entry of `columns` lists the column's English name first; error messages in Chinese use
/// its first Chinese name.
pub(crate) fn read_table(bytes: &[u8], columns: &[Column<'_>]) -> Result<Table, Fault> {
    let chinese = |name: &String| {
        let own = columns.iter().filter(|column| column.names.first() == Some(&name.as_str()));
        own.flat_map(|column| column.names)
            .find(|name| !name.is_ascii())
            .map_or_else(|| name.clone(), ToString::to_string)
    };
    Table::read(&read_text(bytes, columns)?, columns, Limits::LARGE).map_err(|error| match error {
        Error::Missing { row, names } => {
            let what = missing_column_message(
                &names.iter().map(chinese).collect::<Vec<_>>().join("`、`"),
                &names.join("`, `"),
            );
            Fault { line: row, column: 0, what }
        }
        other => other.into(),
    })
}

/// The error for a totals row that disagrees with the rows above it.
pub(crate) fn wrong_total_error(table::Mismatch { row, stated, found }: table::Mismatch) -> Fault {
    Fault {
        line: row,
        column: 0,
        what: said!("合计写的是 {stated}，各行加起来是 {found}", "the total says {stated}, but the rows give {found}"),
    }
}

/// A zero-copy cursor over the non-empty rows of a text.
pub(crate) struct RowCursor<'t> {
    pub records: Records<'t>,
    pub cells: Vec<Cow<'t, str>>,
}

impl<'t> RowCursor<'t> {
    /// Creates a cursor positioned before the first row.
    pub fn new(text: &'t str, separator: char) -> Self {
        Self { records: Records::new(text, separator), cells: Vec::new() }
    }

    /// Finds the header and returns a cursor positioned after it.
    pub fn below(text: &'t str, columns: &[Column<'_>]) -> Result<(Header, Self), Fault> {
        let (header, separator) = Header::of_text(text, columns)?;
        let mut stream = Self::new(text, separator);
        while stream.records.number() < header.row.number && stream.advance()? {}
        Ok((header, stream))
    }

    /// Moves to the next non-empty row; returns `false` at the end.
    #[inline]
    pub fn advance(&mut self) -> Result<bool, Fault> {
        while self.records.read(&mut self.cells).map_err(|error| self.fault(None, Fault::from(error).what))? {
            if self.begins_with_digit()
                || self.cells.iter().any(|cell| !cell.trim().is_empty() && !cell.starts_with("```"))
            {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// Goes to the next row of data. Only rows that fail `is_plain` are examined for totals and repeated headers.
    #[inline]
    pub fn advance_to_data(&mut self, header: &Header, is_plain: impl Fn(&Self) -> bool) -> Result<bool, Fault> {
        while self.advance()? {
            if self.begins_with_digit() || is_plain(self) || header.kind(&self.row())? == Kind::Data {
                return Ok(true);
            }
        }
        Ok(false)
    }

    fn begins_with_digit(&self) -> bool {
        self.get(0).as_bytes().first().is_some_and(u8::is_ascii_digit)
    }

    /// A trimmed copy of this row.
    pub fn row(&self) -> Row {
        Row::new(self.records.number(), self.records.line(), &self.cells)
    }

    /// A cell of this row, untrimmed; empty where the row is shorter.
    #[inline]
    pub fn get(&self, index: usize) -> &str {
        self.cells.get(index).map_or("", |cell| cell)
    }

    /// Builds an error located at this row, or at one of its cells.
    pub fn fault(&self, index: Option<usize>, what: Said) -> Fault {
        Fault { line: self.records.line(), column: index.map_or(0, |index| index + 1), what }
    }

    /// Parses a cell as an integer.
    #[inline]
    pub fn whole<T: TryFrom<i64>>(&self, index: usize) -> Result<T, Fault> {
        let cell = self.get(index);
        let value = cell.parse().ok().or_else(|| table::whole(cell).ok());
        value.and_then(|value| T::try_from(value).ok()).ok_or_else(|| self.not_integer_error(index))
    }

    #[cold]
    fn not_integer_error(&self, index: usize) -> Fault {
        let Some(cell) = self.cells.get(index).map(|cell| cell.trim()) else {
            return self
                .fault(self.cells.len().checked_sub(1), said!("这一行少了几格", "cells are missing in this row"));
        };
        self.fault(
            Some(index),
            number_error_message(
                cell,
                said!("`{cell}` 不是这里要的整数", "`{cell}` is no whole number that can stand here"),
            ),
        )
    }
}

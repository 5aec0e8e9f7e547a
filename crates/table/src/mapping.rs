//! Lets a person say what each column means. The answer rewrites the header, so every reader stays as it is.

use crate::footer::{is_note_row, is_total_row};
use crate::names::text_before_bracket;
use crate::sheet::parse_rows;
use crate::{Column, Error, HEADER_ROWS_MAX, Header, Limits, Row, header_name, narrow, separator};
use std::collections::BTreeSet;

/// Put before the name of a column that must not be read.
pub const IGNORED_MARK: char = '×';
const COMPARED_ROWS_MAX: usize = 20;

/// A table's rows with the likeliest header, even if needed columns are missing or doubled.
#[derive(Clone, Debug)]
pub struct ColumnGuess {
    pub header: Row,
    pub rows: Vec<Row>,
    /// For each cell of the header, the index of the wanted column.
    pub meanings: Vec<Option<usize>>,
}

impl ColumnGuess {
    /// # Errors
    /// `TooLarge`, `TooManyRows`, `Empty` or `OpenQuote`.
    pub fn from_text(text: &str, columns: &[Column<'_>], limits: Limits) -> Result<Self, Error> {
        if let Ok((found, sign)) = Header::of_text(text, columns) {
            let meanings =
                (0..found.row.cells.len()).map(|at| found.columns.iter().position(|own| *own == Some(at))).collect();
            return Ok(Self { header: found.row, rows: parse_rows(text, sign, limits)?, meanings });
        }
        let rows = parse_rows(text, separator(text), limits)?;
        let header = Self::find_likeliest_header(&rows, columns).ok_or(Error::Empty)?.clone();
        Ok(Self::under_header(header, rows, columns))
    }

    pub(crate) fn find_likeliest_header<'r>(rows: &'r [Row], columns: &[Column<'_>]) -> Option<&'r Row> {
        // A header has more words than a title, and fewer figures than a row of data.
        let count_words = |row: &&Row| row.filled().filter(|cell| !cell.contains(|c: char| c.is_ascii_digit())).count();
        // One known word can also be a value, as 户主 is.
        let count_known = |row: &Row| {
            let meanings = Self::under_header(row.clone(), Vec::new(), columns).meanings;
            meanings.into_iter().flatten().collect::<BTreeSet<_>>().len().max(1)
        };
        let candidates = rows.iter().take(HEADER_ROWS_MAX).rev();
        candidates.max_by_key(|row| (count_known(row), count_words(row)))
    }

    /// Guesses the meanings from the headings in a given row.
    pub fn under_header(header: Row, rows: Vec<Row>, columns: &[Column<'_>]) -> Self {
        let names: Vec<Vec<String>> =
            columns.iter().map(|column| column.names.iter().map(|name| header_name(name)).collect()).collect();

        // As in a complete header, a column's earliest name wins.
        let headings: Vec<String> = header.cells.iter().map(|cell| header_name(cell)).collect();
        let find_meaning = |heading: &String| {
            names.iter().zip(columns).position(|(own, column)| {
                let earliest = own.iter().find(|name| headings.contains(name));
                earliest == Some(heading) || (column.alone && own.contains(heading))
            })
        };
        Self { meanings: headings.iter().map(find_meaning).collect(), header, rows }
    }

    /// Whether the row that was taken for the header reads like those below it.
    pub fn has_record_as_header(&self) -> bool {
        let below: Vec<&Row> = self.list_records().take(COMPARED_ROWS_MAX).collect();
        let cells = || self.header.cells.iter().enumerate().filter(|(_, cell)| !cell.is_empty());

        // A year or a month can be a heading, but hardly a whole date or a long number.
        let is_figure = |cell: &str| cell.starts_with(char::is_numeric) && cell.matches(char::is_numeric).count() > 4;
        let shares_figures =
            cells().any(|(at, cell)| is_figure(cell) && below.iter().any(|row| is_figure(row.get(at))));

        // One word can be both a heading and a value, as 户主 is.
        let recurring_count = cells().filter(|(at, cell)| below.iter().any(|row| row.get(*at) == *cell)).count();
        shares_figures || recurring_count > 1
    }

    /// Where the records begin, if the table seems to have no header.
    pub fn find_start_without_header(&self, columns: &[Column<'_>]) -> Option<usize> {
        let is_missing =
            |(wanted, column): (usize, &Column<'_>)| column.needed && !self.meanings.contains(&Some(wanted));
        let is_headless = columns.iter().enumerate().any(is_missing) && self.has_record_as_header();

        let is_no_title = |row: &&Row| row.filled().count() * 2 > self.header.filled().count();
        self.rows.iter().find(is_no_title).filter(|_| is_headless).map(|row| row.number)
    }

    /// The rows below the header, without totals, signatures and repeated headers.
    pub fn list_records(&self) -> impl Iterator<Item = &Row> {
        self.rows.iter().filter(|row| self.is_record(row))
    }

    pub(crate) fn is_record(&self, row: &Row) -> bool {
        row.number > self.header.number && row.cells != self.header.cells && !is_total_row(row) && !is_note_row(row)
    }

    /// The rows, with a header in which each column has the first name of its meaning. A unit such as `万元` stays.
    pub fn rename_columns(&self, columns: &[Column<'_>], meanings: &[Option<usize>]) -> Vec<Row> {
        let rename = |(at, meaning): (usize, &Option<usize>)| {
            let cell = self.header.get(at);
            let own = narrow(cell);
            let unit = ["万元", "千元"].iter().find(|unit| own.contains(**unit)).map(|unit| format!("({unit})"));
            match meaning.and_then(|at| columns.get(at)?.names.first()) {
                Some(_) if self.meanings.get(at) == Some(meaning) => cell.to_owned(),
                Some(name) => format!(
                    "{name}{}",
                    unit.as_deref().or(own.strip_prefix(text_before_bracket(&own))).unwrap_or_default()
                ),
                None if cell.is_empty() => String::new(),
                None => format!("{IGNORED_MARK}{cell}"),
            }
        };
        let cells: Vec<String> = meanings.iter().enumerate().map(rename).collect();
        let mut rows = self.rows.clone();
        for row in rows.iter_mut().filter(|row| row.number == self.header.number || row.cells == self.header.cells) {
            row.cells.clone_from(&cells);
        }
        rows
    }
}

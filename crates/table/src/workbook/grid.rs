//! Collects the cells of any workbook into sheets, within the limits. Rows and columns count from 1.

use crate::names::trim_invisible;
use crate::sheet::check_cell_length;
use crate::{Area, Book, Error, Limits, Row, Sheet};
use std::collections::{BTreeMap, BTreeSet};
use std::mem::take;
use std::ops::RangeInclusive;

/// The most rows and columns of a sheet in any spreadsheet program.
pub(super) const ROWS_MAX: usize = 1 << 20;
pub(super) const COLUMNS_MAX: usize = 1 << 14;
pub(super) const SHEETS_MAX: usize = 400;

/// What a sheet shows besides its values.
#[derive(Default)]
pub(super) struct Layout {
    pub hidden_rows: Vec<RangeInclusive<usize>>,
    pub hidden_columns: Vec<RangeInclusive<usize>>,
    pub merged: Vec<Area>,
    /// Row and column of the filled cells that are struck through.
    pub struck_cells: BTreeSet<(usize, usize)>,
    pub coloured_rows: BTreeSet<usize>,
    pub comments: BTreeMap<usize, String>,
}

impl Layout {
    /// Records the area of a cell, if it spans several rows or columns.
    pub fn add_span(&mut self, (top, left): (usize, usize), rows: usize, columns: usize) {
        if rows > 1 || columns > 1 {
            self.merged.push(Area { top, left, bottom: top + rows - 1, right: left + columns - 1 });
        }
    }
}

/// The finished sheets and the one that is being read.
pub(super) struct Grid {
    /// What is left of the limits.
    pub room: Limits,
    pub layout: Layout,
    book: Book,
    name: String,
    is_hidden: bool,
    is_filled: bool,
    rows: BTreeMap<usize, Row>,
}

impl Grid {
    pub fn new(room: Limits) -> Self {
        Self {
            room,
            layout: Layout::default(),
            book: Book::default(),
            name: String::new(),
            is_hidden: false,
            is_filled: false,
            rows: BTreeMap::new(),
        }
    }

    pub fn start_sheet(&mut self, name: &str, is_hidden: bool) -> Result<(), Error> {
        self.finish_sheet()?;
        (self.name, self.is_hidden) = (name.to_owned(), is_hidden);
        self.room.deduct_cells_and_bytes(0, name.len())
    }

    /// For a format that says only after the cells that their sheet is hidden.
    pub fn hide_sheet(&mut self) {
        self.is_hidden = true;
        self.rows.clear();
    }

    /// Whether more cells of this sheet change nothing. Of a hidden sheet, only the fact that it is filled counts.
    pub fn ignores_cells(&self) -> bool {
        self.is_hidden && self.is_filled
    }

    pub fn add_cell(&mut self, (number, column): (usize, usize), raw: &str, is_struck: bool) -> Result<(), Error> {
        if self.ignores_cells() {
            return Ok(());
        }
        let text = trim_invisible(raw);
        self.room.deduct_cells_and_bytes(0, raw.len() - text.len())?;
        self.is_filled |= !text.is_empty();
        if text.is_empty() || self.is_hidden {
            return Ok(());
        }
        if !(1..=ROWS_MAX).contains(&number) || !(1..=COLUMNS_MAX).contains(&column) {
            return Err(Error::Broken);
        }
        check_cell_length(number, column, text)?;

        let row = self.rows.entry(number).or_insert(Row { number, line: number, cells: Vec::new() });
        set_cell(row, column - 1, text, &mut self.room)?;
        self.layout.struck_cells.extend(is_struck.then_some((number, column)));
        if self.rows.len() > self.room.rows { Err(Error::TooManyRows { max: self.room.rows }) } else { Ok(()) }
    }

    fn finish_sheet(&mut self) -> Result<(), Error> {
        let (name, layout) = (take(&mut self.name), take(&mut self.layout));
        if !take(&mut self.is_filled) {
            return Ok(());
        }
        if self.is_hidden {
            self.book.hidden_sheets.push(name);
        } else {
            let rows = take(&mut self.rows).into_values().collect();
            self.book.sheets.push(apply_layout(name, rows, layout, &mut self.room)?);
        }
        if self.book.sheets.len() + self.book.hidden_sheets.len() > SHEETS_MAX {
            return Err(Error::TooManySheets { max: SHEETS_MAX });
        }
        Ok(())
    }

    pub fn into_book(mut self) -> Result<Book, Error> {
        self.finish_sheet()?;
        if self.book.sheets.is_empty() { Err(Error::Empty) } else { Ok(self.book) }
    }
}

fn set_cell(row: &mut Row, index: usize, text: &str, room: &mut Limits) -> Result<(), Error> {
    let length = row.cells.len().max(index + 1);
    room.deduct_cells_and_bytes(length - row.cells.len(), text.len().max(1))?;
    row.cells.resize_with(length, String::new);
    if let Some(cell) = row.cells.get_mut(index) {
        text.clone_into(cell);
    }
    Ok(())
}

/// Copies merged values into the rows below, and lists the hidden and struck rows and columns that have content.
fn apply_layout(name: String, mut rows: Vec<Row>, layout: Layout, room: &mut Limits) -> Result<Sheet, Error> {
    let mut struck: BTreeSet<usize> = layout.struck_cells.iter().map(|(row, _)| *row).collect();
    for area in &layout.merged {
        let index = area.left.saturating_sub(1);
        let top = rows.binary_search_by_key(&area.top, |row| row.number).ok().and_then(|at| rows.get(at));
        let value = top.map_or("", |row| row.get(index)).to_owned();
        room.deduct_cells_and_bytes(0, value.len())?;
        for row in area.rows_below_first(&mut rows) {
            room.deduct_cells_and_bytes(0, 1)?;
            struck.extend(layout.struck_cells.contains(&(area.top, area.left)).then_some(row.number));
            if row.get(index) != value {
                set_cell(row, index, &value, room)?;
            }
        }
    }
    let mut filled = BTreeSet::new();
    filled.extend(
        rows.iter()
            .flat_map(|row| (1..).zip(&row.cells))
            .filter(|(_, cell)| !cell.is_empty())
            .map(|(column, _)| column),
    );
    let numbers = || rows.iter().map(|row| row.number);
    let struck_rows = numbers().filter(|number| struck.contains(number)).collect();
    let hidden_rows = select_covered(numbers().collect(), layout.hidden_rows);
    let hidden_columns = select_covered(filled, layout.hidden_columns);

    // A colour that most rows have is the table's design.
    let mut coloured_rows: Vec<usize> = numbers().filter(|number| layout.coloured_rows.contains(number)).collect();
    if coloured_rows.len() * 2 > rows.len() {
        coloured_rows.clear();
    }

    let Layout { merged, comments, .. } = layout;
    Ok(Sheet { name, rows, hidden_rows, struck_rows, coloured_rows, comments, hidden_columns, merged, source: None })
}

/// The numbers that lie in one of the ranges. One sweep, because a file may list very many ranges.
fn select_covered(numbers: BTreeSet<usize>, mut ranges: Vec<RangeInclusive<usize>>) -> Vec<usize> {
    ranges.sort_unstable_by_key(|range| *range.start());
    let mut ranges = ranges.into_iter().peekable();
    let is_covered = |number: &usize| {
        while ranges.next_if(|range| range.end() < number).is_some() {}
        ranges.peek().is_some_and(|range| range.contains(number))
    };
    numbers.into_iter().filter(is_covered).collect()
}

//! A table with a recognised header, whose rows are sorted into data, totals and notes.

use crate::sheet::parse_rows;
use crate::{Column, Error, Header, Kind, Limits, Mismatch, Records, Row, Sheet, Total, cell_name, plain};

/// Units of money above one yuan, the largest first.
const LARGE_MONEY_UNITS: [&str; 5] = ["亿元", "千万元", "百万元", "万元", "千元"];

/// One cell with its place. Row and column count from 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cell<'t> {
    pub row: usize,
    pub column: usize,
    /// The cell's trimmed text. It may be empty or contain line breaks.
    pub text: &'t str,
}

impl Cell<'_> {
    /// The cell's name in a spreadsheet, such as `C12`.
    pub fn name(&self) -> String {
        cell_name(self.row, self.column)
    }
}

/// A parsed table. Each non-empty input row is in exactly one of its fields. In its methods, `wanted` is an index into
/// the caller's list of [`Column`]s.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Table {
    pub header: Header,
    /// The data rows; may be empty.
    pub rows: Vec<Row>,
    pub totals: Vec<Total>,
    /// The rows that are not data: signatures, remarks and a row of units.
    pub notes: Vec<Row>,
    /// The numbers of the rows that repeat the header or a title. They may mean that the file holds its data twice.
    pub repeated: Vec<usize>,
    /// Those of them that repeat a title, which may be the subheading of their rows.
    pub repeated_titles: Vec<Row>,
    units: Vec<String>,
}

impl Table {
    /// Reads pasted or decoded text.
    ///
    /// # Errors
    /// `TooLarge`, `TooManyRows`, `Empty`, `OpenQuote`, `Missing`, `Doubled`, `SecondTable`, `Turned` or `SplitNumber`.
    pub fn read(text: &str, columns: &[Column<'_>], limits: Limits) -> Result<Self, Error> {
        if text.len() > limits.bytes {
            return Err(Error::TooLarge);
        }
        let (header, separator) = Header::of_text(text, columns)?;
        let table = Self::from_header_and_rows(header, parse_rows(text, separator, limits)?)?;
        if matches!(separator, ',' | '，') {
            table.reject_numbers_split_at_comma(Records::new(text, separator))?;
        }
        Ok(table)
    }

    /// Reads a sheet.
    ///
    /// # Errors
    /// As [`Self::read`].
    pub fn find(sheet: &Sheet, columns: &[Column<'_>]) -> Result<Self, Error> {
        match &sheet.source {
            // `Book::read` has already applied the caller's limits.
            Some(text) => Self::read(text, columns, Limits::LARGE),
            None => Self::from_header_and_rows(
                Header::find(&sheet.rows, columns)?,
                sheet.rows_with_merged_values_counted_once(columns),
            ),
        }
    }

    fn from_header_and_rows(header: Header, rows: Vec<Row>) -> Result<Self, Error> {
        let start = header.row.number;
        let mut table = Self { header, ..Self::default() };
        let mut in_footer = false;
        for row in rows.into_iter().filter(|row| row.number > start) {
            // Treat prose and lone dates after a note as notes too: a remark may run over several rows, and a date
            // often stands alone below the signatures.
            let is_prose = |cell: &str| cell.contains(['。', '；', '：', '、']) || crate::date(cell).is_ok();
            let continued = in_footer && row.filled().count() == 1 && row.filled().all(is_prose);
            let kind = table.header.kind(&row)?;
            in_footer = continued || matches!(kind, Kind::Total | Kind::Note);
            match kind {
                Kind::Data if !continued => table.rows.push(row),
                Kind::Data | Kind::Note => table.notes.push(row),
                Kind::Repeated => {
                    table.repeated.push(row.number);
                    let is_title = table.header.above.iter().any(|title| title.cells == row.cells);
                    table.repeated_titles.extend(is_title.then_some(row));
                }
                Kind::Total => {
                    let from = table.totals.last().map_or(0, |total| total.section.end);
                    table.totals.push(Total::new(row, from..table.rows.len()));
                }
            }
        }
        table.units = table
            .header
            .columns
            .iter()
            .map(|index| index.and_then(|index| table.unit_of_column(index)).unwrap_or_default())
            .collect();
        Ok(table)
    }

    fn unit_of_column(&self, index: usize) -> Option<String> {
        let bare = |text: &str| {
            let scale = LARGE_MONEY_UNITS
                .into_iter()
                .find(|scale| text.contains(scale.trim_end_matches('元')) && !text.contains("千克"));
            scale.unwrap_or(text.trim_matches(['(', ')', '[', ']', '】']).trim_start_matches("单位:")).to_owned()
        };
        let own = plain(self.header.row.get(index)).split_once(['(', '[', '【']).map(|(_, unit)| bare(unit));
        let below =
            self.notes.first().filter(|row| self.header.is_units_row(row)).map(|row| bare(&plain(row.get(index))));
        let above = self.header.above.iter().find_map(|row| {
            let text = plain(&row.text()).replace("人民币", "");
            // Take the table's unit only from a title row. In a row with a figure, such as `总投资(万元) 12`, the unit
            // belongs to that figure alone.
            let is_title = !row.filled().any(|cell| crate::number(cell).is_ok()) && !text.contains("元):");
            let names = |unit: &&str| {
                text.contains(&format!("单位:{unit}")) || (is_title && text.contains(&format!("({unit})")))
            };
            LARGE_MONEY_UNITS
                .into_iter()
                .chain(["元"])
                .find(names)
                .or(text.trim_end_matches(')').ends_with("单位:万").then_some("万元"))
        });
        // A bracketed remark in a header that is not a unit, such as `(必填)` (required), must not override the unit
        // stated above the table.
        let own = own.filter(|own| above.is_none() || own.contains(['元', '万', '天', '日', '时']));
        own.or(below.filter(|unit| !unit.is_empty())).or(above.map(str::to_owned))
    }

    /// Rejects a number that was split at its thousands comma: a record longer than the header, with digits on both
    /// sides of a comma.
    fn reject_numbers_split_at_comma(&self, mut records: Records<'_>) -> Result<(), Error> {
        let (mut cells, mut width, mut narrowest) = (Vec::new(), usize::MAX, usize::MAX);
        let mut suspect = None;
        let run = |text: &str| text.bytes().take_while(u8::is_ascii_digit).count();
        while records.read(&mut cells)? {
            let row = records.number();
            if row == self.header.row.number {
                width = cells.len().max(self.header.row.cells.len());
            }
            if self.rows.binary_search_by_key(&row, |row| row.number).is_err() {
                continue;
            }
            narrowest = narrowest.min(cells.len());
            for (at, (left, right)) in
                cells.iter().zip(cells.iter().skip(1)).enumerate().filter(|_| cells.len() > width)
            {
                let left = left.trim_start_matches([' ', '-', '¥', '￥']);
                if (1..=3).contains(&left.len()) && run(left) == left.len() && run(right) == 3 {
                    let error = Error::SplitNumber { row, column: at + 1, found: format!("{left},{right}") };
                    if cells.iter().skip(width).any(|cell| !cell.trim().is_empty()) {
                        return Err(error);
                    }
                    suspect.get_or_insert(error);
                }
            }
        }
        // No error if all records are wider than the header: some programs end every record, but not the header, with
        // a comma.
        suspect.filter(|_| narrowest <= width || self.rows.len() == 1).map_or(Ok(()), Err)
    }

    /// Whether the table has the requested column; `wanted` is its index in the caller's column list.
    pub fn has(&self, wanted: usize) -> bool {
        self.header.index(wanted).is_some()
    }

    /// The cell of a row in a wanted column; `None` if the table lacks the column.
    pub fn cell<'r>(&self, row: &'r Row, wanted: usize) -> Option<Cell<'r>> {
        self.header.index(wanted).map(|index| Cell { row: row.number, column: index + 1, text: row.get(index) })
    }

    /// The text of a row's cell in a wanted column; empty if the table lacks the column.
    pub fn text<'r>(&self, row: &'r Row, wanted: usize) -> &'r str {
        self.cell(row, wanted).map_or("", |cell| cell.text)
    }

    /// The unit of a wanted column: from `金额（万元）`, from a row of units, or from `单位：万元` above the header. Empty if there is none.
    pub fn unit(&self, wanted: usize) -> &str {
        self.units.get(wanted).map_or("", String::as_str)
    }

    /// The number of the last filled row below the header, of whatever kind; 0 if there is none.
    pub fn last_row_number(&self) -> usize {
        let rows = self.rows.iter().chain(&self.notes).chain(self.totals.iter().map(|total| &total.row));
        rows.map(|row| row.number).chain(self.repeated.iter().copied()).max().unwrap_or(0)
    }

    /// The header cells of the columns that the caller did not ask for.
    pub fn unread(&self) -> impl Iterator<Item = Cell<'_>> {
        let Header { row, columns, .. } = &self.header;
        let unread =
            row.cells.iter().enumerate().filter(|(index, name)| !name.is_empty() && !columns.contains(&Some(*index)));
        unread.map(|(index, text)| Cell { row: row.number, column: index + 1, text })
    }

    /// The first total that disagrees with the sum of a wanted column. `value` parses a cell; unparsable cells count as
    /// zero.
    pub fn check_sum(&self, wanted: usize, value: impl Fn(&str) -> Option<i64>) -> Option<Mismatch> {
        let of = |row: &Row| value(self.text(row, wanted));
        self.find_mismatched_total(|total| of(&total.row), |row| of(row).unwrap_or(0))
    }

    /// The first total whose count with this unit, such as `96人`, is not the number of rows.
    pub fn check_count(&self, unit: &str) -> Option<Mismatch> {
        self.find_mismatched_total(|total| total.count(unit), |_| 1)
    }

    /// Finds the first total that matches none of the row ranges it could cover: its section, all rows above it, or the
    /// whole table. Where totals head their sections, a total covers the rows below it.
    fn find_mismatched_total(
        &self,
        stated: impl Fn(&Total) -> Option<i64>,
        value: impl Fn(&Row) -> i64,
    ) -> Option<Mismatch> {
        let mut sums = vec![0_i64];
        for row in &self.rows {
            sums.push(sums.last().unwrap_or(&0).saturating_add(value(row)));
        }
        let sum = |from: usize, to: usize| sums.get(to).unwrap_or(&0).saturating_sub(*sums.get(from).unwrap_or(&0));
        let heading = self.totals.first().is_some_and(|total| total.section.is_empty());
        self.totals.iter().enumerate().find_map(|(at, total)| {
            let (stated, end) = (stated(total)?, total.section.end);
            let next = self.totals.get(at + 1).map_or(self.rows.len(), |next| next.section.end);
            let (section, all) = (sum(total.section.start, end), sum(0, self.rows.len()));
            let agrees =
                stated == all || (!total.section.is_empty() && stated == section) || (end > 0 && stated == sum(0, end));
            let found = if total.partial { section } else { all };
            (!(agrees || (heading && stated == sum(end, next)))).then_some(Mismatch {
                row: total.row.number,
                stated,
                found,
            })
        })
    }
}

//! Finds the header among the first rows, and tells data from the other rows below it.

use crate::names::{normalise_header, text_before_bracket};
use crate::{Error, Records, Row, SEPARATORS, footer, separator};

/// The header is searched for in this many non-empty rows at the top.
pub const HEADER_ROWS_MAX: usize = 40;
/// Cells longer than this many bytes are never taken for column names.
const COLUMN_NAME_BYTES_MAX: usize = 1000;

/// A column that the caller wants.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Column<'n> {
    /// The column's accepted names, compared by [`crate::header_name`]. Errors show the first. If a table has several
    /// of them, the earliest in this list wins.
    pub names: &'n [&'n str],
    /// Whether the column is required.
    pub needed: bool,
    /// Whether a merged cell counts only in its first row; see [`Self::once`].
    pub once: bool,
    /// Whether two of the column's names in one header are an error; see [`Self::alone`].
    pub alone: bool,
    /// Whether it describes only one record of a row that holds several; see [`Self::personal`].
    pub is_personal: bool,
    /// Whether a page may show its cells; see [`Self::unshown`].
    pub is_shown: bool,
    /// Whether another sheet may hold it; see [`Self::looked_up`].
    pub is_looked_up: bool,
}

impl<'n> Column<'n> {
    /// A column that must be there.
    pub const fn needed(names: &'n [&'n str]) -> Self {
        Self { needed: true, ..Self::optional(names) }
    }

    /// A column that may be missing.
    pub const fn optional(names: &'n [&'n str]) -> Self {
        Self {
            names,
            needed: false,
            once: false,
            alone: false,
            is_personal: false,
            is_shown: true,
            is_looked_up: false,
        }
    }

    /// Makes a cell that is merged over several rows count only in the first. Use it for amounts, which would otherwise
    /// be counted once per row.
    pub const fn once(self) -> Self {
        Self { once: true, ..self }
    }

    /// Makes two of this column's names in one header an [`Error::Doubled`]. Use it where the second column may be
    /// about another person.
    pub const fn alone(self) -> Self {
        Self { alone: true, ..self }
    }

    /// Keeps the other records of a row from sharing this column. A child must not get her father's age.
    pub const fn personal(self) -> Self {
        Self { is_personal: true, ..self }
    }

    /// Marks a column that is read but not kept, such as an identity number. No page may show its cells.
    pub const fn unshown(self) -> Self {
        Self { is_shown: false, ..self }
    }

    /// Lets a sheet that lacks this column take it from another one; see [`crate::Sheet::look_up_column`].
    pub const fn looked_up(self) -> Self {
        Self { is_looked_up: true, ..self }
    }
}

/// The kind of a row below the header.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// A row of data.
    Data,
    /// A repeated header or title, as on each printed page or where two files were joined.
    Repeated,
    /// A total or subtotal.
    Total,
    /// A signature, a remark, or the units below the header.
    Note,
}

/// The header of a table.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Header {
    /// The column names as written. A two-row header is joined into one and has the lower row's number.
    pub row: Row,
    /// For each column that the caller asked for, its zero-based index in a row; `None` if the table lacks it.
    pub columns: Vec<Option<usize>>,
    /// Titles and metadata above the header.
    pub above: Vec<Row>,
    /// The normalised cells of the header's lowest row.
    keys: Vec<String>,
}

fn normalise_cells(row: &Row) -> Vec<String> {
    row.cells
        .iter()
        .map(|cell| if cell.len() > COLUMN_NAME_BYTES_MAX { String::new() } else { normalise_header(cell) })
        .collect()
}

/// For each wanted column, the indexes of the cells that match its highest-ranked name. A match that includes the
/// bracketed remark beats one without it.
fn match_columns(row: &Row, wanted: &[Vec<String>]) -> Vec<Vec<usize>> {
    let keys = normalise_cells(row);
    let all = |name: &str, whole: bool| -> Vec<usize> {
        let fits = |key: &str| !key.is_empty() && name == if whole { key } else { text_before_bracket(key) };
        keys.iter().enumerate().filter(|(_, key)| fits(key)).map(|(at, _)| at).collect()
    };
    let best = |names: &Vec<String>| {
        names.iter().flat_map(|name| [all(name, true), all(name, false)]).find(|found| !found.is_empty())
    };
    wanted.iter().map(|names| best(names).unwrap_or_default()).collect()
}

/// Joins two rows into one header. An upper name fills an empty cell below it, and `户主` (household head) over `姓名`
/// (name) gives `户主姓名` if the caller asked for that column.
fn join_header_rows(upper: &Row, lower: &Row, wanted: &[Vec<String>]) -> Row {
    let mut group = "";
    let cell = |at| {
        let (over, under) = (upper.get(at), lower.get(at));
        group = if over.is_empty() { group } else { over };
        if under.is_empty() {
            return over.to_owned();
        }
        let both = (group.len() + under.len() <= 100).then(|| format!("{group}{under}"));
        let is_wanted = |both: &String| {
            let name = crate::header_name(both);
            name != crate::header_name(group) && wanted.iter().any(|names| names.contains(&name))
        };
        both.filter(is_wanted).unwrap_or_else(|| under.to_owned())
    };
    Row { cells: (0..upper.cells.len().max(lower.cells.len())).map(cell).collect(), ..*lower }
}

impl Header {
    /// Finds the first row, or pair of rows, that names the most wanted columns.
    ///
    /// # Errors
    /// `Empty`, `Missing`, `Doubled` or `Turned`.
    pub fn find(rows: &[Row], columns: &[Column<'_>]) -> Result<Self, Error> {
        let rows = rows.get(..HEADER_ROWS_MAX).unwrap_or(rows);
        let wanted: Vec<Vec<String>> =
            columns.iter().map(|column| column.names.iter().map(|name| normalise_header(name)).collect()).collect();
        let score = |row: &Row| {
            let found = match_columns(row, &wanted);
            let present = || columns.iter().zip(&found).filter(|(_, found)| !found.is_empty());
            (present().filter(|(column, _)| column.needed).count(), present().count())
        };
        let needed = columns.iter().filter(|column| column.needed).count();
        let first = rows.first().ok_or(Error::Empty)?;
        let (mut best, mut row, mut lowest) = ((0, 0), first.clone(), first);
        let mut upper: Option<&Row> = None;
        for lower in rows {
            let alone = score(lower);
            // Decide whether the row holds column names itself. A data value that equals a column name, such as `户主`
            // (household head), must not be joined to the header above it.
            let is_names = alone.1 > 1 || (alone.1 == 1 && best.0 < needed);
            let pair = upper
                .filter(|upper| is_names && upper.number + 1 == lower.number)
                .map(|upper| join_header_rows(upper, lower, &wanted));
            if alone > best {
                (best, row, lowest) = (alone, lower.clone(), lower);
            }
            if let Some(pair) = pair.filter(|pair| score(pair) > best) {
                (best, row, lowest) = (score(&pair), pair, lower);
            }
            // Stop at the first good header, so that the header of a second table further down is not chosen instead.
            if best.1 == columns.len() || (best.0 == needed && best.1 > 1 && alone.1 < 2 && lower.filled().count() > 1)
            {
                break;
            }
            upper = Some(lower);
        }
        let down =
            |at| score(&Row { cells: rows.iter().map(|row| row.get(at).to_owned()).collect(), ..Row::default() });
        if best.1 == 1 && columns.len() > 1 && (0..3).map(down).any(|down| down.0 == needed && down.1 > 1) {
            return Err(Error::Turned);
        }
        let found = match_columns(&row, &wanted);
        let name = |column: &Column<'_>| column.names.first().copied().unwrap_or_default().to_owned();
        if best.0 < needed {
            let missing = columns.iter().zip(&found).filter(|(column, found)| column.needed && found.is_empty());
            return Err(Error::Missing { row: row.number, names: missing.map(|(column, _)| name(column)).collect() });
        }
        if let Some((column, second)) =
            columns.iter().zip(&found).find_map(|(column, found)| Some((column, found.get(1)?)))
        {
            return Err(Error::Doubled { row: row.number, column: second + 1, name: name(column) });
        }
        for (_, names) in columns.iter().zip(&wanted).filter(|(column, _)| column.alone) {
            let named = |(_, key): &(usize, String)| names.iter().any(|name| name == text_before_bracket(key));
            if let Some((second, _)) = normalise_cells(&row).into_iter().enumerate().filter(named).nth(1) {
                return Err(Error::Doubled { row: row.number, column: second + 1, name: row.get(second).to_owned() });
            }
        }
        let above = rows.iter().take_while(|above| above.number < row.number).cloned().collect();
        Ok(Self {
            columns: found.iter().map(|found| found.first().copied()).collect(),
            above,
            keys: normalise_cells(lowest),
            row,
        })
    }

    /// The likeliest header of a table whose columns a person has yet to mark. It gives no column a meaning.
    pub(crate) fn guess_unmarked(rows: &[Row], columns: &[Column<'_>]) -> Option<Self> {
        let row = crate::ColumnGuess::find_likeliest_header(rows, columns)?.clone();
        let above = rows.iter().take_while(|above| above.number < row.number).cloned().collect();
        Some(Self { columns: vec![None; columns.len()], above, keys: normalise_cells(&row), row })
    }

    /// Finds the header of a text and the separator under which it has most of the wanted columns. It reads only the first rows.
    ///
    /// # Errors
    /// As [`Self::find`], and `OpenQuote`.
    pub fn of_text(text: &str, columns: &[Column<'_>]) -> Result<(Self, char), Error> {
        let attempt = |separator: char| {
            let (mut records, mut rows, mut cells) = (Records::new(text, separator), Vec::new(), 0);
            while rows.len() < HEADER_ROWS_MAX
                && cells < 1 << 13
                && let Some(row) = records.row()?
            {
                cells += row.cells.len();
                rows.push(row);
            }
            Ok((Self::find(&rows, columns)?, separator))
        };
        let found = |result: &Result<(Self, char), Error>| {
            result.as_ref().map_or(0, |(header, _)| header.columns.iter().flatten().count())
        };
        let mut best = attempt(separator(text));
        for other in SEPARATORS {
            if found(&best) < columns.len().min(2) {
                best = std::cmp::max_by_key(attempt(other), best, found);
            }
        }
        best
    }

    /// The index in a row of a wanted column, given by its index in the wanted list.
    pub fn index(&self, wanted: usize) -> Option<usize> {
        self.columns.get(wanted).copied().flatten()
    }

    /// The kind of a filled row below the header.
    ///
    /// # Errors
    /// [`Error::SecondTable`].
    pub fn kind(&self, row: &Row) -> Result<Kind, Error> {
        let wanted = || {
            self.columns
                .iter()
                .flatten()
                .filter_map(|at| Some((*at, self.keys.get(*at).filter(|key| !key.is_empty())?)))
        };
        let own = normalise_cells(row);
        if wanted().next().is_some() && wanted().all(|(at, key)| own.get(at) == Some(key)) {
            return Ok(Kind::Repeated);
        }
        if wanted().count() > 1 && wanted().all(|(_, key)| own.contains(key)) {
            return Err(Error::SecondTable { row: row.number });
        }
        Ok(if self.above.iter().any(|above| above.cells == row.cells) {
            Kind::Repeated
        } else if footer::is_total_row(row) {
            Kind::Total
        } else if footer::is_note_row(row) || self.is_units_row(row) {
            Kind::Note
        } else {
            Kind::Data
        })
    }

    /// Whether this is a row of units such as `(元)` directly below the header.
    pub(crate) fn is_units_row(&self, row: &Row) -> bool {
        let bracketed = |cell: &str| cell.starts_with(['(', '（', '[']) && cell.ends_with([')', '）', ']']);
        let is_unit = |cell: &str| bracketed(cell) || ["-", "元", "万元", "天", "人", "户", "岁"].contains(&cell);
        row.number == self.row.number + 1 && row.filled().all(is_unit)
    }
}

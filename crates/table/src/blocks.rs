//! Rewrites a table by its marks into one plain record for each row. A meaning that several columns have gives further
//! records, and one value can fill a whole column.

use crate::{Column, ColumnGuess, Error, Limits, Row, header_name, narrow};
use std::collections::{BTreeMap, BTreeSet};

/// What a person or a guess says about the columns. Meanings are indexes into the wanted columns.
#[derive(Clone, Debug, Default)]
pub struct ColumnMarks {
    pub meanings: Vec<Option<usize>>,
    /// Each fills the empty cells of a wanted column, which the table may lack.
    pub values: BTreeMap<usize, String>,
}

#[derive(Clone, Debug, Default)]
pub struct PlainRows {
    pub rows: Vec<Row>,
    /// For the number of each further record, the number of the row in which it stands.
    pub sources: BTreeMap<usize, usize>,
}

/// Which record of a row each column belongs to.
struct Blocks {
    /// For each record, the column that it cannot lack, such as the name.
    anchors: Vec<usize>,
    /// For each column its record; `None` if all records share it.
    owners: Vec<Option<usize>>,
    /// For each column, where its cell goes: to the first column of the same meaning.
    targets: Vec<usize>,
    /// The personal columns that stand only once. In a row with one record they describe that one.
    single_columns: BTreeSet<usize>,
}

impl ColumnMarks {
    fn list_columns(&self, wanted: usize) -> Vec<usize> {
        (0..).zip(&self.meanings).filter(|(_, meaning)| **meaning == Some(wanted)).map(|(at, _)| at).collect()
    }

    /// The meanings that several columns have.
    pub fn list_repeated(&self) -> BTreeSet<usize> {
        let mut seen = BTreeSet::new();
        self.meanings.iter().flatten().copied().filter(|wanted| !seen.insert(*wanted)).collect()
    }

    /// The columns of the needed meaning that is repeated most.
    fn find_anchors(&self, columns: &[Column<'_>]) -> Vec<usize> {
        let needed = columns.iter().enumerate().filter(|(_, column)| column.needed);
        needed.map(|(wanted, _)| self.list_columns(wanted)).rev().max_by_key(Vec::len).unwrap_or_default()
    }

    pub fn count_blocks(&self, columns: &[Column<'_>]) -> usize {
        self.find_anchors(columns).len()
    }

    /// Whether several records of a row stand under the same heading.
    pub fn has_equal_blocks(&self, columns: &[Column<'_>], header: &Row) -> bool {
        let anchors = self.find_anchors(columns);
        let headings: BTreeSet<String> = anchors.iter().map(|at| header_name(header.get(*at))).collect();
        anchors.len() > 1 && headings.len() == 1
    }
}

impl Blocks {
    fn new(marks: &ColumnMarks, header: &Row, columns: &[Column<'_>]) -> Self {
        let anchors = marks.find_anchors(columns);
        let find_nearest = |at: usize| anchors.iter().rposition(|anchor| *anchor <= at).unwrap_or(0);
        let headings: Vec<String> = (0..marks.meanings.len()).map(|at| header_name(header.get(at))).collect();
        let alike = crate::group(0..marks.meanings.len(), |at| {
            let meaning = marks.meanings.get(*at).copied().flatten();
            (meaning, headings.get(*at).filter(|_| meaning.is_none()))
        });

        let mut places = BTreeMap::new();
        let mut single_columns = BTreeSet::new();
        for group in alike {
            for (rank, at) in group.iter().enumerate() {
                let column = marks.meanings.get(*at).copied().flatten().and_then(|wanted| columns.get(wanted));
                let is_shared = group.len() == 1 && !column.is_some_and(|column| column.once || column.is_personal);
                let owner = if group.len() == anchors.len() { rank } else { find_nearest(*at) };
                let target = column.and(group.first()).unwrap_or(at);
                single_columns
                    .extend((group.len() == 1 && column.is_some_and(|column| column.is_personal)).then_some(*at));
                places.insert(*at, ((!is_shared).then_some(owner), *target));
            }
        }

        let (owners, targets) = places.into_values().unzip();
        Self { anchors, owners, targets, single_columns }
    }

    fn cut_record(&self, row: &Row, block: usize) -> Vec<String> {
        let is_only_record =
            self.anchors.iter().enumerate().all(|(rank, at)| row.get(*at).is_empty() == (rank != block));

        let mut cells = vec![String::new(); self.owners.len()];
        for (at, ((text, owner), target)) in row.cells.iter().zip(&self.owners).zip(&self.targets).enumerate() {
            let is_own =
                owner.is_none_or(|owner| owner == block) || (is_only_record && self.single_columns.contains(&at));
            if let Some(cell) = cells.get_mut(*target).filter(|_| is_own && !text.is_empty()) {
                cell.clone_from(text);
            }
        }
        cells
    }

    fn has_own_cells(&self, row: &Row, block: usize) -> bool {
        let has_one_record = self.anchors.iter().filter(|at| !row.get(**at).is_empty()).count() == 1;
        let is_own = |at: &usize| {
            self.owners.get(*at) == Some(&Some(block)) && !(has_one_record && self.single_columns.contains(at))
        };
        (0..row.cells.len()).filter(is_own).any(|at| !row.get(at).is_empty())
    }

    /// A lone cell that is no record heads every block.
    fn is_subheading(&self, row: &Row) -> bool {
        row.filled().count() == 1 && self.anchors.iter().all(|at| row.get(*at).is_empty())
    }
}

fn put_cell(row: &mut Row, at: usize, text: &str) {
    row.cells.resize(row.cells.len().max(at + 1), String::new());
    if let Some(cell) = row.cells.get_mut(at).filter(|cell| cell.is_empty()) {
        text.clone_into(cell);
    }
}

impl ColumnGuess {
    /// What the heading of a record's own column says besides that column's meaning: 会计 in `会计姓名` or `姓名（会计）`.
    fn name_block(&self, anchor: usize, columns: &[Column<'_>], marks: &ColumnMarks) -> String {
        let column = marks.meanings.get(anchor).copied().flatten().and_then(|wanted| columns.get(wanted));
        let heading = narrow(self.header.get(anchor)).replace(|c: char| c.is_whitespace() && c != ' ', "");
        let heading = if heading.is_ascii() { heading } else { heading.replace(' ', "") };

        let names = column.into_iter().flat_map(|column| column.names);
        let rest = names.fold(heading, |rest, name| rest.replace(name, ""));
        rest.strip_prefix('(').and_then(|inner| inner.strip_suffix(')')).unwrap_or(&rest).trim().to_owned()
    }

    /// A meaning may have more columns than a row has records only if one of them is filled, as for the ages of men and of
    /// women. Returns the first column that breaks this.
    pub fn find_surplus_column(&self, columns: &[Column<'_>], marks: &ColumnMarks) -> Option<usize> {
        let count = marks.count_blocks(columns).max(1);
        let find_surplus = |wanted: usize| {
            let own = marks.list_columns(wanted);
            let collides = |row: &Row| own.iter().filter(|at| !row.get(**at).is_empty()).count() > 1;
            own.get(count).copied().filter(|_| count > 1 || self.list_records().any(collides))
        };
        marks.list_repeated().into_iter().filter_map(find_surplus).min()
    }

    /// Further records follow the last row, so that all rows keep their numbers. The second record of row 7 becomes row
    /// 107, or 1007 in a longer table. A needed column that such a table lacks, such as the post, takes their headings.
    ///
    /// # Errors
    /// `TooLarge`.
    pub fn apply_marks(
        &self,
        columns: &[Column<'_>],
        marks: &ColumnMarks,
        mut room: Limits,
    ) -> Result<PlainRows, Error> {
        let blocks = Blocks::new(marks, &self.header, columns);
        let has_blocks = blocks.anchors.len() > 1;
        let has_repeats = !marks.list_repeated().is_empty();
        let mut sources = self.rename_columns(columns, &marks.meanings);

        let block_names: Vec<String> = blocks.anchors.iter().map(|at| self.name_block(*at, columns, marks)).collect();
        let has_named_blocks = has_blocks && block_names.iter().any(|name| !name.is_empty());

        let mut width = marks.meanings.len();
        let mut filled = Vec::new();
        for (wanted, column) in columns.iter().enumerate() {
            let own = marks.list_columns(wanted).first().copied();
            let value = marks.values.get(&wanted);
            if value.is_some() || (has_named_blocks && own.is_none() && column.needed && !column.once) {
                filled.push((own.unwrap_or(width), value, column.names.first().copied().unwrap_or_default()));
                width += usize::from(own.is_none());
            }
        }

        let renamed = sources.iter().find(|row| row.number == self.header.number).cloned().unwrap_or_default();
        for header in sources.iter_mut().filter(|row| row.cells == renamed.cells) {
            let emptied = header.cells.iter_mut().zip(&blocks.targets).enumerate();
            emptied.filter(|(at, (_, target))| at != *target).for_each(|(_, (heading, _))| heading.clear());
            filled.iter().for_each(|(at, _, name)| put_cell(header, *at, name));
        }

        let last = sources.last().map_or(0, |row| row.number);
        let step = 10_usize.pow(last.max(10).ilog10() + 1);
        let mut plain = PlainRows::default();
        for block in 0..blocks.anchors.len().max(1) {
            room.deduct_cells_and_bytes(0, if block > 0 { step } else { 0 })?;
            let anchor = blocks.anchors.get(block).copied();
            let mut shared_above = BTreeMap::new();

            for (row, original) in sources.iter().zip(&self.rows) {
                if !self.is_record(original) {
                    plain.rows.extend((block == 0).then(|| row.clone()));
                    continue;
                }

                // A further record no longer stands below the row whose merged cell it continues.
                let shared = row.cells.iter().zip(&blocks.owners).zip(&marks.meanings).enumerate();
                for (at, ((text, owner), meaning)) in shared.filter(|_| block > 0) {
                    if owner.is_none() && meaning.is_some() && !text.is_empty() {
                        shared_above.insert(at, text);
                    }
                }

                let mut record = Row { number: block * step + row.number, line: row.line, cells: Vec::new() };
                if (!has_blocks && !has_repeats) || blocks.is_subheading(row) {
                    record.cells.clone_from(&row.cells);
                } else if !has_blocks || blocks.has_own_cells(row, block) {
                    record.cells = blocks.cut_record(row, block);
                    shared_above.iter().for_each(|(at, text)| put_cell(&mut record, *at, text));
                } else {
                    continue;
                }

                if anchor.is_none_or(|at| !row.get(at).is_empty()) {
                    let heading = block_names.get(block).map_or("", String::as_str);
                    for (at, value, _) in &filled {
                        put_cell(&mut record, *at, value.map_or(heading, String::as_str));
                    }
                }

                room.deduct_cells_and_bytes(record.cells.len(), record.cells.iter().map(String::len).sum())?;
                plain.sources.extend((block > 0).then_some((record.number, row.number)));
                plain.rows.push(record);
            }
        }
        Ok(plain)
    }
}

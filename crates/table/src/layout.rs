//! Turns the layouts of offices into one plain table: headings over subheadings, and a sheet for each group.

use crate::{Area, Column, Error, HEADER_ROWS_MAX, Header, Kind, Row, Sheet, header_name};
use std::collections::BTreeSet;

fn is_wanted(name: &str, columns: &[Column<'_>]) -> bool {
    columns.iter().any(|column| column.names.contains(&header_name(name).as_str()))
}

/// `None` unless `lower` divides some of `upper`'s headings, and says nothing under the others.
fn join_subheadings(upper: &Row, lower: &Row, columns: &[Column<'_>]) -> Option<Vec<String>> {
    let continues = |at: usize| upper.get(at).is_empty() && !lower.get(at).is_empty();
    let is_undivided = |at: usize| lower.get(at).is_empty() || lower.get(at) == upper.get(at);
    let all = 0..upper.cells.len().max(lower.cells.len());

    let fits = upper.number + 1 == lower.number
        && all.clone().any(|at| !is_undivided(at) && !continues(at))
        && all.clone().any(|at| is_undivided(at) && is_wanted(upper.get(at), columns))
        && all.clone().all(|at| is_undivided(at) || continues(at) || continues(at + 1))
        && lower.filled().all(|cell| cell.len() < 100 && !cell.contains(|c: char| c.is_ascii_digit()));

    let mut group = "";
    let name = |at: usize| {
        group = if continues(at) { group } else { upper.get(at) };
        match lower.get(at) {
            _ if is_undivided(at) => group.to_owned(),
            total @ ("合计" | "小计" | "总计") => format!("{group:.40}（{total}）"),
            part if is_wanted(part, columns) => part.to_owned(),
            part => format!("{:.40}{part}", header_name(group)),
        }
    };
    fits.then(|| all.map(name).collect())
}

/// Where the same needed heading stands under several upper ones, as 姓名 does under each post, the upper heading says
/// something about the record. It goes into brackets, from which [`crate::ColumnGuess::apply_marks`] takes it.
fn join_block_headings(upper: &Row, lower: &Row, columns: &[Column<'_>]) -> Option<Vec<String>> {
    let is_anchor = |heading: &str| {
        let name = header_name(heading);
        columns.iter().any(|column| column.needed && !column.once && column.names.contains(&name.as_str()))
    };
    let is_heading = |cell: &str| cell.len() < 100 && !cell.contains([':', '：']);
    if upper.number + 1 != lower.number || !upper.filled().chain(lower.filled()).all(is_heading) {
        return None;
    }

    let mut headings = Vec::new();
    let mut block_names = BTreeSet::new();
    let mut block = "";
    for at in 0..upper.cells.len().max(lower.cells.len()) {
        block = if upper.get(at).is_empty() { block } else { upper.get(at) };
        let part = lower.get(at);

        if part.is_empty() {
            headings.push(upper.get(at).to_owned());
        } else if block.is_empty() || block == part {
            headings.push(part.to_owned());
        } else {
            block_names.extend(is_anchor(part).then_some(block));
            headings.push(format!("{part}（{block}）"));
        }
    }
    (block_names.len() > 1).then_some(headings)
}

impl Sheet {
    /// Gives each column under a merged heading a name of its own, so that a person can choose it.
    pub fn flatten_subheadings(&mut self, columns: &[Column<'_>]) {
        let found = Header::find(&self.rows, columns);
        let lacks_column = matches!(found, Err(Error::Missing { .. }));
        let header = found.ok().map(|header| header.row.number);

        let join = |(at, (upper, lower)): (usize, (&Row, &Row))| {
            let by_blocks = if lacks_column { join_block_headings(upper, lower, columns) } else { None };
            Some((at, Row { cells: by_blocks.or_else(|| join_subheadings(upper, lower, columns))?, ..*lower }))
        };
        let pairs = self.rows.iter().zip(self.rows.iter().skip(1)).take(HEADER_ROWS_MAX).enumerate();
        let joined = pairs.filter(|(_, (upper, _))| header.is_none_or(|number| number == upper.number)).find_map(join);

        if let Some((at, row)) = joined {
            self.rows.splice(at..at + 2, [row]);
            self.source = None;
        }
    }
}

/// Several sheets below each other, under one header.
#[derive(Clone, Debug, Default)]
pub struct JoinedSheets {
    pub sheet: Sheet,
    /// Each sheet's name, with the round number that is added to the numbers of its rows.
    pub offsets: Vec<(String, usize)>,
}

impl JoinedSheets {
    /// Columns are matched by meaning, or else by heading. A sheet's name stands for a missing column of groups, buildings or accounts.
    /// `None` if the sheets differ in their wanted columns or their unit. Where the headings need marks, the largest set of
    /// sheets with equal headings is joined, so that one set of marks serves them all.
    pub fn join(sheets: &[&Sheet], columns: &[Column<'_>]) -> Option<Self> {
        let found: Option<Vec<Header>> = sheets.iter().map(|sheet| Header::find(&sheet.rows, columns).ok()).collect();
        if let Some(headers) = found {
            return Self::join_under(sheets, &headers, columns);
        }

        let guessed = sheets.iter().filter_map(|sheet| Some((*sheet, Header::guess_unmarked(&sheet.rows, columns)?)));
        let alike = crate::group(guessed, |(_, header)| header.row.filled().map(crate::plain).collect::<Vec<_>>());
        let largest = alike.into_iter().rev().max_by_key(Vec::len).filter(|alike| alike.len() > 1)?;

        let (sheets, headers): (Vec<&Sheet>, Vec<Header>) = largest.into_iter().unzip();
        Self::join_under(&sheets, &headers, columns)
    }

    fn join_under(sheets: &[&Sheet], headers: &[Header], columns: &[Column<'_>]) -> Option<Self> {
        let describe = |header: &Header| {
            let text: String = header.above.iter().chain([&header.row]).map(Row::text).collect();
            (
                header
                    .columns
                    .iter()
                    .zip(columns)
                    .map(|(at, column)| at.is_some() || column.names.contains(&"remark"))
                    .collect::<Vec<_>>(),
                ["万元", "千元"].map(|unit| text.contains(unit)),
            )
        };
        let first = headers.first().filter(|first| headers.iter().all(|one| describe(one) == describe(first)))?;

        let mut headings = first.row.cells.clone();
        let by_building = sheets.iter().all(|one| one.name.ends_with(['栋', '幢', '#']) || one.name.ends_with("号楼"));
        let group_heading = match by_building {
            true if is_wanted("楼栋", columns) => "楼栋",
            _ if is_wanted("账簿", columns) => "账簿",
            _ => "组别",
        };
        let lacks_group = columns.iter().zip(&first.columns).any(|(column, at)| {
            let is_headed = headings.iter().any(|heading| column.names.contains(&header_name(heading).as_str()));
            at.is_none() && !is_headed && column.names.contains(&group_heading)
        });
        let is_unmarked = first.columns.iter().all(Option::is_none);
        let group_at = lacks_group.then_some(headings.len());
        headings.extend(lacks_group.then(|| group_heading.to_owned()));

        let mut joined = Self::default();
        let mut offset = 0;
        for (sheet, header) in sheets.iter().zip(headers) {
            let positions = place_columns(sheet, header, first, &mut headings)?;

            for row in sheet.rows_with_merged_values_counted_once(columns) {
                let cells = match header.kind(&row).ok()? {
                    _ if row.number <= header.row.number && offset == 0 => row.cells,
                    // A later title can still warn.
                    _ if row.number < header.row.number => vec![format!("注：{}", row.text())],
                    _ if row.number == header.row.number || row.cells == header.row.cells => continue,
                    Kind::Repeated => continue,
                    Kind::Note => row.cells,
                    kind => {
                        let has_wanted_cell = header.columns.iter().flatten().any(|at| !row.get(*at).is_empty());
                        let is_record =
                            kind == Kind::Data && (has_wanted_cell || (is_unmarked && row.filled().count() > 1));
                        let group = group_at.filter(|_| is_record).map(|at| (at, sheet.name.clone()));
                        let mut cells = vec![String::new(); headings.len()];
                        for (at, text) in positions.iter().copied().zip(row.cells).chain(group) {
                            *cells.get_mut(at)? = text;
                        }
                        cells
                    }
                };
                joined.sheet.rows.push(Row::new(offset + row.number, offset + row.number, &cells));
            }

            joined.sheet.hidden_rows.extend(sheet.hidden_rows.iter().map(|number| offset + number));
            joined.sheet.struck_rows.extend(sheet.struck_rows.iter().map(|number| offset + number));
            joined.sheet.coloured_rows.extend(sheet.coloured_rows.iter().map(|number| offset + number));
            joined.sheet.comments.extend(sheet.comments.iter().map(|(number, text)| (offset + number, text.clone())));
            joined
                .sheet
                .hidden_columns
                .extend(sheet.hidden_columns.iter().filter_map(|at| Some(positions.get(at - 1)? + 1)));
            let merged = sheet.merged.iter().filter(|area| area.top > header.row.number).filter_map(|area| {
                let column = positions.get(area.left - 1)? + 1;
                Some(Area { top: offset + area.top, bottom: offset + area.bottom, left: column, right: column })
            });
            joined.sheet.merged.extend(merged);

            joined.offsets.push((sheet.name.clone(), offset));
            offset = Some((offset + sheet.rows.last()?.number).next_multiple_of(100))
                .filter(|n| *n <= 2 * crate::Limits::OFFICE.rows)?;
        }

        joined.sheet.rows.iter_mut().find(|row| row.number == first.row.number)?.cells = headings;
        Some(joined)
    }
}

/// Returns where each column of a sheet stands among `headings`, which grow by those that are new.
fn place_columns(sheet: &Sheet, header: &Header, first: &Header, headings: &mut Vec<String>) -> Option<Vec<usize>> {
    const COLUMNS_MAX: usize = 80;

    let mut positions = Vec::new();
    for at in 0..sheet.rows.iter().map(|row| row.cells.len()).max()? {
        let by_meaning = header.columns.iter().position(|own| *own == Some(at)).and_then(|wanted| first.index(wanted));
        let is_free = |to: usize| !positions.contains(&to) && !first.columns.contains(&Some(to));
        let heading = crate::plain(header.row.get(at));
        let by_heading =
            headings.iter().enumerate().position(|(to, name)| is_free(to) && crate::plain(name) == heading);

        let to = Some(by_meaning.or(by_heading).unwrap_or(headings.len())).filter(|to| *to < COLUMNS_MAX)?;
        if to == headings.len() {
            headings.push(header.row.get(at).to_owned());
        }
        positions.push(to);
    }
    Some(positions)
}

//! Finds the rows that only head the rows below them.

use civic::people::table::{add_missing_column, set_cell};
use std::collections::BTreeMap;
use table::{Row, Table, plain};

/// The words of a cell without its numbering, such as 梅塘村 and 3人 in `二、梅塘村（3人）`.
pub(crate) fn list_words(cell: &str) -> impl Iterator<Item = &str> {
    let parts = cell.split(|c: char| c.is_whitespace() || "、.（）()：:".contains(c));
    parts.filter(|part| part.contains(char::is_alphabetic) && table::whole(part).is_err())
}

fn list_texts(row: &Row) -> impl Iterator<Item = &str> {
    row.filled().filter(|cell| list_words(cell).next().is_some())
}

/// The text of a row that has no other. It may stand in any column, or be merged across several.
fn read_only_text(row: &Row) -> Option<&str> {
    let mut texts = list_texts(row);
    texts.next().filter(|first| texts.all(|other| other == *first))
}

/// The first word of a row that has no name, and only one text.
pub(crate) fn read_subheading(row: &Row, name_at: usize) -> Option<&str> {
    list_words(read_only_text(row).filter(|_| row.get(name_at).is_empty())?).next()
}

/// The known place in the first text of a row without a person's name. A count or a remark may follow it.
pub(crate) fn read_place_subheading(row: &Row, name_at: usize, is_place: impl Fn(&str) -> bool) -> Option<&str> {
    let text = if row.get(name_at).is_empty() { list_texts(row).next() } else { read_only_text(row) };
    list_words(text?).find(|word| is_place(word))
}

/// A title that names one of `places` is the first subheading, unless the first row is one or fills the column `wanted`.
/// The uploader's `own` name does not count, nor does a part of it.
pub(crate) fn add_title_to_subheadings(
    table: &mut Table,
    wanted: usize,
    places: &[&str],
    own: &str,
    subheadings: &mut BTreeMap<usize, String>,
) {
    let lacks_place = |row: &Row| table.text(row, wanted).is_empty() && !subheadings.contains_key(&row.number);
    if !table.rows.first().is_some_and(lacks_place) {
        return;
    }

    let titled = table.header.above.iter().enumerate().rev().find_map(|(at, row)| {
        let title = plain(&row.text()).replace(own, " ");
        let place = places.iter().filter(|name| title.contains(&plain(name))).max_by_key(|name| name.len())?;
        Some((at, *place))
    });

    if let Some((at, place)) = titled {
        let row = table.header.above.remove(at);
        subheadings.insert(row.number, place.to_owned());
        table.rows.insert(0, row);
    }
}

/// Leaves only its place in each of these rows, in a wanted column that the table may lack.
pub(crate) fn write_subheadings(table: &mut Table, wanted: usize, heading: &str, places: &BTreeMap<usize, String>) {
    if places.is_empty() {
        return;
    }

    let at = add_missing_column(table, wanted, heading);
    for row in &mut table.rows {
        if let Some(place) = places.get(&row.number) {
            row.cells.clear();
            set_cell(row, at, place);
        }
    }
}

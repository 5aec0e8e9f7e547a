//! Finds the rows that only head the rows below them.

use table::Row;

/// The text of each cell without numbering and brackets, such as 梅塘村 in `二、梅塘村（3人）`.
fn list_texts(row: &Row) -> impl Iterator<Item = &str> {
    row.filled().filter_map(|cell| {
        let mut parts = cell.split(['、', '.', '（', '）', '(', ')']).map(str::trim);
        parts.find(|part| part.contains(char::is_alphabetic) && table::whole(part).is_err())
    })
}

/// The text of a row that has no other. It may stand in any column, or be merged across several.
fn read_only_text(row: &Row) -> Option<&str> {
    let mut texts = list_texts(row);
    texts.next().filter(|first| texts.all(|other| other == *first))
}

/// The only text of a row without a name.
pub(crate) fn read_subheading(row: &Row, name_at: usize) -> Option<&str> {
    read_only_text(row).filter(|_| row.get(name_at).is_empty())
}

/// The known place that begins a row without a person's name. A count or a remark may follow it.
pub(crate) fn read_place_subheading(row: &Row, name_at: usize, is_place: impl Fn(&str) -> bool) -> Option<&str> {
    let text = if row.get(name_at).is_empty() { list_texts(row).next() } else { read_only_text(row) };
    text.filter(|text| is_place(text))
}

//! Finds the rows that only head the rows below them.

use table::Row;

/// The only text of a row without a name, such as 梅塘村 in `二、梅塘村`. It may stand in any column.
pub(crate) fn read_subheading(row: &Row, name_at: usize) -> Option<&str> {
    let mut texts = row.filled().filter(|cell| cell.contains(char::is_alphabetic));
    let text = texts.next().filter(|first| row.get(name_at).is_empty() && texts.all(|other| other == *first))?;

    Some(text.split_once('、').map_or(text, |(_, rest)| rest.trim()))
}

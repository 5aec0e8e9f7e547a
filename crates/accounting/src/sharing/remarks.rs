//! Finds words that put a table's row in doubt, in whichever column an office wrote them.

use table::Table;

/// The first of the space-separated `words` that the text says without negating it.
pub(super) fn find_warning_word<'w>(text: &str, words: &'w str) -> Option<&'w str> {
    words.split(' ').find(|word| {
        text.rsplit(word).skip(1).any(|before| !["未", "无", "没有", "配偶"].iter().any(|end| before.ends_with(end)))
    })
}

/// Unread columns are dropped, because they hold personal data. This first copies only the warning word into the `wanted` column.
pub(super) fn copy_warning_words(table: &mut Table, wanted: usize, words: &str) {
    let Some(target) = table.header.index(wanted) else { return };
    let unread: Vec<_> = table.unread().map(|heading| (heading.column - 1, heading.text.to_owned())).collect();
    for row in &mut table.rows {
        let found = unread.iter().find_map(|(at, heading)| {
            let text = row.cells.get(*at)?;
            find_warning_word(if ["是", "Y", "√"].contains(&text.as_str()) { heading } else { text }, words)
        });
        if let Some((word, cell)) = found.zip(row.cells.get_mut(target)) {
            *cell = format!("{cell}（{word}）");
        }
    }
}

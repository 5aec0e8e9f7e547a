//! Only the crate `table` decodes and splits tables.

use crate::{finds, none, tree};

/// Signs of a second reader.
const READERS: &[&str] = &[
    "calamine",
    "chardetng",
    "csv::Reader",
    "encoding_rs",
    "from_utf16",
    "split('\\t')",
    "split(['\\t'",
    "'\"' if quoted",
];
/// Splitting is honest for a header of HTTP or a list in one cell, but not for a line or a row.
const SPLITS: &[&str] = &["line.split(',')", "line.split(';')", "row.split(',')", "row.split(';')"];

/// The options of a vote are lines that a person types into a form. They have no header, and come from no file.
const TYPED_LINES: &str = "crates/civic/src/decide/poll.rs";

/// A grid inside pasted prose has no quoting, and its empty last cells count.
const PASTED_GRIDS: &str = "crates/surveys/src/import/blocks.rs";

fn breaches(path: &str, text: &str) -> Vec<String> {
    if !path.contains("/src/") || path.starts_with("crates/table/") || [TYPED_LINES, PASTED_GRIDS].contains(&path) {
        return Vec::new();
    }
    let code = text.lines().take_while(|line| !line.starts_with("mod tests {"));
    let found = (1..).zip(code).filter_map(|(number, line)| {
        let sign = READERS.iter().chain(SPLITS).find(|sign| line.contains(**sign))?;
        Some(format!("{path}:{number}: `{sign}`: read tables with the crate `table`"))
    });
    found.collect()
}

#[test]
fn no_other_crate_splits_tables() {
    none(&tree::texts(&["rs"]).flat_map(|(file, text)| breaches(&file.path, text)).collect::<Vec<_>>());
}

#[test]
fn a_second_reader_is_found() {
    let text = "use csv::Reader;\nlet cells = line.split(';');\nuse csv::Writer;";
    finds(&breaches("crates/site/src/a.rs", text), &["crates/site/src/a.rs:1:", "crates/site/src/a.rs:2:"]);
    none(&breaches("crates/table/src/a.rs", text));
}

//! Asks about unused columns whose values may change how a table must be read.

use super::table::RowError;
use super::table_privacy::shorten;
use super::table_review::{TableReview, WORD_PREFIX};
use super::table_shape::{find_warning_word, is_blank};
use super::table_values::read_yes_or_no;
use std::collections::{BTreeMap, BTreeSet};
use table::{IGNORED_MARK, Row, Table};

pub struct UnusedColumn {
    pub at: usize,
    pub heading: String,
}

/// The unused columns that may be asked about. One without a heading counts as remarks.
pub fn list_unused_columns(table: &Table, review: &TableReview) -> Vec<UnusedColumn> {
    let unread = table.unread().filter(|heading| review.idle_columns.contains(&(heading.column - 1)));
    let describe = |heading: table::Cell<'_>| UnusedColumn {
        at: heading.column - 1,
        heading: shorten(heading.text.trim_start_matches(IGNORED_MARK)),
    };
    unread.map(describe).collect()
}

/// Without subheadings, and without the rows that are left out.
pub fn list_kept_records<'t>(table: &'t Table, review: &TableReview) -> Vec<&'t Row> {
    let is_record = |row: &&Row| {
        row.filled().count() > 1
            && table.header.columns.iter().flatten().any(|at| !row.get(*at).is_empty())
            && !review.skipped_rows.contains(&row.number)
    };
    table.rows.iter().filter(is_record).collect()
}

/// The rows that say yes, no or nothing. `None` if a cell says anything else, or if all say the same.
fn part_by_yes_or_no<'t>(records: &[&'t Row], at: usize) -> Option<BTreeMap<Option<bool>, Vec<&'t Row>>> {
    let mut parts: BTreeMap<_, Vec<&Row>> = BTreeMap::new();
    for row in records {
        let value = if is_blank(row.get(at)) { None } else { Some(read_yes_or_no(row.get(at))?) };
        parts.entry(value).or_default().push(row);
    }
    (parts.len() > 1).then_some(parts)
}

/// One question serves all columns of yes and no, since most of them say nothing about whether a row counts.
pub fn ask_about_yes_or_no(table: &Table, review: &mut TableReview) {
    let records = list_kept_records(table, review);
    let mut headings = Vec::new();
    let mut options = vec![("keep".to_owned(), "table-answer-all-rows", String::new())];
    let mut rows_by_answer: BTreeMap<String, BTreeSet<usize>> = BTreeMap::new();

    // Under a heading such as 是否迁出, each row has its own question.
    let columns = list_unused_columns(table, review);
    for UnusedColumn { at, heading } in columns.iter().filter(|column| find_warning_word(&column.heading).is_none()) {
        let Some(parts) = part_by_yes_or_no(&records, *at) else { continue };
        headings.push(heading.as_str());

        for (value, rows) in parts {
            let (token, key) = match value {
                Some(true) => ("yes", "table-answer-skip-yes"),
                Some(false) => ("no", "table-answer-skip-no"),
                None => ("empty", "table-answer-skip-empty"),
            };
            options.push((format!("{token}-{at}"), key, heading.clone()));
            rows_by_answer.insert(format!("{token}-{at}"), rows.iter().map(|row| row.number).collect());
        }
    }
    if headings.is_empty() {
        return;
    }

    let headings = headings.join("、");
    let about = RowError::new(table.header.row.number, 0, "table-ask-yes-or-no", &headings);
    let answer = review.ask((WORD_PREFIX, &headings), about, || options.clone());
    review.skipped_rows.extend(answer.and_then(|answer| rows_by_answer.remove(&answer)).into_iter().flatten());
}

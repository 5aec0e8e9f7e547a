//! Asks about days that were typed as numbers. A spreadsheet stores 12.10 as 12.1, which also means 1 December.

use super::JournalTarget;
use super::columns::COL_DAY;
use civic::people::table::{RowError, rewrite_column};
use civic::people::table_review::TableReview;
use std::collections::BTreeMap;
use table::Table;

/// The month, and the digits of the day.
fn split_day(cell: &str) -> Option<(i8, &str)> {
    let (month, day) = cell.split_once('.')?;
    day.bytes().all(|digit| digit.is_ascii_digit()).then_some((month.parse().ok()?, day))
}

/// The table with the day that the person has chosen for each such row of the target's month.
pub(super) fn ask_about_lost_zeros(table: &Table, review: &mut TableReview, target: &JournalTarget) -> Table {
    let mut table = table.clone();
    let days = || table.rows.iter().filter_map(|row| Some((row.number, split_day(table.text(row, COL_DAY))?)));

    // Text keeps every zero, so one that is left shows that none was lost.
    let is_text = days().any(|(_, (_, day))| day.len() > 1 && day.ends_with('0'));
    let is_doubtful = |(month, day): (i8, &str)| month == target.month().number() && ["1", "2", "3"].contains(&day);

    let mut answers = BTreeMap::new();
    for (row, (month, day)) in days().filter(|(_, written)| !is_text && is_doubtful(*written)) {
        let written = format!("{month}.{day}");
        let meanings = ["", "0"].map(|zero| format!("{month}-{day}{zero}"));
        let options = || meanings.iter().map(|date| (date.clone(), "table-answer-named", date.clone())).collect();

        if !review.skipped_rows.contains(&row) {
            let about = RowError::new(row, 0, "agency-ask-zero", &written);
            answers
                .extend(review.ask(("ask-row-", &format!("{row} {written}")), about, options).map(|date| (row, date)));
        }
    }

    if let Some(column) = table.header.index(COL_DAY) {
        rewrite_column(&mut table, column, &answers);
    }
    table
}

//! Asks about the unused columns of a roll whose values contradict its reading: further people, and codes of households.

use super::columns::{
    FLAT_COLUMN, HAMLET_COLUMN, HOUSEHOLD_HEAD_COLUMN, HOUSEHOLD_NUMBER_COLUMN, KEY_COLUMNS, NAME_COLUMN,
    RELATION_COLUMN, name_column,
};
use super::grouping::{is_head, read_name};
use civic::people::table::RowError;
use civic::people::table_review::TableReview;
use civic::people::table_unused::{UnusedColumn, list_kept_records, list_unused_columns};
use civic::people::table_values::{holds_further_names, holds_number};
use std::collections::{BTreeMap, BTreeSet};
use table::{Row, Table, header_name, plain};

/// Whether the column's values each gather one head with some people, and differently than the order of the rows does.
fn regroups_households(table: &Table, records: &[&Row], at: usize) -> bool {
    let mut head_counts: BTreeMap<(&str, String), usize> = BTreeMap::new();
    let mut coded_count = 0;
    let mut hamlet = "";
    let mut head_code = None;
    let mut differs = false;

    for row in records {
        hamlet = if table.text(row, HAMLET_COLUMN).is_empty() { hamlet } else { table.text(row, HAMLET_COLUMN) };
        let code = plain(row.get(at));
        if is_head(table, row) {
            head_code = Some(code.clone());
        }
        if code.is_empty() {
            continue;
        }

        differs |= head_code.as_ref() != Some(&code);
        coded_count += 1;
        *head_counts.entry((hamlet, code)).or_default() += usize::from(is_head(table, row));
    }

    let count_codes = |fits: fn(usize) -> bool| head_counts.values().filter(|heads| fits(**heads)).count();
    differs
        && head_counts.len() < coded_count
        && count_codes(|heads| heads == 1) * 4 >= head_counts.len() * 3
        && count_codes(|heads| heads > 1) * 10 <= head_counts.len()
}

/// The meaning that a column would have if it named households: by a code, or by somebody of the table.
fn find_key_meaning(records: &[&Row], at: usize, listed: &BTreeSet<String>) -> Option<usize> {
    let cells = || records.iter().map(|row| row.get(at)).filter(|cell| !cell.is_empty());
    let holds_mostly = |fits: &dyn Fn(&str) -> bool| cells().filter(|cell| fits(cell)).count() * 2 > cells().count();

    let by_code = holds_mostly(&holds_number).then_some(HOUSEHOLD_NUMBER_COLUMN);
    by_code.or_else(|| holds_mostly(&|cell| listed.contains(&header_name(cell))).then_some(HOUSEHOLD_HEAD_COLUMN))
}

pub(super) fn ask_about_unused_columns(table: &Table, review: &mut TableReview) {
    let records = list_kept_records(table, review);
    let listed: BTreeSet<String> = table.rows.iter().map(|row| header_name(read_name(table, row))).collect();
    let goes_by_order =
        table.has(RELATION_COLUMN) && !KEY_COLUMNS.iter().chain(&[FLAT_COLUMN]).any(|wanted| table.has(*wanted));

    let mut may_regroup = goes_by_order;
    for UnusedColumn { at, heading } in list_unused_columns(table, review) {
        let about = |key| RowError::new(table.header.row.number, 0, key, &heading);

        // The further records of a row repeat its unused cells.
        let find_source = |row: &Row| review.sources.get(&row.number).copied().unwrap_or(row.number);
        let cells: BTreeSet<(usize, &str)> = records.iter().map(|row| (find_source(row), row.get(at))).collect();

        if holds_further_names(cells.into_iter().map(|(_, cell)| cell), &listed) {
            let answers = ["table-answer-members", "table-answer-no-members"];
            review.ask_about_column(at, about("table-ask-further-names"), name_column(NAME_COLUMN), answers);
        } else if may_regroup
            && let Some(wanted) = find_key_meaning(&records, at, &listed)
            && regroups_households(table, &records, at)
        {
            let answers = ["table-answer-homes-by-code", "table-answer-homes-by-order"];
            review.ask_about_column(at, about("table-ask-home-code"), name_column(wanted), answers);
            // A second such column would say the same, and only one can have the meaning.
            may_regroup = false;
        }
    }
}

//! Where only the head's name tells households apart, two heads of one name need a number each.

use super::columns::{HAMLET_COLUMN, HOUSEHOLD_HEAD_COLUMN, HOUSEHOLD_LABEL_COLUMN, HOUSEHOLD_NUMBER_COLUMN};
use super::grouping::{is_head, placeholder_household_number, read_name};
use civic::people::table::{RowError, add_missing_column, mask_long_numbers, rewrite_column};
use civic::people::table_review::TableReview;
use std::collections::BTreeMap;
use table::{Row, Table, plain};

const MEMBERS_BEFORE_HEAD_MAX: usize = 20;

/// Adjacent rows of one household.
#[derive(Default)]
struct HouseholdRows<'t> {
    hamlet: String,
    head: String,
    head_row: Option<usize>,
    rows: Vec<&'t Row>,
    /// The rows between this head and a namesake directly above, which can belong to either. The nearest is first.
    rows_between: Vec<&'t Row>,
    has_label_or_number: bool,
}

fn list_households(table: &Table) -> Vec<HouseholdRows<'_>> {
    let mut households: Vec<HouseholdRows<'_>> = Vec::new();
    let mut named_hamlet = "";

    for row in &table.rows {
        if !table.text(row, HAMLET_COLUMN).is_empty() {
            named_hamlet = table.text(row, HAMLET_COLUMN);
        }
        let hamlet = plain(named_hamlet);
        let head = plain(table.text(row, HOUSEHOLD_HEAD_COLUMN));
        let is_head = is_head(table, row);

        let above = households.last().filter(|last| last.hamlet == hamlet && (head.is_empty() || last.head == head));
        if above.is_none_or(|last| is_head && last.head_row.is_some()) {
            let rows_between = above.map_or_else(Vec::new, |last| {
                let after_head = last.rows.iter().rev().take_while(|one| Some(one.number) != last.head_row);
                after_head.take(MEMBERS_BEFORE_HEAD_MAX).copied().collect()
            });
            households.push(HouseholdRows { hamlet, head, rows_between, ..HouseholdRows::default() });
        }

        if let Some(last) = households.last_mut() {
            last.head_row = last.head_row.or(is_head.then_some(row.number));
            last.rows.push(row);
            last.has_label_or_number |=
                [HOUSEHOLD_LABEL_COLUMN, HOUSEHOLD_NUMBER_COLUMN].iter().any(|at| !table.text(row, *at).is_empty());
        }
    }
    households
}

/// Returns the row in which the household begins, unless it is left out or the answer is missing.
fn ask_for_first_row(table: &Table, review: &mut TableReview, household: &HouseholdRows<'_>) -> Option<usize> {
    let head_row = household.head_row?;
    let options = || {
        let starts = household.rows.first().into_iter().chain(&household.rows_between);
        starts
            .map(|row| {
                let label = format!("{} {}", row.number, mask_long_numbers(read_name(table, row)));
                (row.number.to_string(), "table-answer-other-household", label)
            })
            .chain([("skip".to_owned(), "table-answer-skip", String::new())])
            .collect()
    };

    let about = RowError::new(head_row, 0, "table-ask-namesake", &mask_long_numbers(&household.head));
    let answer = review.ask(("ask-row-", &head_row.to_string()), about, options)?;
    if answer == "skip" {
        review.skipped_rows.extend(household.rows.iter().map(|row| row.number));
    }
    answer.parse().ok()
}

pub(super) fn ask_about_namesake_heads(table: &mut Table, review: &mut TableReview) {
    let mut households = list_households(table);
    households.retain(|one| {
        let is_left_out = one.rows.iter().all(|row| review.skipped_rows.contains(&row.number));
        !one.head.is_empty() && !one.has_label_or_number && !is_left_out
    });

    let mut numbers = BTreeMap::new();
    for namesakes in table::group(&households, |one| (one.hamlet.clone(), one.head.clone())) {
        let Some((first, others)) = namesakes.split_first() else { continue };
        // A member who stands apart from all these heads could belong to any of them.
        if namesakes.iter().any(|one| one.head_row.is_none()) {
            continue;
        }

        let first_number = placeholder_household_number(first.head_row.unwrap_or_default());
        for household in others {
            let Some(start) = ask_for_first_row(table, review, household) else { continue };

            for row in &first.rows {
                numbers.entry(row.number).or_insert_with(|| first_number.clone());
            }
            let number = placeholder_household_number(household.head_row.unwrap_or_default());
            let own = household.rows_between.iter().chain(&household.rows).filter(|row| row.number >= start);
            numbers.extend(own.map(|row| (row.number, number.clone())));
        }
    }

    // A household that is left without a number would no longer be asked about.
    if !numbers.is_empty() && !review.awaits_answer("table-ask-namesake") {
        let at = add_missing_column(table, HOUSEHOLD_NUMBER_COLUMN, "户号");
        rewrite_column(table, at, &numbers);
    }
}

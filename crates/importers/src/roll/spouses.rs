//! Some offices list a wife before her husband. If her cells do not tell whose she is, she looks like a second spouse of
//! the head above.

use super::columns::{
    HAMLET_COLUMN, HOUSEHOLD_HEAD_COLUMN, HOUSEHOLD_LABEL_COLUMN, HOUSEHOLD_NUMBER_COLUMN, RELATION_COLUMN,
};
use super::grouping::{is_head, read_name};
use civic::people::table::{RowError, add_missing_column, mask_long_numbers, rewrite_column};
use civic::people::table_review::TableReview;
use std::collections::BTreeMap;
use table::{Row, Table, plain};

const HOUSEHOLD_COLUMNS: [usize; 4] =
    [HAMLET_COLUMN, HOUSEHOLD_LABEL_COLUMN, HOUSEHOLD_NUMBER_COLUMN, HOUSEHOLD_HEAD_COLUMN];

fn is_spouse(table: &Table, row: &Row) -> bool {
    ["妻", "妻子", "夫", "丈夫", "配偶", "spouse"].contains(&plain(table.text(row, RELATION_COLUMN)).as_str())
}

/// Whether no cell of the row contradicts the head's.
fn fits_head(table: &Table, row: &Row, head: &Row) -> bool {
    HOUSEHOLD_COLUMNS.iter().all(|wanted| {
        let own = table.text(row, *wanted);
        own.is_empty() || plain(own) == plain(table.text(head, *wanted))
    })
}

/// Returns each row that joins the head below it, and that head's own, with the head's row.
fn ask_for_heads(table: &Table, review: &mut TableReview) -> BTreeMap<usize, Row> {
    let options = [("upper", "table-answer-household-above"), ("lower", "table-answer-household-below")];

    let mut heads = BTreeMap::new();
    let mut above: Option<&Row> = None;
    let mut has_spouse = false;
    let mut from_second_spouse: Vec<&Row> = Vec::new();
    for row in &table.rows {
        if read_name(table, row).is_empty() || review.skipped_rows.contains(&row.number) {
            continue;
        }
        if !is_head(table, row) {
            let is_taken = has_spouse || above.is_none_or(|head| !fits_head(table, row, head));
            if !from_second_spouse.is_empty() || (is_taken && is_spouse(table, row)) {
                from_second_spouse.push(row);
            }
            has_spouse |= is_spouse(table, row);
            continue;
        }

        let rows = std::mem::take(&mut from_second_spouse);
        has_spouse = !rows.is_empty() && rows.iter().all(|one| fits_head(table, one, row));

        let upper = above.replace(row);
        let Some(spouse) = rows.first().filter(|_| has_spouse) else { continue };

        let joins = match upper.filter(|upper| fits_head(table, spouse, upper)) {
            // Only her place in the file can tell whose she is.
            None => HOUSEHOLD_COLUMNS.iter().skip(1).all(|wanted| table.text(spouse, *wanted).is_empty()),
            // Two heads of one name in one hamlet have their own question.
            Some(upper) if !table.text(row, HOUSEHOLD_HEAD_COLUMN).is_empty() && fits_head(table, row, upper) => false,
            Some(_) => {
                let name = mask_long_numbers(read_name(table, spouse));
                let about = RowError::new(spouse.number, 0, "table-ask-second-spouse", &name);
                has_spouse = review.ask_plainly(("ask-row-", ""), about, &options).as_deref() != Some("upper");
                has_spouse
            }
        };
        if joins {
            heads.extend(rows.into_iter().chain([row]).map(|one| (one.number, row.clone())));
        }
    }
    heads
}

pub(super) fn ask_about_second_spouses(table: &mut Table, review: &mut TableReview) {
    let heads = ask_for_heads(table, review);
    if heads.is_empty() || review.awaits_answer("table-ask-second-spouse") {
        return;
    }

    add_missing_column(table, HOUSEHOLD_HEAD_COLUMN, "户主");
    for wanted in HOUSEHOLD_COLUMNS {
        let Some(at) = table.header.index(wanted) else { continue };
        let read = |head: &Row| match head.get(at) {
            "" if wanted == HOUSEHOLD_HEAD_COLUMN => read_name(table, head).to_owned(),
            own => own.to_owned(),
        };

        let texts = heads.iter().map(|(number, head)| (*number, read(head))).collect();
        rewrite_column(table, at, &texts);
    }
}

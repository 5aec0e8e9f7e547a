//! Numbers the holdings of a collective that has issued no certificates, or not to everybody.

use super::holding::{Holding, parse_hundredths};
use super::register_import::{COL_HOLDER, COL_NUMBER, COL_SHARES, names_collective};
use civic::people::table::{RowError, add_missing_column, mask_long_numbers, rewrite_column};
use civic::people::table_privacy::is_unfit_for_label;
use civic::people::table_review::TableReview;
use civic::people::table_unused::list_unused_columns;
use civic::people::table_values::holds_number;
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use table::{Row, Table, plain};

/// It shows that no certificate bears the number. The holder's name cannot serve, because a number outlives its holder.
const ASSIGNED_PREFIX: &str = "自编";

/// Such as 无, 0 or 未发证. The collective's own shares may bear its name.
pub(super) fn is_word_for_no_number(cell: &str) -> bool {
    !cell.is_empty()
        && !holds_number(cell)
        && !cell.contains(|c: char| c.is_ascii_alphabetic())
        && !names_collective(cell)
}

pub(super) fn clear_words_for_no_number(table: &mut Table) {
    let Some(at) = table.header.index(COL_NUMBER) else { return };
    let worded = table.rows.iter().filter(|row| is_word_for_no_number(row.get(at)));
    let cleared = worded.map(|row| (row.number, String::new())).collect();
    rewrite_column(table, at, &cleared);
}

/// A holder of the register keeps her number, so that a second import changes only what differs.
fn assign_numbers(table: &Table, rows: &[&Row], holdings: &[Holding]) -> BTreeMap<usize, String> {
    let mut taken: BTreeSet<&str> = table.rows.iter().map(|row| table.text(row, COL_NUMBER)).collect();
    let all_numbers = holdings.iter().map(|holding| holding.certificate.number.as_str()).chain(taken.iter().copied());
    let assigned = all_numbers.filter_map(|number| number.strip_prefix(ASSIGNED_PREFIX)?.parse::<u32>().ok());
    let mut last_assigned = assigned.max().map_or(0, u64::from);

    // Of namesakes, those with unchanged shares find their numbers first.
    let mut numbers = BTreeMap::new();
    for compares_shares in [true, false] {
        let mut free: BTreeMap<_, VecDeque<&str>> = BTreeMap::new();
        let current = holdings.iter().filter(|holding| holding.ended.is_none()).map(|holding| &holding.certificate);
        for certificate in current.filter(|certificate| !taken.contains(certificate.number.as_str())) {
            let shares = compares_shares.then_some(certificate.shares);
            free.entry((plain(&certificate.holder), shares)).or_default().push_back(&certificate.number);
        }

        for row in rows {
            let shares = parse_hundredths(table.text(row, COL_SHARES), "股").filter(|_| compares_shares);
            let same = free.get_mut(&(plain(table.text(row, COL_HOLDER)), shares));
            if let Some(number) = same.filter(|_| !numbers.contains_key(&row.number)).and_then(VecDeque::pop_front) {
                taken.insert(number);
                numbers.insert(row.number, number.to_owned());
            }
        }
    }

    for row in rows {
        numbers.entry(row.number).or_insert_with(|| {
            last_assigned += 1;
            format!("{ASSIGNED_PREFIX}{last_assigned}")
        });
    }
    numbers
}

/// Such as A17 or 0017. A plain figure is more likely a count or an amount, and a long one a person's own number.
fn looks_like_certificate(cell: &str) -> bool {
    let is_figure = table::quantity(cell).is_ok() || table::date(cell).is_ok();
    let is_code = cell.bytes().all(|byte| byte.is_ascii_digit()) && (cell.starts_with('0') || cell.len() > 6);
    holds_number(cell) && (is_code || !is_figure) && !is_unfit_for_label(cell)
}

/// The numbers may stand under an unknown heading.
fn ask_about_columns_of_codes(table: &Table, review: &mut TableReview, rows: &[&Row]) {
    for column in list_unused_columns(table, review) {
        let codes: BTreeSet<&str> =
            rows.iter().map(|row| row.get(column.at)).filter(|cell| looks_like_certificate(cell)).collect();

        if codes.len() * 2 > rows.len() {
            let about = RowError::new(table.header.row.number, 0, "table-ask-certificate-column", &column.heading);
            let answers = ["table-answer-certificates", "table-answer-no-certificates"];
            review.ask_about_column(column.at, about, "股权证号", answers);
        }
    }
}

pub(super) fn ask_about_missing_numbers(table: &mut Table, review: &mut TableReview, holdings: &[Holding]) {
    // A member's row needs no number once it is joined to her household's.
    let joins = ["table-ask-members", "table-ask-numbers", "table-ask-kinds"];
    if table.has(COL_NUMBER) && joins.iter().any(|key| review.awaits_answer(key)) {
        return;
    }

    let lacks_number = |row: &&Row| {
        let holder = table.text(row, COL_HOLDER);
        table.text(row, COL_NUMBER).is_empty() && !holder.is_empty() && !names_collective(holder)
    };
    let mut rows: Vec<&Row> = table.rows.iter().filter(lacks_number).collect();
    rows.retain(|row| !review.skipped_rows.contains(&row.number));

    if table.has(COL_NUMBER) {
        let options = [("assign", "table-answer-assign-numbers"), ("skip", "table-answer-skip")];
        rows.retain(|row| {
            let holder = mask_long_numbers(table.text(row, COL_HOLDER));
            let about = RowError::new(row.number, 0, "table-ask-no-certificate", &holder);
            let answer = review.ask_plainly(("ask-row-", ""), about, &options);

            review.skipped_rows.extend((answer.as_deref() == Some("skip")).then_some(row.number));
            answer.as_deref() == Some("assign")
        });
    } else if !rows.is_empty() {
        ask_about_columns_of_codes(table, review, &rows);
        review.notes.push(RowError::new(table.header.row.number, 0, "row-note-numbers-assigned", ""));
    }

    if !rows.is_empty() {
        let numbers = assign_numbers(table, &rows, holdings);
        let at = add_missing_column(table, COL_NUMBER, "股权证号");
        rewrite_column(table, at, &numbers);
    }
}

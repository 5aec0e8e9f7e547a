//! Makes one row of a certificate that the collective's table lists by member.

use super::holding::{format_hundredths, parse_hundredths};
use super::missing_numbers::is_word_for_no_number;
use super::register_import::{COL_HOLDER, COL_NUMBER, COL_SHARES, names_collective};
use civic::people::table::{RowError, mask_long_numbers, move_subheadings_to_column, set_cell};
use civic::people::table_review::TableReview;
use civic::people::table_shape::is_blank;
use std::collections::{BTreeMap, BTreeSet};
use table::{Row, Table};

const COL_GROUP: usize = 4;
const COL_RELATION: usize = 7;

fn is_head(table: &Table, row: &Row) -> bool {
    matches!(table.text(row, COL_RELATION), "户主" | "本人")
}

/// The column of the members' own names, if the table has one.
fn find_member_column(table: &Table) -> Option<usize> {
    table
        .header
        .row
        .cells
        .iter()
        .position(|heading| (heading.contains("姓名") || heading.ends_with("成员")) && !heading.starts_with('户'))
}

/// Groups can each count their certificates from 1, so rows apart belong together only with the same holder.
fn group_by_certificate(table: &Table) -> Vec<Vec<&Row>> {
    let mut groups: Vec<Vec<&Row>> = Vec::new();
    let mut positions = BTreeMap::new();
    let mut last = 0;
    let mut headed = BTreeSet::new();
    let member_at = find_member_column(table);
    // Under 户主 another name is another household, and under 姓名 another member.
    let names_heads = table.header.index(COL_HOLDER).is_some_and(|at| table.header.row.get(at).starts_with('户'));

    for row in table.rows.iter().filter(|row| (0..=COL_SHARES).any(|column| !table.text(row, column).is_empty())) {
        let continues = groups.get(last).and_then(|rows| rows.first()).is_some_and(|first| {
            let agrees = |column| ["", table.text(first, column)].contains(&table.text(row, column));
            agrees(COL_NUMBER) && agrees(COL_GROUP) && (agrees(COL_HOLDER) || !names_heads)
        });
        // Without a number, only the head's name or a relation can tie a row to the one above.
        let lacks_number = !table.has(COL_NUMBER) || is_word_for_no_number(table.text(row, COL_NUMBER));
        let stands_alone = lacks_number && !names_heads && table.text(row, COL_RELATION).is_empty();

        let begins_another = (is_head(table, row) && headed.contains(&last))
            || (stands_alone && !table.text(row, COL_HOLDER).is_empty())
            || member_at.is_some_and(|at| names_collective(row.get(at)));
        if begins_another {
            last = groups.len();
        } else if !continues {
            last = *positions
                .entry([COL_NUMBER, COL_HOLDER, COL_GROUP].map(|column| table.text(row, column)))
                .or_insert(groups.len());
        }

        headed.extend(is_head(table, row).then_some(last));
        match groups.get_mut(last) {
            Some(rows) => rows.push(row),
            None => groups.push(vec![row]),
        }
    }
    groups
}

/// The rows without number and holder whose shares are those of several certificates above them together.
fn list_running_totals(table: &Table) -> BTreeSet<usize> {
    let mut totals = BTreeSet::new();
    let mut numbers = BTreeSet::new();
    let mut sum = 0_i64;

    for row in &table.rows {
        let shares = parse_hundredths(table.text(row, COL_SHARES), "股").unwrap_or_default();
        let [number, holder] = [COL_NUMBER, COL_HOLDER].map(|column| table.text(row, column));
        if numbers.len() > 1 && shares == sum && number.is_empty() && holder.is_empty() {
            totals.insert(row.number);
            sum = 0;
        } else {
            sum = sum.saturating_add(shares);
        }
        let key = if table.has(COL_NUMBER) { number } else { holder };
        numbers.extend(Some(key).filter(|key| !key.is_empty()));
    }
    totals
}

/// Asks about the rows of a certificate that would count shares twice: a repeated member, or a total.
fn ask_about_members(table: &Table, review: &mut TableReview, rows: &[&Row], running_totals: &BTreeSet<usize>) {
    let member_at = find_member_column(table);
    let mut names = BTreeSet::new();

    for row in rows {
        let name = member_at.map_or("", |at| row.get(at));
        let about = |key| RowError::new(row.number, 0, key, &mask_long_numbers(name));
        let names_nobody = member_at.is_some() && (name.is_empty() || name.ends_with('计'));

        if (names_nobody || running_totals.contains(&row.number)) && !table.text(row, COL_SHARES).is_empty() {
            let is_first = rows.first() == Some(row);
            review.ask_to_skip(&format!("{name} {is_first}"), about("table-ask-member-total"));
        } else if !name.is_empty() && !names.insert(name) {
            review.ask_to_skip(name, about("table-ask-member-twice"));
        }
    }
}

/// If the holder's own row is left out, the dividend would still go to that name.
fn ask_about_next_holder(table: &Table, review: &mut TableReview, rows: &[&Row], holder: &str) -> Option<String> {
    let at = find_member_column(table)?;
    let (gone, kept): (Vec<&Row>, Vec<&Row>) = rows.iter().partition(|row| review.skipped_rows.contains(&row.number));
    let own = gone.iter().find(|row| row.get(at) == holder).filter(|_| kept.iter().all(|row| row.get(at) != holder))?;

    let names = || kept.iter().chain([own]).map(|row| mask_long_numbers(row.get(at))).filter(|name| !name.is_empty());
    let about = RowError::new(own.number, 0, "table-ask-next-holder", &mask_long_numbers(holder));
    review.ask(("ask-row-", &own.number.to_string()), about, || {
        names().map(|name| (name.clone(), "table-answer-named", name)).collect()
    })
}

pub(super) fn read_group_subheadings(table: &mut Table) {
    move_subheadings_to_column(table, COL_GROUP, "组别", |cell| cell.ends_with(['组', '塆', '湾']));
}

pub(super) fn join_member_rows(table: &mut Table, review: &mut TableReview) {
    let Some((holder_at, shares_at)) = table.header.index(COL_HOLDER).zip(table.header.index(COL_SHARES)) else {
        return;
    };
    // Whether rows add up depends on the column that counts.
    if ["table-ask-numbers", "table-ask-kinds"].iter().any(|key| review.awaits_answer(key)) {
        return;
    }

    let mut groups = group_by_certificate(table);
    groups.retain(|rows| rows.len() > 1);

    let list_shares = |rows: &[&Row]| -> Option<Vec<i64>> {
        rows.iter()
            .map(|row| row.get(shares_at))
            .filter(|text| !is_blank(text))
            .map(|text| parse_hundredths(text, "股"))
            .collect()
    };
    let may_repeat_total =
        groups.iter().filter_map(|rows| list_shares(rows)).all(|shares| BTreeSet::from_iter(shares).len() < 2);
    let mut options = vec![("add", "table-answer-add-up")];
    options.extend(may_repeat_total.then_some(("once", "table-answer-once")));
    options
        .push(("apart", if table.has(COL_NUMBER) { "table-answer-number-mistyped" } else { "table-answer-namesakes" }));
    // An answer about differing shares must not hold for another column, which may repeat a total.
    let subject = if may_repeat_total { "same shares" } else { "" };

    let running_totals = list_running_totals(table);
    let mut joined = BTreeMap::new();
    let mut absorbed = BTreeSet::new();
    for rows in groups {
        ask_about_members(table, review, &rows, &running_totals);

        let kept: Vec<&Row> = rows.iter().copied().filter(|row| !review.skipped_rows.contains(&row.number)).collect();
        let head = kept.iter().find(|row| is_head(table, row)).or(kept.first());
        let Some((first, head)) = rows.first().zip(head) else { continue };

        let key = table.text(first, if table.has(COL_NUMBER) { COL_NUMBER } else { COL_HOLDER });
        let about = RowError::new(first.number, 0, "table-ask-members", &mask_long_numbers(key));
        let shares = match review.ask_plainly(("ask-row-", subject), about, &options).as_deref() {
            Some("add") => list_shares(&kept).map(|shares| shares.into_iter().fold(0, i64::saturating_add)),
            Some("once") => list_shares(&rows).and_then(|shares| shares.first().copied()),
            _ => None,
        };
        let Some(shares) = shares else { continue };

        // Only the first row may have the certificate's number, even if its member is left out.
        let mut row = Row { number: head.number, ..(*first).clone() };
        set_cell(&mut row, shares_at, &format_hundredths(shares));
        if !head.get(holder_at).is_empty() {
            set_cell(&mut row, holder_at, head.get(holder_at));
        }
        if let Some(name) = ask_about_next_holder(table, review, &rows, row.get(holder_at)) {
            set_cell(&mut row, holder_at, &name);
        }
        absorbed.extend(kept.iter().map(|row| row.number));
        joined.insert(row.number, row);
    }

    table.rows.retain(|row| !absorbed.contains(&row.number));
    table.rows.extend(joined.into_values());
    table.rows.sort_by_key(|row| row.number);
}

/// A sheet of all groups beside each group's own, or of two years, lists a certificate again under another group.
pub(super) fn ask_about_repeated_certificates(table: &Table, review: &mut TableReview) {
    let mut groups = BTreeMap::new();

    for row in &table.rows {
        let [number, holder, group] = [COL_NUMBER, COL_HOLDER, COL_GROUP].map(|column| table.text(row, column));
        if holder.is_empty() || review.skipped_rows.contains(&row.number) {
            continue;
        }

        // Namesakes without numbers differ at least in their shares, as a rule.
        let shares = if number.is_empty() { table.text(row, COL_SHARES) } else { "" };
        if *groups.entry((number, holder, shares)).or_insert(group) != group {
            review.ask_to_skip(
                "",
                RowError::new(row.number, 0, "table-ask-certificate-twice", &mask_long_numbers(holder)),
            );
        }
    }
}

/// Where each group counts from 1, its name goes before the number, because the register needs one number for each certificate.
pub(super) fn qualify_numbers_by_group(table: &mut Table, review: &mut TableReview) {
    let Some((number_at, group_at)) = table.header.index(COL_NUMBER).zip(table.header.index(COL_GROUP)) else { return };
    if review.awaits_answer("table-ask-certificate-twice") {
        return;
    }

    let mut groups = BTreeMap::new();
    let repeated = table
        .rows
        .iter()
        .filter(|row| {
            !review.skipped_rows.contains(&row.number)
                && !row.get(number_at).is_empty()
                && !row.get(group_at).is_empty()
        })
        .find(|row| *groups.entry(row.get(number_at)).or_insert(row.get(group_at)) != row.get(group_at));
    let Some(row) = repeated else { return };

    let about = RowError::new(row.number, 0, "table-ask-group-numbers", &mask_long_numbers(row.get(number_at)));
    let options = [("group", "table-answer-group-numbers"), ("keep", "table-answer-one-numbering")];
    if review.ask_plainly(("ask-row-", ""), about, &options).as_deref() != Some("group") {
        return;
    }

    for row in table.rows.iter_mut().filter(|row| !row.get(number_at).is_empty() && !row.get(group_at).is_empty()) {
        let number = format!("{}-{}", row.get(group_at), row.get(number_at).trim_start_matches('0'));
        // The reader must still see, and refuse, a person's own number.
        if mask_long_numbers(&number) == number {
            set_cell(row, number_at, &number);
        }
    }
}

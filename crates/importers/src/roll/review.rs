//! Asks what only a household register leaves open: its hamlets, respelled names, and people without a row.

use super::age::scrub_to_adulthood;
use super::columns::{
    AGE_COLUMN, BIRTH_COLUMN, ESTATE_COLUMN, HAMLET_COLUMN, HOUSEHOLD_HEAD_COLUMN, HOUSEHOLD_LABEL_COLUMN,
    HOUSEHOLD_NUMBER_COLUMN, IS_ADULT_COLUMN, NAME_COLUMN, RELATION_COLUMN, SCRUBBED_COLUMN,
};
use super::households::HouseholdMarker;
use super::reading::find_hamlet;
use civic::people::roll_import::CurrentResidentRegister;
use civic::people::table::{
    RowError, add_missing_column, find_total_row_count_mismatch, rewrite_column, set_cell, unmarked,
};
use civic::people::table_review::TableReview;
use civic::people::table_shape::{ask_about_two_names, split_names};
use civic::spelling::fold_spelling;
use civic::time::Day;
use std::collections::{BTreeMap, BTreeSet};
use table::{IGNORED_MARK, Row, Table, plain};

/// An answer that begins with this asks for a new hamlet of that name.
pub const ADD_HAMLET_PREFIX: &str = "add:";

/// Also replaces identity numbers. With `only_adds`, a head who is on the roll needs no row.
pub fn review_register(
    table: &mut Table,
    review: &mut TableReview,
    roll: &CurrentResidentRegister<'_>,
    only_adds: bool,
    today: Day,
) {
    let names_estates = table.has(ESTATE_COLUMN) && !table.has(HAMLET_COLUMN);
    let has_unused_column = table.unread().next().is_some();
    super::flats::join_addresses(table, review);
    super::names::tidy_names(table, review, &roll.people.iter().map(|listed| plain(&listed.resident.name)).collect());

    let lacks = |columns: [usize; 4]| !columns.iter().any(|column| table.has(*column));
    let has_blocks = review.repeated_columns.contains(&NAME_COLUMN);
    let lacks_homes = lacks([HOUSEHOLD_LABEL_COLUMN, HOUSEHOLD_NUMBER_COLUMN, HOUSEHOLD_HEAD_COLUMN, RELATION_COLUMN]);
    let lacks_ages = lacks([BIRTH_COLUMN, SCRUBBED_COLUMN, IS_ADULT_COLUMN, AGE_COLUMN]);
    if has_unused_column && ((lacks_homes && !has_blocks) || lacks_ages) {
        review.column_doubt = Some("table-doubt-roll");
    }
    if lacks_ages || has_blocks {
        review.lacking_value = Some(IS_ADULT_COLUMN);
    }

    keep_own_ages(table, review);
    scrub_to_adulthood(table, today);
    let Some(column) = table.header.index(NAME_COLUMN) else { return };
    review
        .skipped_rows
        .extend(table.rows.iter().filter(|row| row.get(column).starts_with(IGNORED_MARK)).map(|row| row.number));

    let marker = HouseholdMarker { roll, today, has_unused_column };
    marker.mark_subheadings(table, review, column);
    ask_about_hamlets(table, review, roll, names_estates, today);
    ask_about_spellings(table, review, roll, column);
    marker.write_households(table, review, column);
    ask_about_people_without_row(
        table,
        review,
        roll.people.iter().filter(|_| only_adds).map(|one| plain(&one.resident.name)).collect(),
        column,
    );
    marker.note_readings(table, review);

    for row in table.rows.iter_mut().filter(|row| review.skipped_rows.remove(&row.number)) {
        set_cell(row, column, &format!("{IGNORED_MARK}{}", row.get(column).trim_start_matches(IGNORED_MARK)));
    }
}

/// "All are adults" must not give a vote to a child whose age the table knows.
fn keep_own_ages(table: &mut Table, review: &TableReview) {
    let Some((at, given)) = table.header.index(IS_ADULT_COLUMN).zip(review.given_values.get(&IS_ADULT_COLUMN)) else {
        return;
    };

    let has_age = |row: &&Row| {
        row.get(at) == given
            && [BIRTH_COLUMN, SCRUBBED_COLUMN, AGE_COLUMN].iter().any(|wanted| !table.text(row, *wanted).is_empty())
    };
    let cleared = table.rows.iter().filter(has_age).map(|row| (row.number, String::new())).collect();
    rewrite_column(table, at, &cleared);
}

/// An address without its house number, so that one answer covers a whole hamlet.
fn cut_house_number(address: &str) -> Option<&str> {
    let numbered = address.strip_suffix('号')?;
    let hamlet = numbered.trim_end_matches(|c: char| c.is_ascii_digit() || c == '-');
    (hamlet.len() < numbered.len() && hamlet.ends_with(['塆', '湾', '组'])).then_some(hamlet)
}

/// With `names_estates`, the column of hamlets holds the estates of a town.
fn ask_about_hamlets(
    table: &mut Table,
    review: &mut TableReview,
    roll: &CurrentResidentRegister<'_>,
    names_estates: bool,
    today: Day,
) {
    let Some(column) = table.header.index(HAMLET_COLUMN) else { return };
    let flat_column = table.header.index(HOUSEHOLD_LABEL_COLUMN).filter(|_| names_estates);
    let mut is_known = BTreeMap::new();
    let mut name = String::new();

    for row in &mut table.rows {
        // An empty cell continues the hamlet above.
        if !row.get(column).is_empty() {
            unmarked(row.get(column)).clone_into(&mut name);
            if let Some(hamlet) = cut_house_number(&name).filter(|_| find_hamlet(&name, roll, today).is_none()) {
                name = hamlet.to_owned();
                set_cell(row, column, &name);
            }
        }
        if name.is_empty()
            || review.skipped_rows.contains(&row.number)
            || *is_known.entry(name.clone()).or_insert_with(|| find_hamlet(&name, roll, today).is_some())
        {
            continue;
        }
        let options = || {
            let known = roll.hamlets.iter().chain([roll.village]).filter(|one| one.is_valid_on(today));
            let others = [
                (format!("{ADD_HAMLET_PREFIX}{name}"), "table-answer-add-hamlet", name.clone()),
                ("skip".to_owned(), "table-answer-skip", String::new()),
            ];
            known.map(|one| (one.code.to_string(), "table-answer-same", one.name.clone())).chain(others).collect()
        };
        match review
            .ask(("ask-row-", &name), RowError::new(row.number, 0, "table-ask-hamlet", &name), options)
            .as_deref()
        {
            Some("skip") => review.skipped_rows.extend([row.number]),
            Some(code) if !code.starts_with(ADD_HAMLET_PREFIX) => {
                if !row.get(column).is_empty() {
                    set_cell(row, column, code);
                }

                if let Some(at) = flat_column
                    && let Some(place) =
                        roll.hamlets.iter().chain([roll.village]).find(|one| one.code.to_string() == code)
                {
                    set_cell(row, at, &super::flats::qualify_label(row.get(at), &name, &place.name));
                }
            }
            _ => {}
        }
    }
}

/// Offices write a rare character with a private code, a question mark or a box, and any dot for the middle dot.
fn blur_name(name: &str) -> String {
    let blur = |c: char| if c.is_ascii_alphanumeric() || ('\u{4e00}'..='\u{9fa5}').contains(&c) { c } else { '?' };
    plain(name).chars().filter(|c| !"·.。-".contains(*c)).map(blur).collect()
}

fn ask_about_spellings(table: &mut Table, review: &mut TableReview, roll: &CurrentResidentRegister<'_>, column: usize) {
    let names = || roll.people.iter().map(|one| &one.resident.name);
    let (known, listed): (BTreeSet<_>, BTreeSet<_>) =
        (names().map(|name| plain(name)).collect(), table.rows.iter().map(|row| plain(row.get(column))).collect());
    let missing: BTreeMap<_, _> =
        names().filter(|name| !listed.contains(&plain(name))).map(|name| (blur_name(name), name)).collect();
    let by_folded: BTreeMap<_, _> = missing.values().map(|old| (fold_spelling(&plain(old)), *old)).collect();

    let mut same = BTreeMap::new();
    for row in table.rows.iter().filter(|row| !known.contains(&plain(row.get(column)))) {
        let name = row.get(column);
        let bare = name.split(['(', '（']).next().unwrap_or(name);
        let find = |name: &str| missing.get(&blur_name(name)).or_else(|| by_folded.get(&fold_spelling(&plain(name))));
        let Some(old) = find(name).or_else(|| find(bare)).copied() else {
            continue;
        };
        let options = || {
            vec![
                ("same".to_owned(), "table-answer-same", old.clone()),
                ("other".to_owned(), "table-answer-other", String::new()),
            ]
        };
        if review
            .ask(("ask-row-", name), RowError::new(row.number, 0, "table-ask-spelling", name), options)
            .is_some_and(|answer| answer == "same")
        {
            same.insert(name.to_owned(), old);
        }
    }
    // The name can also be the household's.
    for cell in table.rows.iter_mut().flat_map(|row| &mut row.cells) {
        if let Some(old) = same.get(cell) {
            cell.clone_from(old);
        }
    }
}

/// Finds heads of household and second names in a cell. The table has no age for them, so the person vouches for it.
fn ask_about_people_without_row(
    table: &mut Table,
    review: &mut TableReview,
    mut named: BTreeSet<String>,
    column: usize,
) {
    let cells = table.rows.iter().map(|row| row.get(column).trim_start_matches(IGNORED_MARK));
    named.extend(cells.flat_map(|cell| split_names(cell).unwrap_or_else(|| vec![cell])).map(table::header_name));
    let mut added: BTreeMap<usize, Vec<String>> = BTreeMap::new();
    for row in &table.rows {
        let (cell, head) = (row.get(column), table.text(row, HOUSEHOLD_HEAD_COLUMN));
        if review.skipped_rows.contains(&row.number) {
            continue;
        }
        if head.chars().count() > 1 && named.insert(table::header_name(head)) {
            let options = [("add", "table-answer-add-adult"), ("leave", "table-answer-no-head")];
            let answer =
                review.ask_plainly(("ask-row-", ""), RowError::new(row.number, 0, "table-ask-head", head), &options);
            added
                .entry(row.number)
                .or_default()
                .extend(answer.filter(|answer| answer == "add").map(|_| head.to_owned()));
        }
        let Some(parts) = split_names(cell) else { continue };
        // A new row finds its household only by one of these.
        let can_split =
            [HOUSEHOLD_LABEL_COLUMN, HOUSEHOLD_NUMBER_COLUMN, HOUSEHOLD_HEAD_COLUMN].iter().any(|at| table.has(*at));
        let answer = ask_about_two_names(review, row.number, &parts, can_split.then_some("table-answer-split"));
        if let Some(answer) = answer.filter(|answer| answer != "keep") {
            review.skipped_rows.insert(row.number);
            added
                .entry(row.number)
                .or_default()
                .extend(parts.into_iter().filter(|_| answer == "add").map(str::to_owned));
        }
    }
    if added.values().any(|names| !names.is_empty()) {
        append_adults(table, &added, column);
    }
}

/// New rows go to the end, so that all others keep their numbers. Each repeats its household.
fn append_adults(table: &mut Table, added: &BTreeMap<usize, Vec<String>>, column: usize) {
    let last = table.last_row_number();
    if find_total_row_count_mismatch(table, "人").is_none() {
        table.totals.clear();
    }

    let adult = add_missing_column(table, IS_ADULT_COLUMN, "成年");
    let mut home = Row::default();
    let mut new = Vec::new();
    set_cell(&mut home, adult, "是");
    for row in &table.rows {
        // Another household inherits no label, number or head from the one above.
        let keys = [HOUSEHOLD_LABEL_COLUMN, HOUSEHOLD_NUMBER_COLUMN, HOUSEHOLD_HEAD_COLUMN];
        if keys.iter().any(|key| !["", table.text(&home, *key)].contains(&table.text(row, *key))) {
            for at in keys.into_iter().filter_map(|key| table.header.index(key)) {
                set_cell(&mut home, at, "");
            }
        }

        for wanted in [HOUSEHOLD_LABEL_COLUMN, HOUSEHOLD_NUMBER_COLUMN, HOUSEHOLD_HEAD_COLUMN, HAMLET_COLUMN] {
            if let Some(cell) = table.cell(row, wanted).filter(|cell| !cell.text.is_empty()) {
                set_cell(&mut home, cell.column - 1, cell.text);
            }
        }
        for name in added.get(&row.number).into_iter().flatten() {
            set_cell(&mut home, column, name);
            new.push(Row { number: last + 1 + new.len(), ..home.clone() });
        }
    }
    table.rows.extend(new);
}

//! Asks what only a household register leaves open: its hamlets and households, and people without an age or a row.

use super::age::scrub_to_adulthood;
use super::columns::{
    AGE_COLUMN, AGE_COLUMNS, BIRTH_COLUMN, ESTATE_COLUMN, HAMLET_COLUMN, HOUSEHOLD_HEAD_COLUMN, HOUSEHOLD_LABEL_COLUMN,
    HOUSEHOLD_NUMBER_COLUMN, IS_ADULT_COLUMN, NAME_COLUMN, RELATION_COLUMN, SCRUBBED_COLUMN,
};
use super::households::HouseholdMarker;
use super::keys::{ask_about_odd_keys, ask_about_word_for_head, ask_where_households_begin};
use super::reading::find_hamlet;
use super::spelling::ask_about_spellings;
use super::unused::ask_about_unused_columns;
use civic::people::roll_import::CurrentResidentRegister;
use civic::people::table::{
    RowError, add_missing_column, find_total_row_count_mismatch, rewrite_column, set_cell, unmarked,
};
use civic::people::table_privacy::{is_private, shorten};
use civic::people::table_review::TableReview;
use civic::people::table_shape::{ask_about_two_names, is_blank, split_names};
use civic::time::Day;
use std::collections::{BTreeMap, BTreeSet};
use table::{IGNORED_MARK, Row, Table, plain};

/// An answer that begins with this asks for a new hamlet of that name.
pub const ADD_HAMLET_PREFIX: &str = "add:";

/// Also replaces identity numbers. With `only_adds`, a head who is on the roll needs no row.
/// `list_sounds` gives the ways to pronounce a name.
pub fn review_register(
    table: &mut Table,
    review: &mut TableReview,
    roll: &CurrentResidentRegister<'_>,
    only_adds: bool,
    today: Day,
    list_sounds: fn(&str) -> Vec<String>,
) {
    let names_estates = table.has(ESTATE_COLUMN) && !table.has(HAMLET_COLUMN);
    let has_unused_column = table.unread().next().is_some();
    ask_about_word_for_head(table, review);
    ask_about_unused_columns(table, review);
    ask_about_odd_keys(table, review, roll);
    super::flats::join_addresses(table, review);
    super::names::tidy_names(table, review, &roll.people.iter().map(|listed| plain(&listed.resident.name)).collect());

    let lacks = |columns: [usize; 4]| !columns.iter().any(|column| table.has(*column));
    let has_blocks = review.repeated_columns.contains(&NAME_COLUMN);
    let lacks_homes = lacks([HOUSEHOLD_LABEL_COLUMN, HOUSEHOLD_NUMBER_COLUMN, HOUSEHOLD_HEAD_COLUMN, RELATION_COLUMN]);
    let lacks_ages = lacks(AGE_COLUMNS);
    if has_unused_column && ((lacks_homes && !has_blocks) || lacks_ages) {
        review.column_doubt = Some("table-doubt-roll");
    }
    if lacks_ages || has_blocks {
        review.lacking_value = Some(IS_ADULT_COLUMN);
    }

    clear_unknown_ages(table);
    keep_own_ages(table, review);
    scrub_to_adulthood(table, today);
    let Some(column) = table.header.index(NAME_COLUMN) else { return };
    review
        .skipped_rows
        .extend(table.rows.iter().filter(|row| row.get(column).starts_with(IGNORED_MARK)).map(|row| row.number));

    let marker = HouseholdMarker { roll, today, has_unused_column };
    super::subheadings::mark_subheadings(table, review, roll, column, today);
    ask_about_hamlets(table, review, roll, names_estates, today);
    ask_about_hamlets_elsewhere(table, review);
    ask_about_missing_ages(table, review);
    ask_about_spellings(table, review, roll, today, list_sounds);
    if lacks_homes && !has_blocks {
        ask_where_households_begin(table, review);
    }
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

/// Offices write a stroke or 不详 where they know no age.
fn clear_unknown_ages(table: &mut Table) {
    for at in AGE_COLUMNS.map(|wanted| table.header.index(wanted)).into_iter().flatten() {
        let is_unknown = |row: &&Row| is_blank(row.get(at)) || ["不详", "不明", "未知"].contains(&row.get(at));
        let unknown = table.rows.iter().filter(|row| !row.get(at).is_empty()).filter(is_unknown);
        let cleared = unknown.map(|row| (row.number, String::new())).collect();
        rewrite_column(table, at, &cleared);
    }
}

/// A further column of names seldom has its own ages, and a child must not get a vote by a guess. If nobody has an age,
/// the reader says what the table lacks.
fn ask_about_missing_ages(table: &mut Table, review: &mut TableReview) {
    let has_age = |row: &&Row| AGE_COLUMNS.iter().any(|wanted| !table.text(row, *wanted).is_empty());
    let is_person = |row: &&Row| {
        let is_record = row.filled().count() > 1 || review.sources.contains_key(&row.number);
        is_record && !table.text(row, NAME_COLUMN).is_empty() && !review.skipped_rows.contains(&row.number)
    };
    let people = table.rows.iter().filter(is_person);
    let (aged, ageless): (Vec<&Row>, Vec<&Row>) = people.partition(has_age);
    if aged.is_empty() {
        return;
    }

    let options = [("adult", "table-answer-all-adults"), ("skip", "table-answer-skip")];
    let mut adults = BTreeMap::new();
    for row in ageless {
        let cell = table.text(row, NAME_COLUMN);
        let front = cell.split(['(', '（']).next().filter(|front| !front.is_empty());
        let name = shorten(front.unwrap_or(if is_private(cell) { "···" } else { cell }));

        let about = RowError::new(row.number, 0, "table-ask-no-age", &name);
        if review.ask_with_quotes("", about, name, &options).as_deref() == Some("adult") {
            adults.insert(row.number, "是".to_owned());
        }
    }

    if !adults.is_empty() {
        let at = add_missing_column(table, IS_ADULT_COLUMN, "成年");
        rewrite_column(table, at, &adults);
    }
}

/// Everybody would stand directly under the village, although the file knows their hamlets.
fn ask_about_hamlets_elsewhere(table: &Table, review: &mut TableReview) {
    if let Some(sheet) = review.unjoined_sheet.clone().filter(|_| !table.has(HAMLET_COLUMN)) {
        let about = RowError::new(table.header.row.number, 0, "table-ask-hamlets-elsewhere", &sheet);
        review.ask_plainly(("ask-row-", ""), about, &[("keep", "table-answer-without-hamlets")]);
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

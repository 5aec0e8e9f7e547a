//! Asks where a roll's cells do not say who forms a household: a word stands in place of a number, or no column says it.

use super::columns::{
    BUILDING_COLUMN, FLAT_COLUMN, HOUSEHOLD_HEAD_COLUMN, HOUSEHOLD_NUMBER_COLUMN, KEY_COLUMNS, NAME_COLUMN,
    RELATION_COLUMN, UNIT_COLUMN, name_column,
};
use super::grouping::{is_head, is_word_for_head, placeholder_household_number, read_name};
use civic::people::roll_import::CurrentResidentRegister;
use civic::people::table::{RowError, add_missing_column, rewrite_column};
use civic::people::table_marks::RowMark;
use civic::people::table_privacy::{is_private, shorten};
use civic::people::table_review::TableReview;
use civic::people::table_shape::is_blank;
use civic::people::table_unused::{list_kept_records, list_unused_columns};
use civic::people::table_values::holds_number;
use std::collections::{BTreeMap, BTreeSet};
use table::{Row, Table, plain};

/// A head stands near the top, so her word is among the first.
const RELATIONS_MAX: usize = 10;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum KeyShape {
    Number,
    Word,
    /// Such as 0, a stroke, or a single character.
    Sign,
}

impl KeyShape {
    fn read(key: &str) -> Self {
        match key.matches(char::is_alphabetic).count() {
            _ if holds_number(key) => Self::Number,
            0 | 1 => Self::Sign,
            _ => Self::Word,
        }
    }
}

/// What the different keys of one column look like.
struct KeyColumn {
    wanted: usize,
    key_count: usize,
    shape_counts: BTreeMap<KeyShape, usize>,
    length_counts: BTreeMap<usize, usize>,
}

impl KeyColumn {
    fn survey<'k>(wanted: usize, keys: impl Iterator<Item = &'k String>) -> Self {
        let mut column = Self { wanted, key_count: 0, shape_counts: BTreeMap::new(), length_counts: BTreeMap::new() };
        for key in keys {
            column.key_count += 1;
            *column.shape_counts.entry(KeyShape::read(key)).or_default() += 1;
            *column.length_counts.entry(key.len()).or_default() += 1;
        }
        column
    }

    fn count(&self, shape: KeyShape) -> usize {
        self.shape_counts.get(&shape).copied().unwrap_or_default()
    }

    fn is_odd(&self, key: &str) -> bool {
        let number_count = self.count(KeyShape::Number);
        match KeyShape::read(key) {
            // Such as 9999 among numbers of three digits.
            KeyShape::Number => {
                let repeats_digit = key.len() > 2 && key.chars().all(|digit| key.starts_with(digit));
                repeats_digit && self.key_count > 1 && self.length_counts.get(&key.len()) == Some(&1)
            }
            KeyShape::Word if self.wanted == HOUSEHOLD_NUMBER_COLUMN => number_count > 0 || self.key_count == 1,
            KeyShape::Word => number_count >= self.count(KeyShape::Word),
            KeyShape::Sign => {
                is_blank(key) || !key.contains(char::is_alphabetic) || self.count(KeyShape::Sign) < self.key_count
            }
        }
    }
}

/// Whether other cells show that the rows with this key are one household.
fn is_one_family(table: &Table, key: &str, rows: &[&Row]) -> bool {
    rows.iter().filter(|row| is_head(table, row)).count() == 1
        || rows.iter().any(|row| plain(read_name(table, row)) == key)
}

/// Returns the rows whose key, as the person says, names no household.
fn ask_about_column(table: &Table, review: &mut TableReview, wanted: usize, labels: &BTreeSet<String>) -> Vec<usize> {
    let mut rows_by_key: BTreeMap<String, Vec<&Row>> = BTreeMap::new();
    for row in list_kept_records(table, review).into_iter().filter(|row| !table.text(row, wanted).is_empty()) {
        // The further people of a row repeat its key.
        if !review.sources.contains_key(&row.number) || review.repeated_columns.contains(&wanted) {
            rows_by_key.entry(plain(table.text(row, wanted))).or_default().push(row);
        }
    }
    if wanted == HOUSEHOLD_HEAD_COLUMN && rows_by_key.keys().any(|key| is_word_for_head(key)) {
        return Vec::new();
    }

    let column = KeyColumn::survey(wanted, rows_by_key.keys());
    let options = [("apart", "table-answer-no-key"), ("keep", "table-answer-one-home")];
    let mut keyless = Vec::new();
    for (key, rows) in rows_by_key.iter().filter(|(key, rows)| rows.len() > 1 && column.is_odd(key)) {
        let is_known_label = KeyShape::read(key) == KeyShape::Word && labels.contains(key);
        if is_known_label || is_one_family(table, key, rows) {
            continue;
        }

        let quoted =
            format!("{}：{}", name_column(wanted), if is_private(key) { "···".to_owned() } else { shorten(key) });
        for row in rows {
            let about = RowError::new(row.number, 0, "table-ask-odd-key", &quoted);
            let answer = review.ask_plainly(("ask-row-", &format!("{wanted} {key}")), about, &options);
            keyless.extend((answer.as_deref() == Some("apart")).then_some(row.number));
        }
    }
    keyless
}

/// Begins a household in each of these rows. The rows below continue it.
fn number_households(table: &mut Table, first_rows: impl IntoIterator<Item = usize>) {
    let numbers: BTreeMap<_, _> = first_rows.into_iter().map(|row| (row, placeholder_household_number(row))).collect();
    if !numbers.is_empty() {
        let at = add_missing_column(table, HOUSEHOLD_NUMBER_COLUMN, name_column(HOUSEHOLD_NUMBER_COLUMN));
        rewrite_column(table, at, &numbers);
    }
}

/// Offices write 无, 0 or a stroke for every family without a number. Read as a key, it would give them all one vote.
pub(super) fn ask_about_odd_keys(table: &mut Table, review: &mut TableReview, roll: &CurrentResidentRegister<'_>) {
    let labels: BTreeSet<String> = roll.households.iter().map(|home| plain(&home.label)).collect();
    let is_member = |row: &&Row| {
        if table.has(RELATION_COLUMN) {
            !is_head(table, row)
        } else {
            table.has(HOUSEHOLD_HEAD_COLUMN) && table.text(row, HOUSEHOLD_HEAD_COLUMN).is_empty()
        }
    };
    let members: BTreeSet<usize> = table.rows.iter().filter(is_member).map(|row| row.number).collect();

    let mut keyless = BTreeSet::new();
    for wanted in KEY_COLUMNS.into_iter().chain([FLAT_COLUMN]) {
        let Some(at) = table.header.index(wanted) else { continue };
        let rows = ask_about_column(table, review, wanted, &labels);

        // Inside a building, an empty flat would continue the one above.
        if wanted != FLAT_COLUMN || !(table.has(BUILDING_COLUMN) || table.has(UNIT_COLUMN)) {
            let cleared: BTreeSet<usize> = rows.iter().copied().collect();
            let further =
                review.sources.iter().filter(|(_, source)| cleared.contains(source)).map(|(record, _)| *record);
            let further = further.filter(|_| !review.repeated_columns.contains(&wanted));
            rewrite_column(table, at, &rows.iter().copied().chain(further).map(|row| (row, String::new())).collect());
        }
        keyless.extend(rows);
    }

    let mut first_rows = Vec::new();
    let mut follows_keyless = false;
    for row in &table.rows {
        let has_key = KEY_COLUMNS.iter().any(|wanted| !table.text(row, *wanted).is_empty());
        let is_keyless = keyless.contains(&row.number);
        let continues = follows_keyless && members.contains(&row.number);

        first_rows.extend((is_keyless && !has_key && !continues).then_some(row.number));
        follows_keyless = is_keyless || (follows_keyless && !has_key);
    }
    number_households(table, first_rows);
}

/// Where only the relations part the households, and none says 户主: some offices write 家长, or a code.
pub(super) fn ask_about_word_for_head(table: &mut Table, review: &mut TableReview) {
    let Some(at) = table.header.index(RELATION_COLUMN) else { return };
    let has_key = KEY_COLUMNS.iter().chain(&[FLAT_COLUMN]).any(|wanted| table.has(*wanted));
    let has_blocks = review.repeated_columns.contains(&NAME_COLUMN);
    if has_key || has_blocks || table.rows.iter().any(|row| is_head(table, row)) {
        return;
    }

    let records = list_kept_records(table, review);
    let relations = records.iter().map(|row| row.get(at)).filter(|relation| !is_private(relation));
    let offered: Vec<&str> = table::group(relations, |relation| *relation)
        .iter()
        .filter_map(|same| same.first().copied())
        .take(RELATIONS_MAX)
        .collect();
    if offered.is_empty() {
        return;
    }

    let to_option = |(rank, relation): (usize, &&str)| {
        let key = if relation.is_empty() { "table-answer-empty-cell" } else { "table-answer-named" };
        (rank.to_string(), key, shorten(relation))
    };
    let about = RowError::new(table.header.row.number, 0, "table-ask-word-for-head", "");
    let answer =
        review.ask(("ask-row-", &offered.join(" ")), about, || offered.iter().enumerate().map(to_option).collect());
    let Some(word) = answer.and_then(|rank| offered.get(rank.parse::<usize>().ok()?)) else { return };

    let heads = table.rows.iter().filter(|row| row.get(at) == *word && row.filled().count() > 1);
    let rewritten = heads.map(|row| (row.number, "户主".to_owned())).collect();
    rewrite_column(table, at, &rewritten);
}

/// For a table without any column of households. It may list only heads, leave an empty row between families, or fill
/// some column only in a family's first row.
pub(super) fn ask_where_households_begin(table: &mut Table, review: &mut TableReview) {
    if review.marks.values().any(|mark| matches!(mark, RowMark::BeginsHousehold | RowMark::OutsideHamlets)) {
        return;
    }

    let people: Vec<&Row> = table.rows.iter().filter(|row| !table.text(row, NAME_COLUMN).is_empty()).collect();
    let Some(first) = people.first() else { return };
    let list_rows = |begins: &dyn Fn(&Row) -> bool| -> Vec<usize> {
        people.iter().filter(|row| row.number == first.number || begins(row)).map(|row| row.number).collect()
    };

    let numbers: BTreeSet<usize> = people.iter().map(|row| row.number).collect();
    let after_gaps = list_rows(&|row| !numbers.contains(&(row.number - 1)));
    let mut readings = vec![(("gaps".to_owned(), "table-answer-homes-by-gaps", String::new()), after_gaps)];
    for column in list_unused_columns(table, review).into_iter().filter(|column| !first.get(column.at).is_empty()) {
        let filled = list_rows(&|row| !row.get(column.at).is_empty());
        readings.push(((column.at.to_string(), "table-answer-homes-by-column", column.heading), filled));
    }
    readings.retain(|(_, rows)| (2..people.len()).contains(&rows.len()));
    readings.push((("each".to_owned(), "table-answer-home-in-each-row", String::new()), list_rows(&|_| true)));

    let about = RowError::new(table.header.row.number, 0, "table-ask-homes", "");
    let answer = review.ask(("ask-row-", ""), about, || readings.iter().map(|(option, _)| option.clone()).collect());
    let chosen = readings.into_iter().find(|((value, ..), _)| Some(value) == answer.as_ref());
    number_households(table, chosen.into_iter().flat_map(|(_, rows)| rows));
}

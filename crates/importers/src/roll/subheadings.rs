//! Finds the rows of a roll that head others: a hamlet's name, or the caption of one household's card.

use super::columns::{AGE_COLUMNS, HAMLET_COLUMN, RESIDENT_REGISTER_COLUMNS};
use super::reading::find_hamlet;
use civic::people::roll_import::CurrentResidentRegister;
use civic::people::table_marks::{PlaceColumn, RowMark, list_heading_words, list_words, read_lone_text, restore_notes};
use civic::people::table_review::TableReview;
use civic::time::Day;
use std::collections::{BTreeMap, BTreeSet};
use table::{Row, Table};

const HAMLET_ENDINGS: [char; 3] = ['塆', '湾', '组'];

/// Whether a row stands right above a card's own headings, and gives nobody's age.
fn heads_card(table: &Table, row: &Row) -> bool {
    let is_age = |cell: &str| cell.starts_with(char::is_numeric) || ["是", "否", "成年", "未成年"].contains(&cell);
    let next = row.number + 1;

    table.repeated.binary_search(&next).is_ok()
        && table.repeated_titles.binary_search_by_key(&next, |title| title.number).is_err()
        && AGE_COLUMNS.iter().any(|wanted| table.has(*wanted))
        && !AGE_COLUMNS.iter().any(|wanted| is_age(table.text(row, *wanted)))
}

/// A caption without a hamlet, such as 户主：…, only repeats what the rows below it say. Returns the rows that went.
fn drop_plain_captions(
    table: &mut Table,
    review: &mut TableReview,
    hamlets: &BTreeMap<usize, String>,
    name_at: usize,
) -> BTreeSet<usize> {
    let is_plain_caption = |row: &&Row| {
        let text = row.text();
        heads_card(table, row)
            && (row.get(name_at).is_empty() || row.get(name_at).contains(['：', ':']))
            && text.contains('户')
            && !text.contains(HAMLET_ENDINGS)
            && !hamlets.contains_key(&row.number)
            && !review.marks.contains_key(&row.number)
    };

    let captions: BTreeSet<usize> = table.rows.iter().filter(is_plain_caption).map(|row| row.number).collect();
    table.rows.retain(|row| !captions.contains(&row.number));
    review.readings.extend(captions.iter().map(|number| (*number, RowMark::Note.into())));
    captions
}

pub(super) fn mark_subheadings(
    table: &mut Table,
    review: &mut TableReview,
    roll: &CurrentResidentRegister<'_>,
    name_at: usize,
    today: Day,
) {
    let names_hamlet = |text: &&str| text.ends_with(HAMLET_ENDINGS);
    let last = table.rows.last().map_or(0, |row| row.number);
    restore_notes(table, |row| row.number < last && read_lone_text(row, name_at).filter(names_hamlet).is_some());

    let current = roll.hamlets.iter().filter(|hamlet| hamlet.is_valid_on(today));
    let names: Vec<&str> = current.map(|hamlet| hamlet.name.as_str()).collect();
    let is_known = |word: &&str| find_hamlet(word, roll, today).is_some();
    let is_marked = |row: &&Row| review.marks.get(&row.number) == Some(&RowMark::Subheading);

    let mut hamlets = BTreeMap::new();
    let mut captions = BTreeSet::new();
    for row in table.header.above.iter().filter(is_marked).chain(&table.rows) {
        let is_above_header = row.number < table.header.row.number;
        let is_on_card = is_above_header || heads_card(table, row);
        if !is_on_card && !table.text(row, HAMLET_COLUMN).is_empty() {
            continue;
        }

        // A caption such as 户主：… has the hamlet in any of its cells, and often inside a longer text.
        let name = row.get(name_at);
        let label = if name.is_empty() { row.filled().next().unwrap_or_default() } else { name };
        let is_labelled = label.contains(['：', ':']);
        let is_caption = is_on_card || is_marked(&row) || is_labelled;
        let words = || row.filled().filter(|_| is_caption).flat_map(list_words);
        let is_hamlet = |word: &&str| find_hamlet(word, roll, today).is_some_and(|place| place != roll.village.id);
        let find_inside = || {
            let inside = names.iter().filter(|name| words().any(|word| word.contains(**name)));
            inside.max_by_key(|name| name.len()).copied()
        };

        let hamlet = words()
            .find(is_hamlet)
            .or_else(find_inside)
            .or_else(|| list_heading_words(row, name_at).chain(words()).find(is_known))
            .or_else(|| read_lone_text(row, name_at).filter(names_hamlet))
            .or_else(|| words().find(|word| names_hamlet(word) && !is_heading_of_hamlets(word)));
        captions.extend((is_caption && hamlet.is_some()).then_some(row.number));
        hamlets.extend(hamlet.map(|name| (row.number, name.to_owned())));
    }

    captions.extend(drop_plain_captions(table, review, &hamlets, name_at));
    // The common review has taken their cells for names and remarks.
    review.questions.retain(|_, question| {
        !(["table-ask-remark", "table-ask-two"].contains(&question.about.key) && question.rows.is_subset(&captions))
    });

    let column = PlaceColumn { wanted: HAMLET_COLUMN, heading: "塆组", names, own_name: &roll.village.name };
    column.write_subheadings(table, review, hamlets);
}

/// In a caption, 所在组 labels the next word.
fn is_heading_of_hamlets(word: &str) -> bool {
    RESIDENT_REGISTER_COLUMNS.get(HAMLET_COLUMN).is_some_and(|column| column.names.contains(&word))
}

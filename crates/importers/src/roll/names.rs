//! Leaves only a name in each cell of names. Offices add a relation, an age or a phone number, or list a whole family.

use super::columns::{
    AGE_COLUMN, BIRTH_COLUMN, HOUSEHOLD_HEAD_COLUMN, IS_ADULT_COLUMN, NAME_COLUMN, RELATION_COLUMN, SCRUBBED_COLUMN,
};
use super::grouping::is_word_for_head;
use civic::people::table::{RowError, add_missing_column, mask_long_numbers, set_cell};
use civic::people::table_marks::RowMark;
use civic::people::table_privacy::is_private;
use civic::people::table_review::TableReview;
use civic::people::table_shape::{is_blank, is_lone_warning};
use civic::text::is_chinese_char;
use std::collections::BTreeSet;
use table::{Row, Table, plain};

/// Words for a relation or a sex are made of these.
const KIN_CHARS: &str = "户主本人配偶妻夫丈子女儿媳婿孙父母亲公婆岳兄弟姐妹长次三之外男";
/// In a list of members with their ages, one of these can stand before a name.
const KIN_PREFIXES: [char; 6] = ['妻', '夫', '子', '女', '媳', '婿'];
const PHONE_DIGITS_MIN: usize = 7;
const SEPARATORS: &str = "、,;/&+:";

#[derive(Debug, PartialEq, Eq)]
struct Person {
    name: String,
    age: Option<String>,
}

/// Cuts an age such as 59岁, or a phone number, from the end of a word. Other figures can tell namesakes apart.
fn split_figure(word: &str) -> (&str, Option<&str>) {
    let without_unit = word.trim_end_matches(['周', '岁']);
    let front = without_unit.trim_end_matches(|c: char| c.is_ascii_digit() || c == '-');
    let figure = without_unit.get(front.len()..).unwrap_or_default();

    match figure.len() {
        1..=3 if without_unit.len() < word.len() => (front, Some(figure)),
        PHONE_DIGITS_MIN.. => (front, None),
        _ => (word, None),
    }
}

/// Outside brackets, 孙三 is somebody's name.
fn is_word_for_kin(word: &str, is_in_brackets: bool) -> bool {
    let may_be_name = word.starts_with(['孙', '岳', '公', '母'])
        && word.chars().count() > 1
        && !["孙子", "孙女", "孙媳", "岳父", "岳母", "母亲", "公公"].contains(&word);
    word.chars().all(|c| KIN_CHARS.contains(c)) && (is_in_brackets || !may_be_name)
}

/// `None` if the cell holds anything but names and such additions.
fn list_people(cell: &str) -> Option<Vec<Person>> {
    if cell.contains(|c: char| c.is_control() && !c.is_whitespace()) {
        return None;
    }

    let cell = table::narrow(cell);
    let mut people: Vec<Person> = Vec::new();

    for (at, part) in cell.split(['(', ')']).enumerate() {
        let is_in_brackets = at % 2 == 1;
        for word in part.split(|c: char| c.is_whitespace() || SEPARATORS.contains(c)) {
            let (word, age) = split_figure(word);
            let length = word.chars().count();

            if !is_word_for_kin(word, is_in_brackets) {
                let name = word.strip_prefix(KIN_PREFIXES).filter(|_| length > 2 && age.is_some()).unwrap_or(word);
                if is_in_brackets || length < 2 || !name.chars().all(is_chinese_char) {
                    return None;
                }
                people.push(Person { name: name.to_owned(), age: None });
            }
            if let Some(age) = age {
                people.last_mut()?.age = Some(age.to_owned());
            }
        }
    }
    (!people.is_empty()).then_some(people)
}

/// Where the members stand below their head, the head's own row has her name only under 户主.
fn name_heads(table: &mut Table, review: &TableReview, name_at: usize) {
    let Some(head_at) = table.header.index(HOUSEHOLD_HEAD_COLUMN) else { return };
    let relation_at = table.header.index(RELATION_COLUMN);
    let ages = [BIRTH_COLUMN, SCRUBBED_COLUMN, AGE_COLUMN].map(|wanted| table.header.index(wanted));
    let given_adult = table.header.index(IS_ADULT_COLUMN).zip(review.given_values.get(&IS_ADULT_COLUMN));
    let listed: BTreeSet<String> = table.rows.iter().map(|row| plain(row.get(name_at))).collect();

    for row in table.rows.iter_mut().filter(|row| row.get(name_at).is_empty()) {
        let head = row.get(head_at).to_owned();
        let has_age = ages.iter().flatten().any(|at| !row.get(*at).is_empty());
        let is_own_row = relation_at.is_none_or(|at| row.get(at).is_empty() || is_word_for_head(row.get(at)));

        // Without an age, the row may also be a subheading, or a caption above the head's own row.
        let given_adult = given_adult.filter(|_| row.filled().count() > 1 && !listed.contains(&plain(&head)));

        if (has_age || given_adult.is_some()) && is_own_row && !head.is_empty() && !is_word_for_head(&head) {
            set_cell(row, name_at, &head);
            given_adult.into_iter().for_each(|(at, value)| set_cell(row, at, value));
            relation_at.into_iter().for_each(|at| set_cell(row, at, "户主"));
        }
    }
}

/// Offices write 无 or a stroke where a household has no further member.
fn drop_absent_people(table: &mut Table, review: &mut TableReview, name_at: usize) {
    table.rows.retain(|row| {
        let says_nobody = !row.get(name_at).is_empty() && is_blank(row.get(name_at));
        !(says_nobody && review.sources.remove(&row.number).is_some())
    });
}

/// A widow's row says 已故 in place of her husband's name. A question about that cell would seem to be about her.
fn drop_words_for_people(table: &mut Table, review: &mut TableReview, name_at: usize) {
    let mut dropped = BTreeSet::new();
    for row in table.rows.iter().filter(|row| is_lone_warning(row.get(name_at))) {
        let Some(source) = review.sources.get(&row.number) else { continue };
        review.notes.push(RowError::new(*source, 0, "row-note-word-for-name", row.get(name_at)));
        review.readings.insert(row.number, RowMark::LeftOut.into());
        dropped.insert(row.number);
    }

    table.rows.retain(|row| !dropped.contains(&row.number));
    review.settle_rows(&dropped);
}

/// Brackets can hold anything about a person. They stay only where they tell namesakes apart, or give an age.
fn cut_brackets(table: &mut Table, name_at: usize, known: &BTreeSet<String>) {
    let find_front = |cell: &str| plain(cell.split(['(', '（']).next().unwrap_or_default());
    let fronts = table::group(table.rows.iter().map(|row| find_front(row.get(name_at))), Clone::clone);
    let repeated: BTreeSet<String> = fronts.into_iter().filter(|same| same.len() > 1).flatten().collect();

    for row in table.rows.iter_mut().filter(|row| !known.contains(&plain(row.get(name_at)))) {
        let cell = row.get(name_at).to_owned();
        let Some((front, addition)) = cell.split_once(['(', '（']).filter(|(front, _)| !front.is_empty()) else {
            continue;
        };

        let has_namesake = repeated.contains(&plain(front)) || known.contains(&plain(front));
        let is_last = !addition.trim_end_matches([')', '）']).contains([')', '）']);
        if is_last && list_people(&cell).is_none() && (!has_namesake || is_private(addition)) {
            set_cell(row, name_at, front.trim_end());
        }
    }
}

fn write_person(table: &mut Table, row: &mut Row, name_at: usize, person: &Person) {
    set_cell(row, name_at, &person.name);
    if let Some(age) = &person.age {
        set_cell(row, add_missing_column(table, AGE_COLUMN, "年龄"), age);
    }
}

/// A name that is on the roll stays as it is written. In a further column of names, each person of a cell becomes a record.
pub(super) fn tidy_names(table: &mut Table, review: &mut TableReview, known: &BTreeSet<String>) {
    let Some(name_at) = table.header.index(NAME_COLUMN) else { return };
    name_heads(table, review, name_at);
    drop_absent_people(table, review, name_at);
    drop_words_for_people(table, review, name_at);
    cut_brackets(table, name_at, known);

    let is_new = |row: &&Row| !known.contains(&plain(row.get(name_at)));
    let mut untidy = Vec::new();
    for row in table.rows.iter().filter(is_new) {
        let cell = row.get(name_at);
        let (front, addition) = cell.split_once(['(', '（']).unwrap_or((cell, ""));
        let people = list_people(cell).unwrap_or_default();
        let is_further = review.sources.contains_key(&row.number);

        match people.as_slice() {
            // A caption such as 户主：… heads the rows of a household, among them her own.
            _ if !is_further && cell.contains(['：', ':']) => {}
            [person] if person.name == cell => {}
            [_] => untidy.push((row.clone(), people)),
            [_, ..] if is_further => untidy.push((row.clone(), people)),
            _ if cell.contains('岁') || is_private(addition) => {
                let name = mask_long_numbers(front);
                review.ask_to_skip(&name, RowError::new(row.number, 0, "table-ask-name", &name));
            }
            _ => {}
        }
    }

    let split: BTreeSet<usize> = untidy.iter().map(|(row, _)| row.number).collect();
    review.questions.retain(|_, question| question.about.key != "table-ask-two" || !question.rows.is_subset(&split));

    write_people(table, review, name_at, untidy);
}

/// The first person of a cell takes its row. The others follow the last row, so that all rows keep their numbers.
fn write_people(table: &mut Table, review: &mut TableReview, name_at: usize, untidy: Vec<(Row, Vec<Person>)>) {
    let mut next_number = table.last_row_number() + 1;
    for (row, people) in untidy {
        for (rank, person) in people.iter().enumerate() {
            // An age beside a cell with several names is nobody's.
            let mut record = row.clone();
            if people.len() > 1 {
                let ages = [BIRTH_COLUMN, SCRUBBED_COLUMN, AGE_COLUMN].map(|wanted| table.header.index(wanted));
                ages.into_iter().flatten().for_each(|at| set_cell(&mut record, at, ""));
            }
            write_person(table, &mut record, name_at, person);

            if rank > 0 {
                record.number = next_number;
                next_number += 1;
                review.sources.extend(review.sources.get(&row.number).map(|source| (record.number, *source)));
                table.rows.push(record);
            } else if let Ok(at) = table.rows.binary_search_by_key(&row.number, |own| own.number) {
                table.rows.splice(at..=at, [record]);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::list_people;

    fn read(cell: &str) -> Option<String> {
        let describe = |person: super::Person| person.name + &person.age.unwrap_or_default();
        Some(list_people(cell)?.into_iter().map(describe).collect::<Vec<_>>().join(" "))
    }

    #[test]
    fn additions_are_cut_from_names() {
        for (cell, people) in [
            ("荆立夏（儿媳）", "荆立夏"),
            ("荆立夏 男", "荆立夏"),
            ("荆立夏139-0000-0001", "荆立夏"),
            ("荆立夏（长子，30岁）、孙小满(9周岁)", "荆立夏30 孙小满9"),
            ("妻芦小满44岁；子荆芒种14岁", "芦小满44 荆芒种14"),
            ("孙三、孙长子", "孙三 孙长子"),
            ("夫拉提", "夫拉提"),
        ] {
            assert_eq!(read(cell).as_deref(), Some(people), "{cell}");
        }
    }

    #[test]
    fn what_may_belong_to_a_name_stays() {
        for cell in [
            "荆　夏",
            "荆　子",
            "荆立夏（大）",
            "荆立夏（河东）",
            "荆立夏（2）",
            "荆立夏2",
            "古丽·阿曼",
            "荆立夏（已故）",
            "Ann Lee",
        ] {
            assert_eq!(read(cell), None, "{cell}");
        }
    }
}

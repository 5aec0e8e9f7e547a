//! Presets the meanings of a roll's columns by their values, because offices never run out of new headings.

use super::age::read_encoded_date;
use super::columns::{
    AGE_COLUMN, BIRTH_COLUMN, BUILDING_COLUMN, ESTATE_COLUMN, FLAT_COLUMN, HAMLET_COLUMN, HOUSEHOLD_HEAD_COLUMN,
    HOUSEHOLD_LABEL_COLUMN, HOUSEHOLD_NUMBER_COLUMN, IS_ADULT_COLUMN, NAME_COLUMN, RELATION_COLUMN,
    RESIDENT_REGISTER_COLUMNS, SCRUBBED_COLUMN, UNIT_COLUMN,
};
use super::flats::format_part;
use super::grouping::is_word_for_head;
use super::reading::find_hamlet;
use civic::people::roll_import::CurrentResidentRegister;
use civic::people::table_privacy::is_private;
use civic::people::table_shape::{is_lone_warning, split_names};
use civic::people::table_values::holds_further_names;
use civic::text::is_chinese_char;
use civic::time::Day;
use std::collections::{BTreeMap, BTreeSet};
use table::{ColumnGuess, IGNORED_MARK, Row, header_name, plain};

/// A column is judged by at most this many of its different values.
const JUDGED_VALUES_MAX: usize = 60;
const PLACE_COLUMNS: [usize; 8] = [
    HOUSEHOLD_LABEL_COLUMN,
    HOUSEHOLD_NUMBER_COLUMN,
    HOUSEHOLD_HEAD_COLUMN,
    FLAT_COLUMN,
    HAMLET_COLUMN,
    ESTATE_COLUMN,
    BUILDING_COLUMN,
    UNIT_COLUMN,
];

struct Guesser<'a> {
    header: &'a Row,
    /// Without subheadings.
    rows: Vec<&'a Row>,
    meanings: Vec<Option<usize>>,
}

fn looks_like_name(cell: &str) -> bool {
    let name = plain(cell);
    (2..=4).contains(&name.chars().count()) && name.chars().all(is_chinese_char)
}

impl<'a> Guesser<'a> {
    fn find(&self, wanted: usize) -> Option<usize> {
        self.meanings.iter().position(|meaning| *meaning == Some(wanted))
    }

    fn lacks(&self, wanted: &[usize]) -> bool {
        wanted.iter().all(|wanted| self.find(*wanted).is_none())
    }

    fn list_unread(&self) -> Vec<usize> {
        let unread = (0..).zip(&self.meanings).filter(|(_, meaning)| meaning.is_none()).map(|(at, _)| at);
        unread.filter(|at| !self.header.get(*at).starts_with(IGNORED_MARK)).collect()
    }

    fn set(&mut self, at: usize, wanted: usize) {
        self.meanings.iter_mut().skip(at).take(1).for_each(|meaning| *meaning = Some(wanted));
    }

    fn list_cells(&self, at: usize) -> impl Iterator<Item = &str> {
        self.rows.iter().map(move |row| row.get(at)).filter(|cell| !cell.is_empty())
    }

    fn list_values(&self, at: usize) -> BTreeSet<&str> {
        self.list_cells(at).collect()
    }

    fn holds_mostly(&self, at: usize, fits: impl Fn(&str) -> bool) -> bool {
        let values: Vec<&str> = self.list_values(at).into_iter().take(JUDGED_VALUES_MAX).collect();
        values.iter().filter(|value| fits(value)).count() * 2 > values.len()
    }

    /// Gives a meaning that no column has to the first unread one that fits.
    fn fill_gap(&mut self, wanted: usize, fits: impl Fn(&Self, usize) -> bool) {
        if self.lacks(&[wanted])
            && let Some(at) = self.list_unread().into_iter().find(|at| fits(self, *at))
        {
            self.set(at, wanted);
        }
    }

    fn rarely_repeats(&self, at: usize) -> bool {
        self.list_values(at).len() * 10 > self.list_cells(at).count() * 9
    }

    fn has_heading_like(&self, at: usize, wanted: usize) -> bool {
        let heading = header_name(self.header.get(at));
        let mut names = RESIDENT_REGISTER_COLUMNS.get(wanted).into_iter().flat_map(|column| column.names);
        names.any(|name| name.chars().count() > 1 && heading.ends_with(name))
    }

    /// Whether the column cuts the table into a few stretches, as the hamlets do.
    fn heads_stretches(&self, at: usize) -> bool {
        let mut stretches: Vec<&str> = self.list_cells(at).collect();
        stretches.dedup();

        let is_hamlet_name = |cell: &str| looks_like_name(cell) && !cell.ends_with(['村', '区', '镇', '乡']);
        let is_leading = Some(at) < self.find(NAME_COLUMN) && !is_private(self.header.get(at));
        is_leading
            && stretches.len() > 1
            && stretches.len() == self.list_values(at).len()
            && stretches.len() * 5 <= self.rows.len()
            && self.holds_mostly(at, is_hamlet_name)
    }

    /// Without a column of names, each row is a household, and each column of names holds one of its people.
    fn guess_people(&mut self, roll: &CurrentResidentRegister<'_>) {
        let known: BTreeSet<String> = roll.people.iter().map(|listed| plain(&listed.resident.name)).collect();
        let holds_names = |guesser: &Self, at| guesser.rarely_repeats(at) && guesser.holds_mostly(at, looks_like_name);

        if self.lacks(&[NAME_COLUMN]) {
            let head = self.find(HOUSEHOLD_HEAD_COLUMN).filter(|at| holds_names(self, *at));
            let is_named = |at: &usize| {
                self.has_heading_like(*at, NAME_COLUMN) || self.holds_mostly(*at, |cell| known.contains(&plain(cell)))
            };
            let named = self.list_unread().into_iter().filter(|at| holds_names(self, *at)).filter(is_named);
            for at in head.into_iter().chain(named).collect::<Vec<_>>() {
                self.set(at, NAME_COLUMN);
            }
            self.fill_gap(NAME_COLUMN, holds_names);
        }

        for at in self.list_unread() {
            // A remark such as 外嫁，户口未迁 has the shape of two names.
            let lists_names =
                |cell: &str| split_names(cell).is_some_and(|parts| !parts.into_iter().any(is_lone_warning));
            let lists_members = self.list_cells(at).any(lists_names)
                && self.rarely_repeats(at)
                && !is_private(self.header.get(at))
                && self.holds_mostly(at, |cell| {
                    split_names(cell).unwrap_or_else(|| vec![cell]).into_iter().all(looks_like_name)
                });
            if lists_members {
                self.set(at, NAME_COLUMN);
            }
        }
    }

    /// A column of names between two columns of ages holds the people whom the second one describes.
    fn guess_people_between_ages(&mut self) {
        for wanted in [AGE_COLUMN, BIRTH_COLUMN, SCRUBBED_COLUMN] {
            let last = self.meanings.iter().rposition(|meaning| *meaning == Some(wanted));
            let Some((first, last)) = self.find(wanted).zip(last) else { continue };

            for at in self.list_unread().into_iter().filter(|at| (first..last).contains(at)) {
                let count = |wanted| self.meanings.iter().filter(|meaning| **meaning == Some(wanted)).count();
                if count(NAME_COLUMN) < count(wanted) && holds_further_names(self.list_cells(at), &BTreeSet::new()) {
                    self.set(at, NAME_COLUMN);
                }
            }
        }
    }

    fn guess_ages(&mut self) {
        let encodes_birth_dates =
            |guesser: &Self, at| guesser.holds_mostly(at, |cell| read_encoded_date(&plain(cell)).is_some());
        let lacks_age = self.lacks(&[BIRTH_COLUMN, SCRUBBED_COLUMN, IS_ADULT_COLUMN, AGE_COLUMN]);
        let has_blocks = self.meanings.iter().filter(|meaning| **meaning == Some(NAME_COLUMN)).count() > 1;

        for at in self.list_unread().into_iter().filter(|_| lacks_age || has_blocks) {
            // The head's number stands in every row of a household.
            let is_own_number = encodes_birth_dates(self, at) && self.rarely_repeats(at);
            let by_heading = [AGE_COLUMN, BIRTH_COLUMN].into_iter().find(|wanted| self.has_heading_like(at, *wanted));
            if let Some(wanted) = is_own_number.then_some(SCRUBBED_COLUMN).or(by_heading) {
                self.set(at, wanted);
            }
        }
    }

    /// Whether a column is a part of the address, and differs within what would be one household.
    fn parts_households(&self, at: usize) -> bool {
        let heading = self.header.get(at);
        let flat = self.find(FLAT_COLUMN).or(self.find(HOUSEHOLD_LABEL_COLUMN));
        let is_place = heading.contains(['楼', '栋', '幢', '座', '区', '苑', '院', '址', '巷', '门', '房', '室'])
            && !heading.contains(['籍', '部', '情']);
        let counts_rows =
            at == 0 && self.rarely_repeats(at) && self.holds_mostly(at, |cell| table::whole(cell).is_ok());
        let is_serial = heading.contains(['序', '编', '数']) || counts_rows;
        let is_short_code = |cell: &str| format_part(cell.trim_end_matches(|c| heading.contains(c)), "").len() <= 2;
        let is_part = is_place || (Some(at) < flat && !is_serial && self.list_cells(at).all(is_short_code));

        let home_columns: Vec<usize> = PLACE_COLUMNS.iter().filter_map(|wanted| self.find(*wanted)).collect();
        let relation = self.find(RELATION_COLUMN).filter(|_| flat.is_none());
        let mut head_count = 0;
        let mut seen = BTreeMap::new();
        let differs = |row: &&'a Row| {
            head_count += usize::from(relation.is_some_and(|relation| is_word_for_head(row.get(relation))));
            let home: Vec<&str> = home_columns.iter().map(|at| row.get(*at)).collect();
            let place = format_part(row.get(at), "");

            flat.is_none_or(|flat| !row.get(flat).is_empty())
                && !place.is_empty()
                && seen.insert((head_count, home), place.clone()).is_some_and(|other| other != place)
        };
        is_part && !is_private(heading) && self.rows.iter().any(differs)
    }

    fn guess_addresses(&mut self) {
        if !self.lacks(&[FLAT_COLUMN, HOUSEHOLD_LABEL_COLUMN]) {
            for wanted in [BUILDING_COLUMN, UNIT_COLUMN, ESTATE_COLUMN] {
                self.fill_gap(wanted, Self::parts_households);
            }
        } else if self.lacks(&[HOUSEHOLD_NUMBER_COLUMN, HOUSEHOLD_HEAD_COLUMN]) && !self.lacks(&[RELATION_COLUMN]) {
            self.fill_gap(HOUSEHOLD_LABEL_COLUMN, Self::parts_households);
        }
    }
}

/// Returns the meanings of the columns. It only adds to what the headings say.
pub fn guess_by_values(guess: &ColumnGuess, roll: &CurrentResidentRegister<'_>, today: Day) -> Vec<Option<usize>> {
    let rows = guess.list_records().filter(|row| row.filled().count() > 1).collect();
    let mut guesser = Guesser { header: &guess.header, rows, meanings: guess.meanings.clone() };
    let is_hamlet = |cell: &str| {
        table::whole(cell).is_err() && find_hamlet(cell, roll, today).is_some_and(|place| place != roll.village.id)
    };

    if guesser.lacks(&[ESTATE_COLUMN]) {
        guesser.fill_gap(HAMLET_COLUMN, |guesser, at| guesser.holds_mostly(at, is_hamlet));
    }
    guesser.fill_gap(RELATION_COLUMN, |guesser, at| {
        guesser.list_cells(at).any(|cell| cell == "户主") && guesser.holds_mostly(at, |cell| cell.chars().count() < 5)
    });
    guesser.guess_people(roll);
    guesser.guess_people_between_ages();
    guesser.guess_ages();

    if guesser.lacks(&[ESTATE_COLUMN]) {
        guesser.fill_gap(HAMLET_COLUMN, Guesser::heads_stretches);
    }
    guesser.guess_addresses();
    guesser.meanings
}

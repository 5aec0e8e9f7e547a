//! Derives the day of coming of age from a birthday, an identity number, an age or a plain yes.

use super::columns::{ADULT, BORN, DERIVED, DERIVED_NAME, LABEL, NUMBER, YEARS};
use super::grouping::stand_in;
use crate::people::resident::{ADULT_YEARS, old_enough, rounded};
use crate::people::table::{RowError, masked};
use crate::time::Day;
use std::collections::BTreeMap;
use table::{Date, DateError, Row, Table, plain};

/// The age of a person according to a row.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Age {
    /// Of age from that day.
    From(Day),
    /// Of age from some day in this span. The person counts from its last day, so no minor votes.
    Between(Day, Day),
    /// Of age since an unknown day.
    Adult,
    /// Not of age until an unknown day.
    Minor,
}

impl Age {
    /// Whether the person is of age, if that is certain.
    fn adult_on(self, today: Day) -> Option<bool> {
        match self {
            Self::From(day) => Some(day <= today),
            Self::Between(first, last) => (last <= today || today < first).then_some(last <= today),
            Self::Adult => Some(true),
            Self::Minor => Some(false),
        }
    }
}

/// Replaces each identity number by `是`, `否` or the day of coming of age, and by `?` if it holds no birthday.
/// A number that stood in row 12 already also gets `#12`. Long numbers in other cells are masked. A second call changes nothing.
pub fn scrub(table: &mut Table, today: Day) {
    if let Some(at) = table.header.index(DERIVED) {
        let header = table.header.row.cells.get_mut(at).map(|name| std::mem::replace(name, DERIVED_NAME.to_owned()));
        let raw = header.as_deref() != Some(DERIVED_NAME);
        let mut seen = BTreeMap::new();
        for row in &mut table.rows {
            let Some(cell) = row.cells.get_mut(at).filter(|cell| !cell.is_empty()) else { continue };
            let number = plain(cell).replace(['\'', '’', '‘', '`'], "");
            match birthday(&number).filter(|born| *born <= today).map(|born| born.plus_years(ADULT_YEARS)) {
                Some(day) if rounded(day, today) != day => "是".clone_into(cell),
                Some(day) if old_enough(day, today).is_err() => "否".clone_into(cell),
                Some(day) => *cell = day.to_string(),
                None if raw => "?".clone_into(cell),
                None => {}
            }
            // A spreadsheet rounds a number to 15 digits, after which twins have the same one.
            if number.len() == 18 && number.chars().all(|c| c.is_ascii_alphanumeric()) && !number.ends_with("000") {
                let first = *seen.entry(number).or_insert(row.number);
                if first != row.number {
                    *cell = format!("{cell}#{first}");
                }
            }
        }
    }
    // Some offices number a household by its head's identity number. The row in which it first stands does as well.
    let mut households = BTreeMap::new();
    let keys = [LABEL, NUMBER].map(|column| table.header.index(column));
    for row in &mut table.rows {
        for (at, cell) in row.cells.iter_mut().enumerate() {
            if !keys.contains(&Some(at)) {
                *cell = masked(cell);
            } else if is_identity(cell) {
                *cell = stand_in(*households.entry(plain(cell)).or_insert(row.number));
            }
        }
    }
    let totals = table.totals.iter_mut().map(|total| &mut total.row);
    let around = table.header.above.iter_mut().chain(&mut table.notes).chain(totals);
    around.flat_map(|row| &mut row.cells).for_each(|cell| *cell = masked(cell));
}

fn is_identity(cell: &str) -> bool {
    let number = plain(cell);
    number.split(|c: char| !c.is_ascii_digit() && !"x*".contains(c)).any(|run| birthday(run).is_some())
}

/// The birthday in an identity number of 18 or 15 digits (GB 11643). The last four may be hidden or rounded, so there is no check digit to test.
fn birthday(number: &str) -> Option<Day> {
    let digits = match (number.strip_suffix("e+17").or_else(|| number.strip_suffix("e17")), number.len()) {
        (Some(figures), _) => figures.replace('.', "").get(6..14)?.to_owned(),
        (None, 18) => number.get(6..14)?.to_owned(),
        (None, 15) => format!("19{}", number.get(6..12)?),
        _ => return None,
    };
    digits.bytes().all(|byte| byte.is_ascii_digit()).then(|| day(&digits)).flatten()
}

/// The earlier row with the same identity number, in a scrubbed table.
pub(super) fn same_number_as(table: &Table, row: &Row) -> Option<usize> {
    table.text(row, DERIVED).split_once('#')?.1.parse().ok().filter(|first| *first < row.number)
}

/// The most exact age that a row of a scrubbed table gives. An unreadable cell is a fault only if no other cell gives the age.
pub(super) fn read(table: &Table, row: &Row, today: Day, notes: &mut Vec<RowError>) -> Result<Age, RowError> {
    let from = |column, key, parse: fn(&str, Day) -> Option<Age>| {
        let cell = table.cell(row, column).filter(|cell| !cell.text.is_empty())?;
        Some(parse(cell.text, today).ok_or_else(|| RowError::at(cell, key)))
    };
    let all = [
        from(BORN, "row-error-birth", born),
        from(DERIVED, "row-error-derived", adult),
        from(ADULT, "row-error-adult", adult),
        from(YEARS, "row-error-years", years),
    ];
    let ages = || all.iter().flatten().flatten().copied();
    if [true, false].iter().all(|said| ages().any(|age| age.adult_on(today) == Some(*said))) {
        notes.push(RowError::new(row.number, 0, "row-note-ages-differ", ""));
    }
    let best = ages().min_by_key(|age| (!matches!(age, Age::From(_)), *age == Age::Minor));
    best.ok_or_else(|| {
        let fault = all.into_iter().flatten().find_map(Result::err);
        fault.unwrap_or_else(|| RowError::new(row.number, 0, "row-error-adult-missing", ""))
    })
}

fn day_of(date: Date) -> Option<Day> {
    Day::new(date.year, date.month, date.day)
}

/// The day in a cell.
pub(super) fn day(text: &str) -> Option<Day> {
    day_of(table::date(text).ok()?)
}

fn adult(text: &str, today: Day) -> Option<Age> {
    let text = text.split('#').next()?;
    match plain(text).as_str() {
        "成年" | "已成年" | "是" | "成人" | "√" | "✓" | "1" | "yes" | "y" | "true" | "adult" => {
            Some(Age::Adult)
        }
        "未成年" | "否" | "不是" | "×" | "x" | "0" | "no" | "n" | "false" | "minor" | "child" => {
            Some(Age::Minor)
        }
        _ => day(text).filter(|day| *day <= today.plus_years(ADULT_YEARS)).map(Age::From),
    }
}

fn born(text: &str, today: Day) -> Option<Age> {
    let (first, last) = match table::date_range(text) {
        // In `01/02/1975` the order of day and month does not matter: the person has long been of age.
        Err(DateError::Ambiguous) => {
            let year = text.split(|c: char| !c.is_ascii_digit()).find(|part| part.len() == 4)?;
            table::date_range(year).ok().filter(|(first, _)| first.year + ADULT_YEARS + 1 < today.year())?
        }
        other => other.ok()?,
    };
    let (first, last) = (day_of(first).filter(|first| *first <= today)?, day_of(last)?);
    let (first, last) = (first.plus_years(ADULT_YEARS), last.plus_years(ADULT_YEARS));
    Some(if first == last { Age::From(last) } else { Age::Between(first, last) })
}

fn years(text: &str, today: Day) -> Option<Age> {
    let text = plain(text);
    if text.strip_suffix("个月").is_some_and(|months| table::whole(months).is_ok()) {
        return Some(Age::Minor);
    }
    let years = i16::try_from(table::whole(text.trim_end_matches(['周', '岁'])).ok()?).ok()?;
    match years {
        0..ADULT_YEARS => {
            let last = today.plus_years(ADULT_YEARS - years);
            Some(Age::Between(last.plus_years(-1).plus(1), last))
        }
        ADULT_YEARS..=130 => Some(Age::Adult),
        _ => None,
    }
}

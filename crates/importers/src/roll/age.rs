//! Derives the day of coming of age from a birthday, an identity number, an age, or a yes/no "adult" cell.

use super::columns::{
    AGE_COLUMN, BIRTH_COLUMN, HOUSEHOLD_LABEL_COLUMN, HOUSEHOLD_NUMBER_COLUMN, IS_ADULT_COLUMN, SCRUBBED_COLUMN,
    SCRUBBED_HEADER,
};
use super::grouping::placeholder_household_number;
use civic::people::resident::{ADULT_AGE_YEARS, check_min_age, coarsen_adulthood_date};
use civic::people::table::{RowError, mask_long_numbers};
use civic::time::Day;
use std::collections::BTreeMap;
use table::{Date, DateError, Row, Table, plain};

/// What a table row says about a person's age.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum AgeInfo {
    /// An adult from this day on.
    From(Day),
    /// Comes of age on some day in this range. The last day is used, so that no minor can vote.
    Between(Day, Day),
    /// An adult since an unknown day.
    Adult,
    /// A minor who comes of age on an unknown day.
    Minor,
}

impl AgeInfo {
    /// Whether the person is of age, if that is certain.
    fn is_adult_on(self, today: Day) -> Option<bool> {
        match self {
            Self::From(day) => Some(day <= today),
            Self::Between(first, last) => (last <= today || today < first).then_some(last <= today),
            Self::Adult => Some(true),
            Self::Minor => Some(false),
        }
    }
}

/// Removes the identity numbers from an imported table. Each becomes `是` (adult), `否` (minor), the day of coming of
/// age, or `?` if it contains no birthday.
///
/// A duplicate of the number in row 12 gets the suffix `#12`. Long numbers in other cells are masked. Idempotent.
pub fn scrub_to_adulthood(table: &mut Table, today: Day) {
    if let Some(at) = table.header.index(SCRUBBED_COLUMN) {
        let header = table.header.row.cells.get_mut(at).map(|name| std::mem::replace(name, SCRUBBED_HEADER.to_owned()));
        let raw = header.as_deref() != Some(SCRUBBED_HEADER);
        let mut seen = BTreeMap::new();
        for row in &mut table.rows {
            let Some(cell) = row.cells.get_mut(at).filter(|cell| !cell.is_empty()) else { continue };
            let number = plain(cell).replace(['\'', '’', '‘', '`'], "");
            match read_encoded_date(&number).filter(|born| *born <= today).map(|born| born.plus_years(ADULT_AGE_YEARS))
            {
                Some(day) if coarsen_adulthood_date(day, today) != day => "是".clone_into(cell),
                Some(day) if check_min_age(day, today).is_err() => "否".clone_into(cell),
                Some(day) => *cell = day.to_string(),
                None if raw => "?".clone_into(cell),
                None => {}
            }
            // Spreadsheets round numbers to 15 digits, which makes twins' numbers equal. So rounded numbers do not
            // count as duplicates.
            if number.len() == 18 && number.chars().all(|c| c.is_ascii_alphanumeric()) && !number.ends_with("000") {
                let first = *seen.entry(number).or_insert(row.number);
                if first != row.number {
                    *cell = format!("{cell}#{first}");
                }
            }
        }
    }
    // Some offices use the identity number of the head of household as the household number. Replace it with a
    // placeholder made from the row where it first occurs.
    let mut households = BTreeMap::new();
    let keys = [HOUSEHOLD_LABEL_COLUMN, HOUSEHOLD_NUMBER_COLUMN].map(|column| table.header.index(column));
    for row in &mut table.rows {
        for (at, cell) in row.cells.iter_mut().enumerate() {
            if !keys.contains(&Some(at)) {
                *cell = mask_long_numbers(cell);
            } else if needs_scrubbing(cell) {
                *cell = placeholder_household_number(*households.entry(plain(cell)).or_insert(row.number));
            }
        }
    }
    let totals = table.totals.iter_mut().map(|total| &mut total.row);
    let around = table.header.above.iter_mut().chain(&mut table.notes).chain(totals);
    around.flat_map(|row| &mut row.cells).for_each(|cell| *cell = mask_long_numbers(cell));
}

fn needs_scrubbing(cell: &str) -> bool {
    let number = plain(cell);
    number.split(|c: char| !c.is_ascii_digit() && !"x*".contains(c)).any(|run| read_encoded_date(run).is_some())
}

/// Extracts the birthday from an identity number of 18 or 15 digits (GB 11643). The check digit is not tested, because
/// the last four digits may be masked or rounded.
pub(super) fn read_encoded_date(number: &str) -> Option<Day> {
    let digits = match (number.strip_suffix("e+17").or_else(|| number.strip_suffix("e17")), number.len()) {
        (Some(figures), _) => figures.replace('.', "").get(6..14)?.to_owned(),
        // Other cards add two or four places to the number.
        (None, 18 | 20 | 22) => number.get(6..14)?.to_owned(),
        (None, 15) => format!("19{}", number.get(6..12)?),
        _ => return None,
    };

    // Where the day is starred out, the last of the month keeps a minor from voting early.
    let days = match digits.strip_suffix("**") {
        Some(month) => (28..=31).rev().map(|day| format!("{month}{day}")).collect(),
        None => vec![digits],
    };
    days.iter().filter(|day| day.bytes().all(|byte| byte.is_ascii_digit())).find_map(|day| parse_day(day))
}

/// Returns the number of an earlier row with the same identity number. The table must have been through `scrub_to_adulthood`.
pub(super) fn find_duplicate_id_row(table: &Table, row: &Row) -> Option<usize> {
    table.text(row, SCRUBBED_COLUMN).split_once('#')?.1.parse().ok().filter(|first| *first < row.number)
}

/// Returns the most exact age that a row gives, after `scrub_to_adulthood` has replaced its identity number. An unreadable cell
/// is an error only if no other cell gives the age.
pub(super) fn parse_row_age(
    table: &Table,
    row: &Row,
    today: Day,
    notes: &mut Vec<RowError>,
) -> Result<AgeInfo, RowError> {
    let from = |column, key, parse: fn(&str, Day) -> Option<AgeInfo>| {
        let cell = table.cell(row, column).filter(|cell| !cell.text.is_empty())?;
        Some(parse(cell.text, today).ok_or_else(|| RowError::at_cell(cell, key)))
    };
    let all = [
        from(BIRTH_COLUMN, "row-error-birth", parse_birth_cell),
        from(SCRUBBED_COLUMN, "row-error-derived", parse_is_adult_cell),
        from(IS_ADULT_COLUMN, "row-error-adult", parse_is_adult_cell),
        from(AGE_COLUMN, "row-error-years", parse_age_cell),
    ];
    let ages = || all.iter().flatten().flatten().copied();
    if [true, false].iter().all(|said| ages().any(|age| age.is_adult_on(today) == Some(*said))) {
        notes.push(RowError::new(row.number, 0, "row-note-ages-differ", ""));
    }

    // The number of a child under 14 is reduced to a bare no, which is still more exact than a year or an age.
    let is_child_by_number = matches!(all, [_, Some(Ok(AgeInfo::Minor)), ..]);
    if is_child_by_number && !ages().any(|age| matches!(age, AgeInfo::From(day) if day <= today)) {
        return Ok(AgeInfo::Minor);
    }

    let best = ages().min_by_key(|age| (!matches!(age, AgeInfo::From(_)), *age == AgeInfo::Minor));
    best.ok_or_else(|| {
        let fault = all.into_iter().flatten().find_map(Result::err);
        fault.unwrap_or_else(|| RowError::new(row.number, 0, "row-error-adult-missing", ""))
    })
}

fn date_to_day(date: Date) -> Option<Day> {
    Day::new(date.year, date.month, date.day)
}

pub(crate) fn parse_day(text: &str) -> Option<Day> {
    date_to_day(table::date(text).ok()?)
}

fn parse_is_adult_cell(text: &str, today: Day) -> Option<AgeInfo> {
    let text = text.split('#').next()?;
    match plain(text).as_str() {
        "成年" | "已成年" | "是" | "成人" | "√" | "✓" | "1" | "yes" | "y" | "true" | "adult" => {
            Some(AgeInfo::Adult)
        }
        "未成年" | "否" | "不是" | "×" | "x" | "0" | "no" | "n" | "false" | "minor" | "child" => {
            Some(AgeInfo::Minor)
        }
        _ => parse_day(text).filter(|day| *day <= today.plus_years(ADULT_AGE_YEARS)).map(AgeInfo::From),
    }
}

fn parse_birth_cell(text: &str, today: Day) -> Option<AgeInfo> {
    let (first, last) = match table::date_range(text) {
        // In `01/02/1975` the order of day and month does not matter: the person has long been of age.
        Err(DateError::Ambiguous) => {
            let year = text.split(|c: char| !c.is_ascii_digit()).find(|part| part.len() == 4)?;
            table::date_range(year).ok().filter(|(first, _)| first.year + ADULT_AGE_YEARS + 1 < today.year())?
        }
        other => other.ok()?,
    };
    let (first, last) = (date_to_day(first).filter(|first| *first <= today)?, date_to_day(last)?);
    let (first, last) = (first.plus_years(ADULT_AGE_YEARS), last.plus_years(ADULT_AGE_YEARS));
    Some(if first == last { AgeInfo::From(last) } else { AgeInfo::Between(first, last) })
}

fn parse_age_cell(text: &str, today: Day) -> Option<AgeInfo> {
    let text = plain(text);
    if text.strip_suffix("个月").is_some_and(|months| table::whole(months).is_ok()) {
        return Some(AgeInfo::Minor);
    }
    let years = i16::try_from(table::whole(text.trim_end_matches(['周', '岁'])).ok()?).ok()?;
    match years {
        0..ADULT_AGE_YEARS => {
            let last = today.plus_years(ADULT_AGE_YEARS - years);
            Some(AgeInfo::Between(last.plus_years(-1).plus_days(1), last))
        }
        ADULT_AGE_YEARS..=130 => Some(AgeInfo::Adult),
        _ => None,
    }
}

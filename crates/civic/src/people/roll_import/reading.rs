//! Reads the rows of a roll from a table and names each fault with its row and column.

use super::Roll;
use crate::id::PlaceId;
use crate::people::household::LABEL_MAX;
use crate::people::place::Place;
use crate::people::resident::{ADULT_YEARS, NAME_MAX, long_adult, rounded};
use crate::people::table::{Cell, Column, RowError, Table};
use crate::text::{TextError, plain_digits};
use crate::time::Day;
use std::collections::BTreeMap;

pub(super) const COLUMNS: &[Column] = &[
    Column {
        names: &["户", "户名", "户号", "户主", "户主姓名", "门牌", "门牌号", "家庭", "household", "house", "family"],
        needed: true,
    },
    Column { names: &["姓名", "名字", "村民", "居民", "name", "person"], needed: true },
    Column {
        names: &[
            "成年",
            "是否成年",
            "成年日期",
            "成年日",
            "满18岁",
            "满18岁日期",
            "18岁生日",
            "adult",
            "adultfrom",
            "ofage",
        ],
        needed: false,
    },
    Column {
        names: &["出生年", "出生年份", "出生年月", "出生日期", "生年", "birthyear", "yearofbirth", "born", "birth"],
        needed: false,
    },
    Column {
        names: &[
            "塆",
            "湾",
            "塆组",
            "湾组",
            "塆名",
            "湾名",
            "塆组名",
            "湾组名",
            "塆子",
            "湾子",
            "自然村",
            "自然塆",
            "自然湾",
            "小组",
            "村民小组",
            "村组",
            "组",
            "组别",
            "组名",
            "屋场",
            "hamlet",
            "group",
        ],
        needed: false,
    },
    Column {
        names: &["在册日期", "入册日期", "在册起始日", "从哪天起在册", "迁入日期", "since", "onrollsince"],
        needed: false,
    },
];

/// What a row says of somebody's age.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Age {
    /// Of age from that day.
    From(Day),
    /// By the year of birth alone: of age at the latest on the last day of that year.
    InYear(Day),
    /// Of age, since nobody says when.
    Adult,
    /// Not of age, and nobody says from when.
    Minor,
}

pub(super) struct Row {
    pub row: usize,
    pub place: PlaceId,
    pub label: String,
    pub name: String,
    pub age: Age,
    pub since: Option<Day>,
}

/// One person of a roll that is written out as a table.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RollLine {
    /// The hamlet's name, or its code where two bear one name.
    pub hamlet: String,
    /// How the household is called.
    pub household: String,
    /// The person's name.
    pub name: String,
    /// The day of coming of age; `None` for who has long been.
    pub adult_from: Option<Day>,
}

/// The roll as a table that [`plan`] reads back: taking it in again changes nothing. Sorted by hamlet, household and name, so that each
/// household stands together.
pub fn lines(roll: &Roll<'_>, today: Day) -> Vec<RollLine> {
    let places = || roll.hamlets.iter().chain([roll.village]);
    let hamlet = |id: PlaceId| {
        let place = places().find(|place| place.id == id);
        place.map(|place| {
            // The reader of the table asks for a code where a name does not say which.
            let known = find_hamlet(&place.name, roll, today) == Some(id);
            if known { place.name.clone() } else { place.code.to_string() }
        })
    };
    let mut all: Vec<(String, RollLine)> = roll
        .people
        .iter()
        .filter_map(|listed| {
            let household = roll.households.iter().find(|h| Some(h.id) == listed.membership.household)?;
            let code = places().find(|place| place.id == household.place)?.code.to_string();
            let adult_from = rounded(listed.resident.adult_from, today);
            let line = RollLine {
                hamlet: hamlet(household.place)?,
                household: household.label.clone(),
                name: listed.resident.name.clone(),
                adult_from: Some(adult_from).filter(|day| Some(*day) != long_adult()),
            };
            Some((code, line))
        })
        .collect();
    all.sort_by(|(a, x), (b, y)| (a, &x.household, &x.name).cmp(&(b, &y.household, &y.name)));
    all.into_iter().map(|(_, line)| line).collect()
}

pub(super) fn read(table: &Table, roll: &Roll<'_>, today: Day) -> Result<Vec<Row>, Vec<RowError>> {
    let mut errors = Vec::new();
    let mut rows: Vec<Row> = Vec::new();
    // Where each household begins, to find one that stands in two places.
    let mut begun: BTreeMap<(PlaceId, String), usize> = BTreeMap::new();
    let mut people: BTreeMap<(PlaceId, String, String), usize> = BTreeMap::new();
    let mut last: Option<(PlaceId, String)> = None;
    for (number, cells) in table.rows() {
        let mut cells = cells.into_iter();
        let mut cell = || cells.next().flatten();
        let (Some(household), Some(name)) = (cell(), cell()) else { continue };
        let (adult, birth, hamlet) = (cell(), cell(), cell());
        let since = cell().filter(|cell| !cell.text.is_empty()).and_then(|cell| {
            let day = Day::parse(&cell.text).filter(|day| *day <= today);
            if day.is_none() {
                errors.push(cell.fault("row-error-since"));
            }
            day
        });

        let place = match hamlet.filter(|cell| !cell.text.is_empty()) {
            // A cell that spreads over several rows stands in the first of them alone.
            None => match &last {
                Some((place, _)) if household.text.is_empty() => Some(*place),
                _ => Some(roll.village.id),
            },
            Some(cell) => {
                let place = find_hamlet(&cell.text, roll, today);
                if place.is_none() {
                    errors.push(cell.fault("row-error-hamlet-unknown"));
                }
                place
            }
        };
        let label = if household.text.is_empty() {
            last.as_ref().map(|(_, label)| label.clone())
        } else {
            fits(&household, LABEL_MAX, &mut errors).then(|| household.text.clone())
        };
        if label.is_none() && household.text.is_empty() {
            errors.push(household.fault("row-error-household-missing"));
        }
        let named = match name.text.is_empty() {
            true => {
                errors.push(name.fault("row-error-name-missing"));
                false
            }
            false => fits(&name, NAME_MAX, &mut errors),
        };
        let age = age(adult, birth, number, today, &mut errors);
        let (Some(place), Some(label)) = (place, label) else {
            last = None;
            continue;
        };
        let key = (place, label.clone());
        if last.as_ref() != Some(&key) {
            // Two families of one label would become one household with one vote: say so instead.
            match begun.get(&key) {
                Some(first) => errors.push(household.fault("row-error-household-twice").see(*first)),
                None => {
                    begun.insert(key.clone(), number);
                }
            }
        }
        last = Some(key);
        let (true, Some(age)) = (named, age) else { continue };
        match people.insert((place, label.clone(), name.text.clone()), number) {
            Some(first) => errors.push(name.fault("row-error-person-twice").see(first)),
            None => rows.push(Row { row: number, place, label, name: name.text, age, since }),
        }
    }
    if rows.is_empty() && errors.is_empty() {
        errors.push(RowError::new(1, 0, "row-error-empty", ""));
    }
    if errors.is_empty() { Ok(rows) } else { Err(errors) }
}

fn fits(cell: &Cell, max: usize, errors: &mut Vec<RowError>) -> bool {
    match crate::text::line(&cell.text, max) {
        Ok(_) => true,
        Err(TextError::TooLong { .. }) => {
            errors.push(cell.fault("row-error-too-long"));
            false
        }
        Err(_) => {
            errors.push(cell.fault("row-error-characters"));
            false
        }
    }
}

fn find_hamlet(typed: &str, roll: &Roll<'_>, today: Day) -> Option<PlaceId> {
    let named = |place: &Place| place.name == typed || place.code.to_string().eq_ignore_ascii_case(typed);
    let mut found = roll.hamlets.iter().chain([roll.village]).filter(|place| place.holds_on(today) && named(place));
    match (found.next(), found.next()) {
        (Some(place), None) => Some(place.id),
        // Two hamlets of one name: the code must say which.
        _ => None,
    }
}

fn age(adult: Option<Cell>, birth: Option<Cell>, row: usize, today: Day, errors: &mut Vec<RowError>) -> Option<Age> {
    let filled = |cell: Option<Cell>| cell.filter(|cell| !cell.text.is_empty());
    if let Some(cell) = filled(birth) {
        let age = born(&cell.text, today);
        if age.is_none() {
            errors.push(cell.fault("row-error-birth"));
        }
        return age;
    }
    let Some(cell) = filled(adult) else {
        errors.push(RowError::new(row, 0, "row-error-adult-missing", ""));
        return None;
    };
    let word = plain_digits(&cell.text).to_lowercase();
    let age = match word.trim() {
        "成年" | "已成年" | "是" | "成人" | "√" | "✓" | "1" | "yes" | "y" | "adult" => Some(Age::Adult),
        "未成年" | "否" | "不是" | "×" | "x" | "0" | "no" | "n" | "minor" | "child" => Some(Age::Minor),
        // A day of coming of age lies at most 18 years ahead, for somebody born today.
        other => Day::parse(other).filter(|day| *day <= today.plus_years(ADULT_YEARS)).map(Age::From),
    };
    if age.is_none() {
        errors.push(cell.fault("row-error-adult"));
    }
    age
}

/// Reads a day of birth, or a year, alone or with a month: `1990`, `1990年`, `1990-05`, `1990年5月3日`.
fn born(typed: &str, today: Day) -> Option<Age> {
    if let Some(day) = Day::parse(typed) {
        return (day <= today).then(|| Age::From(day.plus_years(ADULT_YEARS)));
    }
    let typed = plain_digits(typed.trim()).replace(['年', '/', '.'], "-").replace('月', "");
    let (year, month) = match typed.trim_end_matches('-').split_once('-') {
        Some((year, month)) => (year.to_owned(), Some(month.trim().to_owned())),
        None => (typed.trim_end_matches('-').to_owned(), None),
    };
    let digits = |text: &str| !text.is_empty() && text.bytes().all(|b| b.is_ascii_digit());
    if year.len() != 4
        || !digits(&year)
        || month.is_some_and(|m| !digits(&m) || !(1..=12).contains(&m.parse().unwrap_or(0)))
    {
        return None;
    }
    let year: i16 = year.parse().ok()?;
    // Whoever is of age by every day of that year is of age on its last.
    let last = Day::new(year.checked_add(ADULT_YEARS)?, 12, 31)?;
    (year <= today.year()).then_some(Age::InYear(last))
}

//! Reads the rows of a roll from a table and names each fault with its row and column.

use super::Roll;
use super::age::{self, Age};
use super::columns::{ADULT, BORN, DERIVED, HAMLET, HEAD, LABEL, NAME, NUMBER, RELATION, SINCE, YEARS};
use super::grouping::Groups;
use crate::id::PlaceId;
use crate::people::place::{Place, PlaceCode};
use crate::people::resident::{NAME_MAX, long_adult, rounded};
use crate::people::table::{RowError, line, unmarked, wrong_count};
use crate::text::unpadded;
use crate::time::Day;
use std::collections::BTreeMap;
use table::{Table, plain};

/// One person of the table. Label and name are spelled as on the roll, if the roll has them.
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

/// The roll as a table that [`super::plan`] reads back: taking it in again changes nothing. Sorted by hamlet, household and name, so that each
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
    let households: BTreeMap<_, _> = roll.households.iter().map(|one| (one.id, one)).collect();
    let mut all: Vec<(String, RollLine)> = roll
        .people
        .iter()
        .filter_map(|listed| {
            let household = households.get(&listed.membership.household?)?;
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

/// The people of a scrubbed table. Things that a person should look at go to `notes`. Errors: every fault, by row.
pub(super) fn read(
    table: &Table,
    roll: &Roll<'_>,
    today: Day,
    notes: &mut Vec<RowError>,
) -> Result<Vec<Row>, Vec<RowError>> {
    check_header(table, notes).map_err(|fault| vec![fault])?;
    let (mut errors, mut people, mut groups) = (Vec::new(), Vec::new(), Groups::new(roll));
    let (mut hamlets, mut names) = (BTreeMap::new(), BTreeMap::new());
    // The hamlet of the rows above was not found, so the rows that continue their household have no fault of their own.
    let mut lost = false;
    for row in &table.rows {
        let Some(cell) = table.cell(row, NAME) else { continue };
        let filled = |column| table.cell(row, column).filter(|cell| !cell.text.is_empty());
        let name = match line(cell, NAME_MAX) {
            Ok(name) if name.is_empty() => Err(RowError::at(cell, "row-error-name-missing")),
            other => other,
        };
        let name = name.map_err(|fault| errors.push(fault)).unwrap_or_default();
        let age = age::read(table, row, today, notes).map_err(|fault| errors.push(fault)).ok();
        let since = filled(SINCE).and_then(|cell| {
            let day = age::day(cell.text).filter(|day| *day <= today);
            errors.extend(day.is_none().then(|| RowError::at(cell, "row-error-since")));
            day
        });
        let hamlet = filled(HAMLET).and_then(|cell| {
            let place = *hamlets.entry(cell.text).or_insert_with(|| find_hamlet(unmarked(cell.text), roll, today));
            lost = place.is_none();
            errors.extend(lost.then(|| RowError::at(cell, "row-error-hamlet-unknown")));
            place
        });
        if lost {
            continue;
        }
        let group =
            groups.add(table, row, &unpadded(&name), hamlet, roll.village.id).map_err(|fault| errors.push(fault));
        let (Ok(group), Some(age), false) = (group, age, name.is_empty()) else { continue };
        if let Some(first) = age::same_number_as(table, row) {
            if names.get(&first) == Some(&plain(&name)) {
                errors.push(RowError::at(cell, "row-error-person-twice").see(first));
                continue;
            }
            notes.push(RowError::at(cell, "row-note-number-twice").see(first));
        }
        names.insert(row.number, plain(&name));
        let place = groups.all.get(group).map_or(roll.village.id, |group| group.place);
        if hamlet.is_none() && place == roll.village.id && table.has(HAMLET) && !roll.hamlets.is_empty() {
            notes.push(RowError::new(row.number, 0, "row-note-no-hamlet", ""));
        }
        people.push((group, Row { row: row.number, place, label: String::new(), name, age, since }));
    }
    notes.append(&mut groups.notes);
    let rows = spelled_as_on_roll(people, &groups, roll, notes);
    let (mut seen, column) = (BTreeMap::new(), table.header.index(NAME).map_or(0, |at| at + 1));
    for row in &rows {
        if let Some(first) = seen.insert((row.place, &row.label, &row.name), row.row) {
            errors.push(RowError::new(row.row, column, "row-error-person-twice", &row.name).see(first));
        }
    }
    if errors.is_empty() {
        errors.extend(wrong_count(table, "人").or_else(|| wrong_total(table, groups.all.len())));
    }
    let skipped = table.totals.iter().map(|total| &total.row).chain(&table.notes);
    notes.extend(skipped.map(|row| RowError::new(row.number, 0, "row-note-skipped", &row.text())));
    errors.sort_by_key(|error| (error.row, error.column));
    if errors.is_empty() { Ok(rows) } else { Err(errors) }
}

fn check_header(table: &Table, notes: &mut Vec<RowError>) -> Result<(), RowError> {
    let lacks = |columns: &[usize]| !columns.iter().any(|column| table.has(*column));
    let about = |key, found| RowError::new(table.header.row.number, 0, key, found);
    if lacks(&[LABEL, NUMBER, HEAD, RELATION]) {
        return Err(about("row-error-column-missing", "户"));
    }
    if table.rows.is_empty() {
        return Err(about("row-error-empty", ""));
    }
    if lacks(&[BORN, DERIVED, ADULT, YEARS]) {
        return Err(about("row-error-no-age", ""));
    }
    notes.extend(lacks(&[LABEL, NUMBER, HEAD]).then(|| about("row-note-by-relation", "")));
    Ok(())
}

/// Checks a single grand total: its households, and a bare figure below the names.
fn wrong_total(table: &Table, households: usize) -> Option<RowError> {
    let mut grand = table.totals.iter().filter(|total| !total.partial);
    let total = grand.next().filter(|_| grand.next().is_none())?;
    let bare = table::whole(table.text(&total.row, NAME)).ok();
    [(total.count("户"), households, "户"), (bare, table.rows.len(), "")].into_iter().find_map(
        |(stated, found, unit)| {
            let stated = stated.filter(|stated| usize::try_from(*stated) != Ok(found))?;
            Some(RowError::new(total.row.number, 0, "row-error-count", &format!("{stated}{unit}")).see(found))
        },
    )
}

/// The known spellings of each plain form within a scope.
struct Spellings<S>(BTreeMap<(S, String), Vec<String>>);

impl<S: Ord> Spellings<S> {
    fn add(&mut self, scope: S, text: &str) {
        self.0.entry((scope, plain(text))).or_default().push(text.to_owned());
    }

    /// `text` if it is known, else a known text that looks the same.
    fn find(&self, scope: S, text: &str) -> Option<String> {
        let known = self.0.get(&(scope, plain(text)))?;
        known.iter().find(|one| *one == text).or(known.first()).cloned()
    }
}

/// Gives each row the label of its household. Labels and names take the spelling of the roll, with a note where that differs.
fn spelled_as_on_roll(
    people: Vec<(usize, Row)>,
    groups: &Groups,
    roll: &Roll<'_>,
    notes: &mut Vec<RowError>,
) -> Vec<Row> {
    let (mut labels, mut names) = (Spellings(BTreeMap::new()), Spellings(BTreeMap::new()));
    let homes: BTreeMap<_, _> =
        roll.households.iter().filter(|one| one.until.is_none()).map(|one| (one.id, one)).collect();
    homes.values().for_each(|home| labels.add(home.place, &home.label));
    let mut listed: BTreeMap<_, Vec<&str>> = BTreeMap::new();
    for one in roll.people {
        if let Some(home) = one.membership.household.and_then(|id| homes.get(&id)) {
            names.add((home.place, home.label.as_str()), &one.resident.name);
            listed.entry((home.place, plain(&one.resident.name))).or_default().push(&home.label);
        }
    }
    let mut own = groups.labels(&listed);
    for (label, group) in own.iter_mut().zip(&groups.all) {
        if let Some(known) = labels.find(group.place, label).filter(|known| known != label) {
            notes.push(RowError::new(group.row, 0, "row-note-same-household", label));
            *label = known;
        }
    }
    let spelled = |(group, row): (usize, Row)| {
        let label = own.get(group).map_or("", String::as_str);
        let known = names.find((row.place, label), &row.name);
        if known.as_ref().is_some_and(|known| *known != row.name) {
            notes.push(RowError::new(row.row, 0, "row-note-same-person", &row.name));
        }
        let name = known.unwrap_or_else(|| {
            let new = unpadded(&row.name);
            names.add((row.place, label), &new);
            new
        });
        Row { label: label.to_owned(), name, ..row }
    };
    people.into_iter().map(spelled).collect()
}

/// The one hamlet with that code or name. The exact name counts first, then the name as people see it, then the number of a group.
fn find_hamlet(typed: &str, roll: &Roll<'_>, today: Day) -> Option<PlaceId> {
    let number =
        |name: &str| table::whole(name.trim_start_matches('第').trim_end_matches(['村', '民', '小', '组'])).ok();
    let (code, seen) = (PlaceCode::parse(typed), plain(typed));
    let own = seen.strip_prefix(&roll.village.name).filter(|rest| !rest.is_empty()).unwrap_or(&seen);
    let tests: [&dyn Fn(&Place) -> bool; 3] = [
        &|place| place.name == typed || Some(place.code) == code,
        &|place| [seen.as_str(), own].contains(&plain(&place.name).as_str()),
        &|place| number(own).is_some_and(|own| number(&plain(&place.name)) == Some(own)),
    ];
    let places = || roll.hamlets.iter().chain([roll.village]).filter(|place| place.holds_on(today));
    let test = tests.into_iter().find(|test| places().any(test))?;
    let mut found = places().filter(|place| test(place));
    found.next().filter(|_| found.next().is_none()).map(|place| place.id)
}

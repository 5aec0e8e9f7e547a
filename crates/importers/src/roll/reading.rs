//! Parses the rows of a household register table and reports each validation error with its row and column.

use super::age::{self, AgeInfo};
use super::columns::{
    AGE_COLUMN, BIRTH_COLUMN, HAMLET_COLUMN, HOUSEHOLD_HEAD_COLUMN, HOUSEHOLD_LABEL_COLUMN, HOUSEHOLD_NUMBER_COLUMN,
    IS_ADULT_COLUMN, NAME_COLUMN, REGISTERED_SINCE_COLUMN, RELATION_COLUMN, SCRUBBED_COLUMN,
};
use super::grouping::{ImportedHouseholds, is_head};
use super::planning::derive_adulthood_date;
use civic::id::PlaceId;
use civic::people::place::{Place, PlaceCode};
use civic::people::resident::{NAME_CHARS_MAX, check_min_age, coarsen_adulthood_date, placeholder_adulthood_date};
use civic::people::roll_import::CurrentResidentRegister;
use civic::people::table::{RowError, find_total_row_count_mismatch, parse_text_cell, unmarked};
use civic::people::table_values::is_masked_name;
use civic::spelling::fold_spelling;
use civic::text::strip_name_padding;
use civic::time::Day;
use std::collections::{BTreeMap, BTreeSet};
use table::{Table, plain};

/// One person in the imported table. Household label and name use the register's spelling if they are already
/// registered.
pub(super) struct PersonRow {
    pub row: usize,
    pub place: PlaceId,
    pub label: String,
    pub name: String,
    pub is_head: bool,
    pub age: AgeInfo,
    /// A child is counted, and never put on the roll.
    pub is_old_enough: bool,
    pub since: Option<Day>,
}

/// One person in an export of the household register.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ResidentRegisterExportRow {
    /// The hamlet's name, or its code if the name is ambiguous.
    pub hamlet: String,
    /// The household's label.
    pub household: String,
    pub name: String,
    /// The day of coming of age, or `None` for a person who has long been an adult.
    pub adult_from: Option<Day>,
}

/// Exports the household register so that importing it again changes nothing. Sorted by hamlet, household and name,
/// which keeps each household together.
pub fn export_resident_register_rows(roll: &CurrentResidentRegister<'_>, today: Day) -> Vec<ResidentRegisterExportRow> {
    let places = || roll.hamlets.iter().chain([roll.village]);
    let hamlet = |id: PlaceId| {
        let place = places().find(|place| place.id == id);
        place.map(|place| {
            // Export the hamlet's code instead of its name if the importer could not find the hamlet by name.
            let known = find_hamlet(&place.name, roll, today) == Some(id);
            if known { place.name.clone() } else { place.code.to_string() }
        })
    };
    let households: BTreeMap<_, _> = roll.households.iter().map(|one| (one.id, one)).collect();
    let mut all: Vec<(String, ResidentRegisterExportRow)> = roll
        .people
        .iter()
        .filter_map(|listed| {
            let household = households.get(&listed.membership.household?)?;
            let code = places().find(|place| place.id == household.place)?.code.to_string();
            let adult_from = coarsen_adulthood_date(listed.resident.adult_from, today);
            let line = ResidentRegisterExportRow {
                hamlet: hamlet(household.place)?,
                household: household.label.clone(),
                name: listed.resident.name.clone(),
                adult_from: Some(adult_from).filter(|day| Some(*day) != placeholder_adulthood_date()),
            };
            Some((code, line))
        })
        .collect();
    all.sort_by(|(a, x), (b, y)| (a, &x.household, &x.name).cmp(&(b, &y.household, &y.name)));
    all.into_iter().map(|(_, line)| line).collect()
}

/// Parses the people in a table whose identity numbers are already removed, and appends warnings to `notes`. On
/// failure, returns all errors in row order.
pub(super) fn parse_person_rows(
    table: &Table,
    roll: &CurrentResidentRegister<'_>,
    today: Day,
    notes: &mut Vec<RowError>,
) -> Result<Vec<PersonRow>, Vec<RowError>> {
    check_header(table, notes).map_err(|fault| vec![fault])?;
    let (mut errors, mut people, mut groups) = (Vec::new(), Vec::new(), ImportedHouseholds::new(roll));
    let (mut hamlets, mut names) = (BTreeMap::new(), BTreeMap::new());
    let known_names: BTreeSet<&str> = roll.people.iter().map(|listed| listed.resident.name.as_str()).collect();
    // True after a row with an unknown hamlet, so that the following rows, which inherit that hamlet, do not repeat
    // the error.
    let mut lost = false;
    for row in &table.rows {
        let Some(cell) = table.cell(row, NAME_COLUMN) else { continue };
        // A row that is left out can still begin the household of the rows below it.
        if let Some(name) = cell.text.strip_prefix(table::IGNORED_MARK) {
            let hamlet = table.text(row, HAMLET_COLUMN);
            let place = *hamlets.entry(hamlet).or_insert_with(|| find_hamlet(unmarked(hamlet), roll, today));
            groups.add_row(table, row, name, place, roll.village.id).ok();
            notes.push(RowError::new(row.number, 0, "row-note-left-out", name));
            continue;
        }
        let filled = |column| table.cell(row, column).filter(|cell| !cell.text.is_empty());
        let name = match parse_text_cell(cell, NAME_CHARS_MAX) {
            Ok(name) if name.is_empty() => Err(RowError::at_cell(cell, "row-error-name-missing")),
            Ok(name) if is_masked_name(&name) && !known_names.contains(name.as_str()) => {
                Err(RowError::at_cell(cell, "row-error-name-masked"))
            }
            other => other,
        };
        let name = name.map_err(|fault| errors.push(fault)).unwrap_or_default();
        let age = age::parse_row_age(table, row, today, notes).map_err(|fault| errors.push(fault)).ok();
        let since = filled(REGISTERED_SINCE_COLUMN).and_then(|cell| {
            let day = age::parse_day(cell.text).filter(|day| *day <= today);
            errors.extend(day.is_none().then(|| RowError::at_cell(cell, "row-error-since")));
            day
        });
        let hamlet = filled(HAMLET_COLUMN).and_then(|cell| {
            let place = *hamlets.entry(cell.text).or_insert_with(|| find_hamlet(unmarked(cell.text), roll, today));
            lost = place.is_none();
            errors.extend(lost.then(|| RowError::at_cell(cell, "row-error-hamlet-unknown")));
            place
        });
        if lost {
            continue;
        }
        let group = groups
            .add_row(table, row, &strip_name_padding(&name), hamlet, roll.village.id)
            .map_err(|fault| errors.push(fault));
        let (Ok(group), Some(age), false) = (group, age, name.is_empty()) else { continue };
        if let Some(first) = age::find_duplicate_id_row(table, row) {
            if names.get(&first) == Some(&plain(&name)) {
                errors.push(RowError::at_cell(cell, "row-error-person-twice").with_other_row(first));
                continue;
            }
            notes.push(RowError::at_cell(cell, "row-note-number-twice").with_other_row(first));
        }
        names.insert(row.number, plain(&name));
        let place = groups.all.get(group).map_or(roll.village.id, |group| group.place);
        if hamlet.is_none() && place == roll.village.id && table.has(HAMLET_COLUMN) && !roll.hamlets.is_empty() {
            notes.push(RowError::new(row.number, 0, "row-note-no-hamlet", ""));
        }

        let is_old_enough = derive_adulthood_date(age, today).is_some_and(|day| check_min_age(day, today).is_ok());
        let is_head = is_head(table, row);
        let person =
            PersonRow { row: row.number, place, label: String::new(), name, is_head, age, is_old_enough, since };
        people.push((group, person));
    }
    notes.append(&mut groups.notes);
    let rows = apply_registered_spellings(people, &groups, roll, notes);
    let (mut seen, column) = (BTreeMap::new(), table.header.index(NAME_COLUMN).map_or(0, |at| at + 1));
    for row in &rows {
        if let Some(first) = seen.insert((row.place, &row.label, &row.name), row.row) {
            errors.push(RowError::new(row.row, column, "row-error-person-twice", &row.name).with_other_row(first));
        }
    }
    if errors.is_empty() {
        errors.extend(
            find_total_row_count_mismatch(table, "人").or_else(|| find_total_mismatch(table, groups.all.len())),
        );
    }
    let skipped = table.totals.iter().map(|total| &total.row).chain(&table.notes);
    notes.extend(skipped.map(|row| RowError::new(row.number, 0, "row-note-skipped", &row.text())));
    errors.sort_by_key(|error| (error.row, error.column));
    if errors.is_empty() { Ok(rows) } else { Err(errors) }
}

fn check_header(table: &Table, notes: &mut Vec<RowError>) -> Result<(), RowError> {
    let lacks = |columns: &[usize]| !columns.iter().any(|column| table.has(*column));
    let about = |key, found| RowError::new(table.header.row.number, 0, key, found);
    if lacks(&[HOUSEHOLD_LABEL_COLUMN, HOUSEHOLD_NUMBER_COLUMN, HOUSEHOLD_HEAD_COLUMN, RELATION_COLUMN]) {
        return Err(about("row-error-column-missing", "户"));
    }
    if table.rows.is_empty() {
        return Err(about("row-error-empty", ""));
    }
    if lacks(&[BIRTH_COLUMN, SCRUBBED_COLUMN, IS_ADULT_COLUMN, AGE_COLUMN]) {
        return Err(about("row-error-no-age", ""));
    }
    notes.extend(
        lacks(&[HOUSEHOLD_LABEL_COLUMN, HOUSEHOLD_NUMBER_COLUMN, HOUSEHOLD_HEAD_COLUMN])
            .then(|| about("row-note-by-relation", "")),
    );
    Ok(())
}

/// Checks the table's grand total row, if there is exactly one, against the data rows. Compares its number of
/// households, and a bare number in its name column.
fn find_total_mismatch(table: &Table, households: usize) -> Option<RowError> {
    let mut grand = table.totals.iter().filter(|total| !total.partial);
    let total = grand.next().filter(|_| grand.next().is_none())?;
    let bare = table::whole(table.text(&total.row, NAME_COLUMN)).ok();
    [(total.count("户"), households, "户"), (bare, table.rows.len(), "")].into_iter().find_map(
        |(stated, found, unit)| {
            let stated = stated.filter(|stated| usize::try_from(*stated) != Ok(found))?;
            Some(
                RowError::new(total.row.number, 0, "row-error-count", &format!("{stated}{unit}")).with_other_row(found),
            )
        },
    )
}

/// Maps a scope and a normalised text to the known spellings of that text.
struct SpellingIndex<S>(BTreeMap<(S, String), Vec<String>>);

impl<S: Ord> SpellingIndex<S> {
    fn add_spelling(&mut self, scope: S, text: &str) {
        self.0.entry((scope, plain(text))).or_default().push(text.to_owned());
    }

    /// Returns `text` if it is known, or else a known text with the same normalised form.
    fn find_known_spelling(&self, scope: S, text: &str) -> Option<String> {
        let known = self.0.get(&(scope, plain(text)))?;
        known.iter().find(|one| *one == text).or(known.first()).cloned()
    }
}

/// Gives each row its household's label. Labels and names take the register's existing spelling, with a warning where
/// that differs.
fn apply_registered_spellings(
    people: Vec<(usize, PersonRow)>,
    groups: &ImportedHouseholds,
    roll: &CurrentResidentRegister<'_>,
    notes: &mut Vec<RowError>,
) -> Vec<PersonRow> {
    let (mut labels, mut names) = (SpellingIndex(BTreeMap::new()), SpellingIndex(BTreeMap::new()));
    let homes: BTreeMap<_, _> =
        roll.households.iter().filter(|one| one.until.is_none()).map(|one| (one.id, one)).collect();
    homes.values().for_each(|home| labels.add_spelling(home.place, &home.label));
    let mut listed: BTreeMap<_, Vec<&str>> = BTreeMap::new();
    for one in roll.people {
        if let Some(home) = one.membership.household.and_then(|id| homes.get(&id)) {
            names.add_spelling((home.place, home.label.as_str()), &one.resident.name);
            listed.entry((home.place, plain(&one.resident.name))).or_default().push(&home.label);
        }
    }
    let mut own = groups.assign_unique_labels(&listed);
    for (label, group) in own.iter_mut().zip(&groups.all) {
        if let Some(known) = labels.find_known_spelling(group.place, label).filter(|known| known != label) {
            notes.push(RowError::new(group.row, 0, "row-note-same-household", label));
            *label = known;
        }
    }
    let spelled = |(group, row): (usize, PersonRow)| {
        let label = own.get(group).map_or("", String::as_str);
        let known = names.find_known_spelling((row.place, label), &row.name);
        if known.as_ref().is_some_and(|known| *known != row.name) {
            notes.push(RowError::new(row.row, 0, "row-note-same-person", &row.name));
        }
        let name = known.unwrap_or_else(|| {
            let new = strip_name_padding(&row.name);
            names.add_spelling((row.place, label), &new);
            new
        });
        PersonRow { label: label.to_owned(), name, ..row }
    };
    people.into_iter().map(spelled).collect()
}

/// Finds the only hamlet with this code or name. Tries the exact name, then the normalised name, then other spellings, then the group number,
/// then an address that names it.
pub(super) fn find_hamlet(typed: &str, roll: &CurrentResidentRegister<'_>, today: Day) -> Option<PlaceId> {
    let number =
        |name: &str| table::whole(name.trim_start_matches('第').trim_end_matches(['村', '民', '小', '组'])).ok();
    let (code, seen) = (PlaceCode::parse(typed), plain(typed));
    let own = seen.strip_prefix(&roll.village.name).filter(|rest| !rest.is_empty()).unwrap_or(&seen);
    let folded = [seen.as_str(), own].map(fold_spelling);
    // 柳塆12号 and 柳塆组 are in 柳塆, but 柳塆2组 may be a place of its own.
    let address = fold_spelling(seen.rsplit(&roll.village.name).next().unwrap_or(own));
    let names_in_address = |name: &str| {
        let rest = address.strip_prefix(&fold_spelling(&plain(name))).unwrap_or("?");
        ["", "组", "小组"].contains(&rest) || (rest.ends_with('号') && rest.starts_with(|c: char| c.is_ascii_digit()))
    };
    let tests: [&dyn Fn(&Place) -> bool; 5] = [
        &|place| place.name == typed || Some(place.code) == code,
        &|place| [seen.as_str(), own].contains(&plain(&place.name).as_str()),
        &|place| folded.contains(&fold_spelling(&plain(&place.name))),
        &|place| number(own).is_some_and(|own| number(&plain(&place.name)) == Some(own)),
        &|place| names_in_address(&place.name),
    ];
    let places = || roll.hamlets.iter().chain([roll.village]).filter(|place| place.is_valid_on(today));
    let test = tests.into_iter().find(|test| places().any(test))?;
    let mut found = places().filter(|place| test(place));
    found.next().filter(|_| found.next().is_none()).map(|place| place.id)
}

//! Groups the rows of an imported register into households, and gives each household a label.

use super::columns::{
    HOUSEHOLD_HEAD_COLUMN, HOUSEHOLD_LABEL_COLUMN, HOUSEHOLD_NUMBER_COLUMN, NAME_COLUMN, RELATION_COLUMN,
};
use civic::id::PlaceId;
use civic::people::household::LABEL_CHARS_MAX;
use civic::people::roll_import::CurrentResidentRegister;
use civic::people::table::{RowError, parse_text_cell};
use civic::text::strip_name_padding;
use std::collections::{BTreeMap, BTreeSet};
use table::{IGNORED_MARK, Row, Table, plain};

/// A household's label, number and head's name. Each may be empty.
type HouseholdIdentifiers = [String; 3];

/// Makes a placeholder household number from the household's first row number, for when the real one is missing or
/// confidential. Never used alone as a label.
pub(super) fn placeholder_household_number(row: usize) -> String {
    format!("{PLACEHOLDER_NUMBER_PREFIX}{row}")
}

const PLACEHOLDER_NUMBER_PREFIX: char = '※';

pub(super) fn is_word_for_head(cell: &str) -> bool {
    ["户主", "本人", "户主本人", "本人或户主", "是", "√", "✓", "✔", "head", "self"].contains(&plain(cell).as_str())
}

fn is_head_row(table: &Table, row: &Row) -> bool {
    is_word_for_head(table.text(row, RELATION_COLUMN))
}

pub(super) fn read_name<'t>(table: &Table, row: &'t Row) -> &'t str {
    table.text(row, NAME_COLUMN).trim_start_matches(IGNORED_MARK)
}

/// Without a column of relations, a head is whoever bears the head's name.
pub(super) fn is_head(table: &Table, row: &Row) -> bool {
    if table.has(RELATION_COLUMN) {
        return is_head_row(table, row);
    }

    let head = plain(table.text(row, HOUSEHOLD_HEAD_COLUMN));
    !head.is_empty() && plain(read_name(table, row)) == head
}

/// One household of the table.
pub(super) struct ImportedHousehold {
    pub place: PlaceId,
    /// The household's first row.
    pub row: usize,
    marks: HouseholdIdentifiers,
    /// Whether a row for the head of the household was seen.
    headed: bool,
    names: Vec<String>,
}

impl ImportedHousehold {
    /// Returns the household's label, and the household number or head's name that distinguishes it from others with
    /// the same label.
    pub fn label_and_qualifier(&self) -> (&str, &str) {
        let [label, number, head] = &self.marks;
        let shown = |mark: &&String| !mark.is_empty() && !mark.starts_with(PLACEHOLDER_NUMBER_PREFIX);
        let title = [label, head, number].into_iter().find(shown).or(self.names.first()).map_or("", String::as_str);
        let more = [number, head, label].into_iter().find(|mark| !mark.is_empty() && *mark != title);
        (title, more.map_or("", |mark| mark.trim_start_matches(PLACEHOLDER_NUMBER_PREFIX)))
    }
}

/// The households of a table, in the order of their first rows.
#[derive(Default)]
pub(super) struct ImportedHouseholds {
    pub all: Vec<ImportedHousehold>,
    pub notes: Vec<RowError>,
    by_marks: BTreeMap<(PlaceId, HouseholdIdentifiers), usize>,
    last: Option<usize>,
    /// Labels that the register has in two spellings. They stay separate households, so that an exported register
    /// re-imports unchanged.
    twins: BTreeSet<String>,
}

impl ImportedHouseholds {
    pub fn new(roll: &CurrentResidentRegister<'_>) -> Self {
        let alike = table::group(roll.households, |one| (one.place, plain(&one.label)));
        let twins = alike.into_iter().filter(|same| same.len() > 1).flatten().map(|one| one.label.clone()).collect();
        Self { twins, ..Self::default() }
    }

    fn normalise_identifiers(&self, marks: &HouseholdIdentifiers) -> HouseholdIdentifiers {
        marks.each_ref().map(|mark| if self.twins.contains(mark) { format!("= {mark}") } else { plain(mark) })
    }

    /// Adds a row to its household and returns the household's index. A row with empty cells continues the previous
    /// household.
    pub fn add_row(
        &mut self,
        table: &Table,
        row: &Row,
        name: &str,
        hamlet: Option<PlaceId>,
        village: PlaceId,
    ) -> Result<usize, RowError> {
        let mark =
            |column| table.cell(row, column).map_or(Ok(String::new()), |cell| parse_text_cell(cell, LABEL_CHARS_MAX));
        let mut marks = [
            mark(HOUSEHOLD_LABEL_COLUMN)?,
            mark(HOUSEHOLD_NUMBER_COLUMN)?,
            strip_name_padding(&mark(HOUSEHOLD_HEAD_COLUMN)?),
        ];
        if let Some(cell) = table
            .cell(row, HOUSEHOLD_NUMBER_COLUMN)
            .filter(|cell| cell.text.contains('+') && table::digits(cell.text) == Err(table::NumberError::LostDigits))
        {
            return Err(RowError::at_cell(cell, "row-error-lost-digits"));
        }
        let column = [HOUSEHOLD_LABEL_COLUMN, HOUSEHOLD_NUMBER_COLUMN, HOUSEHOLD_HEAD_COLUMN, RELATION_COLUMN]
            .into_iter()
            .find_map(|at| table.cell(row, at))
            .map_or(0, |cell| cell.column);
        let is_head = is_head_row(table, row);
        let own = self.normalise_identifiers(&marks);
        let agrees = |group: &ImportedHousehold| {
            own.iter().zip(self.normalise_identifiers(&group.marks)).all(|(own, its)| own.is_empty() || *own == its)
        };
        let continues = |group: &ImportedHousehold| hamlet.is_none_or(|place| place == group.place) && agrees(group);
        let blank = own.iter().all(String::is_empty);
        let above = self.last.filter(|at| {
            self.all.get(*at).is_some_and(|group| continues(group) && !(blank && is_head && group.headed))
        });
        if above.is_none() && blank {
            if !is_head {
                return Err(RowError::new(row.number, column, "row-error-household-missing", ""));
            }
            marks = [String::new(), placeholder_household_number(row.number), name.to_owned()];
        }
        let place = hamlet.unwrap_or(village);
        let key = match self.normalise_identifiers(&marks) {
            [_, number, _] if !number.is_empty() => (place, [String::new(), number, String::new()]),
            all => (place, all),
        };
        let at = above.unwrap_or_else(|| *self.by_marks.entry(key).or_insert(self.all.len()));
        let is_numbered_by_us = own.iter().any(|mark| mark.starts_with(PLACEHOLDER_NUMBER_PREFIX));
        let apart = above.is_none() && at < self.all.len() && !table.has(RELATION_COLUMN) && !is_numbered_by_us;
        if at == self.all.len() {
            self.all.push(ImportedHousehold {
                place,
                row: row.number,
                marks: marks.clone(),
                headed: false,
                names: Vec::new(),
            });
        }
        self.last = Some(at);
        let Some(group) = self.all.get_mut(at) else { return Ok(at) };
        let title = group.label_and_qualifier().0.to_owned();
        let first = group.row;
        let about = |key| RowError::new(row.number, column, key, &title).with_other_row(first);
        // Detect two families merged into one household: they would share a single vote.
        let mut two = is_head && std::mem::replace(&mut group.headed, true);
        for (its, own) in group.marks.iter_mut().zip(marks).filter(|(_, own)| !own.is_empty()) {
            if its.is_empty() {
                *its = own;
            } else if *its != own {
                two |= plain(its) != plain(&own);
                self.notes.push(RowError::new(row.number, 0, "row-note-same-household", &own));
            }
        }
        self.notes.extend(apart.then(|| about("row-note-household-apart")));
        group.names.push(name.to_owned());
        if two { Err(about("row-error-household-twice")) } else { Ok(at) }
    }

    /// Assigns each household a label that is unique in its place.
    ///
    /// `listed` maps a place and a person's normalised name to that person's current household labels. A household
    /// keeps its current label if one of its cells contains that label. If the heads of two households share a name,
    /// the second household gets its number appended in brackets.
    pub fn assign_unique_labels(&self, listed: &BTreeMap<(PlaceId, String), Vec<&str>>) -> Vec<String> {
        let mut claims = Vec::new();
        for (at, group) in self.all.iter().enumerate().filter(|(_, group)| !group.label_and_qualifier().1.is_empty()) {
            let (marks, longer) =
                (self.normalise_identifiers(&group.marks), format!("{}(", plain(group.label_and_qualifier().0)));
            let known = group
                .names
                .iter()
                .filter_map(|name| listed.get(&(group.place, plain(name))))
                .flat_map(|all| all.iter().take(50));
            let allowed = known.filter(|label| {
                marks.contains(&plain(label))
                    || group.names.iter().any(|name| name == **label)
                    || plain(label).starts_with(&longer)
            });
            let counted = table::group(allowed.copied(), |label| *label);
            claims.extend(counted.iter().filter_map(|same| Some((std::cmp::Reverse(same.len()), at, *same.first()?))));
        }
        claims.sort_unstable();
        // A household identified by only one of label, number and head's name has no alternative label.
        let single = self.all.iter().filter(|group| group.label_and_qualifier().1.is_empty());
        let mut taken: BTreeSet<(PlaceId, String)> =
            single.map(|group| (group.place, plain(group.label_and_qualifier().0))).collect();
        let mut kept = BTreeMap::new();
        for (_, at, label) in claims {
            if !kept.contains_key(&at)
                && self.all.get(at).is_some_and(|group| taken.insert((group.place, plain(label))))
            {
                kept.insert(at, label);
            }
        }
        let label = |(at, group): (usize, &ImportedHousehold)| match (kept.get(&at), group.label_and_qualifier()) {
            (Some(label), _) => (*label).to_owned(),
            (None, (title, "")) => title.to_owned(),
            (None, (title, more)) => {
                let short: String = title.chars().take(LABEL_CHARS_MAX - 10).collect();
                let numbered = (group.row..usize::MAX).map(|n| format!("{short}（{n}）"));
                let mut choices = [title.to_owned(), format!("{title}（{more}）")].into_iter().chain(numbered);
                choices
                    .find(|label| label.chars().count() <= LABEL_CHARS_MAX && taken.insert((group.place, plain(label))))
                    .unwrap_or_default()
            }
        };
        self.all.iter().enumerate().map(label).collect()
    }
}

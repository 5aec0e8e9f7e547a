//! Marks where each household of a roll begins, and writes the marks into the table, so that its text reads the same
//! without them.

use super::columns::{
    FLAT_COLUMN, HAMLET_COLUMN, HOUSEHOLD_HEAD_COLUMN, KEY_COLUMNS, NAME_COLUMN, RELATION_COLUMN, name_column,
};
use super::grouping::{ImportedHouseholds, is_head, is_word_for_head, placeholder_household_number, read_name};
use super::reading::find_hamlet;
use civic::people::roll_import::CurrentResidentRegister;
use civic::people::table::{RowError, add_missing_column, mask_long_numbers, rewrite_column, set_cell, unmarked};
use civic::people::table_marks::{RowMark, RowReading, read_lone_text};
use civic::people::table_privacy::is_private;
use civic::people::table_review::TableReview;
use civic::time::Day;
use std::collections::{BTreeMap, BTreeSet};
use table::{Row, Table, plain};

/// A larger household is more likely several, which would share one vote.
const USUAL_SIZE_MAX: usize = 15;

/// What last named a hamlet, or may have.
#[derive(Clone, Copy, Default)]
enum Above<'t> {
    #[default]
    Nothing,
    Hamlet(&'t str),
    UnknownSubheading {
        row: usize,
    },
}

/// The rows of one household.
#[derive(Default)]
struct Household<'t> {
    rows: Vec<&'t Row>,
    /// Its label, number and head's name, as far as the table gives them.
    key: [&'t str; 3],
    hamlet: &'t str,
    above: Above<'t>,
    head: Option<&'t Row>,
    follows_subheading: bool,
    /// Whether its cells alone would not make these rows one household.
    is_marked: bool,
}

fn read_key<'t>(table: &Table, row: &'t Row) -> [&'t str; 3] {
    KEY_COLUMNS.map(|wanted| table.text(row, wanted))
}

fn is_spouse(table: &Table, row: &Row) -> bool {
    ["妻", "妻子", "夫", "丈夫", "配偶", "spouse"].contains(&plain(table.text(row, RELATION_COLUMN)).as_str())
}

/// Whether no cell of the row contradicts the head's.
fn fits_head(table: &Table, row: &Row, head: &Row) -> bool {
    let agrees = |wanted| ["", &plain(table.text(head, wanted))].contains(&plain(table.text(row, wanted)).as_str());
    KEY_COLUMNS.into_iter().chain([HAMLET_COLUMN]).all(agrees)
}

impl<'t> Household<'t> {
    fn first_row(&self) -> usize {
        self.rows.first().map_or(0, |row| row.number)
    }

    fn add(&mut self, table: &Table, row: &'t Row) {
        self.rows.push(row);
        if self.head.is_none() && is_head(table, row) {
            self.head = Some(row);
        }

        let own = read_key(table, row).into_iter().chain([table.text(row, HAMLET_COLUMN)]);
        for (known, own) in self.key.iter_mut().chain([&mut self.hamlet]).zip(own) {
            if known.is_empty() {
                *known = own;
            }
        }
    }

    /// Some offices list a wife before her husband, and leave her other cells empty.
    fn awaits_head(&self, table: &Table) -> bool {
        self.head.is_none() && self.key == [""; 3] && self.rows.first().is_some_and(|row| is_spouse(table, row))
    }

    fn is_continued_by(&self, table: &Table, row: &Row) -> bool {
        let is_head = is_head(table, row);
        let shares_hamlet =
            ["", self.hamlet].contains(&table.text(row, HAMLET_COLUMN)) || (is_head && self.hamlet.is_empty());
        let shares_key =
            read_key(table, row).iter().zip(self.key).all(|(own, its)| own.is_empty() || plain(own) == plain(its));

        shares_hamlet && (shares_key || (is_head && self.awaits_head(table))) && !(is_head && self.head.is_some())
    }

    /// Where its last rows belong to the next head, the index of the first of them.
    fn find_rows_of_next(&self, table: &Table, review: &mut TableReview, next: &Row) -> Option<usize> {
        let head = self.head?;
        let is_free = |row: &&Row| row.number > head.number && !review.marks.contains_key(&row.number);

        let is_kept_spouse = |row: &Row| is_spouse(table, row) && !review.skipped_rows.contains(&row.number);
        let (at, spouse) = self.rows.iter().enumerate().filter(|(_, row)| is_kept_spouse(row)).nth(1)?;
        let are_namesakes = !table.text(next, HOUSEHOLD_HEAD_COLUMN).is_empty() && fits_head(table, next, head);
        if are_namesakes || !self.rows.iter().skip(at).all(|row| is_free(row) && fits_head(table, row, next)) {
            return None;
        }

        let name = mask_long_numbers(read_name(table, spouse));
        let options = [("upper", "table-answer-household-above"), ("lower", "table-answer-household-below")];
        let about = RowError::new(spouse.number, 0, "table-ask-second-spouse", &name);
        (review.ask_plainly(("ask-row-", ""), about, &options).as_deref() != Some("upper")).then_some(at)
    }
}

/// Whether the further people of a row belong to its household, and do not stand in a block of their own.
fn has_household_in_each_row(table: &Table, review: &TableReview) -> bool {
    let is_further_head =
        |row: &Row| review.sources.contains_key(&row.number) && is_word_for_head(table.text(row, RELATION_COLUMN));
    let has_key = KEY_COLUMNS.iter().any(|wanted| table.has(*wanted));
    review.repeated_columns.contains(&NAME_COLUMN)
        && (has_key || !review.has_equal_blocks)
        && KEY_COLUMNS.iter().chain(&[FLAT_COLUMN]).all(|wanted| !review.repeated_columns.contains(wanted))
        && !table.rows.iter().any(is_further_head)
}

fn list_households<'t>(table: &'t Table, review: &mut TableReview, name_at: usize) -> Vec<Household<'t>> {
    let is_row_a_household = has_household_in_each_row(table, review);
    let mut households: Vec<Household<'_>> = Vec::new();
    let mut seen: BTreeMap<usize, (usize, Above<'_>)> = BTreeMap::new();
    let mut above = Above::Nothing;
    let mut follows_subheading = false;
    let mut last_source = 0;

    // A household is read along its row, and a block of a list down its column.
    let mut rows: Vec<&Row> = table.rows.iter().collect();
    if is_row_a_household {
        rows.sort_by_key(|row| review.sources.get(&row.number).copied().unwrap_or(row.number));
    }
    let is_keyless =
        review.repeated_columns.contains(&NAME_COLUMN) && !KEY_COLUMNS.iter().any(|wanted| table.has(*wanted));

    for row in rows {
        let source = review.sources.get(&row.number).copied();
        if source.unwrap_or(row.number) < std::mem::replace(&mut last_source, source.unwrap_or(row.number)) {
            (above, follows_subheading) = (Above::Nothing, true);
        }

        let hamlet = table.text(row, HAMLET_COLUMN);
        if !hamlet.is_empty() {
            above = Above::Hamlet(hamlet);
        } else if read_lone_text(row, name_at).is_some() && !review.skipped_rows.contains(&row.number) {
            above = Above::UnknownSubheading { row: row.number };
        }
        if row.get(name_at).is_empty() {
            follows_subheading |= !hamlet.is_empty();
            continue;
        }

        let mark = review.marks.get(&row.number).copied();
        let is_begun_by_mark = matches!(mark, Some(RowMark::BeginsHousehold | RowMark::OutsideHamlets));
        let beside = source.and_then(|source| seen.get(&source)).copied();
        if let Some(household) = beside.and_then(|(at, _)| households.get_mut(at)).filter(|_| is_row_a_household)
            && !is_begun_by_mark
        {
            household.add(table, row);
            household.is_marked = true;
            continue;
        }

        // Without a first person, a row of a household continues the one above.
        let continues = is_row_a_household && source.is_some() && !is_begun_by_mark;
        let is_keyless_row = is_keyless && !continues && (is_row_a_household || !table.has(RELATION_COLUMN));
        let is_below_subheading = std::mem::take(&mut follows_subheading);
        let is_cut = is_below_subheading || is_begun_by_mark || is_keyless_row;
        let is_joined = mark == Some(RowMark::Joins) || (continues && read_key(table, row) == [""; 3]);

        match households.last_mut() {
            Some(last) if is_joined || (!is_cut && last.is_continued_by(table, row)) => {
                let lacks_head = last.awaits_head(table) || (last.follows_subheading && last.key == [""; 3]);
                last.is_marked |= is_joined || (lacks_head && is_head(table, row));
                last.add(table, row);
            }
            last => {
                let last = last.filter(|_| !is_cut && is_head(table, row));
                let taken = last.and_then(|last| {
                    let first = last.find_rows_of_next(table, review, row)?;
                    Some(last.rows.split_off(first))
                });

                let mut new = Household {
                    above: if let (Above::Nothing, Some((_, beside))) = (above, beside) { beside } else { above },
                    follows_subheading: is_below_subheading,
                    is_marked: is_begun_by_mark || is_keyless_row || taken.is_some(),
                    ..Household::default()
                };
                taken.into_iter().flatten().chain([row]).for_each(|row| new.add(table, row));
                households.push(new);
            }
        }
        seen.insert(source.unwrap_or(row.number), (households.len() - 1, above));
    }
    households
}

/// Two heads of one name, with nothing else to tell them apart, may also be one household that stands twice.
fn ask_about_namesakes(households: &mut [Household<'_>], review: &mut TableReview) {
    let mut hamlet_above = "";
    let mut groups: BTreeMap<_, Vec<&mut Household<'_>>> = BTreeMap::new();
    for household in households {
        hamlet_above = if household.hamlet.is_empty() { hamlet_above } else { household.hamlet };
        let is_left_out = household.rows.iter().all(|row| review.skipped_rows.contains(&row.number));
        if let ["", "", head] = household.key
            && !head.is_empty()
            && !is_left_out
        {
            groups.entry((plain(hamlet_above), plain(head))).or_default().push(household);
        }
    }

    // A member who stands apart from all these heads could belong to any of them, so the reader refuses her row.
    let is_clear = |household: &&mut Household<'_>| household.head.is_some() || household.is_marked;
    for ((_, name), group) in groups.into_iter().filter(|(_, group)| group.len() > 1 && group.iter().all(is_clear)) {
        for (rank, household) in group.into_iter().enumerate() {
            let was_marked = std::mem::replace(&mut household.is_marked, true);
            let Some(head) = household.head.filter(|_| rank > 0 && !was_marked) else { continue };

            let about = RowError::new(head.number, 0, "table-ask-namesake", &mask_long_numbers(&name));
            let first = household.first_row().to_string();
            let options = [(first.as_str(), "table-answer-other-household"), ("skip", "table-answer-skip")];
            if review.ask_plainly(("ask-row-", &head.number.to_string()), about, &options).as_deref() == Some("skip") {
                review.skipped_rows.extend(household.rows.iter().map(|row| row.number));
            }
        }
    }
}

pub(super) struct HouseholdMarker<'a> {
    pub roll: &'a CurrentResidentRegister<'a>,
    pub today: Day,
    /// Such a column may hold the hamlets.
    pub has_unused_column: bool,
}

impl HouseholdMarker<'_> {
    fn list_hamlets(&self) -> impl Iterator<Item = &civic::people::place::Place> {
        self.roll.hamlets.iter().filter(|hamlet| hamlet.is_valid_on(self.today))
    }

    /// An empty cell continues the hamlet above. `is_lost` says that a new household would have no hamlet although a
    /// column is unread.
    fn choose_hamlet(&self, household: &Household<'_>, review: &mut TableReview, is_lost: bool) -> Option<String> {
        let village = Some(self.roll.village.code.to_string());
        if review.marks.get(&household.first_row()) == Some(&RowMark::OutsideHamlets) {
            return village;
        }
        if !household.hamlet.is_empty() {
            return Some(household.hamlet.to_owned());
        }

        let first = household.rows.iter().find(|row| !review.skipped_rows.contains(&row.number))?.number;
        let subject = match household.above {
            Above::Hamlet(hamlet) => {
                review.notes.push(RowError::new(first, 0, "row-note-hamlet-above", ""));
                return Some(hamlet.to_owned());
            }
            Above::UnknownSubheading { row } => row.to_string(),
            Above::Nothing if is_lost => String::new(),
            Above::Nothing => return None,
        };

        let places = || self.list_hamlets().chain([self.roll.village]);
        let options =
            || places().map(|place| (place.code.to_string(), "table-answer-named", place.name.clone())).collect();
        review.ask(("ask-row-", &subject), RowError::new(first, 0, "table-ask-which-hamlet", ""), options)
    }

    /// Writes each household's hamlet into all its rows, since the first may be left out. A marked household also gets
    /// the same key in all of them.
    pub fn write_households(&self, table: &mut Table, review: &mut TableReview, name_at: usize) {
        review.offered_marks.extend([RowMark::BeginsHousehold, RowMark::Joins, RowMark::OutsideHamlets]);
        read_words_for_head(table);
        let mut households = list_households(table, review, name_at);
        ask_about_namesakes(&mut households, review);

        let known: BTreeSet<String> = self.roll.people.iter().map(|listed| plain(&listed.resident.name)).collect();
        let has_subheadings = review.readings.values().any(|reading| reading.mark == RowMark::Subheading);
        let expects_hamlets = (!table.has(HAMLET_COLUMN) || has_subheadings)
            && self.has_unused_column
            && self.list_hamlets().next().is_some()
            && self.roll.households.iter().all(|home| home.place != self.roll.village.id);
        let mut key_counts: BTreeMap<_, usize> = BTreeMap::new();
        households.iter().for_each(|household| *key_counts.entry(household.key[1]).or_default() += 1);

        let mut cells: BTreeMap<usize, BTreeMap<usize, String>> = BTreeMap::new();
        let mut write = |wanted: usize, row: &Row, text: &str| {
            cells.entry(wanted).or_default().insert(row.number, text.to_owned());
        };
        for household in &households {
            let is_new = household.rows.iter().all(|row| !known.contains(&plain(read_name(table, row))));
            let hamlet = self.choose_hamlet(household, review, expects_hamlets && is_new);
            for row in &household.rows {
                hamlet.iter().for_each(|hamlet| write(HAMLET_COLUMN, row, hamlet));
            }
            if !household.is_marked {
                continue;
            }

            let [label, number, head] = household.key;
            let own_number =
                placeholder_household_number(household.head.map_or(household.first_row(), |row| row.number));
            let has_own_number = !number.is_empty()
                && (key_counts.get(number) == Some(&1) || !review.marks.contains_key(&household.first_row()));
            let number = if has_own_number { number } else { &own_number };
            let head = household.head.filter(|_| household.key == [""; 3]).map_or(head, |row| read_name(table, row));

            for row in &household.rows {
                for (wanted, text) in KEY_COLUMNS.into_iter().zip([label, number, head]) {
                    if !text.is_empty() {
                        write(wanted, row, text);
                    }
                }
                if table.has(RELATION_COLUMN) && is_head(table, row) && household.head != Some(row) {
                    write(RELATION_COLUMN, row, "");
                }
            }
        }

        for (wanted, texts) in cells {
            let at = add_missing_column(table, wanted, name_column(wanted));
            rewrite_column(table, at, &texts);
        }
        if let Some(at) = table.header.index(HAMLET_COLUMN) {
            table.rows.retain(|row| row.get(at).is_empty() || read_lone_text(row, name_at).is_none());
        }
    }

    /// Notes beside each row the household that the reader will give it, and asks about one of unusual size.
    pub fn note_readings(&self, table: &Table, review: &mut TableReview) {
        let mut households = ImportedHouseholds::new(self.roll);
        let mut hamlets = BTreeMap::new();
        let mut members: BTreeMap<usize, Vec<&Row>> = BTreeMap::new();
        for row in table.rows.iter().filter(|row| !read_name(table, row).is_empty()) {
            let hamlet = unmarked(table.text(row, HAMLET_COLUMN));
            let place = *hamlets.entry(hamlet).or_insert_with(|| find_hamlet(hamlet, self.roll, self.today));
            let found = households.add_row(table, row, read_name(table, row), place, self.roll.village.id);

            if review.skipped_rows.contains(&row.number) {
                review.readings.insert(row.number, RowMark::LeftOut.into());
            } else if let Ok(at) = found {
                members.entry(at).or_default().push(row);
            }
        }

        // Until every hamlet is known, households of several hamlets may look like one.
        let knows_hamlets = hamlets.iter().all(|(name, place)| name.is_empty() || place.is_some());
        for (household, rows) in members.iter().filter_map(|(at, rows)| Some((households.all.get(*at)?, rows))) {
            let hamlet = self.roll.hamlets.iter().find(|hamlet| hamlet.id == household.place);
            let title = mask_long_numbers(household.label_and_qualifier().0);
            let detail = format!("{} {title}", hamlet.map_or("", |hamlet| &hamlet.name)).trim().to_owned();

            for (rank, row) in rows.iter().enumerate() {
                // A phone shows few columns, and a row can hold several people.
                let name = Some(read_name(table, row)).filter(|name| !is_private(name)).unwrap_or_default();
                let mark = if rank == 0 { RowMark::BeginsHousehold } else { RowMark::Joins };
                review.readings.insert(row.number, RowReading { mark, detail: format!("{name} · {detail}") });
            }
            if rows.len() > USUAL_SIZE_MAX && knows_hamlets {
                let about = RowError::new(household.row, 0, "table-ask-large-household", &rows.len().to_string());
                review.ask_plainly(("ask-row-", ""), about, &[("keep", "table-answer-one-home")]);
            }
        }
    }
}

/// Under 户主, some offices write only the word 户主 in a head's row. It then stands for her name.
fn read_words_for_head(table: &mut Table) {
    let Some(at) = table.header.index(HOUSEHOLD_HEAD_COLUMN) else { return };
    let heads = table.rows.iter().filter(|row| is_word_for_head(row.get(at)));
    let names: BTreeMap<usize, String> = heads.map(|row| (row.number, read_name(table, row).to_owned())).collect();
    if names.is_empty() {
        return;
    }

    let relation_at = add_missing_column(table, RELATION_COLUMN, "关系");
    for row in &mut table.rows {
        let name = names.get(&row.number);
        set_cell(row, at, name.map_or("", String::as_str));
        if name.is_some() {
            set_cell(row, relation_at, "户主");
        }
    }
}

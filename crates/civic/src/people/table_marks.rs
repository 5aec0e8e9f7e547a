//! How each row of a table is read. The reader presets these marks, and a person can change them.

use super::table::{add_missing_column, set_cell};
use super::table_review::TableReview;
use crate::spelling::fold_spelling;
use crate::str_enum;
use std::collections::{BTreeMap, BTreeSet};
use table::{Row, Table, plain};

str_enum! {
    pub enum RowMark = "row-mark" {
        Headings = "headings",
        /// The table has no headings, and its records begin here.
        Headless = "headless",
        /// It names the place of the rows below.
        Subheading = "subheading",
        Record = "record",
        BeginsHousehold = "begins",
        /// It begins a household that stands directly under the village.
        OutsideHamlets = "outside",
        /// It belongs to the household or the record above.
        Joins = "joins",
        LeftOut = "left_out",
        /// A title, a signature or a footnote.
        Note = "note",
        Total = "total",
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RowReading {
    pub mark: RowMark,
    /// What the reader made of the row, such as its hamlet and household.
    pub detail: String,
}

impl From<RowMark> for RowReading {
    fn from(mark: RowMark) -> Self {
        Self { mark, detail: String::new() }
    }
}

/// The words of a cell without its numbering, such as 梅塘村 and 3人 in `二、梅塘村（3人）`.
pub fn list_words(cell: &str) -> impl Iterator<Item = &str> {
    let parts = cell.split(|c: char| c.is_whitespace() || "、.（）()：:".contains(c));
    parts.filter(|part| part.contains(char::is_alphabetic) && table::whole(part).is_err())
}

fn list_texts(row: &Row) -> impl Iterator<Item = &str> {
    row.filled().filter(|cell| list_words(cell).next().is_some())
}

/// The words of a row that may be a subheading: one without a name, or with only one text.
pub fn list_heading_words(row: &Row, name_at: usize) -> impl Iterator<Item = &str> {
    let first = list_texts(row).next();
    let is_alone = list_texts(row).all(|text| Some(text) == first);
    first.filter(|_| is_alone || row.get(name_at).is_empty()).into_iter().flat_map(list_words)
}

/// The first word of a row that has no name, and only one text. It may be merged across several columns.
pub fn read_lone_text(row: &Row, name_at: usize) -> Option<&str> {
    let first = list_texts(row).next()?;
    list_words(first).next().filter(|_| row.get(name_at).is_empty() && list_texts(row).all(|text| text == first))
}

/// Makes rows of data again out of notes. A lone text below a subtotal looks like a footnote, but can head the next rows.
pub fn restore_notes(table: &mut Table, is_restored: impl Fn(&Row) -> bool) {
    let restored = table.notes.extract_if(.., |row| is_restored(row));
    table.rows.extend(restored);
    table.rows.sort_by_key(|row| row.number);
}

/// The first subheading often stands above the headings. It ends as the others do, such as in 组.
fn find_like_title(table: &Table, places: &BTreeMap<usize, String>) -> Option<(usize, String)> {
    let at = table.header.above.len().checked_sub(1)?;
    let word = read_lone_text(table.header.above.get(at)?, usize::MAX)?;
    let ending = word.chars().next_back()?;
    places.values().any(|place| place.ends_with(ending)).then(|| (at, word.to_owned()))
}

/// A later subheading that equals the first one above the headings was taken for a repeated title.
fn restore_repeated_subheadings(table: &mut Table, titles: &[Row], places: &mut BTreeMap<usize, String>) {
    for title in titles {
        let Some(place) = places.get(&title.number).cloned() else { continue };
        for row in table.repeated_titles.extract_if(.., |row| row.cells == title.cells) {
            places.insert(row.number, place.clone());
            table.rows.push(row);
        }
    }

    table.repeated.retain(|number| !places.contains_key(number));
    table.rows.sort_by_key(|row| row.number);
}

/// The wanted column that subheadings stand for, and the places that it can name.
pub struct PlaceColumn<'a> {
    pub wanted: usize,
    pub heading: &'a str,
    pub names: Vec<&'a str>,
    /// The uploader's own name, which titles mention without meaning a place below it.
    pub own_name: &'a str,
}

impl PlaceColumn<'_> {
    /// Leaves only its place in each subheading. `places` presets them by row number, and the person's marks overrule
    /// it. A title that names a place is the first subheading, unless the first row has a place.
    pub fn write_subheadings(&self, table: &mut Table, review: &mut TableReview, mut places: BTreeMap<usize, String>) {
        review.offered_marks.insert(0, RowMark::Subheading);
        places.extend(self.restore_subheadings(table));
        let titles = table.header.above.clone();
        let marked =
            table.header.above.extract_if(.., |row| review.marks.get(&row.number) == Some(&RowMark::Subheading));
        table.rows.splice(..0, marked);
        places.retain(|number, _| review.marks.get(number).is_none_or(|mark| *mark == RowMark::Subheading));

        for row in table.rows.iter().filter(|row| review.marks.get(&row.number) == Some(&RowMark::Subheading)) {
            let texts = table.header.columns.iter().flatten().map(|at| row.get(*at));
            let text = [table.text(row, self.wanted)].into_iter().chain(texts).chain(read_lone_text(row, usize::MAX));
            let word = text.flat_map(list_words).next().filter(|word| !super::table_privacy::is_private(word));
            places.entry(row.number).or_insert_with(|| word.unwrap_or("?").to_owned());
        }

        let lacks_place = |row: &Row| table.text(row, self.wanted).is_empty() && !places.contains_key(&row.number);
        if table.rows.first().is_some_and(lacks_place)
            && let Some((at, place)) =
                self.find_in_titles(&table.header.above, review).or_else(|| find_like_title(table, &places))
        {
            let row = table.header.above.remove(at);
            places.insert(row.number, place);
            table.rows.insert(0, row);
        }
        restore_repeated_subheadings(table, &titles, &mut places);
        if places.is_empty() {
            return;
        }

        let at = add_missing_column(table, self.wanted, self.heading);
        let given = review.given_values.get(&self.wanted).map(String::as_str);
        let mut is_headed = false;
        for row in &mut table.rows {
            let Some(place) = places.remove(&row.number) else {
                // A value for the whole column fills only what no subheading does.
                if is_headed && Some(row.get(at)) == given {
                    set_cell(row, at, "");
                }
                continue;
            };

            is_headed = true;
            row.cells.clear();
            set_cell(row, at, &place);
            review.readings.insert(row.number, RowReading { mark: RowMark::Subheading, detail: place });
        }
    }

    /// Returns the place of each note that names one and has records below it.
    fn restore_subheadings(&self, table: &mut Table) -> BTreeMap<usize, String> {
        let last = table.rows.last().map_or(0, |row| row.number);
        let names: BTreeSet<String> = self.names.iter().map(|name| fold_spelling(&plain(name))).collect();
        let find_place = |row: &Row| {
            let is_place = |word: &&str| *word != self.own_name && names.contains(&fold_spelling(&plain(word)));
            let word = row.filled().flat_map(list_words).find(is_place).filter(|_| row.number < last)?;
            Some((row.number, word.to_owned()))
        };

        let places: BTreeMap<usize, String> = table.notes.iter().filter_map(find_place).collect();
        restore_notes(table, |row| places.contains_key(&row.number));
        places
    }

    fn find_in_titles(&self, titles: &[Row], review: &TableReview) -> Option<(usize, String)> {
        let mut titles = titles.iter().enumerate().filter(|(_, row)| !review.skipped_rows.contains(&row.number)).rev();
        titles.find_map(|(at, row)| {
            let title = plain(&row.text()).replace(self.own_name, " ");
            let place = self.names.iter().filter(|name| title.contains(&plain(name))).max_by_key(|name| name.len())?;
            Some((at, (*place).to_owned()))
        })
    }
}

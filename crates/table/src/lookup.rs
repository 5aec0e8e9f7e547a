//! Takes a column that a sheet lacks from another sheet, as where one lists the households and another their members.

use crate::{Column, Header, Kind, Row, Sheet, header_name, plain};
use std::collections::{BTreeMap, BTreeSet};

/// Each is compared with the whole sheet.
const COMPARED_SHEETS_MAX: usize = 3;
const COMPARED_COLUMNS_MAX: usize = 80;

/// Another sheet that has the missing column.
#[derive(Clone, Debug)]
pub struct Lookup {
    pub source_name: String,
    /// The sheet with the column added after its last one. `None` if no column ties the two sheets together.
    pub joined: Option<Sheet>,
}

struct HeadedSheet<'s> {
    sheet: &'s Sheet,
    header: Header,
    records: Vec<&'s Row>,
}

impl<'s> HeadedSheet<'s> {
    fn find(sheet: &'s Sheet, columns: &[Column<'_>]) -> Option<Self> {
        let header = Header::find(&sheet.rows, columns).ok()?;
        let is_record = |row: &&Row| row.number > header.row.number && header.kind(row) == Ok(Kind::Data);
        let records = sheet.rows.iter().filter(is_record).collect();
        Some(Self { sheet, header, records })
    }

    fn list_keys(&self, at: usize) -> impl Iterator<Item = String> {
        self.records.iter().map(move |row| plain(row.get(at))).filter(|key| !key.is_empty())
    }

    /// The value for each key that has only one. An empty value continues the one above.
    fn index_values(&self, key_at: usize, value_at: usize) -> BTreeMap<String, &'s str> {
        let mut values: BTreeMap<String, BTreeSet<&str>> = BTreeMap::new();
        let mut value = "";
        for row in &self.records {
            value = if row.get(value_at).is_empty() { value } else { row.get(value_at) };
            values.entry(plain(row.get(key_at))).or_default().insert(value);
        }

        // A long text, repeated down a column, would make a small file large.
        values.retain(|key, found| !key.is_empty() && found.len() == 1 && found.iter().all(|value| value.len() < 100));
        values.into_iter().filter_map(|(key, mut found)| Some((key, found.pop_first()?))).collect()
    }

    /// The column of `source` with the same meaning. Without a meaning it has the same heading, and our values repeat,
    /// because two sheets that count their rows from 1 share numbers by chance.
    fn find_twin(&self, at: usize, source: &Self, columns: &[Column<'_>]) -> Option<usize> {
        if let Some(wanted) = self.header.columns.iter().position(|found| *found == Some(at)) {
            return source
                .header
                .index(wanted)
                .filter(|_| columns.get(wanted).is_some_and(|column| !column.is_personal));
        }

        let heading = header_name(self.header.row.get(at));
        let repeats = BTreeSet::from_iter(self.list_keys(at)).len() < self.list_keys(at).count();
        source.header.row.cells.iter().position(|cell| repeats && !heading.is_empty() && header_name(cell) == heading)
    }

    fn join(&self, source: &Self, wanted: usize, columns: &[Column<'_>]) -> Option<Sheet> {
        let value_at = source.header.index(wanted)?;
        let try_key = |at: usize| {
            let values = source.index_values(self.find_twin(at, source, columns)?, value_at);
            let keys = BTreeSet::from_iter(self.list_keys(at));
            let found_count = keys.iter().filter(|key| values.contains_key(*key)).count();
            (found_count > 0 && found_count * 10 >= keys.len() * 9).then_some((at, values))
        };
        let (key_at, values) = (0..self.header.row.cells.len().min(COMPARED_COLUMNS_MAX)).find_map(try_key)?;

        let width = self.sheet.rows.iter().map(|row| row.cells.len()).max().filter(|n| *n < COMPARED_COLUMNS_MAX)?;
        let mut joined = Sheet { source: None, ..self.sheet.clone() };
        for row in joined.rows.iter_mut().filter(|row| row.number >= self.header.row.number) {
            let is_header = row.number == self.header.row.number || row.cells == self.header.row.cells;
            let heading = is_header.then(|| source.header.row.get(value_at));

            if let Some(text) = heading.or_else(|| values.get(&plain(row.get(key_at))).copied()) {
                row.cells.resize(width, String::new());
                row.cells.push(text.to_owned());
            }
        }
        Some(joined)
    }
}

impl Sheet {
    /// Looks in the book's other sheets for a [`Column::looked_up`] that this one lacks. A column that both sheets have
    /// ties them together, if it gives one value for nine in ten of this sheet's keys.
    pub fn look_up_column(&self, sheets: &[Self], columns: &[Column<'_>]) -> Option<Lookup> {
        let wanted = columns.iter().position(|column| column.is_looked_up).filter(|_| sheets.len() > 1)?;
        let optional: Vec<_> = columns.iter().map(|column| Column { needed: false, ..*column }).collect();
        let target = HeadedSheet::find(self, &optional).filter(|target| target.header.index(wanted).is_none())?;

        let headed = sheets.iter().filter_map(|sheet| HeadedSheet::find(sheet, &optional));
        let sources: Vec<_> =
            headed.filter(|source| source.header.index(wanted).is_some()).take(COMPARED_SHEETS_MAX).collect();

        let join = |source: &HeadedSheet<'_>| Lookup {
            source_name: source.sheet.name.clone(),
            joined: target.join(source, wanted, columns),
        };
        sources.iter().map(join).min_by_key(|lookup| lookup.joined.is_none())
    }
}

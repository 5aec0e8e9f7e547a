//! What a person said about her table, as form fields. A page of the grid has fields only for its own rows, and one
//! further field keeps all the others.

use crate::FormState;
use civic::people::table_marks::RowMark;
use civic::people::table_review::{COLUMN_QUESTION_PREFIX, STAYS_UNUSED};
use civic::token::StrEnum;
use std::collections::{BTreeMap, BTreeSet};
use table::{Column, Row};

const MARK_PREFIX: &str = "ask-";
pub(super) const KEPT_FIELD: &str = "marks_kept";
pub(super) const COLUMN_PREFIX: &str = "ask-column-";
pub(super) const ROW_PREFIX: &str = "ask-mark-";
pub(super) const VALUE_PREFIX: &str = "ask-all-";
pub(super) const NEW_MEANING_FIELD: &str = "ask-new-meaning";
/// It stays among the marks only while it has no meaning.
pub(super) const NEW_VALUE_FIELD: &str = "ask-new-value";
pub(super) const SKIPPED_FIELD: &str = "ask-skipped";
/// The meaning of a column that is not kept, but whose values decide whether a row counts.
pub(super) const STATE_MEANING: &str = "state";

/// The values by the names of their fields. Only a column's may be empty: it then has no meaning.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Marks(pub BTreeMap<String, String>);

pub(super) fn name_meaning<'c>(column: &Column<'c>) -> &'c str {
    column.names.first().copied().unwrap_or_default()
}

impl Marks {
    pub fn discard(form: &mut FormState) {
        form.remove_fields(|name| name.starts_with(MARK_PREFIX) || name == KEPT_FIELD);
    }

    /// Takes the marks out of a form. Also returns whether they differ from those that its page was drawn with.
    pub fn take(form: &mut FormState, columns: &[Column<'_>]) -> (Self, bool) {
        let packed = form.remove_field(KEPT_FIELD).concat();
        let kept = Self(form_urlencoded::parse(packed.as_bytes()).into_owned().collect());

        let mut marks = kept.clone();
        marks.0.extend(form.remove_fields(|name| name.starts_with(MARK_PREFIX)).into_iter().rev());
        let new_meaning = marks
            .0
            .remove(NEW_MEANING_FIELD)
            .filter(|meaning| columns.iter().any(|column| name_meaning(column) == meaning));
        if let Some(meaning) = new_meaning.filter(|_| !marks.value(NEW_VALUE_FIELD).is_empty()) {
            let value = marks.0.remove(NEW_VALUE_FIELD).unwrap_or_default();
            marks.0.insert(format!("{VALUE_PREFIX}{meaning}"), value);
        }
        marks.adopt_answered_meanings();
        marks.0.retain(|name, value| !value.trim().is_empty() || name.starts_with(COLUMN_PREFIX));

        // A header that is added or taken away gives the rows other numbers.
        let is_headless = |value: &String| value == RowMark::Headless.as_str();
        let is_new_start = |name: &String, value: &String| is_headless(value) && kept.0.get(name) != Some(value);
        if marks.0.iter().any(|(name, value)| is_new_start(name, value))
            || marks.find_row(RowMark::Headless) != kept.find_row(RowMark::Headless)
        {
            marks.0.retain(|name, value| {
                let is_stale = name.starts_with(ROW_PREFIX) || name == SKIPPED_FIELD;
                !is_stale || is_new_start(name, value)
            });
        }

        // The meanings were guessed from other headings, and the row that was marked before is no longer the header.
        if let Some(row) = marks.list_header_rows().find(|row| !kept.list_header_rows().any(|old| old == *row)) {
            marks.0.retain(|name, value| {
                let is_stale = name.starts_with(COLUMN_PREFIX) && kept.0.get(name) == Some(value);
                let is_old_header = name.starts_with(ROW_PREFIX) && value == RowMark::Headings.as_str();
                !is_stale && !is_old_header
            });
            marks.0.insert(format!("{ROW_PREFIX}{row}"), RowMark::Headings.as_str().to_owned());
        }

        let has_changed = marks != kept;
        (marks, has_changed)
    }

    /// Such an answer becomes the column's mark and goes, so that she can change the mark like any other.
    fn adopt_answered_meanings(&mut self) {
        let is_meaning =
            |name: &String, value: &mut String| name.starts_with(COLUMN_QUESTION_PREFIX) && value != STAYS_UNUSED;
        let answers: Vec<_> = self.0.extract_if(.., is_meaning).collect();

        for (field, meaning) in answers.into_iter().filter(|(_, meaning)| !meaning.is_empty()) {
            let mark = self.0.entry(field.replacen(COLUMN_QUESTION_PREFIX, COLUMN_PREFIX, 1)).or_default();
            if mark.is_empty() {
                *mark = meaning;
            }
        }
    }

    pub fn put_back(&self, form: &mut FormState) {
        let own = self.0.iter().filter(|(name, _)| name.starts_with(MARK_PREFIX));
        form.push_value(KEPT_FIELD, &form_urlencoded::Serializer::new(String::new()).extend_pairs(own).finish());
        for field in [SKIPPED_FIELD, NEW_VALUE_FIELD] {
            form.push_value(field, self.value(field));
        }
    }

    pub fn value(&self, field: &str) -> &str {
        self.0.get(field).map_or("", |value| value.trim())
    }

    pub fn find_meaning(&self, at: usize) -> Option<&str> {
        self.0.get(&format!("{COLUMN_PREFIX}{at}")).map(String::as_str)
    }

    pub fn list_row_marks(&self) -> impl Iterator<Item = (usize, RowMark)> + use<'_> {
        let parse = |(name, value): (&String, &String)| {
            Some((name.strip_prefix(ROW_PREFIX)?.parse().ok()?, RowMark::parse(value)?))
        };
        self.0.iter().filter_map(parse)
    }

    pub fn find_row(&self, wanted: RowMark) -> Option<usize> {
        self.list_row_marks().find(|(_, mark)| *mark == wanted).map(|(row, _)| row)
    }

    pub fn list_header_rows(&self) -> std::vec::IntoIter<usize> {
        let headers = self.list_row_marks().filter(|(_, mark)| *mark == RowMark::Headings);
        headers.map(|(row, _)| row).collect::<Vec<_>>().into_iter()
    }

    /// The values for whole columns, by the index of the wanted column.
    pub fn list_values(&self, columns: &[Column<'_>]) -> BTreeMap<usize, String> {
        let values = columns.iter().map(|column| self.value(&format!("{VALUE_PREFIX}{}", name_meaning(column))));
        values.map(|value| format!("{value:.60}")).enumerate().filter(|(_, value)| !value.is_empty()).collect()
    }

    /// The rows that the field of left-out rows names, as in `3, 7-9`. `None` if it cannot be read.
    pub fn list_typed_rows(&self, rows: &[Row]) -> Option<BTreeSet<usize>> {
        let typed = self.value(SKIPPED_FIELD);
        let parse = |part: &str| {
            let (first, last) = part.split_once(['-', '~', '到', '至']).unwrap_or((part, part));
            Some(first.parse::<usize>().ok()?..=last.parse().ok()?)
                .filter(|range| !range.is_empty() && typed.len() < 1000)
        };

        let narrow = table::narrow(typed);
        let parts = narrow.split([' ', ',', '、', ';']).filter(|part| !part.is_empty());
        let ranges: Vec<_> = parts.map(parse).collect::<Option<_>>()?;
        Some(
            rows.iter()
                .map(|row| row.number)
                .filter(|number| ranges.iter().any(|range| range.contains(number)))
                .collect(),
        )
    }
}

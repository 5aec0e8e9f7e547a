//! Reads an open sheet by its marks into the text of a table, and notes how each row was read.

use super::grid::GRID_FIELD;
use super::marks::{COLUMN_PREFIX, Marks, NEW_VALUE_FIELD, SKIPPED_FIELD, STATE_MEANING, name_meaning};
use super::sheet::OpenSheet;
use crate::FormState;
use app::table_errors::describe_row_errors;
use app::{Lang, Locale};
use civic::people::table::{
    RowError, clear_unused_columns, drop_skipped_rows, format_as_tsv, mask_long_numbers, mask_text_if_safe_to_echo,
};
use civic::people::table_marks::{RowMark, restore_notes};
use civic::people::table_privacy::cut_private_additions;
use civic::people::table_review::{TableReview, WORD_PREFIX};
use civic::people::table_shape::{names_state, review_shape};
use civic::time::Day;
use std::collections::{BTreeMap, BTreeSet};
use table::{Column, ColumnGuess, ColumnMarks, Error, IGNORED_MARK, Limits, Table};

pub(super) struct TableReader {
    pub w: Locale,
    pub today: Day,
    pub columns: &'static [Column<'static>],
    pub form: FormState,
    pub marks: Marks,
    pub is_file: bool,
    /// The name of the village that uploads the table, if one does.
    pub village: Option<String>,
}

/// Presets the meanings of the columns better than their headings can.
pub type GuessColumns = Box<dyn FnOnce(&ColumnGuess) -> Vec<Option<usize>> + Send>;
pub(super) type ReviewTable = Box<dyn FnOnce(&mut Table, &mut TableReview) + Send>;

/// A table that nothing is left to ask about.
pub(super) struct ReadTable {
    pub text: String,
    /// The meanings of the columns, if the person changed or confirmed them.
    pub chosen_meanings: BTreeMap<String, String>,
    /// Whether she took a meaning from a column that the guess had given one.
    pub overrules_guess: bool,
    pub word_answers: BTreeMap<String, String>,
}

impl TableReader {
    pub(super) fn add_note(&mut self, note: &str) {
        let notes = self.form.remove_field("table_note").concat();
        self.form.push_value("table_note", &if notes.contains(note) { notes } else { format!("{notes}\n{note}") });
    }

    pub(super) fn add_error(&mut self, sentence: String) {
        let source = if self.is_file { "file" } else { "table" };
        self.form.add_error(if self.form.table_step.grid.is_some() { GRID_FIELD } else { source }, sentence);
    }

    pub(super) fn refuse(&mut self, mut error: Error, source: &str) {
        if let Error::Missing { names, .. } = &mut error {
            let missing =
                self.columns.iter().filter(|one| names.iter().any(|name| one.names.first() == Some(&name.as_str())));
            *names = missing.map(|one| self.name_column(one)).collect();
        }

        let is_personal =
            |name: &str| self.columns.iter().any(|column| column.is_personal && self.name_column(column) == name);
        let advice = match &error {
            Error::Missing { .. } => Some("table-advice-missing"),
            Error::Doubled { name, .. } if is_personal(name) => Some("table-advice-second-person"),
            Error::Doubled { .. } => Some("table-advice-doubled"),
            _ => None,
        };
        let sentence = self.w.refusal_message(&RowError::from(error), &self.today);
        self.add_error(advice.map(|key| self.w.t1(key, "fault", &sentence)).unwrap_or(sentence));

        match mask_text_if_safe_to_echo(source) {
            _ if self.is_file => {}
            Some(text) => self.form.push_value("table", &text),
            None => self.add_note(&self.w.t("table-not-shown")),
        }
    }

    pub(super) fn name_column(&self, column: &Column<'_>) -> String {
        let english = column.names.iter().find(|name| self.w.lang == Lang::En && name.is_ascii());
        english.copied().unwrap_or(name_meaning(column)).to_owned()
    }

    /// The meaning of each column: the person's, or else the guess, which then counts as her mark.
    fn mark_columns(&mut self, sheet: &OpenSheet, guessed: &[Option<usize>], review: &mut TableReview) -> ColumnMarks {
        let mut meanings = guessed.to_vec();
        for (at, (meaning, privacy)) in meanings.iter_mut().zip(&sheet.privacy).enumerate() {
            let marked = self.marks.find_meaning(at);
            if let Some(name) = marked {
                *meaning = self.columns.iter().position(|column| name_meaning(column) == name);
            }
            *meaning =
                meaning.filter(|wanted| self.columns.get(*wanted).is_some_and(|column| privacy.may_mean(column)));

            let names_state = || {
                let cells: Vec<&str> = sheet.guess.list_records().map(|row| row.get(at)).collect();
                names_state(sheet.guess.header.get(at), &cells, self.columns, review)
            };
            let is_state = meaning.is_none()
                && !privacy.is_locked
                && (marked == Some(STATE_MEANING) || (marked.is_none() && names_state()));

            let name = meaning.and_then(|wanted| self.columns.get(wanted)).map_or("", name_meaning);
            self.marks.0.insert(format!("{COLUMN_PREFIX}{at}"), if is_state { STATE_MEANING } else { name }.to_owned());
            review.state_columns.extend(is_state.then_some(at));

            let guess = guessed.get(at).copied().flatten();
            let is_idle = meaning.is_none() && guess.is_none() && !is_state && !privacy.is_locked;
            review.idle_columns.extend(is_idle.then_some(at));
            if meaning.is_some() && *meaning != guess {
                review.marked_headings.insert(at, sheet.guess.header.get(at).to_owned());
            }
        }
        ColumnMarks { meanings, values: self.marks.list_values(self.columns) }
    }

    /// Returns the table, and its text if no mark had to rewrite it.
    fn read_table(
        &self,
        sheet: &OpenSheet,
        marks: &ColumnMarks,
        review: &mut TableReview,
    ) -> Result<(Table, String), Error> {
        let guess = &sheet.guess;
        if let Some(at) = guess.find_surplus_column(self.columns, marks) {
            let wanted = marks.meanings.get(at).copied().flatten().and_then(|wanted| self.columns.get(wanted));
            let name = wanted.map(|column| self.name_column(column)).unwrap_or_default();
            return Err(Error::Doubled { row: guess.header.number, column: at + 1, name });
        }

        let is_plain = marks.meanings == guess.meanings && marks.values.is_empty() && marks.list_repeated().is_empty();
        let text = if is_plain && !sheet.is_header_rewritten {
            sheet.text.clone()
        } else {
            let mut plain = guess.apply_marks(self.columns, marks, Limits::OFFICE)?;
            plain.rows.retain(|row| !sheet.dropped_rows.contains(&row.number));
            review.sources = plain.sources;
            table::Sheet { rows: plain.rows, merged: sheet.merged.clone(), ..table::Sheet::default() }
                .to_text(self.columns)
        };
        let table = Table::read(&text, self.columns, Limits::OFFICE)?;

        // Rows can be written back at the widest row's width.
        let is_too_large = marks.meanings.len() * (guess.rows.len() + review.sources.len()) > 4 * Limits::OFFICE.cells;
        if is_too_large { Err(Error::TooLarge) } else { Ok((table, text)) }
    }

    /// Fills the form's grid. `None` if saving must wait.
    pub(super) fn read_sheet(
        &mut self,
        sheet: &OpenSheet,
        guess_columns: GuessColumns,
        review_table: ReviewTable,
    ) -> Option<ReadTable> {
        let error_count = self.form.errors().len();
        let is_confirmed = self.marks.find_meaning(0).is_some();
        let wants_review = !self.form.remove_field("review").is_empty();
        if !self.marks.value(NEW_VALUE_FIELD).is_empty() {
            self.form.add_error(NEW_VALUE_FIELD, self.w.t("table-value-lacks-column"));
        }

        let mut review = TableReview {
            answers: self.marks.0.clone(),
            marks: self.marks.list_row_marks().collect(),
            private_columns: (0..)
                .zip(&sheet.privacy)
                .filter(|(_, column)| column.samples.is_none())
                .map(|(at, _)| at)
                .collect(),
            locked_columns: (0..)
                .zip(&sheet.privacy)
                .filter(|(_, column)| column.is_locked)
                .map(|(at, _)| at)
                .collect(),
            comments: sheet.comments.clone(),
            struck_rows: sheet.struck_rows.clone(),
            merged: sheet.merged.clone(),
            unjoined_sheet: sheet.unjoined_sheet.clone(),
            ..TableReview::default()
        };
        let guessed = guess_columns(&sheet.guess);
        let marks = self.mark_columns(sheet, &guessed, &mut review);
        review.repeated_columns = marks.list_repeated();
        review.has_equal_blocks = marks.has_equal_blocks(self.columns, &sheet.guess.header);
        review.given_values.clone_from(&marks.values);

        let (whole, source) = match self.read_table(sheet, &marks, &mut review) {
            Ok(read) => read,
            Err(error) => {
                self.draw_grid(sheet, &marks, &review, true);
                self.refuse(error, &sheet.text);
                return None;
            }
        };
        review.pass_signs_to_further_records(&whole);
        self.mark_left_out_rows(&whole, &mut review);

        let less = self.reduce_table(whole.clone(), &mut review, review_table);
        let text = if less == whole { source } else { format_as_tsv(&less) };
        self.form.remove_field("table");
        self.form.push_value("table", &text);

        // Where every column stands several times, the blocks are plain to see.
        let is_side_by_side = review.repeated_columns.len() > 1
            && marks.meanings.iter().flatten().all(|wanted| review.repeated_columns.contains(wanted));
        let has_unclear_blocks = marks.count_blocks(self.columns) > 1 && !is_side_by_side;
        let column_doubt = has_unclear_blocks
            .then_some("table-doubt-blocks")
            .or(review.column_doubt)
            .or(sheet.added_header.map(|_| "table-doubt-asked"));

        let doubt = column_doubt.filter(|_| !is_confirmed).or(wants_review.then_some("table-doubt-asked"));
        if let Some(key) = doubt {
            self.form.add_error(GRID_FIELD, self.w.t(key));
            // New questions wait until the columns are clear.
            review.questions.retain(|field, _| !self.marks.value(field).is_empty());
        }
        self.note_answers(&review);
        self.draw_grid(sheet, &marks, &review, doubt.is_some());

        let is_chosen = column_doubt.is_some() || marks.meanings != guessed;
        let list_marks = |prefix: &str| {
            let marks = self.marks.0.iter().filter(|(name, _)| name.starts_with(prefix));
            marks.map(|(name, value)| (name.clone(), value.clone())).collect::<BTreeMap<_, _>>()
        };
        (self.form.errors().len() == error_count).then(|| ReadTable {
            text,
            chosen_meanings: if is_chosen { list_marks(COLUMN_PREFIX) } else { BTreeMap::new() },
            overrules_guess: guessed.iter().zip(&marks.meanings).any(|(guess, mark)| guess.is_some() && guess != mark),
            word_answers: list_marks(WORD_PREFIX),
        })
    }

    fn mark_left_out_rows(&mut self, table: &Table, review: &mut TableReview) {
        let totals = table.totals.iter().map(|total| &total.row);
        let rows: Vec<_> = table
            .rows
            .iter()
            .chain(&table.notes)
            .chain(totals)
            .map(|row| table::Row { number: row.number, ..table::Row::default() })
            .collect();
        match self.marks.list_typed_rows(&rows) {
            Some(typed) => review.skipped_rows = typed,
            None => self.form.add_error(SKIPPED_FIELD, self.w.t("table-skip-hint")),
        }

        let marked = review.marks.iter().filter(|(_, mark)| **mark == RowMark::LeftOut);
        review.skipped_rows.extend(marked.map(|(number, _)| *number));
    }

    /// Leaves what may be shown and read, and notes everything that goes.
    fn reduce_table(&mut self, mut table: Table, review: &mut TableReview, review_table: ReviewTable) -> Table {
        let is_marked = |number: usize| review.marks.get(&number).is_some_and(|mark| *mark != RowMark::LeftOut);
        restore_notes(&mut table, |row| is_marked(row.number));

        review_shape(&mut table, review, self.columns, self.village.as_deref());
        let unread: Vec<_> = table
            .unread()
            .take(50)
            .map(|cell| (cell.column - 1, table::visible(cell.text.trim_start_matches(IGNORED_MARK))))
            .collect();
        let headings = drop_skipped_rows(&mut table);
        let is_lone = |row: &table::Row| row.filled().count() <= 2;
        let mut vanished: BTreeMap<usize, bool> = table.rows.iter().map(|row| (row.number, is_lone(row))).collect();
        review_table(&mut table, review);

        // A reader takes a row away when it has worked it into others.
        table.rows.iter().for_each(|row| _ = vanished.remove(&row.number));
        let vanished = vanished
            .into_iter()
            .map(|(number, is_lone)| (number, if is_lone { RowMark::Subheading } else { RowMark::Joins }));
        let others = vanished
            .chain(headings.iter().map(|number| (*number, RowMark::Note)))
            .chain(table.notes.iter().map(|row| (row.number, RowMark::Note)))
            .chain(table.totals.iter().map(|total| (total.row.number, RowMark::Total)))
            .chain(table.repeated.iter().map(|number| (*number, RowMark::Headings)));
        for (number, mark) in others {
            review.readings.entry(number).or_insert(mark.into());
        }
        review.readings.extend(review.skipped_rows.iter().map(|number| (*number, RowMark::LeftOut.into())));

        // A review clears the heading of a column that it has worked into another.
        let unread: Vec<String> =
            unread.into_iter().filter(|(at, _)| !table.header.row.get(*at).is_empty()).map(|(_, name)| name).collect();

        table.rows.retain(|row| !review.skipped_rows.contains(&row.number));
        table.notes.retain(|row| !review.skipped_rows.contains(&row.number));
        table.totals.retain(|total| !review.skipped_rows.contains(&total.row.number));
        clear_unused_columns(&mut table);
        cut_private_additions(&mut table, self.columns);

        // A reader may set a row aside until its question is answered, which she has not asked for.
        let open = review.questions.values().filter(|question| self.marks.value(&question.field).is_empty());
        let awaited: BTreeSet<usize> = open.flat_map(|question| question.rows.iter().copied()).collect();
        let notes = [
            ("table-unread", mask_long_numbers(&self.w.join_names(&unread))),
            ("table-skipped-rows", table::row_ranges(headings)),
            ("table-further-records", table::row_ranges(review.sources.keys().copied().take(1))),
            ("table-left-out", table::row_ranges(review.skipped_rows.difference(&awaited).copied())),
        ];
        for (key, names) in notes.into_iter().filter(|(_, names)| !names.is_empty()) {
            self.add_note(&self.w.t1(key, "names", names));
        }
        describe_row_errors(&self.w, &review.notes, &self.today).iter().for_each(|note| self.add_note(note));
        table
    }

    /// Saving waits for each doubt that has no answer.
    fn note_answers(&mut self, review: &TableReview) {
        let mut open_count = 0_usize;
        for question in review.questions.values() {
            let answer = self.marks.value(&question.field).to_owned();
            match question.options.iter().find(|(value, ..)| *value == answer) {
                None => open_count += 1,
                // This answer may be remembered from an earlier file.
                Some((.., name)) if ["table-ask-numbers", "table-ask-kinds"].contains(&question.about.key) => {
                    self.add_note(&self.w.t1("table-chosen-column", "name", name));
                }
                Some(_) => self.form.table_step.answers.push(answer),
            }
        }

        if open_count > 0 {
            self.form.add_error(GRID_FIELD, self.w.t1("table-doubts-open", "n", open_count));
        }
    }
}

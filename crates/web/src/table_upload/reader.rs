//! Turns an upload and the form's answers into the text of a table, or into questions.

use super::SelectView;
use super::columns::COLUMN_PREFIX;
use crate::FormState;
use app::Locale;
use app::table_errors::{describe_hidden_and_skipped_parts, describe_row_errors};
use civic::people::table::{
    RowError, clear_unused_columns, drop_skipped_rows, format_as_tsv, mask_long_numbers, mask_text_if_safe_to_echo,
};
use civic::people::table_review::{TableReview, WORD_PREFIX};
use civic::people::table_shape::review_shape;
use civic::time::Day;
use paper::file_format::{FormatFamily, detect_format};
use std::collections::{BTreeMap, BTreeSet};
use table::{Book, Column, ColumnGuess, Error, Header, IGNORED_MARK, Limits, Table};

const SHEETS_MAX: usize = 100;
const ALL_SHEETS: &str = "all";
/// A form has at most 400 fields.
const QUESTIONS_MAX: usize = 280;
const SKIPPED_FIELD: &str = "ask-skipped";

pub(super) struct TableReader {
    pub w: Locale,
    pub today: Day,
    pub columns: &'static [Column<'static>],
    pub form: FormState,
    pub is_file: bool,
    /// The name of the village that uploads the table, if one does.
    pub village: Option<String>,
}

pub(super) struct OpenSheet {
    pub guess: ColumnGuess,
    text: String,
    struck_rows: BTreeSet<usize>,
    /// Merged areas of a workbook, whose amounts count once.
    merged: Vec<table::Area>,
}

/// Reads `3, 7-9` and returns those of `rows`.
fn parse_row_numbers(typed: &str, rows: &[table::Row]) -> Option<BTreeSet<usize>> {
    let parse = |part: &str| {
        let (first, last) = part.split_once(['-', '~', '到', '至']).unwrap_or((part, part));
        Some(first.parse::<usize>().ok()?..=last.parse().ok()?).filter(|range| !range.is_empty() && typed.len() < 1000)
    };
    let ranges: Vec<_> = table::narrow(typed)
        .split([' ', ',', '、', ';'])
        .filter(|part| !part.is_empty())
        .map(parse)
        .collect::<Option<_>>()?;
    Some(rows.iter().map(|row| row.number).filter(|number| ranges.iter().any(|range| range.contains(number))).collect())
}

/// A workbook that is cut off has lost the list that says which kind of file it is.
fn is_cut_off(format: &str, bytes: &[u8]) -> bool {
    format == "Office" || format == "ZIP" && !bytes.windows(4).rev().any(|mark| mark == b"PK\x05\x06")
}

impl TableReader {
    fn add_note(&mut self, note: &str) {
        let notes = self.form.remove_field("table_note").concat();
        self.form.push_value("table_note", &if notes.contains(note) { notes } else { format!("{notes}\n{note}") });
    }

    fn add_error(&mut self, sentence: String) {
        self.form.add_error(if self.is_file { "file" } else { "table" }, sentence);
    }

    fn refuse(&mut self, mut error: Error, source: &str) {
        if let Error::Missing { names, .. } = &mut error {
            let missing =
                self.columns.iter().filter(|one| names.iter().any(|name| one.names.first() == Some(&name.as_str())));
            *names = missing.map(|one| self.name_column(one)).collect();
        }
        self.add_error(self.w.refusal_message(&RowError::from(error), &self.today));
        match mask_text_if_safe_to_echo(source) {
            _ if self.is_file => {}
            Some(text) => self.form.push_value("table", &text),
            None => self.add_note(&self.w.t("table-not-shown")),
        }
    }

    pub(super) fn open_sheet(&mut self, bytes: &[u8]) -> Option<OpenSheet> {
        let pasted = if self.is_file { "" } else { std::str::from_utf8(bytes).unwrap_or_default() };
        if !self.is_file && pasted.trim().is_empty() {
            self.add_error(self.w.t("import-nothing"));
            return None;
        }
        match (Book::read(bytes, Limits::OFFICE).and_then(|book| self.choose_sheet(book)), detect_format(bytes)) {
            (Ok(sheet), None) => return sheet,
            (Ok(sheet), _) if table::is_workbook(bytes) => return sheet,
            // The reader of workbooks allows more sheets than this page offers.
            (Err(Error::TooManySheets { .. }), _) => self.refuse(Error::TooManySheets { max: SHEETS_MAX }, pasted),
            (Err(error @ (Error::OldOrLocked | Error::TooLarge)), _) if table::is_workbook(bytes) => {
                self.refuse(error, pasted)
            }
            (Err(Error::Empty | Error::Broken), Some(format)) if format.name == "Word" => {
                self.add_error(self.w.t("table-word-unread"));
            }
            (Err(error), Some(format)) if format.name == "Word" => self.refuse(error, pasted),
            (_, Some(format)) if format.family != FormatFamily::Workbook && !is_cut_off(format.name, bytes) => self
                .add_error(self.w.t1("table-other-format", "format", crate::photo::describe_format(format, &self.w))),
            (read, _) => self.refuse(read.err().unwrap_or(Error::Broken), pasted),
        }
        None
    }

    /// Offers the sheets that have the needed columns, or all if none has.
    fn choose_sheet(&mut self, mut book: Book) -> Result<Option<OpenSheet>, Error> {
        book.sheets.iter_mut().for_each(|one| one.flatten_subheadings(self.columns));

        let mut offered: Vec<_> =
            book.sheets.iter().filter(|one| Header::find(&one.rows, self.columns).is_ok()).collect();
        if offered.is_empty() {
            offered.extend(&book.sheets);
        }
        if offered.len() > SHEETS_MAX {
            return Err(Error::TooManySheets { max: SHEETS_MAX });
        }

        let joined = if offered.len() > 1 { table::JoinedSheets::join(&offered, self.columns) } else { None };
        if let Some(joined) = joined.as_ref().filter(|_| self.form.has_value("sheet", ALL_SHEETS)) {
            for (name, offset) in joined.offsets.iter().skip(1) {
                self.add_note(&self.w.t2("table-sheet-offset", "name", name, "row", offset + 1));
            }
            book.sheets.retain(|one| joined.offsets.iter().all(|(name, _)| *name != one.name));
            return self.guess_columns(&book, &joined.sheet).map(Some);
        }

        let chosen = if offered.len() == 1 { Some(0) } else { self.form.value("sheet").parse().ok() };
        let Some(sheet) = chosen.and_then(|at: usize| offered.get(at)) else {
            self.form.table_step.sheets =
                offered.iter().enumerate().map(|(at, one)| (at.to_string(), one.name.clone())).collect();

            let unfit: Vec<_> = book
                .sheets
                .iter()
                .map(|one| &one.name)
                .filter(|name| offered.iter().all(|one| one.name != **name))
                .collect();
            let all = if unfit.is_empty() {
                self.w.t("table-all-sheets")
            } else {
                self.w.t1("table-fitting-sheets", "names", self.w.join_names(&unfit))
            };
            self.form.table_step.sheets.extend(joined.map(|_| (ALL_SHEETS.to_owned(), all)));
            self.form.add_error("sheet", self.w.t("table-choose-sheet"));
            return Ok(None);
        };
        self.guess_columns(&book, sheet).map(Some)
    }

    fn guess_columns(&mut self, book: &Book, sheet: &table::Sheet) -> Result<OpenSheet, Error> {
        describe_hidden_and_skipped_parts(&self.w, book, sheet).iter().for_each(|note| self.add_note(note));
        let text = sheet.to_text(self.columns);
        let guess = ColumnGuess::from_text(&text, self.columns, Limits::OFFICE)?;
        Ok(OpenSheet {
            guess,
            text,
            struck_rows: sheet.struck_rows.iter().copied().collect(),
            merged: sheet.merged.clone(),
        })
    }

    fn read_table(&self, sheet: &OpenSheet, meanings: &[Option<usize>]) -> Result<(Table, String), Error> {
        let mut seen = BTreeSet::new();
        if let Some((at, wanted)) = meanings
            .iter()
            .enumerate()
            .find_map(|(at, one)| Some((at, self.columns.get(one.filter(|one| !seen.insert(*one))?)?)))
        {
            return Err(Error::Doubled {
                row: sheet.guess.header.number,
                column: at + 1,
                name: self.name_column(wanted),
            });
        }
        let text = if meanings == sheet.guess.meanings {
            sheet.text.clone()
        } else {
            table::Sheet {
                rows: sheet.guess.rename_columns(self.columns, meanings),
                merged: sheet.merged.clone(),
                ..table::Sheet::default()
            }
            .to_text(self.columns)
        };
        let table = Table::read(&text, self.columns, Limits::OFFICE)?;
        // Rows can be written back at the widest row's width.
        let width = sheet.guess.rows.iter().map(|row| row.cells.len()).max().unwrap_or(0);
        if width * sheet.guess.rows.len() > 4 * Limits::OFFICE.cells { Err(Error::TooLarge) } else { Ok((table, text)) }
    }

    /// Returns the table's text and the answers worth remembering, unless something must be asked first.
    pub(super) fn read_sheet(
        &mut self,
        sheet: &OpenSheet,
        review_table: impl FnOnce(&mut Table, &mut TableReview),
    ) -> Option<(String, BTreeMap<String, String>)> {
        let (is_confirmed, errors) =
            (self.form.all_values(&format!("{COLUMN_PREFIX}0")).next().is_some(), self.form.errors().len());
        let (meanings, wants_review) = (self.read_meanings(&sheet.guess), !self.form.remove_field("review").is_empty());
        let (whole, source) = match self.read_table(sheet, &meanings) {
            Ok(read) => read,
            Err(error) => {
                self.form.table_step.opens_columns = matches!(error, Error::Missing { .. } | Error::Doubled { .. });
                if self.form.table_step.opens_columns {
                    self.form.table_step.columns = self.list_columns(&sheet.guess);
                }
                self.refuse(error, &sheet.text);
                return None;
            }
        };
        let skipped_rows = parse_row_numbers(self.form.value(SKIPPED_FIELD), &sheet.guess.rows).unwrap_or_else(|| {
            self.form.add_error(SKIPPED_FIELD, self.w.t("table-skip-hint"));
            BTreeSet::new()
        });
        let mut review = TableReview {
            answers: self.form.pairs().iter().cloned().collect(),
            struck_rows: sheet.struck_rows.clone(),
            merged: sheet.merged.clone(),
            skipped_rows,
            ..TableReview::default()
        };
        let less = self.reduce_table(whole.clone(), &mut review, review_table);
        let text = if less == whole { source } else { format_as_tsv(&less) };
        self.form.remove_field("table");
        self.form.push_value("table", &text);
        let doubt = review.column_doubt.filter(|_| !is_confirmed).or(wants_review.then_some("table-doubt-asked"));
        self.form.table_step.opens_columns = doubt.is_some();
        self.form.table_step.columns = self.list_columns(&sheet.guess);
        if let Some(key) = doubt {
            self.add_error(self.w.t(key));
            // New questions wait until the columns are clear.
            review.questions.retain(|field, _| !self.form.value(field).is_empty());
        }
        self.list_questions(&review);
        let is_chosen = review.column_doubt.is_some() || meanings != sheet.guess.meanings;
        review
            .answers
            .retain(|name, _| name.starts_with(WORD_PREFIX) || (is_chosen && name.starts_with(COLUMN_PREFIX)));
        (self.form.errors().len() == errors).then_some((text, review.answers))
    }

    /// Leaves what may be shown and read, and notes everything that goes.
    fn reduce_table(
        &mut self,
        mut table: Table,
        review: &mut TableReview,
        review_table: impl FnOnce(&mut Table, &mut TableReview),
    ) -> Table {
        review_shape(&mut table, review, self.columns, self.village.as_deref());
        let unread: Vec<_> = table
            .unread()
            .take(50)
            .map(|cell| (cell.column - 1, table::visible(cell.text.trim_start_matches(IGNORED_MARK))))
            .collect();
        let headings = drop_skipped_rows(&mut table);
        review_table(&mut table, review);

        // A review clears the heading of a column that it has worked into another.
        let unread: Vec<String> =
            unread.into_iter().filter(|(at, _)| !table.header.row.get(*at).is_empty()).map(|(_, name)| name).collect();

        table.rows.retain(|row| !review.skipped_rows.contains(&row.number));
        table.notes.retain(|row| !review.skipped_rows.contains(&row.number));
        table.totals.retain(|total| !review.skipped_rows.contains(&total.row.number));
        clear_unused_columns(&mut table);
        let notes = [
            ("table-unread", mask_long_numbers(&self.w.join_names(&unread))),
            ("table-skipped-rows", table::row_ranges(headings)),
            ("table-left-out", table::row_ranges(review.skipped_rows.iter().copied())),
        ];
        for (key, names) in notes.into_iter().filter(|(_, names)| !names.is_empty()) {
            self.add_note(&self.w.t1(key, "names", names));
        }
        describe_row_errors(&self.w, &review.notes, &self.today).iter().for_each(|note| self.add_note(note));
        table
    }

    fn list_questions(&mut self, review: &TableReview) {
        if review.questions.len() > QUESTIONS_MAX {
            return self.add_error(self.w.t1("table-many-questions", "max", QUESTIONS_MAX));
        }
        let mut questions: Vec<_> = review.questions.values().collect();
        questions.sort_by_key(|one| one.about.row);
        for one in questions {
            if !one.options.iter().any(|(value, ..)| self.form.value(&one.field) == value) {
                self.form.add_error(&one.field, self.w.t1("table-answer-missing", "row", one.about.row));
            }
            // This answer is remembered, also from an upload that was never saved.
            let chosen = one.options.iter().find(|(value, ..)| self.form.value(&one.field) == value);
            if let Some((.., name)) = chosen.filter(|_| one.about.key == "table-ask-numbers") {
                self.add_note(&self.w.t1("table-chosen-column", "name", name));
            }

            let options = one.options.iter().map(|(value, key, name)| (value.clone(), self.w.t1(key, "name", name)));
            self.form.table_step.questions.push(SelectView {
                field: one.field.clone(),
                label: self.w.refusal_message(&one.about, &self.today),
                hint: if !one.quotes.is_empty() {
                    one.quotes
                        .iter()
                        .map(|(row, text)| self.w.t2("table-quote", "row", row, "text", text) + " ")
                        .collect()
                } else if one.rows.len() > 1 {
                    self.w.t1("table-ask-rows", "names", table::row_ranges(one.rows.iter().copied()))
                } else {
                    String::new()
                },
                options: [(String::new(), self.w.t("field-choose"))].into_iter().chain(options).collect(),
            });
        }
    }
}

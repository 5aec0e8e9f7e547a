//! Opens an upload, chooses its sheet, and finds the header.

use super::reader::TableReader;
use app::table_errors::describe_hidden_and_skipped_parts;
use civic::people::table_marks::RowMark;
use civic::people::table_privacy::{ColumnPrivacy, is_unfit_for_label, names_post};
use paper::file_format::{FormatFamily, detect_format};
use std::collections::{BTreeMap, BTreeSet};
use table::{Book, Column, ColumnGuess, Error, HEADER_ROWS_MAX, Header, Limits, Lookup, Row};

const SHEETS_MAX: usize = 100;
const ALL_SHEETS: &str = "all";
/// A form has at most 400 fields. Further columns keep their guess.
const COLUMNS_MAX: usize = 80;
/// A person's row can hold one word that is also a heading.
const SURE_HEADINGS_MIN: usize = 2;

pub(super) struct OpenSheet {
    /// Under the header that the person marked, if she did.
    pub guess: ColumnGuess,
    /// Whether the header differs from the one in `text`.
    pub is_header_rewritten: bool,
    /// The row of letters that a table without headings got.
    pub added_header: Option<usize>,
    /// Rows above a marked header that hold records, or the header that was found first.
    pub dropped_rows: BTreeSet<usize>,
    pub text: String,
    /// For each column that the grid draws.
    pub privacy: Vec<ColumnPrivacy>,
    pub struck_rows: BTreeSet<usize>,
    pub hidden_rows: BTreeSet<usize>,
    pub coloured_rows: BTreeSet<usize>,
    pub comments: BTreeMap<usize, String>,
    /// Merged areas of a workbook, whose amounts count once.
    pub merged: Vec<table::Area>,
    /// The name of another sheet that has a column which this one lacks, but could not be joined to it.
    pub unjoined_sheet: Option<String>,
}

/// A workbook that is cut off has lost the list that says which kind of file it is.
fn is_cut_off(format: &str, bytes: &[u8]) -> bool {
    format == "Office" || format == "ZIP" && !bytes.windows(4).rev().any(|mark| mark == b"PK\x05\x06")
}

fn count_columns(guess: &ColumnGuess) -> usize {
    guess.rows.iter().map(|row| row.cells.len()).max().unwrap_or(0).max(guess.meanings.len())
}

/// Pages quote headings, and the header may be somebody's row. One that a person marked also keeps the `privacy` of its
/// columns, so that no mark uncovers one.
fn mask_private_headings(guess: &mut ColumnGuess, privacy: Option<&Vec<ColumnPrivacy>>, wanted: &[Column<'_>]) {
    let marked = guess.header.clone();
    for (at, heading) in guess.header.cells.iter_mut().enumerate().filter(|(_, heading)| !heading.is_empty()) {
        let is_known = guess.meanings.get(at).is_some_and(Option::is_some);
        let is_open = match privacy {
            Some(privacy) => privacy.get(at).is_some_and(|column| column.show_label(heading, &marked).is_some()),
            None => !is_unfit_for_label(heading) || names_post(heading, wanted),
        };
        if !is_known && !is_open {
            "···".clone_into(heading);
        }
    }

    for row in guess.rows.iter_mut().filter(|row| row.number == marked.number) {
        row.cells.clone_from(&guess.header.cells);
    }
}

impl TableReader {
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

            let Some(joined) = joined else {
                self.form.add_error("sheet", self.w.t("table-sheets-differ"));
                return Ok(None);
            };

            let names = book.sheets.iter().map(|sheet| &sheet.name);
            let unfit: Vec<_> = names.filter(|name| joined.offsets.iter().all(|(part, _)| part != *name)).collect();
            let all = if unfit.is_empty() {
                self.w.t("table-all-sheets")
            } else {
                self.w.t1("table-fitting-sheets", "names", self.w.join_names(&unfit))
            };
            self.form.table_step.sheets.push((ALL_SHEETS.to_owned(), all));
            self.form.add_error("sheet", self.w.t("table-choose-sheet"));
            return Ok(None);
        };

        match sheet.look_up_column(&book.sheets, self.columns) {
            Some(Lookup { source_name, joined: Some(joined) }) => {
                self.add_note(&self.w.t1("table-column-looked-up", "name", &source_name));
                book.sheets.retain(|other| other.name != source_name);
                self.guess_columns(&book, &joined).map(Some)
            }
            unjoined => {
                let unjoined_sheet = unjoined.map(|lookup| lookup.source_name);
                Ok(Some(OpenSheet { unjoined_sheet, ..self.guess_columns(&book, sheet)? }))
            }
        }
    }

    /// Gives a table without headings a row of letters, so that its first person is neither lost nor shown whole.
    fn guess_columns(&mut self, book: &Book, sheet: &table::Sheet) -> Result<OpenSheet, Error> {
        describe_hidden_and_skipped_parts(&self.w, book, sheet).iter().for_each(|note| self.add_note(note));
        let text = sheet.to_text(self.columns);
        let guess = ColumnGuess::from_text(&text, self.columns, Limits::OFFICE)?;

        let is_near_top = |number: &usize| guess.rows.iter().take(HEADER_ROWS_MAX).any(|row| row.number == *number);
        let marked = self.marks.find_row(RowMark::Headless).filter(is_near_top);
        let Some(start) = marked.or_else(|| guess.find_start_without_header(self.columns)) else {
            return Ok(self.apply_marked_header(sheet, guess, text, &[]));
        };

        // Unless its first row was a person's, the old header still tells which columns are private.
        let old_privacy = if guess.has_record_as_header() { Vec::new() } else { self.judge_columns(&guess) };

        self.add_note(&self.w.t1("table-header-added", "row", start));
        let lettered = table::Sheet { rows: guess.rows, ..sheet.clone() }.with_lettered_header(start);
        let header = lettered.rows.iter().find(|row| row.number == start).ok_or(Error::Empty)?.clone();
        let guess = ColumnGuess::under_header(header, lettered.rows.clone(), self.columns);

        let open = self.apply_marked_header(&lettered, guess, lettered.to_text(self.columns), &old_privacy);
        Ok(OpenSheet { added_header: Some(start), ..open })
    }

    fn judge_columns(&self, guess: &ColumnGuess) -> Vec<ColumnPrivacy> {
        let records: Vec<&Row> = guess.list_records().collect();
        let judge = |at| ColumnPrivacy::judge(guess, &records, at, self.columns);
        (0..count_columns(guess).min(COLUMNS_MAX)).map(judge).collect()
    }

    fn apply_marked_header(
        &self,
        sheet: &table::Sheet,
        mut guess: ColumnGuess,
        text: String,
        old_privacy: &[ColumnPrivacy],
    ) -> OpenSheet {
        let width = count_columns(&guess);
        let found = guess.header.number;

        let mut privacy = self.judge_columns(&guess);
        privacy.iter_mut().zip(old_privacy).for_each(|(column, old)| column.tighten(old));

        let marked = self.marks.list_header_rows().find(|number| *number != found);
        let marked = guess.rows.iter().take(HEADER_ROWS_MAX).find(|row| Some(row.number) == marked).cloned();
        let is_marked = marked.is_some();
        if let Some(header) = marked {
            guess = ColumnGuess::under_header(header, guess.rows, self.columns);
        }

        let is_header_sure =
            !is_marked && guess.meanings.iter().flatten().count() >= SURE_HEADINGS_MIN && !guess.has_record_as_header();
        let unmasked = guess.header.cells.clone();
        if !is_header_sure {
            mask_private_headings(&mut guess, is_marked.then_some(&privacy), self.columns);
        }
        guess.meanings.resize(width, None);

        // A title is shown whole, so no mark may turn a person's row into one.
        let dropped = guess.rows.iter().filter(|row| (found..guess.header.number).contains(&row.number));
        let dropped_rows = dropped.filter(|row| row.filled().count() > 1).map(|row| row.number).collect();

        OpenSheet {
            is_header_rewritten: is_marked || unmasked != guess.header.cells,
            added_header: None,
            dropped_rows,
            guess,
            text,
            privacy,
            struck_rows: sheet.struck_rows.iter().copied().collect(),
            hidden_rows: sheet.hidden_rows.iter().copied().collect(),
            coloured_rows: sheet.coloured_rows.iter().copied().collect(),
            comments: sheet.comments.clone(),
            merged: sheet.merged.clone(),
            unjoined_sheet: None,
        }
    }
}

//! The first step of every import: a table arrives as a file or as pasted text.
//!
//! The route is declared `.with_table()`, and its form uses the macros of `parts/table.html`. All state travels in the form's fields:
//! `table` holds the text, `table_note` the remarks on it, and `sheet_name`, `sheet_text` and `sheet_note` the sheets on offer.

use super::error::{Error, Result};
use super::fields::Fields;
use super::offload::offload;
use super::visit::Visit;
use super::words::{Lang, W};
use civic::people::table::{RowError, drop_skipped, drop_unused, in_order, masked, to_text, typed_by_hand};
use civic::time::Day;
use table::{Book, Column, Limits, Sheet, Table};

/// Sheets on offer. Each takes three fields of the form.
const SHEETS_MAX: usize = 100;
/// Equal faults in this many rows become one sentence.
const GROUP_MIN: usize = 3;
/// Cells that such a sentence quotes.
const QUOTED_MAX: usize = 12;

/// Rewrites the cells of a table before any page shows them. It gets today's date.
type Scrub = fn(&mut Table, Day);

/// The table of a form as text for `table::Table::read`, without the columns that are not in `columns`. Cells keep their row and column.
/// The text also stands in the field `table` afterwards. `None`: show the form again; it has an error or offers a choice of sheets.
pub async fn table_upload(
    visit: &Visit,
    fields: &mut Fields,
    columns: &'static [Column<'static>],
) -> Result<Option<String>> {
    table_upload_scrubbed(visit, fields, columns, |_, _| {}).await
}

/// As [`table_upload`], for a table with cells that must be rewritten before a page shows them.
pub async fn table_upload_scrubbed(
    visit: &Visit,
    fields: &mut Fields,
    columns: &'static [Column<'static>],
    scrub: Scrub,
) -> Result<Option<String>> {
    let step = Step { w: visit.w(), today: visit.today, columns, scrub };
    let mut own = std::mem::take(fields);
    let (text, own) = offload(move || Ok::<_, Error>((step.run(&mut own), own))).await?;
    *fields = own;
    // A page that refuses the form gives back what the visit remembers.
    visit.remember(fields, true);
    Ok(text)
}

/// The field `people` of a form that takes one person a line. A table with a header becomes such lines, in the order of `columns`.
/// Its other columns leave the field. `None`: the field has an error.
pub fn pasted_people(visit: &Visit, fields: &mut Fields, columns: &[Column<'_>]) -> Option<String> {
    let typed = fields.remove("people").concat();
    let lines = match in_order(&typed, columns) {
        Ok(ordered) => {
            let lines = masked(&ordered.unwrap_or(typed));
            fields.push("people", &lines);
            Some(lines)
        }
        Err(fault) => {
            fields.push("people", &typed_by_hand(&typed).unwrap_or_default());
            fields.refuse(&fault, "people", &visit.w(), &visit.today);
            None
        }
    };
    visit.remember(fields, true);
    lines
}

struct Step {
    w: W,
    today: Day,
    columns: &'static [Column<'static>],
    scrub: Scrub,
}

/// A table that a page may show, and the remarks on it, one a line.
struct Reduced {
    text: String,
    notes: String,
}

impl Step {
    fn run(&self, fields: &mut Fields) -> Option<String> {
        let pasted = fields.remove("table").into_iter().next().unwrap_or_default();
        let notes = fields.remove("table_note").concat();
        let file = fields.uploads("file").next().map(|upload| upload.bytes.clone());
        let chosen = fields.remove("sheet").concat().parse::<usize>().ok();
        let offered = |name| Some(fields.all(name).nth(chosen?)?.to_owned());
        let (pasted, notes) = offered("sheet_text").zip(offered("sheet_note")).unwrap_or((pasted, notes));
        if file.is_none() && pasted.trim().is_empty() {
            let waiting = fields.all("sheet_name").next().is_some();
            let (field, key) = if waiting { ("sheet", "table-choose-sheet") } else { ("table", "import-nothing") };
            fields.wrong(field, self.w.t(key));
            return None;
        }
        for name in ["sheet_name", "sheet_text", "sheet_note"] {
            fields.remove(name);
        }
        let (field, read) = match file {
            Some(bytes) => ("file", self.file(&bytes)),
            None => ("table", self.reduce(&pasted, notes).map(|one| vec![(String::new(), one)])),
        };
        match read.as_deref() {
            Ok([(_, one)]) => {
                fields.push("table", &one.text);
                fields.push("table_note", &one.notes);
                return Some(one.text.clone());
            }
            Ok(several) => {
                for (name, one) in several {
                    fields.push("sheet_name", name);
                    fields.push("sheet_text", &one.text);
                    fields.push("sheet_note", &one.notes);
                }
                fields.wrong("sheet", self.w.t("table-choose-sheet"));
            }
            Err(error) => {
                fields.wrong(field, self.w.refusal(&RowError::from(self.in_own_language(error.clone())), &self.today));
                match typed_by_hand(&pasted) {
                    Some(text) => fields.push("table", &text),
                    None => fields.push("table_note", &self.w.t("table-not-shown")),
                }
            }
        }
        None
    }

    /// The reader names a missing column by its first name, which is Chinese.
    fn in_own_language(&self, mut error: table::Error) -> table::Error {
        if let (table::Error::Missing { names, .. }, Lang::En) = (&mut error, self.w.lang) {
            for name in names {
                let column = self.columns.iter().find(|column| column.names.first() == Some(&name.as_str()));
                if let Some(english) = column.and_then(|column| column.names.iter().find(|one| one.is_ascii())) {
                    *name = (*english).to_owned();
                }
            }
        }
        error
    }

    /// The sheets that hold such a table, by name; at least one.
    fn file(&self, bytes: &[u8]) -> std::result::Result<Vec<(String, Reduced)>, table::Error> {
        let book = Book::read(bytes, Limits::OFFICE)?;
        let (mut fitting, mut missing, mut size) = (Vec::new(), None, 0);
        for sheet in &book.sheets {
            let text = sheet.to_text(self.columns);
            size += text.len();
            if book.sheets.len() > SHEETS_MAX || size > Limits::OFFICE.bytes {
                return Err(table::Error::TooLarge);
            }
            match self.reduce(&text, sheet_notes(&self.w, &book, sheet).join("\n")) {
                Ok(one) => fitting.push((sheet.name.clone(), one)),
                // A sheet of instructions may list the names of the columns one below the other.
                Err(error @ (table::Error::Missing { .. } | table::Error::Turned)) => missing = missing.or(Some(error)),
                Err(error @ table::Error::Doubled { .. }) => missing = Some(error),
                Err(error) => return Err(error),
            }
        }
        if fitting.is_empty() { Err(missing.unwrap_or(table::Error::Empty)) } else { Ok(fitting) }
    }

    fn reduce(&self, source: &str, mut notes: String) -> std::result::Result<Reduced, table::Error> {
        let whole = Table::read(source, self.columns, Limits::OFFICE)?;
        // Each of these rows is written back as wide as the header.
        if whole.header.row.cells.len() * (whole.repeated.len() + whole.totals.len()) > Limits::OFFICE.cells {
            return Err(table::Error::TooLarge);
        }
        let unread: Vec<String> = whole.unread().take(50).map(|cell| table::visible(cell.text)).collect();
        if !unread.is_empty() {
            notes.push('\n');
            notes.push_str(&self.w.t1("table-unread", "names", masked(&list(&self.w, &unread))));
        }
        let mut less = whole.clone();
        let skipped = drop_skipped(&mut less);
        if !skipped.is_empty() {
            notes.push('\n');
            notes.push_str(&self.w.t1("table-skipped-rows", "names", table::row_ranges(skipped)));
        }
        (self.scrub)(&mut less, self.today);
        drop_unused(&mut less);
        Ok(Reduced { text: if less == whole { source.to_owned() } else { to_text(&less) }, notes })
    }
}

fn list(w: &W, names: &[String]) -> String {
    w.list(&names.iter().map(String::as_str).collect::<Vec<_>>())
}

/// Sentences on the parts of a file that a person may overlook: hidden rows and columns of `sheet`, and the sheets that are not read.
pub fn sheet_notes(w: &W, book: &Book, sheet: &Sheet) -> Vec<String> {
    let others: Vec<String> =
        book.sheets.iter().map(|one| one.name.clone()).filter(|name| *name != sheet.name).collect();
    let columns: Vec<String> = sheet.hidden_columns.iter().copied().map(table::column_name).collect();
    let all = [
        ("table-hidden-rows", table::row_ranges(sheet.hidden_rows.iter().copied())),
        ("table-hidden-columns", list(w, &columns)),
        ("table-hidden-sheets", list(w, &book.hidden_sheets)),
        ("table-other-sheets", list(w, &others)),
    ];
    all.into_iter().filter(|(_, names)| !names.is_empty()).map(|(key, names)| w.t1(key, "names", names)).collect()
}

/// The sentences for faults or notes. The same fault in many rows of a column is one sentence, so the list is always short.
pub fn table_faults(w: &W, faults: &[RowError], today: &Day) -> Vec<String> {
    let mut sentences = Vec::new();
    for group in table::group(faults, |fault| (fault.key, fault.column)) {
        let Some((first, rest)) = group.split_first().filter(|_| group.len() >= GROUP_MIN) else {
            sentences.extend(group.iter().map(|fault| w.refusal(*fault, today)));
            continue;
        };
        let mut cells: Vec<&str> = Vec::new();
        for fault in rest.iter().filter(|fault| fault.found != first.found) {
            if cells.len() <= QUOTED_MAX && !cells.contains(&fault.found.as_str()) {
                cells.push(if cells.len() == QUOTED_MAX { "…" } else { fault.found.as_str() });
            }
        }
        let rows = table::row_ranges(rest.iter().map(|fault| fault.row));
        let same = w.t3("table-same", "first", w.refusal(*first, today), "n", rest.len(), "rows", rows);
        sentences.push(if cells.is_empty() {
            same
        } else {
            w.t2("table-same-cells", "same", same, "cells", w.list(&cells))
        });
    }
    sentences
}

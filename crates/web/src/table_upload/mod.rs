//! The first step of every import: reading a table from a file or from pasted text, and drawing it with its marks.
//!
//! The route is declared `.with_table_upload()`, and its form uses the macros of `parts/table.html`. The field `table` holds
//! the text that a page may show. The upload itself is a held file, and each request reads it anew with the marks in
//! the fields `ask-*`.

mod choices;
mod grid;
mod marks;
mod reader;
mod sheet;

pub use choices::{load_choices, save_choices};
pub use reader::GuessColumns;

use super::form_state::FormState;
use super::held_file::{UPLOAD_FIELD, hold_upload, open_upload};
use super::request_context::RequestContext;
use app::blocking::run_blocking;
use app::{Error, Result};
use choices::PendingChoices;
use civic::people::place::find_village;
use civic::people::table::{mask_long_numbers, mask_text_if_safe_to_echo, reorder_columns};
use civic::people::table_review::{TableReview, WORD_PREFIX};
use grid::{GRID_FIELD, Grid, SHOWN_PAGE_FIELD};
use marks::{COLUMN_PREFIX, KEPT_FIELD, Marks};
use reader::{ReadTable, TableReader};
use sha2::{Digest, Sha256};
use std::collections::BTreeMap;
use table::{Column, Table};
use uuid::Uuid;

/// The field with the digest of the text that the page showed. Any other text was typed, and replaces the upload.
const SHOWN_FIELD: &str = "table_kept";

/// Sent by a preview, whose grid can be drawn again without leaving it.
const PREVIEW_FIELD: &str = "in_preview";

/// What the form shows of its table.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TableStep {
    pub sheets: Vec<(String, String)>,
    pub grid: Option<Box<Grid>>,
    /// The answers to the doubts that the table raises.
    pub answers: Vec<String>,
    /// Whether the person turned a page of the grid, or changed a mark of a preview. Nothing may be saved then.
    pub is_redrawn: bool,
    pub(crate) choices_to_save: Option<PendingChoices>,
}

impl FormState {
    /// The value of the field with which a preview confirms an import. Empty if the preview must be shown again.
    pub fn confirmation(&self, name: &str) -> &str {
        if self.table_step.is_redrawn { "" } else { self.value(name) }
    }

    /// The fields that neither the table's macros nor the frame of a form write.
    pub(crate) fn list_fields_beside_table(&self) -> Vec<(String, String)> {
        let is_written = |name: &str| {
            ["form", "csrf", "sheet", "table", "table_note"].contains(&name)
                || name.ends_with("_kept")
                || name.starts_with("ask-")
        };
        self.pairs().iter().filter(|(name, _)| !is_written(name)).cloned().collect()
    }
}

/// Browsers change line ends, and drop a first empty line.
fn hash_shown_text(text: &str) -> String {
    civic::hex::encode_hex(&Sha256::digest(text.trim().replace("\r\n", "\n").replace('\r', "\n")))
}

/// Reads a form's table as text for `table::Table::read`, without the columns that are not in `columns`. Cells keep
/// their row and column. `None` means that the form must be shown again: it has an error or a question.
pub async fn read_table_upload(
    ctx: &RequestContext,
    fields: &mut FormState,
    columns: &'static [Column<'static>],
) -> Result<Option<String>> {
    read_reviewed_table_upload(
        ctx,
        fields,
        columns,
        ctx.authorised_place().map(|id| id.uuid()).unwrap_or_default(),
        |_, _| {},
    )
    .await
}

/// Returns the new file, or the held upload, or the pasted text, and whether it is to be read as a file.
async fn take_source(ctx: &RequestContext, form: &mut FormState) -> Result<(Vec<u8>, bool)> {
    let (pasted, shown) = (form.remove_field("table").concat(), form.remove_field(SHOWN_FIELD).concat());
    let file = form.uploads("file").next().map(|upload| upload.bytes.to_vec());
    if file.is_none()
        && shown == hash_shown_text(&pasted)
        && let Some(held) = open_upload(ctx, form).await
    {
        form.remove_field("table_note");
        return Ok((held, true));
    }
    let is_file = file.is_some();
    if is_file {
        form.push_value("table", &mask_text_if_safe_to_echo(&pasted).unwrap_or_default());
    }
    Marks::discard(form);
    form.remove_fields(|name| {
        ["sheet", UPLOAD_FIELD, SHOWN_PAGE_FIELD].contains(&name) || (is_file && name == "table_note")
    });
    let bytes = file.unwrap_or_else(|| pasted.into_bytes());
    if !bytes.trim_ascii().is_empty() && bytes.len() <= table::Limits::OFFICE.bytes {
        hold_upload(ctx, form, &bytes).await?;
    }
    Ok((bytes, is_file))
}

/// Like `read_table_upload`. After the common review, `review` asks its own questions,
/// and rewrites the cells before any page shows them.
/// Answers about columns and words are remembered for `owner`, such as a bank account.
pub async fn read_reviewed_table_upload(
    ctx: &RequestContext,
    fields: &mut FormState,
    columns: &'static [Column<'static>],
    owner: Uuid,
    review: impl FnOnce(&mut Table, &mut TableReview) + Send + 'static,
) -> Result<Option<String>> {
    let by_headings: GuessColumns = Box::new(|guess| guess.meanings.clone());
    read_guessed_table_upload(ctx, fields, columns, owner, by_headings, review).await
}

/// Like `read_reviewed_table_upload`, for a reader that can tell its columns by their values.
pub async fn read_guessed_table_upload(
    ctx: &RequestContext,
    fields: &mut FormState,
    columns: &'static [Column<'static>],
    owner: Uuid,
    guess_columns: GuessColumns,
    review: impl FnOnce(&mut Table, &mut TableReview) + Send + 'static,
) -> Result<Option<String>> {
    let (bytes, is_file) = take_source(ctx, fields).await?;
    let was_drawn = !fields.value(KEPT_FIELD).is_empty();
    let (marks, has_new_marks) = Marks::take(fields, columns);
    let is_in_preview = !fields.remove_field(PREVIEW_FIELD).is_empty();
    let is_redrawn = fields.all_values(GRID_FIELD).next().is_some() || (is_in_preview && was_drawn && has_new_marks);

    let place = ctx.authorised_place();
    let ancestors = ctx
        .read_transaction(move |tx| Ok(place.map(|id| store::people::place::ancestors(tx, id)).transpose()?))
        .await?;
    let village = find_village(&ancestors.unwrap_or_default()).map(|village| village.name.clone());

    let form = std::mem::take(fields);
    let mut reader = TableReader { village, w: ctx.locale(), today: ctx.today, columns, form, marks, is_file };
    let (sheet, mut reader) = run_blocking(move || Ok::<_, Error>((reader.open_sheet(&bytes), reader))).await?;

    let mut text = None;
    if let Some(sheet) = sheet {
        let names: Vec<_> = columns.iter().map(|column| column.names.first()).collect();
        let subject = serde_json::json!([owner.to_string(), names, sheet.guess.header.cells]).to_string();
        // The next table without headings may be quite another one.
        let is_remembered = sheet.added_header.is_none();
        let known = if is_remembered { load_choices(ctx, &subject).await? } else { BTreeMap::new() };
        if reader.marks.find_meaning(0).is_none() && known.keys().any(|name| name.starts_with(COLUMN_PREFIX)) {
            reader.add_note(&ctx.locale().t("table-columns-remembered"));
        }
        for (name, value) in &known {
            reader.marks.0.entry(name.clone()).or_insert_with(|| value.clone());
        }

        let read;
        let review = Box::new(review);
        (read, reader) =
            run_blocking(move || Ok::<_, Error>((reader.read_sheet(&sheet, guess_columns, review), reader))).await?;
        if let Some(read) = read {
            if is_remembered {
                reader.form.table_step.choices_to_save = Some(remember_columns(ctx, subject, &known, &read).await?);
            }
            text = Some(read.text);
        }
    }

    *fields = reader.form;
    fields.table_step.is_redrawn = is_redrawn;
    fields.remove_fields(|name| [GRID_FIELD, SHOWN_PAGE_FIELD].contains(&name));
    reader.marks.put_back(fields);
    fields.push_value(SHOWN_FIELD, &hash_shown_text(fields.value("table")));
    // Error pages echo the form stored in the request context, so replace that copy with the scrubbed one.
    ctx.remember_submitted_form(fields, true);

    // Outside a preview, the next step may be the saving itself.
    Ok(text.filter(|_| is_in_preview || !is_redrawn))
}

/// Meanings for unknown columns are remembered at once, since some imports only fill a form. What can spoil the next file
/// waits for the saving, and is returned.
async fn remember_columns(
    ctx: &RequestContext,
    subject: String,
    known: &BTreeMap<String, String>,
    read: &ReadTable,
) -> Result<PendingChoices> {
    let mut choices = known.clone();
    choices.retain(|name, _| name.starts_with(WORD_PREFIX));
    choices.extend(read.chosen_meanings.clone());
    if choices != *known && !read.overrules_guess {
        save_choices(ctx, &subject, choices.clone()).await?;
    }

    choices.extend(read.word_answers.clone());
    Ok(PendingChoices { subject, answers: choices })
}

/// Reads the field `people`, which takes one person per line. A table with a header is converted into such lines, in
/// the order of `columns`; its other columns are removed. `None` if the field has an error.
pub fn read_pasted_people(ctx: &RequestContext, fields: &mut FormState, columns: &[Column<'_>]) -> Option<String> {
    let typed = fields.remove_field("people").concat();
    let lines = match reorder_columns(&typed, columns) {
        Ok(ordered) => {
            let lines = mask_long_numbers(&ordered.unwrap_or(typed));
            fields.push_value("people", &lines);
            Some(lines)
        }
        Err(fault) => {
            fields.push_value("people", &mask_text_if_safe_to_echo(&typed).unwrap_or_default());
            fields.add_refusal_error(&fault, "people", &ctx.locale(), &ctx.today);
            None
        }
    };
    ctx.remember_submitted_form(fields, true);
    lines
}

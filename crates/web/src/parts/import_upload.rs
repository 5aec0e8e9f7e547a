//! This module renders the two pages that spreadsheet imports share, the upload form and the report, and parses the
//! upload.

use super::project::ProjectData;
use crate::{FormState, Page, PageLayout, RequestContext};
use app::blocking::run_blocking;
use app::table_errors::describe_row_errors;
use app::{Locale, Result};
use askama::Template;
use axum::response::Response;
use civic::build::import::BilingualLabelLookup;
use civic::people::place::Place;
use civic::people::table::RowError;
use table::{Column, Table};

/// The maximum number of lines in one section of a report.
const SECTION_LINES_MAX: usize = 1000;

/// The labels, links and options of one kind of import.
pub struct ImportPageConfig<'a> {
    /// The translation keys of the heading, the explanation and the hint about columns.
    pub words: [&'static str; 3],
    /// The translation key of the upload's button. An import that has no preview must not promise one.
    pub button: &'static str,
    /// URL and title of the parent page.
    pub back: (String, String),
    pub ancestors: &'a [Place],
    /// Select options for the kind of contribution (money, labour or goods) in a gift import; empty for other imports.
    pub ledgers: Vec<(String, String)>,
    pub accounts: Vec<(String, String)>,
    /// The translation key of a second button that confirms the report. It also sends `go_on=1`.
    pub go_on: Option<&'static str>,
    /// The report begins with these.
    pub totals: Vec<ImportTotal>,
}

/// A figure that the person knows, before and after the import. A wrong reading shows in it.
pub struct ImportTotal {
    pub label: String,
    pub before: String,
    pub after: String,
}

impl ImportTotal {
    pub fn grown(label: impl Into<String>, before: usize, added: usize) -> Self {
        Self { label: label.into(), before: before.to_string(), after: (before + added).to_string() }
    }
}

#[derive(Template)]
#[template(path = "build/import/upload.html")]
struct ImportUploadPage {
    layout: PageLayout,
    form: FormState,
    heading: String,
    about: String,
    columns: String,
    button: String,
    back: (String, String),
    action: String,
    problems: Vec<String>,
    ledgers: Vec<(String, String)>,
    accounts: Vec<(String, String)>,
}

/// A report section: its heading, and its lines as (URL, text). The URL may be empty.
pub type ReportSection = (String, Vec<(String, String)>);

#[derive(Template)]
#[template(path = "build/import/report.html")]
struct ImportReportPage {
    layout: PageLayout,
    form: FormState,
    heading: String,
    back: (String, String),
    action: String,
    totals: Vec<ImportTotal>,
    summary: Vec<String>,
    sections: Vec<ReportSection>,
    can_save: bool,
    /// The confirmation, or else the form's own fields, with which changed marks are read anew.
    hidden_fields: Vec<(String, String)>,
    go_on: Option<String>,
}

/// Translates `key` into both languages, for matching against spreadsheet cells. The `document` placeholder is left
/// empty.
pub fn labels_in_both_languages(w: &Locale, key: &str) -> [String; 2] {
    [w.t1(key, "document", ""), w.other_language_locale().t1(key, "document", "")]
}

/// Parses the uploaded text with `rows`. The inner `Err` has the messages for `ImportPageConfig::show_errors`.
pub async fn parse_upload<T: Send + 'static>(
    ctx: &RequestContext,
    text: Option<String>,
    columns: &'static [Column<'static>],
    rows: impl FnOnce(&Table, BilingualLabelLookup<'_>) -> std::result::Result<T, Vec<RowError>> + Send + 'static,
) -> Result<std::result::Result<T, Vec<String>>> {
    let Some(text) = text else { return Ok(Err(Vec::new())) };
    let (w, today) = (ctx.locale(), ctx.today);
    run_blocking(move || {
        let words = |key: &str| labels_in_both_languages(&w, key);
        let read = civic::people::table::parse_table(&text, columns).and_then(|table| rows(&table, &words));
        Ok::<_, app::Error>(read.map_err(|faults| describe_row_errors(&w, &faults, &today)))
    })
    .await
}

impl<'a> ImportPageConfig<'a> {
    pub fn new(words: [&'static str; 3], back: (String, String), ancestors: &'a [Place]) -> Self {
        Self {
            words,
            button: "ledger-import-look",
            back,
            ancestors,
            ledgers: Vec::new(),
            accounts: Vec::new(),
            go_on: None,
            totals: Vec::new(),
        }
    }

    #[must_use]
    pub fn with_totals(self, totals: impl IntoIterator<Item = ImportTotal>) -> Self {
        Self { totals: totals.into_iter().collect(), ..self }
    }

    /// Creates the import pages for a project's subpage, such as `/gifts`.
    pub fn for_project(w: &app::Locale, words: [&'static str; 3], loaded: &'a ProjectData, page: &str) -> Self {
        Self::new(
            words,
            (format!("/projects/{}{page}", loaded.project.id), w.format_title(&loaded.project)),
            &loaded.ancestors,
        )
    }

    fn build_upload_page(self, ctx: &RequestContext, form: FormState, problems: Vec<String>) -> Page<ImportUploadPage> {
        let Self { words, button, back, ancestors, ledgers, accounts, .. } = self;
        let [heading, about, columns] = words.map(|key| ctx.locale().t(key));
        Page(ImportUploadPage {
            layout: PageLayout::for_place(ctx, ancestors),
            form,
            heading,
            about,
            columns,
            button: ctx.locale().t(button),
            back,
            action: ctx.path.clone(),
            problems,
            ledgers,
            accounts,
        })
    }

    pub fn show_form(self, ctx: &RequestContext, form: FormState) -> Result<Response> {
        self.build_upload_page(ctx, form, Vec::new()).render_ok()
    }

    /// Shows the upload form again with the spreadsheet's errors.
    pub fn show_errors(self, ctx: &RequestContext, form: FormState, faults: Vec<String>) -> Result<Response> {
        self.build_upload_page(ctx, form, faults).render_unprocessable()
    }

    /// Shows the report on an upload. Empty sections are omitted.
    pub fn show_report(
        self,
        ctx: &RequestContext,
        form: FormState,
        summary: Vec<String>,
        mut sections: Vec<ReportSection>,
        confirm: Vec<(String, String)>,
    ) -> Result<Response> {
        let (w, [heading, ..]) = (ctx.locale(), self.words);
        sections.retain(|(_, lines)| !lines.is_empty());
        for (_, lines) in sections.iter_mut().filter(|(_, lines)| lines.len() > SECTION_LINES_MAX) {
            let more = lines.split_off(SECTION_LINES_MAX).len();
            lines.push((String::new(), w.t1("import-and-more", "n", more)));
        }
        let (layout, action) = (PageLayout::for_place(ctx, self.ancestors), ctx.path.clone());
        let can_save = !confirm.is_empty();
        let hidden_fields = if can_save { confirm } else { form.list_fields_beside_table() };

        Page(ImportReportPage {
            layout,
            form: form.with_new_idempotency_key(&ctx.app),
            heading: w.t(heading),
            back: self.back,
            action,
            totals: self.totals,
            summary,
            sections,
            can_save,
            hidden_fields,
            go_on: self.go_on.map(|key| w.t(key)),
        })
        .render_ok()
    }
}

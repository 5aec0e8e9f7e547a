//! The printable responsibility matrix, for the notice board.

use super::view::build_history_views;
use app::{Error, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::people::standing::Visibility;
use pdf::document::{ColumnLayout, DocumentPart, PrintableDocument};
use web::parts::place::format_letterhead;
use web::parts::responsibility::subject::load_subject_by_key;
use web::parts::responsibility::view::group_by_role;
use web::{FormState, Page, PageLayout, RequestContext, render_pdf, wants_pdf};

/// Number of most recent past responsibilities that fit on a sheet.
const PAST_RESPONSIBILITIES_MAX: usize = 6;
const COLUMN_HEADER_TRANSLATION_KEYS: [&str; 3] = ["matrix-role", "matrix-office", "matrix-days"];

#[derive(Template)]
#[template(path = "people/responsibility/sheet.html")]
struct MatrixSheetPage {
    layout: PageLayout,
    back: String,
    organ: String,
    title: String,
    head: Vec<String>,
    /// The caption and the rows of each table.
    tables: Vec<(String, Vec<Vec<String>>)>,
    qr: String,
}

impl MatrixSheetPage {
    fn into_export_sheet(self) -> PrintableDocument {
        let table = |(caption, rows): (String, Vec<Vec<String>>)| DocumentPart::Table {
            caption,
            columns: vec![ColumnLayout::Text, ColumnLayout::Wide, ColumnLayout::Wide],
            head: self.head.clone(),
            rows,
            sum: Vec::new(),
            tall: 0,
        };
        let mut parts: Vec<DocumentPart> = self.tables.iter().cloned().map(table).collect();
        parts.push(DocumentPart::Box {
            heading: String::new(),
            lines: Vec::new(),
            note: self.layout.t("matrix-scan"),
            qr: self.qr,
        });
        let title = self.layout.t("matrix-title");
        PrintableDocument {
            name: title.clone(),
            organ: self.organ,
            title,
            about: vec![self.title],
            parts,
            ..PrintableDocument::default()
        }
    }
}

pub(super) async fn print_matrix(
    ctx: RequestContext,
    Path((kind, key)): Path<(String, String)>,
    asked: FormState,
) -> Result<Response> {
    let about = ctx.read_transaction(move |tx| load_subject_by_key(tx, &kind, &key)).await?;
    ctx.authorise(&about.place_path(), Visibility::Public)?;
    let (w, mut open) = (ctx.locale(), Vec::new());
    for (role, lines) in group_by_role(&about.matrix, &about.ancestors, &ctx) {
        open.extend(lines.is_empty().then(|| vec![w.enum_label(role), w.t("matrix-nobody"), String::new()]));
        open.extend(
            lines.iter().map(|one| {
                vec![one.role.clone(), w.join_list(&[&one.display_name(&w), &one.contact]), one.days.clone()]
            }),
        );
    }
    let past = build_history_views(&about.matrix, &about.ancestors, &ctx).into_iter().take(PAST_RESPONSIBILITIES_MAX);
    let past: Vec<Vec<String>> = past.map(|one| vec![one.role, one.name, one.days]).collect();
    let mut tables = vec![(w.t1("matrix-as-of", "day", w.format_full_day(&ctx.today)), open)];
    tables.extend((!past.is_empty()).then(|| (w.t("matrix-history"), past)));
    let qr = paper::qr::render_svg(&ctx.absolute_url_for(&about.url()), &w.t("matrix-title"));
    let page = MatrixSheetPage {
        layout: PageLayout::for_place(&ctx, &about.ancestors).with_print_style("sheet rows"),
        back: about.url(),
        organ: format_letterhead(&about.ancestors),
        title: w.format_title(&about.title),
        head: COLUMN_HEADER_TRANSLATION_KEYS.map(|key| w.t(key)).into(),
        tables,
        qr: qr.map_err(|error| Error::Internal(error.to_string()))?,
    };
    if wants_pdf(&asked) { render_pdf(&ctx, "matrix", page.into_export_sheet()).await } else { Page(page).render_ok() }
}

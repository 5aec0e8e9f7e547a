//! A report, as a page and as its files.

use super::document::{ReportBlock, ReportDocument};
use super::load_report;
use app::programme::report;
use app::{Result, cells};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::people::standing::Visibility;
use civic::programme::annual_report::{AnnualReport, CountedFigure, Measure};
use civic::programme::measure::Unit;
use civic::token::StrEnum;
use importers::report_file::{BRAND_ROW, CASE_ROW, hundredths_per_unit};
use paper::sheet::SheetCell;
use store::programme::annual_report;
use web::parts::place::EntityWithPlace;
use web::{
    ExportFormat, FormState, Page, PageLayout, RequestContext, export_list, render_pdf_or_docx, wants_pdf_or_docx,
};

#[derive(Template)]
#[template(path = "programme/annual_report/report.html")]
pub(super) struct ReportPage {
    layout: PageLayout,
    form: FormState,
    one: AnnualReport,
    document: ReportDocument,
    other_editions: Vec<AnnualReport>,
    may_edit: bool,
    may_publish: bool,
}

/// The table that `importers::report_file` reads back.
async fn export_figures(ctx: &RequestContext, format: ExportFormat, one: AnnualReport) -> Result<Response> {
    let w = ctx.locale();
    let words = w.clone();
    let own = one.clone();
    let file = ctx.read_transaction(move |tx| report::load_report_file(tx, &own, &words)).await?;

    let mut rows = Vec::new();
    let mut add = |measure: &str, name: String, [value, before]: [Option<SheetCell>; 2], text: String| {
        rows.push(cells![
            file.place.clone(),
            file.code.to_string(),
            file.organisation.clone(),
            file.until,
            measure.to_owned(),
            name,
            value,
            before,
            text
        ]);
    };

    for CountedFigure { figure, n, before, kinds } in file.figures.clone() {
        let to_cell = |n: i64| {
            Some(if figure.unit() == Unit::Count {
                SheetCell::Number(n, 0)
            } else {
                SheetCell::Number(n * hundredths_per_unit(figure), 2)
            })
        };
        add(figure.as_str(), w.enum_label(figure), [n, before].map(to_cell), report::describe_method(&one, figure, &w));

        for (kind, n) in kinds {
            add(
                &format!("{}:{kind}", figure.as_str()),
                report::name_kind(figure, &kind, &w).unwrap_or_default(),
                [to_cell(n), None],
                String::new(),
            );
        }
    }
    file.cases.iter().for_each(|text| add(CASE_ROW, w.t("noun-case"), [None, None], text.clone()));
    file.brands.iter().for_each(|text| add(BRAND_ROW, w.enum_label(Measure::Brands), [None, None], text.clone()));
    add(report::FORMAT, w.t1("annual-edition", "n", one.edition), [None, None], String::new());

    let head = [
        "annual-column-place",
        "annual-column-code",
        "annual-column-organisation",
        "annual-column-until",
        "annual-column-measure",
        "annual-column-name",
        "annual-column-value",
        "annual-column-before",
        "annual-column-text",
    ];
    export_list(&w, format, &format!("report-{}-{}", file.code, file.until), head, rows).await
}

pub(super) async fn show_report(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let (loaded, own) = load_report(&ctx, &id).await?;
    if let Some(format) = ExportFormat::from_query(&asked).filter(|_| loaded.noun.is_public()) {
        return export_figures(&ctx, format, loaded.noun).await;
    }

    let file_name = format!("annual-report-{}-{}", loaded.place_code(), loaded.noun.until.year());
    let Page(page) = build_report_page(&ctx, loaded, own, FormState::empty(&ctx.app)).await?;
    if !wants_pdf_or_docx(&asked) {
        return Page(page).render_ok();
    }

    let (app, path) = (ctx.app.clone(), format!("/annual-reports/{}", page.one.id));
    let url = ctx.read_transaction(move |tx| Ok(app.absolute_url_for_tx_county(tx, &path)?)).await?;
    let sheet = page.document.into_printable(&ctx, ctx.locale().t1("annual-check-at", "url", url)).await?;

    render_pdf_or_docx(&ctx, &asked, &file_name, sheet).await
}

pub(super) async fn build_report_page(
    ctx: &RequestContext,
    loaded: EntityWithPlace<AnnualReport>,
    subject: Option<super::ReportSubject>,
    form: FormState,
) -> Result<Page<ReportPage>> {
    let (report, w) = (loaded.noun.clone(), ctx.locale());
    let (document, mut other_editions) = ctx
        .read_transaction(move |tx| {
            Ok((
                ReportDocument::compose(tx, &report, &w)?,
                annual_report::list_editions(tx, (report.place, report.organisation), report.until.year())?,
            ))
        })
        .await?;
    other_editions.retain(|other| other.is_public() && other.id != loaded.noun.id);

    Ok(Page(ReportPage {
        layout: loaded.page_layout(ctx),
        form: form.showing_content(&super::forms::list_edition_values(&loaded.noun).pairs()),
        one: loaded.noun,
        document,
        other_editions,
        may_edit: subject.is_some(),
        may_publish: subject.is_some_and(|subject| subject.may_publish),
    }))
}

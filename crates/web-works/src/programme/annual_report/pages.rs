//! The list of reports, a report, and the records behind one figure.

use super::document::{ReportBlock, ReportDocument};
use super::records::{format_record_title, format_record_url};
use super::{list_own_subjects, load_report};
use app::list_limits::truncate_to_page;
use app::programme::report;
use app::{Error, Result, cells};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::people::standing::Visibility;
use civic::programme::annual_report::{AnnualReport, CountedFigure, Measure};
use civic::programme::measure::Unit;
use civic::share::case::CaseStudyState;
use civic::token::StrEnum;
use importers::report_file::{BRAND_ROW, CASE_ROW, hundredths_per_unit};
use paper::sheet::SheetCell;
use store::programme::annual_report;
use store::programme::annual_report::FigureRecord;
use uuid::Uuid;
use web::parts::place::read_at_requested_place;
use web::{
    ExportFormat, FormState, ListItemLinkView, Page, PageLayout, RequestContext, export_list, render_pdf_or_docx,
    wants_pdf_or_docx,
};

const RECORDS_PER_PAGE: u32 = 100;

#[derive(Template)]
#[template(path = "programme/annual_report/list.html")]
struct ListPage {
    layout: PageLayout,
    title: String,
    lead: String,
    items: Vec<ListItemLinkView>,
    /// Each link with the key of its text.
    links: Vec<(String, &'static str)>,
}

/// Lists the reports of a place and of those above it. No list shows which places below have written one.
pub(super) async fn list_reports(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let (own, w) = (list_own_subjects(&ctx).await?, ctx.locale());
    let (ancestors, by_place) = read_at_requested_place(&ctx, &asked, |tx, _, ancestors| {
        ancestors.iter().map(|at| Ok(annual_report::list_by_place(tx, at.id)?)).collect::<Result<Vec<_>>>()
    })
    .await?;
    let is_listed = |one: &AnnualReport| {
        one.state == CaseStudyState::Published
            || (!one.is_public() && own.iter().any(|own| own.key == (one.place, one.organisation)))
    };
    let rows = ancestors
        .iter()
        .zip(&by_place)
        .flat_map(|(at, rows)| rows.iter().map(move |row| (&row.0, row.1.as_ref().unwrap_or(&at.name))));
    let items = rows.filter(|(one, _)| is_listed(one)).map(|(one, name)| ListItemLinkView {
        href: format!("/annual-reports/{}", one.id),
        name: report::format_title(name, one.until, &w),
        text: w.join_list(&[&w.enum_label(one.state), &w.format_full_day(&one.counted_on)]),
    });
    let links = Vec::from_iter(own.first().map(|_| ("/annual-reports/new".to_owned(), "annual-new")));
    Page(ListPage {
        layout: PageLayout::for_place(&ctx, &ancestors),
        title: w.t("noun-annual_report"),
        lead: w.t("annual-lead"),
        items: items.collect(),
        links,
    })
    .render_ok()
}

#[derive(Template)]
#[template(path = "programme/annual_report/report.html")]
struct ReportPage {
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

    let one = loaded.noun.clone();
    let w = ctx.locale();

    let (document, mut other_editions) = ctx
        .read_transaction(move |tx| {
            Ok((
                ReportDocument::compose(tx, &one, &w)?,
                annual_report::list_editions(tx, (one.place, one.organisation), one.until.year())?,
            ))
        })
        .await?;
    if wants_pdf_or_docx(&asked) {
        let (app, path) = (ctx.app.clone(), format!("/annual-reports/{}", loaded.noun.id));
        let url = ctx.read_transaction(move |tx| Ok(app.absolute_url_for_tx_county(tx, &path)?)).await?;
        return render_pdf_or_docx(
            &ctx,
            &asked,
            "annual-report",
            document.into_printable(&ctx, ctx.locale().t1("annual-check-at", "url", url)).await?,
        )
        .await;
    }
    other_editions.retain(|other| other.is_public() && other.id != loaded.noun.id);
    let (layout, form, may_edit) = (loaded.page_layout(&ctx), FormState::empty(&ctx.app), own.is_some());
    Page(ReportPage {
        layout,
        form,
        one: loaded.noun,
        document,
        other_editions,
        may_edit,
        may_publish: own.is_some_and(|own| own.may_publish),
    })
    .render_ok()
}

pub(super) async fn list_figure_records(
    ctx: RequestContext,
    Path((id, figure)): Path<(String, String)>,
    asked: FormState,
) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let ((loaded, _), figure, w) = (
        load_report(&ctx, &id).await?,
        Measure::parse(&figure).filter(|measure| !measure.is_state_of_today()).ok_or(Error::NotFound)?,
        ctx.locale(),
    );
    let (one, after) = (loaded.noun.clone(), Uuid::try_parse(asked.value("after")).unwrap_or_default());
    let mut records = ctx
        .read_transaction(move |tx| Ok(annual_report::list_records(tx, &one, figure, after, RECORDS_PER_PAGE + 1)?))
        .await?;
    let more = truncate_to_page(&mut records, RECORDS_PER_PAGE);
    let next = records.last().filter(|_| more).map(|last| (format!("{}?after={}", ctx.path, last.id), "pager-next"));
    let to_item = |one: &FigureRecord| ListItemLinkView {
        href: format_record_url(figure, one),
        name: format_record_title(figure, one, &w),
        text: w.join_list(&[
            &one.place_name,
            &if one.amount == 1 && figure.unit() == Unit::Count {
                String::new()
            } else {
                report::format_amount(figure, one.amount, &w)
            },
            &one.day.map(|day| w.format_full_day(&day)).unwrap_or_default(),
            &if one.still_counts { String::new() } else { w.t("annual-changed-since") },
        ]),
    };
    Page(ListPage {
        layout: loaded.page_layout(&ctx),
        title: w.t2(
            "survey-labelled",
            "label",
            w.enum_label(figure),
            "text",
            report::format_amount(figure, loaded.noun.count(figure), &w),
        ),
        lead: report::describe_method(&loaded.noun, figure, &w),
        items: records.iter().map(to_item).collect(),
        links: next.into_iter().chain([(format!("/annual-reports/{}", loaded.noun.id), "annual-back")]).collect(),
    })
    .render_ok()
}

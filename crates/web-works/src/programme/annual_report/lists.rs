//! The list of reports, and the list of the records behind one figure.

use super::records::{format_record_title, format_record_url};
use super::{list_own_subjects, load_report};
use app::programme::report;
use app::{Error, Result};
use axum::extract::Path;
use axum::response::Response;
use civic::people::standing::Visibility;
use civic::programme::annual_report::{AnnualReport, Measure};
use civic::programme::measure::Unit;
use civic::share::case::CaseStudyState;
use civic::token::StrEnum;
use store::programme::annual_report::{self, FigureRecord};
use uuid::Uuid;
use web::parts::place::{build_list_address, read_at_requested_place};
use web::pattern::{Address, Cell, Column, Head, Link, List, ListQuery, ListWords, TagKind, Views};
use web::{FormState, PageLayout, RequestContext};

const REPORT_WORDS: ListWords = ListWords { search_hint: "finder-by-title", empty: "annual-none" };

struct ListedReport<'a> {
    report: &'a AnnualReport,
    title: String,
}

/// Lists the reports of a place and of those above it. No list shows which places below have written one.
pub(super) async fn list_reports(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let subjects = list_own_subjects(&ctx).await?;
    let (ancestors, by_place) = read_at_requested_place(&ctx, &asked, |tx, _, ancestors| {
        ancestors.iter().map(|at| Ok(annual_report::list_by_place(tx, at.id)?)).collect::<Result<Vec<_>>>()
    })
    .await?;

    let w = ctx.locale();
    let is_listed = |report: &AnnualReport| {
        let is_own = subjects.iter().any(|subject| subject.key == (report.place, report.organisation));
        report.state == CaseStudyState::Published || (!report.is_public() && is_own)
    };
    let mut rows = Vec::new();
    for (place, reports) in ancestors.iter().zip(&by_place) {
        rows.extend(reports.iter().filter(|row| is_listed(&row.0)).map(|row| ListedReport {
            report: &row.0,
            title: report::format_title(row.1.as_ref().unwrap_or(&place.name), row.0.until, &w),
        }));
    }
    let found = ListQuery::parse(&asked).without_export().select(rows, &|row| row.title.clone());

    let write = (!subjects.is_empty()).then(|| Link::new("/annual-reports/new", w.t("annual-new")));
    let head = Head { action: write.clone(), ..Head::new(w.t("noun-annual_report")).about(w.t("annual-lead")) };
    let mut list = List::new(&ctx, head, &build_list_address("/annual-reports", &ancestors), REPORT_WORDS, found);
    list.page.first_step = write;

    list.add_column(Column::title("column-title"), |row| {
        Cell::new(&row.title).linked(format!("/annual-reports/{}", row.report.id))
    });
    list.add_column(Column::state("column-state"), |row| {
        Cell::new(w.enum_label(row.report.state)).tagged(TagKind::open_if(!row.report.is_public()))
    });
    list.add_column(Column::fact("column-day"), |row| row.report.counted_on);
    list.respond(PageLayout::for_place(&ctx, &ancestors)).await
}

pub(super) async fn list_figure_records(
    ctx: RequestContext,
    Path((id, figure)): Path<(String, String)>,
    asked: FormState,
) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let (loaded, _) = load_report(&ctx, &id).await?;
    let figure = Measure::parse(&figure)
        .filter(|measure| Measure::list_reported().any(|reported| reported == *measure))
        .ok_or(Error::NotFound)?;
    let after = Uuid::try_parse(asked.value("after")).ok();

    let query = ListQuery::parse(&asked).without_export();
    let counted = loaded.noun.clone();
    let w = ctx.locale();
    let found = ctx
        .read_transaction(move |tx| {
            let searched = |record: &FigureRecord| format_record_title(figure, record, &w);
            query.load(tx, Views::NONE, after, &searched, |tx, (), after, rows_max| {
                annual_report::list_records(tx, &counted, figure, after.unwrap_or_default(), rows_max)
            })
        })
        .await?;

    let w = ctx.locale();
    let total = loaded.noun.count(figure);
    let amount = report::format_amount(figure, total, &w);
    let head = Head::new(w.t2("survey-labelled", "label", w.enum_label(figure), "text", amount))
        .under(format!("/annual-reports/{}", loaded.noun.id), w.t("annual-back"))
        .about(report::describe_method(&loaded.noun, figure, &w));
    let empty = if total == 0 { "board-no-records" } else { "board-no-list" };

    let words = ListWords { search_hint: "finder-by-title", empty };
    let mut list = List::new(&ctx, head, &Address::new(&ctx.path), words, found);
    list.set_cursor(|here, last| here.with("after", last.id));

    list.add_column(Column::title("column-title"), |record| {
        let note = if record.still_counts { String::new() } else { w.t("annual-changed-since") };
        Cell::new(format_record_title(figure, record, &w)).linked(format_record_url(figure, record)).with_note(note)
    });
    if figure.lists_matters() {
        list.add_column(Column::fact("column-state"), |record| {
            record.find_status(figure).map(|status| app::lifecycle::matter::format_status(status, &w))
        });
    }
    list.add_column(Column::fact("column-place"), |record| record.place_name.clone());
    list.add_column(Column::fact("column-day"), |record| record.day);
    if figure.unit() != Unit::Count || list.rows().iter().any(|record| record.amount != 1) {
        list.add_column(Column::figure("column-value"), |record| report::format_amount(figure, record.amount, &w));
    }
    list.respond(loaded.page_layout(&ctx)).await
}

//! The one table by place. Places stand in the order of their codes, and no column says who is late (AF7).

use super::figure::{format_list_href, format_value, name_measure, name_unit, to_sheet_cell};
use super::{BoardPlace, PeriodChoice};
use app::{Result, cells};
use askama::Template;
use axum::response::Response;
use civic::overview::TABLE_MEASURES;
use civic::people::place::Place;
use civic::people::standing::Action;
use civic::programme::measure::Measure;
use store::lifecycle::matter::{PlaceListScope, ProgressFilter};
use store::lifecycle::matter_counts;
use store::overview::{self, FigureSet};
use web::pattern::{Fold, Head, Link};
use web::{ExportFormat, Page, PageLayout, RequestContext, export_whole_table};

struct CellView {
    measure: Measure,
    heading: String,
    value: String,
    count: i64,
    href: String,
}

struct RowView {
    place: Link,
    cells: Vec<CellView>,
}

#[derive(Template)]
#[template(path = "overview/table.html")]
struct TablePage {
    layout: PageLayout,
    head: Head,
    rows: Vec<RowView>,
    total: RowView,
    related: Vec<Link>,
}

fn list_related_pages(ctx: &RequestContext, place: &BoardPlace) -> Vec<Link> {
    let w = ctx.locale();
    let code = &place.own.code;

    let mut links = vec![Link::new(format!("/waivers?at={code}"), w.t("waivers-title"))];
    if ctx.is_allowed(Action::ReadCash, &place.list_ids()) {
        links.push(Link::new(format!("/cash-reports?at={code}"), w.t("report-title")));
    }
    links
}

async fn export_table(file: ExportFormat, page: &TablePage) -> Result<Response> {
    let headings = page.total.cells.iter().map(|cell| cell.heading.clone());
    let head = [page.layout.w.t("overview-col-place")].into_iter().chain(headings).collect();

    let to_cells = |row: &RowView| {
        let figures = row.cells.iter().map(|cell| to_sheet_cell(cell.measure, cell.count));
        cells![row.place.text.clone()].into_iter().chain(figures).collect()
    };
    let rows = page.rows.iter().chain([&page.total]).map(to_cells).collect();
    export_whole_table(file, "overview", head, rows).await
}

/// With `file`, the same rows come as a download.
pub(super) async fn show_table(
    ctx: &RequestContext,
    place: BoardPlace,
    choice: PeriodChoice,
    file: Option<ExportFormat>,
) -> Result<Response> {
    let layout = place.build_layout(ctx);
    let reader = place.find_reader(ctx);
    let w = ctx.locale();
    let today = ctx.today;
    let own = &place.own;

    let subject = place.clone();
    let read = ctx.read_transaction(move |tx| {
        let mut counts = matter_counts::count_by_child(tx, subject.own.id)?;
        let own_counts = matter_counts::count_by_state(tx, PlaceListScope::from_ancestors(&subject.ancestors))?;
        counts.insert(subject.own.id, own_counts);

        let totals = overview::load_totals(tx, subject.query(choice.period, today), FigureSet::Table)?;
        Ok((subject.list_children(tx, today)?, counts, totals))
    });
    let (children, counts, totals) = read.await?;

    let build_cell = |at: &Place, measure: Measure| {
        let count = match ProgressFilter::of_measure(measure) {
            Some(filter) => counts.get(&at.id).map_or(0, |counts| counts.count_matching(filter)),
            None => totals.get(&at.id).map_or(0, |totals| totals.sum_in(choice.period, measure, reader)),
        };
        let name = name_measure(measure, &w);
        let unit = name_unit(measure, &w);

        CellView {
            measure,
            heading: if unit.is_empty() { name } else { w.t2("board-heading", "name", name, "unit", unit) },
            value: format_value(measure, count),
            count,
            href: format_list_href(measure, at, choice.period),
        }
    };
    let build_row = |at: &Place, name: String| RowView {
        place: Link::new(choice.board_href(at), name),
        cells: TABLE_MEASURES
            .into_iter()
            .chain([Measure::OpenMatters])
            .map(|measure| build_cell(at, measure))
            .collect(),
    };

    let head = Head {
        crumbs: place.ancestors.iter().rev().map(|at| Link::new(choice.board_href(at), at.name.clone())).collect(),
        facts: vec![choice.describe(&w), w.t("board-no-ranks")],
        folds: vec![
            choice.offer_others(|other| other.table_href(own), today, &w),
            Fold { label: w.t("board-export"), links: choice.list_downloads(own, &w) },
        ],
        ..Head::new(w.t1("board-table-title", "name", &own.name))
    };
    let page = TablePage {
        layout,
        head,
        rows: children.iter().map(|child| build_row(child, child.name.clone())).collect(),
        total: build_row(own, w.t1("overview-all-of", "name", &own.name)),
        related: list_related_pages(ctx, &place),
    };

    match file {
        Some(file) => export_table(file, &page).await,
        None => Page(page).render_ok(),
    }
}

//! Reports of a township or county: the public list of awards, and the funding sources of finished projects.

use super::params;
use app::export::IntoCell;
use app::list_limits::truncate_to_page;
use app::{Locale, Result, cells};
use askama::Template;
use axum::response::Response;
use civic::cash::day_price::WorkdayPrice;
use civic::cash::period::{Period, PeriodRefusal};
use civic::cash::report::AwardReportRow;
use civic::id::PlaceId;
use civic::money::Fen;
use civic::people::standing::{Action, Visibility};
use paper::sheet::{CellContent, SheetCell, SheetGrid, SumFormula};
use store::cash::report::{self, FundingReportRow};
use web::parts::place::read_at_requested_place;
use web::{ExportFormat, FormState, Page, PageLayout, RequestContext, export_sheets_with_formulas};

/// Maximum number of rows in one report.
const REPORT_ROWS_MAX: u32 = 5000;

#[derive(Template)]
#[template(path = "cash/export/reports.html")]
struct ReportsPage {
    layout: PageLayout,
    form: FormState,
    at: String,
    /// Summary sentences of each report; empty while a field has an error.
    awards: Vec<String>,
    sources: Vec<String>,
    may_audit: bool,
}

/// Formats an amount in units of 10,000 yuan (万元), exact to the fen.
fn to_ten_thousand_yuan_cell(amount: Fen) -> SheetCell {
    SheetCell::Number(amount.as_i64(), 6)
}

fn sum_amounts(amounts: impl Iterator<Item = Fen>) -> Fen {
    Fen::new(amounts.fold(0, |sum: i64, one| sum.saturating_add(one.as_i64())))
}

fn build_award_grid(rows: &[AwardReportRow], titles: Vec<String>, w: &Locale) -> SheetGrid {
    let head = [
        "report-n",
        "report-township",
        "report-village",
        "report-hamlet",
        "report-works",
        "report-progress",
        "report-award",
        "list-state",
    ];
    let mut grid =
        SheetGrid::new(&w.t("report-awards"), titles, app::cash::export::header_from_translation_keys(&head, w));
    for (n, row) in (1_i64..).zip(rows) {
        let [township, village, hamlet] = row.place.clone();
        let (progress, state) = (w.enum_label(row.progress), w.enum_label(row.state));
        grid.push_data_row(
            cells![
                n,
                township,
                village,
                hamlet,
                row.works.clone(),
                progress,
                to_ten_thousand_yuan_cell(row.award),
                state
            ]
            .map(CellContent::Value),
        );
    }
    grid.push_column_totals(&w.t("export-total"), &[6]);
    grid
}

/// Builds the funding report: the official form's seven columns in its order, then money for which the form has no
/// column, then the sums.
fn build_funding_source_grid(
    rows: &[FundingReportRow],
    price: Option<&WorkdayPrice>,
    titles: Vec<String>,
    w: &Locale,
) -> SheetGrid {
    let head = [
        "report-township",
        "report-village",
        "report-project",
        "report-levy",
        "report-gifts",
        "report-labour",
        "report-things",
        "report-collective",
        "report-public",
        "report-awarded",
        "report-other",
        "report-money",
        "report-in-kind",
        "report-all",
        "report-days",
    ];
    let mut grid =
        SheetGrid::new(&w.t("report-sources"), titles, app::cash::export::header_from_translation_keys(&head, w));
    for row in rows {
        let (at, own, [township, village, _]) = (grid.next_row_index(), &row.sources, row.place.clone());
        let labour = price.map(|price| price.value_of_workdays(own.days)).unwrap_or_default();
        let amounts = [own.levy, own.gifts, labour, own.things, own.collective, own.public, own.award, own.other]
            .map(to_ten_thousand_yuan_cell);
        let sums = [
            SumFormula::from_cells_of_row(at, [3, 4, 7, 8, 9, 10]),
            SumFormula::from_cells_of_row(at, [5, 6]),
            SumFormula::from_cells_of_row(at, [11, 12]),
        ];
        let values = cells![township, village, row.title.clone()].into_iter().chain(amounts).map(CellContent::Value);
        grid.push_data_row(values.chain(sums.map(CellContent::Sum)).chain([CellContent::Value(own.days.into_cell())]));
    }
    grid.push_column_totals(&w.t("export-total"), &(3..head.len()).collect::<Vec<_>>());
    grid
}

/// Returns notes on how labour and goods were valued.
fn describe_labour_and_goods_valuation(
    rows: &[FundingReportRow],
    price: Option<&WorkdayPrice>,
    w: &Locale,
) -> Vec<String> {
    let unvalued: i64 = rows.iter().map(|row| row.sources.unvalued).sum();
    [super::describe_workday_price(price, w)]
        .into_iter()
        .chain((unvalued > 0).then(|| w.t1("report-unvalued", "n", unvalued)))
        .collect()
}

/// Shows the totals of both reports, or sends one report as a file.
pub(super) async fn show_or_download_reports(ctx: RequestContext, form: FormState) -> Result<Response> {
    let (ancestors, ()) = read_at_requested_place(&ctx, &form, |_, _, _| Ok(())).await?;
    let path: Vec<PlaceId> = ancestors.iter().map(|place| place.id).collect();
    ctx.authorise(&path, Visibility::Public)?;
    let (w, mut form) = (ctx.locale(), params::with_default_period(&ctx, form));
    let (period, price) = (params::parse_period(&ctx, &mut form), params::parse_workday_price(&ctx, &mut form));
    let (mut awards, mut sources) = (Vec::new(), Vec::new());
    if let (Some(period), Some(own), true) = (period, ancestors.first(), form.is_valid()) {
        let (mut posted, mut settled) = load_report_rows(&ctx, own.id, period).await?;
        let titles =
            |key: &str| vec![w.join_list(&[&own.name, &w.t(key)]), app::cash::export::format_period(period, &w)];
        let (file, name) = (
            ExportFormat::from_query(&form).unwrap_or(ExportFormat::Workbook),
            format!("{}-{}", own.code, period.until),
        );
        if truncate_to_page(&mut posted, REPORT_ROWS_MAX) || truncate_to_page(&mut settled, REPORT_ROWS_MAX) {
            form.add_refusal_error(&PeriodRefusal::TooMany { max: REPORT_ROWS_MAX }, "until", &w, &ctx.today);
        } else if form.has_value("table", "awards") {
            return export_sheets_with_formulas(
                file,
                &format!("awards-{name}"),
                vec![build_award_grid(&posted, titles("report-awards"), &w)],
            )
            .await;
        } else if form.has_value("table", "sources") {
            let titles = [
                titles("report-sources"),
                describe_labour_and_goods_valuation(&settled, price.as_ref(), &w),
                vec![w.t("report-unit")],
            ]
            .concat();
            return export_sheets_with_formulas(
                file,
                &format!("sources-{name}"),
                vec![build_funding_source_grid(&settled, price.as_ref(), titles, &w)],
            )
            .await;
        } else {
            let money = w.format_money(&sum_amounts(settled.iter().map(|row| row.sources.total_money())));
            let in_kind =
                w.format_money(&sum_amounts(settled.iter().map(|row| row.sources.in_kind_value(price.as_ref()))));
            awards.push(w.t2(
                "report-awards-sum",
                "n",
                posted.len(),
                "sum",
                w.format_money(&sum_amounts(posted.iter().map(|row| row.award))),
            ));
            sources.push(w.t3("report-sources-sum", "n", settled.len(), "money", money, "kind", in_kind));
            sources.extend(describe_labour_and_goods_valuation(&settled, price.as_ref(), &w));
        }
    }
    let (ok, at) = (form.is_valid(), ancestors.first().map(|place| place.code.to_string()).unwrap_or_default());
    let may_audit = ctx.is_allowed(Action::ReadRecord, &path);
    let page =
        Page(ReportsPage { layout: PageLayout::for_place(&ctx, &ancestors), form, at, awards, sources, may_audit });
    if ok { page.render_ok() } else { page.render_unprocessable() }
}

async fn load_report_rows(
    ctx: &RequestContext,
    place: PlaceId,
    period: Period,
) -> Result<(Vec<AwardReportRow>, Vec<FundingReportRow>)> {
    let rows = REPORT_ROWS_MAX + 1;
    ctx.read_transaction(move |tx| {
        Ok((report::list_awards(tx, place, period, rows)?, report::list_project_funding(tx, place, period, rows)?))
    })
    .await
}

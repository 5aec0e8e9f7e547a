//! The wording and the annexes of reports from before schema 0474. A published report stays as it was.

use super::document::ReportBlock;
use super::records::{EXAMPLES_MAX, format_record_title, quote};
use Measure as F;
use app::programme::narrative::{AnnexTable, Writer, build_table};
use app::programme::report;
use app::{Locale, Result};
use civic::programme::annual_report::{AnnualReport, AnnualReportSection, CountedFigure, Measure};
use civic::token::StrEnum;
use pdf::document::ColumnLayout;
use store::Tx;
use store::programme::annual_report;
use store::programme::annual_report::FigureRecord;
use uuid::Uuid;

fn format_figure(figure: Measure, n: i64, w: &Locale) -> String {
    w.t1(&format!("annual-count-{}", figure.as_str()), "n", n)
}

pub(super) fn compose_section(
    tx: &mut Tx<'_>,
    of: &AnnualReport,
    section: AnnualReportSection,
    w: &Locale,
) -> Result<Vec<ReportBlock>> {
    let mut spans: Vec<report::Span> = Vec::new();
    for &CountedFigure { figure, n, before, .. } in of.figures.iter().filter(|one| section.tells(one.figure)) {
        spans.extend(spans.first().map(|_| (w.t("annual-semicolon"), None)));
        spans.push((format_figure(figure, n, w), Some(figure)));
        spans.extend((before > 0).then(|| (w.t1("annual-before", "n", before), None)));
        let names_examples = figure == F::Programmes
            || matches!(
                section,
                AnnualReportSection::Share | AnnualReportSection::Problems | AnnualReportSection::NextSteps
            );
        if names_examples && figure != F::CoverageGaps {
            let quote = |record: &FigureRecord| quote(&format_record_title(figure, record, w), w);
            let examples: String =
                annual_report::list_records(tx, of, figure, Uuid::nil(), EXAMPLES_MAX)?.iter().map(quote).collect();
            spans.extend((!examples.is_empty()).then(|| (w.t1("annual-examples", "list", examples), None)));
        }
    }
    spans.push((w.t(if spans.is_empty() { "annual-no-records" } else { "annual-full-stop" }), None));
    Ok(vec![ReportBlock::link_figures(of, spans)])
}

pub(super) fn compose_lists(tx: &mut Tx<'_>, of: &AnnualReport, w: &Locale) -> Result<Vec<AnnexTable>> {
    let methods = of
        .figures
        .iter()
        .map(|one| vec![format_figure(one.figure, one.n, w), report::describe_method(of, one.figure, w)]);
    let columns = [("annual-figure", ColumnLayout::Wide), ("annual-method", ColumnLayout::Wide)];

    let mut writer = Writer::for_earlier_layout(tx, of, w);
    Ok(vec![
        writer.compose_ledger()?,
        writer.list_dated_records("resource-wants", F::Wants)?,
        writer.list_dated_records("resource-offers", F::Offers)?,
        writer.list_dated_records("resource-projects", F::Projects)?,
        build_table("annual-methods", &columns, methods.collect(), 0, w),
    ])
}

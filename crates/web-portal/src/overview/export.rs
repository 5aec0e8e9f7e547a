//! Every measure and the stored month ends as a file for programs, with one row for each place.

use super::BoardPlace;
use super::figure::to_sheet_cell;
use app::export::IntoCell;
use app::{Locale, Result, cells};
use axum::response::Response;
use civic::overview::{EXPORTED_MEASURES, FigureReader, Period};
use civic::people::place::Place;
use civic::programme::measure::Measure;
use civic::small_counts::{PublishedCountKind, is_large_enough_to_publish};
use paper::sheet::SheetCell;
use store::overview::{self, FigureSet, MonthlyTotals};
use store::people::place;
use web::{ExportFormat, RequestContext, export_whole_table};

const EXPORTED_VILLAGES_MAX: u32 = 2_000;

fn build_cell(totals: &MonthlyTotals, measure: Measure, period: Period, reader: FigureReader, w: &Locale) -> SheetCell {
    let total = if measure.is_month_end_snapshot() {
        totals.month_end_snapshot(period.until, measure)
    } else {
        Some(totals.sum_in(period, measure, reader))
    };

    match total {
        Some(n) if measure.is_private() && !is_large_enough_to_publish(PublishedCountKind::Group, n) => {
            w.t1("overview-few", "n", PublishedCountKind::Group.min_group_size()).into_cell()
        }
        _ => total.map(|n| to_sheet_cell(measure, n)).into_cell(),
    }
}

pub(super) async fn export_all_measures(
    ctx: &RequestContext,
    file: ExportFormat,
    subject: BoardPlace,
    period: Period,
) -> Result<Response> {
    let w = ctx.locale();
    let today = ctx.today;
    let own = subject.own.id;
    let reader = subject.find_reader(ctx);

    let read = ctx.read_transaction(move |tx| {
        let mut places = subject.list_children(tx, today)?;
        places.extend(place::list_villages(tx, own, today, "", EXPORTED_VILLAGES_MAX)?);
        places.push(subject.own.clone());
        Ok((places, overview::load_totals(tx, subject.query(period, today), FigureSet::Export)?))
    });
    let (mut places, totals) = read.await?;
    places.sort_by_key(|place| place.code.to_string());
    places.dedup_by_key(|place| place.id);

    let nothing = MonthlyTotals::default();
    let build_row = |place: &Place| {
        // A public file must not sort places by lateness either (AF7).
        let is_withheld = |measure| {
            matches!(measure, Measure::LateDuties | Measure::LatePrivateDuties)
                && place.id != own
                && reader == FigureReader::Public
        };
        let mut row = Vec::from(cells![place.code.to_string(), place.name.clone(), period.until]);
        row.extend(EXPORTED_MEASURES.iter().map(|(measure, _)| {
            let totals = totals.get(&place.id).unwrap_or(&nothing);
            (!is_withheld(*measure)).then(|| build_cell(totals, *measure, period, reader, &w)).into_cell()
        }));
        row
    };
    let rows = places.iter().map(build_row).collect();

    let mut head = vec![w.t("overview-col-code"), w.t("overview-col-place"), w.t("overview-col-day")];
    head.extend(EXPORTED_MEASURES.iter().map(|(_, name)| w.t(&format!("counted-{name}"))));
    export_whole_table(file, "overview", head, rows).await
}

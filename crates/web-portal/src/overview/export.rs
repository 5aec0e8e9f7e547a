//! The stored totals as a file, with one row for each place. Cells are numeric, so that a spreadsheet can sum them.

use super::BoardPlace;
use app::export::IntoCell;
use app::{Locale, Result, cells};
use axum::response::Response;
use civic::build::workday::Workdays;
use civic::money::Fen;
use civic::overview::{EXPORTED_MEASURES, Period};
use civic::people::place::Place;
use civic::programme::measure::{Measure, Unit};
use civic::small_counts::{PublishedCountKind, is_large_enough_to_publish};
use paper::sheet::SheetCell;
use store::overview::{self, MonthlyTotals};
use store::people::place;
use web::{ExportFormat, RequestContext, export_whole_table};

const EXPORTED_VILLAGES_MAX: u32 = 2_000;

fn build_cell(totals: Option<&MonthlyTotals>, measure: Measure, period: Period, w: &Locale) -> SheetCell {
    let total = totals.and_then(|totals| {
        if measure.is_month_end_snapshot() {
            totals.month_end_snapshot(period.until, measure)
        } else {
            Some(totals.sum_in(period, measure))
        }
    });

    let is_small = total.is_some_and(|n| !is_large_enough_to_publish(PublishedCountKind::Group, n));
    match measure.unit() {
        _ if measure.is_private() && is_small => {
            w.t1("overview-few", "n", PublishedCountKind::Group.min_group_size()).into_cell()
        }
        Unit::Fen => total.map(Fen::new).into_cell(),
        Unit::QuarterDays => total.map(Workdays::from_quarter_days).into_cell(),
        Unit::Count => total.into_cell(),
    }
}

pub(super) async fn export_overview(
    ctx: &RequestContext,
    file: ExportFormat,
    subject: BoardPlace,
    period: Period,
) -> Result<Response> {
    let w = ctx.locale();
    let today = ctx.today;
    let own = subject.own.id;
    let is_workplace = subject.is_workplace(ctx);

    let read = ctx.read_transaction(move |tx| {
        let mut places = subject.list_children(tx, today)?;
        places.extend(place::list_villages(tx, own, today, "", EXPORTED_VILLAGES_MAX)?);
        places.push(subject.own.clone());
        Ok((places, overview::load_totals_by_place(tx, own, true, period)?))
    });
    let (mut places, totals) = read.await?;
    places.sort_by_key(|place| place.code.to_string());
    places.dedup_by_key(|place| place.id);

    let build_row = |place: &Place| {
        // A public file must not sort places by lateness either (AF7).
        let is_withheld = |measure| {
            matches!(measure, Measure::LateDuties | Measure::LatePrivateDuties) && place.id != own && !is_workplace
        };
        let mut row = Vec::from(cells![place.code.to_string(), place.name.clone(), period.until]);
        row.extend(EXPORTED_MEASURES.iter().map(|(measure, _)| {
            build_cell(totals.get(&place.id).filter(|_| !is_withheld(*measure)), *measure, period, &w)
        }));
        row
    };
    let rows = places.iter().map(build_row).collect();

    let mut head = vec![w.t("overview-col-code"), w.t("overview-col-place"), w.t("overview-col-day")];
    head.extend(EXPORTED_MEASURES.iter().map(|(_, name)| w.t(&format!("counted-{name}"))));
    export_whole_table(file, "overview", head, rows).await
}

//! The pictures on the home page of a county or township: a map to choose a township by, and the place's own past. Neither
//! compares places (limit AF7), so all townships have one tint.

use app::{Locale, Result};
use atlas::{DrawStyle, DrawableGeometry};
use civic::overview::{OverviewMetric, format_month_key};
use civic::people::place::{Place, PlaceLevel};
use civic::time::Day;
use store::overview::{self, MonthlyTotals};
use web::RequestContext;

/// The template's `viewBox` repeats it.
const MAP_SIZE_PIXELS: atlas::MapPoint = [360.0, 240.0];
const MAP_PATH_BYTES_MAX: usize = 8000;
const MONTHS: u16 = 12;

/// One count over the last twelve months and the twelve before. The points lie in a box of 110 by 40.
pub(crate) struct TrendChart {
    pub(crate) title: String,
    pub(crate) totals: String,
    pub(crate) points: String,
    pub(crate) earlier_points: String,
    pub(crate) first_month: String,
    pub(crate) last_month: String,
}

#[derive(Default)]
pub(crate) struct PlaceCharts {
    /// The code and the SVG of each township that has a border.
    pub(crate) regions: Vec<(String, String)>,
    pub(crate) trends: Vec<TrendChart>,
}

/// `None` if nothing was counted in both years.
fn build_trend(totals: &MonthlyTotals, metric: OverviewMetric, today: Day, w: &Locale) -> Option<TrendChart> {
    let list_counts = |skipped: u16| -> Vec<i64> {
        let months = (0..MONTHS).rev().map(|back| format_month_key(today, skipped + back));
        months.map(|month| totals.sum_between_months(&month, &month, metric)).collect()
    };
    let (recent, earlier) = (list_counts(0), list_counts(MONTHS));
    let highest = recent.iter().chain(&earlier).copied().max().filter(|highest| *highest > 0)?;
    let format_points = |counts: &[i64]| {
        let points = counts.iter().enumerate().map(|(i, n)| format!("{},{}", i * 10, 40 - n * 40 / highest));
        points.collect::<Vec<_>>().join(" ")
    };
    Some(TrendChart {
        title: w.enum_label(metric),
        totals: w.t2("place-trend-totals", "n", recent.iter().sum::<i64>(), "earlier", earlier.iter().sum::<i64>()),
        points: format_points(&recent),
        earlier_points: format_points(&earlier),
        first_month: format_month_key(today, MONTHS - 1),
        last_month: format_month_key(today, 0),
    })
}

impl PlaceCharts {
    /// `ancestors` is the place and its ancestors.
    pub(crate) async fn load(ctx: &RequestContext, ancestors: &[Place], children: &[Place]) -> Result<Self> {
        let Some((id, level)) = ancestors.first().map(|own| (own.id, own.kind.level())) else {
            return Ok(Self::default());
        };
        let (ancestors, from) = (ancestors.to_vec(), format_month_key(ctx.today, 2 * MONTHS - 1));
        let read = ctx.read_transaction(move |tx| {
            let mut map = None;
            // A township's villages would be too small for a finger.
            let layers = if level == PlaceLevel::County { store::map::list_active_layers(tx)? } else { Vec::new() };
            if !layers.is_empty()
                && let Some(window) =
                    web::map::viewport::find_viewport_for_place(tx, &ancestors, &layers, MAP_SIZE_PIXELS)?
            {
                map = Some((window, store::map::list_child_outlines(tx, id, window.visible_geometry_query().detail)?));
            }
            Ok((map, overview::load_place_totals(tx, id, &from)?))
        });
        let ((map, totals), w) = (read.await?, ctx.locale());
        let draw = |child: &Place| {
            let (window, outlines) = map.as_ref()?;
            let own = outlines.iter().filter(|(place, _)| *place == child.id);
            let pieces: Vec<_> = own
                .map(|(_, bytes)| DrawableGeometry { pen: DrawStyle::Own, name: Some(&child.name), bytes })
                .collect();
            // `atlas` gives this style a quarter of the budget.
            let bytes_max = 4 * (MAP_PATH_BYTES_MAX / children.len());
            (!pieces.is_empty()).then(|| (child.code.to_string(), atlas::render_svg(window, &pieces, &[], bytes_max)))
        };
        let metrics = [OverviewMetric::Raised, OverviewMetric::Reports, OverviewMetric::Mended];
        Ok(Self {
            regions: children.iter().filter_map(draw).collect(),
            trends: metrics.iter().filter_map(|metric| build_trend(&totals, *metric, ctx.today, &w)).collect(),
        })
    }
}

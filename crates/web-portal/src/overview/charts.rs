//! The three drawings of a place's board: the open matters by stage, the results by month, and the places below.

use super::PeriodChoice;
use super::figure::{format_list_href, format_value, name_unit};
use crate::township_map::TownshipOutline;
use app::Locale;
use askama::Template;
use civic::id::PlaceId;
use civic::overview::Period;
use civic::people::place::Place;
use civic::programme::measure::Measure;
use civic::stage::Stage;
use civic::time::Day;
use civic::token::StrEnum;
use std::collections::BTreeMap;
use std::ops::Range;
use store::lifecycle::matter::{MatterCounts, ProgressFilter};
use store::overview::MonthlyTotals;

/// The smallest of 1, 2, 5, 10, 20, .. that is at least `n`.
fn round_up_to_step(n: i64) -> i64 {
    let mut steps = (0..18).flat_map(|power| [1, 2, 5].map(|digit| digit * 10_i64.pow(power)));
    steps.find(|step| *step >= n).unwrap_or(n)
}

const fn divide_rounding_up(n: i64, by: i64) -> i64 {
    (n + by - 1) / by
}

const CELLS_PER_ROW: i64 = 20;
const CELLS_PER_STAGE_MAX: i64 = 120;
/// From one cell to the next, in the units of the drawing.
const CELL_PITCH: i64 = 9;

struct StageColumn {
    key: &'static str,
    name: String,
    href: String,
    count: i64,
    value: String,
    late_note: Option<String>,
    /// The paths of the cells.
    on_time_cells: String,
    late_cells: String,
    height: i64,
}

#[derive(Template)]
#[template(path = "overview/flow.html")]
pub(super) struct StageFlow {
    columns: Vec<StageColumn>,
    unit: String,
    pub(super) matters_per_cell: i64,
}

fn draw_cells(cells: Range<i64>) -> String {
    let draw = |cell| format!("M{} {}h7v7h-7z", cell % CELLS_PER_ROW * CELL_PITCH, cell / CELLS_PER_ROW * CELL_PITCH);
    cells.map(draw).collect::<Vec<_>>().concat()
}

impl StageFlow {
    pub(super) fn new(place: &Place, counts: &MatterCounts, totals: &MonthlyTotals, today: Day, w: &Locale) -> Self {
        let count_in = |stage| counts.count_matching(ProgressFilter::OpenIn(stage));
        let fullest = Stage::ALL.iter().copied().map(count_in).max().unwrap_or_default();
        let matters_per_cell = round_up_to_step(divide_rounding_up(fullest, CELLS_PER_STAGE_MAX));

        let build_column = |stage: Stage| {
            let count = count_in(stage);
            let late = totals.count_late_matters(today, stage);
            let cells = divide_rounding_up(count, matters_per_cell);
            let on_time_cells = (cells - divide_rounding_up(late, matters_per_cell)).max(0);
            let measure = Measure::of_open_stage(stage);

            StageColumn {
                key: stage.as_str(),
                name: w.t(&format!("board-stage-{}", stage.as_str())),
                href: format_list_href(measure, place, Period::of_running_year(today)),
                count,
                value: format_value(measure, count),
                late_note: (late > 0).then(|| w.t1("place-late", "n", late)),
                on_time_cells: draw_cells(0..on_time_cells),
                late_cells: draw_cells(on_time_cells..cells),
                height: divide_rounding_up(cells, CELLS_PER_ROW) * CELL_PITCH - 2,
            }
        };
        Self {
            columns: Stage::ALL.iter().copied().map(build_column).collect(),
            unit: name_unit(Measure::OpenMatters, w),
            matters_per_cell,
        }
    }
}

/// The template repeats it.
const BASELINE_Y: i64 = 196;
const BAR_HEIGHT_MAX: i64 = 180;
const GRID_LINES: i64 = 4;

struct MonthBars {
    x: i64,
    height: i64,
    earlier_height: i64,
    label: Option<String>,
}

struct GridLine {
    y: i64,
    n: i64,
}

#[derive(Template)]
#[template(path = "overview/months.html")]
pub(super) struct MonthChart {
    months: Vec<MonthBars>,
    grid: Vec<GridLine>,
    /// All the numbers, for a screen reader.
    description: String,
    label: String,
    earlier_label: Option<String>,
}

impl MonthChart {
    /// `None` if the period has no result.
    pub(super) fn new(choice: PeriodChoice, totals: &MonthlyTotals, today: Day, w: &Locale) -> Option<Self> {
        let period = choice.period;
        let days: Vec<Day> = (0..12).map(|month| period.from.plus_months(month)).collect();
        let count = |day: Day| if day <= period.until { totals.count_in_month(day, Measure::Results) } else { 0 };
        let count_earlier = |day: Day| totals.count_year_ago(day, today, Measure::Results);
        let counts: Vec<i64> = days.iter().copied().map(count).collect();
        let earlier_counts: Vec<i64> = days.iter().copied().map(count_earlier).collect();
        if counts.iter().all(|n| *n == 0) {
            return None;
        }

        let highest = counts.iter().chain(&earlier_counts).copied().fold(1, i64::max);
        let step = round_up_to_step(divide_rounding_up(highest, GRID_LINES));
        let scale = |n: i64| n * BAR_HEIGHT_MAX / highest;
        let grid = (1..=highest / step).map(|line| GridLine { y: BASELINE_Y - scale(line * step), n: line * step });

        let build_bars = |(at, day): (i64, &Day)| MonthBars {
            x: 30 + at * 24,
            height: scale(count(*day)),
            earlier_height: scale(count_earlier(*day)),
            label: (at % 2 == 1).then(|| w.t1("place-month", "n", i64::from(day.month()))),
        };

        let label = choice.label(w);
        let earlier_label = earlier_counts.iter().any(|n| *n > 0).then(|| {
            let year = (period.from.year() - 1).to_string();
            if choice.is_calendar_year { w.t1("board-year", "year", year) } else { w.t("board-year-before") }
        });
        let describe = |label: &str, counts: &[i64]| {
            let numbers: Vec<String> = counts.iter().map(ToString::to_string).collect();
            w.t2("board-months-series", "period", label, "counts", w.join_names(&numbers))
        };
        let earlier_series = earlier_label.as_deref().map(|label| describe(label, &earlier_counts));

        Some(Self {
            months: (0..).zip(&days).map(build_bars).collect(),
            grid: grid.collect(),
            description: describe(&label, &counts) + &earlier_series.unwrap_or_default(),
            label,
            earlier_label,
        })
    }
}

#[derive(Clone)]
struct Tint {
    class: &'static str,
    label: String,
}

struct PlaceTile {
    href: String,
    name: String,
    tint: Tint,
    outline: Option<String>,
}

/// The places below, in three tints by their open matters. Many open matters are no fault, and no tint shows lateness (AF7).
#[derive(Template)]
#[template(path = "overview/places.html")]
pub(super) struct PlaceChart {
    label: String,
    /// The places that the map draws.
    drawn: Vec<PlaceTile>,
    /// The places without an outline.
    listed: Vec<PlaceTile>,
    tints: [Tint; 3],
}

pub(super) struct PlacesBelow {
    pub(super) places: Vec<Place>,
    pub(super) counts: BTreeMap<PlaceId, MatterCounts>,
    pub(super) outlines: Vec<TownshipOutline>,
}

impl PlacesBelow {
    pub(super) fn count_open(&self, place: &Place) -> i64 {
        self.counts.get(&place.id).map_or(0, |counts| counts.count_matching(ProgressFilter::Open))
    }
}

impl PlaceChart {
    /// `None` if no place below has an open matter.
    pub(super) fn new(below: &PlacesBelow, href: impl Fn(&Place) -> String, w: &Locale) -> Option<Self> {
        let open =
            Some(below.places.iter().map(|place| below.count_open(place)).sum::<i64>()).filter(|open| *open > 0)?;
        // The middle tint lies around the mean, so that one busy place does not make all others look alike.
        let step = round_up_to_step(open / i64::try_from(below.places.len()).ok()? / 2).max(2);
        let tints = [
            Tint { class: "few", label: w.t1("board-tint-few", "n", step) },
            Tint { class: "some", label: w.t2("board-tint-some", "from", step, "until", 2 * step - 1) },
            Tint { class: "many", label: w.t1("board-tint-many", "n", 2 * step) },
        ];

        let build_tile = |place: &Place| {
            let [few, some, many] = &tints;
            let tint = match below.count_open(place) / step {
                0 => few,
                1 => some,
                _ => many,
            };
            let outline = below.outlines.iter().find(|outline| outline.place.id == place.id);
            PlaceTile {
                href: href(place),
                name: place.name.clone(),
                tint: tint.clone(),
                outline: outline.map(|outline| outline.svg.clone()),
            }
        };
        let (drawn, listed) = below.places.iter().map(build_tile).partition(|tile| tile.outline.is_some());

        Some(Self { label: w.t("place-townships"), drawn, listed, tints })
    }
}

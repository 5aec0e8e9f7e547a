//! Totals by place and month. The worker stores them, so that a board's cost does not grow with the county's matters.
//!
//! A figure must equal its list, which is read live. So the totals carry the day and the length of the record at which they
//! were counted, and `load_totals` counts anew until the worker has caught up.

use crate::lifecycle::matter::{PlaceListScope, ProgressFilter};
use crate::lifecycle::matter_counts::{self, MatterCounts};
use crate::people::place;
use crate::programme::measures;
use crate::{Db, FromRow, Result, RowReader, Tx, UnauditedWriteReason, args, sql, wait};
use civic::id::{CountyId, PlaceId};
use civic::overview::{EXPORTED_MEASURES, FigureReader, HEAD_MEASURES, Period, format_month_key};
use civic::people::place::PlaceLevel;
use civic::programme::annual_report::{first_day_of_month, first_day_of_year};
use civic::programme::measure::Measure;
use civic::stage::Stage;
use civic::time::Day;
use civic::token::StrEnum;
use std::collections::{BTreeMap, BTreeSet};

/// Number of child places that are counted.
const CHILD_PLACES_MAX: u32 = 500;
/// Number of rows written per transaction.
const ROWS_PER_WRITE: usize = 500;
/// The names of two rows of the county's running month, which say when its totals were counted.
const COUNTED_DAY: &str = "counted_day";
const COUNTED_ENTRIES: &str = "counted_entries";

/// The worker counts two whole years again, so that the past year can be compared with the one before.
fn first_recomputed_day(today: Day) -> Day {
    first_day_of_year(today).plus_years(-2)
}

/// The totals of one place, by month and stored name.
#[derive(Clone, Debug, Default)]
pub struct MonthlyTotals(BTreeMap<(String, String), i64>);

pub type TotalsByPlace = BTreeMap<PlaceId, MonthlyTotals>;

fn name_late_matters(stage: Stage) -> String {
    format!("late_matters.{}", stage.as_str())
}

fn name_first_due(measure: Measure) -> String {
    format!("{}.first_due", measure.stored_name())
}

/// The part of a month, one year ago, that matches the running month so far.
fn name_year_ago(measure: Measure) -> String {
    format!("{}.year_ago", measure.stored_name())
}

/// Whether its totals count events, and are counted again when a past month changes.
fn is_recounted(name: &str) -> bool {
    let exported = EXPORTED_MEASURES.iter().map(|(measure, _)| *measure);
    exported
        .chain([Measure::PrivateNeeds])
        .any(|measure| measure.stored_name() == name && !measure.is_month_end_snapshot())
}

fn sum_months(period: Period, count: impl Fn(Day) -> i64) -> i64 {
    (0..).map(|month| period.from.plus_months(month)).take_while(|day| *day <= period.until).map(count).sum()
}

/// Adds the measure's unlisted part, as far as the reader may know it.
fn count_for_reader(measure: Measure, reader: FigureReader, count: impl Fn(Measure) -> i64) -> i64 {
    count(measure) + measure.unlisted_part().map_or(0, |part| reader.count_shown(count(part)))
}

/// A day as a number that sorts like it, such as 20260412.
fn encode_day(day: Day) -> i64 {
    i64::from(day.year()) * 10_000 + i64::from(day.month()) * 100 + i64::from(day.day())
}

fn decode_day(n: i64) -> Option<Day> {
    Day::new((n / 10_000).try_into().ok()?, (n / 100 % 100).try_into().ok()?, (n % 100).try_into().ok()?)
}

impl MonthlyTotals {
    fn find(&self, month: Day, name: &str) -> Option<i64> {
        self.0.get(&(format_month_key(month), name.to_owned())).copied()
    }

    /// The total of the month in which `day` lies.
    pub fn count_in_month(&self, day: Day, measure: Measure) -> i64 {
        self.find(day, measure.stored_name()).unwrap_or_default()
    }

    /// Returns how things stood at the end of a day's month, or `None` if the place was not counted in that month.
    pub fn month_end_snapshot(&self, day: Day, measure: Measure) -> Option<i64> {
        self.find(day, Measure::PublicMatters.stored_name()).map(|_| self.count_in_month(day, measure))
    }

    /// The figure for the period that was loaded.
    pub fn sum_in(&self, period: Period, measure: Measure, reader: FigureReader) -> i64 {
        count_for_reader(measure, reader, |part| sum_months(period, |day| self.count_in_month(day, part)))
    }

    /// The total of the month a year before `day`. Beside the running month, it ends where that does.
    pub fn count_year_ago(&self, day: Day, today: Day, measure: Measure) -> i64 {
        if format_month_key(day) == format_month_key(today) {
            self.find(today, &name_year_ago(measure)).unwrap_or_default()
        } else {
            self.count_in_month(day.plus_years(-1), measure)
        }
    }

    /// The figure for the same days of the year before.
    pub fn sum_year_before(&self, period: Period, today: Day, measure: Measure, reader: FigureReader) -> i64 {
        count_for_reader(measure, reader, |part| sum_months(period, |day| self.count_year_ago(day, today, part)))
    }

    pub fn count_late_matters(&self, today: Day, stage: Stage) -> i64 {
        self.find(today, &name_late_matters(stage)).unwrap_or_default()
    }

    /// The earliest deadline among the delays of one kind.
    pub fn find_first_due(&self, today: Day, measure: Measure) -> Option<Day> {
        self.find(today, &name_first_due(measure)).and_then(decode_day)
    }
}

/// Counts at the place `within` and below it.
struct Tally {
    within: PlaceId,
    level: PlaceLevel,
    today: Day,
    totals: TotalsByPlace,
}

/// The village and the township of something that is counted.
type Area = [Option<PlaceId>; 2];

impl Tally {
    fn merge(&mut self, area: Area, month: &str, name: &str, n: i64, combine: fn(i64, i64) -> i64) {
        for place in area.into_iter().flatten().chain([self.within]).collect::<BTreeSet<_>>() {
            let total = self.totals.entry(place).or_default().0.entry((month.to_owned(), name.to_owned()));
            total.and_modify(|total| *total = combine(*total, n)).or_insert(n);
        }
    }

    fn add_today(&mut self, area: Area, name: &str, n: i64) {
        self.merge(area, &format_month_key(self.today), name, n, i64::saturating_add);
    }

    /// `statement` gives the monthly totals of one or more measures.
    fn count_measures(
        &self,
        tx: &mut Tx<'_>,
        statement: &'static str,
        period: Period,
    ) -> Result<Vec<measures::MonthlyFigure>> {
        let statement =
            if self.level >= PlaceLevel::Village { measures::narrow_to_village(statement) } else { statement };
        tx.fetch_whole(statement, args![self.within, period.from, period.until, uuid::Uuid::nil()])
    }

    fn add_measures(&mut self, tx: &mut Tx<'_>, statement: &'static str, period: Period) -> Result<()> {
        for measures::MonthlyFigure { area, month, value, measure } in self.count_measures(tx, statement, period)? {
            let month = if measure.is_month_end_snapshot() { format_month_key(self.today) } else { month };
            self.merge(area, &month, measure.stored_name(), value, i64::saturating_add);
        }
        Ok(())
    }

    fn add_year_ago(&mut self, tx: &mut Tx<'_>) -> Result<()> {
        let period = Period { from: first_day_of_month(self.today), until: self.today }.year_before();
        for figure in self.count_measures(tx, measures::MONTHLY_OF_HEAD.as_str(), period)? {
            self.add_today(figure.area, &name_year_ago(figure.measure), figure.value);
        }
        Ok(())
    }

    fn add_board(&mut self, tx: &mut Tx<'_>, period: Period) -> Result<()> {
        self.add_measures(
            tx,
            measures::MONTHLY_OF_HEAD.as_str(),
            Period { from: period.year_before().from, ..period },
        )?;
        self.add_measures(tx, measures::MONTHLY_OF_LATE_RECORDS.as_str(), Period::of_running_year(self.today))?;
        self.add_year_ago(tx)?;
        self.add_delays(tx)
    }

    fn add_everything(&mut self, tx: &mut Tx<'_>, period: Period) -> Result<()> {
        self.add_measures(tx, measures::MONTHLY_OF_EXPORT.as_str(), period)?;
        self.add_duties(tx)?;
        self.add_delays(tx)?;

        let scope = match self.level {
            PlaceLevel::County => PlaceListScope::County,
            PlaceLevel::Township => PlaceListScope::Township(self.within),
            _ => PlaceListScope::Village(self.within),
        };
        self.put_matter_counts(self.within, &matter_counts::count_by_state(tx, scope)?);

        let townships = match self.level {
            PlaceLevel::County => self.put_matter_counts_below(tx, self.within)?,
            PlaceLevel::Township => vec![self.within],
            _ => Vec::new(),
        };
        townships.into_iter().try_for_each(|township| self.put_matter_counts_below(tx, township).map(drop))
    }

    fn add_delays(&mut self, tx: &mut Tx<'_>) -> Result<()> {
        for count in wait::count_delays(tx, self.within, self.level, self.today)? {
            let area = [count.village, count.township];
            self.add_today(area, count.measure.stored_name(), count.n);
            if let Some(due) = count.first_due {
                self.merge(
                    area,
                    &format_month_key(self.today),
                    &name_first_due(count.measure),
                    encode_day(due),
                    i64::min,
                );
            }
        }

        for matter in wait::list_late_matters(tx, self.within, self.level, self.today)? {
            if let Some(stage) = matter.status.stage {
                self.add_today([matter.village, matter.township], &name_late_matters(stage), 1);
            }
        }
        Ok(())
    }

    /// Adds the pending tasks of committees and offices, counted the same way as in their own task lists.
    fn add_duties(&mut self, tx: &mut Tx<'_>) -> Result<()> {
        for owed in wait::count_pending_staff_tasks(tx, self.today)? {
            let area = [owed.village, owed.township];
            if self.level != PlaceLevel::County && !area.contains(&Some(self.within)) {
                continue;
            }

            if owed.unsorted {
                self.add_today(area, Measure::PrivateDuties.stored_name(), owed.all);
            } else {
                self.add_today(area, Measure::Duties.stored_name(), owed.all);
                self.add_today(area, Measure::LateDuties.stored_name(), owed.late);
            }
        }
        Ok(())
    }

    fn put_matter_counts(&mut self, place: PlaceId, counts: &MatterCounts) {
        for (measure, name) in EXPORTED_MEASURES {
            if let Some(filter) = ProgressFilter::of_measure(measure) {
                let key = (format_month_key(self.today), name.to_owned());
                self.totals.entry(place).or_default().0.insert(key, counts.count_matching(filter));
            }
        }
    }

    /// Records today's matter counts of the places directly below `parent`, and returns those places.
    fn put_matter_counts_below(&mut self, tx: &mut Tx<'_>, parent: PlaceId) -> Result<Vec<PlaceId>> {
        let mut counts = matter_counts::count_by_child(tx, parent)?;
        let children = place::list_children(tx, parent, self.today, "", CHILD_PLACES_MAX)?;
        for child in &children {
            self.put_matter_counts(child.id, &counts.remove(&child.id).unwrap_or_default());
        }
        Ok(children.iter().map(|child| child.id).collect())
    }
}

/// How far the record had come when the totals were last counted, and how far it is now.
struct CountedMark {
    day_of_month: Option<i64>,
    entries_then: Option<i64>,
    entries_now: i64,
}

/// A rebuild of the derived rows makes no entry, so a mark from before its end must not fit afterwards.
fn load_mark(tx: &mut Tx<'_>, root: PlaceId, today: Day) -> Result<CountedMark> {
    let (day_of_month, entries_then, entries_now) = tx.fetch_one(
        sql!(
            "SELECT MAX(CASE WHEN o.what = $4 THEN o.n END), MAX(CASE WHEN o.what = $5 THEN o.n END),
                 CASE WHEN EXISTS (SELECT 1 FROM wait_unfilled WHERE county_id = $1) THEN -1
                     ELSE COALESCE((SELECT seq FROM entry_head WHERE county_id = $1), 0)
                         + (SELECT COUNT(*) FROM entry WHERE county_id = $1 AND seq IS NULL) END
             FROM overview o WHERE o.county_id = $1 AND o.place_id = $2 AND o.month = $3 AND o.what IN ($4, $5)"
        ),
        args![root, format_month_key(today), COUNTED_DAY, COUNTED_ENTRIES],
    )?;
    Ok(CountedMark { day_of_month, entries_then, entries_now })
}

/// Computes all totals of a county.
fn compute_totals(tx: &mut Tx<'_>, root: PlaceId, today: Day) -> Result<TotalsByPlace> {
    let mut tally = Tally { within: root, level: PlaceLevel::County, today, totals: TotalsByPlace::new() };
    tally.add_everything(tx, Period { from: first_recomputed_day(today), until: today })?;
    tally.add_year_ago(tx)?;
    Ok(tally.totals)
}

#[derive(Clone)]
struct OverviewRow {
    place: PlaceId,
    month: String,
    name: String,
    n: i64,
}

impl FromRow for OverviewRow {
    const TABLE: &'static str = "overview";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self { place: row.get()?, month: row.get()?, name: row.get()?, n: row.get()? })
    }
}

/// A zero needs no row, except that of `PublicMatters`, which shows that the place was counted.
fn needs_row(name: &str, n: i64) -> bool {
    n != 0 || name == Measure::PublicMatters.stored_name()
}

/// Lists the rows to write, the mark last, so that it never vouches for totals that are half written.
fn list_changed_rows(tx: &mut Tx<'_>, today: Day) -> Result<Vec<OverviewRow>> {
    let root = place::get_root(tx)?.id;
    let running_month = format_month_key(today);

    let mut totals = BTreeMap::new();
    for (place, own) in compute_totals(tx, root, today)? {
        totals.extend(own.0.into_iter().map(|((month, name), n)| ((place, month, name), n)));
    }
    let entries = load_mark(tx, root, today)?.entries_now;
    for (name, n) in [(COUNTED_DAY, today.day().into()), (COUNTED_ENTRIES, entries)] {
        totals.insert((root, running_month.clone(), name.to_owned()), n);
    }
    totals.retain(|(_, _, name), n| needs_row(name, *n));

    let stored: Vec<OverviewRow> = tx.fetch_whole(
        sql!("SELECT place_id, month, what, n FROM overview WHERE county_id = $1 AND month >= $2 LIMIT 2000000"),
        args![format_month_key(first_recomputed_day(today))],
    )?;
    for row in stored.into_iter().filter(|row| row.month == running_month || is_recounted(&row.name)) {
        let key = (row.place, row.month, row.name);
        if *totals.entry(key.clone()).or_insert(0) == row.n {
            totals.remove(&key);
        }
    }

    let mut rows: Vec<_> =
        totals.into_iter().map(|((place, month, name), n)| OverviewRow { place, month, name, n }).collect();
    rows.sort_by_key(|row| [COUNTED_DAY, COUNTED_ENTRIES].contains(&row.name.as_str()));
    Ok(rows)
}

/// Updates a county's totals and returns how many rows changed. The snapshots of past months are not recomputed.
pub fn refresh_totals(db: &Db, county: CountyId, today: Day) -> Result<usize> {
    let changed = db.read_blocking(county, move |tx| list_changed_rows(tx, today))?;

    // Counted from the end, so that both rows of the mark share the last transaction.
    for rows in changed.rchunks(ROWS_PER_WRITE).rev() {
        let rows = rows.to_vec();
        db.write_blocking(county, move |tx| {
            for row in &rows {
                upsert_total(tx, row)?;
            }
            Ok::<_, crate::Error>(tx.commit_unaudited(UnauditedWriteReason::Summary, ()))
        })?;
    }
    Ok(changed.len())
}

fn upsert_total(tx: &mut Tx<'_>, row: &OverviewRow) -> Result<()> {
    if needs_row(&row.name, row.n) {
        tx.execute(
            sql!(
                "INSERT INTO overview (county_id, place_id, month, what, n) VALUES ($1, $2, $3, $4, $5)
                 ON CONFLICT (county_id, place_id, month, what) DO UPDATE SET n = excluded.n"
            ),
            args![row.place, &row.month, &row.name, row.n],
        )?;
    } else {
        tx.execute(
            sql!("DELETE FROM overview WHERE county_id = $1 AND place_id = $2 AND month = $3 AND what = $4"),
            args![row.place, &row.month, &row.name],
        )?;
    }
    Ok(())
}

fn group_by_place(rows: Vec<OverviewRow>) -> TotalsByPlace {
    let mut all = TotalsByPlace::new();
    for row in rows {
        all.entry(row.place).or_default().0.insert((row.month, row.name), row.n);
    }
    all
}

/// The figures that a page needs. Nothing else is counted for it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FigureSet {
    /// For the place alone: `HEAD_MEASURES` and the confirmed results, the same for the year before, and today's delays.
    Board,
    /// `TABLE_MEASURES`, for the place and its children.
    Table,
    /// `EXPORTED_MEASURES`, for the place and all townships and villages in it.
    Export,
}

#[derive(Clone, Copy, Debug)]
pub struct TotalsQuery {
    pub root: PlaceId,
    pub place: PlaceId,
    pub level: PlaceLevel,
    /// Begins on a month's first day, and ends on a month's last day or today.
    pub period: Period,
    pub today: Day,
}

fn load_stored_board(tx: &mut Tx<'_>, query: TotalsQuery) -> Result<TotalsByPlace> {
    let [first, second, third, fourth] = HEAD_MEASURES.map(Measure::stored_name);
    let rows = tx.fetch_whole(
        sql!(
            "SELECT place_id, month, what, n FROM overview WHERE county_id = $1 AND place_id = $2 AND month >= $3
                 AND (month = $4 OR what IN ($5, $6, $7, $8, $9, $10)) LIMIT 10000"
        ),
        args![
            query.place,
            format_month_key(query.period.year_before().from),
            format_month_key(query.today),
            first,
            second,
            third,
            fourth,
            Measure::PrivateNeeds.stored_name(),
            Measure::ConfirmedResults.stored_name()
        ],
    )?;
    Ok(group_by_place(rows))
}

fn load_stored_places(tx: &mut Tx<'_>, query: TotalsQuery, set: FigureSet) -> Result<TotalsByPlace> {
    // CROSS JOIN makes SQLite begin with the places. Otherwise it reads the sums of every place and year.
    let rows = tx.fetch_whole(
        sql!(
            "SELECT o.place_id, o.month, o.what, o.n FROM place p CROSS JOIN overview o
             WHERE p.county_id = $1 AND (p.id = $2 OR p.parent_id = $2 OR ($3 AND (p.township_id = $2 OR p.root_id = $2)))
                 AND o.county_id = $1 AND o.place_id = p.id AND o.month >= $4 AND o.month <= $5 LIMIT 1000000"
        ),
        args![query.place, set == FigureSet::Export, format_month_key(query.period.from), format_month_key(query.period.until)],
    )?;
    Ok(group_by_place(rows))
}

/// Loads exact totals: the stored ones while they are current, and otherwise it counts.
pub fn load_totals(tx: &mut Tx<'_>, query: TotalsQuery, set: FigureSet) -> Result<TotalsByPlace> {
    let TotalsQuery { place, level, period, today, .. } = query;
    let mark = load_mark(tx, query.root, today)?;
    let is_current =
        mark.day_of_month == Some(today.day().into()) && mark.entries_then.unwrap_or(0) == mark.entries_now;
    let first_day = if set == FigureSet::Board { period.year_before().from } else { period.from };

    if is_current && first_day >= first_recomputed_day(today) {
        return if set == FigureSet::Board { load_stored_board(tx, query) } else { load_stored_places(tx, query, set) };
    }

    let mut tally = Tally { within: place, level, today, totals: TotalsByPlace::new() };
    match set {
        FigureSet::Board => tally.add_board(tx, period)?,
        FigureSet::Table => tally.add_measures(tx, measures::MONTHLY_OF_TABLE.as_str(), period)?,
        FigureSet::Export => {
            // How things stood at the end of a past month cannot be counted again.
            tally.totals = load_stored_places(tx, query, set)?;
            let running_month = format_month_key(today);
            for totals in tally.totals.values_mut() {
                totals.0.retain(|(month, name), _| *month != running_month && !is_recounted(name));
            }
            tally.add_everything(tx, period)?;
        }
    }
    Ok(tally.totals)
}

/// Lists the code and name of each place directly below `parent` that had an overdue duty at the last count, by code.
pub fn list_late_children(tx: &mut Tx<'_>, parent: PlaceId, today: Day) -> Result<Vec<(String, String)>> {
    let rows = tx.fetch_all(
        sql!(
            "SELECT p.code, p.name FROM place p WHERE p.county_id = $1 AND p.parent_id = $2 AND EXISTS (SELECT 1 FROM overview o
                 WHERE o.county_id = $1 AND o.place_id = p.id AND o.month = $3 AND o.what IN ($4, $5)) ORDER BY p.code LIMIT $6"
        ),
        args![
            parent,
            format_month_key(today),
            Measure::LateDuties.stored_name(),
            Measure::LatePrivateDuties.stored_name(),
            CHILD_PLACES_MAX
        ],
    )?;
    Ok(place::shorten_names(rows, |(_, name): &mut (String, String)| name))
}

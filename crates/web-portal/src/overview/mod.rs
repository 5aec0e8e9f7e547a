//! A place's board, its table by place, its export, and the list behind each figure (`docs/reference/board.md`).

mod board;
mod charts;
mod delays;
mod export;
mod figure;
mod records;
mod table;

use app::{Error, Locale, Result};
use axum::extract::Path;
use axum::response::Response;
use civic::id::PlaceId;
use civic::overview::{FigureReader, Period};
use civic::people::place::{Place, PlaceCode, PlaceLevel, find_village};
use civic::people::standing::{Action, Visibility};
use civic::programme::annual_report::choose_period_end;
use civic::time::Day;
use store::overview::TotalsQuery;
use store::people::place;
use web::pattern::{Fold, Link};
use web::{ExportFormat, FormState, MenuEntry, PageLayout, RequestContext, Route, redirect_see_other};

/// Maximum number of child places on a page.
const CHILD_PLACES_MAX: u32 = 200;
/// The value of `year` for the last twelve months.
const RECENT_MONTHS: &str = "recent";

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/p/{code}/overview", Action::ReadPublic, MenuEntry::Place, show_overview).with_page_caching(),
        Route::get("/p/{code}/figures/{measure}", Action::ReadPublic, MenuEntry::Place, records::show_figure)
            .with_page_caching(),
    ]
}

/// The county, township or village that a page is about.
#[derive(Clone)]
struct BoardPlace {
    own: Place,
    /// Begins with `own`.
    ancestors: Vec<Place>,
}

impl BoardPlace {
    async fn load(ctx: &RequestContext, code: &str) -> Result<Self> {
        let code = PlaceCode::parse(code).ok_or(Error::NotFound)?;
        let today = ctx.today;
        let (own, ancestors) =
            ctx.read_transaction(move |tx| Ok(place::get_place_and_ancestors(tx, code, today)?)).await?;
        Ok(Self { own, ancestors })
    }

    /// These pages only count, so they offer no correction.
    fn build_layout(&self, ctx: &RequestContext) -> PageLayout {
        let mut layout = PageLayout::for_place(ctx, &self.ancestors).with_office_style();
        layout.way_back = None;
        layout
    }

    fn list_ids(&self) -> Vec<PlaceId> {
        self.ancestors.iter().map(|place| place.id).collect()
    }

    /// Whether the user reads the work list here, and so knows of private needs and of who is late.
    fn is_workplace(&self, ctx: &RequestContext) -> bool {
        ctx.is_allowed(Action::ReadWork, &self.list_ids()) && !ctx.is_desk_only()
    }

    fn find_reader(&self, ctx: &RequestContext) -> FigureReader {
        if self.is_workplace(ctx) { FigureReader::Staff } else { FigureReader::Public }
    }

    fn query(&self, period: Period, today: Day) -> TotalsQuery {
        TotalsQuery {
            root: self.ancestors.last().unwrap_or(&self.own).id,
            place: self.own.id,
            level: self.own.kind.level(),
            period,
            today,
        }
    }

    /// A village has none, because a hamlet is too small to be counted separately.
    fn list_children(&self, tx: &mut store::Tx<'_>, today: Day) -> Result<Vec<Place>> {
        if self.own.kind.level() > PlaceLevel::Township {
            return Ok(Vec::new());
        }
        Ok(place::list_children(tx, self.own.id, today, "", CHILD_PLACES_MAX)?)
    }
}

/// What the query field `year` chooses.
#[derive(Clone, Copy)]
struct PeriodChoice {
    period: Period,
    is_calendar_year: bool,
}

impl PeriodChoice {
    fn parse(text: &str, today: Day) -> Option<Self> {
        if text == RECENT_MONTHS {
            return Some(Self::of_recent_months(today));
        }
        Period::of_year(text.parse().ok()?, today).map(Self::of_year)
    }

    const fn of_year(period: Period) -> Self {
        Self { period, is_calendar_year: true }
    }

    fn of_recent_months(today: Day) -> Self {
        Self { period: Period::of_recent_months(today), is_calendar_year: false }
    }

    /// The year on which offices report today.
    fn of_reported_year(today: Day) -> Self {
        Self::of_year(Period::of_running_year(choose_period_end(today)))
    }

    fn value(self) -> String {
        if self.is_calendar_year { self.period.from.year().to_string() } else { RECENT_MONTHS.to_owned() }
    }

    fn label(self, w: &Locale) -> String {
        if self.is_calendar_year { w.t1("board-year", "year", self.value()) } else { w.t("board-recent") }
    }

    fn is_whole_year(self) -> bool {
        self.is_calendar_year && self.period.until.plus_days(1).year() > self.period.from.year()
    }

    fn describe(self, w: &Locale) -> String {
        if self.is_whole_year() {
            w.t1("board-whole-year", "year", self.value())
        } else {
            w.format_month_range(&self.period.from, &self.period.until)
        }
    }

    fn board_href(self, place: &Place) -> String {
        format!("/p/{}/overview?year={}", place.code, self.value())
    }

    fn table_href(self, place: &Place) -> String {
        format!("{}&view=places", self.board_href(place))
    }

    /// The fold that offers the other periods.
    fn offer_others(self, href: impl Fn(Self) -> String, today: Day, w: &Locale) -> Fold {
        let years = [today.year(), today.year() - 1].into_iter().filter_map(|year| Period::of_year(year, today));
        let others = years.map(Self::of_year).chain([Self::of_recent_months(today)]);
        let links = others.filter(|other| other.value() != self.value());
        Fold { label: self.label(w), links: links.map(|other| Link::new(href(other), other.label(w))).collect() }
    }

    fn list_downloads(self, place: &Place, w: &Locale) -> Vec<Link> {
        let href = self.table_href(place);
        vec![
            Link::new(format!("{href}&as=xlsx"), w.t("list-xlsx")),
            Link::new(format!("{href}&as=csv"), w.t("list-csv")),
        ]
    }
}

async fn show_overview(ctx: RequestContext, Path(code): Path<String>, fields: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let place = BoardPlace::load(&ctx, &code).await?;
    if place.own.kind.level() == PlaceLevel::Hamlet {
        let village = find_village(&place.ancestors).ok_or(Error::NotFound)?;
        return Ok(redirect_see_other(&format!("/p/{}/overview", village.code)));
    }

    let today = ctx.today;
    let asked = PeriodChoice::parse(fields.value("year"), today);
    match (fields.value("view"), ExportFormat::from_query(&fields)) {
        ("places", file) => {
            table::show_table(&ctx, place, asked.unwrap_or_else(|| PeriodChoice::of_reported_year(today)), file).await
        }
        (_, Some(file)) => {
            let period = asked.map_or_else(|| Period::of_recent_months(today), |choice| choice.period);
            export::export_all_measures(&ctx, file, place, period).await
        }
        ("wall", None) => board::show_wall(&ctx, place, asked).await,
        _ => board::show_board(&ctx, place, asked).await,
    }
}

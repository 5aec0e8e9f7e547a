//! The page behind a figure: the measure's definition, and the records that it counts at a place or for an organisation.

use super::BoardPlace;
use super::figure::{describe_if_small, find_own_list_href, name_measure};
use app::lifecycle::matter::format_status;
use app::list_limits::to_length;
use app::programme::report::format_amount;
use app::{Error, Locale, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::OrganisationId;
use civic::overview::{DELAY_MEASURES, FigureReader, Period};
use civic::people::place::{PlaceLevel, find_village};
use civic::people::standing::Visibility;
use civic::programme::annual_report::first_day_of_year;
use civic::programme::measure::{Measure, Unit};
use civic::stage::Stage;
use civic::time::Day;
use civic::token::StrEnum;
use store::programme::annual_report::FigureRecord;
use store::programme::figure_list::{self, FigureQuery};
use store::wait::{self, LateMatter, ListedPendingTask};
use web::pattern::{Head, Link, Pager};
use web::{FormState, Page, PageLayout, RequestContext, pending_task, redirect_see_other};
use web_works::programme::{format_record_title, format_record_url};

const ROWS_PER_PAGE: u32 = 50;
/// A page reads all rows before it, so the last one is bounded.
const PAGES_MAX: u32 = 2000;

struct RowView {
    href: Option<String>,
    title: String,
    detail: String,
    place: String,
    day: String,
    /// What the row adds to the figure, in the measure's stored unit.
    amount: i64,
    /// The amount or the delay in words. Empty for a row that simply counts one.
    value: String,
}

/// One page of a list.
struct Listing {
    rows: Vec<RowView>,
    row_count: i64,
    total: i64,
}

enum FigureContent {
    List(Listing),
    /// All that this reader learns is the number, or that it is small.
    Number(String),
    DefinitionOnly,
}

#[derive(Template)]
#[template(path = "overview/figure.html")]
struct FigurePage {
    layout: PageLayout,
    head: Head,
    definition: String,
    note: Option<String>,
    rows: Vec<RowView>,
    is_delay: bool,
    /// Delays stand in the order of their deadlines, so in public their places would read as a ranking (limit AF7).
    shows_places: bool,
    has_values: bool,
    pager: Option<Pager>,
}

struct FigureRequest {
    measure: Measure,
    period: Period,
    organisation: Option<OrganisationId>,
    /// Narrows the late matters.
    stage: Option<Stage>,
    page: u32,
}

impl FigureRequest {
    fn parse(measure: &str, fields: &FormState, today: Day) -> Result<Self> {
        let measure = Measure::parse(measure).ok_or(Error::NotFound)?;
        let organisation = Some(fields.value("organisation")).filter(|id| !id.is_empty());
        let organisation = organisation.map(|id| OrganisationId::parse(id).ok_or(Error::NotFound)).transpose()?;

        let until = Day::parse(fields.value("until")).unwrap_or(today);
        let from = Day::parse(fields.value("from")).unwrap_or_else(|| first_day_of_year(until));
        let period = match measure {
            _ if measure.is_month_end_snapshot() => Period::of_running_year(today),
            Measure::UnansweredNeeds => Period { from: measure.first_day(until), until },
            // A single day could show what one household paid.
            Measure::LeviedMoney | Measure::LeviedLabour => Period { from, until }.widen_to_whole_months(),
            _ => Period { from, until },
        };

        let page = Pager::parse_page(fields.value("page")).min(PAGES_MAX);
        Ok(Self { measure, period, organisation, stage: Stage::parse(fields.value("stage")), page })
    }

    fn is_delay(&self) -> bool {
        self.measure == Measure::LateMatters || DELAY_MEASURES.contains(&self.measure)
    }

    fn cut_page<T>(&self, rows: Vec<T>) -> impl Iterator<Item = T> + use<T> {
        rows.into_iter().skip(to_length((self.page - 1) * ROWS_PER_PAGE)).take(to_length(ROWS_PER_PAGE))
    }

    /// For a list that is read whole, and in which every row counts one.
    fn list_whole<T>(&self, rows: Vec<T>, build_row: impl Fn(T) -> RowView) -> Listing {
        let count = i64::try_from(rows.len()).unwrap_or(i64::MAX);
        Listing { rows: self.cut_page(rows).map(build_row).collect(), row_count: count, total: count }
    }

    fn format_href(&self, path: &str) -> String {
        let organisation = self.organisation.map(|id| format!("&organisation={id}")).unwrap_or_default();
        let stage = self.stage.map(|stage| format!("&stage={}", stage.as_str())).unwrap_or_default();
        format!("{path}?from={}&until={}{organisation}{stage}", self.period.from, self.period.until)
    }
}

fn build_record_row(measure: Measure, record: &FigureRecord, w: &Locale) -> RowView {
    let counts_one = record.amount == 1 && measure.unit() == Unit::Count;
    RowView {
        href: Some(format_record_url(measure, record)),
        title: format_record_title(measure, record, w),
        detail: record.find_status(measure).map(|status| format_status(status, w)).unwrap_or_default(),
        place: record.place_name.clone(),
        day: record.day.map(|day| w.format_full_day(&day)).unwrap_or_default(),
        amount: record.amount,
        value: if counts_one { String::new() } else { format_amount(measure, record.amount, w) },
    }
}

fn build_duty_row(duty: &ListedPendingTask, ctx: &RequestContext) -> RowView {
    let w = ctx.locale();
    let kind = w.enum_label(duty.kind);
    // A matter that is not public can still have a title.
    let title =
        duty.number.as_ref().and(duty.matter_title.as_ref()).or(duty.title.as_ref()).map(|title| w.format_title(title));

    RowView {
        href: pending_task::href_for_user(duty, ctx),
        detail: if title.is_some() { kind.clone() } else { String::new() },
        title: title.unwrap_or(kind),
        place: duty.place_name.clone(),
        day: duty.due.map(|due| w.format_full_day(&due)).unwrap_or_default(),
        amount: 1,
        value: duty.due.map(|due| w.format_days_left(ctx.today.days_until(due))).unwrap_or_default(),
    }
}

fn build_late_matter_row(matter: LateMatter, today: Day, w: &Locale) -> RowView {
    RowView {
        href: Some(format!("/m/{}", matter.number)),
        title: matter.title.unwrap_or(matter.number),
        detail: format_status(matter.status, w),
        place: matter.place_name,
        day: w.format_full_day(&matter.first_due),
        amount: 1,
        value: w.format_days_left(today.days_until(matter.first_due)),
    }
}

async fn load_delays(ctx: &RequestContext, place: &BoardPlace, request: &FigureRequest) -> Result<FigureContent> {
    let w = ctx.locale();
    let today = ctx.today;
    let within = place.own.id;
    let level = place.own.kind.level();
    let measure = request.measure;

    if measure == Measure::LateMatters {
        let mut matters =
            ctx.read_transaction(move |tx| Ok(wait::list_late_matters(tx, within, level, today)?)).await?;
        matters.retain(|matter| request.stage.is_none() || matter.status.stage == request.stage);
        return Ok(FigureContent::List(request.list_whole(matters, |matter| build_late_matter_row(matter, today, &w))));
    }

    let duties = ctx.read_transaction(move |tx| Ok(wait::list_delays(tx, within, level, measure, today)?)).await?;
    if measure.is_private() && !place.is_workplace(ctx) {
        let count = i64::try_from(duties.len()).unwrap_or(i64::MAX);
        return Ok(FigureContent::Number(describe_if_small(count, &w).unwrap_or_else(|| w.t1("stage-n", "n", count))));
    }
    Ok(FigureContent::List(request.list_whole(duties, |duty| build_duty_row(&duty, ctx))))
}

async fn load_records(ctx: &RequestContext, place: &BoardPlace, request: &FigureRequest) -> Result<FigureContent> {
    let w = ctx.locale();
    let query = FigureQuery {
        measure: request.measure,
        subject: request.organisation.map_or_else(|| place.own.id.uuid(), |id| id.uuid()),
        is_within_village: request.organisation.is_none() && place.own.kind.level() >= PlaceLevel::Village,
        period: request.period,
        rows_max: request.page * ROWS_PER_PAGE,
    };

    let Some(list) = ctx.read_transaction(move |tx| Ok(figure_list::load(tx, query)?)).await? else {
        return Ok(FigureContent::DefinitionOnly);
    };

    let unlisted = count_unlisted(ctx, place, request, list.unlisted);
    let unlisted_row = (unlisted > 0 && request.page == 1).then(|| RowView {
        href: None,
        title: w.enum_label(Measure::PrivateNeeds),
        detail: String::new(),
        place: String::new(),
        day: String::new(),
        amount: unlisted,
        value: unlisted.to_string(),
    });

    let listed = request.cut_page(list.records).map(|record| build_record_row(request.measure, &record, &w));
    let rows = unlisted_row.into_iter().chain(listed).collect();
    Ok(FigureContent::List(Listing { rows, row_count: list.record_count, total: list.total + unlisted }))
}

/// How many private needs the list's total includes for this reader.
fn count_unlisted(ctx: &RequestContext, place: &BoardPlace, request: &FigureRequest, exact: i64) -> i64 {
    let reader = place.find_reader(ctx);
    let is_on_board = request.period.is_of_board(ctx.today) && place.own.kind.level() != PlaceLevel::Hamlet;

    if is_on_board || reader == FigureReader::Staff { reader.count_shown(exact) } else { 0 }
}

async fn build_head(ctx: &RequestContext, place: &BoardPlace, request: &FigureRequest) -> Result<Head> {
    let w = ctx.locale();
    let subject = match request.organisation {
        Some(id) => {
            let organisation = ctx.read_transaction(move |tx| Ok(tx.get(id)?)).await?;
            Link::new(format!("/organisations/{id}"), organisation.name)
        }
        None => Link::new(format!("/p/{}/overview", place.own.code), w.t1("overview-title", "name", &place.own.name)),
    };

    let until = w.format_full_day(&request.period.until);
    let mut facts = vec![if request.measure.is_month_end_snapshot() {
        w.format_full_day(&ctx.today)
    } else {
        w.t2("board-period", "from", w.format_full_day(&request.period.from), "until", until)
    }];
    facts.extend(request.stage.filter(|_| request.measure == Measure::LateMatters).map(|stage| w.enum_label(stage)));

    Ok(Head { crumbs: vec![subject], facts, ..Head::new(name_measure(request.measure, &w)) })
}

fn build_pager(ctx: &RequestContext, request: &FigureRequest, listing: &Listing) -> Pager {
    let w = ctx.locale();
    let page_count = u32::try_from(listing.row_count).unwrap_or(u32::MAX).div_ceil(ROWS_PER_PAGE).min(PAGES_MAX);
    let total = w.t1("board-total", "n", format_amount(request.measure, listing.total, &w));
    Pager::new(&request.format_href(&ctx.path), request.page, page_count, total, &w)
}

pub(super) async fn show_figure(
    ctx: RequestContext,
    Path((code, measure)): Path<(String, String)>,
    fields: FormState,
) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let request = FigureRequest::parse(&measure, &fields, ctx.today)?;
    let place = BoardPlace::load(&ctx, &code).await?;
    let measure = request.measure;

    if request.organisation.is_none()
        && let Some(href) = find_own_list_href(measure, &place.own, request.period)
    {
        return Ok(redirect_see_other(&href));
    }
    if request.is_delay() && request.organisation.is_some() {
        return Err(Error::NotFound);
    }
    if request.is_delay() && place.own.kind.level() == PlaceLevel::Hamlet {
        let village = find_village(&place.ancestors).ok_or(Error::NotFound)?;
        return Ok(redirect_see_other(&request.format_href(&format!(
            "/p/{}/figures/{}",
            village.code,
            measure.as_str()
        ))));
    }

    let layout = place.build_layout(&ctx);
    let w = ctx.locale();
    let head = build_head(&ctx, &place, &request).await?;
    let content = if request.is_delay() {
        load_delays(&ctx, &place, &request).await?
    } else {
        load_records(&ctx, &place, &request).await?
    };

    let method = w.t(&format!("annual-method-{}", measure.as_str()));
    let mut page = FigurePage {
        layout,
        head,
        definition: if measure.is_lower_bound() { w.t1("annual-lower-bound", "what", method) } else { method },
        note: None,
        rows: Vec::new(),
        is_delay: request.is_delay(),
        shows_places: !(request.is_delay() || measure == Measure::LatePromises) || place.is_workplace(&ctx),
        has_values: false,
        pager: None,
    };
    match content {
        FigureContent::List(listing) if listing.row_count == 0 && listing.total == 0 => {
            page.note = Some(w.t("board-no-records"))
        }
        FigureContent::List(listing) => {
            page.pager = Some(build_pager(&ctx, &request, &listing));
            page.has_values = listing.rows.iter().any(|row| !row.value.is_empty());
            page.rows = listing.rows;
        }
        FigureContent::Number(number) => page.note = Some(w.t1("board-private-number", "n", number)),
        FigureContent::DefinitionOnly => page.note = Some(w.t("board-no-list")),
    }
    Page(page).render_ok()
}

//! The board of a county, township or village, and its view for a wall.

use super::charts::{MonthChart, PlaceChart, PlacesBelow, StageFlow};
use super::delays::DelayList;
use super::figure::{format_list_href, format_value, name_measure, name_unit};
use super::{BoardPlace, PeriodChoice};
use crate::township_map::load_township_outlines;
use app::{Locale, Result};
use askama::Template;
use axum::http::{HeaderValue, header};
use axum::response::Response;
use civic::lifecycle::result::Outcome;
use civic::overview::{FigureReader, HEAD_MEASURES, Period};
use civic::people::place::{Place, PlaceLevel};
use civic::programme::measure::Measure;
use civic::stage::Stage;
use civic::time::Day;
use civic::token::StrEnum;
use store::Tx;
use store::lifecycle::matter::{MatterCounts, PlaceListScope, ProgressFilter};
use store::lifecycle::matter_counts;
use store::lifecycle::result::{self, ResultFilter};
use store::overview::{self, FigureSet, MonthlyTotals};
use web::parts::result::load_cards;
use web::pattern::{Board, BoardPage, Card, CardFace, Figure, Fold, Gallery, GallerySize, Head, Link, Part, PartWidth};
use web::{Page, RequestContext};

const CARDS_SHOWN: usize = 3;
/// Among so many of the latest results, those with a photograph come first.
const CARD_CANDIDATES_MAX: u32 = 12;
/// The template's `viewBox` is this without the margin that a map keeps free.
const MAP_SIZE_PIXELS: atlas::MapPoint = [360.0, 300.0];
/// Nobody stands at a wall to load its page again.
const WALL_RELOAD_SECONDS: &str = "600";

struct BoardData {
    choice: PeriodChoice,
    reader: FigureReader,
    totals: MonthlyTotals,
    counts: MatterCounts,
    below: PlacesBelow,
    cards: Vec<Card>,
}

/// Without a choice, the board shows the year on which offices report today, unless that is a past year with nothing to show.
fn load_totals(
    tx: &mut Tx<'_>,
    place: &BoardPlace,
    asked: Option<PeriodChoice>,
    today: Day,
) -> Result<(PeriodChoice, MonthlyTotals)> {
    let mut load = |period| -> Result<MonthlyTotals> {
        let mut totals = overview::load_totals(tx, place.query(period, today), FigureSet::Board)?;
        Ok(totals.remove(&place.own.id).unwrap_or_default())
    };
    if let Some(choice) = asked {
        return Ok((choice, load(choice.period)?));
    }

    let reported = PeriodChoice::of_reported_year(today);
    let totals = load(Period { until: today, ..reported.period })?;
    let is_empty =
        HEAD_MEASURES.iter().all(|measure| totals.sum_in(reported.period, *measure, FigureReader::Public) == 0);
    Ok((if is_empty { PeriodChoice::of_year(Period::of_running_year(today)) } else { reported }, totals))
}

fn load_places_below(tx: &mut Tx<'_>, place: &BoardPlace, today: Day) -> Result<PlacesBelow> {
    let places = place.list_children(tx, today)?;
    let counts = (!places.is_empty()).then(|| matter_counts::count_by_child(tx, place.own.id)).transpose()?;
    let outlines = load_township_outlines(tx, &place.ancestors, &places, MAP_SIZE_PIXELS)?;
    Ok(PlacesBelow { places, counts: counts.unwrap_or_default(), outlines })
}

fn load_board_data(
    tx: &mut Tx<'_>,
    place: &BoardPlace,
    asked: Option<PeriodChoice>,
    reader: FigureReader,
    today: Day,
    w: &Locale,
) -> Result<BoardData> {
    let within = PlaceListScope::from_ancestors(&place.ancestors);
    let (choice, totals) = load_totals(tx, place, asked, today)?;
    let counts = matter_counts::count_by_state(tx, within)?;
    let below = load_places_below(tx, place, today)?;

    let filter = ResultFilter {
        period: Some((choice.period.from, choice.period.until)),
        outcome: Some(Outcome::Done),
        ..ResultFilter::new(within)
    };
    let results = result::list(tx, &filter, CARD_CANDIDATES_MAX)?;
    let mut cards = load_cards(tx, &results, w, today)?;
    cards.sort_by_key(|card| !matches!(card.face, CardFace::Photo { .. }));

    Ok(BoardData { choice, reader, totals, counts, below, cards: cards.into_iter().take(CARDS_SHOWN).collect() })
}

fn build_head(place: &Place, choice: PeriodChoice, today: Day, w: &Locale) -> Head {
    let mut exports = vec![Link::new(choice.table_href(place), w.t("board-table"))];
    exports.extend(choice.list_downloads(place, w));

    Head {
        facts: vec![choice.describe(w), w.t("board-source")],
        folds: vec![
            choice.offer_others(|other| other.board_href(place), today, w),
            Fold { label: w.t("board-export"), links: exports },
        ],
        button: Some(Link::new(format!("{}&view=wall", choice.board_href(place)), w.t("board-wall"))),
        ..Head::new(w.t1("overview-title", "name", &place.name))
    }
}

fn build_figure(measure: Measure, place: &Place, data: &BoardData, today: Day, w: &Locale) -> Figure {
    let period = data.choice.period;
    let count = data.totals.sum_in(period, measure, data.reader);
    let unit = name_unit(measure, w);

    let confirmed = data.totals.sum_in(period, Measure::ConfirmedResults, data.reader);
    let confirmed_note = (measure == Measure::Results && count > 0).then(|| w.t1("board-confirmed", "n", confirmed));

    let earlier = data.totals.sum_year_before(period, today, measure, data.reader);
    let earlier_key = if data.choice.is_whole_year() { "board-last-year" } else { "board-same-months" };
    let earlier_note = (earlier != 0).then(|| w.t2(earlier_key, "n", format_value(measure, earlier), "unit", &unit));

    Figure {
        label: name_measure(measure, w),
        value: format_value(measure, count),
        href: Some(format_list_href(measure, place, period)),
        listed: Some(count),
        note: confirmed_note.into_iter().chain(earlier_note).reduce(|first, second| w.join_list(&[&first, &second])),
        unit,
    }
}

fn build_open_part(place: &Place, data: &BoardData, today: Day, w: &Locale) -> Result<Option<Part>> {
    let open = data.counts.count_matching(ProgressFilter::Open);
    let in_stages: i64 =
        Stage::ALL.iter().map(|stage| data.counts.count_matching(ProgressFilter::OpenIn(*stage))).sum();
    if in_stages == 0 {
        return Ok(None);
    }

    let flow = StageFlow::new(place, &data.counts, &data.totals, today, w);
    let list = Link::new(format_list_href(Measure::OpenMatters, place, data.choice.period), w.t("board-open-list"));
    let part = Part::new("open", w.t1("board-open", "n", format_value(Measure::OpenMatters, open)), &flow)?;

    let completed =
        if in_stages > open { w.t1("board-completed-in-stages", "n", in_stages - open) } else { String::new() };
    let note = w.join_list(&[&completed, &w.t1("board-cells", "n", flow.matters_per_cell)]);
    Ok(Some(part.with_note(note).with_counted_link(list, open)))
}

fn build_places_part(place: &Place, data: &BoardData, w: &Locale) -> Result<Option<Part>> {
    let Some(chart) = PlaceChart::new(&data.below, |child| data.choice.board_href(child), w) else { return Ok(None) };

    let title = w.t(if place.kind.level() == PlaceLevel::County { "board-townships" } else { "board-villages" });
    let table = Link::new(data.choice.table_href(place), w.t("board-details"));
    Ok(Some(Part::new("places", title, &chart)?.with_note(w.t("board-no-ranks")).with_link(table)))
}

fn build_results_part(place: &Place, data: &BoardData, w: &Locale) -> Result<Option<Part>> {
    if data.cards.is_empty() {
        return Ok(None);
    }

    let count = data.totals.sum_in(data.choice.period, Measure::Results, data.reader);
    let text = w.t1("board-all-results", "n", format_value(Measure::Results, count));
    let all = Link::new(format_list_href(Measure::Results, place, data.choice.period), text);
    let part = Part::new("results", w.t("board-results"), &Gallery::new(data.cards.clone(), GallerySize::Large, w))?;
    Ok(Some(part.with_counted_link(all, count).with_width(PartWidth::Results)))
}

/// Names the first step on a board that has no other part.
#[derive(Template)]
#[template(path = "overview/first_step.html")]
struct FirstStep {
    text: String,
    link: Link,
}

fn build_parts(ctx: &RequestContext, place: &BoardPlace, data: &BoardData) -> Result<Vec<Part>> {
    let w = ctx.locale();
    let own = &place.own;

    let delays = DelayList::new(ctx, place, &data.totals).map(|list| Part::new("delays", w.t("board-delays"), &list));
    let months = MonthChart::new(data.choice, &data.totals, ctx.today, &w)
        .map(|chart| Part::new("months", w.t("board-months"), &chart));
    let narrow_parts = [delays.transpose()?, months.transpose()?, build_places_part(own, data, &w)?];
    let width = if narrow_parts.iter().all(Option::is_some) { PartWidth::Third } else { PartWidth::Half };

    let mut parts = Vec::from_iter(build_open_part(own, data, ctx.today, &w)?);
    parts.extend(narrow_parts.into_iter().flatten().map(|part| part.with_width(width)));
    parts.extend(build_results_part(own, data, &w)?);

    if parts.is_empty() {
        let link = Link::new(format!("/need?at={}", own.code), w.t("place-raise"));
        parts.push(Part::new("first", w.t("board-first"), &FirstStep { text: w.t("board-first-text"), link })?);
    }
    Ok(parts)
}

async fn build_page(ctx: &RequestContext, place: BoardPlace, asked: Option<PeriodChoice>) -> Result<BoardPage> {
    let layout = place.build_layout(ctx);
    let w = ctx.locale();
    let today = ctx.today;

    let reader = place.find_reader(ctx);
    let subject = place.clone();
    let words = w.clone();
    let data = ctx.read_transaction(move |tx| load_board_data(tx, &subject, asked, reader, today, &words)).await?;

    let board = Board {
        head: build_head(&place.own, data.choice, today, &w),
        figures: HEAD_MEASURES.iter().map(|measure| build_figure(*measure, &place.own, &data, today, &w)).collect(),
        parts: build_parts(ctx, &place, &data)?,
        ..Board::default()
    };
    Ok(BoardPage { layout, board })
}

pub(super) async fn show_board(
    ctx: &RequestContext,
    place: BoardPlace,
    asked: Option<PeriodChoice>,
) -> Result<Response> {
    Page(build_page(ctx, place, asked).await?).render_ok()
}

/// The same board without menus. The screen's width sets the size of its type.
pub(super) async fn show_wall(
    ctx: &RequestContext,
    place: BoardPlace,
    asked: Option<PeriodChoice>,
) -> Result<Response> {
    let mut page = build_page(ctx, place, asked).await?;
    let theme = page.layout.class.split(' ').find(|class| ["light", "dark"].contains(class));
    page.layout.class = ["office", "projected"].into_iter().chain(theme).collect::<Vec<_>>().join(" ");

    let mut response = Page(page).render_ok()?;
    response.headers_mut().insert(header::REFRESH, HeaderValue::from_static(WALL_RELOAD_SECONDS));
    Ok(response)
}

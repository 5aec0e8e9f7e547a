//! The search page.

use super::highlight::{TextSpan, highlight_snippet, highlight_text};
use crate::help::{HelpHits, search_functions_and_tasks};
use app::Result;
use app::lifecycle::matter::format_status;
use app::list_limits::truncate_to_page;
use askama::Template;
use axum::response::Response;
use civic::id::MatterId;
use civic::people::standing::{Action, Visibility};
use civic::public::SearchListingKind;
use civic::stage::Stage;
use civic::title::Title;
use civic::token::StrEnum;
use store::Tx;
use store::search::{self, HITS_COUNTED_MAX, SearchCursor, SearchQuery, SearchResults, cut as words_of};
use web::parts::place::read_at_requested_place;
use web::parts::search_hit::{build_href, display_title};
use web::{FormState, MenuEntry, Page, PageLayout, RequestContext, Route};

/// Maximum length of a search query, in characters. Longer queries are truncated.
const QUERY_CHARS_MAX: usize = 60;
const HITS_PER_PAGE: u32 = 20;

pub fn routes() -> Vec<Route> {
    vec![Route::get("/search", Action::ReadPublic, MenuEntry::Help, show_search).with_page_caching()]
}

struct HitView {
    href: String,
    stage: &'static str,
    title: Vec<TextSpan>,
    text: Vec<TextSpan>,
    meta: String,
}

/// A select option: value, label, and whether it is selected.
type SelectOption = (String, String, bool);

#[derive(Template)]
#[template(path = "search/search.html")]
struct SearchPage {
    layout: PageLayout,
    q: String,
    places: Vec<SelectOption>,
    kinds: Vec<SelectOption>,
    stages: Vec<SelectOption>,
    /// Whether a query was entered.
    asked: bool,
    said: String,
    /// A notice that the search was widened to a larger place than requested.
    widened: Option<String>,
    /// The matching menu entries and pages of the manual.
    functions: Vec<web::ListItemLinkView>,
    hits: Vec<HitView>,
    /// The distinct stages among the search results, so that the page includes their icons.
    seals: Vec<&'static str>,
    /// URL of the same query without its filters.
    wider: Option<String>,
    first: Option<String>,
    next: Option<String>,
    /// The code of the place for the doors. Empty for the whole county, whose forms ask for it.
    door_place: String,
    /// Whether nothing fits well, so that the doors stand above the results.
    is_weak: bool,
    has_match: bool,
}

fn parse_cursor(text: &str) -> Option<SearchCursor> {
    let (half, seat) = text.split_once('.')?;
    let titled = match half {
        "title" => true,
        "text" => false,
        _ => return None,
    };
    Some(SearchCursor { titled, seat: seat.parse().ok()? })
}

fn build_query_string(pairs: &[(&str, &str)]) -> String {
    let mut query = form_urlencoded::Serializer::new(String::new());
    query.extend_pairs(pairs.iter().filter(|(_, value)| !value.is_empty()));
    query.finish()
}

/// Searches within a place, then its village and township, until a result contains every query word. Also returns how
/// many levels it went up.
fn search_with_parent_place_fallback(
    tx: &mut Tx<'_>,
    asked: &SearchQuery,
    after: Option<SearchCursor>,
) -> Result<(usize, SearchResults)> {
    let mut best = (0, search::find_hits(tx, asked, after, HITS_PER_PAGE + 1)?);
    // Stop before the last place of the path, which is the county.
    for up in 1..asked.path.len().saturating_sub(1) {
        if after.is_some() || (best.1.n > 0 && !best.1.some) {
            break;
        }
        let wider = SearchQuery { path: asked.path.iter().skip(up).copied().collect(), ..asked.clone() };
        let hits = search::find_hits(tx, &wider, None, HITS_PER_PAGE + 1)?;
        if hits.n > 0 && (!hits.some || best.1.n == 0) {
            best = (up, hits);
        }
    }
    Ok(best)
}

async fn show_search(ctx: RequestContext, fields: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let q: String = fields.value("q").trim().chars().filter(|c| !c.is_control()).take(QUERY_CHARS_MAX).collect();
    let kind = SearchListingKind::parse(fields.value("kind"));
    let stage = Stage::parse(fields.value("stage"));
    let after = parse_cursor(fields.value("after"));
    let question = q.clone();
    let (ancestors, (words, up, mut hits, titles, statuses)) =
        read_at_requested_place(&ctx, &fields, move |tx, _, ancestors| {
            let words = words_of::tokenise_query(&question);
            // An empty path means the whole county.
            let path = if ancestors.len() > 1 { ancestors.iter().map(|place| place.id).collect() } else { Vec::new() };
            let asked = SearchQuery { words, kind, path, stage };
            let (up, hits) = search_with_parent_place_fallback(tx, &asked, after)?;
            let marked: Vec<String> =
                asked.words.iter().flat_map(|word| words_of::expand_synonyms(word)).map(str::to_owned).collect();
            let titles = store::search::list_titles(tx, &hits.rows)?;

            let matters = hits.rows.iter().filter(|hit| hit.kind == SearchListingKind::Matter);
            let statuses =
                store::lifecycle::status::load_by_ids(tx, &matters.map(|hit| hit.id.into()).collect::<Vec<_>>())?;
            Ok((marked, up, hits, titles, statuses))
        })
        .await?;
    let has_match = hits.n > 0 && !hits.some;
    let w = ctx.locale();
    let at = ancestors.first().map(|place| place.code.to_string()).unwrap_or_default();
    let (kind_word, stage_word) =
        (kind.map(StrEnum::as_str).unwrap_or_default(), stage.map(StrEnum::as_str).unwrap_or_default());
    let found_at = ancestors.get(up).map(|place| place.code.to_string()).unwrap_or_default();
    let here = [("q", q.as_str()), ("at", found_at.as_str()), ("kind", kind_word), ("stage", stage_word)];
    let more = truncate_to_page(&mut hits.rows, HITS_PER_PAGE);
    let last = hits.rows.last().filter(|_| more && !hits.some).map(|hit| hit.after);
    let next = last.map(|last| {
        let after = format!("{}.{}", if last.titled { "title" } else { "text" }, last.seat);
        format!("/search?{}", build_query_string(&[here.as_slice(), &[("after", after.as_str())]].concat()))
    });
    let asked = !q.is_empty();
    let limited = ancestors.len() > 1 || kind.is_some() || stage.is_some();
    let said = if words.is_empty() {
        w.t("search-signs")
    } else if hits.some {
        w.t1("search-some", "q", &q)
    } else if hits.n > i64::from(HITS_COUNTED_MAX) {
        w.t2("search-many", "q", &q, "n", i64::from(HITS_COUNTED_MAX))
    } else if hits.n == 0 {
        w.t1("search-none", "q", &q)
    } else {
        w.t2("search-found", "q", &q, "n", hits.n)
    };
    let mut seals: Vec<&'static str> = hits.rows.iter().filter_map(|hit| hit.stage).map(StrEnum::as_str).collect();
    seals.sort_unstable();
    seals.dedup();
    let layout = PageLayout::for_place(&ctx, &ancestors).with_money_entries(None).await?;
    let help = if after.is_none() { search_functions_and_tasks(&layout, &q, has_match) } else { HelpHits::default() };
    let page = SearchPage {
        is_weak: asked && !has_match && !help.is_sure,
        functions: help.links,
        places: ancestors
            .iter()
            .map(|place| (place.code.to_string(), place.name.clone(), place.code.to_string() == at))
            .collect(),
        kinds: build_options(SearchListingKind::ALL, kind, |one| w.enum_label(one)),
        stages: build_options(Stage::ALL, stage, |one| w.enum_label(one)),
        hits: hits
            .rows
            .iter()
            .zip(titles)
            .map(|(hit, title)| HitView {
                href: build_href(hit),
                stage: hit.stage.map(StrEnum::as_str).unwrap_or_default(),
                title: highlight_text(&w.format_title(&Title { bare: display_title(hit, &w), ..title }), &words),
                text: highlight_snippet(&hit.text, &words),
                meta: w.join_list(&[
                    &w.enum_label(hit.kind),
                    &match statuses.get(&MatterId::from(hit.id)) {
                        Some(status) => format_status(*status, &w),
                        None => hit.stage.map(|stage| w.enum_label(stage)).unwrap_or_default(),
                    },
                    hit.number.as_deref().unwrap_or_default(),
                    &hit.place_name,
                    &w.format_day(&hit.day, &ctx.today),
                ]),
            })
            .collect(),
        wider: (asked && limited && (hits.n == 0 || hits.some || up > 0))
            .then(|| format!("/search?{}", build_query_string(&[("q", &q)]))),
        widened: ancestors
            .first()
            .zip(ancestors.get(up))
            .filter(|_| up > 0)
            .map(|(own, wide)| w.t2("search-widened", "place", &own.name, "wider", &wide.name)),
        first: after.map(|_| format!("/search?{}", build_query_string(&here))),
        has_match,
        door_place: if ancestors.len() > 1 { at } else { String::new() },
        layout,
        q,
        asked,
        said,
        seals,
        next,
    };
    Page(page).render_ok()
}

fn build_options<T: StrEnum + PartialEq>(
    all: &[T],
    chosen: Option<T>,
    words: impl Fn(T) -> String,
) -> Vec<SelectOption> {
    all.iter().map(|one| (one.as_str().to_owned(), words(*one), Some(*one) == chosen)).collect()
}

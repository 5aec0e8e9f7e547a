//! The home page of a place: upcoming events, the user's pending tasks, the village's promises and the matters in
//! progress.

use crate::lifecycle::matter::{DECIDED_STATES, MatterRowView, build_matter_rows};
use crate::own_need::load_own_need;
use crate::township_map::{TownshipOutline, load_township_outlines};
use app::{Error, Locale, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::PlaceId;
use civic::people::place::{Place, PlaceCode, PlaceLevel};
use civic::people::standing::{Action, Visibility};
use civic::stage::Stage;
use civic::token::StrEnum;
use store::Tx;
use store::lifecycle::matter::{self, ListedMatter, MatterCounts, PlaceListScope, ProgressFilter};
use store::lifecycle::picture;
use store::people::place;
use store::programme::announcement::ListedAnnouncement;
use store::wait::ListedPendingTask;
use web::agenda::{self, Agenda, AgendaDayView, PendingTaskView};
use web::parts::photo_pair::{PhotoPair, load_photo_pairs};
use web::{Mark, MenuEntry, Page, PageLayout, RequestContext, Route};
use web_works::evaluate::load_place_brands;
use web_works::programme::announcement::{AnnouncementItemView as News, list_home_announcements as announced};

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/", Action::ReadPublic, MenuEntry::Place, show_start_page)
            .marked(Mark::InlinesStyle)
            .marked(Mark::Home)
            .with_page_caching(),
        Route::get("/p/{code}", Action::ReadPublic, MenuEntry::Place, show_place_home_page)
            .marked(Mark::InlinesStyle)
            .marked(Mark::Home)
            .with_page_caching(),
    ]
}

/// Shows the user's own hamlet, or else the last visited place, the user's place of work or the county.
async fn show_start_page(ctx: RequestContext) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    if let Some(own) = ctx.signed.as_ref().and_then(|s| s.home_place_ids().first()) {
        return render_home_page(&ctx, *own).await;
    }
    if let Some(code) = ctx.cookie("place").and_then(PlaceCode::parse) {
        let today = ctx.today;
        let known = ctx.read_transaction(move |tx| Ok(place::get_with_ancestors_by_code(tx, code, today).ok())).await?;
        if let Some(ancestors) = known {
            return render_place(&ctx, ancestors).await;
        }
    }
    if let Some(own) = ctx.acting_organisation() {
        return render_home_page(&ctx, own.place).await;
    }
    if let Some(post) = ctx.signed.as_ref().and_then(|s| s.standings.first()) {
        return render_home_page(&ctx, post.place).await;
    }
    let root = ctx.read_transaction(|tx| Ok(place::get_root(tx)?)).await?;
    render_place(&ctx, vec![root]).await
}

/// Shows a place's home page, and stores the place in a cookie as the next start page.
async fn show_place_home_page(ctx: RequestContext, Path(code): Path<String>) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let code = PlaceCode::parse(&code).ok_or(Error::NotFound)?;
    let today = ctx.today;
    let ancestors = ctx
        .read_transaction(move |tx| {
            // An old link to a merged place leads to its successor.
            let ancestors = match place::get_with_ancestors_by_code(tx, code, today) {
                Err(store::Error::Missing) => {
                    place::resolve_current_by_code(tx, code, today).and_then(|now| place::ancestors(tx, now.id))?
                }
                known => known?,
            };
            Ok(ancestors)
        })
        .await?;
    let current_code = ancestors.first().ok_or(Error::NotFound)?.code.to_string();

    let mut response = render_place(&ctx, ancestors).await?;
    web::set_cookie(&ctx.app, &mut response, ("place", current_code), Some(web::COOKIE_YEAR_SECONDS));
    Ok(response)
}

/// How many matters are searched for photos.
const FEATURE_CANDIDATES_MAX: u32 = 6;
/// The template's `viewBox` repeats it.
const MAP_SIZE_PIXELS: atlas::MapPoint = [360.0, 240.0];
/// Maximum number of child places shown on the home page.
const CHILD_PLACES_MAX: u32 = 200;
/// How long after its last day a vote stays on the home page.
const RESULT_SHOWN_DAYS: i32 = 21;

struct HomeData {
    ancestors: Vec<Place>,
    counts: MatterCounts,
    waits: Vec<ListedPendingTask>,
    own_need: Option<PendingTaskView>,
    /// The same for everybody who lives here, so that the page tells nobody who voted.
    results: Vec<(civic::id::PollId, String)>,
    featured: Option<(ListedMatter, Option<PhotoPair>)>,
    news: Vec<ListedAnnouncement>,
    places: Vec<Place>,
    outlines: Vec<TownshipOutline>,
    /// The HTML of the brands and features.
    brands: String,
}

fn load_home_data(tx: &mut Tx<'_>, ctx: &RequestContext, ancestors: Vec<Place>) -> Result<HomeData> {
    let own = ancestors.first().ok_or(Error::NotFound)?;
    let (id, w) = (own.id, ctx.locale());
    let within = PlaceListScope::from_ancestors(&ancestors);
    let path: Vec<PlaceId> = ancestors.iter().map(|place| place.id).collect();
    let is_her_home = ctx.signed.as_ref().is_some_and(|signed| signed.home_place_ids().first() == Some(&id));
    let is_hamlet = own.kind.level() == PlaceLevel::Hamlet;
    let results_since = is_her_home.then(|| ctx.today.plus_days(-RESULT_SHOWN_DAYS));
    let (counts, waits, news, results, places, candidates, brands) = tx.pipeline_reads(|tx| {
        Ok::<_, Error>((
            matter::count_by_state(tx, within)?,
            agenda::load_place_pending_tasks(tx, ctx, id)?,
            announced(tx, &path, ctx.today)?,
            results_since.map(|since| store::decide::poll::list_fresh_results(tx, &path, since)).transpose()?,
            if is_hamlet { Vec::new() } else { place::list_children(tx, id, ctx.today, "", CHILD_PLACES_MAX)? },
            list_feature_candidates(tx, within)?,
            (!is_hamlet).then(|| load_place_brands(tx, own, &w, ctx.today)).transpose()?,
        ))
    })?;
    let matters = candidates.iter().map(|one| &one.matter).chain(brands.iter().flat_map(|all| &all.matters));
    let matters: Vec<_> = matters.cloned().collect();
    let pairs = tx.pipeline_reads(|tx| load_photo_pairs(tx, &matters))?;
    let brands = brands.map(|all| all.render_html(&pairs, &w)).transpose()?.unwrap_or_default();
    // The candidate with the newest photos is featured, or else the first one.
    let pair = pairs.into_iter().find(|pair| candidates.iter().any(|one| one.matter.id == pair.matter));
    let featured = candidates.into_iter().find(|one| pair.as_ref().is_none_or(|pair| pair.matter == one.matter.id));
    let own_need = if is_her_home { load_own_need(tx, ctx)? } else { None };
    let outlines = load_township_outlines(tx, &ancestors, &places, MAP_SIZE_PIXELS)?;

    Ok(HomeData {
        counts,
        waits,
        own_need,
        results: results.unwrap_or_default(),
        featured: featured.map(|one| (one, pair)),
        news,
        places,
        outlines,
        brands,
        ancestors,
    })
}

/// Lists matters that have a picture, whose work has begun, or that are decided.
fn list_feature_candidates(tx: &mut Tx<'_>, within: PlaceListScope) -> Result<Vec<ListedMatter>> {
    let mut candidates = Vec::from_iter(picture::find_matter_with_picture(tx, within)?);
    let begun = ProgressFilter::In(Stage::Build);
    let is_few = matter::count_by_state(tx, within)?.count_matching(begun) < FEATURE_CANDIDATES_MAX.into();
    for filter in [Some(begun), is_few.then_some(ProgressFilter::Plans(&DECIDED_STATES))].into_iter().flatten() {
        for one in matter::list_public(tx, within, filter, None, None, FEATURE_CANDIDATES_MAX)? {
            if candidates.iter().all(|known| known.matter.id != one.matter.id) {
                candidates.push(one);
            }
        }
    }
    app::list_limits::truncate_to_page(&mut candidates, FEATURE_CANDIDATES_MAX);
    Ok(candidates)
}

/// A link to a child place.
struct ChildPlaceLink {
    href: String,
    name: String,
}

/// One of the five stages, with its number of matters in progress.
struct StageView {
    key: &'static str,
    count: i64,
    /// In thousandths of the fullest stage.
    bar_width: i64,
    name: String,
    text: String,
    /// The stage's display state: `todo` while the stage has no matter in progress.
    state: &'static str,
    href: String,
}

fn build_stage_view(stage: Stage, own: &Place, counts: &MatterCounts, w: &Locale) -> StageView {
    let count_in = |stage| counts.count_matching(ProgressFilter::OpenIn(stage));
    let n = count_in(stage);
    let largest = Stage::ALL.iter().copied().map(count_in).fold(1, i64::max);
    let reached = n > 0 || stage == Stage::Decide;
    StageView {
        key: stage.as_str(),
        count: n,
        bar_width: n * 1000 / largest,
        name: w.enum_label(stage),
        text: w.t1("stage-n", "n", n),
        state: if reached { "" } else { "todo" },
        href: format!("/p/{}/stages/{}", own.code, stage.as_str()),
    }
}

#[derive(Template)]
#[template(path = "people/place/place.html")]
struct HomePage {
    layout: PageLayout,
    code: String,
    title: String,
    meta: String,
    tags: String,
    month: String,
    weekday: String,
    /// Whether the place is a hamlet or a village, where people live.
    near: bool,
    /// Whether no need of this place has ever become public.
    bare: bool,
    own_need: Option<PendingTaskView>,
    upcoming: AgendaDayView,
    tasks: Agenda,
    late_count: usize,
    finished_count: i64,
    featured: Option<MatterRowView>,
    /// The HTML of the featured matter's photos.
    photos: String,
    stages: Vec<StageView>,
    places: Vec<ChildPlaceLink>,
    places_title: String,
    outlines: Vec<TownshipOutline>,
    /// The HTML of the brands and features.
    brands: String,
}

/// Moves the agenda's events into one list, followed by the other announcements. The stamp is that of the first line. On
/// each day the user's own turn comes first, and then announcements, such as a water cut.
fn take_upcoming(agenda: &mut Agenda, news: &[ListedAnnouncement], ctx: &RequestContext) -> AgendaDayView {
    let w = ctx.locale();
    let mut lines = std::mem::take(&mut agenda.events);
    lines.sort_by_key(|line| {
        (line.first_day.max(Some(ctx.today)), !line.took_part, !line.href.starts_with("/announcements/"))
    });
    let stamp = w.t(match lines.first().and_then(|line| line.first_day).map(|day| ctx.today.days_until(day)) {
        None => "announcement-stamp",
        Some(..=0) => "agenda-today",
        Some(1) => "agenda-tomorrow",
        Some(_) => "agenda-later",
    });
    for one in news.iter().map(|one| News::new(one, &w, ctx.today)) {
        if one.over || lines.iter().all(|line| line.href != one.href) {
            let News { href, title, text, waits: left, over: late, .. } = one;
            lines.push(PendingTaskView { href, title, text, left, late, ..PendingTaskView::default() });
        }
    }
    AgendaDayView { stamp, lines }
}

pub async fn render_home_page(ctx: &RequestContext, id: PlaceId) -> Result<Response> {
    render_place(ctx, ctx.read_transaction(move |tx| Ok(place::ancestors(tx, id)?)).await?).await
}

/// `ancestors` is the place and its ancestors.
async fn render_place(ctx: &RequestContext, ancestors: Vec<Place>) -> Result<Response> {
    let reader = ctx.clone();
    let loaded = ctx.read_transaction(move |tx| load_home_data(tx, &reader, ancestors.clone())).await?;
    let (w, counts) = (ctx.locale(), &loaded.counts);
    let own = loaded.ancestors.first().ok_or(Error::NotFound)?;
    let level = own.kind.level();
    let near = matches!(level, PlaceLevel::Hamlet | PlaceLevel::Village);
    let home = ctx.signed.as_ref().map(|signed| signed.home_place_ids()).unwrap_or_default();
    let mut tasks = Agenda::from_pending_tasks(&loaded.waits, home, ctx);
    let (featured, pair) = loaded.featured.unzip();
    let own_page = format!("/p/{}", own.code);
    let layout = PageLayout::for_place(ctx, &loaded.ancestors);
    let day = ctx.today;
    let link_result = |(id, title): &(_, String)| PendingTaskView {
        href: format!("/polls/{id}"),
        title: w.t1("poll-told-about", "title", title),
        ..PendingTaskView::default()
    };
    // A block of its own would make the page longer than two screens.
    tasks.open.splice(..0, loaded.results.iter().map(link_result));

    Page(HomePage {
        brands: loaded.brands,
        own_need: loaded.own_need,
        tags: crate::share_card::render_og_tags(
            ctx,
            &own_page,
            &format!("{own_page}/week"),
            &own.name,
            &w.t1("week-of", "name", &own.name),
        )?,
        code: own.code.to_string(),
        title: if near && home.contains(&own.id) { w.t("place-near") } else { own.name.clone() },
        meta: match layout.who.as_ref().filter(|who| **who != w.t("nav-mine")) {
            Some(who) => w.t1("place-signed-in", "name", who),
            None => w.t("place-intro"),
        },
        month: w.t1("place-month", "n", i64::from(day.month())),
        weekday: w.weekday(&day),
        near,
        bare: near && counts.count_matching(ProgressFilter::Anywhere) == 0,
        upcoming: take_upcoming(&mut tasks, &loaded.news, ctx),
        finished_count: counts.count_matching(ProgressFilter::Finished),
        late_count: tasks.owed.iter().filter(|task| task.late).count(),
        tasks,
        featured: build_matter_rows(featured.as_slice(), ctx).pop(),
        photos: pair.flatten().map(|pair| pair.render_in_list(&w, day)).transpose()?.unwrap_or_default(),
        stages: Stage::ALL.iter().map(|stage| build_stage_view(*stage, own, counts, &w)).collect(),
        places: loaded
            .places
            .iter()
            .map(|p| ChildPlaceLink { href: format!("/p/{}", p.code), name: p.name.clone() })
            .collect(),
        places_title: w.t(match level {
            PlaceLevel::County => "place-townships",
            PlaceLevel::Township => "place-villages",
            _ => "place-hamlets",
        }),
        outlines: loaded.outlines,
        layout,
    })
    .render_ok()
}

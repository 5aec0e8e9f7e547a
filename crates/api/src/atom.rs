//! Atom feeds (RFC 4287): everything public in a place, its recently active matters, and the events of one matter.

use super::answer::response_with_etag;
use super::json::parse_query_param;
use app::{Error, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::people::place::{Place, PlaceCode, format_full_place_name};
use civic::people::standing::{Action, Visibility};
use civic::public::{SearchListingKind, filter_public_entities};
use civic::time::Timestamp;
use civic::token::StrEnum;
use store::lifecycle::matter::{self, PlaceListScope, ProgressFilter};
use store::people::place;
use store::search::{list_latest, lowest_sort_key_of_day};
use web::parts::matter::load_timeline;
use web::parts::search_hit;
use web::{FormState, MenuEntry, RequestContext, Route, redirect_see_other};

/// Maximum number of entries in a feed.
const FEED_ENTRIES_MAX: u32 = 50;
/// Maximum number of entries dated in the future. Planned meetings must not push out today's news.
const FUTURE_ENTRIES_MAX: u32 = 20;
const ATOM_MEDIA_TYPE: &str = "application/atom+xml; charset=utf-8";

pub(super) fn routes() -> Vec<Route> {
    vec![
        Route::get("/p/{code}/feed.atom", Action::ReadPublic, MenuEntry::Place, show_place_feed).with_page_caching(),
        Route::get("/p/{code}/public.atom", Action::ReadPublic, MenuEntry::Place, show_public_feed).with_page_caching(),
        Route::get("/m/{number}/feed.atom", Action::ReadPublic, MenuEntry::Matters, show_matter_feed)
            .with_page_caching(),
    ]
}

struct FeedEntryView {
    id: String,
    title: String,
    href: String,
    updated: Timestamp,
    text: String,
}

#[derive(Template)]
#[template(path = "open/feed.xml")]
struct Feed {
    lang: &'static str,
    id: String,
    title: String,
    page: String,
    own: String,
    updated: Timestamp,
    author: String,
    entries: Vec<FeedEntryView>,
}

/// Returns the place name for a feed's title: the full name, or the county's name for the county's own feed, because
/// full names omit the county.
fn place_name_for_feed_title(ctx: &RequestContext, ancestors: &[Place]) -> String {
    if ancestors.len() > 1 { format_full_place_name(ancestors) } else { ctx.county.name.clone() }
}

/// Renders a feed. `own` is the feed's URL, `page` that of its web page.
fn render_feed(
    ctx: &RequestContext,
    own: &str,
    title: String,
    page: &str,
    mut entries: Vec<FeedEntryView>,
) -> Result<Response> {
    entries.truncate(usize::try_from(FEED_ENTRIES_MAX).unwrap_or(usize::MAX));
    for entry in &mut entries {
        // Feed readers hide entries dated in the future, such as an upcoming meeting, so date those earlier.
        if entry.updated > ctx.now {
            entry.updated = ctx.zone.start_of_day(ctx.today);
        }
        if entry.title.trim().is_empty() {
            entry.title.clone_from(&entry.text);
        }
    }
    let feed = Feed {
        lang: ctx.lang.tag(),
        id: ctx.absolute_url_for(own),
        title,
        page: ctx.absolute_url_for(page),
        own: ctx.absolute_url_for(own),
        // A feed without entries uses the county's creation time as its `updated` time.
        updated: entries.iter().map(|entry| entry.updated).max().unwrap_or(ctx.county.created_at),
        author: ctx.county.name.clone(),
        entries,
    };
    let mut xml = feed.render()?;
    // Drop the characters that XML cannot represent: a single one makes the whole feed unreadable.
    xml.retain(|c| matches!(c, '\t' | '\n' | ' '..='\u{fffd}' | '\u{10000}'..));
    Ok(response_with_etag(ATOM_MEDIA_TYPE, xml.into_bytes()))
}

/// Serves the feed of recently active matters of a place and its descendants, newest first.
async fn show_place_feed(ctx: RequestContext, Path(code): Path<String>) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let code = PlaceCode::parse(&code).ok_or(Error::NotFound)?;
    let today = ctx.today;
    let (ancestors, rows) = ctx
        .read_transaction(move |tx| {
            let ancestors = place::get_with_ancestors_by_code(tx, code, today)?;
            let rows = filter_public_entities(matter::list_public(
                tx,
                PlaceListScope::from_ancestors(&ancestors),
                ProgressFilter::Anywhere,
                None,
                None,
                FEED_ENTRIES_MAX,
            )?);
            Ok((ancestors, rows))
        })
        .await?;
    let w = ctx.locale();
    let entries = rows
        .into_iter()
        .map(|row| {
            let number = row.matter.number.as_ref().map(ToString::to_string).unwrap_or_default();
            let href = ctx.absolute_url_for(&format!("/m/{number}"));
            FeedEntryView {
                id: href.clone(),
                title: row.matter.title.clone().unwrap_or_default(),
                updated: row.moved_at,
                text: w.join_list(&[
                    &row.place_name,
                    &number,
                    &app::lifecycle::matter::format_status(row.matter.status, &w),
                ]),
                href,
            }
        })
        .collect();
    render_feed(
        &ctx,
        &ctx.path,
        place_name_for_feed_title(&ctx, &ancestors),
        &format!("/p/{}", ancestors.first().ok_or(Error::NotFound)?.code),
        entries,
    )
}

/// Serves the feed of everything public in a place, or of one `kind` of it, newest day first.
async fn show_public_feed(ctx: RequestContext, Path(code): Path<String>, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let code = PlaceCode::parse(&code).ok_or(Error::NotFound)?;
    let (kind, today) = (parse_query_param(&asked, "kind", SearchListingKind::parse)?, ctx.today);
    let (ancestors, titles, rows) = ctx
        .read_transaction(move |tx| {
            let ancestors = place::get_with_ancestors_by_code(tx, code, today)?;
            let mut rows = list_latest(tx, PlaceListScope::from_ancestors(&ancestors), kind, None, FUTURE_ENTRIES_MAX)?;
            rows.retain(|row| row.day > today);
            rows.extend(list_latest(
                tx,
                PlaceListScope::from_ancestors(&ancestors),
                kind,
                Some(lowest_sort_key_of_day(today.plus_days(1))),
                FEED_ENTRIES_MAX,
            )?);
            Ok((ancestors, store::search::list_titles(tx, &rows)?, rows))
        })
        .await?;
    let w = ctx.locale();
    let entries = rows
        .iter()
        .zip(&titles)
        .map(|(row, title)| FeedEntryView {
            id: format!("urn:uuid:{}", search_hit::stable_public_id(row)),
            title: w.join_list(&[&w.enum_label(row.kind), &w.format_title(title)]),
            href: ctx.absolute_url_for(&search_hit::build_href(row)),
            updated: ctx.zone.start_of_day(row.day),
            text: w.join_list(&[&row.place_name, &row.day.to_string(), &search_hit::summarise_text(row)]),
        })
        .collect();
    let own = kind.map_or_else(|| ctx.path.clone(), |kind| format!("{}?kind={}", ctx.path, kind.as_str()));
    let title = w.join_list(&[
        &place_name_for_feed_title(&ctx, &ancestors),
        &kind.map_or_else(|| w.t("open-everything"), |kind| w.enum_label(kind)),
    ]);
    render_feed(&ctx, &own, title, &format!("/p/{code}"), entries)
}

/// Serves the feed of a matter's events, newest first.
async fn show_matter_feed(ctx: RequestContext, Path(number): Path<String>) -> Result<Response> {
    let told = match load_timeline(&ctx, &number).await? {
        Ok(told) => told,
        Err(survivor) => return Ok(redirect_see_other(&format!("/m/{survivor}/feed.atom"))),
    };
    let number = told.matter.number.as_ref().map(ToString::to_string).unwrap_or_default();
    let page = format!("/m/{number}");
    let w = ctx.locale();
    let mut events: Vec<_> =
        told.stages.into_iter().flat_map(|(stage, events)| events.into_iter().map(move |one| (stage, one))).collect();
    events.sort_by_key(|(_, event)| std::cmp::Reverse(event.day));
    let entries = events
        .into_iter()
        .map(|(stage, event)| {
            let href = ctx.absolute_url_for(&format!("{page}?all=1#{}", event.id));
            FeedEntryView {
                id: ctx.absolute_url_for(&format!("{page}#{}", event.id)),
                title: event.say,
                updated: ctx.zone.start_of_day(event.day),
                text: w.enum_label(stage),
                href,
            }
        })
        .collect();
    render_feed(&ctx, &ctx.path, told.matter.title.unwrap_or(number), &page, entries)
}

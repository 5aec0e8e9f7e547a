//! Feeds (Atom, RFC 4287): everything public in a place, the matters that moved there, and the events of one matter.

use super::answer::marked;
use super::json::read;
use crate::decide::matter::present;
use crate::decide::matter::told;
use crate::frame::{Error, Fields, Result, Route, Visit, see_other};
use crate::search::hit;
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::people::place::{Place, PlaceCode, whole_name};
use civic::people::standing::{Action, Visibility};
use civic::public::{Kind, published};
use civic::time::Timestamp;
use civic::token::Token;
use store::decide::matter::{self, Far, Within};
use store::people::place;
use store::search::{first_seat, latest};

/// Entries of a feed.
const ENTRIES_MAX: u32 = 50;
/// Of these, the most that lie in the future. Planned meetings must not push the news of today out.
const COMING_MAX: u32 = 20;
const MEDIA_TYPE: &str = "application/atom+xml; charset=utf-8";

/// The routes.
pub(super) fn routes() -> Vec<Route> {
    vec![
        Route::get("/p/{code}/feed.atom", Action::ReadPublic, of_place).kept(),
        Route::get("/p/{code}/public.atom", Action::ReadPublic, public).kept(),
        Route::get("/m/{number}/feed.atom", Action::ReadPublic, of_matter).kept(),
    ]
}

struct EntryView {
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
    entries: Vec<EntryView>,
}

/// [`whole_name`] leaves the county out, so the county's own feed needs another title.
fn place_name(visit: &Visit, line: &[Place]) -> String {
    if line.len() > 1 { whole_name(line) } else { visit.county.name.clone() }
}

/// `own` is the address of the feed, `page` that of its page.
fn answer(visit: &Visit, own: &str, title: String, page: &str, mut entries: Vec<EntryView>) -> Result<Response> {
    entries.truncate(usize::try_from(ENTRIES_MAX).unwrap_or(usize::MAX));
    for entry in &mut entries {
        // Feed readers hide an entry that is dated in the future, such as a coming meeting.
        if entry.updated > visit.now {
            entry.updated = visit.zone.start(visit.today);
        }
        if entry.title.trim().is_empty() {
            entry.title.clone_from(&entry.text);
        }
    }
    let feed = Feed {
        lang: visit.lang.tag(),
        id: visit.address(own),
        title,
        page: visit.address(page),
        own: visit.address(own),
        // An empty feed was made with its county.
        updated: entries.iter().map(|entry| entry.updated).max().unwrap_or(visit.county.created_at),
        author: visit.county.name.clone(),
        entries,
    };
    let mut xml = feed.render()?;
    // XML has no way to write these characters, and one of them makes the whole feed unreadable.
    xml.retain(|c| matches!(c, '\t' | '\n' | ' '..='\u{fffd}' | '\u{10000}'..));
    Ok(marked(MEDIA_TYPE, xml.into_bytes()))
}

/// What moved at a place and below it, the latest first.
async fn of_place(visit: Visit, Path(code): Path<String>) -> Result<Response> {
    visit.may(&[], Visibility::Public)?;
    let code = PlaceCode::parse(&code).ok_or(Error::Hidden)?;
    let today = visit.today;
    let (line, rows) = visit
        .read(move |tx| {
            let own = place::by_code(tx, code, today)?;
            let line = place::line(tx, own.id)?;
            let rows = published(matter::list(tx, Within::of(&line), Far::Anywhere, None, None, ENTRIES_MAX)?);
            Ok((line, rows))
        })
        .await?;
    let w = visit.w();
    let entries = rows
        .into_iter()
        .map(|row| {
            let number = row.matter.number.as_ref().map(ToString::to_string).unwrap_or_default();
            let href = visit.address(&format!("/m/{number}"));
            EntryView {
                id: href.clone(),
                title: row.matter.title.clone().unwrap_or_default(),
                updated: row.moved_at,
                text: w.list(&[&row.place_name, &number, &present::word(row.matter.plan, row.matter.stages, &w)]),
                href,
            }
        })
        .collect();
    answer(
        &visit,
        &visit.path,
        place_name(&visit, &line),
        &format!("/p/{}", line.first().ok_or(Error::Hidden)?.code),
        entries,
    )
}

/// Everything public in a place, or one `kind` of it, latest day first.
async fn public(visit: Visit, Path(code): Path<String>, asked: Fields) -> Result<Response> {
    visit.may(&[], Visibility::Public)?;
    let code = PlaceCode::parse(&code).ok_or(Error::Hidden)?;
    let (kind, today) = (read(&asked, "kind", Kind::parse)?, visit.today);
    let (line, rows) = visit
        .read(move |tx| {
            let own = place::by_code(tx, code, today)?;
            let line = place::line(tx, own.id)?;
            let mut rows = latest(tx, Within::of(&line), kind, None, COMING_MAX)?;
            rows.retain(|row| row.day > today);
            rows.extend(latest(tx, Within::of(&line), kind, Some(first_seat(today.plus(1))), ENTRIES_MAX)?);
            Ok((line, rows))
        })
        .await?;
    let w = visit.w();
    let entries = rows
        .iter()
        .map(|row| EntryView {
            id: format!("urn:uuid:{}", hit::alias(row)),
            title: w.list(&[&w.token(row.kind), &row.title]),
            href: visit.address(&hit::href(row)),
            updated: visit.zone.start(row.day),
            text: w.list(&[&row.place_name, &row.day.to_string(), &hit::summary(row)]),
        })
        .collect();
    let own = kind.map_or_else(|| visit.path.clone(), |kind| format!("{}?kind={}", visit.path, kind.as_str()));
    let title =
        w.list(&[&place_name(&visit, &line), &kind.map_or_else(|| w.t("open-everything"), |kind| w.token(kind))]);
    answer(&visit, &own, title, &format!("/p/{code}"), entries)
}

/// What happened to a matter, the latest first.
async fn of_matter(visit: Visit, Path(number): Path<String>) -> Result<Response> {
    let told = match told(&visit, &number).await? {
        Ok(told) => told,
        Err(survivor) => return Ok(see_other(&format!("/m/{survivor}/feed.atom"))),
    };
    let number = told.matter.number.as_ref().map(ToString::to_string).unwrap_or_default();
    let page = format!("/m/{number}");
    let w = visit.w();
    let mut events: Vec<_> =
        told.stages.into_iter().flat_map(|(stage, events)| events.into_iter().map(move |one| (stage, one))).collect();
    events.sort_by_key(|(_, event)| std::cmp::Reverse(event.day));
    let entries = events
        .into_iter()
        .map(|(stage, event)| {
            let href = visit.address(&format!("{page}#{}", event.id));
            EntryView {
                id: href.clone(),
                title: event.say,
                updated: visit.zone.start(event.day),
                text: w.token(stage),
                href,
            }
        })
        .collect();
    answer(&visit, &visit.path, told.matter.title.unwrap_or(number), &page, entries)
}

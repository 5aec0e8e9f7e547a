//! Serves the manual and the villagers' leaflet, and finds functions and tasks for the search page.

use app::{Error, Result};
use askama::Template;
use axum::extract::Path;
use axum::http::header;
use axum::response::{IntoResponse, Response};
use civic::people::standing::{Action, Visibility};
use civic::spelling::fold_spelling;
use civic::token::StrEnum;
use web::manual;
use web::parts::place::read_at_requested_place;
use web::pattern::{Link, Record};
use web::{FormState, ListItemLinkView, MenuEntry, Page, PageLayout, RequestContext, Route};

/// How many menu entries, and how many tasks, stand above the search results.
const SEARCH_HITS_MAX: usize = 3;
const RELATED_TASKS_MAX: usize = 6;

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/help", Action::EnterSite, MenuEntry::Help, show_contents).with_page_caching(),
        Route::get("/help/{task}", Action::EnterSite, MenuEntry::Help, show_task).with_page_caching(),
        Route::get("/help/pictures/{name}", Action::EnterSite, MenuEntry::Help, serve_picture),
        Route::get("/p/{code}/leaflet", Action::EnterSite, MenuEntry::Help, print_leaflet).with_page_caching(),
    ]
}

#[derive(Template)]
#[template(path = "help/page.html")]
struct HelpPage {
    layout: PageLayout,
    record: Record,
    html: String,
    is_contents: bool,
}

async fn build_layout(ctx: &RequestContext, query: &FormState) -> Result<PageLayout> {
    ctx.authorise(&[], Visibility::Public)?;
    let (ancestors, ()) = read_at_requested_place(ctx, query, |_, _, _| Ok(())).await?;
    PageLayout::for_place(ctx, &ancestors).with_money_entries(None).await
}

async fn show_contents(ctx: RequestContext, query: FormState) -> Result<Response> {
    let layout = build_layout(&ctx, &query).await?;
    let record = Record::new(layout.t("help-title"), &layout.w);
    Page(HelpPage { record, html: manual::render_contents(), is_contents: true, layout }).render_ok()
}

async fn show_task(ctx: RequestContext, Path(slug): Path<String>, query: FormState) -> Result<Response> {
    let layout = build_layout(&ctx, &query).await?;
    let task = manual::find_page(&slug).ok_or(Error::NotFound)?;
    let entry = task.entries.first().copied().unwrap_or(MenuEntry::Help);
    let is_staff = layout.menu.is_for_staff();

    let start = layout.menu.describe_entry(entry).filter(|_| entry != MenuEntry::Help && task.is_written_for(is_staff));
    let related = manual::list_pages()
        .iter()
        .filter(|page| page.slug != task.slug && page.entries.contains(&entry) && page.is_written_for(is_staff));

    let mut record = Record::new(&task.title, &layout.w);
    record.head = record.head.under(format!("/help?at={}", layout.menu.place_code()), layout.t("help-title"));
    record.head.action = start.map(|link| Link::new(link.href, layout.w.t1("help-go", "entry", link.name)));
    record.related = related.take(RELATED_TASKS_MAX).map(|page| Link::new(page.href(), &page.title)).collect();

    Page(HelpPage { record, html: task.render_body(), is_contents: false, layout }).render_ok()
}

async fn serve_picture(ctx: RequestContext, Path(name): Path<String>) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let bytes = manual::find_picture(&name).ok_or(Error::NotFound)?;
    Ok(([(header::CONTENT_TYPE, "image/jpeg"), (header::CACHE_CONTROL, "public, max-age=86400")], bytes)
        .into_response())
}

#[derive(Template)]
#[template(path = "help/leaflet.html")]
struct LeafletPage {
    layout: PageLayout,
    qr: String,
}

async fn print_leaflet(ctx: RequestContext, Path(code): Path<String>) -> Result<Response> {
    let ancestors = crate::menu_lists::load_public_place(&ctx, &code).await?;
    let layout = PageLayout::for_place(&ctx, &ancestors).with_print_style("sheet");
    let qr = paper::qr::render_svg(&ctx.absolute_url_for(&layout.home), &layout.t("week-qr"));
    Page(LeafletPage { qr: qr.map_err(|error| Error::Internal(error.to_string()))?, layout }).render_ok()
}

/// The user's menu entries and the manual's tasks that match a query.
#[derive(Default)]
pub(crate) struct HelpHits {
    pub(crate) links: Vec<ListItemLinkView>,
    /// Whether the query names a menu entry or the first task. Other hits merely share some characters with it.
    pub(crate) is_sure: bool,
}

/// If public records match the query, a page that is merely near must not push them down.
pub(crate) fn search_functions_and_tasks(layout: &PageLayout, query: &str, has_records: bool) -> HelpHits {
    let query = fold_spelling(query);
    // A single character stands in most titles.
    if query.chars().count() < 2 {
        return HelpHits::default();
    }

    let entries = MenuEntry::ALL.iter().filter_map(|entry| layout.menu.describe_entry(*entry));
    let entries = entries.filter(|link| fold_spelling(&format!("{} {}", link.name, link.text)).contains(&query));
    let mut links: Vec<_> = entries.take(SEARCH_HITS_MAX).collect();

    let mut tasks = manual::search_tasks(&query, layout.menu.is_for_staff());
    tasks.retain(|page| !has_records || page.is_named_in(&query));
    let is_sure = !links.is_empty() || tasks.first().is_some_and(|page| page.is_named_in(&query));

    links.extend(tasks.into_iter().take(SEARCH_HITS_MAX).map(|page| ListItemLinkView {
        href: page.href(),
        name: page.title.clone(),
        text: layout.t("help-title"),
    }));
    HelpHits { links, is_sure }
}

//! Lists that only the menu opens: the notice board, and a place's consultations and levies across matters.

use app::cash::levy::format_levy_state;
use app::list_limits::truncate_to_page;
use app::{Error, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::LevyId;
use civic::people::place::{Place, PlaceCode, find_village};
use civic::people::standing::{Action, Visibility};
use civic::token::StrEnum;
use store::lifecycle::consultation;
use store::people::place;
use uuid::Uuid;
use web::parts::place::read_at_requested_place;
use web::{FormState, ListItemLinkView, MenuEntry, Page, PageLayout, RequestContext, Route};

const ROWS_PER_PAGE: u32 = 20;

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/p/{code}/public", Action::ReadPublic, MenuEntry::Notices, show_board).with_page_caching(),
        Route::get("/surveys", Action::ReadPublic, MenuEntry::Consultations, list_consultations).with_page_caching(),
        Route::get("/levies", Action::ReadPublic, MenuEntry::Levies, list_levies).with_page_caching(),
    ]
}

#[derive(Template)]
#[template(path = "menu/list.html")]
struct LinkListPage {
    layout: PageLayout,
    title: String,
    rows: Vec<ListItemLinkView>,
    /// The text that stands in place of an empty list.
    empty: String,
    next: Option<String>,
}

/// Loads the place with this code and its ancestors, for a public page.
pub(crate) async fn load_public_place(ctx: &RequestContext, code: &str) -> Result<Vec<Place>> {
    ctx.authorise(&[], Visibility::Public)?;
    let (code, today) = (PlaceCode::parse(code).ok_or(Error::NotFound)?, ctx.today);
    ctx.read_transaction(move |tx| Ok(place::get_with_ancestors_by_code(tx, code, today)?)).await
}

async fn show_board(ctx: RequestContext, Path(code): Path<String>) -> Result<Response> {
    let layout = PageLayout::for_place(&ctx, &load_public_place(&ctx, &code).await?);
    Page(LinkListPage {
        title: layout.t("board-title"),
        rows: layout.menu.list_board_entries(),
        empty: String::new(),
        next: None,
        layout,
    })
    .render_ok()
}

fn build_next_page_href(ctx: &RequestContext, ancestors: &[Place], last: Uuid) -> Option<String> {
    Some(format!("{}?at={}&after={last}", ctx.path, ancestors.first()?.code))
}

async fn list_consultations(ctx: RequestContext, query: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let (before, w) = (Uuid::try_parse(query.value("after")).ok(), ctx.locale());
    let (ancestors, mut found) = read_at_requested_place(&ctx, &query, move |tx, own, ancestors| {
        Ok(consultation::list_within_place(tx, find_village(ancestors).unwrap_or(own).id, before, ROWS_PER_PAGE + 1)?)
    })
    .await?;
    let more = truncate_to_page(&mut found, ROWS_PER_PAGE);
    let rows = found.iter().map(|one| {
        let until = w.t1("agenda-until", "day", w.format_day(&one.until, &ctx.today));
        ListItemLinkView {
            href: format!("/{}s/{}", one.kind.as_str(), one.id),
            name: one.title.clone(),
            text: w.join_list(&[&w.enum_label(one.kind), &one.place_name, &until]),
        }
    });
    Page(LinkListPage {
        rows: rows.collect(),
        title: w.enum_label(MenuEntry::Consultations),
        empty: w.t("consultations-none"),
        next: found.last().filter(|_| more).and_then(|last| build_next_page_href(&ctx, &ancestors, last.id)),
        layout: PageLayout::for_place(&ctx, &ancestors),
    })
    .render_ok()
}

async fn list_levies(ctx: RequestContext, query: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let (before, w) = (LevyId::parse(query.value("after")), ctx.locale());
    let (ancestors, mut found) = read_at_requested_place(&ctx, &query, move |tx, own, ancestors| {
        let within = find_village(ancestors).unwrap_or(own).id;
        Ok(store::cash::levy::list_public_within_place(tx, within, before, ROWS_PER_PAGE + 1)?)
    })
    .await?;
    let layout = PageLayout::for_place(&ctx, &ancestors).with_money_entries(None).await?;
    let more = truncate_to_page(&mut found, ROWS_PER_PAGE);
    let rows = found.iter().map(|store::RowWithExtraColumn(levy, place_name)| ListItemLinkView {
        href: format!("/levies/{}", levy.id),
        name: w.format_title(levy),
        text: w.join_list(&[&format_levy_state(levy, &w), place_name]),
    });
    Page(LinkListPage {
        rows: rows.collect(),
        title: w.enum_label(MenuEntry::Levies),
        empty: w.t("levies-none"),
        next: found.last().filter(|_| more).and_then(|last| build_next_page_href(&ctx, &ancestors, last.0.id.uuid())),
        layout,
    })
    .render_ok()
}

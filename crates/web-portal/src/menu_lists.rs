//! Lists that only the menu opens: the notice board, and a place's consultations and levies across matters.

use app::cash::levy::format_levy_state;
use app::{Error, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::cash::levy::Levy;
use civic::id::LevyId;
use civic::people::place::{Place, PlaceCode, find_village};
use civic::people::standing::{Action, Visibility};
use civic::token::StrEnum;
use store::RowWithExtraColumn;
use store::lifecycle::consultation::{self, ListedConsultation};
use store::people::place;
use uuid::Uuid;
use web::parts::place::{build_list_address, read_at_requested_place};
use web::pattern::{Cell, Column, Head, List, ListQuery, ListWords, TagKind, Views, move_to_place};
use web::{FormState, MenuEntry, Page, PageLayout, RequestContext, Route};

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/p/{code}/public", Action::ReadPublic, MenuEntry::Notices, show_board).with_page_caching(),
        Route::get("/surveys", Action::ReadPublic, MenuEntry::Consultations, list_consultations).with_page_caching(),
        Route::get("/levies", Action::ReadPublic, MenuEntry::Levies, list_levies).with_page_caching(),
    ]
}

#[derive(Template)]
#[template(path = "menu/board.html")]
struct NoticeBoardPage {
    layout: PageLayout,
}

/// Loads the place with this code and its ancestors, for a public page.
pub(crate) async fn load_public_place(ctx: &RequestContext, code: &str) -> Result<Vec<Place>> {
    ctx.authorise(&[], Visibility::Public)?;
    let (code, today) = (PlaceCode::parse(code).ok_or(Error::NotFound)?, ctx.today);
    ctx.read_transaction(move |tx| Ok(place::get_with_ancestors_by_code(tx, code, today)?)).await
}

async fn show_board(ctx: RequestContext, Path(code): Path<String>) -> Result<Response> {
    let layout = PageLayout::for_place(&ctx, &load_public_place(&ctx, &code).await?);
    Page(NoticeBoardPage { layout }).render_ok()
}

async fn list_consultations(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let before = Uuid::try_parse(asked.value("after")).ok();
    let query = ListQuery::parse(&asked);
    let (ancestors, found) = read_at_requested_place(&ctx, &asked, move |tx, own, ancestors| {
        let within = find_village(ancestors).unwrap_or(own).id;
        query.load(
            tx,
            Views::NONE,
            before,
            &|row: &ListedConsultation| row.title.clone(),
            |tx, (), before, rows_max| consultation::list_within_place(tx, within, before, rows_max),
        )
    })
    .await?;

    let w = ctx.locale();
    let words = ListWords { search_hint: "finder-by-title", empty: "consultations-none" };
    let head = Head::new(w.enum_label(MenuEntry::Consultations));
    let mut list = List::new(&ctx, head, &build_list_address("/surveys", &ancestors), words, found);
    list.set_cursor(|here, last| here.with("after", last.id));
    list.page.file_name = Some("consultations".to_owned());
    list.page.add_places_down_to_villages(&ancestors, move_to_place).await?;

    list.add_column(Column::title("column-title").exported_as("list-title"), |row| {
        Cell::new(&row.title).linked(format!("/{}s/{}", row.kind.as_str(), row.id))
    });
    list.add_column(Column::state("column-state").exported_as("list-state"), |row| {
        let is_open = row.state == "open";
        let key = if is_open && row.until < ctx.today {
            "consultations-awaits-result".to_owned()
        } else {
            format!("{}-state-{}", row.kind.as_str(), row.state)
        };
        Cell::new(w.t(&key)).tagged(web::pattern::TagKind::open_if(is_open))
    });
    list.add_column(Column::fact("column-kind").exported_as("list-kind"), |row| w.enum_label(row.kind));
    list.add_column(Column::fact("column-place").exported_as("list-place"), |row| row.place_name.clone());
    list.add_column(Column::fact("column-until").exported_as("list-until"), |row| row.until);
    list.respond(PageLayout::for_place(&ctx, &ancestors)).await
}

async fn list_levies(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let before = LevyId::parse(asked.value("after"));
    let query = ListQuery::parse(&asked).without_export();
    let (ancestors, found) = read_at_requested_place(&ctx, &asked, move |tx, own, ancestors| {
        let within = find_village(ancestors).unwrap_or(own).id;
        let searched = |RowWithExtraColumn(levy, _): &RowWithExtraColumn<Levy, String>| levy.plan.bare_title.clone();
        query.load(tx, Views::NONE, before, &searched, |tx, (), before, rows_max| {
            store::cash::levy::list_public_within_place(tx, within, before, rows_max)
        })
    })
    .await?;

    let w = ctx.locale();
    let words = ListWords { search_hint: "finder-by-title", empty: "levies-none" };
    let head = Head::new(w.enum_label(MenuEntry::Levies));
    let mut list = List::new(&ctx, head, &build_list_address("/levies", &ancestors), words, found);
    list.set_cursor(|here, RowWithExtraColumn(last, _)| here.with("after", last.id));
    list.page.add_places_down_to_villages(&ancestors, move_to_place).await?;

    list.add_column(Column::title("column-title"), |RowWithExtraColumn(levy, _)| {
        Cell::new(w.format_title(levy)).linked(format!("/levies/{}", levy.id))
    });
    list.add_column(Column::fact("column-place"), |RowWithExtraColumn(_, place)| place.clone());
    list.add_column(Column::fact("column-published"), |RowWithExtraColumn(levy, _)| levy.posted.map(|(from, _)| from));
    list.add_column(Column::state("column-state"), |RowWithExtraColumn(levy, _)| {
        Cell::new(format_levy_state(levy, &w)).tagged(TagKind::open_if(levy.is_in_progress()))
    });
    list.respond(PageLayout::for_place(&ctx, &ancestors).with_money_entries(None).await?).await
}

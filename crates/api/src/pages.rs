//! The HTML page that documents the open data endpoints.

use super::describe::build_openapi;
use app::Result;
use askama::Template;
use axum::response::Response;
use civic::people::standing::{Action, Visibility};
use web::{MenuEntry, Page, PageLayout, RequestContext, Route};

pub(super) fn routes() -> Vec<Route> {
    vec![Route::get("/open", Action::ReadPublic, MenuEntry::Record, show_api_index).with_page_caching()]
}

#[derive(Template)]
#[template(path = "open/open.html")]
struct ApiIndexPage {
    layout: PageLayout,
    /// The county's place code.
    county: String,
    /// API paths with their summaries from the OpenAPI document.
    paths: Vec<(String, String)>,
}

async fn show_api_index(ctx: RequestContext) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let described = build_openapi();
    let told = |item: &utoipa::openapi::path::PathItem| {
        item.get.as_ref().and_then(|get| get.summary.clone().or_else(|| get.description.clone())).unwrap_or_default()
    };
    let paths = described.paths.paths.iter().map(|(path, item)| (path.clone(), told(item))).collect();
    Page(ApiIndexPage { paths, county: ctx.county.division_code.clone(), layout: PageLayout::new(&ctx) }).render_ok()
}

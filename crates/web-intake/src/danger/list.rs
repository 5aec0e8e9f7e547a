//! The page that lists the unresolved danger reports of a place or office.

use app::Result;
use askama::Template;
use axum::response::Response;
use civic::id::{DangerId, PlaceId};
use civic::people::place::Place;
use civic::people::standing::{Action, Visibility};
use civic::time::Timestamp;
use store::people::place;
use web::parts::danger::list::render_danger_rows;
use web::parts::place::parse_place_code_param;
use web::{FormState, Page, PageLayout, RequestContext};

const DANGERS_PER_PAGE: u32 = 50;

#[derive(Template)]
#[template(path = "intake/danger/list.html")]
struct DangerListPage {
    layout: PageLayout,
    part: String,
    sets_phone: bool,
}

/// Loads the requested place and its ancestors, defaulting to the place of the user's first appointment. Empty if there
/// is neither.
pub(super) async fn load_requested_place_and_ancestors(ctx: &RequestContext, asked: &FormState) -> Result<Vec<Place>> {
    let (code, today) = (parse_place_code_param(asked)?, ctx.today);
    let first = ctx.principal().standings.first().map(|one| one.place);
    ctx.read_transaction(move |tx| {
        Ok(match code {
            Some(code) => place::get_with_ancestors_by_code(tx, code, today)?,
            None => first.map(|id| place::ancestors(tx, id)).transpose()?.unwrap_or_default(),
        })
    })
    .await
}

pub(super) async fn list_dangers(ctx: RequestContext, asked: FormState) -> Result<Response> {
    let ancestors = load_requested_place_and_ancestors(&ctx, &asked).await?;
    let path: Vec<PlaceId> = ancestors.iter().map(|place| place.id).collect();
    let office = ctx.acting_organisation().map(|own| own.id).filter(|_| ancestors.is_empty());
    ctx.authorise_with_owning_organisation(office, &path, Visibility::Public)?;
    let after = asked.value("after").split_once('.');
    let after = after.and_then(|(at, id)| Some((Timestamp::from_millis(at.parse().ok()?), DangerId::parse(id)?)));
    Page(DangerListPage {
        part: render_danger_rows(&ctx, &ancestors, after, DANGERS_PER_PAGE).await?,
        sets_phone: office.is_some() || ctx.is_allowed(Action::StepIn, &path),
        layout: if ancestors.is_empty() { PageLayout::new(&ctx) } else { PageLayout::for_place(&ctx, &ancestors) },
    })
    .render_ok()
}

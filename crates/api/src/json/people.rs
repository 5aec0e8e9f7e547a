//! JSON API for places, organisations with their activities, and practice bases.

use super::{
    PAGE_ITEMS_MAX, api_url, innermost_place_id, parse_day_cursor, parse_enum_param, parse_query_param,
    read_rows_for_requested_place, render_public_rows_as_json_page, resolve_evidence_links,
};
use crate::answer::json_response;
use crate::shape::people::{Activity, Base, BaseLine, Organisation, OrganisationLine, Place, PlaceWithParts};
use crate::shape::{List, Problem};
use app::{Error, Result};
use axum::extract::Path;
use axum::response::Response;
use civic::id::{ActivityId, BaseId, OrganisationId};
use civic::people::organisation::{Organisation as OnRegister, OrganisationKind, OrganisationState};
use civic::people::place::{Place as OnMap, PlaceCode};
use civic::people::practice_base::PracticeBase;
use civic::people::standing::{Action, Visibility};
use civic::token::StrEnum;
use store::people::{activity, organisation, place, practice_base};
use store::programme::evidence;
use web::parts::place::EntityWithPlace;
use web::{FormState, MenuEntry, RequestContext, Route};

/// Maximum number of child places in one response.
const CHILD_PLACES_MAX: u32 = 2_000;

pub(super) fn routes() -> Vec<Route> {
    vec![
        Route::get("/api/v1/places", Action::ReadPublic, MenuEntry::Record, county).with_page_caching(),
        Route::get("/api/v1/places/{code}", Action::ReadPublic, MenuEntry::Record, one_place).with_page_caching(),
        Route::get("/api/v1/organisations", Action::ReadPublic, MenuEntry::Record, organisations).with_page_caching(),
        Route::get("/api/v1/organisations/{id}", Action::ReadPublic, MenuEntry::Record, one_organisation)
            .with_page_caching(),
        Route::get("/api/v1/organisations/{id}/activities", Action::ReadPublic, MenuEntry::Record, activities)
            .with_page_caching(),
        Route::get("/api/v1/bases", Action::ReadPublic, MenuEntry::Record, bases).with_page_caching(),
        Route::get("/api/v1/bases/{id}", Action::ReadPublic, MenuEntry::Record, one_base).with_page_caching(),
    ]
}

fn place_to_json(one: &OnMap, above: Option<&OnMap>) -> Place {
    Place {
        code: one.code.to_string(),
        name: one.official_name().to_owned(),
        kind: one.kind.as_str().to_owned(),
        above: above.map(|above| above.code.to_string()),
        href: api_url("places", one.code),
    }
}

/// The county with what lies under it: where to begin.
#[utoipa::path(get, path = "/api/v1/places", responses((status = 200, body = PlaceWithParts)))]
pub(crate) async fn county(ctx: RequestContext) -> Result<Response> {
    render_place_with_children(ctx, None).await
}

/// A place with what lies under it.
#[utoipa::path(get, path = "/api/v1/places/{code}", params(("code" = String, Path, description = "The code of a place")),
    responses((status = 200, body = PlaceWithParts), (status = 404, body = Problem)))]
pub(crate) async fn one_place(ctx: RequestContext, Path(code): Path<String>) -> Result<Response> {
    let code = PlaceCode::parse(&code).ok_or(Error::NotFound)?;
    render_place_with_children(ctx, Some(code)).await
}

async fn render_place_with_children(ctx: RequestContext, code: Option<PlaceCode>) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let today = ctx.today;
    let (ancestors, parts) = ctx
        .read_transaction(move |tx| {
            let own = match code {
                None => place::get_root(tx)?,
                Some(code) => place::get_by_code(tx, code, today)?,
            };
            let parts = place::list_children(tx, own.id, today, "", CHILD_PLACES_MAX)?;
            Ok((place::ancestors(tx, own.id)?, parts))
        })
        .await?;
    let own = ancestors.first().ok_or(Error::NotFound)?;
    let above = ancestors.iter().skip(1);
    let next = above.clone().skip(1).map(Some).chain([None]);
    json_response(&PlaceWithParts {
        place: place_to_json(own, ancestors.get(1)),
        line: above.zip(next).map(|(one, above)| place_to_json(one, above)).collect(),
        parts: parts.iter().map(|one| place_to_json(one, Some(own))).collect(),
        announcements: format!("/api/v1/announcements?at={}", own.code),
    })
}

fn organisation_summary_to_json(one: &OnRegister, place: String) -> OrganisationLine {
    OrganisationLine {
        id: one.id.to_string(),
        name: one.name.clone(),
        kind: one.kind.as_str().to_owned(),
        branch: one.branch,
        place,
        state: one.state.as_str().to_owned(),
        since: one.since.to_string(),
        href: api_url("organisations", one.id),
    }
}

/// Parses the organisation list's cursor: place code, name and id of the last row.
fn parse_organisation_cursor(text: &str) -> Option<(String, String, OrganisationId)> {
    let (code, rest) = text.split_once('~')?;
    let (name, id) = rest.rsplit_once('~')?;
    Some((code.to_owned(), name.to_owned(), OrganisationId::parse(id)?))
}

/// The register of organisations of a place and what lies below it, by place and name. Those that were dissolved are asked for by their state.
#[utoipa::path(get, path = "/api/v1/organisations", params(
        ("at" = Option<String>, Query, description = "The code of a place; the whole county without it"),
        ("kind" = Option<String>, Query, description = "Of which kind"),
        ("state" = Option<String>, Query, description = "Where they are in their life"),
        ("after" = Option<String>, Query, description = "Where the page begins: taken from `next`")),
    responses((status = 200, body = List<OrganisationLine>), (status = 400, body = Problem), (status = 404, body = Problem)))]
pub(crate) async fn organisations(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let kind = parse_enum_param::<OrganisationKind>(&asked, "kind")?;
    let state = parse_enum_param::<OrganisationState>(&asked, "state")?;
    let after = parse_query_param(&asked, "after", parse_organisation_cursor)?;
    let rows = read_rows_for_requested_place(&ctx, &asked, move |tx, ancestors| {
        let after = after.as_ref().map(|(code, name, id)| (code.as_str(), name.as_str(), *id));
        Ok(organisation::list(tx, innermost_place_id(ancestors)?, kind, state, after, PAGE_ITEMS_MAX + 1)?)
    })
    .await?;
    let mark = |last: &organisation::ListedOrganisation| {
        let one = &last.organisation;
        format!("{}~{}~{}", last.place_code, one.name, one.id)
    };
    render_public_rows_as_json_page((&ctx, &asked, &["at", "kind", "state"]), rows, mark, |row| {
        organisation_summary_to_json(&row.organisation, row.official_place_name)
    })
}

/// An organisation with its branches.
#[utoipa::path(get, path = "/api/v1/organisations/{id}",
    params(("id" = String, Path, description = "The id of an organisation")),
    responses((status = 200, body = Organisation), (status = 404, body = Problem)))]
pub(crate) async fn one_organisation(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let id = OrganisationId::parse(&id).ok_or(Error::NotFound)?;
    let (placed, branches, bases) = ctx
        .read_transaction(move |tx| {
            let one = tx.get(id)?;
            let place = one.place;
            let (branches, bases) =
                (organisation::list_by_parent(tx, id)?, practice_base::list_by_organisation(tx, id)?);
            Ok((EntityWithPlace::load(tx, one, place)?, branches, bases))
        })
        .await?;
    ctx.authorise(&placed.place_path(), Visibility::Public)?;
    let one = &placed.noun;
    json_response(&Organisation {
        line: organisation_summary_to_json(one, placed.official_place_name()),
        contact: one.contact.clone(),
        parent: one.parent.map(|parent| api_url("organisations", parent)),
        branches: branches
            .into_iter()
            .map(|line| organisation_summary_to_json(&line.organisation, line.official_place_name))
            .collect(),
        bases: bases.iter().map(|line| api_url("bases", line.base.id)).collect(),
        activities: format!("{}/activities", api_url("organisations", id)),
        responsibilities: format!("{}/responsibilities", api_url("organisations", id)),
    })
}

/// What an organisation did and will do, the latest day first. People are a number in it.
#[utoipa::path(get, path = "/api/v1/organisations/{id}/activities", params(
        ("id" = String, Path, description = "The id of an organisation"),
        ("after" = Option<String>, Query, description = "Where the page begins: taken from `next`")),
    responses((status = 200, body = List<Activity>), (status = 400, body = Problem), (status = 404, body = Problem)))]
pub(crate) async fn activities(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let id = OrganisationId::parse(&id).ok_or(Error::NotFound)?;
    let after = parse_query_param(&asked, "after", |text| parse_day_cursor(text, ActivityId::parse))?;
    let rows = ctx
        .read_transaction(move |tx| {
            // One that is not there has no empty list either.
            tx.get(id)?;
            Ok(activity::list_by_organisation(tx, id, after, PAGE_ITEMS_MAX + 1)?)
        })
        .await?;
    let mark = |last: &activity::ListedActivity| format!("{}.{}", last.activity.held, last.activity.id);
    render_public_rows_as_json_page((&ctx, &asked, &[]), rows, mark, |row| Activity {
        id: row.activity.id.to_string(),
        kind: row.activity.kind.as_str().to_owned(),
        day: row.activity.held.to_string(),
        place: row.official_place_name,
        purpose: row.activity.purpose,
        open_to: row.activity.open_to.as_str().to_owned(),
        state: row.activity.state.as_str().to_owned(),
        reason: row.activity.reason,
        people: row.activity.people,
        organisations: row.activity.organisations,
        matter: row.matter.map(|(_, number)| number.to_string()),
    })
}

fn practice_base_summary_to_json(one: &PracticeBase, place: String) -> BaseLine {
    BaseLine {
        id: one.id.to_string(),
        name: one.name.clone(),
        theme: one.theme.as_str().to_owned(),
        place,
        state: one.state.as_str().to_owned(),
        since: one.since.to_string(),
        href: api_url("bases", one.id),
    }
}

fn parse_practice_base_cursor(text: &str) -> Option<(String, BaseId)> {
    let (name, id) = text.rsplit_once('~')?;
    Some((name.to_owned(), BaseId::parse(id)?))
}

/// The practice bases of a place and what lies below it, by name.
#[utoipa::path(get, path = "/api/v1/bases", params(
        ("at" = Option<String>, Query, description = "The code of a place; the whole county without it"),
        ("after" = Option<String>, Query, description = "Where the page begins: taken from `next`")),
    responses((status = 200, body = List<BaseLine>), (status = 400, body = Problem), (status = 404, body = Problem)))]
pub(crate) async fn bases(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let after = parse_query_param(&asked, "after", parse_practice_base_cursor)?;
    let rows = read_rows_for_requested_place(&ctx, &asked, move |tx, ancestors| {
        let after = after.as_ref().map(|(name, id)| (name.as_str(), *id));
        Ok(practice_base::list_within(tx, innermost_place_id(ancestors)?, after, PAGE_ITEMS_MAX + 1)?)
    })
    .await?;
    let mark = |last: &practice_base::ListedPracticeBase| format!("{}~{}", last.base.name, last.base.id);
    render_public_rows_as_json_page((&ctx, &asked, &["at"]), rows, mark, |row| {
        practice_base_summary_to_json(&row.base, row.official_place_name)
    })
}

/// A practice base with whom it served.
#[utoipa::path(get, path = "/api/v1/bases/{id}", params(("id" = String, Path, description = "The id of a practice base")),
    responses((status = 200, body = Base), (status = 404, body = Problem)))]
pub(crate) async fn one_base(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let id = BaseId::parse(&id).ok_or(Error::NotFound)?;
    let (placed, known) = ctx
        .read_transaction(move |tx| {
            let one = tx.get(id)?;
            let (place, known) = (one.place, evidence::resolve_links(tx, &one.links)?);
            Ok((EntityWithPlace::load(tx, one, place)?, known))
        })
        .await?;
    ctx.authorise(&placed.place_path(), Visibility::Public)?;
    let one = &placed.noun;
    json_response(&Base {
        line: practice_base_summary_to_json(one, placed.official_place_name()),
        services: one.services.clone(),
        results: one.results.clone(),
        host: api_url("organisations", one.host),
        partners: one.partners.iter().map(|partner| api_url("organisations", partner)).collect(),
        links: resolve_evidence_links(&known, &one.links),
    })
}

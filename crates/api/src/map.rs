//! GeoJSON (RFC 7946) of facilities and matters. An item without a location is still included, with a null geometry.
//! Long results are paginated through `links`.

use super::answer::response_with_etag;
use super::json::{format_matter_cursor, next_page_url, parse_matter_cursor, parse_query_param};
use app::list_limits::truncate_to_page;
use app::{Error, Result};
use axum::extract::Path;
use axum::response::Response;
use civic::id::{FacilityId, MatterId};
use civic::people::place::PlaceCode;
use civic::people::standing::{Action, Visibility};
use civic::point::{GeoPoint, format_degrees};
use civic::public::filter_public_entities;
use civic::token::StrEnum;
use serde::Serialize;
use serde_json::value::RawValue;
use std::collections::HashMap;
use store::lifecycle::matter::{self, PlaceListScope, ProgressFilter};
use store::manage::facility;
use store::people::place;
use web::{FormState, MenuEntry, RequestContext, Route};

/// Default and maximum number of features per page.
const FEATURES_PER_PAGE_MAX: u32 = 2_000;

pub(super) fn routes() -> Vec<Route> {
    vec![
        Route::get(
            "/p/{code}/facilities.geojson",
            Action::ReadPublic,
            MenuEntry::Facilities,
            download_facilities_geojson,
        )
        .with_page_caching(),
        Route::get("/p/{code}/matters.geojson", Action::ReadPublic, MenuEntry::Matters, download_matters_geojson)
            .with_page_caching(),
    ]
}

#[derive(Serialize)]
struct FeatureCollection {
    r#type: &'static str,
    features: Vec<Feature>,
    links: Vec<Link>,
}

/// A link as in OGC API Features. GeoJSON allows such extra members in a collection.
#[derive(Serialize)]
struct Link {
    rel: &'static str,
    r#type: &'static str,
    href: String,
}

const GEOJSON_MEDIA_TYPE: &str = "application/geo+json";

#[derive(Serialize)]
struct Feature {
    r#type: &'static str,
    id: String,
    geometry: Option<Geometry>,
    properties: FeatureProperties,
}

#[derive(Serialize)]
struct Geometry {
    r#type: &'static str,
    coordinates: Box<RawValue>,
}

#[derive(Serialize)]
struct FeatureProperties {
    title: String,
    place: String,
    kind: String,
    state: String,
    href: String,
}

/// Builds a point geometry. Degrees are formatted from integers, so no precision is lost.
fn build_point_geometry(at: GeoPoint) -> Result<Geometry> {
    let written = format!("[{},{}]", format_degrees(at.lon), format_degrees(at.lat));
    let coordinates = RawValue::from_string(written).map_err(|error| Error::Internal(error.to_string()))?;
    Ok(Geometry { r#type: "Point", coordinates })
}

/// Parses the `limit` parameter, which must be 1 to `FEATURES_PER_PAGE_MAX`.
fn parse_limit(asked: &FormState) -> Result<u32> {
    let typed = parse_query_param(asked, "limit", |text| {
        text.parse::<u32>().ok().filter(|n| (1..=FEATURES_PER_PAGE_MAX).contains(n))
    })?;
    Ok(typed.unwrap_or(FEATURES_PER_PAGE_MAX))
}

/// Renders one page of features. `after` is the cursor of the next page.
fn render_feature_page(
    ctx: &RequestContext,
    asked: &FormState,
    features: Vec<Feature>,
    after: Option<String>,
) -> Result<Response> {
    let next = after.map(|after| ctx.absolute_url_for(&next_page_url(ctx, asked, &["limit"], &after)));
    let links = next.into_iter().map(|href| Link { rel: "next", r#type: GEOJSON_MEDIA_TYPE, href }).collect();
    let map = FeatureCollection { r#type: "FeatureCollection", features, links };
    let body = serde_json::to_vec(&map).map_err(|error| Error::Internal(error.to_string()))?;
    Ok(response_with_etag(GEOJSON_MEDIA_TYPE, body))
}

/// Serves the facilities of a place and its descendants.
async fn download_facilities_geojson(
    ctx: RequestContext,
    Path(code): Path<String>,
    asked: FormState,
) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let (after, limit) = (parse_query_param(&asked, "after", FacilityId::parse)?, parse_limit(&asked)?);
    let code = PlaceCode::parse(&code).ok_or(Error::NotFound)?;
    let today = ctx.today;
    let mut rows = ctx
        .read_transaction(move |tx| {
            let own = place::get_by_code(tx, code, today)?;
            Ok(facility::list_by_place(tx, own.id, None, None, after, limit + 1)?)
        })
        .await?;
    let more = truncate_to_page(&mut rows, limit);
    let last = rows.last().filter(|_| more).map(|last| last.facility.id.to_string());
    let features = filter_public_entities(rows).into_iter().map(|row| {
        let own = row.facility;
        Ok(Feature {
            r#type: "Feature",
            geometry: own.sheet.at.map(build_point_geometry).transpose()?,
            properties: FeatureProperties {
                title: own.sheet.name.clone(),
                place: row.official_place_name,
                kind: own.sheet.kind.as_str().to_owned(),
                state: own.state.as_str().to_owned(),
                href: ctx.absolute_url_for(&format!("/f/{}", own.number)),
            },
            id: own.number.to_string(),
        })
    });
    render_feature_page(&ctx, &asked, features.collect::<Result<_>>()?, last)
}

/// Serves the matters of a place and its descendants as GeoJSON. A matter's location is its own public map point, or
/// else that of one of its facilities.
async fn download_matters_geojson(ctx: RequestContext, Path(code): Path<String>, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let (after, limit) = (parse_query_param(&asked, "after", parse_matter_cursor)?, parse_limit(&asked)?);
    let code = PlaceCode::parse(&code).ok_or(Error::NotFound)?;
    let today = ctx.today;
    let (mut rows, built) = ctx
        .read_transaction(move |tx| {
            let (own, ancestors) = place::get_place_and_ancestors(tx, code, today)?;
            let within = PlaceListScope::from_ancestors(&ancestors);
            let rows = matter::list_public(tx, within, ProgressFilter::Anywhere, None, after, limit + 1)?;
            Ok((rows, facility::list_map_points(tx, own.id)?))
        })
        .await?;
    let more = truncate_to_page(&mut rows, limit);
    let last = rows.last().filter(|_| more).map(format_matter_cursor);
    // Use each matter's newest facility that has a location. Rows come newest first, so the first one wins.
    let mut points: HashMap<MatterId, GeoPoint> = HashMap::new();
    for (matter, at) in built {
        points.entry(matter).or_insert(at);
    }
    let features = filter_public_entities(rows).into_iter().map(|row| {
        let own = row.matter;
        let number = own.number.as_ref().map(ToString::to_string).unwrap_or_default();
        Ok(Feature {
            r#type: "Feature",
            geometry: own.point.or_else(|| points.get(&own.id).copied()).map(build_point_geometry).transpose()?,
            properties: FeatureProperties {
                title: own.title.clone().unwrap_or_default(),
                place: row.official_place_name,
                kind: own.categories.first().map(|one| one.as_str()).unwrap_or_default().to_owned(),
                state: own.plan.as_str().to_owned(),
                href: ctx.absolute_url_for(&format!("/m/{number}")),
            },
            id: number,
        })
    });
    render_feature_page(&ctx, &asked, features.collect::<Result<_>>()?, last)
}

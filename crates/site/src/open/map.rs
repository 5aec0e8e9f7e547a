//! Maps (GeoJSON, RFC 7946): facilities where they stand, matters where what came of them stands. What nobody noted on the map has no
//! geometry and is there all the same. A long map comes in pages: `links` leads on to the next.

use super::answer::marked;
use super::json::{after_matter, matter_mark, next, read};
use crate::frame::{Error, Fields, Result, Route, Visit, cut};
use axum::extract::Path;
use axum::response::Response;
use civic::id::{FacilityId, MatterId};
use civic::people::place::PlaceCode;
use civic::people::standing::{Action, Visibility};
use civic::point::{Point, in_degrees};
use civic::public::published;
use civic::token::Token;
use serde::Serialize;
use serde_json::value::RawValue;
use std::collections::HashMap;
use store::decide::matter::{self, Far, Within};
use store::manage::facility;
use store::people::place;

/// Features on one page of a map, unless fewer are asked for.
const FEATURES_MAX: u32 = 2_000;

/// The routes.
pub(super) fn routes() -> Vec<Route> {
    vec![
        Route::get("/p/{code}/facilities.geojson", Action::ReadPublic, facilities).kept(),
        Route::get("/p/{code}/matters.geojson", Action::ReadPublic, matters).kept(),
    ]
}

#[derive(Serialize)]
struct Map {
    r#type: &'static str,
    features: Vec<Feature>,
    links: Vec<Link>,
}

/// A link as in OGC API Features; GeoJSON lets a collection hold more than its features.
#[derive(Serialize)]
struct Link {
    rel: &'static str,
    r#type: &'static str,
    href: String,
}

const GEOJSON: &str = "application/geo+json";

#[derive(Serialize)]
struct Feature {
    r#type: &'static str,
    id: String,
    geometry: Option<Geometry>,
    properties: Properties,
}

#[derive(Serialize)]
struct Geometry {
    r#type: &'static str,
    coordinates: Box<RawValue>,
}

#[derive(Serialize)]
struct Properties {
    title: String,
    place: String,
    kind: String,
    state: String,
    href: String,
}

/// A point; its degrees are written from whole numbers and lose nothing.
fn geometry(at: Point) -> Result<Geometry> {
    let written = format!("[{},{}]", in_degrees(at.lon), in_degrees(at.lat));
    let coordinates = RawValue::from_string(written).map_err(|error| Error::Broken(error.to_string()))?;
    Ok(Geometry { r#type: "Point", coordinates })
}

/// How many features a page is to have: `limit`, 1 to [`FEATURES_MAX`].
fn limit(asked: &Fields) -> Result<u32> {
    let typed = read(asked, "limit", |text| text.parse::<u32>().ok().filter(|n| (1..=FEATURES_MAX).contains(n)))?;
    Ok(typed.unwrap_or(FEATURES_MAX))
}

/// One page of a map; the next one begins after the row marked `after`.
fn answer(visit: &Visit, asked: &Fields, features: Vec<Feature>, after: Option<String>) -> Result<Response> {
    let next = after.map(|after| visit.address(&next(visit, asked, &["limit"], &after)));
    let links = next.into_iter().map(|href| Link { rel: "next", r#type: GEOJSON, href }).collect();
    let map = Map { r#type: "FeatureCollection", features, links };
    let body = serde_json::to_vec(&map).map_err(|error| Error::Broken(error.to_string()))?;
    Ok(marked(GEOJSON, body))
}

/// The facilities of a place and what lies below it.
async fn facilities(visit: Visit, Path(code): Path<String>, asked: Fields) -> Result<Response> {
    visit.may(&[], Visibility::Public)?;
    let (after, limit) = (read(&asked, "after", FacilityId::parse)?, limit(&asked)?);
    let code = PlaceCode::parse(&code).ok_or(Error::Hidden)?;
    let today = visit.today;
    let mut rows = visit
        .read(move |tx| {
            let own = place::by_code(tx, code, today)?;
            Ok(facility::list(tx, own.id, None, None, after, limit + 1)?)
        })
        .await?;
    let more = cut(&mut rows, limit);
    let last = rows.last().filter(|_| more).map(|last| last.facility.id.to_string());
    let features = published(rows).into_iter().map(|row| {
        let own = row.facility;
        Ok(Feature {
            r#type: "Feature",
            geometry: own.sheet.at.map(geometry).transpose()?,
            properties: Properties {
                title: own.sheet.name.clone(),
                place: row.place_name,
                kind: own.sheet.kind.as_str().to_owned(),
                state: own.state.as_str().to_owned(),
                href: visit.address(&format!("/f/{}", own.number)),
            },
            id: own.number.to_string(),
        })
    });
    answer(&visit, &asked, features.collect::<Result<_>>()?, last)
}

/// The matters of a place and what lies below it. A matter stands at its public point, or else where something of it was built.
async fn matters(visit: Visit, Path(code): Path<String>, asked: Fields) -> Result<Response> {
    visit.may(&[], Visibility::Public)?;
    let (after, limit) = (read(&asked, "after", after_matter)?, limit(&asked)?);
    let code = PlaceCode::parse(&code).ok_or(Error::Hidden)?;
    let today = visit.today;
    let (mut rows, built) = visit
        .read(move |tx| {
            let own = place::by_code(tx, code, today)?;
            let within = Within::of(&place::line(tx, own.id)?);
            let rows = matter::list(tx, within, Far::Anywhere, None, after, limit + 1)?;
            Ok((rows, facility::points(tx, own.id)?))
        })
        .await?;
    let more = cut(&mut rows, limit);
    let last = rows.last().filter(|_| more).map(matter_mark);
    // The latest of a matter's facilities that somebody noted on the map: they come latest first, and the first of them stays.
    let mut points: HashMap<MatterId, Point> = HashMap::new();
    for (matter, at) in built {
        points.entry(matter).or_insert(at);
    }
    let features = published(rows).into_iter().map(|row| {
        let own = row.matter;
        let number = own.number.as_ref().map(ToString::to_string).unwrap_or_default();
        Ok(Feature {
            r#type: "Feature",
            geometry: own.point.or_else(|| points.get(&own.id).copied()).map(geometry).transpose()?,
            properties: Properties {
                title: own.title.clone().unwrap_or_default(),
                place: row.place_name,
                kind: own.categories.first().map(|one| one.as_str()).unwrap_or_default().to_owned(),
                state: own.plan.as_str().to_owned(),
                href: visit.address(&format!("/m/{number}")),
            },
            id: number,
        })
    });
    answer(&visit, &asked, features.collect::<Result<_>>()?, last)
}

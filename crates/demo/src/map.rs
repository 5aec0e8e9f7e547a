//! Generates the demo county's map layers, and gives most matters a map location.
//!
//! The shapes follow no real place. Townships are squares of a four-by-two grid, and villages are rectangles in them.
//! One smooth distortion is applied to everything, so neighbours keep a common border.

use super::corpus::place::TOWNSHIPS;
use super::rng::SeededRng;
use super::timeline::Timeline;
use anyhow::{Result, anyhow};
use civic::id::{CountyId, LayerId};
use civic::intake::need::Need;
use civic::lifecycle::matter::{Category, Matter};
use civic::map::layer::LayerKind;
use civic::people::place::PlaceCode;
use civic::people::standing::StaffRole;
use civic::point::{GeoPoint, GeodeticDatum};
use civic::record::{Actor, AuditVerb};
use serde_json::{Value, json};
use store::intake::need;
use store::lifecycle::matter::{self, PlaceListScope, ProgressFilter};
use store::{Db, UnauditedWriteReason, UnitOfWork};

/// A position on the demo map's grid, as (east, south). A township is one unit square.
type GridPoint = [f64; 2];

/// Only this many of the most recently active matters get a map location.
const MATTERS_WITH_LOCATION_MAX: u32 = 400;
/// The radius of a hamlet on the grid: about 200 metres.
const HAMLET_RADIUS_GRID_UNITS: f64 = 0.024;

fn count_to_f64(n: usize) -> f64 {
    f64::from(u32::try_from(n).unwrap_or(0))
}

fn grid_to_degrees([x, y]: GridPoint) -> GridPoint {
    let waves = |a: f64, b: f64| {
        0.09 * (1.9 * a + 0.7 * b).sin() + 0.03 * (7.0 * a + 2.0 * b).sin() + 0.006 * (29.0 * a + 11.0 * b).sin()
    };
    let at = [113.6 + 0.085 * (x + waves(y + 1.0, x)), 29.8 - 0.095 * (y + waves(x, y))];
    at.map(|number| (number * 1e6).round() / 1e6)
}

fn township_grid_cell(nth: usize) -> [GridPoint; 2] {
    let (x, y) = (count_to_f64(nth % 4), count_to_f64(nth / 4));
    [[x, y], [x + 1.0, y + 1.0]]
}

/// The corners of a village's cell. A township has rows of three villages.
fn village_grid_cell(town: usize, nth: usize) -> [GridPoint; 2] {
    let all = TOWNSHIPS.get(town).map_or(1, |one| one.villages.len());
    let ([[x, y], _], row) = (township_grid_cell(town), nth / 3);
    let (width, height) = (1.0 / count_to_f64((all - 3 * row).min(3)), 1.0 / count_to_f64(all.div_ceil(3)));
    let corner = [x + count_to_f64(nth % 3) * width, y + count_to_f64(row) * height];
    [corner, [corner[0] + width, corner[1] + height]]
}

fn cell_centre([from, to]: [GridPoint; 2]) -> GridPoint {
    [f64::midpoint(from[0], to[0]), f64::midpoint(from[1], to[1])]
}

/// The centre of a village's `nth` hamlet. Hamlets lie in rings of six around the village's centre.
fn hamlet_centre(cell: [GridPoint; 2], nth: usize) -> GridPoint {
    let ([x, y], [from, to], angle) =
        (cell_centre(cell), cell, 0.5 + 1.05 * count_to_f64(nth) + 0.5 * count_to_f64(nth / 6));
    let reach = 0.28 + 0.1 * count_to_f64(nth / 6 % 2);
    [x + (to[0] - from[0]) * reach * angle.cos(), y + (to[1] - from[1]) * reach * angle.sin()]
}

/// A line through the corners, in steps of about 200 metres.
fn build_polyline(corners: &[GridPoint]) -> Vec<GridPoint> {
    let mut all = Vec::new();
    for (a, b) in corners.iter().zip(corners.iter().skip(1)) {
        let steps = atlas::round_to_i64((b[0] - a[0]).hypot(b[1] - a[1]) * 40.0).max(1);
        let steps = usize::try_from(steps).unwrap_or(1);
        let shares = (0..steps).map(|n| count_to_f64(n) / count_to_f64(steps));
        all.extend(shares.map(|s| grid_to_degrees([a[0] + (b[0] - a[0]) * s, a[1] + (b[1] - a[1]) * s])));
    }
    all.extend(corners.last().copied().map(grid_to_degrees));
    all
}

fn build_rectangle([from, to]: [GridPoint; 2]) -> Value {
    json!({"type": "Polygon", "coordinates": [build_polyline(&[from, [to[0], from[1]], to, [from[0], to[1]], from])]})
}

fn build_blob_polygon([x, y]: GridPoint, radius: f64) -> Value {
    let corner = |n: usize| {
        let angle = std::f64::consts::TAU * count_to_f64(n % 12) / 12.0;
        let reach = radius * (1.0 + 0.18 * (3.0 * angle + 40.0 * x).sin());
        grid_to_degrees([x + reach * angle.cos(), y + 0.8 * reach * angle.sin()])
    };
    json!({"type": "Polygon", "coordinates": [(0..=12).map(corner).collect::<Vec<_>>()]})
}

/// The GeoJSON features of the four layers.
fn build_geojson_layers() -> [(LayerKind, Vec<Value>); 4] {
    let feature = |column: &str, value: &str, geometry: Value| json!({"type": "Feature", "properties": {column: value}, "geometry": geometry});
    let way = |name: &str, corners: &[GridPoint]| {
        feature("name", name, json!({"type": "LineString", "coordinates": build_polyline(corners)}))
    };
    let mut outlines =
        vec![feature("code", super::corpus::place::COUNTY_CODE_AND_NAME.0, build_rectangle([[0.0, 0.0], [4.0, 2.0]]))];
    let river = [[0.0, 0.1], [0.25, 0.22], [0.7, 0.27], [1.3, 0.8], [2.2, 0.9], [2.9, 1.4], [4.0, 1.6]];
    let mut water = vec![way("青渡河", &river), feature("name", "白鹭湖", build_blob_polygon([3.3, 0.5], 0.16))];
    let (mut roads, mut landmarks) = (vec![way("青渡大道", &[[0.0, 1.02], [2.0, 0.97], [4.0, 1.03]])], Vec::new());
    for (town, told) in TOWNSHIPS.iter().enumerate() {
        outlines.push(feature("code", told.code, build_rectangle(township_grid_cell(town))));
        let [x, y] = cell_centre(township_grid_cell(town));
        roads.push(way("", &[[x, y - 0.5], [x, y + 0.5]]));
        for (nth, own) in told.villages.iter().enumerate() {
            let (cell, stem) = (village_grid_cell(town, nth), own.name.trim_end_matches('村').trim_end_matches("社区"));
            let centre = cell_centre(cell);
            outlines.push(feature("code", &own.division_code(told), build_rectangle(cell)));
            roads.push(way(&format!("{stem}路"), &[[cell[0][0], centre[1]], [cell[1][0], centre[1]]]));
            let school = grid_to_degrees([centre[0] + 0.02, centre[1] - 0.012]);
            landmarks.push(feature("name", &format!("{stem}小学"), json!({"type": "Point", "coordinates": school})));
            // Only the first township's hamlets get outlines, because most real counties have mapped only some of
            // their hamlets.
            for index in (0..own.hamlets.len()).filter(|_| town == 0) {
                let [x, y] = hamlet_centre(cell, index);
                outlines.push(feature(
                    "code",
                    &own.hamlet_code(told, index),
                    build_blob_polygon([x, y], HAMLET_RADIUS_GRID_UNITS),
                ));
                roads.push(way(
                    "",
                    &[[x, centre[1]], [x, y], [x + 0.8 * HAMLET_RADIUS_GRID_UNITS, y + 0.3 * HAMLET_RADIUS_GRID_UNITS]],
                ));
                water.push(feature(
                    "name",
                    "",
                    build_blob_polygon(
                        [x - 0.85 * HAMLET_RADIUS_GRID_UNITS, y + 0.2 * HAMLET_RADIUS_GRID_UNITS],
                        0.005,
                    ),
                ));
            }
        }
    }
    [
        (LayerKind::Outline, outlines),
        (LayerKind::Road, roads),
        (LayerKind::Water, water),
        (LayerKind::Landmark, landmarks),
    ]
}

/// A random point in a village or a hamlet.
pub(super) fn random_point(place: PlaceCode, draw: &mut SeededRng) -> Option<GeoPoint> {
    let [right, down] = [0; 2].map(|_| f64::from(draw.random_int_in_range(0..=299_999)) / 150_000.0 - 1.0);
    let code = place.to_string();
    let (own, index) = code.split_once("-H").map_or((code.as_str(), None), |(own, n)| (own, n.parse::<usize>().ok()));
    let cell = TOWNSHIPS.iter().enumerate().find_map(|(town, told)| {
        Some(village_grid_cell(town, told.villages.iter().position(|one| one.division_code(told) == own)?))
    })?;
    let [x, y] = index.map_or(cell_centre(cell), |index| hamlet_centre(cell, index.saturating_sub(1)));
    let [lon, lat] =
        grid_to_degrees([x + 0.6 * HAMLET_RADIUS_GRID_UNITS * right, y + 0.5 * HAMLET_RADIUS_GRID_UNITS * down]);
    GeoPoint::parse(&format!("{lon:.6},{lat:.6}"))
}

/// Imports the layers as the county would, and sets points on matters and their first needs.
pub(super) fn generate_map(db: &Db, county: CountyId, seed: u64, when: &Timeline) -> Result<()> {
    let (now, today) = (when.now, when.today);
    for (turn, (kind, features)) in (1..).zip(build_geojson_layers()) {
        let file = json!({"type": "FeatureCollection", "features": features}).to_string();
        let reading = atlas::read_map_file(file.as_bytes(), atlas::ChineseMapOffset::None)?;
        let written = db.write_blocking(county, move |tx| {
            let draw = &mut SeededRng::new(seed.rotate_left(28) ^ turn);
            let id = LayerId::generate(now, draw);
            let made = app::map::import::prepare_import(tx, &reading, (id, kind, GeodeticDatum::Wgs84, today))?(
                reading.clone(),
            );
            if let Ok((layer, pieces)) = &made {
                let actor = Actor { account: None, role: Some(StaffRole::County) };
                store::map::insert_layer(&mut UnitOfWork::new(tx, actor, now, today, draw), layer, pieces)?;
            }
            Ok::<_, store::Error>(tx.commit_unaudited(UnauditedWriteReason::Nothing, made.map(drop)))
        });
        written?.map_err(|key| anyhow!("a map file was refused: {key}"))?;
    }
    db.write_blocking(county, move |tx| {
        for line in matter::list_public(
            tx,
            PlaceListScope::County,
            ProgressFilter::Anywhere,
            None,
            None,
            MATTERS_WITH_LOCATION_MAX,
        )? {
            let old = &line.matter;
            if old.categories.iter().any(|one| matches!(one, Category::Affairs | Category::Care | Category::Culture)) {
                continue;
            }
            let draw = &mut SeededRng::new(seed.rotate_left(28) ^ old.id.uuid().as_u64_pair().1);
            let point = random_point(tx.get(old.place)?.code, draw);
            let first = need::list_created_with_matter(tx, old.id)?.into_iter().find(|one| one.what.is_some());
            let mut uow = UnitOfWork::new(tx, Actor::ANONYMOUS_OR_SYSTEM, now, today, draw);
            if let Some(first) = first.as_ref().filter(|one| one.is_open()) {
                uow.update(&Need { point, ..first.clone() }, AuditVerb::Change)?;
            }
            // Backdate the write, so that the matter keeps its position in lists ordered by last activity.
            uow.now = line.moved_at.plus_millis(1).min(now);
            uow.actor = Actor { account: first.and_then(|one| one.owner), role: Some(StaffRole::Committee) };
            uow.update(&Matter { point, ..old.clone() }, AuditVerb::Change)?;
        }
        Ok::<_, store::Error>(tx.commit_unaudited(UnauditedWriteReason::Nothing, ()))
    })?;
    Ok(())
}

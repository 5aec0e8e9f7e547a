//! Chooses the viewport of a map, and pans and zooms it.

use app::Result;
use atlas::{Bounds, ChineseMapOffset, MapPoint, Viewport};
use civic::id::PlaceId;
use civic::map::layer::Layer;
use civic::people::place::{Place, PlaceLevel};
use civic::point::{GeoPoint, GeodeticDatum};
use store::{Tx, map};

const WORLD_BOUNDS: [GeoPoint; 2] = [GeoPoint { lon: 0, lat: 0 }, GeoPoint { lon: 180_000_000, lat: 90_000_000 }];
/// Maximum number of points used to frame a place that has no outline.
const VIEWPORT_FIT_POINTS_MAX: u32 = 24;

/// The pan and zoom buttons, as (form value, new centre as a fraction of the map size, zoom change).
pub const PAN_AND_ZOOM_BUTTONS: [(&str, MapPoint, i64); 6] = [
    ("in", [0.5, 0.5], 1),
    ("north", [0.5, 0.0], 0),
    ("out", [0.5, 0.5], -1),
    ("west", [0.0, 0.5], 0),
    ("south", [0.5, 1.0], 0),
    ("east", [1.0, 0.5], 0),
];

pub fn project_point(point: GeoPoint) -> MapPoint {
    atlas::project_microdegrees(point.lon, point.lat)
}

pub(super) fn unproject_point(at: MapPoint) -> GeoPoint {
    let (lon, lat) = atlas::to_microdegrees(at);
    GeoPoint { lon, lat }
}

pub const fn datum_shift(datum: GeodeticDatum) -> ChineseMapOffset {
    match datum {
        GeodeticDatum::Wgs84 => ChineseMapOffset::None,
        GeodeticDatum::Gcj02 => ChineseMapOffset::Gcj02,
        GeodeticDatum::Bd09 => ChineseMapOffset::Bd09,
    }
}

/// Returns the south-west and north-east corners of a map window.
pub fn viewport_corners(window: &Viewport) -> [GeoPoint; 2] {
    [[0.0, window.size[1]], [window.size[0], 0.0]].map(|pixel| unproject_point(window.pixel_to_map_point(pixel)))
}

/// Returns a closely zoomed window around a point.
pub(super) fn viewport_around_point(at: GeoPoint, size: MapPoint) -> Viewport {
    let [x, y] = project_point(at).map(atlas::round_to_i64);
    Viewport::fit_bounds([x, y, x, y], size)
}

/// Returns the window after a press of one of `PAN_AND_ZOOM_BUTTONS`. Any other value leaves it unchanged.
pub fn apply_pan_or_zoom(window: Viewport, word: &str) -> Viewport {
    let Some((_, [right, down], levels)) = PAN_AND_ZOOM_BUTTONS.into_iter().find(|(own, ..)| *own == word) else {
        return window;
    };
    window.pan_and_zoom(window.pixel_to_map_point([window.size[0] * right, window.size[1] * down]), levels)
}

/// The township or village whose matters and facilities a place's map shows; `None` for the county. A hamlet shows
/// those of its village.
pub fn map_content_place_id(ancestors: &[Place]) -> Option<PlaceId> {
    ancestors
        .iter()
        .find(|place| matches!(place.kind.level(), PlaceLevel::Village | PlaceLevel::Township))
        .map(|place| place.id)
}

/// The bounds of all layers.
pub fn layer_bounds(layers: &[Layer]) -> Option<Bounds> {
    atlas::union_bounds(layers.iter().filter_map(|one| one.bounds))
}

fn load_points(tx: &mut Tx<'_>, within: Option<PlaceId>) -> Result<Vec<MapPoint>> {
    let matters = map::list_matters_in_bounds(tx, within, WORLD_BOUNDS, VIEWPORT_FIT_POINTS_MAX)?
        .into_iter()
        .filter_map(|one| one.matter.point);
    let facilities = map::list_facilities_in_bounds(tx, within, WORLD_BOUNDS, VIEWPORT_FIT_POINTS_MAX)?
        .into_iter()
        .filter_map(|one| one.sheet.at);
    Ok(matters.chain(facilities).map(project_point).collect())
}

/// A wrong outline must not hide a village's matters, and a few wrong points must not shrink the village.
fn choose_outline_or_points(outline: Bounds, points: &[MapPoint]) -> Option<Bounds> {
    let each = points.iter().filter_map(|point| atlas::bounding_box([*point]));
    let outside = each.clone().filter(|point| atlas::measure_overhang(*point, outline) > 0.0).count();
    if outside > 2 && outside * 2 > points.len() { atlas::union_bounds(each) } else { Some(outline) }
}

/// Finds the map window for a place: fitted to its outline, or else to the best fallback that the county has. `None` if
/// there is no layer and no public point.
pub fn find_viewport_for_place(
    tx: &mut Tx<'_>,
    ancestors: &[Place],
    layers: &[Layer],
    size: MapPoint,
) -> Result<Option<Viewport>> {
    let (path, within) = (ancestors.iter().map(|place| place.id).collect::<Vec<_>>(), map_content_place_id(ancestors));
    let outlines = map::list_outline_bounds(tx, &path)?;
    let outline = |id: &PlaceId| outlines.iter().find(|(place, _)| place == id).map(|(_, bounds)| *bounds);
    let mut bounds = path.first().into_iter().chain(&within).find_map(outline);
    if let Some(own) = bounds.filter(|own| within.and_then(|id| outline(&id)) == Some(*own)) {
        bounds = choose_outline_or_points(own, &load_points(tx, within)?);
    }
    if bounds.is_none() {
        bounds = atlas::bounding_box(load_points(tx, within)?)
            .or_else(|| path.iter().find_map(outline))
            .or_else(|| layer_bounds(layers));
    }
    if bounds.is_none() && within.is_some() {
        bounds = atlas::bounding_box(load_points(tx, None)?);
    }
    Ok(bounds.map(|bounds| Viewport::fit_bounds(bounds, size)))
}

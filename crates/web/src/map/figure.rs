//! One map as inline SVG: tiles, the county's layers, pins and a scale bar.

use super::viewport::{datum_shift, project_point, unproject_point, viewport_around_point, viewport_corners};
use crate::RequestContext;
use app::Result;
use askama::Template;
use atlas::{ChineseMapOffset, DrawStyle, DrawableGeometry, MapPoint, Shape, Viewport, round_to_i64};
use civic::id::PlaceId;
use civic::map::layer::{Layer, LayerKind, parse_tile_origin};
use civic::people::place::PlaceKind;
use civic::point::GeoPoint;
use store::Tx;
use store::map::{self, GeometryPieceRow};

const SMALL_MAP_SIZE_PIXELS: MapPoint = [360.0, 200.0];
/// Byte budget for a small map's SVG paths. It is low because a matter's page is already close to its size limit.
const SMALL_MAP_SVG_PATH_BYTES_MAX: usize = 1800;
const LANDMARKS_MAX: u32 = 8;

/// The base map for one viewport: the geometry and tiles under the pins.
pub struct BaseMap {
    pub window: Viewport,
    found: Vec<GeometryPieceRow>,
    tiles: Option<Layer>,
    credits: std::collections::BTreeSet<String>,
}

/// A numbered, linked map marker.
pub struct Pin {
    pub at: MapPoint,
    pub number: usize,
    pub href: String,
    /// Whether the pin is drawn as a square, which marks a pin that stands only for facilities.
    pub square: bool,
}

/// The markers and highlight that a page draws over the base map.
#[derive(Default)]
pub struct MapOverlay<'m> {
    /// The place whose outline is filled.
    pub own: Option<PlaceId>,
    pub pins: &'m [Pin],
    pub point: Option<GeoPoint>,
}

#[derive(Template)]
#[template(path = "map/figure.html")]
struct MapSvgTemplate<'f> {
    width: i64,
    height: i64,
    /// The URL, corner and side length of each tile.
    tiles: Vec<(String, i64, i64, i64)>,
    drawing: String,
    pins: Vec<(&'f Pin, i64, i64)>,
    point: Option<(i64, i64)>,
    bar: i64,
    scale: String,
    north: String,
}

impl BaseMap {
    pub fn load(tx: &mut Tx<'_>, layers: &[Layer], window: Viewport) -> Result<Self> {
        let search = window.visible_geometry_query();
        let drawn = layers.iter().any(|one| one.kind != LayerKind::Tiles);
        let found = if drawn {
            map::list_geometry_in_bounds(tx, search.detail, search.anchor_from, search.bounds)?
        } else {
            Vec::new()
        };
        Ok(Self {
            window,
            found,
            credits: layers.iter().filter_map(|one| one.credit.clone()).collect(),
            tiles: layers.iter().find(|one| one.kind == LayerKind::Tiles).cloned(),
        })
    }

    /// Adds a layer that is not stored yet.
    pub fn with_unsaved_pieces(mut self, kind: LayerKind, pieces: &[map::LayerGeometryPiece]) -> Self {
        let detail = self.window.visible_geometry_query().detail;
        let rows = pieces.iter().filter(|one| one.detail == detail).take(2000).map(|one| GeometryPieceRow {
            kind,
            place: None,
            place_kind: None,
            name: one.name.clone(),
            shape: one.shape.clone(),
        });
        self.found.splice(..0, rows);
        self
    }

    /// Adds the registered facilities as landmarks. In a county without map files, people find their way by them.
    pub(super) fn with_facility_landmarks(mut self, tx: &mut Tx<'_>) -> Result<Self> {
        for one in map::list_facilities_in_bounds(tx, None, viewport_corners(&self.window), LANDMARKS_MAX)? {
            let shape = Shape { points: one.sheet.at.map(project_point).into_iter().collect(), ..Shape::default() };
            self.found.extend(atlas::split_into_pieces(&shape).into_iter().next().map(|piece| GeometryPieceRow {
                kind: LayerKind::Landmark,
                place: None,
                place_kind: None,
                name: Some(one.sheet.name),
                shape: piece.bytes,
            }));
        }
        Ok(self)
    }

    pub(super) fn has_tiles(&self) -> bool {
        self.tiles.is_some()
    }

    /// The layers' credits and review numbers (审图号).
    pub fn attribution(&self) -> String {
        self.credits.iter().cloned().collect::<Vec<_>>().join(" ")
    }

    /// Renders the map's `<svg>`, with at most `bytes_max` bytes of paths. If the map has tiles, adds their origin to
    /// the page's content security policy.
    pub fn render_svg(&self, ctx: &RequestContext, marks: &MapOverlay<'_>, bytes_max: usize) -> Result<String> {
        let (window, w) = (&self.window, ctx.locale());
        let pen = |one: &GeometryPieceRow| match (one.kind, one.place_kind) {
            (LayerKind::Outline, _) if one.place == marks.own => DrawStyle::Own,
            (LayerKind::Outline, Some(PlaceKind::County | PlaceKind::Township)) => DrawStyle::Border,
            (LayerKind::Outline, _) => DrawStyle::Outline,
            (LayerKind::Water, _) => DrawStyle::Water,
            (LayerKind::Road, _) => DrawStyle::Road,
            (LayerKind::Landmark | LayerKind::Tiles, _) => DrawStyle::Landmark,
        };
        let pieces: Vec<DrawableGeometry<'_>> = self
            .found
            .iter()
            .map(|one| DrawableGeometry { pen: pen(one), name: one.name.as_deref(), bytes: &one.shape })
            .collect();
        let mut tiles = Vec::new();
        if let Some(layer) = &self.tiles
            && let Ok(origins) =
                layer.source.split(' ').map(parse_tile_origin).collect::<std::result::Result<Vec<_>, _>>()
        {
            ctx.allow_image_origin(&origins.join(" "));
            let grid = window.tiles(datum_shift(layer.datum));
            for (address, tile) in
                layer.source.split(' ').flat_map(|address| grid.iter().map(move |tile| (address, tile)))
            {
                let numbers = [("{z}", tile.z), ("{x}", tile.x), ("{y}", tile.y)];
                let href = numbers.iter().fold(address.to_owned(), |all, (mark, n)| all.replace(mark, &n.to_string()));
                // Make each tile one pixel larger, to hide the gaps that rounding leaves.
                tiles.push((
                    href,
                    round_to_i64(tile.corner[0]),
                    round_to_i64(tile.corner[1]),
                    round_to_i64(tile.side) + 1,
                ));
            }
        }
        let point = marks.point.map(|at| window.map_point_to_pixel(project_point(at)));
        let taken: Vec<MapPoint> =
            marks.pins.iter().map(|pin| pin.at).chain(point.map(|[x, y]| [x, y - 16.0])).collect();
        let (metres, bar) = window.scale_bar();
        let figure = MapSvgTemplate {
            width: round_to_i64(window.size[0]),
            height: round_to_i64(window.size[1]),
            tiles,
            drawing: atlas::render_svg(window, &pieces, &taken, bytes_max),
            pins: marks.pins.iter().map(|pin| (pin, round_to_i64(pin.at[0]), round_to_i64(pin.at[1]))).collect(),
            point: point.map(|[x, y]| (round_to_i64(x), round_to_i64(y))),
            bar,
            scale: if metres < 1000 { w.t1("map-metres", "n", metres) } else { w.t1("map-km", "n", metres / 1000) },
            north: w.t("map-north"),
        };
        Ok(figure.render()?)
    }
}

#[derive(Template)]
#[template(path = "map/small.html")]
struct SmallMap {
    svg: String,
    label: String,
    caption: String,
    /// Staff drive to the spot by its coordinates. Residents know the place.
    shows_caption: bool,
    credit: String,
}

/// Renders a small map around a point as HTML; empty without a point. The caption gives the coordinates, also in the
/// datum of phones' map apps.
pub async fn render_small_map(ctx: &RequestContext, at: Option<GeoPoint>) -> Result<String> {
    let Some(at) = at else { return Ok(String::new()) };
    let read = ctx.read_pipelined(move |tx| {
        let layers = map::list_active_layers(tx)?;
        BaseMap::load(tx, &layers, viewport_around_point(at, SMALL_MAP_SIZE_PIXELS))?.with_facility_landmarks(tx)
    });
    let (base, w) = (read.await?, ctx.locale());
    let small = SmallMap {
        svg: base.render_svg(
            ctx,
            &MapOverlay { point: Some(at), ..MapOverlay::default() },
            SMALL_MAP_SVG_PATH_BYTES_MAX,
        )?,
        label: w.t("map-small"),
        caption: w.t2(
            "map-numbers",
            "at",
            at.to_string(),
            "app",
            unproject_point(ChineseMapOffset::Gcj02.apply_offset(project_point(at))).to_string(),
        ),
        shows_caption: !ctx.principal().standings.is_empty() || ctx.acting_organisation().is_some(),
        credit: base.attribution(),
    };
    Ok(small.render()?)
}

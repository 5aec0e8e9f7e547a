//! Storage of the county's map layers, and queries for public matters and facilities that have coordinates.

use crate::entity::{Entity, entity_table};
use crate::lifecycle::matter::ListedMatter;
use crate::people::place::shorten_names;
use crate::{FromRow, Result, RowReader, Tx, UnitOfWork, args, sql};
use civic::id::{LayerId, PlaceId};
use civic::lifecycle::matter::Matter;
use civic::manage::facility::Facility;
use civic::map::layer::{Layer, LayerKind};
use civic::people::place::PlaceKind;
use civic::people::place::shorten_place_name;
use civic::point::GeoPoint;
use civic::record::AuditVerb;

/// Maximum number of geometry pieces that one map reads.
const GEOMETRY_PIECES_PER_MAP_MAX: u32 = 900;

entity_table! {
    Layer in "layer", |row, one| {
        id: fixed,
        kind: fixed as token,
        source: fixed,
        credit: fixed,
        datum: fixed as token,
        features: fixed,
        kept: fixed,
        withheld: fixed,
        missed: fixed,
        bounds: {
            west: fixed = one.bounds.map(|sides| sides[0]),
            north: fixed = one.bounds.map(|sides| sides[1]),
            east: fixed = one.bounds.map(|sides| sides[2]),
            south: fixed = one.bounds.map(|sides| sides[3]),
        } => match [west, north, east, south] {
            [Some(west), Some(north), Some(east), Some(south)] => Some([west, north, east, south]),
            _ => None,
        },
        since: fixed,
        ended: mutable,
        version: fixed,
    }
}

impl Entity for Layer {
    type Id = LayerId;
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);
}

/// A part of a layer's geometry; see `atlas::Piece`. An outline has a place, and other pieces may have a name.
#[derive(Clone, Debug)]
pub struct LayerGeometryPiece {
    pub place: Option<PlaceId>,
    pub name: Option<String>,
    pub detail: i64,
    pub anchor: i64,
    pub bounds: [i64; 4],
    pub weight: i64,
    pub shape: Vec<u8>,
}

/// Lists the active layers, oldest first.
pub fn list_active_layers(tx: &mut Tx<'_>) -> Result<Vec<Layer>> {
    tx.fetch_all(sql!(Layer, "SELECT {} FROM layer WHERE county_id = $1 AND ended = FALSE ORDER BY id LIMIT 100"), &[])
}

/// Writes a layer with its geometry.
pub fn insert_layer(uow: &mut UnitOfWork<'_, '_>, layer: &Layer, pieces: &[LayerGeometryPiece]) -> Result<()> {
    uow.insert(layer, AuditVerb::Create)?;
    for (nth, one) in (1_i64..).zip(pieces) {
        let ([west, north, east, south], name, shape) = (one.bounds, one.name.as_deref(), one.shape.as_slice());
        uow.tx.execute(
            sql!("INSERT INTO layer_piece (county_id, layer_id, nth, place_id, name, detail, anchor, west, north, east, south, weight, shape)
                  VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13)"),
            args![layer.id, nth, one.place, name, one.detail, one.anchor, west, north, east, south, one.weight, shape],
        )?;
    }
    Ok(())
}

/// Deactivates a layer and deletes its geometry.
pub fn deactivate_layer(uow: &mut UnitOfWork<'_, '_>, layer: &Layer) -> Result<()> {
    uow.tx.execute(sql!("DELETE FROM layer_piece WHERE county_id = $1 AND layer_id = $2"), args![layer.id])?;
    uow.update(&Layer { ended: true, ..layer.clone() }, AuditVerb::End).map(drop)
}

/// A piece of geometry to draw. An outline carries the name of its place.
pub struct GeometryPieceRow {
    pub kind: LayerKind,
    pub place: Option<PlaceId>,
    pub place_kind: Option<PlaceKind>,
    pub name: Option<String>,
    pub shape: Vec<u8>,
}

impl FromRow for GeometryPieceRow {
    const TABLE: &'static str = "layer_piece";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self {
            kind: row.get_enum()?,
            place: row.get()?,
            place_kind: row.get_enum_or_none()?,
            name: row.get()?,
            shape: row.get()?,
        })
        .map(|one| {
            if one.place.is_some() { Self { name: one.name.as_deref().map(shorten_place_name), ..one } } else { one }
        })
    }
}

/// Lists the highest-weighted pieces that intersect `bounds`; see `atlas::Search`. Of two outlines of one place, the
/// newer one wins.
pub fn list_geometry_in_bounds(
    tx: &mut Tx<'_>,
    detail: i64,
    anchor_from: i64,
    bounds: [i64; 4],
) -> Result<Vec<GeometryPieceRow>> {
    let [west, north, east, south] = bounds;
    tx.fetch_all(
        sql!("SELECT l.kind, g.place_id, p.kind, COALESCE(p.name, g.name), g.shape FROM (
                  SELECT layer_id, nth, weight FROM layer_piece WHERE county_id = $1 AND detail = $2 AND anchor = 0
                      AND west <= $6 AND east >= $4 AND north <= $7 AND south >= $5
                  UNION ALL SELECT layer_id, nth, weight FROM layer_piece WHERE county_id = $1 AND detail = $2 AND anchor >= $3 AND anchor <= $6
                      AND east >= $4 AND north <= $7 AND south >= $5
                  ORDER BY weight DESC, layer_id, nth LIMIT $8) w
              JOIN layer_piece g ON g.county_id = $1 AND g.layer_id = w.layer_id AND g.nth = w.nth
              JOIN layer l ON l.county_id = $1 AND l.id = g.layer_id
              LEFT JOIN place p ON p.county_id = $1 AND p.id = g.place_id
              WHERE p.valid_until IS NULL AND NOT EXISTS (
                  SELECT 1 FROM layer_piece n WHERE n.county_id = $1 AND n.place_id = g.place_id AND n.layer_id > g.layer_id)
              ORDER BY w.weight DESC, w.layer_id, w.nth LIMIT $8"),
        args![detail, anchor_from.max(1), west, north, east, south, GEOMETRY_PIECES_PER_MAP_MAX],
    )
}

/// The shapes of the places directly below `parent`, each from the newest layer that has it.
pub fn list_child_outlines(tx: &mut Tx<'_>, parent: PlaceId, detail: i64) -> Result<Vec<(PlaceId, Vec<u8>)>> {
    tx.fetch_all(
        sql!(
            "SELECT p.id, g.shape FROM place p CROSS JOIN layer_piece g
             WHERE p.county_id = $1 AND p.parent_id = $2 AND g.county_id = $1 AND g.place_id = p.id AND g.detail = $3 AND NOT EXISTS (
                 SELECT 1 FROM layer_piece n WHERE n.county_id = $1 AND n.place_id = g.place_id AND n.layer_id > g.layer_id)
             ORDER BY g.weight DESC, g.nth LIMIT 2000"
        ),
        args![parent, detail],
    )
}

/// The bounds of the outlines of up to four places, the newest and finest first.
pub fn list_outline_bounds(tx: &mut Tx<'_>, path: &[PlaceId]) -> Result<Vec<(PlaceId, [i64; 4])>> {
    let mut rows: Vec<(LayerId, i64, PlaceId, i64, i64, i64, i64)> = tx.fetch_all(
        sql!(
            "SELECT layer_id, detail, place_id, west, north, east, south FROM layer_piece
              WHERE county_id = $1 AND place_id IN ($2, $3, $4, $5) LIMIT 400"
        ),
        &crate::pad_id_list::<4>(path),
    )?;
    rows.sort_by_key(|row| (std::cmp::Reverse(row.0), row.1));
    Ok(rows.into_iter().map(|(_, _, place, west, north, east, south)| (place, [west, north, east, south])).collect())
}

/// Lists the names in a layer: those of its pieces, or of their places.
pub fn list_names_in_layer(tx: &mut Tx<'_>, layer: LayerId, rows_max: u32) -> Result<Vec<String>> {
    let rows: Vec<(String,)> = tx.fetch_all(
        sql!("SELECT COALESCE(p.name, g.name) FROM layer_piece g LEFT JOIN place p ON p.county_id = g.county_id AND p.id = g.place_id
              WHERE g.county_id = $1 AND g.layer_id = $2 AND g.detail = 0 AND COALESCE(p.name, g.name) IS NOT NULL ORDER BY g.nth LIMIT $3"),
        args![layer, rows_max],
    )?;
    Ok(rows.into_iter().map(|(name,)| civic::people::place::shorten_place_name(&name)).collect())
}

/// The names of the townships and villages that have no outline.
pub fn list_places_without_outline(tx: &mut Tx<'_>, rows_max: u32) -> Result<Vec<String>> {
    let rows: Vec<(String,)> = tx.fetch_all(
        sql!("SELECT p.name FROM place p WHERE p.county_id = $1 AND p.kind IN ('township', 'village', 'community') AND p.valid_until IS NULL
              AND NOT EXISTS (SELECT 1 FROM layer_piece g WHERE g.county_id = $1 AND g.place_id = p.id) ORDER BY p.code LIMIT $2"),
        args![rows_max],
    )?;
    Ok(shorten_names(rows.into_iter().map(|(name,)| name).collect(), |name| name))
}

/// Lists the public matters between a south-west and a north-east corner, most recently active first. `within` is a
/// township or a village; `None` is the county.
pub fn list_matters_in_bounds(
    tx: &mut Tx<'_>,
    within: Option<PlaceId>,
    [from, to]: [GeoPoint; 2],
    rows_max: u32,
) -> Result<Vec<ListedMatter>> {
    if let Some(place) = within {
        return tx.fetch_all(
            sql!(Matter, "SELECT {m}, m.moved_at, p.name FROM place p CROSS JOIN matter m
                 WHERE p.county_id = $1 AND (p.township_id = $6 OR p.village_id = $6) AND m.county_id = $1 AND m.place_id = p.id
                     AND m.lon >= $2 AND m.lon <= $3 AND m.lat >= $4 AND m.lat <= $5 AND m.number IS NOT NULL AND m.merged_into IS NULL
                 ORDER BY m.moved_at DESC, m.id DESC LIMIT $7"),
            args![from.lon, to.lon, from.lat, to.lat, place, rows_max],
        );
    }

    tx.fetch_all(
        sql!(Matter, "SELECT {m}, m.moved_at, p.name FROM matter m JOIN place p ON p.county_id = m.county_id AND p.id = m.place_id
             WHERE m.county_id = $1 AND m.lon IS NOT NULL AND m.lon >= $2 AND m.lon <= $3 AND m.lat >= $4 AND m.lat <= $5
                 AND m.number IS NOT NULL AND m.merged_into IS NULL
             ORDER BY m.moved_at DESC, m.id DESC LIMIT $6"),
        args![from.lon, to.lon, from.lat, to.lat, rows_max],
    )
}

/// Like `list_matters_in_bounds`, for facilities that are not removed, newest first, without their photos.
pub fn list_facilities_in_bounds(
    tx: &mut Tx<'_>,
    within: Option<PlaceId>,
    [from, to]: [GeoPoint; 2],
    rows_max: u32,
) -> Result<Vec<Facility>> {
    if let Some(place) = within {
        return tx.fetch_all(
            sql!(Facility, "SELECT {f} FROM place p CROSS JOIN facility f
                 WHERE p.county_id = $1 AND (p.township_id = $6 OR p.village_id = $6) AND f.county_id = $1 AND f.place_id = p.id
                     AND f.lon >= $2 AND f.lon <= $3 AND f.lat >= $4 AND f.lat <= $5 AND f.state <> 'removed'
                 ORDER BY f.id DESC LIMIT $7"),
            args![from.lon, to.lon, from.lat, to.lat, place, rows_max],
        );
    }

    tx.fetch_all(
        sql!(Facility, "SELECT {f} FROM facility f
             WHERE f.county_id = $1 AND f.lon IS NOT NULL AND f.lon >= $2 AND f.lon <= $3 AND f.lat >= $4 AND f.lat <= $5
                 AND f.state <> 'removed'
             ORDER BY f.id DESC LIMIT $6"),
        args![from.lon, to.lon, from.lat, to.lat, rows_max],
    )
}

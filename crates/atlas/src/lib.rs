//! Reads a county's map files and draws lightweight SVG maps. `docs/formats/maps.md` describes the files.
//!
//! `read_map_file` turns a file into `Feature`s. `split_into_pieces` cuts a shape into database rows at three levels of
//! detail. `render_svg` turns the pieces in a `Viewport` into SVG of a bounded size.

mod archive;
mod attributes;
mod draw;
mod geojson;
mod geometry;
mod kml;
mod piece;
mod reading;
mod reference;
mod shp;
mod window;

pub use attributes::FileColumns;
pub use draw::{DrawStyle, DrawableGeometry, render_svg};
pub use geometry::{Bounds, MapPoint, Shape, bounding_box, round_to_i64, union_bounds};
pub use piece::{ShapePiece, split_into_pieces};
pub use reading::{
    Error, FILE_FEATURES_MAX, FILE_VERTICES_MAX, Feature, ParsedMapFile, UNPACKED_BYTES_MAX, read_map_file,
    read_map_file_by_column,
};
pub use reference::{ChineseMapOffset, project_microdegrees, to_microdegrees};
pub use window::{Tile, Viewport, VisibleGeometryQuery, measure_metres, measure_overhang, widen_bounds};

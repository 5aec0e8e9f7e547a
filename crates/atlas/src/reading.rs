//! Detects a map file's format, enforces size limits, and converts its coordinates.

use crate::archive::ZipArchiveReader;
use crate::geometry::Shape;
use crate::reference::{ChineseMapOffset, CoordinateSystem, project_degrees};
use crate::{geojson, kml, shp};

/// Maximum number of features in one file.
pub const FILE_FEATURES_MAX: usize = 50_000;
/// Maximum number of vertices in one file.
pub const FILE_VERTICES_MAX: usize = 2_000_000;
/// Maximum number of bytes read from one file, after unpacking.
pub const UNPACKED_BYTES_MAX: usize = 64 * 1024 * 1024;

/// Why a file is refused.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Error {
    #[error("the file is no GeoJSON, KML, KMZ or zipped shapefile")]
    Format,
    #[error("a .shp file must come in a zip archive with its .dbf and .prj")]
    BareShapefile,
    #[error("the file is damaged or encrypted")]
    Broken,
    #[error("line {0} has bytes that are no text")]
    Malformed(usize),
    #[error("the file has too many bytes, features or vertices")]
    TooLarge,
    #[error("the file has no geometry")]
    Empty,
    #[error("the coordinates are no degrees, and the file names no projection")]
    NoReference,
    #[error("Beijing 1954 and Xi'an 1980 need local parameters")]
    OldDatum,
    #[error("the projection {0} is not supported")]
    Projection(String),
    #[error("feature {0} lies outside 73-136°E, 3-54°N")]
    Outside(usize),
}

impl From<table::Error> for Error {
    fn from(error: table::Error) -> Self {
        Self::Malformed(error.place().0)
    }
}

/// One map feature. Only these attributes are extracted from the file.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Feature {
    pub name: Option<String>,
    /// The names of the places that the feature is or lies in, smallest first.
    pub places: Vec<String>,
    /// Division codes, as written.
    pub codes: Vec<String>,
    /// Whether the feature has a column for a householder or an owner. The value is not read.
    pub personal: bool,
    pub shape: Shape,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct ParsedMapFile {
    /// The features in file order, including those without geometry.
    pub features: Vec<Feature>,
    /// The names of the detected format, encoding and projection.
    pub found: Vec<String>,
    vertices: usize,
    /// The number of features whose coordinates are already converted.
    converted: usize,
    pub columns: crate::FileColumns,
}

impl ParsedMapFile {
    pub(crate) fn record_detected_file_property(&mut self, name: &str) {
        if !self.found.iter().any(|one| one == name) {
            self.found.push(name.to_owned());
        }
    }

    /// Counts vertices against the limit.
    pub(crate) fn count_vertices_against_limit(&mut self, vertices: usize) -> Result<(), Error> {
        self.vertices += vertices;
        if self.vertices > FILE_VERTICES_MAX { Err(Error::TooLarge) } else { Ok(()) }
    }

    pub(crate) fn add_feature(&mut self, feature: Feature) -> Result<(), Error> {
        self.features.push(feature);
        if self.features.len() > FILE_FEATURES_MAX { Err(Error::TooLarge) } else { Ok(()) }
    }

    /// Converts the coordinates of the features added since the last call.
    fn convert_coordinates(&mut self, reference: CoordinateSystem, shift: ChineseMapOffset) -> Result<(), Error> {
        for (at, feature) in self.features.iter_mut().enumerate().skip(self.converted) {
            for spot in feature.shape.vertices_mut() {
                let (lon, lat) = reference.to_degrees(*spot);
                if reference == CoordinateSystem::Degrees && lon.abs().max(lat.abs()) > 360.0 {
                    return Err(Error::NoReference);
                }
                if !(73.0..=136.0).contains(&lon) || !(3.0..=54.0).contains(&lat) {
                    return Err(Error::Outside(at + 1));
                }
                *spot = project_degrees(shift.remove_offset((lon, lat)));
            }
        }
        self.converted = self.features.len();
        reference.name().iter().for_each(|name| self.record_detected_file_property(name));
        Ok(())
    }

    fn read_geojson_or_kml(&mut self, bytes: &[u8], shift: ChineseMapOffset) -> Result<(), Error> {
        let encoding = table::guess_encoding(bytes);
        let text = table::decode_as(encoding, bytes)?;
        let reference = match text.trim_start().chars().next() {
            Some('{') => geojson::read_features(&text, self)?,
            Some('<') => kml::read_features(&text, self).map(|()| CoordinateSystem::Degrees)?,
            _ => return Err(Error::Format),
        };
        self.record_detected_file_property(encoding.name());
        self.convert_coordinates(reference, shift)
    }
}

/// Reads GeoJSON, KML, KMZ, or a zip archive of shapefiles, GeoJSON or KML. The format is detected from the content.
/// Files do not say whether a Chinese map service has offset their coordinates, so the caller passes `shift`.
pub fn read_map_file(bytes: &[u8], shift: ChineseMapOffset) -> Result<ParsedMapFile, Error> {
    read_map_file_by_column(bytes, shift, None)
}

/// Like `read_map_file`, with the column that holds each feature's name or code.
pub fn read_map_file_by_column(
    bytes: &[u8],
    shift: ChineseMapOffset,
    chosen: Option<String>,
) -> Result<ParsedMapFile, Error> {
    let mut reading =
        ParsedMapFile { columns: crate::FileColumns { chosen, ..Default::default() }, ..ParsedMapFile::default() };
    if bytes.len() > UNPACKED_BYTES_MAX {
        return Err(Error::TooLarge);
    } else if bytes.starts_with(&9994_u32.to_be_bytes()) {
        return Err(Error::BareShapefile);
    } else if bytes.starts_with(b"PK") {
        let mut archive = ZipArchiveReader::open(bytes)?;
        for stem in archive.stems_with_extension(".shp") {
            let reference = shp::read_shapefile(&mut archive, &stem, &mut reading)?;
            reading.convert_coordinates(reference, shift)?;
        }
        for ending in [".kml", ".geojson", ".json"] {
            // If the archive has a shapefile, its GeoJSON and KML files are only copies or styles, so they are
            // skipped.
            for stem in if reading.found.is_empty() { archive.stems_with_extension(ending) } else { Vec::new() } {
                reading.read_geojson_or_kml(&archive.read_entry(&stem, ending)?.unwrap_or_default(), shift)?;
            }
        }
        if reading.found.is_empty() {
            return Err(Error::Format);
        }
    } else {
        reading.read_geojson_or_kml(bytes, shift)?;
    }
    if reading.features.iter().all(|one| one.shape.vertices().next().is_none()) {
        return Err(Error::Empty);
    }
    Ok(reading)
}

//! A shapefile with its attribute table (dBASE III), encoding and projection.

use crate::archive::ZipArchiveReader;
use crate::attributes::FeatureAttributes;
use crate::geometry::{MapPoint, Shape};
use crate::reference::CoordinateSystem;
use crate::{Error, FILE_FEATURES_MAX, ParsedMapFile};
use shapefile::ShapeReader;
use std::io::Cursor;
use std::ops::Range;

/// The size of a table's header, and of each column's description in it.
const DBF_BLOCK_BYTES: usize = 32;
const DBF_NAME_BYTES: usize = 10;

/// A shapefile's attribute table. The `dbase` crate is not used, because it needs the encoding in advance and fails on
/// a bad cell in any column.
#[derive(Default)]
struct AttributeTable<'b> {
    columns: Vec<(&'b [u8], Range<usize>)>,
    rows: Vec<&'b [u8]>,
}

fn trim_padding(bytes: &[u8]) -> &[u8] {
    bytes.split(|byte| *byte == 0).next().unwrap_or_default().trim_ascii()
}

impl<'b> AttributeTable<'b> {
    fn parse(bytes: &'b [u8]) -> Option<Self> {
        let number = |at: usize| Some(usize::from(u16::from_le_bytes(*bytes.get(at..)?.first_chunk()?)));
        let (head, body) = bytes.split_at_checked(number(8)?)?;
        let width = number(10).filter(|width| *width > 0)?;
        // Columns start at offset 1, because the first byte of each row is its deletion flag.
        let (mut columns, mut from) = (Vec::new(), 1);
        for block in
            head.as_chunks::<DBF_BLOCK_BYTES>().0.iter().skip(1).take_while(|block| block.first() != Some(&b'\r'))
        {
            let to = from + usize::from(*block.get(16)?);
            columns.push((trim_padding(block.get(..11)?), from..to));
            from = to;
        }
        (from <= width).then(|| Self { columns, rows: body.chunks_exact(width).take(FILE_FEATURES_MAX + 1).collect() })
    }

    /// Names and cells as one text. One that fills its field may be cut inside a character, so it can only stand last.
    fn join_texts(&self) -> Vec<u8> {
        let names = self.columns.iter().map(|(name, _)| (*name, DBF_NAME_BYTES));
        let cells =
            self.rows.iter().flat_map(|row| self.columns.iter().map(|(_, range)| (read_cell(row, range), range.len())));
        let (whole, full): (Vec<_>, Vec<_>) =
            names.chain(cells).filter(|(text, _)| !text.is_ascii()).partition(|(text, width)| text.len() < *width);

        let longest_full = full.iter().max_by_key(|(text, _)| text.len());
        whole.iter().chain(longest_full).map(|(text, _)| *text).collect::<Vec<_>>().join(&b'\n')
    }
}

fn read_cell<'b>(row: &'b [u8], range: &Range<usize>) -> &'b [u8] {
    trim_padding(row.get(range.clone()).unwrap_or_default())
}

fn convert_shape(read: &shapefile::Shape) -> Shape {
    use shapefile::Shape as Read;
    // A macro is needed because the `shapefile` crate's three point types share no trait for their coordinates.
    macro_rules! spots {
        ($points:expr) => {
            $points.iter().map(|point| [point.x, point.y]).collect::<Vec<MapPoint>>()
        };
    }
    let mut shape = Shape::default();
    match read {
        Read::Point(one) => shape.points = spots!([one]),
        Read::PointM(one) => shape.points = spots!([one]),
        Read::PointZ(one) => shape.points = spots!([one]),
        Read::Multipoint(many) => shape.points = spots!(many.points()),
        Read::MultipointM(many) => shape.points = spots!(many.points()),
        Read::MultipointZ(many) => shape.points = spots!(many.points()),
        Read::Polyline(many) => shape.lines.extend(many.parts().iter().map(|part| spots!(part))),
        Read::PolylineM(many) => shape.lines.extend(many.parts().iter().map(|part| spots!(part))),
        Read::PolylineZ(many) => shape.lines.extend(many.parts().iter().map(|part| spots!(part))),
        Read::Polygon(many) => shape.rings.extend(many.rings().iter().map(|ring| spots!(ring.points()))),
        Read::PolygonM(many) => shape.rings.extend(many.rings().iter().map(|ring| spots!(ring.points()))),
        Read::PolygonZ(many) => shape.rings.extend(many.rings().iter().map(|ring| spots!(ring.points()))),
        Read::NullShape | Read::Multipatch(_) => {}
    }
    shape
}

/// Reads the shapefile `stem` of an archive. Only its `.shp` part must be there.
pub(crate) fn read_shapefile(
    archive: &mut ZipArchiveReader<'_>,
    stem: &[u8],
    reading: &mut ParsedMapFile,
) -> Result<CoordinateSystem, Error> {
    let mut part = |ending: &str| archive.read_entry(stem, ending);
    let reference = match part(".prj")?.filter(|prj| !prj.trim_ascii().is_empty()) {
        Some(prj) => CoordinateSystem::from_wkt(&table::decode(&prj)?)?,
        None => CoordinateSystem::Degrees,
    };
    let dbf = part(".dbf")?;
    let table =
        dbf.as_deref().map(|dbf| AttributeTable::parse(dbf).ok_or(Error::Broken)).transpose()?.unwrap_or_default();

    // A `.cpg` file is not asked, because it often claims UTF-8 or a Western code page wrongly.
    let encoding = table::guess_encoding(&table.join_texts());
    let decode = |cell: &[u8]| {
        let (text, _) = encoding.decode_without_bom_handling(cell);
        text.trim_end_matches(char::REPLACEMENT_CHARACTER).to_owned()
    };
    let columns: Vec<_> = table.columns.iter().map(|(name, range)| (decode(name), range)).take(255).collect();
    reading.record_detected_file_property("Shapefile");
    reading.record_detected_file_property(encoding.name());

    let shp = Cursor::new(part(".shp")?.unwrap_or_default());
    let reader = match part(".shx")? {
        Some(shx) => ShapeReader::with_shx(shp, Cursor::new(shx)),
        None => ShapeReader::new(shp),
    };
    for (at, read) in reader.map_err(|_| Error::Broken)?.iter_shapes().enumerate() {
        let mut shape = convert_shape(&read.map_err(|_| Error::Broken)?);
        reading.count_vertices_against_limit(shape.vertices().count() + shape.lines.len() + shape.rings.len())?;
        let (row, mut attributes) = (table.rows.get(at).copied().unwrap_or_default(), FeatureAttributes::default());
        if row.first() == Some(&b'*') {
            shape = Shape::default();
        }
        for (name, range) in &columns {
            attributes.add_attribute(&mut reading.columns, name, &decode(read_cell(row, range)));
        }
        reading.add_feature(attributes.to_feature(shape))?;
    }
    Ok(reference)
}

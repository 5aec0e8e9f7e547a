//! Reads from a workbook's XML what calamine does not report: hidden rows and columns, and zeros that only a format shows.
//! Merged areas come from the same pass.

use crate::workbook::COLUMNS;
use crate::{Area, Error, Limits};
use quick_xml::XmlVersion;
use quick_xml::events::{BytesStart, Event};
use std::collections::{BTreeMap, BTreeSet};
use std::io::{BufReader, Cursor, Read as _};
use std::ops::RangeInclusive;

/// Parts that a workbook may have: sheets, styles, texts, pictures.
const PARTS_MAX: usize = 400;

/// How a sheet is shown. Rows and columns count from 1.
#[derive(Default)]
pub(crate) struct Layout {
    pub hidden_rows: BTreeSet<usize>,
    pub hidden_columns: Vec<RangeInclusive<usize>>,
    pub merged: Vec<Area>,
}

/// Zeros that a number format adds and that carry meaning: household `007`, born `1975.10`.
#[derive(Clone, Copy, Default)]
pub(crate) enum Zeros {
    #[default]
    None,
    Leading(usize),
    TwoPlaces,
}

/// The ZIP archive of a workbook.
pub(crate) struct Package<'b> {
    archive: zip::ZipArchive<Cursor<&'b [u8]>>,
    /// The name of each part in lower case.
    names: Vec<String>,
}

fn attribute(element: &BytesStart<'_>, name: &str) -> Option<String> {
    let found = element.attributes().with_checks(false).flatten().find(|one| one.key.local_name().as_ref() == name)?;
    Some(found.normalized_value(XmlVersion::Implicit1_0).ok()?.into_owned())
}

fn count(element: &BytesStart<'_>, name: &str) -> Option<usize> {
    attribute(element, name)?.parse().ok()
}

/// Row and column of `C12`.
fn place(name: &str) -> Option<(usize, usize)> {
    let (letters, row) =
        name.split_at(name.find(|c: char| !c.is_ascii_uppercase()).filter(|length| (1..=3).contains(length))?);
    Some((row.parse().ok()?, letters.bytes().fold(0, |column, letter| 26 * column + usize::from(letter - b'A') + 1)))
}

fn area(element: &BytesStart<'_>) -> Option<Area> {
    let range = attribute(element, "ref")?;
    let (first, last) = range.split_once(':')?;
    let ((top, left), (bottom, right)) = (place(first)?, place(last)?);
    Some(Area { top, left, bottom, right })
}

impl<'b> Package<'b> {
    /// Unpacks every part once and counts its bytes, whatever sizes the file claims.
    pub fn open(bytes: &'b [u8], limits: Limits) -> Result<Self, Error> {
        let mut archive = zip::ZipArchive::new(Cursor::new(bytes)).map_err(|_| Error::Broken)?;
        if archive.len() > PARTS_MAX {
            return Err(Error::TooLarge);
        }
        let mut left = u64::try_from(limits.bytes).unwrap_or(u64::MAX).saturating_mul(8);
        let mut names = Vec::new();
        for at in 0..archive.len() {
            let part = archive.by_index(at).map_err(|_| Error::Broken)?;
            names.push(String::from_utf8_lossy(part.name_raw()).replace('\\', "/").to_lowercase());
            let read = std::io::copy(&mut part.take(left.saturating_add(1)), &mut std::io::sink());
            left = left.checked_sub(read.map_err(|_| Error::Broken)?).ok_or(Error::TooLarge)?;
        }
        let mut package = Self { archive, names };
        // Calamine reserves memory for as many texts as the file claims.
        let mut claimed = 0;
        package.scan("sharedstrings.xml", &mut |_, element| {
            claimed = claimed.max(count(element, "uniqueCount").unwrap_or(0))
        })?;
        if claimed > limits.cells { Err(Error::TooLarge) } else { Ok(package) }
    }

    /// Visits each element of the parts whose path ends so. A part is scanned only once, which bounds the work. Answers whether there was one.
    fn scan(&mut self, path: &str, visit: &mut dyn FnMut(&str, &BytesStart<'_>)) -> Result<bool, Error> {
        let (ending, mut found) = (format!("/{path}"), false);
        for (at, name) in self.names.iter_mut().enumerate().filter(|(_, name)| *name == path || name.ends_with(&ending))
        {
            name.clear();
            found = true;
            let part = self.archive.by_index(at).map_err(|_| Error::Broken)?;
            let (mut reader, mut buffer) = (quick_xml::Reader::from_reader(BufReader::new(part)), Vec::new());
            loop {
                match reader.read_event_into(&mut buffer).map_err(|_| Error::Broken)? {
                    Event::Start(element) | Event::Empty(element) => visit(element.local_name().as_ref(), &element),
                    Event::Eof => break,
                    _ => {}
                }
                buffer.clear();
            }
        }
        Ok(found)
    }

    /// The path of each sheet, by the sheet's name.
    pub fn sheet_paths(&mut self) -> Result<BTreeMap<String, String>, Error> {
        let (mut targets, mut paths) = (BTreeMap::new(), BTreeMap::new());
        self.scan("workbook.xml.rels", &mut |_, element| {
            targets.extend(attribute(element, "Id").zip(attribute(element, "Target")))
        })?;
        self.scan("workbook.xml", &mut |tag, element| {
            if tag == "sheet"
                && let Some(path) = attribute(element, "id").and_then(|id| targets.remove(&id))
            {
                paths.extend(
                    attribute(element, "name").map(|name| (name, path.trim_start_matches(['/', '.']).to_lowercase())),
                );
            }
        })?;
        Ok(paths)
    }

    /// The zeros of each cell style, by its index.
    pub fn zeros(&mut self) -> Result<Vec<Zeros>, Error> {
        let (mut formats, mut styles, mut of_cells) =
            (BTreeMap::from([(Some(2), Zeros::TwoPlaces)]), Vec::new(), false);
        self.scan("styles.xml", &mut |tag, element| match tag {
            "numFmt" => {
                let code = attribute(element, "formatCode").unwrap_or_default();
                let zeros = match code.split(['_', ';']).next().unwrap_or_default() {
                    "0.00" => Zeros::TwoPlaces,
                    code if code.len() <= 20 && code.bytes().all(|byte| byte == b'0') => Zeros::Leading(code.len()),
                    _ => Zeros::None,
                };
                formats.insert(count(element, "numFmtId"), zeros);
            }
            "cellXfs" | "cellStyleXfs" => of_cells = tag == "cellXfs",
            "xf" if of_cells && styles.len() < 1 << 16 => {
                styles.push(formats.get(&count(element, "numFmtId")).copied().unwrap_or_default())
            }
            _ => {}
        })?;
        Ok(styles)
    }

    /// The layout of the sheet at this path.
    pub fn layout(&mut self, path: &str) -> Result<Layout, Error> {
        let (mut layout, mut row) = (Layout::default(), 0_usize);
        let hidden = |element: &BytesStart<'_>, size| {
            matches!(attribute(element, "hidden").as_deref(), Some("1" | "true")) || count(element, size) == Some(0)
        };
        let found = self.scan(path, &mut |tag, element| match tag {
            "row" => {
                row = count(element, "r").unwrap_or(row.saturating_add(1));
                layout.hidden_rows.extend(hidden(element, "ht").then_some(row));
            }
            "col" if hidden(element, "width") && layout.hidden_columns.len() < COLUMNS => {
                layout
                    .hidden_columns
                    .extend(count(element, "min").zip(count(element, "max")).map(|(min, max)| min..=max));
            }
            "mergeCell" => layout.merged.extend(area(element)),
            _ => {}
        })?;
        found.then_some(layout).ok_or(Error::Broken)
    }
}

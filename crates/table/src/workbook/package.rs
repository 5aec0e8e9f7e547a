//! The ZIP archive of an `.xlsx`, `.xlsb` or `.ods` workbook, or of a `.docx` document.

use super::grid::SHEETS_MAX;
use crate::{Error, Limits};
use quick_xml::XmlVersion;
use quick_xml::events::{BytesStart, Event};
use std::collections::BTreeMap;
use std::io::{BufReader, Cursor, Read as _};

/// The maximum number of entries in a workbook's zip file, counting sheets, styles, texts and pictures.
const ZIP_ENTRIES_MAX: usize = SHEETS_MAX + 100;

/// The ZIP archive of a workbook.
pub(super) struct Package<'b> {
    archive: zip::ZipArchive<Cursor<&'b [u8]>>,
    /// The name of each file in the zip archive, in lower case.
    names: Vec<String>,
}

pub(super) fn read_attribute(element: &BytesStart<'_>, name: &str) -> Option<String> {
    let found = element.attributes().with_checks(false).flatten().find(|one| one.key.local_name().as_ref() == name)?;
    Some(found.normalized_value(XmlVersion::Implicit1_0).ok()?.into_owned())
}

pub(super) fn read_number_attribute(element: &BytesStart<'_>, name: &str) -> Option<usize> {
    read_attribute(element, name)?.parse().ok()
}

impl<'b> Package<'b> {
    /// Opens the archive, and unpacks every part once to measure its real size, because the declared sizes may be
    /// false.
    pub fn open(bytes: &'b [u8], limits: Limits) -> Result<Self, Error> {
        let mut archive = zip::ZipArchive::new(Cursor::new(bytes)).map_err(|_| Error::Broken)?;
        if archive.len() > ZIP_ENTRIES_MAX {
            let sheet_past_limit = format!("xl/worksheets/sheet{}.xml", SHEETS_MAX + 1);
            let error = archive.index_for_name(&sheet_past_limit).map(|_| Error::TooManySheets { max: SHEETS_MAX });
            return Err(error.unwrap_or(Error::TooLarge));
        }
        let mut left = u64::try_from(limits.bytes).unwrap_or(u64::MAX).saturating_mul(8);
        let mut names = Vec::new();
        for at in 0..archive.len() {
            let part = archive.by_index(at).map_err(|_| Error::Broken)?;
            names.push(String::from_utf8_lossy(part.name_raw()).replace('\\', "/").to_lowercase());
            let read = std::io::copy(&mut part.take(left.saturating_add(1)), &mut std::io::sink());
            left = left.checked_sub(read.map_err(|_| Error::Broken)?).ok_or(Error::TooLarge)?;
        }
        Ok(Self { archive, names })
    }

    fn find_part(&self, path: &str) -> Option<usize> {
        let is_nested = |name: &String| name.strip_suffix(path).is_some_and(|folder| folder.ends_with('/'));
        let exact = self.names.iter().position(|name| !name.is_empty() && name == path);
        exact.or_else(|| self.names.iter().position(is_nested))
    }

    pub fn has_part(&self, path: &str) -> bool {
        self.find_part(path).is_some()
    }

    /// The index of an entry whose path ends with `path`. An entry is given only once, which bounds the work.
    fn take_part(&mut self, path: &str) -> Option<usize> {
        let at = self.find_part(path)?;
        self.names.get_mut(at)?.clear();
        Some(at)
    }

    /// The bytes of an entry; empty if there is none.
    pub fn read_part(&mut self, path: &str) -> Result<Vec<u8>, Error> {
        let mut bytes = Vec::new();
        if let Some(at) = self.take_part(path) {
            self.archive.by_index(at).map_err(|_| Error::Broken)?.read_to_end(&mut bytes).map_err(|_| Error::Broken)?;
        }
        Ok(bytes)
    }

    /// Visits the XML of all entries whose path ends with `path`.
    pub fn visit_events(&mut self, path: &str, visit: &mut dyn FnMut(&Event<'_>)) -> Result<(), Error> {
        while let Some(at) = self.take_part(path) {
            let part = self.archive.by_index(at).map_err(|_| Error::Broken)?;
            let (mut reader, mut buffer) = (quick_xml::Reader::from_reader(BufReader::new(part)), Vec::new());
            loop {
                match reader.read_event_into(&mut buffer).map_err(|_| Error::Broken)? {
                    Event::Eof => break,
                    event => visit(&event),
                }
                buffer.clear();
            }
        }
        Ok(())
    }

    /// Like [`Self::visit_events`], for the elements alone.
    pub fn visit_elements(&mut self, path: &str, visit: &mut dyn FnMut(&str, &BytesStart<'_>)) -> Result<(), Error> {
        self.visit_events(path, &mut |event| {
            if let Event::Start(element) | Event::Empty(element) = event {
                visit(element.local_name().as_ref(), element);
            }
        })
    }

    /// The paths that a `.rels` entry lists, by their ids.
    pub fn read_relationships(&mut self, path: &str) -> Result<BTreeMap<String, String>, Error> {
        let mut targets = BTreeMap::new();
        self.visit_elements(path, &mut |_, element| {
            let target =
                read_attribute(element, "Target").map(|path| path.trim_start_matches(['/', '.']).to_lowercase());
            targets.extend(read_attribute(element, "Id").zip(target));
        })?;
        Ok(targets)
    }
}

//! Checks that a Word file (ECMA-376) holds only what its pages show, and removes the names of its authors.

use crate::binary_word::clean_binary_word_file;
use quick_xml::events::{BytesStart, Event};
use quick_xml::{Reader, XmlVersion};
use std::collections::{BTreeMap, BTreeSet};
use std::io::{Cursor, Read, Write};
use zip::write::SimpleFileOptions;
use zip::{ZipArchive, ZipWriter};

/// A file that unpacks to more is refused, because an unread part could hide anything.
const UNPACKED_BYTES_MAX: u64 = 64 << 20;
const NESTING_MAX: usize = 200;
/// The roots of the parts that describe the file: its authors, company and reviewers, and the account of WPS.
const METADATA_ROOTS: [&str; 3] = ["coreProperties", "Properties", "people"];

/// What a file holds beyond the text that a reader of its pages sees.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum UnseenContent {
    HiddenText,
    TrackedChanges,
    Comments,
    /// A whole other file, such as the workbook behind a chart.
    EmbeddedFile,
    /// What a fast save of the binary format left behind.
    DeletedText,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum WordRefusal {
    /// Older than Word 97.
    OldFormat,
    Encrypted,
    Unreadable,
    Unseen(BTreeSet<UnseenContent>),
}

/// Returns a `.docx` or `.doc` file without its metadata.
///
/// # Errors
/// With every kind of unseen content that was found, or if the file cannot be checked.
pub fn clean_word_file(bytes: &[u8]) -> Result<Vec<u8>, WordRefusal> {
    if !bytes.starts_with(b"PK") {
        return clean_binary_word_file(bytes);
    }

    let mut archive = ZipArchive::new(Cursor::new(bytes)).map_err(|_| WordRefusal::Unreadable)?;
    let mut inspection = Inspection::default();
    inspection.read_parts(&mut archive).ok_or(WordRefusal::Unreadable)?;
    if inspection.uses_hidden_style() {
        inspection.found.insert(UnseenContent::HiddenText);
    }

    if !inspection.found.is_empty() {
        return Err(WordRefusal::Unseen(inspection.found));
    }
    if inspection.emptied_parts.is_empty() {
        return Ok(bytes.to_vec());
    }
    replace_parts(&mut archive, &inspection.emptied_parts).ok_or(WordRefusal::Unreadable)
}

fn replace_parts(archive: &mut ZipArchive<Cursor<&[u8]>>, parts: &BTreeMap<usize, String>) -> Option<Vec<u8>> {
    let mut writer = ZipWriter::new(Cursor::new(Vec::new()));

    for at in 0..archive.len() {
        let part = archive.by_index_raw(at).ok()?;
        if let Some(xml) = parts.get(&at) {
            writer.start_file(String::from_utf8_lossy(part.name_raw()), SimpleFileOptions::default()).ok()?;
            writer.write_all(xml.as_bytes()).ok()?;
        } else {
            writer.raw_copy_file(part).ok()?;
        }
    }

    Some(writer.finish().ok()?.into_inner())
}

fn read_attribute(element: &BytesStart<'_>, name: &str) -> Option<String> {
    let mut attributes = element.attributes();
    let found = attributes.with_checks(false).flatten().find(|found| found.key.local_name().as_ref() == name)?;

    Some(found.normalized_value(XmlVersion::Implicit1_0).ok()?.into_owned())
}

fn is_on(value: &str) -> bool {
    !matches!(value, "0" | "false" | "off")
}

struct OpenElement {
    name: String,
    /// The style that a run, paragraph or table uses, or the one that a definition defines.
    style: Option<String>,
    is_hidden: bool,
}

/// Text can stand in any part: the body, headers, notes, text boxes and the glossary. So no part is chosen by name.
#[derive(Default)]
struct Inspection {
    found: BTreeSet<UnseenContent>,
    open: Vec<OpenElement>,
    /// Word defines hidden styles that nothing uses, so a definition alone is no fault.
    used_styles: BTreeSet<String>,
    hidden_styles: Vec<String>,
    derived_styles: BTreeMap<String, Vec<String>>,
    /// The new content of each part of metadata, by its index in the archive.
    emptied_parts: BTreeMap<usize, String>,
}

impl Inspection {
    fn read_parts(&mut self, archive: &mut ZipArchive<Cursor<&[u8]>>) -> Option<()> {
        let mut room = UNPACKED_BYTES_MAX;

        for at in 0..archive.len() {
            let part = archive.by_index(at).ok()?;
            let name = String::from_utf8_lossy(part.name_raw()).to_lowercase();
            let mut content = Vec::new();
            let length = part.take(room + 1).read_to_end(&mut content).ok()?;
            room = room.checked_sub(length.try_into().ok()?)?;

            if name.contains("/embeddings/") && length > 0 {
                self.found.insert(UnseenContent::EmbeddedFile);
            } else if name.ends_with(".xml") {
                match String::from_utf8(content) {
                    Ok(xml) => self.read_xml(at, &xml)?,
                    // Add-ins store their data there in UTF-16.
                    Err(_) if name.starts_with("customxml/") => {}
                    Err(_) => return None,
                }
            }
        }
        Some(())
    }

    fn read_xml(&mut self, part: usize, xml: &str) -> Option<()> {
        let mut reader = Reader::from_str(xml);
        reader.config_mut().expand_empty_elements = true;
        self.open.clear();

        while self.open.len() < NESTING_MAX {
            match reader.read_event().ok()? {
                Event::Start(root) if self.open.is_empty() && METADATA_ROOTS.contains(&root.local_name().as_ref()) => {
                    self.emptied_parts.insert(part, format!("<{}/>", &*root));
                    return Some(());
                }
                Event::Start(element) => self.enter(&element),
                Event::End(_) => drop(self.open.pop()),
                Event::Text(text) if text.trim().is_empty() => {}
                Event::Text(_) | Event::CData(_) | Event::GeneralRef(_)
                    if self.open.last().is_some_and(|element| element.name == "t") =>
                {
                    self.note_content();
                }
                Event::Eof => return Some(()),
                _ => {}
            }
        }
        None
    }

    fn enter(&mut self, element: &BytesStart<'_>) {
        let name = element.local_name().as_ref().to_owned();
        let value = || read_attribute(element, "val");
        let mut style = None;

        match name.as_str() {
            "comment" => self.found.extend([UnseenContent::Comments]),
            "altChunk" => self.found.extend([UnseenContent::EmbeddedFile]),
            "ins" | "del" | "delText" | "moveFrom" | "moveTo" => self.found.extend([UnseenContent::TrackedChanges]),
            // Every other kind of revision names its author too.
            _ if read_attribute(element, "author").is_some() => self.found.extend([UnseenContent::TrackedChanges]),

            "vanish" if value().is_none_or(|value| is_on(&value)) => self.note_hiding(),
            "docPr" if read_attribute(element, "hidden").is_some_and(|value| is_on(&value)) => {
                self.found.insert(UnseenContent::HiddenText);
            }
            "drawing" | "pict" | "object" => self.note_content(),

            "rStyle" | "pStyle" | "tblStyle" => {
                if let Some(owner) = self.find_owner_of_property().filter(|owner| owner.name != "style") {
                    owner.style = value();
                }
            }
            "style" => {
                style = read_attribute(element, "styleId");
                if read_attribute(element, "default").is_some_and(|value| is_on(&value)) {
                    self.used_styles.extend(style.clone());
                }
            }
            "basedOn" => {
                let derived = self.open.last().and_then(|definition| definition.style.clone());
                self.derived_styles.entry(value().unwrap_or_default()).or_default().extend(derived);
            }
            _ => {}
        }

        self.open.push(OpenElement { name, style, is_hidden: false });
    }

    /// A property stands in a list of properties, which stands in its run, paragraph or table.
    fn find_owner_of_property(&mut self) -> Option<&mut OpenElement> {
        self.open.iter_mut().nth_back(1)
    }

    /// A hidden paragraph mark, which Word puts between tables, has a list of properties as its owner. It hides no text.
    fn note_hiding(&mut self) {
        if let Some(definition) = self.open.iter().find(|element| element.name == "style") {
            self.hidden_styles.extend(definition.style.clone());
        } else if self.open.iter().any(|element| element.name == "docDefaults") {
            self.found.insert(UnseenContent::HiddenText);
        } else if let Some(owner) = self.find_owner_of_property() {
            owner.is_hidden = true;
        }
    }

    fn note_content(&mut self) {
        for element in &mut self.open {
            self.used_styles.extend(element.style.take());
            self.found.extend(element.is_hidden.then_some(UnseenContent::HiddenText));
        }
    }

    fn uses_hidden_style(&mut self) -> bool {
        while let Some(style) = self.hidden_styles.pop() {
            if self.used_styles.contains(&style) {
                return true;
            }
            self.hidden_styles.extend(self.derived_styles.remove(&style).unwrap_or_default());
        }
        false
    }
}

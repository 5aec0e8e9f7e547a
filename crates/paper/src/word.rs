//! Checks that a Word file (ECMA-376) holds only what its pages show. Cleans its text and pictures, and removes the names of its authors.

pub use crate::word_text::Mask;

use crate::archive::replace_entries;
use crate::binary_word::clean_binary_word_file;
use crate::picture::reencode_embedded_picture;
use crate::word_text::WordText;
use quick_xml::events::{BytesStart, Event};
use quick_xml::{Reader, XmlVersion};
use std::collections::{BTreeMap, BTreeSet};
use std::io::{Cursor, Read};
use std::ops::Range;
use zip::ZipArchive;

/// A file that unpacks to more is refused, because an unread part could hide anything.
const UNPACKED_BYTES_MAX: u64 = 64 << 20;
const NESTING_MAX: usize = 200;
/// Each takes up to a second to clean.
const PICTURES_MAX: usize = 50;
/// So thin an edge is what rounding leaves of a crop that was applied.
const CROPPED_SHARE_MAX: f64 = 0.005;
/// The elements whose text continues that of the run before.
const RUN_TEXTS: [&str; 2] = ["t", "instrText"];
/// The elements whose text only places a drawing.
const LAYOUT_TEXTS: [&str; 6] = ["posOffset", "align", "pctWidth", "pctHeight", "pctPosHOffset", "pctPosVOffset"];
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
    /// The file keeps what was cut off.
    CroppedPicture,
    /// A picture that cannot be reduced to its pixels, so that it may hold a place or an earlier state.
    ForeignPicture,
    /// The binary format cannot take a cleaned picture, because everything behind it would move.
    PictureInBinaryFile,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum WordRefusal {
    /// Older than Word 97.
    OldFormat,
    Encrypted,
    Unreadable,
    Unseen(BTreeSet<UnseenContent>),
}

/// A file that may be stored.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CleanWordFile {
    pub bytes: Vec<u8>,
    /// All its words, also white and covered ones, with a line for each paragraph or row.
    pub text: String,
}

/// Returns a `.docx` or `.doc` file without its metadata, with its text masked, and with only the pixels of its pictures.
///
/// # Errors
/// With every kind of unseen content that was found, or if the file cannot be checked.
pub fn clean_word_file(bytes: &[u8], mask: Mask<'_>) -> Result<CleanWordFile, WordRefusal> {
    if !bytes.starts_with(b"PK") {
        return clean_binary_word_file(bytes, mask);
    }

    let mut archive = ZipArchive::new(Cursor::new(bytes)).map_err(|_| WordRefusal::Unreadable)?;
    let mut inspection = Inspection::default();
    inspection.read_parts(&mut archive).ok_or(WordRefusal::Unreadable)?;
    if inspection.uses_hidden_style() {
        inspection.found.insert(UnseenContent::HiddenText);
    }

    inspection.clean_pictures();
    if !inspection.found.is_empty() {
        return Err(WordRefusal::Unseen(inspection.found));
    }

    inspection.mask_text(mask);
    let bytes = if inspection.changed_parts.is_empty() {
        bytes.to_vec()
    } else {
        replace_entries(&mut archive, &inspection.changed_parts).map_err(|_| WordRefusal::Unreadable)?
    };
    Ok(CleanWordFile { bytes, text: inspection.text.text })
}

/// The text of a file that [`clean_word_file`] returned. Its pictures are not decoded again.
pub fn read_word_text(bytes: &[u8]) -> Option<String> {
    if !bytes.starts_with(b"PK") {
        return Some(clean_binary_word_file(bytes, &str::to_owned).ok()?.text);
    }

    let mut inspection = Inspection::default();
    inspection.read_parts(&mut ZipArchive::new(Cursor::new(bytes)).ok()?)?;

    Some(inspection.text.text)
}

/// DrawingML gives a share of the side in thousandths of a percent, and VML as a fraction or in 65536ths.
fn parse_share(value: &str, is_vml: bool) -> Option<f64> {
    let (number, whole) = match (value.strip_suffix('%'), value.strip_suffix('f')) {
        (Some(percent), _) => (percent, 100.0),
        (_, Some(fixed)) => (fixed, 65536.0),
        _ => (value, if is_vml { 1.0 } else { 100_000.0 }),
    };

    Some(number.trim().parse::<f64>().ok()? / whole)
}

fn is_cropped(element: &BytesStart<'_>) -> bool {
    // A picture that fills a shape is cut where it reaches beyond that shape.
    let (sides, is_vml, inwards) = match element.local_name().as_ref() {
        "srcRect" => (["l", "t", "r", "b"], false, 1.0),
        "fillRect" => (["l", "t", "r", "b"], false, -1.0),
        "imagedata" => (["cropleft", "croptop", "cropright", "cropbottom"], true, 1.0),
        _ => return false,
    };

    let mut values = sides.into_iter().filter_map(|side| read_attribute(element, side));
    values.any(|value| parse_share(&value, is_vml).is_none_or(|share| share * inwards > CROPPED_SHARE_MAX))
}

/// What a reader sees or follows without its being a run: captions for the blind, watermarks and the targets of links.
fn list_attribute_texts(element: &BytesStart<'_>) -> impl Iterator<Item = String> {
    let is_link = read_attribute(element, "TargetMode").is_some_and(|mode| mode == "External");
    let names = ["descr", "title", "alt", "string", "tooltip", "instr"].into_iter().chain(is_link.then_some("Target"));

    names.filter_map(|name| read_attribute(element, name))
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
    text: WordText,
    /// These three have each part by its index in the archive.
    xml_parts: BTreeMap<usize, String>,
    pictures: BTreeMap<usize, Vec<u8>>,
    changed_parts: BTreeMap<usize, Option<Vec<u8>>>,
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
            } else if name.starts_with("docprops/thumbnail") {
                // It shows the first page as it was before the masking.
                self.changed_parts.insert(at, None);
            } else if length > 0 && (name.contains("media/") || image::guess_format(&content).is_ok()) {
                self.pictures.insert(at, content);
            } else if name.ends_with(".xml") || name.ends_with(".rels") {
                match String::from_utf8(content) {
                    Ok(xml) => {
                        // The reader's positions leave a byte order mark out.
                        let xml = xml.trim_start_matches('\u{feff}');
                        self.read_xml(at, xml)?;
                        self.xml_parts.insert(at, xml.to_owned());
                    }
                    // Add-ins store their data there in UTF-16.
                    Err(_) if name.starts_with("customxml/") => {}
                    Err(_) => return None,
                }
            }
        }
        (self.pictures.len() <= PICTURES_MAX).then_some(())
    }

    fn clean_pictures(&mut self) {
        for (&part, picture) in &self.pictures {
            match reencode_embedded_picture(picture) {
                Ok(pixels) => drop(self.changed_parts.insert(part, Some(pixels))),
                Err(_) => self.found.extend([UnseenContent::ForeignPicture]),
            }
        }
    }

    fn mask_text(&mut self, mask: Mask<'_>) {
        let sources = self.text.mask(mask);

        for in_part in sources.chunk_by(|first, next| first.0 == next.0) {
            let Some((part, mut xml)) = in_part.first().and_then(|(part, _)| self.xml_parts.remove_entry(part)) else {
                continue;
            };

            // From the end, so that the places before it stay where they are.
            for (_, bytes) in in_part.iter().rev() {
                xml.replace_range(bytes.clone(), "*");
            }
            self.changed_parts.insert(part, Some(xml.into_bytes()));
        }
    }

    fn read_xml(&mut self, part: usize, xml: &str) -> Option<()> {
        let mut reader = Reader::from_str(xml);
        reader.config_mut().expand_empty_elements = true;
        self.open.clear();

        while self.open.len() < NESTING_MAX {
            let start = usize::try_from(reader.buffer_position()).ok()?;
            let event = reader.read_event().ok()?;
            let bytes = start..usize::try_from(reader.buffer_position()).ok()?;

            match event {
                Event::Start(root) if self.open.is_empty() && METADATA_ROOTS.contains(&root.local_name().as_ref()) => {
                    self.changed_parts.insert(part, Some(format!("<{}/>", &*root).into_bytes()));
                    return Some(());
                }
                Event::Start(element) => {
                    if read_attribute(&element, "Type").is_some_and(|kind| kind.ends_with("/thumbnail")) {
                        self.remove_element(part, xml, bytes)?;
                    }
                    self.read_attribute_texts(&element)?;
                    self.enter(&element);
                }
                Event::End(_) => self.leave()?,
                Event::Text(_) | Event::CData(_) | Event::GeneralRef(_) => self.read_text(part, xml, bytes)?,
                Event::Eof => return self.text.end_line(),
                _ => {}
            }
        }
        None
    }

    fn remove_element(&mut self, part: usize, xml: &str, start_tag: Range<usize>) -> Option<()> {
        let is_empty = xml.get(start_tag.clone())?.ends_with("/>");
        let rest = xml.get(start_tag.end..)?;
        let rest = if is_empty { rest } else { rest.split_once('>')?.1 };

        self.changed_parts.insert(part, Some([xml.get(..start_tag.start)?, rest].concat().into_bytes()));
        Some(())
    }

    fn read_attribute_texts(&mut self, element: &BytesStart<'_>) -> Option<()> {
        for text in list_attribute_texts(element).filter(|text| !text.trim().is_empty()) {
            self.text.end_line()?;
            text.chars().try_for_each(|character| self.text.push(character, None))?;
            self.text.end_line()?;
        }
        Some(())
    }

    fn read_text(&mut self, part: usize, xml: &str, bytes: Range<usize>) -> Option<()> {
        let written = xml.get(bytes.clone())?;
        let owner = self.open.last().map_or("", |element| element.name.as_str());
        let is_blank = written.trim().is_empty();
        if LAYOUT_TEXTS.contains(&owner) || (is_blank && !RUN_TEXTS.contains(&owner)) {
            return Some(());
        }
        if owner == "t" && !is_blank {
            self.note_content();
        }

        if written.starts_with('&') {
            let character = quick_xml::escape::unescape(written).ok()?.chars().next()?;
            return self.text.push(character, Some((part, bytes)));
        }
        written.char_indices().try_for_each(|(offset, character)| {
            let at = bytes.start + offset;
            self.text.push(character, Some((part, at..at + character.len_utf8())))
        })
    }

    fn leave(&mut self) -> Option<()> {
        let Some(element) = self.open.pop() else { return Some(()) };
        let is_inside = |name: &str| self.open.iter().any(|outer| outer.name == name);

        match element.name.as_str() {
            "p" | "br" | "cr" if is_inside("tc") => self.text.end_cell(),
            "p" | "br" | "cr" | "tr" => self.text.end_line(),
            "tab" if !is_inside("tabs") => self.text.push(' ', None),
            // The values of a chart or an add-in stand in no paragraph.
            _ if !is_inside("p") && !is_inside("tr") => self.text.end_line(),
            _ => Some(()),
        }
    }

    fn enter(&mut self, element: &BytesStart<'_>) {
        let name = element.local_name().as_ref().to_owned();
        let value = || read_attribute(element, "val");
        let mut style = None;

        match name.as_str() {
            "comment" => self.found.extend([UnseenContent::Comments]),
            "altChunk" => self.found.extend([UnseenContent::EmbeddedFile]),
            _ if is_cropped(element) => self.found.extend([UnseenContent::CroppedPicture]),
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

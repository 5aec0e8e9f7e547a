//! Checks and cleans the binary Word format (`.doc` and `.wps`). Names and section numbers are those of \[MS-DOC\].

use crate::read::{read_byte_array_at, read_little_endian_u32_at};
use crate::word::{CleanWordFile, UnseenContent, WordRefusal};
use crate::word_text::{Mask, WordText};
use cfb::{CompoundFile, Entry, Version};
use std::collections::BTreeSet;
use std::io::{Cursor, Read, Write};
use std::ops::Range;
use std::path::Path;

type Container<'a> = CompoundFile<Cursor<&'a [u8]>>;

const ENTRIES_MAX: usize = 2000;
const STYLE_DEPTH_MAX: usize = 64;
const PAGE_BYTES: usize = 512;

const DOCUMENT_STREAM: &str = "WordDocument";
/// The file's properties, the table stream of an earlier save, and the two streams that are written anew.
const DROPPED_STREAMS: [&str; 5] =
    ["\u{5}SummaryInformation", "\u{5}DocumentSummaryInformation", "0Table", "1Table", DOCUMENT_STREAM];

// Fields of the Fib, the header of the document stream (2.5.1).
const IDENT_AT: usize = 0;
const VERSION_AT: usize = 2;
const FLAGS_AT: usize = 10;
const COMMENT_CHARS_AT: usize = 92;
const TABLE_LOCATIONS_AT: usize = 154;

const WORD_IDENT: usize = 0xA5EC;
const WORD_97_VERSION: usize = 0xC0;
const FAST_SAVED: usize = 0x0004;
const ENCRYPTED: usize = 0x0100;
const USES_TABLE_1: usize = 0x0200;

// Structures of the table stream, by their place in FibRgFcLcb97 (2.5.6).
const STSHF: usize = 1;
const PLCF_BTE_CHPX: usize = 12;
const PLCF_BTE_PAPX: usize = 13;
const STTBF_BKMK: usize = 21;
const STTBF_ASSOC: usize = 32;
const CLX: usize = 33;
const GRP_XST_ATN_OWNERS: usize = 36;
const STTBF_RMARK: usize = 51;
const STTB_SAVED_BY: usize = 71;

// Codes of properties (2.6).
const SPRM_C_F_RMARK_DEL: usize = 0x0800;
const SPRM_C_F_RMARK_INS: usize = 0x0801;
const SPRM_C_F_VANISH: usize = 0x083C;
const SPRM_C_ISTD: usize = 0x4A30;
const SPRM_P_ISTD: usize = 0x4600;
const SPRM_T_DEF_TABLE: usize = 0xD608;
/// Tracked changes to the format of characters, paragraphs and table rows, and to the result of a field.
const SPRMS_PROP_RMARK: [usize; 6] = [0xCA57, 0xCA89, 0xC63F, 0xC66F, 0xD667, 0xCA62];

// Characters with a meaning.
const PICTURE: char = '\u{1}';
const CELL_MARK: char = '\u{7}';
const DRAWING: char = '\u{8}';
const SECTION_MARK: char = '\u{C}';
const FIELD_BEGIN: char = '\u{13}';
const FIELD_SEPARATOR: char = '\u{14}';
const FIELD_END: char = '\u{15}';

/// The type of each record that holds a picture, with its instance for one id of the picture (\[MS-ODRAW\] 2.2.23).
const PICTURE_RECORDS: [(usize, usize); 10] = [
    (0xF01A, 0x3D4),
    (0xF01B, 0x216),
    (0xF01C, 0x542),
    (0xF01D, 0x46A),
    (0xF01D, 0x6E2),
    (0xF01E, 0x6E0),
    (0xF01F, 0x7A8),
    (0xF029, 0x6E4),
    (0xF02A, 0x46A),
    (0xF02A, 0x6E2),
];

/// Returns the file in a new container, because the unused sectors of the old one can hold earlier versions.
pub(crate) fn clean_binary_word_file(bytes: &[u8], mask: Mask<'_>) -> Result<CleanWordFile, WordRefusal> {
    use WordRefusal::Unreadable;

    let mut container = CompoundFile::open(Cursor::new(bytes)).map_err(|_| Unreadable)?;
    let entries = list_entries(&container, bytes.len()).ok_or(Unreadable)?;
    let stream = read_stream(&mut container, DOCUMENT_STREAM).ok_or(Unreadable)?;

    let flags = read_u16(&stream, FLAGS_AT).ok_or(Unreadable)?;
    if read_u16(&stream, VERSION_AT) < Some(WORD_97_VERSION) {
        return Err(WordRefusal::OldFormat);
    }
    if read_u16(&stream, IDENT_AT) != Some(WORD_IDENT) {
        return Err(Unreadable);
    }
    if flags & ENCRYPTED != 0 {
        return Err(WordRefusal::Encrypted);
    }

    let table_name = if flags & USES_TABLE_1 == 0 { "0Table" } else { "1Table" };
    let table = read_stream(&mut container, table_name).ok_or(Unreadable)?;
    let mut document = Document { stream, table, table_name, is_fast_saved: flags & FAST_SAVED != 0 };

    let mut found = document.find_unseen_content().ok_or(Unreadable)?;
    if entries.iter().any(|entry| entry.is_stream() && entry.path().starts_with("/ObjectPool")) {
        found.insert(UnseenContent::EmbeddedFile);
    }
    let data = read_stream(&mut container, "Data").unwrap_or_default();
    if [&data, &document.stream, &document.table].into_iter().any(|stream| has_picture(stream)) {
        found.insert(UnseenContent::PictureInBinaryFile);
    }
    if !found.is_empty() {
        return Err(WordRefusal::Unseen(found));
    }

    document.blank_names();
    let text = document.mask_text(mask).ok_or(Unreadable)?;

    Ok(CleanWordFile { bytes: write_container(&mut container, &entries, &document).ok_or(Unreadable)?, text })
}

/// Looks everywhere, because a picture that was deleted can stay without anything that points at it.
fn has_picture(stream: &[u8]) -> bool {
    // The lowest bit of the instance says that a second id follows. The version, below it, is zero.
    let read_header = |header: &[u8]| Some((read_u16(header, 2)?, read_u16(header, 0)? & !0x10));

    stream
        .windows(4)
        .filter(|header| header.last() == Some(&0xF0))
        .filter_map(read_header)
        .any(|header| PICTURE_RECORDS.iter().any(|&(kind, instance)| header == (kind, instance << 4)))
}

/// Streams that together claim more than the file's length are cut off or share their sectors.
fn list_entries(container: &Container<'_>, file_length: usize) -> Option<Vec<Entry>> {
    let entries: Vec<Entry> = container.walk().take(ENTRIES_MAX).collect();
    let mut streams = entries.iter().filter(|entry| entry.is_stream());
    streams.try_fold(u64::try_from(file_length).ok()?, |room, stream| room.checked_sub(stream.len()))?;

    (entries.len() < ENTRIES_MAX).then_some(entries)
}

fn read_stream(container: &mut Container<'_>, path: impl AsRef<Path>) -> Option<Vec<u8>> {
    let mut content = Vec::new();
    container.open_stream(path).ok()?.read_to_end(&mut content).ok()?;

    Some(content)
}

fn write_stream(container: &mut CompoundFile<Cursor<Vec<u8>>>, path: impl AsRef<Path>, content: &[u8]) -> Option<()> {
    let mut stream = container.create_stream(path).ok()?;
    stream.write_all(content).ok()?;

    stream.flush().ok()
}

fn write_container(old: &mut Container<'_>, entries: &[Entry], document: &Document) -> Option<Vec<u8>> {
    let mut new = CompoundFile::create_with_version(Version::V3, Cursor::new(Vec::new())).ok()?;
    write_stream(&mut new, document.table_name, &document.table)?;
    write_stream(&mut new, DOCUMENT_STREAM, &document.stream)?;

    for entry in entries {
        let path = entry.path();
        if entry.is_storage() {
            new.create_storage_all(path).ok()?;
            new.set_storage_clsid(path, *entry.clsid()).ok()?;
        } else if !DROPPED_STREAMS.iter().any(|name| name.eq_ignore_ascii_case(entry.name())) {
            write_stream(&mut new, path, &read_stream(old, path)?)?;
        }
    }

    new.flush().ok()?;
    Some(new.into_inner().into_inner())
}

fn read_u8(bytes: &[u8], at: usize) -> Option<usize> {
    bytes.get(at).copied().map(usize::from)
}

fn read_u16(bytes: &[u8], at: usize) -> Option<usize> {
    read_byte_array_at(bytes, at).ok().map(u16::from_le_bytes).map(usize::from)
}

fn read_u32(bytes: &[u8], at: usize) -> Option<usize> {
    read_little_endian_u32_at(bytes, at).ok()
}

/// Splits off a block that starts with its length in two bytes.
fn take_block<'a>(bytes: &mut &'a [u8]) -> Option<&'a [u8]> {
    let (block, rest) = bytes.get(2..)?.split_at_checked(read_u16(bytes, 0)?)?;
    *bytes = rest;

    Some(block)
}

/// The properties that decide whether text is seen.
#[derive(Clone, Copy, Default)]
struct Format {
    is_tracked: bool,
    /// The ToggleOperand of sprmCFVanish.
    vanish: Option<u8>,
    character_style: Option<usize>,
    paragraph_style: Option<usize>,
}

impl Format {
    /// Reads a list of properties (2.2.5.1) up to its padding.
    fn read(mut list: &[u8]) -> Self {
        let mut format = Self::default();

        while let Some((sprm, operand)) = take_property(&mut list) {
            let first = operand.first().copied();
            match sprm {
                SPRM_C_F_VANISH => format.vanish = first,
                SPRM_C_ISTD => format.character_style = read_u16(operand, 0),
                SPRM_P_ISTD => format.paragraph_style = read_u16(operand, 0),
                SPRM_C_F_RMARK_DEL | SPRM_C_F_RMARK_INS => format.is_tracked |= apply_toggle(first, false),
                _ if SPRMS_PROP_RMARK.contains(&sprm) => format.is_tracked |= apply_toggle(first, false),
                _ => {}
            }
        }
        format
    }

    /// Reads the short form in which a piece states a single property (Prm0).
    fn read_short(prm: usize) -> Self {
        let [code, operand, ..] = prm.to_le_bytes();

        match code >> 1 {
            0x41 | 0x42 => Self { is_tracked: apply_toggle(Some(operand), false), ..Self::default() },
            0x5C => Self { vanish: Some(operand), ..Self::default() },
            _ => Self::default(),
        }
    }

    fn or(self, fallback: Self) -> Self {
        Self {
            is_tracked: self.is_tracked || fallback.is_tracked,
            vanish: self.vanish.or(fallback.vanish),
            character_style: self.character_style.or(fallback.character_style),
            paragraph_style: self.paragraph_style.or(fallback.paragraph_style),
        }
    }
}

fn apply_toggle(operand: Option<u8>, inherited: bool) -> bool {
    match operand {
        None | Some(0x80) => inherited,
        Some(0x81) => !inherited,
        Some(value) => value != 0,
    }
}

/// The highest three bits of a property's code give the length of its operand.
fn take_property<'a>(list: &mut &'a [u8]) -> Option<(usize, &'a [u8])> {
    let sprm = read_u16(list, 0)?;
    let (start, length) = match sprm >> 13 {
        0 | 1 => (2, 1),
        2 | 4 | 5 => (2, 2),
        3 => (2, 4),
        7 => (2, 3),
        _ if sprm == SPRM_T_DEF_TABLE => (4, read_u16(list, 2)?.checked_sub(1)?),
        _ => (3, read_u8(list, 2)?),
    };
    let (operand, rest) = list.get(start..)?.split_at_checked(length)?;
    *list = rest;

    Some((sprm, operand))
}

/// Bytes of the document stream that share a format.
struct Run {
    bytes: Range<usize>,
    format: Format,
}

fn find_format(runs: &[Run], at: usize) -> Format {
    let run = runs.get(runs.partition_point(|run| run.bytes.end <= at));

    run.filter(|run| run.bytes.contains(&at)).map(|run| run.format).unwrap_or_default()
}

/// The text is a list of pieces, which can lie anywhere in the document stream (2.4.1).
struct Piece {
    run: Run,
    character_bytes: usize,
}

struct Style {
    base: usize,
    vanish: Option<u8>,
}

impl Style {
    /// Reads an STD: a header, a name, and lists of properties. The last list formats the characters.
    fn read(definition: &[u8], header_bytes: usize) -> Option<Self> {
        const PARAGRAPH_STYLE: usize = 1;
        const CHARACTER_STYLE: usize = 2;

        let kind_and_base = read_u16(definition, 2)?;
        let lists_before = match kind_and_base & 0xF {
            PARAGRAPH_STYLE => 1,
            CHARACTER_STYLE => 0,
            _ => return None,
        };

        let mut lists = definition.get(header_bytes + 4 + 2 * read_u16(definition, header_bytes)?..)?;
        for _ in 0..lists_before {
            let padding = take_block(&mut lists)?.len() % 2;
            lists = lists.get(padding..)?;
        }

        let vanish = take_block(&mut lists).and_then(|list| Format::read(list).vanish);
        Some(Self { base: kind_and_base >> 4, vanish })
    }
}

fn is_hidden_style(styles: &[Option<Style>], index: usize, depth: usize) -> bool {
    let style = styles.get(index).and_then(Option::as_ref).filter(|_| depth < STYLE_DEPTH_MAX);

    style.is_some_and(|style| apply_toggle(style.vanish, is_hidden_style(styles, style.base, depth + 1)))
}

/// Follows the text character by character.
#[derive(Default)]
struct TextInspection {
    found: BTreeSet<UnseenContent>,
    hidden_styles: BTreeSet<usize>,
    has_picture_bullets: bool,
    /// For each open field, whether its code is still being read. Word hides the codes of index entries by itself.
    open_fields: Vec<bool>,
    open_codes: usize,
    /// A paragraph names its style only at its end, so both verdicts wait until then.
    is_hidden_in_plain_paragraph: bool,
    is_hidden_in_hidden_paragraph: bool,
}

impl TextInspection {
    fn read_character(&mut self, character: char, format: Format) {
        if format.is_tracked {
            self.found.insert(UnseenContent::TrackedChanges);
        }

        match character {
            FIELD_BEGIN => {
                self.open_fields.push(true);
                self.open_codes += 1;
            }
            FIELD_SEPARATOR | FIELD_END => {
                let was_in_code = self.open_fields.pop();
                self.open_codes -= usize::from(was_in_code == Some(true));
                self.open_fields.extend(was_in_code.filter(|_| character == FIELD_SEPARATOR).map(|_| false));
            }
            '\r' | CELL_MARK | SECTION_MARK => self.end_paragraph(format),
            PICTURE if self.has_picture_bullets => {}
            _ if self.open_codes > 0 || character.is_whitespace() => {}
            _ if matches!(character, PICTURE | DRAWING | ' '..) => {
                let has_hidden_style = self.is_hidden(format.character_style);
                self.is_hidden_in_plain_paragraph |= apply_toggle(format.vanish, has_hidden_style);
                self.is_hidden_in_hidden_paragraph |= apply_toggle(format.vanish, true);
            }
            _ => {}
        }
    }

    fn end_paragraph(&mut self, format: Format) {
        let in_plain = std::mem::take(&mut self.is_hidden_in_plain_paragraph);
        let in_hidden = std::mem::take(&mut self.is_hidden_in_hidden_paragraph);
        let is_hidden = if self.is_hidden(format.paragraph_style) { in_hidden } else { in_plain };

        if is_hidden {
            self.found.insert(UnseenContent::HiddenText);
        }
    }

    fn is_hidden(&self, style: Option<usize>) -> bool {
        style.is_some_and(|style| self.hidden_styles.contains(&style))
    }
}

struct Document {
    stream: Vec<u8>,
    table: Vec<u8>,
    table_name: &'static str,
    is_fast_saved: bool,
}

impl Document {
    fn locate(&self, structure: usize) -> Option<Range<usize>> {
        let at = TABLE_LOCATIONS_AT + 8 * structure;
        let start = read_u32(&self.stream, at)?;

        Some(start..start.checked_add(read_u32(&self.stream, at + 4)?)?)
    }

    fn read_structure(&self, structure: usize) -> Option<&[u8]> {
        self.table.get(self.locate(structure)?)
    }

    /// The pieces hold all text: the body, headers, notes and text boxes.
    fn find_unseen_content(&self) -> Option<BTreeSet<UnseenContent>> {
        let character_runs = self.read_runs(PLCF_BTE_CHPX, read_character_format)?;
        let paragraph_runs = self.read_runs(PLCF_BTE_PAPX, read_paragraph_format)?;
        let mut inspection = TextInspection {
            hidden_styles: self.read_hidden_styles()?,
            has_picture_bullets: self.has_picture_bullets(),
            ..Default::default()
        };
        let mut outside_pieces = self.stream.clone();

        for Piece { run, character_bytes } in self.read_pieces()? {
            outside_pieces.get_mut(run.bytes.clone())?.fill(0);

            for at in run.bytes.step_by(character_bytes) {
                let character = self.read_character(at, character_bytes)?;
                let format = run.format.or(find_format(&character_runs, at)).or(find_format(&paragraph_runs, at));
                inspection.read_character(character, format);
            }
        }

        // A field code without an end would exempt all text behind it.
        if inspection.open_codes > 0 {
            return None;
        }
        inspection.end_paragraph(Format::default());

        let mut found = inspection.found;
        if read_u32(&self.stream, COMMENT_CHARS_AT)? > 0 {
            found.insert(UnseenContent::Comments);
        }
        if self.is_fast_saved && has_text(&outside_pieces, &character_runs) {
            found.insert(UnseenContent::DeletedText);
        }
        Some(found)
    }

    fn read_character(&self, at: usize, character_bytes: usize) -> Option<char> {
        let unit = if character_bytes == 1 { read_u8(&self.stream, at) } else { read_u16(&self.stream, at) };

        Some(char::from_u32(unit?.try_into().ok()?).unwrap_or(char::REPLACEMENT_CHARACTER))
    }

    /// Masks the text in its stream, and returns it.
    fn mask_text(&mut self, mask: Mask<'_>) -> Option<String> {
        let mut text = WordText::default();
        let mut previous = None;

        for Piece { run, character_bytes } in self.read_pieces()? {
            for at in run.bytes.step_by(character_bytes) {
                let character = self.read_character(at, character_bytes)?;
                match character {
                    // A row ends with a mark of its own, behind that of its last cell.
                    CELL_MARK if previous != Some(CELL_MARK) => text.end_cell(),
                    '\t' => text.push(' ', None),
                    CELL_MARK | '\r' | '\u{B}' | SECTION_MARK => text.end_line(),
                    _ if character.is_control() => Some(()),
                    _ => text.push(character, Some((0, at..at + character_bytes))),
                }?;
                previous = Some(character);
            }
        }

        for (_, bytes) in text.mask(mask) {
            let star = b"*\0".get(..bytes.len())?;
            self.stream.get_mut(bytes)?.copy_from_slice(star);
        }
        Some(text.text)
    }

    /// Word keeps the bullets of lists as hidden pictures under a bookmark.
    fn has_picture_bullets(&self) -> bool {
        let name: Vec<u8> = "_PictureBullets".encode_utf16().flat_map(u16::to_le_bytes).collect();

        self.read_structure(STTBF_BKMK).is_some_and(|bookmarks| memchr::memmem::find(bookmarks, &name).is_some())
    }

    /// Reads the Clx: lists of properties that pieces share, then the pieces.
    fn read_pieces(&self) -> Option<Vec<Piece>> {
        let mut clx = self.read_structure(CLX)?;
        let mut shared_formats = Vec::new();
        while let Some(rest) = clx.strip_prefix(&[1]) {
            clx = rest;
            shared_formats.push(Format::read(take_block(&mut clx)?));
        }

        let list = clx.strip_prefix(&[2])?.get(4..)?.get(..read_u32(clx, 1)?)?;
        let count = list.len().checked_sub(4)? / 12;
        let mut room = self.stream.len();
        let mut pieces = Vec::new();

        for index in 0..count {
            let descriptor = list.get(4 * (count + 1) + 8 * index..)?;
            let position = read_u32(descriptor, 2)?;
            let character_bytes = if position & 0x4000_0000 == 0 { 2 } else { 1 };
            let start = (position & 0x3FFF_FFFF) * character_bytes / 2;

            let characters = read_u32(list, 4 * index + 4)?.checked_sub(read_u32(list, 4 * index)?)?;
            let length = characters.checked_mul(character_bytes)?;
            room = room.checked_sub(length)?;

            let prm = read_u16(descriptor, 6)?;
            let format = if prm & 1 == 0 { Format::read_short(prm) } else { *shared_formats.get(prm >> 1)? };
            pieces.push(Piece { run: Run { bytes: start..start.checked_add(length)?, format }, character_bytes });
        }
        Some(pieces)
    }

    /// Runs stand on pages of the document stream (FKPs), which a structure of the table stream lists.
    fn read_runs(&self, structure: usize, read_format: fn(&[u8], usize, usize) -> Option<Format>) -> Option<Vec<Run>> {
        let list = self.read_structure(structure)?;
        let page_count = list.len().checked_sub(4)? / 8;
        let mut room = self.stream.len();
        let mut runs = Vec::new();

        for number in list.get(4 * (page_count + 1)..)?.as_chunks::<4>().0 {
            room = room.checked_sub(PAGE_BYTES)?;
            let page = self.stream.as_chunks::<PAGE_BYTES>().0.get(read_u32(number, 0)? & 0x3F_FFFF)?;
            let count = read_u8(page, PAGE_BYTES - 1)?;

            for index in 0..count {
                let bytes = read_u32(page, 4 * index)?..read_u32(page, 4 * index + 4)?;
                runs.push(Run { bytes, format: read_format(page, 4 * (count + 1), index)? });
            }
        }

        runs.iter().flat_map(|run| [run.bytes.start, run.bytes.end]).is_sorted().then_some(runs)
    }

    fn read_hidden_styles(&self) -> Option<BTreeSet<usize>> {
        // Word for Mac can state too short a length.
        let mut sheet = self.table.get(self.locate(STSHF)?.start..)?;
        let header = take_block(&mut sheet)?;
        let mut styles = Vec::new();

        for _ in 0..read_u16(header, 0)? {
            styles.push(Style::read(take_block(&mut sheet)?, read_u16(header, 2)?));
        }
        Some((0..styles.len()).filter(|&index| is_hidden_style(&styles, index, 0)).collect())
    }

    /// Spaces replace the names, so that nothing in the table stream moves.
    fn blank_names(&mut self) {
        const STTB_HEADER_BYTES: usize = 6;
        const ALL: Range<usize> = 0..usize::MAX;
        // From the title to the last editor. The others are paths that Word follows.
        const PROPERTIES: Range<usize> = 2..8;

        for (structure, header_bytes, blanked) in [
            (STTBF_ASSOC, STTB_HEADER_BYTES, PROPERTIES),
            (STTB_SAVED_BY, STTB_HEADER_BYTES, ALL),
            (STTBF_RMARK, STTB_HEADER_BYTES, ALL),
            (GRP_XST_ATN_OWNERS, 0, ALL),
        ] {
            let list = self.locate(structure).and_then(|bytes| self.table.get_mut(bytes));
            let list = list.filter(|list| header_bytes == 0 || matches!(**list, [0xFF, 0xFF, _, _, 0, 0, ..]));

            if let Some(strings) = list.and_then(|list| list.get_mut(header_bytes..)) {
                blank_strings(strings, &blanked);
            }
        }
    }
}

fn read_character_format(page: &[u8], offsets_at: usize, index: usize) -> Option<Format> {
    match 2 * read_u8(page, offsets_at + index)? {
        0 => Some(Format::default()),
        at => page.get(at + 1..=at + read_u8(page, at)?).map(Format::read),
    }
}

fn read_paragraph_format(page: &[u8], offsets_at: usize, index: usize) -> Option<Format> {
    const BX_PAP_BYTES: usize = 13;

    let at = 2 * read_u8(page, offsets_at + BX_PAP_BYTES * index)?;
    if at == 0 {
        return Some(Format { paragraph_style: Some(0), ..Format::default() });
    }

    let style_and_list = match read_u8(page, at)? {
        0 => page.get(at + 2..at + 2 + 2 * read_u8(page, at + 1)?)?,
        words => page.get(at + 1..at + 2 * words)?,
    };
    let list = style_and_list.get(2..).unwrap_or_default();

    Some(Format::read(list).or(Format { paragraph_style: read_u16(style_and_list, 0), ..Format::default() }))
}

/// A fast save only appends, so deleted text keeps its bytes and its runs.
fn has_text(stream: &[u8], runs: &[Run]) -> bool {
    let bytes = runs.iter().filter_map(|run| stream.get(run.bytes.clone()));

    bytes.flatten().any(|&byte| byte > b' ')
}

/// Each string is its length, then its characters in UTF-16.
fn blank_strings(mut strings: &mut [u8], blanked: &Range<usize>) {
    for index in 0..blanked.end {
        let Some(length) = read_u16(strings, 0) else { return };
        let Some((string, rest)) = strings.split_at_mut_checked(2 + 2 * length) else { return };

        if blanked.contains(&index) {
            string.as_chunks_mut::<2>().0.iter_mut().skip(1).for_each(|character| *character = *b" \0");
        }
        strings = rest;
    }
}

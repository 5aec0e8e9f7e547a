//! Reads what the font search needs of a file. The outlines of a Chinese font have 20 MB, and most fonts are never used.

use std::fs::File;
use std::io::{Read, Seek, SeekFrom};

use write_fonts::FontBuilder;
use write_fonts::read::{FontData, FontRead, TTCHeader, TableDirectory};
use write_fonts::types::TTC_HEADER_TAG;

const METADATA_TABLES: [&[u8; 4]; 7] = [b"OS/2", b"cmap", b"fvar", b"head", b"maxp", b"name", b"post"];
/// Enough for 255 tables, or for 1,000 faces.
const DIRECTORY_BYTES_MAX: u32 = 4096;

fn read_range(mut file: &File, offset: u32, length_max: u32) -> Option<Vec<u8>> {
    let mut bytes = Vec::new();
    file.seek(SeekFrom::Start(offset.into())).ok()?;
    file.take(length_max.into()).read_to_end(&mut bytes).ok().map(|_| bytes)
}

/// Where each face's table directory begins.
pub(super) fn list_face_offsets(file: &File) -> Vec<u32> {
    let head = read_range(file, 0, DIRECTORY_BYTES_MAX).unwrap_or_default();
    match TTCHeader::read(FontData::new(&head)) {
        Ok(header) if header.ttc_tag() == TTC_HEADER_TAG => {
            header.table_directory_offsets().iter().map(|offset| offset.get()).collect()
        }
        _ => vec![0],
    }
}

/// A font file that has only the face's `METADATA_TABLES`.
pub(super) fn read_metadata_font(file: &File, offset: u32) -> Option<Vec<u8>> {
    let (directory, mut font) = (read_range(file, offset, DIRECTORY_BYTES_MAX)?, FontBuilder::new());
    for table in TableDirectory::read(FontData::new(&directory)).ok()?.table_records() {
        if METADATA_TABLES.contains(&&table.tag().to_be_bytes()) {
            font.add_raw(table.tag(), read_range(file, table.offset(), table.length())?);
        }
    }
    Some(font.build())
}

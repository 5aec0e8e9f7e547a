//! The texts of a workbook that this module wrote. One part of the archive holds them all, as XML.

use crate::archive::replace_entries;
use std::collections::BTreeMap;
use std::io::{Cursor, Result, read_to_string};
use zip::ZipArchive;

const TEXTS_PART: &str = "xl/sharedStrings.xml";

/// Empty for a workbook without a text.
///
/// # Errors
/// If the bytes are no archive.
pub fn read_texts(workbook: &[u8]) -> Result<String> {
    let mut archive = ZipArchive::new(Cursor::new(workbook))?;
    let Some(at) = archive.index_for_name(TEXTS_PART) else { return Ok(String::new()) };

    read_to_string(archive.by_index(at)?)
}

/// # Errors
/// If the bytes are no archive.
pub fn replace_texts(workbook: &[u8], texts: &str) -> Result<Vec<u8>> {
    let mut archive = ZipArchive::new(Cursor::new(workbook))?;
    let changes = BTreeMap::from_iter(archive.index_for_name(TEXTS_PART).map(|at| (at, Some(texts.into()))));

    replace_entries(&mut archive, &changes)
}

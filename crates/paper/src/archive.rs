//! Deterministic zip archives: the same entries give the same bytes.

use std::collections::BTreeMap;
use std::io::{Cursor, Result, Seek, Write};
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, ZipArchive, ZipWriter};

/// Copies an archive. `changes` has the new content of an entry by its index, or `None` to leave it out.
pub(crate) fn replace_entries(
    archive: &mut ZipArchive<Cursor<&[u8]>>,
    changes: &BTreeMap<usize, Option<Vec<u8>>>,
) -> Result<Vec<u8>> {
    let mut copy = InMemoryZipArchive::default();

    for at in 0..archive.len() {
        let entry = archive.by_index_raw(at)?;
        match changes.get(&at) {
            Some(Some(content)) => copy.add_entry(&String::from_utf8_lossy(entry.name_raw()), content, true)?,
            Some(None) => {}
            None => copy.0.raw_copy_file(entry)?,
        }
    }
    copy.finish()
}

/// A zip archive built in memory.
pub struct InMemoryZipArchive(ZipWriter<Cursor<Vec<u8>>>);

impl Default for InMemoryZipArchive {
    fn default() -> Self {
        Self(ZipWriter::new(Cursor::new(Vec::new())))
    }
}

impl InMemoryZipArchive {
    /// Opens a finished archive to append entries.
    pub fn open_for_appending(bytes: Vec<u8>) -> Result<Self> {
        Ok(Self(ZipWriter::new_append(Cursor::new(bytes))?))
    }

    /// Adds an entry, compressed if `packed`. Compress text; pictures are compressed already.
    pub fn add_entry(&mut self, name: &str, bytes: &[u8], packed: bool) -> Result<()> {
        let method = if packed { CompressionMethod::Deflated } else { CompressionMethod::Stored };
        self.0.start_file(name, SimpleFileOptions::default().compression_method(method).unix_permissions(0o644))?;
        self.0.write_all(bytes)
    }

    pub fn finish(self) -> Result<Vec<u8>> {
        Ok(self.0.finish()?.into_inner())
    }
}

/// A zip archive that is streamed, so that no entry has to fit into memory. `Write` appends to the current entry.
pub struct StreamingZipArchive<W: Write + Seek>(ZipWriter<W>);

impl<W: Write + Seek> StreamingZipArchive<W> {
    /// Starts an empty archive that is written to `out`.
    pub fn new(out: W) -> Self {
        Self(ZipWriter::new(out))
    }

    /// Starts the next entry. A `packed` entry is compressed and may exceed 4 GiB.
    pub fn start_entry(&mut self, name: &str, packed: bool) -> Result<()> {
        let options = SimpleFileOptions::default().unix_permissions(0o644).large_file(packed);
        let options = if packed {
            options.compression_method(CompressionMethod::Deflated).compression_level(Some(2))
        } else {
            options.compression_method(CompressionMethod::Stored)
        };
        Ok(self.0.start_file(name, options)?)
    }

    /// Writes the central directory and returns the writer.
    pub fn finish(self) -> Result<W> {
        Ok(self.0.finish()?)
    }
}

impl<W: Write + Seek> Write for StreamingZipArchive<W> {
    fn write(&mut self, bytes: &[u8]) -> Result<usize> {
        self.0.write(bytes)
    }
    fn flush(&mut self) -> Result<()> {
        self.0.flush()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::io::Read;

    fn made() -> Vec<u8> {
        let mut archive = InMemoryZipArchive::default();
        archive.add_entry("一.txt", "修路修路修路修路修路修路修路".as_bytes(), true).unwrap();
        archive.add_entry("files/a.jpg", &[0, 255, 7], false).unwrap();
        archive.finish().unwrap()
    }

    #[test]
    fn parts_come_back_and_more_can_be_put_behind_them() {
        assert_eq!(made(), made());
        let mut more = InMemoryZipArchive::open_for_appending(made()).unwrap();
        more.add_entry("seal.json", b"{}", true).unwrap();
        let mut read = zip::ZipArchive::new(Cursor::new(more.finish().unwrap())).unwrap();
        assert_eq!(read.len(), 3);
        let mut text = String::new();
        read.by_name("一.txt").unwrap().read_to_string(&mut text).unwrap();
        assert!(text.starts_with("修路"));
        assert!(InMemoryZipArchive::open_for_appending(b"no archive".to_vec()).is_err());
    }
}

//! One incremental backup (night). Its index file lists the chunks (pieces) that hold its `IncrementalBackupContents`, which in
//! turn lists the pieces of every part.

use super::folder::{BackupChunkHash, CHUNK_READ_BYTES_MAX, DamagedBackupError, IncrementalBackupFolder};
use super::range::StoredRange;
use super::tier::{CHUNK_LAYERS_PER_TABLE_MAX, LayeredChunkReader, TableChunksByLayer};
use crate::archive::{Manifest, ManifestFileEntry};
use anyhow::Result;
use installation::sentence;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use std::io::Read;
use std::path::Path;

/// The first lines of an index: in clear, encrypted, and either with ranges.
const FORMATS: [&str; 3] = ["wugong.night.1", "wugong.night.2", "wugong.night.3"];

/// Formats an index file that lists the pieces holding a backup's `IncrementalBackupContents`.
fn format_backup_index(format: &str, pieces: &[BackupChunkHash]) -> String {
    let mut text = format!("{format}\n");
    for piece in pieces {
        text.push_str(&piece.to_string());
        text.push('\n');
    }
    format!("{text}end {}\n", BackupChunkHash::from_content(text.as_bytes()))
}

/// Reads an index file, and returns the pieces that hold the backup's `IncrementalBackupContents`, in order.
pub fn read_backup_index(
    folder: &IncrementalBackupFolder,
    path: &Path,
) -> Result<Vec<BackupChunkHash>, DamagedBackupError> {
    let damaged = |why: sentence::Sentence| DamagedBackupError(sentence!("command-index", path = path.display(), why));
    let mut text = String::new();
    folder
        .open_file(path)
        .and_then(|file| file.take(CHUNK_READ_BYTES_MAX).read_to_string(&mut text))
        .map_err(|error| damaged(sentence!("command-part-unreadable", error)))?;
    let pieces: Vec<BackupChunkHash> = text.lines().filter_map(BackupChunkHash::parse).collect();
    match text.split_once('\n') {
        Some((format, _)) if FORMATS.contains(&format) && text == format_backup_index(format, &pieces) => Ok(pieces),
        Some((format, _)) if !FORMATS.contains(&format) && format.starts_with("wugong.night.") => {
            Err(damaged(sentence!("command-index-newer")))
        }
        _ => Err(damaged(sentence!("command-index-cut"))),
    }
}

/// The table of contents of an incremental backup (night): its manifest and the pieces of its tables.
#[derive(Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct IncrementalBackupContents {
    /// The manifest, in the same format as in a zip archive.
    pub manifest: Manifest,
    /// The chunks (pieces) of each table, by the table's part name. Every other part is a single chunk, named by its
    /// SHA-256.
    pub tiers: BTreeMap<String, TableChunksByLayer>,
    /// The large tables, by part name. `IncrementalBackup::load_range_tiers` adds them to `tiers`.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub ranges: BTreeMap<String, Vec<StoredRange>>,
}

impl IncrementalBackupContents {
    /// The name and digest of each part and range. Equal lists mean equal data, however it is cut into pieces.
    pub fn list_digests(&self) -> Vec<(String, String)> {
        let parts = self.manifest.parts.iter().map(|part| (part.name.clone(), part.sha256.clone()));
        let ranges = self.ranges.values().flatten().map(|range| (range.name.clone(), range.sha256.clone()));
        parts.chain(ranges).collect()
    }

    /// Joins the tiers of a table's ranges, tier by tier. That keeps each line's position, because it names its piece.
    pub fn load_tiers_of_part(
        &mut self,
        folder: &IncrementalBackupFolder,
        name: &str,
    ) -> Result<(), DamagedBackupError> {
        let Some(ranges) = self.ranges.get(name) else { return Ok(()) };

        let mut joined = vec![Vec::new(); CHUNK_LAYERS_PER_TABLE_MAX];
        for range in ranges {
            joined.iter_mut().zip(range.read_tiers(folder)?).for_each(|(all, own)| all.extend(own));
        }

        self.tiers.insert(name.to_owned(), joined);
        Ok(())
    }

    /// Streams the bytes of a part to `take`, and verifies them against the manifest.
    ///
    /// # Errors
    /// `DamagedBackupError`, or the error of `take`. The caller must then discard what it received.
    pub fn read_part(
        &self,
        folder: &IncrementalBackupFolder,
        part: &ManifestFileEntry,
        take: &mut dyn FnMut(&[u8]) -> Result<()>,
    ) -> Result<()> {
        let altered = || DamagedBackupError(sentence!("command-part-differs", name = part.name));
        let Some(tiers) = self.tiers.get(&part.name) else {
            let name = BackupChunkHash::parse(&part.sha256).ok_or_else(altered)?;
            return take(&folder.read_chunk(name)?);
        };
        let mut lines = LayeredChunkReader::new(folder, tiers);
        let digests: Vec<(u64, &str)> = match self.ranges.get(&part.name) {
            Some(ranges) => ranges.iter().map(|range| (range.rows, range.sha256.as_str())).collect(),
            None => vec![(u64::MAX, &part.sha256)],
        };
        for (rows, digest) in digests {
            anyhow::ensure!(lines.digest_lines(rows, take)? == digest, altered());
        }
        if lines.next_line()?.is_none() { Ok(()) } else { Err(altered().into()) }
    }
}

/// An incremental backup (night) whose index and table of contents were verified.
#[derive(Debug)]
pub struct IncrementalBackup {
    /// The pieces that hold the serialised `contents`.
    pub index: Vec<BackupChunkHash>,
    pub contents: IncrementalBackupContents,
}

impl IncrementalBackup {
    /// Reads the index at `path`, and every list of pieces that it leads to.
    pub fn open(folder: &IncrementalBackupFolder, path: &Path) -> Result<Self, DamagedBackupError> {
        Self::open_contents(folder, path)?.load_range_tiers(&folder.for_index(path))
    }

    pub fn load_range_tiers(mut self, folder: &IncrementalBackupFolder) -> Result<Self, DamagedBackupError> {
        for name in self.contents.ranges.keys().cloned().collect::<Vec<_>>() {
            self.contents.load_tiers_of_part(folder, &name)?;
        }
        Ok(self)
    }

    /// Uses the oldest format that can hold this night.
    pub fn format_index(&self, folder: &IncrementalBackupFolder) -> String {
        let [clear, encrypted, ranged] = FORMATS;
        let plain = if folder.key.is_some() { encrypted } else { clear };
        format_backup_index(if self.contents.ranges.is_empty() { plain } else { ranged }, &self.index)
    }

    /// Reads only the index at `path` and the contents that it names.
    pub fn open_contents(folder: &IncrementalBackupFolder, path: &Path) -> Result<Self, DamagedBackupError> {
        let folder = &folder.for_index(path);
        let index = read_backup_index(folder, path)?;
        let damaged =
            |why: sentence::Sentence| DamagedBackupError(sentence!("command-contents", path = path.display(), why));
        let mut text = Vec::new();
        for piece in &index {
            text.extend(folder.read_chunk(*piece)?);
        }
        let contents: IncrementalBackupContents =
            serde_json::from_slice(&text).map_err(|error| damaged(sentence!("command-contents-newer", error)))?;
        if contents.tiers.values().any(|tiers| tiers.len() > CHUNK_LAYERS_PER_TABLE_MAX) {
            return Err(damaged(sentence!("command-contents-tiers")));
        }
        Ok(Self { index, contents })
    }

    /// Every chunk (piece) that this backup needs. Before `load_range_tiers`, those with the rows of ranges are left out.
    pub fn referenced_chunks(&self) -> BTreeSet<BackupChunkHash> {
        let IncrementalBackupContents { manifest, tiers, ranges } = &self.contents;
        let lists = ranges.values().flatten().map(|range| range.tiers);
        let of_tables = tiers.values().flatten().flatten().map(|cut| cut.piece);
        let others = manifest.parts.iter().filter(|part| !tiers.contains_key(&part.name));
        let others = others.filter_map(|part| BackupChunkHash::parse(&part.sha256));
        self.index.iter().copied().chain(lists).chain(of_tables).chain(others).collect()
    }
}

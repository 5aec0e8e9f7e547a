//! Takes the parts of a backup, and stores them as one night.

use super::folder::{BackupChunkHash, IncrementalBackupFolder};
use super::night::{IncrementalBackup, IncrementalBackupContents};
use super::piece_writer::BackupChunkWriter;
use super::range::{RangeWriter, StoredRange};
use super::tier::{ChunkLayerWriter, TableChunksByLayer};
use crate::archive::{BackupTarget, Manifest, ManifestFileEntry};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::io;
use std::path::PathBuf;
use std::rc::Rc;
use store::copy::KeyRange;

/// Tables that are stored so that respondents cannot be linked to their answers. They are chunked independently of the
/// previous backup, because storing only the new rows would reveal which rows came on the same day, even after that
/// day's backup is pruned.
pub const TABLES_CHUNKED_FROM_SCRATCH: [&str; 5] =
    ["poll_sheet", "survey_choice", "survey_part", "survey_remark", "survey_tally"];

/// How many skipped pieces a night looks for. A province has tens of millions, which are left to the prune.
const SIZE_CHECKS_MAX: usize = 10_000;

/// What a night can reuse, each by its name.
#[derive(Default)]
struct PreviousNight {
    tiers: BTreeMap<String, TableChunksByLayer>,
    ranges: BTreeMap<String, StoredRange>,
    parts: BTreeMap<String, ManifestFileEntry>,
}

impl PreviousNight {
    fn from_contents(IncrementalBackupContents { manifest, tiers, ranges }: IncrementalBackupContents) -> Self {
        Self {
            tiers,
            ranges: ranges.into_values().flatten().map(|range| (range.name.clone(), range)).collect(),
            parts: manifest.parts.into_iter().map(|part| (part.name.clone(), part)).collect(),
        }
    }
}

fn is_chunked_from_scratch(part: &str) -> bool {
    TABLES_CHUNKED_FROM_SCRATCH.iter().any(|table| crate::archive::table_archive_entry_name(table) == part)
}

/// The part that is being written.
enum BackupPartInProgress {
    Table(Box<ChunkLayerWriter>),
    Range(Box<RangeWriter>),
    Other { compress: bool },
}

/// The state of an incremental backup (night) while it is written.
pub struct IncrementalBackupWriter {
    pub intake: BackupChunkWriter,
    /// The path of the backup's index file.
    path: PathBuf,
    before: PreviousNight,
    may_skip: bool,
    size_checks_left: usize,
    pub skipped_rows: u64,
    /// For a copy: what the backup before it holds. If this one holds the same, it gets no index.
    unless_equal_to: Option<Vec<(String, String)>>,
    pub is_unchanged: bool,
    tiers: BTreeMap<String, TableChunksByLayer>,
    ranges: BTreeMap<String, Vec<StoredRange>>,
    part_name: String,
    open: Option<BackupPartInProgress>,
    /// The bytes so far of a part that is no table.
    pending: Vec<u8>,
}

impl IncrementalBackupWriter {
    pub fn new(
        folder: IncrementalBackupFolder,
        path: PathBuf,
        last: Option<IncrementalBackup>,
        may_skip: bool,
    ) -> Self {
        let known = last.as_ref().map(IncrementalBackup::referenced_chunks).unwrap_or_default();
        Self {
            intake: BackupChunkWriter::new(folder, known),
            path,
            before: last.map(|last| PreviousNight::from_contents(last.contents)).unwrap_or_default(),
            may_skip,
            skipped_rows: 0,
            unless_equal_to: None,
            is_unchanged: false,
            size_checks_left: SIZE_CHECKS_MAX,
            tiers: BTreeMap::new(),
            ranges: BTreeMap::new(),
            part_name: String::new(),
            open: None,
            pending: Vec::new(),
        }
    }

    /// A copy leaves the search for damage to the night.
    pub fn for_copy(folder: IncrementalBackupFolder, path: PathBuf, last: IncrementalBackup) -> Self {
        let unless_equal_to = Some(last.contents.list_digests());
        Self { unless_equal_to, size_checks_left: 0, ..Self::new(folder, path, Some(last), true) }
    }

    fn begin_backup_part(&mut self, name: &str, compress: bool) -> io::Result<()> {
        self.close_part()?;
        name.clone_into(&mut self.part_name);
        self.open = Some(if name.starts_with("tables/") {
            let before = self.before.tiers.get(name).filter(|_| !is_chunked_from_scratch(name));
            BackupPartInProgress::Table(Box::new(ChunkLayerWriter::new(before.map_or(&[], Vec::as_slice))))
        } else {
            BackupPartInProgress::Other { compress }
        });
        Ok(())
    }

    fn reuse_or_begin_range(&mut self, range: &KeyRange) -> io::Result<Option<u64>> {
        self.close_part()?;
        self.tiers.remove(&self.part_name);
        let mut before = self.before.ranges.remove(&range.name);
        let is_unchanged = |before: &mut StoredRange| {
            range.version.is_some()
                && before.version == range.version
                && before.has_all_pieces(&self.intake.folder, &mut self.size_checks_left)
        };
        if self.may_skip
            && let Some(same) = before.take_if(is_unchanged)
        {
            let rows = same.rows;
            self.skipped_rows += rows;
            self.ranges.entry(self.part_name.clone()).or_default().push(same);
            return Ok(Some(rows));
        }
        let before = before.filter(|_| !is_chunked_from_scratch(&self.part_name));
        self.open = Some(BackupPartInProgress::Range(Box::new(RangeWriter::new(
            &mut self.intake,
            range.clone(),
            before.as_ref(),
        ))));
        Ok(None)
    }

    /// A table's bytes come one row at a time.
    fn append_to_open_part(&mut self, bytes: &[u8]) -> io::Result<()> {
        match &mut self.open {
            Some(BackupPartInProgress::Table(tier)) => tier.push_line(&mut self.intake, bytes)?,
            Some(BackupPartInProgress::Range(range)) => range.push_line(&mut self.intake, bytes)?,
            _ => self.pending.extend_from_slice(bytes),
        }
        Ok(())
    }

    fn close_part(&mut self) -> io::Result<()> {
        let pending = std::mem::take(&mut self.pending);
        match self.open.take() {
            Some(BackupPartInProgress::Table(tier)) => {
                self.tiers.insert(self.part_name.clone(), tier.finish(&mut self.intake)?);
            }
            Some(BackupPartInProgress::Range(range)) => {
                self.ranges.entry(self.part_name.clone()).or_default().push(range.finish(&mut self.intake)?);
            }
            Some(BackupPartInProgress::Other { compress }) => {
                self.intake.store_chunk(&pending, compress)?;
            }
            None => {}
        }
        Ok(())
    }

    /// Stores the backup's table of contents and its index. Returns the size on disk of all the backup's chunks.
    fn store_contents_and_index(&mut self, mut manifest: Manifest) -> io::Result<u64> {
        self.close_part()?;
        for part in &mut manifest.parts {
            if let Some(ranges) = self.ranges.get(&part.name) {
                (part.bytes, part.sha256) = (ranges.iter().map(|range| range.bytes).sum(), String::new());
            }
        }
        let (tiers, ranges) = (std::mem::take(&mut self.tiers), std::mem::take(&mut self.ranges));
        let contents = IncrementalBackupContents { manifest, tiers, ranges };
        if self.unless_equal_to.as_ref().is_some_and(|before| *before == contents.list_digests()) {
            self.is_unchanged = true;
            self.intake.delete_created_chunks();
            return Ok(0);
        }

        // Check that the chunks reassemble to the tables before writing the index, because later checks verify only
        // single chunks. The previous night has checked a table with the same pieces and digest.
        let is_new = |part: &&ManifestFileEntry| {
            contents.tiers.get(&part.name).is_some_and(|tiers| {
                self.before.tiers.get(&part.name) != Some(tiers) || self.before.parts.get(&part.name) != Some(part)
            })
        };
        for part in contents.manifest.parts.iter().filter(is_new) {
            contents.read_part(&self.intake.folder, part, &mut |_| Ok(())).map_err(io::Error::other)?;
        }
        let mut tier = ChunkLayerWriter::new(&[]);
        for line in serde_json::to_vec_pretty(&contents)?.split_inclusive(|byte| *byte == b'\n') {
            tier.push_line(&mut self.intake, line)?;
        }
        let index: Vec<BackupChunkHash> =
            tier.finish(&mut self.intake)?.iter().flatten().map(|cut| cut.piece).collect();
        let night = IncrementalBackup { index, contents };
        let text = night.format_index(&self.intake.folder);
        let bytes = self.intake.folder.sum_chunk_sizes(night.referenced_chunks())?
            + night.contents.ranges.values().flatten().map(|range| range.stored_bytes).sum::<u64>();
        self.intake.sync_and_write_index(&self.path, text.as_bytes())?;
        Ok(bytes)
    }
}

/// The writer is shared through `Rc<RefCell<_>>`, because `BackupWriter` owns its target and `store_incremental_backup` needs it
/// afterwards.
impl BackupTarget for Rc<RefCell<IncrementalBackupWriter>> {
    fn begin(&mut self, name: &str, compress: bool) -> io::Result<()> {
        self.borrow_mut().begin_backup_part(name, compress)
    }
    fn more(&mut self, bytes: &[u8]) -> io::Result<()> {
        self.borrow_mut().append_to_open_part(bytes)
    }
    fn takes_ranges(&self) -> bool {
        true
    }
    fn begin_range(&mut self, range: &KeyRange) -> io::Result<Option<u64>> {
        self.borrow_mut().reuse_or_begin_range(range)
    }
    fn find_stored_file(&self, name: &str) -> Option<ManifestFileEntry> {
        let draft = self.borrow();
        let part = draft.before.parts.get(name).filter(|_| draft.may_skip)?;
        draft.intake.folder.chunk_path(BackupChunkHash::parse(&part.sha256)?).exists().then(|| part.clone())
    }
    fn seal(self: Box<Self>, manifest: Manifest) -> io::Result<u64> {
        let mut draft = self.borrow_mut();
        draft.store_contents_and_index(manifest)
    }
}

//! Splits a table's lines into deduplicated chunks (pieces) and reassembles them (decision 0456).
//!
//! A piece of the previous backup is reused while all its lines still exist. New lines between them go, each with its
//! position, into an overlay (the tier above), which is split in the same way. So scattered new rows do not cost a
//! piece each.

use super::folder::{BackupChunkHash, DamagedBackupError, IncrementalBackupFolder};
use super::piece_writer::BackupChunkWriter;
use fastcdc::v2020::FastCDC;
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};
use std::collections::{BTreeMap, BTreeSet};
use std::io;

/// Minimum, average and maximum chunk size in bytes. A piece is then extended to the end of its line.
const CHUNK_BYTES_MIN: usize = 4 * 1024;
const CHUNK_BYTES_AVG: usize = 16 * 1024;
const CHUNK_BYTES_MAX: usize = 64 * 1024;
/// Maximum number of tiers per table.
pub const CHUNK_LAYERS_PER_TABLE_MAX: usize = 4;

/// A reference to a stored chunk (piece) of a table. With `bytes` and `first`, a new backup can recognise the chunk's
/// lines even if the stored chunk is unreadable.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct BackupChunkRef {
    pub piece: BackupChunkHash,
    /// The piece's uncompressed length.
    pub bytes: usize,
    /// The first 16 hex digits of the SHA-256 of the piece's first line.
    pub first: String,
}

/// A table's chunks (pieces) in layers called tiers, lowest first. Each higher tier holds lines inserted into the
/// chunks of the tier below.
pub type TableChunksByLayer = Vec<Vec<BackupChunkRef>>;

fn line_digest(line: &[u8]) -> String {
    BackupChunkHash::from_content(line).short_hex()
}

/// The first line including its newline, or all bytes if there is none.
fn first_line(bytes: &[u8]) -> &[u8] {
    bytes.split_inclusive(|byte| *byte == b'\n').next().unwrap_or_default()
}

/// Parses a line of an upper tier into its position (a piece's short name, and how many of that piece's lines precede
/// it) and the line itself.
pub(super) fn parse_line_with_insert_position(line: &[u8]) -> Option<(&[u8], usize, &[u8])> {
    let mut fields = line.splitn(3, |byte| *byte == b' ');
    Some((fields.next()?, std::str::from_utf8(fields.next()?).ok()?.parse().ok()?, fields.next()?))
}

/// An attempt to match incoming lines against a piece of the previous backup.
struct ChunkReuseAttempt {
    cut: BackupChunkRef,
    /// The piece's bytes; `None` if it is damaged.
    content: Option<Vec<u8>>,
    /// The lines of the previous backup's chunk that have matched so far.
    own: Vec<u8>,
    own_lines: usize,
    /// New lines found between the matched ones, formatted for the overlay tier above.
    between: Vec<Vec<u8>>,
    /// All lines received during the attempt, in order; they are chunked afresh if it fails.
    all: Vec<u8>,
}

/// Writes one tier and those above it. It holds at most a few pieces in memory.
pub struct ChunkLayerWriter {
    /// The pieces of the previous backup, by the digest of their first line.
    starts: BTreeMap<String, BackupChunkRef>,
    /// The previous backup's upper tiers, and (`marks_above`) the digests of their lines. Needed only if a piece is
    /// damaged.
    above: TableChunksByLayer,
    marks_above: Option<BTreeSet<String>>,
    attempt: Option<ChunkReuseAttempt>,
    /// Lines that belong to no piece yet.
    loose: Vec<u8>,
    cuts: Vec<BackupChunkRef>,
    upper: Option<Box<ChunkLayerWriter>>,
}

impl ChunkLayerWriter {
    /// Creates the writer for a table's lowest tier. `before` holds the table's tiers in the previous backup; if it is
    /// empty, the pieces depend only on the lines.
    pub fn new(before: &[Vec<BackupChunkRef>]) -> Self {
        Self::with_layer_limit(before, CHUNK_LAYERS_PER_TABLE_MAX)
    }

    fn with_layer_limit(before: &[Vec<BackupChunkRef>], tiers: usize) -> Self {
        let above = before.get(1..).unwrap_or_default();
        Self {
            starts: before.first().into_iter().flatten().map(|cut| (cut.first.clone(), cut.clone())).collect(),
            above: above.to_vec(),
            marks_above: None,
            attempt: None,
            loose: Vec::new(),
            cuts: Vec::new(),
            upper: (tiers > 1).then(|| Box::new(Self::with_layer_limit(above, tiers - 1))),
        }
    }

    /// Adds the next line, including its newline.
    pub fn push_line(&mut self, intake: &mut BackupChunkWriter, line: &[u8]) -> io::Result<()> {
        if let Some(mut attempt) = self.attempt.take() {
            if self.try_extend_chunk_match(&mut attempt, line) {
                return self.try_complete_chunk_match(intake, attempt);
            }
            self.add_unmatched_lines(intake, &attempt.all)?;
        }
        let start = if self.starts.is_empty() { None } else { self.starts.remove(&line_digest(line)) };
        let Some(cut) = start else { return self.add_unmatched_lines(intake, line) };
        let content = intake.read_chunk_of_previous_backup(cut.piece);
        if content.is_none() && self.marks_above.is_none() {
            self.marks_above = Some(collect_line_digests(&intake.folder, &self.above));
        }
        let attempt = ChunkReuseAttempt {
            cut,
            content,
            own: line.to_vec(),
            own_lines: 1,
            between: Vec::new(),
            all: line.to_vec(),
        };
        self.try_complete_chunk_match(intake, attempt)
    }

    /// Stores the remaining lines, and returns this tier and the non-empty tiers above it.
    pub fn finish(mut self, intake: &mut BackupChunkWriter) -> io::Result<TableChunksByLayer> {
        if let Some(attempt) = self.attempt.take() {
            self.add_unmatched_lines(intake, &attempt.all)?;
        }
        self.split_pending_lines_into_chunks(intake, 1)?;
        if self.cuts.is_empty() {
            return Ok(Vec::new());
        }
        let mut tiers = vec![self.cuts];
        if let Some(upper) = self.upper {
            tiers.extend(upper.finish(intake)?);
        }
        Ok(tiers)
    }

    /// Adds a line to the attempt to reuse a chunk of the previous backup. Returns `false` if that chunk cannot be
    /// reused.
    fn try_extend_chunk_match(&self, attempt: &mut ChunkReuseAttempt, line: &[u8]) -> bool {
        let own = match &attempt.content {
            Some(content) => content.get(attempt.own.len()..).is_some_and(|rest| rest.starts_with(line)),
            None => {
                let found = line_digest(line);
                !self.starts.contains_key(&found) && !self.marks_above.as_ref().is_some_and(|all| all.contains(&found))
            }
        };
        if own {
            attempt.own.extend_from_slice(line);
            attempt.own_lines += 1;
        } else {
            // Stop reusing a chunk once inserted lines have grown it by half. That keeps each overlay tier smaller
            // than the one below.
            let grown = attempt.all.len() - attempt.own.len() + line.len() > attempt.cut.bytes / 2;
            if grown || self.upper.is_none() || self.starts.contains_key(&line_digest(line)) {
                return false;
            }
            let mut placed = format!("{} {} ", attempt.cut.piece.short_hex(), attempt.own_lines).into_bytes();
            placed.extend_from_slice(line);
            attempt.between.push(placed);
        }
        attempt.all.extend_from_slice(line);
        true
    }

    /// Completes the attempt to reuse a chunk of the previous backup, once enough bytes have matched.
    fn try_complete_chunk_match(
        &mut self,
        intake: &mut BackupChunkWriter,
        attempt: ChunkReuseAttempt,
    ) -> io::Result<()> {
        if attempt.own.len() < attempt.cut.bytes {
            self.attempt = Some(attempt);
            return Ok(());
        }
        let same = match &attempt.content {
            Some(content) => *content == attempt.own,
            None => BackupChunkHash::from_content(&attempt.own) == attempt.cut.piece,
        };
        if same && attempt.content.is_none() {
            intake.store_chunk(&attempt.own, true)?;
        }
        // A short piece is merged with the adjacent new lines. Otherwise every backup would leave one more short piece
        // at the table's end.
        if !same || attempt.cut.bytes < CHUNK_BYTES_MIN {
            return self.add_unmatched_lines(intake, &attempt.all);
        }
        self.split_pending_lines_into_chunks(intake, 1)?;
        self.cuts.push(attempt.cut);
        if let Some(upper) = &mut self.upper {
            for line in &attempt.between {
                upper.push_line(intake, line)?;
            }
        }
        Ok(())
    }

    fn add_unmatched_lines(&mut self, intake: &mut BackupChunkWriter, lines: &[u8]) -> io::Result<()> {
        self.loose.extend_from_slice(lines);
        self.split_pending_lines_into_chunks(intake, CHUNK_BYTES_MAX)
    }

    /// Cuts pieces off the pending (`loose`) lines while at least `bytes_min` bytes remain.
    fn split_pending_lines_into_chunks(&mut self, intake: &mut BackupChunkWriter, bytes_min: usize) -> io::Result<()> {
        while self.loose.len() >= bytes_min {
            let chunk = FastCDC::new(&self.loose, CHUNK_BYTES_MIN, CHUNK_BYTES_AVG, CHUNK_BYTES_MAX).next();
            let last = chunk.map_or(self.loose.len(), |chunk| chunk.length).saturating_sub(1);
            let bytes = last + first_line(self.loose.get(last..).unwrap_or_default()).len();
            let rest = self.loose.split_off(bytes);
            let piece = std::mem::replace(&mut self.loose, rest);
            self.cuts.push(BackupChunkRef {
                piece: intake.store_chunk(&piece, true)?,
                bytes,
                first: line_digest(first_line(&piece)),
            });
        }
        Ok(())
    }
}

/// The digests of the lines that upper tiers add, as far as those can be read.
fn collect_line_digests(folder: &IncrementalBackupFolder, above: &[Vec<BackupChunkRef>]) -> BTreeSet<String> {
    let mut marks = BTreeSet::new();
    let mut lines = LayeredChunkReader::new(folder, above);
    while let Ok(Some(line)) = lines.next_line() {
        marks.extend(parse_line_with_insert_position(&line).map(|(_, _, line)| line_digest(line)));
    }
    marks
}

/// Reads a table's lines in order, holding one piece of each tier in memory.
pub struct LayeredChunkReader<'a> {
    folder: &'a IncrementalBackupFolder,
    cuts: std::slice::Iter<'a, BackupChunkRef>,
    /// The piece being read. The next fields hold its short name and the bytes and lines consumed.
    piece: Vec<u8>,
    short: String,
    bytes_done: usize,
    lines_done: usize,
    upper: Option<Box<LayeredChunkReader<'a>>>,
    /// The next line that the overlay tier above inserts, read ahead.
    waiting: Option<Vec<u8>>,
}

impl<'a> LayeredChunkReader<'a> {
    pub fn new(folder: &'a IncrementalBackupFolder, tiers: &'a [Vec<BackupChunkRef>]) -> Self {
        let above = tiers.get(1..).filter(|above| !above.is_empty());
        Self {
            folder,
            cuts: tiers.first().map(Vec::as_slice).unwrap_or_default().iter(),
            piece: Vec::new(),
            short: String::new(),
            bytes_done: 0,
            lines_done: 0,
            upper: above.map(|above| Box::new(Self::new(folder, above))),
            waiting: None,
        }
    }

    /// Passes up to `count` lines to `take`, and returns their SHA-256.
    pub fn digest_lines(
        &mut self,
        count: u64,
        take: &mut dyn FnMut(&[u8]) -> anyhow::Result<()>,
    ) -> anyhow::Result<String> {
        let mut hash = Sha256::new();
        for _ in 0..count {
            let Some(line) = self.next_line()? else { break };
            hash.update(&line);
            take(&line)?;
        }
        Ok(civic::hex::encode_hex(&hash.finalize()))
    }

    /// The next line including its newline; `None` after the last.
    pub fn next_line(&mut self) -> Result<Option<Vec<u8>>, DamagedBackupError> {
        if self.waiting.is_none()
            && let Some(upper) = &mut self.upper
        {
            self.waiting = upper.next_line()?;
        }
        if let Some((short, after, line)) = self.waiting.as_deref().and_then(parse_line_with_insert_position)
            && after == self.lines_done
            && short == self.short.as_bytes()
        {
            let line = line.to_vec();
            self.waiting = None;
            return Ok(Some(line));
        }
        while self.bytes_done >= self.piece.len() {
            let Some(cut) = self.cuts.next() else { return Ok(None) };
            self.piece = self.folder.read_chunk(cut.piece)?;
            (self.short, self.bytes_done, self.lines_done) = (cut.piece.short_hex(), 0, 0);
        }
        let line = first_line(self.piece.get(self.bytes_done..).unwrap_or_default()).to_vec();
        self.bytes_done += line.len();
        self.lines_done += 1;
        Ok(Some(line))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::path::{Path, PathBuf};

    struct Scratch(PathBuf);

    impl Scratch {
        fn new(name: &str) -> Self {
            let root = std::env::temp_dir().join(format!("wugong-tier-{name}-{}", std::process::id()));
            let _ = std::fs::remove_dir_all(&root);
            std::fs::create_dir_all(&root).unwrap();
            Self(root)
        }
    }

    impl Drop for Scratch {
        fn drop(&mut self) {
            let _ = std::fs::remove_dir_all(&self.0);
        }
    }

    /// Rows whose order has nothing to do with their numbers.
    fn rows(numbers: std::ops::Range<u32>) -> BTreeSet<String> {
        numbers.map(|n| format!("[\"{}\",\"row {n}\"]\n", BackupChunkHash::from_content(&n.to_be_bytes()))).collect()
    }

    /// Stores the rows and reads them back. Answers their tiers and the bytes that were written.
    fn night(root: &Path, before: &[Vec<BackupChunkRef>], rows: &BTreeSet<String>) -> (TableChunksByLayer, u64) {
        let mut intake =
            BackupChunkWriter::new(IncrementalBackupFolder::open_for_backup(root).unwrap(), BTreeSet::new());
        let mut tier = ChunkLayerWriter::new(before);
        for row in rows {
            tier.push_line(&mut intake, row.as_bytes()).unwrap();
        }
        let tiers = tier.finish(&mut intake).unwrap();
        let mut lines = LayeredChunkReader::new(&intake.folder, &tiers);
        for row in rows {
            assert_eq!(lines.next_line().unwrap().as_deref(), Some(row.as_bytes()));
        }
        assert_eq!(lines.next_line().unwrap(), None);
        (tiers, intake.written)
    }

    #[test]
    fn a_month_of_scattered_rows_costs_a_fraction_of_full_copies() {
        let scratch = Scratch::new("month");
        let mut all = rows(0..3000);
        let (mut tiers, first) = night(&scratch.0, &[], &all);
        assert_eq!(night(&scratch.0, &tiers, &all), (tiers.clone(), 0), "a night without changes writes nothing");
        let (mut month, mut deepest) = (0_u64, 0_usize);
        for day in 0..30 {
            all.extend(rows(3000 + day * 30..3030 + day * 30));
            let (next, written) = night(&scratch.0, &tiers, &all);
            assert!(day > 0 || written * 25 < first, "{written} of {first}");
            month += written;
            deepest = deepest.max(next.len());
            tiers = next;
        }
        assert!(month * 5 < 30 * first, "{month} against 30 times {first}");
        assert!(deepest >= 3, "{deepest}");
    }

    #[test]
    fn no_piece_of_a_night_holds_a_row_that_is_gone() {
        let scratch = Scratch::new("gone");
        let (mut all, mut tiers) = (rows(0..1500), TableChunksByLayer::new());
        all.insert(format!("[\"8{}\"]\n", "a row longer than any cut ".repeat(4000)));
        for day in 0..8 {
            let mut gone = rows(day * 7..day * 7 + 2);
            // Rows of the day before lie in upper tiers.
            gone.extend(rows(1490 + day * 100..1492 + day * 100));
            gone.extend(all.first().cloned().into_iter().chain(all.last().cloned()));
            all.extend(rows(1500 + day * 100..1600 + day * 100));
            all.retain(|row| !gone.contains(row));
            tiers = night(&scratch.0, &tiers, &all).0;
            let folder = IncrementalBackupFolder::open_for_backup(&scratch.0).unwrap();
            for cut in tiers.iter().flatten() {
                let text = String::from_utf8(folder.read_chunk(cut.piece).unwrap()).unwrap();
                assert!(gone.iter().all(|row| !text.contains(row.as_str())), "day {day}");
            }
        }
        assert_eq!(night(&scratch.0, &tiers, &BTreeSet::new()), (TableChunksByLayer::new(), 0));
    }

    #[test]
    fn a_lost_piece_of_any_tier_is_written_anew_from_its_rows() {
        let scratch = Scratch::new("lost");
        let mut tiers = TableChunksByLayer::new();
        for end in [800, 950, 970] {
            tiers = night(&scratch.0, &tiers, &rows(0..end)).0;
        }
        assert!(tiers.len() >= 2, "{tiers:?}");
        let all = rows(0..970);
        for cut in tiers.iter().flatten() {
            let path = IncrementalBackupFolder::open_for_backup(&scratch.0).unwrap().chunk_path(cut.piece);
            std::fs::remove_file(&path).unwrap();
            night(&scratch.0, &tiers, &all);
            assert!(
                IncrementalBackupFolder::open_for_backup(&scratch.0).unwrap().read_chunk(cut.piece).is_ok(),
                "{cut:?}"
            );
        }
    }
}

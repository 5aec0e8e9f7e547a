//! Stores one key range of a large table. A later night takes it over unread while its version holds (docs/operating/backups.md).

use super::folder::{BackupChunkHash, DamagedBackupError, IncrementalBackupFolder};
use super::piece_writer::{BackupChunkWriter, byte_len};
use super::tier::{ChunkLayerWriter, LayeredChunkReader, TableChunksByLayer};
use civic::id::Entropy;
use installation::settings::Settings;
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};
use std::io;
use store::copy::KeyRange;

/// `docs/formats/nights.md` describes the fields.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct StoredRange {
    pub name: String,
    pub version: Option<String>,
    pub rows: u64,
    pub bytes: u64,
    pub stored_bytes: u64,
    pub sha256: String,
    pub tiers: BackupChunkHash,
}

impl StoredRange {
    /// Finds missing and truncated pieces by their sizes, until `checks_left` are used up. Then it only looks for the list.
    pub fn has_all_pieces(&self, folder: &IncrementalBackupFolder, checks_left: &mut usize) -> bool {
        if *checks_left == 0 {
            return folder.chunk_path(self.tiers).exists();
        }
        let Ok(tiers) = self.read_tiers(folder) else { return false };
        *checks_left = checks_left.saturating_sub(tiers.iter().map(Vec::len).sum());
        folder
            .sum_chunk_sizes(tiers.iter().flatten().map(|cut| cut.piece))
            .is_ok_and(|bytes| bytes == self.stored_bytes)
    }

    pub fn read_tiers(&self, folder: &IncrementalBackupFolder) -> Result<TableChunksByLayer, DamagedBackupError> {
        serde_json::from_slice(&folder.read_chunk(self.tiers)?).map_err(|error| {
            DamagedBackupError(installation::sentence!("command-piece-tiers", name = self.tiers, error))
        })
    }
}

pub struct RangeWriter {
    range: KeyRange,
    tier: ChunkLayerWriter,
    hash: Sha256,
    rows: u64,
    bytes: u64,
}

impl RangeWriter {
    /// Reuses the pieces of `before`, which is the same range in the previous night.
    pub fn new(intake: &mut BackupChunkWriter, range: KeyRange, before: Option<&StoredRange>) -> Self {
        let list = before.and_then(|before| intake.read_chunk_of_previous_backup(before.tiers));
        let tiers: TableChunksByLayer = list.and_then(|list| serde_json::from_slice(&list).ok()).unwrap_or_default();
        intake.known.extend(tiers.iter().flatten().map(|cut| cut.piece));
        Self { range, tier: ChunkLayerWriter::new(&tiers), hash: Sha256::new(), rows: 0, bytes: 0 }
    }

    pub fn push_line(&mut self, intake: &mut BackupChunkWriter, line: &[u8]) -> io::Result<()> {
        self.hash.update(line);
        self.rows += 1;
        self.bytes += byte_len(line);
        self.tier.push_line(intake, line)
    }

    /// Reads the rows back, because later checks verify only single pieces.
    pub fn finish(self, intake: &mut BackupChunkWriter) -> io::Result<StoredRange> {
        let Self { range: KeyRange { name, version, .. }, tier, hash, rows, bytes } = self;
        let tiers = tier.finish(intake)?;
        let sha256 = LayeredChunkReader::new(&intake.folder, &tiers)
            .digest_lines(u64::MAX, &mut |_| Ok(()))
            .map_err(io::Error::other)?;
        if sha256 != civic::hex::encode_hex(&hash.finalize()) {
            return Err(io::Error::other(format!("the pieces of {name} do not give its rows")));
        }
        let stored_bytes = intake.folder.sum_chunk_sizes(tiers.iter().flatten().map(|cut| cut.piece))?;
        let tiers = intake.store_chunk(&serde_json::to_vec(&tiers)?, true)?;
        Ok(StoredRange { name, version, rows, bytes, stored_bytes, sha256, tiers })
    }
}

/// Must run before the night's snapshot, so that every write which the snapshot lacks deletes its stamp.
pub fn insert_missing_stamps(settings: &Settings) -> anyhow::Result<()> {
    let missing = store::copy::list_missing_stamps(&settings.database)?;
    if missing.is_empty() {
        return Ok(());
    }
    let (db, mut stamp) = (installation::connect_to_database(settings)?.to_operator_handle(), [0; 16]);
    installation::OsEntropy.fill(&mut stamp);
    for (county, names) in missing {
        // The command that deletes such a county may hold its write lock for a long time.
        if crate::custody::read_county_hosting_state(&db, county.into())?.is_moved_or_closed() {
            continue;
        }
        let names = Vec::from_iter(names);
        db.write_blocking(county.into(), move |tx| {
            store::backup::insert_stamps(tx, &names, uuid::Uuid::from_bytes(stamp))?;
            Ok::<_, store::Error>(tx.commit_unaudited(store::UnauditedWriteReason::Backup, ()))
        })?;
    }
    Ok(())
}

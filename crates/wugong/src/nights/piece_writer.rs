//! Writes the chunks (pieces) of one incremental backup into the folder, and records any damage found there.

use super::folder::{self, BackupChunkHash, CHUNK_READ_BYTES_MAX, IncrementalBackupFolder};
use flate2::Compression;
use flate2::write::GzEncoder;
use std::collections::BTreeSet;
use std::fs::File;
use std::io::{self, Write};
use std::path::Path;

/// Writes the pieces of one backup.
pub struct BackupChunkWriter {
    pub folder: IncrementalBackupFolder,
    /// Pieces that were found damaged or missing.
    pub damaged: BTreeSet<BackupChunkHash>,
    /// Bytes written to the disk.
    pub written: u64,
    /// The chunks (pieces) of the previous backup. They are known to be on disk, because they were synced before that
    /// backup's index.
    pub known: BTreeSet<BackupChunkHash>,
    unsynced: BTreeSet<BackupChunkHash>,
    created: Vec<BackupChunkHash>,
}

impl BackupChunkWriter {
    /// Creates a writer. `known` holds the pieces of the folder's latest backup.
    pub fn new(folder: IncrementalBackupFolder, known: BTreeSet<BackupChunkHash>) -> Self {
        Self { folder, damaged: BTreeSet::new(), written: 0, known, unsynced: BTreeSet::new(), created: Vec::new() }
    }

    /// The verified bytes of a piece of the previous backup; `None` if it is damaged.
    pub fn read_chunk_of_previous_backup(&mut self, name: BackupChunkHash) -> Option<Vec<u8>> {
        let bytes = self.folder.read_chunk(name).ok();
        if bytes.is_none() {
            self.damaged.insert(name);
        }
        bytes
    }

    /// Stores the bytes as a piece unless an intact copy exists. Pictures and recordings need no compression.
    pub fn store_chunk(&mut self, bytes: &[u8], compress: bool) -> io::Result<BackupChunkHash> {
        if byte_len(bytes) > CHUNK_READ_BYTES_MAX {
            return Err(io::Error::other(format!("a row or file has more than {CHUNK_READ_BYTES_MAX} bytes")));
        }
        let name = BackupChunkHash::from_content(bytes);
        let known = self.known.contains(&name);
        if self.folder.read_chunk(name).is_ok() {
            // A chunk that the previous backup does not list may come from a killed backup, so it may not be synced to
            // disk yet.
            if !known {
                self.unsynced.insert(name);
            }
            return Ok(name);
        }
        let path = self.folder.chunk_path(name);
        let mending = known || path.symlink_metadata().is_ok();
        let mut packed =
            GzEncoder::new(Vec::new(), if compress { Compression::default() } else { Compression::none() });
        packed.write_all(bytes)?;
        if let Some(shelf) = path.parent() {
            folder::check_not_symlink(shelf)?;
            installation::create_private_folder(shelf).map_err(|error| io::Error::other(format!("{error:#}")))?;
        }
        // When repairing a chunk, sync its bytes before the rename, because an existing index already references it.
        self.write_atomically(&path, &packed.finish()?, mending)?;
        if mending {
            self.damaged.insert(name);
        } else {
            self.created.push(name);
            self.unsynced.insert(name);
        }
        Ok(name)
    }

    /// Syncs all pieces to disk, and only then writes the index that references them.
    pub fn sync_and_write_index(&mut self, path: &Path, index: &[u8]) -> io::Result<()> {
        for name in &self.unsynced {
            sync_path(&self.folder.chunk_path(*name))?;
        }
        for (_, shelf) in self.folder.list_chunk_subfolders()? {
            sync_path(&shelf)?;
        }
        sync_path(&self.folder.chunks_dir())?;
        sync_path(self.folder.root())?;
        self.write_atomically(path, index, true)?;
        self.created.clear();
        crate::backup::sync_folder(path)
    }

    /// Deletes the pieces that a failed backup created.
    pub fn delete_created_chunks(&mut self) {
        let _ = std::fs::remove_file(self.folder.temp_path());
        for name in std::mem::take(&mut self.created) {
            let _ = std::fs::remove_file(self.folder.chunk_path(name));
        }
    }

    fn write_atomically(&mut self, path: &Path, bytes: &[u8], durable: bool) -> io::Result<()> {
        let part = self.folder.temp_path();
        let _ = std::fs::remove_file(&part);
        let mut file = folder::create_private_file(&part)?;
        self.folder.write_file(&mut file, bytes)?;
        if durable {
            file.sync_all()?;
        }
        std::fs::rename(&part, path)?;
        self.written += file.metadata()?.len();
        Ok(())
    }
}

pub fn byte_len(bytes: &[u8]) -> u64 {
    u64::try_from(bytes.len()).unwrap_or(u64::MAX)
}

fn sync_path(path: &Path) -> io::Result<()> {
    File::open(path)?.sync_all()
}

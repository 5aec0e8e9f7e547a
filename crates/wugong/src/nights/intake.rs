//! Puts the pieces of one backup into the folder, and notes what it finds there.

use super::folder::{self, BYTES_MAX, Folder, Name};
use crate::installation;
use flate2::Compression;
use flate2::write::GzEncoder;
use std::collections::BTreeSet;
use std::fs::File;
use std::io::{self, Write};
use std::path::Path;

/// The pieces of one backup that is being written.
pub struct Intake {
    pub folder: Folder,
    /// Pieces that were damaged or missing when the backup came to them.
    pub damaged: BTreeSet<Name>,
    /// Bytes written to the disk.
    pub written: u64,
    /// The pieces of the night before. They reached the disk before its index did.
    known: BTreeSet<Name>,
    unsynced: BTreeSet<Name>,
    created: Vec<Name>,
}

impl Intake {
    /// Into a folder whose last night names the pieces `known`.
    pub fn new(folder: Folder, known: BTreeSet<Name>) -> Self {
        Self { folder, damaged: BTreeSet::new(), written: 0, known, unsynced: BTreeSet::new(), created: Vec::new() }
    }

    /// The verified bytes of a piece of the night before; `None` when it is damaged.
    pub fn reuse(&mut self, name: Name) -> Option<Vec<u8>> {
        let bytes = self.folder.read(name).ok();
        if bytes.is_none() {
            self.damaged.insert(name);
        }
        bytes
    }

    /// Makes sure that the folder holds these bytes as a sound piece. Pictures and recordings need no compression.
    pub fn keep(&mut self, bytes: &[u8], compress: bool) -> io::Result<Name> {
        if length(bytes) > BYTES_MAX {
            return Err(io::Error::other(format!("a row or file has more than {BYTES_MAX} bytes")));
        }
        let name = Name::of(bytes);
        let known = self.known.contains(&name);
        if self.folder.read(name).is_ok() {
            // A killed backup may have left it in memory only.
            if !known {
                self.unsynced.insert(name);
            }
            return Ok(name);
        }
        let path = self.folder.path(name);
        let mending = known || path.symlink_metadata().is_ok();
        let mut packed =
            GzEncoder::new(Vec::new(), if compress { Compression::default() } else { Compression::none() });
        packed.write_all(bytes)?;
        if let Some(shelf) = path.parent() {
            folder::no_link(shelf)?;
            installation::make_private(shelf).map_err(|error| io::Error::other(format!("{error:#}")))?;
        }
        // An index names a mended piece already, so its bytes must be on the disk before its name.
        self.put(&path, &packed.finish()?, mending)?;
        if mending {
            self.damaged.insert(name);
        } else {
            self.created.push(name);
            self.unsynced.insert(name);
        }
        Ok(name)
    }

    /// Brings all pieces to the disk, and only then the index that names them.
    pub fn publish(&mut self, path: &Path, index: &[u8]) -> io::Result<()> {
        for name in &self.unsynced {
            sync(&self.folder.path(*name))?;
        }
        for (_, shelf) in self.folder.shelves()? {
            sync(&shelf)?;
        }
        sync(&self.folder.pieces())?;
        sync(self.folder.root())?;
        self.put(path, index, true)?;
        self.created.clear();
        crate::backup::sync_folder(path)
    }

    /// Gives back the space that a failed backup took.
    pub fn abandon(&mut self) {
        let _ = std::fs::remove_file(self.folder.incoming());
        for name in std::mem::take(&mut self.created) {
            let _ = std::fs::remove_file(self.folder.path(name));
        }
    }

    fn put(&mut self, path: &Path, bytes: &[u8], durable: bool) -> io::Result<()> {
        let part = self.folder.incoming();
        let _ = std::fs::remove_file(&part);
        let mut file = folder::create(&part)?;
        file.write_all(bytes)?;
        if durable {
            file.sync_all()?;
        }
        std::fs::rename(&part, path)?;
        self.written += length(bytes);
        Ok(())
    }
}

fn length(bytes: &[u8]) -> u64 {
    u64::try_from(bytes.len()).unwrap_or(u64::MAX)
}

fn sync(path: &Path) -> io::Result<()> {
    File::open(path)?.sync_all()
}

//! The folder of incremental backups: its layout, its locking, and reading a stored chunk (piece).

use crate::backup;
use crate::backup_key::{BackupKey, is_encrypted_file, open_encrypted};
use anyhow::{Context, Result, anyhow, bail};
use civic::hex::{decode_hex_exact, encode_hex};
use civic::time::{Day, Timestamp};
use flate2::read::GzDecoder;
use installation::CommandFailure;
use installation::sentence;
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};
use std::fmt;
use std::fs::{File, OpenOptions, TryLockError};
use std::io::Write;
use std::io::{self, Read};
use std::path::{Path, PathBuf};
use std::sync::Arc;

const BACKUP_INDEXES_DIR: &str = "nights";
const COPIES_DIR: &str = "copies";
const BACKUP_CHUNKS_DIR: &str = "pieces";
const LOCK_FILE: &str = "lock";
const INDEX_EXTENSION: &str = "night";
/// Maximum size of a piece or index that is read. An archive has the same limit for a row or a file.
pub const CHUNK_READ_BYTES_MAX: u64 = 256 * 1024 * 1024;

/// The content address of a backup chunk (piece): the SHA-256 of its bytes before compression.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct BackupChunkHash([u8; 32]);

impl BackupChunkHash {
    pub fn from_content(bytes: &[u8]) -> Self {
        Self(Sha256::digest(bytes).into())
    }
    /// Parses a name from 64 hexadecimal digits.
    pub fn parse(text: &str) -> Option<Self> {
        decode_hex_exact(text).map(Self)
    }
    /// The first 16 hex digits.
    pub fn short_hex(self) -> String {
        encode_hex(self.0.get(..8).unwrap_or_default())
    }
}

impl fmt::Display for BackupChunkHash {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&encode_hex(&self.0))
    }
}

impl From<BackupChunkHash> for String {
    fn from(name: BackupChunkHash) -> Self {
        encode_hex(&name.0)
    }
}

impl TryFrom<String> for BackupChunkHash {
    type Error = &'static str;
    fn try_from(text: String) -> Result<Self, Self::Error> {
        Self::parse(&text).ok_or("the name of a piece has 64 hexadecimal digits")
    }
}

/// Why a chunk (piece) or an incremental backup (night) cannot be read. The text names the file.
#[derive(Clone, Debug)]
pub struct DamagedBackupError(pub sentence::Sentence);

impl fmt::Display for DamagedBackupError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.0)
    }
}

impl std::error::Error for DamagedBackupError {}

/// A backup folder, locked for as long as this value lives. The operating system releases the lock of a killed process.
#[derive(Clone)]
pub struct IncrementalBackupFolder {
    /// With a key, pieces are encrypted and have keyed names.
    pub key: Option<BackupKey>,
    root: PathBuf,
    _lock: Option<Arc<File>>,
}

impl IncrementalBackupFolder {
    /// Whether `root` is a folder of incremental backups.
    pub fn is_backup_folder(root: &Path) -> bool {
        root.join(BACKUP_INDEXES_DIR).is_dir()
            && (root.join(BACKUP_CHUNKS_DIR).is_dir() || root.join(LOCK_FILE).is_file())
    }

    /// Opens the folder with a shared lock, waiting for a running backup or prune. Writes nothing, so the disk may be
    /// read-only.
    ///
    /// # Errors
    ///
    /// Exit code 2 if `root` is not a folder of incremental backups, 1 if locking fails.
    pub fn open_shared(root: &Path) -> Result<Self, CommandFailure> {
        reject_backup_subfolder_path(root)?;
        if !Self::is_backup_folder(root) {
            let shown = root.display();
            return Err(CommandFailure::from_usage_error(anyhow!(sentence!("command-no-nights", shown))));
        }
        let path = root.join(LOCK_FILE);
        let lock = match File::open(&path) {
            // A copy of the folder may lack the lock file. Then no backup or prune has run in it.
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
            opened => {
                opened.and_then(|file| acquire_lock(file, root, File::try_lock_shared, File::lock_shared)).map(Some)
            }
        };
        let lock = lock.with_context(|| sentence!("command-unlockable", path = path.display()))?;
        Ok(Self { root: root.to_owned(), key: None, _lock: lock.map(Arc::new) })
    }

    /// Opens the folder with an exclusive lock, waiting for every other command.
    ///
    /// # Errors
    /// If locking fails, or a subfolder is a symlink.
    pub fn open_exclusive(root: &Path) -> Result<Self> {
        check_not_symlink(&root.join(BACKUP_INDEXES_DIR))?;
        check_not_symlink(&root.join(BACKUP_CHUNKS_DIR))?;
        check_not_symlink(&root.join(COPIES_DIR))?;
        let path = root.join(LOCK_FILE);
        let opened = match create_private_file(&path) {
            Ok(file) => {
                // Give the lock file to the folder's owner, so that a prune run by root does not lock the service out.
                #[cfg(unix)]
                if let Ok(of) = root.join(BACKUP_INDEXES_DIR).metadata() {
                    use std::os::unix::fs::{MetadataExt, fchown};
                    let _ = fchown(&file, Some(of.uid()), Some(of.gid()));
                }
                Ok(file)
            }
            Err(error) if error.kind() == io::ErrorKind::AlreadyExists => OpenOptions::new().write(true).open(&path),
            Err(error) => Err(error),
        };
        let lock = opened.and_then(|file| acquire_lock(file, root, File::try_lock, File::lock));
        let lock = lock.with_context(|| sentence!("command-unlockable", path = path.display()))?;
        Ok(Self { root: root.to_owned(), key: None, _lock: Some(Arc::new(lock)) })
    }

    /// Like `open_exclusive`, and creates the subfolders at the first backup.
    ///
    /// # Errors
    ///
    /// As `open_exclusive`, and if `root` is not an existing folder, since it may be on a disk that is not mounted.
    pub fn open_for_backup(root: &Path) -> Result<Self> {
        if !root.is_dir() {
            bail!(sentence!("command-no-folder", path = root.display()));
        }
        installation::create_private_folder(&root.join(BACKUP_INDEXES_DIR))?;
        installation::create_private_folder(&root.join(BACKUP_CHUNKS_DIR))?;
        Self::open_exclusive(root)
    }

    /// Whether another command holds the folder just now.
    pub fn is_in_use(root: &Path) -> bool {
        File::open(root.join(LOCK_FILE)).is_ok_and(|lock| matches!(lock.try_lock(), Err(TryLockError::WouldBlock)))
    }

    pub fn with_key(self, key: Option<BackupKey>) -> Self {
        Self { key, ..self }
    }

    /// The folder as the night of this index sees it. Nights from before the key lie beside encrypted ones.
    pub fn for_index(&self, index: &Path) -> Self {
        self.clone().with_key(self.key.clone().filter(|_| is_encrypted_file(index)))
    }

    /// Fails if the newest night is encrypted and the key is missing or another. That is no damage.
    pub fn check_key(&self) -> Result<()> {
        let newest = self.list_indexes()?.pop().filter(|path| is_encrypted_file(path));
        match newest.map(|path| (self.open_file(&path), path)) {
            Some((Err(error), path)) if error.kind() != io::ErrorKind::InvalidData => {
                bail!(sentence!("command-unopened", path = path.display(), error))
            }
            _ => Ok(()),
        }
    }

    /// The name of a piece's file.
    pub fn name_on_disk(&self, name: BackupChunkHash) -> BackupChunkHash {
        self.key.as_ref().map_or(name, |key| BackupChunkHash(key.name_piece(&name.0)))
    }

    pub fn open_file(&self, path: &Path) -> io::Result<Box<dyn Read>> {
        let file = File::open(path)?;
        Ok(if self.key.is_some() || (is_index_file(path) && is_encrypted_file(path)) {
            Box::new(open_encrypted(file, self.key.as_ref())?)
        } else {
            Box::new(file)
        })
    }

    pub fn write_file(&self, file: &mut File, bytes: &[u8]) -> io::Result<()> {
        let Some(key) = &self.key else { return file.write_all(bytes) };
        let mut output = key.wrap_output(io::BufWriter::new(file))?;
        output.write_all(bytes)?;
        output.finish()?.flush()
    }

    pub fn root(&self) -> &Path {
        &self.root
    }

    pub fn chunks_dir(&self) -> PathBuf {
        self.root.join(BACKUP_CHUNKS_DIR)
    }

    /// The temporary path of a file being written. One name is enough, because the writer holds an exclusive lock.
    pub fn temp_path(&self) -> PathBuf {
        self.chunks_dir().join("incoming.part")
    }

    pub fn chunk_path(&self, name: BackupChunkHash) -> PathBuf {
        let name = self.name_on_disk(name).to_string();
        let (start, rest) = name.split_at(2);
        self.chunks_dir().join(start).join(rest)
    }

    pub fn sum_chunk_sizes(&self, names: impl IntoIterator<Item = BackupChunkHash>) -> io::Result<u64> {
        names.into_iter().map(|name| Ok(self.chunk_path(name).metadata()?.len())).sum()
    }

    /// While this file exists, a backup skips nothing.
    pub fn full_read_request_path(&self) -> PathBuf {
        self.root.join(super::FULL_READ_FILE_NAME)
    }

    /// Lets the next backup mend damage. A read-only copy cannot take the request, and gets no backup either.
    pub fn request_full_read(&self) {
        let _ = create_private_file(&self.full_read_request_path());
    }

    /// The path of the index file of a backup made at `at`, to the second. These paths sort by time.
    pub fn index_path(&self, at: Timestamp) -> PathBuf {
        self.root.join(BACKUP_INDEXES_DIR).join(backup::backup_file_name(at)).with_extension(INDEX_EXTENSION)
    }

    /// The paths of the nights' indexes, oldest first.
    pub fn list_indexes(&self) -> Result<Vec<PathBuf>> {
        list_index_files(&self.root.join(BACKUP_INDEXES_DIR))
    }

    pub fn copies_dir(&self) -> PathBuf {
        self.root.join(COPIES_DIR)
    }

    /// The indexes of the copies between nights, oldest first.
    pub fn list_copies(&self) -> Result<Vec<PathBuf>> {
        if self.copies_dir().exists() { list_index_files(&self.copies_dir()) } else { Ok(Vec::new()) }
    }

    /// The nights, and after each one its copies.
    pub fn list_nights_and_copies(&self) -> Result<Vec<PathBuf>> {
        let mut paths = [self.list_indexes()?, self.list_copies()?].concat();
        paths.sort_by(|left, right| left.file_stem().cmp(&right.file_stem()));
        Ok(paths)
    }

    /// A copy is named by its night and its number, so that the order of copies needs no clock.
    pub fn copy_path(&self, night: &Path, number: u32, at: Timestamp) -> PathBuf {
        let [night, time] = [night, &self.index_path(at)].map(|path| read_stem(path).to_owned());
        let time = time.trim_start_matches("wugong-");
        self.copies_dir().join(format!("{night}+{number:05}+{time}.{INDEX_EXTENSION}"))
    }

    /// The index of the night that a copy follows.
    pub fn find_night_of_copy(&self, copy: &Path) -> PathBuf {
        let night = read_stem(copy).split('+').next().unwrap_or_default();
        self.root.join(BACKUP_INDEXES_DIR).join(format!("{night}.{INDEX_EXTENSION}"))
    }

    /// A night that a wrong clock dated ahead is not the newest.
    pub fn find_newest_night(&self, now: Timestamp) -> Result<Option<PathBuf>> {
        let limit = self.index_path(now.plus_seconds(86_400));
        let nights = self.list_indexes()?;
        Ok(nights.iter().rfind(|night| **night <= limit).or(nights.last()).cloned())
    }

    pub fn find_newest_copy(&self, night: &Path) -> Result<Option<PathBuf>> {
        Ok(self.list_copies()?.into_iter().rfind(|copy| self.find_night_of_copy(copy) == night))
    }

    /// The newest copy of the newest night, or else that night.
    pub fn find_newest_index(&self, now: Timestamp) -> Result<Option<PathBuf>> {
        let Some(night) = self.find_newest_night(now)? else { return Ok(None) };
        Ok(self.find_newest_copy(&night)?.or(Some(night)))
    }

    /// The subfolders that hold pieces, each with its two-digit name. Symlinks are skipped.
    pub fn list_chunk_subfolders(&self) -> io::Result<Vec<(String, PathBuf)>> {
        let mut shelves = Vec::new();
        for entry in std::fs::read_dir(self.chunks_dir())? {
            let entry = entry?;
            let name = entry.file_name().to_string_lossy().into_owned();
            if name.len() == 2 && entry.file_type()?.is_dir() {
                shelves.push((name, entry.path()));
            }
        }
        Ok(shelves)
    }

    /// Reads a chunk (piece), and verifies its bytes against the hash that is its name.
    pub fn read_chunk(&self, name: BackupChunkHash) -> Result<Vec<u8>, DamagedBackupError> {
        let path = self.chunk_path(name);
        let mut bytes = Vec::new();
        let why = match self
            .open_file(&path)
            .and_then(|file| GzDecoder::new(file).take(CHUNK_READ_BYTES_MAX).read_to_end(&mut bytes))
        {
            Ok(_) if BackupChunkHash::from_content(&bytes) == name => return Ok(bytes),
            Ok(_) => sentence!("command-part-altered"),
            Err(error) if error.kind() == io::ErrorKind::NotFound => sentence!("command-part-missing"),
            Err(error) => sentence!("command-part-unreadable", error),
        };
        Err(DamagedBackupError(sentence!("command-piece", path = path.display(), why)))
    }
}

fn list_index_files(folder: &Path) -> Result<Vec<PathBuf>> {
    let paths = std::fs::read_dir(folder)
        .and_then(|listing| listing.map(|entry| Ok(entry?.path())).collect::<io::Result<Vec<PathBuf>>>());
    let mut paths = paths.with_context(|| sentence!("command-unreadable", path = folder.display()))?;

    paths.retain(|path| is_index_file(path));
    paths.sort();
    Ok(paths)
}

fn read_stem(path: &Path) -> &str {
    path.file_stem().and_then(|stem| stem.to_str()).unwrap_or_default()
}

pub fn read_copy_number(copy: &Path) -> Option<u32> {
    read_stem(copy).split('+').nth(1)?.parse().ok()
}

/// The part of a dated night's name that gives its day.
pub fn read_day_of_name(night: &Path) -> Option<&str> {
    read_stem(night).rsplit_once('-').map(|(day, _)| day)
}

/// Whether a file has the extension of an incremental backup's index.
pub fn is_index_file(path: &Path) -> bool {
    path.extension().is_some_and(|end| end == INDEX_EXTENSION)
}

/// Whether an index file has a name as `index_path` generates it. Only such a name tells the backup's age.
pub fn has_dated_name(path: &Path) -> bool {
    let name = path.file_stem().unwrap_or_default().to_string_lossy();
    let parts = name.strip_prefix("wugong-").and_then(|rest| rest.strip_suffix('Z')?.rsplit_once('-'));
    parts.is_some_and(|(day, time)| {
        Day::parse(day).is_some_and(|read| read.to_string() == day)
            && time.len() == 6
            && time.bytes().all(|byte| byte.is_ascii_digit())
    })
}

/// Fails with code 2 if `path` is the `nights` or `pieces` subfolder of a backup folder, and names the right folder.
pub fn reject_backup_subfolder_path(path: &Path) -> Result<(), CommandFailure> {
    let whole = path.canonicalize().unwrap_or_default();
    match whole.parent() {
        Some(root)
            if (whole.ends_with(BACKUP_INDEXES_DIR) || whole.ends_with(BACKUP_CHUNKS_DIR))
                && IncrementalBackupFolder::is_backup_folder(root)
                && !IncrementalBackupFolder::is_backup_folder(path) =>
        {
            Err(CommandFailure::from_usage_error(anyhow!(sentence!(
                "command-subfolder",
                path = path.display(),
                root = root.display()
            ))))
        }
        _ => Ok(()),
    }
}

/// Creates a new file that only its owner can read. Never writes through a symlink.
pub fn create_private_file(path: &Path) -> io::Result<File> {
    let mut options = OpenOptions::new();
    options.write(true).create_new(true);
    #[cfg(unix)]
    std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
    options.open(path)
}

/// Rejects a symlink, because root would follow it and write or delete wherever the folder's owner points it.
pub fn check_not_symlink(path: &Path) -> io::Result<()> {
    if path.is_symlink() {
        return Err(io::Error::other(sentence!("command-folder-is-link", path = path.display())));
    }
    Ok(())
}

fn acquire_lock(
    file: File,
    root: &Path,
    try_lock: fn(&File) -> Result<(), TryLockError>,
    lock: fn(&File) -> io::Result<()>,
) -> io::Result<File> {
    match try_lock(&file) {
        Ok(()) => {}
        Err(TryLockError::WouldBlock) => {
            eprintln!("{}", sentence!("command-waiting", path = root.display()));
            lock(&file)?;
        }
        Err(TryLockError::Error(error)) => return Err(error),
    }
    Ok(file)
}

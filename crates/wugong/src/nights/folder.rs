//! The folder of pieces: where its files lie, who may change them, and how a piece is read.

use crate::{Failure, backup, installation};
use anyhow::{Context, Result, anyhow, bail};
use civic::hex::{hex, unhex_exact};
use civic::time::{Day, Timestamp};
use flate2::read::GzDecoder;
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};
use std::fmt;
use std::fs::{File, OpenOptions, TryLockError};
use std::io::{self, Read};
use std::path::{Path, PathBuf};

const NIGHTS: &str = "nights";
const PIECES: &str = "pieces";
const LOCK: &str = "lock";
/// How the name of an index ends.
const EXTENSION: &str = "night";
/// The longest piece or index that is read, in bytes. An archive has the same limit for a row or a file.
pub const BYTES_MAX: u64 = 256 * 1024 * 1024;

/// The name of a piece: the SHA-256 of its bytes before compression.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct Name([u8; 32]);

impl Name {
    /// The name that these bytes have.
    pub fn of(bytes: &[u8]) -> Self {
        Self(Sha256::digest(bytes).into())
    }
    /// From 64 hexadecimal digits.
    pub fn parse(text: &str) -> Option<Self> {
        unhex_exact(text).map(Self)
    }
    /// Its first 16 digits.
    pub fn short(self) -> String {
        hex(self.0.get(..8).unwrap_or_default())
    }
}

impl fmt::Display for Name {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&hex(&self.0))
    }
}

impl From<Name> for String {
    fn from(name: Name) -> Self {
        hex(&name.0)
    }
}

impl TryFrom<String> for Name {
    type Error = &'static str;
    fn try_from(text: String) -> Result<Self, Self::Error> {
        Self::parse(&text).ok_or("the name of a piece has 64 hexadecimal digits")
    }
}

/// Why a piece or a night cannot be read. The text names the file.
#[derive(Clone, Debug)]
pub struct Damaged(pub String);

impl fmt::Display for Damaged {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl std::error::Error for Damaged {}

/// A folder of pieces, locked for as long as this value lives. The system frees the lock of a killed process.
pub struct Folder {
    root: PathBuf,
    _lock: Option<File>,
}

impl Folder {
    /// Whether `root` is a folder of pieces.
    pub fn exists(root: &Path) -> bool {
        root.join(NIGHTS).is_dir() && (root.join(PIECES).is_dir() || root.join(LOCK).is_file())
    }

    /// Opens it beside other readers, and waits for a backup or a prune. Writes nothing, so the disk may be read-only.
    ///
    /// # Errors
    /// Code 2 when `root` is no folder of pieces, 1 when the lock fails.
    pub fn reading(root: &Path) -> Result<Self, Failure> {
        no_subfolder(root)?;
        if !Self::exists(root) {
            let shown = root.display();
            return Err(Failure::usage(anyhow!(
                "{shown} holds no nights, or this user may not read it; `wugong backup {shown} --pieces` makes one"
            )));
        }
        let path = root.join(LOCK);
        let lock = match File::open(&path) {
            // A copy may lack the file. No backup or prune has run in it then.
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
            opened => opened.and_then(|file| wait(file, root, File::try_lock_shared, File::lock_shared)).map(Some),
        };
        let lock = lock.with_context(|| format!("{} cannot be locked", path.display()))?;
        Ok(Self { root: root.to_owned(), _lock: lock })
    }

    /// Opens it alone, and waits for every other command.
    ///
    /// # Errors
    /// When the lock fails, or a link stands in the place of a subfolder.
    pub fn changing(root: &Path) -> Result<Self> {
        no_link(&root.join(NIGHTS))?;
        no_link(&root.join(PIECES))?;
        let path = root.join(LOCK);
        let opened = match create(&path) {
            Ok(file) => {
                // A prune by root must not lock the service out.
                #[cfg(unix)]
                if let Ok(of) = root.join(NIGHTS).metadata() {
                    use std::os::unix::fs::{MetadataExt, fchown};
                    let _ = fchown(&file, Some(of.uid()), Some(of.gid()));
                }
                Ok(file)
            }
            Err(error) if error.kind() == io::ErrorKind::AlreadyExists => OpenOptions::new().write(true).open(&path),
            Err(error) => Err(error),
        };
        let lock = opened.and_then(|file| wait(file, root, File::try_lock, File::lock));
        let lock = lock.with_context(|| format!("{} cannot be locked", path.display()))?;
        Ok(Self { root: root.to_owned(), _lock: Some(lock) })
    }

    /// As [`Self::changing`], and makes the subfolders at the first backup.
    ///
    /// # Errors
    /// Also when `root` is no folder. It may be a disk that is not mounted.
    pub fn filling(root: &Path) -> Result<Self> {
        if !root.is_dir() {
            bail!("{} is no folder; make it first", root.display());
        }
        installation::make_private(&root.join(NIGHTS))?;
        installation::make_private(&root.join(PIECES))?;
        Self::changing(root)
    }

    /// The folder itself.
    pub fn root(&self) -> &Path {
        &self.root
    }

    /// The subfolder of the pieces.
    pub fn pieces(&self) -> PathBuf {
        self.root.join(PIECES)
    }

    /// Where a file lies until it is complete. One name is enough, because a writer is alone.
    pub fn incoming(&self) -> PathBuf {
        self.pieces().join("incoming.part")
    }

    /// Where a piece lies.
    pub fn path(&self, name: Name) -> PathBuf {
        let name = name.to_string();
        let (start, rest) = name.split_at(2);
        self.pieces().join(start).join(rest)
    }

    /// Where the index of that second lies. These paths sort by time.
    pub fn index(&self, at: Timestamp) -> PathBuf {
        self.root.join(NIGHTS).join(backup::name_of(at)).with_extension(EXTENSION)
    }

    /// The paths of all indexes, oldest first.
    pub fn nights(&self) -> Result<Vec<PathBuf>> {
        let folder = self.root.join(NIGHTS);
        let paths = std::fs::read_dir(&folder)
            .and_then(|listing| listing.map(|entry| Ok(entry?.path())).collect::<io::Result<Vec<PathBuf>>>());
        let mut paths = paths.with_context(|| format!("{} cannot be read", folder.display()))?;
        paths.retain(|path| is_index(path));
        paths.sort();
        Ok(paths)
    }

    /// The subfolders that hold pieces, each with the two digits of its name. Links are left out.
    pub fn shelves(&self) -> io::Result<Vec<(String, PathBuf)>> {
        let mut shelves = Vec::new();
        for entry in std::fs::read_dir(self.pieces())? {
            let entry = entry?;
            let name = entry.file_name().to_string_lossy().into_owned();
            if name.len() == 2 && entry.file_type()?.is_dir() {
                shelves.push((name, entry.path()));
            }
        }
        Ok(shelves)
    }

    /// The bytes of a piece, verified against its name.
    pub fn read(&self, name: Name) -> Result<Vec<u8>, Damaged> {
        let path = self.path(name);
        let mut bytes = Vec::new();
        let why = match File::open(&path).and_then(|file| GzDecoder::new(file).take(BYTES_MAX).read_to_end(&mut bytes))
        {
            Ok(_) if Name::of(&bytes) == name => return Ok(bytes),
            Ok(_) => "does not match its name".to_owned(),
            Err(error) if error.kind() == io::ErrorKind::NotFound => "is missing".to_owned(),
            Err(error) => format!("cannot be read ({error})"),
        };
        Err(Damaged(format!("the piece {} {why}", path.display())))
    }
}

/// Whether a file is named like the index of a night.
pub fn is_index(path: &Path) -> bool {
    path.extension().is_some_and(|end| end == EXTENSION)
}

/// Whether an index is named as [`Folder::index`] names it. Only such a name tells an age.
pub fn is_dated(path: &Path) -> bool {
    let name = path.file_stem().unwrap_or_default().to_string_lossy();
    let parts = name.strip_prefix("wugong-").and_then(|rest| rest.strip_suffix('Z')?.rsplit_once('-'));
    parts.is_some_and(|(day, time)| {
        Day::parse(day).is_some_and(|read| read.to_string() == day)
            && time.len() == 6
            && time.bytes().all(|byte| byte.is_ascii_digit())
    })
}

/// Refuses `nights` or `pieces` of a folder of pieces with code 2, and names that folder.
pub fn no_subfolder(path: &Path) -> Result<(), Failure> {
    let whole = path.canonicalize().unwrap_or_default();
    match whole.parent() {
        Some(root)
            if (whole.ends_with(NIGHTS) || whole.ends_with(PIECES))
                && Folder::exists(root)
                && !Folder::exists(path) =>
        {
            Err(Failure::usage(anyhow!(
                "{} is only a part of the backups; name the folder above it, {}",
                path.display(),
                root.display()
            )))
        }
        _ => Ok(()),
    }
}

/// Makes a new file that only its owner can read. It never writes through a link.
pub fn create(path: &Path) -> io::Result<File> {
    let mut options = OpenOptions::new();
    options.write(true).create_new(true);
    #[cfg(unix)]
    std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
    options.open(path)
}

/// Refuses a link. Through one, root would write or delete wherever the folder's owner points it.
pub fn no_link(path: &Path) -> io::Result<()> {
    if path.is_symlink() {
        return Err(io::Error::other(format!("{} is a link; put the folder itself there", path.display())));
    }
    Ok(())
}

fn wait(
    file: File,
    root: &Path,
    try_lock: fn(&File) -> Result<(), TryLockError>,
    lock: fn(&File) -> io::Result<()>,
) -> io::Result<File> {
    match try_lock(&file) {
        Ok(()) => {}
        Err(TryLockError::WouldBlock) => {
            eprintln!("Waiting for another command that uses {}.", root.display());
            lock(&file)?;
        }
        Err(TryLockError::Error(error)) => return Err(error),
    }
    Ok(file)
}

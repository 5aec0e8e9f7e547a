//! Mirrors the folder of backups to the second place with rsync, and compares both by checksum.

use crate::backup_key::{BackupKey, is_encrypted_file};
use crate::nightly::{LOG_FILE_NAMES, MirrorOutcome};
use crate::nights::IncrementalBackupFolder;
use anyhow::{Context, Result, anyhow, bail, ensure};
use app::record::witness::replace_private_file;
use civic::id::Entropy;
use installation::sentence;
use installation::settings::Settings;
use installation::{CommandFailure, OsEntropy};
use serde::{Deserialize, Serialize};
use std::fmt::Write as _;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

/// It holds the name of the folder's copy. A new or another folder thus never replaces this one's nights.
const NAME_FILE_NAME: &str = "mirror-name";
const STATE_FILE_NAME: &str = "mirror-state";
/// The names of the files that rsync is to send.
const LIST_FILE_NAME: &str = "mirror-list";
pub(crate) const SSH_KEY_FILE_NAME: &str = "mirror.key";

pub(crate) fn locate_ssh_key(settings: &Settings) -> Option<PathBuf> {
    Some(settings.backup_key_file.as_ref()?.with_file_name(SSH_KEY_FILE_NAME))
}

/// The folder of backups within a second place, unless that has several.
pub(crate) fn find_only_copy(place: &Path) -> Option<PathBuf> {
    let mut copies =
        std::fs::read_dir(place).ok()?.flatten().map(|one| one.path()).filter(|one| one.join(NAME_FILE_NAME).exists());
    copies.next().filter(|_| copies.next().is_none() && !IncrementalBackupFolder::is_backup_folder(place))
}

/// What this folder knows of its mirror.
#[derive(Serialize, Deserialize)]
struct MirrorState {
    target: String,
    is_on_same_disk: bool,
    /// The newest index that arrived with all its pieces, below the folder of backups.
    newest: PathBuf,
}

pub(crate) struct Mirror<'s> {
    settings: &'s Settings,
    folder: IncrementalBackupFolder,
    place: &'s str,
    /// This folder's own subfolder of the place.
    target: String,
    state: Option<MirrorState>,
}

/// The nightly step: it also deletes what was pruned, and compares every file.
pub(crate) fn mirror_folder(settings: &Settings, root: &Path) -> Result<MirrorOutcome, CommandFailure> {
    if settings.backup_mirror.is_none() {
        return Ok(MirrorOutcome::Unset);
    }
    let folder = IncrementalBackupFolder::open_shared(root)?.with_key(BackupKey::load(settings)?);
    let Some(mirror) = Mirror::open(settings, folder)? else { return Ok(MirrorOutcome::Unset) };

    let newest =
        mirror.folder.find_newest_index(installation::now())?.with_context(|| sentence!("command-mirror-nothing"))?;
    mirror.send_missing_files()?;
    mirror.save_state(&newest)?;

    // No file there is deleted because it was lost here.
    crate::nights::run_backup_check_command(&mirror.folder)?;
    let all = [&["pieces"], mirror.list_index_folders().as_slice()].concat();
    mirror.run_rsync(&all, &["--ignore-existing", "--delete-after"])?;

    if mirror.would_send(&all)? {
        mirror.run_rsync(&all, &["--checksum"])?;
        if mirror.would_send(&all)? {
            return Err(anyhow!(sentence!("command-mirror-loses", target = mirror.target)).into());
        }
    }

    Ok(if is_on_same_disk(root, Path::new(&mirror.target)) {
        MirrorOutcome::OnSameDisk(mirror.target)
    } else {
        MirrorOutcome::Checked(mirror.target)
    })
}

impl<'s> Mirror<'s> {
    /// `None` if no mirror is set.
    pub(crate) fn open(settings: &'s Settings, folder: IncrementalBackupFolder) -> Result<Option<Self>> {
        let Some(place) = &settings.backup_mirror else { return Ok(None) };
        check_place(settings, &folder, place)?;
        let root = folder.root();

        let fresh = format!("wugong-{:08x}", OsEntropy.below(1 << 32));
        let name = installation::read_or_create_key_file(&root.join(NAME_FILE_NAME), fresh.as_bytes())?;
        let name = String::from_utf8(name).ok().filter(|name| name.len() == fresh.len() && name.starts_with("wugong-"));
        let name =
            name.with_context(|| sentence!("command-mirror-name", path = root.join(NAME_FILE_NAME).display()))?;
        let target = format!("{place}{}{name}", if place.ends_with(['/', ':']) { "" } else { "/" });

        let state_path = root.join(STATE_FILE_NAME);
        let state = std::fs::read(&state_path).ok().and_then(|text| serde_json::from_slice::<MirrorState>(&text).ok());
        let state = state.filter(|state| state.target == target);

        // The empty folder of a disk that is not mounted would take the copy, and fill the first disk.
        if state.as_ref().is_some_and(|state| !state.is_on_same_disk) && is_on_same_disk(root, Path::new(place)) {
            bail!(sentence!("health-mirror-unmounted", path = place, state = state_path.display()));
        }

        Ok(Some(Self { settings, folder, place, target, state }))
    }

    /// Brings this index there. While the last one is there, it sends only what is new, and walks neither folder.
    pub(crate) fn send_up_to(&self, newest: &Path) -> Result<()> {
        let Some(arrived) = self.find_arrived_index()? else {
            self.send_missing_files()?;
            return self.save_state(newest);
        };
        if arrived == newest {
            return Ok(());
        }

        let pieces = crate::nights::copy::list_added_pieces(&self.folder, &arrived, newest)?;
        self.send_listed_files(&pieces, "--ignore-existing")?;

        let logs = self.list_logs().into_iter().map(|log| self.folder.root().join(log));
        self.send_listed_files(&logs.chain([newest.to_owned()]).collect::<Vec<_>>(), "--checksum")?;
        self.save_state(newest)
    }

    /// Asking the mirror for it also shows that the mirror is still there.
    fn find_arrived_index(&self) -> Result<Option<PathBuf>> {
        let Some(state) = &self.state else { return Ok(None) };
        let path = self.folder.root().join(&state.newest);
        if !path.exists() {
            return Ok(None);
        }

        // Whatever keeps rsync from looking will also fail the sending that follows, with its cause.
        let (index, piece) = (state.newest.to_string_lossy(), self.pick_piece_before(&path));
        let sources: Vec<&str> = [&*index].into_iter().chain(piece.as_deref()).collect();
        Ok(matches!(self.would_send(&sources), Ok(false)).then_some(path))
    }

    /// Any piece that the mirror must hold with that index. Each run asks for another.
    fn pick_piece_before(&self, index: &Path) -> Option<String> {
        let written_at = |path: &Path| path.metadata().and_then(|file| file.modified()).ok();
        let indexed_at = written_at(index)?;

        let mut folders = self.folder.list_chunk_subfolders().ok()?;
        let first = OsEntropy.below(u64::try_from(folders.len()).ok().filter(|count| *count > 0)?);
        folders.rotate_left(usize::try_from(first).ok()?);

        let mut pieces =
            folders.iter().flat_map(|(_, folder)| std::fs::read_dir(folder).into_iter().flatten().flatten());
        let piece = pieces.find(|piece| written_at(&piece.path()).is_some_and(|at| at <= indexed_at))?.path();
        Some(piece.strip_prefix(self.folder.root()).ok()?.to_str()?.to_owned())
    }

    /// Pieces go before the nights that need them. No file there is replaced by one that may be damaged here.
    fn send_missing_files(&self) -> Result<()> {
        if !Path::new(self.place).is_absolute() && !self.place.ends_with(':') {
            // rsync makes only the last folder of its target. If this fails, the next call says why.
            let _ = run_rsync(self.settings, self.folder.root(), &[NAME_FILE_NAME], &["--exclude=*"], self.place);
        }

        self.run_rsync(&["pieces"], &["--ignore-existing"])?;
        self.run_rsync(&[self.list_index_folders().as_slice(), &[NAME_FILE_NAME]].concat(), &["--ignore-existing"])?;
        for log in self.list_logs() {
            self.run_rsync(&[log], &["--checksum"])?;
        }
        Ok(())
    }

    fn send_listed_files(&self, paths: &[PathBuf], option: &str) -> Result<()> {
        let mut list = String::new();
        for path in paths {
            writeln!(list, "{}", path.strip_prefix(self.folder.root())?.display())?;
        }

        replace_private_file(&self.folder.root().join(LIST_FILE_NAME), list.as_bytes())?;
        self.run_rsync(&["."], &[&format!("--files-from={LIST_FILE_NAME}"), option]).map(drop)
    }

    fn would_send(&self, sources: &[&str]) -> Result<bool> {
        let changes = self.run_rsync(sources, &["--relative", "--checksum", "--dry-run", "--itemize-changes"])?;
        Ok(changes.lines().any(|line| line.starts_with(['<', '>'])))
    }

    fn list_index_folders(&self) -> Vec<&'static str> {
        ["nights", "copies"].into_iter().filter(|name| self.folder.root().join(name).exists()).collect()
    }

    fn list_logs(&self) -> Vec<&'static str> {
        LOG_FILE_NAMES.into_iter().filter(|log| self.folder.root().join(log).exists()).collect()
    }

    fn save_state(&self, newest: &Path) -> Result<()> {
        let root = self.folder.root();
        let state = MirrorState {
            target: self.target.clone(),
            is_on_same_disk: is_on_same_disk(root, Path::new(&self.target)),
            newest: newest.strip_prefix(root)?.to_owned(),
        };

        Ok(replace_private_file(&root.join(STATE_FILE_NAME), &serde_json::to_vec(&state)?)?)
    }

    fn run_rsync(&self, sources: &[&str], options: &[&str]) -> Result<String> {
        run_rsync(self.settings, self.folder.root(), sources, options, &self.target)
    }
}

fn check_place(settings: &Settings, folder: &IncrementalBackupFolder, place: &str) -> Result<()> {
    let nights = folder.list_indexes()?;
    ensure!(!nights.is_empty(), sentence!("command-mirror-nothing"));
    ensure!(nights.iter().all(|night| is_encrypted_file(night)), sentence!("command-mirror-clear"));

    if Path::new(place).is_absolute() {
        let place = Path::new(place).canonicalize().with_context(|| sentence!("command-mirror-absent", place))?;
        let key = settings.backup_key_file.as_ref().and_then(|key| key.canonicalize().ok());
        ensure!(
            key.is_none_or(|key| !key.starts_with(&place)),
            sentence!("command-mirror-holds-key", path = place.display())
        );
    }
    Ok(())
}

fn run_rsync(settings: &Settings, root: &Path, sources: &[&str], options: &[&str], target: &str) -> Result<String> {
    let mut rsync = Command::new("rsync");
    rsync.current_dir(root).stdin(Stdio::null()).args(["--recursive", "--timeout=3600"]).args(options);

    if let Some(key) =
        locate_ssh_key(settings).filter(|key| key.exists() && !target.contains("://") && !target.contains("::"))
    {
        let key = std::path::absolute(key)?;
        let options =
            "-o BatchMode=yes -o ConnectTimeout=30 -o ServerAliveInterval=30 -o StrictHostKeyChecking=accept-new";
        rsync.arg(format!("--rsh=ssh -i '{}' {options}", key.display()));
    }

    let output = rsync
        .arg("--")
        .args(sources)
        .arg(format!("{target}/"))
        .output()
        .with_context(|| sentence!("command-no-rsync"))?;
    let said = format!("{:.300}", String::from_utf8_lossy(&output.stderr).trim().replace(['\r', '\n'], " "));
    ensure!(output.status.success(), sentence!("command-rsync-failed", said));
    Ok(String::from_utf8_lossy(&output.stdout).into_owned())
}

#[cfg(unix)]
fn is_on_same_disk(one: &Path, other: &Path) -> bool {
    let device = |path: &Path| path.metadata().ok().map(|file| std::os::unix::fs::MetadataExt::dev(&file));
    device(one) == device(other)
}

#[cfg(not(unix))]
fn is_on_same_disk(_: &Path, _: &Path) -> bool {
    false
}

//! Mirrors the folder of backups to the second place with rsync, and compares both by checksum.

use crate::backup_key::{BackupKey, is_encrypted_file};
use crate::nightly::{LOG_FILE_NAMES, MirrorOutcome};
use crate::nights::IncrementalBackupFolder;
use anyhow::{Context, Result, anyhow, ensure};
use civic::id::Entropy;
use installation::sentence;
use installation::settings::Settings;
use installation::{CommandFailure, OsEntropy};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

/// It holds the name of the folder's copy. A new or another folder thus never replaces this one's nights.
const NAME_FILE_NAME: &str = "mirror-name";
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

pub(crate) fn mirror_folder(settings: &Settings, root: &Path) -> Result<MirrorOutcome, CommandFailure> {
    let Some(place) = &settings.backup_mirror else { return Ok(MirrorOutcome::Unset) };
    let folder = IncrementalBackupFolder::open_shared(root)?.with_key(BackupKey::load(settings)?);
    check_place(settings, &folder, place)?;

    let fresh = format!("wugong-{:08x}", OsEntropy.below(1 << 32));
    let name = installation::read_or_create_key_file(&root.join(NAME_FILE_NAME), fresh.as_bytes())?;
    let name = String::from_utf8(name).ok().filter(|name| name.len() == fresh.len() && name.starts_with("wugong-"));
    let name = name.with_context(|| sentence!("command-mirror-name", path = root.join(NAME_FILE_NAME).display()))?;
    let target = format!("{place}{}{name}", if place.ends_with(['/', ':']) { "" } else { "/" });

    let rsync = |sources: &[&str], options: &[&str]| run_rsync(settings, root, sources, options, &target);
    let differs = || {
        rsync(&["pieces", "nights"], &["--checksum", "--dry-run", "--itemize-changes"])
            .map(|list| list.lines().any(|line| line.starts_with(['<', '>'])))
    };

    // Pieces go before the nights that need them. No file there is replaced by one that may be damaged here.
    rsync(&["pieces"], &["--ignore-existing"])?;
    rsync(&["nights", NAME_FILE_NAME], &["--ignore-existing"])?;
    for log in LOG_FILE_NAMES.into_iter().filter(|log| root.join(log).exists()) {
        rsync(&[log], &["--checksum"])?;
    }

    // Nor is one deleted because it was lost here.
    crate::nights::run_backup_check_command(&folder)?;
    rsync(&["pieces", "nights"], &["--ignore-existing", "--delete-after"])?;
    if differs()? {
        rsync(&["pieces", "nights"], &["--checksum"])?;
        if differs()? {
            return Err(anyhow!(sentence!("command-mirror-loses", target)).into());
        }
    }

    Ok(if is_on_same_disk(root, Path::new(&target)) {
        MirrorOutcome::OnSameDisk(target)
    } else {
        MirrorOutcome::Checked(target)
    })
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
        rsync.arg(format!("--rsh=ssh -i '{}' -o BatchMode=yes -o StrictHostKeyChecking=accept-new", key.display()));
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

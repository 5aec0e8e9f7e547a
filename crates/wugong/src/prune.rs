//! `wugong prune-backups`: deletes old archives and incremental backups (nights). It needs no database, so it also
//! works after a failed backup.

use crate::archive::BackupReader;
use crate::backup_key::BackupKey;
use anyhow::{Context, anyhow};
use civic::time::Timestamp;
use clap::Args;
use installation::CommandFailure;
use std::path::PathBuf;
use std::time::{Duration, UNIX_EPOCH};

/// The arguments of `wugong prune-backups`.
#[derive(Args, Debug)]
pub struct Prune {
    /// The folder that `wugong backup` writes into
    pub folder: PathBuf,
    /// Delete nights, and archives named wugong-*.zip, that are older than so many days
    #[arg(long, default_value_t = 30, value_parser = clap::value_parser!(u32).range(1..))]
    pub days: u32,
    /// Keep a backup of so many days whatever their age, because the clock may be wrong. At most --days
    #[arg(long, default_value_t = 7, value_parser = clap::value_parser!(u32).range(1..))]
    pub keep: u32,
}

/// Deletes old incremental backups (nights), old archives, and old partial files of killed backups, and reports how
/// many. The newest backups stay whatever their age; see [`Prune::keep`].
///
/// # Errors
/// If the folder cannot be read, or a file cannot be deleted; the other files are deleted first. Exit code 2 for a
/// subfolder of the backup folder.
pub fn prune_backups(prune: &Prune, key: Option<BackupKey>, now: Timestamp) -> Result<String, CommandFailure> {
    crate::nights::reject_backup_subfolder_path(&prune.folder)?;
    let shown = prune.folder.display();
    let mut found = Vec::new();
    for entry in std::fs::read_dir(&prune.folder).with_context(|| format!("the folder {shown} cannot be read"))? {
        let entry = entry?;
        let name = entry.file_name().to_string_lossy().into_owned();
        let archive = name.starts_with("wugong-") && (name.ends_with(".zip") || name.ends_with(".zip.age"));
        let part = name.starts_with(".wugong-") && name.ends_with(".part");
        if (archive || part) && entry.file_type()?.is_file() {
            found.push((entry.metadata()?.modified()?, entry.path(), archive));
        }
    }
    found.sort();
    // Without its key, the newest archive would look damaged, and go with the old ones.
    if let Some((_, path, _)) =
        found.iter().rfind(|(.., archive)| *archive).filter(|(_, path, _)| crate::backup_key::is_encrypted_file(path))
    {
        crate::backup_key::open_encrypted(std::fs::File::open(path)?, key.as_ref())
            .with_context(|| format!("nothing is deleted, because {} cannot be opened", path.display()))?;
    }
    let instant = |millis: i64| UNIX_EPOCH + Duration::from_millis(u64::try_from(millis).unwrap_or_default());
    let limit = now.plus_seconds(-86_400 * i64::from(prune.days));
    let keep = usize::try_from(prune.keep.min(prune.days)).unwrap_or(usize::MAX);
    let nights = crate::nights::prune::prune_incremental_backups(&prune.folder, key.clone(), limit, keep, now);

    // An archive from before the nights only makes up their number.
    for spared in 0..keep {
        let newest = found.iter().rposition(|(written, path, archive)| {
            let is_needed = spared + nights.spared < keep || nights.whole_at.is_none_or(|at| instant(at) < *written);
            *archive && is_needed && BackupReader::open_with_key(path, key.as_ref()).is_ok()
        });
        let Some(newest) = newest else { break };
        found.remove(newest);
    }

    let limit = instant(limit.millis());
    found.retain(|(written, ..)| *written < limit);
    let failed: Vec<String> = found
        .iter()
        .filter_map(|(_, path, _)| std::fs::remove_file(path).err().map(|error| format!("{}: {error}", path.display())))
        .chain(nights.problems)
        .collect();
    if !failed.is_empty() {
        return Err(anyhow!("some old backups cannot be deleted: {}", failed.join("; ")).into());
    }
    Ok(format!("Old backups deleted from {shown}: {}.\n{}", found.len(), nights.said))
}

//! `wugong prune-backups`: deletes old archives and incremental backups (nights). It needs no database, so it also
//! works after a failed backup.

use crate::archive::BackupReader;
use crate::backup_key::BackupKey;
use anyhow::{Context, anyhow};
use civic::time::Timestamp;
use clap::Args;
use installation::CommandFailure;
use installation::sentence;
use installation::sentence::Sentence;
use std::path::PathBuf;
use std::time::{Duration, UNIX_EPOCH};

/// The arguments of `wugong prune-backups`.
#[derive(Args, Debug)]
pub struct Prune {
    /// The folder that `wugong backup` writes into
    pub folder: PathBuf,
    /// Delete nights, and archives named wugong-*.zip or before-upgrade-*.zip, that are older than so many days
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
    let mut before_upgrades = Vec::new();
    for entry in std::fs::read_dir(&prune.folder).with_context(|| sentence!("command-folder-unreadable", shown))? {
        let entry = entry?;
        let name = entry.file_name().to_string_lossy().into_owned();
        let archive = name.starts_with("wugong-") && (name.ends_with(".zip") || name.ends_with(".zip.age"));
        let part = name.starts_with(".wugong-") && name.ends_with(".part");
        if (archive || part) && entry.file_type()?.is_file() {
            found.push((entry.metadata()?.modified()?, entry.path(), archive));
        } else if name.starts_with("before-upgrade-") && name.ends_with(".zip") && entry.file_type()?.is_file() {
            before_upgrades.push((entry.metadata()?.modified()?, entry.path(), true));
        }
    }
    found.sort();
    // Without its key, the newest archive would look damaged, and go with the old ones.
    if let Some((_, path, _)) =
        found.iter().rfind(|(.., archive)| *archive).filter(|(_, path, _)| crate::backup_key::is_encrypted_file(path))
    {
        crate::backup_key::open_encrypted(std::fs::File::open(path)?, key.as_ref())
            .with_context(|| sentence!("command-prune-closed", path = path.display()))?;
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

    // The archive from before an upgrade is the only way back until a later night is whole.
    before_upgrades.retain(|(written, ..)| nights.whole_at.is_some_and(|at| *written < instant(at)));
    found.append(&mut before_upgrades);

    let limit = instant(limit.millis());
    found.retain(|(written, ..)| *written < limit);
    let failed = found
        .iter()
        .filter_map(|(_, path, _)| {
            std::fs::remove_file(path).err().map(|error| Sentence::about(path.display(), &error))
        })
        .chain(nights.problems)
        .reduce(|earlier, next| Sentence::of_error(&format_args!("{earlier}; {next}")));
    if let Some(list) = failed {
        return Err(anyhow!(sentence!("command-prune-failed", list)).into());
    }
    Ok(sentence!("command-pruned", shown, n = found.len()).to_line() + &nights.said)
}

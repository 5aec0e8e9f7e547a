//! Deletes old incremental backups (nights), and then every chunk (piece) that no remaining backup references.

use super::folder::{BackupChunkHash, IncrementalBackupFolder, has_dated_name, read_day_of_name};
use super::night::IncrementalBackup;
use crate::backup_key::BackupKey;
use anyhow::{Context, Result, bail};
use civic::time::Timestamp;
use installation::sentence;
use installation::sentence::Sentence;
use std::collections::BTreeSet;
use std::fs::File;
use std::io;
use std::path::Path;

#[derive(Debug, Default)]
pub struct PruneOutcome {
    /// The summary for the terminal. Empty for a folder without backups.
    pub said: String,
    /// When the newest intact backup was made, in Unix milliseconds.
    pub whole_at: Option<i64>,
    /// How many stay whatever their age.
    pub spared: usize,
    /// The files that could not be deleted, with the reasons.
    pub problems: Vec<Sentence>,
}

/// Deletes the incremental backups (nights) older than `limit`, except the newest intact one and one for each of
/// the days before it, up to `keep` days. Waits for other commands that use the folder.
pub fn prune_incremental_backups(
    root: &Path,
    key: Option<BackupKey>,
    limit: Timestamp,
    keep: usize,
    now: Timestamp,
) -> PruneOutcome {
    let mut pruned = PruneOutcome::default();
    if IncrementalBackupFolder::is_backup_folder(root)
        && let Err(error) = prune_folder(root, key, limit, keep, now, &mut pruned)
    {
        pruned.problems.push(Sentence::of_error(&error));
    }
    pruned
}

fn prune_folder(
    root: &Path,
    key: Option<BackupKey>,
    limit: Timestamp,
    keep: usize,
    now: Timestamp,
    pruned: &mut PruneOutcome,
) -> Result<()> {
    let folder = IncrementalBackupFolder::open_exclusive(root)?.with_key(key);
    folder.check_key()?;
    // A backup's age comes from its file name, because a copied folder has different file times and a damaged index
    // cannot be read.
    let (limit, tomorrow) =
        (folder.index_path(Timestamp::from_millis(limit.millis().max(0))), now.plus_seconds(86_400));
    let tomorrow = folder.index_path(tomorrow);
    let mut nights = folder.list_indexes()?;
    if nights.is_empty() && has_backup_chunks(&folder)? {
        bail!(sentence!("command-prune-no-index", path = root.display()));
    }
    nights.retain(|path| {
        let why = match (has_dated_name(path), *path > tomorrow) {
            (true, false) => return true,
            (true, true) => sentence!("command-prune-future"),
            (false, _) => sentence!("command-prune-undated"),
        };
        pruned.problems.push(sentence!("command-prune-stays", path = path.display(), why));
        false
    });
    let whole = nights.iter().rev().find_map(|path| {
        let folder = folder.for_index(path);
        let night = IncrementalBackup::open(&folder, path).ok()?;
        let sound = night.referenced_chunks().into_iter().all(|piece| folder.read_chunk(piece).is_ok());
        sound.then_some((path, night.contents.manifest.made_at))
    });
    pruned.whole_at = whole.map(|(_, at)| at);
    if let Some(newest) = nights.last().filter(|newest| whole.is_none_or(|(path, _)| path != *newest)) {
        folder.request_full_read();
        // Nothing is kept too long, so the exit code stays 0.
        if *newest >= limit {
            pruned.said = sentence!("command-prune-newest", path = newest.display()).to_line();
        }
    }

    let up_to_whole = nights.iter().rev().filter(|path| whole.is_some_and(|(newest, _)| *path <= newest));
    let mut spared: Vec<_> = up_to_whole.collect();
    spared.dedup_by(|older, newer| read_day_of_name(older) == read_day_of_name(newer));
    spared.truncate(keep);
    pruned.spared = spared.len();

    let mut deleted = 0;
    for path in nights.iter().filter(|path| **path < limit) {
        match whole {
            None => pruned.problems.push(sentence!("command-prune-none-whole", path = path.display())),
            Some(_) if spared.contains(&path) => {}
            Some(_) => deleted += delete_file(path, &mut pruned.problems),
        }
    }
    delete_outdated_copies(&folder, whole.map(|(path, _)| path.as_path()), &mut pruned.problems)?;

    // Sync first, so that a power loss cannot bring back an index without its pieces.
    crate::backup::sync_folder(&limit).with_context(|| sentence!("command-nights-folder"))?;
    let swept = delete_unreferenced_chunks(&folder, &list_referenced_chunks(&folder)?, &mut pruned.problems);
    let swept = swept.with_context(|| sentence!("command-pieces-folder", path = folder.chunks_dir().display()))?;
    pruned.said += &sentence!("command-pruned-nights", deleted, swept).to_line();
    Ok(())
}

/// A whole night replaces the copies before it. An unreadable copy goes too, because it would keep every piece.
fn delete_outdated_copies(
    folder: &IncrementalBackupFolder,
    whole: Option<&Path>,
    problems: &mut Vec<Sentence>,
) -> Result<()> {
    let Some(whole) = whole else { return Ok(()) };

    for copy in folder.list_copies()? {
        let night = folder.find_night_of_copy(&copy);
        if night.as_path() < whole || !night.exists() || IncrementalBackup::open(folder, &copy).is_err() {
            delete_file(&copy, problems);
        }
    }

    if folder.copies_dir().exists() {
        File::open(folder.copies_dir())?.sync_all()?;
    }
    Ok(())
}

/// Whether the folder holds any piece. A first backup that failed leaves none.
fn has_backup_chunks(folder: &IncrementalBackupFolder) -> Result<bool> {
    let unread = || sentence!("command-pieces-folder", path = folder.chunks_dir().display());
    for (_, shelf) in folder.list_chunk_subfolders().with_context(unread)? {
        if std::fs::read_dir(shelf).with_context(unread)?.next().is_some() {
            return Ok(true);
        }
    }
    Ok(false)
}

/// The pieces that any backup in the folder references.
fn list_referenced_chunks(folder: &IncrementalBackupFolder) -> Result<BTreeSet<BackupChunkHash>> {
    let mut named = BTreeSet::new();
    for path in folder.list_nights_and_copies()? {
        let folder = &folder.for_index(&path);
        match IncrementalBackup::open(folder, &path) {
            Ok(night) => named.extend(night.referenced_chunks().into_iter().map(|piece| folder.name_on_disk(piece))),
            Err(damaged) => bail!(sentence!("command-prune-damaged", path = path.display(), damaged)),
        }
    }
    Ok(named)
}

/// Deletes the pieces that are not in `named`, and returns their number.
fn delete_unreferenced_chunks(
    folder: &IncrementalBackupFolder,
    named: &BTreeSet<BackupChunkHash>,
    problems: &mut Vec<Sentence>,
) -> io::Result<usize> {
    delete_file(&folder.temp_path(), problems);
    let mut swept = 0;
    for (start, shelf) in folder.list_chunk_subfolders()? {
        let before = swept;
        for entry in std::fs::read_dir(&shelf)? {
            let entry = entry?;
            let name = BackupChunkHash::parse(&format!("{start}{}", entry.file_name().to_string_lossy()));
            if name.is_some_and(|name| !named.contains(&name)) {
                swept += delete_file(&entry.path(), problems);
            }
        }
        if swept > before {
            File::open(&shelf)?.sync_all()?;
        }
    }
    Ok(swept)
}

/// Deletes a file. Returns 1 if it was deleted, and 0 otherwise.
fn delete_file(path: &Path, problems: &mut Vec<Sentence>) -> usize {
    match std::fs::remove_file(path) {
        Ok(()) => 1,
        Err(error) if error.kind() == io::ErrorKind::NotFound => 0,
        Err(error) => {
            problems.push(Sentence::about(path.display(), &error));
            0
        }
    }
}

//! Stores a copy between two nights. It has a night's format and shares its pieces, but writes no row.

use super::folder::{BackupChunkHash, IncrementalBackupFolder, read_copy_number};
use super::held_answers::HeldAnswers;
use super::night::IncrementalBackup;
use super::night_writer::IncrementalBackupWriter;
use crate::archive::BackupWriter;
use crate::backup::{self, BackupScope};
use anyhow::Result;
use civic::time::Timestamp;
use installation::settings::Settings;
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::rc::Rc;

/// Each with the path of the newest index.
pub(crate) enum CopyOutcome {
    Stored(PathBuf),
    Unchanged(PathBuf),
}

/// The night that copies follow.
pub(crate) struct BaseNight {
    path: PathBuf,
    night: IncrementalBackup,
}

/// The newest night, unless it cannot lend its answers: it is unreadable, or from before the key or a migration.
pub(crate) fn find_fitting_night(settings: &Settings, folder: &IncrementalBackupFolder) -> Result<Option<BaseNight>> {
    // Opening a missing file would create it.
    if installation::sqlite_path(settings).is_some_and(|file| !file.exists()) {
        return Ok(None);
    }
    folder.check_key()?;

    let Some(path) = folder.find_newest_night(installation::now())? else { return Ok(None) };
    let Ok(night) = IncrementalBackup::open_contents(folder, &path) else { return Ok(None) };

    let is_current = night.contents.manifest.schema == store::copy::list_applied_migrations(&settings.database)?;
    let has_same_key = folder.key.is_some() == crate::backup_key::is_encrypted_file(&path);
    Ok((is_current && has_same_key).then_some(BaseNight { path, night }))
}

pub(crate) fn store_copy(
    settings: &Settings,
    folder: &IncrementalBackupFolder,
    base: BaseNight,
    now: Timestamp,
) -> Result<CopyOutcome> {
    let last_copy = folder.find_newest_copy(&base.path)?;
    let number = last_copy.as_deref().and_then(read_copy_number).unwrap_or_default() + 1;
    let path = folder.copy_path(&base.path, number, now);
    installation::create_private_folder(&folder.copies_dir())?;

    let last_path = last_copy.unwrap_or_else(|| base.path.clone());
    let draft = match IncrementalBackup::open_contents(folder, &last_path) {
        Ok(last) => IncrementalBackupWriter::for_copy(folder.clone(), path.clone(), last),
        Err(_) => IncrementalBackupWriter::new(folder.clone(), path.clone(), None, false),
    };
    let draft = Rc::new(RefCell::new(draft));

    let writer = BackupWriter::with_target(Box::new(Rc::clone(&draft)), folder.key.is_some());
    let mut answers = HeldAnswers::new(folder.clone(), base.night);
    let made = backup::write_parts(settings, writer, folder.root(), now, BackupScope::Copy(&mut answers));

    let mut draft = draft.borrow_mut();
    made.inspect_err(|_| draft.intake.delete_created_chunks())?;
    Ok(if draft.is_unchanged { CopyOutcome::Unchanged(last_path) } else { CopyOutcome::Stored(path) })
}

/// The files of the pieces that `newer` needs and `older` does not. It opens only the ranges that differ.
pub(crate) fn list_added_pieces(folder: &IncrementalBackupFolder, older: &Path, newer: &Path) -> Result<Vec<PathBuf>> {
    let newer = IncrementalBackup::open_contents(folder, newer)?;
    // An unreadable index vouches for no piece.
    let older = IncrementalBackup::open_contents(folder, older).ok();

    let mut known = older.as_ref().map(IncrementalBackup::referenced_chunks).unwrap_or_default();
    let older_ranges = older.iter().flat_map(|older| older.contents.ranges.values().flatten());
    let older_ranges: BTreeMap<_, _> = older_ranges.map(|range| (&range.name, range)).collect();

    let mut needed: BTreeSet<BackupChunkHash> = newer.referenced_chunks();
    for range in newer.contents.ranges.values().flatten() {
        let before = older_ranges.get(&range.name);
        if before.is_some_and(|before| before.tiers == range.tiers) {
            continue;
        }

        needed.extend(range.read_tiers(folder)?.iter().flatten().map(|cut| cut.piece));
        let tiers_before = before.and_then(|before| before.read_tiers(folder).ok()).unwrap_or_default();
        known.extend(tiers_before.iter().flatten().map(|cut| cut.piece));
    }

    Ok(needed.difference(&known).map(|piece| folder.chunk_path(*piece)).collect())
}

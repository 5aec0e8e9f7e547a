//! Incremental backups, called "nights": a folder of shared chunks ("pieces"), and one index file for each backup
//! (docs/formats/nights.md).
//!
//! Such a backup holds the same parts and manifest as a zip archive. This file has the commands that read these
//! backups.

mod check;
pub(crate) mod copy;
mod folder;
pub(crate) mod held_answers;
mod night;
mod night_writer;
mod piece_writer;
pub mod prune;
mod range;
mod reader;
mod tier;
pub mod write;

use crate::archive::{BackupReader, BackupWriter};
use crate::backup_key::BackupKey;
use crate::{backup, owner};
use anyhow::{Context, Result, anyhow};
use clap::Subcommand;
use folder::DamagedBackupError;
use installation::CommandFailure;
use installation::output::say;
use installation::sentence;
use installation::settings::Settings;
use night::IncrementalBackup;
use std::path::{Path, PathBuf};

/// A folder has this file from when damage is found until a night has read everything.
pub(crate) const FULL_READ_FILE_NAME: &str = "read-all";

pub(crate) use check::run_backup_check_command;
pub(crate) use folder::{IncrementalBackupFolder, reject_backup_subfolder_path};

pub(crate) use reader::NightReader;

/// The commands below `wugong nights`. None needs a database.
#[derive(Subcommand, Debug)]
pub enum Command {
    /// List the nights of a folder, oldest first
    List {
        /// The folder that holds the nights
        folder: PathBuf,
    },
    /// Verify every piece of every night; ends with 5 when one is damaged
    Check {
        /// The folder that holds the nights
        folder: PathBuf,
    },
    /// Write one night as an ordinary zip archive
    Archive {
        /// The night, as `wugong nights list` prints it
        night: PathBuf,
        /// Where to; must not be there yet
        file: PathBuf,
    },
}

/// Runs a `wugong nights` subcommand.
///
/// # Errors
/// Exit code 2 for a folder without backups or a target that exists, 5 for damage, 1 for anything else.
pub fn run_incremental_backup_command(command: &Command, key: Option<BackupKey>) -> Result<(), CommandFailure> {
    match command {
        Command::List { folder } => {
            list_incremental_backups(&IncrementalBackupFolder::open_shared(folder)?.with_key(key))
        }
        Command::Check { folder } => {
            check::run_backup_check_command(&IncrementalBackupFolder::open_shared(folder)?.with_key(key))
        }
        Command::Archive { night, file } => export_incremental_backup_as_archive(night, file, key),
    }
}

fn list_incremental_backups(folder: &IncrementalBackupFolder) -> Result<(), CommandFailure> {
    let nights = folder.list_nights_and_copies()?;
    if nights.is_empty() {
        return say(&sentence!("command-nights-empty").to_line());
    }
    for path in nights {
        let holds = match IncrementalBackup::open_contents(folder, &path) {
            Ok(night) => {
                let manifest = &night.contents.manifest;
                let rows: u64 = manifest.tables.iter().map(|table| table.rows).sum();
                let files = manifest.parts.iter().filter(|part| part.name.starts_with("files/")).count();
                sentence!("command-night-holds", rows, files, version = manifest.program)
            }
            Err(damaged) => sentence!("command-night-unreadable", damaged),
        };
        say(&format!("{}  {holds}\n", path.display()))?;
    }
    Ok(())
}

fn export_incremental_backup_as_archive(
    index: &Path,
    target: &Path,
    key: Option<BackupKey>,
) -> Result<(), CommandFailure> {
    let taken =
        || CommandFailure::from_usage_error(anyhow!("{} is there already; nothing is overwritten", target.display()));
    if target.symlink_metadata().is_ok() {
        return Err(taken());
    }
    let name = target.file_name().context("the archive needs a file name").map_err(CommandFailure::from_usage_error)?;
    let (folder, night) = open_incremental_backup(index, key)?;
    if let Err(error) = owner::switch_to_folder_owner_user(folder.root()) {
        tracing::warn!(%error, "the archive will belong to root, not to the owner of the backups");
    }
    let part = target.with_file_name(format!(".{}.{}.part", name.to_string_lossy(), std::process::id()));
    let named = write_archive(&folder, &night, &part).and_then(|()| {
        if target.symlink_metadata().is_ok() {
            return Err(taken());
        }
        let named = std::fs::rename(&part, target).and_then(|()| backup::sync_folder(target));
        Ok(named.with_context(|| format!("{} cannot be named", target.display()))?)
    });
    if named.is_err() {
        let _ = std::fs::remove_file(&part);
    }
    named?;
    let note = if folder.key.is_some() {
        "It is encrypted with the same key"
    } else {
        "People's names and the secret are in it"
    };
    say(&format!("{} holds that night. {note}.\n", target.display()))
}

/// Opens `file`, which is an archive or the index of an incremental backup (night).
pub(crate) fn open_backup_reader(settings: &Settings, file: &Path) -> Result<BackupReader, CommandFailure> {
    if !is_incremental_backup_index(file)? {
        return BackupReader::open_with_key(file, BackupKey::load(settings)?.as_ref())
            .map_err(CommandFailure::invalid_backup);
    }
    let (folder, night) = open_incremental_backup(file, BackupKey::load(settings)?)?;
    // An older release unpacked the night here, and left it behind if it was killed.
    let _ = std::fs::remove_file(settings.data.join("night.restoring"));
    let manifest = night.contents.manifest.clone();
    Ok(BackupReader::from_night(NightReader { folder, contents: night.contents }, manifest))
}

/// Whether a file is the index of an incremental backup (night). Fails if it is a whole backup folder.
pub(crate) fn is_incremental_backup_index(file: &Path) -> Result<bool, CommandFailure> {
    if IncrementalBackupFolder::is_backup_folder(file) {
        let shown = file.display();
        return Err(CommandFailure::invalid_backup(anyhow!(sentence!("command-night-is-folder", shown))));
    }
    Ok(folder::is_index_file(file) && !crate::verify::dossier::is_zip_archive(file).unwrap_or(false))
}

/// Opens the incremental backup (night) of an index file, with its folder locked against pruning.
fn open_incremental_backup(
    index: &Path,
    key: Option<BackupKey>,
) -> Result<(IncrementalBackupFolder, IncrementalBackup), CommandFailure> {
    let (folder, night) = open_night_contents(index, key)?;
    let night = night.load_range_tiers(&folder).map_err(|damaged| damaged_backup_failure(&folder, &damaged))?;
    Ok((folder, night))
}

/// Like `open_incremental_backup`, but reads only the table of contents.
pub(crate) fn open_night_contents(
    index: &Path,
    key: Option<BackupKey>,
) -> Result<(IncrementalBackupFolder, IncrementalBackup), CommandFailure> {
    let shown = index.display();
    let path = index
        .canonicalize()
        .with_context(|| sentence!("command-night-closed", shown))
        .map_err(CommandFailure::invalid_backup)?;
    let Some(root) =
        path.ancestors().nth(2).filter(|root| path.is_file() && IncrementalBackupFolder::is_backup_folder(root))
    else {
        return Err(CommandFailure::invalid_backup(anyhow!(sentence!("command-no-night", shown))));
    };
    let folder = IncrementalBackupFolder::open_shared(root)?.with_key(key).for_index(&path);
    let night = IncrementalBackup::open_contents(&folder, &path)
        .map_err(|damaged| damaged_backup_failure(&folder, &damaged))?;
    Ok((folder, night))
}

fn damaged_backup_failure(folder: &IncrementalBackupFolder, damaged: &DamagedBackupError) -> CommandFailure {
    CommandFailure::invalid_backup(report_damage(folder, damaged))
}

/// Also asks the next backup to read everything, which mends what it can.
fn report_damage(folder: &IncrementalBackupFolder, damaged: &DamagedBackupError) -> anyhow::Error {
    folder.request_full_read();
    anyhow!(sentence!("command-night-damaged", damaged, path = folder.root().display()))
}

fn write_archive(
    folder: &IncrementalBackupFolder,
    night: &IncrementalBackup,
    path: &Path,
) -> Result<(), CommandFailure> {
    let write = || -> Result<()> {
        let mut writer = BackupWriter::with_key(folder::create_private_file(path)?, folder.key.as_ref())?;
        for part in &night.contents.manifest.parts {
            writer.begin_part(&part.name, !part.name.starts_with("files/"))?;
            night.contents.read_part(folder, part, &mut |bytes| Ok(writer.append_to_current_part(bytes)?))?;
            writer.end_part();
        }
        writer.finish(night.contents.manifest.clone())?;
        Ok(())
    };
    write().map_err(|error| match error.downcast::<DamagedBackupError>() {
        Ok(damaged) => damaged_backup_failure(folder, &damaged),
        Err(error) => CommandFailure::from(error.context(format!("{} cannot be written", path.display()))),
    })
}

/// The folder of backups in which a night or an archive lies.
pub(crate) fn find_backup_folder(file: &Path) -> Option<PathBuf> {
    let file = file.canonicalize().ok()?;
    file.ancestors().skip(1).take(2).find(|root| IncrementalBackupFolder::is_backup_folder(root)).map(Path::to_owned)
}

/// The newest night of a folder, or the newest copy after it.
pub(crate) fn find_newest_night(root: &Path) -> Result<PathBuf, CommandFailure> {
    let newest = IncrementalBackupFolder::open_shared(root)?.find_newest_index(installation::now())?;
    newest.ok_or_else(|| {
        CommandFailure::invalid_backup(anyhow!(sentence!("command-holds-no-night", path = root.display())))
    })
}

//! `wugong backup FOLDER --pieces`: stores an incremental backup (night) as chunks (pieces), and writes its index last.

use super::check;
use super::folder::IncrementalBackupFolder;
use super::night::IncrementalBackup;
use super::night_writer::IncrementalBackupWriter;
use super::piece_writer::BackupChunkWriter;
use super::range::insert_missing_stamps;
use crate::archive::BackupWriter;
use crate::backup::{self, BackupScope, BackupSummary};
use anyhow::{Result, bail};
use civic::time::{CountyTimeZone, Timestamp};
use installation::sentence;
use installation::settings::Settings;
use std::cell::RefCell;
use std::path::{Path, PathBuf};
use std::rc::Rc;

pub use super::night_writer::TABLES_CHUNKED_FROM_SCRATCH;

/// The result of storing an incremental backup (night). Whatever it read is intact, even if older nights were found
/// damaged.
#[derive(Debug)]
pub struct IncrementalBackupOutcome {
    /// The same summary as for an archive. `path` is the index file, and `bytes` counts all the backup's pieces, new or
    /// reused.
    pub made: BackupSummary,
    /// Bytes that this backup wrote.
    pub written: u64,
    /// Rows that were taken over from the previous night without reading them.
    pub skipped_rows: u64,
    /// Damaged pieces that were repaired.
    pub mended: Vec<PathBuf>,
    /// One line for each damage that could not be repaired, with the affected backups. Empty if there is none.
    pub spoiled: String,
}

impl IncrementalBackupOutcome {
    /// The terminal output that follows the usual backup summary.
    pub fn format_summary(&self) -> String {
        let mut text = sentence!("command-night-added", size = self.written.div_ceil(1024)).to_line();
        if self.skipped_rows > 0 {
            text += &sentence!("command-night-skipped", n = self.skipped_rows).to_line();
        } else {
            text += &sentence!("command-night-read-all").to_line();
        }
        for path in &self.mended {
            text += &sentence!("command-piece-mended", path = path.display()).to_line();
        }
        text + &self.spoiled
    }
}

/// Stores an incremental backup (night) of the installation in the folder `root`. Waits for other commands that use the
/// folder. With `read_all`, it skips no unchanged row or file.
///
/// # Errors
/// If the database cannot be read or the folder cannot be written. Older backups stay unchanged.
pub fn store_incremental_backup(
    settings: &Settings,
    root: &Path,
    now: Timestamp,
    read_all: bool,
) -> Result<IncrementalBackupOutcome> {
    // Check that the SQLite file exists, because opening a missing database would create it.
    if let Some(file) = installation::sqlite_path(settings).filter(|file| !file.exists()) {
        bail!(sentence!("command-no-database", path = file.display(), why = installation::describe_missing_county()));
    }
    let folder = IncrementalBackupFolder::open_for_backup(root)?
        .with_key(crate::backup_key::BackupKey::load_for_writing(settings)?);
    let mut at = now;
    while folder.index_path(at).symlink_metadata().is_ok() {
        at = at.plus_seconds(1);
    }
    let path = folder.index_path(at);
    let mut earlier = folder.list_indexes()?;
    earlier.retain(|other| *other < path && (folder.key.is_none() || crate::backup_key::is_encrypted_file(other)));
    let last =
        earlier.iter().rev().find_map(|other| Some((other, IncrementalBackup::open_contents(&folder, other).ok()?)));
    let last_unreadable = earlier.last() != last.as_ref().map(|(path, _)| *path);
    // One full read a month catches rows that somebody changed without this program.
    let month_of = |at: Timestamp| civic::cash::Month::from_day(CountyTimeZone::china().local_day_of(at));
    let may_skip = !(read_all || last_unreadable || folder.full_read_request_path().exists())
        && last
            .as_ref()
            .is_some_and(|(_, last)| month_of(Timestamp::from_millis(last.contents.manifest.made_at)) == month_of(now));
    if let Err(error) = insert_missing_stamps(settings) {
        tracing::warn!("the next night will read more than what changed: {error:#}");
    }
    let is_encrypted = folder.key.is_some();
    let draft = IncrementalBackupWriter::new(folder, path.clone(), last.map(|(_, last)| last), may_skip);
    let draft = Rc::new(RefCell::new(draft));
    let made = backup::write_parts(
        settings,
        BackupWriter::with_target(Box::new(Rc::clone(&draft)), is_encrypted),
        root,
        now,
        BackupScope::Whole,
    );
    let mut draft = draft.borrow_mut();
    let (skipped_rows, intake) = (draft.skipped_rows, &mut draft.intake);
    let made = BackupSummary { path, ..made.inspect_err(|_| intake.delete_created_chunks())? };
    // The backup still counts as stored if recording it in the database fails.
    if let Err(error) = backup::record_backup(settings, &made, now) {
        tracing::warn!("the backup is whole and could not be noted: {error:#}");
    }
    let BackupChunkWriter { folder, damaged, written, .. } = &*intake;
    if !may_skip {
        let _ = std::fs::remove_file(folder.full_read_request_path());
    }
    let mended: Vec<PathBuf> =
        damaged.iter().filter(|name| folder.read_chunk(**name).is_ok()).map(|name| folder.chunk_path(*name)).collect();
    let spoiled = if last_unreadable || mended.len() < damaged.len() {
        check::verify_incremental_backup_folder(folder, |name| damaged.contains(&name))?.format_damage()
    } else {
        String::new()
    };
    Ok(IncrementalBackupOutcome { made, written: *written, skipped_rows, mended, spoiled })
}

//! Finds damaged chunks (pieces), and the incremental backups (nights) that depend on them.

use super::folder::{BackupChunkHash, DamagedBackupError, IncrementalBackupFolder};
use super::night::{self, IncrementalBackup};
use anyhow::{Result, anyhow};
use installation::CommandFailure;
use installation::output::say;
use installation::sentence;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;

#[derive(Debug, Default)]
pub struct IncrementalBackupCheckReport {
    /// The file names of the undamaged backups (nights).
    pub whole: Vec<String>,
    /// Each damage's description, with the file names of the affected backups (nights).
    pub damage: BTreeMap<String, Vec<String>>,
}

impl IncrementalBackupCheckReport {
    /// One line for each damage.
    pub fn format_damage(&self) -> String {
        let mut text = String::new();
        for (damage, nights) in &self.damage {
            let _ = writeln!(text, "{}", sentence!("command-damage", damage, nights = nights.join(", ")));
        }
        text
    }
}

/// Reads every backup's index and table of contents, and verifies each chunk (piece) for which `suspect` is true, once.
pub fn verify_incremental_backup_folder(
    folder: &IncrementalBackupFolder,
    suspect: impl Fn(BackupChunkHash) -> bool,
) -> Result<IncrementalBackupCheckReport> {
    let mut findings = IncrementalBackupCheckReport::default();
    let mut verdicts: BTreeMap<BackupChunkHash, Option<DamagedBackupError>> = BTreeMap::new();
    for path in folder.list_nights_and_copies()? {
        let folder = &folder.for_index(&path);
        let (pieces, mut found) = match IncrementalBackup::open(folder, &path) {
            Ok(opened) => (opened.referenced_chunks(), BTreeSet::new()),
            Err(damaged) => (
                night::read_backup_index(folder, &path).unwrap_or_default().into_iter().collect(),
                BTreeSet::from([damaged.to_string()]),
            ),
        };
        for piece in pieces.into_iter().filter(|piece| suspect(*piece)) {
            let verdict = verdicts.entry(folder.name_on_disk(piece)).or_insert_with(|| folder.read_chunk(piece).err());
            found.extend(verdict.as_ref().map(DamagedBackupError::to_string));
        }
        let name = path.file_name().unwrap_or_default().to_string_lossy().into_owned();
        if found.is_empty() {
            findings.whole.push(name);
        } else {
            for damage in found {
                findings.damage.entry(damage).or_default().push(name.clone());
            }
        }
    }
    Ok(findings)
}

/// Runs `wugong nights check`.
///
/// # Errors
/// Exit code 5 for any damage, and for a folder without a backup.
pub fn run_backup_check_command(folder: &IncrementalBackupFolder) -> Result<(), CommandFailure> {
    folder.check_key().map_err(CommandFailure::invalid_backup)?;
    let findings = verify_incremental_backup_folder(folder, |_| true)?;
    say(&findings.format_damage())?;
    for name in &findings.whole {
        say(&sentence!("command-night-whole", name).to_line())?;
    }
    if !findings.damage.is_empty() {
        folder.request_full_read();
        return Err(CommandFailure::invalid_backup(anyhow!(sentence!("command-nights-spoiled"))));
    }
    if findings.whole.is_empty() {
        return Err(CommandFailure::invalid_backup(anyhow!(sentence!(
            "command-holds-no-night",
            path = folder.root().display()
        ))));
    }
    Ok(())
}

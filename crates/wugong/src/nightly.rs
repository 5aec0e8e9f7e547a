//! `wugong nightly`: the one job of the night. It stores a night, prunes, mirrors, and makes the list of health.

use crate::backup::{self, read_if_exists};
use crate::backup_key::BackupKey;
use crate::erase_again::ERASURE_LOG_FILE_NAME;
use crate::health::{self, Occasion};
use crate::nights::IncrementalBackupFolder;
use crate::prune::Prune;
use anyhow::{Context, Result, anyhow};
use app::record::log::DAYS_FILE_NAME;
use app::record::witness::replace_private_file;
use installation::CommandFailure;
use installation::output::say;
use installation::sentence;
use installation::sentence::Sentence;
use installation::settings::Settings;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::time::Duration;

const RUN_FILE_NAME: &str = "nightly.json";
pub(crate) const LOG_FILE_NAMES: [&str; 2] = [ERASURE_LOG_FILE_NAME, DAYS_FILE_NAME];
/// A copy of `erased.log` begins with an empty line, which every reader skips. So it cannot pass for the original.
pub(crate) const COPY_MARK: &str = "\n";
const LOG_COPY_INTERVAL: Duration = Duration::from_secs(2);

#[derive(Debug, Serialize, Deserialize)]
pub(crate) enum MirrorOutcome {
    Unset,
    Failed(Sentence),
    OnSameDisk(String),
    Checked(String),
}

/// How the last run ended. It lies in the data folder, because a witness has no county to hold it.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct NightlyRun {
    /// In milliseconds.
    pub at: i64,
    pub folder: PathBuf,
    pub problem: Option<Sentence>,
    pub mirror: MirrorOutcome,
}

impl NightlyRun {
    pub(crate) fn read(data: &Path) -> Option<Self> {
        serde_json::from_slice(&std::fs::read(data.join(RUN_FILE_NAME)).ok()?).ok()
    }
}

/// Each step runs even if the one before it failed.
pub(crate) fn run_nightly(settings: &Settings, prune: &Prune) -> Result<(), CommandFailure> {
    let folder = std::path::absolute(&prune.folder)?;
    let stored = store_night(settings, &folder, false);
    let pruned = prune_and_check(settings, prune);
    let copied = update_logs(settings, &folder).map_err(CommandFailure::from);
    let mirror = crate::mirror::mirror_folder(settings, &folder)
        .unwrap_or_else(|error| MirrorOutcome::Failed(Sentence::of_error(&error)));

    let problem = stored.and(pruned).and(copied).err().map(|failure| Sentence::of_error(&failure));
    let run = NightlyRun { at: installation::now().millis(), folder, problem, mirror };
    let noted = replace_private_file(&settings.data.join(RUN_FILE_NAME), serde_json::json!(run).to_string().as_bytes());

    let findings = health::check_health(settings, installation::now(), Occasion::Nightly);
    say(&health::format_table(&findings, &crate::cli::words(None)))?;
    health::fail_on_errors(&findings)?;
    Ok(noted.context(RUN_FILE_NAME)?)
}

pub(crate) fn store_night(settings: &Settings, folder: &Path, read_all: bool) -> Result<(), CommandFailure> {
    crate::custody::county_archive::back_up_singly_if_node_is_away(settings, folder)?;

    let stored = crate::nights::write::store_incremental_backup(settings, folder, installation::now(), read_all)?;
    say(&(backup::format_report(&stored.made) + &stored.format_summary()))?;

    crate::backup_key::check_and_note_backup(settings, &stored.made.path)?;
    backup::fail_on_missing_files(settings, &stored.made)?;
    if stored.spoiled.is_empty() {
        return Ok(());
    }
    Err(anyhow!(sentence!("command-older-spoiled")).into())
}

fn prune_and_check(settings: &Settings, prune: &Prune) -> Result<(), CommandFailure> {
    say(&crate::prune::prune_backups(prune, BackupKey::load(settings)?, installation::now())?)?;

    // A prune reads every piece of the newest night, and asks for a full read if one is damaged.
    if IncrementalBackupFolder::open_shared(&prune.folder)?.full_read_request_path().exists() {
        return Err(anyhow!(sentence!("command-newest-damaged")).into());
    }
    Ok(())
}

pub(crate) fn update_logs(settings: &Settings, folder: &Path) -> Result<()> {
    let path = folder.join(ERASURE_LOG_FILE_NAME);
    if !path.exists() {
        replace_private_file(&path, COPY_MARK.as_bytes())?;
    }

    copy_logs(&settings.data, folder)
}

/// Adds the lines that the other folder's logs lack. It removes none, because after a restore they may know more.
pub(crate) fn copy_logs(from: &Path, to: &Path) -> Result<()> {
    for name in LOG_FILE_NAMES {
        merge_log(&read_if_exists(&from.join(name))?.unwrap_or_default(), &to.join(name))?;
    }
    Ok(())
}

pub(crate) fn merge_log(lines: &[u8], path: &Path) -> Result<()> {
    let kept = read_if_exists(path)?.unwrap_or_default();
    let known: BTreeSet<&[u8]> = split_whole_lines(&kept).collect();
    let new: Vec<&[u8]> =
        split_whole_lines(lines).filter(|line| *line != COPY_MARK.as_bytes() && !known.contains(line)).collect();
    if new.is_empty() {
        return Ok(());
    }

    let merged: Vec<&[u8]> = split_whole_lines(&kept).chain(new).collect();
    replace_private_file(path, &merged.concat()).with_context(|| sentence!("command-unwritable", path = path.display()))
}

/// The worker may be writing the last line just now.
fn split_whole_lines(log: &[u8]) -> impl Iterator<Item = &[u8]> {
    log.split_inclusive(|byte| *byte == b'\n').filter(|line| line.ends_with(b"\n"))
}

/// Keeps the logs in the folder of backups current between two nights.
pub(crate) async fn follow_logs(data: PathBuf) {
    let mut copied = None;

    loop {
        tokio::time::sleep(LOG_COPY_INTERVAL).await;
        let lengths = LOG_FILE_NAMES.map(|name| data.join(name).metadata().map_or(0, |file| file.len()));
        if copied.replace(lengths) == Some(lengths) {
            continue;
        }

        let data = data.clone();
        let copy = move || NightlyRun::read(&data).map_or(Ok(()), |run| copy_logs(&data, &run.folder));
        if let Ok(Err(error)) = tokio::task::spawn_blocking(copy).await {
            tracing::warn!("the logs reach the folder of backups only tonight: {error:#}");
        }
    }
}

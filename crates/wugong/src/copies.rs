//! `wugong copy`: the job of every five minutes. It reports a stopped server, and brings the mirror up to date (docs/operating/backups.md).

use crate::alarm::Alarm;
use crate::backup_key::BackupKey;
use crate::doctor::list_machine_duties;
use crate::health::{Occasion, check_health};
use crate::mirror::Mirror;
use crate::nights::IncrementalBackupFolder;
use crate::nights::copy::{CopyOutcome, find_fitting_night, store_copy};
use anyhow::{Context, anyhow};
use app::record::witness::{WitnessFolder, replace_private_file};
use installation::CommandFailure;
use installation::output::say;
use installation::sentence;
use installation::sentence::Sentence;
use installation::settings::Settings;
use serde::{Deserialize, Serialize};
use std::path::Path;

const RUN_FILE_NAME: &str = "copies.json";

/// How the last runs ended. Times are in milliseconds. It is a file, because a copy writes no row.
#[derive(Debug, Default, Serialize, Deserialize)]
pub(crate) struct CopyRun {
    pub ran_at: i64,
    /// The mirror holds everything that was saved before this time.
    pub mirrored_at: Option<i64>,
    /// How many runs in a row have failed.
    pub failures: u32,
    pub problem: Option<Sentence>,
}

impl CopyRun {
    pub(crate) fn read(data: &Path) -> Option<Self> {
        serde_json::from_slice(&std::fs::read(data.join(RUN_FILE_NAME)).ok()?).ok()
    }
}

enum MirrorUpdate {
    Done(CopyOutcome),
    /// Nothing was tried, for this reason.
    LeftOut(Sentence),
}

pub(crate) fn run_copy(settings: &Settings, root: &Path) -> Result<(), CommandFailure> {
    let stopped = crate::watch::find_stopped_server(settings);
    if stopped.is_some() {
        raise_alarm(settings);
    }

    if settings.backup_mirror.is_some() {
        copy_and_note(settings, &std::path::absolute(root)?)?;
    } else {
        say(&sentence!("copy-no-mirror").to_line())?;
    }

    stopped.map_or(Ok(()), |address| Err(anyhow!(sentence!("health-server-down", address)).into()))
}

/// The server has left the contacts in the data folder. The database is not asked, because it may be the cause.
fn raise_alarm(settings: &Settings) {
    Alarm::load(settings).raise_for_every_county(installation::now());
}

fn copy_and_note(settings: &Settings, root: &Path) -> Result<(), CommandFailure> {
    let began = installation::now();
    let duties = list_machine_duties(settings, began);
    let update = update_mirror(settings, root);

    let last = CopyRun::read(&settings.data).unwrap_or_default();
    let ran_at = installation::now().millis();
    let run = match &update {
        Ok(MirrorUpdate::Done(_)) => CopyRun { ran_at, mirrored_at: Some(began.millis()), failures: 0, problem: None },
        Ok(MirrorUpdate::LeftOut(_)) => CopyRun { ran_at, ..last },
        Err(failure) => CopyRun {
            ran_at,
            failures: last.failures.saturating_add(1),
            problem: Some(Sentence::of_error(failure)),
            ..last
        },
    };

    let noted = replace_private_file(&settings.data.join(RUN_FILE_NAME), serde_json::json!(run).to_string().as_bytes());
    if noted.is_err() {
        raise_alarm(settings);
    } else if list_machine_duties(settings, installation::now()) != duties {
        check_health(settings, installation::now(), Occasion::Daily);
    }

    let said = match update? {
        MirrorUpdate::Done(CopyOutcome::Stored(path)) => sentence!("copy-stored", path = path.display()),
        MirrorUpdate::Done(CopyOutcome::Unchanged(_)) => sentence!("copy-unchanged"),
        MirrorUpdate::LeftOut(reason) => reason,
    };
    say(&said.to_line())?;
    Ok(noted.context(RUN_FILE_NAME)?)
}

fn update_mirror(settings: &Settings, root: &Path) -> Result<MirrorUpdate, CommandFailure> {
    // Waiting for a long night would keep this run's successors from looking at the server.
    if IncrementalBackupFolder::is_in_use(root) {
        return Ok(MirrorUpdate::LeftOut(sentence!("copy-busy")));
    }

    let key = BackupKey::load_for_writing(settings)?;
    let open = || IncrementalBackupFolder::open_for_backup(root).map(|folder| folder.with_key(key.clone()));
    let mut folder = open()?;

    let night = match find_fitting_night(settings, &folder)? {
        Some(night) => night,
        None if holds_nothing(settings)? => return Ok(MirrorUpdate::LeftOut(sentence!("copy-nothing-yet"))),
        None => {
            drop(folder);
            crate::nightly::store_night(settings, root, false)?;
            folder = open()?;
            find_fitting_night(settings, &folder)?
                .with_context(|| sentence!("command-holds-no-night", path = root.display()))?
        }
    };

    let outcome = store_copy(settings, &folder, night, installation::now())?;
    crate::nightly::update_logs(settings, root)?;

    let (CopyOutcome::Stored(newest) | CopyOutcome::Unchanged(newest)) = &outcome;
    if let Some(mirror) = Mirror::open(settings, folder)? {
        mirror.send_up_to(newest)?;
    }
    Ok(MirrorUpdate::Done(outcome))
}

/// Whether the installation still waits for its first page.
fn holds_nothing(settings: &Settings) -> Result<bool, CommandFailure> {
    let db = installation::open_existing_database(settings)?;
    Ok(installation::list_counties(&db)?.is_empty() && WitnessFolder::open(&settings.data).is_err())
}

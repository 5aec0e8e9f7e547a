//! The commands that back up, restore, move and close one county while the others keep running
//! (`docs/operating/moving-a-county.md`). A county's custody is its state in this installation: open, paused, moved or closed.

pub(crate) mod changes;
pub(crate) mod county_archive;
mod import;
mod proof;
mod redirect;
mod staging;

use crate::backup::{self, BackupSummary};
use crate::serve;
use anyhow::{Context, anyhow};
use civic::id::CountyId;
use civic::people::sign_in::CodeHashingKey;
use civic::retirement::RetirableFeature;
use clap::{Args, Subcommand};
use installation::CommandFailure;
use installation::output::say;
use installation::sentence;
use installation::settings::Settings;
use std::collections::BTreeSet;
use std::fs::{File, TryLockError};
use std::path::{Path, PathBuf};
use store::custody::{CountyHostingState, CountyHostingStatus};
use store::people::county::County;
use store::{Db, UnauditedWriteReason};

/// Subfolder of the data folder for archives of the data that a restore replaced.
const REPLACED_DATA_ARCHIVE_FOLDER: &str = "replaced";

/// The county that a command is about.
#[derive(Args, Debug)]
pub struct Which {
    /// Which county, by code, name or host, when there are several
    #[arg(long)]
    county: Option<String>,
}

/// The subcommands of `wugong county` for one county's data.
#[derive(Subcommand, Debug)]
pub enum Command {
    /// Write one county into an archive, while it runs
    Backup {
        /// A new file, or a folder in which it gets a name of the moment
        target: PathBuf,
        #[command(flatten)]
        which: Which,
    },
    /// Take one county back to what an archive holds, while the others go on
    Restore(import::Arrival),
    /// Stop a county's writes for good, and write the archive that another installation takes in
    MoveOut {
        /// A new file, or a folder in which it gets a name of the moment
        target: PathBuf,
        #[command(flatten)]
        which: Which,
    },
    /// Take a county in from the archive of another installation
    MoveIn {
        #[command(flatten)]
        arrival: import::Arrival,
        /// The host name under which it is reached here, when there are several counties
        #[arg(long)]
        host: Option<String>,
    },
    /// Lead every link of a county that has moved out to its new address
    Redirect {
        /// For instance https://wugong.example.cn
        address: String,
        #[command(flatten)]
        which: Which,
    },
    /// End a county after its public notice, and hand over its archive, its record and its public pages
    Close {
        /// A folder that is not there yet
        folder: PathBuf,
        #[command(flatten)]
        which: Which,
    },
    /// Open a county again that a command left paused
    Resume {
        /// Also if it has moved out or closed; make sure that it runs nowhere else
        #[arg(long)]
        take_back: bool,
        #[command(flatten)]
        which: Which,
    },
    /// Delete the data of a county that has moved or closed; its links go on answering
    Forget {
        /// The archive of the move or the closing, as proof that the data is kept
        archive: PathBuf,
        #[command(flatten)]
        which: Which,
    },
}

pub fn run_county_hosting_command(settings: &Settings, command: &Command) -> Result<(), CommandFailure> {
    match command {
        Command::Backup { target, which } => {
            let (db, county) = open_database_and_find_county(settings, which)?;
            check_backup_target_usable(target)?;
            print_archive_summary(&county_archive::write_county_archive(settings, &db, &county, target)?, "")
        }
        Command::Restore(arrival) => say(&import::restore_county(settings, arrival)?),
        Command::MoveIn { arrival, host } => say(&import::import_moved_county(settings, arrival, host.as_deref())?),
        Command::MoveOut { target, which } => {
            with_county_lock(settings, which, |db, county| move_county_out(settings, db, county, target))
        }
        Command::Redirect { address, which } => redirect::set_redirect(settings, which.county.as_deref(), address),
        Command::Close { folder, which } => {
            with_county_lock(settings, which, |db, county| close_county(settings, db, county, folder))
        }
        Command::Resume { take_back, which } => {
            with_county_lock(settings, which, |db, county| resume_county(settings, db, county, *take_back))
        }
        Command::Forget { archive, which } => {
            with_county_lock(settings, which, |db, county| delete_departed_county_data(settings, db, county, archive))
        }
    }
}

fn open_database_and_find_county(settings: &Settings, which: &Which) -> Result<(Db, County), CommandFailure> {
    let db = serve::open_database_with_current_schema(settings, false)?.to_operator_handle();
    let county = installation::select_county(&db, which.county.as_deref())?;
    Ok((db, county))
}

/// Runs `work` while holding the file lock that keeps other commands away from this county.
fn with_county_lock(
    settings: &Settings,
    which: &Which,
    work: impl FnOnce(&Db, &County) -> Result<(), CommandFailure>,
) -> Result<(), CommandFailure> {
    let (db, county) = open_database_and_find_county(settings, which)?;
    let _lock = lock_county(settings, county.id)?;
    work(&db, &county)
}

/// Reads a county's hosting state in this installation: open, paused, moved or closed.
pub fn read_county_hosting_state(db: &Db, county: CountyId) -> store::Result<CountyHostingState> {
    Ok(db.read_blocking(county, store::custody::get_hosting_status)?.state)
}

/// Runs a command on the named county and prints its output. If the county refuses writes, the error explains why and
/// what to do.
pub(crate) fn run_command_on_county(
    settings: &Settings,
    named: Option<&str>,
    work: impl FnOnce(&Db, &County) -> Result<String, CommandFailure>,
) -> Result<(), CommandFailure> {
    let db = serve::open_database_with_current_schema(settings, false)?;
    let county = installation::select_county(&db, named)?;
    let failure = match work(&db, &county) {
        Ok(said) => return say(&said),
        Err(failure) if failure.is_database_busy() => failure,
        Err(failure) => return Err(failure),
    };
    let why = match read_county_hosting_state(&db, county.id) {
        Ok(CountyHostingState::Paused) => {
            installation::sentence!("command-county-paused")
        }
        Ok(CountyHostingState::Moved) => {
            installation::sentence!("command-county-moved")
        }
        Ok(CountyHostingState::Closed) => installation::sentence!("command-county-closed"),
        Ok(CountyHostingState::Open | CountyHostingState::Pausing) | Err(_) => return Err(failure),
    };
    Err(anyhow!(installation::sentence!("command-county-unchanged", name = county.name, why)).into())
}

/// Loads a county's secret key, derived as the servers derive it. Never creates a missing installation secret.
pub(crate) fn load_county_key(
    settings: &Settings,
    db: &Db,
    county: CountyId,
) -> Result<CodeHashingKey, CommandFailure> {
    let wrapped = db.read_blocking(county, store::custody::get_hosting_status)?.wrapped_key;
    Ok(store::cipher::county_key(&county_archive::read_existing_secret(settings)?, county, wrapped))
}

fn update_county_hosting_record(
    db: &Db,
    county: CountyId,
    new: impl Fn(CountyHostingStatus) -> CountyHostingStatus + Send + 'static,
) -> store::Result<()> {
    db.write_blocking(county, move |tx| {
        let custody = new(store::custody::get_hosting_status(tx)?);
        store::custody::upsert_hosting_status(tx, &custody)?;
        Ok(tx.commit_unaudited(UnauditedWriteReason::Custody, ()))
    })
}

fn set_county_hosting_state(db: &Db, county: CountyId, state: CountyHostingState) -> store::Result<()> {
    update_county_hosting_record(db, county, move |old| CountyHostingStatus {
        state,
        host: None,
        address: None,
        note: None,
        ..old
    })
}

/// Locks the county against other commands until the returned file is dropped. All machines of an installation share
/// the file folder.
fn lock_county(settings: &Settings, county: CountyId) -> Result<File, CommandFailure> {
    installation::create_private_folder(&settings.data)?;
    let folder = settings.data.join("files");
    std::fs::create_dir_all(&folder)?;
    let path = folder.join(format!("county-{county}.lock"));
    let file = File::options().create(true).append(true).open(&path).with_context(|| path.display().to_string())?;
    match file.try_lock() {
        Ok(()) => Ok(file),
        Err(TryLockError::WouldBlock) => Err(anyhow!(sentence!("restore-county-busy")).into()),
        Err(TryLockError::Error(error)) => Err(error.into()),
    }
}

/// Rejects an unusable backup target early, before the county is paused.
fn check_backup_target_usable(target: &Path) -> Result<(), CommandFailure> {
    if !target.is_dir() && target.symlink_metadata().is_ok() {
        return Err(CommandFailure::from_usage_error(anyhow!(sentence!(
            "restore-target-there",
            path = target.display()
        ))));
    }
    Ok(())
}

/// Waits until every server has reloaded its counties and their hosting states, and has flushed its access log.
fn wait_for_server_reload() {
    std::thread::sleep(std::time::Duration::from_millis(app::state::COUNTY_CACHE_TTL_MS.unsigned_abs() + 1000));
}

/// Waits, for at most one claim period, until workers have finished their claimed jobs. A message that cannot be marked
/// as sent because writes are blocked would be sent again.
fn wait_for_claimed_jobs(db: &Db, county: CountyId) -> store::Result<()> {
    const LOOK_MS: u16 = 100;
    for _ in 0..store::jobs::CLAIM_TIMEOUT_MS / i64::from(LOOK_MS) {
        let now = installation::now();
        if !db.read_blocking(county, move |tx| store::custody::has_claimed_job(tx, now))? {
            return Ok(());
        }
        std::thread::sleep(std::time::Duration::from_millis(LOOK_MS.into()));
    }
    tracing::warn!("{}", sentence!("restore-job-running"));
    Ok(())
}

/// Runs `work` while the store refuses the county's writes. `work` sets the next state. If it fails, a county that was
/// open is reopened.
fn with_county_paused<T>(
    db: &Db,
    county: CountyId,
    work: impl FnOnce() -> Result<T, CommandFailure>,
) -> Result<T, CommandFailure> {
    let before = read_county_hosting_state(db, county)?;
    let stop = || -> Result<(), CommandFailure> {
        if matches!(before, CountyHostingState::Open | CountyHostingState::Pausing) {
            set_county_hosting_state(db, county, CountyHostingState::Pausing)?;
            wait_for_server_reload();
            wait_for_claimed_jobs(db, county)?;
            set_county_hosting_state(db, county, CountyHostingState::Paused)?;
        }
        Ok(())
    };
    let result = stop().and_then(|()| work());
    if result.is_err()
        && before == CountyHostingState::Open
        && let Err(error) = set_county_hosting_state(db, county, CountyHostingState::Open)
    {
        tracing::error!(%error, "{}", sentence!("restore-still-paused"));
    }
    result
}

/// Adds the pending audit log entries to the hash chain, so that the chain in the final archive covers every entry.
pub(crate) fn seal_pending_entries(db: &Db, county: CountyId) -> store::Result<()> {
    while db.read_blocking(county, store::record::seal::has_unsealed_entries)? {
        db.write_blocking(county, store::record::seal::seal_pending)?;
    }
    Ok(())
}

/// Prints an archive's contents and the next step. Missing files make the command fail, as in a backup.
fn print_archive_summary(made: &BackupSummary, next: &str) -> Result<(), CommandFailure> {
    let care = "Keep it where nobody else can read it: people's names and the county's key are in it.";
    say(&format!("{}{care}\n{next}", backup::describe_contents(made)))?;
    if made.missing.is_empty() {
        return Ok(());
    }
    Err(anyhow!("the archive lacks files that are missing or damaged here: {}", made.missing.join(", ")).into())
}

/// Fails while scanned sheet photos await confirmation, because archives do not include them.
fn check_no_pending_photos(db: &Db, county: &County) -> Result<(), CommandFailure> {
    let today = app::App::county_time_zone(county).local_day_of(installation::now());
    match db.read_blocking(county.id, move |tx| store::pile::count_pending_photos(tx, today))? {
        None => Ok(()),
        Some((photos, until)) => Err(CommandFailure::from_usage_error(anyhow!(
            "{photos} photos of tick sheets wait in {}, and a move would lose them. Let the staff confirm or delete them while the county \
             is open, or move after {until}, when they expire",
            county.name
        ))),
    }
}

/// Rewrites the archive of a move-out, replacing an earlier archive from which the files in `lacked` were missing.
fn rewrite_archive(
    settings: &Settings,
    db: &Db,
    county: &County,
    target: &Path,
    lacked: &[String],
) -> Result<BackupSummary, CommandFailure> {
    let name = target.file_name().unwrap_or_default().to_string_lossy();
    let beside = target.with_file_name(format!(".{name}.again"));
    // A killed command may have left this file behind.
    let _ = std::fs::remove_file(&beside);
    let made = county_archive::write_county_archive(settings, db, county, &beside)?;
    let lacked: BTreeSet<&String> = lacked.iter().collect();
    if made.missing.iter().any(|file| !lacked.contains(file)) {
        std::fs::remove_file(&beside)?;
        return Err(anyhow!(
            "{} stays, because it holds files that are unreadable here now; bring those back too",
            target.display()
        )
        .into());
    }
    let named = std::fs::rename(&beside, target).and_then(|()| backup::sync_folder(target));
    named.with_context(|| format!("{} cannot be replaced", target.display()))?;
    Ok(BackupSummary { path: target.to_owned(), ..made })
}

fn move_county_out(settings: &Settings, db: &Db, county: &County, target: &Path) -> Result<(), CommandFailure> {
    let earlier =
        changes::find_time_writes_stopped(settings, &db.read_blocking(county.id, store::custody::get_hosting_status)?)?;
    let lacked = earlier.and_then(|stopped| proof::find_missing_files(settings, target, county, stopped));
    if lacked.is_none() {
        check_backup_target_usable(target)?;
    }
    county_archive::read_existing_secret(settings)?;
    if read_county_hosting_state(db, county.id)? == CountyHostingState::Closed {
        return Err(CommandFailure::from_usage_error(anyhow!(
            "{} has closed; `wugong county backup` writes its archive",
            county.name
        )));
    }
    check_no_pending_photos(db, county)?;
    let host = county.host.clone();
    let made = with_county_paused(db, county.id, || {
        // Check again, because a photo may have been uploaded while the county was being paused.
        check_no_pending_photos(db, county)?;
        seal_pending_entries(db, county.id)?;
        let stopped = earlier.unwrap_or_else(|| installation::now().millis());
        let made = match &lacked {
            Some(lacked) => rewrite_archive(settings, db, county, target, lacked)?,
            None => county_archive::write_county_archive(settings, db, county, target)?,
        };
        update_county_hosting_record(db, county.id, move |old| CountyHostingStatus {
            state: CountyHostingState::Moved,
            host: host.clone(),
            ..old
        })?;
        changes::log_county_moved_or_closed(settings, db, county.id, Some(stopped))?;
        Ok(made)
    })?;
    let next = if made.missing.is_empty() {
        "Run `wugong county move-in` at the new installation, then `wugong county redirect` here."
    } else {
        "Some files are unreadable. Bring them back and repeat this command before `wugong county move-in`."
    };
    print_archive_summary(&made, &format!("The county takes no more writes here. {next}\n"))
}

fn close_county(settings: &Settings, db: &Db, county: &County, folder: &Path) -> Result<(), CommandFailure> {
    if folder.symlink_metadata().is_ok() {
        return Err(CommandFailure::from_usage_error(anyhow!(
            "{} is there already; nothing is overwritten",
            folder.display()
        )));
    }
    if matches!(read_county_hosting_state(db, county.id)?, CountyHostingState::Moved | CountyHostingState::Closed) {
        return Err(CommandFailure::from_usage_error(anyhow!("{} has moved or closed already", county.name)));
    }
    let notices = db.read_blocking(county.id, store::retirement::list_active)?;
    let Some(notice) = notices.into_iter().find(|one| one.function == RetirableFeature::Installation) else {
        return Err(CommandFailure::from_usage_error(anyhow!(
            "{} has given no notice of closing. A county officer gives it at /operator/retirements",
            county.name
        )));
    };
    if !notice.is_in_effect(app::App::county_time_zone(county).local_day_of(installation::now())) {
        return Err(CommandFailure::from_usage_error(anyhow!(
            "the notice of {} runs until {}; close it after that day",
            county.name,
            notice.until
        )));
    }
    county_archive::read_existing_secret(settings)?;
    let app = serve::build_app(settings, db, None, settings.base_url.clone().unwrap_or_default())?;
    let (code, host, note) = (&county.division_code, county.host.clone(), Some(notice.alternative));
    installation::create_private_folder(folder)?;
    let made = with_county_paused(db, county.id, || {
        seal_pending_entries(db, county.id)?;
        let stopped = installation::now().millis();
        // Silence logging: a log line for each copied page would bury the command's output.
        let silent = tracing::subscriber::NoSubscriber::default();
        let pages = folder.join(format!("public-{code}"));
        tracing::subscriber::with_default(silent, || crate::public_copy::write_static_site_copy(&app, county, &pages))?;
        crate::cli::export(settings, &folder.join(format!("record-{code}.jsonl")), Some(code.as_str()))?;
        let made = county_archive::write_county_archive(settings, db, county, &folder.join("backup.zip"))?;
        update_county_hosting_record(db, county.id, move |old| CountyHostingStatus {
            state: CountyHostingState::Closed,
            host: host.clone(),
            note: note.clone(),
            ..old
        })?;
        changes::log_county_moved_or_closed(settings, db, county.id, Some(stopped))?;
        Ok(made)
    })?;
    print_archive_summary(
        &made,
        "The county is closed. The folder is for the office that takes over the data. Only public-* may be published.\n",
    )
}

fn resume_county(settings: &Settings, db: &Db, county: &County, take_back: bool) -> Result<(), CommandFailure> {
    if !take_back
        && matches!(read_county_hosting_state(db, county.id)?, CountyHostingState::Moved | CountyHostingState::Closed)
    {
        return Err(CommandFailure::from_usage_error(anyhow!(
            "{} has moved out or closed. If it runs nowhere else, add --take-back; what was written elsewhere is not here",
            county.name
        )));
    }
    set_county_hosting_state(db, county.id, CountyHostingState::Open)?;
    if take_back {
        changes::log_hosting_state(settings, db, county.id)?;
    }
    staging::delete_staging_folder(settings, county.id)?;
    say(&format!("{} is open.\n", county.name))
}

/// Deletes the files that restores of the county left in the data folder. The file `proof` is kept, because it may be
/// the only archive.
fn delete_restore_leftovers(settings: &Settings, county: &County, proof: &Path) -> anyhow::Result<()> {
    let undeleted = |path: &Path| format!("{} cannot be deleted", path.display());
    staging::delete_staging_folder(settings, county.id)?;
    let folder = settings.data.join(REPLACED_DATA_ARCHIVE_FOLDER);
    if !folder.exists() {
        return Ok(());
    }
    let (own, proof) = (format!("county-{}-", county.division_code), proof.canonicalize()?);
    for entry in std::fs::read_dir(&folder).with_context(|| format!("{} cannot be read", folder.display()))? {
        let path = entry?.path();
        // The name of an archive left by a killed command begins with a dot.
        let is_own = path.file_name().unwrap_or_default().to_string_lossy().trim_start_matches('.').starts_with(&own);
        if is_own && path.canonicalize().ok().as_ref() != Some(&proof) {
            std::fs::remove_file(&path).with_context(|| undeleted(&path))?;
        }
    }
    Ok(())
}

fn delete_departed_county_data(
    settings: &Settings,
    db: &Db,
    county: &County,
    archive: &Path,
) -> Result<(), CommandFailure> {
    let custody = db.read_blocking(county.id, store::custody::get_hosting_status)?;
    if custody.state != CountyHostingState::Closed && custody.address.is_none() {
        let why = match custody.state {
            CountyHostingState::Moved => {
                "has moved out, but its links lead nowhere yet; run `wugong county redirect` first"
            }
            _ => "has neither moved out nor closed, so its data stays",
        };
        return Err(CommandFailure::from_usage_error(anyhow!("{} {why}", county.name)));
    }
    proof::check_archive_complete(settings, db, county, &custody, archive)?;
    let mut said = format!("The rows of {} are deleted. A worker deletes its files within eight days.\n", county.name);
    if custody.state == CountyHostingState::Moved {
        let label = redirect::deleted_county_display_name(&custody);
        said.push_str(&format!("To correct its redirect, run `wugong county redirect ADDRESS --county {label}`.\n"));
    }
    if installation::list_counties(db)?.len() == 1 {
        said.push_str(
            "No county is left, so no new backup replaces the last one, and no prune deletes it. Stop the timer with \
             `systemctl disable --now wugong-backup.timer`, and delete the backups and their copies. Keep the archive that you named.\n",
        );
    }
    delete_restore_leftovers(settings, county, archive)?;
    changes::log_county_data_deleted(settings, custody)?;
    store::copy::county::remove_county(&settings.database, county.id).context("the rows of the county")?;
    // Updating the county's `custody` (hosting state) row raises its version, which makes the servers reload it.
    update_county_hosting_record(db, county.id, |old| CountyHostingStatus { wrapped_key: None, ..old })?;
    say(&said)
}

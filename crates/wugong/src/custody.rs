//! The commands that back up, restore, move and close one county while the others go on (`docs/moving-a-county.md`).

mod arrive;
pub(crate) mod changes;
pub(crate) mod excerpt;
mod proof;
mod redirect;
mod stage;

use crate::backup::{self, Made};
use crate::cli::say;
use crate::settings::Settings;
use crate::{Failure, installation, serve};
use anyhow::{Context, anyhow};
use civic::id::CountyId;
use civic::people::sign_in::Secret;
use civic::retirement::Function;
use clap::{Args, Subcommand};
use std::collections::BTreeSet;
use std::fs::{File, TryLockError};
use std::path::{Path, PathBuf};
use store::custody::{Custody, State};
use store::people::county::County;
use store::{Db, Quiet};

/// The folder, in the data folder, of the archives of what a restore replaced.
const REPLACED: &str = "replaced";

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
    Restore(arrive::Arrival),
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
        arrival: arrive::Arrival,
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

/// Runs one of them.
pub fn run(settings: &Settings, command: &Command) -> Result<(), Failure> {
    match command {
        Command::Backup { target, which } => {
            let (db, county) = find(settings, which)?;
            vacant(target)?;
            report(&excerpt::write(settings, &db, &county, target)?, "")
        }
        Command::Restore(arrival) => say(&arrive::restore(settings, arrival)?),
        Command::MoveIn { arrival, host } => say(&arrive::move_in(settings, arrival, host.as_deref())?),
        Command::MoveOut { target, which } => {
            alone(settings, which, |db, county| move_out(settings, db, county, target))
        }
        Command::Redirect { address, which } => redirect::run(settings, which.county.as_deref(), address),
        Command::Close { folder, which } => alone(settings, which, |db, county| close(settings, db, county, folder)),
        Command::Resume { take_back, which } => {
            alone(settings, which, |db, county| resume(settings, db, county, *take_back))
        }
        Command::Forget { archive, which } => {
            alone(settings, which, |db, county| forget(settings, db, county, archive))
        }
    }
}

fn find(settings: &Settings, which: &Which) -> Result<(Db, County), Failure> {
    let db = serve::ready(settings, false)?.unfenced();
    let county = installation::county(&db, which.county.as_deref())?;
    Ok((db, county))
}

/// Runs `work` under the county's lock.
fn alone(
    settings: &Settings,
    which: &Which,
    work: impl FnOnce(&Db, &County) -> Result<(), Failure>,
) -> Result<(), Failure> {
    let (db, county) = find(settings, which)?;
    let _lock = lock(settings, county.id)?;
    work(&db, &county)
}

/// Where a county stands at this installation.
pub fn state(db: &Db, county: CountyId) -> store::Result<State> {
    Ok(db.read_now(county, store::custody::get)?.state)
}

/// Runs a command on the named county and prints its answer. If the county takes no writes, the error says why and what helps.
pub(crate) fn with_county(
    settings: &Settings,
    named: Option<&str>,
    work: impl FnOnce(&Db, &County) -> Result<String, Failure>,
) -> Result<(), Failure> {
    let db = serve::ready(settings, false)?;
    let county = installation::county(&db, named)?;
    let failure = match work(&db, &county) {
        Ok(said) => return say(&said),
        Err(failure) if failure.is_busy() => failure,
        Err(failure) => return Err(failure),
    };
    let why = match state(&db, county.id) {
        Ok(State::Paused) => {
            "is paused. Wait for the command that is at work on it; if that was killed, run `wugong county resume`"
        }
        Ok(State::Moved) => {
            "has moved out. Make the change at its new installation; if it runs nowhere else, `wugong county resume --take-back` opens it"
        }
        Ok(State::Closed) => "has closed. `wugong county resume --take-back` opens it again",
        Ok(State::Open | State::Pausing) | Err(_) => return Err(failure),
    };
    Err(anyhow!("nothing was changed, because {} {why}", county.name).into())
}

/// The key of a county, as the servers have it. It never makes a secret.
pub(crate) fn key(settings: &Settings, db: &Db, county: CountyId) -> Result<Secret, Failure> {
    let wrapped = db.read_now(county, store::custody::get)?.wrapped_key;
    Ok(site::frame::county_key(&excerpt::secret(settings)?, county, wrapped))
}

fn change(db: &Db, county: CountyId, new: impl Fn(Custody) -> Custody + Send + 'static) -> store::Result<()> {
    db.write_now(county, move |tx| {
        let custody = new(store::custody::get(tx)?);
        store::custody::put(tx, &custody)?;
        Ok(tx.commit_quiet(Quiet::Custody, ()))
    })
}

fn set_state(db: &Db, county: CountyId, state: State) -> store::Result<()> {
    change(db, county, move |old| Custody { state, host: None, address: None, note: None, ..old })
}

/// Keeps a second command away from the county until the answer is dropped. All machines of an installation share the folder of files.
fn lock(settings: &Settings, county: CountyId) -> Result<File, Failure> {
    installation::make_private(&settings.data)?;
    let folder = settings.data.join("files");
    std::fs::create_dir_all(&folder)?;
    let path = folder.join(format!("county-{county}.lock"));
    let file = File::options().create(true).append(true).open(&path).with_context(|| path.display().to_string())?;
    match file.try_lock() {
        Ok(()) => Ok(file),
        Err(TryLockError::WouldBlock) => {
            Err(anyhow!("another command is at work on this county; wait for its end").into())
        }
        Err(TryLockError::Error(error)) => Err(error.into()),
    }
}

/// Refuses a target that a backup would refuse, before anybody is paused for it.
fn vacant(target: &Path) -> Result<(), Failure> {
    if !target.is_dir() && target.symlink_metadata().is_ok() {
        return Err(Failure::usage(anyhow!("{} is there already; nothing is overwritten", target.display())));
    }
    Ok(())
}

/// Waits until every server has read counties and custodies anew, and has written down the openings that it held.
fn let_servers_notice() {
    std::thread::sleep(std::time::Duration::from_millis(site::frame::ONLY_MS.unsigned_abs() + 1000));
}

/// Waits until the workers have noted the end of the jobs that they claimed, for as long as one claim lasts. A message whose end meets
/// the fence would be sent again.
fn let_jobs_end(db: &Db, county: CountyId) -> store::Result<()> {
    const LOOK_MS: u16 = 100;
    for _ in 0..store::jobs::CLAIM_MS / i64::from(LOOK_MS) {
        let now = installation::now();
        if !db.read_now(county, move |tx| store::custody::any_job_claimed(tx, now))? {
            return Ok(());
        }
        std::thread::sleep(std::time::Duration::from_millis(LOOK_MS.into()));
    }
    tracing::warn!("a job of the county has not ended; it will be done again");
    Ok(())
}

/// Runs `work` while the store refuses the county's writes. `work` sets the state that follows. If it fails, an open county opens again.
fn paused<T>(db: &Db, county: CountyId, work: impl FnOnce() -> Result<T, Failure>) -> Result<T, Failure> {
    let before = state(db, county)?;
    let stop = || -> Result<(), Failure> {
        if matches!(before, State::Open | State::Pausing) {
            set_state(db, county, State::Pausing)?;
            let_servers_notice();
            let_jobs_end(db, county)?;
            set_state(db, county, State::Paused)?;
        }
        Ok(())
    };
    let result = stop().and_then(|()| work());
    if result.is_err()
        && before == State::Open
        && let Err(error) = set_state(db, county, State::Open)
    {
        tracing::error!(%error, "the county may still be paused; run `wugong county resume`");
    }
    result
}

/// Seals what waits, so that the last archive ends with a seal over everything.
fn seal(db: &Db, county: CountyId) -> store::Result<()> {
    while db.read_now(county, store::record::seal::any)? {
        db.write_now(county, store::record::seal::waiting)?;
    }
    Ok(())
}

/// Says what an archive holds and what comes next. Missing files make the command fail, as they do a backup.
fn report(made: &Made, next: &str) -> Result<(), Failure> {
    let care = "Keep it where nobody else can read it: people's names and the county's key are in it.";
    say(&format!("{}{care}\n{next}", backup::contents(made)))?;
    if made.missing.is_empty() {
        return Ok(());
    }
    Err(anyhow!("the archive lacks files that are missing or damaged here: {}", made.missing.join(", ")).into())
}

/// Refuses while photos of tick sheets wait, because no archive holds them.
fn no_photo_waits(db: &Db, county: &County) -> Result<(), Failure> {
    let today = site::App::zone(county).day(installation::now());
    match db.read_now(county.id, move |tx| store::pile::waiting(tx, today))? {
        None => Ok(()),
        Some((photos, until)) => Err(Failure::usage(anyhow!(
            "{photos} photos of tick sheets wait in {}, and a move would lose them. Let the staff confirm or delete them while the county \
             is open, or move after {until}, when they expire",
            county.name
        ))),
    }
}

/// Writes the archive of a move anew, in the place of one that lacks the files `lacked`.
fn write_again(
    settings: &Settings,
    db: &Db,
    county: &County,
    target: &Path,
    lacked: &[String],
) -> Result<Made, Failure> {
    let name = target.file_name().unwrap_or_default().to_string_lossy();
    let beside = target.with_file_name(format!(".{name}.again"));
    // Left by a command that was killed.
    let _ = std::fs::remove_file(&beside);
    let made = excerpt::write(settings, db, county, &beside)?;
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
    Ok(Made { path: target.to_owned(), ..made })
}

fn move_out(settings: &Settings, db: &Db, county: &County, target: &Path) -> Result<(), Failure> {
    let earlier = changes::stopped(settings, &db.read_now(county.id, store::custody::get)?)?;
    let lacked = earlier.and_then(|stopped| proof::lacking(target, county, stopped));
    if lacked.is_none() {
        vacant(target)?;
    }
    excerpt::secret(settings)?;
    if state(db, county.id)? == State::Closed {
        return Err(Failure::usage(anyhow!("{} has closed; `wugong county backup` writes its archive", county.name)));
    }
    no_photo_waits(db, county)?;
    let host = county.host.clone();
    let made = paused(db, county.id, || {
        // One may have come while the pause began.
        no_photo_waits(db, county)?;
        seal(db, county.id)?;
        let stopped = earlier.unwrap_or_else(|| installation::now().millis());
        let made = match &lacked {
            Some(lacked) => write_again(settings, db, county, target, lacked)?,
            None => excerpt::write(settings, db, county, target)?,
        };
        change(db, county.id, move |old| Custody { state: State::Moved, host: host.clone(), ..old })?;
        changes::note_left(settings, db, county.id, Some(stopped))?;
        Ok(made)
    })?;
    let next = if made.missing.is_empty() {
        "Run `wugong county move-in` at the new installation, then `wugong county redirect` here."
    } else {
        "Some files are unreadable. Bring them back and repeat this command before `wugong county move-in`."
    };
    report(&made, &format!("The county takes no more writes here. {next}\n"))
}

fn close(settings: &Settings, db: &Db, county: &County, folder: &Path) -> Result<(), Failure> {
    if folder.symlink_metadata().is_ok() {
        return Err(Failure::usage(anyhow!("{} is there already; nothing is overwritten", folder.display())));
    }
    if matches!(state(db, county.id)?, State::Moved | State::Closed) {
        return Err(Failure::usage(anyhow!("{} has moved or closed already", county.name)));
    }
    let notices = db.read_now(county.id, store::retirement::standing)?;
    let Some(notice) = notices.into_iter().find(|one| one.function == Function::Installation) else {
        return Err(Failure::usage(anyhow!(
            "{} has given no notice of closing. A county officer gives it at /operator/retirements",
            county.name
        )));
    };
    if !notice.in_effect(site::App::zone(county).day(installation::now())) {
        return Err(Failure::usage(anyhow!(
            "the notice of {} runs until {}; close it after that day",
            county.name,
            notice.until
        )));
    }
    excerpt::secret(settings)?;
    let app = serve::assemble(settings, db, None, settings.base_url.clone().unwrap_or_default())?;
    let (code, host, note) = (&county.division_code, county.host.clone(), Some(notice.alternative));
    installation::make_private(folder)?;
    let made = paused(db, county.id, || {
        seal(db, county.id)?;
        let stopped = installation::now().millis();
        // One log line for each copied page would bury what the command says.
        let silent = tracing::subscriber::NoSubscriber::default();
        let pages = folder.join(format!("public-{code}"));
        tracing::subscriber::with_default(silent, || crate::public_copy::write(&app, county, &pages))?;
        crate::cli::export(settings, &folder.join(format!("record-{code}.jsonl")), Some(code.as_str()))?;
        let made = excerpt::write(settings, db, county, &folder.join("backup.zip"))?;
        change(db, county.id, move |old| Custody {
            state: State::Closed,
            host: host.clone(),
            note: note.clone(),
            ..old
        })?;
        changes::note_left(settings, db, county.id, Some(stopped))?;
        Ok(made)
    })?;
    report(
        &made,
        "The county is closed. The folder is for the office that takes over the data. Only public-* may be published.\n",
    )
}

fn resume(settings: &Settings, db: &Db, county: &County, take_back: bool) -> Result<(), Failure> {
    if !take_back && matches!(state(db, county.id)?, State::Moved | State::Closed) {
        return Err(Failure::usage(anyhow!(
            "{} has moved out or closed. If it runs nowhere else, add --take-back; what was written elsewhere is not here",
            county.name
        )));
    }
    set_state(db, county.id, State::Open)?;
    if take_back {
        changes::note(settings, db, county.id)?;
    }
    say(&format!("{} is open.\n", county.name))
}

/// Deletes what restores of the county left in the data folder. `proof` stays, because it may be the only archive.
fn delete_copies(settings: &Settings, county: &County, proof: &Path) -> anyhow::Result<()> {
    let undeleted = |path: &Path| format!("{} cannot be deleted", path.display());
    let staged = stage::folder_of(settings, county.id);
    if staged.exists() {
        std::fs::remove_dir_all(&staged).with_context(|| undeleted(&staged))?;
    }
    let folder = settings.data.join(REPLACED);
    if !folder.exists() {
        return Ok(());
    }
    let (own, proof) = (format!("county-{}-", county.division_code), proof.canonicalize()?);
    for entry in std::fs::read_dir(&folder).with_context(|| format!("{} cannot be read", folder.display()))? {
        let path = entry?.path();
        // An archive whose command was killed begins with a dot.
        let is_own = path.file_name().unwrap_or_default().to_string_lossy().trim_start_matches('.').starts_with(&own);
        if is_own && path.canonicalize().ok().as_ref() != Some(&proof) {
            std::fs::remove_file(&path).with_context(|| undeleted(&path))?;
        }
    }
    Ok(())
}

fn forget(settings: &Settings, db: &Db, county: &County, archive: &Path) -> Result<(), Failure> {
    let custody = db.read_now(county.id, store::custody::get)?;
    if custody.state != State::Closed && custody.address.is_none() {
        let why = match custody.state {
            State::Moved => "has moved out, but its links lead nowhere yet; run `wugong county redirect` first",
            _ => "has neither moved out nor closed, so its data stays",
        };
        return Err(Failure::usage(anyhow!("{} {why}", county.name)));
    }
    proof::check(settings, db, county, &custody, archive)?;
    let mut said = format!("The rows of {} are deleted. A worker deletes its files within eight days.\n", county.name);
    if custody.state == State::Moved {
        let label = redirect::label(&custody);
        said.push_str(&format!("To correct its redirect, run `wugong county redirect ADDRESS --county {label}`.\n"));
    }
    if installation::counties(db)?.len() == 1 {
        said.push_str(
            "No county is left, so no new backup replaces the last one, and no prune deletes it. Stop the timer with \
             `systemctl disable --now wugong-backup.timer`, and delete the backups and their copies. Keep the archive that you named.\n",
        );
    }
    delete_copies(settings, county, archive)?;
    changes::note_forgotten(settings, custody)?;
    store::copy::county::remove(&settings.database, county.id).context("the rows of the county")?;
    // The new version tells the servers.
    change(db, county.id, |old| Custody { wrapped_key: None, ..old })?;
    say(&said)
}

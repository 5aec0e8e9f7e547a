//! The commands that back up, restore, move and close one county while the others go on (`docs/moving-a-county.md`).

mod arrive;
pub(crate) mod changes;
pub(crate) mod excerpt;
mod stage;

use crate::backup::{self, Made};
use crate::cli::say;
use crate::settings::Settings;
use crate::{Failure, installation, restore, serve};
use anyhow::{Context, anyhow};
use axum::http::Uri;
use civic::id::CountyId;
use civic::people::sign_in::Secret;
use civic::retirement::Function;
use clap::{Args, Subcommand};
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
            report(&excerpt::write(settings, &db, &county, target)?, "")
        }
        Command::Restore(arrival) => say(&arrive::restore(settings, arrival)?),
        Command::MoveIn { arrival, host } => say(&arrive::move_in(settings, arrival, host.as_deref())?),
        Command::MoveOut { target, which } => {
            alone(settings, which, |db, county| move_out(settings, db, county, target))
        }
        Command::Redirect { address, which } => {
            alone(settings, which, |db, county| redirect(settings, db, county, address))
        }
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
    say(&format!("{}{next}", backup::words(made)))?;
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

fn move_out(settings: &Settings, db: &Db, county: &County, target: &Path) -> Result<(), Failure> {
    vacant(target)?;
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
        let made = excerpt::write(settings, db, county, target)?;
        change(db, county.id, move |old| Custody { state: State::Moved, host: host.clone(), ..old })?;
        changes::note(settings, db, county.id)?;
        Ok(made)
    })?;
    report(
        &made,
        "The county takes no more writes here. Run `wugong county move-in` at the new installation, then `wugong county redirect` here.\n",
    )
}

/// Scheme, host and port of an address that has nothing else, and the host alone.
fn origin(address: &str) -> Option<(String, String)> {
    let address = address.trim().trim_end_matches('/').to_ascii_lowercase();
    let uri: Uri = address.parse().ok()?;
    let scheme = uri.scheme_str().filter(|scheme| ["https", "http"].contains(scheme))?;
    let host = uri.host().filter(|host| !host.is_empty())?;
    let port = uri.port_u16().map(|port| format!(":{port}")).unwrap_or_default();
    (address == format!("{scheme}://{host}{port}")).then(|| (address.clone(), host.to_owned()))
}

fn redirect(settings: &Settings, db: &Db, county: &County, address: &str) -> Result<(), Failure> {
    let (address, host) = origin(address).ok_or_else(|| {
        Failure::usage(anyhow!("`{address}` is no address of a site; write it as https://wugong.example.cn"))
    })?;
    if state(db, county.id)? != State::Moved {
        return Err(Failure::usage(anyhow!("{} has not moved out; run `wugong county move-out` first", county.name)));
    }
    if county.host.as_deref().is_some_and(|own| own.eq_ignore_ascii_case(&host)) {
        return Err(Failure::usage(anyhow!(
            "{host} is the county's name here, so the link would lead to itself. To keep the name, point it at the new servers"
        )));
    }
    let said = format!("Every link of {} now leads to {address}.\n", county.name);
    change(db, county.id, move |old| Custody { address: Some(address.clone()), ..old })?;
    changes::note(settings, db, county.id)?;
    say(&said)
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
        changes::note(settings, db, county.id)?;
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
        return Err(Failure::usage(anyhow!("{} is neither closed nor redirected, so its data stays", county.name)));
    }
    let head = db.read_now(county.id, store::record::export::head)?;
    if !restore::as_promised(&arrive::open(settings, archive)?.manifest, &county.id.to_string(), head) {
        return Err(Failure::usage(anyhow!(
            "{} does not hold {} up to its last seal. `wugong county backup` writes an archive that does",
            archive.display(),
            county.name
        )));
    }
    delete_copies(settings, county, archive)?;
    changes::note_forgotten(settings, custody)?;
    store::copy::county::remove(&settings.database, county.id).context("the rows of the county")?;
    // The new version tells the servers.
    change(db, county.id, |old| Custody { wrapped_key: None, ..old })?;
    say(&format!("The rows of {} are deleted. A worker deletes its files within eight days.\n", county.name))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_address_is_a_site_and_nothing_else() {
        assert_eq!(
            origin(" https://New.example.cn/ "),
            Some(("https://new.example.cn".into(), "new.example.cn".into()))
        );
        assert_eq!(origin("http://127.0.0.1:8081").unwrap().0, "http://127.0.0.1:8081");
        for bad in [
            "",
            "new.example.cn",
            "ftp://a.cn",
            "https://a.cn/x",
            "https://a.cn?x",
            "https://u@a.cn",
            "https://a.cn:x",
            "https://a b",
        ] {
            assert_eq!(origin(bad), None, "{bad}");
        }
    }
}

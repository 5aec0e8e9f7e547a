//! This crate holds the setup that every command needs: settings, the data folder, the database, the secret, and
//! the system's clock and randomness. It may depend on `app` and the crates below it, but not on a web crate or
//! `wugong`.

pub mod connection_client;
mod failure;
pub mod http_client;
pub mod machine;
pub mod new_county;
pub mod output;
pub mod packs;
mod provider;
pub mod region;
pub mod sentence;
pub mod settings;

pub use crate::failure::CommandFailure;
use crate::sentence::Sentence;
use crate::settings::{Settings, mask_password};
use anyhow::{Context, Result, anyhow, bail};
use civic::id::Entropy;
use civic::time::Timestamp;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicI64, Ordering};
use store::people::county::{self, County};
use store::{Db, DbOptions, Engine, UnitOfWork, WriteContext};

static CLOCK_SHIFT_MS: AtomicI64 = AtomicI64::new(0);

/// The installation's time. It differs from [`system_time`] only in a demo that was made with `--now`.
pub fn now() -> Timestamp {
    system_time().plus_millis(clock_shift_ms())
}

#[expect(clippy::disallowed_methods, reason = "the binary is where the clock is read")]
pub fn system_time() -> Timestamp {
    let since = std::time::SystemTime::now().duration_since(std::time::UNIX_EPOCH).unwrap_or_default();
    Timestamp::from_millis(i64::try_from(since.as_millis()).unwrap_or(i64::MAX))
}

/// How far [`now`] is ahead of [`system_time`].
pub fn clock_shift_ms() -> i64 {
    CLOCK_SHIFT_MS.load(Ordering::Relaxed)
}

/// Holds for the whole process, so that no command dates an entry of a demo by another clock than its server's.
pub fn set_clock_shift(shift_ms: i64) {
    CLOCK_SHIFT_MS.store(shift_ms, Ordering::Relaxed);
}

/// Runs one unit of work as the operator, who has no account. The unit of work is allowed to write nothing.
pub fn write_as_operator<T: Send + 'static>(
    db: &Db,
    county: &County,
    f: impl Fn(&mut UnitOfWork<'_, '_>) -> store::Result<T> + Send + 'static,
) -> store::Result<T> {
    db.write_blocking(
        county.id,
        WriteContext::for_system_or_operator(now(), &app::App::county_time_zone(county))
            .into_transaction_closure(|| OsEntropy, f),
    )
}

/// Cryptographic randomness from the operating system.
#[derive(Clone, Copy, Debug, Default)]
pub struct OsEntropy;

impl Entropy for OsEntropy {
    #[expect(clippy::expect_used, reason = "a program that cannot draw chance must not go on with foreseeable codes")]
    fn fill(&mut self, bytes: &mut [u8]) {
        getrandom::fill(bytes).expect("the operating system gives random bytes");
    }
    fn serial(&mut self) -> u64 {
        store::serial::PROCESS_ID_COUNTER.next()
    }
}

/// Opens the database, creating the data folder if needed.
pub fn open_database(settings: &Settings) -> Result<Db> {
    create_private_folder(&settings.data)?;
    connect_to_database(settings)
}

pub fn describe_missing_county() -> Sentence {
    sentence!("command-no-county")
}

/// Opens a database that has a schema, and creates nothing. A missing or empty database gives
/// `CommandFailure::missing_database`.
pub fn open_existing_database(settings: &Settings) -> Result<Db, CommandFailure> {
    let empty = || {
        CommandFailure::missing_database(
            Sentence::about(database_display_name(settings), &describe_missing_county()).into(),
        )
    };
    if let Some(file) = sqlite_path(settings)
        && !file.try_exists().with_context(|| sentence!("command-unreadable", path = file.display()))?
    {
        return Err(empty());
    }
    let db = connect_to_database(settings)?;
    let waiting = store::migrate::list_pending(&db).with_context(|| sentence!("command-schema-unreadable"))?;
    if waiting.len() == store::migrate::migration_count() { Err(empty()) } else { Ok(db) }
}

/// The database for display: an absolute path, or a URL without its password.
pub fn database_display_name(settings: &Settings) -> String {
    match sqlite_path(settings) {
        Some(file) => std::path::absolute(&file).unwrap_or(file).display().to_string(),
        None => mask_password(&settings.database),
    }
}

/// Opens the database without creating the data folder.
pub fn connect_to_database(settings: &Settings) -> Result<Db> {
    let options = DbOptions { url: settings.database.clone(), threads: settings.database_threads };
    let db = Db::open(&options).map_err(|error| anyhow!(sentence!("command-database-closed", error)))?;
    db.start_sending_hints();
    Ok(db)
}

pub fn configured_engine(settings: &Settings) -> Engine {
    let url = &settings.database;
    if url.starts_with("postgres://") || url.starts_with("postgresql://") { Engine::Postgres } else { Engine::Sqlite }
}

/// The path of the database file; `None` on PostgreSQL.
pub fn sqlite_path(settings: &Settings) -> Option<PathBuf> {
    let path = settings.database.strip_prefix("sqlite:").unwrap_or(&settings.database);
    (configured_engine(settings) == Engine::Sqlite).then(|| PathBuf::from(path))
}

/// Creates a folder that only its owner can access, because it holds people's names and voices.
pub fn create_private_folder(folder: &Path) -> Result<()> {
    if folder.is_dir() {
        return Ok(());
    }
    let mut builder = std::fs::DirBuilder::new();
    builder.recursive(true);
    #[cfg(unix)]
    std::os::unix::fs::DirBuilderExt::mode(&mut builder, 0o700);
    builder.create(folder).with_context(|| sentence!("command-folder-unmade", path = folder.display()))
}

/// Reads the installation's secret, creating it at the first start. Private columns and printed cards depend on it.
pub fn load_or_create_secret(path: &Path) -> Result<[u8; 32]> {
    <[u8; 32]>::try_from(read_or_create_key_file(path, &OsEntropy.token())?)
        .map_err(|_| anyhow!(sentence!("command-secret-unusable", cause = describe_unusable_secret(path))))
}

pub fn read_secret(path: &Path) -> Option<[u8; 32]> {
    std::fs::read(path).ok()?.try_into().ok()
}

/// Lets the database use its private columns, if the secret exists. The schema must be current.
pub fn unlock_database(db: &Db, secret_file: &Path) {
    if let Some(secret) = read_secret(secret_file) {
        db.set_secret(secret);
    }
}

/// Fails if a county is encrypted under another secret. It ignores every other fault, such as a schema from before encryption.
pub fn check_secret_fits(settings: &Settings, secret: Option<[u8; 32]>) -> Result<()> {
    let Ok(db) = connect_to_database(settings) else { return Ok(()) };
    if let Some(secret) = secret {
        db.set_secret(secret);
    }
    let counties = db.run_on_shared_tables_blocking(false, store::people::county::list_ids).unwrap_or_default();
    let mut faults = counties.into_iter().filter_map(|id| db.read_blocking(id, store::encrypted::check_secret).err());
    faults
        .find(store::encrypted::is_missing_secret)
        .map_or(Ok(()), |error| Err(explain_secret_error(error.into(), &settings.secret_file)))
}

/// The store knows only that it lacks the right secret. This says what is wrong with the file, and leaves other errors alone.
pub fn explain_secret_error(error: anyhow::Error, secret_file: &Path) -> anyhow::Error {
    if !error.downcast_ref().is_some_and(store::encrypted::is_missing_secret) {
        return error;
    }
    let cause = sentence!("command-secret-needed", cause = describe_unusable_secret(secret_file));
    anyhow!(sentence!("command-secret-unusable", cause))
}

/// Call it only for a file that did not unlock the database.
pub fn describe_unusable_secret(secret_file: &Path) -> Sentence {
    let path = secret_file.display();

    match std::fs::read(secret_file) {
        Ok(bytes) if bytes.len() == 32 => sentence!("command-secret-other", path),
        Ok(bytes) => sentence!("command-secret-size", path, n = bytes.len()),
        Err(error) if error.kind() == std::io::ErrorKind::NotFound => sentence!("command-secret-missing", path),
        Err(error) => sentence!("command-secret-closed", path, error),
    }
}

/// Encrypts the private columns that an older release stored. Fails if they are encrypted under another secret.
pub fn encrypt_older_rows(db: &Db) -> Result<()> {
    let mut has_changed = false;
    for county in list_reachable_counties(db)? {
        has_changed |= store::encrypted::encrypt_older_rows(db, county.id).context(county.name)?;
    }
    if has_changed && let Err(error) = store::encrypted::purge_clear_values(db) {
        eprintln!("wugong: {}", sentence!("command-clear-values", error));
    }
    Ok(())
}

/// Returns the file's bytes. If it is missing, it is created with `fresh`, for its owner alone.
pub fn read_or_create_key_file(path: &Path, fresh: &[u8]) -> Result<Vec<u8>> {
    match std::fs::read(path) {
        Err(error) if error.kind() == std::io::ErrorKind::NotFound => {}
        read => return read.with_context(|| sentence!("command-secret-unreadable", path = path.display())),
    }
    if let Some(folder) = path.parent().filter(|folder| !folder.as_os_str().is_empty()) {
        create_private_folder(folder)?;
    }
    // Write a temporary file and hard-link it into place, so that two processes starting at once get the same secret.
    let part = path.with_extension(format!("{:016x}.part", OsEntropy.below(u64::MAX)));
    let write = || -> std::io::Result<()> {
        let mut options = std::fs::OpenOptions::new();
        options.write(true).create(true).truncate(true);
        #[cfg(unix)]
        std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
        let mut file = options.open(&part)?;
        file.write_all(fresh)?;
        file.sync_all()
    };
    write().with_context(|| sentence!("command-secret-unwritable", path = path.display()))?;
    let linked = std::fs::hard_link(&part, path);
    let _ = std::fs::remove_file(&part);
    match linked {
        Ok(()) => {
            // Data that is encrypted next must not outlive its key in a power cut.
            std::path::absolute(path)?.parent().map_or(Ok(()), |folder| std::fs::File::open(folder)?.sync_all())?;
            Ok(fresh.to_vec())
        }
        Err(error) if error.kind() == std::io::ErrorKind::AlreadyExists => Ok(std::fs::read(path)?),
        Err(error) => Err(error).with_context(|| sentence!("command-secret-unwritable", path = path.display())),
    }
}

/// A secret cannot be checked against a county whose Citus node is away. It works with any schema.
pub fn has_unreachable_county(db: &Db) -> Result<bool> {
    Ok(db.run_on_shared_tables_blocking(false, county::list_ids)?.into_iter().any(|id| !db.is_county_reachable(id)))
}

/// Leaves out the counties whose Citus node is away.
pub fn list_reachable_counties(db: &Db) -> Result<Vec<County>> {
    Ok(list_counties(db)?.into_iter().filter(|county| db.is_county_reachable(county.id)).collect())
}

pub fn list_counties(db: &Db) -> Result<Vec<County>> {
    Ok(db.run_on_shared_tables_blocking(false, county::list_all)?)
}

/// Lists all counties; fails if there is none.
pub fn list_counties_or_fail_if_none(db: &Db) -> Result<Vec<County>> {
    Some(list_counties(db)?).filter(|all| !all.is_empty()).with_context(describe_missing_county)
}

/// The county named by code, name or host, or the only one if `named` is `None`.
pub fn select_county(db: &Db, named: Option<&str>) -> Result<County> {
    let all = list_counties_or_fail_if_none(db)?;
    let list = || all.iter().map(|c| format!("{} {}", c.division_code, c.name)).collect::<Vec<_>>().join(", ");
    match named {
        None => match all.as_slice() {
            [only] => Ok(only.clone()),
            _ => bail!(sentence!("command-several-counties", list = list())),
        },
        Some(word) => all
            .iter()
            .find(|c| {
                crate::new_county::matches_division_code(&c.division_code, word)
                    || c.name == word
                    || c.host.as_deref() == Some(word)
            })
            .cloned()
            .ok_or_else(|| anyhow!(sentence!("command-unknown-county", word, list = list()))),
    }
}

pub const fn engine_name(db_engine: Engine) -> &'static str {
    match db_engine {
        Engine::Sqlite => "SQLite",
        Engine::Postgres => "PostgreSQL",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_secret_is_made_once_and_is_nobody_elses() {
        let folder = std::env::temp_dir().join(format!("wugong-secret-{}", std::process::id()));
        let _ = std::fs::remove_dir_all(&folder);
        let path = folder.join("secret");
        let secrets: Vec<[u8; 32]> = std::thread::scope(|scope| {
            let threads: Vec<_> = (0..8).map(|_| scope.spawn(|| load_or_create_secret(&path).unwrap())).collect();
            threads.into_iter().map(|t| t.join().unwrap()).collect()
        });
        assert!(secrets.iter().all(|one| *one == load_or_create_secret(&path).unwrap()));
        #[cfg(unix)]
        {
            use std::os::unix::fs::PermissionsExt;
            assert_eq!(std::fs::metadata(&path).unwrap().permissions().mode() & 0o777, 0o600);
            assert_eq!(std::fs::metadata(&folder).unwrap().permissions().mode() & 0o777, 0o700);
        }
        std::fs::write(&path, b"short").unwrap();
        assert!(load_or_create_secret(&path).unwrap_err().to_string().contains("32 bytes"));
        std::fs::remove_dir_all(&folder).unwrap();
    }
}

//! What every command begins with: the folder of data, the database, the secret, the clock and chance of this machine.

use crate::Failure;
use crate::settings::{Settings, without_password};
use anyhow::{Context, Result, anyhow, bail};
use civic::id::Chance;
use civic::time::Timestamp;
use std::io::Write;
use std::path::{Path, PathBuf};
use store::people::county::{self, County};
use store::{Db, Deed, Engine, Occasion, Options};

/// The clock of this machine.
#[expect(clippy::disallowed_methods, reason = "the binary is where the clock is read")]
pub fn now() -> Timestamp {
    let since = std::time::SystemTime::now().duration_since(std::time::UNIX_EPOCH).unwrap_or_default();
    Timestamp::from_millis(i64::try_from(since.as_millis()).unwrap_or(i64::MAX))
}

/// Writes one deed of the operator, who has no account. It may find nothing to write.
pub fn deed<T: Send + 'static>(
    db: &Db,
    county: &County,
    f: impl Fn(&mut Deed<'_, '_>) -> store::Result<T> + Send + 'static,
) -> store::Result<T> {
    db.write_now(county.id, Occasion::unattended(now(), &site::App::zone(county)).deed(|| Unforeseen, f))
}

/// Bytes that nobody can foresee, from the operating system.
#[derive(Clone, Copy, Debug, Default)]
pub struct Unforeseen;

impl Chance for Unforeseen {
    #[expect(clippy::expect_used, reason = "a program that cannot draw chance must not go on with foreseeable codes")]
    fn fill(&mut self, bytes: &mut [u8]) {
        getrandom::fill(bytes).expect("the operating system gives random bytes");
    }
    fn serial(&mut self) -> u64 {
        store::serial::PROCESS.next()
    }
}

/// Opens the database, and makes the folder of data where there is none.
pub fn open(settings: &Settings) -> Result<Db> {
    make_private(&settings.data)?;
    connect(settings)
}

/// The error of a command that finds no county.
pub const NO_COUNTY: &str = "there is no county here. Make a county with `wugong county create`, or bring one back with `wugong restore`. \
    If it lies elsewhere, name it with --settings, --data or --database";

/// Opens a database that has a schema, and makes nothing. A missing or empty database is [`Failure::empty`].
pub fn existing(settings: &Settings) -> Result<Db, Failure> {
    let empty = || Failure::empty(anyhow!("{}: {NO_COUNTY}", database_name(settings)));
    if let Some(file) = file_of(settings)
        && !file.try_exists().with_context(|| format!("{} cannot be read", file.display()))?
    {
        return Err(empty());
    }
    let db = connect(settings)?;
    let waiting = store::migrate::waiting(&db).context("the schema of the database cannot be read")?;
    if waiting.len() == store::migrate::total() { Err(empty()) } else { Ok(db) }
}

/// The database for an operator to read: an absolute path, or an address without its password.
pub fn database_name(settings: &Settings) -> String {
    match file_of(settings) {
        Some(file) => std::path::absolute(&file).unwrap_or(file).display().to_string(),
        None => without_password(&settings.database),
    }
}

/// Opens the database without making the folder of data.
pub(crate) fn connect(settings: &Settings) -> Result<Db> {
    let options = Options { url: settings.database.clone(), threads: settings.database_threads };
    let db = Db::open(&options).map_err(|error| anyhow!("the database cannot be opened: {error}"))?;
    db.send_hints();
    Ok(db)
}

/// Which engine the settings name.
pub fn engine_of(settings: &Settings) -> Engine {
    let url = &settings.database;
    if url.starts_with("postgres://") || url.starts_with("postgresql://") { Engine::Postgres } else { Engine::Sqlite }
}

/// The file of the database, on SQLite.
pub fn file_of(settings: &Settings) -> Option<PathBuf> {
    let path = settings.database.strip_prefix("sqlite:").unwrap_or(&settings.database);
    (engine_of(settings) == Engine::Sqlite).then(|| PathBuf::from(path))
}

/// A folder that only its owner can look into: people's names and voices lie there.
pub(crate) fn make_private(folder: &Path) -> Result<()> {
    if folder.is_dir() {
        return Ok(());
    }
    let mut builder = std::fs::DirBuilder::new();
    builder.recursive(true);
    #[cfg(unix)]
    std::os::unix::fs::DirBuilderExt::mode(&mut builder, 0o700);
    builder.create(folder).with_context(|| format!("the folder {} cannot be made", folder.display()))
}

/// The secret of the installation, made at the first start. Codes on paper are checked with it, so a lost secret means new cards.
pub fn secret(path: &Path) -> Result<[u8; 32]> {
    let known = |bytes: Vec<u8>| {
        <[u8; 32]>::try_from(bytes).map_err(|_| anyhow!("{} is no secret: it must hold 32 bytes", path.display()))
    };
    match std::fs::read(path) {
        Ok(bytes) => return known(bytes),
        Err(error) if error.kind() == std::io::ErrorKind::NotFound => {}
        Err(error) => return Err(error).with_context(|| format!("the secret {} cannot be read", path.display())),
    }
    if let Some(folder) = path.parent().filter(|folder| !folder.as_os_str().is_empty()) {
        make_private(folder)?;
    }
    // Written beside and linked into place, so that two programs that start at the same time end with the same secret.
    let fresh = Unforeseen.token();
    let part = path.with_extension(format!("{:016x}.part", Unforeseen.below(u64::MAX)));
    let write = || -> std::io::Result<()> {
        let mut options = std::fs::OpenOptions::new();
        options.write(true).create(true).truncate(true);
        #[cfg(unix)]
        std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
        let mut file = options.open(&part)?;
        file.write_all(&fresh)?;
        file.sync_all()
    };
    write().with_context(|| format!("the secret {} cannot be written", path.display()))?;
    let linked = std::fs::hard_link(&part, path);
    let _ = std::fs::remove_file(&part);
    match linked {
        Ok(()) => Ok(fresh),
        Err(error) if error.kind() == std::io::ErrorKind::AlreadyExists => known(std::fs::read(path)?),
        Err(error) => Err(error).with_context(|| format!("the secret {} cannot be written", path.display())),
    }
}

/// Every county of the installation.
pub fn counties(db: &Db) -> Result<Vec<County>> {
    Ok(db.shared_now(false, county::all)?)
}

/// Every county; an error if there is none.
pub fn some_counties(db: &Db) -> Result<Vec<County>> {
    Some(counties(db)?).filter(|all| !all.is_empty()).context(NO_COUNTY)
}

/// The county that a command is about: the one that is named by code, name or host, or the only one there is.
pub fn county(db: &Db, named: Option<&str>) -> Result<County> {
    let all = some_counties(db)?;
    let list = || all.iter().map(|c| format!("{} {}", c.division_code, c.name)).collect::<Vec<_>>().join(", ");
    match named {
        None => match all.as_slice() {
            [only] => Ok(only.clone()),
            _ => bail!("there are several counties, say which one with --county: {}", list()),
        },
        Some(word) => all
            .iter()
            .find(|c| {
                crate::county::is_code(&c.division_code, word) || c.name == word || c.host.as_deref() == Some(word)
            })
            .cloned()
            .ok_or_else(|| anyhow!("there is no county {word}; there are: {}", list())),
    }
}

/// The engine in a word.
pub const fn engine(db_engine: Engine) -> &'static str {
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
            let threads: Vec<_> = (0..8).map(|_| scope.spawn(|| secret(&path).unwrap())).collect();
            threads.into_iter().map(|t| t.join().unwrap()).collect()
        });
        assert!(secrets.iter().all(|one| *one == secret(&path).unwrap()));
        #[cfg(unix)]
        {
            use std::os::unix::fs::PermissionsExt;
            assert_eq!(std::fs::metadata(&path).unwrap().permissions().mode() & 0o777, 0o600);
            assert_eq!(std::fs::metadata(&folder).unwrap().permissions().mode() & 0o777, 0o700);
        }
        std::fs::write(&path, b"short").unwrap();
        assert!(secret(&path).unwrap_err().to_string().contains("32 bytes"));
        std::fs::remove_dir_all(&folder).unwrap();
    }
}

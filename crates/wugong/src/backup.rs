//! `wugong backup`: an online backup of the whole installation as one archive. A snapshot of the database comes first,
//! then the immutable files that its rows reference, so the archive is consistent.

use crate::archive::{self, BACKUP_FORMAT_ID, BackupWriter, Manifest, ManifestCounty, ManifestTable};
use crate::backup_key::BackupKey;
use crate::custody::county_archive::SingleCountyBackupData;
use crate::days::DemoClock;
use crate::erase_again;
use crate::nights::held_answers::{HELD_ANSWERS_PART, HeldAnswers};
use crate::progress::{ProgressLine, run_with_progress_spinner};
use anyhow::{Context, Result, bail};
use civic::hex::{decode_hex_exact, encode_hex};
use civic::id::Id;
use civic::time::{CountyTimeZone, Timestamp};
use installation::CommandFailure;
use installation::sentence;
use installation::settings::Settings;
use std::collections::{BTreeMap, BTreeSet};
use std::fs::File;
use std::io;
use std::path::{Path, PathBuf};
use store::backup::Backup;
use store::copy::{self, TableSchema};
use store::files::FileStore;
use store::{UnauditedWriteReason, Value};
use uuid::Uuid;

/// The name under which the installation's secret is stored in the archive, whatever its file is called on this
/// machine.
pub const SECRET_PART_NAME: &str = "secret";
/// Reading so few files again costs little, and finds their damage at once.
const ALWAYS_READ_FILES_MAX: usize = 200;

#[derive(Debug)]
pub struct BackupSummary {
    pub path: PathBuf,
    /// The archive's size in bytes.
    pub bytes: u64,
    /// The total number of rows in all tables.
    pub rows: u64,
    /// The number of files that rows reference.
    pub files: usize,
    /// Digests of the referenced files that could not be read.
    pub missing: Vec<String>,
    /// The counties, each with the head of its audit log.
    pub counties: Vec<ManifestCounty>,
}

pub(crate) enum BackupScope<'a> {
    Whole,
    County(&'a SingleCountyBackupData),
    /// Everything, but with the secret answers of the last night.
    Copy(&'a mut HeldAnswers),
}

/// Backs up the installation into a new file, or under a timestamped name if `target` is a folder.
pub fn create_backup(settings: &Settings, target: &Path, now: Timestamp) -> Result<BackupSummary> {
    create_archive(settings, target, now, None)
}

/// Like `create_backup`. If a `SingleCountyBackupData` is given, the archive holds only that county and is not recorded as a
/// backup of the installation.
pub(crate) fn create_archive(
    settings: &Settings,
    target: &Path,
    now: Timestamp,
    excerpt: Option<&SingleCountyBackupData>,
) -> Result<BackupSummary> {
    let path = if target.is_dir() { target.join(archive_file_name(settings, now)?) } else { target.to_owned() };
    if path.symlink_metadata().is_ok() {
        bail!("{} is there already; a backup overwrites nothing", path.display());
    }
    // Check that the SQLite file exists, because opening a missing database would create it.
    if let Some(file) = installation::sqlite_path(settings).filter(|file| !file.exists()) {
        bail!(sentence!("command-no-database", path = file.display(), why = installation::describe_missing_county()));
    }
    let file_name = path.file_name().and_then(|name| name.to_str()).context("the file needs a name")?;
    // Write under a temporary name until complete and synced, so that a file with a backup's name is never partial.
    let part = path.with_file_name(format!(".{file_name}.{}.part", std::process::id()));
    let made = write_archive_file(settings, &part, now, excerpt).and_then(|made| {
        if path.symlink_metadata().is_ok() {
            bail!("{} has come to be meanwhile", path.display());
        }
        std::fs::rename(&part, &path).with_context(|| format!("{} cannot be named", path.display()))?;
        sync_folder(&path).with_context(|| format!("the folder of {}", path.display()))?;
        Ok(made)
    });
    match made {
        Ok(made) => {
            let made = BackupSummary { path, ..made };
            // A failure to record the backup does not fail the backup.
            if excerpt.is_none()
                && let Err(error) = record_backup(settings, &made, now)
            {
                tracing::warn!("the backup is whole and could not be noted: {error:#}");
            }
            Ok(made)
        }
        Err(error) => {
            let _ = std::fs::remove_file(&part);
            Err(error)
        }
    }
}

/// Records the backup for each county that is still hosted here, for the operator's page and `wugong doctor`.
pub(crate) fn record_backup(settings: &Settings, made: &BackupSummary, now: Timestamp) -> Result<()> {
    let db = installation::connect_to_database(settings)?.to_operator_handle();
    // A database with pending migrations may lack the table, so a backup before a migration is not recorded.
    if !store::migrate::list_pending(&db)?.is_empty() {
        return Ok(());
    }
    for county in installation::list_counties(&db)? {
        // Skip a county that has moved or closed: the command that deletes it may hold its write lock for a long time.
        if crate::custody::read_county_hosting_state(&db, county.id)?.is_moved_or_closed() {
            continue;
        }
        let sealed = made.counties.iter().find(|of| of.id == county.id.to_string()).map_or(0, |of| of.sealed);
        let row = Backup {
            id: Id::generate(now, &mut installation::OsEntropy),
            at: now,
            bytes_len: i64::try_from(made.bytes)?,
            files_missing: i64::try_from(made.missing.len())?,
            sealed,
        };
        db.write_blocking(county.id, move |tx| {
            if !store::custody::get_hosting_status(tx)?.state.is_moved_or_closed() {
                store::backup::insert(tx, &row)?;
            }
            Ok::<_, store::Error>(tx.commit_unaudited(UnauditedWriteReason::Backup, ()))
        })?;
    }
    Ok(())
}

pub(crate) fn record_restored_backup(db: &store::Db, county: civic::id::CountyId, manifest: &Manifest) -> Result<()> {
    let at = Timestamp::from_millis(manifest.made_at);
    let row = Backup {
        id: Id::generate(at, &mut installation::OsEntropy),
        at,
        bytes_len: i64::try_from(manifest.parts.iter().map(|part| part.bytes).sum::<u64>())?,
        files_missing: i64::try_from(manifest.missing.len())?,
        sealed: manifest.counties.iter().find(|of| of.id == county.to_string()).map_or(0, |of| of.sealed),
    };

    Ok(db.write_blocking(county, move |tx| {
        store::backup::insert(tx, &row).map(|()| tx.commit_unaudited(UnauditedWriteReason::Backup, ()))
    })?)
}

/// A backup's file name, such as `wugong-2026-04-12-013000Z.zip`. It uses UTC, so that names sort by time in any time
/// zone.
pub(crate) fn backup_file_name(now: Timestamp) -> String {
    let day = CountyTimeZone::from_name("UTC").unwrap_or_else(CountyTimeZone::china).local_day_of(now);
    let seconds = now.millis().rem_euclid(86_400_000) / 1000;
    format!("wugong-{day}-{:02}{:02}{:02}Z.zip", seconds / 3600, seconds / 60 % 60, seconds % 60)
}

pub(crate) fn archive_file_name(settings: &Settings, now: Timestamp) -> Result<String> {
    Ok(backup_file_name(now) + BackupKey::load(settings)?.map_or("", |_| ".age"))
}

/// Syncs the parent folder, so that the file's name is durable.
pub(crate) fn sync_folder(path: &Path) -> io::Result<()> {
    let folder = path.parent().filter(|folder| !folder.as_os_str().is_empty()).unwrap_or(Path::new("."));
    File::open(folder)?.sync_all()
}

fn write_archive_file(
    settings: &Settings,
    part: &Path,
    now: Timestamp,
    excerpt: Option<&SingleCountyBackupData>,
) -> Result<BackupSummary> {
    let mut options = std::fs::OpenOptions::new();
    options.write(true).create_new(true);
    // Owner-only permissions: the archive holds names, phone numbers and the installation's secret.
    #[cfg(unix)]
    std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
    let file = options.open(part).with_context(|| sentence!("command-unwritable", path = part.display()))?;
    write_parts(
        settings,
        BackupWriter::with_key(file, BackupKey::load_for_writing(settings)?.as_ref())?,
        part,
        now,
        excerpt.map_or(BackupScope::Whole, BackupScope::County),
    )
}

/// Writes every part of the backup. `part` is the path shown in write errors.
pub(crate) fn write_parts(
    settings: &Settings,
    writer: BackupWriter,
    part: &Path,
    now: Timestamp,
    mut scope: BackupScope<'_>,
) -> Result<BackupSummary> {
    // A backup without the right secret would look whole, and a prune would then delete the last one that is.
    installation::check_secret_fits(settings, installation::read_secret(&settings.secret_file))
        .with_context(|| sentence!("command-backup-useless"))?;
    let full = || sentence!("command-unwritable", path = part.display());
    let progress = ProgressLine::start_counter("Copying rows", None);
    let mut out =
        BackupRowSink { writer, tables: Vec::new(), counties: BTreeMap::new(), digests: BTreeSet::new(), progress };
    let origin = match &mut scope {
        BackupScope::Whole => copy::export_all(&settings.database, &mut out),
        BackupScope::County(excerpt) => {
            copy::county::export_county(&settings.database, excerpt.county, excerpt.wrapped_key, &mut out)
        }
        BackupScope::Copy(answers) => copy::export_all(&settings.database, &mut answers.guard(&mut out)),
    };
    let origin = origin.with_context(|| sentence!("command-backup-rows"))?;

    let excerpt = if let BackupScope::County(excerpt) = scope { Some(excerpt) } else { None };
    let rereads_files = !matches!(scope, BackupScope::Copy(_)) && out.digests.len() <= ALWAYS_READ_FILES_MAX;
    let holds_keys = excerpt.is_none() && out.writer.is_encrypted;
    if out.counties.is_empty() {
        anyhow::ensure!(
            app::record::witness::WitnessFolder::open(&settings.data).is_ok(),
            installation::describe_missing_county()
        );
        anyhow::ensure!(holds_keys, sentence!("command-witness-needs-key"));
    }

    let BackupRowSink { mut writer, tables, counties, digests, progress } = out;
    drop(progress);
    let folder = FileStore::from_path(&settings.data.join("files"));
    let mut missing = Vec::new();
    let progress = ProgressLine::start_counter("Copying files", Some(digests.len()));
    for digest in &digests {
        let name = encode_hex(digest);
        let (start, rest) = name.split_at(2);
        let part = format!("files/{start}/{rest}");
        progress.increment_counter();
        if !rereads_files && writer.reuse_stored_file(&part) {
            continue;
        }
        match folder.read(digest) {
            Ok(bytes) => writer.write_part(&part, false, &bytes).with_context(full)?,
            // The file was erased since the snapshot, or is damaged: report it as missing and continue.
            Err(_) => missing.push(name),
        }
    }
    drop(progress);
    let beside = [
        (settings.secret_file.clone(), SECRET_PART_NAME),
        (settings.data.join(erase_again::ERASURE_LOG_FILE_NAME), erase_again::ERASURE_LOG_FILE_NAME),
        (settings.data.join(DemoClock::OFFSET_FILE_NAME), DemoClock::OFFSET_FILE_NAME),
    ];
    for (name, bytes) in excerpt.iter().flat_map(|one| &one.parts) {
        writer.write_part(name, true, bytes).with_context(full)?;
    }
    for (path, name) in beside.into_iter().filter(|_| excerpt.is_none()) {
        if let Some(bytes) = read_if_exists(&path)? {
            writer.write_part(&format!("beside/{name}"), true, &bytes).with_context(full)?;
        }
    }
    if let BackupScope::Copy(answers) = &scope
        && let Some(note) = answers.write_note()
    {
        writer.write_part(HELD_ANSWERS_PART, true, note.as_bytes()).with_context(full)?;
    }
    if holds_keys {
        for (name, bytes) in crate::whole_backup::collect_parts(settings)? {
            writer.write_part(&format!("beside/{name}"), true, &bytes).with_context(full)?;
        }
    }
    for path in list_rule_packs(settings.rules.as_deref().filter(|_| excerpt.is_none()))? {
        let name = path.file_name().and_then(|name| name.to_str()).unwrap_or_default().to_owned();
        if let Some(bytes) = read_if_exists(&path)? {
            writer.write_part(&format!("rules/{name}"), true, &bytes).with_context(full)?;
        }
    }
    let counties: Vec<ManifestCounty> = counties.into_values().collect();
    let manifest = Manifest {
        format: BACKUP_FORMAT_ID.to_owned(),
        program: env!("CARGO_PKG_VERSION").to_owned(),
        made_at: now.millis(),
        engine: installation::engine_name(installation::configured_engine(settings)).to_owned(),
        schema: origin.schema,
        counties: counties.clone(),
        tables,
        missing: missing.clone(),
        parts: Vec::new(),
    };
    let bytes =
        run_with_progress_spinner("Writing the backup to disk", || writer.finish(manifest)).with_context(full)?;
    Ok(BackupSummary { path: PathBuf::new(), bytes, rows: origin.rows, files: digests.len(), missing, counties })
}

/// The paths of the installation's custom rule packs.
pub(crate) fn list_rule_packs(folder: Option<&Path>) -> Result<Vec<PathBuf>> {
    let Some(folder) = folder else { return Ok(Vec::new()) };
    let listing =
        std::fs::read_dir(folder).with_context(|| sentence!("command-backup-packs", path = folder.display()))?;
    let mut paths: Vec<_> = listing.map(|entry| entry.map(|e| e.path())).collect::<io::Result<_>>()?;
    paths.retain(|path| path.extension().is_some_and(|end| end == "toml"));
    paths.sort();
    Ok(paths)
}

pub(crate) fn read_if_exists(path: &Path) -> Result<Option<Vec<u8>>> {
    match std::fs::read(path) {
        Ok(bytes) => Ok(Some(bytes)),
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
        Err(error) => Err(error).with_context(|| sentence!("command-unreadable", path = path.display())),
    }
}

/// Writes rows into the archive, and collects counties, audit log heads and file digests.
struct BackupRowSink {
    writer: BackupWriter,
    tables: Vec<ManifestTable>,
    counties: BTreeMap<Uuid, ManifestCounty>,
    digests: BTreeSet<[u8; 32]>,
    progress: ProgressLine,
}

fn find_column_value<'r>(table: &TableSchema, row: &'r [Value], column: &str) -> Option<&'r Value> {
    row.get(table.columns.iter().position(|(name, _)| name == column)?)
}

impl BackupRowSink {
    fn collect_metadata(&mut self, table: &TableSchema, row: &[Value]) -> Option<()> {
        let text = |column: &str| match find_column_value(table, row, column) {
            Some(Value::Text(text)) => text.clone(),
            _ => String::new(),
        };
        match table.name.as_str() {
            "county" => {
                let Some(Value::Id(id)) = find_column_value(table, row, "id") else { return None };
                let (name, code) = (text("name"), text("division_code"));
                self.counties
                    .insert(*id, ManifestCounty { id: id.to_string(), name, code, sealed: 0, head: String::new() });
            }
            // Tables arrive sorted by name, so the `county` table has already been read when `entry_head` arrives.
            "entry_head" => {
                let Some(Value::Id(id)) = find_column_value(table, row, "county_id") else { return None };
                let (Some(Value::Int(seq)), Some(Value::Bytes(hash))) =
                    (find_column_value(table, row, "seq"), find_column_value(table, row, "hash"))
                else {
                    return None;
                };
                let county = self.counties.get_mut(id)?;
                (county.sealed, county.head) = (*seq, encode_hex(hash));
            }
            "file" => {
                let Some(Value::Bytes(digest)) = find_column_value(table, row, "digest") else { return None };
                self.digests.insert(digest.as_slice().try_into().ok()?);
            }
            _ => {}
        }
        Some(())
    }
}

impl copy::RowSink for BackupRowSink {
    fn begin(&mut self, table: &TableSchema) -> io::Result<()> {
        self.writer.begin_table(table)
    }
    fn takes_ranges(&self) -> bool {
        self.writer.target.takes_ranges()
    }
    fn begin_range(&mut self, range: &copy::KeyRange) -> io::Result<Option<u64>> {
        self.writer.target.begin_range(range)
    }
    fn row(&mut self, table: &TableSchema, row: &[Value]) -> io::Result<()> {
        self.collect_metadata(table, row);
        self.progress.increment_counter();
        self.writer.append_to_current_part(&archive::encode_row(row)?)
    }
    fn end(&mut self, table: &TableSchema, rows: u64) -> io::Result<()> {
        self.writer.end_part();
        let columns = table.columns.iter().map(|(name, kind)| (name.clone(), kind.as_str().to_owned())).collect();
        self.tables.push(ManifestTable { name: table.name.clone(), columns, rows });
        Ok(())
    }
}

/// Parses the digest from a file name of the form `ab/cdef...`.
pub fn parse_digest(name: &str) -> Option<[u8; 32]> {
    decode_hex_exact(&name.replacen('/', "", 1))
}

/// The terminal message for a finished backup.
pub fn format_report(made: &BackupSummary) -> String {
    if crate::backup_key::is_encrypted_file(&made.path) {
        return describe_contents(made);
    }
    describe_contents(made) + &sentence!("command-backup-clear").to_line()
}

/// Describes the backup's size, and the latest hash of each county's audit log.
pub(crate) fn describe_contents(made: &BackupSummary) -> String {
    let mut text = sentence!(
        "command-backup-holds",
        path = made.path.display(),
        rows = made.rows,
        files = made.files - made.missing.len(),
        size = made.bytes / 1024
    )
    .to_line();
    if crate::backup_key::is_encrypted_file(&made.path) {
        text += &sentence!("command-backup-encrypted").to_line();
    }
    for county in &made.counties {
        text += &sentence!(
            "command-backup-county",
            code = county.code,
            name = county.name,
            n = county.sealed,
            seal = county.head
        )
        .to_line();
    }
    text
}

pub(crate) fn fail_on_missing_files(settings: &Settings, made: &BackupSummary) -> Result<(), CommandFailure> {
    if made.missing.is_empty() {
        return Ok(());
    }
    // The backup stays, because its contents are intact. The error tells the operator about the missing files.
    for digest in &made.missing {
        eprintln!("wugong: {}", sentence!("command-file-lost", digest, path = settings.data.join("files").display()));
    }
    Err(CommandFailure::from(anyhow::anyhow!(sentence!("command-backup-lacks", n = made.missing.len()))))
}

//! `wugong restore`: restores an archive into an empty installation, on either engine. Nothing is put in place before
//! everything is verified: each part of the archive, the rows with their references, and every county's audit log. Then
//! the erasures, moves and closings since the backup are replayed.

pub(crate) mod later_record;

use crate::archive::{BackupReader, Manifest};
use crate::days::{ClockOffset, DemoClock};
use crate::nights::held_answers::{describe_held_answers, find_time_of_answers};
use crate::progress::{ProgressLine, run_with_progress_spinner};
use crate::{backup, erase_again, verify};
use anyhow::{Context, Result, anyhow, bail};
use app::Locale;
use app::record::log::recover::RestoreTimes;
use clap::Args;
use installation::CommandFailure;
use installation::output::say;
use installation::sentence;
use installation::sentence::Sentence;
use installation::settings::Settings;
use std::collections::BTreeSet;
use std::io;
use std::path::{Path, PathBuf};
use std::time::Duration;
use store::files::FileStore;
use store::record::restore::RestoreKind;
use store::{Db, DbOptions, copy};

/// What `wugong restore` asks for.
#[derive(Args, Debug)]
pub struct Restore {
    /// A folder of nights, one night as `wugong nights list` prints it, or an archive of `wugong backup`
    pub file: PathBuf,
    /// The newest erased.log, from the machine that failed or from where it is copied to
    #[arg(long, value_name = "FILE")]
    pub erased: Option<PathBuf>,
    /// Keep what was restored although its record does not add up
    #[arg(long)]
    pub keep_altered: bool,
    /// Go on without photos, recordings and scans that are damaged in the backup, and list them
    #[arg(long)]
    pub skip_damaged_files: bool,
    /// The language of the answer: zh-CN or en; otherwise that of this machine
    #[arg(long)]
    pub lang: Option<String>,
}

/// Of a folder it takes the newest night, and lets each county's log go on. `reload` reads the restored settings.
pub(crate) fn run_restore_command(
    settings: &Settings,
    mut options: Restore,
    reload: impl Fn() -> Result<Settings>,
) -> Result<(), CommandFailure> {
    installation::settings::set_command_language(options.lang.as_deref());
    let w = crate::cli::words(options.lang.as_deref());
    options.file = crate::mirror::find_only_copy(&options.file).unwrap_or(options.file);
    let is_folder = crate::nights::IncrementalBackupFolder::is_backup_folder(&options.file);
    if is_folder {
        options.file = crate::nights::find_newest_night(&options.file)?;
        say(&format!("{}\n", options.file.display()))?;
    }

    say(&restore_archive(settings, &options, &w)?)?;
    // A key that was named for this command alone may not be the installation's.
    if !settings.needs_backup_key && crate::backup_key::is_encrypted_file(&options.file) {
        crate::backup_key::check_and_note_backup(settings, &options.file)?;
    }

    if is_folder && settings.find_own_file().is_some() && settings.signing_key_file.exists() {
        return crate::public_log::resume_every_log(&reload()?, &w);
    }
    say(&(w.t("restore-is-public") + "\n"))
}

/// Restores the archive and returns a summary. A failure leaves the installation empty.
pub fn restore_archive(settings: &Settings, options: &Restore, w: &Locale) -> Result<String, CommandFailure> {
    let mut reader = crate::nights::open_backup_reader(settings, &options.file)?;
    check_schema_known(&reader.manifest).map_err(CommandFailure::invalid_backup)?;
    let erased = LaterLog::read(settings, options)?;
    check_target_empty(settings, &reader.manifest).map_err(CommandFailure::from_usage_error)?;
    run_with_progress_spinner(&sentence!("restore-step-checking").to_string(), || {
        reader.verify_parts_outside(&["files/"])
    })
    .map_err(CommandFailure::invalid_backup)?;
    let place = RestorePaths::from_settings(settings);
    let restored = restore_contents(settings, &place, options, &mut reader, &erased, w);
    let said = restored.inspect_err(|_| place.remove_partial_restore())?;

    let beside = crate::whole_backup::restore_parts(settings, &mut reader, w)
        .with_context(|| sentence!("restore-settings-failed"))?;
    if let Some(folder) = crate::nights::find_backup_folder(&options.file) {
        crate::nightly::copy_logs(&folder, &settings.data)?;
    }
    Ok(said + &beside)
}

/// Checks that this program knows every migration that the backup has.
pub(crate) fn check_schema_known(manifest: &Manifest) -> Result<()> {
    let known = store::migrate::list_known_migrations();
    for (number, name) in &manifest.schema {
        if !known.iter().any(|(ours, called)| ours == number && called == name) {
            bail!(sentence!(
                "restore-newer-program",
                theirs = &manifest.program,
                ours = env!("CARGO_PKG_VERSION"),
                name
            ));
        }
    }
    if manifest.schema.is_empty() {
        bail!(sentence!("restore-no-schema"));
    }
    Ok(())
}

/// The target paths of a restore.
struct RestorePaths {
    /// The database URL during the restore.
    database: String,
    /// The SQLite file's temporary and final path.
    file: Option<(PathBuf, PathBuf)>,
    /// The file folder's temporary and final path.
    files: (PathBuf, PathBuf),
    secret: PathBuf,
    rules: PathBuf,
    days: PathBuf,
    erased: PathBuf,
}

impl RestorePaths {
    fn from_settings(settings: &Settings) -> Self {
        let file = installation::sqlite_path(settings).map(|path| (temp_path_for(&path), path));
        let files = settings.data.join("files");
        Self {
            database: file.as_ref().map_or_else(|| settings.database.clone(), |(part, _)| part.display().to_string()),
            file,
            files: (temp_path_for(&files), files),
            secret: settings.secret_file.clone(),
            rules: settings.rules.clone().unwrap_or_else(|| settings.data.join("rules")),
            days: settings.data.join(DemoClock::OFFSET_FILE_NAME),
            erased: settings.data.join(erase_again::ERASURE_LOG_FILE_NAME),
        }
    }

    /// Removes what a failed restore has written. The final locations were empty before.
    fn remove_partial_restore(&self) {
        let _ = std::fs::remove_dir_all(&self.files.0);
        let _ = std::fs::remove_dir_all(&self.files.1);
        let _ = std::fs::remove_file(&self.days);
        match &self.file {
            Some((part, _)) => remove_database(part),
            None => {
                if let Err(error) = copy::clear_all_tables(&self.database) {
                    tracing::error!(%error, "{}", sentence!("restore-not-emptied"));
                }
            }
        }
    }
}

fn temp_path_for(path: &Path) -> PathBuf {
    let mut name = path.file_name().unwrap_or_default().to_owned();
    name.push(".restoring");
    path.with_file_name(name)
}

fn remove_database(path: &Path) {
    for end in ["", "-wal", "-shm"] {
        let mut name = path.as_os_str().to_owned();
        name.push(end);
        let _ = std::fs::remove_file(PathBuf::from(name));
    }
}

/// Fails if a restore would overwrite anything.
pub(crate) fn check_target_empty(settings: &Settings, manifest: &Manifest) -> Result<()> {
    let files = settings.data.join("files");
    if files.is_dir() && std::fs::read_dir(&files)?.next().is_some() {
        bail!(sentence!("restore-folder-full", path = files.display()));
    }
    // A secret outside the data folder outlives the data. It may stay if it is the backup's own.
    let own = manifest.parts.iter().find(|part| part.name == format!("beside/{}", backup::SECRET_PART_NAME));
    let is_other =
        |secret: Vec<u8>| own.is_some_and(|own| own.sha256 != civic::record::sha256_concat(&[&secret]).to_hex());
    if backup::read_if_exists(&settings.secret_file)?
        .is_some_and(|secret| crate::keys::is_in_data_folder(settings, &settings.secret_file) || is_other(secret))
    {
        bail!(sentence!("restore-secret-there", path = settings.secret_file.display()));
    }
    match installation::sqlite_path(settings) {
        Some(path) if path.exists() => bail!(sentence!("restore-database-there", path = path.display())),
        Some(_) => Ok(()),
        None => {
            let seen =
                copy::list_applied_migrations(&settings.database).with_context(|| sentence!("restore-at-database"))?;
            if let Some((_, name)) = seen.iter().find(|(number, _)| !manifest.schema.iter().any(|(n, _)| n == number)) {
                bail!(sentence!("restore-database-newer", name));
            }
            if let Some(table) =
                copy::find_non_empty_table(&settings.database).with_context(|| sentence!("restore-at-database"))?
            {
                bail!(sentence!("restore-database-full", table));
            }
            Ok(())
        }
    }
}

/// The lines of `erased.log` from outside the backup.
struct LaterLog {
    /// From the lost installation itself: the named file, and the data folder's.
    own: BTreeSet<String>,
    /// From the folder of backups. It may be a mirror, which lags.
    copied: BTreeSet<String>,
}

impl LaterLog {
    fn read(settings: &Settings, options: &Restore) -> Result<Self, CommandFailure> {
        let find_log = |folder: &Path| folder.join(erase_again::ERASURE_LOG_FILE_NAME).canonicalize().ok();
        let copy = crate::nights::find_backup_folder(&options.file).and_then(|folder| find_log(&folder));
        let mut log = Self { own: BTreeSet::new(), copied: BTreeSet::new() };

        for path in options.erased.iter().chain(&find_log(&settings.data)).chain(&copy) {
            let text = std::fs::read_to_string(path)
                .with_context(|| sentence!("restore-unreadable", path = path.display()))
                .map_err(CommandFailure::from_usage_error)?;
            let is_copy = path.canonicalize().ok() == copy || text.starts_with(crate::nightly::COPY_MARK);
            let lines = if is_copy { &mut log.copied } else { &mut log.own };
            lines.extend(text.lines().filter(|line| !line.is_empty()).map(str::to_owned));
        }

        Ok(log)
    }
}

fn names_a_county(lines: &BTreeSet<String>, manifest: &Manifest) -> bool {
    manifest.counties.iter().any(|county| lines.iter().any(|line| line.starts_with(&county.id)))
}

/// Between an older release's backup and the upgrade, most revocations left no note.
pub(crate) fn classify_restore(manifest: &Manifest, has_later_notes: bool) -> RestoreKind {
    let takes_notes = manifest.schema.iter().any(|(number, _)| *number >= store::revocation::FIRST_SCHEMA);
    if has_later_notes && takes_notes { RestoreKind::Restore } else { RestoreKind::RestoreInDoubt }
}

pub(crate) fn describe_doubt(kind: RestoreKind, w: &Locale) -> String {
    if kind == RestoreKind::RestoreInDoubt { w.t("restore-doubt-operator") + "\n" } else { String::new() }
}

/// A restore keeps the end of a post, and loses the successor.
pub(crate) fn describe_missing_officer(db: &Db, county: &store::people::county::County, w: &Locale) -> Result<String> {
    Ok(if crate::county::has_officer(db, county)? {
        String::new()
    } else {
        w.t1("restore-no-officer", "name", &county.name) + "\n"
    })
}

fn restore_contents(
    settings: &Settings,
    place: &RestorePaths,
    options: &Restore,
    reader: &mut BackupReader,
    erased: &LaterLog,
    w: &Locale,
) -> Result<String, CommandFailure> {
    installation::create_private_folder(&settings.data)?;
    // Remove the temporary files that a killed restore may have left behind.
    let _ = std::fs::remove_dir_all(&place.files.0);
    if let Some((part, _)) = &place.file {
        remove_database(part);
    }
    let folder = FileStore::open(&place.files.0).with_context(|| sentence!("restore-at-files"))?;
    let files = reader.list_folder("files/");
    let damaged = restore_files(reader, &files, &folder, options.skip_damaged_files)?;

    let db = Db::open(&DbOptions { url: place.database.clone(), threads: 4 })
        .with_context(|| sentence!("restore-at-database"))?
        .to_operator_handle();
    let numbers: Vec<i64> = reader.manifest.schema.iter().map(|(number, _)| *number).collect();
    run_with_progress_spinner(&sentence!("restore-step-tables").to_string(), || {
        store::migrate::apply_selected_migrations(&db, &numbers, installation::now())
    })
    .with_context(|| sentence!("restore-at-schema"))?;
    let rows = run_with_progress_spinner(&sentence!("restore-step-rows").to_string(), || {
        copy::import_all(&place.database, reader)
    })
    .map_err(map_copy_error)?;

    // Compare the audit log heads before the migrations, which may add entries. `verify` then checks that the hash
    // chain passes through this head.
    let mut whole = true;
    for county in db.run_on_shared_tables_blocking(false, store::people::county::list_ids)? {
        let head = db.read_blocking(county, store::record::export::find_chain_head);
        whole &= head.is_ok_and(|head| audit_log_head_matches_manifest(&reader.manifest, &county.to_string(), head));
    }
    run_with_progress_spinner(&sentence!("restore-step-migrating").to_string(), || {
        migrate_with_archive_secret(&db, &settings.secret_file, reader)
    })?;
    let mut said = sentence!("restore-counts", rows, files = files.len() - damaged.len()).to_line()
        + &describe_damaged_files(&damaged);
    if !reader.manifest.missing.is_empty() {
        said += &sentence!("restore-files-missing", n = reader.manifest.missing.len()).to_line();
    }
    for county in installation::list_counties(&db)? {
        let report = run_with_progress_spinner(&sentence!("restore-step-verifying").to_string(), || {
            verify_and_derive(&db, county.id, options.keep_altered)
        })?;
        said.push_str(&verify::format_database_report(&county.name, &report, &Default::default(), w));
        whole &= report.problems.is_empty();
    }
    if !whole && !options.keep_altered {
        return Err(CommandFailure::altered_audit_log_in_backup(&said));
    }

    let mut lines = erased.copied.clone();

    if reader.list_folder("beside/").iter().any(|name| name == erase_again::ERASURE_LOG_FILE_NAME) {
        let text =
            String::from_utf8_lossy(&reader.read_part(&format!("beside/{}", erase_again::ERASURE_LOG_FILE_NAME))?)
                .into_owned();
        lines.extend(text.lines().map(str::to_owned));
    }

    // A log that lacks a known line is older, or another worker's.
    let has_later_log = erased.own.is_superset(&lines) && names_a_county(&erased.own, &reader.manifest);
    lines.extend(erased.own.iter().cloned());
    let kind = classify_restore(&reader.manifest, has_later_log);

    if !lines.is_empty() {
        let text: String = lines.iter().map(|line| format!("{line}\n")).collect();
        let part = temp_path_for(&place.erased);
        write_private_file(&part, text.as_bytes())?;
        std::fs::rename(&part, &place.erased)?;
        said += &erase_again::replay_erasures(&db, &place.erased)?.describe();
    }
    said.push_str(&crate::custody::changes::replay_hosting_state_log(&db, lines.iter().map(String::as_str))?);
    let mut restored = Vec::new();
    for county in installation::list_counties(&db)? {
        if !crate::custody::read_county_hosting_state(&db, county.id)?.is_moved_or_closed() {
            record_restore(&db, &county, reader, kind)?;
            said += &describe_missing_officer(&db, &county, w)?;
            said += &describe_held_answers(reader, &county);
            restored.push(county);
        }
    }

    if !restored.is_empty() {
        let backup = (options.file.as_path(), reader.manifest.made_at);
        said += &run_with_progress_spinner(&w.t("restore-step-comparing"), || {
            later_record::compare_with_newer_night(settings, backup, &db, &restored)
        });
        said += &(w.t("restore-money-and-numbers") + "\n");
    }

    store::refresh_planner_statistics(&db);
    flush_database(&db, place)?;
    drop(db);
    move_restore_into_place(place, reader)?;

    if !reader.manifest.counties.is_empty() {
        said += &describe_doubt(kind, w);
    }
    said += &(w.t(if whole { "restore-done" } else { "restore-kept-altered" }) + "\n");
    Ok(said)
}

/// The search index is built beside the check, because it changes nothing that the check reads.
/// The work lists wait for it, because deriving them can correct a row.
pub(crate) fn verify_and_derive(
    db: &Db,
    county: civic::id::CountyId,
    keeps_altered: bool,
) -> Result<store::record::verify::VerifyReport> {
    std::thread::scope(|scope| {
        let indexing = scope.spawn(|| store::search::rebuild_index(db, county));
        let report = store::record::verify::verify_without_derived_tables(db, county)?;

        if report.problems.is_empty() || keeps_altered {
            store::wait::rebuild_pending_tasks(db, county).with_context(|| sentence!("restore-at-work"))?;
            indexing
                .join()
                .unwrap_or_else(|panic| std::panic::resume_unwind(panic))
                .with_context(|| sentence!("restore-at-index"))?;
        }
        Ok(report)
    })
}

/// Copies files into the folder. Returns the names of those that are damaged in the backup.
pub(crate) fn restore_files(
    reader: &mut BackupReader,
    names: &[String],
    folder: &FileStore,
    skips_damaged: bool,
) -> Result<Vec<String>, CommandFailure> {
    let (progress, mut damaged) =
        (ProgressLine::start_counter(&sentence!("restore-step-files").to_string(), Some(names.len())), Vec::new());
    for name in names {
        progress.increment_counter();
        let digest = backup::parse_digest(name);
        // A running installation may still have the file. Saving it again keeps the sweep of unused files away from it.
        let read_own_copy = |error| {
            let own = digest.and_then(|digest| folder.read(&digest).ok()).ok_or(error);
            own.inspect(|_| tracing::warn!("{}", sentence!("restore-own-copy", name)))
        };
        match reader.read_part(&format!("files/{name}")).or_else(read_own_copy) {
            Ok(bytes)
                if Some(folder.save(&bytes).with_context(|| sentence!("restore-at-files-written"))?) == digest => {}
            Ok(_) => return Err(CommandFailure::invalid_backup(anyhow!(sentence!("restore-file-other", name)))),
            Err(_) if skips_damaged => damaged.push(name.clone()),
            Err(error) => {
                return Err(CommandFailure::invalid_backup(anyhow!(sentence!(
                    "restore-file-damaged",
                    error = Sentence::of_error(&error)
                ))));
            }
        }
    }
    Ok(damaged)
}

pub(crate) fn describe_damaged_files(names: &[String]) -> String {
    names.iter().map(|name| sentence!("restore-file-skipped", name).to_line()).collect()
}

/// Brings restored rows up to date with the archive's secret, or else ours, and encrypts what an older release stored in clear.
pub(crate) fn migrate_with_archive_secret(db: &Db, secret_file: &Path, reader: &mut BackupReader) -> Result<()> {
    let archived = reader.read_part(&format!("beside/{}", backup::SECRET_PART_NAME)).ok();
    let secret = archived.and_then(|bytes| bytes.try_into().ok()).or_else(|| installation::read_secret(secret_file));
    store::migrate::migrate(db, secret, installation::now()).with_context(|| sentence!("restore-at-migration"))?;
    installation::encrypt_older_rows(db)
}

pub(crate) fn record_restore(
    db: &Db,
    county: &store::people::county::County,
    reader: &mut BackupReader,
    kind: RestoreKind,
) -> Result<()> {
    // A demo has its own clock. The time of its backup has the shift already.
    let saved = reader.read_part(&format!("beside/{}", DemoClock::OFFSET_FILE_NAME)).unwrap_or_default();
    let offset = ClockOffset::parse(&String::from_utf8_lossy(&saved)).unwrap_or_default();
    let made_at = civic::time::Timestamp::from_millis(reader.manifest.made_at);
    let now = installation::system_time().plus_millis(offset.shift_ms);

    let shift = |at: civic::time::Timestamp| at.plus_millis(offset.passed_ms());
    let answers_at = find_time_of_answers(reader, county.id).map(shift);
    let times = RestoreTimes { backup_at: shift(made_at), answers_at, now: shift(now) };
    app::record::log::recover::record_restore(db, county, times, kind, || installation::OsEntropy)
        .map_err(crate::public_log::to_failure)?;

    // A backup cannot hold the note of itself, so the list of health would say that none was made.
    if kind != RestoreKind::Move {
        backup::record_restored_backup(db, county.id, &reader.manifest)?;
    }
    Ok(())
}

/// Maps a row copy error to a failure, distinguishing a damaged archive from a local problem.
pub(crate) fn map_copy_error(failed: copy::CopyError) -> CommandFailure {
    match failed {
        copy::CopyError::Unfit(why) => CommandFailure::invalid_backup(anyhow!(why)),
        copy::CopyError::Database(store::Error::Clash) => {
            CommandFailure::invalid_backup(anyhow!(sentence!("restore-rows-clash")))
        }
        failed => CommandFailure::from(anyhow!(failed).context(sentence!("restore-at-rows"))),
    }
}

/// Whether the audit log ends where the manifest says. Truncating both the log and the manifest is not detected,
/// because the chain stays valid.
pub(crate) fn audit_log_head_matches_manifest(
    manifest: &Manifest,
    county: &str,
    head: Option<(i64, civic::record::SealHash)>,
) -> bool {
    let (sealed, head) = head.map(|(seq, hash)| (seq, hash.to_hex())).unwrap_or_default();
    manifest.counties.iter().any(|of| of.id == county && of.sealed == sealed && of.head == head)
}

/// Syncs the database file to disk, after its last connection has checkpointed the write-ahead log.
fn flush_database(db: &Db, place: &RestorePaths) -> Result<()> {
    db.checkpoint_sqlite_wal().with_context(|| sentence!("restore-at-database-file"))?;
    if let Some((part, _)) = &place.file {
        std::fs::File::open(part)
            .and_then(|file| file.sync_all())
            .with_context(|| sentence!("restore-at-database-file"))?;
    }
    Ok(())
}

fn move_restore_into_place(place: &RestorePaths, reader: &mut BackupReader) -> Result<()> {
    // Remove the target folder first, in case it already exists and is empty.
    let _ = std::fs::remove_dir(&place.files.1);
    std::fs::rename(&place.files.0, &place.files.1).with_context(|| sentence!("restore-at-files"))?;
    for name in reader.list_folder("rules/") {
        std::fs::create_dir_all(&place.rules)?;
        let to = place.rules.join(&name);
        if !to.exists() {
            write_private_file(&to, &reader.read_part(&format!("rules/{name}"))?)?;
        }
    }
    for name in reader.list_folder("beside/") {
        let bytes = reader.read_part(&format!("beside/{name}"))?;
        match name.as_str() {
            backup::SECRET_PART_NAME => drop(installation::read_or_create_key_file(&place.secret, &bytes)?),
            DemoClock::OFFSET_FILE_NAME => write_private_file(&place.days, &bytes)?,
            _ => {}
        }
    }
    if let Some((part, file)) = &place.file {
        // Wait for the write-ahead log to disappear: connections close shortly after they are dropped, and the last
        // one removes it.
        let log = PathBuf::from(format!("{}-wal", part.display()));
        for _ in 0..200 {
            if !log.exists() {
                break;
            }
            std::thread::sleep(Duration::from_millis(25));
        }
        std::fs::rename(part, file).with_context(|| sentence!("restore-at-database-file"))?;
        backup::sync_folder(file)?;
    }
    Ok(())
}

pub(crate) fn write_private_file(path: &Path, bytes: &[u8]) -> Result<()> {
    use std::io::Write;
    let write = || -> io::Result<()> {
        // Remove any existing file first, so that root does not write through a symlink at this path.
        let _ = std::fs::remove_file(path);
        let mut options = std::fs::OpenOptions::new();
        options.write(true).create_new(true);
        #[cfg(unix)]
        std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
        let mut file = options.open(path)?;
        file.write_all(bytes)?;
        file.sync_all()
    };
    write().with_context(|| sentence!("restore-unwritable", path = path.display()))
}

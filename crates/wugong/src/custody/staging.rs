//! Stages one county of an archive in a temporary database. It is verified and prepared there, so the installation sees
//! a single transaction and no partial state (docs/operating/moving-a-county.md).

use super::county_archive;
use crate::archive::BackupReader;
use crate::{backup, erase_again, restore, verify};
use anyhow::{Context, Result, anyhow, bail};
use app::Locale;
use civic::id::{CountyId, JobId};
use civic::intake::danger::AlertState;
use civic::people::sign_in::CodeHashingKey;
use civic::rules::{Pack, Rules, overlay};
use installation::CommandFailure;
use installation::packs;
use installation::sentence;
use installation::settings::Settings;
use std::collections::BTreeSet;
use std::io::Write;
use std::path::{Path, PathBuf};
use store::cipher::county_key;
use store::copy::{self, CopyResult, RowCallback, RowSource, TableSchema};
use store::files::FileStore;
use store::jobs::Job;
use store::manage::roster;
use store::messages::{SEND_JOB_KIND, TextMessage};
use store::people::county::County;
use store::{Db, DbOptions, Value};
use uuid::Uuid;

/// A folder that is deleted on drop.
struct ScratchFolder(PathBuf);

impl Drop for ScratchFolder {
    fn drop(&mut self) {
        let _ = std::fs::remove_dir_all(&self.0);
    }
}

fn staging_folder(settings: &Settings, county: CountyId) -> PathBuf {
    settings.data.join(format!("county-{county}.restoring"))
}

/// A county that was extracted from an archive into a temporary database, ready to be installed.
pub(super) struct StagedCounty {
    pub(super) db: Db,
    pub(super) county: County,
    /// The county's key; `None` if the archive predates its installation's secret.
    pub(super) key: Option<CodeHashingKey>,
    /// The report on the archive, which the command prints.
    pub(super) said: String,
    /// The number of persons and texts whose erasure was replayed.
    pub(super) erased: usize,
    /// The lines of `erased.log` that were already replayed.
    repeated: BTreeSet<String>,
    folder: ScratchFolder,
}

/// A row source that yields only one county's rows from an archive.
struct CountyRowFilter<'r> {
    reader: &'r mut BackupReader,
    county: CountyId,
    /// Digests of the files that the county's rows reference.
    digests: BTreeSet<Vec<u8>>,
}

impl RowSource for CountyRowFilter<'_> {
    fn tables(&self) -> Vec<TableSchema> {
        self.reader.tables()
    }

    fn rows(&mut self, table: &TableSchema, take: RowCallback<'_>) -> CopyResult<()> {
        let digest = table.columns.iter().position(|(name, _)| table.name == "file" && name == "digest");
        let Self { reader, county, digests } = self;
        reader.read_county_rows(table, county.uuid(), &mut |row| {
            if let Some(Value::Bytes(bytes)) = digest.and_then(|at| row.get(at)) {
                digests.insert(bytes.clone());
            }
            take(row)
        })
    }
}

/// Reads a file under `beside/` in the archive, if present.
fn read_extra_file_from_archive(reader: &mut BackupReader, name: &str) -> Result<Option<Vec<u8>>> {
    let there = reader.list_folder("beside/").iter().any(|one| one == name);
    there.then(|| reader.read_part(&format!("beside/{name}"))).transpose()
}

/// Every job of one kind that is not done.
fn list_unfinished_jobs(db: &Db, county: CountyId, kind: &'static str) -> store::Result<Vec<Job>> {
    let mut jobs: Vec<Job> = Vec::new();
    loop {
        let after = jobs.last().map_or(JobId::from(Uuid::nil()), |job| job.id);
        let page = db.read_blocking(county, move |tx| store::custody::list_unfinished_jobs(tx, kind, after))?;
        if page.is_empty() {
            return Ok(jobs);
        }
        jobs.extend(page);
    }
}

/// Deletes the copy of the county that a killed command left behind. The caller holds the county's lock.
pub(super) fn delete_staging_folder(settings: &Settings, county: CountyId) -> anyhow::Result<()> {
    let folder = staging_folder(settings, county);
    if folder.exists() {
        std::fs::remove_dir_all(&folder).with_context(|| sentence!("restore-undeletable", path = folder.display()))?;
    }
    Ok(())
}

impl StagedCounty {
    /// Extracts the county from an archive. Its files go into the installation's folder, where the worker
    /// deletes them if no row ends up referencing them. The caller holds the county's lock.
    pub(super) fn from_archive(
        settings: &Settings,
        reader: &mut BackupReader,
        id: CountyId,
        options: &super::import::Arrival,
        w: &Locale,
    ) -> Result<Self, CommandFailure> {
        let folder = ScratchFolder(staging_folder(settings, id));
        delete_staging_folder(settings, id)?;
        installation::create_private_folder(&folder.0)?;
        let url = folder.0.join("county.db").display().to_string();
        let db = Db::open(&DbOptions { url, threads: 2 })
            .with_context(|| sentence!("restore-at-staging"))?
            .to_operator_handle();
        let digests = copy_county_rows(&db, reader, id)?;
        // Read the audit log's head before the migrations, which may add entries.
        let head = db.read_blocking(id, store::record::export::find_chain_head);
        let promised =
            head.is_ok_and(|head| restore::audit_log_head_matches_manifest(&reader.manifest, &id.to_string(), head));
        restore::migrate_with_archive_secret(&db, &settings.secret_file, reader)?;
        let county = installation::list_counties(&db)?
            .pop()
            .ok_or_else(|| CommandFailure::invalid_backup(anyhow!(sentence!("restore-county-lacking"))))?;
        let report = restore::verify_and_derive(&db, id, options.keep_altered)?;
        let mut said = format!(
            "{}\n{}\n",
            sentence!("restore-archive-record"),
            verify::format_database_report(&county.name, &report, &Default::default(), w)
        );
        if !promised || !report.problems.is_empty() {
            if !options.keep_altered {
                return Err(CommandFailure::altered_audit_log_in_backup(&said));
            }
            said += &(w.t("restore-kept-altered") + "\n");
        }
        check_rule_packs(settings, &db, &county, reader).map_err(CommandFailure::from_usage_error)?;
        let secret =
            read_extra_file_from_archive(reader, backup::SECRET_PART_NAME)?.map(<[u8; 32]>::try_from).transpose();
        let secret = secret.map_err(|_| CommandFailure::invalid_backup(anyhow!(sentence!("restore-secret-size"))))?;
        let wrapped = db.read_blocking(id, store::custody::get_hosting_status)?.wrapped_key;
        let key = secret.map(|secret| county_key(&secret, id, wrapped));
        let mut files = reader.list_folder("files/");
        files.retain(|name| backup::parse_digest(name).is_some_and(|digest| digests.contains(digest.as_slice())));
        let store = FileStore::open(&settings.data.join("files")).with_context(|| sentence!("restore-at-files"))?;
        said += &restore::describe_damaged_files(&restore::restore_files(
            reader,
            &files,
            &store,
            options.skip_damaged_files,
        )?);
        let missing = digests.len().saturating_sub(files.len());
        if missing > 0 {
            said += &sentence!("restore-files-missing", n = missing).to_line();
        }

        let mut stage = Self { db, county, key, said, erased: 0, repeated: BTreeSet::new(), folder };
        stage.replay_erasures(
            &read_extra_file_from_archive(reader, erase_again::ERASURE_LOG_FILE_NAME)?.unwrap_or_default(),
        )?;
        Ok(stage)
    }

    /// Replays the county's erasures from the bytes of an `erased.log`.
    pub(super) fn replay_erasures(&mut self, log: &[u8]) -> Result<(), CommandFailure> {
        let mut lines = county_archive::filter_erasure_lines(log, self.county.id);
        lines.retain(|line| self.repeated.insert(line.clone()));
        let path = self.folder.0.join(erase_again::ERASURE_LOG_FILE_NAME);
        std::fs::write(&path, lines.join("\n"))?;

        let done = erase_again::replay_erasures(&self.db, &path)?;
        self.erased += done.erased;
        self.said += &done.describe_revoked();
        Ok(())
    }

    /// Repeats the live county's revocations, whichever log its workers wrote to.
    pub(super) fn repeat_live_revocations(&mut self, live: &Db) -> Result<(), CommandFailure> {
        let id = self.county.id;
        let jobs = list_unfinished_jobs(live, id, store::people::erasure::ERASURE_JOB_KIND)?;
        let mut lines: String = jobs.iter().map(|job| format!("{id} {}\n", job.payload)).collect();

        let mut next = Some([0; 32]);
        while let Some(after) = next {
            let notes = live.read_blocking(id, move |tx| store::revocation::list_after(tx, after))?;
            lines += &erase_again::format_lines(id, &notes);
            next = notes.last().map(store::revocation::RevocationNote::digest);
        }

        self.replay_erasures(lines.as_bytes())
    }

    /// Replays the erasures of the installation's log, and appends those that the log lacks, because the next restore
    /// needs them too.
    pub(super) fn merge_erasure_log(&mut self, path: &Path) -> Result<(), CommandFailure> {
        let log = backup::read_if_exists(path)?.unwrap_or_default();
        self.replay_erasures(&log)?;
        let known: BTreeSet<String> = county_archive::filter_erasure_lines(&log, self.county.id).into_iter().collect();
        let text: String = self.repeated.difference(&known).flat_map(|line| [line.as_str(), "\n"]).collect();
        if !text.is_empty() {
            let mut file = std::fs::OpenOptions::new().create(true).append(true).open(path)?;
            file.write_all(text.as_bytes())?;
            file.sync_all()?;
        }
        Ok(())
    }

    /// Marks as done the messages that are queued in the archive but that the live county has sent since.
    pub(super) fn mark_already_sent_messages_done(&self, live: &Db) -> Result<(), CommandFailure> {
        for job in list_unfinished_jobs(&self.db, self.county.id, SEND_JOB_KIND)? {
            let id = job.id;
            if !live.read_blocking(self.county.id, move |tx| store::custody::is_job_done(tx, id))? {
                continue;
            }
            let answer = TextMessage::parse(&job.payload).and_then(|message| message.answer);
            installation::write_as_operator(&self.db, &self.county, move |uow| {
                store::jobs::mark_done(uow.tx, id)?;
                store::intake::danger::alert::record_send_result(uow.tx, id, AlertState::Sent, uow.now)?;
                answer.map_or(Ok(()), |answer| store::intake::answer::record_sms_outcome(uow, answer, true))
            })?;
        }
        Ok(())
    }

    /// Copies from the live county its settings, and which recurring messages and reminders were already sent.
    pub(super) fn copy_settings_and_sent_reminders(&self, live: &Db) -> Result<(), CommandFailure> {
        let county = self.county.id;
        store::custody::carried::copy_county_settings(live, &self.db, county)?;
        store::custody::carried::copy_security_log(live, &self.db, county)?;
        store::custody::carried::copy_next_send_days(live, &self.db, county)?;
        for Job { id, payload, .. } in list_unfinished_jobs(&self.db, county, roster::SHIFT_REMINDER_JOB_KIND)? {
            let asked = payload.clone();
            // Look the job up in the live county. The periodic cleanup may already have deleted it if it is finished.
            let ended = live.read_blocking(county, move |tx| {
                Ok::<_, store::Error>(store::custody::is_job_done(tx, id)? || roster::is_reminder_claimed(tx, &asked)?)
            })?;
            if ended {
                installation::write_as_operator(&self.db, &self.county, move |uow| {
                    roster::claim_shift_reminder(uow.tx, &payload, uow.today)?;
                    store::jobs::mark_done(uow.tx, id)
                })?;
            }
        }
        Ok(())
    }
}

/// Copies the county's rows under the archive's schema. Returns the digests of its files.
fn copy_county_rows(db: &Db, reader: &mut BackupReader, county: CountyId) -> Result<BTreeSet<Vec<u8>>, CommandFailure> {
    let numbers: Vec<i64> = reader.manifest.schema.iter().map(|(number, _)| *number).collect();

    store::migrate::apply_selected_migrations(db, &numbers, installation::now())
        .with_context(|| sentence!("restore-at-schema"))?;
    let mut only = CountyRowFilter { reader, county, digests: BTreeSet::new() };
    copy::import_all(db.url(), &mut only).map_err(restore::map_copy_error)?;

    Ok(only.digests)
}

/// Checks that this installation has the packs that the county activated. Without them, no server of any county could
/// start again.
fn check_rule_packs(settings: &Settings, db: &Db, county: &County, reader: &mut BackupReader) -> Result<()> {
    let here = packs::load_all_rule_packs(
        settings.rules.as_deref(),
        app::App::county_time_zone(county).local_day_of(installation::now()),
    )?;
    let here = overlay::merge_installed_and_local_packs(
        &here,
        &db.read_blocking(county.id, store::rules::overlay::list_all)?,
    )?;
    let activations = db.read_blocking(county.id, store::rules::list_activations)?;
    for name in reader.list_folder("rules/") {
        let text = String::from_utf8(reader.read_part(&format!("rules/{name}"))?)?;
        let pack = Pack::parse(&text).with_context(|| sentence!("restore-at-pack", name))?;
        let used = activations.iter().any(|one| one.pack == pack.name && one.version == pack.version);
        if used && !here.iter().any(|own| own.digest == pack.digest) {
            bail!(sentence!("restore-pack-missing", county = &county.name, name));
        }
    }
    match Rules::new(here, activations) {
        Ok(_) => Ok(()),
        Err(error) => bail!(sentence!("restore-packs-unfit", county = &county.name, error)),
    }
}

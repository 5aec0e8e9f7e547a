//! `wugong county restore` and `wugong county move-in`: import one county from an archive into a running installation.

use super::staging::StagedCounty;
use super::{county_archive, lock_county, with_county_paused};
use crate::archive::BackupReader;
use crate::{erase_again, restore, serve};
use anyhow::{Context, anyhow};
use app::Locale;
use app::locale::Translations;
use civic::id::CountyId;
use clap::Args;
use installation::CommandFailure;
use installation::sentence;
use installation::settings::Settings;
use std::path::PathBuf;
use store::cipher::{county_key, wrap_or_unwrap_county_key};
use store::custody::{CountyHostingState, CountyHostingStatus};
use store::people::county::County;
use store::{Db, Engine, UnauditedWriteReason};

/// What both commands ask for.
#[derive(Args, Debug)]
pub struct Arrival {
    /// An archive of the county or of a whole installation, or a night as `wugong nights list` prints it
    pub file: PathBuf,
    /// Which county, by code, name or host, when the archive holds several
    #[arg(long)]
    pub county: Option<String>,
    /// A further erased.log, beside those of the archive and of the folder of data
    #[arg(long, value_name = "FILE")]
    pub erased: Option<PathBuf>,
    /// A new file or a folder for the archive of what is replaced; otherwise `replaced` in the folder of data
    #[arg(long, value_name = "TARGET")]
    pub safety: Option<PathBuf>,
    /// Keep the county although its record does not add up
    #[arg(long)]
    pub keep_altered: bool,
    /// Go on without photos, recordings and scans that are damaged in the backup, and list them
    #[arg(long)]
    pub skip_damaged_files: bool,
    /// The language of the answer: zh-CN or en; otherwise that of this machine
    #[arg(long)]
    pub lang: Option<String>,
}

fn usage_error<T>(why: String) -> Result<T, CommandFailure> {
    Err(CommandFailure::from_usage_error(anyhow!(why)))
}

/// Opens an archive or an incremental backup (night), and verifies the parts that every county needs.
pub(super) fn open_archive(settings: &Settings, file: &std::path::Path) -> Result<BackupReader, CommandFailure> {
    let mut reader = crate::nights::open_backup_reader(settings, file)?;
    restore::check_schema_known(&reader.manifest).map_err(CommandFailure::invalid_backup)?;
    reader.verify_parts_outside(&["tables/", "files/"]).map_err(CommandFailure::invalid_backup)?;
    Ok(reader)
}

/// Selects the named county of the archive, or its only one. A host name refers to this installation's counties.
fn select_county(reader: &BackupReader, named: Option<&str>, here: &[County]) -> Result<CountyId, CommandFailure> {
    let all = &reader.manifest.counties;
    let by_host =
        |id: &str, word: &str| here.iter().any(|one| one.host.as_deref() == Some(word) && one.id.to_string() == id);
    let mut found = all.iter().filter(|of| {
        named.is_none_or(|word| {
            installation::new_county::matches_division_code(&of.code, word) || of.name == word || by_host(&of.id, word)
        })
    });
    match (found.next(), found.next()) {
        (Some(of), None) => CountyId::parse(&of.id)
            .ok_or_else(|| CommandFailure::invalid_backup(anyhow!(sentence!("restore-county-id-wrong", id = &of.id)))),
        _ => {
            let list: Vec<String> = all.iter().map(|of| format!("{} {}", of.code, of.name)).collect();
            usage_error(sentence!("restore-name-county", list = list.join(", ")).to_string())
        }
    }
}

/// Restores a county of this installation from an archive. It keeps its host name and its settings.
pub(super) fn restore_county(settings: &Settings, arrival: &Arrival) -> Result<String, CommandFailure> {
    installation::settings::set_command_language(arrival.lang.as_deref());
    let w = crate::cli::words(arrival.lang.as_deref());
    let db = serve::open_database_with_current_schema(settings, false)?.to_operator_handle();
    let (mut reader, here) = (open_archive(settings, &arrival.file)?, installation::list_counties(&db)?);
    let id = select_county(&reader, arrival.county.as_deref(), &here)?;
    let Some(live) = here.iter().find(|county| county.id == id) else {
        return usage_error(sentence!("restore-county-elsewhere").to_string());
    };
    let _lock = lock_county(settings, id)?;
    if matches!(super::read_county_hosting_state(&db, id)?, CountyHostingState::Moved | CountyHostingState::Closed) {
        return usage_error(sentence!("restore-county-left", name = &live.name).to_string());
    }
    let secret = county_archive::read_existing_secret(settings)?;
    arrival.safety.as_deref().map(super::check_backup_target_usable).transpose()?;
    crate::backup_key::BackupKey::load_for_writing(settings)?;
    // The pause comes first, because whatever the county accepted while its archive loads would be taken back too.
    let said = with_county_paused(&db, id, || {
        let mut stage = extract_county_for_import(settings, arrival, &mut reader, id)?;
        set_staged_host(&stage, live.host.clone())?;

        let kind = restore::classify_restore(&reader.manifest, true);
        restore::record_restore(&stage.db, &stage.county, &mut reader, kind)?;
        stage.said += &restore::describe_doubt(kind, &w);
        stage.said += &crate::nights::held_answers::describe_held_answers(&mut reader, live);
        stage.said += &format!("{}\n{}\n", w.t("restore-is-public"), w.t("restore-money-and-numbers"));
        install_staged_county(settings, arrival, &db, &mut stage, Some(live), &secret)
    })?;
    let said = said + &restore::describe_missing_officer(&db, live, &w)?;

    Ok(said + &sentence!("restore-county-done", name = &live.name).to_string() + "\n")
}

/// Imports a county from another installation, including one that moved out of this one earlier.
pub(super) fn import_moved_county(
    settings: &Settings,
    arrival: &Arrival,
    host: Option<&str>,
) -> Result<String, CommandFailure> {
    installation::settings::set_command_language(arrival.lang.as_deref());
    let mut reader = open_archive(settings, &arrival.file)?;
    let db = installation::open_database(settings)?.to_operator_handle();
    let waiting = store::migrate::list_pending(&db)?;
    if waiting.len() == store::migrate::migration_count() {
        store::migrate::migrate(&db, None, installation::now())?;
    } else if !waiting.is_empty() {
        return Err(CommandFailure::pending_migrations(&waiting));
    }
    let here = installation::list_counties(&db)?;
    let id = select_county(&reader, arrival.county.as_deref(), &here)?;
    let _lock = lock_county(settings, id)?;
    let (live, others): (Vec<County>, Vec<County>) = here.into_iter().partition(|county| county.id == id);
    let live = live.first();
    if let Some(live) = live
        && !matches!(super::read_county_hosting_state(&db, id)?, CountyHostingState::Moved | CountyHostingState::Closed)
    {
        return usage_error(sentence!("move-in-here", name = &live.name).to_string());
    }
    if let Some(live) = live {
        let kept = db.read_blocking(id, store::record::export::find_chain_head)?.map_or(0, |(sealed, _)| sealed);
        let brought = reader.manifest.counties.iter().find(|of| of.id == id.to_string()).map_or(0, |of| of.sealed);
        if brought < kept {
            return usage_error(sentence!("move-in-older", brought, kept, name = &live.name).to_string());
        }
    }
    if !others.is_empty() && db.engine() == Engine::Sqlite {
        return usage_error(sentence!("move-in-sqlite").to_string());
    }
    if let Some(nameless) = others.iter().find(|county| county.host.is_none()) {
        return usage_error(sentence!("move-in-nameless", name = &nameless.name).to_string());
    }
    let first = others.is_empty() && live.is_none();
    let secret = if first {
        installation::load_or_create_secret(&settings.secret_file)?
    } else {
        county_archive::read_existing_secret(settings)?
    };
    let mut stage = extract_county_for_import(settings, arrival, &mut reader, id)?;
    // The old host name still points to the old installation, so it is kept only if the operator passes it.
    match host {
        Some(host) => drop(crate::county::set_host(&stage.db, &stage.county, host)?),
        None if others.is_empty() => set_staged_host(&stage, None)?,
        None => return usage_error(sentence!("move-in-host").to_string()),
    }
    let county = installation::select_county(&stage.db, None)?;
    restore::record_restore(&stage.db, &county, &mut reader, store::record::restore::RestoreKind::Move)?;
    db.set_secret(secret);
    if let Some(other) = others.iter().find(|one| one.division_code == county.division_code || one.host == county.host)
    {
        return usage_error(sentence!("move-in-taken", name = &other.name).to_string());
    }
    if !others.is_empty() {
        // Wait for the servers to reload, because a running server may still assume that another county is the only
        // one.
        super::wait_for_server_reload();
    }
    let said = install_staged_county(settings, arrival, &db, &mut stage, live, &secret)?;
    super::changes::log_hosting_state(settings, &db, id).with_context(|| sentence!("move-in-unnoted"))?;
    Ok(said + &sentence!("move-in-done", name = &county.name).to_string() + "\n")
}

fn extract_county_for_import(
    settings: &Settings,
    arrival: &Arrival,
    reader: &mut BackupReader,
    id: CountyId,
) -> Result<StagedCounty, CommandFailure> {
    let log = arrival
        .erased
        .as_ref()
        .map(|path| std::fs::read(path).with_context(|| sentence!("restore-unreadable", path = path.display())));
    let log = log.transpose().map_err(CommandFailure::from_usage_error)?;
    let w = Locale::new(Translations::load(), installation::settings::select_language(arrival.lang.as_deref()));
    let _progress = crate::progress::ProgressLine::start_spinner(&sentence!("restore-step-loading").to_string());
    let mut stage = StagedCounty::from_archive(settings, reader, id, arrival, &w)?;
    stage.replay_erasures(&log.unwrap_or_default())?;
    Ok(stage)
}

/// Sets the county's host name in the temporary staging database. The resulting audit log entry also records the
/// restore or the move.
fn set_staged_host(stage: &StagedCounty, host: Option<String>) -> store::Result<()> {
    let id = stage.county.id;
    installation::write_as_operator(&stage.db, &stage.county, move |uow| {
        store::people::county::set_host(uow.tx, host.as_deref())?;
        store::people::county::record_settings_change(uow, id)
    })
}

/// Installs the staged county. `live`, the county it replaces, is paused and archived first.
fn install_staged_county(
    settings: &Settings,
    arrival: &Arrival,
    db: &Db,
    stage: &mut StagedCounty,
    live: Option<&County>,
    secret: &[u8; 32],
) -> Result<String, CommandFailure> {
    let Some(live) = live else { return replace_county_rows_with_staged(settings, db, stage, secret) };
    let folder = settings.data.join(super::REPLACED_DATA_ARCHIVE_FOLDER);
    match &arrival.safety {
        Some(target) => super::check_backup_target_usable(target)?,
        None => installation::create_private_folder(&folder)?,
    }
    with_county_paused(db, live.id, || {
        let kept =
            county_archive::write_county_archive(settings, db, live, arrival.safety.as_ref().unwrap_or(&folder))?;
        stage.repeat_live_revocations(db)?;
        stage.mark_already_sent_messages_done(db)?;
        // Copy the live state only if the county never left: a returning county's archive is newer than the rows that
        // it left here.
        if !super::read_county_hosting_state(db, live.id)?.is_moved_or_closed() {
            stage.copy_settings_and_sent_reminders(db)?;
            // An erasure is repeated, so it must not be listed as lost.
            stage.merge_erasure_log(&settings.data.join(erase_again::ERASURE_LOG_FILE_NAME))?;
            stage.said += &restore::later_record::compare_county(db, &stage.db, live)?;
        }
        let said = replace_county_rows_with_staged(settings, db, stage, secret)?;
        Ok(said + &sentence!("restore-replaced", path = kept.path.display()).to_string() + "\n")
    })
}

/// Replaces the county's rows in one transaction, which also installs its key and opens it.
fn replace_county_rows_with_staged(
    settings: &Settings,
    db: &Db,
    stage: &mut StagedCounty,
    secret: &[u8; 32],
) -> Result<String, CommandFailure> {
    let _progress = crate::progress::ProgressLine::start_spinner(&sentence!("restore-step-placing").to_string());
    let id = stage.county.id;
    stage.merge_erasure_log(&settings.data.join(erase_again::ERASURE_LOG_FILE_NAME))?;
    let before = db.read_blocking(id, store::custody::get_hosting_status)?;
    let key = stage.key.as_ref().map_or_else(|| county_key(secret, id, before.wrapped_key).0, |key| key.0);
    let custody = CountyHostingStatus {
        wrapped_key: Some(wrap_or_unwrap_county_key(secret, id, key)),
        version: before.version,
        ..CountyHostingStatus::default_for_county(id)
    };
    stage.db.write_blocking(id, move |tx| {
        store::custody::upsert_hosting_status(tx, &custody)?;
        Ok::<_, store::Error>(tx.commit_unaudited(UnauditedWriteReason::Custody, ()))
    })?;
    let rows = store::copy::county::replace_county(&settings.database, id, stage.db.url())
        .with_context(|| sentence!("restore-at-county"))?;
    store::refresh_planner_statistics(db);
    Ok(stage.said.clone() + &sentence!("restore-county-counts", rows, erased = stage.erased).to_string() + "\n")
}

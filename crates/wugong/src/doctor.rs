//! `wugong doctor`: checks everything that an installation depends on, and reports each finding with a remedy.

mod backups;
mod calendar;
mod connections;
mod counties;
mod dates;
mod readiness;
mod sign_in;
mod standby;
mod trust;

use crate::county::setting::parse_host_and_port;
use crate::health::{Occasion, text};
use anyhow::Result;
use civic::health::Check;
use civic::health::{Finding, Severity, ToBilingualText, VerifyCursor};
use civic::id::CountyId;
use civic::retirement::RetirableFeature;
use civic::time::{CountyTimeZone, Timestamp};
use civic::token::StrEnum;
use installation::machine;
use installation::packs;
use installation::sentence::{Sentence, render_in_both_languages};
use installation::settings::{LogFormat, MessageDeliveryTarget, Settings};
use pdf::document::Fonts;
use std::net::TcpStream;
use std::path::Path;
use std::time::Duration;
use store::custody::CountyHostingState;
use store::people::county::County;
use store::{Db, Engine};

const MINUTE_MS: i64 = 60_000;
const HOUR_MS: i64 = 60 * MINUTE_MS;
/// The age at which the last backup is reported as too old. Backups are daily; the extra twelve hours tolerate a late
/// one.
const BACKUP_AGE_MAX_MS: i64 = 36 * HOUR_MS;
/// Timeout for connections to other machines.
const NETWORK_TIMEOUT: Duration = Duration::from_secs(5);

#[derive(Default)]
pub(crate) struct DoctorFindings {
    pub(crate) list: Vec<Finding>,
    /// The county that the next findings concern.
    county: Option<CountyId>,
    /// The counties that were checked, and where each one's next slice of `verify` begins.
    pub(crate) cursors: Vec<(County, VerifyCursor)>,
}

impl DoctorFindings {
    fn add(&mut self, check: Check, grade: Severity, found: &dyn ToBilingualText, advice: &dyn ToBilingualText) {
        self.list.push(Finding {
            check,
            grade,
            found: render_in_both_languages(found),
            advice: advice.to_bilingual_text(),
            county: self.county,
        });
    }

    fn add_ok(&mut self, check: Check, found: impl ToBilingualText) {
        self.add(check, Severity::Good, &found, &"");
    }

    fn add_warning(&mut self, check: Check, found: impl ToBilingualText, advice: &dyn ToBilingualText) {
        self.add(check, Severity::Look, &found, advice);
    }

    fn add_error(&mut self, check: Check, found: impl ToBilingualText, advice: &dyn ToBilingualText) {
        self.add(check, Severity::Wrong, &found, advice);
    }
}

/// These checks only look at local files, so they can run every minute.
fn check_machine(f: &mut DoctorFindings, settings: &Settings, now: Timestamp) {
    check_disk_space(f, settings);
    backups::check_nightly_run(f, settings, now);
    backups::check_copies(f, settings, now);
}

pub(crate) fn list_machine_duties(settings: &Settings, now: Timestamp) -> Vec<Check> {
    let mut f = DoctorFindings::default();
    check_machine(&mut f, settings, now);
    f.list.into_iter().filter(Finding::is_duty).map(|finding| finding.check).collect()
}

pub(crate) fn run_checks(settings: &Settings, now: Timestamp, occasion: Occasion) -> DoctorFindings {
    // How much of `verify` runs.
    let slice_pages = if occasion == Occasion::Nightly { 100 } else { 2 };

    let mut f = DoctorFindings::default();
    check_data_folder(&mut f, settings);
    trust::check_keys(&mut f, settings);
    check_machine(&mut f, settings, now);
    check_addresses(&mut f, settings, occasion);
    check_gateway(&mut f, settings);
    f.list.push(crate::region::check_data_region(settings));
    sign_in::check_identity_provider(&mut f, settings);
    connections::check_open311_origins(&mut f, settings);
    check_rule_packs(&mut f, settings, now);
    check_fonts(&mut f, settings);
    standby::check_standby(&mut f, settings);
    let db =
        check_database(&mut f, settings, now).inspect(|db| installation::unlock_database(db, &settings.secret_file));
    check_secret(&mut f, settings, db.as_ref());
    connections::check_messages_leave(&mut f, settings, db.as_ref());
    if let Some(db) = db {
        counties::check_counties(&mut f, settings, &db);
        for county in installation::list_reachable_counties(&db).unwrap_or_default() {
            f.county = Some(county.id);
            if let Some(state) = crate::custody::read_county_hosting_state(&db, county.id)
                .ok()
                .filter(|state| *state != CountyHostingState::Open)
            {
                let todo = text!("health-resume");
                f.add_warning(
                    Check::County,
                    text!("health-county-state", name = county.name, state = state.as_str()),
                    &todo,
                );
                continue;
            }
            connections::check_services(&mut f, settings, &db, &county);
            trust::check_log(&mut f, settings, &db, &county, now);
            calendar::check_calendars(&mut f, settings, &db, &county, now);
            let dated = dates::check_audit_log_dates(&mut f, settings, &db, &county, now);
            let verified = backups::check_record(&mut f, &db, &county, slice_pages);
            if let Err(error) = dated.and(verified).and(check_county(&mut f, &db, &county, now)) {
                f.add_error(Check::County, format!("{}: {error}", county.name), &text!("health-see-database"));
            }
        }
    }
    // A wrong clock makes backups look old and workers late, so clock problems are listed first.
    f.list.sort_by_key(|finding| finding.check != Check::Clock || finding.grade == Severity::Good);
    f
}

fn check_data_folder(f: &mut DoctorFindings, settings: &Settings) {
    let data = &settings.data;
    if !data.is_dir() {
        let todo = text!("health-name-data");
        return f.add_error(Check::FolderOfData, text!("health-missing", path = data.display()), &todo);
    }
    for name in ["wugong.db", "secret", "files", crate::erase_again::ERASURE_LOG_FILE_NAME] {
        if crate::owner::is_wrongly_root_owned(data, &data.join(name)) {
            let todo = text!("health-chown", path = data.display());
            f.add_warning(Check::Owner, text!("health-root-owned", name), &todo);
        }
    }
    let probe = data.join(format!(".doctor-{}", std::process::id()));
    let written = std::fs::write(&probe, b"x").and_then(|()| std::fs::remove_file(&probe));
    match written {
        Err(error) => {
            let _ = std::fs::remove_file(&probe);
            f.add_error(Check::FolderOfData, format!("{}: {error}", data.display()), &text!("health-allow-write"));
        }
        Ok(()) if is_accessible_to_other_users(data) => f.add_warning(
            Check::FolderOfData,
            text!("health-folder-open", path = data.display()),
            &text!("health-close-folder"),
        ),
        Ok(()) => f.add_ok(Check::FolderOfData, text!("health-writable", path = data.display())),
    }
}

#[cfg(unix)]
fn is_accessible_to_other_users(path: &Path) -> bool {
    use std::os::unix::fs::PermissionsExt;
    std::fs::metadata(path).is_ok_and(|of| of.permissions().mode() & 0o007 != 0)
}
#[cfg(not(unix))]
fn is_accessible_to_other_users(_: &Path) -> bool {
    false
}

fn check_secret(f: &mut DoctorFindings, settings: &Settings, db: Option<&Db>) {
    let path = &settings.secret_file;
    let refusing = db.map(list_counties_refusing_secret).unwrap_or_default();
    let is_node_away = db.is_some_and(|db| installation::has_unreachable_county(db).unwrap_or(true));
    let cause = || installation::describe_unusable_secret(path);
    if !refusing.is_empty() {
        let found = text!("health-secret-lacking", names = refusing.join(", "), why = cause());
        f.add_error(Check::Secret, found, &text!("health-name-secret"));
    }
    match std::fs::read(path) {
        Ok(bytes) if bytes.len() != 32 => f.add_error(Check::Secret, cause(), &text!("health-take-from-backup")),
        Ok(_) if is_accessible_to_other_users(path) => {
            f.add_error(Check::Secret, text!("health-file-open", path = path.display()), &"chmod 600");
        }
        Err(error) if error.kind() != std::io::ErrorKind::NotFound => {
            f.add_error(Check::Secret, cause(), &text!("health-allow-read"))
        }
        // That the file exists, or that a first start would make one, is no good news then.
        _ if !refusing.is_empty() => {}
        Ok(_) if is_node_away => f.add_warning(
            Check::Secret,
            text!("health-secret-unchecked", path = path.display()),
            &text!("health-check-again"),
        ),
        Ok(_) => f.add_ok(Check::Secret, text!("health-present", path = path.display())),
        Err(_) if is_node_away => f.add_error(Check::Secret, cause(), &text!("health-name-secret")),
        Err(_) => {
            f.add_warning(Check::Secret, text!("health-missing", path = path.display()), &text!("health-first-start"))
        }
    }
}

/// Returns their names.
fn list_counties_refusing_secret(db: &Db) -> Vec<String> {
    let mut counties = installation::list_reachable_counties(db).unwrap_or_default();
    counties.retain(|county| {
        db.read_blocking(county.id, store::encrypted::check_secret)
            .is_err_and(|error| store::encrypted::is_missing_secret(&error))
    });
    counties.into_iter().map(|county| county.name).collect()
}

fn check_disk_space(f: &mut DoctorFindings, settings: &Settings) {
    let mut folders = vec![settings.data.clone()];
    folders.extend(installation::sqlite_path(settings).and_then(|file| file.parent().map(Path::to_owned)));
    folders.extend(crate::nightly::NightlyRun::read(&settings.data).map(|run| run.folder));
    folders.dedup();
    for folder in folders.iter().filter(|folder| folder.is_dir()) {
        match machine::read_disk_space(folder) {
            Ok(room) => {
                let found = text!(
                    "health-disk-space",
                    free = room.free >> 20,
                    whole = room.whole >> 20,
                    path = folder.display()
                );
                if room.is_low() {
                    f.add_error(Check::Disk, found, &text!("health-disk-full"));
                } else if room.free < room.whole / 10 {
                    f.add_warning(Check::Disk, found, &text!("health-disk-filling"));
                } else {
                    f.add_ok(Check::Disk, found);
                }
            }
            Err(error) => {
                f.add_warning(Check::Disk, format!("{}: {error}", folder.display()), &text!("health-inspect-disk"))
            }
        }
    }
}

fn check_addresses(f: &mut DoctorFindings, settings: &Settings, occasion: Occasion) {
    let shut = settings.listen.ip().is_loopback();
    match &settings.base_url {
        None => f.add_warning(Check::BaseUrl, text!("health-url-unset"), &text!("health-set-url")),
        Some(url) if url.starts_with("http://") => {
            f.add_warning(Check::BaseUrl, text!("health-url-plain", url), &text!("health-add-tls"));
        }
        Some(url) if !settings.behind_proxy => {
            f.add_error(Check::BehindProxy, text!("health-proxy-unset", url), &text!("health-set-proxy"))
        }
        Some(_) if !shut => f.add_error(
            Check::Listen,
            text!("health-listen-open", address = settings.listen),
            &text!("health-listen-locally"),
        ),
        Some(url) => f.add_ok(Check::BaseUrl, url.clone()),
    }
    if settings.data.join(crate::health::ONE_ADDRESS_FILE_NAME).exists() {
        f.add_warning(Check::BehindProxy, text!("health-one-address"), &text!("health-trust-proxy"));
    }

    let answers = TcpStream::connect_timeout(&settings.listen, NETWORK_TIMEOUT).is_ok();
    let has_demo_clock = settings.data.join(crate::days::DemoClock::OFFSET_FILE_NAME).exists();
    let todo = if has_demo_clock {
        text!("health-start-demo", path = settings.data.to_string_lossy(), port = settings.listen.port())
    } else {
        text!("health-start-server")
    };
    // An operator who runs `doctor` has often stopped the server for some work, and reads the warning.
    let stopped = (occasion != Occasion::Doctor).then(|| crate::watch::find_stopped_server(settings)).flatten();
    match stopped {
        Some(address) => f.add_error(Check::Server, text!("health-server-down", address), &todo),
        None if answers => f.add_ok(Check::Server, text!("health-server-up", address = settings.listen)),
        None => f.add_warning(Check::Server, text!("health-server-down", address = settings.listen), &todo),
    }

    if settings.log == LogFormat::Human {
        f.add_warning(Check::Log, text!("health-log-human"), &text!("health-set-log"));
    }
}

fn check_gateway(f: &mut DoctorFindings, settings: &Settings) {
    let MessageDeliveryTarget::Gateway { url, secret } = &settings.messages else { return };
    if secret.is_empty() {
        f.add_warning(Check::Messages, text!("health-gateway-no-secret"), &text!("health-agree-secret"));
    }

    let Some((host, port)) = parse_host_and_port(url) else {
        f.add_error(Check::Messages, text!("health-gateway-no-host"), &text!("health-correct-gateway"));
        return;
    };
    match connections::try_gateway(url) {
        Ok(()) => f.add_ok(Check::Messages, text!("health-host-answers", host, port)),
        Err(error) => {
            f.add_error(Check::Messages, format!("{host}:{port}: {error}"), &text!("health-ask-gateway"));
        }
    }
}

fn check_rule_packs(f: &mut DoctorFindings, settings: &Settings, now: Timestamp) {
    match packs::load_all_rule_packs(settings.rules.as_deref(), CountyTimeZone::china().local_day_of(now)) {
        Ok(packs) => f.add_ok(Check::RulePacks, text!("health-packs", n = packs.len())),
        Err(error) => f.add_error(Check::RulePacks, Sentence::of_error(&error), &text!("health-mend-pack")),
    }
}

fn check_fonts(f: &mut DoctorFindings, settings: &Settings) {
    match Fonts::find_in_folders(&settings.font_folders()) {
        Ok(fonts) => {
            let file = fonts.main_font_path().map(|path| path.display().to_string()).unwrap_or_default();
            f.add_ok(Check::Fonts, text!("health-font", file, font = fonts.main_family_name()));
        }
        Err(error) => f.add_error(Check::Fonts, error.to_string(), &text!("health-install-font")),
    }
}

fn check_database(f: &mut DoctorFindings, settings: &Settings, now: Timestamp) -> Option<Db> {
    let engine = installation::engine_name(installation::configured_engine(settings));
    if let Some(file) = installation::sqlite_path(settings).filter(|file| !file.exists()) {
        f.add_error(
            Check::Database,
            text!("health-missing", path = file.display()),
            &text!("health-create-or-restore"),
        );
        return None;
    }
    // Opening the database rejects an outdated engine or an unsuitable encoding or collation, and its error includes
    // the remedy.
    let opened = installation::connect_to_database(settings)
        .and_then(|db| Ok((store::about::query_engine_info(&settings.database)?, db)));
    let (about, db) = match opened {
        Ok(opened) => opened,
        Err(error) => {
            f.add_error(Check::Database, Sentence::of_error(&error), &text!("health-start-database"));
            return None;
        }
    };
    let texts = match about.texts.strip_suffix(", byte by byte") {
        Some(encoding) => text!("health-bytewise", encoding),
        None => about.texts.to_bilingual_text(),
    };
    f.add_ok(
        Check::Database,
        text!("health-database", engine, version = about.version, size = about.bytes >> 20, texts),
    );
    match store::migrate::list_pending(&db) {
        Ok(waiting) if waiting.is_empty() => f.add_ok(Check::Schema, text!("health-schema-current")),
        Ok(waiting) if waiting.len() == store::migrate::migration_count() => {
            f.add_error(Check::County, text!("health-no-county"), &text!("health-create-or-restore"));
            return None;
        }
        Ok(waiting) => {
            f.add_error(
                Check::Schema,
                text!("health-schema-waits", list = waiting.join(", ")),
                &text!("health-migrate"),
            );
            return None;
        }
        Err(error) => {
            f.add_error(Check::Schema, error.to_string(), &text!("health-newer-program"));
            return None;
        }
    }
    check_clock(f, settings, now, about.clock, db.engine());
    match installation::list_counties(&db) {
        Ok(counties) if counties.is_empty() && app::record::witness::WitnessFolder::open(&settings.data).is_ok() => {
            f.add_ok(Check::County, text!("health-only-witness"));
        }
        Ok(counties) if counties.is_empty() => {
            f.add_error(Check::County, text!("health-no-county"), &"`wugong county create`");
        }
        Ok(counties) => {
            let names: Vec<String> = counties.into_iter().map(|county| county.name).collect();
            f.add_ok(Check::County, names.join(", "));
        }
        Err(error) => f.add_error(Check::County, error.to_string(), &text!("health-see-database")),
    }
    Some(db)
}

fn check_clock(f: &mut DoctorFindings, settings: &Settings, now: Timestamp, theirs: Option<i64>, engine: Engine) {
    // Files and the database server know nothing of a demo's date.
    let now = now.plus_millis(installation::clock_shift_ms().saturating_neg());
    let todo = text!("health-set-clock");
    // This program's rules were checked in 2026, so a correct clock cannot show an earlier year.
    if CountyTimeZone::china().local_day_of(now).year() < 2026 {
        return f.add_error(
            Check::Clock,
            text!("health-clock-says", day = CountyTimeZone::china().local_day_of(now)),
            &todo,
        );
    }
    if let Some(theirs) = theirs {
        let apart = now.millis().saturating_sub(theirs).abs();
        if apart > MINUTE_MS {
            return f.add_error(Check::Clock, text!("health-clocks-apart", n = apart / 1000), &todo);
        }
        if apart > 2_000 {
            return f.add_warning(Check::Clock, text!("health-clocks-apart", n = apart / 1000), &todo);
        }
    }
    let file = installation::sqlite_path(settings).filter(|_| engine == Engine::Sqlite);
    let written = file.and_then(|file| std::fs::metadata(file).ok()?.modified().ok());
    let ahead = written
        .and_then(|at| at.duration_since(std::time::UNIX_EPOCH).ok())
        .is_some_and(|at| i64::try_from(at.as_millis()).is_ok_and(|at| at > now.millis().saturating_add(MINUTE_MS)));
    if ahead {
        return f.add_error(Check::Clock, text!("health-clock-went-back"), &todo);
    }

    let whose = if installation::clock_shift_ms() == 0 { "" } else { " on this machine; the demo has its own date" };
    f.add_ok(
        Check::Clock,
        format!(
            "{} {:02}:{:02}{whose}",
            CountyTimeZone::china().local_day_of(now),
            CountyTimeZone::china().hour_minute(now).0,
            CountyTimeZone::china().hour_minute(now).1
        ),
    );
}

/// A worker is judged by its oldest due job, and by the oldest entry that it has not sealed.
pub(crate) fn is_worker_late(db: &Db, county: &County, now: Timestamp) -> Result<bool> {
    let oldest = db.read_blocking(county.id, move |tx| {
        let job = store::jobs::get_backlog(tx, now)?.late;
        Ok::<_, store::Error>([job, store::record::entry::find_oldest_unsealed_time(tx)?])
    })?;
    Ok(oldest.into_iter().flatten().any(|at| now.millis().saturating_sub(at.millis()) > 10 * MINUTE_MS))
}

fn check_county(f: &mut DoctorFindings, db: &Db, county: &County, now: Timestamp) -> Result<()> {
    let (open, backups, delayed) = db.read_blocking(county.id, move |tx| {
        Ok::<_, store::Error>((
            store::jobs::get_backlog(tx, now)?,
            store::backup::list_latest(tx, 100)?,
            store::messages::count_awaiting_retry(tx)?,
        ))
    })?;
    let name = &county.name;
    if delayed > 0 {
        f.add_warning(Check::Messages, text!("health-messages-wait", name, delayed), &text!("health-read-refusal"));
    }
    if is_worker_late(db, county, now)? {
        let todo = text!("health-start-worker");
        f.add_error(Check::Worker, text!("health-worker-late", name), &todo);
    } else {
        f.add_ok(Check::Worker, text!("health-jobs-wait", name, n = open.waiting));
    }
    match open.failed {
        0 => f.add_ok(Check::Jobs, text!("health-jobs-well", name)),
        n => f.add_warning(Check::Jobs, text!("health-jobs-failed", name, n), &text!("health-see-jobs")),
    }
    // A backup that a wrong clock dated ahead must not hide that the later ones fail.
    match backups.iter().find(|backup| backup.at <= now.plus_millis(HOUR_MS)) {
        _ if county.demo => {}
        None if now.millis().saturating_sub(county.created_at.millis()) > BACKUP_AGE_MAX_MS => {
            f.add_error(Check::Backup, text!("health-no-backup", name), &text!("health-back-up-nightly"))
        }
        None => f.add_warning(Check::Backup, text!("health-no-backup", name), &text!("health-back-up-nightly")),
        Some(backup) => {
            let hours = now.millis().saturating_sub(backup.at.millis()) / HOUR_MS;
            if now.millis().saturating_sub(backup.at.millis()) > BACKUP_AGE_MAX_MS {
                f.add_error(Check::Backup, text!("health-backup-old", name, hours), &text!("health-see-nightly"));
            } else if backup.files_missing > 0 {
                let found = text!("health-backup-lacks", name, n = backup.files_missing);
                f.add_error(Check::Backup, found, &text!("health-older-backup"));
            } else {
                f.add_ok(Check::Backup, text!("health-backup-fresh", name, hours, size = backup.bytes_len / 1024));
            }
        }
    }
    readiness::check_faults(f, db, county)?;
    readiness::check_operator(f, db, county, app::App::county_time_zone(county).local_day_of(now))?;
    readiness::check_complaint_readers(f, db, county, app::App::county_time_zone(county).local_day_of(now))?;
    sign_in::check_second_factor(f, db, county)?;
    check_unused_features_and_closure(f, db, county, now)
}

/// Warns about features unused for a year, which the county could switch off, and reminds the operator of a closing
/// county to export its data.
fn check_unused_features_and_closure(f: &mut DoctorFindings, db: &Db, county: &County, now: Timestamp) -> Result<()> {
    let (own, name, today) = (county.clone(), &county.name, app::App::county_time_zone(county).local_day_of(now));
    let unused = db.read_blocking(county.id, move |tx| app::retirement::list_unused_features(tx, &own, today))?;
    if !unused.is_empty() {
        let list: Vec<&str> = unused.iter().map(|(function, _)| function.as_str()).collect();
        let todo = text!("health-retire");
        f.add_warning(Check::Functions, text!("health-unused", name, list = list.join(", ")), &todo);
    }
    let standing = db.read_blocking(county.id, store::retirement::list_active)?;
    if let Some(closing) = standing.iter().find(|one| one.function == RetirableFeature::Installation) {
        let todo = text!("health-export");
        f.add_warning(Check::Closing, text!("health-last-day", name, day = closing.until), &todo);
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_gateway_is_called_at_its_own_port() {
        assert_eq!(parse_host_and_port("https://sms.example.cn/send"), Some(("sms.example.cn".into(), 443)));
        assert_eq!(parse_host_and_port("http://127.0.0.1:99/x"), Some(("127.0.0.1".into(), 99)));
        assert_eq!(parse_host_and_port("https://me:key@a.test?key=1"), Some(("a.test".into(), 443)));
        assert_eq!(parse_host_and_port("http://[::1]:99"), Some(("::1".into(), 99)));
    }

    #[test]
    fn a_clock_that_runs_ahead_of_the_database_or_behind_it_is_told() {
        let settings =
            Settings::from_sources(&installation::settings::Flags::default(), &Default::default(), None).unwrap();
        let noon = 1_798_000_000_000;
        let found = |now: i64, theirs: i64| {
            let mut f = DoctorFindings::default();
            check_clock(&mut f, &settings, Timestamp::from_millis(now), Some(theirs), Engine::Postgres);
            (f.list[0].grade, f.list[0].found.en.clone())
        };
        assert_eq!(found(noon, noon + 900).0, Severity::Good);
        assert_eq!(found(noon, noon + 5_000).0, Severity::Look);
        for ahead in [90_000, -90_000] {
            let apart = "this machine and the database are 90 s apart".to_owned();
            assert_eq!(found(noon + ahead, noon), (Severity::Wrong, apart));
        }
        assert_eq!(found(0, 0), (Severity::Wrong, "it says 1970-01-01".to_owned()));
    }
}

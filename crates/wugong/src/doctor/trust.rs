//! The keys, the newest backup, and the witnesses of each county's log.

use super::{DoctorFindings, is_accessible_to_other_users};
use crate::backup_key::{BackupKey, check_backup_opens, find_newest_backup};
use crate::health::text;
use crate::keys::is_in_data_folder;
use crate::public_log::{build_log_settings, describe_problem, to_failure};
use app::App;
use app::record::log::PublicLog;
use civic::health::Check;
use civic::time::Timestamp;
use installation::sentence::Sentence;
use installation::settings::Settings;
use store::Db;
use store::people::county::County;

pub(super) fn check_keys(f: &mut DoctorFindings, settings: &Settings) {
    const WHAT: Check = Check::BackupKey;
    let files = [&settings.secret_file, &settings.signing_key_file]
        .into_iter()
        .chain(&settings.backup_key_file)
        .filter(|path| path.exists());
    if files.clone().any(|path| is_in_data_folder(settings, path)) {
        let todo = text!("health-move-keys");
        f.add_warning(Check::Keys, text!("health-keys-in-data"), &todo);
    }
    for path in files.filter(|path| **path != settings.secret_file && is_accessible_to_other_users(path)) {
        f.add_error(Check::Keys, text!("health-file-open", path = path.display()), &"chmod 600");
    }
    match BackupKey::load_for_writing(settings) {
        Err(error) => {
            return f.add_error(WHAT, Sentence::of_error(&error), &text!("health-type-key"));
        }
        Ok(None) => {
            return f.add_warning(WHAT, text!("health-no-key"), &"`wugong keys create`");
        }
        Ok(Some(key)) if key.is_confirmed(settings) => f.add_ok(WHAT, text!("health-key-confirmed")),
        Ok(Some(_)) => f.add_warning(WHAT, text!("health-key-unconfirmed"), &text!("health-confirm-key")),
    }
    match find_newest_backup(settings)
        .filter(|path| path.exists())
        .map(|path| check_backup_opens(settings, &path).map(|()| path))
    {
        None => f.add_warning(WHAT, text!("health-key-untried"), &"`wugong backup`"),
        Some(Ok(path)) => f.add_ok(WHAT, text!("health-key-opens", path = path.display())),
        Some(Err(error)) => f.add_error(
            WHAT,
            text!("health-backup-closed", why = Sentence::of_error(&error)),
            &text!("health-compare-key"),
        ),
    }
}

pub(super) fn check_log(f: &mut DoctorFindings, settings: &Settings, db: &Db, county: &County, now: Timestamp) {
    let (name, own, today) =
        (&county.name, build_log_settings(settings), App::county_time_zone(county).local_day_of(now));

    let loaded = db.read_blocking(county.id, PublicLog::load).and_then(|log| {
        if !log.state.key.is_empty() && settings.signing_key_file.exists() {
            own.load_signers(&log.state.origin)?;
        }
        Ok((log, own.load_witnesses()?))
    });
    let (log, witnesses) = match loaded {
        Ok(loaded) => loaded,
        Err(error) => {
            return f.add_error(Check::Witness, Sentence::about(name, &to_failure(error)), &text!("health-mend-log"));
        }
    };
    if !log.state.key.is_empty() && !settings.signing_key_file.exists() {
        f.add_warning(
            Check::Keys,
            text!("health-missing", path = settings.signing_key_file.display()),
            &text!("health-signing-key-back"),
        );
    }
    if log.state.is_halted {
        f.add_error(Check::Witness, text!("health-log-halted", name), &text!("health-resume-log"));
    }
    if witnesses.is_empty() {
        f.add_warning(Check::Witness, text!("health-no-witness", name), &text!("health-set-policy"));
    }
    for witness in &witnesses {
        let status = log.get_status(witness);
        let held = status.holds_until.map_or(text!("health-holds-nothing"), |day| text!("health-holds-until", day));
        let mut found = text!("health-witness-status", name, witness = witness.name, held);
        if let Some(problem) = &status.problem {
            found = text!("health-witness-problem", status = found, why = describe_problem(problem));
        }

        let todo = text!("health-sync-log");
        match (status.is_overdue(today), status.first_cosigned_on) {
            (true, Some(_)) => f.add_error(Check::Witness, text!("health-witness-silent", status = found), &todo),
            (false, _) if status.problem.is_none() => f.add_ok(Check::Witness, found),
            _ => f.add_warning(Check::Witness, found, &todo),
        }
    }
}

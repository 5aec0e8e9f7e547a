//! The keys, the newest backup, and the witnesses of each county's log.

use super::{DoctorFindings, is_accessible_to_other_users};
use crate::backup_key::{BackupKey, UNCONFIRMED_ADVICE, check_backup_opens, find_newest_backup};
use crate::keys::is_in_data_folder;
use crate::public_log::{HALTED_ADVICE, build_log_settings, describe_problem, to_failure};
use app::App;
use app::record::log::PublicLog;
use civic::time::Timestamp;
use installation::settings::Settings;
use store::Db;
use store::people::county::County;

pub(super) fn check_keys(f: &mut DoctorFindings, settings: &Settings) {
    const WHAT: &str = "backup key";
    let files = [&settings.secret_file, &settings.signing_key_file]
        .into_iter()
        .chain(&settings.backup_key_file)
        .filter(|path| path.exists());
    if files.clone().any(|path| is_in_data_folder(settings, path)) {
        let todo = "stop the servers, set `keys` to a folder outside, and move secret and signing.key there";
        f.add_warning("keys", "a copy of the data folder would include keys", todo);
    }
    for path in files.filter(|path| **path != settings.secret_file && is_accessible_to_other_users(path)) {
        f.add_error("keys", format!("others of this machine can read {}", path.display()), "chmod 600");
    }
    match BackupKey::load_for_writing(settings) {
        Err(error) => {
            return f.add_error(WHAT, format!("{error:#}"), "bring the key back from its paper: `wugong keys confirm`");
        }
        Ok(None) => {
            return f.add_warning(
                WHAT,
                "there is none, so backups hold names and the secret in clear",
                "`wugong keys create`",
            );
        }
        Ok(Some(key)) if key.is_confirmed(settings) => f.add_ok(WHAT, "it was typed back from paper"),
        Ok(Some(_)) => f.add_warning(WHAT, "nobody has shown that it is on paper", UNCONFIRMED_ADVICE),
    }
    match find_newest_backup(settings)
        .filter(|path| path.exists())
        .map(|path| check_backup_opens(settings, &path).map(|()| path))
    {
        None => f.add_warning(WHAT, "no encrypted backup is here to try it on", "`wugong backup`"),
        Some(Ok(path)) => f.add_ok(WHAT, format!("it opens {}", path.display())),
        Some(Err(error)) => {
            f.add_error(WHAT, format!("{error:#}"), "compare the key with its paper, and make a backup")
        }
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
            return f.add_error(
                "witness",
                format!("{name}: {}", to_failure(error)),
                "mend that; no day is closed meanwhile",
            );
        }
    };
    if !log.state.key.is_empty() && !settings.signing_key_file.exists() {
        f.add_warning(
            "keys",
            format!("{} is not there", settings.signing_key_file.display()),
            "bring it back, or have the witness replace it after the next start",
        );
    }
    if log.state.is_halted {
        f.add_error("witness", format!("{name}: no day is being closed"), HALTED_ADVICE);
    }
    if witnesses.is_empty() {
        f.add_warning(
            "witness",
            format!("{name} has none, so its record does not bind the operator"),
            "set witness_policy",
        );
    }
    for witness in &witnesses {
        let status = log.get_status(witness);
        let held = status.holds_until.map_or("holds no day yet".to_owned(), |day| format!("holds the log up to {day}"));
        let problem: String =
            status.problem.iter().map(|problem| format!(", and {}", describe_problem(problem))).collect();
        let (found, todo) = (format!("{name}: {} {held}{problem}", witness.name), "`wugong log sync` asks it now");
        match (status.is_overdue(today), status.first_cosigned_on) {
            (true, Some(_)) => f.add_error("witness", found, todo),
            (false, _) if problem.is_empty() => f.add_ok("witness", found),
            _ => f.add_warning("witness", found, todo),
        }
    }
}

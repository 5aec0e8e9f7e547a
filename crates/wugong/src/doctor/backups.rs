//! Checks that the nightly run and the copies end well, and that a restore would accept what they store.

use super::{BACKUP_AGE_MAX_MS, DoctorFindings, HOUR_MS, MINUTE_MS};
use crate::copies::CopyRun;
use crate::health::text;
use crate::nightly::{MirrorOutcome, NightlyRun};
use anyhow::Result;
use app::record::witness::WitnessFolder;
use civic::health::{Check, Severity};
use civic::time::Timestamp;
use installation::settings::Settings;
use store::Db;
use store::people::county::County;

/// Fewer failures in a row can be a network's hiccup.
const COPY_FAILURES_MAX: u32 = 3;
/// The timer runs every five minutes, but a long night leaves copies out, and a first copy to a new mirror sends everything.
const COPY_SILENCE_MAX_MS: i64 = 3 * HOUR_MS;

pub(super) fn check_nightly_run(f: &mut DoctorFindings, settings: &Settings, now: Timestamp) {
    let Some(run) = NightlyRun::read(&settings.data) else {
        if WitnessFolder::open(&settings.data).is_ok() {
            f.add_warning(Check::Nightly, text!("health-nightly-never"), &text!("health-back-up-nightly"));
        }
        let advice =
            if settings.backup_mirror.is_some() { text!("health-back-up-nightly") } else { text!("health-set-mirror") };
        return f.add_warning(Check::Mirror, text!("health-no-mirror"), &advice);
    };
    let age = now.millis().saturating_sub(run.at);
    let hours = age / HOUR_MS;
    let is_fresh = age.abs() <= BACKUP_AGE_MAX_MS;

    match &run.problem {
        Some(why) => f.add_error(Check::Nightly, text!("health-nightly-failed", why), &text!("health-see-nightly")),
        None if run.folder.join(crate::nights::FULL_READ_FILE_NAME).exists() => {
            f.add_error(Check::Nightly, text!("health-nights-damaged"), &text!("health-mend-mirror"))
        }
        None if is_fresh => f.add_ok(Check::Nightly, text!("health-nightly-well", hours, path = run.folder.display())),
        None => f.add_error(Check::Nightly, text!("health-nightly-old", hours), &text!("health-see-nightly")),
    }

    let is_gone = |path: &str| path.starts_with('/') && matches!(std::fs::exists(path), Ok(false));
    let place = settings.backup_mirror.as_deref().unwrap_or_default();
    match &run.mirror {
        _ if is_gone(place) => {
            f.add_error(Check::Mirror, text!("health-mirror-gone", path = place), &text!("health-mend-mirror"))
        }
        MirrorOutcome::Checked(path) | MirrorOutcome::OnSameDisk(path) if is_gone(path) => {
            f.add_error(Check::Mirror, text!("health-mirror-gone", path), &text!("health-mend-mirror"))
        }
        MirrorOutcome::Unset => f.add_warning(Check::Mirror, text!("health-no-mirror"), &text!("health-set-mirror")),
        MirrorOutcome::Failed(why) => {
            f.add_error(Check::Mirror, text!("health-mirror-failed", why), &text!("health-mend-mirror"))
        }
        MirrorOutcome::OnSameDisk(path) => {
            f.add_warning(Check::Mirror, text!("health-mirror-same-disk", path), &text!("health-set-mirror"))
        }
        MirrorOutcome::Checked(path) if is_fresh => f.add_ok(Check::Mirror, text!("health-mirror-well", hours, path)),
        MirrorOutcome::Checked(_) => {
            f.add_warning(Check::Mirror, text!("health-nightly-old", hours), &text!("health-see-nightly"))
        }
    }
}

pub(super) fn check_copies(f: &mut DoctorFindings, settings: &Settings, now: Timestamp) {
    if settings.backup_mirror.is_none() {
        return;
    }
    let Some(run) = CopyRun::read(&settings.data) else {
        return f.add_warning(Check::Copies, text!("health-copies-never"), &text!("health-start-copies"));
    };

    let count_minutes = |at: i64| now.millis().saturating_sub(at).max(0) / MINUTE_MS;
    let add_age = |problem| match run.mirrored_at {
        Some(at) => text!("health-copies-behind", problem, minutes = count_minutes(at)),
        None => problem,
    };

    // No timer runs while the machine is off.
    let started_at = crate::watch::find_server_start(settings).unwrap_or_default();
    let is_overdue = |at: i64| now.millis().saturating_sub(at.max(started_at)) > COPY_SILENCE_MAX_MS;
    if is_overdue(run.ran_at) {
        let found = add_age(text!("health-copies-stopped", minutes = count_minutes(run.ran_at)));
        return f.add_error(Check::Copies, found, &text!("health-start-copies"));
    }

    match (&run.problem, run.mirrored_at) {
        (Some(why), _) => {
            let grade = if run.failures < COPY_FAILURES_MAX { Severity::Look } else { Severity::Wrong };
            let found = add_age(text!("health-copies-failed", n = run.failures, why));
            f.add(Check::Copies, grade, &found, &text!("health-see-copies"));
        }
        (None, Some(at)) if is_overdue(at) => {
            f.add_error(Check::Copies, add_age(text!("health-copies-left-out")), &text!("health-see-copies"))
        }
        (None, Some(at)) => f.add_ok(Check::Copies, text!("health-copies-well", minutes = count_minutes(at))),
        (None, None) => f.add_warning(Check::Copies, text!("health-copies-never"), &text!("health-see-copies")),
    }
}

pub(super) fn check_record(f: &mut DoctorFindings, db: &Db, county: &County, pages: usize) -> Result<()> {
    let name = &county.name;
    let mut cursor = db.read_blocking(county.id, store::health::find_report)?.unwrap_or_default().cursor;
    let verified = store::record::slice::verify_slice(db, county.id, &mut cursor, pages);
    f.cursors.push((county.clone(), cursor));

    match verified {
        Ok(report) if report.problems.is_empty() => {
            f.add_ok(Check::Record, text!("health-record-well", name, n = report.sealed + report.rows))
        }
        Ok(report) => f.add_error(
            Check::Record,
            text!("health-record-altered", name, n = report.problems.len()),
            &text!("health-verify"),
        ),
        Err(error) => f.add_error(Check::Record, format!("{name}: {error}"), &text!("health-see-database")),
    }
    Ok(())
}

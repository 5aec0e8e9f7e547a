//! Makes the list of health, stores it for each county, and prints it. `doctor.rs` has the checks.

use crate::alarm::Alarm;
use crate::copies::CopyRun;
use crate::nightly::NightlyRun;
use anyhow::{Result, anyhow};
use app::locale::Translations;
use app::{App, Lang, Locale};
use civic::health::{Check, Finding, HealthReport, Severity};
use civic::time::{CountyTimeZone, Day, Timestamp};
use civic::token::StrEnum;
use installation::settings::Settings;
use installation::{CommandFailure, sentence};
use std::fmt::Write;
use std::sync::Arc;
use std::time::Duration;
use store::people::county::County;
use store::{Db, UnauditedWriteReason};

/// A server keeps this file in its data folder while all its requests come from one address.
pub(crate) const ONE_ADDRESS_FILE_NAME: &str = "one-address";
/// After a start or midnight, the worker first catches up with its jobs and its witnesses.
const SETTLING_TIME: Duration = Duration::from_secs(60);

pub(crate) use installation::text;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Occasion {
    /// Somebody reads the list now, so this process sends no message.
    Doctor,
    Daily,
    /// Nobody waits, so far more of the record is verified.
    Nightly,
}

pub fn check_health(settings: &Settings, now: Timestamp, occasion: Occasion) -> Vec<Finding> {
    let checked = crate::doctor::run_checks(settings, now, occasion);
    let list_findings = |county: &County| {
        checked.list.iter().filter(|finding| finding.county.is_none_or(|id| id == county.id)).cloned().collect()
    };

    // A primary that waits for its standby would never answer a write.
    let takes_writes =
        !checked.list.iter().any(|finding| finding.check == Check::Standby && finding.grade == Severity::Wrong);
    let db = (!checked.cursors.is_empty()).then(|| installation::connect_to_database(settings).ok()).flatten();
    let db = db.inspect(|db| installation::unlock_database(db, &settings.secret_file));

    let alarm = (occasion != Occasion::Doctor).then(|| Alarm::load(settings));
    if let Some((alarm, db)) = alarm.as_ref().zip(db.as_ref()) {
        alarm.refresh_contacts(db, now);
    }

    let Some(db) = db.filter(|_| takes_writes) else {
        if let Some(alarm) = alarm.filter(|_| checked.list.iter().any(Finding::is_duty)) {
            alarm.raise_for_every_county(now);
        }
        return checked.list;
    };

    for (county, cursor) in &checked.cursors {
        let report = HealthReport { checked_at: now.millis(), findings: list_findings(county), cursor: cursor.clone() };
        let told = publish(settings, &db, county, report)
            .and_then(|()| alarm.as_ref().map_or(Ok(()), |alarm| alarm.tell_new_faults(&db, county, now)));

        if let Err(error) = told {
            tracing::warn!(county = county.division_code, %error, "the list of health was not stored");
            if let Some(alarm) = &alarm {
                alarm.raise(county.id, now);
            }
        }
    }

    checked.list
}

fn publish(settings: &Settings, db: &Db, county: &County, mut report: HealthReport) -> Result<()> {
    // Of several machines, only the one with the timers knows how their runs ended.
    if NightlyRun::read(&settings.data).is_none()
        && CopyRun::read(&settings.data).is_none()
        && let Some(earlier) = db.read_blocking(county.id, store::health::find_report)?
    {
        let is_of_timers = |finding: &Finding| matches!(finding.check, Check::Nightly | Check::Mirror | Check::Copies);
        report.findings.retain(|finding| !is_of_timers(finding));
        report.findings.extend(earlier.findings.into_iter().filter(is_of_timers));
    }

    // A demo owes no backup.
    report.findings.retain(|finding| !(county.demo && finding.lacks_second_place()));

    let today = App::county_time_zone(county).local_day_of(Timestamp::from_millis(report.checked_at));
    Ok(db.write_blocking(county.id, move |tx| {
        store::health::save_report(tx, &report, today).map(|()| tx.commit_unaudited(UnauditedWriteReason::Backup, ()))
    })?)
}

/// A process's last list. It is made anew on a new day, when the machine's duties change, and hourly while it has a duty.
struct LastCheck {
    at: Timestamp,
    day: Day,
    machine_duties: Vec<Check>,
    has_duty: bool,
}

fn check_if_due(settings: &Settings, app: &App, alarm: &Alarm, day: Day, last: Option<LastCheck>) -> Option<LastCheck> {
    let now = app.now();
    let counties = installation::list_reachable_counties(app.db()).unwrap_or_default();
    let is_worker_late = |county: &County| crate::doctor::is_worker_late(app.db(), county, now).unwrap_or_default();

    let mut machine_duties = crate::doctor::list_machine_duties(settings, now);
    machine_duties.extend(counties.iter().any(is_worker_late).then_some(Check::Worker));
    let is_current = |last: &LastCheck| {
        last.day == day
            && last.machine_duties == machine_duties
            && !(last.has_duty && now >= last.at.plus_seconds(3600))
    };

    if last.as_ref().is_some_and(is_current) {
        for county in counties {
            if let Err(error) = alarm.tell_new_faults(app.db(), &county, now) {
                tracing::warn!(county = county.division_code, %error, "new faults cannot be read");
            }
        }
        return last;
    }

    let findings = check_health(settings, now, Occasion::Daily);
    // Without a database or a county, nothing was stored.
    let is_unready = |finding: &Finding| {
        finding.county.is_none()
            && finding.grade == Severity::Wrong
            && matches!(finding.check, Check::Database | Check::County)
    };

    let has_duty = findings.iter().any(Finding::is_duty);
    (!findings.iter().any(is_unready)).then_some(LastCheck { at: now, day, machine_duties, has_duty })
}

/// Runs in every server and worker, so that a timer or a worker that never starts is noticed too.
pub(crate) async fn keep_checking(settings: Settings, app: App, alarm: Arc<Alarm>) {
    let mut last = None;

    loop {
        let settled_day = CountyTimeZone::china().local_day_of(app.now());
        tokio::time::sleep(SETTLING_TIME).await;

        let settings = settings.clone();
        let app = app.clone();
        let alarm = Arc::clone(&alarm);
        let check = move || check_if_due(&settings, &app, &alarm, settled_day, last);
        last = tokio::task::spawn_blocking(check).await.unwrap_or_default();
    }
}

pub fn format_table(findings: &[Finding], w: &Locale) -> String {
    let width = findings
        .iter()
        .map(|one| w.enum_label(one.check).len())
        .max()
        .filter(|_| w.lang == Lang::En)
        .unwrap_or_default();
    let mut text = String::new();

    for one in findings {
        let _ = writeln!(
            text,
            "{:5}  {:width$}  {}",
            w.enum_label(one.grade),
            w.enum_label(one.check),
            w.bilingual_label_text(&one.found)
        );
        if one.grade != Severity::Good {
            let _ = writeln!(text, "       {:width$}  -> {}", "", w.bilingual_label_text(&one.advice));
        }
    }

    let count = |grade| findings.iter().filter(|one| one.grade == grade).count();
    let counts = w.t3(
        "health-counts",
        "good",
        count(Severity::Good),
        "look",
        count(Severity::Look),
        "wrong",
        count(Severity::Wrong),
    );
    format!("{text}\n{counts}\n")
}

/// Always in English, because programs read it.
pub fn format_json(findings: &[Finding]) -> String {
    let w = Locale::new(Translations::load(), Lang::En);
    let describe = |one: &Finding| {
        serde_json::json!({
            "what": w.enum_label(one.check), "grade": one.grade.as_str(), "found": one.found.en, "do": one.advice.en,
        })
    };

    format!("{}\n", findings.iter().map(describe).collect::<serde_json::Value>())
}

/// Fails with exit code 1 if any finding is an error.
pub fn fail_on_errors(findings: &[Finding]) -> Result<(), CommandFailure> {
    match findings.iter().filter(|one| one.grade == Severity::Wrong).count() {
        0 => Ok(()),
        1 => Err(anyhow!(sentence!("command-one-fault")).into()),
        n => Err(anyhow!(sentence!("command-faults", n)).into()),
    }
}

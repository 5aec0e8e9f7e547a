//! Makes the list of health, stores it for each county, and prints it. `doctor.rs` has the checks.

use crate::nightly::NightlyRun;
use anyhow::{Result, anyhow};
use app::locale::Translations;
use app::{App, Lang, Locale};
use civic::health::{Check, Finding, HealthReport, Severity};
use civic::time::Timestamp;
use civic::token::StrEnum;
use installation::sentence;
use installation::settings::Settings;
use installation::{CommandFailure, OsEntropy};
use std::fmt::Write;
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
    /// Somebody reads the list now, so no message is sent.
    Doctor,
    Daily,
    /// Nobody waits, so far more of the record is verified.
    Nightly,
}

pub fn check_health(settings: &Settings, now: Timestamp, occasion: Occasion) -> Vec<Finding> {
    let checked = crate::doctor::run_checks(settings, now, if occasion == Occasion::Nightly { 100 } else { 2 });

    // A primary that waits for its standby would never answer a write.
    let takes_writes = !checked.list.iter().any(|one| one.check == Check::Standby && one.grade == Severity::Wrong);
    if takes_writes
        && !checked.cursors.is_empty()
        && let Ok(db) = installation::connect_to_database(settings)
    {
        installation::unlock_database(&db, &settings.secret_file);

        for (county, cursor) in checked.cursors {
            let findings =
                checked.list.iter().filter(|one| one.county.is_none_or(|id| id == county.id)).cloned().collect();
            let report = HealthReport { checked_at: now.millis(), findings, cursor };
            if let Err(error) = publish(settings, &db, &county, report, occasion) {
                tracing::warn!(county = county.division_code, %error, "the list of health was not stored");
            }
        }
    }

    checked.list
}

fn publish(settings: &Settings, db: &Db, county: &County, mut report: HealthReport, occasion: Occasion) -> Result<()> {
    // Of several machines, only the one with the nightly run knows how that ended.
    if NightlyRun::read(&settings.data).is_none()
        && let Some(earlier) = db.read_blocking(county.id, store::health::find_report)?
    {
        let is_nightly = |one: &Finding| matches!(one.check, Check::Nightly | Check::Mirror);
        report.findings.retain(|one| !is_nightly(one));
        report.findings.extend(earlier.findings.into_iter().filter(is_nightly));
    }

    let now = Timestamp::from_millis(report.checked_at);
    let today = App::county_time_zone(county).local_day_of(now);
    let to = crate::county::address::build_url_for_host(settings, county.host.as_deref()) + "/operator";

    Ok(db.write_blocking(county.id, move |tx| {
        store::health::save_report(tx, &report, today)?;

        if occasion != Occasion::Doctor
            && let Some(phone) = store::operating::find_phone_for_faults(tx, today)?
            && store::operating::claim_untold_faults(tx)?
        {
            let w = Locale::new(Translations::load(), Lang::Zh);
            let message = app::message::OPERATING_FAULT_NOTICE.build_message(&w, &phone, [&to]);
            store::messages::enqueue(tx, &message, now, &mut OsEntropy)?;
        }
        Ok::<_, store::Error>(tx.commit_unaudited(UnauditedWriteReason::Backup, ()))
    })?)
}

/// Runs beside the worker, so that a nightly run that never starts is noticed too.
pub(crate) async fn check_daily(settings: Settings, app: App) {
    let mut checked_on = None;

    loop {
        let today = Some(civic::time::CountyTimeZone::china().local_day_of(app.now()));
        tokio::time::sleep(SETTLING_TIME).await;
        if checked_on == today {
            continue;
        }

        let own = settings.clone();
        let now = app.now();
        let findings =
            tokio::task::spawn_blocking(move || check_health(&own, now, Occasion::Daily)).await.unwrap_or_default();
        // Without a database or a county, nothing was stored.
        let is_unready = |one: &Finding| {
            one.county.is_none() && one.grade == Severity::Wrong && matches!(one.check, Check::Database | Check::County)
        };
        checked_on = today.filter(|_| !findings.iter().any(is_unready));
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

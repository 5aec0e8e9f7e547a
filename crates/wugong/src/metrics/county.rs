//! The Prometheus series that are labelled with a county's code: twelve per county and one for each check of health,
//! and none by route (docs/operating/operations.md).

use civic::health::Severity;
use civic::id::CountyId;
use civic::time::Timestamp;
use civic::token::StrEnum;
use std::collections::BTreeMap;
use std::fmt::Write as _;
use store::metrics::CountyMetrics;

/// Name, help text and value function of a gauge. The function gets the current time; `None` omits the series.
type GaugeSpec = (&'static str, &'static str, fn(&CountyMetrics, Timestamp) -> Option<i64>);

const COUNTY_GAUGES: [GaugeSpec; 5] = [
    ("health_timestamp_seconds", "When the list of health was made.", |of, _| {
        Some(of.health.as_ref()?.checked_at / 1000)
    }),
    ("job_age_seconds", "How long the oldest due job has waited; 0 without one.", |of, now| {
        Some(of.jobs.late.map_or(0, |at| age_seconds(at, now)))
    }),
    ("unsealed_age_seconds", "The age of the oldest entry without a seal; 0 without one.", |of, now| {
        Some(of.unsealed.map_or(0, |at| age_seconds(at, now)))
    }),
    ("seal_age_seconds", "The age of the last sealed entry.", |of, now| of.sealed.map(|at| age_seconds(at, now))),
    ("backup_timestamp_seconds", "When the last backup was made.", |of, _| of.backup.map(|at| at.millis() / 1000)),
];

fn age_seconds(at: Timestamp, now: Timestamp) -> i64 {
    now.millis().saturating_sub(at.millis()).max(0) / 1000
}

fn write_metric_help_and_type(out: &mut String, name: &str, kind: &str, help: &str) {
    let _ = writeln!(out, "# HELP wugong_county_{name} {help}\n# TYPE wugong_county_{name} {kind}");
}

/// Appends the per-county metric families. `answers` counts this process's responses by the first digit of their
/// status.
pub(super) fn write_county_metrics(
    out: &mut String,
    counties: &BTreeMap<CountyId, CountyMetrics>,
    answers: &BTreeMap<CountyId, [u64; 5]>,
    now: Timestamp,
) {
    write_metric_help_and_type(out, "requests_total", "counter", "Answers by county and status.");
    for (id, CountyMetrics { code, .. }) in counties {
        for (digit, n) in (1..).zip(answers.get(id).copied().unwrap_or_default()).filter(|(_, n)| *n > 0) {
            let _ = writeln!(out, "wugong_county_requests_total{{county=\"{code}\",status=\"{digit}xx\"}} {n}");
        }
    }
    write_metric_help_and_type(out, "jobs", "gauge", "Jobs that wait and jobs that were given up.");
    for CountyMetrics { code, jobs, .. } in counties.values() {
        for (state, n) in [("waiting", jobs.waiting), ("failed", jobs.failed)] {
            let _ = writeln!(out, "wugong_county_jobs{{county=\"{code}\",state=\"{state}\"}} {n}");
        }
    }

    write_metric_help_and_type(out, "health", "gauge", "The worst finding of each check: 0 good, 1 look, 2 wrong.");
    for CountyMetrics { code, health, .. } in counties.values() {
        let mut worst = BTreeMap::<&str, u8>::new();
        for finding in health.iter().flat_map(|report| &report.findings) {
            let grade = worst.entry(finding.check.as_str()).or_default();
            *grade = (*grade).max(match finding.grade {
                Severity::Good => 0,
                Severity::Look => 1,
                Severity::Wrong => 2,
            });
        }

        for (check, grade) in worst {
            let _ = writeln!(out, "wugong_county_health{{county=\"{code}\",check=\"{check}\"}} {grade}");
        }
    }

    for (name, help, value) in COUNTY_GAUGES {
        write_metric_help_and_type(out, name, "gauge", help);
        for of in counties.values() {
            if let Some(n) = value(of, now) {
                let _ = writeln!(out, "wugong_county_{name}{{county=\"{}\"}} {n}", of.code);
            }
        }
    }
}

//! The series that carry a county's code: eleven for each county at most, and none by route (decision 0461).

use civic::id::CountyId;
use civic::time::Timestamp;
use std::collections::BTreeMap;
use std::fmt::Write as _;
use store::metrics::OfCounty;

/// Name, help and value of a gauge. The value gets the present moment; `None` leaves the series out.
type Gauge = (&'static str, &'static str, fn(&OfCounty, Timestamp) -> Option<i64>);

const GAUGES: [Gauge; 4] = [
    ("job_age_seconds", "How long the oldest due job has waited; 0 without one.", |of, now| {
        Some(of.jobs.late.map_or(0, |at| age(at, now)))
    }),
    ("unsealed_age_seconds", "The age of the oldest entry without a seal; 0 without one.", |of, now| {
        Some(of.unsealed.map_or(0, |at| age(at, now)))
    }),
    ("seal_age_seconds", "The age of the last sealed entry.", |of, now| of.sealed.map(|at| age(at, now))),
    ("backup_timestamp_seconds", "When the last backup was made.", |of, _| of.backup.map(|at| at.millis() / 1000)),
];

fn age(at: Timestamp, now: Timestamp) -> i64 {
    now.millis().saturating_sub(at.millis()).max(0) / 1000
}

fn head(out: &mut String, name: &str, kind: &str, help: &str) {
    let _ = writeln!(out, "# HELP wugong_county_{name} {help}\n# TYPE wugong_county_{name} {kind}");
}

/// Appends the families. `answers` are this process's, by the first digit of their status.
pub(super) fn write(
    out: &mut String,
    counties: &BTreeMap<CountyId, OfCounty>,
    answers: &BTreeMap<CountyId, [u64; 5]>,
    now: Timestamp,
) {
    head(out, "requests_total", "counter", "Answers by county and status.");
    for (id, OfCounty { code, .. }) in counties {
        for (digit, n) in (1..).zip(answers.get(id).copied().unwrap_or_default()).filter(|(_, n)| *n > 0) {
            let _ = writeln!(out, "wugong_county_requests_total{{county=\"{code}\",status=\"{digit}xx\"}} {n}");
        }
    }
    head(out, "jobs", "gauge", "Jobs that wait and jobs that were given up.");
    for OfCounty { code, jobs, .. } in counties.values() {
        for (state, n) in [("waiting", jobs.waiting), ("failed", jobs.failed)] {
            let _ = writeln!(out, "wugong_county_jobs{{county=\"{code}\",state=\"{state}\"}} {n}");
        }
    }
    for (name, help, value) in GAUGES {
        head(out, name, "gauge", help);
        for of in counties.values() {
            if let Some(n) = value(of, now) {
                let _ = writeln!(out, "wugong_county_{name}{{county=\"{}\"}} {n}", of.code);
            }
        }
    }
}

//! Per-county metrics, read for all counties at once (docs/operating/operations.md).

use crate::{Result, Tx, agenda, args, sql};
use civic::id::CountyId;
use civic::time::Timestamp;
use std::collections::BTreeMap;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CountyMetrics {
    /// The county's 12-digit division code.
    pub code: String,
    /// The county's unfinished jobs.
    pub jobs: crate::jobs::JobBacklog,
    /// The time of the oldest audit log entry that is not yet in the hash chain.
    pub unsealed: Option<Timestamp>,
    /// The time of the last audit log entry in the hash chain.
    pub sealed: Option<Timestamp>,
    /// The time of the last backup.
    pub backup: Option<Timestamp>,
    pub health: Option<civic::health::HealthReport>,
}

/// Loads the metrics of every reachable county in six queries. Needs a shared transaction.
pub fn load_county_metrics(tx: &mut Tx<'_>, now: Timestamp) -> Result<BTreeMap<CountyId, CountyMetrics>> {
    let mut all: BTreeMap<CountyId, CountyMetrics> = crate::people::county::list_all(tx)?
        .into_iter()
        .filter(|county| !tx.unreachable_counties().contains(&county.id))
        .map(|county| (county.id, CountyMetrics { code: county.division_code, ..CountyMetrics::default() }))
        .collect();
    let jobs: Vec<(CountyId, i64, i64, Option<Timestamp>)> = tx.fetch_all(
        sql!(
            "SELECT county_id, COUNT(CASE WHEN state = 'waiting' THEN 1 END), COUNT(CASE WHEN state = 'failed' THEN 1 END),
                 MIN(CASE WHEN state = 'waiting' AND due_at <= $1 THEN due_at END)
             FROM job WHERE state <> 'done' /* reachable: AND county_id */ GROUP BY county_id LIMIT 10000"
        ),
        args![now],
    )?;
    for (county, waiting, failed, late) in jobs {
        all.entry(county).and_modify(|one| one.jobs = crate::jobs::JobBacklog { waiting, failed, late });
    }
    for (county, at) in agenda::list_unsealed_counties(tx)? {
        all.entry(county).and_modify(|one| one.unsealed = Some(at));
    }
    let sealed: Vec<(CountyId, Option<Timestamp>)> = tx.fetch_all(
        sql!(
            "SELECT h.county_id, (SELECT e.at FROM entry e WHERE e.county_id = h.county_id AND e.seq = h.seq /* reachable: AND e.county_id */)
             FROM entry_head h /* reachable: WHERE h.county_id */ LIMIT 10000"
        ),
        &[],
    )?;
    for (county, at) in sealed {
        all.entry(county).and_modify(|one| one.sealed = at);
    }
    let backups: Vec<(CountyId, Timestamp)> = tx.fetch_all(
        sql!("SELECT county_id, MAX(at) FROM backup /* reachable: WHERE county_id */ GROUP BY county_id LIMIT 10000"),
        &[],
    )?;
    for (county, at) in backups {
        all.entry(county).and_modify(|one| one.backup = Some(at));
    }

    let reports: Vec<(CountyId, String)> = tx
        .fetch_all(sql!("SELECT county_id, report FROM diagnosis /* reachable: WHERE county_id */ LIMIT 10000"), &[])?;
    for (county, report) in reports {
        all.entry(county).and_modify(|one| one.health = serde_json::from_str(&report).ok());
    }

    Ok(all)
}

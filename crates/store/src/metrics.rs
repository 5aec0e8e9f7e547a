//! What the metrics say of each county, read for all counties at once (decision 0461).

use crate::{Result, Tx, agenda, args, sql};
use civic::id::CountyId;
use civic::time::Timestamp;
use std::collections::BTreeMap;

/// The figures of one county.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct OfCounty {
    /// Its division code, 12 digits.
    pub code: String,
    /// Its jobs that are not done.
    pub jobs: crate::jobs::Open,
    /// The time of its oldest entry without a seal.
    pub unsealed: Option<Timestamp>,
    /// The time of its last sealed entry.
    pub sealed: Option<Timestamp>,
    /// The moment of its last backup.
    pub backup: Option<Timestamp>,
}

/// The figures of every county, by five statements. For a shared unit of work.
pub fn counties(tx: &mut Tx<'_>, now: Timestamp) -> Result<BTreeMap<CountyId, OfCounty>> {
    let mut all: BTreeMap<CountyId, OfCounty> = crate::people::county::all(tx)?
        .into_iter()
        .map(|county| (county.id, OfCounty { code: county.division_code, ..OfCounty::default() }))
        .collect();
    let jobs: Vec<(CountyId, i64, i64, Option<Timestamp>)> = tx.all(
        sql!(
            "SELECT county_id, COUNT(CASE WHEN state = 'waiting' THEN 1 END), COUNT(CASE WHEN state = 'failed' THEN 1 END),
                 MIN(CASE WHEN state = 'waiting' AND due_at <= $1 THEN due_at END)
             FROM job WHERE state <> 'done' GROUP BY county_id LIMIT 10000"
        ),
        args![now],
    )?;
    for (county, waiting, failed, late) in jobs {
        all.entry(county).and_modify(|one| one.jobs = crate::jobs::Open { waiting, failed, late });
    }
    for (county, at) in agenda::unsealed(tx)? {
        all.entry(county).and_modify(|one| one.unsealed = Some(at));
    }
    let sealed: Vec<(CountyId, Option<Timestamp>)> = tx.all(
        sql!("SELECT h.county_id, (SELECT e.at FROM entry e WHERE e.county_id = h.county_id AND e.seq = h.seq) FROM entry_head h LIMIT 10000"),
        &[],
    )?;
    for (county, at) in sealed {
        all.entry(county).and_modify(|one| one.sealed = at);
    }
    let backups: Vec<(CountyId, Timestamp)> =
        tx.all(sql!("SELECT county_id, MAX(at) FROM backup GROUP BY county_id LIMIT 10000"), &[])?;
    for (county, at) in backups {
        all.entry(county).and_modify(|one| one.backup = Some(at));
    }
    Ok(all)
}

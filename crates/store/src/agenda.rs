//! When the worker has something to do in a county (decision 0460).
//!
//! A survey reads all counties at once, from indexes that hold open work only. It answers ids and times, and no content.

use crate::record::entry;
use crate::{Result, Tx, args, sql};
use civic::id::CountyId;
use civic::time::Timestamp;
use std::collections::BTreeMap;

/// The kinds of work that a commit can leave.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Work {
    /// Entries wait for their seal.
    Seal,
    /// Jobs wait.
    Jobs,
    /// A danger climbs, or an alert waits.
    Alerts,
    /// A request to an Open311 partner waits.
    Exchange,
}

/// The time of work that is due whatever the clock says.
pub const AT_ONCE: Timestamp = Timestamp::from_millis(0);

/// Every county with such work, and when to look at it. For a shared unit of work.
pub fn survey(tx: &mut Tx<'_>, work: Work) -> Result<BTreeMap<CountyId, Timestamp>> {
    let rows: Vec<(CountyId, Timestamp)> = match work {
        Work::Seal => unsealed(tx)?.into_iter().map(|(county, _)| (county, AT_ONCE)).collect(),
        Work::Jobs => tx.all(
            sql!(
                "SELECT county_id, MIN(CASE WHEN claimed_until > due_at THEN claimed_until ELSE due_at END) FROM job
                 WHERE state <> 'done' AND state = 'waiting' GROUP BY county_id LIMIT 10000"
            ),
            &[],
        )?,
        // An alert whose message is queued has no time of its own. Its county gets a look, and `next` then finds the message's.
        Work::Alerts => tx.all(
            sql!(
                "SELECT county_id, MIN(climbs_at) FROM danger WHERE climbs_at IS NOT NULL GROUP BY county_id UNION ALL
                 SELECT county_id, MIN(COALESCE(due_at, 0)) FROM alert WHERE state = 'waiting' GROUP BY county_id LIMIT 20000"
            ),
            &[],
        )?,
        Work::Exchange => tx.all(
            sql!("SELECT county_id, MIN(next_at) FROM outbound_request WHERE next_at IS NOT NULL GROUP BY county_id LIMIT 10000"),
            &[],
        )?,
    };
    let mut due: BTreeMap<CountyId, Timestamp> = BTreeMap::new();
    for (county, at) in rows {
        let first = due.entry(county).or_insert(at);
        *first = at.min(*first);
    }
    Ok(due)
}

/// When the county of this unit of work next has such work; `None` without any. It leaves out jobs that are claimed at `now`:
/// a survey finds them if their worker dies.
pub fn next(tx: &mut Tx<'_>, work: Work, now: Timestamp) -> Result<Option<Timestamp>> {
    let times: Vec<Option<(Timestamp,)>> = match work {
        Work::Seal => return Ok(entry::unsealed_since(tx)?.map(|_| AT_ONCE)),
        Work::Jobs => vec![tx.optional(
            sql!("SELECT due_at FROM job WHERE county_id = $1 AND state = 'waiting' AND claimed_until <= $2 ORDER BY due_at LIMIT 1"),
            args![now],
        )?],
        Work::Alerts => vec![
            tx.optional(
                sql!("SELECT climbs_at FROM danger WHERE county_id = $1 AND climbs_at >= 0 ORDER BY climbs_at LIMIT 1"),
                &[],
            )?,
            tx.optional(
                sql!("SELECT due_at FROM alert WHERE county_id = $1 AND state = 'waiting' AND due_at IS NOT NULL ORDER BY due_at LIMIT 1"),
                &[],
            )?,
            tx.optional(
                sql!(
                    "SELECT due_at FROM job
                     WHERE county_id = $1 AND id IN (SELECT message_id FROM alert WHERE county_id = $1 AND state = 'waiting')
                         AND state = 'waiting' AND claimed_until <= $2 ORDER BY due_at LIMIT 1"
                ),
                args![now],
            )?,
        ],
        Work::Exchange => vec![tx.optional(
            sql!("SELECT next_at FROM outbound_request WHERE county_id = $1 AND next_at >= 0 ORDER BY next_at LIMIT 1"),
            &[],
        )?],
    };
    Ok(times.into_iter().flatten().map(|(at,)| at).min())
}

/// The counties with entries that wait for their seal, and the time of the oldest. For a shared unit of work.
pub(crate) fn unsealed(tx: &mut Tx<'_>) -> Result<Vec<(CountyId, Timestamp)>> {
    tx.all(sql!("SELECT county_id, MIN(at) FROM entry WHERE seq IS NULL GROUP BY county_id LIMIT 10000"), &[])
}

/// The number of each county's last sealed entry. While it stays, no deed was sealed there. For a shared unit of work.
pub fn heads(tx: &mut Tx<'_>) -> Result<BTreeMap<CountyId, i64>> {
    let rows: Vec<(CountyId, i64)> = tx.all(sql!("SELECT county_id, seq FROM entry_head LIMIT 10000"), &[])?;
    Ok(rows.into_iter().collect())
}

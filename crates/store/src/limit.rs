//! Rate limits: so many tries of one subject in a window.
//!
//! Windows follow the clock and not the first try, and a row keeps only the hour. The moment of a try would match something that was
//! sent without a name.

use crate::{Result, Tx, args, sql};
use civic::hex::hex;
use civic::time::Timestamp;
use sha2::{Digest, Sha256};

/// The key of a subject's row in the window that began at `start`: its kind (the part before the colon) and a digest.
fn key(subject: &str, start: Timestamp) -> String {
    let kind = subject.split_once(':').map_or("", |(kind, _)| kind);
    let digest = Sha256::new().chain_update(start.millis().to_be_bytes()).chain_update(subject).finalize();
    format!("{kind}:{:.32}", hex(&digest))
}

/// Counts one try of `subject` and says whether it is within `tries_max` in the current window of `window_ms`, a day at most.
pub fn take(tx: &mut Tx<'_>, subject: &str, now: Timestamp, window_ms: i64, tries_max: i64) -> Result<bool> {
    let start = now.floor(window_ms);
    let (used,): (i64,) = tx.one(
        sql!(
            "INSERT INTO rate_limit (county_id, subject, window_at, used) VALUES ($1, $2, $3, 1)
             ON CONFLICT (county_id, subject) DO UPDATE SET used = rate_limit.used + 1 RETURNING used"
        ),
        args![key(subject, start).as_str(), start.whole_hour()],
    )?;
    Ok(used <= tries_max)
}

/// How many tries of `subject` lie in the current window. Counts nothing.
pub fn used(tx: &mut Tx<'_>, subject: &str, now: Timestamp, window_ms: i64) -> Result<i64> {
    tx.number(
        sql!("SELECT used FROM rate_limit WHERE county_id = $1 AND subject = $2"),
        args![key(subject, now.floor(window_ms)).as_str()],
    )
}

/// Forgets windows that began before `before`.
pub fn forget(tx: &mut Tx<'_>, before: Timestamp) -> Result<u64> {
    tx.run(sql!("DELETE FROM rate_limit WHERE county_id = $1 AND window_at < $2"), args![before])
}

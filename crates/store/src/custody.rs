//! The hosting status (custody) of a county on this installation: whether it accepts writes, where it has moved, and
//! the secret key that it was imported with (decision 0450).

pub mod carried;

pub use db::CountyHostingState;

use crate::jobs::Job;
use crate::{FromRow, Result, RowReader, Tx, args, sql};
use civic::id::{CountyId, JobId};
use civic::time::Timestamp;

/// The hosting status of one county on this installation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CountyHostingStatus {
    pub county: CountyId,
    pub state: CountyHostingState,
    /// The host name that a moved or closed county had.
    pub host: Option<String>,
    /// The new base URL of a moved county: scheme, host and port, without a trailing slash.
    pub address: Option<String>,
    /// The text on a closed county's notice that tells people where to go.
    pub note: Option<String>,
    /// The county's key, wrapped with this installation's secret. `None` if the key is derived from that secret.
    pub wrapped_key: Option<[u8; 32]>,
    /// Incremented on each change, upon which servers drop their cached data for the county.
    pub version: i64,
}

impl CountyHostingStatus {
    /// The default hosting status, for a county that has no row in the table.
    pub const fn default_for_county(county: CountyId) -> Self {
        Self {
            county,
            state: CountyHostingState::Open,
            host: None,
            address: None,
            note: None,
            wrapped_key: None,
            version: 0,
        }
    }
}

impl FromRow for CountyHostingStatus {
    const TABLE: &'static str = "custody";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        let county = row.get()?;
        let state = CountyHostingState::parse(&row.get::<String>()?).ok_or_else(|| row.corrupt_error())?;
        let (host, address, note) = (row.get()?, row.get()?, row.get()?);
        let key: Option<Vec<u8>> = row.get()?;
        let wrapped_key = key.map(<[u8; 32]>::try_from).transpose().map_err(|_| row.corrupt_error())?;
        Ok(Self { county, state, host, address, note, wrapped_key, version: row.get()? })
    }
}

/// Lists the stored hosting status of every county. Needs a shared (cross-county) transaction.
/// A county whose Citus node is away counts as paused, because its state and its key are unknown.
pub fn list_all(tx: &mut Tx<'_>) -> Result<Vec<CountyHostingStatus>> {
    let mut all: Vec<CountyHostingStatus> = tx.fetch_all(
        sql!(
            "SELECT county_id, state, host, address, note, wrapped_key, version FROM custody
             /* reachable: WHERE county_id */ ORDER BY county_id LIMIT 10000"
        ),
        &[],
    )?;
    all.extend(tx.unreachable_counties().iter().map(|county| CountyHostingStatus {
        state: CountyHostingState::Paused,
        ..CountyHostingStatus::default_for_county(*county)
    }));
    Ok(all)
}

/// Returns the hosting status of the transaction's county.
pub fn get_hosting_status(tx: &mut Tx<'_>) -> Result<CountyHostingStatus> {
    let found: Option<CountyHostingStatus> = tx.fetch_optional(
        sql!("SELECT county_id, state, host, address, note, wrapped_key, version FROM custody WHERE county_id = $1"),
        &[],
    )?;
    Ok(found.unwrap_or(CountyHostingStatus::default_for_county(tx.county())))
}

/// Saves the hosting status of the transaction's county, incrementing its version.
pub fn upsert_hosting_status(tx: &mut Tx<'_>, one: &CountyHostingStatus) -> Result<()> {
    tx.execute(
        sql!(
            "INSERT INTO custody (county_id, state, host, address, note, wrapped_key, version) VALUES ($1, $2, $3, $4, $5, $6, $7)
             ON CONFLICT (county_id) DO UPDATE SET state = excluded.state, host = excluded.host, address = excluded.address,
                 note = excluded.note, wrapped_key = excluded.wrapped_key, version = excluded.version"
        ),
        args![
            one.state.as_str(),
            one.host.as_deref(),
            one.address.as_deref(),
            one.note.as_deref(),
            one.wrapped_key,
            one.version + 1
        ],
    )?;
    Ok(())
}

/// Lists up to 500 unfinished jobs of one kind, ordered by id, starting after the id `after`.
pub fn list_unfinished_jobs(tx: &mut Tx<'_>, kind: &str, after: JobId) -> Result<Vec<Job>> {
    tx.fetch_all(
        sql!(
            "SELECT id, kind, payload, attempts, created_at FROM job
             WHERE county_id = $1 AND id > $2 AND kind = $3 AND state <> 'done' ORDER BY id LIMIT 500"
        ),
        args![after, kind],
    )
}

/// Whether any job of the county has an unexpired claim, by a live or a dead worker.
pub fn has_claimed_job(tx: &mut Tx<'_>, now: Timestamp) -> Result<bool> {
    let claimed = sql!("SELECT COUNT(*) FROM job WHERE county_id = $1 AND state = 'waiting' AND claimed_until > $2");
    Ok(tx.fetch_number(claimed, args![now])? > 0)
}

pub fn is_job_done(tx: &mut Tx<'_>, job: JobId) -> Result<bool> {
    Ok(tx.fetch_number(
        sql!("SELECT COUNT(*) FROM job WHERE county_id = $1 AND id = $2 AND state = 'done'"),
        args![job],
    )? > 0)
}

//! How this installation holds a county: whether it takes writes, where it has gone, and the key that it brought along (decision 0450).

pub mod carried;

use crate::jobs::Job;
use crate::{FromRow, Reader, Result, Tx, args, sql};
use civic::id::{CountyId, JobId};
use civic::time::Timestamp;

/// Where a county stands at this installation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum State {
    /// It works as usual.
    Open,
    /// Servers and workers begin nothing new. The store still takes what is under way.
    Pausing,
    /// The store refuses its writes, for the time of a command.
    Paused,
    /// Its last archive went to another installation.
    Moved,
    /// It ended after public notice.
    Closed,
}

impl State {
    /// The word in the table.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Open => "open",
            Self::Pausing => "pausing",
            Self::Paused => "paused",
            Self::Moved => "moved",
            Self::Closed => "closed",
        }
    }

    /// Whether the county has moved out or closed.
    pub const fn has_left(self) -> bool {
        matches!(self, Self::Moved | Self::Closed)
    }

    /// Reads what [`Self::as_str`] writes.
    pub fn parse(word: &str) -> Option<Self> {
        [Self::Open, Self::Pausing, Self::Paused, Self::Moved, Self::Closed]
            .into_iter()
            .find(|one| one.as_str() == word)
    }
}

/// The custody of one county.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Custody {
    pub county: CountyId,
    pub state: State,
    /// The host name that a moved or closed county had.
    pub host: Option<String>,
    /// Where a moved county answers now: scheme, host and port, without a slash at the end.
    pub address: Option<String>,
    /// Where the notice of a closed county sends people.
    pub note: Option<String>,
    /// The county's key, wrapped with this installation's secret. `None` when the key follows from that secret.
    pub wrapped_key: Option<[u8; 32]>,
    /// Grows with each change. Servers then drop what they remember of the county.
    pub version: i64,
}

impl Custody {
    /// The custody of a county that has no row.
    pub const fn open(county: CountyId) -> Self {
        Self { county, state: State::Open, host: None, address: None, note: None, wrapped_key: None, version: 0 }
    }
}

impl FromRow for Custody {
    const TABLE: &'static str = "custody";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        let county = row.get()?;
        let state = State::parse(&row.get::<String>()?).ok_or_else(|| row.corrupt())?;
        let (host, address, note) = (row.get()?, row.get()?, row.get()?);
        let key: Option<Vec<u8>> = row.get()?;
        let wrapped_key = key.map(<[u8; 32]>::try_from).transpose().map_err(|_| row.corrupt())?;
        Ok(Self { county, state, host, address, note, wrapped_key, version: row.get()? })
    }
}

/// Every custody that has a row. For a shared unit of work.
pub fn all(tx: &mut Tx<'_>) -> Result<Vec<Custody>> {
    tx.all(
        sql!("SELECT county_id, state, host, address, note, wrapped_key, version FROM custody ORDER BY county_id LIMIT 10000"),
        &[],
    )
}

/// The custody of the county of this unit of work.
pub fn get(tx: &mut Tx<'_>) -> Result<Custody> {
    let found: Option<Custody> = tx.optional(
        sql!("SELECT county_id, state, host, address, note, wrapped_key, version FROM custody WHERE county_id = $1"),
        &[],
    )?;
    Ok(found.unwrap_or(Custody::open(tx.county())))
}

/// Writes the custody of the county of this unit of work, with the version after the given one.
pub fn put(tx: &mut Tx<'_>, one: &Custody) -> Result<()> {
    tx.run(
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

/// Up to 500 jobs of one kind that are not done, in the order of their ids, after the id `after`.
pub fn unfinished_jobs(tx: &mut Tx<'_>, kind: &str, after: JobId) -> Result<Vec<Job>> {
    tx.all(
        sql!(
            "SELECT id, kind, payload, attempts, created_at FROM job
             WHERE county_id = $1 AND id > $2 AND kind = $3 AND state <> 'done' ORDER BY id LIMIT 500"
        ),
        args![after, kind],
    )
}

/// Whether a worker is at a job of the county, or died at one whose claim has not run out.
pub fn any_job_claimed(tx: &mut Tx<'_>, now: Timestamp) -> Result<bool> {
    let claimed = sql!("SELECT COUNT(*) FROM job WHERE county_id = $1 AND state = 'waiting' AND claimed_until > $2");
    Ok(tx.number(claimed, args![now])? > 0)
}

/// Whether that job is done.
pub fn job_is_done(tx: &mut Tx<'_>, job: JobId) -> Result<bool> {
    Ok(tx.number(sql!("SELECT COUNT(*) FROM job WHERE county_id = $1 AND id = $2 AND state = 'done'"), args![job])? > 0)
}

//! Logs in `erased.log` that a county moved to another installation or closed. Without this, restoring an older backup
//! would reopen a county that runs elsewhere (decision 0450).
//!
//! A line is the county's id, a space, and a `HostingStateLogEntry` as JSON. These lines belong to one installation and stay
//! out of a county's archive.

use crate::erase_again;
use anyhow::{Context, Result};
use civic::id::CountyId;
use installation::sentence;
use installation::settings::Settings;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::io::Write as _;
use store::custody::{CountyHostingState, CountyHostingStatus};
use store::{Db, UnauditedWriteReason};

/// A county's hosting state (open, paused, moved or closed) as logged after a command, without the county's key.
#[derive(Debug, Serialize, Deserialize)]
struct HostingStateLogEntry {
    /// The time in Unix milliseconds. It orders the lines, because logs are merged and sorted.
    at: i64,
    /// The `CountyHostingState` as a string.
    custody: String,
    version: i64,
    host: Option<String>,
    address: Option<String>,
    note: Option<String>,
    /// Whether the county's rows are deleted.
    forgotten: bool,
    /// When the county stopped accepting writes, in Unix milliseconds. Set only for a county that has moved or closed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    stopped: Option<i64>,
}

fn parse_hosting_state_line(line: &str) -> Option<(CountyId, CountyHostingState, HostingStateLogEntry)> {
    let (county, json) = line.split_once(' ')?;
    let change: HostingStateLogEntry = serde_json::from_str(json).ok()?;
    Some((CountyId::parse(county)?, CountyHostingState::parse(&change.custody)?, change))
}

pub(crate) fn is_hosting_state_line(line: &str) -> bool {
    parse_hosting_state_line(line).is_some()
}

/// Appends the county's current hosting state to `erased.log`.
pub(super) fn log_hosting_state(settings: &Settings, db: &Db, county: CountyId) -> Result<()> {
    log_county_moved_or_closed(settings, db, county, None)
}

/// Like `log_hosting_state`, but also records when the county stopped accepting writes (ms), if known.
pub(super) fn log_county_moved_or_closed(
    settings: &Settings,
    db: &Db,
    county: CountyId,
    stopped: Option<i64>,
) -> Result<()> {
    append_line(settings, db.read_blocking(county, store::custody::get_hosting_status)?, false, stopped)
}

/// When a moved or closed county stopped accepting writes, in Unix milliseconds. `None` if the log has no line for its
/// current hosting state.
pub(super) fn find_time_writes_stopped(settings: &Settings, custody: &CountyHostingStatus) -> Result<Option<i64>> {
    let log =
        crate::backup::read_if_exists(&settings.data.join(erase_again::ERASURE_LOG_FILE_NAME))?.unwrap_or_default();
    let text = String::from_utf8_lossy(&log);
    let present = text.lines().filter_map(parse_hosting_state_line).filter(|(county, state, change)| {
        state.is_moved_or_closed()
            && (*county, *state, change.version) == (custody.county, custody.state, custody.version)
    });
    Ok(present.map(|(.., change)| change.stopped.unwrap_or(change.at)).max())
}

/// Logs that a county's data is deleted (`wugong county forget`). Call it before deleting the rows, because the command
/// cannot be repeated afterwards.
pub(super) fn log_county_data_deleted(settings: &Settings, before: CountyHostingStatus) -> Result<()> {
    append_line(settings, CountyHostingStatus { version: before.version + 1, ..before }, true, None)
}

fn append_line(settings: &Settings, custody: CountyHostingStatus, forgotten: bool, stopped: Option<i64>) -> Result<()> {
    let CountyHostingStatus { county, state, host, address, note, version, .. } = custody;
    let at = installation::now().millis();
    let change = HostingStateLogEntry {
        at,
        custody: state.as_str().to_owned(),
        version,
        host,
        address,
        note,
        forgotten,
        stopped,
    };
    let line = format!("{county} {}\n", serde_json::to_string(&change)?);
    let path = settings.data.join(erase_again::ERASURE_LOG_FILE_NAME);
    let mut options = std::fs::OpenOptions::new();
    options.create(true).append(true);
    #[cfg(unix)]
    std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
    let written =
        options.open(&path).and_then(|mut file| file.write_all(line.as_bytes()).and_then(|()| file.sync_all()));
    written.with_context(|| format!("{} cannot be written, so a restore would not repeat this step", path.display()))
}

/// Sets each county of a restored database to the hosting state in its last log line, unless the backup is newer.
/// Returns a message for each county that is not open or that the backup lacks.
pub(crate) fn replay_hosting_state_log<'l>(db: &Db, lines: impl Iterator<Item = &'l str>) -> Result<String> {
    let mut changes: Vec<_> = lines.filter_map(parse_hosting_state_line).collect();
    changes.sort_by_key(|(.., change)| (change.at, change.version));
    let last: BTreeMap<_, _> = changes.into_iter().map(|(county, state, change)| (county, (state, change))).collect();
    let names: BTreeMap<CountyId, String> = installation::list_counties(db)?
        .into_iter()
        .map(|one| (one.id, format!("{} {}", one.division_code, one.name)))
        .collect();
    let mut said = String::new();
    for (county, (state, change)) in last {
        let old = db.read_blocking(county, store::custody::get_hosting_status)?;
        if change.version <= old.version {
            continue;
        }
        let HostingStateLogEntry { version, host, address, note, forgotten, .. } = change;
        if forgotten {
            store::copy::county::remove_county(db.url(), county).with_context(|| sentence!("restore-at-forgotten"))?;
        }
        let wrapped_key = old.wrapped_key.filter(|_| !forgotten);
        let new = CountyHostingStatus { county, state, host, address, note, wrapped_key, version: version - 1 };
        db.write_blocking(county, move |tx| {
            store::custody::upsert_hosting_status(tx, &new)?;
            Ok::<_, store::Error>(tx.commit_unaudited(UnauditedWriteReason::Custody, ()))
        })?;
        if state == CountyHostingState::Open && !names.contains_key(&county) {
            said += &sentence!("restore-county-later", county).to_line();
        }
    }
    let here = db.run_on_shared_tables_blocking(false, store::people::county::list_ids)?;
    for one in db
        .run_on_shared_tables_blocking(false, store::custody::list_all)?
        .into_iter()
        .filter(|one| one.state != CountyHostingState::Open)
    {
        let name = names
            .get(&one.county)
            .cloned()
            .unwrap_or_else(|| sentence!("restore-county-id", id = one.county).to_string());
        let state = match (one.state, one.address) {
            (CountyHostingState::Moved, Some(address)) => {
                sentence!("restore-county-moved-to", name, address).to_string()
            }
            (CountyHostingState::Moved, None) => sentence!("restore-county-moved", name).to_string(),
            (CountyHostingState::Closed, _) => sentence!("restore-county-closed", name).to_string(),
            _ => sentence!("restore-county-paused", name).to_string(),
        };
        let next = match (here.contains(&one.county), one.state.is_moved_or_closed()) {
            (false, _) => sentence!("restore-county-absent", state).to_string(),
            (true, true) => sentence!("restore-county-take-back", state).to_string(),
            (true, false) => sentence!("restore-county-resume", state).to_string(),
        };
        said += &(next + "\n");
    }
    Ok(said)
}

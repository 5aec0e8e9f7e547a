//! Moves and closings in `erased.log`. Without them, a restore of an older backup would open a county that runs elsewhere (decision 0450).
//!
//! A line is the county's id, a space, and a [`Change`] as JSON. Lines belong to one installation and stay out of a county's archive.

use crate::settings::Settings;
use crate::{erase_again, installation};
use anyhow::{Context, Result};
use civic::id::CountyId;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::io::Write as _;
use store::custody::{Custody, State};
use store::{Db, Quiet};

/// A custody after a command, without its key.
#[derive(Debug, Serialize, Deserialize)]
struct Change {
    /// Milliseconds. It orders the lines, because logs are joined and sorted.
    at: i64,
    /// The word of its [`State`].
    custody: String,
    version: i64,
    host: Option<String>,
    address: Option<String>,
    note: Option<String>,
    /// The county's rows are deleted.
    forgotten: bool,
    /// Milliseconds. The county has taken no write since. Only for one that has left.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    stopped: Option<i64>,
}

fn parse(line: &str) -> Option<(CountyId, State, Change)> {
    let (county, json) = line.split_once(' ')?;
    let change: Change = serde_json::from_str(json).ok()?;
    Some((CountyId::parse(county)?, State::parse(&change.custody)?, change))
}

/// Whether a line of the log is about a custody.
pub(crate) fn is_one(line: &str) -> bool {
    parse(line).is_some()
}

/// Notes the custody that a county has now.
pub(super) fn note(settings: &Settings, db: &Db, county: CountyId) -> Result<()> {
    note_left(settings, db, county, None)
}

/// As [`note`], with the millisecond since which the county has taken no write, if that is known.
pub(super) fn note_left(settings: &Settings, db: &Db, county: CountyId, stopped: Option<i64>) -> Result<()> {
    append(settings, db.read_now(county, store::custody::get)?, false, stopped)
}

/// The millisecond since which a county that has left has taken no write. `None` if the log has no line for its present custody.
pub(super) fn stopped(settings: &Settings, custody: &Custody) -> Result<Option<i64>> {
    let log = crate::backup::there(&settings.data.join(erase_again::NAME))?.unwrap_or_default();
    let text = String::from_utf8_lossy(&log);
    let present = text.lines().filter_map(parse).filter(|(county, state, change)| {
        state.has_left() && (*county, *state, change.version) == (custody.county, custody.state, custody.version)
    });
    Ok(present.map(|(.., change)| change.stopped.unwrap_or(change.at)).max())
}

/// Notes that a county is forgotten, before its rows go: afterwards nobody could repeat the command.
pub(super) fn note_forgotten(settings: &Settings, before: Custody) -> Result<()> {
    append(settings, Custody { version: before.version + 1, ..before }, true, None)
}

fn append(settings: &Settings, custody: Custody, forgotten: bool, stopped: Option<i64>) -> Result<()> {
    let Custody { county, state, host, address, note, version, .. } = custody;
    let at = installation::now().millis();
    let change = Change { at, custody: state.as_str().to_owned(), version, host, address, note, forgotten, stopped };
    let line = format!("{county} {}\n", serde_json::to_string(&change)?);
    let path = settings.data.join(erase_again::NAME);
    let mut options = std::fs::OpenOptions::new();
    options.create(true).append(true);
    #[cfg(unix)]
    std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
    let written =
        options.open(&path).and_then(|mut file| file.write_all(line.as_bytes()).and_then(|()| file.sync_all()));
    written.with_context(|| format!("{} cannot be written, so a restore would not repeat this step", path.display()))
}

/// Gives each county of a restored database the custody of its last line, unless the backup is newer. Answers a sentence for each county
/// that is not open, or that the backup lacks.
pub(crate) fn repeat<'l>(db: &Db, lines: impl Iterator<Item = &'l str>) -> Result<String> {
    let mut changes: Vec<_> = lines.filter_map(parse).collect();
    changes.sort_by_key(|(.., change)| (change.at, change.version));
    let last: BTreeMap<_, _> = changes.into_iter().map(|(county, state, change)| (county, (state, change))).collect();
    let names: BTreeMap<CountyId, String> = installation::counties(db)?
        .into_iter()
        .map(|one| (one.id, format!("{} {}", one.division_code, one.name)))
        .collect();
    let mut said = String::new();
    for (county, (state, change)) in last {
        let old = db.read_now(county, store::custody::get)?;
        if change.version <= old.version {
            continue;
        }
        let Change { version, host, address, note, forgotten, .. } = change;
        if forgotten {
            store::copy::county::remove(db.url(), county).context("the rows of a forgotten county")?;
        }
        let wrapped_key = old.wrapped_key.filter(|_| !forgotten);
        let new = Custody { county, state, host, address, note, wrapped_key, version: version - 1 };
        db.write_now(county, move |tx| {
            store::custody::put(tx, &new)?;
            Ok::<_, store::Error>(tx.commit_quiet(Quiet::Custody, ()))
        })?;
        if state == State::Open && !names.contains_key(&county) {
            let _ = writeln!(
                said,
                "The county {county} came after this backup. `wugong county move-in` brings it here again."
            );
        }
    }
    let here = db.shared_now(false, store::people::county::ids)?;
    for one in db.shared_now(false, store::custody::all)?.into_iter().filter(|one| one.state != State::Open) {
        let name = names.get(&one.county).cloned().unwrap_or_else(|| format!("The county {}", one.county));
        let to = one.address.map(|address| format!(" to {address}")).unwrap_or_default();
        let next = match (here.contains(&one.county), one.state.has_left()) {
            (false, _) => "Its rows are not here.",
            (true, true) => "If it runs nowhere else, `wugong county resume --take-back` opens it.",
            (true, false) => "A command was at work on it. If it runs nowhere else, `wugong county resume` opens it.",
        };
        let _ = writeln!(said, "{name} is {}{to}. {next}", one.state.as_str());
    }
    Ok(said)
}

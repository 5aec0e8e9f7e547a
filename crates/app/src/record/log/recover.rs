//! How the log goes on, in public, after the database went back in time.

use super::{DAYS_FILE_NAME, LogState, PublicLog, compute_new_days, days_file, file_error};
use crate::{App, Error, Result};
use civic::id::Entropy;
use civic::lifecycle::code::PublicNumber;
use civic::record::Actor;
use civic::record::extension::LostDays;
use civic::time::{Day, Timestamp};
use std::path::Path;
use store::people::county::County;
use store::people::number_series;
use store::record::log::LogDay;
use store::record::restore::RestoreKind;
use store::record::restore::{self, RestoreEntry};
use store::{Db, UnitOfWork};
use transparency::day::{Leaf, parse_leaves};

#[derive(Clone, Copy, Debug)]
pub struct RestoreTimes {
    pub backup_at: Timestamp,
    /// See `RestoreEntry::answers_on`.
    pub answers_at: Option<Timestamp>,
    pub now: Timestamp,
}

/// Writes the public entry of a restore or a move. After a restore, the next leaves declare it too, public numbers
/// skip ahead, open votes get their lost days back, and all that is unpaid waits for a look at the bank.
pub fn record_restore<E: Entropy>(
    db: &Db,
    county: &County,
    RestoreTimes { backup_at, answers_at, now }: RestoreTimes,
    kind: RestoreKind,
    entropy: impl Fn() -> E + Send + 'static,
) -> Result<()> {
    let zone = App::county_time_zone(county);
    let [backup_on, on] = [backup_at, now].map(|at| zone.local_day_of(at));
    let answers_on = answers_at.map(|at| zone.local_day_of(at));

    db.write_blocking(county.id, move |tx| {
        store::serial::PROCESS_ID_COUNTER.advance_past_newest_audit_entry(tx)?;
        if kind != RestoreKind::Move {
            let backup_age_seconds = now.millis().saturating_sub(backup_at.millis()) / 1000;
            number_series::skip_ahead(tx, on.year(), PublicNumber::count_skipped_serials(backup_age_seconds))?;
            store::restore::bank_check::require_for_all_unpaid(tx)?;

            let lost = LostDays { since: answers_on.unwrap_or(backup_on), restored_on: on };
            let mut chance = entropy();
            let mut uow = UnitOfWork::new(tx, Actor::ANONYMOUS_OR_SYSTEM, now, on, &mut chance);
            store::restore::open_votes::extend_all(&mut uow, lost)?;
        }

        restore::insert(
            tx,
            RestoreEntry { on, backup_on, backup_at: Some(backup_at), answers_on, kind },
            now,
            &mut entropy(),
        )
    })?;
    if kind == RestoreKind::Move {
        return Ok(());
    }
    let mut log = db.read_blocking(county.id, PublicLog::load)?;
    log.state.restored = Some((log.state.restored.map_or(backup_on.plus_days(-1), |(whole, _)| whole), on));
    log.save(db, log.days.len())
}

/// The longest list that the file, `days.log` or a witness has. A witness's comes first, because it cosigns no other.
fn collect_leaves(app: &App, origin: &str, file: Option<&Path>) -> Result<Vec<Leaf>> {
    let (settings, mut texts) = (&app.setup().log, Vec::new());
    for url in settings.load_witnesses()?.into_iter().filter_map(|one| one.url) {
        texts.extend(settings.call(&format!("{url}/leaves?origin={origin}"), None).ok().map(|(_, text)| text));
    }
    if let Some(path) = file {
        let text = std::fs::read_to_string(path).map_err(|error| file_error(path, error))?;
        let text = if parse_leaves(&text).is_some() { text } else { days_file::read_leaves(path, origin)? };
        texts.push(
            Some(text)
                .filter(|text| !text.is_empty())
                .ok_or_else(|| file_error(path, format!("it holds no leaves of {origin}")))?,
        );
    }
    texts.push(days_file::read_leaves(&app.setup().data.join(DAYS_FILE_NAME), origin)?);
    let lists = texts.iter().filter_map(|text| parse_leaves(text));
    Ok(lists.fold(Vec::new(), |best, next| if next.starts_with(&best) { next } else { best }))
}

/// Takes in the leaves that the database lacks. Returns the last day that still matches the record; `None` if none was missing.
pub fn resume_log(app: &App, county: &County, file: Option<&Path>) -> Result<Option<Day>> {
    let (db, zone) = (app.db(), App::county_time_zone(county));
    let mut log = db.read_blocking(county.id, PublicLog::load)?;
    let supplied = collect_leaves(app, &log.state.origin, file)?;
    let common = supplied.iter().zip(&log.days).take_while(|(leaf, day)| leaf.to_string() == day.leaf).count();
    let Some(last) = supplied.last().filter(|_| common < supplied.len()) else { return Ok(None) };
    if common == 0 && !log.days.is_empty() {
        return Err(Error::Internal(super::FOREIGN_LEAVES.to_owned()));
    }
    let today = zone.local_day_of(app.now()).max(last.day.plus_days(1));
    log.days.truncate(common);
    let mut recomputed = compute_new_days(db, &log, &zone, today, &|| false)?.into_iter();
    let mut is_whole = true;
    for leaf in supplied.iter().skip(common) {
        let own = recomputed.next().filter(|(day, _, root)| is_whole && (*day, *root) == (leaf.day, leaf.root));
        is_whole = own.is_some();
        log.days.push(LogDay { day: leaf.day, last_seq: own.map(|(_, seq, _)| seq), leaf: leaf.to_string() });
        log.state.key = leaf.key.as_ref().map_or(log.state.key, ToString::to_string);
    }
    let is_undeclared =
        |one: &&LogDay| one.last_seq.is_none() && !supplied.iter().any(|leaf| leaf.declares_loss_of(one.day));
    let whole = log.days.iter().find(is_undeclared).map_or(last.day, |lost| lost.day.plus_days(-1));
    let is_recorded = log.state.restored.replace((whole, today)).is_some();
    log.save(db, 0)?;
    days_file::append(&app.setup().data, &log, 0)?;
    // A snapshot of the disk or a standby takes the database back without `wugong restore`.
    if !is_recorded {
        let own = app.clone();
        record_restore(
            db,
            county,
            RestoreTimes { backup_at: zone.start_of_day(whole.plus_days(1)), answers_at: None, now: app.now() },
            RestoreKind::RestoreInDoubt,
            move || own.entropy(),
        )?;
    }
    Ok(Some(whole))
}

/// Gives the log up and begins one under a new origin, which no witness knows.
pub fn restart_log(app: &App, county: &County) -> Result<()> {
    let mut log = app.db().read_blocking(county.id, PublicLog::load)?;
    let prefix = log.state.origin.rsplit_once('/').map_or("wugong", |(prefix, _)| prefix);
    let origin = format!("{prefix}/{:08x}", app.entropy().below(1 << 32));
    log.state.restarts.push(App::county_time_zone(county).local_day_of(app.now()));
    log.state = LogState { origin, restarts: log.state.restarts, restored: log.state.restored, ..LogState::default() };
    log.days.clear();
    log.save(app.db(), 0)
}

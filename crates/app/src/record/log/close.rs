//! Closes the days that have ended, signs the checkpoint, and collects the witnesses' cosignatures.

use super::{EntryReader, LogSettings, PublicLog, WitnessProblem, WitnessStatus, days_file};
use crate::clock_gate::pass_clock_gate;
use crate::record::witness::WitnessFolder;
use crate::{App, Error, Result};
use civic::time::{CountyTimeZone, Day, Timestamp};
use std::collections::BTreeMap;
use store::Db;
use store::people::county::County;
use store::record::log::LogDay;
use transparency::Hash;
use transparency::day::{DayTree, Leaf};
use transparency::merkle::Tree;
use transparency::note::{Checkpoint, Signature, Signer};
use transparency::policy::Witness;
use transparency::witness::Submission;

/// A first entry from a wrong clock must not give the log decades of empty days.
const PAST_YEARS_MAX: i16 = 30;

/// Safe to repeat, and to run in several processes. `stop` is polled between days.
pub fn advance_log(app: &App, county: &County, stop: &dyn Fn() -> bool) -> Result<PublicLog> {
    advance_log_within(app, county, &mut |_, today| today, stop)
}

/// Like `advance_log`. Unless a witness tells the time, `bound_today` gets the first open day and the clock's day, and
/// returns the first day that stays open.
pub fn advance_log_within(
    app: &App,
    county: &County,
    bound_today: &mut dyn FnMut(Day, Day) -> Day,
    stop: &dyn Fn() -> bool,
) -> Result<PublicLog> {
    let (db, settings, zone) = (app.db(), &app.setup().log, App::county_time_zone(county));
    let today = zone.local_day_of(app.now());
    let mut log = db.read_blocking(county.id, PublicLog::load)?;
    let (signers, witnesses) = (settings.load_signers(&log.state.origin)?, settings.load_witnesses()?);
    let Some(newest) = signers.first() else { return Ok(log) };
    let (closed, noted) = (log.days.len(), days_file::find_size(&app.setup().data, &log.state.origin)?);

    // A day that is signed twice can never be mended, so ask first whether this database is behind.
    let times = exchange_checkpoint(settings, &mut log, &signers, &witnesses, today);
    let is_restored = log.state.restored.is_some();
    let may_be_ahead = |one: &WitnessStatus| match one.problem {
        Some(WitnessProblem::OtherHistory) => true,
        Some(WitnessProblem::NoAnswer(_) | WitnessProblem::UntrustedKey) if is_restored => true,
        _ => one.size > closed,
    };
    log.state.is_halted = noted > closed || witnesses.iter().any(|one| may_be_ahead(&log.get_status(one)));
    if log.state.is_halted {
        return log.save(db, closed).map(|()| log);
    }

    // A witness inside this installation reads the same clock.
    let own_key = WitnessFolder::open(&app.setup().data).ok().map(|own| own.signer.key.to_string());
    let witnessed =
        times.into_iter().filter(|(key, _)| Some(key) != own_key.as_ref()).map(|(_, at)| zone.local_day_of(at)).max();
    if !pass_clock_gate(app, county, witnessed == Some(today))? {
        log.save(db, closed)?;
        return Err(Error::Internal(super::CLOCK_JUMPED.to_owned()));
    }

    // A witness may be seconds short of midnight, so its own day can be closed.
    let today = match witnessed {
        Some(day) => today.min(day.plus_days(1)),
        None => bound_today(find_first_open_day(db, &log, &zone, today)?, today),
    };
    if log.state.key.is_empty() {
        log.state.key = newest.key.to_string();
    }
    while db
        .read_blocking(county.id, store::record::entry::find_oldest_unsealed_time)?
        .is_some_and(|at| at < zone.start_of_day(today))
    {
        db.write_blocking(county.id, store::record::seal::seal_pending)?;
    }
    for (day, last_seq, root) in compute_new_days(db, &log, &zone, today, stop)? {
        let restored = log.state.restored.map(|(whole, _)| whole).filter(|whole| *whole < day);
        log.state.restored.take_if(|(_, on)| restored.is_some() && *on <= day);
        let key = newest.key.to_string();
        let is_new_key = key != log.state.key;
        log.state.key = key;
        let leaf = Leaf { day, root, restored, key: is_new_key.then(|| newest.key.clone()) };
        log.days.push(LogDay { day, last_seq: Some(last_seq), leaf: leaf.to_string() });
    }
    if log.days.len() > closed {
        // The days are on disk before any witness sees them.
        exchange_checkpoint(settings, &mut log, &signers, &[], today);
        log.save(db, closed)?;
        exchange_checkpoint(settings, &mut log, &signers, &witnesses, today);
    }
    if log.days.len() > noted {
        days_file::append(&app.setup().data, &log, noted)?;
    }
    log.save(db, log.days.len()).map(|()| log)
}

fn find_first_open_day(db: &Db, log: &PublicLog, zone: &CountyTimeZone, today: Day) -> Result<Day> {
    if let Some(last) = log.days.last() {
        return Ok(last.day.plus_days(1));
    }

    let sealed = EntryReader::open(db, log.county, log.count_entries(0))?.peek()?.map(|first| first.at);
    let first = match sealed {
        Some(at) => Some(at),
        None => db.read_blocking(log.county, store::record::entry::find_oldest_unsealed_time)?,
    };
    Ok(first.map_or(today, |at| zone.local_day_of(at).max(today.plus_years(-PAST_YEARS_MAX))))
}

/// Each open day before `today`, with its last entry and its root.
pub fn compute_new_days(
    db: &Db,
    log: &PublicLog,
    zone: &CountyTimeZone,
    today: Day,
    stop: &dyn Fn() -> bool,
) -> Result<Vec<(Day, i64, Hash)>> {
    let mut entries = EntryReader::open(db, log.county, log.count_entries(log.days.len()))?;
    let mut day = find_first_open_day(db, log, zone, today)?;
    let (mut days, future) = (Vec::new(), zone.start_of_day(today.plus_days(2)));
    while day < today && !stop() {
        // An entry from a clock that ran ahead must not hold up those behind it.
        let end = zone.start_of_day(day.plus_days(1));
        let values = entries.take_values_while(|one| one.at < end || one.at >= future)?;
        days.push((day, entries.seq, DayTree::new(day, values, &entries.seal).tree.root()));
        day = day.plus_days(1);
    }
    Ok(days)
}

/// Returns the time of each fresh cosignature, by the witness's key.
fn exchange_checkpoint(
    settings: &LogSettings,
    log: &mut PublicLog,
    signers: &[Signer],
    witnesses: &[Witness],
    today: Day,
) -> BTreeMap<String, Timestamp> {
    let mut times = BTreeMap::new();
    let tree = Tree::new(log.list_leaf_texts());
    let signed = Checkpoint::sign(&log.state.origin, log.days.len(), tree.root(), signers);
    // Earlier signatures of the same checkpoint stay: they are of older keys, or give an earlier time.
    let mut note = Checkpoint::parse(&log.state.checkpoint)
        .filter(|old| old.note.text == signed.note.text)
        .unwrap_or_else(|| signed.clone())
        .note;
    for signer in signers {
        note.signatures.extend(note.verify(&signer.key).is_none().then(|| signer.sign(&note.text)));
    }
    for witness in witnesses {
        let status = log.state.witnesses.entry(witness.key.to_string()).or_default();
        let answer = ask_witness(settings, witness, &signed, &tree, &mut status.size);
        status.problem = answer.as_ref().err().cloned();
        if let Ok(cosignature) = answer {
            let seconds = cosignature.verify(&note.text, &witness.key).and_then(|seconds| u32::try_from(seconds).ok());
            times.extend(
                seconds.map(|seconds| (witness.key.to_string(), Timestamp::from_millis(i64::from(seconds) * 1000))),
            );
            status.first_cosigned_on.get_or_insert(today);
            status.holds_until = log.days.last().map(|last| last.day);
            note.signatures.extend(note.verify(&witness.key).is_none().then_some(cosignature));
        }
    }
    log.state.checkpoint = note.to_string();
    if !witnesses.is_empty() && witnesses.iter().all(|one| note.verify(&one.key).is_some()) {
        log.state.witnessed = note.to_string();
    }

    times
}

/// `held` is the size that the witness last stated.
fn ask_witness(
    settings: &LogSettings,
    witness: &Witness,
    checkpoint: &Checkpoint,
    tree: &Tree,
    held: &mut usize,
) -> std::result::Result<Signature, WitnessProblem> {
    let fail = |why: &str| WitnessProblem::NoAnswer(why.to_owned());
    let url = format!("{}/add-checkpoint", witness.url.as_ref().ok_or_else(|| fail("the policy gives no address"))?);
    for _ in 0..3 {
        let old_size = (*held).min(checkpoint.size);
        let body =
            Submission { old_size, proof: tree.prove_consistency(old_size), checkpoint: checkpoint.clone() }.format();
        match settings.call(&url, Some(&body)).map_err(WitnessProblem::NoAnswer)? {
            (200, lines) => {
                *held = checkpoint.size;
                let mut signatures = lines.lines().filter_map(Signature::parse);
                return signatures
                    .find(|one| one.verify(&checkpoint.note.text, &witness.key).is_some())
                    .ok_or_else(|| fail("it signs with another key than the policy names"));
            }
            // A conflict at the size that we named can only be about the root.
            (409, size) => match size.trim().parse() {
                Ok(size) if size != old_size => *held = size,
                _ => return Err(WitnessProblem::OtherHistory),
            },
            (403, _) => return Err(WitnessProblem::UntrustedKey),
            (404, _) => return Err(WitnessProblem::UnknownOrigin),
            (422, _) => return Err(WitnessProblem::OtherHistory),
            (425, _) => return Err(fail("by its clock, the log holds days of the future")),
            (status, _) => return Err(fail(&format!("status {status}"))),
        }
        if *held > checkpoint.size {
            return Err(WitnessProblem::Ahead);
        }
    }
    Err(fail("its size keeps changing"))
}

//! Queues the weekly messages of households.

use super::Week;
use crate::frame::{App, Error, Lang, Result};
use civic::id::{Chance, PlaceId};
use civic::people::subscription::sends_at;
use civic::time::Day;
use std::collections::btree_map::{BTreeMap, Entry};
use store::Quiet;
use store::messages::{self, Message};
use store::people::county::County;
use store::people::subscription;

/// Households in one turn of the worker. Turns are ten minutes apart, so a Friday serves 108,000.
const TURN_MAX: u32 = 2_000;
/// Households in one transaction.
const WRITE_MAX: usize = 100;
/// A turn's messages leave spread over this time, so that no sign-in code queues behind them.
const SPREAD_MS: u64 = 10 * 60_000;
/// Lines of each half of a message, and the characters of a line.
const LINES_MAX: usize = 2;
const CHARS_MAX: usize = 45;

/// The message of a place, without a recipient; `None` if there is nothing to say.
fn compose(app: &App, county: &County, place: PlaceId, today: Day) -> Result<Option<Message>> {
    let (own, zone, w) = (app.clone(), App::zone(county), app.words(Lang::Zh));
    let week = app.db().read_now(county.id, move |tx| Week::read(tx, place, &own.words(Lang::Zh), &zone, today))?;
    // Today's outcomes belong to the next message.
    let (open, became) = (week.open(&w), week.became(&w, today.plus(-1)));
    if open.is_empty() && became.is_empty() {
        return Ok(None);
    }
    let half = |lines: &[String]| {
        let short: Vec<String> = lines.iter().take(LINES_MAX).map(|line| shortened(line)).collect();
        if short.is_empty() { w.t("week-nothing") } else { short.join("；") }
    };
    let (to, stop) = (app.address(county, &week.home), app.address(county, "/stop"));
    let message = crate::message::WEEK.fill(&w, "", [&week.name, &half(&open), &half(&became), &to, &stop]);
    Ok(Some(Message { until: Some(App::zone(county).end(today.plus(1))), ..message }))
}

/// Cuts the middle of a long line. Its end holds the day or the outcome.
fn shortened(line: &str) -> String {
    let (all, tail) = (line.chars().count(), CHARS_MAX / 3);
    if all <= CHARS_MAX {
        return line.to_owned();
    }
    line.chars().take(CHARS_MAX - tail).chain(['…']).chain(line.chars().skip(all - tail)).collect()
}

/// Queues the messages that are due and returns their number. It composes each place's text once, and is safe to run twice.
pub fn send_weekly(app: &App, county: &County) -> Result<usize> {
    let (zone, now) = (App::zone(county), app.now());
    if !sends_at(now, &zone) {
        return Ok(0);
    }
    let (today, mut sent) = (zone.day(now), 0_usize);
    let mut texts: BTreeMap<PlaceId, Option<Message>> = BTreeMap::new();
    let due = app.db().read_now(county.id, move |tx| subscription::due(tx, today, TURN_MAX))?;
    for group in due.chunks(WRITE_MAX) {
        let mut letters: Vec<(subscription::Due, Option<Message>)> = Vec::new();
        for one in group {
            if let Some(place) = one.place
                && let Entry::Vacant(empty) = texts.entry(place)
            {
                empty.insert(compose(app, county, place, today)?);
            }
            letters.push((one.clone(), one.place.and_then(|place| texts.get(&place).cloned()).flatten()));
        }
        let own = app.clone();
        let queued: usize = app.db().write_now(county.id, move |tx| {
            let (mut chance, mut queued) = (own.chance(), 0_usize);
            for (one, text) in &letters {
                if one.place.is_none() {
                    subscription::stop(tx, one.household)?;
                } else if subscription::claim(tx, one, today)?
                    && let Some(text) = text
                {
                    let at = now.plus_millis(i64::try_from(chance.below(SPREAD_MS)).unwrap_or_default());
                    let job = messages::send_at(
                        tx,
                        &Message { to: one.phone.clone(), ..text.clone() },
                        at,
                        now,
                        &mut chance,
                    )?;
                    subscription::queued(tx, one.household, job)?;
                    queued += 1;
                }
            }
            Ok::<_, Error>(tx.commit_quiet(Quiet::Job, queued))
        })?;
        sent += queued;
    }
    Ok(sent)
}

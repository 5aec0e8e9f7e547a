//! A need without HTTP: the statements that the form of a need runs, through the same functions of `store` and `civic`, many of them
//! to a commit. What a page adds (parsing, guards, rendering, waiting for a commit of its own) is what the bench is after.

use super::load::{Rate, moment};
use crate::installation;
use anyhow::{Context, Result};
use civic::decide::look_alike::Sought;
use civic::decide::need::{Due, Intake};
use civic::decide::{matter as matter_law, need as law};
use civic::id::PlaceId;
use civic::people::place::PlaceCode;
use civic::record::Verb;
use std::time::Duration;
use store::decide::need;
use store::people::place;
use store::{Db, Deed, Error, Options, form_key, limit, search};
use uuid::Uuid;

/// The villages over which needs are spread.
const PLACES_MAX: u32 = 200;

/// What somebody says.
pub fn what(person: usize, turn: usize) -> String {
    format!("一下雨，{person}号门前的巷子就积水，老人出不了门，第{turn}回说了，请来看看")
}

/// Runs the statements of one need, as the form of a visitor without a session does.
fn one(deed: &mut Deed<'_, '_>, code: PlaceCode, what: &str, client: &str) -> store::Result<()> {
    let (tx, chance, now, today) = (&mut *deed.tx, &mut *deed.chance, deed.now, deed.today);
    // Where it is, and what is like it.
    let own = place::by_code(tx, code, today)?;
    let line = place::line(tx, own.id)?;
    for alike in search::alike(tx, own.id, &Sought::new(&format!("{what}\n村口"), None, None), search::Points::Public)?
    {
        tx.get(alike)?;
    }
    // The need itself, once for its form.
    let form = Uuid::from_bytes(chance.salt());
    let digest = chance.token();
    if form_key::seen(tx, "visitor", form, digest)? != form_key::Seen::Fresh {
        return Err(Error::Clash);
    }
    if !limit::take(tx, &format!("need:{client}"), now, 600_000, 60)? {
        return Err(Error::Busy);
    }
    let slip = raise(deed, line.first().map_or(own.id, |place| place.id), what)?;
    form_key::keep(deed.tx, "visitor", form, digest, &format!("/s/{slip}?sent=1&alike="), now)
}

/// Writes an unnamed need that is due today, and its matter. Answers the code of its slip.
pub fn raise(deed: &mut Deed<'_, '_>, place: PlaceId, what: &str) -> store::Result<String> {
    let (now, today) = (deed.now, deed.today);
    let fresh = matter_law::raise(deed.id(), place, today);
    let slip = need::fresh_code(deed.tx, deed.chance)?;
    let intake = Intake { spot: "村口", ..Intake::new(place, what) };
    let due = Some(Due { day: today, rule: "bench".to_owned() });
    let raised = law::raise(deed.id(), &fresh, slip, &intake, due, now, today);
    let raised = raised.map_err(|_| Error::Missing)?;
    deed.put(&fresh, Verb::Create)?;
    deed.put(&raised, Verb::Create)?;
    Ok(slip.digits())
}

/// Adds so many open needs to a county, spread over its villages.
pub fn pile_up(database: &str, many: usize) -> Result<()> {
    const AT_ONCE: usize = 20_000;
    let db = Db::open(&Options { url: database.to_owned(), threads: 1 })?;
    let county = installation::county(&db, None)?;
    for from in (0..many).step_by(AT_ONCE) {
        installation::deed(&db, &county, move |deed| {
            deed.tx.much(true)?;
            let root = place::root(deed.tx)?.id;
            let villages = place::villages(deed.tx, root, deed.today, "", PLACES_MAX)?;
            let mut turns = (from..many).take(AT_ONCE).zip(villages.iter().cycle());
            turns.try_for_each(|(turn, village)| raise(deed, village.id, &what(1, turn)).map(drop))
        })?;
    }
    Ok(())
}

/// Writes needs of that village to a database for so long, `many` to a commit.
pub fn alone(database: &str, code: PlaceCode, many: usize, lasts: Duration) -> Result<Rate> {
    let db = Db::open(&Options { url: database.to_owned(), threads: 1 })?;
    let county = installation::county(&db, None)?;
    let began = moment();
    let mut rate = Rate::default();
    for turn in 0.. {
        if began.elapsed() >= lasts {
            break;
        }
        let sent = moment();
        installation::deed(&db, &county, move |deed| {
            for person in 0..many {
                let client = format!("10.{}.{}.{}", person % 250, turn / 250 % 250, turn % 250);
                one(deed, code, &what(person, turn), &client)?;
            }
            Ok(())
        })
        .context("the baseline could not write")?;
        rate.note(sent.elapsed(), many);
    }
    rate.end(began.elapsed());
    Ok(rate)
}

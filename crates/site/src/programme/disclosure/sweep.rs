//! Opens the sheets of periods that are over.

use crate::frame::{App, Error, Result};
use civic::id::PlaceId;
use civic::people::place::PlaceKind;
use civic::programme::disclosure::{BACK_MONTHS, DisclosureKind, Period, ended, open};
use civic::record::Verb;
use civic::rules::{RuleRef, Rules};
use civic::time::Day;
use std::sync::Arc;
use store::Tx;
use store::people::county::County;
use store::people::{place, standing};
use store::programme::disclosure;

/// Villages looked at in one unit of work.
const VILLAGES_MAX: u32 = 100;

/// What a village owes on `today` and has no sheet for. The law binds villagers' committees; money is told of months in which some moved.
/// A village owes nothing for periods that ended before its committee had an account.
pub fn owed(
    tx: &mut Tx<'_>,
    rules: &Rules,
    village: PlaceId,
    since: Day,
    today: Day,
) -> store::Result<Vec<(DisclosureKind, Period, RuleRef)>> {
    let Some(staffed) = standing::staffed_since(tx, village, today)? else { return Ok(Vec::new()) };
    let since = since.max(staffed);
    let path: Vec<PlaceId> = place::line(tx, village)?.iter().map(|place| place.id).collect();
    // Before the law was in force nobody owed anything.
    let Ok(asked) = rules.on(&path, today).disclosure() else { return Ok(Vec::new()) };
    let general = ended(asked.value.general_months, since, today);
    let finance = ended(asked.value.finance_months, since, today);
    let Some(first) = general.iter().chain(&finance).map(|period| period.from).min() else { return Ok(Vec::new()) };
    let there = disclosure::opened(tx, village, first)?;
    let moved = disclosure::money_moved(tx, village, first)?;
    let general = general.into_iter().map(|period| (DisclosureKind::General, period));
    let finance = finance.into_iter().filter(|period| moved.iter().any(|day| period.has(*day)));
    let all = general.chain(finance.map(|period| (DisclosureKind::Finance, period)));
    let missing = all.filter(|(kind, period)| !there.contains(&(*kind, period.until)));
    Ok(missing.map(|(kind, period)| (kind, period, asked.rule.clone())).collect())
}

/// Opens the sheets that the villages of a county owe since a period ended; says how many. Once a day is enough: a sheet is in time for
/// months.
pub fn sweep(app: &App, county: &County) -> Result<usize> {
    let (now, zone) = (app.now(), App::zone(county));
    let (since, today) = (zone.day(county.created_at), zone.day(now));
    let rules = Arc::new(app.db().read_now(county.id, {
        let app = app.clone();
        move |tx| app.rules_in(tx)
    })?);
    // A county that began within the first period owes nothing yet, and what is older than a year is nobody's any more.
    let since = since.max(today.plus(-31 * i32::from(BACK_MONTHS)));
    let mut after = String::new();
    let mut opened = 0;
    loop {
        let (from, held) = (after.clone(), rules.clone());
        let (last, owing) = app.db().read_now(county.id, move |tx| {
            let root = place::root(tx)?;
            let places = place::villages(tx, root.id, today, &from, VILLAGES_MAX)?;
            let mut owing = Vec::new();
            for village in places.iter().filter(|place| place.kind == PlaceKind::Village) {
                if !owed(tx, &held, village.id, since, today)?.is_empty() {
                    owing.push(village.id);
                }
            }
            Ok::<_, Error>((places.last().map(|place| place.code.to_string()), owing))
        })?;
        for village in owing {
            let held = rules.clone();
            let done = app.step(county, move |deed| {
                for (kind, period, rule) in owed(deed.tx, &held, village, since, deed.today)? {
                    let one = open(deed.id(), village, kind, period, rule, deed.now);
                    deed.put(&one, Verb::Open)?;
                }
                Ok(())
            })?;
            opened += usize::from(done);
        }
        match last {
            Some(code) => after = code,
            None => return Ok(opened),
        }
    }
}

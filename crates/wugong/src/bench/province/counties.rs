//! Small numbered counties, and the count of their needs.

use crate::bench::need;
use crate::county::{Founding, New, prepare};
use crate::installation::{self, Unforeseen};
use anyhow::{Context, Result, anyhow};
use civic::decide::code::SlipCode;
use civic::people::place::{Level, PlaceCode};
use civic::people::place_import::parse_places;
use civic::record::Verb;
use std::collections::BTreeSet;
use std::fmt::Write as _;
use store::people::county::County;
use store::{Db, Error};

/// Villages of a township: one for each person of the load.
pub const VILLAGES: usize = 12;

/// A need that was acknowledged.
#[derive(Clone, Debug)]
pub struct Slip {
    /// The number of the county that it was sent to.
    pub county: usize,
    /// The digits on its slip.
    pub code: String,
    /// Its words.
    pub what: String,
}

impl Slip {
    /// From the `location` of a need's answer; `None` if that leads to no slip.
    pub fn at(location: &str, county: usize, what: &str) -> Option<Self> {
        let code = location.strip_prefix("/s/")?.split('?').next()?;
        Some(Self { county, code: code.to_owned(), what: what.to_owned() })
    }
}

/// The host name of a county. It only stands in requests, and nobody resolves it.
pub fn host(county: usize) -> String {
    format!("county-{county}.test")
}

/// The first six digits of a county's codes. Those that end in 00 belong to prefectures.
fn division(county: usize) -> usize {
    420_101 + county / 99 * 100 + county % 99
}

/// The code of a village. All three numbers count from 0.
pub fn village(county: usize, township: usize, village: usize) -> String {
    format!("{}{}{}", division(county), 101 + township, 201 + village)
}

fn township(county: usize, township: usize) -> String {
    format!("{}{}000", division(county), 101 + township)
}

/// Writes the county of that number with so many townships. Each village gets one need, which is added to `slips`.
pub fn found(db: &Db, number: usize, townships: usize, slips: &mut Vec<Slip>) -> Result<County> {
    let (code, name, host) = (format!("{}000000", division(number)), format!("第{number}县"), host(number));
    let mut list = format!("code,name,abbreviation\n{code},{name},JH\n");
    for at in 0..townships {
        writeln!(list, "{},第{at}镇,", township(number, at))?;
        for one in 0..VILLAGES {
            writeln!(list, "{},第{one}村,", village(number, at, one))?;
        }
    }
    let rows = parse_places(&list, &[]).map_err(|faults| anyhow!("the places of {name}: {faults:?}"))?;
    let new = New { name: &name, code: &code, zone: "Asia/Shanghai", phone: None, host: Some(&host), demo: false };
    let Founding { county, places, .. } = prepare(&new, &rows, installation::now(), &mut Unforeseen)?;
    let row = county.clone();
    slips.extend(installation::deed(db, &county, move |deed| {
        store::people::county::put(deed, &row)?;
        let mut raised = Vec::new();
        for (at, place) in places.iter().enumerate() {
            deed.put(place, Verb::Create)?;
            if place.code.level() == Level::Village {
                let what = need::what(at, 0);
                raised.push(Slip { county: number, code: need::raise(deed, place.id, &what)?, what });
            }
        }
        Ok(raised)
    })?);
    Ok(county)
}

/// Counts the slips that do not lead to a need of their own with their words in their county, and the needs that no slip leads to.
/// `counties` stand in the order of their numbers, and each has so many townships.
pub fn wrong(db: &Db, counties: &[County], townships: usize, slips: &[Slip]) -> Result<usize> {
    let mut wrong = 0;
    for (number, county) in counties.iter().enumerate() {
        let own: Vec<Slip> = slips.iter().filter(|slip| slip.county == number).cloned().collect();
        let codes: Option<Vec<PlaceCode>> = (0..townships).map(|at| PlaceCode::parse(&township(number, at))).collect();
        let (codes, today) =
            (codes.context("a township has a code")?, site::App::zone(county).day(installation::now()));
        wrong += db.read_now(county.id, move |tx| -> store::Result<usize> {
            let mut matched = BTreeSet::new();
            for slip in &own {
                let Ok(code) = SlipCode::parse(&slip.code) else { continue };
                match store::decide::need::by_code(tx, code) {
                    Ok(need) if need.what.as_ref() == Some(&slip.what) => {
                        matched.insert(code.digits());
                    }
                    Ok(_) | Err(Error::Missing) => {}
                    Err(error) => return Err(error),
                }
            }
            let mut there = 0;
            for code in &codes {
                let place = store::people::place::by_code(tx, *code, today)?.id;
                there += store::decide::need::tally(tx, place, true, today)?.iter().map(|state| state.all).sum::<i64>();
            }
            Ok(own.len() - matched.len() + usize::try_from(there).unwrap_or(0).abs_diff(matched.len()))
        })?;
    }
    Ok(wrong)
}

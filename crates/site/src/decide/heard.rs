//! Shows staff the counts of one year's reports, by kind and place.
//!
//! Every number on every page is a sum of the same groups, and no group is small. So no difference of two numbers reveals a small one.

use crate::frame::{Error, Fields, Page, Result, Route, View, Visit, W};
use crate::people::place::asked_at;
use askama::Template;
use axum::response::Response;
use civic::decide::need::Door;
use civic::few::{self, Figure};
use civic::id::PlaceId;
use civic::people::place::Level;
use civic::people::standing::{Action, Visibility};
use std::collections::BTreeMap;
use store::decide::heard::{self, Heard};
use store::people::place;

/// The route of the counts.
pub fn routes() -> Vec<Route> {
    vec![Route::get("/heard", Action::ReadWork, show)]
}

/// The code and the name of a place.
type Named = (String, String);
type Counts = BTreeMap<Named, i64>;

/// One kind, with the places whose count may be shown.
struct KindView {
    name: String,
    total: i64,
    places: Vec<(Named, i64)>,
    /// The other places together.
    rest: Option<i64>,
}

fn of_villages(name: &str, villages: &Counts) -> KindView {
    let pooled = few::pooled(&villages.values().copied().collect::<Vec<_>>());
    let places = villages.keys().cloned().zip(&pooled.cells).filter_map(|(place, n)| Some((place, (*n)?))).collect();
    KindView { name: name.to_owned(), total: pooled.shown(), places, rest: pooled.rest }
}

/// A township counts with what its own page shows. What those pages leave out is pooled once more.
fn of_townships(name: &str, townships: &BTreeMap<Named, Counts>) -> KindView {
    let (mut places, mut left_out) = (Vec::new(), Vec::new());
    for (township, villages) in townships {
        let shown = of_villages(name, villages).total;
        places.extend((shown > 0).then(|| (township.clone(), shown)));
        left_out.extend(Some(villages.values().sum::<i64>() - shown).filter(|n| *n > 0));
    }
    let rest = few::pooled(&left_out).rest;
    KindView { name: name.to_owned(), total: places.iter().map(|(_, n)| *n).chain(rest).sum(), places, rest }
}

/// The kinds that have a number to show, the most frequent first. Places stand in the order of their codes (limit AF7).
fn kinds(rows: Vec<Heard>, level: Level, w: &W) -> Vec<KindView> {
    let mut all: BTreeMap<String, BTreeMap<Named, Counts>> = BTreeMap::new();
    for row in rows {
        let kind = match row.door {
            Door::Need => w.token(row.category),
            Door::Idea => w.t("heard-ideas"),
            Door::Danger => w.token(row.door),
        };
        *all.entry(kind).or_default().entry(row.township).or_default().entry(row.village).or_default() += row.n;
    }
    let view = |(name, townships): (&String, &BTreeMap<Named, Counts>)| match level {
        Level::County => Some(of_townships(name, townships)),
        _ => townships.values().next().map(|villages| of_villages(name, villages)),
    };
    let mut kinds: Vec<KindView> = all.iter().filter_map(view).filter(|kind| kind.total > 0).collect();
    kinds.sort_by_key(|kind| std::cmp::Reverse(kind.total));
    kinds
}

#[derive(Template)]
#[template(path = "decide/heard.html")]
struct HeardPage {
    v: View,
    title: String,
    code: String,
    year: i16,
    years: [i16; 2],
    least: i64,
    by_place: bool,
    kinds: Vec<KindView>,
}

async fn show(visit: Visit, asked: Fields) -> Result<Response> {
    visit.may_anywhere()?;
    let (code, today) = (asked_at(&asked)?, visit.today);
    let first = visit.asker().standings.first().map(|one| one.place).ok_or(Error::Forbidden)?;
    let mut line = visit
        .read(move |tx| {
            let own = code.map(|code| place::by_code(tx, code, today)).transpose()?.map_or(first, |own| own.id);
            Ok(place::line(tx, own)?)
        })
        .await?;
    visit.may(&line.iter().map(|place| place.id).collect::<Vec<PlaceId>>(), Visibility::Public)?;
    // A hamlet is too small, and its numbers could be taken from its village's. Whole years cannot be taken from each other either.
    line.retain(|place| place.kind.level() != Level::Hamlet);
    let own = line.first().ok_or(Error::Hidden)?;
    let years = [today.year(), today.year() - 1];
    let year = years.into_iter().find(|year| asked.is("year", &year.to_string())).unwrap_or(today.year());
    let id = own.id;
    let rows = visit.read(move |tx| Ok(heard::in_year(tx, id, year)?)).await?;
    let (w, level) = (visit.w(), own.kind.level());
    Page(HeardPage {
        title: w.t1("heard-of", "name", &own.name),
        code: own.code.to_string(),
        year,
        years,
        least: Figure::Group.least(),
        by_place: level != Level::Village,
        kinds: kinds(rows, level, &w),
        v: View::of(&visit, &line),
    })
    .ok()
}

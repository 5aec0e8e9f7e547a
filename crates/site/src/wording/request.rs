//! Asking for published words to come down, and the slip of that request. Nobody signs in, and the roll is never consulted.

use crate::decide::need::{Whose, whose};
use crate::frame::{Error, Fields, Page, Result, View, Visit, once};
use crate::people::place::asked_at;
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::code::SlipCode;
use civic::id::{AccountId, PlaceId};
use civic::people::place::{Level, Place, PlaceCode};
use civic::people::standing::{Post, Visibility};
use civic::time::Day;
use civic::wording::removal::{ANSWER_DAYS, Removal, RemovalState, TEXT_MAX, sought};
use std::collections::BTreeSet;
use store::people::{place, standing};
use store::programme::question;
use store::wording::{published, removal};
use store::{Quiet, Tx, limit};

/// Requests from one sender in an hour.
const TRIES_MAX: i64 = 10;
const HOUR_MS: i64 = 3_600_000;
/// Places to choose from, and standings of one post at one place.
const ROWS_MAX: u32 = 1000;

#[derive(Template)]
#[template(path = "wording/request.html")]
struct RequestPage {
    v: View,
    f: Fields,
    places: Vec<(String, String)>,
    days: i32,
}

/// The village, township and county of a code, innermost first. A place that has ended still has its texts.
fn line(tx: &mut Tx<'_>, code: PlaceCode) -> Result<Vec<Place>> {
    let id = removal::place_of(tx, code)?;
    Ok(place::line(tx, id)?.into_iter().filter(|one| one.kind.level() != Level::Hamlet).collect())
}

async fn page(visit: &Visit, at: Option<PlaceCode>, f: Fields) -> Result<Page<RequestPage>> {
    let today = visit.today;
    let read = move |tx: &mut Tx<'_>| {
        let mut places = match at {
            Some(code) => line(tx, code)?,
            None => vec![place::root(tx)?],
        };
        // Pages of a township or the county also show texts of the places below.
        if let Some(own) = places.first().filter(|one| one.kind.level() != Level::Village).map(|one| one.id) {
            places.extend(place::children(tx, own, today, "", ROWS_MAX)?);
            places.extend(place::villages(tx, own, today, "", ROWS_MAX)?);
            places.sort_by_cached_key(|one| one.code.to_string());
            places.dedup_by_key(|one| one.id);
        }
        Ok::<_, Error>(places)
    };
    let found = visit.read(read).await?;
    let open = found.first().is_some_and(|one| one.kind.level() != Level::Village);
    let choose = open.then(|| (String::new(), visit.w().t("field-choose")));
    let places = choose.into_iter().chain(found.into_iter().map(|one| (one.code.to_string(), one.name))).collect();
    Ok(Page(RequestPage { v: View::new(visit), f, places, days: ANSWER_DAYS }))
}

/// The form.
pub(super) async fn form(visit: Visit, asked: Fields) -> Result<Response> {
    visit.may(&[], Visibility::Public)?;
    page(&visit, asked_at(&asked)?, Fields::empty(&visit.app)).await?.ok()
}

/// Where a request goes.
struct Routed {
    place: PlaceId,
    office: PlaceId,
    recused: BTreeSet<AccountId>,
}

/// The accounts that hold one of these posts on a line of places.
fn holders(tx: &mut Tx<'_>, line: &[Place], posts: &[Post], today: Day) -> Result<Vec<AccountId>> {
    let mut accounts = Vec::new();
    for at in line {
        let held = standing::held_at(tx, at.id, today, ROWS_MAX)?.into_iter().map(|held| held.standing);
        accounts.extend(held.filter(|one| one.holds_on(today) && posts.contains(&one.post)).map(|one| one.account));
    }
    Ok(accounts)
}

/// A village's text goes to the township. It goes to the county when the township had a hand in it, or when the person wishes that.
fn route(tx: &mut Tx<'_>, code: PlaceCode, words: &str, to_county: bool, today: Day) -> Result<Routed> {
    let mut line = line(tx, code)?;
    let mut texts = Vec::new();
    // A village's pages also show what the township and the county announce.
    for (n, at) in line.clone().iter().enumerate() {
        texts = published::find(tx, at.id, &sought(words))?;
        if !texts.is_empty() {
            line.drain(..n);
            break;
        }
    }
    let (Some((own, above)), Some(root)) = (line.split_first(), line.last()) else { return Err(Error::Hidden) };
    let officers = holders(tx, &line, &[Post::Township, Post::County], today)?;
    let local = [Post::Committee, Post::Supervision, Post::Facilitator, Post::Township];
    let mut recused: BTreeSet<_> = holders(tx, std::slice::from_ref(own), &local, today)?.into_iter().collect();
    recused.retain(|account| officers.contains(account));
    let mut to_county = to_county;
    for text in &texts {
        for (post, account) in published::writers(tx, text, &officers)? {
            to_county |= matches!(post, Some(Post::Township | Post::County));
            recused.extend(account);
        }
    }
    let office = above.first().filter(|_| !to_county && recused.is_empty()).unwrap_or(root);
    // Nobody stands above the county. Where it has no other officer, the author reading it is better than nobody reading it.
    let county = holders(tx, std::slice::from_ref(root), &[Post::County], today)?;
    if county.iter().all(|account| recused.contains(account)) {
        recused.retain(|account| !county.contains(account));
    }
    Ok(Routed { place: own.id, office: office.id, recused })
}

/// Takes a request. An officer enters a visit, a call or a letter through the same form.
pub(super) async fn send(visit: Visit, mut f: Fields) -> Result<Response> {
    visit.may(&[], Visibility::Public)?;
    let w = visit.w();
    let at = PlaceCode::parse(f.value("at"));
    if at.is_none() {
        f.wrong("at", w.t("field-choose"));
    }
    let (Some(code), Some(words), Some(note)) =
        (at, f.block("words", TEXT_MAX, &w), f.block_or_none("note", TEXT_MAX, &w))
    else {
        return page(&visit, at, f).await?.again();
    };
    let (now, today) = (visit.now, visit.today);
    // Counted before the search, which reads every text of a place.
    if let Some(subject) = visit.limited("removal") {
        let count = move |tx: &mut Tx<'_>| {
            if limit::take(tx, &subject, now, HOUR_MS, TRIES_MAX)? {
                Ok(tx.commit_quiet(Quiet::Limit, ()))
            } else {
                Err(Error::TooMany)
            }
        };
        visit.app.db().write(visit.county.id, count).await?;
    }
    let (said, to_county) = (words.clone(), f.is("county", "1"));
    let Routed { place, office, recused } = visit.read(move |tx| route(tx, code, &said, to_county, today)).await?;
    once(&visit.nobody(), None, &f, move |deed| {
        let one = Removal {
            id: deed.id(),
            code: question::fresh_code(deed.tx, deed.chance)?,
            place,
            office,
            words: words.clone(),
            note: note.clone().unwrap_or_default(),
            due: deed.today.plus(ANSWER_DAYS),
            state: RemovalState::Waiting,
            answer: None,
            version: 1,
        };
        removal::put(deed, &one, &recused)?;
        Ok(format!("/removal/{}", one.code.digits()))
    })
    .await
}

#[derive(Template)]
#[template(path = "wording/slip.html")]
struct SlipPage {
    v: View,
    state: String,
    code: String,
    /// The answer, or who owes it by when.
    said: String,
}

/// The slip: its code, and the answer once there is one.
pub(super) async fn slip(visit: Visit, Path(code): Path<String>) -> Result<Response> {
    visit.may(&[], Visibility::Public)?;
    let code = SlipCode::parse(&code).map_err(|_| Error::Hidden)?;
    if whose(&visit, code).await? != Some(Whose::Removal) {
        return Err(Error::Hidden);
    }
    let read = move |tx: &mut Tx<'_>| {
        let one = removal::by_code(tx, code)?.ok_or(Error::Hidden)?;
        Ok::<_, Error>((tx.get(one.office)?.name, one))
    };
    let (office, one) = visit.read(read).await?;
    let w = visit.w();
    let said =
        one.answer.unwrap_or_else(|| w.t2("removal-owed", "office", office, "day", w.day(&one.due, &visit.today)));
    Page(SlipPage { v: View::new(&visit), state: w.token(one.state), code: code.to_string(), said }).ok()
}

//! Notices that a function or the installation ends: the public list, and the page on which the county gives notice and calls it off.

use crate::frame::{App, Error, Fields, OrRefuse, Page, Result, Route, View, Visit, W, once};
use askama::Template;
use axum::response::Response;
use civic::id::RetirementId;
use civic::people::standing::{Action, Visibility};
use civic::record::Verb;
use civic::retirement::{self as law, Function, Retirement};
use civic::time::Day;
use civic::token::Token;
use store::people::county::County;
use store::{Tx, retirement};

/// The routes of this part.
pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/retirements", Action::ReadPublic, list).kept(),
        Route::get("/operator/retirements", Action::Operate, keep),
        Route::post("/operator/retirements", Action::Operate, announce),
        Route::post("/operator/retirements/call-off", Action::Operate, call_off),
    ]
}

/// The functions without a notice that have been unused for a year, each with the day since when.
pub fn proposed(tx: &mut Tx<'_>, county: &County, today: Day) -> store::Result<Vec<(Function, Day)>> {
    let (standing, used) = (retirement::standing(tx)?, retirement::last_used(tx)?);
    let since = |function: Function| {
        let last = used.iter().find(|(one, _)| *one == function).map_or(county.created_at, |(_, at)| *at);
        (function, App::zone(county).day(last))
    };
    let open =
        |function: &Function| standing.iter().all(|one| ![*function, Function::Installation].contains(&one.function));
    Ok(Function::ALL
        .iter()
        .copied()
        .filter(open)
        .map(since)
        .filter(|(function, since)| function.proposed(*since, today))
        .collect())
}

/// A notice in one sentence.
pub(crate) fn headline(one: &Retirement, w: &W, today: Day) -> String {
    let (key, day) = match one.called_off_on {
        Some(day) => ("retirement-called-off", day),
        None if one.in_effect(today) => ("retirement-over", one.until),
        None => ("retirement-ahead", one.until),
    };
    w.t2(key, "what", w.token(one.function), "day", w.full_day(&day))
}

fn with_headlines(visit: &Visit, notices: Vec<Retirement>) -> Vec<(String, Retirement)> {
    notices.into_iter().map(|one| (headline(&one, &visit.w(), visit.today), one)).collect()
}

#[derive(Template)]
#[template(path = "retirement/list.html")]
struct ListPage {
    v: View,
    notices: Vec<(String, Retirement)>,
}

async fn list(visit: Visit) -> Result<Response> {
    visit.may(&[], Visibility::Public)?;
    let since = visit.zone.day(visit.county.created_at);
    let read =
        move |tx: &mut Tx<'_>| Ok::<_, Error>([retirement::standing(tx)?, retirement::called_off(tx, since)?].concat());
    let notices = with_headlines(&visit, visit.read(read).await?);
    Page(ListPage { v: View { retirement: None, ..View::new(&visit) }, notices }).ok()
}

#[derive(Template)]
#[template(path = "retirement/keep.html")]
struct KeepPage {
    v: View,
    f: Fields,
    notices: Vec<(String, Retirement)>,
    proposed: Vec<String>,
    functions: Vec<(String, String)>,
    notice_hint: String,
}

async fn keep_page(visit: &Visit, f: Fields) -> Result<Page<KeepPage>> {
    let (county, today, w) = (visit.county.clone(), visit.today, visit.w());
    let read = move |tx: &mut Tx<'_>| Ok::<_, Error>((retirement::standing(tx)?, proposed(tx, &county, today)?));
    let (standing, unused) = visit.read(read).await?;
    let [one, all] = [Function::Poll, Function::Installation].map(|function| i64::from(function.notice_days()));
    Ok(Page(KeepPage {
        v: View::new(visit),
        f,
        notices: with_headlines(visit, standing),
        proposed: unused
            .iter()
            .map(|(function, since)| w.t2("retirement-unused", "what", w.token(*function), "day", w.full_day(since)))
            .collect(),
        functions: Function::ALL.iter().map(|one| (one.as_str().to_owned(), w.token(*one))).collect(),
        notice_hint: w.t2("retirement-until-hint", "one", one, "all", all),
    }))
}

async fn keep(visit: Visit) -> Result<Response> {
    visit.may_anywhere()?;
    let until = visit.today.period_end(Function::Installation.notice_days());
    keep_page(&visit, Fields::empty(&visit.app).with("until", until.to_string())).await?.ok()
}

async fn announce(visit: Visit, mut f: Fields) -> Result<Response> {
    let (post, w) = (visit.may_anywhere()?, visit.w());
    let (function, until) = (f.token::<Function>("function", &w), f.day("until", &w));
    let [reason, alternative] = ["reason", "alternative"].map(|name| f.block(name, law::TEXT_MAX, &w));
    if let (Some(function), Some(until), Some(reason), Some(alternative)) = (function, until, reason, alternative) {
        let place = visit.place_of_post().ok_or(Error::Forbidden)?;
        let written = once(&visit, post, &f, move |deed| {
            let (id, standing) = (deed.id(), retirement::standing(deed.tx)?);
            let one = law::announce((id, place), function, until, (&reason, &alternative), &standing, deed.today)?;
            deed.put(&one, Verb::Post)?;
            Ok("/retirements".to_owned())
        })
        .await;
        visit.app.notices().forget(visit.county.id);
        if let Some(done) = f.accepted(written, "function", &visit)? {
            return Ok(done);
        }
    }
    keep_page(&visit, f).await?.again()
}

async fn call_off(visit: Visit, f: Fields) -> Result<Response> {
    let post = visit.may_anywhere()?;
    let id = RetirementId::parse(f.value("retirement")).ok_or(Error::Malformed)?;
    let written = once(&visit, post, &f, move |deed| {
        let one = deed.get(id)?.call_off(deed.today).refuse()?;
        deed.change(&one, Verb::Cancel)?;
        Ok("/retirements".to_owned())
    })
    .await;
    visit.app.notices().forget(visit.county.id);
    written
}

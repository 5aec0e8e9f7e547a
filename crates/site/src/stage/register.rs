//! The register of waivers: every condition that was let pass, for everybody and for whoever audits.

use crate::frame::{Error, Fields, ListFile, Page, Result, Route, View, Visit, W, cells, cut, list_file, rows_to_read};
use crate::people::place::brand;
use askama::Template;
use axum::response::Response;
use civic::id::WaiverId;
use civic::people::place::PlaceCode;
use civic::people::standing::{Action, Visibility};
use civic::stage::Condition;
use civic::token::Token;
use store::people::place;
use store::stage::{self, Asked, ListedStage};

/// Waivers on one page.
const LINES_MAX: u32 = 30;
/// Places below that one can go on to.
const PLACES_MAX: u32 = 200;

/// The routes of the register.
pub fn routes() -> Vec<Route> {
    vec![Route::get("/waivers", Action::ReadPublic, register).kept()]
}

struct LineView {
    id: String,
    day: String,
    when: String,
    href: String,
    what: String,
    matter: String,
    who: String,
    reason: String,
}

#[derive(Template)]
#[template(path = "stage/waivers.html")]
struct RegisterPage {
    v: View,
    f: Fields,
    places: Vec<(String, String)>,
    at: String,
    conditions: Vec<(String, String)>,
    condition: String,
    here: String,
    lines: Vec<LineView>,
    after: Option<String>,
    first: Option<String>,
}

/// Every condition that was let pass at a place and below, latest first.
async fn register(visit: Visit, mut f: Fields) -> Result<Response> {
    visit.may(&[], Visibility::Public)?;
    let w = visit.w();
    let asked = match f.value("at") {
        "" => None,
        code => Some(PlaceCode::parse(code).ok_or(Error::Hidden)?),
    };
    let condition = Condition::parse(f.value("condition"));
    // A day that is none is said beside its field; the list then goes without it.
    let (from, until) = (f.day_or_none("from", &w).flatten(), f.day_or_none("until", &w).flatten());
    let before = WaiverId::parse(f.value("before"));
    let (today, file) = (visit.today, ListFile::asked(&f));
    let rows_max = rows_to_read(file, LINES_MAX);
    let (line, below, mut rows) = visit
        .read(move |tx| {
            let own = match asked {
                Some(code) => place::by_code(tx, code, today)?,
                None => place::root(tx)?,
            };
            let line = place::line(tx, own.id)?;
            let below = place::children(tx, own.id, today, "", PLACES_MAX)?;
            let rows = stage::register(tx, &Asked { place: own.id, condition, from, until, before }, rows_max)?;
            Ok((line, below, rows))
        })
        .await?;
    if let Some(file) = file {
        return as_file(&visit, &w, file, rows).await;
    }
    let more = cut(&mut rows, LINES_MAX);
    let brand = brand(&line);
    let at = brand.href.trim_start_matches("/p/").to_owned();
    let condition = condition.map(Token::as_str).unwrap_or_default().to_owned();
    let day = |day: Option<civic::time::Day>| day.map(|day| day.to_string()).unwrap_or_default();
    let here = format!("/waivers?at={at}&from={}&until={}&condition={condition}", day(from), day(until));
    let page = RegisterPage {
        after: rows.last().filter(|_| more).map(|last| format!("{here}&before={}", last.waiver.id)),
        first: before.map(|_| here.clone()),
        // Up to the county and down to the places below.
        places: line.iter().rev().chain(&below).map(|one| (one.code.to_string(), one.name.clone())).collect(),
        conditions: Condition::ALL
            .iter()
            .filter(|one| one.is_gate())
            .map(|one| (one.as_str().to_owned(), w.token(*one)))
            .collect(),
        lines: rows.into_iter().map(|line| line_view(line, &visit, &w)).collect(),
        at,
        condition,
        here,
        f,
        v: View::new(&visit).under(&brand),
    };
    if page.f.ok() { Page(page).ok() } else { Page(page).again() }
}

fn line_view(line: ListedStage, visit: &Visit, w: &W) -> LineView {
    LineView {
        id: format!("w-{}", line.waiver.id),
        day: line.waiver.waived_on.to_string(),
        when: w.day(&line.waiver.waived_on, &visit.today),
        href: format!("/m/{}", line.number),
        what: w.t2("waiver-what", "stage", w.token(line.waiver.stage), "condition", w.token(line.waiver.condition)),
        matter: w.t3("waiver-matter", "number", line.number, "title", line.title, "place", line.place_name),
        who: w.t2("waiver-who", "name", line.waiver.name, "post", w.token(line.waiver.post)),
        reason: line.waiver.reason,
    }
}

/// The same as a file, a column for each thing that is known.
async fn as_file(visit: &Visit, w: &W, file: ListFile, rows: Vec<ListedStage>) -> Result<Response> {
    let head = [
        "waivers-col-day",
        "waivers-col-condition",
        "waivers-col-stage",
        "waivers-col-name",
        "waivers-col-post",
        "waivers-col-reason",
        "waivers-col-number",
        "waivers-col-title",
        "waivers-col-place",
        "waivers-col-link",
    ];
    let rows = rows.into_iter().map(|line| {
        let (one, link) = (line.waiver, visit.address(&format!("/m/{}", line.number)));
        cells![
            one.waived_on,
            w.token(one.condition),
            w.token(one.stage),
            one.name,
            w.token(one.post),
            one.reason,
            line.number,
            line.title,
            line.place_name,
            link,
        ]
    });
    list_file(w, file, "waivers", head, rows).await
}

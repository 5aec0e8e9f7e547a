//! The library of cases.

use super::{ITEMS_MAX, day, href, listed, page, param, read, token};
use crate::frame::{Error, Fields, Result, Route, Visit};
use crate::open::answer::json;
use crate::open::shape::share::Case;
use crate::open::shape::{List, Problem};
use axum::extract::Path;
use axum::response::Response;
use civic::decide::matter::Category;
use civic::id::{CaseId, PlaceId};
use civic::people::standing::{Action, Visibility};
use civic::text;
use civic::token::Token;
use store::decide::matter::{self, Within};
use store::people::place;
use store::share::case;

/// The longest words that are looked for.
const WORDS_MAX: usize = 40;

/// The routes.
pub(super) fn routes() -> Vec<Route> {
    vec![
        Route::get("/api/v1/cases", Action::ReadPublic, cases).kept(),
        Route::get("/api/v1/cases/{id}", Action::ReadPublic, one_case).kept(),
    ]
}

fn case_of(row: case::ListedCase) -> Case {
    let (one, story) = (row.case.clone(), row.case.story);
    Case {
        id: one.id.to_string(),
        matter: row.number,
        place: row.place_name,
        title: story.title,
        problem: story.problem,
        process: story.process,
        money: story.money,
        result: story.result,
        failed: story.failed,
        contact: story.contact,
        edition: one.edition,
        state: one.state.as_str().to_owned(),
        published_on: day(one.published_on),
        href: href("cases", one.id),
        reason: one.reason,
    }
}

/// The library of cases, the latest first.
#[utoipa::path(get, path = "/api/v1/cases", params(
        ("at" = Option<String>, Query, description = "The code of a place; the whole county without it"),
        ("category" = Option<String>, Query, description = "What they are about"),
        ("q" = Option<String>, Query, description = "Words in them"),
        ("after" = Option<String>, Query, description = "Where the page begins: taken from `next`")),
    responses((status = 200, body = List<Case>), (status = 400, body = Problem), (status = 404, body = Problem)))]
async fn cases(visit: Visit, asked: Fields) -> Result<Response> {
    visit.may(&[], Visibility::Public)?;
    let category = token::<Category>(&asked, "category")?;
    let after = read(&asked, "after", CaseId::parse)?;
    let words = text::line_or_none(&param(&asked, "q").unwrap_or_default(), WORDS_MAX);
    let words = words.map_err(|_| Error::Malformed)?.unwrap_or_default();
    let rows = listed(&visit, &asked, move |tx, line| {
        let category = category.map(Token::as_str);
        Ok(case::library(tx, Within::of(line), category, &words, after, ITEMS_MAX + 1)?)
    })
    .await?;
    let mark = |last: &case::ListedCase| last.case.id.to_string();
    page((&visit, &asked, &["at", "category", "q"]), rows, mark, case_of)
}

/// One edition of a case. One that a later edition corrected can still be read.
#[utoipa::path(get, path = "/api/v1/cases/{id}", params(("id" = String, Path, description = "The id of an edition of a case")),
    responses((status = 200, body = Case), (status = 404, body = Problem)))]
async fn one_case(visit: Visit, Path(id): Path<String>) -> Result<Response> {
    let id = CaseId::parse(&id).ok_or(Error::Hidden)?;
    let (row, path) = visit
        .read(move |tx| {
            let one = tx.get(id)?;
            let about = matter::living(tx, one.matter)?;
            let line = place::line(tx, about.place)?;
            let path: Vec<PlaceId> = line.iter().map(|place| place.id).collect();
            let row = case::ListedCase {
                case: one,
                number: about.number.as_ref().map(ToString::to_string).unwrap_or_default(),
                place_name: line.first().map(|place| place.name.clone()).unwrap_or_default(),
            };
            Ok((row, path))
        })
        .await?;
    visit.may(&path, Visibility::Public)?;
    if !row.case.is_public() {
        return Err(Error::Hidden);
    }
    json(&case_of(row))
}

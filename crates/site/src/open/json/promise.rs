//! Promises.

use super::{ITEMS_MAX, day, href, listed, page, read, token};
use crate::decide::promise::entered;
use crate::frame::{Fields, Result, Route, Visit};
use crate::open::answer::json;
use crate::open::shape::promise::Promise;
use crate::open::shape::{List, Problem};
use axum::extract::Path;
use axum::response::Response;
use civic::decide::promise as law;
use civic::people::standing::{Action, Visibility};
use civic::time::Day;
use civic::token::Token;
use store::Beside;
use store::decide::matter::Within;
use store::decide::promise::list::{self, ListedPromise, Mark, Part};

/// The routes.
pub(super) fn routes() -> Vec<Route> {
    vec![
        Route::get("/api/v1/promises", Action::ReadPublic, promises).kept(),
        Route::get("/api/v1/promises/{id}", Action::ReadPublic, one_promise).kept(),
    ]
}

fn promise_of(row: ListedPromise, today: Day) -> Promise {
    let one = row.promise;
    Promise {
        id: one.id.to_string(),
        source: one.source.kind().as_str().to_owned(),
        matter: row.number,
        place: row.circle_name,
        post: one.post.as_str().to_owned(),
        made_on: one.made.to_string(),
        due_on: day(one.due),
        expected_on: day(one.expected),
        state: one.state.as_str().to_owned(),
        late: one.late(today),
        ended_on: day(one.ended),
        photo: one.photo.map(|_| format!("/promises/{}/photo", one.id)),
        reminders: law::reminders_shown(row.reminders),
        href: href("promises", one.id),
        who_acts: one.who,
        what: one.what,
        note: one.note,
    }
}

/// The promises of a place: the late ones, then the coming, the kept and the dropped ones.
#[utoipa::path(get, path = "/api/v1/promises", params(
        ("at" = Option<String>, Query, description = "The code of a place; the whole county without it"),
        ("part" = Option<String>, Query, description = "Only `late`, `coming`, `kept` or `dropped` ones"),
        ("after" = Option<String>, Query, description = "Where the page begins: taken from `next`")),
    responses((status = 200, body = List<Promise>), (status = 400, body = Problem), (status = 404, body = Problem)))]
async fn promises(visit: Visit, asked: Fields) -> Result<Response> {
    visit.may(&[], Visibility::Public)?;
    let (only, today) = (token::<Part>(&asked, "part")?, visit.today);
    let after = read(&asked, "after", |text| {
        text.split_once('.').and_then(|(part, mark)| Part::parse(part).zip(Mark::parse(mark)))
    })?;
    let rows = listed(&visit, &asked, move |tx, line| {
        let (first, mark) = after.clone().unzip();
        let mut rows = Vec::new();
        for &part in Part::ALL.iter().filter(|part| first <= Some(**part) && only.is_none_or(|only| only == **part)) {
            let found = list::page(
                tx,
                Within::of(line),
                part,
                today,
                mark.clone().filter(|_| first == Some(part)),
                ITEMS_MAX + 1,
            )?;
            rows.extend(found.into_iter().map(|row| Beside(row, part)));
        }
        Ok(rows)
    })
    .await?;
    let mark =
        |Beside(last, part): &Beside<ListedPromise, Part>| format!("{}.{}", part.as_str(), Mark::of(&last.promise));
    page((&visit, &asked, &["at", "part"]), rows, mark, |Beside(row, _)| promise_of(row, today))
}

/// One promise.
#[utoipa::path(get, path = "/api/v1/promises/{id}", params(("id" = String, Path, description = "The id of a promise")),
    responses((status = 200, body = Promise), (status = 404, body = Problem)))]
async fn one_promise(visit: Visit, Path(id): Path<String>) -> Result<Response> {
    let id = entered(&visit, &id).await?.noun.id;
    let row = visit.read(move |tx| Ok(list::one(tx, id)?)).await?;
    json(&promise_of(row, visit.today))
}

//! The gates between the stages of a matter, and the register of what was let pass.

use super::{ITEMS_MAX, href, listed, own, page, read, token};
use crate::frame::{Error, Fields, Result, Route, Visit};
use crate::open::answer::json;
use crate::open::shape::stage::{Condition, Gate, Waiver};
use crate::open::shape::{List, Problem};
use axum::extract::Path;
use axum::response::Response;
use civic::decide::code::PublicNumber;
use civic::id::WaiverId;
use civic::people::standing::{Action, Visibility};
use civic::stage::{Condition as Law, Passed, Stage, gate};
use civic::time::Day;
use civic::token::Token;
use store::decide::matter;
use store::effect::progress;
use store::people::place;
use store::stage::{self, Asked, ListedStage};

/// The routes.
pub(super) fn routes() -> Vec<Route> {
    vec![
        Route::get("/api/v1/matters/{number}/gates", Action::ReadPublic, gates).kept(),
        Route::get("/api/v1/waivers", Action::ReadPublic, waivers).kept(),
    ]
}

/// What must hold before each stage of a matter opens, and whether it does today.
#[utoipa::path(get, path = "/api/v1/matters/{number}/gates",
    params(("number" = String, Path, description = "The public number of a matter")),
    responses((status = 200, body = List<Gate>), (status = 404, body = Problem)))]
async fn gates(visit: Visit, Path(number): Path<String>) -> Result<Response> {
    let number = PublicNumber::parse(&number).map_err(|_| Error::Hidden)?;
    let today = visit.today;
    let (own, path, met, waivers) = visit
        .read(move |tx| {
            let own = matter::by_number(tx, &number)?;
            let (path, met) = (place::path(tx, own.place)?, progress(tx, own.id)?.met(&own, today));
            let waivers = stage::of_matter(tx, own.id)?;
            Ok((own, path, met, waivers))
        })
        .await?;
    visit.may(&path, Visibility::Public)?;
    let condition = |(condition, passed): (Law, Passed<'_>)| Condition {
        condition: condition.as_str().to_owned(),
        state: match passed {
            Passed::Holds => "holds".to_owned(),
            Passed::Waived(_) => "waived".to_owned(),
            Passed::Missing => "missing".to_owned(),
        },
    };
    let gates = Stage::GATED.iter().map(|stage| Gate {
        stage: stage.as_str().to_owned(),
        state: own.stages.get(*stage).as_str().to_owned(),
        conditions: gate(own.kind, *stage, &met, &waivers).into_iter().map(condition).collect(),
    });
    json(&List { items: gates.collect(), next: None })
}

fn waiver_of(line: ListedStage) -> Waiver {
    let one = line.waiver;
    Waiver {
        id: one.id.to_string(),
        href: href("matters", &line.number),
        matter: line.number,
        title: line.title,
        place: line.place_name,
        stage: one.stage.as_str().to_owned(),
        condition: one.condition.as_str().to_owned(),
        name: one.name,
        post: one.post.as_str().to_owned(),
        reason: one.reason,
        day: one.waived_on.to_string(),
    }
}

/// Every condition that an office let pass at a place and below, the latest first.
#[utoipa::path(get, path = "/api/v1/waivers", params(
        ("at" = Option<String>, Query, description = "The code of a place; the whole county without it"),
        ("condition" = Option<String>, Query, description = "Only this condition"),
        ("from" = Option<String>, Query, description = "From this day on"),
        ("until" = Option<String>, Query, description = "Until this day"),
        ("after" = Option<String>, Query, description = "Where the page begins: taken from `next`")),
    responses((status = 200, body = List<Waiver>), (status = 400, body = Problem), (status = 404, body = Problem)))]
async fn waivers(visit: Visit, asked: Fields) -> Result<Response> {
    visit.may(&[], Visibility::Public)?;
    let condition = token::<Law>(&asked, "condition")?;
    let (from, until) = (read(&asked, "from", Day::parse)?, read(&asked, "until", Day::parse)?);
    let before = read(&asked, "after", WaiverId::parse)?;
    let rows = listed(&visit, &asked, move |tx, line| {
        let asked = Asked { place: own(line)?, condition, from, until, before };
        Ok(stage::register(tx, &asked, ITEMS_MAX + 1)?)
    })
    .await?;
    let names = ["at", "condition", "from", "until"];
    page((&visit, &asked, &names), rows, |last| last.waiver.id.to_string(), waiver_of)
}

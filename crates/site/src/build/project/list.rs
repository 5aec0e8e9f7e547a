//! The projects of a place: what is planned, built and done there.

use crate::frame::{Fields, ItemView, ListFile, Page, Result, View, Visit, cells, cut, list_file, rows_to_read};
use crate::people::place::read_at;
use askama::Template;
use axum::response::Response;
use civic::build::project::ProjectState;
use civic::id::ProjectId;
use civic::people::place::village_of;
use civic::people::standing::Visibility;
use civic::token::Token;
use store::build::project;

/// Projects on one page.
const LINES_MAX: u32 = 30;

#[derive(Template)]
#[template(path = "build/project/list.html")]
struct ListPage {
    v: View,
    at: String,
    state: String,
    states: Vec<(String, String)>,
    here: String,
    lines: Vec<ItemView>,
    after: Option<String>,
    first: Option<String>,
}

/// The published projects of a place and everything below.
pub(super) async fn list(visit: Visit, asked: Fields) -> Result<Response> {
    visit.may(&[], Visibility::Public)?;
    let state = ProjectState::parse(asked.value("state"));
    let after = ProjectId::parse(asked.value("after"));
    let file = ListFile::asked(&asked);
    let (line, mut rows) = read_at(&visit, &asked, move |tx, own, line| {
        let village = village_of(line).map(|village| village.id);
        Ok(project::list(tx, own.id, village, state, after, rows_to_read(file, LINES_MAX))?)
    })
    .await?;
    let w = visit.w();
    if let Some(file) = file {
        let head = [
            "list-number",
            "list-name",
            "list-place",
            "list-state",
            "project-lead",
            "list-from",
            "list-until",
            "list-money",
        ];
        let rows = rows.into_iter().map(|line| {
            let (state, plan) = (w.token(line.project.state), line.project.plan);
            cells![line.number, plan.title, line.place_name, state, plan.lead, plan.from, plan.until, line.money]
        });
        return list_file(&w, file, "projects", head, rows).await;
    }
    let at = line.first().map(|place| place.code.to_string()).unwrap_or_default();
    let state = state.map(Token::as_str).unwrap_or_default().to_owned();
    let here = format!("/projects?at={at}&state={state}");
    let more = cut(&mut rows, LINES_MAX);
    let states = ProjectState::ALL.iter().filter(|one| **one != ProjectState::Draft);
    let page = ListPage {
        after: rows.last().filter(|_| more).map(|last| format!("{here}&after={}", last.project.id)),
        first: after.map(|_| here.clone()),
        lines: rows
            .into_iter()
            .map(|line| {
                let money = line.money.map(|money| w.money(&money)).unwrap_or_default();
                ItemView {
                    href: format!("/projects/{}", line.project.id),
                    text: w.list(&[&line.number, &w.token(line.project.state), &line.place_name, &money]),
                    name: line.project.plan.title,
                }
            })
            .collect(),
        states: states.map(|one| (one.as_str().to_owned(), w.token(*one))).collect(),
        state,
        here,
        at,
        v: View::of(&visit, &line),
    };
    Page(page).ok()
}

//! The resolutions of a place, the latest first: what was decided there, and how each stands.

use crate::frame::{Fields, ItemView, ListFile, Page, Result, View, Visit, cells, cut, list_file, rows_to_read};
use crate::people::place::read_at;
use askama::Template;
use axum::response::Response;
use civic::id::ResolutionId;
use civic::people::standing::Visibility;
use civic::time::Day;
use store::decide::matter::Within;
use store::decide::resolution;

/// Resolutions on one page.
const LINES_MAX: u32 = 20;

#[derive(Template)]
#[template(path = "decide/resolution/list.html")]
struct ListPage {
    v: View,
    here: String,
    lines: Vec<ItemView>,
    after: Option<String>,
    first: Option<String>,
}

/// The list.
pub(super) async fn list(visit: Visit, asked: Fields) -> Result<Response> {
    visit.may(&[], Visibility::Public)?;
    let after =
        asked.value("after").split_once('.').and_then(|(day, id)| Some((Day::parse(day)?, ResolutionId::parse(id)?)));
    let (today, file) = (visit.today, ListFile::asked(&asked));
    let (line, mut rows) = read_at(&visit, &asked, move |tx, _, line| {
        Ok(resolution::list(tx, Within::of(line), after, rows_to_read(file, LINES_MAX))?)
    })
    .await?;
    let w = visit.w();
    if let Some(file) = file {
        let head = [
            "list-number",
            "list-title",
            "list-place",
            "list-resolved",
            "list-resolution",
            "list-state",
            "resolution-who-acts",
            "list-due",
        ];
        let rows = rows.into_iter().map(|line| {
            let one = line.resolution;
            let state = w.token(one.state);
            cells![
                line.number,
                line.title,
                line.place_name,
                one.resolved_on,
                one.text,
                state,
                one.who_acts,
                one.deadline
            ]
        });
        return list_file(&w, file, "resolutions", head, rows).await;
    }
    let here = format!("/resolutions?at={}", line.first().map(|place| place.code.to_string()).unwrap_or_default());
    let more = cut(&mut rows, LINES_MAX);
    let last = rows.last().filter(|_| more).map(|last| &last.resolution);
    let page = ListPage {
        after: last.map(|last| format!("{here}&after={}.{}", last.resolved_on, last.id)),
        first: after.map(|_| here.clone()),
        lines: rows
            .iter()
            .map(|line| {
                let one = &line.resolution;
                ItemView {
                    href: format!("/r/{}", one.id),
                    name: line.title.clone(),
                    text: w.list(&[
                        &line.number,
                        &w.day(&one.resolved_on, &today),
                        &line.place_name,
                        &w.token(one.state),
                    ]),
                }
            })
            .collect(),
        here,
        v: View::of(&visit, &line),
    };
    Page(page).ok()
}

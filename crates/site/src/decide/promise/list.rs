//! The promises of a place: those that ask the reader, then the late, coming, kept and dropped ones.

use super::view::{self, PromiseView};
use crate::frame::{Fields, ListFile, Page, Result, View, Visit, W, cells, cut, list_file, rows_to_read};
use crate::people::place::read_at;
use askama::Template;
use axum::response::Response;
use civic::decide::promise::PromiseState;
use civic::people::place::village_of;
use civic::people::standing::Visibility;
use civic::token::Token;
use store::decide::matter::Within;
use store::decide::promise;
use store::decide::promise::list::{self as rows, COUNTED_MAX, ListedPromise, Mark, Part};

/// Lines of each part on the first page.
const FIRST_MAX: u32 = 6;
/// Lines on a page of one part.
const LINES_MAX: u32 = 20;

struct PartView {
    id: &'static str,
    name: String,
    /// How many it has, in words.
    count: String,
    late: bool,
    coming: bool,
    lines: Vec<PromiseView>,
    more: Option<String>,
}

#[derive(Template)]
#[template(path = "decide/promise/list.html")]
struct ListPage {
    v: View,
    here: String,
    whole: bool,
    asked: Vec<PromiseView>,
    parts: Vec<PartView>,
}

/// The list at `?at=`. `part` and `after` page through one part.
pub(super) async fn show(visit: Visit, query: Fields) -> Result<Response> {
    visit.may(&[], Visibility::Public)?;
    let (w, today, file) = (visit.w(), visit.today, ListFile::asked(&query));
    let only = Part::parse(query.value("part"));
    let after = only.and(Mark::parse(query.value("after")));
    let lines_max = if only.is_some() { LINES_MAX } else { FIRST_MAX };
    let raiser = visit.own_resident().ok().flatten().filter(|_| only.is_none());
    let (line, (parts, asked)) = read_at(&visit, &query, move |tx, _, line| {
        let mut parts = Vec::new();
        for &part in Part::ALL.iter().filter(|part| only.is_none_or(|only| only == **part)) {
            let page = rows::page(tx, Within::of(line), part, today, after.clone(), rows_to_read(file, lines_max))?;
            if !page.is_empty() {
                parts.push((part, rows::count(tx, Within::of(line), part, today)?, page));
            }
        }
        Ok((parts, raiser.map(|raiser| promise::of_raiser(tx, raiser)).transpose()?.unwrap_or_default()))
    })
    .await?;
    if let Some(file) = file {
        return as_file(&w, file, parts.into_iter().flat_map(|(_, _, page)| page).collect()).await;
    }
    let here = format!("/promises?at={}", line.first().map(|place| place.code.to_string()).unwrap_or_default());
    let line_view = |row: &ListedPromise| {
        let one = &row.promise;
        let view =
            PromiseView::of(one, &visit, &[one.place, row.circle]).reminding(one, &visit, row.circle, row.reminders);
        let place = if village_of(&line).is_some() { "" } else { row.circle_name.as_str() };
        PromiseView { standing: w.list(&[place, &view.standing]), ..view }
    };
    let part_view = |(part, count, mut page): (Part, i64, Vec<ListedPromise>)| {
        let more = cut(&mut page, lines_max);
        let last = page.last().filter(|_| more);
        PartView {
            id: part.as_str(),
            name: w.token(part),
            count: w.t2(
                if count < COUNTED_MAX { "promises-count" } else { "promises-count-many" },
                "part",
                w.token(part),
                "n",
                count,
            ),
            late: part == Part::Late,
            coming: part == Part::Coming,
            more: last.map(|last| format!("{here}&part={}&after={}", part.as_str(), Mark::of(&last.promise))),
            lines: page.iter().map(line_view).collect(),
        }
    };
    // One question at a time, so that the late promises stay in sight.
    let asked = asked.iter().filter(|one| one.state == PromiseState::Done && one.asks(today)).take(1);
    let page = ListPage {
        asked: asked.map(|one| PromiseView::of(one, &visit, &[]).asking(one, &visit, None)).collect(),
        parts: parts.into_iter().map(part_view).collect(),
        whole: only.is_none(),
        here,
        v: View::of(&visit, &line),
    };
    Page(page).ok()
}

async fn as_file(w: &W, file: ListFile, all: Vec<ListedPromise>) -> Result<Response> {
    let head = [
        "list-what",
        "list-place",
        "resolution-who-acts",
        "list-due",
        "list-state",
        "list-ended",
        "fact-note",
        "promise-remind",
    ];
    let lines = all.into_iter().map(|row| {
        let (one, reminders) = (row.promise, view::reminders(row.reminders, w));
        let who = view::who(&one, w);
        cells![one.what, row.circle_name, who, one.due, w.token(one.state), one.ended, one.note, reminders]
    });
    list_file(w, file, "promises", head, lines).await
}

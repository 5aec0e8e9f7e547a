//! Who opened what is kept of the person: day, post and what, never a name.

use super::data::{person, visible};
use crate::frame::{Page, Result, View, Visit, post_name};
use askama::Template;
use axum::response::Response;
use civic::people::opening::KEPT_DAYS;
use civic::people::standing::Visibility;
use std::collections::BTreeMap;
use store::people::opening::{self, Seen};
use store::persons::holdings;

/// Lines on the page.
const LINES_MAX: usize = 200;
/// Rows read of each kind of subject.
const ROWS_MAX: u32 = 400;

struct OpeningView {
    day: String,
    when: String,
    what: String,
}

#[derive(Template)]
#[template(path = "people/mine/openings.html")]
struct OpeningsPage {
    v: View,
    lines: Vec<OpeningView>,
    kept_days: i32,
}

pub(super) async fn show(visit: Visit) -> Result<Response> {
    visit.may(&[], Visibility::Public)?;
    let (_, who) = person(&visit)?;
    let own = visit.clone();
    let seen = match who {
        None => Vec::new(),
        Some(who) => {
            visit
                .read(move |tx| {
                    let kinds: Vec<_> = holdings().into_iter().filter(|one| one.opened).collect();
                    let rows = visible(tx, &own, &kinds)?;
                    let ids: Vec<_> = rows
                        .needs
                        .iter()
                        .map(|need| need.id.uuid())
                        .chain(rows.found.iter().map(|(_, row)| row.id))
                        .collect();
                    let mut seen = Vec::new();
                    for kind in &kinds {
                        seen.extend(opening::of_holding(tx, kind.holding, who, &ids, ROWS_MAX)?);
                    }
                    Ok(seen)
                })
                .await?
        }
    };
    Page(OpeningsPage { lines: lines(&visit, seen), kept_days: KEPT_DAYS, v: View::new(&visit) }).ok()
}

/// Newest first; the same post, day and page once, with its number.
fn lines(visit: &Visit, seen: Vec<Seen>) -> Vec<OpeningView> {
    let w = visit.w();
    let mut days = BTreeMap::new();
    for one in seen {
        *days.entry((one.day, one.post, one.kind)).or_insert(0_i64) += one.times;
    }
    days.into_iter()
        .rev()
        .take(LINES_MAX)
        .map(|((day, post, kind), times)| OpeningView {
            day: day.to_string(),
            when: w.full_day(&day),
            what: w.with(
                "openings-line",
                &[("post", post_name(&w, Some(post)).into()), ("what", w.token(kind).into()), ("times", times.into())],
            ),
        })
        .collect()
}

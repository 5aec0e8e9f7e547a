//! Who opened what is kept of the person: day, post and what, never a name.

use super::data::person;
use crate::decide::complaint::author;
use crate::frame::{Error, Page, Result, View, Visit, post_name};
use askama::Template;
use axum::response::Response;
use civic::people::opening::{KEPT_DAYS, Opened};
use civic::people::standing::Visibility;
use std::collections::BTreeMap;
use store::people::opening::{self, Seen};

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
    let signed = visit.signed.clone().ok_or(Error::SignIn)?;
    let seen = match who {
        None => Vec::new(),
        Some(who) => {
            visit
                .read(move |tx| {
                    let mut seen = opening::of_needs(tx, who, ROWS_MAX)?;
                    let (_, hidden) = author::needs(tx, &signed, ROWS_MAX)?;
                    seen.retain(|one| hidden.is_empty() || one.kind != Opened::Complaint);
                    seen.extend(opening::of_resident(tx, who, ROWS_MAX)?);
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
